import { expect, test } from 'vitest';
import { summarizeInvariants } from '../../session/facts/invariantsPill.ts';
import type { InvariantStatus } from '../../session/contract/frame.ts';
import { invariantWords } from './faultWords.ts';

const violation = { property: '', time: 5, event: 9, detail: { kind: 'noVoter', node: 'S1', index: 2 } as const, nodes: [], index: null };
const invariant = (number: number, property: string, is: Partial<InvariantStatus> = {}): InvariantStatus => ({
  number,
  property,
  section: 'P5',
  sentence: '',
  figure3: false,
  violation: null,
  ...is,
});
const text = (list: InvariantStatus[], short = false) => invariantWords.pill(summarizeInvariants(list, false), short);

test('only the five properties of Figure 3 are counted', () => {
  const list = [invariant(1, 'A', { figure3: true }), invariant(2, 'B'), invariant(3, 'C', { figure3: true })];
  expect(text(list)).toBe('2/2 properties hold');
  expect(text(list, true)).toBe('2/2 properties');
});

test('any violated invariant is named, the paper’s own first', () => {
  const list = [invariant(2, 'One Vote', { violation }), invariant(4, 'Log Matching', { figure3: true, violation })];
  expect(text(list)).toBe('Log Matching +1');
  expect(text(list.slice(0, 1))).toBe('One Vote');
  expect(summarizeInvariants(list, false)).toMatchObject({ state: 'violated', holding: 0, of: 1 });
});

test('the invariant summary shows “no leader” for a stuck cluster, unless a property is violated', () => {
  const holds = [invariant(1, 'A', { figure3: true })];
  expect(summarizeInvariants(holds, true).state).toBe('stuck');
  expect(invariantWords.pill(summarizeInvariants(holds, true), false)).toBe('no leader');
  expect(summarizeInvariants([invariant(1, 'A', { violation })], true).state).toBe('violated');
});

test('the invariant summary shows “checking” before the first result', () => {
  expect(text([])).toBe('checking');
});
