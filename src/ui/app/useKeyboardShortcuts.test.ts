import { expect, test } from 'vitest';
import { englishWords } from '../../i18n/en/en.ts';
import { allPageActions, shortcutLabel, type PageAction } from './actions.ts';
import { matchShortcutAction, isShortcutAllowed, type KeyPress } from './useKeyboardShortcuts.ts';

const press = (key: string, held: Partial<KeyPress> = {}) => ({
  key,
  code: '',
  shiftKey: false,
  ctrlKey: false,
  metaKey: false,
  altKey: false,
  ...held,
});
const toggle = allPageActions[0] as PageAction;
const id = (...args: Parameters<typeof press>) => matchShortcutAction(press(...args))?.id ?? null;

test('key presses map to their actions', () => {
  expect(id(' ')).toBe('toggle');
  expect(id('ArrowLeft')).toBe('stepBack');
  expect(id('ArrowLeft', { shiftKey: true })).toBe('nodeBack');
  expect(id('7')).toBe('selectNode');
  expect(id('?', { shiftKey: true })).toBe('marks');
  expect(id('S', { shiftKey: true })).toBe('share');
  expect(id('k', { metaKey: true })).toBe('palette');
  expect(id('K', { ctrlKey: true })).toBe('palette');
});

test('caps lock changes nothing; the browser’s own keys are left alone', () => {
  expect(id('C')).toBe('crash');
  expect(id('C', { shiftKey: true })).toBeNull();
  expect(id('c', { ctrlKey: true })).toBeNull();
  expect(id('ArrowLeft', { altKey: true })).toBeNull();
  expect(id('n', { metaKey: true })).toBeNull();
});

test('a Latin layout goes by the character, and any other by the key’s position', () => {
  expect(id('c', { code: 'KeyI' }), 'Dvorak').toBe('crash');
  expect(id('z', { code: 'KeyY', ctrlKey: true }), 'German').toBe('undo');
  expect(id('ü', { code: 'BracketLeft' }), 'German').toBeNull();
  expect(id('ψ', { code: 'KeyC' }), 'Greek').toBe('crash');
  expect(id('Ы', { code: 'KeyS', shiftKey: true }), 'Russian').toBe('share');
  expect(id('ז', { code: 'KeyZ', ctrlKey: true }), 'Hebrew').toBe('undo');
  expect(id('ъ', { code: 'BracketRight' }), 'Russian').toBe('faster');
});

test('brackets can be typed with Option or AltGr', () => {
  expect(id('[', { code: 'Digit5', altKey: true })).toBe('slower');
  expect(id(']', { code: 'Digit9', altKey: true, ctrlKey: true })).toBe('faster');
  expect(id(']', { code: 'BracketRight', altKey: true, metaKey: true })).toBeNull();
  expect(id('≈', { code: 'KeyX', altKey: true })).toBeNull();
});

test('shortcuts and action ids are unique, and actions match their names one to one', () => {
  const keys = allPageActions.flatMap((action) => action.keys);
  expect(new Set(keys).size).toBe(keys.length);
  expect(new Set(allPageActions.map((action) => action.id)).size).toBe(allPageActions.length);
  expect(allPageActions.map((action) => action.id).sort()).toEqual(Object.keys(englishWords.actions.names).sort());
});

test('every action in a menu has a label there', () => {
  expect(allPageActions.filter((action) => action.menu !== undefined && !(action.id in englishWords.app.menu))).toEqual([]);
});

test('shortcut labels show a capital letter, a range or nothing', () => {
  const printed = (name: string) => shortcutLabel(allPageActions.find((action) => action.id === name) ?? toggle);
  expect(printed('crash')).toBe('C');
  expect(printed('selectNode')).toBe('1–9');
  expect(printed('share')).toBe('Shift S');
  expect(printed('redo')).toMatch(/^(Ctrl|Cmd) Shift Z$/);
  expect(printed('export')).toBe('');
});

test('a focused input blocks shortcuts, and a focused button blocks only Space', () => {
  const focus = { inWindow: false, takesKeys: false, pressable: false };
  expect(isShortcutAllowed('c', focus)).toBe(true);
  expect(isShortcutAllowed('c', { ...focus, takesKeys: true })).toBe(false);
  expect(isShortcutAllowed('Space', { ...focus, pressable: true })).toBe(false);
  expect(isShortcutAllowed('c', { ...focus, pressable: true })).toBe(true);
});

test('the palette shortcut works in an input, but not in a dialog', () => {
  expect(isShortcutAllowed('Mod+k', { inWindow: false, takesKeys: true, pressable: false })).toBe(true);
  expect(isShortcutAllowed('Mod+z', { inWindow: false, takesKeys: true, pressable: false })).toBe(false);
  expect(isShortcutAllowed('Mod+k', { inWindow: true, takesKeys: true, pressable: false })).toBe(false);
});
