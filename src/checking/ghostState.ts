/**
 * The invariant checker's record of the whole run, which no node has ("ghost state" in formal verification): the leader of each
 * term, each node's votes, every entry that was ever in a log, and the committed entries.
 */
import type { LogIndex, NodeId, Term } from '../raft/types.ts';
import { CopyOnWriteArray, CopyOnWriteMap, CopyOnWriteIntMap } from './copyOnWrite.ts';
import { type ObservedConfig, type ObservedEntry, type ObservedLog, termAt } from './logView.ts';
import { type AppliedEntryEffect, ReferenceStateMachine } from './referenceStateMachine.ts';

/** Identifies an earlier state of a log by its last index and term. By the Log Matching property, these determine all its entries. */
export interface EarlierLogVersion {
  readonly lastIndex: LogIndex;
  readonly lastTerm: Term;
  /** A full copy of the log, needed only once Log Matching has been violated. Null otherwise. */
  readonly log: ObservedLog | null;
}

/** The leader of a term, and its log at the moment it was elected (including the first entry that it appended itself). */
export interface ElectedLeader extends EarlierLogVersion {
  readonly node: NodeId;
}

/**
 * A log entry that has appeared on some node, with the term of the entry before it. Following `prevTerm` backwards reconstructs
 * the whole log up to this entry, so the checker needs to store only the last (index, term) of each log.
 */
export interface EverSeenLogEntry {
  readonly entry: ObservedEntry;
  readonly prevTerm: Term;
  /** The node in whose log the entry was first seen. */
  readonly node: NodeId;
  /** The next recorded entry with the same index and a different term (a linked list). */
  readonly sibling: EverSeenLogEntry | null;
}

/** The entry committed at one index, with the lowest term in which any node considered it committed, and that node. */
export interface CommittedEntry {
  readonly entry: ObservedEntry;
  readonly commitTerm: Term;
  readonly node: NodeId;
}

/** The hash and configuration of the first snapshot seen at some index. Later snapshots at that index must have the same hash. */
export interface FirstSeenSnapshot {
  readonly hash: string;
  readonly node: NodeId;
  readonly config: ObservedConfig;
  readonly configIndex: LogIndex;
}

/** The history of one run that the invariant checks compare nodes against: leaders, votes, log entries, commits and snapshots. */
export class GhostState {
  /** The leader of each term. */
  leaders = new CopyOnWriteIntMap<ElectedLeader>();
  highestLedTerm: Term = 0;
  /** For each node, in cluster order: its vote in each term, once that vote is durable or has been sent. */
  votes: CopyOnWriteIntMap<NodeId>[];
  /** The committed entries, by log index. */
  committed = new CopyOnWriteArray<CommittedEntry>();
  /** The effect of each committed entry on the dictionary, by log index. */
  effects = new CopyOnWriteArray<AppliedEntryEffect>();
  /** The first snapshot seen at each `lastIncludedIndex`. */
  snapshots = new CopyOnWriteIntMap<FirstSeenSnapshot>();
  /** The configuration entries already checked, keyed by `index.term`, with the node on which each was first seen. */
  configurations = new CopyOnWriteMap<string, NodeId>();
  /** The state machine that results from applying all committed entries. */
  referenceState: ReferenceStateMachine;
  /** True once Log Matching has been violated. From then on, a log's last index and term don't determine its contents. */
  isLogMatchingBroken = false;
  /** True once two different entries were committed at one index. From there on, `committed` lacks what some nodes committed. */
  hasCommitConflict = false;
  /** The wrong dictionary values already reported, as JSON, by node and key. Prevents reporting the same value twice. */
  reportedWrongValues = new CopyOnWriteMap<string, string>();
  /** The configuration that applies before the first configuration entry. */
  readonly bootConfig: ObservedConfig;
  readonly maxSessions: number | null;
  #entries = new CopyOnWriteArray<EverSeenLogEntry>();

  constructor(nodes: number, bootConfig: ObservedConfig, maxSessions: number | null) {
    this.votes = Array.from({ length: nodes }, () => new CopyOnWriteIntMap<NodeId>());
    this.bootConfig = bootConfig;
    this.maxSessions = maxSessions;
    this.referenceState = new ReferenceStateMachine(bootConfig, maxSessions);
  }

  /** Starts tracking the votes of a node that has joined. */
  addNode(): void {
    this.votes = [...this.votes, new CopyOnWriteIntMap<NodeId>()];
  }

  /** Applies the newly committed entries to `referenceState` and records their effects. */
  applyCommitted(): void {
    const { committed, effects, referenceState } = this;
    for (;;) {
      const next = committed.get(referenceState.index + 1);
      if (next === undefined) return;
      const effect = referenceState.apply({ index: referenceState.index + 1, command: next.entry.command });
      effects.set(referenceState.index, effect);
    }
  }

  /** Returns the entry with this index and term, or null if no log has ever held one. */
  findEntry(index: LogIndex, term: Term): EverSeenLogEntry | null {
    let known = this.#entries.get(index) ?? null;
    while (known !== null && known.entry.term !== term) known = known.sibling;
    return known;
  }

  /** Records an entry seen for the first time, that is, one for which `findEntry` returns null. */
  recordEntry(entry: ObservedEntry, index: LogIndex, prevTerm: Term, node: NodeId): void {
    const sibling = this.#entries.get(index) ?? null;
    this.#entries.set(index, { entry, prevTerm, node, sibling });
  }

  /** Returns a copy of `log` once Log Matching has been violated, and null before that, when its last entry identifies it. */
  copyLogIfNeeded(log: ObservedLog): ObservedLog | null {
    return this.isLogMatchingBroken ? { ...log, entries: log.entries.slice() } : null;
  }

  /**
   * Returns the term at `index` in an earlier state of a log. Null if the index is beyond its end or the entry is unknown.
   * O(lastIndex − index).
   */
  termInLog({ lastIndex, lastTerm, log }: EarlierLogVersion, index: LogIndex): Term | null {
    if (log !== null) return termAt(log, index);
    let term = lastTerm;
    for (let at = lastIndex; at > index; at -= 1) {
      const known = this.findEntry(at, term);
      if (known === null) return null;
      term = known.prevTerm;
    }
    return index > lastIndex ? null : term;
  }

  /**
   * Returns the entries `from` to `last` of any log that has an entry of `term` at `last`. Empty if any of them is unknown.
   * O(last − from).
   */
  entriesEndingAt(last: LogIndex, term: Term, from: LogIndex): ObservedEntry[] {
    const entries: ObservedEntry[] = [];
    let at = term;
    for (let index = last; index >= from; index -= 1) {
      const known = this.findEntry(index, at);
      if (known === null) return [];
      entries.push(known.entry);
      at = known.prevTerm;
    }
    return entries.reverse();
  }

  /** Returns an independent copy. The history is shared until either side writes to it. */
  clone(): GhostState {
    const copy = new GhostState(0, this.bootConfig, this.maxSessions);
    copy.referenceState = this.referenceState.clone();
    copy.isLogMatchingBroken = this.isLogMatchingBroken;
    copy.hasCommitConflict = this.hasCommitConflict;
    copy.reportedWrongValues = this.reportedWrongValues.clone();
    copy.leaders = this.leaders.clone();
    copy.highestLedTerm = this.highestLedTerm;
    copy.votes = this.votes.map((votes) => votes.clone());
    copy.committed = this.committed.clone();
    copy.effects = this.effects.clone();
    copy.snapshots = this.snapshots.clone();
    copy.configurations = this.configurations.clone();
    copy.#entries = this.#entries.clone();
    return copy;
  }
}
