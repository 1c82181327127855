// Reconstructs the terms of log entries from etcd's TLA+ trace, whose lines give only the last index of a log. The terms follow
// from three facts:
//
// - A leader appends only entries of its own term.
// - A request names the term of one entry.
// - A follower that accepts entries gets the same terms that its leader has.
//
// If a log changes in any other way, the terms of its uncommitted entries become unknown.

import type { LogIndex, NodeId, Role, Term } from '../../raft/types.ts';
import type { LogSaid } from '../foreignTrace.ts';
import { countOf, type JsonFields } from '../jsonFields.ts';
import { firstChange, knownSpans, type RunLog, termOfEntry, upTo, withTerms } from '../termRuns.ts';

interface TlaLine {
  readonly name: string;
  readonly node: NodeId;
  readonly role: Role | undefined;
  readonly term: Term | undefined;
  readonly commit: LogIndex | undefined;
  readonly last: LogIndex;
  readonly message: JsonFields | undefined;
}

interface TlaNode {
  readonly log: RunLog;
  readonly term: Term | undefined;
  readonly commit: LogIndex;
  /** The last MsgApp that the node received, until it has replied. */
  readonly offer: JsonFields | undefined;
}

const EMPTY: RunLog = { runs: [], last: 0 };

/** Tracks the entry terms in each node's Raft log while etcd's TLA+ trace is read. */
export class TlaLogs {
  readonly #nodes = new Map<NodeId, TlaNode>();
  /** By leader and term: the leader's latest log in that term. */
  readonly #leaders = new Map<string, RunLog>();
  /**
   * The number of entry terms that may still be listed individually for the page, since one line can claim any number of entries.
   * The checks use the runs, and aren't affected.
   */
  #left = 1_000_000;

  /** Applies one line of the trace, and returns the resulting log of the line's node. */
  after(line: TlaLine): LogSaid {
    const { name, node, role, term, commit = 0, last, message } = line;
    const before = this.#nodes.get(node);
    const isSent = name.startsWith('Send');
    const type = message?.['type'];
    const isAnswer = isSent && type === 'MsgAppResp';
    let log = before === undefined ? withTerms(EMPTY, 1, last, null) : this.#changed(before, line, isAnswer);
    if (isSent && (type === 'MsgApp' || type === 'MsgVote')) log = withNamedEntry(log, message);
    if (role === 'leader') this.#leaders.set(`${node} ${term}`, log);
    const offer = name.startsWith('Receive') ? (type === 'MsgApp' ? message : undefined) : isAnswer ? undefined : before?.offer;
    this.#nodes.set(node, { log, term, commit, offer });
    const from = firstChange(before?.log ?? EMPTY, log);
    const count = last + 1 - from > this.#left ? 0 : last + 1 - from;
    this.#left -= count;
    return { last, from, terms: Array.from({ length: count }, (_, i) => termOfEntry(log, from + i)), runs: log.runs };
  }

  #changed({ log, term: termBefore, commit, offer }: TlaNode, { name, role, term, last, message }: TlaLine, isAnswer: boolean): RunLog {
    if (role === 'leader' && term === termBefore) return withTerms(upTo(log, last), log.last + 1, last, term ?? null);
    const after = countOf(offer?.['index']) ?? 0;
    const end = after + (countOf(offer?.['entries']) ?? 0);
    // A MsgApp below the commit index is answered with the commit index, and changes nothing.
    const isAccepted = isAnswer && offer !== undefined && message?.['reject'] !== true && message?.['index'] === end && after >= commit;
    if (isAccepted && end <= last && last <= Math.max(end, log.last)) return this.#withOffer(upTo(log, last), offer, after, end);
    // A snapshot or a restart can replace entries without changing the last index.
    const isSame = last === log.last && name !== 'InitState' && !(isAnswer && offer === undefined && message?.['reject'] !== true);
    if (isSame) return log;
    const kept = upTo(log, Math.min(commit, last));
    return withTerms(kept, kept.last + 1, last, null);
  }

  #withOffer(before: RunLog, offer: JsonFields, after: LogIndex, end: LogIndex): RunLog {
    const term = countOf(offer['term']) ?? null;
    const log = withNamedEntry(before, offer);
    // All entries after one from the leader's own term have that term too.
    if (offer['logTerm'] === term) return withTerms(log, after + 1, end, term);
    const theirs = this.#leaders.get(`${String(offer['from'])} ${term}`) ?? EMPTY;
    return knownSpans(theirs, after + 1, end).reduce(
      (known, span) => withTerms(known, span.from, span.to, span.term),
      withTerms(log, after + 1, end, null),
    );
  }
}

/** Returns `log` with the term that a request states for the entry at its `index`. */
function withNamedEntry(log: RunLog, request: JsonFields | undefined): RunLog {
  const [index = 0, term = 0] = [countOf(request?.['index']), countOf(request?.['logTerm'])];
  return index === 0 || term === 0 || index > log.last || termOfEntry(log, index) === term ? log : withTerms(log, index, index, term);
}
