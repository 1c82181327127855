/**
 * Tests homework grading with both the grader and the user code on this thread, so that a test can access the messages between
 * them. src/cli/commands/homework.test.ts uses real processes.
 */
import { afterEach, describe, expect, it, vi } from 'vitest';
import { runToCompletion } from '../../base/resumable.ts';
import { allowUserCode } from '../../hosts/nodeProgram.ts';
import { createSubmissionThreadHandler } from '../../grader/grading/submissionSide.ts';
import { createGraderThreadHandler } from '../../grader/grading/graderSide.ts';
import type { GraderReport } from '../../grader/grading/gradingProtocol.ts';
import { javaScriptInspector, gradeUserCode } from '../../grader/gradeCode.ts';
import { type GradeRequest, countTestStatuses } from '../../grader/testVerdict.ts';
import { createUserCodeProgram } from '../../userCode/userCodeProgram.ts';
import { UserCodeRun, editReferenceRaft } from '../../userCode/code.testkit.ts';
import { SNAPSHOT_RAFT_SOURCE } from '../../userCode/sources/variants.ts';
import { WHOLE_RAFT } from '../../userCode/sources/wholeRaft.ts';
import { parseClassCodeAnswers } from '../../session/homework/codeBatch.ts';
import { gradeCodeAnswer, type GradingOptions, GRADING_TIMEOUT_MS } from '../../session/homework/codeGrading.ts';
import { summarizeTestVerdicts, writeCodeAnswerLink } from '../../session/homework/codeHomework.ts';
import { writeRaftCourseWords } from '../../i18n/en/writeRaftWords.ts';
import { onlyInFullTier, sampleForTestTier, chooseByTestTier } from '../sweep.ts';
import { heldOutRaftsByStyle, correctRafts, raftsByCodingStyle } from './correctRafts.ts';

const TWO_VOTES = editReferenceRaft('&& isFree', '');

/** `forge` changes each batch on its way. The grader is given no code at all. */
function graded(request: GradeRequest, forge = (batch: string) => batch): GraderReport {
  const [answer, grader] = [createSubmissionThreadHandler(), createGraderThreadHandler()];
  grader({ ...request, code: { text: '' } });
  for (let batch = answer(request); batch !== ''; batch = answer(null)) {
    const report = grader(forge(batch));
    if (report !== null) return report;
  }
  throw new Error('The lines ended early.');
}

const statuses = (report: GraderReport | ReturnType<typeof direct>): string[] =>
  'verdicts' in report ? report.verdicts.map(({ test, status }) => `${test} ${status}`) : [];

function direct(request: GradeRequest) {
  allowUserCode(createUserCodeProgram);
  return runToCompletion(gradeUserCode(request, { ...javaScriptInspector, lens: null }));
}

describe('the grader, without the code', () => {
  it.each(
    sampleForTestTier(
      [
        ['classes', raftsByCodingStyle.classes],
        ['snapshots', SNAPSHOT_RAFT_SOURCE],
        ['two votes', TWO_VOTES],
        [
          'a log that isn’t persistent',
          editReferenceRaft('  log: [{ term: 0 }],', '', '  lastApplied: 0,', '  lastApplied: 0, log: [{ term: 0 }],'),
        ],
        ['a throw', editReferenceRaft('node.votes.add(from)', 'node.votes.push(from)')],
      ],
      ([name]) => name === 'two votes',
    ),
  )('gives the editor’s verdicts: %s', { timeout: 120_000 }, (_, text) => {
    const request: GradeRequest = {
      code: { text },
      quick: true,
      seed: 20_240,
      ...chooseByTestTier({ stages: ['vote'] as const }, {}),
    };
    expect(statuses(graded(request))).toEqual(statuses(direct(request)));
  });

  onlyInFullTier(it)('passes the reference Raft on the lab, determinism and random-fault tests', { timeout: 600_000 }, () => {
    const all = statuses(graded({ code: { text: WHOLE_RAFT }, stages: ['holdOut'], seed: 3_000_000_019 }));
    expect(all).toEqual(expect.arrayContaining(['Figure8 passed', 'sameAgain passed', 'randomFaults passed']));
    expect(all.filter((each) => !/passed|skipped/.test(each))).toEqual([]);
  });

  it.each<[string, RegExp, string]>([
    ['a term that is no number', /"currentTerm":1\b/, '"currentTerm":"1"'],
    ['a message in another’s name', /"from":"S\d"/, '"from":"S9"'],
    ['a message without a term', /("to":"S\d"),"term":\d+/, '$1'],
    ['a log with a gap', /"index":1\b/, '"index":2'],
    ['a reply left out', /\n\{"to".*/, ''],
    ['a reply too many', /\n\n/, '\n{}\n\n'],
    ['a verdict of its own', /\n[^]*/, '\n{"is":"graded","verdicts":[]}\n\n'],
  ])('refuses %s', (_, was, is) => {
    expect(() => graded({ code: { text: WHOLE_RAFT }, stages: ['vote'] }, (batch) => batch.replace(was, is))).toThrow(/thread sent/);
  });

  it('tracks disks itself, and rejects a node that restarts with state that it never wrote', () => {
    const neverWrites = (batch: string): string => batch.replaceAll(/"hardState":\{[^}]*\}/g, '"hardState":null');
    const request = { code: { text: WHOLE_RAFT }, stages: ['disk'] } as const;
    expect(statuses(graded(request))).toContain('keepsVote passed');
    expect(() => graded(request, neverWrites)).toThrow(/thread sent/);
  });
});

