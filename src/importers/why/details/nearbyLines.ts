/** Reads the lines around an incident a second time. They are few, so they can be searched with far more patterns than a whole log. */
import { partitionPoint } from '../../../base/partitionPoint.ts';
import type { LineRef } from '../../references.ts';
import type { LogTimeMs } from '../../timestamps.ts';
import type { EvidenceIndex, LossEvidenceLine, MemberLogLine } from '../evidenceIndex.ts';

export interface NearbyLine extends MemberLogLine {
  readonly text: string;
  /** What the first reading found in the line. */
  readonly evidence: readonly LossEvidenceLine[];
}

export interface IncidentPeriod {
  readonly from: LogTimeMs;
  readonly at: LogTimeMs;
  readonly until: LogTimeMs;
}

/** This many lines of each log are read on either side of the incident's start. */
const LINES_EACH_WAY = 60;
const MAX_LOGS = 7;
export const MAX_LINE_LENGTH = 1200;

/** @param member the only member whose logs are read, if not all are */
export function readNearbyLines(
  index: EvidenceIndex,
  period: IncidentPeriod,
  textAt: (line: LineRef) => string,
  member?: string,
): NearbyLine[] {
  const { logs, items } = index.parts;
  const found = logs
    .filter(({ by }) => by === (member ?? by))
    .slice(0, MAX_LOGS)
    .flatMap(({ file, lines, times, by }) => {
      const middle = partitionPoint(times, (time) => Number.isNaN(time) || time < period.at);
      const first = Math.max(0, middle - LINES_EACH_WAY);
      return Array.from(lines.subarray(first, middle + LINES_EACH_WAY), (line, i) => {
        const time = times[first + i] ?? NaN;
        return { file, line, by, at: Number.isNaN(time) ? index.from : time };
      });
    });
  // Someone has chosen the lines of a short excerpt, so all of them count.
  const isExcerpt = logs.reduce((sum, { lines }) => sum + lines.length, 0) <= LINES_EACH_WAY;
  return found
    .filter(({ at }) => isExcerpt || (at >= period.from && at <= period.until))
    .sort((a, b) => a.at - b.at)
    .map(({ file, line, by, at }) => {
      const first = partitionPoint(items, (item) => item.at < at);
      const evidence = items.slice(first, first + 4 * LINES_EACH_WAY).filter((item) => item.line === line && item.file === file);
      return { file, line, at, latest: at, by: evidence[0]?.by ?? by, evidence, text: textAt({ file, line }).slice(0, MAX_LINE_LENGTH) };
    });
}
