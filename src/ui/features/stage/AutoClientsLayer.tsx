// Draws the automatic clients in the cluster diagram. These are simulated clients that keep sending requests without the user's help.

import { memo, useRef } from 'react';
import { truncateText } from '../../../base/truncateText.ts';
import type { Frame } from '../../../session/contract/frame.ts';
import { type AutoClientDisplayData, buildAutoClientDisplays } from '../../../session/facts/clientFacts.ts';
import { useWords } from '../../state/language.tsx';
import { useClockAnimation } from '../../state/motion.ts';
import { useClusterState } from '../../state/PageProvider.tsx';
import { checkMarkPath, chevronPath, crossPath, terminalPromptIconPath } from '../../viz/glyphPaths.ts';
import { AUTO_CLIENT_MAX_CHARS, AUTO_CLIENT_LINE_OFFSETS, type AutoClientPlacement } from '../../viz/labels/clientPlaces.ts';
import { clientMessageTrack, clientToNodeSegment } from '../../viz/labels/clientTracks.ts';
import type { PlacedNode, StageGeometry } from '../../viz/ring.ts';
import { LOST_MESSAGE_STOP_FRACTION, messageSpeedOnTrack, messageProgressAt } from '../../viz/messageTracks.ts';
import styles from './AutoClientsLayer.module.css';

export interface AutoClientMarkProps {
  readonly view: AutoClientDisplayData;
  readonly place: AutoClientPlacement;
  /** The node that the client is sending its request to, or null if there is none. */
  readonly node: PlacedNode | null;
  readonly geometry: StageGeometry;
  /** Disables the animation of requests and replies, for users who prefer reduced motion. */
  readonly reducedMotion: boolean;
  /** Shows only the client's name, because there is no space for its request and status. */
  readonly nameOnly: boolean;
  readonly tabbable: boolean;
}

/** Draws one automatic client: its terminal icon, its current request and status, and the request or reply in flight. */
const AutoClientMark = memo(
  function ActorMark(props: AutoClientMarkProps) {
    const { view, place, geometry, nameOnly, tabbable } = props;
    const { terminal, text } = place;
    const words = useWords().stage.client;
    const asks = words.asks(view);
    const letters = geometry.narrow ? AUTO_CLIENT_MAX_CHARS.narrow : AUTO_CLIENT_MAX_CHARS.wide;
    const nameX = text.anchor === 'start' ? terminal.x + 17 : terminal.x - 17;
    return (
      <g
        className={styles.actor}
        data-testid={`actor-${view.id}`}
        data-tone={view.tone}
        data-client={view.id}
        data-focus="client"
        role="button"
        tabIndex={tabbable ? 0 : -1}
        aria-label={words.label(view)}
      >
        <ClientConnection {...props} />
        <rect {...hitAreaOf(place)} className={styles.reach} />
        <rect x={terminal.x - 11} y={terminal.y - 9} width={22} height={18} rx={3} className={styles.terminal} />
        <path d={terminalPromptIconPath} className={styles.prompt} transform={`translate(${terminal.x} ${terminal.y})`} />
        <g textAnchor={text.anchor}>
          <text x={nameX} y={terminal.y + 4.5} className={styles.name}>
            {truncateText(view.id, 10)}
          </text>
          {!nameOnly && (
            <>
              <text x={text.x} y={terminal.y + AUTO_CLIENT_LINE_OFFSETS.asks} className={styles.asks}>
                <title>{asks}</title>
                {truncateText(asks, letters)}
              </text>
              <text x={text.x} y={terminal.y + AUTO_CLIENT_LINE_OFFSETS.doing - (asks === '' ? 13 : 0)} className={styles.doing}>
                {truncateText(words.doing(view), letters + 5)}
              </text>
            </>
          )}
        </g>
      </g>
    );
  },
  (before, after) =>
    before.place === after.place &&
    before.node === after.node &&
    before.geometry === after.geometry &&
    before.reducedMotion === after.reducedMotion &&
    before.nameOnly === after.nameOnly &&
    before.tabbable === after.tabbable &&
    JSON.stringify(before.view) === JSON.stringify(after.view),
);

