/**
 * The entry point of `npm run bench`. It prints the figures of docs/reference/performance.md, or a comparison with another commit. The
 * program also starts itself as a child process, for measurements that need a fresh one.
 */
import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { cpus, tmpdir } from 'node:os';
import { join } from 'node:path';
import { runTrials, planExperiment } from '../../experiments/trials.ts';
import { builtInExperiment } from '../../experiments/builtInExperiments.ts';
import { assertDefined } from '../../base/assert.ts';
import { createStdioTerminal, type Terminal } from '../io/terminal.ts';
import { defineCommand, EXIT_CODES, runCommand } from '../parser/command.ts';
import { benchmarkAgainstGitCommit } from './againstCommit.ts';
import { benchmarkCoreAgainstEtcd } from './againstEtcd.ts';
import { BENCH_COMMAND_SPEC, type BenchArguments, readBenchArguments } from './benchArguments.ts';
import { resolveCommit } from './sourceTree.ts';
import { timeWorkload, type Workload, WORKLOAD_TIMING_SUBCOMMAND } from './workloads.ts';
import { benchExplore, benchFuzz, benchLinearizability, benchShortRuns, type ShortRunsBenchResult } from './searchBench.ts';
import { benchmarkFailoverTimes } from './failoverBench.ts';
import { benchmarkBugDetection } from './huntBench.ts';
import type { UserCodeBenchResult } from './pageBench.ts';
import { benchmarkGrader } from './judgeBench.ts';
import { benchmarkLogImport } from './importBench.ts';
import { benchmarkLiveLogs } from './liveBench.ts';
import {
  benchRecordingOverhead,
  benchTimelineSeek,
  benchSimulation,
  peakMemoryMb,
  type TimelineSeekBenchResult,
} from './simulationBench.ts';
import { type BenchRow, formatRoundedCount, formatBenchMarkdownTable, median, formatRatio } from './benchTable.ts';

/** The speed of RaftScope's model on a comparable machine, in virtual seconds per second. */
const RAFTSCOPE_SPEED = 225;

const CHILD_MEASUREMENTS = [
  'simulation-once',
  'simulation-warm',
  'simulation-held',
  'recording',
  'short-once',
  'short-warm',
  'seek-once',
] as const;
type ChildMeasurement = (typeof CHILD_MEASUREMENTS)[number];

/** Runs a measurement in a child process, so that other benchmarks don't affect its memory use or its JIT-compiled code. */
function measureInChild<Figures>(kind: ChildMeasurement): Figures[] {
  const program = process.argv[1] ?? '';
  const output = execFileSync(process.execPath, [program, kind], { encoding: 'utf8' });
  return JSON.parse(output) as Figures[];
}

