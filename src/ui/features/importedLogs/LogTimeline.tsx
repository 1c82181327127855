/** Renders the timeline of imported logs on a canvas, and handles zooming, panning and clicks. */
import { type KeyboardEvent, type PointerEvent, useEffect, useMemo, useRef, useState } from 'react';
import { animationFrameLoop } from '../../../session/page/animationFrameLoop.ts';
import { labReportOf, selectLogEvent, useImportedLogsState, useCurrentImportedLogs } from '../../state/importedLogs/importedLogsStore.ts';
import { useImportedLogWords } from '../../state/language.tsx';
import { pointerPositionIn } from '../../state/highlights.ts';
import { dragThreshold, usePointerDrag } from '../../state/pointerDrag.ts';
import { useElementSize } from '../../state/useElementSize.ts';
import { usePinch } from '../../state/usePinch.ts';
import { useWheel, wheelPanPx, wheelZoomFactor } from '../../state/wheel.ts';
import { onCanvasInvalidated, resizeCanvas } from '../../state/canvas.ts';
import { readCanvasPalette } from '../../viz/canvasPalette.ts';
import { ImportedRoleIcon } from './EventMark.tsx';
import { useNodeNames } from './useNodeNames.ts';
import { useLaneStatus, useStateAtSelectedLine, useSelectedLineTimestamp } from './useSelectedLine.ts';
import { paintLogTimeline } from './paintLogTimeline.ts';
import {
  xToAxis,
  type AxisRange,
  findEventNearPointer,
  clampAxisRange,
  type LogTimelineDrawingInput,
  logTimelineLayout,
  scrollAxisRangeTo,
  laneCenterY,
  fullAxisRange,
  zoomAxisRange,
} from './logTimelineGeometry.ts';
import styles from './LogTimeline.module.css';

const ZOOM_STEP = 1.5;

/** Shows the imported logs as a timeline with one row per node. A click selects the log line of the nearest event. */
export function LogTimeline() {
  const logs = useCurrentImportedLogs();
  const words = useImportedLogWords();
  const { label } = useNodeNames();
  const time = useSelectedLineTimestamp();
  const { known, lanes, event: moment, cluster } = useStateAtSelectedLine();
  const statusOf = useLaneStatus();
  const area = useRef<HTMLDivElement>(null);
  const canvas = useRef<HTMLCanvasElement>(null);
  const box = useElementSize(area);
  const whole = useMemo(() => fullAxisRange(logs, lanes), [logs, lanes]);
  const [chosen, setChosen] = useState<{ readonly cluster: number; readonly view: AxisRange } | null>(null);
  const at = logs.read.axis.at[moment] ?? whole.from;
  const view = chosen === null || chosen.cluster !== cluster ? whole : chosen.view;
  const setView = (next: AxisRange): void => setChosen({ cluster, view: next });
  // In the past of followed logs the axis stands still, and back in the present it shows everything again.
  const isAtNow = useImportedLogsState(({ live }) => live?.isAtNow);
  const [wasAtNow, setWasAtNow] = useState(isAtNow === undefined ? undefined : true);
  // Scroll to an event that was selected in another view.
  const [last, setLast] = useState(moment);
  if (wasAtNow !== isAtNow) {
    setWasAtNow(isAtNow);
    setChosen(isAtNow === false ? { cluster, view } : null);
  } else if (last !== moment) {
    setLast(moment);
    const shown = scrollAxisRangeTo(view, at, whole);
    if (shown !== view) setView(shown);
  }
  const answer = useImportedLogsState((state) =>
    logs.read.axis.of === 'time' && state.leaderSelection?.report.cluster === cluster ? state.leaderSelection : null,
  );
  const failureLine = useImportedLogsState((state) => labReportOf(state)?.traceLine ?? null);
  const scene = useMemo<LogTimelineDrawingInput | null>(() => {
    const names = lanes.map((lane) => label(logs.read.trace.lanes[lane]?.node ?? ''));
    return box === null
      ? null
      : { logs, lanes, names, view, layout: logTimelineLayout(box.width, box.height, names), moment, time, answer, failureLine };
  }, [box, logs, lanes, label, view, moment, time, answer, failureLine]);

  useEffect(() => {
    if (scene === null) return;
    let cancelPaint = (): void => undefined;
    const paint = (): void => {
      cancelPaint();
      cancelPaint = animationFrameLoop.onFrame('paint', () => {
        const ctx = resizeCanvas(canvas.current, scene.layout);
        if (ctx !== null) paintLogTimeline({ ctx, palette: readCanvasPalette(ctx.canvas), words }, scene);
      });
    };
    paint();
    const stop = onCanvasInvalidated(paint);
    return () => {
      stop();
      cancelPaint();
    };
  }, [scene, words]);

  const pointerHandlers = usePointerGestures(scene, whole, (next) => setView(clampAxisRange(next, whole)));
  useWheel(area, (event, element) => scene && setView(rangeAfterWheel(scene, whole, event, pointerPositionIn(element, event).x)));
  const onKeyDown = (event: KeyboardEvent): void => {
    if (event.ctrlKey || event.metaKey || event.altKey) return;
    if (event.key === '+' || event.key === '=') setView(zoomAxisRange(view, ZOOM_STEP, at, whole));
    else if (event.key === '-') setView(zoomAxisRange(view, 1 / ZOOM_STEP, at, whole));
    else if (event.key === '0') setChosen(isAtNow === false ? { cluster, view: whole } : null);
    else return;
    event.preventDefault();
  };
  return (
    <div
      ref={area}
      className={styles.area}
      role="group"
      aria-label={words.lanes.label}
      title={words.lanes.keys}
      tabIndex={0}
      onKeyDown={onKeyDown}
      {...pointerHandlers}
    >
      <canvas ref={canvas} className={styles.canvas} aria-hidden />
      {scene !== null &&
        lanes.map((lane, row) => {
          const state = known[lane];
          const { pitch, left } = scene.layout;
          return (
            <p key={lane} className={styles.head} style={{ top: laneCenterY(scene, row) - pitch / 2, height: pitch, width: left - 14 }}>
              {pitch > 13 && <ImportedRoleIcon role={state?.role ?? null} term={state?.term ?? null} status={statusOf(lane)} />}
              <span className="clip" title={scene.names[row]}>
                {scene.names[row]}
              </span>
            </p>
          );
        })}
    </div>
  );
}

