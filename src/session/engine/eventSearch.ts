/** Finds events of a grain on a copy of the run, on this thread: what is shown stays as it is, and nothing is played. */
import type { Pieces } from '../../base/pieces.ts';
import type { Checker } from '../../checking/checker.ts';
import { InlineHost, restoreInline, runOne } from '../../hosts/inline/inlineHost.ts';
import { LimitReached } from '../../simulation/limits.ts';
import type { Simulation } from '../../simulation/simulation.ts';
import type { SimulationState } from '../../simulation/simulationState.ts';
import type { RecordedCommand } from '../../trace/command.ts';
import type { TraceEvent } from '../../trace/event.ts';
import { autoStop, type Grain, interestOf, NEAR_HEARTBEATS, stopsAt, termBegun } from '../../trace/grain.ts';
import type { EventId, VirtualMs } from '../../trace/names.ts';
import type { WorkProgress } from '../../trace/workProgress.ts';
import type { History } from './history.ts';
import { progressOf } from './replay.ts';

/** Between two looks at the clock. */
const EVENTS_OF_PIECE = 64;

/** A moment from which a run can be made again. */
interface From {
  readonly state: SimulationState;
  readonly checker: Checker;
}

/** What was found, or how far was looked: null events are no event of that grain. */
export interface EventSearchResult {
  readonly event: EventId | null;
  /** Where the search ended; null: there the run came to rest. */
  readonly until: VirtualMs | null;
}

/** The first event of this grain after `from`, up to event `last`. */
export function* firstAfter(
  from: From,
  commands: readonly RecordedCommand[],
  grain: Grain,
  last: EventId,
): Pieces<WorkProgress, EventSearchResult> {
  if (grain !== 'auto') return yield* look(from, commands, grain, last, true);
  const copy = copyOf(from.state, commands);
  const horizon = copy.simulation.now + nearMs(from.state);
  const near: TraceEvent[] = [];
  let done = false;
  copy.simulation.onEvent((event) => {
    if (event.time <= horizon || near.length === 0) near.push(event);
    done = event.time > horizon || interestOf(event) === 'decision';
  });
  const until = yield* playOn(copy, last, () => done);
  return { event: autoStop(near)?.id ?? null, until };
}

/** The last event of this grain before the one that `shown` is at; null: there is none. */
export function* lastBefore(history: History, grain: Grain, shown: Simulation): Pieces<WorkProgress, EventId | null> {
  const before = shown.eventCount;
  if (grain === 'auto') return yield* lastNear(history, before - 1, shown.now - nearMs(shown));
  for (let end = before - 1; end > 0;) {
    const upTo = end;
    const point = history.checkpointBefore(({ eventCount }) => eventCount < upTo);
    const { event } = yield* look(point, history.commands, grain, end, false);
    if (event !== null) return event;
    end = point.eventCount;
  }
  return null;
}

function nearMs({ setup }: Pick<Simulation, 'setup'>): VirtualMs {
  return NEAR_HEARTBEATS * setup.cluster.options.heartbeatMs;
}

function* lastNear(history: History, last: EventId, since: VirtualMs): Pieces<WorkProgress, EventId | null> {
  if (last < 1) return null;
  const { state } = history.checkpointBefore(({ eventCount, time }) => eventCount === 0 || (eventCount < last && time < since));
  const copy = copyOf(state, history.commands);
  const near: TraceEvent[] = [];
  copy.simulation.onEvent((event) => {
    if (event.time >= since) near.push(event);
  });
  yield* playOn(copy, last, () => false);
  return autoStop(near.reverse())?.id ?? last;
}

function* look(
  { state, checker: known }: From,
  commands: readonly RecordedCommand[],
  grain: Exclude<Grain, 'auto'>,
  last: EventId,
  first: boolean,
): Pieces<WorkProgress, EventSearchResult> {
  const copy = copyOf(state, commands);
  const { simulation } = copy;
  const checker = grain === 'violation' ? known.clone() : null;
  const broken = (): number => new Set(checker?.violations.map(({ property }) => property)).size;
  let highestTerm = Math.max(0, ...simulation.observed.map(({ node, disk }) => node?.currentTerm ?? disk.currentTerm));
  let event: EventId | null = null;
  simulation.onEvent((happened, observed) => {
    const before = broken();
    checker?.afterEvent(happened, observed, simulation.requests);
    if (stopsAt(grain, happened, { highestTerm, breaks: broken() > before })) event = happened.id;
    highestTerm = Math.max(highestTerm, termBegun(happened));
  });
  const until = yield* playOn(copy, last, () => first && event !== null);
  return { event, until };
}

interface RunCopy {
  readonly simulation: Simulation;
  readonly host: InlineHost;
}

function copyOf(state: SimulationState, commands: readonly RecordedCommand[]): RunCopy {
  const host = InlineHost.of(state.setup.cluster);
  return { simulation: restoreInline(state, host, commands), host };
}

/** Up to event `last`, or until it's `enough`. Gives the time there; null: the run came to rest. */
function* playOn({ simulation, host }: RunCopy, last: EventId, enough: () => boolean): Pieces<WorkProgress, VirtualMs | null> {
  let more = true;
  try {
    for (let done = 1; more && simulation.eventCount < last && !enough(); done += 1) {
      more = runOne(simulation, host, Infinity);
      if (done % EVENTS_OF_PIECE === 0) yield progressOf(simulation);
    }
  } catch (error) {
    if (!(error instanceof LimitReached)) throw error;
  }
  return more ? simulation.now : null;
}
