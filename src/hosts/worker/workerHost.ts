/**
 * Every node in a Web Worker of its own. The thread that holds this host holds
 * one MessagePort per node; nothing else connects them, so all they know of
 * each other comes over those ports. Kill is `terminate()`. A worker may die
 * without a word, so those that owe an answer are watched (pulse.ts).
 */
import { assert, present } from '../../base/assert.ts';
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

/** A step takes well under a millisecond, and a big snapshot some tens of them. */
const ANSWER_BEATS = 8;
/** A worker's code may have to be fetched first. */
const LOAD_BEATS = 60;

interface Process {
  readonly worker: Worker;
  readonly port: MessagePort;
  /** What went over the port. */
  readonly known: KnownEntries;
  /** The call under way; null: none. */
  waiting: { resolve: (answer: FromNode) => void; reject: (failure: NodeFailure) => void } | null;
  mirror: RaftNode | null;
  /** Steps whose changes the mirror doesn't show yet, oldest first. */
  pending: Stepped[];
  /** It has answered once, so its code is loaded. */
  loaded: boolean;
  /** How many beats it has for the call under way. */
  most: number;
  /** Beats since it was asked. */
  quiet: number;
  /** Why it is gone; null: it isn't, as far as anybody knows. */
  lost: string | null;
}

/** Where the nodes' workers come from. */
export interface NodeThreads {
  readonly start: (name: string) => Worker;
  /** How many beats a step may take. */
  readonly stepBeats: number;
  /** Asked at each beat for which a call is overdue, with an object that stands for the call. True: the worker gets another beat. */
  readonly mayBeSlow?: (call: object) => boolean;
}

const usualThreads: NodeThreads = {
  start: (name) => new Worker(new URL('./nodeWorker.ts', import.meta.url), { type: 'module', name }),
  stepBeats: ANSWER_BEATS,
};

export class WorkerHost implements NodeHost {
  readonly #processes = new Map<NodeId, Process>();
  #bugs: readonly string[];
  readonly #threads: NodeThreads;
  readonly #onIdleLoss: () => void;
  readonly #pulse = new Pulse();
  #watch: ReturnType<typeof setInterval> | null = null;

  /** `onIdleLoss` hears when `idleLoss` has something to say. */
  constructor(bugs: readonly string[] = [], onIdleLoss: () => void = () => undefined, threads = usualThreads) {
    this.#bugs = bugs;
    this.#threads = threads;
    this.#onIdleLoss = onIdleLoss;
  }

  /** This host for another run. Its workers stay, until each adopts a node of that run. */
  reusedFor(bugs: readonly string[]): this {
    this.#bugs = bugs;
    for (const [id, { lost }] of this.#processes) if (lost !== null) this.stop(id);
    return this;
  }

  start(start: NodeStart): Promise<RaftNode> {
    this.stop(start.id);
    return this.#up(start.id, { op: 'start', start, bugs: this.#bugs });
  }

  /** A process that is there and idle takes the memory over: no need for a new thread. */
  adopt(memory: RaftNode): Promise<RaftNode> {
    const process = this.#processes.get(memory.id);
    if (process !== undefined && (process.waiting !== null || process.lost !== null)) this.stop(memory.id);
    return this.#up(memory.id, { op: 'adopt', memory, bugs: this.#bugs });
  }

  async step(id: NodeId, input: NodeInput): Promise<Outcome> {
    const [outcome] = await this.steps(id, [input]);
    return present(outcome, `an outcome of ${id}`);
  }

  async steps(id: NodeId, inputs: readonly NodeInput[]): Promise<readonly Outcome[]> {
    const process = present(this.#processes.get(id), `process ${id}`);
    const answer = await this.#ask(id, process, encodeInputs(inputs, process.known));
    assert(typeof answer === 'string', `${id} was asked for a step and says something else`);
    const stepped = decodeStepped(answer, process.known);
    for (const one of stepped) process.pending.push(one);
    return stepped.map(({ outcome }) => outcome);
  }

  memory(id: NodeId): RaftNode {
    const process = present(this.#processes.get(id), `process ${id}`);
    const mirror = present(process.mirror, `memory of ${id}`);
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
      // It is this node's crash: without this it would go on to the network worker, and from there to the page.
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

  /** The process is gone, or as good as gone. */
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
