// Renders the two parts of the teacher's homework page: the form that creates a task, and the answers that students send back.

import { Check, X } from 'lucide-react';
import { type ReactNode, useEffect, useId, useMemo, useRef, useState } from 'react';
import { type GradedClassSubmissions, type GradedSubmissionRow, classResultTotals } from '../../../session/homework/batch.ts';
import { formatCsv } from '../../../session/homework/submissions.ts';
import { isCountedSubmission, submissionOutcome } from '../../../session/homework/duplicates.ts';
import { MAX_TASK_START_EVENTS } from '../../../session/homework/taskStart.ts';
import {
  studentActionKinds,
  MAX_TASK_GOALS,
  isGoalMet,
  suggestGoals,
  type TaskGoal,
  MAX_TASK_TEXT_LENGTH,
  MAX_TASK_TITLE_LENGTH,
} from '../../../session/homework/task.ts';
import { writeTaskLink } from '../../../session/homework/taskLinks.ts';
import { buildLessonConditionContext } from '../../../session/lessons/conditions.ts';
import { plainText } from '../../../i18n/text.ts';
import { Button } from '../../components/Button.tsx';
import { IconButton, SegmentedControl } from '../../components/Controls.tsx';
import { LazyBoundary, lazyComponent } from '../../components/lazyComponent.tsx';
import { CopyableLinkField } from '../../components/CopyableLinkField.tsx';
import { RichTextView } from '../../components/RichTextView.tsx';
import { readFileText } from '../../../session/importedLogs/decodeBytes.ts';
import { downloadTextFile, chooseFiles } from '../../state/files.ts';
import {
  pastedAnswersStore,
  startTaskDraft,
  updateTaskDraft,
  validateTaskDraft,
  gradePastedAnswers,
  openHomeworkAnswer,
  openHomeworkTask,
  clearSavedAnswers,
  clearTaskDraft,
  currentHomeworkRun,
  type TaskDraft,
  usePastedAnswers,
  useTaskDraft,
  pageUrlWithHash,
} from '../../state/homework/openHomework.ts';
import { useHomeworkWords } from '../../state/language.tsx';
import { useClusterState, usePage } from '../../state/PageProvider.tsx';
import { navigate, revealOpenedRun } from '../../state/navigation.ts';
import { goToPagePart, requestedPagePart } from '../../state/pageParts.ts';
import { createDraftStore, triedTaskLink } from '../../state/homework/draftStore.ts';
import styles from './HomeworkPage.module.css';

/**
 * Renders the form for creating a task from the open run: the text that students read, and the goals and limits that their
 * answers are graded against.
 */
function TaskForm({ draft, kinds }: { draft: TaskDraft; kinds: ReactNode }) {
  const page = usePage();
  const words = useHomeworkWords().form;
  const checked = useMemo(() => validateTaskDraft(draft), [draft]);
  const link = useMemo(() => (checked.task === null ? null : writeTaskLink(checked.task)), [checked]);
  const [copied, setCopied] = useState<string | null>(null);
  const need = checked.problem === null ? null : words.needs[checked.problem];
  const reason = typeof need === 'function' ? need(MAX_TASK_START_EVENTS) : need;
  const clear = (): void => {
    const undo = clearTaskDraft(page);
    if (undo !== null) page.notify('info', words.cleared, { label: words.undo, run: undo });
  };
  const tryTask = (): void => {
    if (link === null) return;
    triedTaskLink.write(link);
    void navigate(page, async () => (await openHomeworkTask(page, link, null)) && revealOpenedRun());
  };
  return (
    <form className={styles.form} aria-label={words.title} onSubmit={(event) => event.preventDefault()}>
      <div className={styles.head}>
        <h2 className={styles.title}>{words.title}</h2>
        <Button look="quiet" onClick={clear}>
          {words.another}
        </Button>
        <p className={styles.detail}>{words.detail}</p>
      </div>
      {kinds}
      <label className={styles.field}>
        <span>{words.name}</span>
        <input
          value={draft.title}
          maxLength={MAX_TASK_TITLE_LENGTH}
          autoComplete="off"
          onChange={({ target }) => updateTaskDraft({ title: target.value })}
        />
      </label>
      <label className={styles.field}>
        <span>{words.text}</span>
        <textarea
          rows={3}
          value={draft.text}
          maxLength={MAX_TASK_TEXT_LENGTH}
          onChange={({ target }) => updateTaskDraft({ text: target.value })}
        />
      </label>
      <StartField draft={draft} />
      <GoalsField goals={draft.goals} />
      <AllowedActionsField draft={draft} />
      <LimitsField draft={draft} />
      <label className={styles.check}>
        <input
          type="checkbox"
          checked={draft.ownSeeds && checked.hasSeeds}
          disabled={!checked.hasSeeds}
          onChange={({ target }) => updateTaskDraft({ ownSeeds: target.checked })}
        />
        <span>
          {words.ownSeeds}
          <span className={styles.detail}>{checked.hasSeeds ? words.ownSeedsDetail : words.noOwnSeeds}</span>
        </span>
      </label>
      <div className={styles.foot}>
        <p className={styles.reason} role="status">
          {reason}
        </p>
        <Button disabledReason={reason} onClick={tryTask}>
          {words.tryIt}
        </Button>
        {link !== null && copied === link ? (
          <CopyableLinkField link={pageUrlWithHash(link)} />
        ) : (
          <Button look="strong" disabledReason={reason} onClick={() => setCopied(link)}>
            {words.copy}
          </Button>
        )}
      </div>
    </form>
  );
}

