/**
 * Shows an experiment's trials (its individual measured runs) as a plot in which each dot can be selected by pointer or keyboard,
 * and its statistics as a table.
 */
import { type KeyboardEvent, type MouseEvent, useEffect, useId, useLayoutEffect, useMemo, useRef, useState } from 'react';
import type { TrialId } from '../../../session/experiments/trialProtocol.ts';
import { LiveAnnouncement } from '../../components/RichTextView.tsx';
import { useExperimentWords } from '../../state/language.tsx';
import { selectTrial, useExperiment } from '../../state/experiments/experimentStore.ts';
import { usePage } from '../../state/PageProvider.tsx';
import { pointerPositionIn } from '../../state/highlights.ts';
import { useReducedMotion } from '../../state/layoutStore.ts';
import { useElementSize } from '../../state/useElementSize.ts';
import { onCanvasInvalidated, resizeCanvas } from '../../state/canvas.ts';
import { readCanvasPalette } from '../../viz/canvasPalette.ts';
import { allTrialsTimedOut, columnLabelWrapper, paintPlot } from './paintPlot.ts';
import {
  moveDotSelection,
  nearestTrialDot,
  dotForTrial,
  type PositionedTrialDot,
  type PlotChartType,
  computePlotGeometry,
  type PlotGeometry,
} from './plotGeometry.ts';
import styles from './Experiments.module.css';

export function DotPlot({ form }: { form: PlotChartType }) {
  const words = useExperimentWords();
  const plan = useExperiment((state) => state.plan);
  const columns = useExperiment((state) => state.columns);
  const answer = useExperiment((state) => state.answer);
  const selectedColumn = useExperiment(({ played }) => played?.dot.column ?? null);
  const container = useRef<HTMLDivElement>(null);
  const box = useElementSize(container);
  const [measuring] = useState(() => ({
    pen: document.createElement('canvas').getContext('2d'),
    palette: readCanvasPalette(document.documentElement),
  }));
  const geometry = useMemo(() => {
    const { pen, palette } = measuring;
    if (box === null || pen === null) return null;
    const plotted = { plan, columns, answer, selectedColumn };
    const room = { width: box.width, height: box.height, canScroll: true };
    return computePlotGeometry(plotted, form, room, columnLabelWrapper({ pen, palette, words }, plotted));
  }, [plan, columns, answer, selectedColumn, form, box, measuring, words]);
  const never = answer.columns.findLastIndex(allTrialsTimedOut);
  const summary = answer.columns[never];
  return (
    <>
      <div ref={container} className={styles.room}>
        {geometry !== null && <InteractivePlot geometry={geometry} />}
      </div>
      <p className={styles.caption}>
        {form === 'curves' ? words.plot.curvesCaption(plan) : words.plot.caption(plan)}
        {geometry?.scrolls === true && ` ${words.plot.scrolls(plan)}`}
        {summary !== undefined && answer.advice.kind !== 'noMajority' && answer.advice.kind !== 'noAnswer' && (
          <strong> {words.neverAt(plan, never, summary)}</strong>
        )}
      </p>
    </>
  );
}

