/** Stands in for the workers that run the sandbox's jobs: checking, grading and fuzzing code. */
import { vi } from 'vitest';
import type { FuzzProgress } from '../../../fuzzer/fuzzTypes.ts';
import { minimalFailureReasonFormatter } from '../../../scenarios/decodedScenario.ts';
import * as jobs from '../../../session/sandbox/jobs.ts';
import { type JobInput, type JobName, type JobResult, type SandboxJob, sandboxJobsByName } from '../../../session/sandbox/jobTable.ts';

/** Runs a job to its end on this thread. */
export function runJob<Name extends JobName>(name: Name, input: JobInput<Name>, onProgress?: (progress: never) => void): JobResult<Name> {
  const steps = (sandboxJobsByName[name] as SandboxJob)(input as never, () => 0, minimalFailureReasonFormatter);
  for (let step = steps.next(); ; step = steps.next()) {
    if (step.done === true) return step.value as JobResult<Name>;
    if (step.value !== null && step.value !== undefined) onProgress?.(step.value as never);
  }
}

/** A result of the grader, for a test that isn't about verdicts. */
export const ONE_TEST_PASSES: JobResult<'judge'> = {
  verdicts: [{ test: 'standsOnTimeout', status: 'passed', finding: null }],
  worst: null,
  randomRuns: 0,
  cleanRuns: 0,
};

/** A fuzz job that the page has started. It does nothing until the test reports for it. */
export interface FuzzJob {
  readonly input: JobInput<'hunt'>;
  readonly report: (progress: FuzzProgress) => void;
  readonly end: (outcome: jobs.JobOutcome<FuzzProgress>) => void;
}

type JobResults = { readonly [Name in JobName]?: (input: JobInput<Name>) => JobResult<Name> | Error };

/**
 * Runs the page's jobs on this thread until the test ends, or takes their results from `results`. Fuzzing would take seconds, so
 * those jobs are only added to the returned list. A job whose result is an `Error` fails.
 */
export function standInForJobs(results: JobResults = {}): readonly FuzzJob[] {
  const fuzzJobs: FuzzJob[] = [];
  vi.spyOn(jobs, 'startJob').mockImplementation(async (name, input, { signal, onProgress } = {}) => {
    // A worker never answers before `startJob` has returned.
    await Promise.resolve();
    if (signal?.aborted === true) return { is: 'cancelled' };
    const result = results[name]?.(input as never);
    if (result instanceof Error) return { is: 'failed', error: `${result.message}\n    at the top of the stack` };
    if (result !== undefined) return { is: 'done', result };
    if (name !== 'hunt') return { is: 'done', result: runJob<JobName>(name, input, onProgress) };
    return new Promise((end) => {
      signal?.addEventListener('abort', () => end({ is: 'cancelled' }));
      fuzzJobs.push({ input: input as JobInput<'hunt'>, report: (progress) => onProgress?.(progress), end });
    });
  });
  return fuzzJobs;
}
