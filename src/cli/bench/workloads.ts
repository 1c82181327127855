/**
 * Defines the workloads that `--against` times in both commits. Each commit runs its own benchmark function, so that function's name,
 * arguments and result fields must stay the same in every version. The timing is done here, so that it is identical on both sides.
 */
import { execFileSync } from 'node:child_process';
import { pathToFileURL } from 'node:url';
import { assertDefined } from '../../base/assert.ts';

export interface Workload {
  readonly section: string;
  readonly label: string;
  /** The name of the benchmark function, which a file in src/cli/bench/ exports. */
  readonly exportName: string;
  /** The arguments of a call that warms up the JIT compiler, or null to time the first call. */
  readonly warmUp: readonly number[] | null;
  readonly args: readonly number[];
  /** The result field that counts the units of work done. The count may differ between commits. */
  readonly unit: string;
}

export const BENCH_PROPOSAL_WINDOW_SIZES = [1, 64, 1024];
export const BENCH_ENTRY_COUNT = 200_000;

export const raftCoreWorkload = (window: number): Workload => ({
  section: 'core',
  label: `core, window ${window}: per entry`,
  exportName: 'benchCore',
  warmUp: [window, BENCH_ENTRY_COUNT / 4],
  args: [window, BENCH_ENTRY_COUNT],
  unit: 'entries',
});

export const workloads: readonly Workload[] = [
  ...BENCH_PROPOSAL_WINDOW_SIZES.map(raftCoreWorkload),
  {
    section: 'simulation',
    label: 'simulation, recorded and checked: per event',
    exportName: 'benchSimulation',
    warmUp: [1],
    args: [2],
    unit: 'events',
  },
  { section: 'fuzz', label: 'fuzzing, broad runs: per event', exportName: 'benchFuzz', warmUp: [1, 20], args: [101, 60], unit: 'events' },
  { section: 'fuzz', label: 'short runs: per event', exportName: 'benchShortRuns', warmUp: [1, 200], args: [201, 400], unit: 'events' },
  { section: 'explore', label: 'model checking: per state', exportName: 'benchExplore', warmUp: null, args: [], unit: 'states' },
  {
    section: 'linearizability',
    label: 'linearizability: per operation',
    exportName: 'benchLinearizability',
    warmUp: [1],
    args: [2],
    unit: 'operations',
  },
  {
    section: 'import',
    label: 'etcd’s log, generated and read: per line',
    exportName: 'benchImport',
    warmUp: null,
    args: [],
    unit: 'lines',
  },
];

/** The first argument that makes the bench program time one workload. */
export const WORKLOAD_TIMING_SUBCOMMAND = 'workload';

/**
 * Times a benchmark workload in a fresh process.
 * @param module the bundle that exports its function
 * @param folder where the function finds its input files
 * @returns microseconds of processor time per unit of work, all threads included
 */
export function timeInFreshProcess(workload: Workload, module: string, folder: string): number {
  // With pretenuring on, V8 randomly makes about one process in three 1.5 times slower for its whole lifetime.
  const node = ['--no-allocation-site-pretenuring', assertDefined(process.argv[1], 'the bench program')];
  const args = [...node, WORKLOAD_TIMING_SUBCOMMAND, JSON.stringify(workload), module];
  return Number(execFileSync(process.execPath, args, { cwd: folder, encoding: 'utf8' }));
}

/**
 * Runs a benchmark workload in the child process that `timeInFreshProcess` starts, and returns microseconds of processor time per
 * unit of work.
 */
export async function timeWorkload({ exportName, warmUp, args, unit }: Workload, module: string): Promise<number> {
  const exported = (await import(pathToFileURL(module).href)) as Record<string, (...args: readonly number[]) => Record<string, number>>;
  const work = assertDefined(exported[exportName], exportName);
  if (warmUp !== null) work(...warmUp);
  const before = process.cpuUsage();
  const result = work(...args);
  const { user, system } = process.cpuUsage(before);
  return (user + system) / assertDefined(result[unit], `the number of ${unit}`);
}
