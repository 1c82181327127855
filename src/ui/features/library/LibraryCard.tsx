// A run's card in the library, with its picture and its level.

import { Check, CircleAlert } from 'lucide-react';
import { type CSSProperties, memo } from 'react';
import { sketches } from 'virtual:sketches';
import { colouredByNumber } from '../../../session/facts/colouredTerms.ts';
import { type SketchPath, sketchSize } from '../../../session/facts/sketch.ts';
import type { StoryLevel } from '../../../trace/scenario.ts';
import { SectionTag } from '../../components/NodeMarks.tsx';
import { termColours } from '../../components/termInk.ts';
import { useLibraryWords } from '../../state/language.tsx';
import type { Bookmark } from '../../state/storyWalk.ts';
import type { LibraryItem } from './librarySteps.ts';
import styles from './LibraryCard.module.css';

/** One to three squares; said in words. */
export function Level({ level }: { level: StoryLevel }) {
  const { named } = useLibraryWords().library.level;
  return (
    <span className={styles.level} title={named[level]}>
      {[1, 2, 3].map((each) => (
        <span key={each} className={styles.square} data-full={each <= level} />
      ))}
      <span className="spoken">{named[level]}</span>
    </span>
  );
}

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

export type OpenItem = (item: LibraryItem, resume: boolean) => void;

interface CardProps {
  readonly item: LibraryItem;
  readonly mark: Bookmark | undefined;
  /** The one that Tab leads to; the arrow keys lead to the others. */
  readonly current: boolean;
  readonly onOpen: OpenItem;
}

/** A run: its picture, what it is about, how hard and how long it is, and how far it was seen. */
export const LibraryCard = memo(function Card({ item, mark, current, onOpen }: CardProps) {
  const words = useLibraryWords();
  const { library, zoo } = words;
  const minutes = sketches[item.key]?.minutes;
  return (
    <li className={styles.place}>
      <button
        type="button"
        className={styles.card}
        data-card={item.key}
        tabIndex={current ? 0 : -1}
        onClick={(event) => onOpen(item, event.shiftKey)}
      >
        <Picture paths={sketches[item.key]?.paths ?? []} />
        <span className={styles.text}>
          <span className={styles.name}>
            {item.number !== null && <span className={styles.number}>{item.number} </span>}
            {item.name}
          </span>{' '}
          <span className={styles.description} title={item.description}>
            {item.point}
          </span>{' '}
          {item.breaks.map((property) => (
            <Breaks key={property} property={property} />
          ))}
          <span className={styles.meta}>
            <Level level={item.level} /> {minutes !== undefined && <span title={library.minutesTitle}>{library.minutes(minutes)}</span>}{' '}
            <SectionTag sections={item.cites} /> <Seen mark={mark} />
          </span>
          {item.seenIn !== null && <span className={styles.seenIn}>{zoo.seenIn(item.seenIn)}</span>}
        </span>
      </button>
    </li>
  );
});

export function Breaks({ property }: { property: string }) {
  const words = useLibraryWords().library;
  return (
    <span className={styles.breaks}>
      <CircleAlert size={13} aria-hidden />
      {words.breaks(property)}
    </span>
  );
}

/** Seen to its end, or how far; nothing when it was never opened. */
export function Seen({ mark }: { mark: Bookmark | undefined }) {
  const words = useLibraryWords().library;
  if (mark === undefined) return null;
  if (!mark.seen) return <span className={styles.seen}>{words.chapter(mark.chapter, mark.of)}</span>;
  return (
    <span className={styles.seen}>
      <Check size={13} aria-hidden />
      {words.seen}
    </span>
  );
}
