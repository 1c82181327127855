// The one listener for the page's keys.

import { useEffect } from 'react';
import { reachedByKeyboard, watchFocus } from '../state/focus.ts';
import { typeAhead, uiStore } from '../state/uiStore.ts';
import { type Action, actions } from './actions.ts';
import { usePageTools } from './usePageTools.ts';

const TAKES_KEYS = [
  'input:not([type=checkbox],[type=radio],[type=button])',
  'textarea',
  'select',
  '[contenteditable=true]',
  '[role=slider]',
  '[role=separator]',
].join(',');

const WINDOWS = '[role=dialog],[role=menu],[role=listbox]';

function focusFacts(target: EventTarget | null): FocusFacts {
  if (!(target instanceof Element)) return { inWindow: false, takesKeys: false, pressable: false };
  return {
    inWindow: target.closest(WINDOWS) !== null,
    takesKeys: target.closest(TAKES_KEYS) !== null,
    // A button that was clicked keeps the focus unseen; Space then plays and doesn't click it again.
    pressable: target.closest('button,a,summary,[role=button],[role=tab]') !== null && reachedByKeyboard(target),
  };
}

/** Runs actions on key presses, except while typing and where a part of the page has used the key itself. */
export function useKeyboard(): void {
  const tools = usePageTools();
  useEffect(watchFocus, []);
  useEffect(() => {
    const onKey = (event: KeyboardEvent) => {
      if (event.defaultPrevented || event.isComposing) return;
      const focus = focusFacts(event.target);
      if (uiStore.getState().dialog !== null && !focus.inWindow) {
        event.preventDefault();
        typeAhead(event);
        return;
      }
      const action = matchAction(event);
      if (action?.when?.(tools.page.first.store.getState()) === false) return;
      if (action === null || !mayAct(keyName(event), focus)) return;
      // The run is out of sight.
      const { over, inSight } = uiStore.getState();
      if (over !== null && !inSight && action.group !== 'page') return;
      event.preventDefault();
      action.run(tools, event.key);
    };
    // A menu's button would open it, though only a pointer has been there.
    const onSpace = (event: KeyboardEvent) => {
      const button = event.target instanceof Element ? event.target.closest('[aria-haspopup]') : null;
      if (event.key !== ' ' || button === null || reachedByKeyboard(button)) return;
      event.stopPropagation();
      onKey(event);
    };
    window.addEventListener('keydown', onSpace, { capture: true });
    window.addEventListener('keydown', onKey);
    return () => {
      window.removeEventListener('keydown', onSpace, { capture: true });
      window.removeEventListener('keydown', onKey);
    };
  }, [tools]);
}

// From a key press to an action, as a pure function.

/** The part of a KeyboardEvent that decides. */
export interface KeyPress {
  readonly key: string;
  readonly shiftKey: boolean;
  readonly ctrlKey: boolean;
  readonly metaKey: boolean;
  readonly altKey: boolean;
}

/** The press as the registry writes it: `Mod+k`, `Shift+ArrowLeft`, `Space`, `?`. */
function keyName(press: KeyPress): string {
  const named = press.key === ' ' ? 'Space' : press.key;
  // A letter is the same with caps lock; shift is already in the sign that a key prints.
  const key = named.length === 1 ? named.toLowerCase() : named;
  if (press.ctrlKey || press.metaKey) return `Mod+${press.shiftKey && /^[a-z]$/.test(key) ? 'Shift+' : ''}${key}`;
  // A sign that needs shift, such as "?", is itself.
  return press.shiftKey && (named.length > 1 || /^[a-z]$/.test(key)) ? `Shift+${key}` : key;
}

/** The action for a press; null when there is none. Alt belongs to pointers and to the system. */
export function matchAction(press: KeyPress): Action | null {
  if (press.altKey) return null;
  const name = keyName(press);
  return actions.find((action) => action.keys.includes(name)) ?? null;
}

/** What the focused element is, as far as keys are concerned. */
export interface FocusFacts {
  /** In an open window or menu, which keeps every key. */
  readonly inWindow: boolean;
  /** A field that takes text, a slider, a separator. */
  readonly takesKeys: boolean;
  /** A button or link that was reached by keyboard: Space is its own. */
  readonly pressable: boolean;
}

/** Whether the page may act on this press, given where the focus is. A key with Ctrl or ⌘ is never typing, but a field undoes its own text. */
export function mayAct(name: string, focus: FocusFacts): boolean {
  if (focus.inWindow) return false;
  if (focus.takesKeys) return name.startsWith('Mod+') && !/[zy]$/.test(name);
  return !(focus.pressable && name === 'Space');
}
