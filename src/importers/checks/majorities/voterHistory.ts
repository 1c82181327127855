// Answers whether one node supported a leader's win or commit, from its `@raft` lines. Lines may be sampled or lost, so a missing
// line proves nothing: a node counts against a decision only with a line that contradicts its support.

import { partitionPoint } from '../../../base/partitionPoint.ts';
import type { LogIndex, NodeId, Term } from '../../../raft/types.ts';
import type { ImportedEvent } from '../../importedTrace.ts';
import { type RunLengthEncodedLog, termOfEntry } from '../../termRuns.ts';
import { type LogTimeMs, MAX_CLOCK_SKEW_MS } from '../../timestamps.ts';
import type { MissingSupport } from '../checkVerdict.ts';

/** An event's index and time. An unknown time is NaN, which is neither before nor after any other. */
export interface TimedEventIndex {
  readonly at: number;
  readonly time: LogTimeMs;
}

/** A step for which a leader needs a majority: its win of `term`, or its commit of the entry of that term at `index`. */
export interface LeaderDecision extends TimedEventIndex {
  readonly leader: NodeId;
  readonly term: Term;
  readonly index: LogIndex | null;
}

type Contradiction = Omit<MissingSupport, 'node'>;

interface LoggedTerm extends TimedEventIndex {
  readonly term: Term;
}

interface LoggedVote extends TimedEventIndex {
  readonly candidate: NodeId | null;
  /** True if the node has an entry of this term, so that the election is over. */
  readonly isAfterWin: boolean;
}

export class VoterHistory {
  /** The lines that state a term, and those that state a log. Each has the highest term so far, so both lists are sorted by term. */
  readonly #terms: LoggedTerm[] = [];
  readonly #logs: (LoggedTerm & RunLengthEncodedLog)[] = [];
  /** By term and candidate: the first line with that vote. */
  readonly #grants = new Map<string, TimedEventIndex>();
  readonly #lastVotes = new Map<Term, LoggedVote>();
  /** By the term of the log's last entry: the lines at which the log grew. */
  readonly #appends = new Map<Term, (TimedEventIndex & { readonly last: LogIndex })[]>();
  readonly #sharesClock = new Map<VoterHistory, boolean>();
  /** The node's term, if its previous line has a vote but no term. */
  #termOfBareVote: Term | null = null;
  #latestTime = -Infinity;
  #isClockSetBack = false;

  get highestTerm(): Term | undefined {
    return this.#terms.at(-1)?.term;
  }

  /** The log that the node last printed. */
  get log(): RunLengthEncodedLog | undefined {
    return this.#logs.at(-1);
  }

