// Fixtures for testing "why?" explanations: a manual-mode cluster that uses the real engine for dry runs, and a five-node example
// with a stale leader.

import type { Message } from '../../../raft/messages.ts';
import type { FollowerProgress } from '../../../raft/state.ts';
import type { Command, NodeId, RaftOptions, Term } from '../../../raft/types.ts';
import type { HypotheticalInput } from '../../../simulation/hypothetical.ts';
import type { RunCommand } from '../../../trace/command.ts';
import type { Envelope } from '../../../trace/event.ts';
import {
  defaultDiskSettings,
  defaultNetworkSettings,
  emptyClusterSetup,
  emptyInitialNode,
  type InitialNodeState,
} from '../../../trace/run.ts';
import { testEnvelope } from '../../../trace/event.testkit.ts';
import type { Frame, NodeFrame } from '../../contract/frame.ts';
import { TestPage } from '../../engine/page.testkit.ts';
import { makeEntries, makeFrame, makeNodeFrame, makeVoterConfig } from '../frame.testkit.ts';
import { explainWhatIf } from './whatIf.ts';
import type { WhatIfStep, Explanation } from './whyQuestions.ts';

/** A manual-mode cluster on a real engine, which a test drives message by message. */
export class ManualTestCluster {
  readonly page = new TestPage();

  /** Creates the cluster. `nodes` has the initial state of S1, S2, …, with each `log` given as a list of terms. */
  static async of(
    nodes: readonly (Partial<Omit<InitialNodeState, 'log'>> & { readonly log?: readonly Term[] })[],
    options: Partial<RaftOptions> = {},
    bugs: readonly string[] = [],
    learners: readonly NodeId[] = [],
  ): Promise<ManualTestCluster> {
    const manual = new ManualTestCluster();
    const cluster = emptyClusterSetup(nodes.length, options);
    const prepared = nodes.map(({ log = [], ...is }, i) => ({
      ...emptyInitialNode(`S${i + 1}`),
      log: makeEntries(log),
      term: log.at(-1) ?? 0,
      ...is,
    }));
    const voters = cluster.voters.filter((id) => !learners.includes(id));
    await manual.page.open({
      seed: 1,
      cluster: { ...cluster, nodes: prepared, voters, learners, bugs },
      network: { ...defaultNetworkSettings, mode: 'manual' },
      disk: defaultDiskSettings,
    });
    return manual;
  }

  async command(command: RunCommand): Promise<void> {
    await this.page.command(command, 0);
  }

  inFlight(type: Message['type'], is: Partial<Message> = {}): Envelope[] {
    return this.page.state.frame.inFlight.filter(
      ({ message }) => message.type === type && Object.entries(is).every(([key, value]) => message[key as keyof Message] === value),
    );
  }

  /** Delivers every message in flight that has this type and these fields. */
  async deliver(type: Message['type'], is: Partial<Message> = {}): Promise<void> {
    for (const { id } of this.inFlight(type, is)) await this.command({ type: 'deliver', message: id });
  }

  /** Makes `id` start an election and receive the votes of `voters`. */
  async elect(id: NodeId, voters: readonly NodeId[]): Promise<void> {
    await this.command({ type: 'campaign', node: id });
    for (const to of voters) await this.deliver('RequestVote', { to });
    for (const from of voters) await this.deliver('RequestVoteReply', { from });
  }

  /** Explains what `message` would do if it arrived now. */
  explainDelivery(message: Message): Explanation {
    return this.#explainDryRun({ kind: 'message', envelope: testEnvelope(message), from: 'network' });
  }

  whatIf(node: NodeId, step: Exclude<WhatIfStep, 'hear'>): Explanation {
    return this.#explainDryRun({ kind: 'command', command: { type: step, node } });
  }

  #explainDryRun(what: HypotheticalInput): Explanation {
    const [result = null] = this.page.dryRun([what], 0);
    if (result === null) throw new Error('it can’t happen now');
    return explainWhatIf(this.page.state.frame, result);
  }
}

