// The event feed, a filterable list that describes each event of the run in a sentence.

import { useVirtualizer } from '@tanstack/react-virtual';
import { ArrowDown } from 'lucide-react';
import { memo, useEffect, useMemo, useRef, useState } from 'react';
import { ruleDescriptions } from '../../../raft/ruleDescriptions.ts';
import type { NodeId } from '../../../raft/types.ts';
import type { TraceEvent } from '../../../trace/event.ts';
import { type EventSignificance, classifyEventSignificance } from '../../../trace/eventSignificance.ts';
import type { EventId } from '../../../trace/ids.ts';
import { citedRuleOfEvent } from '../../../trace/citedRule.ts';
import type { RichText } from '../../../i18n/text.ts';
import { Button } from '../../components/Button.tsx';
import { PaperSectionTag } from '../../components/InlineMarks.tsx';
import { RichTextView } from '../../components/RichTextView.tsx';
import { useAllWords, useLazyDialogWords } from '../../state/language.tsx';
import { COUNTER_ANIMATION_PACE, useClockAnimation } from '../../state/motion.ts';
import { timelineAxisOf } from '../../../session/facts/timeline/timelineData.ts';
import { useCluster, useClusterState } from '../../state/PageProvider.tsx';
import { useIsTimed } from '../../state/useIsTimed.ts';
import { formatMsAsSeconds } from '../../../base/numberFormat.ts';
import styles from './EventFeed.module.css';

/**
 * Renders the event feed with its filters. Each event is one row, consecutive heartbeats are folded into one, and events after
 * the current playback position are greyed out.
 */
export function EventFeed() {
  const words = useLazyDialogWords().feed;
  const [filter, setFilter] = useState<FeedFilter>({ node: null, decisionsOnly: false, foldHeartbeats: true });
  const names = useClusterState((state) => state.frame.nodes.map((node) => node.id), 'shallow');
  return (
    <section className={styles.feed} aria-label={words.label}>
      <div className={styles.bar}>
        <div className={styles.chips} role="group" aria-label={words.ofNode}>
          {[null, ...names].map((node) => (
            <button
              key={node ?? 'all'}
              type="button"
              className={styles.chip}
              aria-pressed={filter.node === node}
              onClick={() => setFilter({ ...filter, node })}
            >
              {node ?? words.all}
            </button>
          ))}
        </div>
        <div className={styles.space} />
        <div className={styles.chips} role="group" aria-label={words.which}>
          <button
            type="button"
            className={styles.chip}
            aria-pressed={filter.decisionsOnly}
            title={words.decisionsTitle}
            onClick={() => setFilter({ ...filter, decisionsOnly: !filter.decisionsOnly })}
          >
            {words.decisions}
          </button>
          <button
            type="button"
            className={styles.chip}
            aria-pressed={!filter.foldHeartbeats}
            title={words.heartbeatsTitle}
            onClick={() => setFilter({ ...filter, foldHeartbeats: !filter.foldHeartbeats })}
          >
            {words.heartbeats}
          </button>
        </div>
      </div>
      <FeedList filter={filter} onUnfold={() => setFilter({ ...filter, foldHeartbeats: false })} />
    </section>
  );
}

const ROW_PX = 26;

/**
 * Renders the feed as a virtualised list. The list follows the cursor until the user scrolls, and then shows a button to resume
 * following.
 */
