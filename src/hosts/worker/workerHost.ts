/**
 * Implements `NodeHost` with one Web Worker per node. The host holds one `MessagePort` per node, and workers have no other
 * connection, so nodes can communicate only through the simulation. Crashing a node terminates its worker.
 *
 * A worker can die without notice, so a watchdog times every call that is waiting for a response (see watchdogTimer.ts).
 */
import { assert, assertDefined } from '../../base/assert.ts';
import type { NodeStartParams } from '../../raft/node.ts';
import type { NodeInput, NodeStepEffects } from '../../raft/contract.ts';
import type { RaftNode } from '../../raft/state.ts';
import type { NodeId } from '../../raft/types.ts';
import { DeduplicatingEntryCodec } from '../../trace/deduplicatingEntryCodec.ts';
import { CRASH_REASON_MAX } from '../../trace/inputLimits.ts';
import type { ClusterSetup } from '../../trace/run.ts';
import { NodeFailure, ProcessLost, type NodeHost } from '../host.ts';
import { applyNodeMemoryPatch } from './memoryPatch.ts';
import {
  decodeStepResults,
  encodeInputs,
  type NodeWorkerResponse,
  type MessagePortHandover,
  type NodeStepResult,
  type NodeWorkerRequest,
} from './protocol.ts';
import { WATCHDOG_TICK_INTERVAL_MS, WatchdogTimer } from './watchdogTimer.ts';

/** The timeout for a response, 4 seconds. A step takes well under a millisecond, and a large snapshot tens of milliseconds. */
const RESPONSE_TIMEOUT_BEATS = 8;
/** The timeout for a worker's first response, 30 seconds, because its script may have to be downloaded. */
const LOAD_TIMEOUT_BEATS = 60;

interface WorkerProcess {
  readonly worker: Worker;
  readonly port: MessagePort;
  /** The log entries that have already crossed the port. */
  readonly known: DeduplicatingEntryCodec;
  /** The call that is waiting for a response, or null. */
  waiting: { resolve: (response: NodeWorkerResponse) => void; reject: (failure: NodeFailure) => void } | null;
  mirror: RaftNode | null;
  /** The steps whose patches haven't been applied to the mirror yet, oldest first. */
  pending: NodeStepResult[];
  /** True once the worker has responded, which shows that its script has loaded. */
  loaded: boolean;
  /** The timeout of the current call, in watchdog beats. */
  timeoutBeats: number;
  /** The number of consecutive punctual beats since the current call was sent. */
  silentBeats: number;
  /** Why the worker is considered dead, or null if it isn't. */
  lost: string | null;
}

/** Configures how a `WorkerHost` creates its workers and how long it waits for them. */
export interface WorkerHostOptions {
  readonly start: (name: string) => Worker;
  /** The timeout for a step, in watchdog beats. */
  readonly stepTimeoutBeats: number;
  /** Called on every beat while a call is overdue, with an object that identifies the call. Return true to wait one more beat. */
  readonly mayBeSlow?: (call: object) => boolean;
}

const defaultOptions: WorkerHostOptions = {
  start: (name) => new Worker(new URL('./nodeWorker.ts', import.meta.url), { type: 'module', name }),
  stepTimeoutBeats: RESPONSE_TIMEOUT_BEATS,
};

/** A `NodeHost` that runs each node in its own Web Worker and keeps a mirror of each node's memory on this thread. */
export class WorkerHost implements NodeHost {
  readonly #processes = new Map<NodeId, WorkerProcess>();
  #bugs: readonly string[] = [];
  readonly #options: WorkerHostOptions;
  readonly #onIdleLoss: () => void;
  readonly #watchdog = new WatchdogTimer();
  #watchdogInterval: ReturnType<typeof setInterval> | null = null;

  /** `onIdleLoss` is called when a worker dies with no call in progress; `lostWhileIdle` then returns the details. */
  constructor(onIdleLoss: () => void = () => undefined, options = defaultOptions) {
    this.#options = options;
    this.#onIdleLoss = onIdleLoss;
  }

