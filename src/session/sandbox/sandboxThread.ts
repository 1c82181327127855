/**
 * Starts a worker inside its own sandboxed iframe, and watches it from the page. Every message from it is untrusted.
 *
 * User code may never return, so a watchdog checks the worker twice a second. A busy worker sends `null` regularly to show that
 * it is alive. If it owes a reply and stays silent for three checks, the machine may just be slow, so the watchdog starts a
 * probe: a second worker with a fixed amount of work. Only if the probe finishes while the first worker is still silent does that
 * worker count as stuck. It is then terminated by removing its iframe.
 */
import { describeError } from '../../base/downloadError.ts';
import { WATCHDOG_TICK_INTERVAL_MS, WatchdogTimer } from '../../hosts/worker/watchdogTimer.ts';

/** Why a sandbox worker was terminated. `stuck` means that it owed a reply and was silent for too long. */
export type SandboxFailure = { readonly is: 'stuck' } | { readonly is: 'failed'; readonly error: string };

/** The callbacks through which a sandbox worker reports to its owner. */
export interface SandboxListener {
  /** Receives a message from the worker. If this throws, the message counts as malformed and the worker is terminated. */
  readonly onMessage: (message: unknown) => void;
  /** Called when the worker fails or is stuck. It is called at most once, and never after `terminate`. */
  readonly onDeath: (death: SandboxFailure) => void;
  /** Returns whether the worker currently owes a reply. Silence counts against it only then. */
  readonly isReplyPending: () => boolean;
}

/** A handle to a worker that runs in the sandbox. */
export interface SandboxThread {
  send(message: unknown): void;
  terminate(): void;
}

/**
 * The task that a sandbox worker is started for. In homework grading, `answer` runs the student's code and `grader` checks its
 * output. `probe` is the speed test of the watchdog that detects hung workers.
 */
export type SandboxWorkerPurpose = 'engine' | 'jobs' | 'answer' | 'grader' | 'probe';
/**
 * Starts a sandbox worker (an isolated worker that runs user code) for a given purpose. Tests and the command line supply their
 * own implementations.
 */
export type SandboxThreadFactory = (role: SandboxWorkerPurpose, listener: SandboxListener) => SandboxThread;

/**
 * The number of silent watchdog checks (1 to 1.5 s) after which a probe is started; see hosts/worker/probe.ts. A busy worker
 * sends `null` several times a second.
 */
const SILENT_BEATS = 3;
/** The number of checks to wait for a worker's first message. It is generous, because the script may have to be downloaded. */
const LOAD_BEATS = 120;
/** The most messages accepted between two checks. More would leave the page no time to draw. */
const MAX_MESSAGES_PER_BEAT = 10_000;
const MAX_ERROR_LENGTH = 2000;

/** Launches a worker that communicates over `port`, and returns a function that terminates it. */
export type SandboxWorkerLauncher = (role: SandboxWorkerPurpose, port: MessagePort, failed: (error: string) => void) => () => void;

/** Starts a worker in the sandbox, with a watchdog that terminates it if it hangs, floods the page or sends something unreadable. */
export function startSandboxThread(
  role: SandboxWorkerPurpose,
  listener: SandboxListener,
  launch: SandboxWorkerLauncher = launchInFrame,
): SandboxThread {
  const { port1: port, port2 } = new MessageChannel();
  const pulse = new WatchdogTimer();
  let [silentBeats, maxSilentBeats, messageCount] = [0, LOAD_BEATS, 0];
  let isOver = false;
  let probe: SandboxThread | null = null;
  let isProbeDone = false;
  const endProbe = (): void => {
    probe?.terminate();
    [probe, isProbeDone] = [null, false];
  };
  const probeDone = (): void => void (isProbeDone = true);
  const end = (): void => {
    isOver = true;
    endProbe();
    clearInterval(watchdog);
    port.close();
    close();
  };
  const die = (death: SandboxFailure): void => {
    if (isOver) return;
    end();
    listener.onDeath(death);
  };
  const fail = (error: string): void => die({ is: 'failed', error: error.slice(0, MAX_ERROR_LENGTH) });
  const watchdog = setInterval(() => {
    messageCount = 0;
    silentBeats = pulse.beat(performance.now()) && listener.isReplyPending() ? silentBeats + 1 : 0;
    if (silentBeats < maxSilentBeats) return;
    if (maxSilentBeats === LOAD_BEATS) fail('the sandbox did not start');
    else if (isProbeDone) die({ is: 'stuck' });
    else probe ??= startSandboxThread('probe', { onMessage: probeDone, onDeath: probeDone, isReplyPending: () => !isProbeDone }, launch);
  }, WATCHDOG_TICK_INTERVAL_MS);
  const close = launch(role, port2, fail);
  port.onmessageerror = () => fail('what the sandbox said could not be read');
  port.onmessage = ({ data }: MessageEvent<unknown>) => {
    if (isOver) return;
    [silentBeats, maxSilentBeats, messageCount] = [0, SILENT_BEATS, messageCount + 1];
    endProbe();
    try {
      if (messageCount > MAX_MESSAGES_PER_BEAT) fail('the sandbox sent messages without end');
      else if (data !== null) listener.onMessage(data);
    } catch (error) {
      fail(`what the sandbox said could not be read (${String(error)})`);
    }
  };
  return { send: (message) => port.postMessage(message), terminate: end };
}

/** Launches the worker in a new sandboxed frame. The frame's side of this handshake is in tools/sandbox.mjs. */
const launchInFrame: SandboxWorkerLauncher = (role, port, failed) => {
  const frame = Object.assign(document.createElement('iframe'), { src: 'sandbox.html', hidden: true, title: 'Sandbox' });
  const loaded = new Promise((resolve) => frame.addEventListener('load', resolve, { once: true }));
  const deaths = new MessageChannel();
  deaths.port1.onmessage = ({ data }: MessageEvent<unknown>) => failed(typeof data === 'string' ? data : 'its worker could not be loaded');
  document.body.append(frame);
  Promise.all([import('virtual:sandboxScript'), loaded])
    .then(([{ sandboxScript: script }]) => {
      const inner = frame.contentDocument?.querySelector<HTMLIFrameElement>('iframe[sandbox="allow-scripts"]')?.contentWindow;
      if (inner === null || inner === undefined)
        throw new Error(
          'sandbox.html couldn’t be downloaded, or the server forbids showing it in a frame. Check your connection, and try again',
        );
      // The target origin has to be '*', because the sandboxed frame has no origin.
      inner.postMessage({ script, role }, '*', [port, deaths.port2]);
    })
    .catch((error: unknown) => failed(describeError(error)));
  return () => {
    deaths.port1.close();
    frame.remove();
  };
};
