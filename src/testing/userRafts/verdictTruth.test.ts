/**
 * Checks that a grader verdict claims no more than its run showed: no pass without a check, no reported failure that didn't
 * happen, and no failure for a harmless deviation.
 */
import { describe, expect, test } from 'vitest';
import { runToCompletion } from '../../base/resumable.ts';
import { didAllTestsPass, buildGradeResultJson, TestReportPrinter } from '../../cli/reports/testReportPrinter.ts';
import { allowUserCode, createNodeProgram } from '../../hosts/nodeProgram.ts';
import { runFuzzer } from '../../fuzzer/fuzzer.ts';
import { gradeUserCode } from '../../grader/gradeCode.ts';
import { labTests } from '../../grader/lab/labTests.ts';
import { runLabTest } from '../../grader/lab/runLabTest.ts';
import type { CoursePart, GraderTestId } from '../../grader/testList.ts';
import { type CodeGradeResult, countTestStatuses, type TestVerdict } from '../../grader/testVerdict.ts';
import { createUserCodeProgram } from '../../userCode/userCodeProgram.ts';
import { WHOLE_RAFT } from '../../userCode/sources/wholeRaft.ts';
import { summarizeTestVerdicts } from '../../session/homework/codeHomework.ts';
import { specTestWords } from '../../i18n/en/graderTestTitles.ts';
import { graderWords } from '../../i18n/en/graderWords.ts';
import { plainText } from '../../i18n/text.ts';
import { onlyInFullTier, sampleForTestTier, chooseByTestTier } from '../sweep.ts';
import { legalRaftVariants } from './legalVariants.ts';
import { heldOutRaftsByStyle, raftsByCodingStyle } from './correctRafts.ts';
import { insertBeforeEdit, applySourceReplacements, editBuiltInRaft, noOpOnElectionEdit, type SourceReplacement } from './sourceEdits.ts';
import { raftsWithCommonMistakes, raftsWithSubtleMistakes } from './buggyRafts.ts';

allowUserCode(createUserCodeProgram);

const judged = (text: string, ...stages: CoursePart[]): CodeGradeResult =>
  runToCompletion(gradeUserCode({ code: { text }, quick: true, stages }));
const legal = (name: string): string => legalRaftVariants[name] ?? expect.unreachable(name);
const wrong = (name: string): string =>
  [...raftsWithCommonMistakes, ...raftsWithSubtleMistakes].find(({ does }) => does === name)?.text ?? expect.unreachable(name);
const verdictOn = ({ verdicts }: CodeGradeResult, id: GraderTestId): TestVerdict =>
  verdicts.find((each) => each.test === id) ?? expect.unreachable();

function printed(judgement: CodeGradeResult): string {
  let text = '';
  const report = new TestReportPrinter({ name: 'raft.js', text: '' }, { verbose: true, links: false }, (more) => void (text += more));
  for (const verdict of judgement.verdicts) report.add(verdict);
  report.end(judgement);
  return text;
}

