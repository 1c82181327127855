// Defines what the engine records about the user's latest actions. The narration needs this history, such as which nodes once had
// an entry, and the state of the nodes at one moment doesn't contain it.

import type { ActiveConfig, Configuration, DictCommand, LogIndex, NodeId, RequestId, Term } from '../../raft/types.ts';
import type { RunCommand } from '../../trace/command.ts';
import type { RequestRecord } from '../../trace/event.ts';
import type { LabProgress } from './labProgress.ts';
import type { EventId, VirtualMs } from '../../trace/ids.ts';

/** Identifies a log entry: no two entries have the same index and term (paper §5.3). */
export interface EntryPosition {
  readonly index: LogIndex;
  readonly term: Term;
}

/** The user's latest writes and latest command, up to the cursor. Requests of automatic clients don't count. */
export interface UserActions {
  /** The last three writes, oldest first. */
  readonly writes: readonly TrackedWrite[];
  readonly latest: TrackedCommand | null;
  /** Present in the raftos lab, from its first milestone on. */
  readonly lab?: LabProgress;
}

/** One of the user's writes, and what has happened to its log entry. */
export interface TrackedWrite {
  /** The position of the write among the run's commands, counted from 1. */
  readonly number: number;
  readonly request: RequestId;
  readonly to: NodeId;
  readonly command: DictCommand;
  readonly reply: RequestRecord['status'];
  /** The reply's result and its reason for a failure. Both are absent until the reply. */
  readonly result?: RequestRecord['result'];
  readonly reason?: RequestRecord['reason'];
  /** True once a node has skipped its entry at this index as a retry. Meaningful only if the write is committed. */
  readonly isRetry?: boolean;
  /** Null until a leader has appended the write. */
  readonly entry: EntryPosition | null;
  /**
   * `superseded`: another entry was committed at its index, but a copy of this one still exists. `gone`: no log, disk or message
   * has it. Only `committed` and `gone` are final.
   */
  readonly fate: 'open' | 'superseded' | 'committed' | 'gone';
  /** The number of commands that had been given when the fate became final. Null until then. */
  readonly settledAfter: number | null;
  /** The nodes that have the entry: in memory, or on disk if they are down. Not updated once the fate is final. */
  readonly holders: readonly NodeId[];
  /** The nodes that have had the entry at any time before its fate became final. */
  readonly had: readonly NodeId[];
  /** The events in which a node deleted the entry to match the log of `leader`, which leads `term`. Oldest first. */
  readonly deletions: readonly {
    readonly event: EventId;
    readonly time: VirtualMs;
    readonly node: NodeId;
    readonly leader: NodeId;
    readonly term: Term;
  }[];
}

/** A command of the user, with the state of the cluster when it was given. */
export interface TrackedCommand {
  /** The position of the command among the run's commands, counted from 1. */
  readonly number: number;
  readonly command: RunCommand;
  readonly event: EventId;
  /** The node that had won the latest election, if it was still leading just before the command. */
  readonly leader: NodeId | null;
  /** The first node to be elected after the command. */
  readonly successor: NodeId | null;
  /** The last committed entry when the command was given. */
  readonly committed: EntryPosition | null;
  /** The nodes that lacked `committed` at that time. */
  readonly behind: readonly NodeId[];
  readonly hadCuts: boolean;
  /** The last change of members to be committed after the command. It may have been requested earlier. */
  readonly memberChange?: TrackedMemberChange;
  /** The change of members that was found, after the command, to be impossible to commit. */
  readonly lostChange?: ChangeEntry;
  /** For each node, the last snapshot that it has installed after the command. */
  readonly snapshots?: Readonly<Record<NodeId, InstalledSnapshot>>;
}

/** A snapshot through `index` that `node` got from a leader. `sent` is the event in which that leader sent the last chunk. */
export interface InstalledSnapshot {
  readonly node: NodeId;
  readonly from: NodeId;
  readonly index: LogIndex;
  readonly sent: EventId | null;
}

/** The first entry that the leader `node` appended for a change of members. */
export interface ChangeEntry extends EntryPosition {
  readonly node: NodeId;
}

/** A change of members whose final configuration was committed in `event`. */
export interface TrackedMemberChange extends ActiveConfig {
  readonly before: Configuration;
  readonly event: EventId;
  /** The leader that committed the configuration, if it has no vote there and so stepped down. */
  readonly steppedDown: NodeId | null;
}
