import { describe, expect, it } from 'vitest';
import { assertDefined } from '../../base/assert.ts';
import { createPrng } from '../../base/prng.ts';
import { runToCompletion } from '../../base/resumable.ts';
import { runFuzzer } from '../../fuzzer/fuzzer.ts';
import { chooseElectableMajority } from '../../fuzzer/liveness.ts';
import { runToEventCount, startSameThreadRun } from '../../hosts/inline/sameThreadHost.ts';
import { createTestNode } from '../../raft/node.testkit.ts';
import type { RaftNode } from '../../raft/state.ts';
import type { Configuration } from '../../raft/types.ts';
import type { ReadonlyNodeView } from '../../trace/event.ts';
import { onlyInFullTier } from '../sweep.ts';

/** S1 has the newest log. Each node uses `config` unless `others` overrides it. */
function nodesOf(config: Configuration, others: Record<string, Configuration> = {}): RaftNode[] {
  return ['S1', 'S2', 'S3', 'S4', 'S5'].map((id) => {
    const node = createTestNode({ id, log: id === 'S1' ? [1, 2] : [1] });
    node.config = others[id] ?? config;
    return node;
  });
}

/** The majorities chosen for 60 seeds, each joined into one string. */
function cores(nodes: readonly RaftNode[]): Set<string | null> {
  const observed = nodes.map((node) => ({ id: node.id, node }) as unknown as ReadonlyNodeView);
  return new Set(Array.from({ length: 60 }, (_, seed) => chooseElectableMajority(createPrng(seed), observed)?.sort().join(' ') ?? null));
}

const voters = (...ids: string[]): Configuration => ({ voters: ids, votersOutgoing: [], learners: [] });

describe('the result of chooseElectableMajority', () => {
  it('is any majority that holds the newest log', () => {
    expect(cores(nodesOf(voters('S1', 'S2', 'S3')))).toEqual(new Set(['S1 S2', 'S1 S3']));
  });

  it('is a majority of both halves of a joint configuration', () => {
    const joint = { voters: ['S1', 'S2', 'S3'], votersOutgoing: ['S3', 'S4', 'S5'], learners: [] };
    for (const core of cores(nodesOf(joint))) {
      const has = (ids: readonly string[]): number => ids.filter((id) => core?.includes(id)).length;
      expect([core, has(joint.voters) >= 2, has(joint.votersOutgoing) >= 2]).toEqual([core, true, true]);
    }
  });

  it('includes a quorum of each chosen node’s own configuration', () => {
    const nodes = nodesOf(voters('S1', 'S2', 'S3'), { S2: voters('S2', 'S4', 'S5') });
    expect(cores(nodes)).toEqual(new Set(['S1 S3', 'S1 S2 S4', 'S1 S2 S5']));
  });

  it('is null if the node with the newest log isn’t a voter', () => {
    expect(cores(nodesOf(voters('S2', 'S3')))).toEqual(new Set([null]));
  });
});

// With this seed, an early run has so slow a network that the correct rules split the votes just as often.
onlyInFullTier(it)('does not blame a bug that prevents elections for a series of split votes', () => {
  const { counterexample } = runToCompletion(runFuzzer({ bugs: ['drops-stale-pre-votes'] }, 1, { polish: 0 }));
  const { run, event } = assertDefined(counterexample, 'a counterexample');
  const { simulation, host } = startSameThreadRun(run, run.commands);
  const termsAt = (count: number) => {
    runToEventCount(simulation, host, count);
    return simulation.observed.map(({ disk }) => disk.currentTerm);
  };
  expect(termsAt(event - 50)).toEqual(termsAt(event));
});
