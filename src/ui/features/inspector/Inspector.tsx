// The inspector panel, which explains whatever is selected. This file has the views for log entries, events and links; nodes and
// messages have their own files.

import { useEffect, useLayoutEffect, useMemo, useRef } from 'react';
import type { LogIndex, NodeId } from '../../../raft/types.ts';
import type { ClusterSelection } from '../../../session/contract/cluster.ts';
import type { Frame } from '../../../session/contract/frame.ts';
import { storedEntryAt, entryCommitStatus, isLinkCut, settingsOfLink } from '../../../session/facts/clusterFacts.ts';
import { eventAt } from '../../../session/facts/eventWindow.ts';
import { predictClientReply, requestsWaitingForEntry } from '../../../session/facts/requestAttempts.ts';
import { explainEvent } from '../../../session/facts/why/causeChain.ts';
import { changedRuleRemarks, revealedBugs } from '../../../session/facts/why/makeExplanation.ts';
import { locateEntryOnNodes, explainEntry } from '../../../session/facts/why/whyEntry.ts';
import type { Explanation } from '../../../session/facts/why/whyQuestions.ts';
import type { Envelope, TraceEvent } from '../../../trace/event.ts';
import type { EventId } from '../../../trace/ids.ts';
import { citedRuleOfEvent } from '../../../trace/citedRule.ts';
import { Button } from '../../components/Button.tsx';
import { RichTextView } from '../../components/RichTextView.tsx';
import { useShowsEverything } from '../../state/frameParts.ts';
import { useDownloadStepwiseScenario } from '../../state/files.ts';
import { useInspectionWords } from '../../state/language.tsx';
import { useCluster, useClusterState, usePageState } from '../../state/PageProvider.tsx';
import { useIsTimed } from '../../state/useIsTimed.ts';
import { uiStore, useUiState } from '../../state/uiStore.ts';
import {
  FieldValueTable,
  MissingSelectionNotice,
  InspectorHeader,
  ClickableMessageList,
  ColoredTermNumber,
  ExplanationView,
} from './InspectorParts.tsx';
import { MessageInspector } from './MessageInspector.tsx';
import { NodeInspector } from './NodeInspector.tsx';
import styles from './Inspector.module.css';
import clausesStyles from './Clauses.module.css';

/** Explains one entry of one node's log: which nodes have it, and what will happen to it. */
function EntryInspector({ id, index }: { id: NodeId; index: LogIndex }) {
  const { inspector, why: words } = useInspectionWords();
  const labels = inspector.entry;
  const { client } = useInspectionWords();
  const frame = useClusterState((state) => state.frame);
  const events = useClusterState((state) => state.events);
  const node = frame.nodes.find((each) => each.id === id) ?? null;
  const why = useMemo(() => (node === null ? null : explainEntry(frame, events, node, index)), [frame, events, node, index]);
  const waiting = useMemo(() => requestsWaitingForEntry(id, index, { events, frame }), [id, index, events, frame]);
  const kicker = labels.kicker(index, id);
  if (node === null || why === null) return <MissingSelectionNotice kicker={kicker} {...labels.gone(index, id)} />;
  const entry = storedEntryAt(node, index);
  const title = entry === null ? labels.inSnapshot(index) : labels.title(words.command(entry.command), entry.term);
  return (
    <>
      <InspectorHeader kicker={`${kicker}, ${labels.fates[entryCommitStatus(frame, node, index)]}`} title={title} why={why} />
      <div className={styles.block}>
        <ExplanationView why={why} />
        {waiting.map((request) => {
          const answer = predictClientReply(request, { events, frame });
          return (
            answer !== null && (
              <p key={request.id} className={styles.client}>
                <strong>{labels.client}</strong> {client.answerAhead(answer)}
              </p>
            )
          );
        })}
      </div>
      {entry !== null && (
        <div className={styles.block}>
          <FieldValueTable
            title={labels.index(index)}
            columns={[labels.there, labels.term]}
            rows={locateEntryOnNodes(frame, node, index).map((place) => ({
              label: place.node,
              values: [
                labels.holds[place.holds],
                place.term === null || place.holds === 'snapshot' ? null : <ColoredTermNumber key="t" term={place.term} />,
              ],
            }))}
          />
          <pre className={styles.quote} tabIndex={0} aria-label={labels.inFull}>
            {labels.command(entry.command)}
          </pre>
        </div>
      )}
    </>
  );
}

