// Finds the votes that a line of imported logs shows: the node's own state, a granted reply that it sends, or one that it receives.
//
// Some programs fill in a reply's term before they adopt the request's. That is harmless, but the reply then names the wrong term, so
// a reply in `@raft` lines counts only if nothing shows that the election was in a later one.

import type { Term } from '../../raft/types.ts';
import type { ImportedEvent, ImportedTrace } from '../importedTrace.ts';
import type { InferredNodeState } from '../knownState.ts';
import type { ReportedVote } from './voteRegistry.ts';

export class VoteReader {
  readonly #trace: ImportedTrace;
  /** By the voter's lane and the candidate: the term of the last request that the voter received. */
  readonly #requestTerms = new Map<string, Term>();

  constructor(trace: ImportedTrace) {
    this.#trace = trace;
  }

  /** Pass all events in order. `node` is the state after the event, and `life` the number of the node's process. */
  read({ reported, lane, sends, receives, file }: ImportedEvent, at: number, node: InferredNodeState, life: number): ReportedVote[] {
    const { lanes, files, messages } = this.#trace;
    const voter = lanes[lane]?.node ?? '';
    const isProgram = files[file]?.format === 'raftLine';
    const votes: ReportedVote[] = [];
    if (typeof reported.vote === 'string' && node.term !== null) votes.push({ voter, term: node.term, candidate: reported.vote, life, at });
    const received = receives === null ? undefined : messages[receives];
    if (received !== undefined && received.term !== null) {
      const { type, granted, from, to, term } = received;
      if (isProgram && type === 'RequestVote') this.#requestTerms.set(`${lane} ${from}`, term);
      if (type === 'RequestVoteReply' && granted === true && !(isProgram && term < (node.term ?? 0)))
        votes.push({ voter: from, term, candidate: to, life: null, at });
    }
    for (const index of isProgram ? sends : []) {
      const sent = messages[index];
      if (sent?.type !== 'RequestVoteReply' || sent.granted !== true || sent.term === null || sent.to === node.vote) continue;
      const { term, to: candidate } = sent;
      if (term === node.term && term >= (this.#requestTerms.get(`${lane} ${candidate}`) ?? 0))
        votes.push({ voter, term, candidate, life, at });
    }
    return votes;
  }
}
