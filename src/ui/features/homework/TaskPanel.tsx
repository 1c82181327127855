import { RotateCcw } from 'lucide-react';
import { useEffect, useRef } from 'react';
import { IconButton } from '../../components/IconButton.tsx';
import { openTask } from '../../state/homework/open.ts';
import { useHomeworkWords } from '../../state/language.ts';
import { usePage } from '../../state/PageProvider.tsx';
import { AnswerView } from './AnswerView.tsx';
import { Begin } from './Begin.tsx';
import { Doing } from './Doing.tsx';
import styles from './TaskPanel.module.css';
import { type TaskView, useTask } from './useTask.ts';

/** Homework beside the stage: what there is to do, how far it is, and the way to hand it in. */
export function TaskPanel() {
  const view = useTask();
  return view === null ? null : <OpenTask view={view} />;
}

function OpenTask({ view }: { view: TaskView }) {
  const page = usePage();
  const { task: words } = useHomeworkWords();
  const { task, answer, mark } = view;
  const heading = useRef<HTMLHeadingElement>(null);
  // Another task, or its beginning, is another page for who hears it.
  useEffect(() => heading.current?.focus({ preventScroll: true }), [mark]);
  return (
    <div className={styles.panel}>
      <header className={styles.head}>
        <p className={styles.kind}>{answer === null ? words.label : words.answerOf(answer.name)}</p>
        {answer === null && mark.name !== null && (
          <IconButton label={words.reset} onClick={() => void openTask(page, mark.link, mark.name)}>
            <RotateCcw size={14} />
          </IconButton>
        )}
      </header>
      <div className={styles.body}>
        <h2 ref={heading} className={styles.title} data-heading tabIndex={-1}>
          {task.title}
        </h2>
        {task.text !== '' && <p className={styles.text}>{task.text}</p>}
        {answer !== null ? (
          <AnswerView answer={answer} />
        ) : mark.name === null ? (
          <Begin view={view} />
        ) : (
          <Doing view={view} name={mark.name} />
        )}
      </div>
    </div>
  );
}