function FeedList({ filter, onUnfold }: { filter: FeedFilter; onUnfold: () => void }) {
  const words = useLazyDialogWords().feed;
  const events = useClusterState((state) => state.events);
  const eventCount = useClusterState((state) => state.frame.eventCount);
  const rows = useMemo(() => buildFeedRows(events, eventCount, filter), [events, eventCount, filter]);
  const cursor = useMemo(() => rows.findIndex((row) => row.kind === 'cursor'), [rows]);
  const scroller = useRef<HTMLDivElement>(null);
  const [follows, setFollows] = useState(true);
  const list = useVirtualizer({
    count: rows.length,
    getScrollElement: () => scroller.current,
    estimateSize: () => ROW_PX,
    getItemKey: (index) => {
      const row = rows[index];
      return row === undefined ? index : feedRowKey(row);
    },
    overscan: 8,
  });
  useEffect(() => {
    // Keep two rows of later events visible below the cursor.
    if (follows) list.scrollToIndex(Math.min(cursor + 2, rows.length - 1), { align: 'end' });
  }, [follows, cursor, rows, list]);
  const stop = (): void => setFollows(false);
  return (
    <>
      <div
        ref={scroller}
        className={styles.scroll}
        onWheel={stop}
        onTouchMove={stop}
        onPointerDown={({ target, currentTarget }) => {
          const isOnScrollbar = target === currentTarget && currentTarget.scrollHeight > currentTarget.clientHeight;
          if (isOnScrollbar) stop();
        }}
        onKeyDown={(event) => {
          if (['PageUp', 'PageDown', 'Home', 'End'].includes(event.key)) stop();
        }}
        data-testid="feed"
      >
        {rows.length === 1 && <p className={styles.empty}>{events.length === 0 ? words.nothingYet : words.nothingFits}</p>}
        <div className={styles.rows} style={{ height: list.getTotalSize() }}>
          {list.getVirtualItems().map((item) => {
            const row = rows[item.index];
            if (row === undefined) return null;
            return (
              <div
                key={item.key}
                ref={list.measureElement}
                data-index={item.index}
                className={styles.place}
                style={{ transform: `translateY(${item.start}px)` }}
              >
                <FeedRowView row={row} future={item.index > cursor} onUnfold={onUnfold} />
              </div>
            );
          })}
        </div>
      </div>
      {!follows && (
        <Button className={styles.follow} icon={<ArrowDown size={14} aria-hidden />} onClick={() => setFollows(true)}>
          {words.toCursor}
        </Button>
      )}
    </>
  );
}

function FeedRowView({ row, future, onUnfold }: { row: FeedRow; future: boolean; onUnfold: () => void }) {
  switch (row.kind) {
    case 'event':
      return <EventRow event={row.event} future={future} />;
    case 'fold':
      return <FoldRow fold={row} future={future} onUnfold={onUnfold} />;
    case 'cursor':
      return <CursorRow />;
  }
}

/** Shows an event's time, or its number in a run without a clock. */
function EventPosition({ event }: { event: TraceEvent }) {
  const hasClock = useIsTimed();
  return <span className={styles.time}>{hasClock ? formatMsAsSeconds(event.time) : `#${event.id}`}</span>;
}

const EventRow = memo(function EventRow({ event, future }: { event: TraceEvent; future: boolean }) {
  const cluster = useCluster();
  const selected = useClusterState(({ selection }) => selection?.kind === 'event' && selection.event === event.id);
  const { happened } = useAllWords();
  const ruling = citedRuleOfEvent(event);
  const go = (): void => {
    cluster.seekEvent(event.id);
    cluster.select({ kind: 'event', event: event.id, followsCursor: true });
  };
  return (
    <button
      type="button"
      className={styles.row}
      aria-current={selected || undefined}
      data-future={future}
      data-testid={`event-${event.id}`}
      onClick={go}
    >
      <EventPosition event={event} />
      <Sentence text={happened(event)} node={event.node} />
      <PaperSectionTag sections={ruling === null ? [] : [ruleDescriptions[ruling].section]} compact />
    </button>
  );
});

/** Renders an event's sentence with the acting node emphasised, so that the list is easy to scan for one node. */
function Sentence({ text, node }: { text: RichText; node: NodeId | null }) {
  const [first, ...rest] = text;
  const startsWithNode = typeof first === 'object' && 'node' in first.names && first.names.node === node;
  return (
    <span className={styles.text}>
      {startsWithNode && <span className={styles.node}>{first.text}</span>}
      <RichTextView text={startsWithNode ? rest : text} noLinks />
    </span>
  );
}

function FoldRow({ fold, future, onUnfold }: { fold: CollapsedHeartbeatsRow; future: boolean; onUnfold: () => void }) {
  const words = useLazyDialogWords().feed;
  return (
    <button type="button" className={`${styles.row} ${styles.fold}`} data-future={future} title={words.unfold} onClick={onUnfold}>
      <EventPosition event={fold.first} />
      <span className={styles.text}>
        {words.fold(fold)}
        {fold.lost > 0 && <span className={styles.lost}>{words.lost(fold.lost)}</span>}
      </span>
      <span />
    </button>
  );
}

