import { expect, it } from 'vitest';
import { presenterActionForKey } from './presentation.ts';

const counting = { answer: 0, typed: '1' };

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
  ['l', 'panel'],
])('the key %j maps to the presenter action %s', (key, is) => expect(presenterActionForKey(key, 0, null)).toEqual({ is }));

it('the first digit selects an answer, and later digits enter its hand count', () => {
  expect(presenterActionForKey('4', 4, null)).toEqual({ is: 'answer', answer: 3 });
  expect(presenterActionForKey('4', 4, counting)).toEqual({ is: 'digit', digit: 4 });
  expect(presenterActionForKey('0', 4, counting)).toEqual({ is: 'digit', digit: 0 });
  expect(presenterActionForKey('Enter', 4, counting)).toEqual({ is: 'counted' });
  expect(presenterActionForKey('Backspace', 4, counting)).toEqual({ is: 'rub' });
  expect(presenterActionForKey('PageDown', 4, counting)).toEqual({ is: 'next' });
});

it('ignores unassigned keys and keys for answers that don’t exist', () => {
  for (const key of ['0', '5', '9', 'e', 'x', 'Delete', 'Shift', 'constructor']) expect(presenterActionForKey(key, 4, null)).toBeNull();
  expect(presenterActionForKey('1', 0, null)).toBeNull();
});

it('chooses an answer by its letter, also in the middle of another count', () => {
  expect(presenterActionForKey('a', 4, null)).toEqual({ is: 'answer', answer: 0 });
  expect(presenterActionForKey('D', 4, null)).toEqual({ is: 'answer', answer: 3 });
  expect(presenterActionForKey('c', 4, counting)).toEqual({ is: 'answer', answer: 2 });
  expect(presenterActionForKey('c', 0, null)).toBeNull();
});

it('keeps the shortcuts B and F during a poll, on the second press', () => {
  expect(presenterActionForKey('b', 4, null)).toEqual({ is: 'answer', answer: 1 });
  expect(presenterActionForKey('b', 4, { answer: 1, typed: '' })).toEqual({ is: 'blank' });
  expect(presenterActionForKey('b', 4, { answer: 1, typed: '7' })).toEqual({ is: 'answer', answer: 1 });
  expect(presenterActionForKey('.', 4, null)).toEqual({ is: 'blank' });
  expect(presenterActionForKey('f', 4, null)).toEqual({ is: 'fullScreen' });
  expect(presenterActionForKey('f', 6, null)).toEqual({ is: 'answer', answer: 5 });
  expect(presenterActionForKey('f', 6, { answer: 5, typed: '' })).toEqual({ is: 'fullScreen' });
});
