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

/** Returns the test's status, with the kind of mismatch or the reason for skipping. The tests in `before` are graded with it. */
function resultOf(id: SpecTestId, text: string, mode: Mode, before: SpecTestId[] = []): string {
  const context = { subject: compile(text, mode), amongOurs: () => compile(text, 'among built-in nodes'), otherFormat: () => null };
  const verdict = runToCompletion(
    gradeSpecTests([...before, id], { ...context, keepsMore: false, takesSnapshots: text.includes('onSnapshot') }),
  ).at(-1);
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

  test.each(sampleForTestTier([500, Infinity], 1))('fails if the leader appends a no-op and sends up to %d entries', (limit) => {
    const correct = editBuiltInRaft(noOp, batchSizeLimitEdit(limit));
    expect(resultOf('confirmsOnlyChecked', correct, 'on all nodes')).toBe('passed');
    expect(resultOf('confirmsOnlyChecked', applySourceReplacements(correct, mistake), 'on all nodes')).toBe('failed committed');
  });

  test('doesn’t pass by using a field that a built-in leader ignores', () => {
    const replying = (index: string): string =>
      editBuiltInRaft(
        noOp,
        [mistake[0], `success: true, upTo: ${index} }`],
        ['success, matchIndex }) {', 'success, upTo: matchIndex }) {'],
      );
    expect(resultOf('confirmsOnlyChecked', replying('matchIndex'), 'on all nodes')).toBe('passed');
    expect(resultOf('confirmsOnlyChecked', replying('node.log.length - 1'), 'on all nodes')).toBe('skipped needsBuiltInLeader');
  });

  test('is skipped if its messages are opaque and the leader is never misled', () => {
    expect(resultOf('confirmsOnlyChecked', editBuiltInRaft(noOp, mistake), 'with opaque messages')).toBe('skipped opaqueMessages');
  });
});

describe('a follower that commits up to its own last entry', () => {
  const mistake: SourceReplacement = ['(leaderCommit, matchIndex)', '(leaderCommit, node.log.length - 1)'];
  const renamed = editBuiltInRaft(['leaderCommit: node', 'committed: node'], ['leaderCommit } =', 'committed: leaderCommit = 0 } =']);

  test('is skipped if it can’t follow a built-in leader, and its own sends all entries at once', () => {
    expect(resultOf('commitsOnlyChecked', applySourceReplacements(renamed, mistake), 'on all nodes')).toBe('skipped needsBuiltInLeader');
  });

  test('fails if it can’t follow a built-in leader, and its own sends batches', () => {
    const correct = applySourceReplacements(renamed, batchSizeLimitEdit(100));
    expect(resultOf('commitsOnlyChecked', correct, 'on all nodes')).toBe('passed');
    expect(resultOf('commitsOnlyChecked', applySourceReplacements(correct, mistake), 'on all nodes')).toBe('failed committed');
  });
});

describe.each(sampleForTestTier<Mode>(['on all nodes', 'with opaque messages'], 1))('lateRefusalDoesNoHarm %s', (mode) => {
  const startsAt = (index: string): SourceReplacement => ['node.nextIndex[peer] = node.log.length', `node.nextIndex[peer] = ${index}`];
  const pingsFirst: SourceReplacement[] = [
    insertAfterEdit(
      'onHeartbeatTimeout(node) {\n',
      `  const ping = { type: 'AppendEntries', term: node.currentTerm, prevLogIndex: 0, prevLogTerm: 0, entries: [], leaderCommit: 0 };
  for (const peer of node.peers) node.send(peer, ping);\n`,
    ),
    insertBeforeEdit('  if (success) {', '  if (matchIndex === 0) return;\n'),
  ];

  test.each([
    ['the first reply is no refusal', pingsFirst],
    ['a new leader starts after its commitIndex', [startsAt('node.commitIndex + 1')]],
  ])('tells right from wrong if %s', (_, edits) => {
    expect(resultOf('lateRefusalDoesNoHarm', editBuiltInRaft(...edits), mode)).toBe('passed');
    const wrong = editBuiltInRaft(...edits, nextIndexBacktrackEdit('node.nextIndex[from] - 1'));
    expect(resultOf('lateRefusalDoesNoHarm', wrong, mode)).toBe('failed stopped');
  });

  test('is skipped if the leader is never refused', () => {
    expect(resultOf('lateRefusalDoesNoHarm', editBuiltInRaft(startsAt('1')), mode)).toBe('skipped sendsNoRefusal');
  });
});

