import { expect, it, test } from 'vitest';
import { runToCompletion } from '../../base/resumable.ts';
import { decodeScenario } from '../../scenarios/decode/decode.ts';
import { runScenarioResumable } from '../../scenarios/runner.ts';
import { minimalFailureReasonFormatter } from '../../scenarios/decodedScenario.ts';
import { knownBugScenarios } from '../../scenarios/scenarioZoo.ts';
import { createSameThreadSimulation } from '../../session/engine/inlineWorld.ts';
import type { ViolationDetail } from '../../trace/verdict.ts';
import { plainText } from '../text.ts';
import { explainInvariantViolation } from './violations.ts';

const set = (index: number, term: number, value: string) => ({ index, term, command: { set: ['x', value] } }) as const;

const sentenceOf = (detail: ViolationDetail): string => plainText(explainInvariantViolation(detail));

test('commitsOther', () => {
  expect(
    sentenceOf({ kind: 'commitsOther', node: 'S1', entry: set(1, 1, '1'), other: 'S3', otherEntry: set(1, 2, '2'), commitTerm: 2 }),
  ).toMatchInlineSnapshot(`"Entry 1 is x = 1 on S1 and x = 2 on S3, and both have committed it."`);
});

test('two entries with the same command are told apart by their terms', () => {
  expect(
    sentenceOf({ kind: 'commitsOther', node: 'S1', entry: set(1, 1, '1'), other: 'S3', otherEntry: set(1, 2, '1'), commitTerm: 2 }),
  ).toMatch(/^Entry.1 is from term.1 on S1 and from term.2 on S3,/);
});

test('a copy on a node that doesn’t vote isn’t denied', () => {
  const detail = { kind: 'commitsWithoutQuorum', node: 'S1', index: 2, term: 1, voters: ['S2', 'S3'], votersOutgoing: [] } as const;
  expect(sentenceOf({ ...detail, holders: ['S1', 'S2'] })).toContain('of the voters, only S2 had it');
});

test('appliesOther', () => {
  expect(
    sentenceOf({ kind: 'appliesOther', node: 'S2', entry: set(3, 1, '7'), other: 'S1', otherEntry: { index: 3, term: 2, command: null } }),
  ).toMatchInlineSnapshot(`"Entry 3 is x = 7 on S2 and an empty entry on S1, and both have committed it."`);
});

test('committedTwoWays', () => {
  expect(
    sentenceOf({
      kind: 'committedTwoWays',
      node: 'S1',
      entry: set(2, 1, '7'),
      other: 'S2',
      otherEntry: { index: 2, term: 2, command: { delete: 'x' } },
    }),
  ).toMatchInlineSnapshot(`"The run begins with entry 2 committed as x = 7 on S1 and as “delete x” on S2."`);
});

test('entriesDiffer', () => {
  expect(
    sentenceOf({ kind: 'entriesDiffer', node: 'S2', entry: set(3, 2, '7'), other: 'S1', otherEntry: set(3, 2, '8') }),
  ).toMatchInlineSnapshot(`"Entry 3 from term 2 is x = 7 on S2 and x = 8 on S1."`);
});

test('dictsDiffer', () => {
  expect(
    sentenceOf({
      kind: 'dictsDiffer',
      node: 'S1',
      lastApplied: 4,
      dict: '[["l",["a"]],["x","1"]]',
      other: 'S2',
      otherDict: '[["l",["a"]]]',
    }),
  ).toMatchInlineSnapshot(`"S1 and S2 have applied the same entries, up to 4. But x holds 1 on S1 and nothing on S2."`);
});

test('otherEffect', () => {
  expect(
    sentenceOf({ kind: 'otherEffect', node: 'S1', index: 4, key: 'l', has: ['a', 'b'], wanted: { length: 1, last: 'a' } }),
  ).toMatchInlineSnapshot(`"S1 has applied up to entry 4, so the key “l” should hold a. It holds a, b."`);
});

test('effectTwice', () => {
  expect(sentenceOf({ kind: 'effectTwice', node: 'S1', index: 4, key: 'l', has: ['a', 'a'] })).toMatchInlineSnapshot(
    `"The command in entry 4 arrived twice, and S1 applied it twice: the key “l” now holds a, a."`,
  );
});

test('secondVote', () => {
  expect(sentenceOf({ kind: 'secondVote', node: 'S3', term: 2, first: 'S1', second: 'S2', shown: 'reply' })).toMatchInlineSnapshot(
    `"S3 voted twice in term 2: first for S1, and now for S2."`,
  );
});

test('commitsOfOldTerm', () => {
  expect(sentenceOf({ kind: 'commitsOfOldTerm', node: 'S1', currentTerm: 4, from: 1, index: 3, term: 2 })).toMatchInlineSnapshot(
    `"S1 leads term 4, but committed entry 3 from term 2 by counting its copies."`,
  );
});

test('cutCommitted', () => {
  expect(
    sentenceOf({ kind: 'cutCommitted', node: 'S2', where: 'log', index: 3, lastIndex: 5, term: 1, other: 'S1', commitTerm: 2 }),
  ).toMatchInlineSnapshot(`"S2 deleted entry 3 from its log, but S1 had committed that entry in term 2."`);
});

test('secondLeader', () => {
  expect(sentenceOf({ kind: 'secondLeader', node: 'S3', term: 2, first: 'S1' })).toMatchInlineSnapshot(
    `"S1 and S3 were both elected leader of term 2."`,
  );
});

function explainViolationsOf({ text }: { text: string }): string[] {
  const scenario = decodeScenario(text);
  const world = createSameThreadSimulation(scenario.setup);
  runToCompletion(runScenarioResumable(scenario, world, minimalFailureReasonFormatter));
  return world.violations().map(({ detail }) => plainText(explainInvariantViolation(detail)));
}

it.each([
  ['truncates-always', 'S2 deleted entry 2 from its log, but S1 had committed that entry in term 1.'],
  ['truncates-always', 'S2’s commitIndex is 2, but its log ends with entry 1.'],
  ['writes-term-and-vote-apart', 'S3 voted for S1 in term 1, but its disk now records a vote for S2 in that term.'],
  ['keeps-members-after-snapshot', 'S3 uses the voters S1, S2, S3 from the start of the run, but should use S1, S2, S3, S4 from entry 2.'],
  ['keeps-old-keys', 'S3 loaded its snapshot up to entry 3, but its data differs from the snapshot in the key “x”.'],
  ['reads-before-no-op', 'A read of x from S2 (request 2) returned no value, but should have returned “1”.'],
])('%s: %s', (bug, sentence) => {
  expect(knownBugScenarios.filter(({ id }) => id === bug).flatMap(explainViolationsOf)).toContain(sentence);
});

it('explains the violations of all known bugs without raw JSON', () => {
  const said = knownBugScenarios.flatMap(explainViolationsOf);
  expect(said.length).toBeGreaterThanOrEqual(knownBugScenarios.length - 4);
  expect(said.filter((sentence) => /[{}[\]"]/.test(sentence))).toEqual([]);
});
