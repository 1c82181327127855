import { useVirtualizer } from '@tanstack/react-virtual';
import { ArrowDown } from 'lucide-react';
import { memo, useEffect, useMemo, useRef, useState } from 'react';
import { ruleBook } from '../../../raft/ruleBook.ts';
import type { NodeId } from '../../../raft/types.ts';
import type { TraceEvent } from '../../../trace/event.ts';
import { rulingOf } from '../../../trace/leadingNote.ts';
import type { VirtualMs } from '../../../trace/names.ts';
import type { Text } from '../../../words/text.ts';
import { Button } from '../../components/Button.tsx';
import { Said } from '../../components/Said.tsx';
import { SectionTag } from '../../components/SectionTag.tsx';
import { useAskedWords } from '../../state/language.ts';
import { useCluster } from '../../state/PageProvider.tsx';
import { useClusterState } from '../../state/useClusterState.ts';
import { useMotion } from '../../state/useMotion.ts';
import { useAllWords } from '../../state/WordsProvider.tsx';
import styles from './EventFeed.module.css';
import { type FeedFilter, type FeedRow, feedRows, type HeartbeatFold, rowKey } from './feedRows.ts';

/** What happened, in sentences: one row an event, heartbeats folded, the known future greyed. */
export function EventFeed() {
  const words = useAskedWords().feed;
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

/** The rows in view, out of thousands. Follows the cursor until somebody scrolls; then it offers to again. */
function FeedList({ filter, onUnfold }: { filter: FeedFilter; onUnfold: () => void }) {
  const words = useAskedWords().feed;
  const events = useClusterState((state) => state.events);
  const eventCount = useClusterState((state) => state.frame.eventCount);
  const rows = useMemo(() => feedRows(events, eventCount, filter), [events, eventCount, filter]);
  const cursor = useMemo(() => rows.findIndex((row) => row.kind === 'cursor'), [rows]);
  const scroller = useRef<HTMLDivElement>(null);
  const [follows, setFollows] = useState(true);
  const list = useVirtualizer({
    count: rows.length,
    getScrollElement: () => scroller.current,
    estimateSize: () => ROW_PX,
    getItemKey: (index) => {
      const row = rows[index];
      return row === undefined ? index : rowKey(row);
    },
    overscan: 8,
  });
  useEffect(() => {
    // Two rows of the known future stay in sight below the cursor.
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

const seconds = (time: VirtualMs): string => (time / 1000).toFixed(3);

const EventRow = memo(function EventRow({ event, future }: { event: TraceEvent; future: boolean }) {
  const cluster = useCluster();
  const selected = useClusterState(({ selection }) => selection?.kind === 'event' && selection.event === event.id);
  const { happened } = useAllWords();
  const ruling = rulingOf(event);
  const go = (): void => {
    cluster.seekEvent(event.id);
    cluster.select({ kind: 'event', event: event.id });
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
      <span className={styles.time}>{seconds(event.time)}</span>
      <Sentence text={happened(event)} node={event.node} />
      <SectionTag sections={ruling === null ? [] : [ruleBook[ruling].section]} />
    </button>
  );
});

/** The node that acted stands out, so that one can run down the column for it. */
function Sentence({ text, node }: { text: Text; node: NodeId | null }) {
  const [first, ...rest] = text;
  const leads = typeof first === 'object' && 'node' in first.names && first.names.node === node;
  return (
    <span className={styles.text}>
      {leads && <span className={styles.node}>{first.text}</span>}
      <Said text={leads ? rest : text} still />
    </span>
  );
}

function FoldRow({ fold, future, onUnfold }: { fold: HeartbeatFold; future: boolean; onUnfold: () => void }) {
  const words = useAskedWords().feed;
  return (
    <button type="button" className={`${styles.row} ${styles.fold}`} data-future={future} title={words.unfold} onClick={onUnfold}>
      <span className={styles.time}>{seconds(fold.first.time)}</span>
      <span className={styles.text}>
        {words.fold(fold)}
        {fold.lost > 0 && <span className={styles.lost}>{words.lost(fold.lost)}</span>}
      </span>
      <span />
    </button>
  );
}

function CursorRow() {
  const ref = useRef<HTMLSpanElement>(null);
  useMotion((now) => {
    if (ref.current !== null) ref.current.textContent = seconds(now);
  });
  return (
    <div className={styles.cursor}>
      <span ref={ref} />
    </div>
  );
}
