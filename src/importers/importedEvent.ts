/** Defines one event of imported logs, and the state that its line reports. */
import type { LogIndex, NodeId, Role, Term } from '../raft/types.ts';
import type { LineRef } from './references.ts';
import type { SameTermEntryRun } from './termRuns.ts';
import type { LogTimeMs } from './timestamps.ts';

/** The kinds of event that a log line reports. The kind selects the symbol that the page draws for the line. */
export const EVENT_KINDS = [
  /** The process starts. Its data on disk is assumed to be intact unless the line says otherwise. */
  'start',
  'stop',
  'role',
  /** The election timer fired. */
  'timeout',
  'send',
  'receive',
  /** The node granted a vote or pre-vote. A refused one is a `refusal`. */
  'vote',
  'refusal',
  'tally',
  'log',
  'commit',
  'snapshot',
  'members',
  /** A leadership transfer. */
  'transfer',
  /** The node reports which node it believes to be the leader. */
  'leader',
  /** Any other line that belongs to a node. */
  'note',
] as const;

export type ImportedEventKind = (typeof EVENT_KINDS)[number];

/** The parts of a node's state that one log line reports. An absent field is unchanged. */
export interface LoggedNodeState {
  readonly role?: Role;
  /** Null if the term may have changed but the new value isn't logged. */
  readonly term?: Term | null;
  /** The candidate that the node voted for in `term`. Null if it hasn't voted yet. */
  readonly vote?: NodeId | null;
  /** The end of that candidate's Raft log, according to its request. */
  readonly candidateLog?: ReportedRaftLogTerms;
  readonly commit?: LogIndex;
  readonly log?: ReportedRaftLogTerms;
  readonly leader?: NodeId | null;
  readonly voters?: readonly NodeId[];
  readonly tally?: { readonly granted: number; readonly refused: number };
  /** The nodes that this node's messages can't reach. */
  readonly cut?: readonly NodeId[];
  /** The entry that the node applied to its state machine. It is displayed, but not checked. */
  readonly applied?: LogIndex;
}

/** A line of the source code of the program that wrote a log. */
export interface SourcePosition {
  readonly file: string;
  readonly line: number;
  /** Null if the log doesn't name the function. */
  readonly function: string | null;
}

/** Where in its source a program did what a log line reports, by the name of the line's field. Each position is followed by its callers. */
export type SourcePositions = Readonly<Record<string, readonly SourcePosition[]>>;

/**
 * The part of a node's Raft log that one line reports. The log ends at index `last`, and `terms` lists the terms of the entries
 * from index `from` on. A null in `terms` is an entry whose term is unknown.
 */
export interface ReportedRaftLogTerms {
  readonly last: LogIndex;
  readonly from: LogIndex;
  readonly terms: readonly (Term | null)[];
  /** Everything that is known about the log at this line, if that is more than `terms` holds. */
  readonly runs?: readonly SameTermEntryRun[];
}

/** One event at one node, parsed from a log line. */
export interface ImportedEvent extends LineRef {
  /** Null if neither this line nor any earlier one has a timestamp. */
  readonly time: LogTimeMs | null;
  readonly lane: number;
  readonly kind: ImportedEventKind;
  /** The node's state as this line reports it. */
  readonly reported: LoggedNodeState;
  /** The messages that the node sent, as indexes into `ImportedTrace.messages`. `receives` is such an index too. */
  readonly sends: readonly number[];
  readonly receives: number | null;
  readonly source?: SourcePositions | undefined;
}
