// Connects the presenter to the keyboard, the clicker and the window with the speaker notes.

import { useCallback, useEffect, useLayoutEffect, useRef } from 'react';
import { createSessionStorageItem } from '../../../session/page/storage/deviceStorage.ts';
import { wasFocusedByKeyboard } from '../../state/focus.ts';
import { usePresenterWords } from '../../state/language.tsx';
import { usePage } from '../../state/PageProvider.tsx';
import { type SpeakerNotesContent, openPresenterWindowChannel, type PresenterWindowChannel } from '../../state/presenting/notesChannel.ts';
import { handlePresenterKey, presentationStore, usePresentationState } from '../../state/presenting/presentation.ts';
import { uiStore } from '../../state/uiStore.ts';
import { onPageHide } from '../../../session/page/storage/pageHide.ts';
import type { Slide, StepSpeakerNotes } from './slide.ts';
import { shortcutKey } from '../../state/keyboard.ts';

/** A fixed window name, so that opening the notes again reuses their window. */
const NOTES_WINDOW_NAME = 'raft-playground-notes';

/** Stores this tab's unique channel id, so that an open notes window keeps working after this tab is reloaded. */
const storage = createSessionStorageItem('notes');
function notesChannelId(): string {
  const name = storage.read() ?? Math.random().toString(36).slice(2);
  storage.write(name);
  return name;
}

/**
 * Handles the presenter's keys and keeps the notes window up to date. Returns a function that opens that window; browsers allow
 * this only during a click or key press.
 */
export function usePresenterControls({ title }: Slide, stepNotes: StepSpeakerNotes): () => void {
  const page = usePage();
  const words = usePresenterWords();
  const line = useRef<PresenterWindowChannel | null>(null);
  const shown = useRef<SpeakerNotesContent | null>(null);
  const id = useRef('');
  const openNotes = useCallback(() => {
    const address = new URL(location.href);
    address.hash = '';
    address.search = `?notes=${id.current}`;
    if (window.open(address, NOTES_WINDOW_NAME, 'popup,width=900,height=640') === null) page.notify('info', words.noWindow);
  }, [page, words]);

  // Use a layout effect, so that the listeners are in place before the first paint and no key press is missed.
  useLayoutEffect(() => {
    id.current = notesChannelId();
    const open = (): void => {
      line.current = openPresenterWindowChannel(id.current, (key) => handlePresenterKey(page, key, null));
      if (shown.current !== null) line.current.show(shown.current);
    };
    const close = (): void => {
      line.current?.close();
      line.current = null;
    };
    open();
    const stop = new AbortController();
    // Capture keys before the page's own shortcuts, so that a stray key press can't crash a node during a lecture.
    window.addEventListener('keydown', (event) => onKey(event, (key) => handlePresenterKey(page, key, openNotes)), {
      capture: true,
      signal: stop.signal,
    });
    onPageHide(close, stop.signal);
    // Reconnect when the page is restored from the back/forward cache.
    window.addEventListener('pageshow', ({ persisted }) => persisted && open(), { signal: stop.signal });
    return () => {
      stop.abort();
      close();
    };
  }, [page, openNotes]);

  const blank = usePresentationState((state) => state.blank);
  const began = usePresentationState((state) => state.began);
  const since = useRef({ moment: '', at: 0 });
  const notes = JSON.stringify({ ...stepNotes, title, blank, began });
  useEffect(() => {
    const moment = JSON.stringify([stepNotes.name, stepNotes.at, title]);
    if (since.current.moment !== moment) since.current = { moment, at: Date.now() };
    const theme = document.documentElement.dataset['theme'] === 'dark' ? 'dark' : 'light';
    shown.current = { ...stepNotes, title, blank, began, since: since.current.at, theme };
    line.current?.show(shown.current);
    // `notes` is the serialised content, so the notes are sent only when they have changed.
    // oxlint-disable-next-line react/exhaustive-deps
  }, [notes]);
  return openNotes;
}

/**
 * Passes a key press to the presenter. Keys with Ctrl, ⌘ or Alt are left to the page and the browser, and an open dialog keeps
 * all keys.
 */
function onKey(event: KeyboardEvent, press: (key: string) => boolean): void {
  if (event.ctrlKey || event.metaKey || event.altKey || uiStore.getState().dialog !== null) return;
  const { target, key } = event;
  // Escape closes an open glossary popover before it ends the presentation.
  const floats = document.querySelector('[data-radix-popper-content-wrapper]') !== null;
  // Enter and Space activate a button that was reached with Tab, unless Enter ends a typed count.
  const pressed = (key === 'Enter' || key === ' ') && target instanceof HTMLButtonElement && wasFocusedByKeyboard(target);
  const endsCount = key === 'Enter' && Boolean(presentationStore.getState().counting?.typed);
  // While the editor has the focus, only the clicker's PageUp and PageDown go to the presenter.
  const types = target instanceof HTMLElement && target.isContentEditable && !key.startsWith('Page');
  if (types || (floats && key === 'Escape') || (pressed && !endsCount) || key === 'Tab') return;
  event.stopPropagation();
  if (press(shortcutKey(event))) event.preventDefault();
}
