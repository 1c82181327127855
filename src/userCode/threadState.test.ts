/** Tests that the result of running user code depends neither on what ran on the thread before, nor on what is cached there. */
import { expect, it } from 'vitest';
import type { RaftNode } from '../raft/state.ts';
import { editReferenceRaft, UserCodeRun } from './code.testkit.ts';
import { loadUserSourceCached } from './loadCode.ts';
import { WHOLE_RAFT } from './sources/wholeRaft.ts';
import { traceUserStep } from './traceCode.ts';
import { checkUserCode } from './userCodeProgram.ts';

/** Returns the reference Raft with a function as its volatile state, which runs `statements` first. */
const withStateFunction = (statements: string): string =>
  `${editReferenceRaft('export const volatileState = {', 'const fields = {')}
export function volatileState() { ${statements} return fields; }`;

it.each([
  ['ran into an endless loop', 'for (;;);', WHOLE_RAFT],
  ['used most of its loop budget', 'for (let i = 0; i < 90_000; i += 1);', withStateFunction('for (let i = 0; i < 20_000; i += 1);')],
  ['used most of its memory budget', 'new Array(1_500_000);', withStateFunction('new Array(1_000_000);')],
])('accepts a source that was loaded before other code %s', (name, otherCode, correct) => {
  const source = `${correct}\n// ${name}`;
  // The grader loads a reference Raft in this way to compare it with the user's, long before it may become the user's code.
  loadUserSourceCached(source);
  checkUserCode(otherCode);
  expect(checkUserCode(source)).toMatchObject({ runs: true, slips: [] });
});

it.each([
  ['prints at its top level', `${WHOLE_RAFT}\nconsole.log('loaded');`],
  ['declares its state in a function', withStateFunction('')],
])('leaves the loading of a source that %s out of its first trace', (_, source) => {
  const node = new UserCodeRun(source).observe('S1').node as RaftNode;
  const trace = () => traceUserStep(node, { kind: 'campaign', now: 0 });
  const first = trace();
  expect(first?.handlers).toEqual(['onElectionTimeout']);
  expect(first).toEqual(trace());
});

it('records what a handler prints, also in the trace that loads the source', () => {
  const source = editReferenceRaft('  node.currentTerm += 1;\n', "  console.log('electing');\n  node.currentTerm += 1;\n");
  const node = new UserCodeRun(source).observe('S1').node as RaftNode;
  const marks = traceUserStep(node, { kind: 'campaign', now: 0 })?.marks;
  expect(marks?.filter(({ kind }) => kind === 'printed')).toMatchObject([{ text: 'electing' }]);
});
