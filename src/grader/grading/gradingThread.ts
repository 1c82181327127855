/** Provides the entry point for a worker or process that runs one side of homework grading. */
import { lockDownThread, serveAnswer } from './answerSide.ts';
import { serveGrader } from './graderSide.ts';

/**
 * Creates the message handler for one side of homework grading: `answer` runs the student's submission, and `grader` decides the
 * verdicts. Exceptions are returned as `{ error }`. For `answer`, this also locks down the thread for good.
 */
export function serveGrading(role: 'answer' | 'grader'): (order: unknown) => { readonly reply: unknown } | { readonly error: string } {
  if (role === 'answer') lockDownThread();
  const serve = role === 'answer' ? serveAnswer() : serveGrader();
  return (order) => {
    try {
      return { reply: serve(order as never) };
    } catch (error) {
      return { error: error instanceof Error ? error.message : String(error) };
    }
  };
}
