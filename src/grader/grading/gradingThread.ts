/**
 * Provides the entry point for a worker or process that does one of the two jobs in homework grading: running the student's code,
 * or checking its output.
 */
import { lockDownThread, createSubmissionThreadHandler } from './submissionSide.ts';
import { createGraderThreadHandler } from './graderSide.ts';

/**
 * Creates the message handler for one side of homework grading: `answer` runs the student's submission, and `grader` decides the
 * verdicts. Exceptions are returned as `{ error }`. For `answer`, this also locks down the thread for good.
 */
export function createGradingMessageHandler(
  role: 'answer' | 'grader',
): (message: unknown) => { readonly reply: unknown } | { readonly error: string } {
  if (role === 'answer') lockDownThread();
  const handle = role === 'answer' ? createSubmissionThreadHandler() : createGraderThreadHandler();
  return (message) => {
    try {
      return { reply: handle(message as never) };
    } catch (error) {
      return { error: error instanceof Error ? error.message : String(error) };
    }
  };
}
