import type { NodeFrame } from '../../../session/contract/frame.ts';
import { nodeOf } from '../../../session/facts/clusterFacts.ts';
import type { NodeView } from '../../../session/facts/stageNode.ts';
import { termVars } from '../../components/term.ts';
import { useCalm } from '../../state/calmPage.ts';
import { useClusterState } from '../../state/useClusterState.ts';
import { useWords } from '../../state/WordsProvider.tsx';
import type { LabelPlace } from '../../viz/labels/nodeLabels.ts';
import { fineHatchFill } from './Hatches.tsx';
import styles from './Node.module.css';

const PITCH = 12;
const DIGIT = 6.6;
/** Up to this many squares leave room for a value of `VALUE_MAX` characters. */
const FEW = 3;
const VALUE_MAX = 8;

/** `x = 1`, where that is all of a node's data; else null. */
function onlyValue(dict: NodeFrame['dict'] | undefined): string | null {
  const [pair] = dict?.size === 1 ? dict : [];
  const text = pair?.join(' = ') ?? null;
  return text !== null && text.length <= VALUE_MAX ? text : null;
}

/** The last six entries by fate, the snapshot before them where they begin with it, and the last index. */
export function MiniLog({ view, label }: { view: NodeView; label: LabelPlace }) {
  const words = useWords().stage.node;
  const { squares, compacted, lastIndex } = view;
  const before = compacted === null ? 0 : 1;
  const calm = useCalm();
  const value = useClusterState(({ frame }) => (calm && lastIndex <= FEW ? onlyValue(nodeOf(frame, view.id)?.dict) : null));
  if (lastIndex === 0) {
    if (calm) return null;
    return (
      <text x={label.x} y={label.stripY + 4} textAnchor={label.anchor} className={styles.detail}>
        {words.emptyLog}
      </text>
    );
  }
  // A beginner would take a bare index for a value.
  const after = value ?? (calm && lastIndex <= FEW ? '' : String(lastIndex));
  const marks = (squares.length + before) * PITCH;
  const width = marks + 3 + after.length * DIGIT;
  const left = label.anchor === 'start' ? label.x : label.x - (label.anchor === 'end' ? width : width / 2);
  return (
    <g transform={`translate(${left} ${label.stripY})`} className={styles.strip} data-mark="squares">
      {compacted !== null && (
        <g style={termVars(compacted)}>
          <rect x={0.5} y={-4.5} width={9} height={9} rx={1.5} className={styles.square} data-fate="committed" />
          <path d="M3 -3V3M5.2 -3V3" className={styles.compacted} />
        </g>
      )}
      {squares.map(({ index, term, fate }, i) => (
        <rect
          key={index}
          x={(i + before) * PITCH + 0.5}
          y={-4.5}
          width={9}
          height={9}
          rx={1.5}
          className={styles.square}
          data-fate={fate}
          style={fate === 'doomed' ? { ...termVars(term), fill: fineHatchFill(term) } : termVars(term)}
        />
      ))}
      <text x={marks + 3} y={4} className={styles.index}>
        {after}
      </text>
    </g>
  );
}
