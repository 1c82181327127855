/** Steps through a run, requests every explanation at regular intervals, and checks each against the run. */
import type { Explanation } from '../../../session/facts/why/whyQuestions.ts';
import type { Frame } from '../../../session/contract/frame.ts';
import type { Simulation } from '../../../simulation/simulation.ts';
import { plainText } from '../../../i18n/text.ts';
import { whyWords as words } from '../../../i18n/en/why/whyWords.ts';
import { askedOfMessages, askedOfNodes, askedOfWhatMayCome } from './ask.ts';
import { untrue } from './held.ts';
import { momentsOf } from './moments.ts';
import { Now } from './now.ts';
import { RunRecord } from './record.ts';
import type { MadeRun } from './runs.ts';

/**
 * How many events lie between checks. Explanations that need a dry run cost ten times as much as those of nodes and entries, so
 * they have their own interval.
 */
export interface HowOften {
  readonly asked: number;
  readonly foreseen: number;
}

/** Counts the moments and the kinds of explanation that were checked, across all runs. */
export class Asked {
  moments = 0;
  readonly kinds = new Map<string, number>();

  add({ about }: Explanation): void {
    this.kinds.set(about.kind, (this.kinds.get(about.kind) ?? 0) + 1);
  }
}

/** Returns one message per false claim, with the text of the first explanation that made it. */
export function untrueIn(made: MadeRun, { asked: every, foreseen }: HowOften, asked: Asked): string[] {
  const run = new RunRecord(made);
  const found = new Map<string, string>();
  for (const { frame, simulation } of momentsOf(made, (event) => event % every === 0 || event % foreseen === 0)) {
    const now = new Now(run, simulation);
    asked.moments += 1;
    for (const why of answersAt(frame, simulation, run, frame.eventCount % every === 0, frame.eventCount % foreseen === 0)) {
      asked.add(why);
      for (const claim of untrue(why, now)) {
        const key = `${why.about.kind}: ${claim}`;
        if (!found.has(key)) found.set(key, `event ${frame.eventCount}, not so: ${claim}. ${asText(why)}`);
      }
    }
  }
  return [...found.values()];
}

function* answersAt(
  frame: Frame,
  simulation: Simulation,
  { events }: RunRecord,
  stands: boolean,
  mayCome: boolean,
): Generator<Explanation> {
  if (stands) yield* askedOfNodes(frame, events);
  if (!mayCome) return;
  yield* askedOfWhatMayCome(frame, events, simulation);
  for (const { why } of askedOfMessages(frame, events, simulation)) if (why !== null) yield why;
}

function asText(why: Explanation): string {
  const { question, answer, remark } = words.format(why);
  return [question, answer, remark].map(plainText).join(' ').trim();
}
