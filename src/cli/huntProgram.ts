/** The command line of hunts, without the process around it. */
import { readFileSync } from 'node:fs';
import { parseArgs } from 'node:util';
import { didYouMean } from '../base/nearest.ts';
import { grouped } from '../base/numberText.ts';
import { finish } from '../base/pieces.ts';
import { printable, quote } from '../base/quote.ts';
import { bugZoo } from '../bugs/zoo.ts';
import { allowCode } from '../hosts/nodeProgram.ts';
import { hunt } from '../fuzzer/hunt.ts';
import { HUNT_EVENTS, HUNT_FAULTS, type HuntBudget, type HuntFind, type HuntTarget, isConclusive } from '../fuzzer/huntFind.ts';
import { checkCode, runCode } from '../userCode/runCode.ts';
import { paperRules } from '../raft/rules.ts';
import { decodeScenario } from '../scenarios/decode/decode.ts';
import { ScenarioDefect } from '../scenarios/decode/reader.ts';
import { printScenario } from '../scenarios/export/export.ts';
import { playwrightTestOfFind } from '../session/driving/testText.ts';
import { textOf } from '../session/importedLogs/decodeBytes.ts';
import { linkOfFind } from '../session/links/findExports.ts';
import { codeLens } from '../session/sandbox/huntJob.ts';
import type { ClusterCode } from '../trace/run.ts';
import { hunting } from '../i18n/en/huntWords.ts';
import { slipSentence } from '../i18n/en/slips.ts';
import { plain } from '../i18n/text.ts';
import { huntTableHead, huntTableRow, timeHunts } from './bench/huntBench.ts';
import { bugNameOf } from './bugArgument.ts';
import { type FuzzArgs, parseArgs as readFuzzArgs, seedsIn } from './fuzz/args.ts';
import { codeNotRun, EXIT_FAILED, EXIT_INVALID, EXIT_OK, EXIT_UNDECIDED, type Terminal } from './scenarioProgram.ts';
import { callersFile, callOf, Misuse } from './terminal.ts';

const USAGE = `usage: ${callOf('hunt')} [FILE | BUG | --core] [options] > found.json

Looks for a run in which something goes wrong, and prints the shortest one that it finds.

  FILE.js, FILE.ts  your own Raft. The file runs on this machine, like any script of yours
  FILE.json         a scenario: every run has its cluster, options, network, disk and bugs
  BUG, --bug BUG    a bug of the zoo, by name or number
  --core            plain Raft, in clusters of every kind
  with none of them: a table of how soon each bug of the zoo is found

  --nodes S1,S2     only these nodes run your code, and the others run ours
  --rule NAME       your file is only this rule, such as logIsUpToDate
  --run-code        runs the code that a scenario holds
  --faults LIST     only this trouble: none, or some of ${HUNT_FAULTS.join(',')}
  --seed N, --seeds A..B  one hunt for each seed, until one finds something (default: 1)
  --shard i/n       only the i-th of n equal parts of the seeds
  --runs N, --events N  when one hunt gives up (default: ${grouped(HUNT_EVENTS)} events, under a minute)
  --as FORM         prints the find as a scenario (default), a link, or a Playwright test

Exit code 0: nothing was found; 1: something was; 2: the call is wrong; 3: the runs allow no verdict.
For a bug of the zoo alone, 0 means that it was found, and 1 that it wasn't.`;

const OPTIONS = {
  bug: { type: 'string', multiple: true },
  core: { type: 'boolean' },
  nodes: { type: 'string' },
  rule: { type: 'string' },
  'run-code': { type: 'boolean' },
  faults: { type: 'string' },
  seed: { type: 'string' },
  seeds: { type: 'string' },
  shard: { type: 'string' },
  runs: { type: 'string' },
  events: { type: 'string' },
  as: { type: 'string' },
  help: { type: 'boolean', short: 'h' },
} as const;

type HuntArguments = ReturnType<typeof parseArgs<{ options: typeof OPTIONS; allowPositionals: true }>>;