  /** The terms that began while the node was logging, and of which it has entries. Each had a leader. */
  get termsWithEntries(): Term[] {
    return [...this.#appends.keys()].filter((term) => term > (this.#terms[0]?.term ?? Infinity));
  }

  /** @param term the node's term after this event, if known */
  add({ reported }: ImportedEvent, { at, time }: TimedEventIndex, term: Term | null): void {
    this.#isClockSetBack ||= time < this.#latestTime - MAX_CLOCK_SKEW_MS / 2;
    if (time > this.#latestTime) this.#latestTime = time;
    const highestTerm = Math.max(term ?? 0, this.highestTerm ?? 0);
    if (typeof reported.term === 'number') this.#terms.push({ at, time, term: highestTerm });
    if (reported.log?.runs !== undefined) this.#addLog({ at, time, term: highestTerm, runs: reported.log.runs, last: reported.log.last });
    const { vote: candidate } = reported;
    // A vote without a term may have been meant for the term in the next line.
    if (this.#termOfBareVote !== null && term !== this.#termOfBareVote && candidate === undefined)
      this.#lastVotes.delete(this.#termOfBareVote);
    this.#termOfBareVote = candidate !== undefined && reported.term === undefined ? term : null;
    if (candidate === undefined || term === null) return;
    if (candidate !== null) this.addGrant(term, candidate, { at, time });
    const known = this.#lastVotes.get(term);
    if (known?.candidate === candidate && (candidate !== null || known.isAfterWin)) return;
    this.#lastVotes.set(term, { at, time, candidate, isAfterWin: this.#appends.has(term) });
  }

  addGrant(term: Term, candidate: NodeId, line: TimedEventIndex): void {
    if (!this.#grants.has(`${term} ${candidate}`)) this.#grants.set(`${term} ${candidate}`, line);
  }

  /** Returns the first line with the node's vote for the leader, or with the committed entry. It may be later than the decision. */
  supportFor({ leader, term, index }: LeaderDecision): TimedEventIndex | undefined {
    if (index === null) return this.#grants.get(`${term} ${leader}`);
    const appends = this.#appends.get(term) ?? [];
    return appends[partitionPoint(appends, ({ last }) => last < index)];
  }

  /** Returns a line that proves that the node hadn't supported the decision of `leader`. */
  contradictionOf(decision: LeaderDecision, leader: VoterHistory): Contradiction | undefined {
    const after = this.sharesClockWith(leader) ? decision.time + MAX_CLOCK_SKEW_MS : NaN;
    const { index } = decision;
    return index === null ? this.#contradictVote(decision, after) : this.#contradictEntry(decision, index, after);
  }

  /** Returns whether the last state that the node printed is from before it could have supported the decision. */
  endsBefore(decision: LeaderDecision): boolean {
    const { term, index } = decision;
    if (this.supportFor(decision) !== undefined) return false;
    return index === null ? (this.highestTerm ?? term) < term : this.log !== undefined && lacksEntry(this.log, index, term);
  }

  /** Returns whether both nodes cast their common votes at about the same time, and neither clock was set back. */
  sharesClockWith(other: VoterHistory): boolean {
    const known = this.#sharesClock.get(other);
    if (known !== undefined) return known;
    const gaps = [...this.#grants].flatMap(([key, { time }]) => {
      const theirs = other.#grants.get(key);
      return theirs === undefined ? [] : Math.abs(theirs.time - time);
    });
    // One slow request can hide an offset or look like one, so the median decides. The last vote shows a clock that has jumped.
    const areClose = gaps.map((gap) => gap < MAX_CLOCK_SKEW_MS / 2);
    const isClose = 2 * areClose.filter(Boolean).length > gaps.length && areClose.at(-1) === true;
    const isShared = isClose && !this.#isClockSetBack && !other.#isClockSetBack;
    this.#sharesClock.set(other, isShared);
    return isShared;
  }

  #addLog(log: LoggedTerm & RunLengthEncodedLog): void {
    this.#logs.push(log);
    const entryTerm = termOfEntry(log, log.last);
    if (entryTerm === null) return;
    const appends = this.#appends.get(entryTerm) ?? [];
    this.#appends.set(entryTerm, appends);
    if (log.last > (appends.at(-1)?.last ?? 0)) appends.push(log);
  }

  /** @param after the time from which a line is certainly later than the decision */
  #contradictVote(decision: LeaderDecision, after: LogTimeMs): Contradiction | undefined {
    const support = this.supportFor(decision);
    const vote = support === undefined ? this.#lastVotes.get(decision.term) : undefined;
    if (typeof vote?.candidate === 'string') return { reason: 'votedForOther', candidate: vote.candidate, at: vote.at };
    if (vote !== undefined && (vote.isAfterWin || vote.time > after))
      return { reason: vote.isAfterWin ? 'followedWithoutVote' : 'hadNotVoted', at: vote.at };
    const later = firstAfter(this.#terms, after);
    const isBehind = later !== undefined && later.term < decision.term && later.at < (support?.at ?? Infinity);
    return isBehind ? { reason: 'inEarlierTerm', at: later.at } : undefined;
  }

  /** A node never drops a committed entry, and takes no entries from the leader of an earlier term. */
  #contradictEntry(decision: LeaderDecision, index: LogIndex, after: LogTimeMs): Contradiction | undefined {
    const storedAt = this.supportFor(decision)?.at ?? Infinity;
    const inLaterTerm = this.#logs[partitionPoint(this.#logs, ({ term }) => term <= decision.term)];
    const log = [inLaterTerm, firstAfter(this.#logs, after)].find(
      (each) => each !== undefined && each.at < storedAt && lacksEntry(each, index, decision.term),
    );
    return log && { reason: log === inLaterTerm ? 'leftTermWithoutEntry' : 'lacksEntry', at: log.at };
  }
}

function firstAfter<Line extends TimedEventIndex>(lines: readonly Line[], after: LogTimeMs): Line | undefined {
  return lines[partitionPoint(lines, ({ time }) => !(time > after))];
}

/** An entry whose term is unknown, as in a snapshot, may be the right one. */
const lacksEntry = (log: RunLengthEncodedLog, index: LogIndex, term: Term): boolean =>
  log.last < index || (termOfEntry(log, index) ?? term) !== term;
