/**
 * Finds out which lines of the user's code ran in a given event, by replaying a copy of the run up to that event and tracing the
 * step. This file also dispatches the requests that the simulation worker supports only when it runs in the sandbox for user
 * code.
 */
import type { Resumable } from '../../base/resumable.ts';
import { SameThreadHost, restoreSameThreadRun, runOneEvent } from '../../hosts/inline/sameThreadHost.ts';
import { createNodeProgram } from '../../hosts/nodeProgram.ts';
import { traceUserStep } from '../../userCode/traceCode.ts';
import { cloneNode } from '../../raft/clone.ts';
import type { NodeInput } from '../../raft/contract.ts';
import type { Message } from '../../raft/messages.ts';
import type { RaftNode } from '../../raft/state.ts';
import type { Simulation } from '../../simulation/simulation.ts';
import type { Envelope } from '../../trace/event.ts';
import type { EventId } from '../../trace/ids.ts';
import type { WorkProgress } from '../../trace/workProgress.ts';
import type { HandlerTraceQuery, HandlerExecutionTrace } from '../contract/pageCode.ts';
import type { Engine } from './engine.ts';
import type { UserCodeRequestHandler } from './requestHandler.ts';
import type { BranchHistory } from './history.ts';
import { rebuildRunWithCode } from './remake.ts';
import { simulationProgress } from './replay.ts';
import { EVENTS_PER_YIELD } from './cancellableWork.ts';

/**
 * Returns the simulation worker's handler for the two requests that execute user code: replaying a run with new code, and tracing
 * one call of an event handler in that code.
 */
export function createUserCodeHandler(engine: Engine): UserCodeRequestHandler {
  return ({ call, request }) => {
    if (request.op === 'remake') return rebuildRunWithCode(engine, request).then((update) => ({ call, update }));
    if (request.op === 'handlerRun') return engine.work.runToEnd(traceHandler(engine.history, request.of)).then((ran) => ({ call, ran }));
    return null;
  };
}

/** Maximum distance, in events, at which to look for the previous and next call of the same handler. */
const MAX_SEARCH_EVENTS = 10_000;
/** How many events to look back for the step that created a message, which may have waited for a disk write before it was sent. */
const MAX_DISK_WAIT_EVENTS = 1000;

function* traceHandler(history: BranchHistory, of: HandlerTraceQuery): Resumable<WorkProgress, HandlerExecutionTrace | null> {
  const event = 'event' in of ? of.event : yield* findCreatingEvent(history, of.message);
  if (event < 1 || event > history.endEvents) return null;
  const found: { step?: { memory: RaftNode; input: NodeInput }; later?: EventId } = {};
  const newest = new Map<string, EventId>();
  const replay = new StepReplay(history, event, (at, memory, input) => {
    if (at < event) newest.set(handlerKey(memory, input), at);
    else if (at === event) found.step = { memory: cloneNode(memory), input };
    else if (handlerKey(memory, input) === handler) found.later ??= at;
  });
  yield* replay.playTo(event);
  if (found.step === undefined) return null;
  const handler: string = handlerKey(found.step.memory, found.step.input);
  const trace = traceUserStep(found.step.memory, found.step.input);
  if (trace === null || (trace.handlers.length === 0 && trace.slip === null)) return null;
  yield* replay.playTo(Math.min(history.endEvents, event + MAX_SEARCH_EVENTS), () => found.later !== undefined);
  const earlier = newest.get(handler) ?? (yield* findPreviousCall(handler, history, replay.from, event - MAX_SEARCH_EVENTS));
  return { event, trace, earlier, later: found.later ?? null };
}

/** Returns a key that two steps share if they call the same handler on the same node. */
function handlerKey({ id, role }: RaftNode, input: NodeInput): string {
  const timer = role === 'leader' ? 'heartbeat' : 'campaign';
  return `${id} ${input.kind === 'message' ? input.message.type : input.kind === 'timer' ? timer : input.kind}`;
}

/**
 * Finds the last call of `handler` at or before event `end`. Searches backwards one checkpoint at a time, and gives up on
 * reaching event `first`.
 */
function* findPreviousCall(handler: string, history: BranchHistory, end: EventId, first: EventId): Resumable<WorkProgress, EventId | null> {
  let last: EventId | null = null;
  const onStep: StepListener = (at, memory, input) => {
    if (handlerKey(memory, input) === handler) last = at;
  };
  for (let to = end; to > Math.max(0, first) && (last as EventId | null) === null;) {
    const replay = new StepReplay(history, to, onStep);
    yield* replay.playTo(to);
    to = replay.from;
  }
  return last;
}

/** Finds the event in which a node created this message. That is earlier than `sentBy` if the message had to wait for a disk write. */
function* findCreatingEvent(
  history: BranchHistory,
  { id, sentBy, copyOf }: Pick<Envelope, 'id' | 'sentBy' | 'copyOf'>,
): Resumable<WorkProgress, EventId> {
  const replay = new StepReplay(history, sentBy - MAX_DISK_WAIT_EVENTS, () => undefined);
  let createdIn = sentBy;
  replay.simulation.onEvent(({ sent }) => {
    for (const envelope of sent)
      if (envelope.id === id || envelope.id === copyOf) createdIn = replay.creatingEvents.get(envelope.message) ?? createdIn;
  });
  yield* replay.playTo(Math.min(sentBy, history.endEvents));
  return createdIn;
}

type StepListener = (event: EventId, before: RaftNode, input: NodeInput) => void;

/** Replays the run from the last checkpoint before a given event, calling a listener before each node step. */
class StepReplay {
  readonly simulation: Simulation;
  /** The number of events at the checkpoint where the replay starts. */
  readonly from: EventId;
  readonly creatingEvents = new WeakMap<Message, EventId>();
  readonly #host: SameThreadHost;
  #events: EventId;

  constructor(history: BranchHistory, before: EventId, onStep: StepListener) {
    const { state, eventCount } = history.checkpointBefore((point) => point.eventCount < before);
    const program = createNodeProgram(state.setup.cluster);
    this.from = this.#events = eventCount;
    this.#host = new SameThreadHost({
      create: (start) => program.create(start),
      step: (memory, input) => {
        onStep(this.#events + 1, memory, input);
        const outcome = program.step(memory, input);
        for (const message of [...outcome.sendNow, ...outcome.sendAfterPersist]) this.creatingEvents.set(message, this.#events + 1);
        return outcome;
      },
    });
    this.simulation = restoreSameThreadRun(state, this.#host, history.commands);
  }

  *playTo(event: EventId, shouldStop = (): boolean => false): Resumable<WorkProgress, void> {
    while (this.#events < event && !shouldStop() && runOneEvent(this.simulation, this.#host, Infinity)) {
      this.#events = this.simulation.eventCount;
      if (this.#events % EVENTS_PER_YIELD === 0) yield simulationProgress(this.simulation);
    }
  }
}
