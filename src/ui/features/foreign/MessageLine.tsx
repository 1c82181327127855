import type { ForeignMessage } from '../../../importers/trace.ts';
import { MessageShape } from '../../components/StageShapes.tsx';
import { termVars } from '../../components/term.ts';
import { chevron } from '../../viz/glyphPaths.ts';
import type { Point } from '../../viz/point.ts';
import { pointOn, trackBetween } from '../../viz/travel.ts';
import { kindOfMessage } from './EventMark.tsx';
import styles from './NodesPicture.module.css';

/** A message of the selected line: drawn through where lines tell of both ends, dotted where of one. */
export function MessageLine({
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
