// Renders the closed time bar of a failed lab run: the terms that had a leader, the report's steps, the failure and the test's end.

import { type KeyboardEvent, type PointerEvent, useMemo, useRef } from 'react';
import { isSameLine } from '../../../../session/importedLogs/lab/labFocus.ts';
import type { LabReport } from '../../../../session/importedLogs/lab/labReport.ts';
import { eventAtTime, leaderStretches, spreadLabels } from '../../../../session/importedLogs/lab/runOverview.ts';
import { termColors } from '../../../components/termColors.ts';
import { pointerPositionIn } from '../../../state/highlights.ts';
import { usePointerDrag } from '../../../state/pointerDrag.ts';
import { selectLogEvent, useCurrentImportedLogs } from '../../../state/importedLogs/importedLogsStore.ts';
import { useImportedLogWords } from '../../../state/language.tsx';
import { useElementSize } from '../../../state/useElementSize.ts';
import { estimateTextWidth } from '../../../viz/labels/textWidth.ts';
import { formatLogTime } from '../logTimelineGeometry.ts';
import { useSelectedLineTimestamp } from '../useSelectedLine.ts';
import styles from './LabRunStrip.module.css';

/** Positions in px: the margin at both ends, and the vertical centres of the marks, the track and the times. */
const [MARGIN, MARKS_Y, TRACK_Y, TIMES_Y] = [10, 10, 32, 48];
const FONT = { size: 11 };
const NUMBER_RADIUS = 7.5;
/** If the marks need more of the width than this, they would be far from their times, and only the failure is marked. */
const MAX_MARKS_SHARE = 0.6;

export function LabRunStrip({ report }: { report: LabReport }) {
  const logs = useCurrentImportedLogs();
  const words = useImportedLogWords();
  const area = useRef<HTMLDivElement>(null);
  const width = useElementSize(area)?.width ?? 0;
  const now = useSelectedLineTimestamp() ?? 0;
  const endMs = Math.max(report.test.endMs, logs.read.trace.events.at(-1)?.time ?? 0) || 1;
  const stretches = useMemo(() => leaderStretches(logs, endMs), [logs, endMs]);
  const xOf = (ms: number): number => MARGIN + (ms / endMs) * (width - 2 * MARGIN);
  const seek = (event: PointerEvent): void =>
    selectLogEvent(eventAtTime(logs, ((pointerPositionIn(event.currentTarget, event).x - MARGIN) / (width - 2 * MARGIN)) * endMs));
  const drag = usePointerDrag(seek, seek);
  // The page's own keys move by one event.
  const jump = ({ key }: KeyboardEvent): void => {
    if (key === 'Home' || key === 'End') selectLogEvent(eventAtTime(logs, key === 'Home' ? -1 : endMs));
  };
  const time = formatLogTime(logs, now, true);
  const timeX = Math.max(30, Math.min(width - 30, xOf(now)));
  return (
    <div
      ref={area}
      className={styles.strip}
      role="slider"
      aria-label={words.mitLab.time.label}
      aria-valuemin={0}
      aria-valuemax={endMs}
      aria-valuenow={now}
      aria-valuetext={time}
      tabIndex={0}
      onKeyDown={jump}
      {...drag}
    >
      {width > 2 * MARGIN && (
        <svg aria-hidden>
          <path className={styles.track} d={`M${xOf(0)} ${TRACK_Y}H${xOf(endMs)}`} />
          {stretches.map(({ term, from, to }) => {
            const right = xOf(from) + estimateTextWidth(words.term(term), FONT) + 6;
            const hasLabel = right < xOf(to) && (right < timeX - 30 || xOf(from) > timeX + 32);
            return (
              <g key={term}>
                <path className={styles.track} d={`M${xOf(from)} ${TRACK_Y}H${xOf(to) - 0.5}`} style={{ stroke: termColors(term).fill }} />
                {hasLabel && (
                  <text x={xOf(from)} y={TIMES_Y}>
                    {words.term(term)}
                  </text>
                )}
              </g>
            );
          })}
          <Marks report={report} xOf={xOf} width={width} endMs={endMs} />
          <circle className={styles.playhead} cx={xOf(now)} cy={TRACK_Y} r={6} />
          <text className={styles.time} x={timeX} y={TIMES_Y}>
            {time}
          </text>
        </svg>
      )}
    </div>
  );
}