const forms: Readonly<Record<string, (find: HuntFind, title: string) => string>> = {
  scenario: (find, name) => printScenario({ ...find.scenario, name, description: plain(hunting.harm(find)) }),
  link: (find, title) => `${linkOfFind(find, title)}\n`,
  test: playwrightTestOfFind,
};

/** Hunts; gives the exit code. */
export function huntProgram(args: readonly string[], terminal: Pick<Terminal, 'print' | 'complain'>): number {
  try {
    return run(readArguments(args), terminal);
  } catch (error) {
    if (!(error instanceof Misuse || error instanceof ScenarioDefect)) throw error;
    terminal.complain(error.message);
    return EXIT_INVALID;
  }
}

function run(given: HuntArguments, { print, complain }: Pick<Terminal, 'print' | 'complain'>): number {
  const { values } = given;
  if (values.help === true) {
    print(`${USAGE}\n`);
    return EXIT_OK;
  }
  const { as = 'scenario' } = values;
  const form = Object.hasOwn(forms, as) ? forms[as] : undefined;
  if (form === undefined) throw new Misuse(`--as takes scenario, link or test, not ${quote(as)}.`);
  const target = targetOf(given);
  const budget = budgetOf(values);
  const range = seedsOf(values, target === null ? 5 : 1);
  if (target === null) return zooTable([...seedsIn(range)], print);
  const isZoo = target.code === undefined && target.setup === undefined && target.bugs?.length !== 0;
  const sum = { runs: 0, events: 0, incomplete: 0, unreproduced: 0 };
  for (const seed of seedsIn(range)) {
    const { find, ...done } = finish(hunt(target, seed, budget, codeLens()));
    if (find !== null) {
      for (const line of reportOf(find, seed)) complain(line);
      print(form(find, hunting.runTitle(find)));
      return isZoo ? EXIT_OK : EXIT_FAILED;
    }
    for (const key of ['runs', 'events', 'incomplete', 'unreproduced'] as const) sum[key] += done[key];
    if (range.last > range.first) complain(`seed ${seed}: ${hunting.noFind(done)}`);
  }
  complain(isZoo ? `No run shows it: ${grouped(sum.runs)} runs with ${grouped(sum.events)} events.` : hunting.noFind(sum));
  if (isZoo) return EXIT_FAILED;
  return isConclusive(sum) ? EXIT_OK : EXIT_UNDECIDED;
}

function reportOf(find: HuntFind, seed: number): string[] {
  const blame = hunting.blame(find);
  const source = find.blame && find.run.cluster.code?.text.split('\n')[find.blame.line - 1];
  const moments = find.moments.map((moment, i) => {
    const { title, detail } = hunting.moment(find, moment);
    return `  ${i + 1}. ${plain(title)} ${plain(detail)}`.trimEnd() + (moment.line === null ? '' : ` (line ${moment.line})`);
  });
  const lines = [
    `${hunting.label(find)}: ${plain(hunting.title(find))}`,
    plain(hunting.harm(find)),
    ...(blame === null ? [] : [blame, `  ${find.blame?.line} | ${source?.trim()}`]),
    ...moments,
    `Seed ${seed}. ${hunting.origin(find)}`,
  ];
  return lines.map((line) => printable(line, 600));
}

function zooTable(seeds: readonly number[], print: Terminal['print']): number {
  print(`${huntTableHead(seeds.length)}\n`);
  let missed = false;
  for (const bug of bugZoo) {
    const hunts = timeHunts(bug.name, seeds);
    missed ||= hunts.some(({ steps }) => steps === null);
    print(`${huntTableRow(bug, hunts)}\n`);
  }
  return missed ? EXIT_FAILED : EXIT_OK;
}

function readArguments(args: readonly string[]): HuntArguments {
  try {
    return parseArgs({ args: [...args], options: OPTIONS, allowPositionals: true });
  } catch (error) {
    throw new Misuse(`${error instanceof Error ? error.message : String(error)}\n\n${USAGE}`);
  }
}

