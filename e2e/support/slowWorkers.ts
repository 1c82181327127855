/**
 * Makes the page's workers answer late, as on a busy machine. A test that acts before the page has finished its previous action then
 * fails in most runs, instead of once in many.
 */
import type { Browser } from 'playwright/test';

/** Delays the replies of workers by `delayMs`, in every context that `browser` opens from now on. */
export function slowDownWorkers(browser: Browser, delayMs: number): void {
  const newContext = browser.newContext.bind(browser);
  browser.newContext = async (options) => {
    const context = await newContext(options);
    await context.addInitScript(delayReplies, delayMs);
    return context;
  };
}

/** Runs in the page. Replies keep their order. Those of playback aren't delayed, because a story needs thousands. */
function delayReplies(delayMs: number): void {
  type Endpoint = Worker | MessagePort;
  type Listener = (event: MessageEvent) => void;
  interface Message {
    readonly call?: number;
    readonly request?: { readonly op: string };
  }
  const later = setTimeout.bind(window);
  const playbackCalls = new WeakMap<Endpoint, Set<unknown>>();
  const queues = new WeakMap<Endpoint, Promise<unknown>>();
  const listeners = new WeakMap<Endpoint, Listener | null>();

  function receive(endpoint: Endpoint, event: MessageEvent<Message | null>): void {
    const { data } = event;
    const deliver = (): void => listeners.get(endpoint)?.(event);
    // A busy sandbox sends null to show that it is alive, and React's scheduler sends null to itself.
    if (data === null || typeof data !== 'object') return deliver();
    const isPlayback = playbackCalls.get(endpoint)?.has(data.call) === true;
    const due = isPlayback ? null : new Promise((resolve) => later(resolve, delayMs));
    const delivered = Promise.all([queues.get(endpoint), due]).then(deliver);
    queues.set(endpoint, delivered.catch(reportError));
  }

  for (const [prototype, closeMethod] of [
    [Worker.prototype, 'terminate'],
    [MessagePort.prototype, 'close'],
  ] as const) {
    const post = Reflect.get(prototype, 'postMessage') as (...all: unknown[]) => void;
    const close = Reflect.get(prototype, closeMethod) as () => void;
    const onmessage = Object.getOwnPropertyDescriptor(prototype, 'onmessage');
    Object.assign(prototype, {
      postMessage(this: Endpoint, message: Message | null, ...rest: unknown[]) {
        if (message?.request?.op === 'advance') playbackCalls.set(this, (playbackCalls.get(this) ?? new Set()).add(message.call));
        post.call(this, message, ...rest);
      },
      [closeMethod](this: Endpoint) {
        listeners.delete(this);
        close.call(this);
      },
    });
    Object.defineProperty(prototype, 'onmessage', {
      get(this: Endpoint) {
        return listeners.get(this) ?? null;
      },
      set(this: Endpoint, listener: Listener | null) {
        listeners.set(this, listener);
        onmessage?.set?.call(this, (event: MessageEvent<Message | null>) => receive(this, event));
      },
    });
  }
}
