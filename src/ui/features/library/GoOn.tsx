import { sketches } from 'virtual:sketches';
import { Button } from '../../components/Button.tsx';
import type { Bookmarks } from '../../state/bookmarks.ts';
import { useLibraryWords } from '../../state/WordsProvider.tsx';
import type { OpenItem } from './LibraryCard.tsx';
import styles from './GoOn.module.css';
import { daysAgo, lastLeft, nextOfCourse } from './goingOn.ts';
import { Picture } from './Picture.tsx';
import type { LibraryStep } from './librarySteps.ts';

/** The story that was left last, where it was left; else what comes next in the course. Nothing when all was seen. */
export function GoOn({ steps, marks, onOpen }: { steps: readonly LibraryStep[]; marks: Bookmarks; onOpen: OpenItem }) {
  const words = useLibraryWords().library.goOn;
  const left = lastLeft(steps, marks);
  const item = left?.item ?? nextOfCourse(steps, marks);
  if (item === null) return null;
  const title = left !== null ? words.title : Object.keys(marks).length === 0 ? words.first : words.next;
  return (
    <section aria-label={title}>
      <h3 className={styles.title}>{title}</h3>
      <div className={styles.card}>
        <Picture small paths={sketches[item.key]?.paths ?? []} />
        <div className={styles.text}>
          <p className={styles.name}>{item.name}</p>
          <p className={styles.description}>
            {left === null ? item.point : words.stopped(left.mark.chapter, left.mark.of, daysAgo(left.mark.at, Date.now()))}
          </p>
          <p className={styles.buttons}>
            <Button look="strong" onClick={() => onOpen(item, true)}>
              {left === null ? words.open : words.resume}
            </Button>
            {left !== null && (
              <Button look="quiet" onClick={() => onOpen(item, false)}>
                {words.again}
              </Button>
            )}
          </p>
        </div>
      </div>
    </section>
  );
}