/** Null: nothing is named. */
function targetOf({ values, positionals }: HuntArguments): HuntTarget | null {
  const [named, other] = positionals;
  if (other !== undefined) throw new Misuse(`One at a time: ${quote(named ?? '')} or ${quote(other)}?`);
  const file = named !== undefined && /[./\\]/.test(named) ? named : null;
  const bugs = misusing(() => [...(file === null && named !== undefined ? [named] : []), ...(values.bug ?? [])].map(bugNameOf));
  const isCode = file !== null && !/\.json$/i.test(file);
  if (!isCode && (values.nodes ?? values.rule) !== undefined) throw new Misuse('--nodes and --rule are about a file of code. Name one.');
  if (values.core === true && (file !== null || bugs.length > 0)) throw new Misuse('--core is plain Raft. It takes no file and no bug.');
  if (file === null && bugs.length === 0 && values.core !== true) {
    if ((values.faults ?? values.runs ?? values.events ?? values.as) === undefined) return null;
    throw new Misuse(`What should be hunted? Name a file, a bug, or --core.\n\n${USAGE}`);
  }
  const target = { bugs, ...faultsOf(values.faults) };
  if (file === null) return target;
  if (isCode) return { ...target, code: allowed(file, codeOf(readText(file), values)) };
  const { seed: _seed, ...setup } = decodeScenario(readText(file)).setup;
  const { code } = setup.cluster;
  if (code !== undefined && values['run-code'] !== true) throw codeNotRun(file);
  return { ...target, setup, ...(code && { code: allowed(file, code) }) };
}

function codeOf(text: string, { nodes, rule }: HuntArguments['values']): ClusterCode {
  if (nodes !== undefined && !/^S[1-7](,S[1-7])*$/.test(nodes)) {
    throw new Misuse(`--nodes takes names from S1 to S7, such as S1,S2, not ${quote(nodes)}.`);
  }
  if (rule !== undefined && !Object.hasOwn(paperRules, rule)) {
    throw new Misuse(`There is no rule ${quote(rule)}${didYouMean(rule, Object.keys(paperRules))}.`);
  }
  return { text: text.replace(/\r\n?/g, '\n'), ...(nodes && { nodes: [...new Set(nodes.split(','))] }), ...(rule && { rule }) };
}

function allowed(file: string, code: ClusterCode): ClusterCode {
  allowCode(runCode);
  const { runs, slips } = checkCode(code.text, code.rule);
  const [slip] = slips;
  if (runs || slip === undefined) return code;
  throw new Misuse(`${printable(file, 100)}${slip.line === null ? '' : `:${slip.line}`}: ${slipSentence(slip)}`);
}

function faultsOf(list: string | undefined): Pick<HuntTarget, 'faults'> {
  if (list === undefined) return {};
  const names = list === 'none' ? [] : list.split(',');
  const unknown = names.find((name) => !HUNT_FAULTS.some((fault) => fault === name));
  if (unknown === undefined) return { faults: HUNT_FAULTS.filter((fault) => names.includes(fault)) };
  throw new Misuse(`There is no trouble ${quote(unknown)}${didYouMean(unknown, HUNT_FAULTS)}. There are ${HUNT_FAULTS.join(', ')}.`);
}

function budgetOf({ runs, events }: HuntArguments['values']): HuntBudget {
  const count = (option: string, value: string): number => {
    if (/^[1-9]\d{0,14}$/.test(value)) return Number(value);
    throw new Misuse(`${option} takes a whole number from 1 on, not ${quote(value)}.`);
  };
  return { ...(runs !== undefined && { runs: count('--runs', runs) }), ...(events !== undefined && { events: count('--events', events) }) };
}

function seedsOf({ seed, seeds, shard }: HuntArguments['values'], last: number): FuzzArgs {
  const words = Object.entries({ seed, seeds, shard }).flatMap(([option, value]) => (value === undefined ? [] : [`--${option}`, value]));
  return misusing(() => readFuzzArgs(['--seeds', `1..${last}`, ...words]));
}

function misusing<T>(read: () => T): T {
  try {
    return read();
  } catch (error) {
    throw error instanceof RangeError ? new Misuse(error.message) : error;
  }
}

function readText(file: string): string {
  try {
    return textOf(readFileSync(callersFile(file, 'hunt')));
  } catch (error) {
    throw new Misuse(`${printable(file, 100)} can’t be read: ${error instanceof Error ? error.message : String(error)}`);
  }
}