/** Draws the line from a client to the node that it is talking to, and moves the request or reply along it. */
function ClientConnection({ view, place, node, geometry, reducedMotion }: AutoClientMarkProps) {
  const head = useRef<SVGGElement>(null);
  const { journey } = view;
  const segment = node === null ? null : clientToNodeSegment(place, node, geometry);
  const track = segment === null ? null : clientMessageTrack(segment, journey?.what === 'answer');
  const pace =
    reducedMotion || track === null || journey === null
      ? 0
      : geometry.scale * messageSpeedOnTrack(track, { sentAt: journey.from, deliverAt: journey.to });
  useClockAnimation((now) => {
    if (head.current === null || track === null || journey === null) return;
    const arrived = messageProgressAt({ sentAt: journey.from, deliverAt: journey.to }, now);
    const progress = journey.lost
      ? Math.min(LOST_MESSAGE_STOP_FRACTION, reducedMotion ? LOST_MESSAGE_STOP_FRACTION : arrived)
      : reducedMotion
        ? 0.5
        : arrived;
    head.current.setAttribute('transform', `translate(${(progress * track.length).toFixed(2)} 0)`);
    head.current.dataset['dead'] = String(journey.lost && (reducedMotion || arrived >= LOST_MESSAGE_STOP_FRACTION));
  }, pace);
  if (segment === null || track === null) return null;
  return (
    <>
      <line
        x1={segment.a.x}
        y1={segment.a.y}
        x2={segment.b.x}
        y2={segment.b.y}
        className={styles.way}
        data-waits={journey === null || undefined}
      />
      {journey !== null && (
        <g transform={`translate(${track.a.x.toFixed(2)} ${track.a.y.toFixed(2)}) rotate(${track.angle.toFixed(2)})`}>
          <g ref={head} className={styles.head} data-what={journey.what}>
            <g className={styles.alive}>
              <path d={chevronPath} className={styles.stroke} transform="translate(8.5 0)" />
              <g transform={`rotate(${(-track.angle).toFixed(2)})`}>
                {journey.what === 'request' ? (
                  <rect x={-4.5} y={-4.5} width={9} height={9} rx={1.5} className={styles.request} />
                ) : (
                  <>
                    <circle r={6} className={styles.answer} />
                    <path
                      d={journey.good ? checkMarkPath : crossPath(2.4)}
                      className={styles.stroke}
                      transform={journey.good ? 'scale(0.85)' : undefined}
                    />
                  </>
                )}
              </g>
            </g>
            <g className={styles.dead} transform={`rotate(${(-track.angle).toFixed(2)})`}>
              <path d={crossPath(4.2)} className={styles.cross} />
            </g>
          </g>
        </g>
      )}
    </>
  );
}

/** Returns the client's clickable area, which covers its icon and text and is large enough for touch. */
function hitAreaOf({ terminal, text }: AutoClientPlacement): { x: number; y: number; width: number; height: number } {
  const x = text.anchor === 'start' ? terminal.x - 15 : terminal.x - 85;
  return { x, y: terminal.y - 13, width: 100, height: AUTO_CLIENT_LINE_OFFSETS.doing + 17 };
}

/** Draws all automatic clients (simulated clients that keep sending requests) at their positions in the cluster diagram. */
export function AutoClientsLayer({
  frame,
  geometry,
  places,
  reducedMotion,
}: {
  frame: Frame;
  geometry: StageGeometry;
  places: readonly AutoClientPlacement[];
  reducedMotion: boolean;
}) {
  const events = useClusterState((state) => state.events);
  const views = buildAutoClientDisplays(frame, events);
  return views.map((view, i) => {
    const place = places[i];
    if (place === undefined) return null;
    const node = view.asking === null ? null : (geometry.nodes.find(({ id }) => id === view.asking) ?? null);
    return (
      <AutoClientMark
        key={view.id}
        view={view}
        place={place}
        node={node}
        geometry={geometry}
        reducedMotion={reducedMotion}
        nameOnly={!place.hasLabel}
        tabbable={i === 0}
      />
    );
  });
}