  /**
   * Prepares this host for a run of `cluster`. Starting a thread takes far longer than replacing a node's memory, so a healthy worker
   * is kept if that cluster has a node of its name. All others are terminated.
   */
  reuseForRun({ bugs, nodes }: Pick<ClusterSetup, 'bugs' | 'nodes'>): this {
    this.#bugs = bugs;
    for (const [id, { lost }] of this.#processes) if (lost !== null || !nodes.some((node) => node.id === id)) this.stop(id);
    return this;
  }

  start(start: NodeStartParams): Promise<RaftNode> {
    this.stop(start.id);
    return this.#bringUp(start.id, { op: 'start', start, bugs: this.#bugs });
  }

  /** Reuses the node's worker if it is alive and idle, which avoids starting a new thread. */
  adopt(memory: RaftNode): Promise<RaftNode> {
    const process = this.#processes.get(memory.id);
    if (process !== undefined && (process.waiting !== null || process.lost !== null)) this.stop(memory.id);
    return this.#bringUp(memory.id, { op: 'adopt', memory, bugs: this.#bugs });
  }

  async step(id: NodeId, input: NodeInput): Promise<NodeStepEffects> {
    const [outcome] = await this.steps(id, [input]);
    return assertDefined(outcome, `an outcome of ${id}`);
  }

  async steps(id: NodeId, inputs: readonly NodeInput[]): Promise<readonly NodeStepEffects[]> {
    const process = assertDefined(this.#processes.get(id), `process ${id}`);
    const response = await this.#send(id, process, encodeInputs(inputs, process.known));
    assert(typeof response === 'string', `${id} was asked for a step and says something else`);
    const results = decodeStepResults(response, process.known);
    for (const result of results) process.pending.push(result);
    return results.map(({ outcome }) => outcome);
  }

  memory(id: NodeId): RaftNode {
    const process = assertDefined(this.#processes.get(id), `process ${id}`);
    const mirror = assertDefined(process.mirror, `memory of ${id}`);
    const next = process.pending.shift();
    if (next !== undefined) applyNodeMemoryPatch(mirror, next.outcome, next.patch);
    return mirror;
  }

  lostWhileIdle(): ProcessLost | null {
    for (const [id, { lost }] of this.#processes) if (lost !== null) return new ProcessLost(id, lost);
    return null;
  }

  stop(id: NodeId): void {
    const process = this.#processes.get(id);
    if (process === undefined) return;
    this.#processes.delete(id);
    this.#terminate(id, process, 'the process was stopped');
    if (this.#processes.size > 0 || this.#watchdogInterval === null) return;
    clearInterval(this.#watchdogInterval);
    this.#watchdogInterval = null;
  }

  dispose(): void {
    for (const id of [...this.#processes.keys()]) this.stop(id);
  }

  async #bringUp(id: NodeId, request: NodeWorkerRequest): Promise<RaftNode> {
    const process = this.#processes.get(id) ?? this.#spawn(id);
    process.pending = [];
    const response = await this.#send(id, process, request);
    assert(typeof response !== 'string', `${id} was asked to come up and says something else`);
    process.mirror = response.memory;
    process.known.reset(response.memory.log.entries);
    return response.memory;
  }

  #spawn(id: NodeId): WorkerProcess {
    // nodeWorker.ts answers requests only in a worker whose name begins with "node ".
    const worker = this.#options.start(`node ${id}`);
    const { port1: port, port2 } = new MessageChannel();
    const process: WorkerProcess = {
      worker,
      port,
      known: new DeduplicatingEntryCodec(),
      waiting: null,
      mirror: null,
      pending: [],
      loaded: false,
      timeoutBeats: LOAD_TIMEOUT_BEATS,
      silentBeats: 0,
      lost: null,
    };
    worker.onerror = (event) => {
      // Treat the error as this node's crash. Otherwise it would propagate to the engine's worker, and from there to the page.
      event.preventDefault();
      // The event has no message if the script couldn't be fetched.
      const text = (event.message || '').replace(/^Uncaught /, '').split('\n', 1)[0] ?? '';
      this.#markLost(id, process, text === '' ? 'its worker could not be loaded' : `an error in its worker: ${text}`);
    };
    port.onmessageerror = () => {
      this.#markLost(id, process, 'its reply could not be read');
    };
    port.onmessage = ({ data }: MessageEvent<NodeWorkerResponse>) => {
      const { waiting } = process;
      process.waiting = null;
      process.loaded = true;
      waiting?.resolve(data);
    };
    this.#watchdogInterval ??= setInterval(this.#beat, WATCHDOG_TICK_INTERVAL_MS);
    const handover: MessagePortHandover = { port: port2 };
    worker.postMessage(handover, [port2]);
    this.#processes.set(id, process);
    return process;
  }

  async #send(id: NodeId, process: WorkerProcess, request: NodeWorkerRequest): Promise<Extract<NodeWorkerResponse, string | { is: 'up' }>> {
    assert(process.waiting === null, `${id} is busy`);
    if (process.lost !== null) throw new ProcessLost(id, process.lost);
    process.silentBeats = 0;
    if (process.loaded) process.timeoutBeats = typeof request === 'string' ? this.#options.stepTimeoutBeats : RESPONSE_TIMEOUT_BEATS;
    const response = await new Promise<NodeWorkerResponse>((resolve, reject) => {
      process.waiting = { resolve, reject };
      process.port.postMessage(request);
    });
    if (typeof response === 'string' || response.is === 'up') return response;
    this.stop(id);
    throw new NodeFailure(id, response.error, response.slip);
  }

  #beat = (): void => {
    const isOnTime = this.#watchdog.beat(performance.now());
    for (const [id, process] of this.#processes) {
      if (process.waiting === null) continue;
      process.silentBeats = isOnTime ? process.silentBeats + 1 : 0;
      const { timeoutBeats } = process;
      if (process.silentBeats < timeoutBeats || this.#options.mayBeSlow?.(process.waiting) === true) continue;
      this.#markLost(id, process, `its worker gave no reply for ${(timeoutBeats * WATCHDOG_TICK_INTERVAL_MS) / 1000} seconds`);
    }
  };

  /** Marks a worker as dead and terminates it. Rejects the call in progress, or calls `onIdleLoss` if there is none. */
  #markLost(id: NodeId, process: WorkerProcess, reason: string): void {
    if (process.lost !== null || this.#processes.get(id) !== process) return;
    process.lost = reason.length > CRASH_REASON_MAX ? `${reason.slice(0, CRASH_REASON_MAX - 1)}…` : reason;
    const idle = process.waiting === null;
    this.#terminate(id, process, process.lost);
    if (idle) this.#onIdleLoss();
  }

  #terminate(id: NodeId, process: WorkerProcess, reason: string): void {
    const { worker, port, waiting } = process;
    process.waiting = null;
    worker.terminate();
    port.close();
    waiting?.reject(new ProcessLost(id, reason));
  }
}
