/** `npm run bench`: the table of docs/reference/performance.md, or a comparison with another commit. */
import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { cpus, tmpdir } from 'node:os';
import { join } from 'node:path';
import { runTrials, planExperiment } from '../../experiments/trials.ts';
import { builtInExperiment } from '../../experiments/builtInExperiments.ts';
import { assertDefined } from '../../base/assert.ts';
import { processTerminal, type Terminal } from '../io/terminal.ts';
import { defineCommand, EXIT, runCommand } from '../parser/command.ts';
import { rowsAgainstCommit } from './againstCommit.ts';
import { coreRows } from './againstEtcd.ts';
import { BENCH_SPEC, type BenchArguments, readBenchArguments } from './benchArguments.ts';
import { commitId } from './sourceTree.ts';
import { timeWorkload, type Workload, WORKLOAD_COMMAND } from './workloads.ts';
import { benchExplore, benchFuzz, benchLinearizability, benchShortRuns, type ShortRunFigures } from './searchBench.ts';
import { failoverRows } from './failoverBench.ts';
import { huntRows } from './huntBench.ts';
import type { CodeFigures } from './pageBench.ts';
import { judgeRows } from './judgeBench.ts';
import { benchImport } from './importBench.ts';
import { benchRecording, benchSeek, benchSimulation, peakMemoryMb, type SeekFigures } from './simulationBench.ts';
import { type BenchRow, count, formatTable, median, ratio } from './benchTable.ts';

/** RaftScope's model runs this many virtual seconds a second on a machine like ours. */
const RAFTSCOPE = 225;

const ALONE = ['simulation-once', 'simulation-warm', 'simulation-held', 'recording', 'short-once', 'short-warm', 'seek-once'] as const;
type Alone = (typeof ALONE)[number];

/** Runs in a process of their own: their memory and their compiled code are theirs. */
function alone<Figures>(kind: Alone): Figures[] {
  const program = process.argv[1] ?? '';
  const said = execFileSync(process.execPath, [program, kind], { encoding: 'utf8' });
  return JSON.parse(said) as Figures[];
}

/** What such a process does: one cold measurement, or five after three to warm up. */
async function runAlone(kind: Alone): Promise<void> {
  if (kind === 'seek-once' || kind === 'recording') {
    process.stdout.write(JSON.stringify([kind === 'recording' ? benchRecording() : await benchSeek()]));
    return;
  }
  const measure = (seed: number): object =>
    kind.startsWith('short')
      ? benchShortRuns(1 + 200 * seed, 200)
      : { ...benchSimulation(seed, kind === 'simulation-held' ? 'trace' : 'run'), memoryMb: peakMemoryMb() };
  const isCold = kind.endsWith('once');
  for (let i = 0; i < (isCold ? 0 : 3); i += 1) measure(1);
  process.stdout.write(JSON.stringify(Array.from({ length: isCold ? 1 : 5 }, (_, i) => measure(i + 1))));
}

interface OnceFigures extends ReturnType<typeof benchSimulation> {
  readonly memoryMb: number;
}

function simulationRows(): BenchRow[] {
  const cold = [1, 2, 3].flatMap(() => alone<OnceFigures>('simulation-once'));
  const warm = alone<OnceFigures>('simulation-warm');
  const held = alone<OnceFigures>('simulation-held');
  const speed = (figures: readonly ReturnType<typeof benchSimulation>[]): number =>
    median(figures.map(({ virtualSeconds, realSeconds }) => virtualSeconds / realSeconds));
  const violations = [...cold, ...warm].reduce((sum, figures) => sum + figures.violations, 0);
  if (violations > 0) throw new Error(`${violations} invariants were violated while measuring`);
  const events = count(median(warm.map((figures) => figures.events)));
  return [
    {
      what: 'simulation, recorded, every invariant checked: virtual seconds a second',
      figure: `${count(speed(warm))} (${count(speed(cold))} in a fresh process, ${count(speed(held))} with the whole trace held in memory)`,
      against: `RaftScope’s model 200–250: ${ratio(speed(warm) / RAFTSCOPE)}`,
    },
    {
      what: `the same, 600 virtual seconds, ${events} events: peak memory`,
      figure: `${count(median(cold.map(({ memoryMb }) => memoryMb)))} MB`,
      against: 'wanted: under 200 MB',
    },
    ...alone<number>('recording').map((times) => ({
      what: 'the same in processor time, against a run that is checked and not recorded',
      figure: `${times.toFixed(2)}×`,
      against: 'wanted: under 1.10×',
    })),
  ];
}

