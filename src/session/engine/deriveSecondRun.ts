/**
 * Derives the second run of a side-by-side comparison. That run is a pure function of the first run and of the settings or steps that were
 * changed for the comparison.
 */
import { startSameThreadRun, runOneEvent } from '../../hosts/inline/sameThreadHost.ts';
import type { RecordedCommand } from '../../trace/command.ts';
import type { EventId, VirtualMs } from '../../trace/ids.ts';
import type { RunSetup } from '../../trace/run.ts';
import type { CommandResultIds } from '../contract/engineProtocol.ts';
import type { RunIndependentPosition, RunSimulatedSoFar, SecondClusterRefusedCommand } from '../contract/comparison.ts';
import { translateCommandBetweenRuns } from '../contract/translateCommand.ts';
import type { CancellableWork } from './cancellableWork.ts';
import { predictCommandResultIds } from './prepareRun.ts';
import { currentMoment, type SteppableRun, advanceToMoment } from './moments.ts';
import { simulationProgress } from './replay.ts';
import { RunMetricsCounter } from './runMetricsCounter.ts';
import type { ResolvedComparedSteps } from './separateSteps.ts';

/** The commands for the second cluster of a side-by-side comparison, and how they correspond to those of the first cluster's run. */
export interface DerivedComparisonRun {
  readonly commands: readonly RecordedCommand[];
  /** For each command of the first run, its result in the second run. Null if the second run refused it or didn't get it. */
  readonly results: readonly (CommandResultIds | null)[];
  /** Commands of the first run that the second run refused. They are not part of `commands`. */
  readonly refused: readonly SecondClusterRefusedCommand[];
  /** Number of events in the second run at the time when the first run ends. */
  readonly endEvents: EventId;
}

/**
 * Replays `run` in lockstep with a second run that uses `setup`, and applies each command to both at the same moment. Message ids
 * differ between the runs, so a command about a message is translated to the matching message of the second run. With `own`, each
 * run begins with the commands of its own steps.
 */
export async function deriveComparisonRun(
  run: RunSimulatedSoFar,
  setup: RunSetup,
  work: CancellableWork,
  own?: ResolvedComparedSteps,
): Promise<DerivedComparisonRun> {
  const ownOfFirst = run.commands.slice(0, own?.separate.a.kept ?? 0);
  const ownOfSecond = own?.commands ?? [];
  const first = createSteppableRun(run.setup, work, ownOfFirst);
  const second = createSteppableRun(setup, work, ownOfSecond);
  const commandsDue = (): number => Math.max(ownOfSecond.length, second.simulation.commandsDone);
  const refused: SecondClusterRefusedCommand[] = [];
  const results: (CommandResultIds | null)[] = ownOfFirst.map(() => null);
  for (const [index, { time, afterEvents, command }] of run.commands.entries()) {
    if (index < ownOfFirst.length) continue;
    const moment = { ...(await replayUntil(first, afterEvents, time)), commands: commandsDue() };
    await advanceToMoment(second, moment, []);
    const translated = translateCommandBetweenRuns(command, first.simulation.inFlight(), second.simulation.inFlight());
    const reason = 'refused' in translated ? translated.refused : second.simulation.checkCommand(translated.command);
    results.push(reason === null ? predictCommandResultIds(second.simulation, command) : null);
    if (reason !== null) refused.push({ index, time, command, reason });
    else if ('command' in translated) await applyCommand(second, translated.command);
    if (first.simulation.checkCommand(command) === null) await applyCommand(first, command);
  }
  await advanceToMoment(second, { time: run.endTime, commands: commandsDue(), events: run.endInInstant }, []);
  const commands = [...ownOfSecond, ...second.simulation.toRun().commands.slice(ownOfSecond.length)];
  return { commands, results, refused, endEvents: second.simulation.eventCount };
}

/** Starts a run on this thread that can be advanced one event at a time, pausing whenever `work` is due to yield. */
export function createSteppableRun(setup: RunSetup, work: CancellableWork, commands: readonly RecordedCommand[] = []): SteppableRun {
  const { simulation, host } = startSameThreadRun(setup, commands);
  const tally = new RunMetricsCounter();
  simulation.onEvent((event) => tally.add(event, simulation));
  const one = async (until: number): Promise<boolean> => {
    if (work.isPauseDue()) await work.pause(simulationProgress(simulation));
    return runOneEvent(simulation, host, until);
  };
  return { simulation, tally, runOne: one };
}

/** Replays a run to a position that was recorded in it, and returns that position in a form that applies to other runs. */
export async function replayUntil(run: SteppableRun, events: EventId, time: VirtualMs): Promise<RunIndependentPosition> {
  const { simulation } = run;
  while (simulation.eventCount < events && (await run.runOne(Infinity)));
  if (simulation.setup.network.mode === 'manual') simulation.advanceManualTime(time);
  else if (simulation.now < time) await run.runOne(time);
  return currentMoment(run);
}

async function applyCommand({ simulation, runOne: one }: SteppableRun, command: RecordedCommand['command']): Promise<void> {
  simulation.recordCommand(command);
  await one(simulation.now);
}
