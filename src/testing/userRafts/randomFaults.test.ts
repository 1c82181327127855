/**
 * Checks that the grader's random-fault test passes, and that the `test` command prints "No failure", only when runs were
 * really checked to their end.
 */
import { afterEach, expect, it, vi } from 'vitest';
import { runToCompletion } from '../../base/resumable.ts';
import { buildGradeResultJson, TestReportPrinter } from '../../cli/reports/testReportPrinter.ts';
import { allowUserCode } from '../../hosts/nodeProgram.ts';
import * as hunts from '../../fuzzer/fuzzer.ts';
import type { FuzzProgress } from '../../fuzzer/fuzzTypes.ts';
import { gradeUserCode } from '../../grader/gradeCode.ts';
import * as determinism from '../../grader/lab/checkDeterminism.ts';
import * as lab from '../../grader/lab/runLabTest.ts';
import { createUserCodeProgram } from '../../userCode/userCodeProgram.ts';
import { WHOLE_RAFT } from '../../userCode/sources/wholeRaft.ts';

allowUserCode(createUserCodeProgram);
afterEach(() => vi.restoreAllMocks());

function* giving<T>(result: T): Generator<never, T> {
  yield* [];
  return result;
}

/** Returns the output of `test` and the random-fault test's status, given the fuzzer's result. The lab tests are mocked to pass. */
function tested(end: Partial<FuzzProgress>, quick = false): { status: string | undefined; printed: string } {
  const clean: FuzzProgress = { phase: 'done', runs: 10, incomplete: 0, unreproduced: 0, events: 1000, arms: [], counterexample: null };
  vi.spyOn(hunts, 'runFuzzer').mockReturnValue(giving({ ...clean, ...end }));
  vi.spyOn(lab, 'runLabTest').mockImplementation(() => giving({ cluster: { remark: null }, finding: null } as never));
  vi.spyOn(determinism, 'checkDeterminism').mockReturnValue(giving(null));
  const judgement = runToCompletion(gradeUserCode({ code: { text: WHOLE_RAFT }, stages: ['holdOut'], quick }));
  let printed = '';
  const wishes = { verbose: false, links: true };
  const report = new TestReportPrinter({ name: 'raft.js', text: '' }, wishes, (more) => void (printed += more));
  for (const verdict of judgement.verdicts) report.add(verdict);
  report.end(judgement);
  const { tests } = buildGradeResultJson(judgement, wishes) as { tests: { test: string; status: string }[] };
  return { status: tests.find(({ test }) => test === 'randomFaults')?.status, printed };
}

const withoutClaim = expect.not.stringMatching(/No failure|All \d+ tests pass/) as string;

it('the random-fault test counts only fully checked runs', () => {
  expect(tested({ incomplete: 2 })).toEqual({ status: 'passed', printed: expect.stringContaining('No failure in 8 runs') as string });
});

it.each([{ incomplete: 5 }, { unreproduced: 1 }])('the random-fault test is skipped with "No verdict" for %j', (end) => {
  const { status, printed } = tested(end);
  expect([status, printed]).toEqual(['skipped', withoutClaim]);
  expect(printed).toContain('No verdict');
});

it('"No failure" isn’t printed if a run failed or none ran', () => {
  const { counterexample } = runToCompletion(hunts.runFuzzer({ bugs: ['half-is-enough'] }, 1, { polish: 0 }));
  expect(tested({ counterexample })).toEqual({ status: 'failed', printed: withoutClaim });
  expect(tested({}, true)).toEqual({ status: undefined, printed: expect.not.stringContaining('No failure') as string });
});
