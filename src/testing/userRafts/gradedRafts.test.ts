/**
 * Runs the grader on correct and incorrect Raft implementations. The quick tier uses a few of each, and skips the lab tests and
 * random faults.
 */
import { describe, expect, test } from 'vitest';
import { runToCompletion } from '../../base/resumable.ts';
import { startSameThreadRun, runToEventCount } from '../../hosts/inline/sameThreadHost.ts';
import { allowUserCode, createNodeProgram } from '../../hosts/nodeProgram.ts';
import { runFuzzer } from '../../fuzzer/fuzzer.ts';
import { gradeUserCode } from '../../grader/gradeCode.ts';
import { checkDeterminism } from '../../grader/lab/checkDeterminism.ts';
import { specCasesByTest } from '../../grader/specTests/gradeSpecTests.ts';
import { type CoursePart, courseParts, type SpecTestId, coursePartSpecTests, coursePartOfTest } from '../../grader/testList.ts';
import type { CodeGradeResult, GradeRequest, TestVerdict } from '../../grader/testVerdict.ts';
import { editReferenceRaft } from '../../userCode/code.testkit.ts';
import { createUserCodeProgram } from '../../userCode/userCodeProgram.ts';
import { MANUAL_SAVE_RAFT_SOURCE, MANUAL_SAVE_SNAPSHOT_RAFT_SOURCE, SNAPSHOT_RAFT_SOURCE } from '../../userCode/sources/variants.ts';
import { WHOLE_RAFT } from '../../userCode/sources/wholeRaft.ts';
import { graderWords } from '../../i18n/en/graderWords.ts';
import { specTestWords } from '../../i18n/en/graderTestTitles.ts';
import { plainText } from '../../i18n/text.ts';
import { onlyInFullTier, sampleForTestTier, chooseByTestTier } from '../sweep.ts';
import { type BlameScore, firstFailureOf, scoreBlame } from './blameScore.ts';
import { courseMistakes } from './courseMistakes.ts';
import { heldOutCourseMistakes, heldOutStyleMistakes } from './heldOutMistakes.ts';
import { heldOutCorrectRafts, heldOutBuggyRafts } from './heldOutRafts.ts';
import { legalRaftVariants } from './legalVariants.ts';
import { correctRafts, raftsByCodingStyle } from './correctRafts.ts';
import { applySourceReplacements } from './sourceEdits.ts';
import { raftsWithCommonMistakes, raftsWithSubtleMistakes, type BuggyRaft } from './buggyRafts.ts';

allowUserCode(createUserCodeProgram);

const judged = (text: string, more: Partial<GradeRequest> = {}): CodeGradeResult =>
  runToCompletion(gradeUserCode({ code: { text }, quick: true, ...more }));
const failed = ({ verdicts }: CodeGradeResult): TestVerdict[] => verdicts.filter(({ status }) => status === 'failed');
const notPassed = ({ verdicts }: CodeGradeResult): string[] =>
  verdicts.filter(({ status }) => status === 'failed' || status === 'waiting').map((each) => `${each.test}: ${said(each)}`);
const mistake = (does: string): string => raftsWithCommonMistakes.find((each) => each.does === does)?.text ?? '';

function said(verdict: TestVerdict | undefined): string {
  const told = verdict && graderWords.finding(verdict);
  return told ? `${plainText(told.should)} ${plainText(told.did)}`.trim() : '';
}

/** Skips the stages after the one that catches the mistake, for speed. They can't contain the first failure. */
function upToItsStage({ text, firstFailingTest }: BuggyRaft): GradeRequest {
  return { code: { text }, quick: true, stages: courseParts.slice(0, courseParts.indexOf(coursePartOfTest(firstFailingTest)) + 1) };
}

