/**
 * Renders the last screen of "Write Raft": what the code in the editor passes, what it leaves out, and ways to keep, share and run
 * it. All results come from the live tests, so they change with the code.
 */
import { Download, Link } from 'lucide-react';
import { useMemo, useState } from 'react';
import { courseSteps } from '../../../grader/course/courseSteps.ts';
import { disablesAutomaticPersistence } from '../../../grader/course/stepSources.ts';
import { countTestStatuses } from '../../../grader/testVerdict.ts';
import { CODE_MAX } from '../../../trace/inputLimits.ts';
import { Button } from '../../components/Button.tsx';
import { CopyableLinkField } from '../../components/CopyableLinkField.tsx';
import { showEditorColumn, useEditorState } from '../../state/editor/editorStore.ts';
import { useExerciseProgress } from '../../state/editor/exercises.ts';
import { copyToMyRaft, downloadSource, linkToSource } from '../../state/editor/openEditor.ts';
import { navigateToExercise } from '../../state/lazyModes.ts';
import { pageUrlWithHash } from '../../state/homework/openHomework.ts';
import { useWriteRaftWords } from '../../state/language.tsx';
import { usePage } from '../../state/PageProvider.tsx';
import styles from './TaskColumn.module.css';
import { NoSnapshotsWarning, ColumnLayout } from './TaskColumn.tsx';
import { TestList, useTestResults, useTestSummary } from './TestList.tsx';

export function CourseEndingColumn() {
  const page = usePage();
  const { ending: words, column } = useWriteRaftWords();
  const { status } = useTestSummary();
  const { summary } = useTestResults();
  const text = useEditorState((state) => state.text);
  const progress = useExerciseProgress();
  const savesByHand = useMemo(() => disablesAutomaticPersistence(text), [text]);
  const { leftOut, skipped } = countTestStatuses(summary?.verdicts ?? []);
  const unsolved = courseSteps.filter(({ id, part }) => part !== 'holdOut' && progress[id]?.written === undefined);
  const isComplete = savesByHand && leftOut + skipped === 0;
  const passes = status === 'passed' || status === 'remark';
  const outcome = passes ? (isComplete ? 'complete' : 'partial') : status === 'running' || status === 'stale' ? 'testing' : 'failing';
  const task = (
    <>
      <h2 className={styles.question} aria-live="polite">
        {words.headlines[outcome]}
      </h2>
      <SourceButtons text={text} />
    </>
  );
  const foot = (
    <>
      <Button onClick={() => showEditorColumn('holdOut')}>{column.back}</Button>
      <Button className={styles.on} look="strong" onClick={() => void copyToMyRaft(page)}>
        {words.play}
      </Button>
    </>
  );
  return (
    <ColumnLayout task={task} foot={foot}>
      {!savesByHand && <p className={styles.warning}>{words.savedForYou}</p>}
      <NoSnapshotsWarning />
      {unsolved[0] !== undefined && (
        <p className={styles.warning}>
          {words.unsolved(unsolved.length)}{' '}
          <button type="button" className={styles.link} onClick={() => void navigateToExercise(page, unsolved[0]?.id ?? '')}>
            {column.goToStep(unsolved[0])}
          </button>
        </p>
      )}
      <TestList stage="holdOut" />
    </ColumnLayout>
  );
}

function SourceButtons({ text }: { text: string }) {
  const { ending: words, homework } = useWriteRaftWords();
  const open = useEditorState((state) => state.open);
  const [linked, setLinked] = useState<string | null>(null);
  // The link is shown only while it matches the code.
  const link = useMemo(() => (linked === text ? pageUrlWithHash(linkToSource(text)) : null), [linked, text]);
  return (
    <>
      <div className={styles.buttons}>
        <Button icon={<Download size={14} />} onClick={() => void (open && downloadSource(open))}>
          {words.download}
        </Button>
        <Button icon={<Link size={14} />} disabledReason={text.length > CODE_MAX ? homework.tooLong : null} onClick={() => setLinked(text)}>
          {words.link}
        </Button>
      </div>
      {link !== null && <CopyableLinkField link={link} />}
    </>
  );
}
