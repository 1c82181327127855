// Fills the frame while a mode is loading.

import { LoadingFallback } from '../../components/lazyComponent.tsx';
import { useWords } from '../../state/language.tsx';
import styles from './LoadingMode.module.css';
import { Frame } from './Frame.tsx';
import { TopBar } from './TopBar.tsx';

/** Keeps the top bar on screen so that the user can go elsewhere instead of waiting. Omit the label beside a `LoadingStrip`. */
export function LoadingMode({ isLabelled = true }: { isLabelled?: boolean }) {
  const { loading } = useWords().app;
  return (
    <LoadingFallback>
      <Frame bar={<TopBar />} column={null} stage={isLabelled && <p className={styles.loading}>{loading}</p>} />
    </LoadingFallback>
  );
}
