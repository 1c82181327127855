// Finds the violations in `@raft` lines that rest on the order of a node's own lines. Such a line states only what has changed, so a
// late one makes its neighbours say something else. The lines can't just be sorted, because a clock that was set back looks the same.

import { partitionPoint } from '../../base/partitionPoint.ts';
import type { ImportedTrace } from '../importedTrace.ts';
import type { LogViolation } from './checkVerdict.ts';

/** The lines of one node that a violation needs complete and in order, by their timestamps. */
interface NodePeriod {
  readonly lane: number;
  readonly from: number;
  readonly to: number;
}

/** Returns the periods in which a missing or misplaced line could explain a violation. */
export function periodsThatNeedOrder({ events, files, lanes, messages }: ImportedTrace, violation: LogViolation): NodePeriod[] {
  if (!('events' in violation) || violation.kind === 'commitBeyondLog') return [];
  const cited = violation.events.flatMap((at) => events.get(at) ?? []).filter(({ file }) => files[file]?.format === 'raftLine');
  const times = cited.flatMap(({ time }) => time ?? []);
  return cited.flatMap(({ lane, time, reported }): NodePeriod | [] => {
    if (violation.kind === 'twoLeaders' && reported.term === violation.term) return [];
    if (time === null) return { lane, from: -Infinity, to: Infinity };
    if (violation.kind === 'noSend') {
      const sender = lanes.findIndex(({ cluster, node }) => cluster === lanes[lane]?.cluster && node === messages[violation.message]?.from);
      return { lane: sender, from: -Infinity, to: time };
    }
    // Both lines state their value, so only a restart between them could explain a fall.
    const isFall = violation.kind === 'termFell' || violation.kind === 'commitFell';
    return { lane, from: isFall ? Math.min(...times) : -Infinity, to: time };
  });
}

/** Returns the periods in which a node's timestamps step back. Those of one node don't overlap. */
function periodsOutOfOrder({ events, lanes }: ImportedTrace): NodePeriod[][] {
  const periods = lanes.map((): NodePeriod[] => []);
  const latest = lanes.map(() => -Infinity);
  for (const { lane, time } of events) {
    const [own = [], to = -Infinity] = [periods[lane], latest[lane]];
    if (time === null) continue;
    latest[lane] = Math.max(to, time);
    if (time >= to) continue;
    let from = time;
    while ((own.at(-1)?.to ?? -Infinity) >= from) from = Math.min(from, own.pop()?.from ?? from);
    own.push({ lane, from, to });
  }
  return periods;
}

/** Returns a function that says whether a violation may only be an effect of lines that are out of order. */
export function misplacedLineDetector(trace: ImportedTrace): (violation: LogViolation) => boolean {
  let byLane: NodePeriod[][] | undefined;
  return (violation) =>
    periodsThatNeedOrder(trace, violation).some(({ lane, from, to }) => {
      const periods = (byLane ??= periodsOutOfOrder(trace))[lane] ?? [];
      const next = periods[partitionPoint(periods, (each) => each.to < from)];
      return next !== undefined && next.from <= to;
    });
}

/** Returns the lanes whose node reports its state in two files for the same time. Lines that a test harness adds, such as `stop`, don't count. */
function lanesWithOverlappingFiles({ events, lanes }: ImportedTrace): ReadonlySet<number> {
  const periodsByFile = lanes.map(() => new Map<number, { from: number; to: number }>());
  for (const { lane, file, time, reported } of events) {
    if (time === null || (reported.term === undefined && reported.commit === undefined)) continue;
    const period = periodsByFile[lane]?.get(file);
    if (period === undefined) periodsByFile[lane]?.set(file, { from: time, to: time });
    else period.to = Math.max(period.to, time);
  }
  const overlap = (periods: readonly { from: number; to: number }[]): boolean =>
    periods.some(({ from }, i) => from < (periods[i - 1]?.to ?? -Infinity));
  return new Set(periodsByFile.flatMap((byFile, lane) => (overlap([...byFile.values()]) ? lane : [])));
}

/**
 * Returns a function that says whether a violation may only be an effect of merging a node's files by time. If each process counts
 * its time from its own start, the merge mixes the lines of successive processes.
 */
export function overlappingFilesDetector(trace: ImportedTrace): (violation: LogViolation) => boolean {
  let lanes: ReadonlySet<number> | undefined;
  return (violation) => periodsThatNeedOrder(trace, violation).some(({ lane }) => (lanes ??= lanesWithOverlappingFiles(trace)).has(lane));
}
