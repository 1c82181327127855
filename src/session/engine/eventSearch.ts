/**
 * Searches a run for the next or previous event that matches a step unit, such as the next commit or the previous election. The
 * search simulates a copy on this thread, so the run being shown does not change.
 */
import type { Resumable } from '../../base/pieces.ts';
import type { Checker } from '../../checking/checker.ts';
import { InlineHost, restoreInlineRun, runOneEvent } from '../../hosts/inline/inlineHost.ts';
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

/** Number of events to simulate between two chances to pause. */
const EVENTS_OF_PIECE = 64;

/** The state from which a search starts simulating. */
interface From {
  readonly state: SimulationState;
  readonly checker: Checker;
}

/** The outcome of a search for an event. `event` is null if no event matched. */
export interface EventSearchResult {
  readonly event: EventId | null;
  /** Virtual time at which the search ended. Null if the run had no more events. */
  readonly until: VirtualMs | null;
}

/** Finds the first event after `from` that matches the step unit, looking no further than event `last`. */
export function* firstAfter(
  from: From,
  commands: readonly RecordedCommand[],
  grain: Grain,
  last: EventId,
): Resumable<WorkProgress, EventSearchResult> {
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

/**
 * Finds the last event before the current event of `shown` that matches the step unit, searching backwards one checkpoint at a
 * time. Null if there is none.
 */
export function* lastBefore(history: History, grain: Grain, shown: Simulation): Resumable<WorkProgress, EventId | null> {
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

/** Returns how far, in virtual ms, an `auto` step looks for an interesting event. */
function nearMs({ setup }: Pick<Simulation, 'setup'>): VirtualMs {
  return NEAR_HEARTBEATS * setup.cluster.options.heartbeatMs;
}

function* lastNear(history: History, last: EventId, since: VirtualMs): Resumable<WorkProgress, EventId | null> {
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

/** Simulates up to event `last` and returns the first matching event if `stopAtFirst` is set, otherwise the last one. */
function* look(
  { state, checker: known }: From,
  commands: readonly RecordedCommand[],
  grain: Exclude<Grain, 'auto'>,
  last: EventId,
  first: boolean,
): Resumable<WorkProgress, EventSearchResult> {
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
  return { simulation: restoreInlineRun(state, host, commands), host };
}

/**
 * Simulates until event `last`, or until `shouldStop` returns true. Returns the virtual time reached, or null if the run had no
 * more events.
 */
function* playOn({ simulation, host }: RunCopy, last: EventId, enough: () => boolean): Resumable<WorkProgress, VirtualMs | null> {
  let more = true;
  try {
    for (let done = 1; more && simulation.eventCount < last && !enough(); done += 1) {
      more = runOneEvent(simulation, host, Infinity);
      if (done % EVENTS_OF_PIECE === 0) yield progressOf(simulation);
    }
  } catch (error) {
    if (!(error instanceof LimitReached)) throw error;
  }
  return more ? simulation.now : null;
}
