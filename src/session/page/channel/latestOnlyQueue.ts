/** Provides a queue for requests that become outdated quickly, such as seeks: only the newest waiting request is sent. */

/**
 * Runs one asynchronous request at a time. Of the requests submitted while one is running, only the newest is run next; the
 * others are dropped as outdated.
 */
export class LatestOnlyQueue<Q, A> {
  readonly #send: (question: Q) => Promise<A>;
  readonly #onResult: (question: Q, answer: A) => void;
  #busy = false;
  #next: { readonly question: Q } | null = null;

  /** @param onResult called with each result, but not for a request that fails */
  constructor(send: (question: Q) => Promise<A>, onResult: (question: Q, answer: A) => void = () => undefined) {
    this.#send = send;
    this.#onResult = onResult;
  }

  /** True while a request is running. */
  get isBusy(): boolean {
    return this.#busy;
  }

  /** Drops the waiting request, if there is one. */
  clear(): void {
    this.#next = null;
  }

  /** Runs this request now if the queue is idle. Otherwise it replaces the waiting request. */
  submit(question: Q): void {
    this.#next = { question };
    if (!this.#busy) void this.#drain();
  }

  async #drain(): Promise<void> {
    this.#busy = true;
    while (this.#next !== null) {
      const { question } = this.#next;
      this.#next = null;
      try {
        this.#onResult(question, await this.#send(question));
      } catch {
        // Ignore the failure: the page reports a dead engine by other means.
      }
    }
    this.#busy = false;
  }
}
