/** A message storm that only one timing of its steps produces, in a Raft that also has a harmless deviation. */
import type { SavedCounterexample } from '../fuzzer/fuzzTypes.ts';
import { SNAPSHOT_RAFT_SOURCE } from '../userCode/sources/variants.ts';

/** An edit of a reference Raft that the spec tests only remark on. */
export const KEEPS_TIMER_ON_VOTE = ['    node.votedFor = from;\n    node.resetElectionTimer();\n', '    node.votedFor = from;\n'] as const;

/** It refuses entries that start inside its snapshot, like `STORMY_RAFT`, but its elections go differently. */
export const RETIMED_STORMY_RAFT = SNAPSHOT_RAFT_SOURCE.replace('!isInSnapshot && entryAt', 'isInSnapshot || entryAt');
export const STORMY_RAFT = RETIMED_STORMY_RAFT.replace(...KEEPS_TIMER_ON_VOTE);

/** S2 wins the second election. S3 takes a snapshot of entries whose acknowledgements were lost, and then refuses them for ever. */
export const STORM: SavedCounterexample = {
  property: 'Nodes come to rest',
  wait: { for: 'agreement' },
  scenario: {
    version: 1,
    seed: 25,
    cluster: { nodes: ['S1', 'S2', 'S3', 'S4'] },
    network: { latencyMs: [0, 0.1] },
    steps: [
      { campaign: 'S1' },
      { run: 100 },
      { crash: 'S1' },
      { run: 600 },
      { restart: 'S1' },
      { run: 100 },
      { cut: { from: 'S3', to: 'S2' } },
      { propose: { to: 'S2', set: ['x', '1'] } },
      { run: 100 },
      { compact: { node: 'S3' } },
    ],
  },
};
