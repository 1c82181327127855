/** The work that the page can have done in the sandbox, and what a worker there does with it. The page's end is jobs.ts. */
import type { Pieces } from '../../base/pieces.ts';
import { reportOf } from '../../base/assert.ts';
import { judgeCode } from '../../grader/judgeCode.ts';
import { judgeRule, type RuleRequest } from '../../grader/rules/judgeRule.ts';
import type { JudgeRequest } from '../../grader/testVerdict.ts';
import { findAgainJob, huntJob } from './huntJob.ts';
import { checkCode } from '../../userCode/runCode.ts';

/**
 * Input, progress and result are plain data. All that a job yields reaches the page in order, except null and undefined, which only say
 * that it is alive. A job yields often: it can be cancelled only there, and after a few seconds of silence it counts as stuck.
 * `now` gives real milliseconds.
 */
export type SandboxJob<Input = never, Progress = unknown, Result = unknown> = (input: Input, now: () => number) => Pieces<Progress, Result>;

export const jobTable = {
  *checkCode({ text, rule }: { readonly text: string; readonly rule: string | undefined }) {
    yield null;
    return checkCode(text, rule);
  },
  judge: (request: JudgeRequest) => judgeCode(request),
  hunt: huntJob,
  findAgain: findAgainJob,
  rule: (request: RuleRequest) => judgeRule(request),
} satisfies Readonly<Record<string, SandboxJob>>;

export type JobName = keyof typeof jobTable;
type PartsOf<Job> = Job extends SandboxJob<infer Input, infer Progress, infer Result> ? [Input, NonNullable<Progress>, Result] : never;
export type JobInput<Name extends JobName> = PartsOf<(typeof jobTable)[Name]>[0];
export type JobProgress<Name extends JobName> = PartsOf<(typeof jobTable)[Name]>[1];
export type JobResult<Name extends JobName> = PartsOf<(typeof jobTable)[Name]>[2];

/** A worker has one job at a time. */
export type JobOrder = { readonly job: string; readonly input: unknown } | { readonly cancel: true };

/** The last three end a job. */
export type JobReport =
  | { readonly is: 'progress'; readonly progress: unknown }
  | { readonly is: 'done'; readonly result: unknown }
  | { readonly is: 'cancelled' }
  | { readonly is: 'failed'; readonly error: string };

/** What a worker needs of its thread. `breathe` lets the event loop turn, so that a cancel is heard, and is a sign of life. */
export interface JobThread {
  readonly say: (report: JobReport) => void;
  readonly now: () => number;
  readonly breathe: () => Promise<void>;
}

/** A newer text waits this long at most for the older one's job to give way. */
const PIECE_MS = 10;

/** Gives what hears the page's orders. */
export function serveJobs(table: Readonly<Record<string, SandboxJob>>, { say, now, breathe }: JobThread): (order: JobOrder) => void {
  let current = { cancelled: false };
  async function work(pieces: Pieces<unknown, unknown>, job: typeof current): Promise<JobReport> {
    for (let pausedAt = now(); !job.cancelled;) {
      const { done, value } = pieces.next();
      if (done === true) return { is: 'done', result: value };
      if (value !== undefined && value !== null) say({ is: 'progress', progress: value });
      if (now() - pausedAt < PIECE_MS) continue;
      await breathe();
      pausedAt = now();
    }
    pieces.return(undefined);
    return { is: 'cancelled' };
  }
  async function begin(name: string, input: unknown): Promise<void> {
    current = { cancelled: false };
    try {
      const job = table[name];
      if (job === undefined) throw new Error(`There is no job ${name}.`);
      say(await work(job(input as never, now), current));
    } catch (error) {
      say({ is: 'failed', error: reportOf(error) });
    }
  }
  return (order) => {
    if ('cancel' in order) current.cancelled = true;
    else void begin(order.job, order.input);
  };
}