describe('the grader passes a correct Raft', () => {
  test.each(sampleForTestTier(Object.entries({ ...correctRafts, ...heldOutCorrectRafts, ...legalRaftVariants }), 1))(
    '%s',
    { timeout: 300_000 },
    (_, text) => {
      expect(notPassed(judged(text))).toEqual([]);
    },
  );

  onlyInFullTier(test)('the reference Raft passes every test without a remark', { timeout: 120_000 }, () => {
    const { verdicts, randomRuns } = judged(SNAPSHOT_RAFT_SOURCE, { quick: false });
    expect(verdicts.filter(({ status, finding }) => status !== 'passed' || finding !== null)).toEqual([]);
    expect(randomRuns).toBeGreaterThan(50);
  });

  test('the reference Raft passes as S2 among built-in nodes', () => {
    const { verdicts } = judged('', { code: { text: SNAPSHOT_RAFT_SOURCE, nodes: ['S2'] } });
    expect(verdicts.filter(({ status }) => status !== 'passed')).toEqual([]);
  });

  test('resetting the timer on a refused vote, as etcd does, passes with a remark', () => {
    const remarks = judged(raftsByCodingStyle.assistant, { stages: ['vote'] }).verdicts.filter(({ finding }) => finding !== null);
    expect(remarks).toMatchObject([{ test: 'refusalKeepsTimer', status: 'passed' }]);
  });

  test.each([
    ['the fields of Figure 2', '  votedFor: null,\n'],
    ['a field of its own', '  votedFor: null,\n  elections: 0,\n'],
  ])('ignoring a candidate from an earlier term passes with a remark, if the code saves %s', (_, fields) => {
    const text = applySourceReplacements(
      WHOLE_RAFT,
      ["  node.send(from, { type: 'RequestVoteReply'", "  if (voteGranted) node.send(from, { type: 'RequestVoteReply'"],
      ['  votedFor: null,\n', fields],
      ['  node.currentTerm += 1;\n', `  node.currentTerm += 1;\n${fields.includes('elections') ? '  node.elections += 1;\n' : ''}`],
    );
    const remarks = judged(text, { stages: ['vote'] }).verdicts.filter(({ finding }) => finding !== null);
    expect(remarks).toMatchObject([{ test: 'oldTermGetsNone', status: 'passed' }]);
    expect(said(remarks[0])).toMatch(/S2 should send a reply. S2 sent nothing to S1.$/);
    expect(remarks.map((each) => plainText(graderWords.finding(each)?.why ?? []))).toEqual([expect.stringContaining('Figure 2')]);
  });
});

test('a refusal that repeats the candidate’s term fails among built-in nodes too, at its line', () => {
  const text = editReferenceRaft("'RequestVoteReply', term: node.currentTerm", "'RequestVoteReply', term");
  const failed = judged('', { code: { text, nodes: ['S2'] }, stages: ['vote'] }).verdicts.filter(({ status }) => status === 'failed');
  expect(failed.map(({ test }) => test)).toEqual(['oldTermGetsNone']);
  expect(text.split('\n')[(failed[0]?.finding?.line ?? 0) - 1]).toContain('RequestVoteReply');
});

describe('the expected test fails first for a Raft that', () => {
  test.each(sampleForTestTier(raftsWithCommonMistakes, 2))('$does', (wrong) => {
    const first = firstFailureOf(upToItsStage(wrong));
    expect(first?.test).toBe(wrong.firstFailingTest);
    expect(first?.finding?.line).toBeGreaterThan(0);
    const isUnsafe = (verdict?: TestVerdict | null): boolean => ['unsafe', 'losesData'].includes(verdict?.finding?.harm ?? '');
    if (wrong.breaks !== true || isUnsafe(first) || isUnsafe(runToCompletion(gradeUserCode(upToItsStage(wrong))).worst)) return;
    expect(
      runToCompletion(runFuzzer({ code: { text: wrong.text }, safetyOnly: true }, 1, { events: 70_000, polish: 0 })).counterexample?.harm
        .kind,
    ).toBe('violated');
  });

  test.each(sampleForTestTier(raftsWithSubtleMistakes, 1))('$does', (wrong) => {
    expect(firstFailureOf(upToItsStage(wrong))?.test).toBe(wrong.firstFailingTest);
  });
});

onlyInFullTier(test.each(Object.entries(heldOutBuggyRafts)))('the grader fails a Raft that %s', { timeout: 300_000 }, (_, text) => {
  expect(firstFailureOf({ code: { text } })).toBeDefined();
});

onlyInFullTier(describe)('the blame for a planted mistake', () => {
  const references = [WHOLE_RAFT, MANUAL_SAVE_RAFT_SOURCE, SNAPSHOT_RAFT_SOURCE, MANUAL_SAVE_SNAPSHOT_RAFT_SOURCE];
  const correct = [...references, ...Object.values(raftsByCodingStyle)];
  const inWholeRafts = [
    ...[...raftsWithCommonMistakes, ...raftsWithSubtleMistakes].map(upToItsStage),
    ...Object.values(heldOutBuggyRafts).map((text) => ({ code: { text } })),
  ];
  const sets: [string, { readonly request: GradeRequest; readonly correct?: string }[]][] = [
    ['in a whole Raft', inWholeRafts.map((request) => ({ request }))],
    ['in a learner’s functions', [...courseMistakes]],
    ['in code of new styles', [...heldOutCourseMistakes, ...heldOutStyleMistakes]],
  ];

  test.each(sets)('%s is on the right line for 75 %, and in the right function for 90 %', { timeout: 600_000 }, (_, mistakes) => {
    const scores = mistakes.map(({ request, correct: own }) =>
      scoreBlame(request.code.text, own === undefined ? correct : [own], firstFailureOf(request)?.finding),
    );
    const share = (key: keyof BlameScore): number => scores.filter((score) => score[key]).length / scores.length;
    expect(share('isLineRight')).toBeGreaterThanOrEqual(0.75);
    expect(share('isFunctionRight')).toBeGreaterThanOrEqual(0.9);
    expect(share('isCorrectCodeRed')).toBeLessThanOrEqual(0.03);
    // Marking nothing in red would satisfy the last limit.
    expect(share('isRed')).toBeGreaterThanOrEqual(0.5);
  });
});

