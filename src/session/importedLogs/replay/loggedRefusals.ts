/** Collects the votes that imported logs show as refused. */
import type { ImportedMessage, ImportedTrace } from '../../../importers/importedTrace.ts';
import type { Term } from '../../../raft/types.ts';
import type { ClusterNodes, LoggedNodeIndex } from './clusterNodes.ts';

export interface LoggedRefusal {
  readonly candidate: LoggedNodeIndex;
  readonly voters: readonly LoggedNodeIndex[];
  /** True if the lines show that the candidate's log was behind that of each of these voters. */
  readonly isBehind: boolean;
}

export class LoggedRefusals {
  readonly #events: ImportedTrace['events'];
  readonly #nodes: ClusterNodes;
  /** The requests for votes, and the replies that refused them. */
  readonly #byTerm = new Map<Term | null, ImportedMessage[]>();

  constructor(events: ImportedTrace['events'], nodes: ClusterNodes) {
    this.#events = events;
    this.#nodes = nodes;
  }

  add(message: ImportedMessage): void {
    const { type, term, granted } = message;
    if (type !== 'RequestVote' && (type !== 'RequestVoteReply' || granted !== false)) return;
    if (this.#byTerm.get(term)?.push(message) === undefined) this.#byTerm.set(term, [message]);
  }

  of(term: Term, candidates: readonly LoggedNodeIndex[]): LoggedRefusal[] {
    const messages = this.#byTerm.get(term) ?? [];
    return candidates.flatMap((candidate) => {
      const request = messages.find(({ type, from }) => type === 'RequestVote' && this.#nodes.find(from) === candidate);
      const replies = messages.filter(({ type, to }) => type === 'RequestVoteReply' && this.#nodes.find(to) === candidate);
      const voters = [...new Set(replies.flatMap(({ from }) => this.#nodes.find(from) ?? []))].sort((a, b) => a - b);
      const own = this.#lastEntryOfSender(request);
      const isBehind = replies
        .map((reply) => this.#lastEntryOfSender(reply))
        .every((theirs) => own !== undefined && theirs !== undefined && (theirs.term - own.term || theirs.index - own.index) > 0);
      return voters.length === 0 ? [] : { candidate, voters, isBehind };
    });
  }

  #lastEntryOfSender(message: ImportedMessage | undefined): { readonly term: Term; readonly index: number } | undefined {
    const log = this.#events.get(message?.sent ?? -1)?.reported.log;
    const term = log?.terms[log.last - log.from];
    return log === undefined || typeof term !== 'number' ? undefined : { term, index: log.last };
  }
}
