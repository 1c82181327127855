import { X } from 'lucide-react';
import type { ReactNode } from 'react';
import { IconButton } from '../../components/IconButton.tsx';
import { useCluster } from '../../state/PageProvider.tsx';
import { useAllWords } from '../../state/WordsProvider.tsx';
import { useClusterState } from '../../state/useClusterState.ts';
import styles from './Inspector.module.css';

/** What is selected, and what can be done with it. */
export function InspectorHead({
  kicker,
  title,
  meta,
  actions,
}: {
  kicker: ReactNode;
  title: ReactNode;
  meta?: ReactNode;
  actions?: ReactNode;
}) {
  const { close } = useAllWords().inspector;
  const cluster = useCluster();
  const selected = useClusterState((state) => state.selection !== null);
  return (
    <header className={`${styles.block} ${styles.head}`}>
      <div className={styles.kicker}>{kicker}</div>
      <h2 className={styles.title}>{title}</h2>
      {meta !== undefined && <div className={styles.meta}>{meta}</div>}
      {actions !== undefined && <div className={styles.actions}>{actions}</div>}
      {selected && (
        <IconButton label={close} shortcut="Esc" className={styles.close} data-closes onClick={() => cluster.select(null)}>
          <X size={16} aria-hidden />
        </IconButton>
      )}
    </header>
  );
}