function fuzzRows(): BenchRow[] {
  benchFuzz(1, 20);
  const { runs, events, eventsPerSecond } = benchFuzz(101, 100);
  const short = alone<ShortRunFigures>('short-warm').map((figures) => figures.eventsPerSecond);
  const cold = [1, 2, 3].flatMap(() => alone<ShortRunFigures>('short-once')).map((figures) => figures.eventsPerSecond);
  return [
    {
      what: `fuzzing, ${count(runs)} broad runs of ${count(events)} events, every feature, fault and invariant: events a second`,
      figure: count(eventsPerSecond),
      against: 'nothing to hold it against',
    },
    {
      what: 'short runs (150–300 events with commands and faults, as a hunt makes them): events a second',
      figure: `${count(median(short))} (${count(median(cold))} in a fresh process)`,
      against: 'wanted: 100,000',
    },
  ];
}

function seekRows(): BenchRow[] {
  return alone<SeekFigures>('seek-once').map(({ events, medianMs, p95Ms, memoryMb }) => ({
    what: `going to a random moment of a run of ${count(events)} events`,
    figure: `${medianMs.toFixed(1)} ms median, ${p95Ms.toFixed(1)} ms at the 95th percentile; ${count(memoryMb)} MB`,
    against: 'wanted: under 50 ms, under 250 MB',
  }));
}

function exploreRows(): BenchRow[] {
  const { states, statesPerSecond } = benchExplore();
  return [
    {
      what: `exhaustive search of the core, ${count(states)} states, every invariant checked: states a second`,
      figure: count(statesPerSecond),
      against: 'nothing to hold it against',
    },
  ];
}

function linearizabilityRows(): BenchRow[] {
  benchLinearizability(1);
  const runs = [2, 3, 4].map(benchLinearizability);
  return [
    {
      what: 'linearizability, 10,000 operations of 10 clients on one key, judged as they happen: operations a second',
      figure: count(median(runs.map(({ operationsPerSecond }) => operationsPerSecond))),
      against: 'nothing to hold it against',
    },
  ];
}

function importRows(): BenchRow[] {
  const runs = [1, 2, 3].map(benchImport);
  const [first] = runs;
  return [
    {
      what: `etcd’s log, ${count(first?.lines ?? 0)} lines of three members, ${count(first?.megabytes ?? 0)} MB: read into lanes`,
      figure: `${median(runs.map(({ seconds }) => seconds)).toFixed(1)} s of processor time`,
      against: 'wanted: under 5 s',
    },
  ];
}

/** The command itself, with its threads; the first call may have to bundle it. */
function askRows(): BenchRow[] {
  const seconds = (...options: string[]): number => {
    const begun = performance.now();
    execFileSync(process.execPath, ['tools/cli.mjs', 'ask', 'election-timeout', '--json', ...options]);
    return (performance.now() - begun) / 1000;
  };
  seconds('--times', '1');
  const onTwo = median([1, 2, 3].map(() => seconds('--threads', '2')));
  const before = process.cpuUsage();
  const { length } = [...runTrials(planExperiment(assertDefined(builtInExperiment('election-timeout'), 'the question')))];
  const { user, system } = process.cpuUsage(before);
  return [
    {
      what: `which election timeout: ${count(length)} failures`,
      figure: `${((user + system) / 1e6).toFixed(1)} s of processor time on one thread; the whole command on two threads ${onTwo.toFixed(1)} s`,
      against: 'wanted: under 5 s on two cores',
    },
  ];
}

