import { comparisons } from '../../scenarios/comparisons.ts';
import { translatedText } from '../../scenarios/translation.ts';
import { pageTranslation } from '../state/language.ts';
import { openOffered } from '../state/offered.ts';
import { usePage } from '../state/PageProvider.tsx';
import { useWords } from '../state/WordsProvider.tsx';
import styles from './ReadyComparisons.module.css';

/** Comparisons to watch: a scenario in two clusters that differ in one option. */
export function ReadyComparisons({ onChosen }: { onChosen: () => void }) {
  const page = usePage();
  const words = useWords();
  const show = (comparison: string): void => {
    onChosen();
    void openOffered(page, words, { comparison });
  };
  return (
    <ul className={styles.list}>
      {comparisons.map((comparison) => (
        <li key={comparison.id}>
          <button type="button" className={styles.comparison} onClick={() => show(comparison.id)}>
            <span className={styles.name}>{translatedText(comparison.name, pageTranslation)}</span>
            <span className={styles.description}>{translatedText(comparison.description, pageTranslation)}</span>
          </button>
        </li>
      ))}
    </ul>
  );
}
