/** The stage's layers, from the bottom up. */
import { useMemo } from 'react';
import type { Message } from '../../../raft/messages.ts';
import type { Selection } from '../../../session/contract/cluster.ts';
import { isCalm, messageLabel } from '../../../session/facts/stageMessage.ts';
import type { NodeView } from '../../../session/facts/stageNode.ts';
import type { Frame } from '../../../session/contract/frame.ts';
import type { Envelope } from '../../../trace/event.ts';
import { useWords } from '../../state/WordsProvider.tsx';
import type { Box } from '../../viz/box.ts';
import { legend } from '../../viz/messageGlyphs.ts';
import type { StageGeometry } from '../../viz/ring.ts';
import { ClientMark } from './Clients.tsx';
import { Legend, legendSlots } from './Legend.tsx';
import { LostMark } from './LostMark.tsx';
import { MessageMark } from './MessageMark.tsx';
import { NodeMark } from './NodeMark.tsx';
import type { LostMessage } from './lostMessages.ts';
import { linkTrackOf, type LinkTracks } from './tracks.ts';
import { Trails } from './Trails.tsx';
import { useMessageSides } from './useMessageSides.ts';
import type { WordPlaces } from './useWordPlaces.ts';
import { useCalm } from '../../state/calmPage.ts';

export function NodesLayer({
  views,
  geometry,
  selection,
}: {
  views: readonly NodeView[];
  geometry: StageGeometry;
  selection: Selection | null;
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
  ways,
  standing,
  selection,
  still,
  taken,
}: {
  frame: Frame;
  messages: readonly Envelope[];
  ways: LinkTracks;
  standing: ReadonlyMap<number, number>;
  selection: Selection | null;
  still: boolean;
  taken: readonly Box[];
}) {
  const words = useWords().stage;
  const selected = selection?.kind === 'message' ? selection.message : null;
  const tabbed = messages.some(({ id }) => id === selected) ? selected : messages[0]?.id;
  const timed = frame.network.mode === 'timed';
  const calm = isCalm(frame);
  const labels = new Map(
    messages.flatMap(({ id, message }) => {
      const told = messageLabel(frame, message, id === selected, calm);
      return told === null
        ? []
        : [[id, { text: words.message.name(told.message), detail: told.detail === null ? null : words.message.detail(told.detail) }]];
    }),
  );
  const sides = useMessageSides(messages, labels, ways, taken);
  return (
    <g role="group" aria-label={words.messages}>
      <Trails messages={messages} ways={ways} standing={standing} />
      {messages.map((envelope) => {
        const way = linkTrackOf(ways, envelope.message);
        if (way === null) return null;
        return (
          <MessageMark
            key={envelope.id}
            envelope={envelope}
            track={way.track}
            side={sides.get(envelope.id) ?? way.outward}
            fixed={standing.get(envelope.id) ?? null}
            held={timed && envelope.deliverAt === null}
            selected={envelope.id === selected}
            tabbable={envelope.id === tabbed}
            label={labels.get(envelope.id) ?? null}
            stillAt={still ? frame.time : null}
          />
        );
      })}
    </g>
  );
}

export function LostLayer({
  lost,
  ways,
  holdMs,
  still,
}: {
  lost: readonly LostMessage[];
  ways: LinkTracks;
  holdMs: number;
  still: boolean;
}) {
  return lost.map((each) => {
    const way = linkTrackOf(ways, each.envelope.message);
    return way === null ? null : <LostMark key={each.id} lost={each} track={way.track} holdMs={holdMs} still={still} />;
  });
}

export function ClientsLayer({ clients }: { clients: WordPlaces['clients'] }) {
  return clients.map(({ node, lines, place }) => <ClientMark key={node} node={node} place={place} lines={lines} />);
}

/** The key has the places at the upper left that nothing else takes; on the calm page, at the lower left. */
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
  const below = useCalm();
  const slots = useMemo(() => legendSlots(geometry.centre, taken, below ? geometry.height : null), [geometry, taken, below]);
  const marks = legend(messages, lost).slice(0, slots.length);
  return geometry.narrow && !below ? null : <Legend marks={below ? marks.toReversed() : marks} slots={slots} />;
}