describe('a verdict', () => {
  const comparesLengths = mistake('compares only lengths');
  /** The quick tier runs only the stage that shows the mistake. */
  const within = (stage: CoursePart): Partial<GradeRequest> => chooseByTestTier({ stages: [stage] }, {});

  test('says what should have happened and what did, and names the line', () => {
    const [verdict, ...others] = failed(judged(comparesLengths, within('vote')));
    expect(others).toEqual([]);
    expect(said(verdict)).toBe(
      'S1’s log ends with entry 2, from term 2. S2’s log ends with entry 3, from term 1. S2 should vote for S1. S1 didn’t win, though it needed only S2’s vote.',
    );
    expect(comparesLengths.split('\n')[(verdict?.finding?.line ?? 0) - 1]).toContain('lastLogIndex >= myLastIndex');
  });

  test('has a headline that presents another node’s state as the outcome, because the blamed event comes before it', () => {
    const verdict = failed(judged(comparesLengths, within('vote')))[0] ?? expect.unreachable();
    const finding = verdict.finding ?? expect.unreachable();
    const headline = (mismatch = finding.mismatch): string =>
      plainText(graderWords.headline({ ...verdict, finding: { ...finding, mismatch } }));
    const vote = { kind: 'vote', node: 'S2', candidate: 'S3', wanted: false, logs: null } as const;
    expect(headline()).toBe('Test result: S1 didn’t win, though it needed only S2’s vote.');
    expect(headline({ ...vote, isRecorded: false })).toBe('Test result: S3 won the election.');
    expect(headline({ ...vote, isRecorded: true })).toBe('S2 voted for S3.');
    expect(headline({ kind: 'commitIndex', node: 'S1', wanted: 2, got: 1 })).toBe('Test result: S1’s commitIndex is 1.');
    expect(headline({ kind: 'commitIndex', node: 'S2', wanted: 2, got: 1 })).toBe('S2’s commitIndex is 1.');
  });

  test('has expected, actual and reason texts without JSON, and the reason doesn’t repeat the severity', () => {
    const verdicts = failed(judged(mistake('commits old terms by counting'), within('forgotten')));
    expect(verdicts.map(({ finding }) => finding?.harm)).toContain('losesData');
    for (const verdict of verdicts) {
      const { should, did, why, harm } = graderWords.finding(verdict) ?? expect.unreachable();
      for (const part of [should, did, why].map(plainText)) expect(part).toMatch(/^[^{}"]+$/);
      expect(plainText(why)).not.toContain(harm);
    }
  });

  test('includes a run that replays to the failing event', () => {
    const { run, event, node } = failed(judged(comparesLengths, within('vote')))[0]?.finding ?? expect.unreachable();
    const { simulation, host } = startSameThreadRun(run, run.commands);
    const events: unknown[] = [];
    simulation.onEvent((each) => events.push(each));
    runToEventCount(simulation, host, event);
    expect(run.cluster.options.electionTimeoutMs).toEqual([150, 300]);
    expect(events.at(-1)).toMatchObject({ id: event, node, message: { message: { type: 'RequestVote', from: 'S1', to: 'S2' } } });
  });

  test('names the faulty line in a Raft that isn’t based on the reference', () => {
    const text = applySourceReplacements(raftsByCodingStyle.literal, [
      'length * 2 > n.peers.length + 1',
      'length * 2 >= n.peers.length + 1',
    ]);
    const line = failed(judged(text, { stages: ['stand'] }))[0]?.finding?.line ?? 0;
    expect(text.split('\n')[line - 1]).toContain('length * 2 >=');
  });

  test.each([
    ['lastLogIndex', 'lastLogIndex: node.log.length, lastLogTerm: node.log.at(-1).term'],
    ['lastLogTerm', 'lastLogIndex: node.log.length - 1, lastLogTerm: node.currentTerm'],
  ])('names the line that sends a wrong %s, not the provided vote-counting code', (_field, logEnd) => {
    const rewritten = `
  const term = ++node.currentTerm;
  Object.assign(node, { role: 'candidate', votedFor: node.id });
  node.votes = new Set().add(node.id);
  const request = { type: 'RequestVote', term, ${logEnd} };
  node.peers.forEach((peer) => node.send(peer, request));
  void node.resetElectionTimer();
`;
    const text = WHOLE_RAFT.replace(/(?<=function onElectionTimeout\(node\) \{)[^]*?(?=^\})/m, rewritten);
    const [verdict] = failed(judged('', { code: { text, nodes: ['S2'] }, stages: ['stand'] }));
    expect(verdict?.test).toBe('tellsItsLog');
    expect(text.split('\n')[(verdict?.finding?.line ?? 0) - 1]).toContain(logEnd);
  });

  test('names the handler that doesn’t answer', () => {
    const text = raftsByCodingStyle.typed.replace(/(?<=onRequestVote = .*\n)[^]*?(?=^\};)/m, '');
    const { finding } = failed(judged('', { code: { text, nodes: ['S2'] }, stages: ['vote'] }))[0] ?? expect.unreachable();
    expect(text.split('\n')[(finding?.line ?? 0) - 1]).toContain('onRequestVote =');
  });

  test('is deterministic', () => {
    const judgement = (): CodeGradeResult => judged(mistake('truncates always'), within('repair'));
    expect(judgement()).toEqual(judgement());
  });

  test('reports a coding error once', () => {
    const judgement = judged(applySourceReplacements(WHOLE_RAFT, ['node.votes.add(from)', 'node.votes.push(from)']));
    expect(failed(judgement)).toMatchObject([{ finding: { mismatch: { kind: 'stopped' }, line: 82 } }]);
  });

  test('distinguishes the severities “differs” and “loses data”', () => {
    expect(judged(mistake('restarts the timer on any request'), within('vote')).worst?.finding?.harm).toBe('differs');
    expect(judged(mistake('commits old terms by counting'), within('forgotten')).worst).toMatchObject({
      test: 'figure8',
      finding: { harm: 'losesData' },
    });
  });
});

test('the first stages pass while the later functions are unwritten', () => {
  const text = WHOLE_RAFT.slice(0, WHOLE_RAFT.indexOf('// ── Replication')).replace('  onHeartbeatTimeout(node);\n', '');
  const judgement = judged('', { code: { text, nodes: ['S2'] }, stages: ['stand', 'vote'] });
  expect(judgement.verdicts.filter(({ status }) => status !== 'passed')).toEqual([]);
});

test('a regression test fails until its bug is fixed', () => {
  const text = mistake('votes for all who ask');
  const { counterexample } = runToCompletion(runFuzzer({ code: { text } }, 1, { polish: 0 }));
  const kept = [{ name: 'two votes', find: counterexample?.kept ?? expect.unreachable() }];
  expect(judged(text, { stages: [], kept }).verdicts).toMatchObject([{ name: 'two votes', status: 'failed' }]);
  expect(judged(WHOLE_RAFT, { stages: [], kept }).verdicts).toMatchObject([{ status: 'passed' }]);
});

test('checkDeterminism detects state outside the node, by restoring a checkpoint or by rerunning', () => {
  const core = createNodeProgram({ bugs: [] });
  const madeWith = (lives: { get(key: object): number | undefined; set(key: object, steps: number): unknown }): unknown => {
    const step: typeof core.step = (node, input) => {
      const steps = (lives.get(node) ?? 0) + 1;
      lives.set(node, steps);
      const outcome = core.step(node, input);
      return steps % 7 === 0 && input.kind === 'timer' ? { ...outcome, sendNow: [] } : outcome;
    };
    return runToCompletion(checkDeterminism({ program: { create: (start) => core.create(start), step } }))?.mismatch;
  };
  let shared = 0;
  expect(madeWith(new WeakMap())).toEqual({ kind: 'unsteady', made: 'fromCheckpoint' });
  expect(madeWith({ get: () => shared, set: (_, steps) => (shared = steps) })).toEqual({ kind: 'unsteady', made: 'again' });
});

test('a stage has at most twelve spec tests, and no test has more case descriptions than cases', () => {
  for (const stage of courseParts) expect(coursePartSpecTests[stage].length).toBeLessThanOrEqual(12);
  for (const [id, words] of Object.entries(specTestWords))
    expect(words.length - 2, id).toBeLessThanOrEqual(specCasesByTest[id as SpecTestId].length);
});
