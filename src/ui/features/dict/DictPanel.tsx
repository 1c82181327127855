import { useVirtualizer } from '@tanstack/react-virtual';
import { type CSSProperties, type RefObject, useRef } from 'react';
import type { LogIndex } from '../../../raft/types.ts';
import { dictSummary, type DictTable } from '../../../session/facts/dictionaries.ts';
import { NodeName } from '../../components/NodeName.tsx';
import { Said } from '../../components/Said.tsx';
import { useAllWords } from '../../state/WordsProvider.tsx';
import type { MotionGate } from '../../state/motionGate.ts';
import { useLayout } from '../../state/roomStore.ts';
import { useClusterState } from '../../state/useClusterState.ts';
import { useMotionGate } from '../../state/useMotionGate.ts';
import { useNodesFrame } from '../../state/useNodesFrame.ts';
import styles from './DictPanel.module.css';
import { dictCells, DictRow } from './DictRow.tsx';
import { restoredOf } from './restored.ts';
import { useDictTable } from './useDictTable.ts';
import { useCalm } from '../../state/calmPage.ts';
import type { Frame } from '../../../session/contract/frame.ts';

const ROW_PX = 20;
/** Above this many keys only the rows in view are in the document. */
const ALL_ROWS = 100;

/** Every node's dict, side by side: what applying its log has made of it. */
export function DictPanel() {
  const words = useAllWords().dict;
  const table = useDictTable();
  const gate = useMotionGate(useNodesFrame());
  const mobile = useLayout() === 'mobile';
  const scroller = useRef<HTMLDivElement>(null);
  const shared = mobile || table.columns.length > 5;
  const restored = useClusterState(restoredOf, 'shallow');
  const calm = useCalm();
  const summary = dictSummary(table);
  return (
    <section className={styles.panel} aria-labelledby="dict-title">
      <header className={styles.header}>
        <h2 id="dict-title">{calm ? words.plainTitle : words.title}</h2>
        <span>{calm ? words.plainSubtitle : words.subtitle}</span>
        <span className={styles.summary} data-tone={summary.kind === 'wrong' ? 'bad' : 'quiet'}>
          <Said text={words.summary(summary)} />
        </span>
      </header>
      <div
        ref={scroller}
        className={styles.scroller}
        role="table"
        aria-labelledby="dict-title"
        aria-rowcount={table.keys.length + 1}
        tabIndex={0}
        style={{ '--columns': table.columns.length } as CSSProperties}
        data-shared={shared || undefined}
      >
        <Heads table={table} shared={shared} />
        {table.keys.length > ALL_ROWS ? (
          <VirtualRows table={table} shared={shared} gate={gate} scroller={scroller} />
        ) : (
          <div role="rowgroup">
            {table.keys.map((key) => (
              <DictRow key={key} name={key} cells={dictCells(table, key)} shared={shared} gate={gate} />
            ))}
          </div>
        )}
        <Feet table={table} shared={shared} restored={restored} />
      </div>
    </section>
  );
}

function VirtualRows({
  table,
  shared,
  gate,
  scroller,
}: {
  table: DictTable;
  shared: boolean;
  gate: MotionGate;
  scroller: RefObject<HTMLDivElement | null>;
}) {
  const rows = useVirtualizer({
    count: table.keys.length,
    getScrollElement: () => scroller.current,
    estimateSize: () => ROW_PX,
    overscan: 8,
  });
  return (
    <div role="rowgroup" className={styles.virtual} style={{ height: rows.getTotalSize() }}>
      {rows.getVirtualItems().map(({ index, start }) => {
        const key = table.keys[index];
        if (key === undefined) return null;
        const style = { position: 'absolute', transform: `translateY(${start}px)` } as const;
        return <DictRow key={key} name={key} cells={dictCells(table, key)} shared={shared} gate={gate} style={style} />;
      })}
    </div>
  );
}

function Heads({ table, shared }: { table: DictTable; shared: boolean }) {
  const words = useAllWords().dict;
  const calm = useCalm();
  return (
    <div role="row" className={styles.heads}>
      <span role="columnheader" className={shared ? styles.sharedKey : 'spoken'}>
        {shared && !calm ? words.applied : words.key}
      </span>
      {table.columns.map((column) => (
        <span key={column.node} role="columnheader" className={styles.columnHead}>
          <strong>
            <NodeName id={column.node} />
          </strong>
          <span>{column.down ? words.down : calm ? '' : shared ? column.applied : words.appliedUpTo(column.applied)}</span>
        </span>
      ))}
    </div>
  );
}

/** The key of the newest write that waits for its answer. */
function keyOnItsWay({ requests, asked }: Frame): string | null {
  const request = requests.at(-1);
  if (asked === true || request?.status !== 'pending' || request.op !== 'propose') return null;
  return request.command !== null && 'set' in request.command ? request.command.set[0] : null;
}

/** Under each column: how far it is behind, whether a snapshot has just made it, or why it is empty. */
function Feet({ table, shared, restored }: { table: DictTable; shared: boolean; restored: readonly (LogIndex | null)[] }) {
  const words = useAllWords().dict;
  const coming = useClusterState(({ frame }) => keyOnItsWay(frame));
  const feet = table.columns.map((column, i) => words.foot(column, restored[i] ?? null));
  if (table.keys.length === 0 && feet.every((each) => each === '')) {
    return <p className={styles.empty}>{words.empty(coming)}</p>;
  }
  return (
    <div className={styles.feet}>
      {shared && <span />}
      {table.columns.map(({ node, wrong }, i) => {
        const upTo = restored[i] ?? null;
        return (
          <span key={node} data-wrong={wrong || undefined} title={upTo === null ? undefined : words.restoredTitle(node, upTo)}>
            {feet[i]}
          </span>
        );
      })}
    </div>
  );
}
