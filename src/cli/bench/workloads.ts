/**
 * The work that `--against` times in both commits. Each commit does it with its own benchmark function, whose name is the same in
 * every version. The timing is done here, so that it is the same on both sides.
 */
import { execFileSync } from 'node:child_process';
import { pathToFileURL } from 'node:url';
import { assertDefined } from '../../base/assert.ts';

export interface Workload {
  readonly section: string;
  readonly what: string;
  /** A function that a file of src/cli/bench/ exports. */
  readonly exportName: string;
  /** Arguments of the call that warms the compiler up; null: the first call is timed. */
  readonly warmUp: readonly number[] | null;
  readonly args: readonly number[];
  /** The field of its result that says how much work was done, which may differ between commits. */
  readonly unit: string;
}

export const CORE_WINDOWS = [1, 64, 1024];
export const CORE_ENTRIES = 200_000;

export const coreWorkload = (window: number): Workload => ({
  section: 'core',
  what: `core, window ${window}: per entry`,
  exportName: 'benchCore',
  warmUp: [window, CORE_ENTRIES / 4],
  args: [window, CORE_ENTRIES],
  unit: 'entries',
});

export const workloads: readonly Workload[] = [
  ...CORE_WINDOWS.map(coreWorkload),
  {
    section: 'simulation',
    what: 'simulation, recorded and checked: per event',
    exportName: 'benchSimulation',
    warmUp: [1],
    args: [2],
    unit: 'events',
  },
  { section: 'fuzz', what: 'fuzzing, broad runs: per event', exportName: 'benchFuzz', warmUp: [1, 20], args: [101, 60], unit: 'events' },
  { section: 'fuzz', what: 'short runs: per event', exportName: 'benchShortRuns', warmUp: [1, 200], args: [201, 400], unit: 'events' },
  { section: 'explore', what: 'exhaustive search: per state', exportName: 'benchExplore', warmUp: null, args: [], unit: 'states' },
  {
    section: 'linearizability',
    what: 'linearizability: per operation',
    exportName: 'benchLinearizability',
    warmUp: [1],
    args: [2],
    unit: 'operations',
  },
  { section: 'import', what: 'etcd’s log, generated and read: per line', exportName: 'benchImport', warmUp: null, args: [], unit: 'lines' },
];

/** The first argument that makes the bench program time one workload. */
export const WORKLOAD_COMMAND = 'workload';

/**
 * Times a workload in a fresh process.
 * @param module the bundle that exports its function
 * @param folder where the function finds its input files
 * @returns microseconds of processor time per unit of work, all threads included
 */
export function timeInFreshProcess(workload: Workload, module: string, folder: string): number {
  // With pretenuring, V8 makes about one process in three 1.5 times slower for its whole life, by chance.
  const node = ['--no-allocation-site-pretenuring', assertDefined(process.argv[1], 'the bench program')];
  const args = [...node, WORKLOAD_COMMAND, JSON.stringify(workload), module];
  return Number(execFileSync(process.execPath, args, { cwd: folder, encoding: 'utf8' }));
}

/** What that process does. */
export async function timeWorkload({ exportName, warmUp, args, unit }: Workload, module: string): Promise<number> {
  const exported = (await import(pathToFileURL(module).href)) as Record<string, (...args: readonly number[]) => Record<string, number>>;
  const work = assertDefined(exported[exportName], exportName);
  if (warmUp !== null) work(...warmUp);
  const before = process.cpuUsage();
  const result = work(...args);
  const { user, system } = process.cpuUsage(before);
  return (user + system) / assertDefined(result[unit], `the number of ${unit}`);
}
