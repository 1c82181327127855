import { expect, test } from 'vitest';
import { scenarioFileName } from './files.ts';

test('a title is converted to a safe file name', () => {
  expect(scenarioFileName('The old leader returns', 1)).toBe('the-old-leader-returns.raft.json');
  expect(scenarioFileName('../../etc/passwd: "x"', 1)).toBe('etc-passwd-x.raft.json');
  expect(scenarioFileName('Élection 2', 1)).toBe('élection-2.raft.json');
});

test('the file name uses the seed if the title is missing or has no words', () => {
  expect(scenarioFileName(null, 42)).toBe('run-seed-42.raft.json');
  expect(scenarioFileName('···', 42)).toBe('run-seed-42.raft.json');
});
