// Renders a built-in run's card in the library, and the card's parts: thumbnail, difficulty, violated properties and progress.

import { Check, CircleAlert } from 'lucide-react';
import { type CSSProperties, memo } from 'react';
import { sketches } from 'virtual:sketches';
import { colorTermsInOrder } from '../../../session/facts/assignTermColors.ts';
import { type ThumbnailSvgPath, thumbnailSize } from '../../../session/facts/thumbnail.ts';
import type { StoryLevel } from '../../../trace/scenario.ts';
import { PaperSectionTag } from '../../components/InlineMarks.tsx';
import { termColors } from '../../components/termColors.ts';
import { useLibraryWords } from '../../state/language.tsx';
import type { StoryBookmark } from '../../state/storyNavigation.ts';
import type { LibraryItem } from './librarySections.ts';
import styles from './LibraryCard.module.css';

/** Shows a difficulty level as one to three filled squares, with a label for screen readers. */
export function DifficultyLevel({ level }: { level: StoryLevel }) {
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

interface TimelineThumbnailProps {
  readonly paths: readonly ThumbnailSvgPath[];
  /** The cursor's position as a fraction of the width. Null draws no cursor, as for a run that hasn't been opened. */
  readonly playhead?: number | null;
}

/** Renders a thumbnail of a run's timeline. It is hidden from screen readers, since the text beside it describes the run. */
export const TimelineThumbnail = memo(function Picture({ paths, playhead = null }: TimelineThumbnailProps) {
  const { terms } = colorTermsInOrder(paths.flatMap(([mark, term]) => (mark === 'leader' || mark === 'oldLeader' ? [term] : [])));
  return (
    <svg className={styles.picture} viewBox={`0 0 ${thumbnailSize.width} ${thumbnailSize.height}`} aria-hidden>
      {paths.map(([mark, term, path]) => {
        const { fill, line } = termColors(term, terms);
        return (
          <path
            key={`${mark} ${path.slice(0, 24)} ${term}`}
            data-mark={mark}
            d={path}
            style={{ '--term': mark === 'leader' ? fill : line } as CSSProperties}
          />
        );
      })}
      {playhead !== null && <path data-mark="playhead" d={`M${Math.round(playhead * thumbnailSize.width)} 0V${thumbnailSize.height}`} />}
    </svg>
  );
});

/** Opens a run from the library of built-in examples, either from the start or, with `resume`, where the user left it. */
export type OpenLibraryRunHandler = (item: LibraryItem, resume: boolean) => void;

interface CardProps {
  readonly item: LibraryItem;
  readonly mark: StoryBookmark | undefined;
  /** True for the one card that is in the tab order. The arrow keys lead to the others. */
  readonly current: boolean;
  readonly onOpen: OpenLibraryRunHandler;
}

/**
 * Renders the card for one run in the library of example runs: its thumbnail, summary, difficulty and duration, and how much of
 * it the user has seen.
 */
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
        <span className={styles.thumbnail}>
          <TimelineThumbnail paths={sketches[item.key]?.paths ?? []} />
        </span>
        <span className={styles.text}>
          <span className={styles.name}>
            {item.number !== null && <span className={styles.number}>{item.number} </span>}
            {item.name}
          </span>{' '}
          <span className={styles.description} title={item.description}>
            {item.summary}
          </span>{' '}
          {item.breaks.map((property) => (
            <ViolatedPropertyTag key={property} property={property} />
          ))}
          <span className={styles.meta}>
            <DifficultyLevel level={item.level} />{' '}
            {minutes !== undefined && <span title={library.minutesTitle}>{library.minutes(minutes)}</span>}{' '}
            <PaperSectionTag sections={item.cites} /> <StoryProgressBadge mark={mark} />
          </span>
          {item.seenIn !== null && <span className={styles.seenIn}>{zoo.seenIn(item.seenIn)}</span>}
        </span>
      </button>
    </li>
  );
});

function ViolatedPropertyTag({ property }: { property: string }) {
  const words = useLibraryWords().library;
  return (
    <span className={styles.breaks}>
      <CircleAlert size={13} aria-hidden />
      {words.breaks(property)}
    </span>
  );
}

/**
 * Shows on a narrated run's card in the library that the user has watched it to its end, or which chapter they reached. Renders
 * nothing if the run was never opened.
 */
function StoryProgressBadge({ mark }: { mark: StoryBookmark | undefined }) {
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
