// Adapts shortcuts to the user's keyboard: its layout, its input method, and the Mac's Command key.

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
