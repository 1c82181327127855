import { Check, CircleAlert } from 'lucide-react';
import { sketches } from 'virtual:sketches';
import { memo } from 'react';
import { SectionTag } from '../../components/SectionTag.tsx';
import type { Bookmark } from '../../state/bookmarks.ts';
import { useLibraryWords } from '../../state/WordsProvider.tsx';
import styles from './LibraryCard.module.css';
import { Level } from './Level.tsx';
import { Picture } from './Picture.tsx';
import type { LibraryItem } from './librarySteps.ts';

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
