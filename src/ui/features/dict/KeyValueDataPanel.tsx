// The panel that compares the nodes' key-value state machines (their dicts) side by side.

import { type CSSProperties, useRef, useState } from 'react';
import type { LogIndex } from '../../../raft/types.ts';
import type { ClusterState } from '../../../session/contract/cluster.ts';
import type { Frame, NodeFrame } from '../../../session/contract/frame.ts';
import { summarizeKeyValueAgreement, buildKeyValueTable, type KeyValueTable } from '../../../session/facts/dictTable.ts';
import { hasStoryToShow } from '../../../session/facts/story/storyMoments.ts';
import type { TraceEvent } from '../../../trace/event.ts';
import { NodeName } from '../../components/InlineMarks.tsx';
import { LazyBoundary, lazyComponent } from '../../components/lazyComponent.tsx';
import { RichTextView } from '../../components/RichTextView.tsx';
import { useShowsEverything } from '../../state/frameParts.ts';
import { useAllWords } from '../../state/language.tsx';
import { useCellAnimationFlag } from '../../state/motion.ts';
import { useClusterState } from '../../state/PageProvider.tsx';
import { useLayoutBreakpoint } from '../../state/layoutStore.ts';
import { useFrameIgnoringHeartbeats } from '../../state/timelineStore.ts';
import { useElementSize } from '../../state/useElementSize.ts';
import { DictRow, dictCells } from './DictRow.tsx';
import styles from './KeyValueDataPanel.module.css';

/** With more keys than this, the table is virtualised: only the visible rows are in the DOM. */
const MAX_UNVIRTUALIZED_ROWS = 100;
/** The width that a column needs, with its gap, to repeat each key beside its value. */
const MIN_COLUMN_PX = 78;

// Loaded lazily: the virtualiser is large, and few runs have that many keys.
const VirtualRows = lazyComponent(async () => (await import('./VirtualRows.tsx')).VirtualRows);

/** Shows the key-value data that each node has built by applying its log, with a column per node and a row per key. */
export function KeyValueDataPanel() {
  const words = useAllWords().dict;
  const frame = useFrameIgnoringHeartbeats();
  const table = useDictTable(frame);
  const gate = useCellAnimationFlag(frame);
  const mobile = useLayoutBreakpoint() === 'mobile';
  // The element is kept in state, because a ref would still be empty when `VirtualRows` mounts together with it.
  const [scroller, setScroller] = useState<HTMLDivElement | null>(null);
  const header = useRef<HTMLElement>(null);
  const isNarrow = (useElementSize(header)?.width ?? Infinity) < table.columns.length * MIN_COLUMN_PX;
  const shared = mobile || isNarrow || table.columns.length > 5;
  const restored = useClusterState(restoredSnapshotIndexes, 'shallow');
  // A story with one key is about that value. In free play, a growing list would keep changing the panel's height.
  const wraps = useClusterState(hasStoryToShow) && table.keys.length === 1;
  const summary = summarizeKeyValueAgreement(table);
  const firstRows = (
    <div role="rowgroup">
      {table.keys.slice(0, MAX_UNVIRTUALIZED_ROWS).map((key) => (
        <DictRow key={key} name={key} cells={dictCells(table, key)} shared={shared} gate={gate} />
      ))}
    </div>
  );
  return (
    <section className={styles.panel} aria-labelledby="dict-title">
      <header ref={header} className={styles.header}>
        <h2 id="dict-title">{words.title}</h2>
        <span>{words.subtitle}</span>
        <span className={styles.summary} data-tone={table.conflicts.size > 0 ? 'bad' : 'quiet'}>
          <RichTextView text={words.summary(summary)} />
        </span>
      </header>
      <div
        ref={setScroller}
        className={styles.scroller}
        role="table"
        aria-labelledby="dict-title"
        aria-rowcount={table.keys.length + 1}
        tabIndex={0}
        style={{ '--columns': table.columns.length } as CSSProperties}
        data-wraps={wraps || undefined}
        data-shared={shared || undefined}
      >
        <HeaderRow table={table} shared={shared} />
        {table.keys.length > MAX_UNVIRTUALIZED_ROWS ? (
          <LazyBoundary fallback={firstRows}>
            <VirtualRows table={table} shared={shared} gate={gate} scroller={scroller} />
          </LazyBoundary>
        ) : (
          firstRows
        )}
        <FooterRow table={table} shared={shared} restored={restored} />
      </div>
    </section>
  );
}

