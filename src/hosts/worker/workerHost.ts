/**
 * Implements `NodeHost` with one Web Worker per node. The host holds one `MessagePort` per node, and workers have no other
 * connection, so nodes can communicate only through the simulation. Crashing a node terminates its worker.
 *
 * A worker can die without notice, so a watchdog times every call that is waiting for a response (see watchdogTimer.ts).
 */
import { assert, assertDefined } from '../../base/assert.ts';
import type { NodeStart } from '../../raft/node.ts';
import type { NodeInput, Outcome } from '../../raft/contract.ts';
import type { RaftNode } from '../../raft/state.ts';
import type { NodeId } from '../../raft/types.ts';
import { KnownEntries } from '../../trace/knownEntries.ts';
import { CRASH_REASON_MAX } from '../../trace/inputLimits.ts';
import { NodeFailure, ProcessLost, type NodeHost } from '../host.ts';
import { applyPatch } from './memoryPatch.ts';
import { decodeStepped, encodeInputs, type FromNode, type PortHandover, type Stepped, type ToNode } from './protocol.ts';
import { BEAT_MS, Pulse } from './pulse.ts';

/** The timeout for a response, 4 seconds. A step takes well under a millisecond, and a large snapshot tens of milliseconds. */
const ANSWER_BEATS = 8;
/** The timeout for a worker's first response, 30 seconds, because its script may have to be downloaded. */
const LOAD_BEATS = 60;

interface Process {
  readonly worker: Worker;
  readonly port: MessagePort;
  /** The log entries that have already crossed the port. */
  readonly known: KnownEntries;
  /** The call that is waiting for a response, or null. */
  waiting: { resolve: (answer: FromNode) => void; reject: (failure: NodeFailure) => void } | null;
  mirror: RaftNode | null;
  /** The steps whose patches haven't been applied to the mirror yet, oldest first. */
  pending: Stepped[];
  /** True once the worker has responded, which shows that its script has loaded. */
  loaded: boolean;
  /** The timeout of the current call, in watchdog beats. */
  most: number;
  /** The number of consecutive punctual beats since the current call was sent. */
  quiet: number;
  /** Why the worker is considered dead, or null if it isn't. */
  lost: string | null;
}

/** Configures how a `WorkerHost` creates its workers and how long it waits for them. */
export interface NodeThreads {
  readonly start: (name: string) => Worker;
  /** The timeout for a step, in watchdog beats. */
  readonly stepBeats: number;
  /** Called on every beat while a call is overdue, with an object that identifies the call. Return true to wait one more beat. */
  readonly mayBeSlow?: (call: object) => boolean;
}

const usualThreads: NodeThreads = {
  start: (name) => new Worker(new URL('./nodeWorker.ts', import.meta.url), { type: 'module', name }),
  stepBeats: ANSWER_BEATS,
};

/** A `NodeHost` that runs each node in its own Web Worker and keeps a mirror of each node's memory on this thread. */
export class WorkerHost implements NodeHost {
  readonly #processes = new Map<NodeId, Process>();
  #bugs: readonly string[];
  readonly #threads: NodeThreads;
  readonly #onIdleLoss: () => void;
  readonly #pulse = new Pulse();
  #watch: ReturnType<typeof setInterval> | null = null;

  /** `onIdleLoss` is called when a worker dies with no call in progress; `lostWhileIdle` then returns the details. */
  constructor(bugs: readonly string[] = [], onIdleLoss: () => void = () => undefined, threads = usualThreads) {
    this.#bugs = bugs;
    this.#threads = threads;
    this.#onIdleLoss = onIdleLoss;
  }

