import { ChevronRight } from 'lucide-react';
import { sketches } from 'virtual:sketches';
import type { Bookmarks } from '../../state/bookmarks.ts';
import { useLibraryWords } from '../../state/WordsProvider.tsx';
import styles from './Aside.module.css';
import { Breaks, type OpenItem, Seen } from './LibraryCard.tsx';
import { GoOn } from './GoOn.tsx';
import { Picture } from './Picture.tsx';
import type { LibraryItem, LibraryStep } from './librarySteps.ts';

const BUGS = 3;
const PAIRS = 2;

interface AsideProps {
  readonly steps: readonly LibraryStep[];
  readonly marks: Bookmarks;
  readonly onOpen: OpenItem;
  readonly onGo: (id: string) => void;
}

/** Where to go on, and the next of the zoo and of the comparisons. */
export function Aside({ steps, marks, onOpen, onGo }: AsideProps) {
  const words = useLibraryWords().library;
  const few = (id: string, most: number, detail: ((count: number) => string) | null) => {
    const step = steps.find((each) => each.id === id);
    if (step === undefined) return null;
    const { title, items } = step;
    const next = [...items.filter(({ key }) => marks[key]?.seen !== true), ...items].slice(0, most);
    return (
      <div className={styles.part}>
        <h3 className={styles.title}>
          {title} {detail !== null && <span className={styles.detail}>{detail(items.length)}</span>}
        </h3>
        <ul className={styles.list}>
          {next.map((item) => (
            <Short key={item.key} item={item} marks={marks} onOpen={onOpen} />
          ))}
        </ul>
        <button type="button" className={styles.all} aria-label={`${title}: ${words.all(items.length)}`} onClick={() => onGo(id)}>
          {words.all(items.length)} <ChevronRight size={14} aria-hidden />
        </button>
      </div>
    );
  };
  return (
    <>
      <GoOn steps={steps} marks={marks} onOpen={onOpen} />
      {few('zoo', BUGS, words.mistakes)}
      {few('sideBySide', PAIRS, null)}
    </>
  );
}

function Short({ item, marks, onOpen }: { item: LibraryItem; marks: Bookmarks; onOpen: OpenItem }) {
  return (
    <li>
      <button type="button" className={styles.short} onClick={(event) => onOpen(item, event.shiftKey)}>
        <Picture small paths={sketches[item.key]?.paths ?? []} />
        <span className={styles.text}>
          <span className={styles.name}>
            {item.number} {item.name}
          </span>{' '}
          {item.breaks.map((property) => (
            <Breaks key={property} property={property} />
          ))}
          {item.breaks.length === 0 && <span className={styles.description}>{item.point}</span>} <Seen mark={marks[item.key]} />
        </span>
      </button>
    </li>
  );
}
