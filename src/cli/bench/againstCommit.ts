/** `npm run bench -- --against COMMIT`: measures the working tree and another commit by turns, and says which differences aren't noise. */
import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { root } from '../../../tools/bootstrap.mjs';
import { serveSite } from '../../../tools/serve.mjs';
import { type BenchRow, median } from './benchTable.ts';
import { byTurns, estimateRatio, ratioText } from './pairedRatios.ts';
import { bundleOfExport, checkOut } from './sourceTree.ts';
import { timeInFreshProcess, type Workload, workloads } from './workloads.ts';

const VERDICTS = { lower: 'faster', higher: 'slower', unclear: 'no clear difference' };

export interface CommitComparison {
  readonly commit: string;
  readonly sections: ReadonlySet<string>;
  readonly rounds: number;
  /** An empty folder for checkouts and bundles. */
  readonly scratch: string;
}

export async function rowsAgainstCommit(comparison: CommitComparison): Promise<BenchRow[]> {
  const folder = await checkOut(comparison.commit, comparison.scratch);
  const rows: BenchRow[] = [];
  for (const workload of workloads.filter(({ section }) => comparison.sections.has(section))) {
    process.stderr.write(`${workload.what} …\n`);
    rows.push(await workloadRow(workload, folder, comparison));
  }
  return comparison.sections.has('page') ? [...rows, ...(await pageRows(folder, comparison.rounds))] : rows;
}

/** Each commit builds its own site, and the working tree's benchmark drives both. */
async function pageRows(folder: string, rounds: number): Promise<BenchRow[]> {
  process.stderr.write('the page …\n');
  execFileSync(process.execPath, ['tools/build.mjs'], { cwd: folder, stdio: ['ignore', 'ignore', 'inherit'] });
  const urlOf = async (site?: string): Promise<string> => `http://127.0.0.1:${await serveSite({ port: 0, host: '127.0.0.1' }, site)}/`;
  // Imported here, because Playwright would be loaded into every process that is measured.
  const { pageCosts } = await import('./pageBench.ts');
  const pairs = await byTurns([await urlOf(), await urlOf(join(folder, 'dist'))], rounds, pageCosts);
  return (pairs[0]?.[0] ?? []).map(({ what, unit }, i) =>
    comparedRow(
      what,
      unit,
      pairs.map(([here, there]) => [here[i]?.value ?? NaN, there[i]?.value ?? NaN]),
    ),
  );
}

async function workloadRow(workload: Workload, folder: string, { commit, rounds, scratch }: CommitComparison): Promise<BenchRow> {
  const { what, exportName } = workload;
  const ours = await bundleOfExport(root, exportName, join(scratch, 'ours', exportName));
  const theirs = await bundleOfExport(folder, exportName, join(scratch, 'theirs', exportName));
  if (ours === null || theirs === null) return { what, figure: '', against: `not compared: ${commit} has no ${exportName}` };
  const sides = [
    { module: ours, top: root },
    { module: theirs, top: folder },
  ] as const;
  return comparedRow(what, 'µs', await byTurns(sides, rounds, ({ module, top }) => timeInFreshProcess(workload, module, top)));
}

/** @param pairs of a cost here and in the other commit */
function comparedRow(what: string, unit: string, pairs: readonly (readonly [number, number])[]): BenchRow {
  const estimate = estimateRatio(pairs.map(([here, there]) => here / there));
  const typical = (side: 0 | 1): string => `${median(pairs.map((pair) => pair[side])).toPrecision(3)} ${unit}`;
  return { what, figure: typical(0), against: `${typical(1)}: ${ratioText(estimate)}, ${VERDICTS[estimate.verdict]}` };
}
