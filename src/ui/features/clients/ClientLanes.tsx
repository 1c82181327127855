// Draws the history of the automatic (simulated) clients as a scrolling chart, with one row per client and one bar per operation.

import { Square } from 'lucide-react';
import { type KeyboardEvent, useId, useMemo, useRef } from 'react';
import { requestAttemptsByOperation, type RequestAttempt } from '../../../session/facts/requestAttempts.ts';
import type { AutoClientState, ClientOperation } from '../../../trace/client.ts';
import { IconButton } from '../../components/Controls.tsx';
import { wasFocusedByKeyboard } from '../../state/focus.ts';
import { useLazyDialogWords } from '../../state/language.tsx';
import { useClockAnimation } from '../../state/motion.ts';
import { useCluster, useClusterState } from '../../state/PageProvider.tsx';
import { pointerPositionIn } from '../../state/highlights.ts';
import { selectClientOperation, useUiState } from '../../state/uiStore.ts';
import { useElementSize } from '../../state/useElementSize.ts';
import styles from './ClientLanes.module.css';
import { useCommandForbiddenReason } from '../../components/forbiddenCommands.ts';
import {
  type LaneTimeSpan,
  type OperationBarLayout,
  type TimeScale,
  timeToX,
  layOutOperationBars,
  findNearestOperationBar,
  axisTicks,
} from './laneLayout.ts';

const HEADER_WIDTH = 76;
const LANE_HEIGHT = 52;
const AXIS_HEIGHT = 24;
const BAR = { top: 10, height: 14 } as const;
/** Space to the right of the current time, in px, for its axis label. */
const RIGHT_MARGIN = 12;

/** Renders one timeline row per client, with the current time at the right edge. The rows scroll with the clock. */
export function ClientLanes({ span }: { span: LaneTimeSpan }) {
  const words = useLazyDialogWords().clients;
  const field = useRef<HTMLDivElement>(null);
  const box = useElementSize(field);
  const clients = useClusterState((state) => state.frame.clients);
  const operations = useClusterState((state) => state.frame.operations);
  const width = Math.max(60, (box?.width ?? 0) - HEADER_WIDTH - RIGHT_MARGIN);
  const height = clients.length * LANE_HEIGHT + AXIS_HEIGHT;
  return (
    <div ref={field} className={styles.field} style={{ height }}>
      {clients.map((client, lane) => (
        <LaneHead key={client.id} client={client} top={lane * LANE_HEIGHT} height={LANE_HEIGHT} width={HEADER_WIDTH} />
      ))}
      {box !== null && (
        <svg
          className={styles.lanes}
          style={{ left: HEADER_WIDTH }}
          width={width + RIGHT_MARGIN}
          height={height}
          role="group"
          aria-label={words.lanes}
        >
          <ScrollingLanes
            span={span}
            width={width}
            height={height}
            lanes={clients.map(({ id }) => operations.list.filter(({ client }) => client === id))}
          />
        </svg>
      )}
    </div>
  );
}

/** Renders the bars and axis ticks that scroll left as time passes. Between renders, the clock translates the whole group. */
function ScrollingLanes({
  span,
  width,
  height,
  lanes,
}: {
  span: LaneTimeSpan;
  width: number;
  height: number;
  lanes: readonly (readonly ClientOperation[])[];
}) {
  const { labels } = useLazyDialogWords().clients;
  const now = useClusterState((state) => state.frame.time);
  const events = useClusterState((state) => state.events);
  const until = useClusterState((state) => state.frame.eventCount);
  const group = useRef<SVGGElement>(null);
  const clip = useId();
  const scale = useMemo<TimeScale>(() => ({ now, span, width }), [now, span, width]);
  const bars = lanes.map((lane) => layOutOperationBars(lane, scale, labels));
  const tries = requestAttemptsByOperation(
    bars.flatMap((lane) => lane.map(({ operation }) => operation)),
    events,
    until,
  );
  useClockAnimation(
    (time) => group.current?.setAttribute('transform', `translate(${(-((time - now) / span) * width).toFixed(2)} 0)`),
    width / span,
  );
  const axis = height - AXIS_HEIGHT;
  return (
    <>
      <clipPath id={clip}>
        <rect x={0} y={0} width={width} height={axis} />
        <rect x={0} y={axis} width={width + RIGHT_MARGIN} height={AXIS_HEIGHT} />
      </clipPath>
      <g clipPath={`url(#${clip})`}>
        <g ref={group}>
          {axisTicks(scale).map((time) => (
            <g key={time} transform={`translate(${timeToX(time, scale).toFixed(1)} 0)`}>
              <line y1={0} y2={axis} className={styles.grid} />
              {/* Leave out a label that an edge would cut to another number. */}
              {time <= now && timeToX(time, scale) >= RIGHT_MARGIN && (
                <text y={axis + 15} className={styles.moment}>
                  {formatSeconds(time, span)}
                </text>
              )}
            </g>
          ))}
          {bars.map((lane, i) => (
            <Lane key={i} bars={lane} top={i * LANE_HEIGHT} scale={scale} tries={tries} />
          ))}
        </g>
      </g>
      <line x1={0} x2={width} y1={axis + 0.5} y2={axis + 0.5} className={styles.axis} />
      <line x1={width} x2={width} y1={0} y2={axis} className={styles.now} />
    </>
  );
}

function formatSeconds(time: number, span: number): string {
  return (time / 1000).toFixed(span < 1000 ? 2 : span < 10_000 ? 1 : 0);
}

