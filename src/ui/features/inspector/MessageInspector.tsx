/** The inspector's view of a message, with buttons to drop, delay, duplicate, deliver or hold it. */
import { useMemo } from 'react';
import type { Frame, NodeFrame } from '../../../session/contract/frame.ts';
import { messageDeliveryStatus, findEnvelope, type MessageDeliveryStatus } from '../../../session/facts/messageStatus.ts';
import { dryRunInputsForMessage, explainMessage } from '../../../session/facts/why/whyMessage.ts';
import type { Envelope } from '../../../trace/event.ts';
import type { MessageId } from '../../../trace/ids.ts';
import { Button } from '../../components/Button.tsx';
import { useCluster, useClusterState } from '../../state/PageProvider.tsx';
import { useIsTimed } from '../../state/useIsTimed.ts';
import { useDryRun } from '../../state/useDryRun.ts';
import { useInspectionWords } from '../../state/language.tsx';
import {
  Countdown,
  type FieldValueRow,
  FieldValueTable,
  MissingSelectionNotice,
  InspectorHeader,
  ColoredTermNumber,
  ExplanationView,
} from './InspectorParts.tsx';
import styles from './Inspector.module.css';

/** Explains one message: its delivery status, its fields, why it was sent, and how its receiver reacts to it. */
export function MessageInspector({ id }: { id: MessageId }) {
  const {
    inspector: { message: labels },
    messages,
  } = useInspectionWords();
  const frame = useClusterState((state) => state.frame);
  const events = useClusterState((state) => state.events);
  const found = useMemo(() => {
    const envelope = findEnvelope(frame, events, id);
    return envelope === null ? null : { envelope, fate: messageDeliveryStatus(frame, events, envelope) };
  }, [frame, events, id]);
  const hypothetical = useMemo(() => {
    const what = found === null ? [] : dryRunInputsForMessage(events, found.envelope, found.fate);
    return { key: `${id} ${found?.fate.kind ?? ''} ${what.length}`, what };
  }, [events, found, id]);
  const dryRuns = useDryRun(hypothetical);
  if (found === null) {
    return <MissingSelectionNotice {...labels.gone(id)} />;
  }
  const { envelope, fate } = found;
  const why = explainMessage(frame, events, envelope, fate, { arrival: dryRuns?.[0] ?? null, again: dryRuns?.[1] ?? null });
  const { message } = envelope;
  return (
    <>
      <InspectorHeader
        kicker={<DeliveryStatus envelope={envelope} fate={fate} />}
        title={messages.title(message)}
        why={why ?? messages.title(message)}
        actions={fate.kind === 'inFlight' ? <MessageActions envelope={envelope} /> : undefined}
      />
      {why !== null && (
        <div className={styles.block}>
          <ExplanationView why={why} />
        </div>
      )}
      <div className={styles.block}>
        <FieldValueTable
          title={labels.fields}
          columns={['']}
          rows={messages.fields(message).map(({ name, value, hint }) => ({
            label: name,
            values: [
              <span key="v" style={{ whiteSpace: 'pre-wrap' }}>
                {value}
              </span>,
            ],
            ...(hint === undefined ? {} : { hint }),
          }))}
        />
      </div>
      <div className={styles.block}>
        <NewerStateNotice frame={frame} envelope={envelope} fate={fate} />
        <SenderAndReceiver frame={frame} envelope={envelope} />
      </div>
    </>
  );
}

/** Warns that the node state shown is newer than the message's delivery or loss, and links to that earlier moment. */
function NewerStateNotice({ frame, envelope, fate }: { frame: Frame; envelope: Envelope; fate: MessageDeliveryStatus }) {
  const { message: labels } = useInspectionWords().inspector;
  const cluster = useCluster();
  const isTimed = useIsTimed();
  const decided =
    fate.kind === 'lost' ? { id: envelope.sentBy, time: envelope.sentAt, ...fate.event } : 'event' in fate ? fate.event : null;
  if (decided === null || decided.id >= frame.eventCount) return null;
  return (
    <p className={styles.since}>
      {labels.asOfNow(isTimed ? decided.time : null)}{' '}
      <button type="button" className={styles.link} onClick={() => cluster.seekEvent(decided.id)}>
        {labels.goThen}
      </button>
    </p>
  );
}

function SenderAndReceiver({ frame, envelope }: { frame: Frame; envelope: Envelope }) {
  const { from, to } = envelope.message;
  const sender = frame.nodes.find((node) => node.id === from);
  const receiver = frame.nodes.find((node) => node.id === to);
  if (sender === undefined || receiver === undefined) return null;
  return <PairTables frame={frame} left={sender} right={receiver} />;
}

