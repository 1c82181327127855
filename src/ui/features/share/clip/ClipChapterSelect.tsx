// Sets a clip to one chapter of a story, or to all of it.

import { useAllWords, useLazyDialogWords } from '../../../state/language.tsx';
import type { ClipChapter, ClipPlan } from './clipPlan.ts';
import styles from './ClipDialog.module.css';

interface ClipChapterSelectProps {
  readonly chapters: readonly ClipChapter[];
  readonly plan: ClipPlan;
  readonly onChange: (plan: ClipPlan) => void;
}

export function ClipChapterSelect({ chapters, plan, onChange }: ClipChapterSelectProps) {
  const words = useLazyDialogWords().clip.chapter;
  const { story } = useAllWords();
  const choices = [
    { label: words.all, range: { from: 0, to: plan.end, lastEvent: undefined } },
    ...chapters.map(({ letter, name, ...range }) => ({ label: `${story.letter(letter)} ${name}`, range })),
  ];
  const chosen = choices.findIndex(({ range }) => range.from === plan.from && range.to === plan.to && range.lastEvent === plan.lastEvent);
  return (
    <select
      className={styles.chapter}
      aria-label={words.label}
      value={chosen}
      onChange={({ target }) => onChange({ ...plan, ...choices[Number(target.value)]?.range })}
    >
      {choices.map(({ label }, i) => (
        <option key={label} value={i}>
          {label}
        </option>
      ))}
      {chosen < 0 && <option value={chosen}>{words.custom}</option>}
    </select>
  );
}