function Lane({
  bars,
  top,
  scale,
  tries,
}: {
  bars: readonly OperationBarLayout[];
  top: number;
  scale: TimeScale;
  tries: ReadonlyMap<ClientOperation, readonly RequestAttempt[]>;
}) {
  const chosen = useUiState((state) => state.operation);
  const pick = (bar: OperationBarLayout | null): void => {
    if (bar !== null) selectClientOperation({ client: bar.operation.client, number: bar.operation.number });
  };
  return (
    <g transform={`translate(0 ${top})`}>
      <rect
        x={-scale.width}
        width={scale.width * 3}
        height={LANE_HEIGHT}
        className={styles.lane}
        onClick={(event) => {
          pick(findNearestOperationBar(bars, pointerPositionIn(event.currentTarget, event).x - scale.width));
        }}
      />
      <line x1={-scale.width} x2={scale.width * 2} y1={BAR.top + BAR.height / 2} y2={BAR.top + BAR.height / 2} className={styles.rest} />
      {bars.map((bar, i) => (
        <OperationBar
          key={bar.operation.number}
          bar={bar}
          scale={scale}
          tries={tries.get(bar.operation) ?? []}
          chosen={chosen?.client === bar.operation.client && chosen.number === bar.operation.number}
          tabbable={i === bars.length - 1}
          onPick={() => pick(bar)}
        />
      ))}
    </g>
  );
}

interface OperationBarProps {
  bar: OperationBarLayout;
  scale: TimeScale;
  tries: readonly RequestAttempt[];
  chosen: boolean;
  tabbable: boolean;
  onPick: () => void;
}

/** Draws one operation as a bar from its first request to its final reply, with a tick for each retry. */
function OperationBar({ bar, scale, tries, chosen, tabbable, onPick }: OperationBarProps) {
  const { operation, x, width, label } = bar;
  const { number, outcome, asks } = operation;
  const spoken = useLazyDialogWords().clients.interval(operation);
  const onKeyDown = (event: KeyboardEvent<SVGGElement>): void => {
    // A clicked bar keeps the focus without showing it. In that case, leave the keys to the page's shortcuts.
    if (!wasFocusedByKeyboard(event.currentTarget)) return;
    const step = { ArrowLeft: -1, ArrowRight: 1 }[event.key];
    if (step === undefined && event.key !== 'Enter' && event.key !== ' ') return;
    event.preventDefault();
    if (step === undefined) onPick();
    else neighbour(event.currentTarget, step)?.focus();
  };
  const middle = BAR.top + BAR.height / 2;
  return (
    <g
      className={styles.operation}
      data-outcome={outcome}
      data-chosen={chosen || undefined}
      data-reads={asks.op === 'read' || undefined}
      data-testid={`operation-${operation.client}-${number}`}
      role="button"
      tabIndex={tabbable ? 0 : -1}
      aria-pressed={chosen}
      aria-label={spoken}
      onClick={onPick}
      onKeyDown={onKeyDown}
    >
      <title>{spoken}</title>
      <rect x={x} y={BAR.top} width={width} height={BAR.height} rx={2} className={styles.bar} />
      {tries.slice(1).map(({ attempt, sentAt }) => (
        <line
          key={attempt}
          x1={timeToX(sentAt, scale)}
          x2={timeToX(sentAt, scale)}
          y1={BAR.top - 3}
          y2={BAR.top + BAR.height + 3}
          className={styles.tick}
        />
      ))}
      {tries
        .filter((each) => each.outcome === 'lost' || each.outcome === 'timesOut')
        .map(({ attempt, sentAt, endedAt, outcome: became }) => (
          <path
            key={attempt}
            className={styles.cross}
            data-outcome={became}
            d="M-2.8 -2.8L2.8 2.8M-2.8 2.8L2.8 -2.8"
            transform={`translate(${timeToX(endedAt ?? sentAt, scale).toFixed(1)} ${middle})`}
          />
        ))}
      <text x={Math.max(x, 2)} y={BAR.top + BAR.height + 16} className={styles.label}>
        {label}
      </text>
    </g>
  );
}

/** Returns the previous (`step` = -1) or next (1) bar in the same lane, or null at either end. */
function neighbour(interval: SVGGElement, step: number): SVGGElement | null {
  const all = [...(interval.parentElement?.querySelectorAll<SVGGElement>('[data-outcome][role=button]') ?? [])];
  return all[all.indexOf(interval) + step] ?? null;
}

/** Renders a lane's header: the client's name, whether it uses a session, and a button that stops it. */
function LaneHead({ client, top, height, width }: { client: AutoClientState; top: number; height: number; width: number }) {
  const words = useLazyDialogWords().clients;
  const cluster = useCluster();
  const forbiddenReason = useCommandForbiddenReason('stopClient');
  const { id, phase, settings } = client;
  const stopped = phase === 'stopped';
  return (
    <div className={styles.head} style={{ top, height, width }} data-testid={`lane-${id}`}>
      <span className={styles.name} title={words.laneTitle(id, settings)}>
        {id}
      </span>
      <span className={styles.how}>{stopped ? words.stopped : words.session(settings.session)}</span>
      {!stopped && (
        <IconButton
          label={words.stop(id)}
          disabledReason={forbiddenReason}
          className={styles.stop ?? ''}
          onClick={() => void cluster.command({ type: 'stopClient', client: id })}
        >
          <Square size={11} fill="currentColor" aria-hidden />
        </IconButton>
      )}
    </div>
  );
}
