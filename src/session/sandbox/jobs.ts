/**
 * Starts and cancels the sandbox's background jobs (jobTable.ts) from the page. Each kind of job has its own queue and worker, so
 * fuzzing never delays a test verdict.
 */
import type { JobInput, JobName, JobOrder, JobProgress, JobReport, JobResult } from './jobTable.ts';
import { type SandboxThread, sandboxThread, type StartThread, type ThreadDeath } from './sandboxThread.ts';

/**
 * How a sandbox job ended. `stuck` means that it was silent for too long and its worker was terminated. `failed` means that it
 * threw, or its worker died.
 */
export type JobEnd<Result> = { readonly is: 'done'; readonly result: Result } | { readonly is: 'cancelled' } | ThreadDeath;

export interface JobOptions<Progress> {
  /** Receives each progress report, until `signal` is aborted. */
  readonly onProgress?: (progress: Progress) => void;
  readonly signal?: AbortSignal;
  /** The name of the queue to use. Jobs in the same queue share a worker and run one after another. Defaults to the job's name. */
  readonly lane?: string;
}

interface QueuedJob extends JobOptions<never> {
  readonly order: JobOrder;
  readonly end: (end: JobEnd<unknown>) => void;
}

/** A worker that has been idle for this long is terminated to free its memory. */
const WARM_MS = 5 * 60_000;

/**
 * Runs sandbox jobs one at a time on a single worker, which is reused between jobs. If the worker dies, the next job gets a fresh
 * one; the failed job isn't retried.
 */
export class JobLane {
  readonly #start: StartThread;
  #thread: SandboxThread | null = null;
  #waiting: QueuedJob[] = [];
  /** The job that the worker is running. A cancelled job stays here until the worker confirms that it has stopped. */
  #running: QueuedJob | null = null;
  #cooling: ReturnType<typeof setTimeout> | undefined;

  constructor(start: StartThread) {
    this.#start = start;
  }

  run(order: JobOrder, options: JobOptions<never>): Promise<JobEnd<unknown>> {
    const { signal } = options;
    if (signal?.aborted === true) return Promise.resolve({ is: 'cancelled' });
    return new Promise((resolve) => {
      const cancel = (): void => {
        this.#waiting = this.#waiting.filter((other) => other !== job);
        if (this.#running === job) this.#thread?.send({ cancel: true } satisfies JobOrder);
        resolve({ is: 'cancelled' });
      };
      const end = (how: JobEnd<unknown>): void => {
        signal?.removeEventListener('abort', cancel);
        resolve(how);
      };
      const job: QueuedJob = { ...options, order, end };
      signal?.addEventListener('abort', cancel, { once: true });
      this.#waiting.push(job);
      if (this.#running === null) this.#next();
    });
  }

  #next(): void {
    this.#running = this.#waiting.shift() ?? null;
    clearTimeout(this.#cooling);
    if (this.#running === null) {
      this.#cooling = setTimeout(() => {
        this.#thread?.end();
        this.#thread = null;
      }, WARM_MS);
      return;
    }
    this.#thread ??= this.#start('jobs', {
      hear: (report) => this.#hear(report as JobReport),
      died: (death) => {
        this.#thread = null;
        this.#end(death);
      },
      owes: () => this.#running !== null,
    });
    try {
      this.#thread.send(this.#running.order);
    } catch (error) {
      this.#end({ is: 'failed', error: String(error) });
    }
  }

  #hear(report: JobReport): void {
    if (report.is === 'done' || report.is === 'cancelled') this.#end(report);
    else if (report.is === 'failed') this.#end({ is: 'failed', error: `${report.error}` });
    else if (this.#running?.signal?.aborted !== true) this.#running?.onProgress?.(report.progress as never);
  }

  #end(how: JobEnd<unknown>): void {
    this.#running?.end(how);
    this.#next();
  }
}

const lanes = new Map<string, JobLane>();

/**
 * Runs a job in the sandbox, and resolves with how it ended. Never rejects. User code in `input` is executed without asking, so
 * pass only code that page/code/consent.ts trusts.
 */
export function startJob<Name extends JobName>(
  job: Name,
  input: JobInput<Name>,
  options: JobOptions<JobProgress<Name>> = {},
): Promise<JobEnd<JobResult<Name>>> {
  const name = options.lane ?? job;
  const lane = lanes.get(name) ?? new JobLane(sandboxThread);
  lanes.set(name, lane);
  return lane.run({ job, input }, options) as Promise<JobEnd<JobResult<Name>>>;
}
