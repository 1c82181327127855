/**
 * Captures a simulation's run up to its current time, as the input for exporting it as a scenario, either an ordinary one or one
 * with an explicit step per event (a schedule).
 */
import type { Simulation } from '../../simulation/simulation.ts';
import type { EventId, VirtualMs } from '../../trace/ids.ts';
import type { Run } from '../../trace/run.ts';

/** A run together with the time and event count at which it ends, ready to be exported. */
export interface ExportedRun {
  /** The setup, and only those commands that had taken effect by the end. */
  readonly run: Run;
  readonly title: string | null;
  readonly endTime: VirtualMs;
  readonly endEvents: EventId;
  /**
   * The indexes of the commands given while events were still due at the same virtual time, so that the time alone doesn't locate
   * them. The index after the last command stands for the end of the run.
   */
  readonly amid: readonly number[];
}

/** Captures the run of `simulation` up to its current moment, leaving out commands that haven't taken effect yet. */
export function captureRunForExport(simulation: Simulation, title: string | null): ExportedRun {
  const run = simulation.toRun();
  return {
    run: { ...run, commands: run.commands.slice(0, simulation.commandsDone) },
    title,
    endTime: simulation.now,
    endEvents: simulation.eventCount,
    amid: simulation.midInstantStops,
  };
}