/** Shows the task's starting point. It stays fixed when the run advances, so that the teacher can play on to find goals. */
function StartField({ draft: { start } }: { draft: TaskDraft }) {
  const page = usePage();
  const words = useHomeworkWords().form;
  const { frame, setup } = page.first.store.getState();
  const { time, events } = start.run;
  const isElsewhere =
    JSON.stringify(setup) !== JSON.stringify(start.run.setup) ||
    frame.eventCount !== events ||
    Math.round(frame.time * 1000) !== Math.round(time * 1000);
  return (
    <div className={styles.field}>
      <span>{words.start}</span>
      <p className={styles.start}>{words.at(time, events)}</p>
      {isElsewhere && <Button onClick={() => updateTaskDraft({ start: currentHomeworkRun(page) ?? start })}>{words.startHere}</Button>}
    </div>
  );
}

function GoalsField({ goals }: { goals: readonly TaskGoal[] }) {
  const { first } = usePage();
  const { form: words, goal: textOf } = useHomeworkWords();
  const id = useId();
  // Computed once, because the run is paused while this page is open.
  const { seen, offered } = useMemo(() => {
    const now = buildLessonConditionContext(first.store.getState());
    return { seen: now, offered: suggestGoals(now) };
  }, [first]);
  const all = [...offered.now, ...offered.notYet];
  const isNew = (goal: TaskGoal): boolean => goals.every((each) => JSON.stringify(each) !== JSON.stringify(goal));
  const options = (some: readonly TaskGoal[]) =>
    some.filter(isNew).map((goal) => (
      <option key={all.indexOf(goal)} value={all.indexOf(goal)}>
        {plainText(textOf(goal))}
      </option>
    ));
  return (
    <div className={styles.field}>
      <span id={id}>{words.goals}</span>
      <ol className={styles.goals} aria-labelledby={id}>
        {goals.map((goal, i) => (
          <li key={JSON.stringify(goal)}>
            <span className={styles.number}>{i + 1}</span>
            <span>
              <RichTextView noLinks text={textOf(goal)} />
            </span>
            {isGoalMet(goal, seen) && (
              <span className={styles.now}>
                <Check size={12} aria-hidden /> {words.holds}
              </span>
            )}
            <IconButton
              label={words.remove(plainText(textOf(goal)))}
              onClick={() => updateTaskDraft({ goals: goals.filter((each) => each !== goal) })}
            >
              <X size={14} />
            </IconButton>
          </li>
        ))}
      </ol>
      {goals.length < MAX_TASK_GOALS && (
        <select
          aria-label={words.add}
          value=""
          onChange={({ target }) => {
            const goal = all[Number(target.value)];
            if (target.value !== '' && goal !== undefined) updateTaskDraft({ goals: [...goals, goal] });
          }}
        >
          <option value="">{words.add}</option>
          <optgroup label={words.holdsNow}>{options(offered.now)}</optgroup>
          <optgroup label={words.notYet}>{options(offered.notYet)}</optgroup>
        </select>
      )}
    </div>
  );
}

function AllowedActionsField({ draft: { allowed } }: { draft: TaskDraft }) {
  const { form: words, actionNames } = useHomeworkWords();
  return (
    <fieldset className={styles.allowed}>
      <legend>{words.allowed}</legend>
      {studentActionKinds.map((kind) => (
        <label key={kind}>
          <input
            type="checkbox"
            checked={allowed.includes(kind)}
            onChange={({ target }) =>
              updateTaskDraft({ allowed: studentActionKinds.filter((each) => (each === kind ? target.checked : allowed.includes(each))) })
            }
          />
          {actionNames[kind]}
        </label>
      ))}
    </fieldset>
  );
}

