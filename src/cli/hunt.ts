/**
 * `npm run --silent hunt -- [BUG]`
 *
 * Looks for a run that shows a bug of the zoo, makes it small, and prints it as a scenario: a file that the page opens.
 * Without a name it says how soon each of them is found. Exit code 0: found; 1: not found; 2: there is no such bug.
 */
import { findBug, rulesWith } from '../bugs/registry.ts';
import { printScenario } from '../scenarios/export/export.ts';
import { coneScheduleOf, scheduleOf } from '../scenarios/schedule/schedule.ts';
import { createInlineWorld } from '../session/engine/inlineWorld.ts';
import { harmText } from '../words/en/huntWords.ts';
import { plain } from '../words/text.ts';
import { callOf, printWhole } from './terminal.ts';
import { hunt, huntZoo } from './fuzz/huntFailure.ts';
import { shrink } from '../hunt/shrink.ts';

const FIRST_SEED = 1;
const MOST_SEEDS = 3000;
/** For the table of all bugs. */
const STARTS = 5;
const SEEDS_EACH = 300;

function huntOne(bug: string): number {
  const rules = rulesWith([bug]);
  const { seeds, events, found } = hunt(FIRST_SEED, MOST_SEEDS, { bugs: [bug] });
  if (found === null) {
    console.error(`No run shows it: ${seeds} runs with ${events} events.`);
    return 1;
  }
  const { finding, run } = found;
  console.error(`${finding.property}: ${plain(harmText(finding.harm))}\nSeen in run ${seeds}, event ${finding.event}. Making it small …`);
  const shrunk = shrink(run, finding, rules);
  const [small, at] = shrunk === null ? [run, finding.event] : [shrunk.run, shrunk.finding.event];
  const played = { run: small, title: `Shows the bug ${findBug(bug)?.name ?? bug}`, endEvents: at };
  const world = (...[setup, commands]: Parameters<Parameters<typeof scheduleOf>[1]>) => createInlineWorld(setup, { commands });
  const { document } = shrunk === null ? scheduleOf(played, world) : coneScheduleOf(played, at, world);
  console.error(`${document.steps?.length ?? 0} steps show it. Save them in a file and open it on the page.`);
  printWhole(printScenario(document));
  return 0;
}

const [bug, ...more] = process.argv.slice(2);
try {
  if (more.length > 0 || bug?.startsWith('-') === true) throw new RangeError(`usage: ${callOf('hunt')} [BUG]`);
  if (bug !== undefined) process.exitCode = huntOne(bug);
  else process.exitCode = huntZoo(FIRST_SEED, SEEDS_EACH, STARTS, { arm: null }, (line) => console.log(line)) ? 0 : 1;
} catch (error) {
  if (!(error instanceof RangeError)) throw error;
  console.error(error.message);
  process.exitCode = 2;
}
