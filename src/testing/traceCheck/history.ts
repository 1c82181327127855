/** Lets the trace checks reconstruct a node's complete log, including compacted entries. */
import type { TraceFileLine, TracedEntry } from './format.ts';
import { termAt } from './format.ts';

/** Remembers every entry that ever appeared in a log or a message, together with the term of the entry before it. */
export class SeenLogEntryHistory {
  readonly #entries = new Map<string, { readonly command: unknown; readonly termBefore: number }>();

  /** Records the entries that appear for the first time in this line. */
  record(line: TraceFileLine, before: TraceFileLine | null): void {
    for (const [id, node] of Object.entries(line.nodes)) {
      if (before !== null && id !== line.node) continue;
      for (const entry of node.log) this.#add(entry, termAt(node, entry.index - 1));
    }
    for (const { message } of line.sent) {
      let termBefore = message.prevLogTerm;
      for (const entry of message.entries ?? []) {
        this.#add(entry, termBefore);
        termBefore = entry.term;
      }
    }
  }

  #add({ index, term, command }: TracedEntry, termBefore: number | undefined): void {
    const key = `${index} ${term}`;
    if (termBefore !== undefined && !this.#entries.has(key)) this.#entries.set(key, { command, termBefore });
  }

  /** Returns the entries after index `from` up to the one with this index and term, in order. Null if one of them was never seen. */
  chain(index: number, term: number, from: number): TracedEntry[] | null {
    const found: TracedEntry[] = [];
    for (let at = index, wanted = term; at > from; at -= 1) {
      const entry = this.#entries.get(`${at} ${wanted}`);
      if (entry === undefined) return null;
      found.push({ index: at, term: wanted, command: entry.command });
      wanted = entry.termBefore;
    }
    return found.reverse();
  }
}
