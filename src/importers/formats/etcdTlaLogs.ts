// Reconstructs the terms of log entries from etcd's TLA+ trace, whose lines give only the last index of a log. The terms follow
// from three facts:
//
// - A leader appends only entries of its own term.
// - A request names the term of one entry.
// - A follower that accepts entries gets the same terms that its leader has.
//
// If a log changes in any other way, the terms of its uncommitted entries become unknown.

import type { LogIndex, NodeId, Role, Term } from '../../raft/types.ts';
import type { ReportedRaftLogTerms } from '../importedTrace.ts';
import { asNonEmptyString, asWholeNumber, type UnvalidatedJsonObject } from '../jsonFields.ts';
import {
  firstChangedIndex,
  knownTermIndexRanges,
  type RunLengthEncodedLog,
  termOfEntry,
  truncateLogAfter,
  replaceTermsInRange,
} from '../termRuns.ts';

interface TlaLine {
  readonly name: string;
  readonly node: NodeId;
  readonly role: Role | undefined;
  readonly term: Term | undefined;
  readonly commit: LogIndex | undefined;
  readonly last: LogIndex;
  readonly message: UnvalidatedJsonObject | undefined;
}

interface TlaNode {
  readonly log: RunLengthEncodedLog;
  readonly term: Term | undefined;
  readonly commit: LogIndex;
  /** The last MsgApp that the node received, until it has replied. */
  readonly offer: UnvalidatedJsonObject | undefined;
}

const EMPTY: RunLengthEncodedLog = { runs: [], last: 0 };

/** Tracks the entry terms in each node's Raft log while etcd's TLA+ trace is read. */
export class TlaLogTracker {
  readonly #nodes = new Map<NodeId, TlaNode>();
  /** By leader and term: the leader's latest log in that term. */
  readonly #leaders = new Map<string, RunLengthEncodedLog>();
  /**
   * The number of entry terms that may still be listed individually for the page, since one line can claim any number of entries.
   * The checks use the runs, and aren't affected.
   */
  #listBudget = 1_000_000;

  /** Applies one line of the trace, and returns the resulting log of the line's node. */
  update(line: TlaLine): ReportedRaftLogTerms {
    const { name, node, role, term, commit = 0, last, message } = line;
    const before = this.#nodes.get(node);
    const isSent = name.startsWith('Send');
    const type = message?.['type'];
    const isReply = isSent && type === 'MsgAppResp';
    let log = before === undefined ? replaceTermsInRange(EMPTY, 1, last, null) : this.#nextLog(before, line, isReply);
    if (isSent && (type === 'MsgApp' || type === 'MsgVote')) log = withNamedEntry(log, message);
    if (role === 'leader') this.#leaders.set(`${node} ${term}`, log);
    const offer = name.startsWith('Receive') ? (type === 'MsgApp' ? message : undefined) : isReply ? undefined : before?.offer;
    this.#nodes.set(node, { log, term, commit, offer });
    const from = firstChangedIndex(before?.log ?? EMPTY, log);
    const count = last + 1 - from > this.#listBudget ? 0 : last + 1 - from;
    this.#listBudget -= count;
    return { last, from, terms: Array.from({ length: count }, (_, i) => termOfEntry(log, from + i)), runs: log.runs };
  }

  #nextLog(
    { log, term: termBefore, commit, offer }: TlaNode,
    { name, role, term, last, message }: TlaLine,
    isReply: boolean,
  ): RunLengthEncodedLog {
    if (role === 'leader' && term === termBefore) return replaceTermsInRange(truncateLogAfter(log, last), log.last + 1, last, term ?? null);
    const after = asWholeNumber(offer?.['index']) ?? 0;
    const end = after + (asWholeNumber(offer?.['entries']) ?? 0);
    // A MsgApp below the commit index is answered with the commit index, and changes nothing.
    const isAccepted = isReply && offer !== undefined && message?.['reject'] !== true && message?.['index'] === end && after >= commit;
    if (isAccepted && end <= last && last <= Math.max(end, log.last))
      return this.#withAppend(truncateLogAfter(log, last), offer, after, end);
    // A snapshot or a restart can replace entries without changing the last index.
    const isSame = last === log.last && name !== 'InitState' && !(isReply && offer === undefined && message?.['reject'] !== true);
    if (isSame) return log;
    const kept = truncateLogAfter(log, Math.min(commit, last));
    return replaceTermsInRange(kept, kept.last + 1, last, null);
  }

  #withAppend(before: RunLengthEncodedLog, offer: UnvalidatedJsonObject, after: LogIndex, end: LogIndex): RunLengthEncodedLog {
    const term = asWholeNumber(offer['term']) ?? null;
    const log = withNamedEntry(before, offer);
    // All entries after one from the leader's own term have that term too.
    if (offer['logTerm'] === term) return replaceTermsInRange(log, after + 1, end, term);
    const theirs = this.#leaders.get(`${asNonEmptyString(offer['from'])} ${term}`) ?? EMPTY;
    return knownTermIndexRanges(theirs, after + 1, end).reduce(
      (known, span) => replaceTermsInRange(known, span.from, span.to, span.term),
      replaceTermsInRange(log, after + 1, end, null),
    );
  }
}

/** Returns `log` with the term that a request states for the entry at its `index`. */
function withNamedEntry(log: RunLengthEncodedLog, request: UnvalidatedJsonObject | undefined): RunLengthEncodedLog {
  const [index = 0, term = 0] = [asWholeNumber(request?.['index']), asWholeNumber(request?.['logTerm'])];
  return index === 0 || term === 0 || index > log.last || termOfEntry(log, index) === term
    ? log
    : replaceTermsInRange(log, index, index, term);
}
