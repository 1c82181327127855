/** Reads one hostile document and, if it is a scenario, runs it for a while. Whatever goes wrong with that is a finding. */
import { formatErrorWithStack } from '../../base/assert.ts';
import { decodeScenario } from '../../scenarios/decode/decode.ts';
import { ScenarioError } from '../../scenarios/decode/reader.ts';
import type { Scenario } from '../../scenarios/decodedScenario.ts';
import { type ScenarioOutcome, runScenarioResumable } from '../../scenarios/runner.ts';
import { createInlineWorld } from '../../session/engine/inlineWorld.ts';
import { englishReasonFormatter } from '../../i18n/en/scenarioReasons.ts';
import { scenarioProblems } from '../reports/scenarioReport.ts';

/** A run that goes on for longer is called off. */
const RUN_MAX_MS = 10_000;
/** Longer than anybody waits without a word. */
const SILENCE_MAX_MS = 2000;
const REFUSAL_MAX = 320;
const UNSEEN = /[\p{C}\p{Zl}\p{Zp}]/u;

export interface DocumentTrial {
  /** `refused`: a sentence said why; `read`: it wasn't to be run; `ran`: to its end; `calledOff`: it goes on for longer. */
  readonly came: 'refused' | 'read' | 'ran' | 'calledOff';
  readonly findings: readonly string[];
  /** The longest that nothing could be called off, in real milliseconds. */
  readonly longestSliceMs: number;
  readonly events: number;
}

export interface TrialBounds {
  /** Whether it is run at all, and after how many events it is called off. */
  readonly events: number;
  /** Real milliseconds; a test has none. */
  readonly clock: () => number;
}

/** Tries the document that `text` is. */
export function tryDocument(text: string, { events, clock }: TrialBounds): DocumentTrial {
  const findings: string[] = [];
  const started = clock();
  let longestSliceMs = 0;
  const heard = (since: number): number => {
    const now = clock();
    longestSliceMs = Math.max(longestSliceMs, now - since);
    return now;
  };
  const done = (came: DocumentTrial['came'], happened = 0): DocumentTrial => {
    heard(since);
    if (longestSliceMs > SILENCE_MAX_MS) findings.push(`nothing could be called off for ${Math.round(longestSliceMs)} ms`);
    return { came, findings, longestSliceMs, events: happened };
  };
  let since = started;
  const scenario = readIt(text, findings);
  since = heard(since);
  if (scenario === null) return done('refused');
  if (events === 0) return done('read');
  try {
    const world = createInlineWorld(scenario.setup);
    const pieces = runScenarioResumable(scenario, world, englishReasonFormatter);
    for (;;) {
      const next = pieces.next();
      since = heard(since);
      if (next.done === true) {
        findings.push(...saidWrong(scenario, next.value));
        return done('ran', world.simulation.eventCount);
      }
      if (world.simulation.eventCount > events || since - started > RUN_MAX_MS) return done('calledOff', world.simulation.eventCount);
    }
  } catch (error) {
    findings.push(`it threw ${formatErrorWithStack(error)}`);
    return done('ran');
  }
}

function readIt(text: string, findings: string[]): Scenario | null {
  try {
    return decodeScenario(text);
  } catch (error) {
    if (!(error instanceof ScenarioError)) findings.push(`reading it threw ${formatErrorWithStack(error)}`);
    else {
      const { message } = error;
      if (message.length > REFUSAL_MAX) findings.push(`a refusal of ${message.length} characters: ${message}`);
      if (UNSEEN.test(message)) findings.push(`a refusal with something unseen in it: ${JSON.stringify(message)}`);
    }
    return null;
  }
}

function saidWrong(scenario: Scenario, outcome: ScenarioOutcome): string[] {
  return scenarioProblems(scenario, outcome)
    .filter((line) => UNSEEN.test(line))
    .map((line) => `a report with something unseen in it: ${JSON.stringify(line)}`);
}
