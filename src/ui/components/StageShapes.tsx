/** Nodes and messages as every stage draws them, a run's and a log's. The element around them sets the term's colours and `data-form`. */
import type { ReactNode } from 'react';
import type { MessageKind } from '../../session/facts/messageKind.ts';
import type { NodeAppearance } from '../../session/facts/stageFacts.ts';
import { crashCrossPath, messageGlyphParts, leaderNotchesPath } from '../viz/glyphPaths.ts';
import styles from './StageShapes.module.css';

interface NodeShapeProps {
  /** `unknown`: no line of a log says what the node is. */
  readonly form: NodeAppearance | 'unknown';
  readonly radius: number;
  /** null: something else stands in the disc. */
  readonly numeral: number | string | null;
  /** The numeral leaves room for the bars. */
  readonly paused?: boolean;
  readonly fill?: string | undefined;
}

/** Disc, rings and numeral: form is role, colour is term, and the numeral repeats it. */
export function NodeShape({ form, radius, numeral, paused = false, fill }: NodeShapeProps) {
  const around = 2 * Math.PI * radius;
  // The design's dashes, stretched so that they close.
  const dash = around / Math.round(around / 12.57);
  return (
    <>
      <circle
        r={radius}
        className={styles.disc}
        data-mark="disc"
        style={{ fill }}
        strokeDasharray={form === 'candidate' || form === 'preCandidate' ? `${dash * 0.59} ${dash * 0.41}` : undefined}
      />
      <circle r={radius + 6} className={styles.ring} />
      <path d={leaderNotchesPath(radius + 6.5)} className={styles.notches} />
      {form === 'learner' && <circle r={radius - 4} className={styles.inner} />}
      {form === 'crashed' && <path d={crashCrossPath(radius)} className={styles.crash} />}
      {numeral !== null && (
        <text
          data-mark="term"
          className={styles.numeral}
          y={paused ? -4 : 0}
          dy=".355em"
          style={{ fontSize: numeralSize(numeral, radius, paused), fill: form === 'leader' ? 'var(--term-on)' : undefined }}
        >
          {numeral}
        </text>
      )}
    </>
  );
}

/** Long terms stay inside of the disc. */
function numeralSize(term: number | string, radius: number, paused: boolean): number {
  const full = (paused ? 20 : 25) * Math.min(1, radius / 27);
  const digits = String(term).length;
  return digits < 3 ? full : Math.max(10, Math.min(full, (radius * 1.5) / (digits * 0.58)));
}

/** A message’s glyph around the origin: form is type, colour is the sender’s term. */
export function MessageShape({ kind }: { kind: MessageKind }): ReactNode {
  return messageGlyphParts[kind].map(([look, shape]) =>
    typeof shape === 'number' ? (
      <circle key={look} r={shape} className={styles[look]} />
    ) : (
      <path key={look} d={shape} className={styles[look]} />
    ),
  );
}