describe('a harmless deviation passes, at most with a remark', () => {
  test.each(
    sampleForTestTier(
      [
        ['has terms of its own, like ballots in Paxos', 'stand', 'standsOnTimeout'],
        ['answers a repeated request for its vote with no', 'vote', 'mayAskAgain'],
        ['keeps the timer when it votes', 'vote', 'voteRestartsTimer'],
        ['waits for its first heartbeat', 'copy', 'announcesItself'],
        ['lets a late answer set matchIndex back', 'repair', 'lateAnswerTakesNothingBack'],
        ['counts votes as leader too', 'forgotten', 'lateVoteChangesNothing'],
        ['lets commitIndex fall', 'forgotten', 'commitNeverFalls'],
        ['asks for votes first and saves then', 'stand', 'standsOnTimeout'],
        ['forgets matchIndex at a refusal', 'repair', 'lateRefusalDoesNoHarm'],
        ['frees the vote for itself when it has lost', 'forgotten', 'followingKeepsVote'],
        ['takes the data of an old leader’s snapshot, and nothing else', 'snapshots', 'oldLeadersSnapshotIsRefused'],
      ] as const,
      3,
    ),
  )('%s', (name, stage, id) => {
    const judgement = judged(legal(name), stage);
    expect(verdictOn(judgement, id)).toMatchObject({ status: 'passed', finding: { harm: 'differs' } });
    expect(countTestStatuses(judgement.verdicts)).toMatchObject({ remarks: 1, failed: 0, waiting: 0 });
    expect(printed(judgement)).toMatch(/^ {2}! [^]*\n\d+ tests pass, 1 remark/m);
  });

  test.each(
    sampleForTestTier(
      [
        ['learns from its followers what is committed', 'Persist3'],
        ['has one batch under way, the newest command first', 'ConcurrentStarts'],
      ] as const,
      1,
    ),
  )('in the lab: %s', (name, id) => {
    const code = { text: legal(name) };
    expect(runToCompletion(runLabTest(labTests[id], { code, program: createNodeProgram({ bugs: [], code }) })).finding).toBeNull();
  });

  test.each(
    sampleForTestTier(
      [
        'forgets matchIndex at a refusal',
        'gives way to a rival with a later name',
        'as the leader, sends first and saves then',
        'asks for votes first and saves then',
      ],
      1,
    ),
  )('under random faults: %s', (name) => {
    expect(
      runToCompletion(runFuzzer({ code: { text: legal(name) } }, 1, { events: chooseByTestTier(3000, 25_000), polish: 0 })).counterexample
        ?.harm,
    ).toBeUndefined();
  });
});

describe('a test that couldn’t check its condition doesn’t count as passed', () => {
  test('with PreVote, a test that needs a losing candidate is skipped, and counted as skipped', () => {
    const judgement = judged(raftsByCodingStyle.etcdLike, 'vote');
    expect(verdictOn(judgement, 'oldTermGetsNone')).toMatchObject({
      status: 'skipped',
      finding: { mismatch: { reason: 'refusedPreVote' } },
    });
    const { passed, skipped, waiting } = countTestStatuses(judgement.verdicts);
    expect([passed + skipped, waiting]).toEqual([judgement.verdicts.length, 0]);
    expect(printed(judgement)).toContain(`Vote: ${passed} pass, ${skipped} skipped\n`);
    expect(printed(judgement)).toContain(`\n${passed} tests pass, ${skipped} skipped.`);
    expect(printed(judgement).match(/✓/g)).toHaveLength(passed);
    expect(buildGradeResultJson(judgement, { verbose: false, links: null })).toMatchObject({ passed: true, counts: { passed, skipped } });
  });

  onlyInFullTier(test)('a test whose initial entries lack the code’s custom fields is skipped, and reports no data loss', () => {
    const judgement = judged(heldOutRaftsByStyle['hashicorpLike'] ?? '', 'repair');
    expect(verdictOn(judgement, 'figure7')).toMatchObject({ status: 'skipped', finding: { mismatch: { reason: 'needsOwnEntries' } } });
    expect(printed(judgement)).not.toContain('State Machine Safety');
  });

  onlyInFullTier(test)('tests that need InstallSnapshot are skipped if the code doesn’t send one', () => {
    const judgement = judged(
      applySourceReplacements(legal('keeps eight entries behind its snapshot for slow peers'), ['.slice(-9)', '']),
      'snapshots',
    );
    for (const id of ['sendsSnapshot', 'installsSnapshot', 'snapshotIsHeartbeat', 'oldLeadersSnapshotIsRefused'] as const)
      expect(verdictOn(judgement, id).status).toBe('skipped');
  });

  test.each(
    sampleForTestTier(
      [
        ['left out', WHOLE_RAFT],
        // The tests' padding makes the log longer, but not the data.
        [
          'skipped',
          applySourceReplacements(legal('takes a snapshot only if it saves five entries'), [
            'placeOf(node, snapshot.lastIncludedIndex) >= 5',
            'snapshot.data.length > 300',
          ]),
        ],
      ],
      1,
    ),
  )('when all tests are %s, nothing has passed', (_, text) => {
    const judgement = judged(text, 'snapshots');
    expect(didAllTestsPass(judgement)).toBe(false);
    expect(printed(judgement)).not.toMatch(/pass|✓/);
    expect(summarizeTestVerdicts('snapshots', text, judgement.verdicts).kind).not.toBe('passed');
  });

  test('tests blocked by an unselected stage prevent an overall pass', () => {
    const text = applySourceReplacements(raftsByCodingStyle.etcdLike, ['const voteGranted = mayVote &&', 'const voteGranted = false &&']);
    const judgement = judged(text, 'vote');
    expect(countTestStatuses(judgement.verdicts)).toMatchObject({ passed: 0, skipped: 0 });
    expect(didAllTestsPass(judgement)).toBe(false);
    expect(summarizeTestVerdicts('vote', text, judgement.verdicts).kind).toBe('notYet');
  });
});

