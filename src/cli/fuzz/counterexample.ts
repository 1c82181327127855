/** Shrinks a failing run that the fuzzer found, and formats it as a scenario. */
import { runToCompletion } from '../../base/resumable.ts';
import { startSameThreadRun, runToEventCount } from '../../hosts/inline/sameThreadHost.ts';
import type { FuzzRunResult } from '../../fuzzer/fuzzRun.ts';
import { createFuzzTarget } from '../../fuzzer/fuzzTarget.ts';
import { createReproductionRun, shrinkFailedRun } from '../../fuzzer/shrink.ts';
import { playShrinkCandidate } from '../../fuzzer/shrinkCandidate.ts';
import { runToScenarioDocument, formatScenarioJson } from '../../scenarios/export/export.ts';
import { captureRunForExport } from '../../scenarios/export/exportedRun.ts';
import type { EventId } from '../../trace/ids.ts';
import type { Run } from '../../trace/run.ts';
import { describeFuzzFailure } from '../../i18n/en/fuzzWords.ts';
import { plainText } from '../../i18n/text.ts';

export interface ShrunkFuzzRun {
  readonly run: Run;
  /** The event at which the run fails. */
  readonly event: EventId;
  /** A sentence that describes the failure. */
  readonly detail: string;
}

/** Returns a smaller run that fails in the same way, or null if none was found. */
export function shrinkFuzzFailure(result: FuzzRunResult, bugs: readonly string[]): ShrunkFuzzRun | null {
  const { finding } = result;
  if (finding === null || finding.harm.kind === 'overlong') return null;
  const target = createFuzzTarget({ bugs });
  const candidate = runToCompletion(shrinkFailedRun(target, { ...result, finding }));
  if (candidate === null) return null;
  const small = createReproductionRun(target, candidate.setup, finding.harm);
  playShrinkCandidate(small, candidate);
  return (
    small.finding && {
      run: small.simulation.toRun(),
      event: small.finding.event,
      detail: plainText(describeFuzzFailure(small.finding.harm)),
    }
  );
}

/** Returns the text of a scenario file that replays the run up to the failing event. */
export function formatCounterexampleScenario({ run, event, detail }: ShrunkFuzzRun, name: string): string {
  const { simulation, host } = startSameThreadRun(run, run.commands);
  runToEventCount(simulation, host, event);
  return formatScenarioJson({ ...runToScenarioDocument(captureRunForExport(simulation, name)), description: detail });
}
