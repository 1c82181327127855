import { expect, it } from 'vitest';
import { reportOf } from './assert.ts';

/** An error with the stack that a browser gives it. */
function thrown(message: string, stack: string | undefined): Error {
  return Object.defineProperty(new RangeError(message), 'stack', { value: stack });
}

it.each([
  ['Chromium', 'RangeError: too far\n    at seek (engine.js:1:20)\n    at engine.js:3:4'],
  ['Firefox', 'seek@engine.js:1:20\n@engine.js:3:4\n'],
  ['WebKit', 'seek@engine.js:1:20\nmodule code@engine.js:3:4'],
])('a report begins with what was said, and goes on with the places that %s names', (_browser, stack) => {
  const [said, ...places] = reportOf(thrown('too far', stack)).split('\n');
  expect(said).toBe('RangeError: too far');
  expect(places[0]).toContain('engine.js:1:20');
  expect(places.join('\n')).not.toContain('too far');
});

it('without places it is what was said', () => {
  for (const stack of [undefined, '', 'RangeError: too far']) expect(reportOf(thrown('too far', stack))).toBe('RangeError: too far');
  expect(reportOf('a word')).toBe('a word');
});