function InteractivePlot({ geometry }: { geometry: PlotGeometry }) {
  const page = usePage();
  const words = useExperimentWords();
  const autoplay = !useReducedMotion();
  const played = useExperiment((state) => state.played?.dot ?? null);
  const canvas = useRef<HTMLCanvasElement>(null);
  const keys = useId();
  const [pointed, setPointed] = useState<(TrialId & { readonly byKey: boolean }) | null>(null);
  const { width, height, plan } = geometry;
  useEffect(() => setPointed(null), [plan]);
  useLayoutEffect(() => {
    const draw = (): void => {
      const pen = resizeCanvas(canvas.current, geometry);
      if (pen !== null) paintPlot({ pen, palette: readCanvasPalette(pen.canvas), words }, geometry);
    };
    draw();
    return onCanvasInvalidated(draw);
  }, [geometry, words]);

  const chosen = played && dotForTrial(geometry, played);
  const at = pointed && dotForTrial(geometry, pointed);
  const dotUnderPointer = (event: MouseEvent): PositionedTrialDot | null =>
    nearestTrialDot(geometry, pointerPositionIn(event.currentTarget, event));
  const choose = (found: PositionedTrialDot | null): void => void (found && selectTrial(page, found.dot, autoplay));
  const onKey = (event: KeyboardEvent): void => {
    if (event.altKey || event.ctrlKey || event.metaKey) return;
    const next = moveDotSelection(geometry, at ?? chosen, event.key, event.shiftKey);
    if (event.key === 'Enter') choose(at ?? chosen);
    else if (next === undefined) return;
    else setPointed(next && { ...next.dot, byKey: true });
    event.preventDefault();
  };
  // In a small plot the chosen dot's label would cover others or be cut off. Its time is also given outside the plot.
  const hasRoomForLabel = !geometry.isNarrow && !geometry.scrolls;
  const pointedLabel = at === null ? '' : words.plot.pointed(at.dot.ms, words.causes[at.dot.cause]);
  return (
    <div
      className={styles.plot}
      style={{ width, height, cursor: at === null ? undefined : 'pointer' }}
      role="application"
      aria-label={words.plot.label(plan)}
      aria-describedby={keys}
      tabIndex={0}
      onKeyDown={onKey}
      onClick={(event) => choose(dotUnderPointer(event))}
      onPointerMove={(event) => {
        const found = event.pointerType === 'touch' ? null : dotUnderPointer(event);
        setPointed(found && { ...found.dot, byKey: false });
      }}
      onPointerLeave={() => setPointed(null)}
      onBlur={() => setPointed(null)}
    >
      <canvas ref={canvas} style={{ width, height }} aria-hidden />
      {chosen !== null && (
        <DotMarker
          at={chosen}
          geometry={geometry}
          text={at === null && hasRoomForLabel ? words.plot.thisOne(chosen.dot.ms) : null}
          isChosen
        />
      )}
      {at !== null && <DotMarker at={at} geometry={geometry} text={pointedLabel} />}
      <p id={keys} className="spoken">
        {words.plot.keys}
      </p>
      <LiveAnnouncement
        text={at !== null && pointed?.byKey === true ? `${words.whichDot(plan, at.dot)}. ${pointedLabel}` : ''}
        minIntervalMs={300}
      />
    </div>
  );
}

/** The space in px that a marker's label may need beside and above the marker. */
const LABEL_SPACE = { width: 250, rise: 70 };

function DotMarker({
  at,
  geometry,
  text,
  isChosen = false,
}: {
  at: PositionedTrialDot;
  geometry: PlotGeometry;
  text: string | null;
  isChosen?: boolean;
}) {
  const isLeft = at.x > geometry.width - LABEL_SPACE.width && at.x > geometry.width / 2;
  const isBelow = at.y < geometry.box.top + LABEL_SPACE.rise;
  return (
    <div
      className={styles.ring}
      style={{ left: at.x, top: at.y, maxWidth: isLeft ? at.x - 36 : geometry.width - at.x - 36 }}
      data-chosen={isChosen || undefined}
      data-left={isLeft || undefined}
      data-below={isBelow || undefined}
      aria-hidden
    >
      {text !== null && <span>{text}</span>}
    </div>
  );
}

export function StatisticsTable() {
  const words = useExperimentWords();
  const plan = useExperiment((state) => state.plan);
  const [heads = [], ...rows] = words.summaryTable(
    plan,
    useExperiment((state) => state.answer),
  );
  return (
    <div className={styles.table} role="group" aria-label={words.measures[plan.question.measure].axis} tabIndex={0}>
      <table>
        <caption>{words.measures[plan.question.measure].axis}</caption>
        <thead>
          <tr>{heads.map((head, i) => (head === '' ? <td key={i} /> : <th key={i}>{head}</th>))}</tr>
        </thead>
        <tbody>
          {rows.map(([name, ...cells], i) => (
            <tr key={i}>
              <th scope="row">{name}</th>
              {cells.map((cell, k) => (
                <td key={k}>{cell}</td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  );
}
