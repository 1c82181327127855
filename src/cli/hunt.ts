/**
 * `npm run --silent hunt -- [BUG]`
 *
 * Looks for a run that shows a bug of the zoo, makes it small, and prints it as a scenario: a file that the page opens.
 * Without a name it says how soon each of them is found. Exit code 0: found; 1: not found; 2: there is no such bug.
 */
import { finish } from '../base/pieces.ts';
import { hunt } from '../hunt/hunt.ts';
import { printScenario } from '../scenarios/export/export.ts';
import { harmText } from '../words/en/huntWords.ts';
import { plain } from '../words/text.ts';
import { callOf, printWhole } from './terminal.ts';
import { huntZoo } from './fuzz/huntFailure.ts';

const FIRST_SEED = 1;
/** For the table of all bugs. */
const STARTS = 5;
const SEEDS_EACH = 300;

function huntOne(bug: string): number {
  const { runs, events, find } = finish(hunt({ bugs: [bug] }, FIRST_SEED));
  if (find === null) {
    console.error(`No run shows it: ${runs} runs with ${events} events.`);
    return 1;
  }
  console.error(`${find.property}: ${plain(harmText(find.harm))}`);
  printWhole(printScenario(find.scenario));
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
