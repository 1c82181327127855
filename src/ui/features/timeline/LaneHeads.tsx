import { isOldLeader } from '../../../session/facts/clusterFacts.ts';
import { NodeName } from '../../components/NodeName.tsx';
import { RoleMark } from '../../components/RoleMark.tsx';
import { useCluster } from '../../state/PageProvider.tsx';
import { useAllWords } from '../../state/WordsProvider.tsx';
import { useClusterState } from '../../state/useClusterState.ts';
import { useNodesFrame } from '../../state/useNodesFrame.ts';
import styles from './Timeline.module.css';
import type { Layout } from '../../viz/laneLayout.ts';

/** The nodes' names and what each of them is at the cursor, at the left end of their lanes. */
export function LaneHeads({ layout }: { layout: Layout }) {
  const cluster = useCluster();
  const words = useAllWords().timeline;
  const frame = useNodesFrame();
  const selected = useClusterState(({ selection }) => (selection?.kind === 'node' || selection?.kind === 'entry' ? selection.node : null));
  // Many lanes leave room for the names alone, and at last for some of them.
  const tight = layout.pitch < 13;
  const every = Math.ceil(10 / layout.pitch);
  return (
    <div className={styles.heads} data-tight={tight || undefined} style={{ width: layout.left - 4 }}>
      {frame.nodes.map((node, lane) => {
        const old = isOldLeader(node, frame);
        const role = words.lane(node, old);
        return (
          <button
            key={node.id}
            type="button"
            className={styles.head}
            style={{ top: (layout.lanes[lane] ?? 0) - layout.pitch / 2, height: layout.pitch }}
            aria-label={role}
            aria-pressed={selected === node.id}
            title={role}
            onClick={() => cluster.select({ kind: 'node', node: node.id })}
          >
            {!tight && <RoleMark node={node} oldLeader={old} />}
            {lane % every === 0 && <NodeName id={node.id} />}
          </button>
        );
      })}
    </div>
  );
}
