import type { GradedClassSubmissions } from '../../../session/homework/batch.ts';
import type { ClassCodeAnswers } from '../../../session/homework/codeBatch.ts';
import { useHomeworkWords } from '../../state/language.tsx';
import styles from './HomeworkPage.module.css';

/** Warns the teacher that only the order of the answers has decided between two tasks. */
export function TaskTieWarning({ batch: { task, tiedTask } }: { batch: GradedClassSubmissions | ClassCodeAnswers }) {
  const { answers: words } = useHomeworkWords();
  if (task === null || tiedTask === null) return null;
  return (
    <p className={styles.held}>
      {words.tie(task.title, tiedTask)} {words.chooseTask}
    </p>
  );
}
