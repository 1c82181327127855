/** Joins the evidence of a member whose log is spread over several files, which may overlap. */
import type { EventList } from '../eventList.ts';
import { parseRotatedName } from '../logFile.ts';
import type { LogLinesOfWriter } from './evidenceCollector.ts';
import type { LossEvidenceLine } from './evidenceLine.ts';

type EventsByLog = ReadonlyMap<LogLinesOfWriter, EventList>;

/** One member's logs, the oldest first, and its lane. The lane is undefined for a single log of several members, or of none. */
export interface RotatedLogs {
  readonly lane: number | undefined;
  readonly logs: readonly LogLinesOfWriter[];
}

/** Only files with these extensions are joined by name. Another extension may name the member, as in `etcd.n1`. */
const LOG_EXTENSION = /\.(?:log|txt|json|out)(?:[.-]\d|\.gz$|$)/;
/** Timestamps in whole seconds make consecutive files seem to overlap by up to this much. */
const OVERLAP_MS = 1000;

const firstTime = ({ times }: LogLinesOfWriter): number => times.find((time) => !Number.isNaN(time)) ?? NaN;
const lastTime = ({ times }: LogLinesOfWriter): number => times.at(-1) ?? NaN;

function oldestFirst(logs: readonly LogLinesOfWriter[]): LogLinesOfWriter[] {
  const second = (log: LogLinesOfWriter): number => Math.floor(firstTime(log) / 1000);
  const newest = ({ times }: LogLinesOfWriter): number => times.reduce((max, time) => (time > max ? time : max), -Infinity);
  return logs.toSorted((a, b) => second(a) - second(b) || newest(a) - newest(b) || 0);
}

/** Groups the logs by the member that wrote them. */
export function groupRotatedLogs(eventsOf: EventsByLog, files: readonly { readonly name: string }[]): RotatedLogs[] {
  const laneOf = new Map<LogLinesOfWriter, number | undefined>();
  for (const [log, events] of eventsOf) {
    const lane = events.get(0)?.lane;
    if (lane !== undefined) laneOf.set(log, events.rows.every((_, i) => events.laneOf(i) === lane) ? lane : undefined);
  }
  const all = [...eventsOf.keys()];
  const nameOf = ({ file }: LogLinesOfWriter): string => files[file]?.name ?? '';
  const seriesOf = (log: LogLinesOfWriter) =>
    LOG_EXTENSION.test(nameOf(log)) ? `${log.writer} ${parseRotatedName(nameOf(log)).path}` : log;
  // A quiet member's newest file may have no Raft line. Its name then shows whose it is, unless several members use that name.
  for (const alike of Map.groupBy(all, seriesOf).values()) {
    const logs = oldestFirst(alike);
    const isSeries = logs.slice(1).every((log, i) => firstTime(log) > lastTime(logs[i] ?? log) - OVERLAP_MS);
    let known = logs.find((log) => laneOf.has(log));
    if (!isSeries || known === undefined) continue;
    for (const log of logs) {
      if (laneOf.has(log)) known = log;
      else if (nameOf(log) !== nameOf(known) && (log.self ?? known.self) === known.self) laneOf.set(log, laneOf.get(known));
    }
  }
  return Array.from(
    Map.groupBy(all, (log) => laneOf.get(log) ?? log),
    ([key, logs]) => ({ lane: typeof key === 'number' ? key : undefined, logs: oldestFirst(logs) }),
  );
}

/** Removes evidence that is duplicated because the same lines appear in two files. `items` is in time order. */
export function removeDuplicateEvidence(items: LossEvidenceLine[]): LossEvidenceLine[] {
  const lastFiles = new Map<string, number>();
  for (const { by, file } of items) lastFiles.set(by, file);
  if (items.every(({ by, file }) => lastFiles.get(by) === file)) return items;
  const fileOf = new Map<string, number>();
  return items.filter(({ at, latest, term, by, kind, peer, file }, i) => {
    const isFirstAtItsTime = at !== items[i - 1]?.at;
    if (isFirstAtItsTime && fileOf.size > 0) fileOf.clear();
    if (term !== undefined || latest > at || (isFirstAtItsTime && at !== items[i + 1]?.at)) return true;
    const key = `${by} ${kind} ${peer}`;
    if (!fileOf.has(key)) fileOf.set(key, file);
    return fileOf.get(key) === file;
  });
}