describe('a Raft that never sends a refusal', () => {
  const silent = editBuiltInRaft(insertBeforeEdit("  node.send(from, { type: 'RequestVoteReply'", '  if (!voteGranted) return;\n'), [
    'currentTerm) return reply({ success: false })',
    'currentTerm) return',
  ]);
  const ignoresReplyTerms: SourceReplacement = ['(node, { term }) {', "(node, { type, term }) {\n  if (type.endsWith('Reply')) return;"];

  test.each<[SpecTestId, SourceReplacement]>([
    ['refusalIsNoVote', ['if (voteGranted) node.votes', 'node.votes']],
    ['staysCandidate', insertAfterEdit('node.votes.add(from);', " else node.role = 'follower';")],
    ['takesHigherTerm', ignoresReplyTerms],
    ['leaderStepsDown', ignoresReplyTerms],
  ])('passes %s only if it handles a built-in node’s refusal', (id, mishandles) => {
    expect(resultOf(id, silent, 'on all nodes')).toBe('passed');
    expect(resultOf(id, applySourceReplacements(silent, mishandles), 'on all nodes')).toBe('skipped sendsNoRefusal');
  });

  test.each(['oldTermGetsNone', 'oldLeaderIsRefused'] as const)('passes %s with a remark', (id) => {
    for (const mode of ['on all nodes', 'among built-in nodes'] as const) {
      expect(resultOf(id, silent, mode)).toBe('passed unsent');
      expect(resultOf(id, SNAPSHOT_RAFT_SOURCE, mode)).toBe('passed');
    }
  });

  test('fails if it is silent about a log that doesn’t match, since the leader then never backs up', () => {
    const text = editBuiltInRaft(['prevLogTerm) return reply({ success: false })', 'prevLogTerm) return']);
    expect(resultOf('backsUp', text, 'on all nodes')).toBe('failed log');
  });
});

test.each([
  [
    'sends its no-op right after the old entry',
    editBuiltInRaft(
      noOpOnElectionEdit('{ term: node.currentTerm }'),
      batchSizeLimitEdit(1),
      insertAfterEdit('    advanceCommitIndex(node);\n', '    if (node.nextIndex[from] < node.log.length) sendEntries(node, from);\n'),
    ),
  ],
  ['counts copies with its heartbeats', correctRafts['takes commands and counts copies with its heartbeats'] ?? ''],
])('figure8 tells right from wrong if the leader %s', (_, correct) => {
  expect(resultOf('figure8', correct, 'on all nodes')).toBe('passed');
  const wrong = applySourceReplacements(correct, ['isOfMyTerm && ', '']);
  expect(resultOf('figure8', wrong, 'on all nodes', ['oldEntryIsNotCounted'])).toMatch(/^failed/);
});

test.each<[SpecTestId, string, SpecTestId, SourceReplacement, string]>([
  ['halfIsTooFew', 'no vote is sent', 'firstGetsVote', insertAfterEdit('node.votedFor = from;', 'return;'), 'waiting unsent'],
  ['commitsOnlyChecked', 'the leader never backs up', 'backsUp', insertBeforeEdit('    const between', 'return;'), 'waiting log'],
  [
    'confirmsOnlyChecked',
    'no entry is acknowledged',
    'majorityCommits',
    ['reply({ success: true, matchIndex });', ''],
    'skipped nothingToDelay',
  ],
  [
    'figure8',
    'old entries are sent only with new ones',
    'oldEntryIsNotCounted',
    ['entries: node.log', 'entries: node.log.at(-1).term < node.currentTerm ? [] : node.log'],
    'waiting log',
  ],
])('%s doesn’t pass if %s', (id, _, blamed, mistake, result) => {
  expect(resultOf(id, editBuiltInRaft(mistake), 'on all nodes', [blamed])).toBe(result);
});

describe('a violation that is blamed on another test', () => {
  const commitsAlone: SourceReplacement = ['isMajority(node, holders.length + 1)', 'true'];

  test('doesn’t make a skipped test pass', () => {
    const text = applySourceReplacements(SNAPSHOT_RAFT_SOURCE, commitsAlone);
    expect(resultOf('snapshotKeepsTail', text, 'on all nodes', ['minorityCommitsNothing'])).toBe('skipped sendsNoSnapshot');
  });

  test('doesn’t skip a test that passes with a longer log', () => {
    const text = applySourceReplacements(legalRaftVariants['keeps eight entries behind its snapshot for slow peers'] ?? '', commitsAlone);
    expect(resultOf('restartsFromSnapshot', text, 'on all nodes', ['minorityCommitsNothing', 'compacts'])).toBe('passed');
    // Without `compacts`, it is the first test of its part to show the violation.
    expect(resultOf('restartsFromSnapshot', text, 'on all nodes', ['minorityCommitsNothing'])).toBe('waiting property');
  });
});