/** Shows both directions of a link: whether each is cut, its settings, and which messages are in flight on it. */
function LinkInspector({ a, b }: { a: NodeId; b: NodeId }) {
  const { link: labels } = useInspectionWords().inspector;
  const frame = useClusterState((state) => state.frame);
  const there = isLinkCut(frame, a, b);
  const back = isLinkCut(frame, b, a);
  const settings = [settingsOfLink(frame, a, b), settingsOfLink(frame, b, a)];
  const state = there && back ? 'cut' : there || back ? 'half' : 'open';
  return (
    <>
      <InspectorHeader
        kicker={labels.kicker}
        title={labels.title(a, b, state)}
        why={labels.title(a, b, state)}
        actions={<LinkActions a={a} b={b} there={there} back={back} />}
      />
      <div className={styles.block}>
        <FieldValueTable
          title={labels.direction}
          columns={[`${a} → ${b}`, `${b} → ${a}`]}
          rows={[
            { label: labels.state, values: [labels.states[there ? 'cut' : 'open'], labels.states[back ? 'cut' : 'open']] },
            { label: labels.onTheWay, values: [messagesInFlight(frame, a, b).length, messagesInFlight(frame, b, a).length] },
            ...(frame.network.mode === 'manual' ? [] : labels.settings(settings)),
          ]}
        />
        {(there || back) && <p className={styles.meta}>{labels.lostInCut}</p>}
      </div>
      <LinkMessages frame={frame} a={a} b={b} />
    </>
  );
}

function messagesInFlight(frame: Frame, from: NodeId, to: NodeId) {
  return frame.inFlight.filter(({ message }) => message.from === from && message.to === to);
}

function LinkActions({ a, b, there, back }: { a: NodeId; b: NodeId; there: boolean; back: boolean }) {
  const { link: labels } = useInspectionWords().inspector;
  const cluster = useCluster();
  const links = [
    { from: a, to: b, cut: there },
    { from: b, to: a, cut: back },
  ];
  const act = (type: 'cut' | 'heal', which: typeof links) => () =>
    void cluster.command({ type, links: which.map(({ from, to }) => ({ from, to })) });
  return (
    <>
      {links.every((link) => !link.cut) && (
        <Button
          gives="cut"
          onClick={act(
            'cut',
            links.filter((link) => !link.cut),
          )}
        >
          {labels.cutBoth}
        </Button>
      )}
      {links.every((link) => link.cut) && (
        <Button
          gives="heal"
          onClick={act(
            'heal',
            links.filter((link) => link.cut),
          )}
        >
          {labels.healBoth}
        </Button>
      )}
      {links.map((link) => (
        <Button key={link.from} gives={link.cut ? 'heal' : 'cut'} onClick={act(link.cut ? 'heal' : 'cut', [link])}>
          {labels.act(link.cut, link.from, link.to)}
        </Button>
      ))}
    </>
  );
}

function LinkMessages({ frame, a, b }: { frame: Frame; a: NodeId; b: NodeId }) {
  const { link: labels } = useInspectionWords().inspector;
  const messages = [...messagesInFlight(frame, a, b), ...messagesInFlight(frame, b, a)];
  // Shown only on request, because rows that come and go move the sliders below them.
  if (!useShowsEverything() || messages.length === 0) return null;
  return (
    <section className={styles.block} aria-label={labels.messages}>
      <ClickableMessageList
        title={labels.messagesTitle}
        messages={messages}
        renderDetail={({ message }) => `${message.from} → ${message.to}`}
      />
    </section>
  );
}

/** Lists the messages that an event sent. */
function SentMessages({ sent }: { sent: readonly Envelope[] }) {
  const { event: labels } = useInspectionWords().inspector;
  return (
    <section aria-label={labels.sentLabel}>
      <ClickableMessageList
        title={labels.sent}
        messages={sent}
        renderDetail={({ lost, message }) => (
          <>
            {lost !== null && <span className={clausesStyles.lost}>{labels.lost}</span>}→ {message.to}
          </>
        )}
      />
    </section>
  );
}

