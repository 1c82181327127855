import { ChevronDown } from 'lucide-react';
import { type ReactNode, useMemo, useState } from 'react';
import type { NodeId } from '../../../raft/types.ts';
import type { Frame, NodeFrame } from '../../../session/contract/frame.ts';
import { memberActionsOf, successorsOf } from '../../../session/facts/members/memberActions.ts';
import { isFreePlay } from '../../../session/facts/story/moments.ts';
import { questionOf, whysOf } from '../../../session/facts/why/node.ts';
import { messagesTo } from '../../../session/facts/why/whatIf.ts';
import type { Why } from '../../../session/facts/why/why.ts';
import { Button } from '../../components/Button.tsx';
import { Menu } from '../../components/Menu.tsx';
import { Said } from '../../components/Said.tsx';
import { commandAndTell } from '../../state/askCluster.ts';
import { useCalm } from '../../state/calmPage.ts';
import { useCluster, usePage } from '../../state/PageProvider.tsx';
import { askWhy, openDialog, useUi } from '../../state/uiStore.ts';
import { useClusterState } from '../../state/useClusterState.ts';
import { useNodesFrame } from '../../state/useNodesFrame.ts';
import { usePageState } from '../../state/usePageState.ts';
import { useAllWords } from '../../state/WordsProvider.tsx';
import { Countdown } from './Countdown.tsx';
import { Gone } from './Gone.tsx';
import styles from './Inspector.module.css';
import { InspectorHead } from './InspectorHead.tsx';
import { MessageRows } from './MessageRows.tsx';
import { NodeTables } from './NodeTables.tsx';
import { WhatIf } from './WhatIf.tsx';
import { WhyBlock } from './WhyBlock.tsx';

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
        node.slow?.stall ? (
          own.stalled[node.slow.stall.by]
        ) : (
          own.paused
        )
      ) : at === null ? (
        own.noTimer
      ) : (
        <Countdown at={at} say={leads ? own.nextHeartbeat : own.electionTimeout} />
      )}
      {node.clockRate !== 1 && own.clockAt(node.clockRate)}
      {node.slow && own.slowAs(node.slow.settings)}
    </>
  );
}

/** What else can be asked now; a click asks it instead. */
function OtherQuestions({ whys, onAsk }: { whys: readonly Why[]; onAsk: (question: string) => void }) {
  const { others, question } = useAllWords().why;
  if (whys.length === 0) return null;
  return (
    <ul className={styles.questions} aria-label={others}>
      {whys.map((why) => (
        <li key={questionOf(why)}>
          <button type="button" className={styles.link} onClick={() => onAsk(questionOf(why))}>
            <Said text={question(why)} still />
          </button>
        </li>
      ))}
    </ul>
  );
}

/** More than this would fill the panel. */
const SHOWN = 8;

/** What is on its way to a node, the next to arrive first; not while time runs, when no line would stand still. */
function Incoming({ frame, node }: { frame: Frame; node: NodeId }) {
  const { incoming: words } = useAllWords().inspector;
  const playing = usePageState((state) => state.playing);
  if (playing) return null;
  const messages = messagesTo(frame, node);
  if (messages.length === 0) return null;
  return (
    <section className={styles.block} aria-label={words.title(node, messages.length)}>
      <MessageRows
        title={words.title(node, messages.length)}
        messages={messages.slice(0, SHOWN)}
        tell={({ message, deliverAt }) => words.when(message.from, deliverAt === null ? null : deliverAt - frame.time)}
      />
      {messages.length > SHOWN && <p className={styles.meta}>{words.more(messages.length - SHOWN)}</p>}
    </section>
  );
}

/** What a person can do to a node: to its process, and to its place in the cluster. */
function NodeActions({ node }: { node: NodeFrame }) {
  const { node: words } = useAllWords().inspector;
  const { more } = useAllWords().yourTurn;
  // A lesson may ask for any of them.
  const free = useClusterState(isFreePlay);
  const folds = useCalm() && free;
  const [open, setOpen] = useState(false);
  const cluster = useCluster();
  const { id: name, status, role } = node;
  const give = (type: 'crash' | 'restart' | 'pause' | 'resume' | 'campaign' | 'heartbeat') => () =>
    void cluster.command({ type, node: name });
  if (status === 'down') {
    return (
      <>
        <Button onClick={give('restart')}>{words.restart}</Button>
        <MemberMenu node={node} />
      </>
    );
  }
  const asleep = status === 'paused' ? words.timersStand(name) : null;
  return (
    <>
      <Button onClick={give('crash')}>{words.crash}</Button>
      {status === 'paused' ? (
        <Button onClick={give('resume')}>{words.resume}</Button>
      ) : (
        <Button onClick={give('pause')}>{words.pause}</Button>
      )}
      {folds && (
        <Button aria-expanded={open} onClick={() => setOpen(!open)}>
          {more} <ChevronDown size={13} aria-hidden />
        </Button>
      )}
      {(open || !folds) && (
        <>
          {role === 'leader' ? (
            <Button onClick={give('heartbeat')} disabledReason={asleep} title={words.heartbeatTitle}>
              {words.heartbeat}
            </Button>
          ) : (
            <Button onClick={give('campaign')} disabledReason={role === 'learner' ? words.noVote(name) : asleep} title={words.timeoutTitle}>
              {words.timeout}
            </Button>
          )}
          <HandOver node={node} />
          <MemberMenu node={node} />
        </>
      )}
    </>
  );
}

/** Its place in the configuration, and its snapshot. */
function MemberMenu({ node }: { node: NodeFrame }) {
  const page = usePage();
  const cluster = useCluster();
  const words = useAllWords().memberActions;
  const actions = memberActionsOf(useNodesFrame(), node).filter(({ id }) => id !== 'transfer');
  return (
    <Menu
      label={words.membershipOf(node.id)}
      align="start"
      trigger={
        <Button>
          {words.membership} <ChevronDown size={13} aria-hidden />
        </Button>
      }
      entries={[
        ...actions.map(({ id, command, reason }) => ({
          label: words.labels[id],
          run: () => command !== null && commandAndTell(page, cluster, command),
          disabledReason: reason === null ? null : words.whyNot[reason],
          bad: id === 'remove',
        })),
        'separator' as const,
        { label: words.several, run: () => openDialog('members'), shortcut: 'M' },
      ]}
    />
  );
}

/** A leader hands over to one of the others; everybody else can be given the lead. T3.10 */
function HandOver({ node }: { node: NodeFrame }) {
  const page = usePage();
  const cluster = useCluster();
  const words = useAllWords().memberActions;
  const frame = useNodesFrame();
  const transfer = memberActionsOf(frame, node).find(({ id }) => id === 'transfer');
  if (node.role !== 'leader' || transfer !== undefined) {
    const { command = null, reason = null } = transfer ?? {};
    return (
      <Button
        title={words.transferTitle(node.id)}
        disabledReason={reason === null ? null : words.notNow(reason)}
        onClick={() => command !== null && commandAndTell(page, cluster, command)}
      >
        {words.transferHere}
      </Button>
    );
  }
  const targets = successorsOf(frame, node);
  if (targets.length === 0) return null;
  return (
    <Menu
      label={words.handOverFrom(node.id)}
      align="start"
      trigger={
        <Button title={words.handOverTitle}>
          {words.handOver} <ChevronDown size={13} aria-hidden />
        </Button>
      }
      entries={targets.map(({ to, behind, command }) => ({
        label: words.handOverTo(to, behind),
        run: () => void commandAndTell(page, cluster, command),
      }))}
    />
  );
}
