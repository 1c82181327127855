// The inspector's view of a node: its state, explanations of its behaviour, "what if" dry runs, and buttons that act on it.

import { ChevronDown } from 'lucide-react';
import { type ReactNode, useEffect, useMemo, useRef, useState } from 'react';
import { useStore } from 'zustand';
import type { NodeId } from '../../../raft/types.ts';
import type { Frame, NodeFrame } from '../../../session/contract/frame.ts';
import { memberActionsOf, leaderTransferTargets, membershipStatus } from '../../../session/facts/members/memberFacts.ts';
import { timeoutCommand } from '../../../session/facts/members/timeoutCommand.ts';
import { isFreePlayRun } from '../../../session/facts/story/storyMoments.ts';
import { messagesInFlightTo, availableWhatIfSteps, toHypotheticalInput, explainWhatIf } from '../../../session/facts/why/whatIf.ts';
import { whyQuestionKeyOf, explainNode } from '../../../session/facts/why/whyNode.ts';
import type { WhatIfStep, Explanation } from '../../../session/facts/why/whyQuestions.ts';
import type { Envelope } from '../../../trace/event.ts';
import type { MessageId } from '../../../trace/ids.ts';
import { Button } from '../../components/Button.tsx';
import { SegmentedControl } from '../../components/Controls.tsx';
import { buildDiskMenu } from '../../components/diskMenu.ts';
import { Menu } from '../../components/Menu.tsx';
import { RichTextView } from '../../components/RichTextView.tsx';
import { useShowsEverything } from '../../state/frameParts.ts';
import { sendCommandAndNotify } from '../../state/clusterActions.ts';
import { useInspectionWords } from '../../state/language.tsx';
import { layoutStore } from '../../state/layoutStore.ts';
import { useCluster, useClusterState, usePage, usePageState } from '../../state/PageProvider.tsx';
import { pointedNodeStateStore } from '../../state/pointedNodeState.ts';
import { useFrameIgnoringHeartbeats } from '../../state/timelineStore.ts';
import { selectAndAskWhy, openDialog, useUiState } from '../../state/uiStore.ts';
import { useDryRun } from '../../state/useDryRun.ts';
import { Countdown, MissingSelectionNotice, InspectorHeader, ClickableMessageList, ExplanationView } from './InspectorParts.tsx';
import { NodeStateTables } from './NodeStateTables.tsx';
import { AnswerAnnouncement } from './WhyAnnouncement.tsx';
import inspectorStyles from './Inspector.module.css';
import styles from './NodeInspector.module.css';

/** The most incoming messages to offer for a dry run. More would fill the panel. */
const MAX_WHAT_IF_MESSAGES = 5;

/**
 * Lets the user pick something that could happen to the node next, and explains the result of a dry run. No dry run is requested
 * until the user picks one.
 */
function WhatIf({ node }: { node: NodeFrame }) {
  const words = useInspectionWords().whatIf;
  const frame = useClusterState((state) => state.frame);
  const [wanted, setWanted] = useState<WhatIfStep | null>(null);
  const [chosen, choose] = useState<MessageId | null>(null);
  const steps = availableWhatIfSteps(node);
  // If the node's role has changed, carry a chosen timer over to the timer that it has in its new role.
  const step = wanted === null ? null : (steps.find((each) => each === wanted) ?? (isTimer(wanted) ? (steps.find(isTimer) ?? null) : null));
  const messages = step === 'hear' ? messagesInFlightTo(frame, node.id) : [];
  const message = messages.find(({ id }) => id === chosen) ?? messages[0] ?? null;
  const hypothetical = useMemo(() => {
    const what = step === null ? null : toHypotheticalInput(node.id, step, message);
    return { key: `${node.id} ${step ?? ''} ${message?.id ?? ''}`, what: what === null ? [] : [what] };
  }, [node.id, step, message]);
  const dryRun = useDryRun(hypothetical)?.[0] ?? null;
  const why = dryRun === null ? null : explainWhatIf(frame, dryRun);
  const answer = useRef<HTMLDivElement>(null);
  const answered = why !== null;
  // Scroll to the result, which may be below the panel's edge.
  useEffect(() => {
    if (wanted !== null && answered) answer.current?.scrollIntoView({ block: 'nearest' });
  }, [wanted, answered]);
  return (
    <section className={inspectorStyles.block} aria-label={words.region(node.id)} data-testid="what-if">
      <div className={styles.head}>
        <span className={styles.lead} aria-hidden>
          {words.lead}
        </span>
        <SegmentedControl
          label={words.label}
          value={step ?? ''}
          options={steps.map((value) => ({ value, label: words.steps[value] }))}
          onChange={setWanted}
          onClear={() => setWanted(null)}
        />
      </div>
      {step === 'hear' && <WhatIfMessageChoice messages={messages} chosen={message} onChoose={choose} />}
      {why !== null && (
        <div ref={answer} className={styles.answer}>
          <ExplanationView why={why} />
          <AnswerAnnouncement key={hypothetical.key} why={why} />
        </div>
      )}
    </section>
  );
}

