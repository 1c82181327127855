// Lets the user download or delete their progress in the lessons and in Write Raft.

import { Button } from '../../components/Button.tsx';
import { clearExerciseProgress, useExerciseProgress } from '../../state/editor/exercises.ts';
import { downloadTextFile } from '../../state/files.ts';
import { useLessonWords } from '../../state/language.tsx';
import { clearCourseProgress, useCourseProgress } from '../../state/lessons/lessonNavigation.ts';
import { usePage } from '../../state/PageProvider.tsx';
import { clearPolls } from '../../state/presenting/classPolls.ts';
import styles from './CourseList.module.css';

export function ProgressFooter() {
  const page = usePage();
  const words = useLessonWords().course;
  const lessons = useCourseProgress();
  const written = Object.entries(useExerciseProgress()).flatMap(([id, { done }]) => (done ? [id] : []));
  const isEmpty = Object.keys(lessons).length + written.length === 0;
  const download = (): void => {
    const json = JSON.stringify({ lessons, ...(written.length > 0 && { written }) }, null, 2);
    downloadTextFile(`${json}\n`, 'raft-course.json', 'application/json');
  };
  const clear = (): void => {
    const undos = [clearCourseProgress(), clearExerciseProgress(), clearPolls()];
    page.notify('info', words.cleared, { label: words.undo, run: () => undos.forEach((undo) => undo()) }, 'page');
  };
  return (
    <div className={styles.foot}>
      <span>{words.kept}</span>
      <Button look="quiet" disabled={isEmpty} onClick={download}>
        {words.save}
      </Button>
      <Button look="quiet" disabled={isEmpty} onClick={clear}>
        {words.clear}
      </Button>
    </div>
  );
}
