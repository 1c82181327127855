/**
 * Lets the page start and cancel background jobs (jobTable.ts) in the sandbox, the isolated workers that run user code. Each kind
 * of job has its own queue and worker, so fuzzing never delays a test verdict.
 */
import type { JobInput, JobName, JobRequest, JobProgress, JobWorkerMessage, JobResult } from './jobTable.ts';
import { type SandboxThread, startSandboxThread, type SandboxThreadFactory, type SandboxFailure } from './sandboxThread.ts';

/**
 * How a sandbox job ended. `stuck` means that it was silent for too long and its worker was terminated. `failed` means that it
 * threw, or its worker died.
 */
export type JobOutcome<Result> = { readonly is: 'done'; readonly result: Result } | { readonly is: 'cancelled' } | SandboxFailure;

export interface JobOptions<Progress> {
  /** Receives each progress report, until `signal` is aborted. */
  readonly onProgress?: (progress: Progress) => void;
  readonly signal?: AbortSignal;
  /** The name of the queue to use. Jobs in the same queue share a worker and run one after another. Defaults to the job's name. */
  readonly queue?: string;
}

interface QueuedJob extends JobOptions<never> {
  readonly request: JobRequest;
  readonly end: (end: JobOutcome<unknown>) => void;
}

/** A worker that has been idle for this long is terminated to free its memory. */
const IDLE_TIMEOUT_MS = 5 * 60_000;

/**
 * Runs sandbox jobs one at a time on a single worker, which is reused between jobs. If the worker dies, the next job gets a fresh
 * one; the failed job isn't retried.
 */
export class SandboxJobQueue {
  readonly #startThread: SandboxThreadFactory;
  #thread: SandboxThread | null = null;
  #waiting: QueuedJob[] = [];
  /** The job that the worker is running. A cancelled job stays here until the worker confirms that it has stopped. */
  #running: QueuedJob | null = null;
  #idleTimer: ReturnType<typeof setTimeout> | undefined;

  constructor(start: SandboxThreadFactory) {
    this.#startThread = start;
  }

  run(request: JobRequest, options: JobOptions<never>): Promise<JobOutcome<unknown>> {
    const { signal } = options;
    if (signal?.aborted === true) return Promise.resolve({ is: 'cancelled' });
    return new Promise((resolve) => {
      const cancel = (): void => {
        this.#waiting = this.#waiting.filter((other) => other !== job);
        if (this.#running === job) this.#thread?.send({ cancel: true } satisfies JobRequest);
        resolve({ is: 'cancelled' });
      };
      const end = (outcome: JobOutcome<unknown>): void => {
        signal?.removeEventListener('abort', cancel);
        resolve(outcome);
      };
      const job: QueuedJob = { ...options, request, end };
      signal?.addEventListener('abort', cancel, { once: true });
      this.#waiting.push(job);
      if (this.#running === null) this.#startNext();
    });
  }

  #startNext(): void {
    this.#running = this.#waiting.shift() ?? null;
    clearTimeout(this.#idleTimer);
    if (this.#running === null) {
      this.#idleTimer = setTimeout(() => {
        this.#thread?.terminate();
        this.#thread = null;
      }, IDLE_TIMEOUT_MS);
      return;
    }
    this.#thread ??= this.#startThread('jobs', {
      onMessage: (report) => this.#onReport(report as JobWorkerMessage),
      onDeath: (death) => {
        this.#thread = null;
        this.#end(death);
      },
      isReplyPending: () => this.#running !== null,
    });
    try {
      this.#thread.send(this.#running.request);
    } catch (error) {
      this.#end({ is: 'failed', error: String(error) });
    }
  }

  #onReport(report: JobWorkerMessage): void {
    if (report.is === 'done' || report.is === 'cancelled') this.#end(report);
    else if (report.is === 'failed') this.#end({ is: 'failed', error: `${report.error}` });
    else if (this.#running?.signal?.aborted !== true) this.#running?.onProgress?.(report.progress as never);
  }

  #end(outcome: JobOutcome<unknown>): void {
    this.#running?.end(outcome);
    this.#startNext();
  }
}

const queues = new Map<string, SandboxJobQueue>();

/**
 * Runs a job in the sandbox, and resolves with how it ended. Never rejects. User code in `input` is executed without asking, so
 * pass only code that page/code/consent.ts trusts.
 */
export function startJob<Name extends JobName>(
  job: Name,
  input: JobInput<Name>,
  options: JobOptions<JobProgress<Name>> = {},
): Promise<JobOutcome<JobResult<Name>>> {
  const name = options.queue ?? job;
  const queue = queues.get(name) ?? new SandboxJobQueue(startSandboxThread);
  queues.set(name, queue);
  return queue.run({ job, input }, options) as Promise<JobOutcome<JobResult<Name>>>;
}
