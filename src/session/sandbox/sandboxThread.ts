/**
 * One worker in a sandboxed frame of its own, and the page's line to it. What runs there may never come back, so it is watched from here,
 * and ended by taking its frame away. All that it says is a stranger's data.
 */
import { BEAT_MS, Pulse } from '../../hosts/worker/pulse.ts';

/** `stuck`: it owed an answer and was silent for too long. */
export type ThreadDeath = { readonly is: 'stuck' } | { readonly is: 'failed'; readonly error: string };

export interface ThreadListener {
  /** If this throws, the worker has said something that can't be read, and is ended. */
  hear(said: unknown): void;
  /** Once at most, and not after `end`. */
  died(death: ThreadDeath): void;
  /** Does it owe an answer now? */
  owes(): boolean;
}

export interface SandboxThread {
  send(message: unknown): void;
  end(): void;
}

export type SandboxRole = 'engine' | 'jobs' | 'answer' | 'grader' | 'probe';
export type StartThread = (role: SandboxRole, listener: ThreadListener) => SandboxThread;

/**
 * A worker at work says `null` several times a second. After three silent beats, which are between one second and one and a half, a
 * probe is started: see hosts/worker/probe.ts.
 */
const SILENT_BEATS = 3;
/** Its script may have to be fetched first. */
const LOAD_BEATS = 120;
/** In one beat. More would leave the page no time to draw. */
const MESSAGES_MAX = 10_000;
const ERROR_MAX = 2000;

/** Starts a worker that hears over `port`; gives the way to end it. */
export type OpenWorker = (role: SandboxRole, port: MessagePort, failed: (error: string) => void) => () => void;

export function sandboxThread(role: SandboxRole, listener: ThreadListener, open: OpenWorker = openFrame): SandboxThread {
  const { port1: port, port2 } = new MessageChannel();
  const pulse = new Pulse();
  let [quiet, most, heard] = [0, LOAD_BEATS, 0];
  let isOver = false;
  let probe: SandboxThread | null = null;
  let isProbeDone = false;
  const endProbe = (): void => {
    probe?.end();
    [probe, isProbeDone] = [null, false];
  };
  const probeDone = (): void => void (isProbeDone = true);
  const end = (): void => {
    isOver = true;
    endProbe();
    clearInterval(watch);
    port.close();
    close();
  };
  const die = (death: ThreadDeath): void => {
    if (isOver) return;
    end();
    listener.died(death);
  };
  const fail = (error: string): void => die({ is: 'failed', error: error.slice(0, ERROR_MAX) });
  const watch = setInterval(() => {
    heard = 0;
    quiet = pulse.beat(performance.now()) && listener.owes() ? quiet + 1 : 0;
    if (quiet < most) return;
    if (most === LOAD_BEATS) fail('the sandbox did not start');
    else if (isProbeDone) die({ is: 'stuck' });
    else probe ??= sandboxThread('probe', { hear: probeDone, died: probeDone, owes: () => !isProbeDone }, open);
  }, BEAT_MS);
  const close = open(role, port2, fail);
  port.onmessageerror = () => fail('what the sandbox said could not be read');
  port.onmessage = ({ data }: MessageEvent<unknown>) => {
    if (isOver) return;
    [quiet, most, heard] = [0, SILENT_BEATS, heard + 1];
    endProbe();
    try {
      if (heard > MESSAGES_MAX) fail('the sandbox sent messages without end');
      else if (data !== null) listener.hear(data);
    } catch (error) {
      fail(`what the sandbox said could not be read (${String(error)})`);
    }
  };
  return { send: (message) => port.postMessage(message), end };
}

/** tools/sandbox.mjs has the other side. */
const openFrame: OpenWorker = (role, port, failed) => {
  const frame = Object.assign(document.createElement('iframe'), { src: 'sandbox.html', hidden: true, title: 'Sandbox' });
  const loaded = new Promise((resolve) => frame.addEventListener('load', resolve, { once: true }));
  const deaths = new MessageChannel();
  deaths.port1.onmessage = ({ data }: MessageEvent<unknown>) => failed(typeof data === 'string' ? data : 'its worker could not be loaded');
  document.body.append(frame);
  Promise.all([import('virtual:sandboxScript'), loaded])
    .then(([{ sandboxScript: script }]) => {
      const inner = frame.contentDocument?.querySelector<HTMLIFrameElement>('iframe[sandbox="allow-scripts"]')?.contentWindow;
      if (inner === null || inner === undefined) throw new Error('sandbox.html is missing, or the server forbids showing it in a frame');
      // A frame without an origin can't be addressed by one.
      inner.postMessage({ script, role }, '*', [port, deaths.port2]);
    })
    .catch((error: unknown) => failed(error instanceof Error ? error.message : String(error)));
  return () => {
    deaths.port1.close();
    frame.remove();
  };
};
