// The layers of the cluster diagram that draw one kind of thing each: the legend, nodes, messages, lost messages, and the
// requests that the user sent by hand.

import { memo, type ReactNode, useMemo } from 'react';
import type { Message } from '../../../raft/messages.ts';
import type { NodeId } from '../../../raft/types.ts';
import type { ClusterSelection } from '../../../session/contract/cluster.ts';
import type { Frame } from '../../../session/contract/frame.ts';
import type { MessageLegendSymbol } from '../../../session/facts/messageKind.ts';
import { canFitMessageLabels, chooseLabelledCarriers, messageLabelFacts, type NodeDisplayData } from '../../../session/facts/stageFacts.ts';
import type { Envelope } from '../../../trace/event.ts';
import { useWords } from '../../state/language.tsx';
import {
  lightningBoltIconPath,
  checkMarkPath,
  snapshotChunkIconPath,
  snapshotChunkStackPath,
  crossPath,
  diamondPath,
  messageLegendEntries,
  snapshotIconPath,
  snapshotIconEdgePath,
} from '../../viz/glyphPaths.ts';
import { type Box, boxesOverlap, type Point } from '../../viz/geometry.ts';
import type { StageGeometry } from '../../viz/ring.ts';
import { UserRequestsMark } from './Clients.tsx';
import type { StageLabelLayout } from './useStageLabelLayout.ts';
import { linkMessageTrackOf, type LinkMessageTracks } from './linkTracks.ts';
import { LostMessageMark, type LostMessage } from './LostMessageMark.tsx';
import { MessageTrail, groupMessagesIntoTrails } from './MessageTrail.tsx';
import { MessageMark, useMessageLabelSides } from './MessageMark.tsx';
import { NodeMark } from './NodeMark.tsx';
import styles from './StageLayers.module.css';

const LEGEND_ROW_HEIGHT = 17.8;
const LEGEND_COLUMN_WIDTH = 96;
const MAX_LEGEND_ROWS = 8;

/**
 * Returns the free positions for legend entries, column by column. Each column starts at `bottom`, and ends
 * at the first obstacle.
 */
function legendSlots(centre: Point, taken: readonly Box[], bottom: number): readonly Point[] {
  const slots: Point[] = [];
  for (let x = 26; x + LEGEND_COLUMN_WIDTH < centre.x - 40; x += LEGEND_COLUMN_WIDTH) {
    for (let row = 0; row < MAX_LEGEND_ROWS; row += 1) {
      const y = bottom - 13 - row * LEGEND_ROW_HEIGHT;
      if (taken.some((box) => boxesOverlap(box, { left: x - 10, top: y - 9, right: x + LEGEND_COLUMN_WIDTH - 14, bottom: y + 9 }))) break;
      slots.push({ x, y });
    }
  }
  return slots;
}

/** Draws the legend of the message symbols, one entry per slot. */
const Legend = memo(
  function Legend({ marks, slots }: { marks: readonly MessageLegendSymbol[]; slots: readonly Point[] }) {
    const words = useWords().stage.message.legend;
    return (
      <g className={styles.legend} aria-hidden>
        {marks.map((mark, i) => (
          <g key={mark} transform={`translate(${slots[i]?.x ?? 0} ${slots[i]?.y ?? 0})`}>
            <LegendSymbol mark={mark} />
            <text x={16} y={4}>
              {words[mark]}
            </text>
          </g>
        ))}
      </g>
    );
  },
  (before, after) => before.slots === after.slots && before.marks.join() === after.marks.join(),
);

function LegendSymbol({ mark }: { mark: MessageLegendSymbol }): ReactNode {
  switch (mark) {
    case 'request':
      return <path d={diamondPath(6)} className={styles.hollow} />;
    case 'granted':
      return (
        <>
          <path d={diamondPath(6.5)} className={styles.solid} />
          <path d={checkMarkPath} className={styles.on} transform="scale(.75)" />
        </>
      );
    case 'denied':
      return (
        <>
          <path d={diamondPath(6.5)} className={styles.hollow} />
          <path d={crossPath(1.8)} className={styles.hollow} />
        </>
      );
    case 'preRequest':
      return <path d={diamondPath(6)} className={styles.unreal} />;
    case 'preGranted':
      return (
        <>
          <path d={diamondPath(6.5)} className={styles.unreal} />
          <path d={checkMarkPath} className={styles.hollow} transform="scale(.75)" />
        </>
      );
    case 'preDenied':
      return (
        <>
          <path d={diamondPath(6.5)} className={styles.unreal} />
          <path d={crossPath(1.8)} className={styles.hollow} />
        </>
      );
    case 'snapshot':
      return (
        <g transform="scale(.66)">
          <path d={snapshotIconPath} className={styles.solid} />
          <path d={snapshotIconEdgePath} className={styles.spine} />
        </g>
      );
    case 'chunk':
      return (
        <g transform="scale(.72)">
          <path d={snapshotChunkStackPath} className={styles.hollow} />
          <path d={snapshotChunkIconPath} className={styles.solid} />
        </g>
      );
    case 'readIndex':
      return (
        <>
          <circle r={5.5} className={styles.hollow} />
          <circle r={1.8} className={styles.solid} />
        </>
      );
    case 'timeoutNow':
      return <path d={lightningBoltIconPath} className={styles.solid} transform="scale(.75)" />;
    case 'entries':
      return <rect x={-5.5} y={-5.5} width={11} height={11} rx={1.5} className={styles.solid} />;
    case 'heartbeat':
      return <circle r={3.5} className={styles.solid} />;
    case 'ack':
      return <circle r={4} className={styles.hollow} />;
    case 'refusal':
      return (
        <>
          <circle r={5.8} className={styles.hollow} />
          <path d={crossPath(2.1)} className={styles.hollow} />
        </>
      );
    case 'lost':
      return <path d={crossPath(3.6)} className={styles.lost} />;
  }
}

