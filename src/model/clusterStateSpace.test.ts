// Checks the state-space reductions (clusterStateSpace.ts, symmetry.ts and `isObsolete`) against searches without them, using bounds
// small enough for those searches to finish.
import { describe, expect, it } from 'vitest';
import { sampleForTestTier } from '../testing/sweep.ts';
import { ClusterStateSpace } from './clusterStateSpace.ts';
import { createRealRaftMachine } from './coreMachine.ts';
import { exhaustivelyTestedBounds } from './exploration.ts';
import type { ExplorableNodeMachine } from './machine.ts';
import { createAbstractRaftMachine } from './modelMachine.ts';
import { searchStateSpace, type SearchResult } from './stateSearch.ts';

interface Explored {
  readonly result: SearchResult;
  /** The combinations of node states that the search reached. */
  readonly nodes: ReadonlySet<string>;
}

const of =
  <Node, Message>(machine: ExplorableNodeMachine<Node, Message>) =>
  (symmetry: boolean, reduced: boolean): Explored =>
    explored(machine, symmetry, reduced);

/** A candidate that has noted a refusal is equivalent to one that never received it, since any message may be lost. */
const withoutRefusals = (nodeKeys: string): string => nodeKeys.replaceAll(/S\dfalse,?/g, '').replaceAll(/,$/gm, '');

function explored<Node, Message>(machine: ExplorableNodeMachine<Node, Message>, symmetry: boolean, reduced: boolean): Explored {
  const space = new ClusterStateSpace(machine, { symmetry, reduced });
  const nodes = new Set<string>();
  const seenRows = new Set<string>();
  const { canonical } = space;
  const result = searchStateSpace({
    width: space.width,
    initial: () => space.initial(),
    next: (state, visit) => space.next(state, visit),
    check: (state) => {
      // Most states differ only in their inboxes, so build the keys once for each row of node ids.
      const row = state.subarray(0, machine.nodes).join();
      if (!seenRows.has(row)) nodes.add(withoutRefusals(space.nodeKeysOf(state).join('\n')));
      seenRows.add(row);
      return space.check(state);
    },
    ...(canonical === undefined ? {} : { canonical }),
  });
  expect(result.complete).toBe(true);
  return { result, nodes };
}

const small = { ...exhaustivelyTestedBounds, terms: 1, entries: 1, crashes: 1 };

describe('symmetry reduction', () => {
  it.each(
    sampleForTestTier(
      [
        ['the model', of(createAbstractRaftMachine(small))],
        ['the core', of(createRealRaftMachine(small))],
        ['the core with slow disks', of(createRealRaftMachine({ ...small, slowDisks: true, entries: 0 }))],
      ],
      1,
    ),
  )('represents as many states as the full search visits: %s', { timeout: 120_000 }, (_what, exploring) => {
    const [one, all] = [exploring(true, true).result, exploring(false, true).result];
    expect(one.represented).toBe(all.states);
    expect(all.represented).toBe(all.states);
    expect(one.states * 5).toBeLessThan(all.states);
  });
});

describe('the reduction that replies immediately and drops obsolete messages', () => {
  it.each(
    sampleForTestTier(
      [
        ['the model, one entry and a crash', of(createAbstractRaftMachine(small))],
        ['the core, one entry', of(createRealRaftMachine({ ...small, crashes: 0, anyAppends: false }))],
        ['the core, a crash', of(createRealRaftMachine({ ...small, entries: 0 }))],
      ],
      ([what]) => what === 'the core, a crash',
    ),
  )('reaches the same node state combinations: %s', { timeout: 120_000 }, (_what, exploring) => {
    const [few, many] = [exploring(false, true), exploring(false, false)];
    expect([...few.nodes].filter((nodes) => !many.nodes.has(nodes))).toEqual([]);
    expect([...many.nodes].filter((nodes) => !few.nodes.has(nodes))).toEqual([]);
    expect(few.result.states * 10).toBeLessThan(many.result.states);
  });
});
