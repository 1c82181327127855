// Draws a message in flight in the cluster diagram as SVG: its symbol and its label.

import { memo, type ReactNode, useLayoutEffect, useRef } from 'react';
import type { Message } from '../../../raft/messages.ts';
import { senderTerm } from '../../../trace/senderTerm.ts';
import type { Entry } from '../../../raft/types.ts';
import { messageKind } from '../../../session/facts/messageKind.ts';
import type { Envelope } from '../../../trace/event.ts';
import type { VirtualMs } from '../../../trace/ids.ts';
import { MessageShape } from '../../components/StageShapes.tsx';
import { termColors, termColorVars } from '../../components/termColors.ts';
import { useWords } from '../../state/language.tsx';
import { useClockAnimation } from '../../state/motion.ts';
import {
  directionChevronPath,
  messageBadgeNumber,
  heldMessageRingPath,
  messageGlyphRadius,
  layoutEntryIconSquares,
} from '../../viz/glyphPaths.ts';
import { chooseMessageLabelSides, resolveMessageLabelOverlaps, messageLabelOffset } from '../../viz/labels/messageSides.ts';
import { estimateTextWidth } from '../../viz/labels/textWidth.ts';
import type { Box } from '../../viz/geometry.ts';
import { pointOnTrack, messageProgressAt, type MessageTrack } from '../../viz/messageTracks.ts';
import { linkMessageTrackOf, type LinkMessageTracks } from './linkTracks.ts';
import styles from './Message.module.css';

/** Draws a message's symbol, including its entries or its snapshot index. Entries have the colours of their own terms. */
export function MessageGlyph({ message }: { message: Message }): ReactNode {
  const kind = messageKind(message);
  if (kind === 'entries' && message.type === 'AppendEntries') return <Entries entries={message.entries} />;
  return (
    <>
      <MessageShape kind={kind} />
      {(kind === 'snapshot' || kind === 'chunk') && <SnapshotIndex message={message} x={kind === 'chunk' ? -0.5 : 3.5} />}
    </>
  );
}

/** Draws the last index of the snapshot that a message carries. */
function SnapshotIndex({ message, x }: { message: Message; x: number }) {
  const index = messageBadgeNumber(message) ?? 0;
  return (
    <text x={x} y={3.8} className={styles.pageNumber} style={{ fontSize: index > 999 ? 7 : index > 99 ? 8 : undefined }}>
      {index}
    </text>
  );
}

/** Draws a message's entries as a stack of up to three squares. The newest is in front and shows their number, unless it is alone: a 1 would read as an index. */
function Entries({ entries }: { entries: readonly Entry[] }) {
  const stack = layoutEntryIconSquares(entries);
  return stack.map(({ term, x }, i) => {
    const { fill, line, on } = termColors(term);
    return (
      <g key={x}>
        <rect
          x={x - 5.5}
          y={-x - 5.5}
          width={11}
          height={11}
          rx={1.5}
          style={{ fill, stroke: stack.length === 1 ? line : 'var(--n-0)' }}
          className={styles.entry}
        />
        {i > 0 && i === stack.length - 1 && (
          <text x={x} y={3.5 - x} className={styles.count} style={{ fill: on, fontSize: entries.length > 9 ? 8 : undefined }}>
            {entries.length}
          </text>
        )}
      </g>
    );
  });
}

/** The text shown next to a message in the cluster diagram, with an optional second line. */
export interface MessageLabel {
  readonly text: string;
  readonly detail: string | null;
}

export interface MessageMarkProps {
  readonly envelope: Envelope;
  readonly track: MessageTrack;
  /** The message's position as a fraction of its track if it doesn't move, because it is waiting or motion is reduced. Null if it moves. */
  readonly fixedProgress: number | null;
  readonly held: boolean;
  readonly selected: boolean;
  readonly tabbable: boolean;
  readonly label: MessageLabel | null;
  /** The side of the track that the label is on: 1 is to the right of the direction of travel, -1 to the left. */
  readonly side: 1 | -1;
  /** The current virtual time while playback is paused, otherwise null. The accessible name uses it to say when the message arrives. */
  readonly pausedAt: VirtualMs | null;
}

/** Moves a message's SVG group to `progress`, a fraction of its path between sender and receiver. */
export function moveMessageAlongTrack(head: SVGGElement | null, track: MessageTrack, progress: number): void {
  const { x, y } = pointOnTrack(track, progress);
  head?.setAttribute('transform', `translate(${x.toFixed(2)} ${y.toFixed(2)})`);
}

