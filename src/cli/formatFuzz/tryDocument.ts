/**
 * Parses one mutated document and, if it is a valid scenario, runs it for a while. Exceptions, long stalls, and messages that are too
 * long or contain invisible characters are reported as findings.
 */
import { formatErrorWithStack } from '../../base/assert.ts';
import { decodeScenario } from '../../scenarios/decode/decode.ts';
import { ScenarioError } from '../../scenarios/decode/reader.ts';
import type { Scenario } from '../../scenarios/decodedScenario.ts';
import { type ScenarioOutcome, runScenarioResumable } from '../../scenarios/runner.ts';
import { createSameThreadSimulation } from '../../session/engine/inlineWorld.ts';
import { englishScenarioReasonFormatter } from '../../i18n/en/scenarioReasons.ts';
import { formatScenarioProblems } from '../reports/scenarioReport.ts';

/** A run is cancelled after this much real time. */
const RUN_MAX_MS = 10_000;
/** The longest that the work may go without yielding. A user can't cancel it during that time. */
const MAX_SLICE_MS = 2000;
const MAX_ERROR_LENGTH = 320;
const INVISIBLE_CHARACTER = /[\p{C}\p{Zl}\p{Zp}]/u;

export interface ScenarioFuzzOutcome {
  /**
   * How the trial ended.
   * - `refused`: the parser rejected the document.
   * - `read`: it was parsed, and no run was requested.
   * - `ran`: it ran to its end, or threw.
   * - `calledOff`: the run reached a limit and was cancelled.
   */
  readonly ending: 'refused' | 'read' | 'ran' | 'calledOff';
  readonly findings: readonly string[];
  /** The longest time without a chance to cancel, in real ms. */
  readonly longestSliceMs: number;
  readonly events: number;
}

export interface ScenarioFuzzLimits {
  /** The run is cancelled after this many events. With 0, the document is only parsed. */
  readonly events: number;
  /** Returns the real time in ms. Tests pass a constant clock. */
  readonly clock: () => number;
}

/** Parses and runs the document in `text`, and reports anything that was mishandled. */
export function tryFuzzedScenario(text: string, { events, clock }: ScenarioFuzzLimits): ScenarioFuzzOutcome {
  const findings: string[] = [];
  const started = clock();
  let longestSliceMs = 0;
  const endSlice = (since: number): number => {
    const now = clock();
    longestSliceMs = Math.max(longestSliceMs, now - since);
    return now;
  };
  const done = (ending: ScenarioFuzzOutcome['ending'], eventCount = 0): ScenarioFuzzOutcome => {
    endSlice(since);
    if (longestSliceMs > MAX_SLICE_MS) findings.push(`the run could not be cancelled for ${Math.round(longestSliceMs)} ms`);
    return { ending, findings, longestSliceMs, events: eventCount };
  };
  let since = started;
  const scenario = parseChecked(text, findings);
  since = endSlice(since);
  if (scenario === null) return done('refused');
  if (events === 0) return done('read');
  try {
    const world = createSameThreadSimulation(scenario.setup);
    const work = runScenarioResumable(scenario, world, englishScenarioReasonFormatter);
    for (;;) {
      const next = work.next();
      since = endSlice(since);
      if (next.done === true) {
        findings.push(...findUnprintableReports(scenario, next.value));
        return done('ran', world.simulation.eventCount);
      }
      if (world.simulation.eventCount > events || since - started > RUN_MAX_MS) return done('calledOff', world.simulation.eventCount);
    }
  } catch (error) {
    findings.push(`it threw ${formatErrorWithStack(error)}`);
    return done('ran');
  }
}

function parseChecked(text: string, findings: string[]): Scenario | null {
  try {
    return decodeScenario(text);
  } catch (error) {
    if (!(error instanceof ScenarioError)) findings.push(`reading it threw ${formatErrorWithStack(error)}`);
    else {
      const { message } = error;
      if (message.length > MAX_ERROR_LENGTH) findings.push(`a refusal of ${message.length} characters: ${message}`);
      if (INVISIBLE_CHARACTER.test(message)) findings.push(`a refusal with something unseen in it: ${JSON.stringify(message)}`);
    }
    return null;
  }
}

function findUnprintableReports(scenario: Scenario, outcome: ScenarioOutcome): string[] {
  return formatScenarioProblems(scenario, outcome)
    .filter((line) => INVISIBLE_CHARACTER.test(line))
    .map((line) => `a report with something unseen in it: ${JSON.stringify(line)}`);
}
