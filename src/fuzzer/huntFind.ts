/** What a hunt is asked for and what it comes back with. All of it is plain data, so it can cross to another thread. */
import type { LogIndex, NodeId, RequestId } from '../raft/types.ts';
import type { CodeSlip } from '../trace/code.ts';
import type { TraceEvent } from '../trace/event.ts';
import type { EventId, VirtualMs } from '../trace/names.ts';
import type { ClusterCode, Run, RunSetup } from '../trace/run.ts';
import type { ScenarioDocument } from '../trace/scenario.ts';
import type { Violation } from '../trace/verdict.ts';

/** What is hunted. With nothing said it's the plain core, in clusters of every kind. */
export interface HuntTarget {
  /** Somebody's Raft or one rule of it. The thread has to `allowCode`. */
  readonly code?: ClusterCode;
  /** Names from the bug zoo. */
  readonly bugs?: readonly string[];
  /** Every run begins with this cluster, network and disk, in place of random ones. Its bugs and code count too. */
  readonly setup?: Omit<RunSetup, 'seed'>;
  /** Only these kinds of trouble. Left out: all that the nodes can deal with. */
  readonly faults?: readonly HuntFault[];
  /** Only what breaks a property or stops a node counts: for code that isn't meant to make progress yet. */
  readonly safetyOnly?: boolean;
}

/** After this many events a hunt gives up, unless it's told otherwise: between half a minute and a minute of one core. */
export const HUNT_EVENTS = 4_000_000;

export const HUNT_FAULTS = ['crashes', 'pauses', 'partitions', 'messages', 'clocks', 'disks', 'snapshots', 'members'] as const;
export type HuntFault = (typeof HUNT_FAULTS)[number];

/** How long a hunt goes on, in work done: the same on every machine. */
export interface HuntBudget {
  /** It gives up after this many runs, or this many events, whichever comes first. */
  readonly runs?: number;
  readonly events?: number;
  /** After the first find it spends this many events more on a worse or a shorter one. 0: the first one will do. */
  readonly polish?: number;
}

/** The kinds of runs that share a hunt's time. `again` goes on from a promising moment of an earlier run. */
export type HuntArm = 'stories' | 'again' | 'swarm' | 'liveness' | 'hands' | 'broad' | 'slow' | 'reported';

/** How far a hunt is, and in the end its result. */
/** What a hunt that has no find is worth. */
export interface HuntEvidence {
  readonly runs: number;
  /** Of these, the runs that were given up as too long, or whose linearizability could not be decided. */
  readonly incomplete: number;
  /** Runs that failed, but didn't fail again when they were made small and written as a scenario. */
  readonly unreproduced: number;
}

export const NO_EVIDENCE: HuntEvidence = { runs: 0, incomplete: 0, unreproduced: 0 };

export function sumOfEvidence(a: HuntEvidence, b: HuntEvidence): HuntEvidence {
  return { runs: a.runs + b.runs, incomplete: a.incomplete + b.incomplete, unreproduced: a.unreproduced + b.unreproduced };
}

/** Whether it may be said that nothing is wrong: no run failed, and most were checked to their end. */
export function isConclusive({ runs, incomplete, unreproduced }: HuntEvidence): boolean {
  return unreproduced === 0 && incomplete < runs / 2;
}

export interface HuntProgress extends HuntEvidence {
  /** `shrinking`: something is broken, and its run is being made small. `polishing`: it looks for a worse or a shorter one. */
  readonly phase: 'searching' | 'shrinking' | 'polishing' | 'done';
  readonly events: number;
  /** `departed`: runs in which a node decided otherwise than the paper's. */
  readonly arms: readonly { readonly arm: HuntArm; readonly runs: number; readonly events: number; readonly departed: number }[];
  /** The best so far, already made small; null: nothing is broken. */
  readonly find: HuntFind | null;
}

/** What is kept of a find, to try other code on it. Plain JSON. */
export interface KeptFind {
  /** An invariant's name, or one of those of `propertyOf`. */
  readonly property: string;
  /** Its steps, without the code. */
  readonly scenario: ScenarioDocument;
  /** What has to come about after the steps; null: the steps show it. */
  readonly wait: FindWait | null;
}

/** A leader among `core`, which is left alone; or, once everything is repaired, equal logs or catching up under load. */
export type FindWait = { readonly for: 'leader'; readonly core: readonly NodeId[] } | { readonly for: 'agreement' } | CatchUpWait;

/** Every member has to catch up on this network while writes continue, and `newVoter` has to become a voter. */
export interface CatchUpWait {
  readonly for: 'catchUp';
  readonly newVoter: NodeId | null;
  /** As shares of the least election timeout. */
  readonly latency: readonly [least: number, most: number];
  readonly loss: number;
  readonly duplicate: number;
}

