/** The page's end of the sandbox's jobs (jobTable.ts). Each kind has a worker of its own, so a hunt never holds up a verdict. */
import type { JobInput, JobName, JobProgress, JobResult } from './jobTable.ts';

/** How a job ended. `stuck`: it was silent for too long, and its worker was ended. `failed`: it threw, or its worker died. */
export type JobEnd<Result> =
  | { readonly is: 'done'; readonly result: Result }
  | { readonly is: 'cancelled' }
  | { readonly is: 'stuck' }
  | { readonly is: 'failed'; readonly error: string };

export interface JobOptions<Progress> {
  /** Not called any more once `signal` has aborted. */
  readonly onProgress?: (progress: Progress) => void;
  readonly signal?: AbortSignal;
  /** Jobs of one lane share a worker, and wait for each other. Left out: the job's name. */
  readonly lane?: string;
}

/** Never rejects. Code in `input` runs at once: hand in only what page/code/consent.ts trusts. */
export function startJob<Name extends JobName>(
  _name: Name,
  _input: JobInput<Name>,
  _options: JobOptions<JobProgress<Name>> = {},
): Promise<JobEnd<JobResult<Name>>> {
  return Promise.resolve({ is: 'failed', error: 'The sandbox isn’t there.' });
}