function sandboxRows({ remakeMs, framesPerSecond, frameMs }: CodeFigures): BenchRow[] {
  return [
    {
      what: 'page: a run of 10 s made again with new code, in the sandbox',
      figure: `${remakeMs.median.toFixed(0)} ms median, ${remakeMs.p95.toFixed(0)} ms at the 95th percentile`,
      against: 'wanted: 100 ms',
    },
    {
      what: 'page: the stage beside the editor while the hunt runs',
      figure: `${framesPerSecond.toFixed(0)} frames a second, main-thread work ${frameMs.median.toFixed(1)} ms median`,
      against: 'wanted: 60 frames a second while messages move',
    },
  ];
}

async function browserRows(sections: ReadonlySet<string>): Promise<BenchRow[]> {
  // Loaded only when wanted: a browser's driver would stand in the memory that is measured.
  const { benchCode, benchWorkerHost, launch, pageRows } = await import('./pageBench.ts');
  const browser = await launch();
  const rows: BenchRow[] = [];
  if (sections.has('workers')) {
    const { eventsPerSecond, roundTripsPerSecond } = await benchWorkerHost(browser);
    rows.push({
      what: 'five nodes in workers: events a second',
      figure: count(eventsPerSecond),
      against: `bare round trips in the same page ${count(roundTripsPerSecond)}: ${Math.round((100 * eventsPerSecond) / roundTripsPerSecond)} %`,
    });
  }
  if (sections.has('page')) rows.push(...(await pageRows(browser)));
  if (sections.has('sandbox')) rows.push(...sandboxRows(await benchCode(browser)));
  await browser.close();
  return rows;
}

async function allRows({ sections, etcd, rounds }: BenchArguments, scratch: string): Promise<BenchRow[]> {
  return [
    ...(sections.has('core') ? await coreRows(etcd, rounds, scratch) : []),
    ...(sections.has('simulation') ? simulationRows() : []),
    ...(sections.has('seek') ? seekRows() : []),
    ...(sections.has('fuzz') ? fuzzRows() : []),
    ...(sections.has('hunt') ? huntRows() : []),
    ...(sections.has('explore') ? exploreRows() : []),
    ...(sections.has('linearizability') ? linearizabilityRows() : []),
    ...(sections.has('ask') ? askRows() : []),
    ...(sections.has('failover') ? await failoverRows() : []),
    ...(sections.has('judge') ? judgeRows() : []),
    ...(sections.has('import') ? importRows() : []),
    ...(['workers', 'page', 'sandbox'].some((name) => sections.has(name)) ? await browserRows(sections) : []),
  ];
}

async function report(given: BenchArguments): Promise<string> {
  const scratch = mkdtempSync(join(tmpdir(), 'raft-bench-'));
  process.once('exit', () => rmSync(scratch, { recursive: true, force: true }));
  const processor = cpus()[0]?.model ?? 'unknown processor';
  const machine = `Node ${process.version}, ${cpus().length} × ${processor}, ${new Date().toISOString().slice(0, 10)}`;
  if (given.against === null) return `${formatTable(await allRows(given, scratch))}\n\n${machine}`;
  const commit = commitId(given.against);
  const table = formatTable(await rowsAgainstCommit({ ...given, commit, scratch }));
  const method = `The working tree against ${commit}, in processor time: medians of ${given.rounds} rounds by turns.`;
  return `${table}\n\n${method}\nA ratio is here ÷ there, with its 95 % confidence interval.\n${machine}`;
}

const args = process.argv.slice(2);
const kindAlone = ALONE.find((kind) => kind === args[0]);
if (kindAlone !== undefined) await runAlone(kindAlone);
else if (args[0] === WORKLOAD_COMMAND) console.log(await timeWorkload(JSON.parse(args[1] ?? '') as Workload, args[2] ?? ''));
else {
  const command = defineCommand(BENCH_SPEC, async (parsed, { print }: Terminal) => {
    print(`${await report(readBenchArguments(parsed))}\n`);
    return EXIT.ok;
  });
  // The page's server may still be listening.
  process.exit(await runCommand(command, args, processTerminal()));
}
