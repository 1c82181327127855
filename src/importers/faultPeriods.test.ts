import { expect, it } from 'vitest';
import { runToCompletion } from '../base/resumable.ts';
import { importLogs } from './read.ts';

/** Returns each node's periods as `state from–to`, in ms. */
function periodsOf(nodes: string, ...lines: readonly object[]): Record<string, string[]> {
  const all = [...Array.from(nodes, (n) => ({ t: 0, n, start: true })), ...lines];
  const bytes = new TextEncoder().encode(all.map((line) => `@raft ${JSON.stringify(line)}\n`).join(''));
  const { lanes, events } = runToCompletion(importLogs([{ name: 'trace', bytes }], (part) => new TextDecoder().decode(part)));
  return Object.fromEntries(
    lanes
      .filter(({ faults }) => faults.length > 0)
      .map(({ node, faults }) => [
        node,
        faults.map(
          ({ state, peers, from, to }) => `${[state, ...peers].join(' ')} ${events.get(from)?.time}–${events.get(to ?? -1)?.time ?? ''}`,
        ),
      ]),
  );
}

const cut = (t: number, links: Record<string, string>) => Object.entries(links).map(([n, others]) => ({ t, n, cut: Array.from(others) }));

it('marks a node as down from its stop to its next start, regardless of its links', () => {
  const lines = [{ t: 1, n: 'a', stop: true }, ...cut(2, { a: '' }), { t: 3, n: 'a', start: true }, { t: 4, n: 'a', stop: true }];
  expect(periodsOf('abc', ...lines)).toEqual({ a: ['down 1–3', 'down 4–'] });
});

it('marks only the minority as partitioned, and merges the lines of one network change', () => {
  const lines = [...cut(1, { c: 'ab', d: 'ab', e: 'ab', a: 'cde', b: 'cde' }), ...cut(2, { a: '', b: '', c: '', d: '', e: '' })];
  expect(periodsOf('abcde', ...lines)).toEqual({ a: ['partitioned 1–2'], b: ['partitioned 1–2'] });
});

it('calls both halves of an even split partitioned', () => {
  expect(Object.values(periodsOf('abcd', ...cut(1, { a: 'cd', b: 'cd' }))).flat()).toEqual(Array(4).fill('partitioned 1–'));
});

it('names a cut link between two nodes that still have a majority', () => {
  expect(periodsOf('abc', ...cut(1, { a: 'b' }))).toEqual({ a: ['linksCut b 1–'], b: ['linksCut a 1–'] });
});

it('doesn’t mistake stopped nodes for a partition, and clears the cut links of a stopped node', () => {
  const stops = ['b', 'c'].map((n) => ({ t: 1, n, stop: true }));
  const restart = [{ t: 2, n: 'b', start: true }, ...cut(2, { a: 'c' })];
  expect(periodsOf('abc', ...cut(1, { a: 'bc', b: 'a' }), ...stops, ...restart)).toEqual({ b: ['down 1–2'], c: ['down 1–'] });
});
