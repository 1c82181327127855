/** Delays the replies of the sandbox's workers, so that a test decides in which order the page gets them. */
import { WATCHDOG_TICK_INTERVAL_MS } from '../../src/hosts/worker/watchdogTimer.ts';
import type { Page } from './test.ts';

/** The replies of one worker, from a certain request on. */
export interface HeldReplies {
  /** Resolves once the worker has answered, and its answer is being held. */
  arrived(): Promise<void>;
  /** Delivers the held replies, and lets later ones through. */
  release(): Promise<void>;
}

interface Request {
  readonly job?: string;
  readonly request?: { readonly op: string };
}

/** Holds the replies of the worker that next gets `name`, which is an engine operation such as `remake` or a job such as `judge`. */
export async function holdRepliesTo(page: Page, name: string): Promise<HeldReplies> {
  const held = await page.evaluateHandle(holdInPage, { name, heartbeatMs: WATCHDOG_TICK_INTERVAL_MS / 2 });
  return { arrived: () => held.evaluate((each) => each.arrived()), release: () => held.evaluate((each) => each.release()) };
}

/** Runs in the page. */
function holdInPage({ name, heartbeatMs }: { name: string; heartbeatMs: number }): HeldReplies {
  const post = Reflect.get(MessagePort.prototype, 'postMessage') as (...all: unknown[]) => void;
  const { promise: arrival, resolve: onArrival } = Promise.withResolvers<void>();
  let release: (() => void) | null = null;

  function hold(port: MessagePort): () => void {
    const listener = port.onmessage;
    const deliver = (data: unknown): void => void listener?.call(port, new MessageEvent('message', { data }));
    const replies: object[] = [];
    port.onmessage = ({ data }: MessageEvent<object | null>) => {
      if (data === null) return;
      replies.push(data);
      const isEngineProgress = 'call' in data && 'progress' in data;
      if (!isEngineProgress) onArrival();
    };
    // A busy worker sends null, or else the page would terminate it.
    const heartbeat = setInterval(() => deliver(null), heartbeatMs);
    return () => {
      clearInterval(heartbeat);
      port.onmessage = listener;
      for (const reply of replies) deliver(reply);
    };
  }

  MessagePort.prototype.postMessage = function (this: MessagePort, message: Request | null, ...rest: unknown[]) {
    if ((message?.job ?? message?.request?.op) === name) release ??= hold(this);
    post.call(this, message, ...rest);
  };
  return { arrived: () => arrival, release: async () => arrival.then(() => release?.()) };
}
