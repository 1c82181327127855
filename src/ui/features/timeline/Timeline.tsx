import { Minus, Plus } from 'lucide-react';
import { useEffect, useId, useMemo, useRef, type KeyboardEvent } from 'react';
import { MarkKey } from '../../components/MarkKey.tsx';
import { MessageFilterControl } from '../../components/MessageFilterControl.tsx';
import { useCluster, usePage } from '../../state/PageProvider.tsx';
import { useClusterState } from '../../state/useClusterState.ts';
import { TimelineController } from './controller.ts';
import { LaneHeads } from './LaneHeads.tsx';
import { layoutOf } from '../../viz/laneLayout.ts';
import { Summary } from './Summary.tsx';
import { timelineOf } from '../../state/timelineModel.ts';
import { useBox } from '../../state/useBox.ts';
import { useAllWords } from '../../state/WordsProvider.tsx';
import styles from './Timeline.module.css';

const STEP = 1.5;

// A picture of it has the same parts, and asks for them here: imported one by one they would take this file apart.
export { drawOn, pictureLayout } from './drawOn.ts';
export { LaneHeads };

/** Who was what and when, and what they said to each other: one lane per node, time to the right. */
export function Timeline() {
  const page = usePage();
  const cluster = useCluster();
  const words = useAllWords();
  const lanes = useClusterState(() => timelineOf(cluster).lanes.length);
  const told = useClusterState(({ story }) => story !== null && !story.changed && story.chapters.length > 0);
  const root = useRef<HTMLDivElement>(null);
  const canvas = useRef<HTMLCanvasElement>(null);
  const surface = useRef<HTMLDivElement>(null);
  const axis = useRef<HTMLDivElement>(null);
  const handle = useRef<HTMLDivElement>(null);
  const tip = useRef<HTMLDivElement>(null);
  const controller = useRef<TimelineController | null>(null);
  const described = useId();
  const box = useBox(root);
  const layout = useMemo(() => (box === null ? null : layoutOf(box.width, box.height, lanes, told)), [box, lanes, told]);
  const ready = layout !== null;

  useEffect(() => {
    if (layout === null) return;
    if (controller.current !== null) {
      controller.current.resize(layout);
      return;
    }
    if (!root.current || !canvas.current || !surface.current || !axis.current || !handle.current || !tip.current) return;
    controller.current = new TimelineController(
      page,
      cluster,
      words,
      {
        picture: root.current,
        canvas: canvas.current,
        surface: surface.current,
        axis: axis.current,
        handle: handle.current,
        tip: tip.current,
      },
      layout,
    );
  }, [page, cluster, words, layout]);
  useEffect(
    () => () => {
      controller.current?.destroy();
      controller.current = null;
    },
    [page, cluster, words],
  );

  const onKey = (event: KeyboardEvent): void => {
    if (event.altKey || event.ctrlKey || event.metaKey) return;
    if (event.key === '+' || event.key === '=') controller.current?.zoomBy(STEP);
    else if (event.key === '-') controller.current?.zoomBy(1 / STEP);
    else if (event.key === '0') controller.current?.fit();
    else return;
    event.preventDefault();
  };

  return (
    <div className={styles.timeline}>
      <div
        ref={root}
        className={styles.picture}
        role="group"
        aria-label={words.timeline.label}
        aria-describedby={described}
        tabIndex={0}
        onKeyDown={onKey}
      >
        <Summary id={described} />
        <canvas ref={canvas} className={styles.canvas} aria-hidden />
        <div ref={surface} className={styles.surface} />
        <div ref={axis} className={styles.axis} style={{ top: (layout?.lanesBottom ?? 160) + 1 }}>
          <div
            ref={handle}
            className={styles.handle}
            role="slider"
            tabIndex={0}
            aria-label={words.timeline.playhead}
            aria-valuemin={0}
            aria-valuemax={0}
            aria-valuenow={0}
          />
        </div>
        {ready && <LaneHeads layout={layout} />}
        <ZoomButtons zoomBy={(factor) => controller.current?.zoomBy(factor)} />
        <div ref={tip} className={styles.tip} hidden aria-hidden>
          <span className={styles.when} />
          <span className={styles.what} />
        </div>
      </div>
      <div className={styles.tools}>
        <MessageFilterControl />
        <MarkKey />
      </div>
    </div>
  );
}

function ZoomButtons({ zoomBy }: { zoomBy: (factor: number) => void }) {
  const words = useAllWords().timeline;
  return (
    <div className={styles.zoom}>
      <button type="button" aria-label={words.zoomOut} title={words.zoomOutTitle} onClick={() => zoomBy(1 / STEP)}>
        <Minus size={13} />
      </button>
      <button type="button" aria-label={words.zoomIn} title={words.zoomInTitle} onClick={() => zoomBy(STEP)}>
        <Plus size={13} />
      </button>
    </div>
  );
}
