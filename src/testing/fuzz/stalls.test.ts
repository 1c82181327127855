/** Checks that a harmless deviation isn't blamed for a lack of progress just because removing it changes the run's timing. */
import { expect, it } from 'vitest';
import { runToCompletion } from '../../base/resumable.ts';
import { recheckCounterexample } from '../../fuzzer/explainCounterexample.ts';
import type { FuzzCounterexample, SavedCounterexample } from '../../fuzzer/fuzzTypes.ts';
import { replayCounterexample } from '../../fuzzer/replayCounterexample.ts';
import { createLineBlameContext } from '../../grader/blame/locateMistake.ts';
import { gradeUserCode } from '../../grader/gradeCode.ts';
import { allowUserCode } from '../../hosts/nodeProgram.ts';
import { createUserCodeProgram } from '../../userCode/userCodeProgram.ts';
import { onlyInFullTier } from '../sweep.ts';
import { editBuiltInRaft, type SourceReplacement } from '../userRafts/sourceEdits.ts';
import { KEEPS_TIMER_ON_VOTE, RETIMED_STORMY_RAFT, STORM, STORMY_RAFT } from '../../grader/storm.testkit.ts';

allowUserCode(createUserCodeProgram);

const lineWith = (text: string, part: string): number => text.split('\n').findIndex((line) => line.includes(part)) + 1;
const WRONG_LINE = lineWith(STORMY_RAFT, 'isInSnapshot ||');

function explain(kept: SavedCounterexample, text: string): FuzzCounterexample {
  const found = runToCompletion(recheckCounterexample({ kept, origin: { run: 1, events: 1 } }, { text }, createLineBlameContext()));
  return found === null || found === 'unknown' ? expect.unreachable() : found;
}

onlyInFullTier(it)('a storm is blamed on the line that keeps it going, and its key moments are one round of it', () => {
  expect(replayCounterexample(STORM, { text: RETIMED_STORMY_RAFT }).harm).toBeNull();
  const { harm, blame, moments } = explain(STORM, STORMY_RAFT);
  expect([harm.kind, blame?.line]).toEqual(['storm', WRONG_LINE]);
  expect(moments.map(({ part, event }) => [part, event.node, event.message?.message.type])).toEqual([
    ['repeats', 'S3', 'AppendEntries'],
    ['repeats', 'S2', 'AppendEntriesReply'],
  ]);
  expect(moments[0]?.line).toBe(WRONG_LINE);
});

onlyInFullTier(it)('a storm that is kept as a test is blamed on the same line', () => {
  const { verdicts } = runToCompletion(gradeUserCode({ code: { text: STORMY_RAFT }, stages: [], kept: [{ name: 'Storm', find: STORM }] }));
  expect(verdicts).toMatchObject([{ status: 'failed', finding: { line: WRONG_LINE } }]);
});

it('a harmless deviation isn’t the mistake behind a failure of another kind', () => {
  const commitsLate: SourceReplacement = [
    'commit(node, Math.min(leaderCommit',
    'if (entries.length > 0) commit(node, Math.min(leaderCommit',
  ];
  const steps = [{ campaign: 'S1' }, { run: 100 }, { propose: { to: 'S1', set: ['x', '1'] } }] as const;
  const kept = { ...STORM, scenario: { version: 1, cluster: { nodes: ['S1', 'S2', 'S3'] }, steps } } as const;
  const { moments } = explain(kept, editBuiltInRaft(KEEPS_TIMER_ON_VOTE, commitsLate));
  expect(moments).toMatchObject([{ part: 'mistake', divergence: { aspect: 'commitIndex' } }]);

  const throws: SourceReplacement = ['node.log.push({ term', 'node.logs.push({ term'];
  const error = explain({ ...kept, wait: null }, editBuiltInRaft(KEEPS_TIMER_ON_VOTE, throws));
  expect(error.moments.map(({ part }) => part)).toEqual(['before', 'harm']);
});
