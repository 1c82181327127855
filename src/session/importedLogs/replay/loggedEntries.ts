/** Counts the entries of each term in the Raft logs that imported lines show. */
import type { LogIndex, Term } from '../../../raft/types.ts';

export interface TermWrites {
  /** The number of entries in this term that the lines show, without a server's no-op. */
  readonly written: number;
  /** How many of them the replay may write. */
  readonly replicated: number;
  /** The event that shows the first of them. */
  readonly firstWriteAt?: number;
  /** The event by which those had reached a majority, if the lines show that. */
  readonly replicatedAt?: number | undefined;
}

interface TermEntries {
  first: LogIndex;
  /** The first event that shows an entry of this term. */
  readonly firstAt: number;
  /** For each node, the events at which its last index of this term grew. */
  readonly gains: Map<number, EntryGain[]>;
}

interface EntryGain {
  readonly index: LogIndex;
  readonly at: number;
}

const lastGains = (entries: TermEntries | undefined): EntryGain[] => [...(entries?.gains.values() ?? [])].flatMap((own) => own.slice(-1));
const lastIndexOf = (entries: TermEntries | undefined): LogIndex =>
  lastGains(entries).reduce((last, { index }) => Math.max(last, index), 0);

export class LoggedEntries {
  readonly #terms = new Map<Term, TermEntries>();
  /** For each node, the events that show its log. */
  readonly #nodes = new Map<number, number[]>();
  /** For each node, its last index so far, and the highest one whose term no line showed, as in a snapshot. */
  readonly #extents = new Map<number, { readonly last: LogIndex; readonly hidden: LogIndex }>();

  /** Records the terms that a node's log has from the index `from` on, at the event `at`. */
  add(node: number, at: number, from: LogIndex, terms: readonly (Term | null)[]): void {
    if (this.#nodes.get(node)?.push(at) === undefined) this.#nodes.set(node, [at]);
    const { last = 0, hidden = 0 } = this.#extents.get(node) ?? {};
    const unshown = terms.includes(null) || from - 1 > last ? from + terms.lastIndexOf(null) : 0;
    this.#extents.set(node, { last: from - 1 + terms.length, hidden: Math.max(hidden, unshown) });
    terms.forEach((term, k) => {
      if (term === null || (term === terms[k - 1] && term === terms[k + 1])) return;
      const index = from + k;
      const entries: TermEntries = this.#terms.get(term) ?? { first: index, firstAt: at, gains: new Map() };
      this.#terms.set(term, entries);
      entries.first = Math.min(entries.first, index);
      const own = entries.gains.get(node) ?? [];
      entries.gains.set(node, own);
      if (index > (own.at(-1)?.index ?? 0)) own.push({ index, at });
    });
  }

  /** A server logs only its last entry, and rarely. A term's entries are taken to follow those of all earlier terms. */
  ofServers(term: Term): TermWrites {
    let before = -1;
    for (const [other, entries] of this.#terms) {
      if (entries.first === 1) before = Math.max(before, 0);
      if (other < term) before = Math.max(before, lastIndexOf(entries));
    }
    const written = before < 0 ? 0 : Math.max(0, lastIndexOf(this.#terms.get(term)) - before - 1);
    return { written, replicated: written };
  }

  /** An entry that only a minority had is left out. It would spread further in the replay, and cost a rightful winner its votes. */
  ofProgram(term: Term, voters: readonly number[]): TermWrites {
    const entries = this.#terms.get(term);
    if (entries === undefined) return { written: 0, replicated: 0 };
    // A node whose log no line shows is taken to have the entries.
    const rank = Math.max(0, voters.filter((node) => this.#nodes.has(node)).length - Math.ceil(voters.length / 2));
    const majority = voters.flatMap((node) => entries.gains.get(node)?.at(-1) ?? []).toSorted((a, b) => b.index - a.index || a.at - b.at)[
      rank
    ];
    return {
      written: lastIndexOf(entries) - entries.first + 1,
      replicated: majority === undefined ? 0 : majority.index - entries.first + 1,
      firstWriteAt: entries.firstAt,
      replicatedAt: majority?.at,
    };
  }

  /** Returns the first event from `at` on that shows a node's log, or else `at`. A program may print its log only now and then. */
  nextShownAt(node: number, at: number): number {
    return this.#nodes.get(node)?.find((event) => event >= at) ?? at;
  }

  /** Returns whether, at the event `at`, a node lacks an entry that a majority of `voters` has, and has none of a later term either. */
  isBehind(node: number, at: number, term: Term, voters: readonly number[], shownAt = at): boolean {
    if (!this.#nodes.has(node)) return false;
    for (const [earlier, { first, gains }] of [...this.#terms].filter(([each]) => each < term).toSorted(([a], [b]) => b - a)) {
      const own = gains.get(node)?.findLast((gain) => gain.at <= shownAt);
      const count = own === undefined ? 0 : own.index - first + 1;
      const { replicated, replicatedAt = Infinity } = this.ofProgram(earlier, voters);
      if (replicatedAt < at && count < replicated) return (this.#extents.get(node)?.hidden ?? 0) < first + replicated - 1;
      if (count > 0) return false;
    }
    return false;
  }
}