// The example cluster, simulated: S5 leads term 4, S3 and S4 are still in term 2, and the write x = 7 at index 19 is not committed yet.

const first: readonly Term[] = [...Array<Term>(13).fill(1), 2, 2];
const majority = { log: [...first, 3, 3] };

export async function playExampleCluster(options: Partial<RaftOptions> = {}, bugs: readonly string[] = []): Promise<ManualTestCluster> {
  const manual = await ManualTestCluster.of(
    [majority, majority, { log: [...first, 2, 2, 2] }, { log: [...first, 2, 2] }, majority],
    options,
    bugs,
  );
  await manual.elect('S5', ['S1', 'S2']);
  for (const to of ['S1', 'S2']) await manual.deliver('AppendEntries', { to });
  await manual.deliver('AppendEntriesReply');
  await manual.command({ type: 'propose', to: 'S5', command: { set: ['x', '7'] } });
  await manual.deliver('AppendEntries', { to: 'S2' });
  return manual;
}

// The example cluster as a hand-built frame: S5 leads term 4, S3 still leads term 2 with S4, and the write x = 7 at index 19 is
// not committed yet.

const set = (key: string, value: string): Command => ({ set: [key, value] });
const settled = { snapshotIndex: 12, snapshotTerm: 1, config: makeVoterConfig(5) } as const;
const majorityTerms = [1, 2, 2, 3, 3, 4];
const commands = [set('x', '3'), null, set('y', '5'), null, set('y', '8'), null, set('x', '7')];
const old = [set('x', '3'), null, set('y', '5'), set('x', '9'), set('z', '1'), set('y', '0')];

/** Builds a leader's replication progress for one peer. */
export function makeProgress(nextIndex: number, matchIndex: number): FollowerProgress {
  return {
    nextIndex,
    matchIndex,
    state: 'stream',
    inflight: [],
    rollbacks: 0,
    snapshotIndex: 0,
    snapshotOffset: 0,
    heardAt: 0,
    sentAgainAt: 0,
    ackedRound: 0,
    recovery: null,
  };
}

/** Builds the frame of the five-node example cluster. `change` overrides fields of individual nodes, by node id. */
export function exampleFrame(change: Record<string, Partial<NodeFrame>> = {}, is: Partial<Frame> = {}): Frame {
  const node = (id: string, own: Partial<NodeFrame>): NodeFrame => makeNodeFrame(id, { ...settled, ...own, ...change[id] });
  const current = { currentTerm: 4, leaderId: 'S5', votedFor: 'S5', commitIndex: 18 } as const;
  const nodes = [
    node('S1', { ...current, entries: makeEntries(majorityTerms, 12, commands) }),
    node('S2', { ...current, entries: makeEntries([...majorityTerms, 4], 12, commands), durableIndex: 18 }),
    node('S3', { role: 'leader', currentTerm: 2, commitIndex: 15, entries: makeEntries([1, 2, 2, 2, 2, 2], 12, old) }),
    node('S4', { currentTerm: 2, commitIndex: 15, entries: makeEntries([1, 2, 2, 2, 2], 12, old) }),
    node('S5', {
      ...current,
      role: 'leader',
      entries: makeEntries([...majorityTerms, 4], 12, commands),
      progress: { S1: makeProgress(20, 18), S2: makeProgress(20, 18), S3: makeProgress(18, 0), S4: makeProgress(18, 0) },
    }),
  ];
  return makeFrame(nodes, { time: 12_480, eventCount: 1000, ...is });
}

/** Returns the cuts that separate two groups of nodes in both directions. */
export function cutBetween(a: readonly string[], b: readonly string[]): Frame['cuts'] {
  return a.flatMap((from) =>
    b.flatMap((to) => [
      { from, to },
      { from: to, to: from },
    ]),
  );
}
