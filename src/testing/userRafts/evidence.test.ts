/** Checks that a spec test passes only if it has reached its situation, whichever way the leader sends and counts entries. */
import { describe, expect, test } from 'vitest';
import { runToCompletion } from '../../base/resumable.ts';
import { gradeSpecTests } from '../../grader/specTests/gradeSpecTests.ts';
import type { SpecTestId } from '../../grader/testList.ts';
import type { ProgramUnderTest } from '../../grader/testRun.ts';
import { paperRules } from '../../raft/rules.ts';
import { SNAPSHOT_RAFT_SOURCE } from '../../userCode/sources/variants.ts';
import { createUserCodeProgram } from '../../userCode/userCodeProgram.ts';
import { sampleForTestTier } from '../sweep.ts';
import { correctRafts } from './correctRafts.ts';
import { legalRaftVariants } from './legalVariants.ts';
import {
  applySourceReplacements,
  batchSizeLimitEdit,
  editBuiltInRaft,
  insertAfterEdit,
  insertBeforeEdit,
  nextIndexBacktrackEdit,
  noOpOnElectionEdit,
  type SourceReplacement,
} from './sourceEdits.ts';

type Mode = 'on all nodes' | 'among built-in nodes' | 'with opaque messages';

function compile(text: string, mode: Mode): ProgramUnderTest {
  const code = mode === 'among built-in nodes' ? { text, nodes: ['S2'] } : { text };
  const traits = mode === 'with opaque messages' ? { opaqueMessages: true, ownTimers: false } : undefined;
  return { code, program: createUserCodeProgram(code, paperRules), traits };
}

/** Returns the test's status, with the kind of mismatch or the reason for skipping. */
function resultOf(id: SpecTestId, text: string, mode: Mode): string {
  const context = { subject: compile(text, mode), amongOurs: () => compile(text, 'among built-in nodes'), otherFormat: () => null };
  const [verdict] = runToCompletion(gradeSpecTests([id], { ...context, keepsMore: false, takesSnapshots: true }));
  const mismatch = verdict?.finding?.mismatch;
  return `${verdict?.status} ${mismatch?.kind === 'unfit' ? mismatch.reason : (mismatch?.kind ?? '')}`.trim();
}

const pipelining = applySourceReplacements(
  SNAPSHOT_RAFT_SOURCE,
  insertAfterEdit('    leaderCommit: node.commitIndex,\n  });\n', '  node.nextIndex[peer] = lastIndex(node) + 1;\n'),
  nextIndexBacktrackEdit('node.matchIndex[from] + 1'),
);

describe.each<[SpecTestId, string, SourceReplacement]>([
  ['snapshotKeepsTail', 'failed log', insertBeforeEdit('  onSnapshot(node, { last', '  node.log.length = 1;\n')],
  ['oldSnapshotChangesNothing', 'failed applied', ['Index <= node.commitIndex', 'Index <= node.snapshot.lastIncludedIndex']],
])('%s tells right from wrong', (id, failure, mistake) => {
  const rafts: [string, Mode, string][] = [
    ['waits for replies', 'among built-in nodes', SNAPSHOT_RAFT_SOURCE],
    ['pipelines', 'on all nodes', pipelining],
    ['pipelines', 'with opaque messages', pipelining],
    ['retains entries', 'on all nodes', legalRaftVariants['keeps eight entries behind its snapshot for slow peers'] ?? ''],
  ];

  test.each(sampleForTestTier(rafts, 2))('in a Raft that %s, %s', (_, mode, correct) => {
    expect(resultOf(id, correct, mode)).toBe('passed');
    expect(resultOf(id, applySourceReplacements(correct, mistake), mode)).toBe(failure);
  });
});

describe('a follower that acknowledges its whole log', () => {
  const mistake: SourceReplacement = ['success: true, matchIndex }', 'success: true, matchIndex: node.log.length - 1 }'];
  const noOp = noOpOnElectionEdit('{ term: node.currentTerm }');

  test.each([
    ['appends a no-op and sends 100 entries at a time', editBuiltInRaft(noOp, batchSizeLimitEdit(100))],
    ['counts copies with its heartbeats', correctRafts['takes commands and counts copies with its heartbeats'] ?? ''],
  ])('fails by the nodes’ state alone if the leader %s', (_, correct) => {
    expect(resultOf('confirmsOnlyChecked', applySourceReplacements(correct, mistake), 'with opaque messages')).toBe('failed committed');
  });

  test('is skipped if its messages are opaque and the leader is never misled', () => {
    expect(resultOf('confirmsOnlyChecked', editBuiltInRaft(noOp, mistake), 'with opaque messages')).toBe('skipped opaqueMessages');
  });
});