function LimitsField({ draft: { actions, seconds } }: { draft: TaskDraft }) {
  const words = useHomeworkWords().form;
  return (
    <fieldset className={styles.limits}>
      <legend>{words.most}</legend>
      <label>
        <input
          inputMode="numeric"
          value={actions}
          maxLength={7}
          autoComplete="off"
          onChange={({ target }) => updateTaskDraft({ actions: target.value })}
        />
        {words.mostActions}
      </label>
      <label>
        <input
          inputMode="decimal"
          value={seconds}
          maxLength={7}
          autoComplete="off"
          onChange={({ target }) => updateTaskDraft({ seconds: target.value })}
        />
        {words.mostSeconds}
      </label>
    </fieldset>
  );
}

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
  const name = judged.name ?? words.nameless(row);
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
              ? words.judged(batch.rows.length, batch.task?.title ?? null, (tookMs / 1000).toFixed(1))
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
  const [text, setText] = useState(() => pastedAnswersStore.getState().text);
  const id = useId();
  const open = (): void =>
    chooseFiles(([file]) => {
      if (file !== undefined) void readFileText(file).then((text) => gradePastedAnswers(text));
    }, false);
  return (
    <form
      className={styles.paste}
      onSubmit={(event) => {
        event.preventDefault();
        if (text.trim() !== '') void gradePastedAnswers(text);
      }}
    >
      <label htmlFor={id}>{words.field}</label>
      <textarea id={id} rows={10} spellCheck={false} value={text} onChange={({ target }) => setText(target.value)} />
      {isNone && <p role="alert">{words.none}</p>}
      <div className={styles.buttons}>
        <Button onClick={open}>{words.file}</Button>
        <Button type="submit" disabledReason={text.trim() === '' ? words.nothing : null}>
          {words.judge}
        </Button>
      </div>
    </form>
  );
}

const CodeTaskForm = lazyComponent(async () => (await import('./CodeHomework.tsx')).CodeTaskForm);
const CodeAnswers = lazyComponent(async () => (await import('./CodeHomework.tsx')).CodeSubmissionsTable);

/** The kind of form shown last, so that the teacher returns to it after trying a task. */
const lastKindStore = createDraftStore<{ kind: 'run' | 'code' }>('taskKind', { kind: 'run' });

/** Renders the form for the chosen kind of task, with its buttons at the foot. */
export function HomeworkForm() {
  const page = usePage();
  const draft = useTaskDraft();
  const words = useHomeworkWords().form;
  const setup = useClusterState((state) => state.setup);
  // Answers to a task are replayed outside the sandbox, so it can't start from a run with user code.
  const hasCode = setup.cluster.code !== undefined;
  const [kind, setKind] = useState(hasCode ? 'code' : lastKindStore.getState().kind);
  const choose = (next: typeof kind): void => {
    lastKindStore.setState({ kind: next });
    setKind(next);
  };
  // After a reload, the run opens later than this form.
  useEffect(() => (setup.cluster.code === undefined ? startTaskDraft(page) : undefined), [page, setup]);
  const options = (['run', 'code'] as const).map((value) => ({ value, label: words.kinds[value] }));
  const kinds = (
    <div className={styles.kinds}>
      <SegmentedControl label={words.kind} value={kind} options={options} onChange={choose} />
    </div>
  );
  if (kind === 'run' && hasCode) {
    return (
      <div className={styles.form}>
        <h2 className={styles.title}>{words.title}</h2>
        {kinds}
        <p>{words.hasCode}</p>
      </div>
    );
  }
  return (
    <LazyBoundary fallback={<div aria-busy="true" />}>
      {kind === 'code' ? <CodeTaskForm kinds={kinds} /> : draft !== null && <TaskForm draft={draft} kinds={kinds} />}
    </LazyBoundary>
  );
}

/** Renders the field for the students' answers, or the table of their results. */
export function HomeworkAnswers() {
  const { codeBatch, text } = usePastedAnswers();
  const hasForm = useTaskDraft() !== null;
  const root = useRef<HTMLDivElement>(null);
  // On a phone the form is above the answers, so scroll again once it has appeared.
  useEffect(() => void goToPagePart(root.current?.parentElement ?? null, requestedPagePart()), [hasForm]);
  return (
    <div ref={root} data-part="answers">
      <LazyBoundary>{codeBatch === null ? <SubmittedAnswers /> : <CodeAnswers key={text} batch={codeBatch} />}</LazyBoundary>
    </div>
  );
}
