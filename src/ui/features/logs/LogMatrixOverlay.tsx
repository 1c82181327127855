// The parts of the log matrix that span its rows: the column headers, the commit line, and notes on entries that will be overwritten.

import { memo } from 'react';
import type { LogIndex, Term } from '../../../raft/types.ts';
import type { Frame, NodeFrame } from '../../../session/contract/frame.ts';
import { highestCommittedIndex, logEntryAt, lastLogIndex, votesForMajority } from '../../../session/facts/clusterFacts.ts';
import { type ReplicaCountingMode, votersOf } from '../../../session/facts/entryCopies.ts';
import type { DoomedEntryBlock } from '../../../session/facts/logFacts.ts';
import { termColorVars } from '../../components/termColors.ts';
import { useAllWords } from '../../state/language.tsx';
import { columnX, hasRoomForWords, type LogColumnRange, type MatrixSizes, rowTop } from './geometry.ts';
import { conflictingEntriesBracketX, encodeVotersHoldingEntry, type LogMatrixModel } from './matrixModel.ts';
import styles from './LogMatrixOverlay.module.css';
import logMatrixStyles from './LogMatrix.module.css';

/**
 * Renders the vertical line that has all committed entries to its left. It is dashed if nodes only believe those entries to be
 * committed.
 */
const CommitLine = memo(function CommitLine({
  x,
  height,
  need,
  label,
  believed,
}: {
  x: number;
  height: number;
  need: string;
  label: string;
  believed: boolean;
}) {
  return (
    <div className={styles.line} data-believed={believed || undefined} style={{ left: x, height }}>
      <span className={styles.committed}>{label}</span>
      <span className={styles.need}>{need}</span>
    </div>
  );
});

const READABLE_SHARE = 0.8;

/** Makes a text transparent while too little of it is scrolled into view to read it. Screen readers still get it. */
function hideWhileCutOff(text: HTMLParagraphElement | null): (() => void) | undefined {
  const root = text?.closest('[role=grid]');
  // An exported picture has no scrolling grid, and is laid out off screen.
  if (!text || !root) return undefined;
  const observer = new IntersectionObserver(
    (changes) => text.toggleAttribute('data-cut-off', (changes.at(-1)?.intersectionRatio ?? 1) < READABLE_SHARE),
    { root, threshold: READABLE_SHARE },
  );
  observer.observe(text);
  return () => observer.disconnect();
}

/** Renders a bracket next to rows whose last entries conflict with other logs, with a note on what will happen to those entries. */
function DoomedEntriesNote({
  run,
  term,
  x,
  top,
  height,
  words: place,
}: {
  run: DoomedEntryBlock;
  term: Term;
  x: number;
  top: number;
  height: number;
  /**
   * The position of the text, relative to the top of the note. It lines up with one row's cells, to stay clear of the leader's
   * markers between the rows.
   */
  words: { readonly top: number; readonly height: number };
}) {
  const words = useAllWords().logs;
  return (
    <div className={styles.note} style={{ ...termColorVars(term), left: x, top, height }}>
      <i className={styles.bracket} aria-hidden />
      <p ref={hideWhileCutOff} style={{ marginTop: place.top, height: place.height }}>
        <strong>{words.doomCopies(run)}</strong>
        <span>{words.doom(run)}</span>
      </p>
    </div>
  );
}

/** Renders the layer on top of the log rows: the commit line, and the notes next to entries that will be overwritten. */
export function LogMatrixOverlay({
  frame,
  model,
  sizes,
  height,
  extraHeights = [],
}: {
  frame: Frame;
  model: LogMatrixModel;
  sizes: MatrixSizes;
  height: number;
  /** The height that each row takes in addition to the row pitch, for deleted entries or the user's predicted log. */
  extraHeights?: readonly number[];
}) {
  const words = useAllWords().logs;
  const empty = frame.nodes.every((node) => lastLogIndex(node) === 0);
  const topOf = (row: number) => rowTop(sizes, extraHeights, row);
  return (
    <div className={logMatrixStyles.overlay} style={{ left: sizes.rowHeaderWidth }}>
      {empty ? (
        <p
          className={logMatrixStyles.empty}
          style={{ top: sizes.columnHeaderHeight, left: sizes.column + 12, minHeight: sizes.cellHeight }}
        >
          {words.noEntries(model.leader !== null)}
        </p>
      ) : (
        <CommitLine
          x={model.commitLineX}
          height={height - 2}
          need={model.commitCaption}
          label={words.committed(model.believers)}
          believed={model.believers !== null}
        />
      )}
      {model.doomedBlocks.map((run) => {
        const node = frame.nodes[run.fromRow];
        return (
          <DoomedEntriesNote
            key={`${run.fromRow} ${run.from}`}
            run={run}
            term={node === undefined ? 0 : (logEntryAt(node, run.from)?.term ?? 0)}
            x={conflictingEntriesBracketX(model.axis, sizes, run)}
            top={topOf(run.fromRow)}
            height={topOf(run.toRow) - topOf(run.fromRow) + sizes.cellHeight}
            words={{ top: topOf(Math.floor((run.fromRow + run.toRow) / 2)) - topOf(run.fromRow), height: sizes.cellHeight }}
          />
        );
      })}
    </div>
  );
}

