/**
 * The invariant checker's record of the whole run, which no node has ("ghost state" in formal verification): the leader of each
 * term, each node's votes, every entry that was ever in a log, and the committed entries.
 */
import type { LogIndex, NodeId, Term } from '../raft/types.ts';
import { CowArray, CowMap, CowSeries } from './cow.ts';
import { type SeenConfig, type SeenEntry, type SeenLog, termAt } from './logView.ts';
import { type Effect, Replica } from './replica.ts';

/** Identifies an earlier state of a log by its last index and term. By the Log Matching property, these determine all its entries. */
export interface PastLog {
  readonly lastIndex: LogIndex;
  readonly lastTerm: Term;
  /** A full copy of the log, needed only once Log Matching has been violated. Null otherwise. */
  readonly log: SeenLog | null;
}

/** The leader of a term, and its log at the moment it was elected (including the first entry that it appended itself). */
export interface LedTerm extends PastLog {
  readonly node: NodeId;
}

/**
 * A log entry that has appeared on some node, with the term of the entry before it. Following `prevTerm` backwards reconstructs
 * the whole log up to this entry, so the checker needs to store only the last (index, term) of each log.
 */
export interface KnownEntry {
  readonly entry: SeenEntry;
  readonly prevTerm: Term;
  /** The node in whose log the entry was first seen. */
  readonly node: NodeId;
  /** The next recorded entry with the same index and a different term (a linked list). */
  readonly sibling: KnownEntry | null;
}

/** The entry committed at one index, with the lowest term in which any node considered it committed, and that node. */
export interface CommittedEntry {
  readonly entry: SeenEntry;
  readonly commitTerm: Term;
  readonly node: NodeId;
}

/** The hash and configuration of the first snapshot seen at some index. Later snapshots at that index must have the same hash. */
export interface KnownSnapshot {
  readonly hash: string;
  readonly node: NodeId;
  readonly config: SeenConfig;
  readonly configIndex: LogIndex;
}

/** The history of one run that the invariant checks compare nodes against: leaders, votes, log entries, commits and snapshots. */
export class Ghost {
  /** The leader of each term. */
  leaders = new CowSeries<LedTerm>();
  highestLedTerm: Term = 0;
  /** For each node, in cluster order: its vote in each term, once that vote is durable or has been sent. */
  votes: CowSeries<NodeId>[];
  /** The committed entries, by log index. */
  committed = new CowArray<CommittedEntry>();
  /** The effect of each committed entry on the dictionary, by log index. */
  effects = new CowArray<Effect>();
  /** The first snapshot seen at each `lastIncludedIndex`. */
  snapshots = new CowSeries<KnownSnapshot>();
  /** The configuration entries already checked, keyed by `index.term`, with the node on which each was first seen. */
  configurations = new CowMap<string, NodeId>();
  /** The state machine that results from applying all committed entries. */
  replica: Replica;
  /** True once Log Matching has been violated. From then on, a log's last index and term don't determine its contents. */
  isMatchingBroken = false;
  /** True once two different entries were committed at one index. From there on, `committed` lacks what some nodes committed. */
  isCommitTorn = false;
  /** The wrong dictionary values already reported, as JSON, by node and key. Prevents reporting the same value twice. */
  toldWrong = new CowMap<string, string>();
  /** The configuration that applies before the first configuration entry. */
  readonly bootConfig: SeenConfig;
  readonly maxSessions: number | null;
  #known = new CowArray<KnownEntry>();

  constructor(nodes: number, bootConfig: SeenConfig, maxSessions: number | null) {
    this.votes = Array.from({ length: nodes }, () => new CowSeries<NodeId>());
    this.bootConfig = bootConfig;
    this.maxSessions = maxSessions;
    this.replica = new Replica(bootConfig, maxSessions);
  }

  /** Starts tracking the votes of a node that has joined. */
  grow(): void {
    this.votes = [...this.votes, new CowSeries<NodeId>()];
  }

  /** Applies the newly committed entries to `referenceState` and records their effects. */
  advanceReplica(): void {
    const { committed, effects, replica } = this;
    for (;;) {
      const next = committed.get(replica.index + 1);
      if (next === undefined) return;
      const effect = replica.apply({ index: replica.index + 1, command: next.entry.command });
      effects.set(replica.index, effect);
    }
  }

  /** Returns the entry with this index and term, or null if no log has ever held one. */
  known(index: LogIndex, term: Term): KnownEntry | null {
    let known = this.#known.get(index) ?? null;
    while (known !== null && known.entry.term !== term) known = known.sibling;
    return known;
  }

  /** Records an entry seen for the first time, that is, one for which `findEntry` returns null. */
  remember(entry: SeenEntry, index: LogIndex, prevTerm: Term, node: NodeId): void {
    const sibling = this.#known.get(index) ?? null;
    this.#known.set(index, { entry, prevTerm, node, sibling });
  }

  /** Returns a copy of `log` once Log Matching has been violated, and null before that, when its last entry identifies it. */
  kept(log: SeenLog): SeenLog | null {
    return this.isMatchingBroken ? { ...log, entries: log.entries.slice() } : null;
  }

  /**
   * Returns the term at `index` in an earlier state of a log. Null if the index is beyond its end or the entry is unknown.
   * O(lastIndex − index).
   */
  termInLog({ lastIndex, lastTerm, log }: PastLog, index: LogIndex): Term | null {
    if (log !== null) return termAt(log, index);
    let term = lastTerm;
    for (let at = lastIndex; at > index; at -= 1) {
      const known = this.known(at, term);
      if (known === null) return null;
      term = known.prevTerm;
    }
    return index > lastIndex ? null : term;
  }

  /**
   * Returns the entries `from` to `last` of any log that has an entry of `term` at `last`. Empty if any of them is unknown.
   * O(last − from).
   */
  entriesOf(last: LogIndex, term: Term, from: LogIndex): SeenEntry[] {
    const entries: SeenEntry[] = [];
    let at = term;
    for (let index = last; index >= from; index -= 1) {
      const known = this.known(index, at);
      if (known === null) return [];
      entries.push(known.entry);
      at = known.prevTerm;
    }
    return entries.reverse();
  }

  /** Returns an independent copy. The history is shared until either side writes to it. */
  clone(): Ghost {
    const copy = new Ghost(0, this.bootConfig, this.maxSessions);
    copy.replica = this.replica.clone();
    copy.isMatchingBroken = this.isMatchingBroken;
    copy.isCommitTorn = this.isCommitTorn;
    copy.toldWrong = this.toldWrong.clone();
    copy.leaders = this.leaders.clone();
    copy.highestLedTerm = this.highestLedTerm;
    copy.votes = this.votes.map((votes) => votes.clone());
    copy.committed = this.committed.clone();
    copy.effects = this.effects.clone();
    copy.snapshots = this.snapshots.clone();
    copy.configurations = this.configurations.clone();
    copy.#known = this.#known.clone();
    return copy;
  }
}
