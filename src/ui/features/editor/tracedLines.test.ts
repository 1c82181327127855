import { expect, it } from 'vitest';
import type { Message } from '../../../raft/messages.ts';
import type { ExecutedLineAction, CodeTrace } from '../../../trace/userCodeReport.ts';
import { lineToScrollTo, handlerOutcomeOf, executedLineRangeAround, buildTracedLines, blameEditedLine } from './tracedLines.ts';

const tested = (line: number, round = 1): ExecutedLineAction => ({
  kind: 'tested',
  line,
  round,
  text: 'x',
  value: { text: `${round}` },
  result: false,
});
const set = (line: number, round = 1): ExecutedLineAction => ({
  kind: 'set',
  line,
  round,
  field: 'votedFor',
  from: { text: 'null' },
  to: { text: 'S1' },
});
const refusal = { type: 'RequestVoteReply', from: 'S2', to: 'S1', term: 1, voteGranted: false } as Message;

function traceOf(marks: readonly ExecutedLineAction[], decided: number | null): CodeTrace {
  const rounds = new Map(marks.map(({ line, round }) => [line, round]));
  const lines = [...rounds].map(([line, count]) => ({ line, rounds: count }));
  return { node: 'S2', text: '', handlers: [], lines, marks, decided, cut: false, slip: null };
}

it('shows the deciding loop iteration by default, and switches all lines of a loop together', () => {
  const trace = traceOf([set(1), ...[1, 2, 3].flatMap((round) => [tested(3, round), set(4, round)])], 3);
  const shown = (chosen: Record<number, number>) => buildTracedLines(trace, chosen).map(({ marks, decided }) => [marks[0]?.round, decided]);
  expect(shown({}).flat()).toEqual([1, false, 2, true, 2, false]);
  expect(shown({ 3: 1 }).flat()).toEqual([1, false, 1, false, 1, false]);
});

it('reports a handler’s outcome only if it is unambiguous', () => {
  expect(handlerOutcomeOf(traceOf([tested(5), { kind: 'sent', line: 6, round: 1, message: refusal }], 0))).toBe('refuses');
  expect(handlerOutcomeOf(traceOf([tested(5)], 0))).toBe('ignores');
  expect(handlerOutcomeOf(traceOf([tested(5), tested(9)], 0))).toBeNull();
  expect(handlerOutcomeOf(traceOf([set(2), tested(5)], 1))).toBeNull();
});

it('scrolls to the last state change rather than to a final condition that had no effect', () => {
  expect(lineToScrollTo(traceOf([tested(5), set(6)], 0))).toBe(5);
  const trace = traceOf([set(2), set(6), tested(50)], 2);
  expect(lineToScrollTo(trace)).toBe(6);
  expect(executedLineRangeAround(buildTracedLines(trace, {}), 6)).toEqual([2, 6]);
});

it('blames an edited line only if no other edited line ran', () => {
  const lines = buildTracedLines(traceOf([set(2), set(6), tested(50)], 2), {});
  const deciding = (changed: number[]) => blameEditedLine(lines, changed).find(({ decided }) => decided)?.line;
  expect([deciding([6, 99]), deciding([2, 6]), deciding([])]).toEqual([6, 50, 50]);
});