function isTimer(step: WhatIfStep): boolean {
  return step === 'campaign' || step === 'heartbeat';
}

function WhatIfMessageChoice({
  messages,
  chosen,
  onChoose,
}: {
  messages: readonly Envelope[];
  chosen: Envelope | null;
  onChoose: (id: MessageId) => void;
}) {
  const {
    whatIf: words,
    messages: { title: titleOf },
  } = useInspectionWords();
  if (messages.length === 0) return <p className={styles.none}>{words.nothingComes}</p>;
  if (messages.length === 1) return null;
  return (
    <ul className={styles.messages} aria-label={words.coming}>
      {messages.slice(0, MAX_WHAT_IF_MESSAGES).map(({ id, message }) => (
        <li key={id}>
          <button type="button" className={styles.message} aria-pressed={id === chosen?.id} onClick={() => onChoose(id)}>
            <span>{titleOf(message)}</span>
            <span className={styles.from}>{words.from(message.from)}</span>
          </button>
        </li>
      ))}
      {messages.length > MAX_WHAT_IF_MESSAGES && <li className={styles.none}>{words.more(messages.length - MAX_WHAT_IF_MESSAGES)}</li>}
    </ul>
  );
}

/** Shows one node: its role, an explanation of the most relevant question about it, and its state as the paper's Figure 2 lists it. */
export function NodeInspector({ id }: { id: NodeId }) {
  const { node: labels } = useInspectionWords().inspector;
  const frame = useClusterState((state) => state.frame);
  const events = useClusterState((state) => state.events);
  const node = frame.nodes.find((each) => each.id === id) ?? null;
  const whys = useMemo(() => (node === null ? null : explainNode(frame, events, node)), [frame, events, node]);
  const cluster = useCluster();
  const selection = useClusterState((state) => state.selection);
  const wanted = useUiState(({ chosenQuestion }) => (chosenQuestion?.about === selection ? chosenQuestion.question : null));
  const want = (question: string) => selectAndAskWhy(cluster, { kind: 'node', node: id }, question);
  const answer = useRef<HTMLDivElement>(null);
  // On a phone, the node's header and buttons fill the column, and would hide the answer. Both scroll out of view together.
  useEffect(() => {
    if (wanted !== null && layoutStore.getState().phone) answer.current?.scrollIntoView({ block: 'start' });
  }, [wanted]);
  if (node === null || whys === null) return <MissingSelectionNotice kicker={labels.kicker} title={id} text={labels.gone} />;
  const why = whys.find((each) => whyQuestionKeyOf(each) === wanted) ?? whys[0];
  return (
    <>
      <InspectorHeader
        kicker={labels.kicker}
        title={labels.title(node, frame)}
        meta={<NextTimer node={node} />}
        actions={<NodeActions node={node} />}
        why={why}
      />
      <div ref={answer} className={inspectorStyles.block}>
        <ExplanationView why={why} />
        <OtherQuestions whys={whys.filter((each) => each !== why)} onAsk={want} />
      </div>
      <WhatIf node={node} />
      <CollapsibleFields of={id}>
        <IncomingMessages frame={frame} node={id} />
        <div className={inspectorStyles.block}>
          <NodeStateTables node={node} time={frame.time} />
        </div>
      </CollapsibleFields>
    </>
  );
}

