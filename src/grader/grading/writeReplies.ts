/** Serialises what the nodes of a student's submission do as lines of JSON, for the grader thread. readReplies.ts parses them. */
import type { NodeFailure } from '../../hosts/host.ts';
import type { NodeMemoryPatch } from '../../hosts/worker/memoryPatch.ts';
import type { NodeStepEffects } from '../../raft/contract.ts';
import type { Message } from '../../raft/messages.ts';
import type { Entry } from '../../raft/types.ts';

/** The size limit for one batch. A larger one could exhaust the memory of the page, which relays it. */
const MAX_BATCH_CHARACTERS = 100_000_000;

/** Collects the outputs of nodes that run a student's code as lines of JSON, and hands them out in batches for the grader thread. */
export class SubmissionReplyWriter {
  /** True once any node has stopped because it used too much memory. */
  isOutOfMemory = false;
  #lines: string[] = [];
  #characters = 0;
  /** Numbers the entries written in this batch, from 0. Each entry is written in full once, and referred to by its number after that. */
  readonly #entryNumbers = new Map<Entry, number>();

  get lineCount(): number {
    return this.#lines.length;
  }

  writeLine(value: object): void {
    const line = JSON.stringify(value);
    this.#characters += line.length;
    if (this.#characters <= MAX_BATCH_CHARACTERS) this.#lines.push(line);
  }

  writeYieldMarker(): void {
    if (this.#characters > MAX_BATCH_CHARACTERS) throw new Error('The nodes send and save more data than the grader can take.');
    this.#lines.push('');
  }

  /** Writes a node's reply to being started. `runs` is true if the user code loaded and now controls the node. */
  writeStart(to: string, runs: boolean, patch: NodeMemoryPatch): void {
    this.writeLine({ to, runs, patch: this.#encodePatch(patch) });
  }

  /**
   * Writes a node's reply to an input. The order of the fields matters: entries must be numbered in the order in which the reader
   * parses them.
   */
  writeStep(to: string, outcome: NodeStepEffects, patch: NodeMemoryPatch): void {
    this.writeLine({
      to,
      runs: true,
      patch: this.#encodePatch(patch),
      outcome: {
        ...outcome,
        persist: outcome.persist.map((write) => ({ ...write, append: this.#encodeEntries(write.append) })),
        sendNow: outcome.sendNow.map((message) => this.#encodeMessage(message)),
        sendAfterPersist: outcome.sendAfterPersist.map((message) => this.#encodeMessage(message)),
      },
    });
  }

  writeError(to: string, { message, slip }: NodeFailure): void {
    this.isOutOfMemory ||= slip?.kind === 'outOfMemory';
    this.writeLine({ to, error: message, slip });
  }

  takeBatch(): string {
    const batch = this.#lines.map((line) => `${line}\n`).join('');
    this.#lines = [];
    this.#characters = 0;
    this.#entryNumbers.clear();
    return batch;
  }

  /** Strips what the grader doesn't need from a patch: the user's private state, the source, the options and the random generator. */
  #encodePatch({ scalars, log, prng: _prng, ...patch }: NodeMemoryPatch): object {
    const { own: _own, code: _code, options: _options, ...raftFields } = scalars ?? {};
    return { ...patch, scalars: raftFields, log: log && { ...log, entries: this.#encodeEntries(log.entries) } };
  }

  #encodeMessage(message: Message): object {
    return message.type === 'AppendEntries' ? { ...message, entries: this.#encodeEntries(message.entries) } : message;
  }

  #encodeEntries(entries: readonly Entry[]): (Entry | number)[] {
    return entries.map((entry) => {
      const number = this.#entryNumbers.get(entry);
      if (number === undefined) this.#entryNumbers.set(entry, this.#entryNumbers.size);
      return number ?? entry;
    });
  }
}