  /** Prepares this host for another run with the given bugs. Healthy workers are kept, so that they can adopt the nodes of that run. */
  reusedFor(bugs: readonly string[]): this {
    this.#bugs = bugs;
    for (const [id, { lost }] of this.#processes) if (lost !== null) this.stop(id);
    return this;
  }

  start(start: NodeStart): Promise<RaftNode> {
    this.stop(start.id);
    return this.#up(start.id, { op: 'start', start, bugs: this.#bugs });
  }

  /** Reuses the node's worker if it is alive and idle, which avoids starting a new thread. */
  adopt(memory: RaftNode): Promise<RaftNode> {
    const process = this.#processes.get(memory.id);
    if (process !== undefined && (process.waiting !== null || process.lost !== null)) this.stop(memory.id);
    return this.#up(memory.id, { op: 'adopt', memory, bugs: this.#bugs });
  }

  async step(id: NodeId, input: NodeInput): Promise<Outcome> {
    const [outcome] = await this.steps(id, [input]);
    return assertDefined(outcome, `an outcome of ${id}`);
  }

  async steps(id: NodeId, inputs: readonly NodeInput[]): Promise<readonly Outcome[]> {
    const process = assertDefined(this.#processes.get(id), `process ${id}`);
    const answer = await this.#ask(id, process, encodeInputs(inputs, process.known));
    assert(typeof answer === 'string', `${id} was asked for a step and says something else`);
    const stepped = decodeStepped(answer, process.known);
    for (const one of stepped) process.pending.push(one);
    return stepped.map(({ outcome }) => outcome);
  }

  memory(id: NodeId): RaftNode {
    const process = assertDefined(this.#processes.get(id), `process ${id}`);
    const mirror = assertDefined(process.mirror, `memory of ${id}`);
    const next = process.pending.shift();
    if (next !== undefined) applyPatch(mirror, next.outcome, next.patch);
    return mirror;
  }

  idleLoss(): ProcessLost | null {
    for (const [id, { lost }] of this.#processes) if (lost !== null) return new ProcessLost(id, lost);
    return null;
  }

  stop(id: NodeId): void {
    const process = this.#processes.get(id);
    if (process === undefined) return;
    this.#processes.delete(id);
    this.#end(id, process, 'the process was killed');
    if (this.#processes.size > 0 || this.#watch === null) return;
    clearInterval(this.#watch);
    this.#watch = null;
  }

  dispose(): void {
    for (const id of [...this.#processes.keys()]) this.stop(id);
  }

  async #up(id: NodeId, request: ToNode): Promise<RaftNode> {
    const process = this.#processes.get(id) ?? this.#spawn(id);
    process.pending = [];
    const answer = await this.#ask(id, process, request);
    assert(typeof answer !== 'string', `${id} was asked to come up and says something else`);
    process.mirror = answer.memory;
    process.known.begin(answer.memory.log.entries);
    return answer.memory;
  }

  #spawn(id: NodeId): Process {
    const worker = this.#threads.start(`node ${id}`);
    const { port1: port, port2 } = new MessageChannel();
    const process: Process = {
      worker,
      port,
      known: new KnownEntries(),
      waiting: null,
      mirror: null,
      pending: [],
      loaded: false,
      most: LOAD_BEATS,
      quiet: 0,
      lost: null,
    };
    worker.onerror = (event) => {
      // Treat the error as this node's crash. Otherwise it would propagate to the engine's worker, and from there to the page.
      event.preventDefault();
      const text = event.message.replace(/^Uncaught /, '').split('\n', 1)[0] ?? '';
      this.#lose(id, process, text === '' ? 'its worker could not be loaded' : `an error in its worker: ${text}`);
    };
    port.onmessageerror = () => {
      this.#lose(id, process, 'its answer could not be read');
    };
    port.onmessage = ({ data }: MessageEvent<FromNode>) => {
      const { waiting } = process;
      process.waiting = null;
      process.loaded = true;
      waiting?.resolve(data);
    };
    this.#watch ??= setInterval(this.#beat, BEAT_MS);
    const handover: PortHandover = { port: port2 };
    worker.postMessage(handover, [port2]);
    this.#processes.set(id, process);
    return process;
  }

  async #ask(id: NodeId, process: Process, request: ToNode): Promise<Extract<FromNode, string | { is: 'up' }>> {
    assert(process.waiting === null, `${id} is busy`);
    if (process.lost !== null) throw new ProcessLost(id, process.lost);
    process.quiet = 0;
    if (process.loaded) process.most = typeof request === 'string' ? this.#threads.stepBeats : ANSWER_BEATS;
    const answer = await new Promise<FromNode>((resolve, reject) => {
      process.waiting = { resolve, reject };
      process.port.postMessage(request);
    });
    if (typeof answer === 'string' || answer.is === 'up') return answer;
    this.stop(id);
    throw new NodeFailure(id, answer.error, answer.slip);
  }

  #beat = (): void => {
    const inTime = this.#pulse.beat(performance.now());
    for (const [id, process] of this.#processes) {
      if (process.waiting === null) continue;
      process.quiet = inTime ? process.quiet + 1 : 0;
      const { most } = process;
      if (process.quiet < most || this.#threads.mayBeSlow?.(process.waiting) === true) continue;
      this.#lose(id, process, `its worker gave no answer for ${(most * BEAT_MS) / 1000} seconds`);
    }
  };

  /** Marks a worker as dead and terminates it. Rejects the call in progress, or calls `onIdleLoss` if there is none. */
  #lose(id: NodeId, process: Process, reason: string): void {
    if (process.lost !== null || this.#processes.get(id) !== process) return;
    process.lost = reason.length > CRASH_REASON_MAX ? `${reason.slice(0, CRASH_REASON_MAX - 1)}…` : reason;
    const idle = process.waiting === null;
    this.#end(id, process, process.lost);
    if (idle) this.#onIdleLoss();
  }

  #end(id: NodeId, process: Process, reason: string): void {
    const { worker, port, waiting } = process;
    process.waiting = null;
    worker.terminate();
    port.close();
    waiting?.reject(new ProcessLost(id, reason));
  }
}