/** Wraps the node's state tables. They are collapsed, unless *Show everything* is on or a story's link names one of them. */
function CollapsibleFields({ of, children }: { of: NodeId; children: ReactNode }) {
  const { allFields } = useInspectionWords().yourTurn;
  const everything = useShowsEverything();
  const pointed = useStore(pointedNodeStateStore);
  const topic = useClusterState(({ selection }) => (selection === pointed.about ? pointed.topic : null));
  const details = useRef<HTMLDetailsElement>(null);
  useEffect(() => {
    if (topic !== null) details.current?.querySelector(`[data-topic=${topic}]`)?.scrollIntoView({ block: 'nearest' });
  }, [topic]);
  return (
    <details ref={details} className={inspectorStyles.fields} open={everything || topic !== null}>
      <summary>{allFields(of)}</summary>
      {children}
    </details>
  );
}

function NextTimer({ node }: { node: NodeFrame }) {
  const { node: labels } = useInspectionWords().inspector;
  if (node.status === 'down')
    return node.error === null ? (
      node.isDiskChanged ? (
        labels.diskChanged
      ) : (
        labels.diskIntact
      )
    ) : (
      <span className={inspectorStyles.bad}>{node.error}</span>
    );
  const leads = node.role === 'leader';
  const at = leads ? node.heartbeatAt : node.electionAt;
  return (
    <>
      {node.status === 'paused' ? (
        node.slow?.stall ? (
          labels.stalled[node.slow.stall.by]
        ) : (
          labels.paused
        )
      ) : at === null ? (
        labels.noTimer
      ) : (
        <Countdown at={at} format={leads ? labels.nextHeartbeat : labels.electionTimeout} />
      )}
      {node.clockRate !== 1 && labels.clockAt(node.clockRate)}
      {labels.overrides(node)}
      {node.slow && labels.slowAs(node.slow.settings)}
    </>
  );
}

/** Lists the other questions that can be asked about the node. Clicking one shows its explanation instead. */
function OtherQuestions({ whys, onAsk }: { whys: readonly Explanation[]; onAsk: (question: string) => void }) {
  const { others, question } = useInspectionWords().why;
  if (whys.length === 0) return null;
  return (
    <ul className={inspectorStyles.questions} aria-label={others}>
      {whys.map((why) => (
        <li key={whyQuestionKeyOf(why)}>
          <button type="button" className={inspectorStyles.link} onClick={() => onAsk(whyQuestionKeyOf(why))}>
            <RichTextView text={question(why)} noLinks />
          </button>
        </li>
      ))}
    </ul>
  );
}

/** The most incoming messages to list. More would fill the panel. */
const MAX_INCOMING_MESSAGES = 8;

/** Lists the messages in flight to a node, in order of arrival. Hidden during playback, when the rows would change too fast to read. */
function IncomingMessages({ frame, node }: { frame: Frame; node: NodeId }) {
  const { incoming: words } = useInspectionWords().inspector;
  const playing = usePageState((state) => state.playing);
  if (playing) return null;
  const messages = messagesInFlightTo(frame, node);
  if (messages.length === 0) return null;
  return (
    <section className={inspectorStyles.block} aria-label={words.title(node, messages.length)}>
      <ClickableMessageList
        title={words.title(node, messages.length)}
        messages={messages.slice(0, MAX_INCOMING_MESSAGES)}
        renderDetail={({ message, deliverAt }) => words.when(message.from, deliverAt === null ? null : deliverAt - frame.time)}
      />
      {messages.length > MAX_INCOMING_MESSAGES && (
        <p className={inspectorStyles.meta}>{words.more(messages.length - MAX_INCOMING_MESSAGES)}</p>
      )}
    </section>
  );
}

