/** A history as the linearizability checker takes it: line after line. */
import type { Linearizability } from '../../checking/linearizability/linearizability.ts';
import type { ForeignOperation } from '../foreignHistory.ts';

/** An operation with its place in the trace. */
export interface Numbered<Call> {
  readonly id: number;
  readonly call: Call;
  readonly operation: ForeignOperation;
}

/** One line of a history: an operation begins, or ends. */
export interface HistoryStep<Call> {
  readonly line: number;
  readonly of: Numbered<Call>;
  readonly isAnswer: boolean;
}

/** In the order of the lines. */
export function stepsOf<Call>(numbered: readonly Numbered<Call>[]): HistoryStep<Call>[] {
  const steps = numbered.flatMap((of): HistoryStep<Call>[] => {
    const { asked, answered } = of.operation;
    const begins = { line: asked.line, of, isAnswer: false };
    return answered === null ? [begins] : [begins, { line: answered.line, of, isAnswer: true }];
  });
  // All that was under way when the history was cut begins at its first line, before the answer that may stand there.
  const isCut = ({ isAnswer, of, line }: HistoryStep<Call>): number => Number(isAnswer && of.operation.asked.line === line);
  return steps.toSorted((a, b) => a.line - b.line || isCut(a) - isCut(b));
}

/** Whether the answer fits no order. */
export function take<Call>(check: Linearizability<Call>, { of: { id, call, operation }, isAnswer }: HistoryStep<Call>): boolean {
  if (!isAnswer) {
    check.invoke(id, 'it', call);
    return false;
  }
  const { outcome, answer } = operation;
  return check.return(id, outcome === 'ok' ? { status: outcome, answer } : { status: outcome }) !== null;
}