/** The child's side of `measureInChild`. It prints the results as JSON: a single measurement, or five after three warm-up runs. */
async function runChildMeasurement(kind: ChildMeasurement): Promise<void> {
  if (kind === 'seek-once' || kind === 'recording') {
    process.stdout.write(JSON.stringify([kind === 'recording' ? benchRecordingOverhead() : await benchTimelineSeek()]));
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

interface SimulationWithMemory extends ReturnType<typeof benchSimulation> {
  readonly memoryMb: number;
}

function simulationRows(): BenchRow[] {
  const cold = [1, 2, 3].flatMap(() => measureInChild<SimulationWithMemory>('simulation-once'));
  const warm = measureInChild<SimulationWithMemory>('simulation-warm');
  const held = measureInChild<SimulationWithMemory>('simulation-held');
  const speed = (figures: readonly ReturnType<typeof benchSimulation>[]): number =>
    median(figures.map(({ virtualSeconds, realSeconds }) => virtualSeconds / realSeconds));
  const violations = [...cold, ...warm].reduce((sum, figures) => sum + figures.violations, 0);
  if (violations > 0) throw new Error(`${violations} invariants were violated while measuring`);
  const events = formatRoundedCount(median(warm.map((figures) => figures.events)));
  return [
    {
      label: 'simulation, recorded, every invariant checked: virtual seconds per second',
      result: `${formatRoundedCount(speed(warm))} (${formatRoundedCount(speed(cold))} in a fresh process, ${formatRoundedCount(speed(held))} with the whole trace held in memory)`,
      baseline: `RaftScope’s model 200–250: ${formatRatio(speed(warm) / RAFTSCOPE_SPEED)}`,
    },
    {
      label: `simulation, 600 virtual seconds, ${events} events: peak memory`,
      result: `${formatRoundedCount(median(cold.map(({ memoryMb }) => memoryMb)))} MB`,
      baseline: 'target: under 200 MB',
    },
    ...measureInChild<number>('recording').map((times) => ({
      label: 'simulation: processor time with recording, relative to checking alone',
      result: `${times.toFixed(2)}×`,
      baseline: 'target: under 1.10×',
    })),
  ];
}

function fuzzRows(): BenchRow[] {
  benchFuzz(1, 20);
  const { runs, events, eventsPerSecond } = benchFuzz(101, 100);
  const short = measureInChild<ShortRunsBenchResult>('short-warm').map((figures) => figures.eventsPerSecond);
  const cold = [1, 2, 3].flatMap(() => measureInChild<ShortRunsBenchResult>('short-once')).map((figures) => figures.eventsPerSecond);
  return [
    {
      label: `fuzzing, ${formatRoundedCount(runs)} broad runs of ${formatRoundedCount(events)} events, every feature, fault and invariant: events per second`,
      result: formatRoundedCount(eventsPerSecond),
      baseline: 'no baseline',
    },
    {
      label: 'short runs (150–300 events with commands and faults, as the fuzzer generates them): events per second',
      result: `${formatRoundedCount(median(short))} (${formatRoundedCount(median(cold))} in a fresh process)`,
      baseline: 'target: 100,000',
    },
  ];
}

function seekRows(): BenchRow[] {
  return measureInChild<TimelineSeekBenchResult>('seek-once').map(({ events, medianMs, p95Ms, memoryMb }) => ({
    label: `seeking to a random moment of a run of ${formatRoundedCount(events)} events`,
    result: `${medianMs.toFixed(1)} ms median, ${p95Ms.toFixed(1)} ms at the 95th percentile; ${formatRoundedCount(memoryMb)} MB`,
    baseline: 'target: under 50 ms, under 250 MB',
  }));
}

function exploreRows(): BenchRow[] {
  const { states, statesPerSecond } = benchExplore();
  return [
    {
      label: `model checking of the core, ${formatRoundedCount(states)} states, every invariant checked: states per second`,
      result: formatRoundedCount(statesPerSecond),
      baseline: 'no baseline',
    },
  ];
}

function linearizabilityRows(): BenchRow[] {
  benchLinearizability(1);
  const runs = [2, 3, 4].map(benchLinearizability);
  return [
    {
      label: 'linearizability, 10,000 operations of 10 clients on one key, checked online: operations per second',
      result: formatRoundedCount(median(runs.map(({ operationsPerSecond }) => operationsPerSecond))),
      baseline: 'no baseline',
    },
  ];
}

/**
 * Times an experiment on one thread, and the whole command on two. The first call is discarded, because it may have to bundle the
 * program.
 */
function experimentRows(): BenchRow[] {
  const seconds = (...options: string[]): number => {
    const begun = performance.now();
    execFileSync(process.execPath, ['tools/cli.mjs', 'ask', 'election-timeout', '--json', ...options]);
    return (performance.now() - begun) / 1000;
  };
  seconds('--times', '1');
  const onTwo = median([1, 2, 3].map(() => seconds('--threads', '2')));
  const before = process.cpuUsage();
  const { length } = [...runTrials(planExperiment(assertDefined(builtInExperiment('election-timeout'), 'the experiment')))];
  const { user, system } = process.cpuUsage(before);
  return [
    {
      label: `experiment election-timeout: ${formatRoundedCount(length)} trials`,
      result: `${((user + system) / 1e6).toFixed(1)} s of processor time on one thread; the whole command on two threads ${onTwo.toFixed(1)} s`,
      baseline: 'target: under 5 s on two cores',
    },
  ];
}

function sandboxRows({ replayMs, framesPerSecond, frameMs }: UserCodeBenchResult): BenchRow[] {
  return [
    {
      label: 'page: a run of 10 s replayed with new user code, in the sandbox',
      result: `${replayMs.median.toFixed(0)} ms median, ${replayMs.p95.toFixed(0)} ms at the 95th percentile`,
      baseline: 'target: 100 ms',
    },
    {
      label: 'page: the stage beside the editor while the fuzzer runs',
      result: `${framesPerSecond.toFixed(0)} frames per second, main-thread work ${frameMs.median.toFixed(1)} ms median`,
      baseline: 'target: 60 frames per second while messages move',
    },
  ];
}

async function browserRows(sections: ReadonlySet<string>, scratch: string): Promise<BenchRow[]> {
  // Imported lazily, because Playwright would add to the memory use that other sections measure.
  const { benchUserCode, benchWorkersInBrowser, launchBrowser, benchmarkWebPage } = await import('./pageBench.ts');
  const { benchmarkLargeLogsOnPage } = await import('./importPageBench.ts');
  const { benchmarkClips } = await import('./clipBench.ts');
  const browser = await launchBrowser();
  const rows: BenchRow[] = [];
  if (sections.has('workers')) {
    const { eventsPerSecond, roundTripsPerSecond } = await benchWorkersInBrowser(browser);
    rows.push({
      label: 'five nodes in workers: events per second',
      result: formatRoundedCount(eventsPerSecond),
      baseline: `bare round trips in the same page ${formatRoundedCount(roundTripsPerSecond)}: ${Math.round((100 * eventsPerSecond) / roundTripsPerSecond)} %`,
    });
  }
  if (sections.has('page')) rows.push(...(await benchmarkWebPage(browser)));
  if (sections.has('import-page')) rows.push(...(await benchmarkLargeLogsOnPage(browser, scratch)));
  if (sections.has('sandbox')) rows.push(...sandboxRows(await benchUserCode(browser)));
  if (sections.has('clip')) rows.push(...(await benchmarkClips(browser)));
  await browser.close();
  return rows;
}

/** Measures the chosen sections, and names each as it starts, because some take minutes. */
async function allRows({ sections, etcd, rounds }: BenchArguments, scratch: string, terminal: Terminal): Promise<BenchRow[]> {
  const inNode: Record<string, () => readonly BenchRow[] | Promise<readonly BenchRow[]>> = {
    core: () => benchmarkCoreAgainstEtcd(etcd, rounds, scratch),
    simulation: simulationRows,
    seek: seekRows,
    fuzz: fuzzRows,
    hunt: benchmarkBugDetection,
    explore: exploreRows,
    linearizability: linearizabilityRows,
    ask: experimentRows,
    failover: benchmarkFailoverTimes,
    judge: benchmarkGrader,
    import: benchmarkLogImport,
    live: benchmarkLiveLogs,
  };
  const rows: BenchRow[] = [];
  for (const [name, measure] of Object.entries(inNode)) {
    if (!sections.has(name)) continue;
    terminal.printError(`Measuring ${name} …`);
    rows.push(...(await measure()));
  }
  const inBrowser = [...sections].filter((name) => !(name in inNode));
  if (inBrowser.length === 0) return rows;
  terminal.printError(`Measuring ${inBrowser.join(', ')} …`);
  return [...rows, ...(await browserRows(sections, scratch))];
}

async function report(given: BenchArguments, terminal: Terminal): Promise<string> {
  const scratch = mkdtempSync(join(tmpdir(), 'raft-bench-'));
  process.once('exit', () => rmSync(scratch, { recursive: true, force: true }));
  const processor = cpus()[0]?.model ?? 'unknown processor';
  const machine = `Node ${process.version}, ${cpus().length} × ${processor}, ${new Date().toISOString().slice(0, 10)}`;
  if (given.against === null) return `${formatBenchMarkdownTable(await allRows(given, scratch, terminal))}\n\n${machine}`;
  const commit = resolveCommit(given.against);
  const table = formatBenchMarkdownTable(await benchmarkAgainstGitCommit({ ...given, commit, scratch }));
  const method = `The working tree against ${commit}, in processor time: medians of ${given.rounds} paired rounds.`;
  return `${table}\n\n${method}\nA ratio is the working tree ÷ the commit, with its 95 % confidence interval.\n${machine}`;
}

const args = process.argv.slice(2);
const childMeasurement = CHILD_MEASUREMENTS.find((kind) => kind === args[0]);
if (childMeasurement !== undefined) await runChildMeasurement(childMeasurement);
else if (args[0] === WORKLOAD_TIMING_SUBCOMMAND) console.log(await timeWorkload(JSON.parse(args[1] ?? '') as Workload, args[2] ?? ''));
else {
  const command = defineCommand(BENCH_COMMAND_SPEC, async (parsed, terminal: Terminal) => {
    terminal.print(`${await report(readBenchArguments(parsed), terminal)}\n`);
    return EXIT_CODES.ok;
  });
  // Exit explicitly, because the page's server may still be listening.
  process.exit(await runCommand(command, args, createStdioTerminal()));
}