const COPY_INDICATORS_WIDTH = 36;

/** Renders a column's log index with one small box per voter, filled if that voter counts as having the entry. */
const ColumnHeader = memo(function ColumnHead({
  index,
  label,
  x,
  width,
  committed,
  copies,
  title,
}: {
  index: LogIndex;
  label: string;
  x: number;
  width: number;
  committed: boolean;
  /** One character per voter in cluster order: `1` if it has the entry, else `0`. Empty to show no boxes. */
  copies: string;
  title: string;
}) {
  return (
    <div
      role="columnheader"
      className={styles.head}
      data-committed={committed || undefined}
      data-index={index}
      style={{ left: x, width }}
      title={title}
    >
      {label}
      {copies !== '' && <CopyIndicators copies={copies} room={Math.min(width, COPY_INDICATORS_WIDTH)} />}
    </div>
  );
});

function CopyIndicators({ copies, room }: { copies: string; room: number }) {
  const pitch = Math.min(7, room / copies.length);
  const width = Math.max(2.5, pitch - 1.5);
  return (
    <svg className={styles.pips} width={pitch * copies.length} height="8" aria-hidden>
      {Array.from(copies, (copy, i) => (
        <rect key={i} x={i * pitch + 0.75} y="0.5" width={width} height="7" rx="1" data-filled={copy === '1' || undefined} />
      ))}
    </svg>
  );
}

/**
 * Renders the header row of the log matrix: each log index, and which voters have its entry. `view` selects between the leader's
 * knowledge and the real state of the disks.
 */
export function LogIndexHeaderRow({
  frame,
  view,
  leader,
  axis,
  sizes,
  first,
  last,
  plain = false,
}: {
  frame: Frame;
  view: ReplicaCountingMode;
  leader: NodeFrame | null;
  axis: LogColumnRange;
  sizes: MatrixSizes;
  first: LogIndex;
  last: LogIndex;
  plain?: boolean;
}) {
  const words = useAllWords().logs;
  const commit = highestCommittedIndex(frame);
  const known = view === 'leader' ? leader : null;
  const heads = [];
  for (let index = first; index <= last; index += 1) {
    const copies = encodeVotersHoldingEntry(frame, index, known === null ? 'disks' : 'leader');
    heads.push(
      <ColumnHeader
        key={index}
        index={index}
        label={words.columnIndex(index, hasRoomForWords(sizes.cell, axis.last > 99))}
        x={columnX(axis, sizes, index)}
        width={sizes.cell}
        committed={index <= commit}
        copies={plain ? '' : copies}
        title={copies === '' ? words.noEntry(index) : words.copiesTitle(copiesOf(frame, index, copies, known))}
      />,
    );
  }
  return (
    <div role="row" className={logMatrixStyles.row} style={{ height: sizes.columnHeaderHeight }}>
      <div role="columnheader" className={logMatrixStyles.corner} style={{ width: sizes.rowHeaderWidth }}>
        <span className={plain ? 'spoken' : undefined}>{words.index}</span>
        {!plain && <span>{words.copies(known?.id ?? null)}</span>}
      </div>
      <div role="presentation" className={logMatrixStyles.cells}>
        {heads}
      </div>
    </div>
  );
}

/** Collects the facts for a column's tooltip: which voters have the entry, according to whom, and how many are needed. */
function copiesOf(frame: Frame, index: LogIndex, copies: string, known: NodeFrame | null) {
  const voters = votersOf(frame);
  const holders = voters.filter((_, i) => copies[i] === '1').map((node) => node.id);
  const config = (known ?? frame.nodes[0])?.config;
  return {
    index,
    knower: known?.id ?? null,
    holders,
    voters: voters.length,
    needed: config === undefined || frame.hidesConclusions === true ? null : votesForMajority(config, frame),
  };
}
