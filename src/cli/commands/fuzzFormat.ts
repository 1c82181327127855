/**
 * `raft-playground fuzz-format`: reads and runs mutated scenario files. An invalid file must get a short error message, and a long run
 * must pause often enough to be cancelled.
 */
import { countWithNoun, pluralize } from '../../i18n/en/nouns.ts';
import { generateMutatedScenario } from '../formatFuzz/mutate.ts';
import { tryFuzzedScenario } from '../formatFuzz/tryDocument.ts';
import { defineCommand, EXIT_CODES } from '../parser/command.ts';
import { integerParser, integerRangeParser } from '../parser/values.ts';

const MAX_FINDINGS = 10;
const LOG_PROGRESS_MS = 10_000;

export const fuzzScenarioParserCommand = defineCommand(
  {
    name: 'fuzz-format',
    summary: 'Fuzz the reader of scenario files',
    usage: ['[OPTIONS] [A..B]'],
    operands: { 'A..B': 'The numbers of the generated files. Default: 1..2000' },
    maxOperands: 1,
    options: {
      'run-every': { value: 'N', parse: integerParser(), help: 'Run every N-th file; 0 runs none. Default: 1' },
      events: { value: 'N', parse: integerParser(), help: 'Stop a run after N events. Default: 100000' },
    },
    examples: [['1..500 --run-every 10', 'Read 500 files, and run 50 of them']],
    exitCodes: '0: no finding. 1: a file was mishandled. 2: invalid input.',
  },
  ({ options: { 'run-every': runEvery = 1, events = 100_000 }, operands: [range = '1..2000'] }, { print, progress, now }) => {
    const { first, last } = integerRangeParser(range, 'fuzz-format');
    const count = { refused: 0, read: 0, ran: 0, calledOff: 0 };
    const longestSlice = { ms: 0, document: first };
    let [findings, totalEvents] = [0, 0];
    for (let number = first; number <= last && findings < MAX_FINDINGS; number += 1) {
      const runs = runEvery > 0 && number % runEvery === 0;
      const trial = tryFuzzedScenario(generateMutatedScenario(number), { events: runs ? events : 0, clock: now });
      count[trial.ending] += 1;
      totalEvents += trial.events;
      if (trial.longestSliceMs > longestSlice.ms) Object.assign(longestSlice, { ms: trial.longestSliceMs, document: number });
      findings += trial.findings.length;
      for (const finding of trial.findings) print(`document ${number}: ${finding}\n`);
      progress(`document ${number}: ${JSON.stringify(count)}`, LOG_PROGRESS_MS);
    }
    const { refused, read, ran, calledOff } = count;
    print(
      `${countWithNoun(refused + read + ran + calledOff, 'document')}: ${refused} refused, ${read} read, ${ran} run to ${pluralize(ran, 'its', 'their')} end, ${calledOff} cancelled; ` +
        `${countWithNoun(totalEvents, 'event')}; at most ${Math.round(longestSlice.ms)} ms without a pause (document ${longestSlice.document}); ${countWithNoun(findings, 'finding')}\n`,
    );
    return findings > 0 ? EXIT_CODES.failed : EXIT_CODES.ok;
  },
);
