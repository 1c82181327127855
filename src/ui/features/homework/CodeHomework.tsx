/**
 * Renders the teacher's views for coding homework: the form that creates a task, and the table of submissions. Submitted code
 * runs only after the teacher clicks a button.
 */
import { Check, Play } from 'lucide-react';
import { type ReactNode, useState } from 'react';
import { useStore } from 'zustand';
import { normalizeTypedNumbers } from '../../../base/typedNumbers.ts';
import { courseParts } from '../../../grader/testList.ts';
import type { PageController } from '../../../session/contract/page.ts';
import { formatCsv } from '../../../session/homework/submissions.ts';
import { isCountedSubmission, markDuplicateSubmissions, submissionOutcome } from '../../../session/homework/duplicates.ts';
import { type ClassCodeAnswers, type CodeAnswerRow, classCodeResultTotals } from '../../../session/homework/codeBatch.ts';
import { INCONCLUSIVE_GRADES, parseSeed } from '../../../session/homework/codeGrade.ts';
import { randomSeed } from '../../../session/homework/codeGrading.ts';
import { type CodeTask, writeCodeTaskLink } from '../../../session/homework/codeHomework.ts';
import { MAX_TASK_TEXT_LENGTH, MAX_TASK_TITLE_LENGTH } from '../../../session/homework/task.ts';
import { Button } from '../../components/Button.tsx';
import { CopyableLinkField } from '../../components/CopyableLinkField.tsx';
import { downloadTextFile } from '../../state/files.ts';
import { gradeCodeAnswers, gradeSaveStatusStore, stopGrading } from '../../state/homework/classGrading.ts';
import { clearSavedAnswers, usePastedAnswers, pageUrlWithHash } from '../../state/homework/openHomework.ts';
import { useHomeworkWords, useWriteRaftWords } from '../../state/language.tsx';
import { usePage } from '../../state/PageProvider.tsx';
import { navigateToExercise } from '../../state/lazyModes.ts';
import { createDraftStore, triedTaskLink } from '../../state/homework/draftStore.ts';
import { TaskTieWarning } from './TaskTieWarning.tsx';
import styles from './HomeworkPage.module.css';

/** Opens the link of a coding task or answer, given from its `#` on. */
async function openInEditor(page: PageController, link: string): Promise<void> {
  await navigateToExercise(page, link.slice(1));
}

/** Holds the form's contents outside React, so that they survive while the teacher tries the task. */
const draftStore = createDraftStore<CodeTask>('codeTaskDraft', { title: '', text: '', stage: 'vote' });

/** Renders the form for creating a coding task. `kinds` is the control that switches between the two kinds of homework. */
export function CodeTaskForm({ kinds }: { kinds: ReactNode }) {
  const page = usePage();
  const { form } = useHomeworkWords();
  const words = useWriteRaftWords().homework;
  const draft = useStore(draftStore);
  const [copied, setCopied] = useState<string | null>(null);
  const link = writeCodeTaskLink({ ...draft, title: draft.title.trim() || words.asked(draft.stage), text: draft.text.trim() });
  const tryTask = (): void => {
    triedTaskLink.write(link);
    void openInEditor(page, link);
  };
  return (
    <form className={styles.form} aria-label={form.title} onSubmit={(event) => event.preventDefault()}>
      <div className={styles.head}>
        <h2 className={styles.title}>{form.title}</h2>
        <p className={styles.detail}>{words.detail}</p>
      </div>
      {kinds}
      <label className={styles.field}>
        <span>{words.what}</span>
        <select
          value={draft.stage}
          onChange={({ target }) => draftStore.setState({ stage: courseParts[target.selectedIndex] ?? draft.stage })}
        >
          {courseParts.map((stage) => (
            <option key={stage} value={stage}>
              {words.asked(stage)}
            </option>
          ))}
        </select>
      </label>
      <p className={styles.detail}>{words.gets(draft.stage)}</p>
      <label className={styles.field}>
        <span>{form.name}</span>
        <input
          value={draft.title}
          placeholder={words.asked(draft.stage)}
          maxLength={MAX_TASK_TITLE_LENGTH}
          autoComplete="off"
          onChange={({ target }) => draftStore.setState({ title: target.value })}
        />
      </label>
      <label className={styles.field}>
        <span>{form.text}</span>
        <textarea
          rows={3}
          value={draft.text}
          maxLength={MAX_TASK_TEXT_LENGTH}
          onChange={({ target }) => draftStore.setState({ text: target.value })}
        />
      </label>
      <div className={styles.foot}>
        <Button onClick={tryTask}>{form.tryIt}</Button>
        {copied === link ? (
          <CopyableLinkField link={pageUrlWithHash(link)} />
        ) : (
          <Button look="strong" onClick={() => setCopied(link)}>
            {form.copy}
          </Button>
        )}
      </div>
    </form>
  );
}

const VERSION = String(import.meta.env.PLAYGROUND_VERSION);

