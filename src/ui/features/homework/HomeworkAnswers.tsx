// Renders the teacher's field for the answers that students send back, and the table of their grades.

import { Check } from 'lucide-react';
import { useEffect, useId, useRef, useState } from 'react';
import { type GradedClassSubmissions, type GradedSubmissionRow, classResultTotals } from '../../../session/homework/batch.ts';
import { serializeAnswers } from '../../../session/homework/savedAnswers.ts';
import { formatCsv } from '../../../session/homework/submissions.ts';
import { isCountedSubmission, submissionOutcome } from '../../../session/homework/duplicates.ts';
import { Button } from '../../components/Button.tsx';
import { LazyBoundary, lazyComponent } from '../../components/lazyComponent.tsx';
import { downloadTextFile, chooseFiles } from '../../state/files.ts';
import {
  gradeAnswerFiles,
  gradePastedAnswers,
  openHomeworkAnswer,
  clearSavedAnswers,
  usePastedAnswers,
  useTaskDraft,
} from '../../state/homework/openHomework.ts';
import { useHomeworkWords } from '../../state/language.tsx';
import { usePage } from '../../state/PageProvider.tsx';
import { navigate, revealOpenedRun } from '../../state/navigation.ts';
import { goToPagePart, requestedPagePart } from '../../state/pageParts.ts';
import { VERBATIM_INPUT } from '../../components/verbatimInput.ts';
import { TaskTieWarning } from './TaskTieWarning.tsx';
import styles from './HomeworkPage.module.css';

/** Shows one row per answer, each with a button that opens its run. */
function AnswerTable({ batch }: { batch: GradedClassSubmissions }) {
  const { answers: words, columns } = useHomeworkWords();
  const { rows } = batch;
  const totals = classResultTotals(batch);
  const counts = [
    [words.of(totals.passed, totals.students), words.passed],
    [totals.notYet, words.notYet],
    ...(['toReview', 'invalid', 'notCounted'] as const).flatMap((key) => (totals[key] > 0 ? [[totals[key], words[key]] as const] : [])),
  ] as const;
  const passed = rows.filter((row) => isCountedSubmission(row) && submissionOutcome(row) === 'passed');
  const actions = passed.flatMap(({ verdict }) => ('actions' in verdict ? [verdict.actions] : []));
  const sorted = actions.sort((a, b) => a - b);
  const [lower, upper] = [sorted[(sorted.length - 1) >> 1], sorted[sorted.length >> 1]];
  return (
    <>
      <TaskTieWarning batch={batch} />
      <p className={styles.counts}>
        {counts.map(([count, word]) => (
          <span key={word}>
            <strong>{count}</strong> {word}
          </span>
        ))}
        {lower !== undefined && upper !== undefined && (
          <span className={styles.figures}>{words.figures(Math.min(...sorted), (lower + upper) / 2)}</span>
        )}
      </p>
      <table className={styles.table}>
        <thead>
          <tr>
            {(['row', 'name', 'verdict', 'actions', 'time', 'note'] as const).map((column) => (
              <th key={column} scope="col" data-column={column}>
                {columns[column]}
              </th>
            ))}
            <th>
              <span className="spoken">{words.openShort}</span>
            </th>
          </tr>
        </thead>
        <tbody>
          {rows.map((judged, i) => (
            <Row key={i} judged={judged} />
          ))}
        </tbody>
      </table>
    </>
  );
}

