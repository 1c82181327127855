// Benchmarks the Raft core without the simulation: three nodes on one thread, with disks and network in memory. etcdThroughput.go
// measures etcd's library in the same way.

import { createPrng } from '../../base/prng.ts';
import type { NodeInput } from '../../raft/contract.ts';
import { emptyLog } from '../../raft/log.ts';
import type { Message } from '../../raft/messages.ts';
import { createNode, stepRaftNode } from '../../raft/node.ts';
import { paperRules } from '../../raft/rules.ts';
import type { RaftNode } from '../../raft/state.ts';
import type { NodeId } from '../../raft/types.ts';
import { defaultRaftOptions } from '../../trace/run.ts';

export interface CoreBenchResult {
  readonly entries: number;
  readonly messagesPerEntry: number;
}

const VALUE_LENGTH = 64;

/** Three nodes and the queue of messages between them. Writes are durable immediately. */
class InMemoryCluster {
  readonly nodes: RaftNode[];
  readonly #byId: Map<NodeId, RaftNode>;
  #queue: Message[] = [];
  messages = 0;

  constructor(maxInflightAppends: number | null) {
    const voters = ['S1', 'S2', 'S3'];
    this.nodes = voters.map((id, i) =>
      createNode(
        {
          id,
          options: { ...defaultRaftOptions, maxInflightAppends },
          config: { voters, votersOutgoing: [], learners: [] },
          disk: { currentTerm: 0, votedFor: null, log: emptyLog(), snapshot: null },
          restarted: false,
          commitIndex: 0,
          prng: createPrng(1, i),
          now: 0,
        },
        paperRules,
      ),
    );
    this.#byId = new Map(this.nodes.map((node) => [node.id, node]));
  }

  handle(node: RaftNode, input: NodeInput): void {
    const outcome = stepRaftNode(node, input, paperRules);
    for (const message of outcome.sendNow) this.#queue.push(message);
    const last = outcome.persist.at(-1);
    if (last !== undefined) this.handle(node, { kind: 'persisted', now: 0, write: last.id });
    for (const message of outcome.sendAfterPersist) this.#queue.push(message);
  }

  /** Delivers messages until none is in flight. */
  deliverAll(): void {
    while (this.#queue.length > 0) {
      const batch = this.#queue;
      this.#queue = [];
      for (const message of batch) {
        this.messages += 1;
        const to = this.#byId.get(message.to);
        if (to !== undefined) this.handle(to, { kind: 'message', now: 0, message });
      }
    }
  }
}

/** Replicates `entries` commands. It proposes `window` of them at a time, and waits until all three nodes have applied those. */
export function benchCore(window: number, entries: number): CoreBenchResult {
  // With a large window, one AppendEntries in flight per follower is fastest. With a window of 1 there is nothing to batch.
  const cluster = new InMemoryCluster(window === 1 ? null : 1);
  const [leader, ...followers] = cluster.nodes;
  if (leader === undefined) throw new Error('no nodes');
  cluster.handle(leader, { kind: 'campaign', now: 0 });
  cluster.deliverAll();
  if (leader.role !== 'leader') throw new Error(`${leader.id} did not become leader`);
  const value = 'v'.repeat(VALUE_LENGTH);
  const before = cluster.messages;
  for (let done = 0; done < entries;) {
    for (let i = 0; i < window && done < entries; i += 1) {
      done += 1;
      const command = { set: [`key${done % 1000}`, value] } as const;
      cluster.handle(leader, { kind: 'propose', now: 0, request: done, command });
    }
    cluster.deliverAll();
    // Followers learn the latest commit index only from the next message, so send a heartbeat right away.
    while (followers.some(({ lastApplied }) => lastApplied < leader.lastApplied)) {
      cluster.handle(leader, { kind: 'heartbeat', now: 0 });
      cluster.deliverAll();
    }
  }
  for (const { id, lastApplied } of cluster.nodes) {
    if (lastApplied !== entries + 1) throw new Error(`${id} applied ${lastApplied} of ${entries + 1}`);
  }
  return {
    entries,
    messagesPerEntry: (cluster.messages - before) / entries,
  };
}
