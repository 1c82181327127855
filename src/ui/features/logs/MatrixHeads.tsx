import type { LogIndex } from '../../../raft/types.ts';
import type { Frame, NodeFrame } from '../../../session/contract/frame.ts';
import { committedIndex, votesNeeded } from '../../../session/facts/clusterFacts.ts';
import { type CopiesView, votersOf } from '../../../session/facts/copies.ts';
import { useWords } from '../../state/WordsProvider.tsx';
import { ColumnHead } from './ColumnHead.tsx';
import { columnX, type LogColumns, type MatrixSizes } from './geometry.ts';
import styles from './LogMatrix.module.css';
import { copyLetters } from './matrixModel.ts';

/** The indexes of the columns, and under each how many copies count, as its leader knows or as the disks are. */
export function MatrixHeads({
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
  view: CopiesView;
  leader: NodeFrame | null;
  axis: LogColumns;
  sizes: MatrixSizes;
  first: LogIndex;
  last: LogIndex;
  plain?: boolean;
}) {
  const words = useWords().logs;
  const commit = committedIndex(frame);
  const known = view === 'leader' ? leader : null;
  const heads = [];
  for (let index = first; index <= last; index += 1) {
    const copies = copyLetters(frame, index, known === null ? 'disks' : 'leader');
    heads.push(
      <ColumnHead
        key={index}
        index={index}
        x={columnX(axis, sizes, index)}
        width={sizes.cell}
        committed={index <= commit}
        copies={plain ? '' : copies}
        title={copies === '' ? words.noEntry(index) : words.copiesTitle(copiesOf(frame, index, copies, known))}
      />,
    );
  }
  return (
    <div role="row" className={styles.row} style={{ height: sizes.heads }}>
      <div role="columnheader" className={styles.corner} style={{ width: sizes.head }}>
        <span className={plain ? 'spoken' : undefined}>{words.index}</span>
        {!plain && <span>{words.copies(known?.id ?? null)}</span>}
      </div>
      <div role="presentation" className={styles.cells}>
        {heads}
      </div>
    </div>
  );
}

/** Who holds the entry, and how that is known. */
function copiesOf(frame: Frame, index: LogIndex, copies: string, known: NodeFrame | null) {
  const voters = votersOf(frame);
  const holders = voters.filter((_, i) => copies[i] === '1').map((node) => node.id);
  const config = (known ?? frame.nodes[0])?.config;
  return {
    index,
    knower: known?.id ?? null,
    holders,
    voters: voters.length,
    needed: config === undefined || frame.asked === true ? null : votesNeeded(config, frame),
  };
}
