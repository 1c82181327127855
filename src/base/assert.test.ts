import { expect, it } from 'vitest';
import { assert, AssertionError, assertDefined, formatErrorWithStack, unreachable } from './assert.ts';

it('states what must hold, and says so when it does not', () => {
  expect(() => assert(true, 'fine')).not.toThrow();
  expect(() => assert(false, 'term fell')).toThrow(new AssertionError('term fell'));
});

it('gives what is there, zero and empty text included', () => {
  expect([assertDefined(0, 'n'), assertDefined('', 's'), assertDefined(false, 'b')]).toEqual([0, '', false]);
  expect(() => assertDefined(null, 'entry 3')).toThrow('missing: entry 3');
  expect(() => assertDefined(undefined, 'entry 3')).toThrow(AssertionError);
});

it('names the value that no case of a switch expects', () => {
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
])('a report begins with what was said, and goes on with the places that %s names', (_browser, stack) => {
  const [said, ...places] = formatErrorWithStack(thrown('too far', stack)).split('\n');
  expect(said).toBe('RangeError: too far');
  expect(places[0]).toContain('engine.js:1:20');
  expect(places.join('\n')).not.toContain('too far');
});

it('without places it is what was said', () => {
  for (const stack of [undefined, '', 'RangeError: too far'])
    expect(formatErrorWithStack(thrown('too far', stack))).toBe('RangeError: too far');
  expect(formatErrorWithStack('a word')).toBe('a word');
});