export function NodesLayer({
  views,
  geometry,
  unreachable,
  selection,
}: {
  views: readonly NodeDisplayData[];
  geometry: StageGeometry;
  unreachable: ReadonlyMap<NodeId, readonly NodeId[]>;
  selection: ClusterSelection | null;
}) {
  const words = useWords().stage;
  const selected = selection?.kind === 'node' || selection?.kind === 'entry' ? selection.node : null;
  const tabbed = selected ?? views[0]?.id;
  return (
    <g role="group" aria-label={words.nodes}>
      {views.map((view, i) => {
        const place = geometry.nodes[i];
        if (place === undefined) return null;
        return (
          <NodeMark
            key={view.id}
            view={view}
            place={place}
            geometry={geometry}
            unreachable={unreachable.get(view.id)}
            selected={view.id === selected}
            tabbable={view.id === tabbed}
          />
        );
      })}
    </g>
  );
}

export function MessagesLayer({
  frame,
  messages,
  tracks,
  stationary,
  selection,
  paused,
  taken,
  width,
}: {
  frame: Frame;
  messages: readonly Envelope[];
  tracks: LinkMessageTracks;
  stationary: ReadonlyMap<number, number>;
  selection: ClusterSelection | null;
  paused: boolean;
  taken: readonly Box[];
  width: number;
}) {
  const words = useWords().stage;
  const selected = selection?.kind === 'message' ? selection.message : null;
  const tabbed = messages.some(({ id }) => id === selected) ? selected : messages[0]?.id;
  const timed = frame.network.mode === 'timed';
  const hasRoom = canFitMessageLabels(frame);
  const carriers = hasRoom ? chooseLabelledCarriers(frame.inFlight) : [];
  const labels = new Map(
    messages.flatMap(({ id, message }) => {
      const label = messageLabelFacts(frame, message, id === selected, hasRoom, carriers.includes(id));
      return label === null
        ? []
        : [[id, { text: words.message.name(label.message), detail: label.detail === null ? null : words.message.detail(label.detail) }]];
    }),
  );
  const pausedAt = paused ? frame.time : null;
  const sides = useMessageLabelSides(messages, labels, tracks, { taken, width, stationary, pausedAt, selected });
  return (
    <g role="group" aria-label={words.messages}>
      {[...groupMessagesIntoTrails(messages, tracks)].map(([key, trail]) => (
        <MessageTrail key={key} trail={trail} stationary={stationary} />
      ))}
      {messages.map((envelope) => {
        const way = linkMessageTrackOf(tracks, envelope.message);
        if (way === null) return null;
        return (
          <MessageMark
            key={envelope.id}
            envelope={envelope}
            track={way.track}
            side={sides.get(envelope.id) ?? way.outward}
            fixedProgress={stationary.get(envelope.id) ?? null}
            held={timed && envelope.deliverAt === null}
            selected={envelope.id === selected}
            tabbable={envelope.id === tabbed}
            label={sides.has(envelope.id) ? (labels.get(envelope.id) ?? null) : null}
            pausedAt={pausedAt}
          />
        );
      })}
    </g>
  );
}

/** Draws all messages that were lost recently or are about to be lost. */
export function LostMessagesLayer({
  lost,
  tracks,
  holdMs,
  reducedMotion,
}: {
  lost: readonly LostMessage[];
  tracks: LinkMessageTracks;
  holdMs: number;
  reducedMotion: boolean;
}) {
  return lost.map((each) => {
    const way = linkMessageTrackOf(tracks, each.envelope.message);
    return way === null ? null : <LostMessageMark key={each.id} lost={each} way={way} holdMs={holdMs} reducedMotion={reducedMotion} />;
  });
}

/** Draws the client requests that the user recently sent by hand, next to the nodes that received them. */
export function UserSentRequestsLayer({ clients }: { clients: StageLabelLayout['clients'] }) {
  return clients.map(({ node, lines, place }) => <UserRequestsMark key={node} node={node} place={place} lines={lines} />);
}

/** Draws a legend for the message types in flight, in the free space at the lower left of the cluster diagram. */
export function LegendLayer({
  messages,
  lost,
  geometry,
  taken,
}: {
  messages: readonly Message[];
  lost: boolean;
  geometry: StageGeometry;
  taken: readonly Box[];
}) {
  const slots = useMemo(() => legendSlots(geometry.centre, taken, geometry.height), [geometry, taken]);
  const marks = messageLegendEntries(messages, lost).slice(0, slots.length);
  return <Legend marks={marks.toReversed()} slots={slots} />;
}