describe('a submission', () => {
  afterEach(() => void vi.useRealTimers());
  const task = { title: 'Task', text: '', stage: 'stand' } as const;

  /** In the first `silent` attempts, the submission's thread never replies. */
  function threads(silent = 0): GradingOptions['start'] & { alive: number; tries: number } {
    const start: GradingOptions['start'] = (role, listener) => {
      const serve = role === 'answer' ? createSubmissionThreadHandler() : createGraderThreadHandler();
      const isSilent = role === 'answer' && (counted.tries += 1) <= silent;
      counted.alive += 1;
      return {
        send: (order) => isSilent || listener.onMessage({ reply: serve(order as never) }),
        terminate: () => void (counted.alive -= 1),
      };
    };
    const counted = Object.assign(start, { alive: 0, tries: 0 });
    return counted;
  }

  it.each([
    [1, 'passed'],
    [2, 'stuck'],
  ])('that hangs in %i attempts is graded %s, and leaks no thread', async (silent, kind) => {
    vi.useFakeTimers();
    const start = threads(silent);
    const grade = gradeCodeAnswer(task, WHOLE_RAFT, { start, seed: 5 });
    await vi.advanceTimersByTimeAsync(4 * GRADING_TIMEOUT_MS);
    expect([(await grade)?.kind, start.tries, start.alive]).toEqual([kind, 2, 0]);
  });

  it('may be silent for 15 seconds, and three times as long in its second attempt', async () => {
    vi.useFakeTimers();
    const start = threads(2);
    const began = Date.now();
    void gradeCodeAnswer(task, WHOLE_RAFT, { start, seed: 5 });
    await vi.advanceTimersToNextTimerAsync();
    expect([Date.now() - began, start.tries]).toEqual([15_000, 2]);
    await vi.advanceTimersToNextTimerAsync();
    expect([Date.now() - began, start.alive]).toEqual([60_000, 0]);
  });

  it.each([
    ['a syntax error', 'vote', `function oops( {\n${WHOLE_RAFT}`, /^the code can’t run: an error in line \d+: The .+[^.]$/],
    ['no handlers', 'vote', '// Sorry.', /^the code can’t run: This text has no handler yet/],
    ['no handlers', 'disk', '// Sorry.', /^the code can’t run: This text has no handler yet/],
  ] as const)('with %s passes no test of the part “%s”, and isn’t blamed for a rule', async (_, stage, code, note) => {
    const verdict = (await gradeCodeAnswer({ ...task, stage }, code, { start: threads(), seed: 5 })) ?? expect.unreachable();
    expect(verdict).toMatchObject({ kind: 'notYet', passed: 0, first: null });
    const link = writeCodeAnswerLink({ task, name: 'Ann', code });
    const row = parseClassCodeAnswers(link, null)?.rows[0] ?? expect.unreachable();
    expect(writeRaftCourseWords.homework.note({ ...row, verdict })).toMatch(note);
  });

  it.each([
    ['while (node.role) {}', 'This loop never ends'],
    ['node.log[9].term;', 'node.log[9] is undefined'],
  ])('that stops at “%s” has the error and its line in its row', async (mistake, error) => {
    const code = editReferenceRaft('  node.currentTerm += 1;', `${mistake}\n  node.currentTerm += 1;`);
    const verdict = (await gradeCodeAnswer(task, code, { start: threads(), seed: 5 })) ?? expect.unreachable();
    const row = parseClassCodeAnswers(writeCodeAnswerLink({ task, name: 'Ann', code }), null)?.rows[0] ?? expect.unreachable();
    const note = writeRaftCourseWords.homework.note({ ...row, verdict });
    expect(note).toContain(`an error in line ${code.split('\n').indexOf(mistake) + 1}: ${error}`);
    expect(note).toContain('; first to fail: ');
  });

  it('still has a row if its thread reports an error of an unknown kind', () => {
    const row = parseClassCodeAnswers(writeCodeAnswerLink({ task, name: 'Ann', code: '' }), null)?.rows[0] ?? expect.unreachable();
    const loadError = { line: 3, slip: { kind: 'unknown', line: 3 } as never };
    const verdict = { kind: 'notYet', passed: 0, of: 1, first: null, loadError } as const;
    expect(writeRaftCourseWords.homework.note({ ...row, verdict })).toBe('the code can’t run: an error in line 3');
  });

  it('has to pass with the editor’s seed and with the teacher’s', async () => {
    // The first random number of S2 tells the seeds apart.
    const first = (seed: number): string =>
      JSON.stringify(
        direct({
          code: { text: editReferenceRaft('  node.currentTerm += 1;', 'throw new Error(`<${node.random()}>`);') },
          stages: ['stand'],
          seed,
        }),
      ).match(/<(0\.\d+)>/)?.[1] ?? expect.unreachable();
    const failsWith = (seed: number): string =>
      editReferenceRaft('  node.currentTerm += 1;', `if (node.random() === ${first(seed)}) return; node.currentTerm += 1;`);
    const grade = (text: string, seed: number): Promise<unknown> => gradeCodeAnswer(task, text, { start: threads(), seed });
    expect(await grade(failsWith(77), 77)).toMatchObject({ kind: 'notYet', needsSeed: true });
    expect(await grade(failsWith(77), 78)).toMatchObject({ kind: 'passed' });
    expect(await grade(failsWith(1), 78)).toMatchObject({ kind: 'notYet' });
  });
});

