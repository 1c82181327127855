import { expect, it } from 'vitest';
import { hasFileFilter } from './runSuite.mjs';

it.each([
  ['time', true],
  ['--project=webkit time', true],
  ['-g reload everywhere', true],
  ['--headed time.spec.ts', true],
  ['--project webkit', false],
  ['--shard=1/2 -g reload', false],
])('the arguments "%s" select files: %s', (line, expected) => {
  expect(hasFileFilter(line.split(' '))).toBe(expected);
});
