/**
 * Advances a run to the position that corresponds to a given position in another run with the same commands, so that the two can
 * be compared side by side.
 */
import type { Simulation } from '../../simulation/simulation.ts';
import type { RecordedCommand } from '../../trace/command.ts';
import type { VirtualMs } from '../../trace/ids.ts';
import type { RunIndependentPosition } from '../contract/comparison.ts';
import type { RunMetricsCounter } from './runMetricsCounter.ts';

/** A run that can be advanced one event at a time. */
export interface SteppableRun {
  readonly simulation: Simulation;
  readonly tally: RunMetricsCounter;
  /** Executes the next event if it is due by `until`. Returns false if there is none. */
  readonly runOne: (until: VirtualMs) => boolean | Promise<boolean>;
}

/** Returns the run's current position in a form that also applies to another run with the same commands. */
export function currentMoment({ simulation, tally }: Omit<SteppableRun, 'runOne'>): RunIndependentPosition {
  const { now, commandsDone } = simulation;
  const more = simulation.nextEventAt() === now;
  return { time: now, commands: commandsDone, events: more ? tally.eventsInInstant(now) : null };
}

/** Returns whether the position `moment` in a run can be reached by playing forwards from the current one. */
export function canPlayForwardTo({ simulation, tally }: Omit<SteppableRun, 'runOne'>, moment: RunIndependentPosition): boolean {
  const { now, commandsDone } = simulation;
  if (now !== moment.time) return now < moment.time;
  if (commandsDone !== moment.commands) return commandsDone < moment.commands;
  return moment.events === null || tally.eventsInInstant(now) <= moment.events;
}

/**
 * Advances a run to the position `moment`, which may come from another run with the same commands. `commands` are the commands
 * recorded for this run.
 *
 * Event ids can't be compared between runs, so a moment consists of a time, a command count, and a count of events since the last
 * command at that time. For `{ time: 50, commands: 2, events: 1 }` this executes all events before 50 ms, continues until two
 * commands have been applied, and then executes one more event at 50 ms. If this run has fewer events at that time, it executes
 * all of them.
 */
export async function advanceToMoment(
  run: SteppableRun,
  moment: RunIndependentPosition,
  commands: readonly RecordedCommand[],
): Promise<void> {
  const { simulation, tally, runOne } = run;
  const dueAt = (): VirtualMs => simulation.nextEventAt() ?? Infinity;
  const commandIsNext = (): boolean => {
    const next = commands[simulation.commandsDone];
    return next !== undefined && next.afterEvents <= simulation.eventCount;
  };
  while (dueAt() < moment.time && (await runOne(moment.time)));
  while (simulation.commandsDone < moment.commands && dueAt() <= moment.time && (await runOne(moment.time)));
  const wanted = moment.events ?? Infinity;
  while (dueAt() === moment.time && !commandIsNext() && tally.eventsInInstant(moment.time) < wanted && (await runOne(moment.time)));
  simulation.waitUntil(moment.time);
  // Time doesn't pass by itself in manual mode, but a scenario's steps may have moved the other run's clock.
  if (simulation.setup.network.mode === 'manual' && dueAt() >= moment.time) simulation.advanceManualTime(moment.time);
}
