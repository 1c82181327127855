/**
 * Renders the column for coding homework. A student sees the task, its tests and a form for handing it in; a teacher sees a
 * submission and its test results.
 */
import { RotateCcw } from 'lucide-react';
import { useState } from 'react';
import { type CodeAnswer, type CodeTask, writeCodeAnswerLink } from '../../../session/homework/codeHomework.ts';
import { MAX_STUDENT_NAME_LENGTH } from '../../../session/homework/task.ts';
import { createLocalStorageItem } from '../../../session/page/storage/deviceStorage.ts';
import { CODE_MAX } from '../../../trace/inputLimits.ts';
import { IconButton } from '../../components/Controls.tsx';
import { Button } from '../../components/Button.tsx';
import { CopyableLinkField } from '../../components/CopyableLinkField.tsx';
import { useEditorState } from '../../state/editor/editorStore.ts';
import { findEarlierCode } from '../../state/homework/earlierCode.ts';
import { returnToAnswers, usePastedAnswers, pageUrlWithHash } from '../../state/homework/openHomework.ts';
import { useCopiedLinkState } from '../../state/homework/useCopiedLinkState.ts';
import { useWriteRaftWords } from '../../state/language.tsx';
import { usePage } from '../../state/PageProvider.tsx';
import { codeHomeworkOf } from '../../state/editor/testResults.ts';
import styles from './TaskColumn.module.css';
import { TextWithInlineCode, ColumnLayout, useResetCode, GradingFailureWarning } from './TaskColumn.tsx';
import { ReplayTestButton, TestList, useTestSummary } from './TestList.tsx';

export function HomeworkColumn() {
  const words = useWriteRaftWords().homework;
  const place = useEditorState(({ open }) => open?.place);
  const reset = useResetCode();
  const homework = codeHomeworkOf(place);
  if (homework === null) return null;
  const { task, answer } = homework;
  const head = (
    <>
      <p className={styles.name}>{answer === null ? words.label : words.answerOf(answer.name)}</p>
      <IconButton label={reset.label} onClick={reset.run}>
        <RotateCcw size={14} />
      </IconButton>
    </>
  );
  const instructions = (
    <>
      <h2 className={styles.question}>{task.title}</h2>
      <EarlierCodeOffer />
      {task.text !== '' && <p className={styles.text}>{task.text}</p>}
      <p className={styles.text}>
        <TextWithInlineCode text={words.toDo(task.stage)} />
      </p>
    </>
  );
  const foot = (
    <>
      <ReplayTestButton />
      {answer === null ? <SubmitForm task={task} /> : <SubmissionResult answer={answer} />}
    </>
  );
  return (
    <ColumnLayout key={place} head={head} task={instructions} foot={foot}>
      <GradingFailureWarning />
      <TestList stage={task.stage} />
    </ColumnLayout>
  );
}

/** Offers the student's code from a similar task, for as long as they have written nothing for this one. */
function EarlierCodeOffer() {
  const words = useWriteRaftWords().homework;
  const blank = useEditorState(({ open, text }) => (text === open?.start ? open : null));
  const earlier = blank && findEarlierCode(blank);
  if (blank === null || earlier === null) return null;
  return (
    <div className={styles.handed}>
      <p className={styles.small}>{words.earlierCode(earlier.title)}</p>
      <Button onClick={() => blank.kept.replace(earlier.code, 'version')}>{words.copyEarlierCode}</Button>
    </div>
  );
}

/** Summarises the test results for the code that is currently in the editor. */
function TestSummaryLine() {
  const { status, says } = useTestSummary();
  return (
    <p className={styles.verdict} data-is={status} role="status">
      {says}
    </p>
  );
}

const savedName = createLocalStorageItem('studentName');

function SubmitForm({ task }: { task: CodeTask }) {
  const words = useWriteRaftWords().homework;
  const code = useEditorState((state) => state.text);
  const [name, setName] = useState(() => savedName.read() ?? '');
  const [submitted, setSubmitted, isNew] = useCopiedLinkState<CodeAnswer>(JSON.stringify(task));
  const reason = name.trim() === '' ? words.nameFirst : code.length > CODE_MAX ? words.tooLong : null;
  // Show the link only while it matches the code, so that the student doesn't send an outdated one.
  if (submitted?.code === code) {
    return (
      <div className={styles.handed}>
        <TestSummaryLine />
        <CopyableLinkField link={pageUrlWithHash(writeCodeAnswerLink(submitted))} copiesAtOnce={isNew} />
        <p className={styles.small}>{words.handed(submitted.name)}</p>
        <Button look="quiet" onClick={() => setSubmitted(null)}>
          {words.otherName}
        </Button>
      </div>
    );
  }
  return (
    <form
      className={styles.handIn}
      onSubmit={(event) => {
        event.preventDefault();
        if (reason === null) setSubmitted({ task, name: name.trim(), code });
      }}
    >
      <input
        value={name}
        maxLength={MAX_STUDENT_NAME_LENGTH}
        autoComplete="name"
        placeholder={words.yourName}
        aria-label={words.yourName}
        onChange={({ target }) => {
          setName(target.value);
          savedName.write(target.value);
        }}
      />
      <Button type="submit" disabledReason={reason}>
        {words.handIn}
      </Button>
    </form>
  );
}

function SubmissionResult({ answer }: { answer: CodeAnswer }) {
  const page = usePage();
  const words = useWriteRaftWords().homework;
  const isChanged = useEditorState(({ text }) => text !== answer.code);
  const { codeBatch } = usePastedAnswers();
  return (
    <div className={styles.handed}>
      <TestSummaryLine />
      <p className={isChanged ? styles.warning : styles.small}>{isChanged ? words.changed : words.editorTests}</p>
      {codeBatch !== null && <Button onClick={() => void returnToAnswers(page)}>{words.all}</Button>}
    </div>
  );
}
