// Adapts shortcuts to the user's keyboard: its layout, its input method, key repeat, and the Mac's Command key.

const PUNCTUATION: Readonly<Record<string, string>> = { Comma: ',', Period: '.', BracketLeft: '[', BracketRight: ']' };

/** The first character after Unicode's Latin letters and their accents. */
const FIRST_NON_LATIN = '\u0370';

/** The `keyCode` of a key that an input method has handled. */
const INPUT_METHOD_KEY_CODE = 229;

/**
 * Returns the key to compare with shortcuts. A non-Latin character, as from a Russian layout or the Mac's Option key, stands for the
 * key at the same position of a US keyboard.
 */
export function shortcutKey({ key, code }: Pick<KeyboardEvent, 'key' | 'code'>): string {
  if (key < FIRST_NON_LATIN) return key;
  return code.startsWith('Key') ? code.slice(3).toLowerCase() : (PUNCTUATION[code] ?? key);
}

/** Replaces Ctrl with Cmd on Apple's devices, where Ctrl K deletes the rest of a line in the editor. */
export function platformShortcut(label: string): string {
  return typeof navigator !== 'undefined' && /Mac|iP/.test(navigator.platform) ? label.replace('Ctrl', 'Cmd') : label;
}

/**
 * Hides an input method's keys from all listeners that are added later, so that accepting or discarding a word doesn't submit a field
 * or close its dialog. CodeMirror needs these keys, and still gets them.
 */
export function ignoreInputMethodKeys(): void {
  const onKey = (event: KeyboardEvent): void => {
    // Safari ends the composition before its last key, so `event.isComposing` would miss that one.
    const isComposing = event.keyCode === INPUT_METHOD_KEY_CODE && !(event.target as HTMLElement).isContentEditable;
    // Autofill sends a plain `Event`, which has no key.
    if (isComposing || !(event instanceof KeyboardEvent)) event.stopImmediatePropagation();
  };
  window.addEventListener('keydown', onKey, { capture: true });
}

/**
 * Keeps the rest of a query from acting as shortcuts, after Find has failed to open. A click, or a key such as Escape that
 * isn't part of typing, ends this. Space still plays and pauses.
 */
export function ignoreRestOfQuery(): void {
  const end = new AbortController();
  const options = { capture: true, signal: end.signal };
  const onKey = (event: KeyboardEvent): void => {
    if (/^(\S|Backspace)$/.test(event.key) && !event.ctrlKey && !event.metaKey) event.preventDefault();
    else if (!/^( |Shift|CapsLock)$/.test(event.key)) end.abort();
  };
  window.addEventListener('keydown', onKey, options);
  window.addEventListener('pointerdown', () => end.abort(), options);
}

/** The shortcuts that are useful when held: moving, changing the speed, zooming, undo and redo. */
const REPEATING_SHORTCUT = /^(Arrow|Page|Tab|[[\]+=\-zy]$)/i;

/**
 * Makes Enter and the other shortcuts act once when held. Otherwise a long press would add dozens of nodes, flash the presenter's
 * screen, or type into the field that it has just focused. Call this before other key listeners are added.
 */
export function ignoreHeldShortcuts(): void {
  let press: KeyboardEvent | undefined;
  const onKey = (event: KeyboardEvent): void => {
    if (!event.repeat) press = event;
    else if (press?.code === event.code && actsOnce(press)) {
      event.preventDefault();
      event.stopImmediatePropagation();
    }
  };
  window.addEventListener('keydown', onKey, { capture: true });
}

/** `press` must have been dispatched, because a shortcut is recognised by its handler's call of `preventDefault`. */
function actsOnce(press: KeyboardEvent): boolean {
  const isInEditor = (press.target as Element).closest('textarea,[contenteditable]') !== null;
  return (press.defaultPrevented || press.key === 'Enter') && !isInEditor && !REPEATING_SHORTCUT.test(shortcutKey(press));
}
