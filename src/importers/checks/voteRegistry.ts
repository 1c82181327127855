// Keeps the votes that imported logs show, to find a node that voted twice in one term.

import type { NodeId, Term } from '../../raft/types.ts';

/** A vote, as logged either by the voter or by the candidate that received it. */
export interface ReportedVote {
  readonly voter: NodeId;
  readonly term: Term;
  readonly candidate: NodeId;
  /** The number of the voter's process lifetime in which it logged the vote. Null if the candidate logged receiving it. */
  readonly life: number | null;
  /** The index of the event. */
  readonly at: number;
}

/**
 * Detects two votes by one node in one term.
 *
 * A vote is written to disk before it is sent, but it is logged as soon as it is decided, so a crash in between can undo it. Two
 * votes therefore conflict only if the voter logged both in the same process lifetime, if candidates received both, or if one
 * was received before the voter cast the other.
 */
export class VoteRegistry {
  readonly #votes = new Map<string, ReportedVote[]>();

  isNew(key: string): boolean {
    return !this.#votes.has(key);
  }

  /** Records a vote, and returns an earlier vote that conflicts with it, or null. `key` identifies the cluster, the term and the voter. */
  add(key: string, vote: ReportedVote): ReportedVote | null {
    const known = this.#votes.get(key) ?? [];
    this.#votes.set(key, known);
    const isKnown = known.some(({ candidate, life }) => candidate === vote.candidate && life === vote.life);
    if (!isKnown) known.push(vote);
    return known.find(({ candidate, life }) => candidate !== vote.candidate && life === vote.life) ?? null;
  }

  /**
   * Yields each received vote that its voter replaced after a restart. Clocks may differ, so the voter's own lines must confirm the
   * order: it logged the received vote before that restart, and never after it.
   */
  *forgottenVotes(): Generator<readonly [key: string, received: ReportedVote, next: ReportedVote]> {
    for (const [key, votes] of this.#votes) {
      const received = votes.find(({ life }) => life === null);
      if (received === undefined) continue;
      const lastLife = votes.findLast(({ candidate, life }) => life !== null && candidate === received.candidate)?.life ?? Infinity;
      const next = votes.find(({ life, at }) => life !== null && life > lastLife && at > received.at);
      if (next !== undefined) yield [key, received, next];
    }
  }
}
