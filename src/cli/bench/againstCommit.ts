/**
 * Implements `npm run bench -- --against COMMIT`. It measures the working tree and another commit in paired rounds, and reports
 * which differences are larger than noise.
 */
import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { root } from '../../../tools/bootstrap.mjs';
import { serveSite } from '../../../tools/serve.mjs';
import { type BenchRow, median } from './benchTable.ts';
import { measureAlternately, estimateMedianRatio, formatRatioEstimate } from './pairedRatios.ts';
import { bundleBenchmark, checkOutGitCommit } from './sourceTree.ts';
import { timeInFreshProcess, type Workload, workloads } from './workloads.ts';

const VERDICTS = { lower: 'faster', higher: 'slower', unclear: 'no clear difference' };

export interface GitCommitBenchOptions {
  readonly commit: string;
  readonly sections: ReadonlySet<string>;
  readonly rounds: number;
  /** An empty folder for checkouts and bundles. */
  readonly scratch: string;
}

export async function benchmarkAgainstGitCommit(comparison: GitCommitBenchOptions): Promise<BenchRow[]> {
  const folder = await checkOutGitCommit(comparison.commit, comparison.scratch);
  const rows: BenchRow[] = [];
  for (const workload of workloads.filter(({ section }) => comparison.sections.has(section))) {
    process.stderr.write(`${workload.label} …\n`);
    rows.push(await workloadRow(workload, folder, comparison));
  }
  return comparison.sections.has('page') ? [...rows, ...(await pageRows(folder, comparison.rounds))] : rows;
}

/** Compares the page's performance. Each commit builds its own site, and the working tree's benchmark drives both. */
async function pageRows(folder: string, rounds: number): Promise<BenchRow[]> {
  process.stderr.write('the page …\n');
  execFileSync(process.execPath, ['tools/build.mjs'], { cwd: folder, stdio: ['ignore', 'ignore', 'inherit'] });
  const urlOf = async (site?: string): Promise<string> => `http://127.0.0.1:${await serveSite({ port: 0, host: '127.0.0.1' }, site)}/`;
  // Imported lazily, because a static import would load Playwright into every measured process.
  const { compareWebPages } = await import('./pageBench.ts');
  const metrics = await compareWebPages([await urlOf(), await urlOf(join(folder, 'dist'))], rounds);
  return metrics.map(({ label, unit, pairs }) => comparisonRow(label, unit, pairs));
}

async function workloadRow(workload: Workload, folder: string, { commit, rounds, scratch }: GitCommitBenchOptions): Promise<BenchRow> {
  const { label, exportName } = workload;
  const ours = await bundleBenchmark(root, exportName, join(scratch, 'ours', exportName));
  const theirs = await bundleBenchmark(folder, exportName, join(scratch, 'theirs', exportName));
  if (ours === null || theirs === null) return { label, result: '', baseline: `not compared: ${commit} has no ${exportName}` };
  const sides = [
    { module: ours, top: root },
    { module: theirs, top: folder },
  ] as const;
  return comparisonRow(
    label,
    'µs',
    await measureAlternately(sides, rounds, ({ module, top }) => timeInFreshProcess(workload, module, top)),
  );
}

/** Formats the medians of both sides and their ratio. Each pair holds one round's cost in the working tree and in the other commit. */
function comparisonRow(label: string, unit: string, pairs: readonly (readonly [number, number])[]): BenchRow {
  const estimate = estimateMedianRatio(pairs.map(([here, there]) => here / there));
  const format = new Intl.NumberFormat('en', { minimumSignificantDigits: 3, maximumSignificantDigits: 3 });
  const typical = (side: 0 | 1): string => `${format.format(median(pairs.map((pair) => pair[side])))} ${unit}`;
  return { label, result: typical(0), baseline: `${typical(1)}: ${formatRatioEstimate(estimate)}, ${VERDICTS[estimate.verdict]}` };
}