interface Mark {
  readonly ms: number;
  /** The number of a step, which is drawn in a disc after the text. */
  readonly number: number | null;
  readonly text: string;
  readonly isFailure?: true;
}

function useMarks(report: LabReport, endMs: number): Mark[] {
  const logs = useCurrentImportedLogs();
  const words = useImportedLogWords().mitLab;
  const eventAt = (line: number) => logs.event(logs.momentAt({ file: 0, line }));
  const steps = report.happened.flatMap(({ traceLine, source }, i): Mark[] => {
    const event = traceLine === null ? null : eventAt(traceLine);
    if (event === null) return [];
    const [field] = Object.entries(event.source ?? {}).findLast(([, [at]]) => isSameLine(at, source[0])) ?? [];
    // Such a step describes how the run ended, which can be long after its last event.
    if (field === undefined && report.invariant === null && traceLine === report.traceLine) return [];
    const node = logs.read.trace.lanes[event.lane]?.node ?? '';
    return [{ ms: event.time ?? 0, number: i + 1, text: field === undefined ? '' : words.time.step(event, field, node) }];
  });
  const broken: Mark = { ms: eventAt(report.traceLine)?.time ?? 0, number: null, text: words.time.broken, isFailure: true };
  const end: Mark = { ms: endMs, number: null, text: report.test.passed ? words.time.testPasses : words.time.testFails };
  const outcome = report.invariant === null ? [{ ...end, isFailure: true } as const] : [broken, end];
  return [...steps, ...outcome].toSorted((a, b) => a.ms - b.ms);
}

/** Draws the marks, each joined to its time by a line. A step's text is left out unless there is room for it beside its number. */
function Marks({ report, xOf, width, endMs }: { report: LabReport; xOf: (ms: number) => number; width: number; endMs: number }) {
  const all = useMarks(report, endMs).map((mark) => {
    const textWidth = estimateTextWidth(mark.text, FONT) * (mark.isFailure ? 1.1 : 1) + 10;
    const own = mark.number === null ? textWidth : 2 * NUMBER_RADIUS + 2;
    return { ...mark, textWidth, width: own, x: xOf(mark.ms) - own / 2 };
  });
  const isCrowded = all.reduce((sum, mark) => sum + mark.width, 0) > MAX_MARKS_SHARE * width;
  const marks = isCrowded ? all.filter(({ isFailure }) => isFailure) : all;
  const lefts = spreadLabels(marks, width);
  return marks.map(({ number, text, isFailure, textWidth, ms, width: own }, i) => {
    const [left = 0, x] = [lefts[i], xOf(ms)];
    const hasRoom = left - textWidth >= (lefts[i - 1] ?? 0) + (marks[i - 1]?.width ?? 0);
    const anchor = number === null ? Math.max(left + 8, Math.min(x, left + own - 8)) : left + own / 2;
    return (
      <g key={i} className={isFailure ? styles.failure : styles.mark}>
        <path d={`M${anchor} ${MARKS_Y + NUMBER_RADIUS}L${x} ${TRACK_Y - 7}v4`} />
        {number !== null && <circle cx={anchor} cy={MARKS_Y} r={NUMBER_RADIUS} />}
        <text className={number === null ? undefined : styles.number} x={left + own / 2} y={MARKS_Y} textAnchor="middle">
          {number ?? text}
        </text>
        {number !== null && hasRoom && (
          <text x={left - 3} y={MARKS_Y} textAnchor="end">
            {text}
          </text>
        )}
      </g>
    );
  });
}