it('seed 271246: a repeated command right after an entry that the code doesn’t apply is applied at its own index', () => {
  const run = new UserCodeRun(correctRafts['an empty entry that isn’t applied'] ?? '').wait();
  const repeated = { append: ['list', 'a'], client: 'c', seq: 1 } as const;
  run.apply({ type: 'propose', to: run.leader, command: repeated }).wait(200).reboot(run.leader).wait(1000);
  run.apply({ type: 'propose', to: run.leader, command: repeated }).write('1');
  expect(run.events.flatMap(({ replies }) => replies).map(({ result }) => result)).toEqual([1, 1, null]);
  expect(run.violatedProperties).toEqual([]);
});

onlyInFullTier(it)('says in a row’s note and in the CSV which tests a pass doesn’t cover', () => {
  const code = heldOutRaftsByStyle['hashicorpLike'] ?? expect.unreachable();
  const request: GradeRequest = { code: { text: code }, stages: ['repair', 'snapshots'] };
  const report = graded(request);
  const verdicts = 'verdicts' in report ? report.verdicts : expect.unreachable();
  const link = writeCodeAnswerLink({ task: { title: 'Task', text: '', stage: 'holdOut' }, name: 'Ann', code });
  const row = {
    ...(parseClassCodeAnswers(link, null)?.rows[0] ?? expect.unreachable()),
    verdict: summarizeTestVerdicts('holdOut', code, verdicts),
  };
  const { skipped } = countTestStatuses(direct(request).verdicts);
  expect(skipped).toBeGreaterThan(1);
  const note = `${skipped} tests skipped; 12 tests of snapshots left out`;
  expect([row.verdict.kind, writeRaftCourseWords.homework.note(row)]).toEqual(['passed', note]);
  expect(writeRaftCourseWords.homework.table([row])[1]).toContain(note);
  const ran = verdicts.filter(({ status }) => status !== 'skipped');
  expect(writeRaftCourseWords.homework.note({ ...row, verdict: summarizeTestVerdicts('holdOut', code, ran) })).toBe('');
});
