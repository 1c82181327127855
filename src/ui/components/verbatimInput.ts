/** Props for a text field that takes a name, a value or code, which a phone's keyboard must not capitalise, correct or give curly quotes. */
export const VERBATIM_INPUT = { autoCapitalize: 'off', autoCorrect: 'off', spellCheck: false } as const;
