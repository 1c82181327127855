// Simulates and records a run on the current thread before it is shown, so that the previous run stays on screen until the new
// one is complete.

import type { Resumable } from '../../base/resumable.ts';
import { startSameThreadRun, type SameThreadHost } from '../../hosts/inline/sameThreadHost.ts';
import type { Simulation } from '../../simulation/simulation.ts';
import type { RecordedCommand, RunCommand } from '../../trace/command.ts';
import type { EventId, VirtualMs } from '../../trace/ids.ts';
import { isClientRequestCommand } from '../../trace/request.ts';
import type { RunSetup } from '../../trace/run.ts';
import type { WorkProgress } from '../../trace/workProgress.ts';
import type { CommandResultIds } from '../contract/engineProtocol.ts';
import { BranchHistory } from './history.ts';
import { currentNodeRoles } from './nodeChanges.ts';
import { takeCheckpoint, replayResumably, monitorSimulation, type MonitoredSimulation } from './replay.ts';

/** Returns the event id and request id that `command` will get if it is applied now. A command's event is always the very next one. */
export function predictCommandResultIds(simulation: Simulation, command: RunCommand): CommandResultIds {
  return { event: simulation.eventCount + 1, request: isClientRequestCommand(command) ? simulation.requests.length + 1 : null };
}

/** The arguments of `Engine.open`, which opens a run: its starting configuration and, optionally, recorded commands to replay. */
export interface RunToOpen {
  readonly setup: RunSetup;
  readonly title?: string | null;
  /** Recorded commands. They are replayed up to `until` before the run is shown, so that the user can seek through their events. */
  readonly commands?: readonly RecordedCommand[];
  readonly until?: { readonly time: VirtualMs; readonly events: EventId } | null;
}

/** A run that is being simulated on this thread and recorded into `history`, but isn't shown yet. */
export interface OffscreenRun {
  readonly setup: RunSetup;
  readonly history: BranchHistory;
  readonly world: MonitoredSimulation;
  readonly host: SameThreadHost;
}

/**
 * Starts simulating a run, or one of its alternative continuations (branches), on this thread, and saves a checkpoint of the
 * initial state.
 */
export function startRecordedRun(
  setup: RunSetup,
  commands: readonly RecordedCommand[],
  history = new BranchHistory(0, 0, 0, null),
): OffscreenRun {
  const { simulation, host } = startSameThreadRun(setup, commands);
  const world = monitorSimulation(
    simulation,
    null,
    () => history,
    () => undefined,
  );
  history.setInitialNodes(currentNodeRoles(simulation));
  takeCheckpoint(world, history);
  history.commands = commands;
  return { setup, history, world, host };
}

/** Simulates a run that isn't displayed yet up to its recorded end `until`, which fills the run's history of events and checkpoints. */
export function* playRecordedRun(
  { world, host, history }: OffscreenRun,
  until: { readonly time: VirtualMs; readonly events: EventId },
): Resumable<WorkProgress, void> {
  const { simulation } = world;
  yield* replayResumably(simulation, host, { events: until.events, time: Infinity });
  // A different version of the core may produce more events than the one that recorded the run, and so reach the same commands
  // later. Continue by time until they have been applied.
  const expectedCommands = history.commands.filter(({ afterEvents }) => afterEvents < until.events);
  if (simulation.commandsDone < expectedCommands.length)
    yield* replayResumably(simulation, host, { events: Infinity, time: expectedCommands.at(-1)?.time ?? 0 });
  history.endTime = Math.max(history.endTime, until.time);
}
