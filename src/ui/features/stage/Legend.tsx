import { memo, type ReactNode } from 'react';
import type { LegendMark } from '../../../session/facts/messageKind.ts';
import { useWords } from '../../state/WordsProvider.tsx';
import { bolt, check, chunkPage, chunkStack, cross, diamond, page, spine } from '../../viz/glyphPaths.ts';
import { overlap, type Box } from '../../viz/box.ts';
import type { Point } from '../../viz/point.ts';
import styles from './Legend.module.css';

const PITCH = 17.8;
const COLUMN = 96;
const ROWS = 8;

/** Places for the key's lines: column by column, from the top or from `bottom`, as far as nothing is in the way. */
export function legendSlots(centre: Point, taken: readonly Box[], bottom: number | null): readonly Point[] {
  const slots: Point[] = [];
  for (let x = 26; x + COLUMN < centre.x - 40; x += COLUMN) {
    for (let row = 0; row < ROWS; row += 1) {
      const y = bottom === null ? 11 + row * PITCH : bottom - 13 - row * PITCH;
      if (taken.some((box) => overlap(box, { left: x - 10, top: y - 9, right: x + COLUMN - 14, bottom: y + 9 }))) break;
      slots.push({ x, y });
    }
  }
  return slots;
}

/** What the marks on screen mean, each in a slot. */
export const Legend = memo(
  function Legend({ marks, slots }: { marks: readonly LegendMark[]; slots: readonly Point[] }) {
    const words = useWords().stage.message.legend;
    return (
      <g className={styles.legend} aria-hidden>
        {marks.map((mark, i) => (
          <g key={mark} transform={`translate(${slots[i]?.x ?? 0} ${slots[i]?.y ?? 0})`}>
            <Mark mark={mark} />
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

function Mark({ mark }: { mark: LegendMark }): ReactNode {
  switch (mark) {
    case 'request':
      return <path d={diamond(6)} className={styles.hollow} />;
    case 'granted':
      return (
        <>
          <path d={diamond(6.5)} className={styles.solid} />
          <path d={check} className={styles.on} transform="scale(.75)" />
        </>
      );
    case 'denied':
      return (
        <>
          <path d={diamond(6.5)} className={styles.hollow} />
          <path d={cross(1.8)} className={styles.hollow} />
        </>
      );
    case 'preRequest':
      return <path d={diamond(6)} className={styles.unreal} />;
    case 'preGranted':
      return (
        <>
          <path d={diamond(6.5)} className={styles.unreal} />
          <path d={check} className={styles.hollow} transform="scale(.75)" />
        </>
      );
    case 'preDenied':
      return (
        <>
          <path d={diamond(6.5)} className={styles.unreal} />
          <path d={cross(1.8)} className={styles.hollow} />
        </>
      );
    case 'snapshot':
      return (
        <g transform="scale(.66)">
          <path d={page} className={styles.solid} />
          <path d={spine} className={styles.spine} />
        </g>
      );
    case 'chunk':
      return (
        <g transform="scale(.72)">
          <path d={chunkStack} className={styles.hollow} />
          <path d={chunkPage} className={styles.solid} />
        </g>
      );
    case 'timeoutNow':
      return <path d={bolt} className={styles.solid} transform="scale(.75)" />;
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
          <path d={cross(2.1)} className={styles.hollow} />
        </>
      );
    case 'lost':
      return <path d={cross(3.6)} className={styles.lost} />;
  }
}
