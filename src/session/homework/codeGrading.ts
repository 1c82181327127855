/**
 * Grades one answer to a coding task, both on the page and on the command line.
 *
 * The student's code must not be able to influence its own grade, so each attempt starts two fresh threads. The `answer` thread
 * runs the code and writes what its nodes do as batches of JSON lines. The `grader` thread never loads the code, and checks those
 * lines as data (see src/grader/grading). This module passes the batches from one to the other, enforces the deadlines, and
 * terminates both threads.
 *
 * The tests run first with the seed of the student's editor and, if they pass, again with the teacher's seed. An inconclusive
 * attempt, such as a timeout, is repeated once with longer deadlines.
 */
import type { SubmissionThreadMessage, GraderThreadMessage, GraderReport } from '../../grader/grading/gradingProtocol.ts';
import type { GradeRequest } from '../../grader/testVerdict.ts';
import type { SandboxThread, SandboxListener } from '../sandbox/sandboxThread.ts';
import { type CodeGrade, INCONCLUSIVE_GRADES } from './codeGrade.ts';
import { type CodeTask, gradingRequestForTask, summarizeTestVerdicts } from './codeHomework.ts';

export function randomSeed(): number {
  const [drawn = 0] = crypto.getRandomValues(new Uint32Array(1));
  return drawn;
}

/** Identifies a grading thread: `answer` runs the student's code, and `grader` checks its output. */
export type GradingThreadRole = 'answer' | 'grader';

export interface GradingOptions {
  /** Starts a thread, which must reply to each message with `{ reply }` or `{ error }`. */
  readonly start: (role: GradingThreadRole, listener: SandboxListener) => SandboxThread;
  readonly seed: number;
  /** How many ms a thread may take for one batch in the first attempt. */
  readonly patienceMs?: number | undefined;
  readonly signal?: AbortSignal;
}

/** The default time that a worker which grades a student's code may take to produce its next batch of output. */
export const GRADING_TIMEOUT_MS = 15_000;
/** A whole attempt may take this many times the timeout for one batch. */
const ATTEMPT_TIMEOUT_FACTOR = 20;
/** The second attempt's timeouts are this many times those of the first. */
const RETRY_TIMEOUT_FACTOR = 3;

/**
 * Runs a homework task's tests against a student's code, and returns the grade. Never rejects; resolves to null if `signal`
 * aborts. Callers should grade one answer at a time, so that a retry after a timeout has the machine to itself.
 */
export async function gradeCodeAnswer(task: CodeTask, code: string, options: GradingOptions): Promise<CodeGrade | null> {
  const { patienceMs = GRADING_TIMEOUT_MS } = options;
  const grade = await attemptGrading(task, code, options, patienceMs);
  return grade !== null && INCONCLUSIVE_GRADES.includes(grade.kind)
    ? attemptGrading(task, code, options, RETRY_TIMEOUT_FACTOR * patienceMs)
    : grade;
}

function attemptGrading(
  task: CodeTask,
  code: string,
  { start, seed, signal }: GradingOptions,
  patienceMs: number,
): Promise<CodeGrade | null> {
  if (signal?.aborted === true) return Promise.resolve(null);
  return new Promise((resolve) => {
    const cleanUps: (() => void)[] = [];
    let isOver = false;
    const end = (grade: CodeGrade | null): void => {
      isOver = true;
      for (const cleanUp of cleanUps.splice(0)) cleanUp();
      resolve(grade);
    };
    const fail = (error: unknown): void => end({ kind: 'gradingFailed', error: String(error).split('\n', 1)[0]?.slice(0, 200) ?? '' });
    const deadline = (ms: number): (() => void) => {
      const timer = setTimeout(() => end({ kind: 'stuck' }), ms);
      return () => clearTimeout(timer);
    };
    /** Starts a thread, and returns a function that sends it a request. Requests never settle once the attempt has ended. */
    const connect = (role: GradingThreadRole): ((order: unknown) => Promise<unknown>) => {
      let pending: { readonly settle: (reply: unknown) => void; readonly cancel: () => void } | null = null;
      const thread = start(role, {
        onMessage(message) {
          const { reply, error } = message as { reply?: unknown; error?: unknown };
          if (pending === null || error !== undefined) return fail(error ?? 'A thread sent what nobody had asked for.');
          pending.cancel();
          pending.settle(reply);
          pending = null;
          return undefined;
        },
        onDeath(death) {
          if (death.is === 'stuck') end({ kind: 'stuck' });
          else if (role === 'answer' && /out of memory/i.test(death.error)) end({ kind: 'outOfMemory' });
          else fail(death.error);
        },
        // Disables the thread's own watchdog, which allows only a few seconds. The deadlines in this function replace it.
        isReplyPending: () => false,
      });
      cleanUps.push(() => {
        pending?.cancel();
        thread.terminate();
      });
      return (order) =>
        new Promise((settle) => {
          if (isOver) return;
          pending = { settle, cancel: deadline(patienceMs) };
          thread.send(order);
        });
    };
    const abort = (): void => end(null);
    signal?.addEventListener('abort', abort);
    cleanUps.push(() => signal?.removeEventListener('abort', abort), deadline(ATTEMPT_TIMEOUT_FACTOR * patienceMs));
    const grade = async (): Promise<CodeGrade> => {
      const threads = { answer: connect('answer'), grader: connect('grader') } as GradingThreads;
      // An answer that fails in the student's editor must not pass because of a lucky seed.
      const known = await gradeWith(threads, task, gradingRequestForTask(task, code));
      if (known.kind !== 'passed') return known;
      const drawn = await gradeWith(threads, task, { ...gradingRequestForTask(task, code), seed });
      return drawn.kind === 'notYet' ? { ...drawn, needsSeed: true } : drawn;
    };
    grade().then(end, fail);
  });
}

interface GradingThreads {
  readonly answer: (order: SubmissionThreadMessage) => Promise<unknown>;
  readonly grader: (order: GraderThreadMessage) => Promise<GraderReport | null>;
}

/** Runs the tests once. The code's thread produces the next batch while the grader checks the previous one. */
async function gradeWith({ answer, grader }: GradingThreads, { stage }: CodeTask, request: GradeRequest): Promise<CodeGrade> {
  let [batch] = await Promise.all([answer(request), grader(request)]);
  for (;;) {
    if (typeof batch !== 'string' || batch === '') throw new Error('The code’s thread stopped before the tests’ end.');
    const next = answer(null);
    const report = await grader(batch);
    if (report?.is === 'outOfMemory') return { kind: 'outOfMemory' };
    batch = await next;
    if (report === null) continue;
    const { loadError } = report.traits;
    // Tests of such code fail or pass by accident, and say nothing about Raft.
    if (loadError !== undefined) return { kind: 'notYet', passed: 0, of: report.verdicts.length, first: null, loadError };
    const result = summarizeTestVerdicts(stage, request.code.text, report.verdicts);
    const runtimeError = 'first' in result && result.first !== null ? report.errors[result.first.test] : undefined;
    if (result.kind === 'notYet' && runtimeError !== undefined) return { ...result, runtimeError };
    // The source can declare that it saves its own state and then undo that at run time, so check what the grader observed.
    return result.kind === 'passed' && stage === 'disk' && !report.traits.savesByHand ? { kind: 'evades', stage } : result;
  }
}
