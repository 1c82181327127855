/** Reduces a run that the fuzzer found, and writes it as a scenario. */
import { runToCompletion } from '../../base/resumable.ts';
import { startInlineRun, runToEventCount } from '../../hosts/inline/inlineHost.ts';
import type { FuzzRunResult } from '../../fuzzer/fuzzRun.ts';
import { createFuzzTarget } from '../../fuzzer/fuzzTarget.ts';
import { createReproductionRun, shrinkFailedRun } from '../../fuzzer/shrink.ts';
import { playCandidate } from '../../fuzzer/shrinkCandidate.ts';
import { exportScenario, formatScenario } from '../../scenarios/export/export.ts';
import { captureRunForExport } from '../../scenarios/export/exportedRun.ts';
import type { EventId } from '../../trace/ids.ts';
import type { Run } from '../../trace/run.ts';
import { describeFailure } from '../../i18n/en/fuzzWords.ts';
import { plainText } from '../../i18n/text.ts';

export interface ReducedFuzzRun {
  readonly run: Run;
  /** The event at which it fails. */
  readonly event: EventId;
  /** What is wrong, as a sentence. */
  readonly detail: string;
}

/** A smaller run that fails in the same way; null if there is none. */
export function reduceFailure(result: FuzzRunResult, bugs: readonly string[]): ReducedFuzzRun | null {
  const { finding } = result;
  if (finding === null || finding.harm.kind === 'overlong') return null;
  const quarry = createFuzzTarget({ bugs });
  const trial = runToCompletion(shrinkFailedRun(quarry, { ...result, finding }));
  if (trial === null) return null;
  const small = createReproductionRun(quarry, trial.setup, finding.harm);
  playCandidate(small, trial);
  return (
    small.finding && { run: small.simulation.toRun(), event: small.finding.event, detail: plainText(describeFailure(small.finding.harm)) }
  );
}

/** The text of a scenario file that plays the run up to the event at which it fails. */
export function scenarioText({ run, event, detail }: ReducedFuzzRun, name: string): string {
  const { simulation, host } = startInlineRun(run, run.commands);
  runToEventCount(simulation, host, event);
  return formatScenario({ ...exportScenario(captureRunForExport(simulation, name)), description: detail });
}
