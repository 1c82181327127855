/**
 * Searches a run for the next or previous event of the kind by which the user steps through it, such as the next commit or the
 * previous election. The search simulates a copy on this thread, so the run being shown does not change.
 */
import type { Resumable } from '../../base/resumable.ts';
import type { Checker } from '../../checking/checker.ts';
import { SameThreadHost, restoreSameThreadRun, runOneEvent } from '../../hosts/inline/sameThreadHost.ts';
import { LimitReached } from '../../simulation/limits.ts';
import type { Simulation } from '../../simulation/simulation.ts';
import type { SimulationState } from '../../simulation/simulationState.ts';
import type { RecordedCommand } from '../../trace/command.ts';
import type { TraceEvent } from '../../trace/event.ts';
import { pickAutoStepStop, AUTO_STEP_LOOKAHEAD_HEARTBEATS, stepStopsAt, startedElectionTerm } from '../../trace/stepStops.ts';
import type { StepUnit } from '../../trace/stepUnit.ts';
import { classifyEventSignificance } from '../../trace/eventSignificance.ts';
import type { EventId, VirtualMs } from '../../trace/ids.ts';
import type { WorkProgress } from '../../trace/workProgress.ts';
import type { BranchHistory } from './history.ts';
import { simulationProgress } from './replay.ts';
import { EVENTS_PER_YIELD } from './cancellableWork.ts';

/** The state from which a search starts simulating. */
interface SearchStart {
  readonly state: SimulationState;
  readonly checker: Checker;
}

/** The outcome of a search for an event. `event` is null if no event matched. */
export interface EventSearchResult {
  readonly event: EventId | null;
  /** Virtual time at which the search ended. Null if the run had no more events. */
  readonly until: VirtualMs | null;
}

/**
 * Finds the first event after `from` at which the Step button would stop for `stepUnit` (such as the next commit or election),
 * looking no further than event `last`.
 */
export function* findNextEvent(
  from: SearchStart,
  commands: readonly RecordedCommand[],
  stepUnit: StepUnit,
  last: EventId,
): Resumable<WorkProgress, EventSearchResult> {
  if (stepUnit !== 'auto') return yield* scanEvents(from, commands, stepUnit, last, true);
  const copy = restoreCopy(from.state, commands);
  const horizon = copy.simulation.now + autoStepRangeMs(from.state);
  const near: TraceEvent[] = [];
  let done = false;
  copy.simulation.onEvent((event) => {
    if (event.time <= horizon || near.length === 0) near.push(event);
    done = event.time > horizon || classifyEventSignificance(event) === 'decision';
  });
  const until = yield* simulateUntil(copy, last, () => done);
  return { event: pickAutoStepStop(near)?.id ?? null, until };
}

/**
 * Finds the last event before the current event of the displayed simulation `shown` at which stepping back by `stepUnit` should
 * stop, searching backwards one checkpoint at a time. Null if there is none.
 */
export function* findPreviousEvent(history: BranchHistory, stepUnit: StepUnit, shown: Simulation): Resumable<WorkProgress, EventId | null> {
  const before = shown.eventCount;
  if (stepUnit === 'auto') return yield* findPreviousAutoStop(history, before - 1, shown.now - autoStepRangeMs(shown));
  for (let end = before - 1; end > 0;) {
    const upTo = end;
    const point = history.checkpointBefore(({ eventCount }) => eventCount < upTo);
    const { event } = yield* scanEvents(point, history.commands, stepUnit, end, false);
    if (event !== null) return event;
    end = point.eventCount;
  }
  return null;
}

/** Returns how far, in virtual ms, an `auto` step looks for an interesting event. */
function autoStepRangeMs({ setup }: Pick<Simulation, 'setup'>): VirtualMs {
  return AUTO_STEP_LOOKAHEAD_HEARTBEATS * setup.cluster.options.heartbeatMs;
}

function* findPreviousAutoStop(history: BranchHistory, last: EventId, since: VirtualMs): Resumable<WorkProgress, EventId | null> {
  if (last < 1) return null;
  const { state } = history.checkpointBefore(({ eventCount, time }) => eventCount === 0 || (eventCount < last && time < since));
  const copy = restoreCopy(state, history.commands);
  const near: TraceEvent[] = [];
  copy.simulation.onEvent((event) => {
    if (event.time >= since) near.push(event);
  });
  yield* simulateUntil(copy, last, () => false);
  return pickAutoStepStop(near.reverse())?.id ?? last;
}

/** Simulates up to event `last` and returns the first matching event if `stopAtFirst` is set, otherwise the last one. */
function* scanEvents(
  { state, checker: known }: SearchStart,
  commands: readonly RecordedCommand[],
  stepUnit: Exclude<StepUnit, 'auto'>,
  last: EventId,
  stopAtFirst: boolean,
): Resumable<WorkProgress, EventSearchResult> {
  const copy = restoreCopy(state, commands);
  const { simulation } = copy;
  const checker = stepUnit === 'violation' ? known.clone() : null;
  const countViolatedProperties = (): number => new Set(checker?.violations.map(({ property }) => property)).size;
  let highestTerm = Math.max(0, ...simulation.observed.map(({ node, disk }) => node?.currentTerm ?? disk.currentTerm));
  let event: EventId | null = null;
  simulation.onEvent((happened, observed) => {
    const before = countViolatedProperties();
    checker?.afterEvent(happened, observed, simulation.requests);
    if (stepStopsAt(stepUnit, happened, { highestTerm, breaksInvariant: countViolatedProperties() > before })) event = happened.id;
    highestTerm = Math.max(highestTerm, startedElectionTerm(happened));
  });
  const until = yield* simulateUntil(copy, last, () => stopAtFirst && event !== null);
  return { event, until };
}

interface RunCopy {
  readonly simulation: Simulation;
  readonly host: SameThreadHost;
}

function restoreCopy(state: SimulationState, commands: readonly RecordedCommand[]): RunCopy {
  const host = SameThreadHost.of(state.setup.cluster);
  return { simulation: restoreSameThreadRun(state, host, commands), host };
}

/**
 * Simulates until event `last`, or until `shouldStop` returns true. Returns the virtual time reached, or null if the run had no
 * more events.
 */
function* simulateUntil(
  { simulation, host }: RunCopy,
  last: EventId,
  shouldStop: () => boolean,
): Resumable<WorkProgress, VirtualMs | null> {
  let more = true;
  try {
    for (let done = 1; more && simulation.eventCount < last && !shouldStop(); done += 1) {
      more = runOneEvent(simulation, host, Infinity);
      if (done % EVENTS_PER_YIELD === 0) yield simulationProgress(simulation);
    }
  } catch (error) {
    if (!(error instanceof LimitReached)) throw error;
  }
  return more ? simulation.now : null;
}
