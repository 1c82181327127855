// Handles the page's keyboard shortcuts: one global listener matches key presses against the list in actions.ts.

import { useEffect } from 'react';
import { isInPopup, wasFocusedByKeyboard, watchFocus } from '../state/focus.ts';
import { bufferKeysForDialog, uiStore } from '../state/uiStore.ts';
import { type PageAction, allPageActions, isRunHidden } from './actions.ts';
import { useActionContext } from './useActionContext.ts';
import { shortcutKey } from '../state/keyboard.ts';

const KEY_CONSUMER_SELECTOR = [
  'input:not([type=checkbox],[type=radio],[type=button])',
  'textarea',
  'select',
  '[contenteditable=true]',
].join(',');

function describeFocus(target: EventTarget | null): FocusedElementKeyHandling {
  if (!(target instanceof Element)) return { inWindow: false, takesKeys: false, pressable: false };
  return {
    inWindow: isInPopup(target),
    takesKeys: target.closest(KEY_CONSUMER_SELECTOR) !== null,
    // A clicked button keeps the focus without a focus ring. Space should then toggle playback, not click the button again.
    pressable: target.closest('button,a,input,summary,[role=button],[role=tab]') !== null && wasFocusedByKeyboard(target),
  };
}

/** Runs the matching action on each key press, unless the user is typing or a component has already handled the key. */
export function useKeyboardShortcuts(): void {
  const tools = useActionContext();
  useEffect(watchFocus, []);
  useEffect(() => {
    const onKey = (event: KeyboardEvent) => {
      if (event.defaultPrevented) return;
      const focus = describeFocus(event.target);
      if (uiStore.getState().dialog !== null && !focus.inWindow) {
        event.preventDefault();
        bufferKeysForDialog(event);
        return;
      }
      const action = matchShortcutAction(event);
      if (action?.when?.(tools.page.first.store.getState()) === false) return;
      if (action === null || !isShortcutAllowed(keyName(event), focus)) return;
      // An overlay page hides the run, so ignore actions on the run.
      if (isRunHidden() && action.group !== 'page') return;
      event.preventDefault();
      action.run(tools, event.key);
    };
    // Space would open the menu of a button that was focused by a click. Intercept it and treat it as a shortcut.
    const onSpace = (event: KeyboardEvent) => {
      const button = event.target instanceof Element ? event.target.closest('[aria-haspopup]') : null;
      if (event.key !== ' ' || button === null || wasFocusedByKeyboard(button)) return;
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

// The pure functions below map a key press to an action.

/** The fields of a KeyboardEvent that shortcut matching needs. */
export interface KeyPress {
  readonly key: string;
  readonly code: string;
  readonly shiftKey: boolean;
  readonly ctrlKey: boolean;
  readonly metaKey: boolean;
  readonly altKey: boolean;
}

/** Returns the key press in the notation of actions.ts, such as `Mod+k`, `Shift+ArrowLeft`, `Space` or `?`. */
function keyName(press: KeyPress): string {
  // Many layouts have the brackets on Option or AltGr, which Windows can report as Ctrl and Alt. Any other combination with Alt
  // belongs to the operating system, and gets a name that no action has.
  if (press.altKey) return !press.metaKey && /[[\]]/.test(press.key) ? press.key : 'Alt';
  const named = press.key === ' ' ? 'Space' : shortcutKey(press);
  // Lower-case letters, so that Caps Lock makes no difference.
  const key = named.length === 1 ? named.toLowerCase() : named;
  if (press.ctrlKey || press.metaKey) return `Mod+${press.shiftKey && /^[a-z]$/.test(key) ? 'Shift+' : ''}${key}`;
  // A symbol that is typed with Shift, such as "?", gets no prefix.
  return press.shiftKey && (named.length > 1 || /^[a-z]$/.test(key)) ? `Shift+${key}` : key;
}

/** Returns the action for a key press, or null if there is none. */
export function matchShortcutAction(press: KeyPress): PageAction | null {
  const name = keyName(press);
  return allPageActions.find((action) => action.keys.includes(name)) ?? null;
}

/** Describes which keys the focused element handles itself. */
export interface FocusedElementKeyHandling {
  /** The focus is in a dialog, menu or list box, which handles all keys itself. */
  readonly inWindow: boolean;
  /** The focus is in a text field or a drop-down list. */
  readonly takesKeys: boolean;
  /** The focus is on a button, link or checkbox that was reached by keyboard, so Space should activate it. */
  readonly pressable: boolean;
}

/**
 * Returns true if the shortcut `name` may run, given the focus. In a text field only Ctrl or ⌘ shortcuts run, except for undo and
 * redo, which the field handles.
 */
export function isShortcutAllowed(name: string, focus: FocusedElementKeyHandling): boolean {
  if (focus.inWindow) return false;
  if (focus.takesKeys) return name.startsWith('Mod+') && !/[zy]$/.test(name);
  return !(focus.pressable && name === 'Space');
}