describe('among built-in nodes, code with a different message format', () => {
  const amongOurs = (text: string, ...stages: CoursePart[]): CodeGradeResult =>
    runToCompletion(gradeUserCode({ code: { text, nodes: ['S2'] }, quick: true, stages }));

  test.each(
    sampleForTestTier(
      [
        ['etcdLike', 'stand', 'standsAgain', { preVotes: true }],
        ['etcdLike', 'repair', 'backsUp', { fields: expect.arrayContaining(['refused', 'hint']) }],
        ['typed', 'copy', 'copiesCommands', { fields: expect.arrayContaining(['request']), preVotes: false }],
      ] as const,
      1,
    ),
  )('skips what can’t be graded, and says why: %s, %s', (style, stage, id, difference) => {
    const judgement = amongOurs(raftsByCodingStyle[style], stage);
    expect(verdictOn(judgement, id)).toMatchObject({ status: 'skipped', finding: { mismatch: { kind: 'otherFormat', ...difference } } });
    expect(countTestStatuses(judgement.verdicts)).toMatchObject({ failed: 0, waiting: 0 });
    expect(printed(judgement)).toMatch(/\d+ tests? can’t be judged among built-in nodes/);
  });

  onlyInFullTier(test)('still fails for its own mistake, and only for that', () => {
    const text = applySourceReplacements(raftsByCodingStyle.etcdLike, ['r.votedFor === null && r.lead === null', 'r.lead === null']);
    const failed = amongOurs(text, 'stand', 'vote').verdicts.filter(({ status }) => status === 'failed');
    expect(failed.map((each) => each.test)).toEqual(['secondGetsNone']);
  });

  test('still fails if its only extra field is one from Figure 2', () => {
    // Both sides count one entry too many, which works only among themselves.
    const text = applySourceReplacements(
      WHOLE_RAFT,
      ['lastLogIndex: node.log.length - 1', 'candidateId: node.id, lastLogIndex: node.log.length'],
      ['myLastIndex = node.log.length - 1', 'myLastIndex = node.log.length'],
    );
    expect(verdictOn(amongOurs(text, 'stand'), 'tellsItsLog').status).toBe('failed');
  });
});

