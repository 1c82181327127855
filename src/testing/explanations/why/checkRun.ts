/** Steps through a run, requests every explanation at regular intervals, and checks each against the run. */
import type { Explanation } from '../../../session/facts/why/whyQuestions.ts';
import type { Frame } from '../../../session/contract/frame.ts';
import type { Simulation } from '../../../simulation/simulation.ts';
import { plainText } from '../../../i18n/text.ts';
import { whyWords as words } from '../../../i18n/en/why/whyWords.ts';
import { explainMessages, explainNodesAndEntries, explainEventAndWhatIfs } from './allExplanations.ts';
import { falseClaimsInExplanation } from './checkExplanation.ts';
import { replayRunStates } from './moments.ts';
import { SimulationGroundTruth } from './simulationGroundTruth.ts';
import { RecordedRunHistory } from './recordedRunHistory.ts';
import type { ReplayableRun } from './runs.ts';

/**
 * How many events a test simulates between two verifications of the "why?" explanations. Explanations that need a dry run (a
 * simulated hypothetical event) cost ten times as much as those of nodes and entries, so they have their own interval.
 */
export interface EventsBetweenExplanationChecks {
  readonly nodesAndEntries: number;
  readonly dryRuns: number;
}

/** Counts the positions in a run and the kinds of "Why?" explanation that the tests have checked, across all runs. */
export class ExplanationCoverage {
  moments = 0;
  readonly kinds = new Map<string, number>();

  add({ about }: Explanation): void {
    this.kinds.set(about.kind, (this.kinds.get(about.kind) ?? 0) + 1);
  }
}

/**
 * Checks the "Why?" explanations of a run against what really happened. Returns one message per false claim, with the text of the
 * first explanation that made it.
 */
export function findFalseClaimsInRun(
  made: ReplayableRun,
  { nodesAndEntries: every, dryRuns }: EventsBetweenExplanationChecks,
  coverage: ExplanationCoverage,
): string[] {
  const run = new RecordedRunHistory(made);
  const found = new Map<string, string>();
  for (const { frame, simulation } of replayRunStates(made, (event) => event % every === 0 || event % dryRuns === 0)) {
    const now = new SimulationGroundTruth(run, simulation);
    coverage.moments += 1;
    for (const why of explanationsAt(frame, simulation, run, frame.eventCount % every === 0, frame.eventCount % dryRuns === 0)) {
      coverage.add(why);
      for (const claim of falseClaimsInExplanation(why, now)) {
        const key = `${why.about.kind}: ${claim}`;
        if (!found.has(key)) found.set(key, `event ${frame.eventCount}, not so: ${claim}. ${asText(why)}`);
      }
    }
  }
  return [...found.values()];
}

function* explanationsAt(
  frame: Frame,
  simulation: Simulation,
  { events }: RecordedRunHistory,
  includesNodes: boolean,
  includesDryRuns: boolean,
): Generator<Explanation> {
  if (includesNodes) yield* explainNodesAndEntries(frame, events);
  if (!includesDryRuns) return;
  yield* explainEventAndWhatIfs(frame, events, simulation);
  for (const { why } of explainMessages(frame, events, simulation)) if (why !== null) yield why;
}

function asText(why: Explanation): string {
  const { question, answer, remark } = words.format(why);
  return [question, answer, remark].map(plainText).join(' ').trim();
}
