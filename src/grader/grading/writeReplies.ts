/** Writes what a node did as lines of JSON. readReplies.ts reads them. */
import type { NodeFailure } from '../../hosts/host.ts';
import type { MemoryPatch } from '../../hosts/worker/memoryPatch.ts';
import type { Outcome } from '../../raft/contract.ts';
import type { Message } from '../../raft/messages.ts';
import type { Entry } from '../../raft/types.ts';

/** Of one batch. More would use up the memory of the page, which passes it on. */
const BATCH_CHARACTERS = 100_000_000;

export class ReplyWriter {
  /** A node has stopped because it used too much memory. */
  isOutOfMemory = false;
  #lines: string[] = [];
  #characters = 0;
  /** An entry is written out once in a batch. After that it's its number: how many others were written out before it. */
  readonly #numbers = new Map<Entry, number>();

  get lineCount(): number {
    return this.#lines.length;
  }

  line(value: object): void {
    const line = JSON.stringify(value);
    this.#characters += line.length;
    if (this.#characters <= BATCH_CHARACTERS) this.#lines.push(line);
  }

  endPiece(): void {
    if (this.#characters > BATCH_CHARACTERS) throw new Error('The nodes send and save more data than the grader can take.');
    this.#lines.push('');
  }

  /** `runs`: the code has loaded, and has taken the node over. */
  started(to: string, runs: boolean, patch: MemoryPatch): void {
    this.line({ to, runs, patch: this.#patch(patch) });
  }

  /** Lists of entries are numbered in the order in which the reader meets them. */
  stepped(to: string, outcome: Outcome, patch: MemoryPatch): void {
    this.line({
      to,
      runs: true,
      patch: this.#patch(patch),
      outcome: {
        ...outcome,
        persist: outcome.persist.map((write) => ({ ...write, append: this.#entries(write.append) })),
        sendNow: outcome.sendNow.map((message) => this.#message(message)),
        sendAfterPersist: outcome.sendAfterPersist.map((message) => this.#message(message)),
      },
    });
  }

  stopped(to: string, { message, slip }: NodeFailure): void {
    this.isOutOfMemory ||= slip?.kind === 'outOfMemory';
    this.line({ to, error: message, slip });
  }

  takeBatch(): string {
    const batch = this.#lines.map((line) => `${line}\n`).join('');
    this.#lines = [];
    this.#characters = 0;
    this.#numbers.clear();
    return batch;
  }

  /** The code's own variables and its random numbers are of no use to the grader. */
  #patch({ scalars, log, prng: _prng, ...patch }: MemoryPatch): object {
    const { own: _own, code: _code, options: _options, ...shown } = scalars ?? {};
    return { ...patch, scalars: shown, log: log && { ...log, entries: this.#entries(log.entries) } };
  }

  #message(message: Message): object {
    return message.type === 'AppendEntries' ? { ...message, entries: this.#entries(message.entries) } : message;
  }

  #entries(entries: readonly Entry[]): (Entry | number)[] {
    return entries.map((entry) => {
      const number = this.#numbers.get(entry);
      if (number === undefined) this.#numbers.set(entry, this.#numbers.size);
      return number ?? entry;
    });
  }
}
