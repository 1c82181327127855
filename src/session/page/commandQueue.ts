/** Batches the commands that the user issues while the simulation worker is busy, so that they produce a single update of the page. */
import type { CommandResultIds, IssuedCommand } from '../contract/engineProtocol.ts';

/** The callbacks through which the command queue sends its batches and reports that it is busy. */
export interface CommandQueueDelegate {
  /** Sends commands to the engine in order and returns their results, or an empty list on failure. Never rejects. */
  send(given: readonly IssuedCommand[]): Promise<readonly (CommandResultIds | null)[]>;
  /** Called with 1 when the queue becomes busy, and with -1 once all commands are answered. */
  busy(change: 1 | -1): void;
}

interface QueuedCommand {
  readonly given: IssuedCommand;
  readonly answer: (result: CommandResultIds | null) => void;
}

/**
 * Batches commands that are issued faster than the simulation worker answers. Every answer is rendered, so 1,000 commands sent
 * one by one would cause 1,000 renders.
 */
export class CommandQueue {
  readonly #delegate: CommandQueueDelegate;
  #waiting: QueuedCommand[] = [];
  #batchesInFlight = 0;

  constructor(delegate: CommandQueueDelegate) {
    this.#delegate = delegate;
  }

  /** Queues a command. It is sent together with the others that are issued in the same task, or while an earlier batch is in flight. */
  add(given: IssuedCommand): Promise<CommandResultIds | null> {
    return new Promise((answer) => {
      this.#waiting.push({ given, answer });
      if (this.#waiting.length > 1 || this.#batchesInFlight > 0) return;
      this.#delegate.busy(1);
      queueMicrotask(() => this.flush());
    });
  }

  /** Sends the queued commands immediately, so that they reach the engine before any later request. */
  flush(): void {
    if (this.#waiting.length === 0) return;
    const sent = this.#waiting;
    this.#waiting = [];
    this.#batchesInFlight += 1;
    void this.#delegate.send(sent.map(({ given }) => given)).then((results) => {
      for (const [at, { answer }] of sent.entries()) answer(results[at] ?? null);
      this.#batchesInFlight -= 1;
      if (this.#batchesInFlight > 0) return;
      if (this.#waiting.length > 0) this.flush();
      else this.#delegate.busy(-1);
    });
  }
}