function Row({ judged }: { judged: GradedSubmissionRow }) {
  const page = usePage();
  const words = useHomeworkWords();
  const { verdict, answer, link, row } = judged;
  const kind = submissionOutcome(judged);
  const name = words.rowName(judged);
  const note = words.note(judged);
  const open = (): void => {
    if (link !== null) void navigate(page, async () => (await openHomeworkAnswer(page, link)) && revealOpenedRun());
  };
  return (
    <tr>
      <td className={styles.rowNumber}>{row}</td>
      <th scope="row" className="clip" title={name}>
        {name}
      </th>
      <td
        className={styles.verdict}
        data-is={!isCountedSubmission(judged) ? 'other' : kind === 'passed' ? 'passed' : kind === 'notYet' ? 'notYet' : 'other'}
      >
        {kind === 'passed' && isCountedSubmission(judged) && <Check size={14} aria-hidden />}
        {words.rowVerdict(judged)}
      </td>
      <td className={styles.tableNumber}>{'actions' in verdict && verdict.actions}</td>
      <td className={styles.tableNumber}>{'ms' in verdict && words.time(verdict.ms)}</td>
      <td className={styles.note}>{note}</td>
      <td className={styles.open}>
        {answer !== null && (
          <button type="button" aria-label={words.answers.open(name)} onClick={open}>
            {words.answers.openShort}
          </button>
        )}
      </td>
    </tr>
  );
}

/** Lets the teacher paste the students' answers, grades them on this device, and shows the results as a table. */
function SubmittedAnswers() {
  const { answers: words } = useHomeworkWords();
  const { batch, tookMs, progress } = usePastedAnswers();
  const isGraded = batch !== null && batch.rows.length > 0;
  return (
    <div className={styles.answers}>
      <header className={styles.answersHead}>
        <h2>{words.title}</h2>
        <p role="status">
          {progress !== null
            ? words.judging(progress.done, progress.of)
            : isGraded
              ? words.judged(
                  words.size(batch.task?.title ?? null, batch.rows.length, classResultTotals(batch).students),
                  (tookMs / 1000).toFixed(1),
                )
              : words.detail}
        </p>
        {isGraded && (
          <div className={styles.buttons}>
            <Button onClick={clearSavedAnswers}>{words.other}</Button>
            <SaveButton batch={batch} />
          </div>
        )}
      </header>
      {isGraded ? <AnswerTable batch={batch} /> : progress === null && <PasteAnswersForm isNone={batch !== null} />}
    </div>
  );
}

function SaveButton({ batch }: { batch: GradedClassSubmissions }) {
  const { answers: words, table } = useHomeworkWords();
  return <Button onClick={() => downloadTextFile(formatCsv(table(batch.rows)), words.fileName, 'text/csv')}>{words.save}</Button>;
}

/** Renders the form for pasting answers. `isNone` is true if the last paste contained no answer. */
function PasteAnswersForm({ isNone }: { isNone: boolean }) {
  const { answers: words } = useHomeworkWords();
  const page = usePage();
  const { input } = usePastedAnswers();
  const [text, setText] = useState(typeof input === 'string' ? input : '');
  const id = useId();
  const open = (): void => chooseFiles((files) => void gradeAnswerFiles(page, files));
  return (
    <form
      className={styles.paste}
      onSubmit={(event) => {
        event.preventDefault();
        if (text.trim() !== '') void gradePastedAnswers(text);
      }}
    >
      <label htmlFor={id}>{words.field}</label>
      <textarea id={id} rows={10} {...VERBATIM_INPUT} value={text} onChange={({ target }) => setText(target.value)} />
      {isNone && <p role="alert">{words.none(input)}</p>}
      <div className={styles.buttons}>
        <Button onClick={open}>{words.file}</Button>
        <Button type="submit" disabledReason={text.trim() === '' ? words.nothing : null}>
          {words.judge}
        </Button>
      </div>
    </form>
  );
}

const CodeAnswers = lazyComponent(async () => (await import('./CodeHomework.tsx')).CodeSubmissionsTable);

/** Renders the field for the students' answers, or the table of their results. */
export function HomeworkAnswers() {
  const { codeBatch, input } = usePastedAnswers();
  const hasForm = useTaskDraft() !== null;
  const root = useRef<HTMLDivElement>(null);
  // On a phone the form is above the answers, so scroll again once it has appeared.
  useEffect(() => void goToPagePart(root.current?.parentElement ?? null, requestedPagePart()), [hasForm]);
  return (
    <div ref={root} data-part="answers">
      <LazyBoundary>
        {codeBatch === null ? <SubmittedAnswers /> : <CodeAnswers key={serializeAnswers(input)} batch={codeBatch} />}
      </LazyBoundary>
    </div>
  );
}
