import { useRef } from 'react';
import type { Known } from '../../../importers/known.ts';
import type { ForeignMessage } from '../../../importers/trace.ts';
import { MessageShape, NodeShape } from '../../components/StageShapes.tsx';
import { termVars } from '../../components/term.ts';
import { useForeign, useLogs } from '../../state/foreign/foreignStore.ts';
import { useForeignWords } from '../../state/language.ts';
import { useBox } from '../../state/useBox.ts';
import { chevron } from '../../viz/glyphPaths.ts';
import { NAME } from '../../viz/labels/nodeLabels.ts';
import { fitted, fittedName, textWidth } from '../../viz/labels/textWidth.ts';
import type { Point } from '../../viz/point.ts';
import { type NodePlace, stageGeometry, type StageGeometry } from '../../viz/ring.ts';
import { pointOn, trackBetween } from '../../viz/travel.ts';
import { kindOfMessage } from './EventMark.tsx';
import { Headline } from './Headline.tsx';
import styles from './NodesPicture.module.css';
import { useMoment } from './useMoment.ts';
import { useNames } from './useNames.ts';

/** Every node as the lines up to the selected one have it, and the message that this line is about. What no line says is dotted. */
export function NodesPicture() {
  const area = useRef<HTMLDivElement>(null);
  const box = useBox(area);
  const logs = useLogs();
  const words = useForeignWords();
  const names = useNames();
  const { known, lanes } = useMoment();
  const place = useForeign((state) => state.place);
  const all = logs.read.trace.lanes;
  const geometry =
    box === null
      ? null
      : stageGeometry(
          box.width,
          box.height,
          lanes.map((lane) => names.label(all[lane]?.node ?? '')),
        );
  const event = logs.event(logs.eventAt(place));
  const at = (node: string): NodePlace | undefined => geometry?.nodes[lanes.findIndex((lane) => all[lane]?.node === node)];
  const { messages } = logs.read.trace;
  const about =
    event === null ? [] : [...event.sends, ...(event.receives === null ? [] : [event.receives])].flatMap((id) => messages[id] ?? []);
  return (
    <div className={styles.picture}>
      <Headline />
      <div ref={area} className={styles.area}>
        {geometry !== null && (
          <svg width="100%" height="100%" viewBox={`0 0 ${geometry.width} ${geometry.height}`} role="group" aria-label={words.picture}>
            {geometry.nodes.flatMap((a, i) =>
              geometry.nodes
                .slice(i + 1)
                .map((b) => <line key={`${a.id} ${b.id}`} x1={a.x} y1={a.y} x2={b.x} y2={b.y} className={styles.link} />),
            )}
            {about.map((message, i) => (
              <MessageLine key={i} message={message} from={at(message.from)} to={at(message.to)} disc={geometry.disc} />
            ))}
            {lanes.map((lane, i) => {
              const node = geometry.nodes[i];
              const state = known[lane];
              if (node === undefined || state === undefined) return null;
              return (
                <Node
                  key={lane}
                  place={node}
                  known={state}
                  geometry={geometry}
                  isSpeaking={event?.lane === lane}
                  voteOf={state.vote === null || state.vote === undefined ? null : names.label(state.vote)}
                />
              );
            })}
          </svg>
        )}
      </div>
      <p className={styles.note}>{words.dotted}</p>
    </div>
  );
}

interface NodeProps {
  place: NodePlace;
  known: Known;
  geometry: StageGeometry;
  /** The selected line is its own. */
  isSpeaking: boolean;
  voteOf: string | null;
}

function Node({ place, known, geometry, isSpeaking, voteOf }: NodeProps) {
  const words = useForeignWords();
  const { role, term } = known;
  const tally = known.tally ?? null;
  const { disc, rows } = geometry;
  const { label } = place;
  const name = fittedName(place.id, label.room, NAME);
  const left = label.room - textWidth(name, NAME) - 6;
  const detail =
    tally !== null && role !== 'follower' ? words.votes(tally.granted, tally.refused) : voteOf === null ? '' : words.votedFor(voteOf);
  return (
    <g data-form={role ?? 'unknown'} style={termVars(term ?? 0)} role="img" aria-label={words.node(place.id, known)}>
      <g transform={`translate(${place.x} ${place.y})`}>
        {isSpeaking && <circle r={disc + 12} className={styles.speaking} />}
        <NodeShape form={role ?? 'unknown'} radius={disc} numeral={term ?? words.unknownTerm} />
      </g>
      <text x={label.x} y={label.nameY} textAnchor={label.anchor}>
        <tspan className={styles.name}>{name}</tspan>
        {rows > 1 && left > 40 && (
          <tspan className={styles.role} dx={6}>
            {fitted(words.role(role), left, { size: 12 })}
          </tspan>
        )}
      </text>
      {rows > 1 && (
        <text x={label.x} y={label.detailY} textAnchor={label.anchor} className={styles.detail}>
          {fitted(detail, label.room, { size: 11 })}
        </text>
      )}
    </g>
  );
}

/** A message of the selected line: drawn through where lines tell of both ends, dotted where of one. */
function MessageLine({
  message,
  from,
  to,
  disc,
}: {
  message: ForeignMessage;
  from: Point | undefined;
  to: Point | undefined;
  disc: number;
}) {
  if (from === undefined || to === undefined) return null;
  const track = trackBetween(from, to, disc + 12);
  const middle = pointOn(track, 0.5);
  const isWhole = message.sent !== null && message.received !== null;
  return (
    <g className={styles.message} style={termVars(message.term ?? 0)}>
      <line
        x1={track.a.x}
        y1={track.a.y}
        x2={track.b.x}
        y2={track.b.y}
        {...(isWhole ? {} : { strokeDasharray: '0.1 4.5', strokeLinecap: 'round' })}
      />
      <path d={chevron} transform={`translate(${track.b.x} ${track.b.y}) rotate(${track.angle})`} />
      <g transform={`translate(${middle.x} ${middle.y})`}>
        <circle r="12" className={styles.around} />
        <MessageShape kind={kindOfMessage(message)} />
      </g>
    </g>
  );
}