function HeaderRow({ table, shared }: { table: KeyValueTable; shared: boolean }) {
  const words = useAllWords().dict;
  const everything = useShowsEverything();
  return (
    <div role="row" className={styles.heads}>
      <span role="columnheader" className={shared ? styles.sharedKey : 'spoken'}>
        {words.key}
      </span>
      {table.columns.map((column) => (
        <span key={column.node} role="columnheader" className={styles.columnHead}>
          <strong>
            <NodeName id={column.node} />
          </strong>
          <span>{column.down ? words.down : everything && !shared ? words.appliedUpTo(column.applied) : ''}</span>
        </span>
      ))}
    </div>
  );
}

/**
 * Returns the key of the newest request if that is a pending write. Null otherwise, and while a lesson is asking the user for a
 * prediction.
 */
function pendingWriteKey({ requests, hidesConclusions }: Frame): string | null {
  const request = requests.at(-1);
  if (hidesConclusions === true || request?.status !== 'pending' || request.op !== 'propose') return null;
  return request.command !== null && 'set' in request.command ? request.command.set[0] : null;
}

/** Renders a note under each column: how far the node is behind, whether its data was just restored from a snapshot, or why it is empty. */
function FooterRow({ table, shared, restored }: { table: KeyValueTable; shared: boolean; restored: readonly (LogIndex | null)[] }) {
  const words = useAllWords().dict;
  const pendingKey = useClusterState(({ frame }) => pendingWriteKey(frame));
  const footers = table.columns.map((column, i) => words.foot(column, restored[i] ?? null));
  if (table.keys.length === 0 && footers.every((each) => each === '')) {
    return <p className={styles.empty}>{words.empty(pendingKey)}</p>;
  }
  return (
    <div className={styles.feet}>
      {shared && <span />}
      {table.columns.map(({ node, wrong }, i) => {
        const upTo = restored[i] ?? null;
        return (
          <span key={node} data-wrong={wrong || undefined} title={upTo === null ? undefined : words.restoredTitle(node, upTo)}>
            {footers[i]}
          </span>
        );
      })}
    </div>
  );
}

/** Returns the table of all dicts. The object stays the same until a node's dict, lastApplied or status changes. */
function useDictTable({ nodes, hidesConclusions = false }: Frame): KeyValueTable {
  const last = useRef<{ nodes: readonly NodeFrame[]; table: KeyValueTable } | null>(null);
  if (last.current?.table.hidesConclusions !== hidesConclusions || !sameDicts(last.current.nodes, nodes)) {
    last.current = { nodes, table: buildKeyValueTable(nodes, last.current?.table ?? null, hidesConclusions) };
  }
  return last.current.table;
}

function sameDicts(before: readonly NodeFrame[], now: readonly NodeFrame[]): boolean {
  return (
    before.length === now.length &&
    before.every((node, i) => {
      const other = now[i];
      return node.id === other?.id && node.dict === other.dict && node.lastApplied === other.lastApplied && node.status === other.status;
    })
  );
}

/** The number of recent events to search for a snapshot being installed or restored. */
const MAX_SEARCHED_EVENTS = 3000;

/**
 * Returns the snapshot's last index if the node's key-value state machine was restored from a snapshot (paper §7) and nothing has
 * been applied since. Returns null otherwise, including when the node took that snapshot itself.
 */
export function restoredSnapshotIndex(node: NodeFrame, events: readonly TraceEvent[], eventCount: number): LogIndex | null {
  const { status, snapshotIndex, lastApplied } = node;
  if (status === 'down' || snapshotIndex === 0 || lastApplied !== snapshotIndex) return null;
  const newest = Math.min(events.length, eventCount - (events[0]?.id ?? 1) + 1) - 1;
  for (let i = newest; i >= Math.max(0, newest - MAX_SEARCHED_EVENTS); i -= 1) {
    const event = events[i];
    if (event?.node !== node.id) continue;
    if (event.command?.type === 'restart') return snapshotIndex;
    for (const { what } of event.notes) {
      if (what === 'snapshotInstalled') return snapshotIndex;
      if (what === 'snapshotTaken') return null;
    }
  }
  return null;
}

/** Returns `restoredSnapshotIndex` for every node, in cluster order. */
function restoredSnapshotIndexes({ frame, events }: Pick<ClusterState, 'frame' | 'events'>): (LogIndex | null)[] {
  return frame.nodes.map((node) => restoredSnapshotIndex(node, events, frame.eventCount));
}
