/**
 * Builders for `Frame` and `NodeFrame` objects in tests. They fill in defaults, so that a test states only the fields that matter
 * to it.
 */
import type { Command, Configuration, Entry, NodeId, Term } from '../../raft/types.ts';
import type { Frame, NodeFrame } from '../contract/frame.ts';
import { emptyFrame } from '../contract/pageState.ts';

/** Builds one entry per term in `terms`, starting at index `after + 1`. Entries without a command in `commands` are no-ops. */
export function makeEntries(terms: readonly Term[], after = 0, commands: readonly Command[] = []): Entry[] {
  return terms.map((term, i) => ({ index: after + 1 + i, term, command: commands[i] ?? null }));
}

/** Builds a configuration with the voters S1…Sn. */
export function makeVoterConfig(size: number): Configuration {
  return { voters: nodeNames(size), votersOutgoing: [], learners: [] };
}

function nodeNames(size: number): NodeId[] {
  return Array.from({ length: size }, (_, i) => `S${i + 1}`);
}

/** Builds a node frame. By default, the node is a running follower whose whole log is on disk. */
export function makeNodeFrame(id: NodeId, overrides: Partial<NodeFrame> = {}): NodeFrame {
  const entries = overrides.entries ?? [];
  return {
    id,
    status: 'up',
    error: null,
    role: 'follower',
    currentTerm: 1,
    votedFor: null,
    leaderId: null,
    entries,
    snapshotIndex: 0,
    snapshotTerm: 0,
    commitIndex: 0,
    lastApplied: overrides.commitIndex ?? 0,
    durableIndex: (overrides.snapshotIndex ?? 0) + entries.length,
    diskTerm: overrides.currentTerm ?? 1,
    diskVotedFor: null,
    config: makeVoterConfig(3),
    configIndex: 0,
    snapshot: null,
    incoming: null,
    votes: {},
    preVoteRound: 1,
    progress: {},
    dict: new Map(),
    sessions: new Map(),
    transfer: null,
    change: null,
    reads: [],
    round: 0,
    leaseSince: null,
    leaseUntil: null,
    leaderHeardAt: null,
    quorumDeadline: null,
    electionAt: null,
    electionTimeoutMs: 200,
    heartbeatAt: null,
    clockRate: 1,
    ...overrides,
  };
}

/** Builds a frame with these nodes. By default it has no messages, requests or cut links. */
export function makeFrame(nodes: readonly NodeFrame[], overrides: Partial<Frame> = {}): Frame {
  return { ...emptyFrame, nodes, ...overrides };
}