/** Shows a batch of submitted code as a table, with controls for grading it and exporting the results as CSV. */
export function CodeSubmissionsTable({ batch }: { batch: ClassCodeAnswers }) {
  const { answers } = useHomeworkWords();
  const words = useWriteRaftWords().homework;
  const { progress } = usePastedAnswers();
  const { isSaved } = useStore(gradeSaveStatusStore);
  const { task, terms } = batch;
  const rows = markDuplicateSubmissions(batch.rows);
  const [typed, setTyped] = useState(() => String(terms?.seed ?? randomSeed()));
  const seed = parseSeed(normalizeTypedNumbers(typed));
  const totals = classCodeResultTotals(rows);
  const rare = [
    [totals.toReview, answers.toReview],
    [totals.notJudged, words.notJudged],
    [totals.invalid, answers.invalid],
    [totals.notCounted, answers.notCounted],
  ] as const;
  const counts = [
    [answers.of(totals.passed, totals.students), answers.passed],
    [totals.notYet, answers.notYet],
    ...rare.filter(([count]) => count > 0),
  ] as const;
  const unrun = rows.filter(({ verdict }) => verdict.kind === 'notRun').length;
  const hasOtherTerms = terms !== undefined && (terms.seed !== seed || terms.version !== VERSION);
  const retry =
    terms === undefined || hasOtherTerms || progress !== null ? null : (row: CodeAnswerRow) => void gradeCodeAnswers(batch, terms, row);
  return (
    <div className={styles.answers}>
      <header className={styles.answersHead}>
        <h2>{answers.title}</h2>
        <p role="status">
          {progress === null ? answers.size(task.title, rows.length, totals.students) : answers.judging(progress.done + 1, progress.of)}
        </p>
        <div className={styles.buttons}>
          {progress === null ? (
            <Button onClick={clearSavedAnswers}>{answers.other}</Button>
          ) : (
            <Button onClick={stopGrading}>{words.stop}</Button>
          )}
          <Button onClick={() => downloadTextFile(formatCsv(words.table(rows, terms)), answers.fileName, 'text/csv')}>
            {answers.save}
          </Button>
        </div>
      </header>
      <TaskTieWarning batch={batch} />
      <p className={styles.held}>
        <label className={styles.seed}>
          {words.seed}
          <input
            value={typed}
            inputMode="numeric"
            autoComplete="off"
            readOnly={progress !== null}
            aria-invalid={seed === null}
            onChange={({ target }) => setTyped(target.value)}
          />
        </label>
        {progress === null && (unrun > 0 || hasOtherTerms) && (
          <>
            <Button
              icon={<Play size={12} fill="currentColor" />}
              disabledReason={seed === null ? words.badSeed : null}
              onClick={() => seed !== null && void gradeCodeAnswers(batch, { seed, version: VERSION })}
            >
              {hasOtherTerms ? words.runAgain : words.run(unrun)}
            </Button>
            {seed === null ? words.badSeed : words.held}
          </>
        )}
      </p>
      {terms !== undefined && (
        <>
          <p className={styles.counts}>
            {counts.map(([number, word]) => (
              <span key={word}>
                <strong>{number}</strong> {word}
              </span>
            ))}
          </p>
          <p className={styles.detail}>{words.terms(terms)}</p>
          {!isSaved && <p role="alert">{words.notSaved}</p>}
        </>
      )}
      <table className={styles.table}>
        <thead>
          <tr>
            {Object.entries(words.columns).map(([column, name]) => (
              <th key={column} scope="col" data-column={column}>
                {name}
              </th>
            ))}
            <th>
              <span className="spoken">{words.openShort}</span>
            </th>
          </tr>
        </thead>
        <tbody>
          {rows.map((row, i) => (
            <SubmissionRow key={i} row={row} retry={retry && (() => retry(batch.rows[i] ?? row))} />
          ))}
        </tbody>
      </table>
    </div>
  );
}

/** Renders one submission. `retry` grades it again, and is null while that isn't possible. */
function SubmissionRow({ row, retry }: { row: CodeAnswerRow; retry: (() => void) | null }) {
  const page = usePage();
  const words = useWriteRaftWords().homework;
  const { verdict, answer, link } = row;
  const name = words.name(row);
  const isPassed = submissionOutcome(row) === 'passed';
  const isOpen = ['notYet', 'outOfMemory', 'notRun'].includes(verdict.kind);
  return (
    <tr>
      <td className={styles.rowNumber}>{row.row}</td>
      <th scope="row" className="clip" title={name}>
        {name}
      </th>
      <td className={styles.verdict} data-is={!isCountedSubmission(row) ? 'other' : isPassed ? 'passed' : isOpen ? 'notYet' : 'other'}>
        {isPassed && isCountedSubmission(row) && <Check size={14} aria-hidden />}
        {words.verdict(row)}
      </td>
      <td className={styles.tableNumber}>{words.tests(row)}</td>
      <td className={styles.note}>
        {words.note(row)}
        {retry !== null && INCONCLUSIVE_GRADES.includes(verdict.kind) && (
          <button type="button" className={styles.retry} aria-label={words.retryOf(name)} onClick={retry}>
            {words.retry}
          </button>
        )}
      </td>
      <td className={styles.open}>
        {answer !== null && link !== null && (
          <button type="button" aria-label={words.open(name)} onClick={() => void openInEditor(page, link)}>
            {words.openShort}
          </button>
        )}
      </td>
    </tr>
  );
}