function CursorRow() {
  const event = useClusterState((state) => (timelineAxisOf(state) === 'time' ? null : state.frame.eventCount));
  const ref = useRef<HTMLSpanElement>(null);
  useClockAnimation((now) => {
    if (ref.current !== null) ref.current.textContent = formatMsAsSeconds(now);
  }, COUNTER_ANIMATION_PACE);
  return <div className={styles.cursor}>{event === null ? <span key="time" ref={ref} translate="no" /> : <span>#{event}</span>}</div>;
}

// The user's choice of which events the feed lists.

export interface FeedFilter {
  /** Lists only this node's events. Null lists all nodes. */
  readonly node: NodeId | null;
  readonly decisionsOnly: boolean;
  readonly foldHeartbeats: boolean;
}

/** A row in the list of events that summarises consecutive heartbeat events. */
export interface CollapsedHeartbeatsRow {
  readonly kind: 'fold';
  readonly first: TraceEvent;
  readonly last: TraceEvent;
  /** The number of heartbeat rounds. A round counts once, however many followers it goes to. */
  readonly beats: number;
  /** The number of timers that fired, including those on which nothing was sent. */
  readonly timers: number;
  /** The number of events that this row replaces. */
  readonly events: number;
  /** The number of heartbeat messages that were lost. It is shown in the row, so that folding never hides a loss. */
  readonly lost: number;
}

export type FeedRow =
  | { readonly kind: 'event'; readonly event: TraceEvent }
  | CollapsedHeartbeatsRow
  /** The divider between the events up to the cursor and the recorded events after it. */
  | { readonly kind: 'cursor' };

/**
 * Builds the event list's rows from the loaded events, oldest first. The result has exactly one row that marks the playback
 * position, after event `eventCount`, and a collapsed group of heartbeats never spans that row.
 */
export function buildFeedRows(events: readonly TraceEvent[], eventCount: EventId, filter: FeedFilter): FeedRow[] {
  const rows: FeedRow[] = [];
  let run: TraceEvent[] = [];
  let crossed = false;
  const close = (): void => {
    const fold = foldOf(run);
    if (fold !== null) rows.push(fold);
    run = [];
  };
  for (const event of events) {
    if (!crossed && event.id > eventCount) {
      close();
      rows.push({ kind: 'cursor' });
      crossed = true;
    }
    if (filter.node !== null && event.node !== filter.node) continue;
    const interest = interestOfCached(event);
    if (filter.decisionsOnly && interest !== 'decision') continue;
    if (filter.foldHeartbeats && interest === 'heartbeat') {
      run.push(event);
      continue;
    }
    close();
    rows.push({ kind: 'event', event });
  }
  close();
  if (!crossed) rows.push({ kind: 'cursor' });
  return rows;
}

function foldOf(run: readonly TraceEvent[]): CollapsedHeartbeatsRow | null {
  const first = run[0];
  const last = run.at(-1);
  if (first === undefined || last === undefined) return null;
  const lost = run.reduce((sum, event) => sum + lostIn(event), 0);
  const timers = run.filter((event) => event.kind === 'timer');
  const beats = timers.filter(({ sent }) => sent.length > 0).length;
  return { kind: 'fold', first, last, beats, timers: timers.length, events: run.length, lost };
}

function lostIn(event: TraceEvent): number {
  return (event.kind === 'lost' ? 1 : 0) + event.sent.filter((envelope) => envelope.lost !== null).length;
}

const interests = new WeakMap<TraceEvent, EventSignificance>();

function interestOfCached(event: TraceEvent): EventSignificance {
  let interest = interests.get(event);
  if (interest === undefined) interests.set(event, (interest = classifyEventSignificance(event)));
  return interest;
}

/** Returns a row's React key, which stays the same as other rows are added. */
export function feedRowKey(row: FeedRow): string {
  switch (row.kind) {
    case 'event':
      return `e${row.event.id}`;
    case 'fold':
      return `f${row.first.id}`;
    case 'cursor':
      return 'cursor';
  }
}
