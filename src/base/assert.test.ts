import { expect, it } from 'vitest';
import { assert, AssertionError, assertDefined, formatErrorWithStack, unreachable } from './assert.ts';

it('assert throws an AssertionError with its message only if the condition is false', () => {
  expect(() => assert(true, 'fine')).not.toThrow();
  expect(() => assert(false, 'term fell')).toThrow(new AssertionError('term fell'));
});

it('assertDefined returns 0, an empty string and false, and throws for null and undefined', () => {
  expect([assertDefined(0, 'n'), assertDefined('', 's'), assertDefined(false, 'b')]).toEqual([0, '', false]);
  expect(() => assertDefined(null, 'entry 3')).toThrow('missing: entry 3');
  expect(() => assertDefined(undefined, 'entry 3')).toThrow(AssertionError);
});

it('unreachable throws an error that includes the unexpected value', () => {
  expect(() => unreachable({ kind: 'new' } as never)).toThrow('{"kind":"new"}');
});

/** An error with the stack that a browser gives it. */
function thrown(message: string, stack: string | undefined): Error {
  return Object.defineProperty(new RangeError(message), 'stack', { value: stack });
}

it.each([
  ['Chromium', 'RangeError: too far\n    at seek (engine.js:1:20)\n    at engine.js:3:4'],
  ['Firefox', 'seek@engine.js:1:20\n@engine.js:3:4\n'],
  ['WebKit', 'seek@engine.js:1:20\nmodule code@engine.js:3:4'],
])('formatErrorWithStack prints the message once, followed by the frames of a %s stack', (_browser, stack) => {
  const [said, ...places] = formatErrorWithStack(thrown('too far', stack)).split('\n');
  expect(said).toBe('RangeError: too far');
  expect(places[0]).toContain('engine.js:1:20');
  expect(places.join('\n')).not.toContain('too far');
});

it('formatErrorWithStack returns only the message if there are no stack frames', () => {
  for (const stack of [undefined, '', 'RangeError: too far'])
    expect(formatErrorWithStack(thrown('too far', stack))).toBe('RangeError: too far');
  expect(formatErrorWithStack('a word')).toBe('a word');
});
