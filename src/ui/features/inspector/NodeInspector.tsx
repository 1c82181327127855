import { type ReactNode, useMemo } from 'react';
import type { NodeId } from '../../../raft/types.ts';
import { questionOf, whysOf } from '../../../session/facts/why/node.ts';
import type { NodeFrame } from '../../../session/contract/frame.ts';
import { useAllWords } from '../../state/WordsProvider.tsx';
import { useClusterState } from '../../state/useClusterState.ts';
import { Countdown } from './Countdown.tsx';
import { Gone } from './Gone.tsx';
import { InspectorHead } from './InspectorHead.tsx';
import { Incoming } from './Incoming.tsx';
import styles from './Inspector.module.css';
import { NodeActions } from './NodeActions.tsx';
import { NodeTables } from './NodeTables.tsx';
import { OtherQuestions } from './OtherQuestions.tsx';
import { WhatIf } from './WhatIf.tsx';
import { WhyBlock } from './WhyBlock.tsx';
import { useCalm } from '../../state/calmPage.ts';
import { useCluster } from '../../state/PageProvider.tsx';
import { askWhy, useUi } from '../../state/uiStore.ts';

/** One node: what it is, the question of the moment, and its state as Figure 2 lists it. */
export function NodeInspector({ id }: { id: NodeId }) {
  const { node: own } = useAllWords().inspector;
  const frame = useClusterState((state) => state.frame);
  const events = useClusterState((state) => state.events);
  const node = frame.nodes.find((each) => each.id === id) ?? null;
  const whys = useMemo(() => (node === null ? null : whysOf(frame, events, node)), [frame, events, node]);
  const cluster = useCluster();
  const selection = useClusterState((state) => state.selection);
  const wanted = useUi(({ asked }) => (asked?.about === selection ? asked.question : null));
  const want = (question: string) => askWhy(cluster, { kind: 'node', node: id }, question);
  if (node === null || whys === null) return <Gone kicker={own.kicker} title={id} text={own.gone} />;
  const why = whys.find((each) => questionOf(each) === wanted) ?? whys[0];
  return (
    <>
      <InspectorHead
        kicker={own.kicker}
        title={own.title(node, frame)}
        meta={<NextTimer node={node} />}
        actions={<NodeActions node={node} />}
      />
      <div className={styles.block}>
        <WhyBlock why={why} />
        <OtherQuestions whys={whys.filter((each) => each !== why)} onAsk={want} />
      </div>
      <WhatIf node={node} />
      <Fields of={id}>
        <Incoming frame={frame} node={id} />
        <div className={styles.block}>
          <NodeTables node={node} time={frame.time} />
        </div>
      </Fields>
    </>
  );
}

/** On the calm page they're folded. */
function Fields({ of, children }: { of: NodeId; children: ReactNode }) {
  const { allFields } = useAllWords().yourTurn;
  if (!useCalm()) return children;
  return (
    <details className={styles.fields}>
      <summary>{allFields(of)}</summary>
      {children}
    </details>
  );
}

function NextTimer({ node }: { node: NodeFrame }) {
  const { node: own } = useAllWords().inspector;
  if (node.status === 'down') return node.error === null ? own.diskIntact : <span className={styles.bad}>{node.error}</span>;
  const leads = node.role === 'leader';
  const at = leads ? node.heartbeatAt : node.electionAt;
  return (
    <>
      {node.status === 'paused' ? (
        own.paused
      ) : at === null ? (
        own.noTimer
      ) : (
        <Countdown at={at} say={leads ? own.nextHeartbeat : own.electionTimeout} />
      )}
      {node.clockRate !== 1 && own.clockAt(node.clockRate)}
    </>
  );
}
