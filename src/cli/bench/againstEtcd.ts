/** The core beside etcd's Raft library: by turns, in fresh processes, in processor time. */
import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { root } from '../../../tools/bootstrap.mjs';
import { assertDefined } from '../../base/assert.ts';
import { type BenchRow, count, median } from './benchTable.ts';
import { benchCore } from './coreBench.ts';
import { hasGoLibrary, withGoProgram } from './goProgram.ts';
import { byTurns, estimateRatio, ratioText } from './pairedRatios.ts';
import { bundleOfExport } from './sourceTree.ts';
import { CORE_ENTRIES, CORE_WINDOWS, coreWorkload, timeInFreshProcess } from './workloads.ts';

/** @param etcdSource a Go program that takes `-window N` and prints "N committed+applied entries/s" */
export async function coreRows(etcdSource: string, rounds: number, scratch: string): Promise<BenchRow[]> {
  const module = assertDefined(await bundleOfExport(root, 'benchCore', join(scratch, 'core')), 'the core benchmark');
  const ours = (window: number): number => 1e6 / timeInFreshProcess(coreWorkload(window), module, root);
  if (!hasGoLibrary('go.etcd.io/etcd/raft')) {
    const against = 'etcd’s Raft needs the Debian packages golang-go and golang-etcd-server-dev';
    return CORE_WINDOWS.map((window) =>
      coreRow(
        window,
        Array.from({ length: rounds }, () => ours(window)),
        against,
      ),
    );
  }
  return withGoProgram(etcdSource, async (program) => {
    const rows: BenchRow[] = [];
    for (const window of CORE_WINDOWS) {
      const pairs = await byTurns([() => ours(window), () => etcdThroughput(program, window)], rounds, (measure) => measure());
      const ratio = ratioText(estimateRatio(pairs.map(([here, there]) => here / there)));
      const against = `etcd’s Raft ${count(median(pairs.map(([, there]) => there)))}: ${ratio}`;
      rows.push(
        coreRow(
          window,
          pairs.map(([here]) => here),
          against,
        ),
      );
    }
    return rows;
  });
}

function coreRow(window: number, entriesPerSecond: readonly number[], against: string): BenchRow {
  const { messagesPerEntry } = benchCore(window, CORE_ENTRIES / 10);
  return {
    what: `core, 3 nodes, 64-byte commands, window ${window}: entries a second of processor time`,
    figure: `${count(median(entriesPerSecond))} (${messagesPerEntry.toFixed(2)} messages each)`,
    against,
  };
}

function etcdThroughput(program: string, window: number): number {
  const output = execFileSync(program, ['-window', String(window)], { encoding: 'utf8' });
  const figure = /(\d+) committed\+applied entries\/s/.exec(output)?.[1];
  if (figure === undefined) throw new Error(`The etcd benchmark printed no throughput: ${output}`);
  return Number(figure);
}
