/**
 * Handles a stream in which several members' lines have no names in front, as after `cat` or `tail -q`. Raft's own lines name their
 * member, but a stop signal or a connection error usually doesn't.
 */
import type { EventList } from '../eventList.ts';
import type { ImportedNodeTimeline } from '../importedTrace.ts';
import type { LogLinesOfWriter } from './evidenceCollector.ts';

/** A step back in time of more than this starts another log. A smaller one may come from timestamps in whole seconds. */
export const STEP_BACK_MS = 1500;
const MAX_PARTS = 50;

/**
 * Splits a log in which several nodes follow one another: where the time steps back, and where a server restarts under a new id. Returns
 * the log unsplit unless each part is one node's.
 */
export function splitConcatenatedLog(log: LogLinesOfWriter, events: EventList, lanes: readonly ImportedNodeTimeline[]): LogLinesOfWriter[] {
  const { times, lines } = log;
  const stepsBack = new Set<number>();
  for (let i = 1; i < times.length; i += 1) if ((times[i] ?? 0) < (times[i - 1] ?? 0) - STEP_BACK_MS) stepsBack.add(startOfBanner(log, i));
  const mayChangeId = log.profile?.product === 'etcd' && events.rows.some((_, i) => events.laneOf(i) !== events.laneOf(0));
  if ((stepsBack.size === 0 && !mayChangeId) || stepsBack.size >= MAX_PARTS) return [log];
  const nodeAt = new Map(events.map(({ line, lane }) => [line, lanes[lane]?.node]));
  const starts = [0, ...stepsBack, ...(mayChangeId ? findStartsWithNewId(log, nodeAt, stepsBack) : [])].sort((a, b) => a - b);
  if (starts.length === 1) return [log];
  const nodes = starts.map((start, i) => [...new Set([...lines.subarray(start, starts[i + 1])].flatMap((line) => nodeAt.get(line) ?? []))]);
  if (nodes.some(({ length }) => length !== 1) || new Set(nodes.flat()).size === 1) return [log];
  return starts.map((start, i) => ({
    ...log,
    self: undefined,
    isReplaced: i + 1 < starts.length && !stepsBack.has(starts[i + 1] ?? 0),
    lines: lines.slice(start, starts[i + 1]),
    times: times.slice(start, starts[i + 1]),
    slacks: log.slacks.slice(start, starts[i + 1]),
    evidence: log.evidence.slice(start, starts[i + 1]),
  }));
}

/** Returns where the startup banner above line `i` begins, or `i` if there is none. A banner has no timestamps. */
function startOfBanner({ slacks, evidence }: LogLinesOfWriter, i: number): number {
  let start = i;
  for (let above = i - 1; Number.isNaN(slacks[above]); above -= 1) if (evidence[above]?.kind === 'start') start = above;
  return start;
}

/** Returns the positions of the lines at which an etcd server starts as a new member, because it was replaced or restored from a backup. */
function findStartsWithNewId(
  { lines, evidence }: LogLinesOfWriter,
  nodeAt: ReadonlyMap<number, string | undefined>,
  stepsBack: ReadonlySet<number>,
): number[] {
  const starts: number[] = [];
  let lastNode: string | undefined;
  let start: number | undefined;
  lines.forEach((line, i) => {
    if (stepsBack.has(i)) lastNode = undefined;
    if (evidence[i]?.kind === 'start') start ??= i;
    const node = nodeAt.get(line);
    if (node === undefined) return;
    if (start !== undefined && node !== (lastNode ?? node)) starts.push(start);
    [lastNode, start] = [node, undefined];
  });
  return starts;
}

/** Returns whether the nodes' lines alternate. The Raft line above another line then says nothing about who wrote that line. */
export function isInterleaved(events: EventList): boolean {
  const turns = events.filter(({ lane }, i) => lane !== events.get(i - 1)?.lane);
  return turns.length > new Set(turns.map(({ lane }) => lane)).size;
}
