/**
 * Compares the throughput of the Raft core with that of etcd's Raft library. The two run alternately in fresh processes, and are
 * measured in processor time.
 */
import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { root } from '../../../tools/bootstrap.mjs';
import { assertDefined } from '../../base/assert.ts';
import { type BenchRow, formatRoundedCount, median } from './benchTable.ts';
import { benchCore } from './coreBench.ts';
import { hasGoLibrary, withGoProgram } from './goProgram.ts';
import { measureAlternately, estimateMedianRatio, formatRatioEstimate } from './pairedRatios.ts';
import { bundleBenchmark } from './sourceTree.ts';
import { BENCH_ENTRY_COUNT, BENCH_PROPOSAL_WINDOW_SIZES, raftCoreWorkload, timeInFreshProcess } from './workloads.ts';

/**
 * Measures the throughput of the built-in Raft and of etcd's Raft library, and returns one table row for each number of commands
 * proposed at a time (window). If etcd's library isn't installed, only the built-in Raft is measured.
 * @param etcdSource a Go program that takes `-window N` and prints "N committed+applied entries/s"
 */
export async function benchmarkCoreAgainstEtcd(etcdSource: string, rounds: number, scratch: string): Promise<BenchRow[]> {
  const module = assertDefined(await bundleBenchmark(root, 'benchCore', join(scratch, 'core')), 'the core benchmark');
  const ours = (window: number): number => 1e6 / timeInFreshProcess(raftCoreWorkload(window), module, root);
  if (!hasGoLibrary('go.etcd.io/etcd/raft')) {
    const baseline = 'etcd’s Raft needs the Debian packages golang-go and golang-etcd-server-dev';
    return BENCH_PROPOSAL_WINDOW_SIZES.map((window) =>
      coreRow(
        window,
        Array.from({ length: rounds }, () => ours(window)),
        baseline,
      ),
    );
  }
  return withGoProgram(etcdSource, async (program) => {
    const rows: BenchRow[] = [];
    for (const window of BENCH_PROPOSAL_WINDOW_SIZES) {
      const pairs = await measureAlternately([() => ours(window), () => etcdThroughput(program, window)], rounds, (measure) => measure());
      const ratio = formatRatioEstimate(estimateMedianRatio(pairs.map(([here, there]) => here / there)));
      const baseline = `etcd’s Raft ${formatRoundedCount(median(pairs.map(([, there]) => there)))}: ${ratio}`;
      rows.push(
        coreRow(
          window,
          pairs.map(([here]) => here),
          baseline,
        ),
      );
    }
    return rows;
  });
}

function coreRow(window: number, entriesPerSecond: readonly number[], baseline: string): BenchRow {
  const { messagesPerEntry } = benchCore(window, BENCH_ENTRY_COUNT / 10);
  return {
    label: `core, 3 nodes, 64-byte commands, window ${window}: entries per second of processor time`,
    result: `${formatRoundedCount(median(entriesPerSecond))} (${messagesPerEntry.toFixed(2)} messages each)`,
    baseline,
  };
}

function etcdThroughput(program: string, window: number): number {
  const output = execFileSync(program, ['-window', String(window)], { encoding: 'utf8' });
  const figure = /(\d+) committed\+applied entries\/s/.exec(output)?.[1];
  if (figure === undefined) throw new Error(`The etcd benchmark printed no throughput: ${output}`);
  return Number(figure);
}
