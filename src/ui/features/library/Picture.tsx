import { memo, type CSSProperties } from 'react';
import { colouredByNumber } from '../../../session/facts/colouredTerms.ts';
import { sketchSize, type SketchPath } from '../../../session/facts/sketch.ts';
import { termColours } from '../../components/term.ts';
import styles from './Picture.module.css';

interface PictureProps {
  readonly paths: readonly SketchPath[];
  readonly small?: boolean;
  /** Where the run stands, as a share of the width; null: at its beginning, like all that wasn’t opened yet. */
  readonly playhead?: number | null;
}

/** A run’s timeline at a glance, drawn from the run itself. What it tells stands beside it in words. */
export const Picture = memo(function Picture({ paths, small = false, playhead = null }: PictureProps) {
  const { terms } = colouredByNumber(paths.flatMap(([mark, term]) => (mark === 'leader' || mark === 'oldLeader' ? [term] : [])));
  return (
    <svg className={small ? styles.small : styles.picture} viewBox={`0 0 ${sketchSize.width} ${sketchSize.height}`} aria-hidden>
      {paths.map(([mark, term, path]) => {
        const { fill, line } = termColours(term, terms);
        return (
          <path
            key={`${mark} ${path.slice(0, 24)} ${term}`}
            data-mark={mark}
            d={path}
            style={{ '--term': mark === 'leader' ? fill : line } as CSSProperties}
          />
        );
      })}
      {playhead !== null && <path data-mark="playhead" d={`M${Math.round(playhead * sketchSize.width)} 0V${sketchSize.height}`} />}
    </svg>
  );
});
