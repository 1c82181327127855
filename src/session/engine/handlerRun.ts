/** What somebody's code did in an event of the run, found by playing up to that event again. The run stays as it is. */
import type { Pieces } from '../../base/pieces.ts';
import { InlineHost, restoreInline, runOne } from '../../hosts/inline/inlineHost.ts';
import { programOf } from '../../hosts/nodeProgram.ts';
import { traceStep } from '../../userCode/traceCode.ts';
import { cloneNode } from '../../raft/clone.ts';
import type { NodeInput } from '../../raft/contract.ts';
import type { Message } from '../../raft/messages.ts';
import type { RaftNode } from '../../raft/state.ts';
import type { Simulation } from '../../simulation/simulation.ts';
import type { Envelope } from '../../trace/event.ts';
import type { EventId } from '../../trace/names.ts';
import type { WorkProgress } from '../../trace/workProgress.ts';
import type { HandlerQuestion, HandlerRun } from '../contract/pageCode.ts';
import type { Engine } from './engine.ts';
import type { AnswerAboutCode } from './handle.ts';
import type { History } from './history.ts';
import { remake } from './remake.ts';
import { progressOf } from './replay.ts';

/** What an engine in the sandbox answers, and the usual one doesn't. */
export function answerAboutCode(engine: Engine): AnswerAboutCode {
  return ({ call, request }) => {
    if (request.op === 'remake') return remake(engine, request).then((update) => ({ call, update }));
    if (request.op === 'handlerRun') return engine.work.all(handlerRun(engine.history, request.of)).then((ran) => ({ call, ran }));
    return null;
  };
}

/** How far from the event the same handler is looked for, in events. */
const REACH = 10_000;
/** A message may wait for the disk while so many events happen. */
const GATED_EVENTS = 1000;
const EVENTS_OF_PIECE = 64;

function* handlerRun(history: History, of: HandlerQuestion): Pieces<WorkProgress, HandlerRun | null> {
  const event = 'event' in of ? of.event : yield* makerOf(history, of.message);
  if (event < 1 || event > history.endEvents) return null;
  const found: { step?: { memory: RaftNode; input: NodeInput }; later?: EventId } = {};
  const newest = new Map<string, EventId>();
  const replay = new WatchedReplay(history, event, (at, memory, input) => {
    if (at < event) newest.set(handlerOf(memory, input), at);
    else if (at === event) found.step = { memory: cloneNode(memory), input };
    else if (handlerOf(memory, input) === handler) found.later ??= at;
  });
  yield* replay.playTo(event);
  if (found.step === undefined) return null;
  const handler: string = handlerOf(found.step.memory, found.step.input);
  const trace = traceStep(found.step.memory, found.step.input);
  if (trace === null || (trace.handlers.length === 0 && trace.slip === null)) return null;
  yield* replay.playTo(Math.min(history.endEvents, event + REACH), () => found.later !== undefined);
  const earlier = newest.get(handler) ?? (yield* lastRunOf(handler, history, replay.from, event - REACH));
  return { event, trace, earlier, later: found.later ?? null };
}

/** A name that two steps share if the same handler has them at the same node. */
function handlerOf({ id, role }: RaftNode, input: NodeInput): string {
  const timer = role === 'leader' ? 'heartbeat' : 'campaign';
  return `${id} ${input.kind === 'message' ? input.message.type : input.kind === 'timer' ? timer : input.kind}`;
}

/** Up to event `end`, from one checkpoint back to the next. */
function* lastRunOf(handler: string, history: History, end: EventId, first: EventId): Pieces<WorkProgress, EventId | null> {
  let last: EventId | null = null;
  const hear: StepListener = (at, memory, input) => {
    if (handlerOf(memory, input) === handler) last = at;
  };
  for (let to = end; to > Math.max(0, first) && (last as EventId | null) === null;) {
    const replay = new WatchedReplay(history, to, hear);
    yield* replay.playTo(to);
    to = replay.from;
  }
  return last;
}

/** The event in which a node decided to send this. A message that waited for the disk left in a later one. */
function* makerOf(history: History, { id, sentBy, copyOf }: Pick<Envelope, 'id' | 'sentBy' | 'copyOf'>): Pieces<WorkProgress, EventId> {
  const replay = new WatchedReplay(history, sentBy - GATED_EVENTS, () => undefined);
  let maker = sentBy;
  replay.simulation.onEvent(({ sent }) => {
    for (const envelope of sent) if (envelope.id === id || envelope.id === copyOf) maker = replay.makers.get(envelope.message) ?? maker;
  });
  yield* replay.playTo(Math.min(sentBy, history.endEvents));
  return maker;
}

type StepListener = (event: EventId, before: RaftNode, input: NodeInput) => void;

/** The run from the last checkpoint before an event, with a look at each step before it is done. */
class WatchedReplay {
  readonly simulation: Simulation;
  /** How many events had happened at that checkpoint. */
  readonly from: EventId;
  readonly makers = new WeakMap<Message, EventId>();
  readonly #host: InlineHost;
  #events: EventId;

  constructor(history: History, before: EventId, hear: StepListener) {
    const { state, eventCount } = history.checkpointBefore((point) => point.eventCount < before);
    const program = programOf(state.setup.cluster);
    this.from = this.#events = eventCount;
    this.#host = new InlineHost({
      create: (start) => program.create(start),
      step: (memory, input) => {
        hear(this.#events + 1, memory, input);
        const outcome = program.step(memory, input);
        for (const message of [...outcome.sendNow, ...outcome.sendAfterPersist]) this.makers.set(message, this.#events + 1);
        return outcome;
      },
    });
    this.simulation = restoreInline(state, this.#host, history.commands);
  }

  *playTo(event: EventId, enough = (): boolean => false): Pieces<WorkProgress, void> {
    while (this.#events < event && !enough() && runOne(this.simulation, this.#host, Infinity)) {
      this.#events = this.simulation.eventCount;
      if (this.#events % EVENTS_OF_PIECE === 0) yield progressOf(this.simulation);
    }
  }
}
