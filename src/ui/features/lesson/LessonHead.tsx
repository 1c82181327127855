import { ChevronLeft, Presentation, RotateCcw } from 'lucide-react';
import { IconButton } from '../../components/IconButton.tsx';
import { usePage } from '../../state/PageProvider.tsx';
import { foldLesson } from '../../state/lessons/lessonAttempts.ts';
import { kindOf, resetStep } from '../../state/lessons/walk.ts';
import { useLessonWords } from '../../state/language.ts';
import { present } from '../../state/roomStore.ts';
import { useWords } from '../../state/WordsProvider.tsx';
import styles from './LessonHead.module.css';
import type { LessonView } from './useLesson.ts';

/** Which lesson, how far, and how long it will still take. */
export function LessonHead({ view: { lesson, at }, card }: { view: LessonView; card: boolean }) {
  const page = usePage();
  const words = useLessonWords();
  const { bar } = useWords().app;
  const { steps, minutes, number, name } = lesson;
  const left = Math.ceil((minutes * (steps.length - at)) / steps.length);
  return (
    <header className={styles.head}>
      <p className={styles.name}>{name}</p>
      {!card && (
        <IconButton label={words.reset} onClick={() => void resetStep(page, lesson, at)}>
          <RotateCcw size={14} />
        </IconButton>
      )}

      <IconButton label={bar.present} shortcut="Shift P" onClick={() => present(true)}>
        <Presentation size={14} />
      </IconButton>
      <IconButton label={words.fold} className={styles.fold ?? ''} onClick={() => foldLesson(true)}>
        <ChevronLeft size={16} />
      </IconButton>
      <div className={styles.bars} aria-hidden>
        {steps.map((_, i) => (
          <i key={i} data-is={card || i < at ? 'done' : i === at ? 'now' : 'ahead'} />
        ))}
      </div>
      <p className={styles.place}>
        <span>
          {words.number[kindOf(lesson.id)](number)}
          {!card && ` · ${words.step(at + 1, steps.length)}`}
        </span>
        {!card && <span>{words.left(left)}</span>}
      </p>
    </header>
  );
}
