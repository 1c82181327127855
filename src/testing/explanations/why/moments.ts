/**
 * Replays a run event by event, yielding the snapshot of the cluster (`Frame`) that the page would show together with the
 * simulation's real state.
 */
import { startSameThreadRun, runToEventCount, runOneEvent } from '../../../hosts/inline/sameThreadHost.ts';
import { initialClusterState } from '../../../session/page/initialRun.ts';
import { EngineUpdateBuilder } from '../../../session/engine/engineUpdateBuilder.ts';
import { BranchHistory } from '../../../session/engine/history.ts';
import { monitorSimulation } from '../../../session/engine/replay.ts';
import type { Frame } from '../../../session/contract/frame.ts';
import { mergeEngineUpdate } from '../../../session/page/engineCluster.ts';
import type { Simulation } from '../../../simulation/simulation.ts';
import type { TraceEvent } from '../../../trace/event.ts';
import type { ReplayableRun } from './runs.ts';

/** Replays a run and returns all its events in order. */
export function replayAllEvents({ setup, commands, events: count }: ReplayableRun): readonly TraceEvent[] {
  const events: TraceEvent[] = [];
  const { simulation, host } = startSameThreadRun(setup, commands);
  simulation.onEvent((event) => events.push(event));
  runToEventCount(simulation, host, count);
  return events;
}

export interface ReplayedRunState {
  /** The frame that the page would receive at this moment. */
  readonly frame: Frame;
  readonly simulation: Simulation;
}

/**
 * Replays a run, and yields its state after each event whose number `wanted` accepts. The simulation is shared, so each result is
 * only valid until the next one is requested.
 */
export function* replayRunStates(
  { setup, commands, events }: ReplayableRun,
  wanted: (event: number) => boolean,
): Generator<ReplayedRunState> {
  const { simulation, host } = startSameThreadRun(setup, commands);
  const frames = new EngineUpdateBuilder();
  const history = new BranchHistory(0, 0, 0, null);
  const world = monitorSimulation(
    simulation,
    null,
    () => history,
    (event) => frames.noteEvent(event),
  );
  let state = { ...initialClusterState, setup };
  do {
    if (!wanted(simulation.eventCount)) continue;
    const update = frames.buildUpdate(world, history, [history]);
    state = { ...state, ...mergeEngineUpdate(state, { ...update, events: null }) };
    yield { frame: state.frame, simulation };
  } while (simulation.eventCount < events && runOneEvent(simulation, host, Infinity));
}