/** A short run that shows something wrong. */
export interface HuntFind {
  readonly property: string;
  readonly harm: Harm;
  /** It has the target's code and bugs, and plays by itself. */
  readonly run: Run;
  /** The event that shows the harm, and the time. A wait may end long after its last event. */
  readonly event: EventId;
  readonly time: VirtualMs;
  /** The same run as a scenario file, code and waiting included. */
  readonly scenario: ScenarioDocument;
  readonly kept: KeptFind;
  /** At most three, oldest first. */
  readonly moments: readonly FindMoment[];
  /** Of code; null: there is none, or no line can be named. */
  readonly blame: FindBlame | null;
  /** Of code: a bug of the zoo that goes wrong in the same way in these steps. */
  readonly alike: string | null;
  /** The random run that it was made from: its number in the hunt, and its events. */
  readonly origin: { readonly run: number; readonly events: number };
}

export interface FindMoment {
  readonly event: TraceEvent;
  /** `mistake`: a node does what the paper's wouldn't. `before`, `effect`: what made that matter, earlier or later. */
  readonly part: 'before' | 'mistake' | 'effect' | 'harm';
  readonly departure: Departure | null;
  /** The line of code that decided here, from 1. */
  readonly line: number | null;
}

/** `claims`: what a vote request says of its log. `timer`: whether the election timer was started again. `writes`, `replies`, `sends`: to the disk, to clients, to nodes. */
export type StepAspect =
  | 'term'
  | 'claims'
  | 'grants'
  | 'vote'
  | 'accepts'
  | 'role'
  | 'lastIndex'
  | 'lastTerm'
  | 'acknowledges'
  | 'matchIndex'
  | 'commitIndex'
  | 'lastApplied'
  | 'writes'
  | 'replies'
  | 'sends'
  | 'timer';

/** The first thing in which a step came out otherwise than by the paper. */
export interface Departure {
  readonly aspect: StepAspect;
  readonly is: string | number | boolean | null;
  readonly paper: string | number | boolean | null;
}

export interface FindBlame {
  readonly line: number;
  /**
   * `change`: with this line as a right text has it, the find is mended. `gap`: the same with what a right text has after
   * it. `trace`: it decided in the mistaken step, though the mistake may be in what it was given.
   */
  readonly by: 'change' | 'gap' | 'trace';
  /** Where it took effect, if that is another line. */
  readonly effectLine: number | null;
}

export type Harm =
  | { readonly kind: 'violated'; readonly violation: Violation }
  /** A node threw: for code, a slip of the pen. */
  | { readonly kind: 'stopped'; readonly node: NodeId; readonly error: string; readonly slip?: CodeSlip }
  /** The run was given up. That tells nothing of code, which may only be wasteful. */
  | { readonly kind: 'overlong'; readonly events: number }
  /** Nodes answer each other without end: this many events in a row came far faster than heartbeats, after the repair. */
  | { readonly kind: 'storm'; readonly events: number }
  | { readonly kind: 'restless'; readonly elections: number }
  /** `core`: the majority that was left alone; null: everything was repaired. */
  | { readonly kind: 'noLeader'; readonly core: readonly NodeId[] | null; readonly timeouts: number }
  | { readonly kind: 'noCommit'; readonly core: readonly NodeId[] }
  | { readonly kind: 'unequal'; readonly lag: ClusterLag }
  /** After so many `writes` under one leader, `node` is still far behind, or still isn't the voter that it was to become. */
  | {
      readonly kind: 'neverCatchesUp';
      readonly node: NodeId;
      readonly leader: NodeId;
      readonly applied: LogIndex;
      readonly committed: LogIndex;
      readonly writes: number;
    }
  | { readonly kind: 'unanswered'; readonly request: RequestId }
  /** `times`: how often its command is in the log in the end. */
  | { readonly kind: 'misled'; readonly request: RequestId; readonly told: 'ok' | 'refused'; readonly times: number }
  | { readonly kind: 'wrongResult'; readonly request: RequestId; readonly told: string; readonly right: string };

/** What keeps a repaired cluster from being equal, long after the repair. */
export type ClusterLag =
  | { readonly kind: 'leaderless' }
  | { readonly kind: 'joint' | 'down' | 'unsaved'; readonly node: NodeId }
  | { readonly kind: 'uncommitted' | 'unapplied'; readonly node: NodeId; readonly index: LogIndex; readonly last: LogIndex }
  | { readonly kind: 'astray'; readonly node: NodeId; readonly leader: NodeId }
  | { readonly kind: 'differs'; readonly node: NodeId; readonly leader: NodeId; readonly part: NodePart };

export type NodePart = 'log' | 'members' | 'sessions' | 'data';

/** The name of what should have held: it tells harms of one kind. */
export function propertyOf(harm: Harm): string {
  switch (harm.kind) {
    case 'violated':
      return harm.violation.property;
    case 'stopped':
      return 'No node stops by itself';
    case 'overlong':
      return 'A run ends';
    case 'storm':
      return 'Nodes come to rest';
    case 'restless':
      return 'A leader stays';
    case 'noLeader':
      return harm.core === null ? 'A leader emerges' : 'Liveness';
    case 'noCommit':
      return 'Liveness';
    case 'unequal':
      return 'All become equal';
    case 'neverCatchesUp':
      return 'Followers catch up under load';
    case 'unanswered':
    case 'misled':
    case 'wrongResult':
      return 'Clients are told the truth';
  }
}