function rangeAfterWheel(scene: LogTimelineDrawingInput, whole: AxisRange, event: WheelEvent, x: number): AxisRange {
  const pan = wheelPanPx(event);
  if (pan === null) return zoomAxisRange(scene.view, wheelZoomFactor(event), xToAxis(scene, x), whole);
  const by = xToAxis(scene, x + pan) - xToAxis(scene, x);
  return clampAxisRange({ from: scene.view.from + by, to: scene.view.to + by }, whole);
}

function usePointerGestures(scene: LogTimelineDrawingInput | null, whole: AxisRange, onView: (view: AxisRange) => void) {
  const press = useRef<{ readonly pointer: number; readonly x: number; readonly view: AxisRange; moved: boolean } | null>(null);
  const drag = usePointerDrag(
    (event) => {
      if (press.current === null || scene === null) return;
      const { x } = pointerPositionIn(event.currentTarget, event);
      if (Math.abs(x - press.current.x) >= dragThreshold(event)) press.current.moved = true;
      if (!press.current.moved) return;
      const by = xToAxis(scene, press.current.x) - xToAxis(scene, x);
      onView({ from: press.current.view.from + by, to: press.current.view.to + by });
    },
    (event) => {
      const { x } = pointerPositionIn(event.currentTarget, event);
      press.current = scene && { pointer: event.pointerId, x, view: scene.view, moved: false };
    },
  );
  const end = (event: PointerEvent): void => {
    if (press.current?.pointer !== event.pointerId) return;
    const { x, y } = pointerPositionIn(event.currentTarget, event);
    if (event.type === 'pointerup' && !press.current.moved && scene !== null) selectLogEvent(findEventNearPointer(scene, x, y));
    press.current = null;
  };
  const pinch = usePinch((startX) => (factor, x) => {
    if (scene === null) return;
    // `scene` is the one in which the pinch began. The moment that was between the fingers stays between them.
    const at = xToAxis(scene, startX);
    const view = zoomAxisRange(scene.view, factor, at, whole);
    const by = at - xToAxis({ ...scene, view }, x);
    onView({ from: view.from + by, to: view.to + by });
  });
  return { ...drag, ...pinch, onPointerUp: end, onPointerCancel: end };
}
