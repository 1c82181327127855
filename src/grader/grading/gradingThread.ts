/** What a worker or a process does that has been started for one side of a grading. */
import { lockDownThread, serveAnswer } from './answerSide.ts';
import { serveGrader } from './graderSide.ts';

/** Returns the function that makes the reply to each order. */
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
