import { useWords } from '../state/WordsProvider.tsx';
import styles from './BootSkeleton.module.css';
import { useRoom } from '../state/roomStore.ts';

/** The page's lines while the workers start (a tenth of a second as a rule); words only when it takes longer. */
export function BootSkeleton() {
  const { app: words } = useWords();
  // The calm page's first screen has none.
  const bare = useRoom(({ everything, layout }) => !everything && layout !== 'mobile');
  return (
    <main className={styles.page} aria-busy="true" data-bare={bare || undefined}>
      <h1 className="spoken">{words.name}</h1>
      <div className={styles.top} />
      <div className={styles.middle}>
        <p className={styles.late}>{words.starting}</p>
      </div>
      <div className={styles.bottom} />
    </main>
  );
}
