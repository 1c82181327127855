import { expect, it } from 'vitest';
import { presenterActionForKey } from './presentation.ts';

it.each([
  ['PageDown', 'next'],
  ['ArrowRight', 'next'],
  ['ArrowDown', 'next'],
  [' ', 'next'],
  ['Enter', 'next'],
  ['PageUp', 'previous'],
  ['ArrowLeft', 'previous'],
  ['ArrowUp', 'previous'],
  ['Backspace', 'previous'],
  ['b', 'blank'],
  ['B', 'blank'],
  ['.', 'blank'],
  ['F5', 'fullScreen'],
  ['Escape', 'leave'],
  ['n', 'notes'],
])('%j of a clicker or a keyboard: %s', (key, is) => expect(presenterActionForKey(key, 0, false)).toEqual({ is }));

it('takes the first digit for an answer, and those after it for its hands', () => {
  expect(presenterActionForKey('4', 4, false)).toEqual({ is: 'answer', answer: 3 });
  expect(presenterActionForKey('4', 4, true)).toEqual({ is: 'digit', digit: 4 });
  expect(presenterActionForKey('0', 4, true)).toEqual({ is: 'digit', digit: 0 });
  expect(presenterActionForKey('Enter', 4, true)).toEqual({ is: 'counted' });
  expect(presenterActionForKey('Backspace', 4, true)).toEqual({ is: 'rub' });
  expect(presenterActionForKey('PageDown', 4, true)).toEqual({ is: 'next' });
});

it('gives other keys no meaning: nobody crashes a node by an elbow, or votes for an answer that isn’t there', () => {
  for (const key of ['0', '5', '9', 'c', 'x', 'Delete', 'Shift', 'constructor']) expect(presenterActionForKey(key, 4, false)).toBeNull();
  expect(presenterActionForKey('1', 0, false)).toBeNull();
});