/** Draws one message in flight. React renders it once, and the playback clock then moves it directly in the DOM. */
export const MessageMark = memo(function MessageMark(props: MessageMarkProps) {
  const { envelope, track, fixedProgress, held, selected, tabbable, label, side, pausedAt } = props;
  const words = useWords().stage.message;
  const { message } = envelope;
  const kind = messageKind(message);
  const reach = messageGlyphRadius(message);
  const root = useRef<SVGGElement>(null);
  const head = useRef<SVGGElement>(null);
  const labelHead = useRef<SVGGElement>(null);
  useClockAnimation((now) => {
    const progress = fixedProgress ?? messageProgressAt(envelope, now, track);
    moveMessageAlongTrack(head.current, track, progress);
    if (label !== null) moveMessageAlongTrack(labelHead.current, track, progress);
  });
  useFocusHandoff(root, message.to);
  return (
    <>
      <g
        ref={root}
        role="button"
        tabIndex={tabbable ? 0 : -1}
        aria-label={words.spoken(envelope, pausedAt)}
        aria-pressed={selected}
        data-testid={`message-${envelope.id}`}
        data-message={envelope.id}
        data-focus="message"
        data-kind={kind}
        className={styles.message}
        style={termColorVars(senderTerm(message))}
      >
        <g ref={head}>
          <circle r={12} className={styles.reach} />
          {selected && <circle r={12.5} className={styles.selected} />}
          <circle r={15} className={styles.focus} />
          <path d={directionChevronPath(selected ? 15.5 : reach + 3.5, track.angle)} className={styles.chevron} />
          {envelope.copyOf !== null && (
            <path d={`M${-reach - 2.5} 0h-5`} className={styles.copy} transform={`rotate(${track.angle.toFixed(2)})`} />
          )}
          <MessageGlyph message={message} />
          {held && <path d={heldMessageRingPath} className={styles.held} />}
        </g>
      </g>
      {/* The label is outside the button, so that the button's centre is on the symbol. */}
      {label !== null && (
        <g ref={labelHead} aria-hidden>
          <Label label={label} track={track} side={side} />
        </g>
      )}
    </>
  );
}, sameMark);

/** Compares props by value, because every frame has new envelope objects. The arrival time is included, since a message can be delayed. */
function sameMark(before: MessageMarkProps, after: MessageMarkProps): boolean {
  return (
    before.envelope.id === after.envelope.id &&
    before.envelope.deliverAt === after.envelope.deliverAt &&
    before.envelope.sentAt === after.envelope.sentAt &&
    before.track === after.track &&
    before.fixedProgress === after.fixedProgress &&
    before.held === after.held &&
    before.selected === after.selected &&
    before.tabbable === after.tabbable &&
    before.side === after.side &&
    before.label?.text === after.label?.text &&
    before.label?.detail === after.label?.detail &&
    before.pausedAt === after.pausedAt
  );
}

/** Draws the label next to a message's symbol. */
function Label({ label, track, side }: { label: MessageLabel; track: MessageTrack; side: 1 | -1 }) {
  const { x, y, anchor } = messageLabelOffset(track, side, label.detail === null ? 1 : 2);
  return (
    <g className={styles.label} transform={`translate(${x} ${y})`} textAnchor={anchor}>
      <text className={styles.word}>{label.text}</text>
      {label.detail !== null && (
        <text className={styles.detail} y={13.5}>
          {label.detail}
        </text>
      )}
    </g>
  );
}

/** Moves the focus to the receiving node when a focused message disappears, so that keyboard users don't lose their place. */
function useFocusHandoff(root: React.RefObject<SVGGElement | null>, receiver: string): void {
  useLayoutEffect(() => {
    const mark = root.current;
    return () => {
      if (mark === null || document.activeElement !== mark) return;
      const nodes = mark.ownerSVGElement?.querySelectorAll<SVGGElement>('[data-node]') ?? [];
      [...nodes].find((node) => node.dataset['node'] === receiver)?.focus({ preventScroll: true });
    };
  }, [root, receiver]);
}

type Sides = ReadonlyMap<number, 1 | -1>;

interface MessageLabelContext {
  /** The areas that labels should avoid. */
  readonly taken: readonly Box[];
  /** The width of the diagram, which cuts off a label at its edges. */
  readonly width: number;
  /** The `fixedProgress` of the messages that don't move, by id. */
  readonly stationary: ReadonlyMap<number, number>;
  readonly pausedAt: VirtualMs | null;
  readonly selected: number | null;
}

/**
 * Chooses on which side of its path in the cluster diagram each message's label is drawn, by message id. A label keeps its side
 * until the layout of the nodes changes. While playback is paused, overlapping labels move or are left out.
 */
export function useMessageLabelSides(
  messages: readonly Envelope[],
  labels: ReadonlyMap<number, MessageLabel>,
  ways: LinkMessageTracks,
  { taken, width, stationary, pausedAt, selected }: MessageLabelContext,
): Sides {
  const known = useRef<{ readonly ways: LinkMessageTracks; readonly sides: Sides }>({ ways, sides: new Map() });
  const labelled = messages.flatMap(({ id, message, sentAt, deliverAt }) => {
    const label = labels.get(id);
    const way = linkMessageTrackOf(ways, message);
    if (label === undefined || way === null) return [];
    const wide = Math.max(estimateTextWidth(label.text, { size: 12, strong: true }), estimateTextWidth(label.detail ?? '', { size: 11 }));
    return [
      {
        id,
        track: way.track,
        sentAt,
        deliverAt,
        fixedProgress: stationary.get(id),
        outward: way.outward,
        wide,
        lines: label.detail === null ? (1 as const) : (2 as const),
      },
    ];
  });
  const decided: Sides = known.current.ways === ways ? known.current.sides : new Map();
  const outside = [-width, width].map((left) => ({ left, top: 0, right: left + width, bottom: Infinity }));
  const sides = chooseMessageLabelSides(labelled, [...taken, ...outside], decided);
  known.current = { ways, sides };
  if (pausedAt === null) return sides;
  const symbols = messages.flatMap((envelope) => {
    const track = linkMessageTrackOf(ways, envelope.message)?.track;
    return track === undefined ? [] : [pointOnTrack(track, stationary.get(envelope.id) ?? messageProgressAt(envelope, pausedAt, track))];
  });
  return resolveMessageLabelOverlaps(labelled, sides, { now: pausedAt, selected, symbols, taken, outside });
}