describe('a legal variant with an added mistake still fails', () => {
  const etcdLike = (edit: SourceReplacement): string => applySourceReplacements(raftsByCodingStyle.etcdLike, edit);
  test.each(
    sampleForTestTier(
      [
        ['pre-vote, and two votes', etcdLike(['r.votedFor === null && r.lead === null', 'r.lead === null']), 'vote', 'secondGetsNone'],
        [
          'pre-vote, and no timer for a heartbeat',
          etcdLike(['  follow(r, m.term, m.from);', "  Object.assign(r, { role: 'follower', lead: m.from });"]),
          'copy',
          'leaderRestartsTimer',
        ],
        [
          'entries with a field of their own, and old terms that are committed by counting',
          applySourceReplacements(heldOutRaftsByStyle['hashicorpLike'] ?? '', ['if (termAt(r, index) === r.currentTerm) ', '']),
          'forgotten',
          'oldEntryIsNotCounted',
        ],
        [
          'entries with a field of their own, and no command that is applied',
          applySourceReplacements(heldOutRaftsByStyle['hashicorpLike'] ?? '', ["entry.kind === 'command'", "entry.kind === 'cmd'"]),
          'forgotten',
          'newEntryCommitsOld',
        ],
        [
          'asking before saving, and no save at all',
          applySourceReplacements(legal('asks for votes first and saves then'), [
            '  node.save();\n  becomeLeaderIfElected',
            '  becomeLeaderIfElected',
          ]),
          'disk',
          'keepsTerm',
        ],
        [
          'skipped terms, and no votes',
          applySourceReplacements(legal('has terms of its own, like ballots in Paxos'), ['isFree && isUpToDate', 'false']),
          'vote',
          'firstGetsVote',
        ],
        [
          'a leader that steps down with a quorum',
          applySourceReplacements(
            WHOLE_RAFT,
            ['  }\n  onHeartbeatTimeout(node);', '  }\n  for (const peer of node.peers) sendEntries(node, peer);'],
            insertBeforeEdit(
              '  for (const peer of node.peers) sendEntries(node, peer);\n}\n\n/** I send',
              "  return void (node.role = 'follower');\n",
            ),
          ),
          'copy',
          'sendsHeartbeats',
        ],
        [
          'a leader that steps down and frees its vote',
          applySourceReplacements(legal('sends only with heartbeats, and steps down after two without a quorum'), [
            "else node.role = 'follower';",
            "else Object.assign(node, { role: 'follower', votedFor: null });",
          ]),
          'repair',
          null,
        ],
        [
          'snapshots that are never taken',
          applySourceReplacements(legal('takes a snapshot only if it saves five entries'), ['>= 5', '>= Infinity']),
          'snapshots',
          'compacts',
        ],
      ] as const,
      2,
    ),
  )('%s', (_, text, stage, id) => {
    const failed = judged(text, stage).verdicts.filter(({ status }) => status === 'failed');
    if (id === null) expect(failed[0]?.finding?.mismatch).toMatchObject({ violation: { property: 'One Vote' } });
    else expect(failed.map((each) => each.test)).toContain(id);
  });
});

describe('a failure’s severity matches what happened in its run', () => {
  test.each(
    sampleForTestTier(
      [
        ['restarts the timer on any request', 'vote', 'refusalKeepsTimer', 'differs'],
        // The leader and S3 still have the entries that S2 has cut off.
        ['truncates always', 'repair', 'lateMessageDeletesNothing', 'unsafe'],
        ['commits old terms by counting', 'forgotten', 'oldEntryIsNotCounted', 'unsafe'],
        ['commits old terms by counting', 'forgotten', 'figure8', 'losesData'],
        ['applies only the last of several', 'copy', 'appliesInOrder', 'losesData'],
      ] as const,
      3,
    ),
  )('%s, in %s: %s', (does, stage, id, harm) => {
    expect(verdictOn(judged(wrong(does), stage), id).finding?.harm).toBe(harm);
  });

  test.each([
    ...chooseByTestTier([], [['skips the first command', 'node.done !== 1', 'losesData']]),
    ['skips the second command', 'node.done !== 2', 'losesData'],
    ['stops applying', 'node.done < 2', 'noProgress'],
  ])('has another name for lastApplied, and %s', (_, applies, harm) => {
    const text = editBuiltInRaft(insertBeforeEdit('node.apply(node.log', `if (${applies}) `)).replaceAll('lastApplied', 'done');
    expect(verdictOn(judged(text, 'copy'), 'appliesInOrder').finding?.harm).toBe(harm);
  });

  test('a remark doesn’t repeat the consequences of breaking the whole rule', () => {
    const remark = verdictOn(judged(legal('frees the vote for itself when it has lost'), 'forgotten'), 'followingKeepsVote');
    const failure = verdictOn(judged(wrong('frees its vote when it follows'), 'forgotten'), 'followingKeepsVote');
    const [, harmOfBreaking] = specTestWords.followingKeepsVote;
    expect(plainText(graderWords.finding(failure)?.why ?? [])).toContain(harmOfBreaking);
    expect(plainText(graderWords.finding(remark)?.why ?? [])).not.toContain(harmOfBreaking);
  });
});

test('a Raft that applies a no-op before it is committed fails', () => {
  const text = editBuiltInRaft(noOpOnElectionEdit('{ term: node.currentTerm, command: null }'), [
    'while (node.lastApplied < node.commitIndex) {',
    'while (node.lastApplied < node.commitIndex || node.log[node.lastApplied + 1]?.command === null) {',
  ]);
  expect(printed(judged(text, 'copy'))).toMatch(/applied entry.\d, which isn’t committed/);
});
