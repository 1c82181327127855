/** A hunt's target as the search needs it: which clusters it runs in, what may be done to them, and what is held against it. */
import { rulesWith } from '../bugs/registry.ts';
import { paperRules, type Rules } from '../raft/rules.ts';
import type { CommandType, RunCommand } from '../trace/command.ts';
import { type ClusterCode, freshCluster, type RunSetup } from '../trace/run.ts';
import type { Violation } from '../trace/verdict.ts';
import { type Harm, HUNT_FAULTS, type HuntFault, type HuntTarget } from './huntFind.ts';
import { WatchedRun } from './watchedRun.ts';

export interface Quarry {
  readonly rules: Rules;
  /** The setup of a run for which chance has drawn `drawn`. */
  readonly adapt: (drawn: RunSetup) => RunSetup;
  readonly instead: (command: RunCommand) => RunCommand | null;
  readonly counts: (harm: Harm) => boolean;
  readonly safetyOnly: boolean;
  /** The cluster, its options, network and disk are the asker's, so a find keeps them. */
  readonly keepsSetup: boolean;
}

/** What repairs, asks or lets a timer fire belongs to no kind: it's always allowed. */
const commandsOf: Readonly<Record<HuntFault, readonly CommandType[]>> = {
  crashes: ['crash'],
  pauses: ['pause'],
  partitions: ['partition', 'cut'],
  messages: ['drop', 'duplicate', 'delay', 'hold', 'network'],
  clocks: ['clockRate', 'advance'],
  disks: ['disk', 'slow'],
  snapshots: ['compact'],
  members: ['change', 'addNode', 'transfer'],
};

/** @throws RangeError for a bug that isn't in the zoo */
export function quarryOf(target: HuntTarget): Quarry {
  const { setup, safetyOnly = false } = target;
  const code = target.code ?? setup?.cluster.code;
  const bugs = [...new Set([...(setup?.cluster.bugs ?? []), ...(target.bugs ?? [])])];
  const whole = code?.rule === undefined ? code : undefined;
  const beyond: readonly HuntFault[] = whole === undefined ? [] : takesSnapshots(whole) ? ['members'] : ['members', 'snapshots'];
  const faults = (target.faults ?? HUNT_FAULTS).filter((fault) => !beyond.includes(fault));
  const barred = new Set(HUNT_FAULTS.filter((fault) => !faults.includes(fault)).flatMap((fault) => commandsOf[fault]));
  return {
    rules: rulesWith(bugs),
    adapt(drawn) {
      const chosen = setup === undefined ? within(faults, whole === undefined ? drawn : plain(drawn, whole)) : timed(setup, drawn.seed);
      return { ...chosen, cluster: { ...chosen.cluster, bugs, ...(code && { code }) } };
    },
    instead(command) {
      // Stories hand over to bring about a certain leader. Without that, the successor campaigns by itself.
      if (whole !== undefined && command.type === 'transfer') return { type: 'campaign', node: command.to };
      return barred.has(command.type) ? null : command;
    },
    counts: (harm) => whole === undefined || harm.kind !== 'violated' || !(isLeftOpen(harm.violation) || isHarmless(harm.violation)),
    safetyOnly,
    keepsSetup: setup !== undefined,
  };
}

/** Our core never does this, but a right Raft may. */
export function isLeftOpen({ detail }: Violation): boolean {
  // A refusal that comes twice takes nextIndex back twice, which only sends some entries again.
  if (detail.kind === 'nextNotAfterMatch') return true;
  // Figure 2's own min(leaderCommit, index of last new entry) lowers commitIndex when a message ends before it.
  if (detail.kind === 'fell' && detail.what === 'commitIndex') return true;
  return detail.kind === 'indexesOutOfOrder' && Math.max(detail.commitIndex, detail.lastApplied) <= detail.lastIndex;
}

/** The paper says otherwise, but no data and no election depends on it. In somebody's own Raft that is a remark. */
export function isHarmless({ detail }: Violation): boolean {
  // A request promises nothing. A candidate that also leads before its vote is saved can break Election Safety, which counts.
  if (detail.kind === 'voteNotDurable') return detail.isSaving === true;
  // A leader that knows less of a follower asks it again. A later term may be adopted at any time, and a second vote
  // breaks One Vote. A candidate that passes up a win is like one that has crashed; if it always does, no leader is found.
  return detail.kind === 'matchFell' || detail.kind === 'preVoteBinds' || detail.kind === 'wonAndDoesNotLead';
}

function timed({ cluster, network, disk }: Omit<RunSetup, 'seed'>, seed: number): RunSetup {
  return { seed, cluster, network: { ...network, mode: 'timed' }, disk: { fsyncMs: disk.fsyncMs } };
}

const RARE_SIZES = [2, 6, 7];

/** A cluster that a Raft after Figure 2 can run in: at least two nodes, theirs among them, all voters, and none of the later features. */
function plain(drawn: RunSetup, { nodes = [] }: ClusterCode): RunSetup {
  const least = Math.max(2, ...nodes.map((id) => Number(id.slice(1)) || 0));
  const options = {
    ...drawn.cluster.options,
    noOpOnElection: false,
    preVote: false,
    checkQuorum: false,
    hashicorpTimers: false,
    snapshotChunkBytes: null,
    maxSessions: null,
  };
  // Code counts by itself, and may count wrong only in clusters that the other arms rarely draw.
  const size = RARE_SIZES[drawn.seed % 24] ?? drawn.cluster.nodes.length;
  return { ...drawn, cluster: freshCluster(Math.max(least, size), options) };
}

/** `drawn` without the trouble that wasn't asked for. */
function within(faults: readonly HuntFault[], drawn: RunSetup): RunSetup {
  const { cluster, network, disk } = drawn;
  return {
    seed: drawn.seed,
    cluster: faults.includes('snapshots') ? cluster : { ...cluster, options: { ...cluster.options, snapshotThreshold: null } },
    network: faults.includes('messages') ? network : { ...network, loss: 0, duplicate: 0, reorder: false },
    disk: faults.includes('disks') ? disk : { fsyncMs: [0, 0] },
  };
}

/** Code that has no word of snapshots is never asked to take one or sent one. */
function takesSnapshots({ text }: ClusterCode): boolean {
  return /\bonSnapshot\b/.test(text) && /\bonInstallSnapshot\b/.test(text);
}

/** The same cluster with the core in every node, by the paper's rules. */
export function paperRun(setup: RunSetup): WatchedRun {
  const { code: _code, ...cluster } = setup.cluster;
  return new WatchedRun({ ...setup, cluster: { ...cluster, bugs: [] } }, paperRules, [], { spares: true });
}

/** Properties whose breach a client can feel, or soon will. The others are promises that lead up to them. */
const GRAVE = new Set([
  'Election Safety',
  'Leader Append-Only',
  'Log Matching',
  'Leader Completeness',
  'State Machine Safety',
  'Truncation Safety',
  'Linearizability',
]);

export const GRAVEST = 2;

/** 2: data is lost, or two nodes lead. 1: a promise is broken, or a node stops. 0: nothing gets done. */
export function gravity(harm: Harm): number {
  if (harm.kind === 'stopped') return 1;
  if (harm.kind === 'misled' || harm.kind === 'wrongResult') return GRAVEST;
  if (harm.kind !== 'violated') return 0;
  const { property, detail } = harm.violation;
  // A leader without a majority is bad because there can be a second one: that is the run to show.
  return GRAVE.has(property) && detail.kind !== 'electedWithoutQuorum' ? GRAVEST : 1;
}