function DeliveryStatus({ envelope, fate }: { envelope: Envelope; fate: MessageDeliveryStatus }) {
  const { message: labels } = useInspectionWords().inspector;
  const isTimed = useIsTimed();
  const { from, to } = envelope.message;
  const route = labels.way(from, to, envelope.copyOf !== null);
  switch (fate.kind) {
    case 'notSent':
      return labels.leaves(labels.way(from, to, false), isTimed ? envelope.sentAt : null);
    case 'inFlight':
      return envelope.deliverAt === null ? (
        labels.waits(route)
      ) : (
        <Countdown at={envelope.deliverAt} format={(left) => labels.arrives(route, left)} />
      );
    case 'inbox':
      return labels.inInbox(route, to);
    case 'lost':
      return (
        <>
          {route}, <span className={styles.bad}>{labels.lost}</span>
        </>
      );
    case 'removed':
      return (
        <>
          {route}, <span className={styles.bad}>{labels.dropped}</span>
          {isTimed && labels.at(fate.event.time)}
        </>
      );
    case 'delivered':
      return labels.arrived(route, isTimed ? fate.event.time : null);
  }
}

/** The delay that each click on the delay button adds, in virtual ms. */
const DELAY_MS = 50;

/** Renders the buttons that act on a message in flight. */
function MessageActions({ envelope }: { envelope: Envelope }) {
  const { message: words } = useInspectionWords().inspector;
  const cluster = useCluster();
  const { id: message, deliverAt } = envelope;
  const waits = deliverAt === null;
  return (
    <>
      <Button gives="drop" onClick={() => void cluster.command({ type: 'drop', message })}>
        {words.drop}
      </Button>
      <Button
        gives="delay"
        onClick={() => void cluster.command({ type: 'delay', message, byMs: DELAY_MS })}
        disabledReason={waits ? words.noArrival : null}
        title={words.delayTitle(DELAY_MS)}
      >
        {words.delay}
      </Button>
      <Button gives="duplicate" onClick={() => void cluster.command({ type: 'duplicate', message })}>
        {words.duplicate}
      </Button>
      <Button
        gives="deliver"
        onClick={() => void cluster.command({ type: 'deliver', message })}
        aria-label={words.deliverNow}
        title={words.deliverTitle}
      >
        {words.deliver}
      </Button>
      <Button
        gives="hold"
        onClick={() => void cluster.command({ type: 'hold', message })}
        disabledReason={waits ? words.waitsAlready : null}
        title={words.holdTitle}
      >
        {words.hold}
      </Button>
    </>
  );
}

/** Shows the state of two nodes side by side, under the headings of the paper's Figure 2. */
function PairTables({ frame, left, right }: { frame: Frame; left: NodeFrame; right: NodeFrame }) {
  const { state: words, node: labels } = useInspectionWords().inspector;
  const head = (node: NodeFrame) => (
    <>
      <strong>{node.id}</strong> {labels.role(node, frame)}
    </>
  );
  const both = (label: string, value: (node: NodeFrame) => FieldValueRow['values'][number]): FieldValueRow => ({
    label,
    values: [value(left), value(right)],
  });
  return (
    <>
      <FieldValueTable
        title={words.persistent}
        columns={[head(left), head(right)]}
        rows={[
          both('currentTerm', (node) => <ColoredTermNumber term={node.currentTerm} />),
          both('votedFor', (node) => node.votedFor),
          both(words.logOnDisk, words.diskLog),
          both(words.logNotFsynced, (node) => (node.status === 'down' ? null : words.memoryLog(node))),
        ]}
      />
      <FieldValueTable
        title={words.volatile}
        columns={['', '']}
        rows={[
          both('commitIndex', (node) => (node.status === 'down' ? null : node.commitIndex)),
          both('lastApplied', (node) => (node.status === 'down' ? null : node.lastApplied)),
        ]}
      />
      <LeaderRows left={left} right={right} />
    </>
  );
}

function LeaderRows({ left, right }: { left: NodeFrame; right: NodeFrame }) {
  const words = useInspectionWords().inspector.state;
  const leader = left.role === 'leader' ? left : right.role === 'leader' ? right : null;
  if (leader === null) return null;
  const peer = leader === left ? right : left;
  const row = (label: string, value: (of: NodeFrame, about: NodeFrame) => string | number | null): FieldValueRow => ({
    label,
    values: [value(left, right), value(right, left)],
  });
  return (
    <FieldValueTable
      title={words.leaderFor(peer.id)}
      columns={['', '']}
      rows={[
        row(`nextIndex[${peer.id}]`, (of, about) => of.progress[about.id]?.nextIndex ?? null),
        row(`matchIndex[${peer.id}]`, (of, about) => of.progress[about.id]?.matchIndex ?? null),
        row(words.state, (of, about) => of.progress[about.id]?.state ?? null),
      ]}
    />
  );
}