/** Explains one event: what happened, which rules decided it, what caused it, and what it sent. */
function EventInspector({ id }: { id: EventId }) {
  const { event: labels } = useInspectionWords().inspector;
  const events = useClusterState((state) => state.events);
  const happened = useClusterState((state) => id <= state.frame.eventCount);
  const isTimed = useIsTimed();
  const selection = useClusterState((state) => state.selection);
  const asksDeletion = useUiState(({ chosenQuestion }) => chosenQuestion?.about === selection && chosenQuestion.question === 'deleted');
  const whole = eventAt(events, id);
  const event = useMemo(() => (whole !== null && asksDeletion ? onlyDeletion(whole) : whole), [whole, asksDeletion]);
  if (event === null) {
    return <MissingSelectionNotice {...labels.gone(id)} />;
  }
  return (
    <>
      <EventBody event={event} kicker={labels.kicker(id, isTimed ? event.time : null, happened)} />
      {happened && <SaveCausesButton id={id} />}
    </>
  );
}

/** Reduces an event to its deletion of entries, which a more important decision, such as stepping down, would otherwise hide. */
function onlyDeletion(event: TraceEvent): TraceEvent {
  const notes = event.notes.filter(({ what }) => what === 'truncated');
  return notes.length === 0 ? event : { ...event, notes };
}

/** Renders a button that downloads a scenario with only the steps that led to this event. */
function SaveCausesButton({ id }: { id: EventId }) {
  const words = useInspectionWords().schedule;
  const schedule = useDownloadStepwiseScenario();
  return (
    <div className={styles.block}>
      <Button look="quiet" title={words.ledToTitle} onClick={() => schedule(id)}>
        {words.ledTo}
      </Button>
    </div>
  );
}

/** Renders an event's explanation and the messages that it sent. */
function EventBody({ event, kicker }: { event: TraceEvent; kicker: string }) {
  const words = useInspectionWords();
  const events = useClusterState((state) => state.events);
  const bugs = useClusterState(({ frame }) => revealedBugs(frame), 'shallow');
  const isViolation = useClusterState(({ frame }) => frame.invariants.some(({ violation }) => violation?.event === event.id));
  const why = useMemo(
    () => ({ ...explainEvent(events, event), remarks: changedRuleRemarks(bugs, [citedRuleOfEvent(event) ?? ''], isViolation) }),
    [events, event, bugs, isViolation],
  );
  return (
    <>
      <InspectorHeader kicker={kicker} title={<RichTextView text={words.happened(event)} />} why={why} />
      <div className={styles.block}>
        <ExplanationView why={why} answered />
      </div>
      {event.sent.length > 0 && (
        <div className={styles.block}>
          <SentMessages sent={event.sent} />
        </div>
      )}
    </>
  );
}

/** Renders the inspector, the panel with details of the selected node, message, log entry, event or link. */
export function Inspector() {
  const selection = useClusterState((state) => state.selection);
  const held = useUiState(({ heldExplanation }) => (heldExplanation?.about === selection ? heldExplanation.why : null));
  const playing = usePageState((state) => state.playing);
  const branch = useClusterState(({ frame }) => frame.branch);
  useEffect(() => uiStore.setState({ heldExplanation: null }), [branch]);
  useEffect(() => {
    if (playing) uiStore.setState({ heldExplanation: null });
  }, [playing]);
  const inspector = useRef<HTMLDivElement>(null);
  // Scroll to the top whenever something else is selected.
  useLayoutEffect(() => {
    if (selection !== null) inspector.current?.parentElement?.scrollTo({ top: 0 });
  }, [selection]);
  return (
    <div ref={inspector} className={styles.inspector} data-testid="inspector">
      {held !== null ? <HeldExplanation why={held} /> : <SelectionInspector selection={selection} />}
    </div>
  );
}

/** Shows an explanation unchanged while the stage shows the moment of one of its causes. */
function HeldExplanation({ why }: { why: Explanation }) {
  const words = useInspectionWords();
  return (
    <>
      <InspectorHeader kicker={words.inspector.visitsCause} title={<RichTextView text={words.why.format(why).answer} />} why={why} />
      <div className={styles.block}>
        <ExplanationView why={why} answered />
      </div>
    </>
  );
}

function SelectionInspector({ selection }: { selection: ClusterSelection | null }) {
  switch (selection?.kind) {
    case undefined:
      return null;
    case 'node':
      return <NodeInspector id={selection.node} />;
    case 'message':
      return <MessageInspector id={selection.message} />;
    case 'entry':
      return <EntryInspector id={selection.node} index={selection.index} />;
    case 'event':
      return <EventInspector id={selection.event} />;
    case 'link':
      return <LinkInspector a={selection.a} b={selection.b} />;
  }
}
