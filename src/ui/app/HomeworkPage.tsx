// Arranges the teacher's homework page: the task form in the text column, and the students' answers beside it.

import { X } from 'lucide-react';
import { Button } from '../components/Button.tsx';
import { lazyComponent } from '../components/lazyComponent.tsx';
import { useWords } from '../state/language.tsx';
import { useLayoutBreakpoint } from '../state/layoutStore.ts';
import { showOverlayPage } from '../state/mode.ts';
import { OverlayFrame, OverlayPart } from './OverlayFrame.tsx';
import styles from './OverlayPage.module.css';

const HomeworkForm = lazyComponent(async () => (await import('../features/homework/HomeworkForm.tsx')).HomeworkForm);
const HomeworkAnswers = lazyComponent(async () => (await import('../features/homework/HomeworkAnswers.tsx')).HomeworkAnswers);

export function HomeworkPage() {
  const { over, bar } = useWords().app;
  const isPhone = useLayoutBreakpoint() === 'mobile';
  const title = (
    <>
      <strong className={styles.title}>{over.homework}</strong>
      {!isPhone && (
        <Button look="quiet" icon={<X size={15} aria-hidden />} onClick={() => showOverlayPage(null)}>
          {bar.back}
        </Button>
      )}
    </>
  );
  const column = (
    <OverlayPart of="homework">
      <HomeworkForm />
    </OverlayPart>
  );
  return (
    <OverlayFrame name="homework" title={title} column={column} columnWidth="wide">
      <div className={styles.scroller}>
        {isPhone && <HomeworkForm />}
        <HomeworkAnswers />
      </div>
    </OverlayFrame>
  );
}