/** Renders the buttons that act on a node's process, timers, disk and membership. */
function NodeActions({ node }: { node: NodeFrame }) {
  const { node: words } = useInspectionWords().inspector;
  const { disk } = useInspectionWords().stageMenus.menu;
  const { more } = useInspectionWords().yourTurn;
  // Collapse the rarer actions only in free play, because a lesson may ask the user for any of them.
  const free = useClusterState(isFreePlayRun);
  // The answer about a node that isn't a member points to its Membership menu.
  const folds = !useShowsEverything() && free && membershipStatus(node.config, node.id) !== 'outside';
  const [open, setOpen] = useState(false);
  const cluster = useCluster();
  const { id: name, status, role } = node;
  const commandProps = (type: 'crash' | 'restart' | 'pause' | 'resume' | 'heartbeat') => ({
    gives: type,
    onClick: () => void cluster.command({ type, node: name }),
  });
  const freeSpace = node.diskMode === 'full' && (
    <Button gives="nodeDisk" onClick={() => void cluster.command({ type: 'nodeDisk', node: name, mode: 'timed' })}>
      {disk.free}
    </Button>
  );
  if (status === 'down') {
    return (
      <>
        <Button {...commandProps('restart')}>{words.restart}</Button>
        <DiskMenu node={node} />
        <MemberMenu node={node} />
        {freeSpace}
      </>
    );
  }
  const frozenReason = status === 'paused' ? words.timersStand(name) : null;
  return (
    <>
      <Button {...commandProps('crash')}>{words.crash}</Button>
      {status === 'paused' ? (
        <Button {...commandProps('resume')}>{words.resume}</Button>
      ) : (
        <Button {...commandProps('pause')}>{words.pause}</Button>
      )}
      {folds && (
        <Button aria-expanded={open} onClick={() => setOpen(!open)}>
          {more} <ChevronDown size={13} aria-hidden />
        </Button>
      )}
      {(open || !folds) && (
        <>
          {role === 'leader' ? (
            <Button {...commandProps('heartbeat')} disabledReason={frozenReason} title={words.heartbeatTitle}>
              {words.heartbeat}
            </Button>
          ) : (
            <Button
              gives="campaign"
              onClick={() => void cluster.command(timeoutCommand(node))}
              disabledReason={role === 'learner' && !node.isBeingRemoved ? words.noVote(name) : frozenReason}
              title={words.timeoutTitle}
            >
              {words.timeout}
            </Button>
          )}
          <LeadershipTransferControl node={node} />
          <DiskMenu node={node} />
          <MemberMenu node={node} />
        </>
      )}
      {freeSpace}
    </>
  );
}

function DiskMenu({ node }: { node: NodeFrame }) {
  const cluster = useCluster();
  const { stageMenus, inspector } = useInspectionWords();
  return (
    <Menu
      label={stageMenus.menu.disk.of(node.id)}
      align="start"
      trigger={
        <Button>
          {inspector.node.diskMenu} <ChevronDown size={13} aria-hidden />
        </Button>
      }
      entries={buildDiskMenu(cluster, node, stageMenus.menu.disk)}
    />
  );
}

/** Renders the menu for changing the node's membership and for taking a snapshot. */
function MemberMenu({ node }: { node: NodeFrame }) {
  const page = usePage();
  const cluster = useCluster();
  const words = useInspectionWords().memberActions;
  const actions = memberActionsOf(useFrameIgnoringHeartbeats(), node).filter(({ id }) => id !== 'transfer');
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
          gives: command?.type,
          run: () => command !== null && sendCommandAndNotify(page, cluster, command),
          disabledReason: reason === null ? null : words.whyNot[reason],
          bad: id === 'remove',
        })),
        'separator' as const,
        { label: words.several, run: () => openDialog('members'), shortcut: 'M' },
      ]}
    />
  );
}

/**
 * Renders the control for leadership transfer (thesis §3.10). A leader gets a menu of possible successors, and any other node a
 * button that transfers leadership to it.
 */
function LeadershipTransferControl({ node }: { node: NodeFrame }) {
  const page = usePage();
  const cluster = useCluster();
  const words = useInspectionWords().memberActions;
  const frame = useFrameIgnoringHeartbeats();
  const transfer = memberActionsOf(frame, node).find(({ id }) => id === 'transfer');
  if (node.role !== 'leader' || transfer !== undefined) {
    const { command = null, reason = null } = transfer ?? {};
    return (
      <Button
        gives="transfer"
        title={words.transferTitle(node.id)}
        disabledReason={reason === null ? null : words.notNow(reason)}
        onClick={() => command !== null && sendCommandAndNotify(page, cluster, command)}
      >
        {words.transferHere}
      </Button>
    );
  }
  const targets = leaderTransferTargets(frame, node);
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
      entries={targets.map(({ to, behind, isDown, command }) => ({
        label: words.handOverTo(to, behind, isDown),
        gives: command.type,
        run: () => void sendCommandAndNotify(page, cluster, command),
      }))}
    />
  );
}
