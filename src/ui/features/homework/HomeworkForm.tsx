// Renders the form in which a teacher creates a homework task.

import { Check, X } from 'lucide-react';
import { type KeyboardEvent, type ReactNode, useEffect, useId, useMemo, useState } from 'react';
import { flushSync } from 'react-dom';
import { countPassesByWaiting } from '../../../session/homework/passesByWaiting.ts';
import { MAX_TASK_START_EVENTS } from '../../../session/homework/taskStart.ts';
import {
  studentActionKinds,
  MAX_TASK_GOALS,
  isGoalMet,
  suggestGoals,
  type HomeworkTask,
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
import {
  startTaskDraft,
  updateTaskDraft,
  validateTaskDraft,
  openHomeworkTask,
  clearTaskDraft,
  currentHomeworkRun,
  type TaskDraft,
  useTaskDraft,
  pageUrlWithHash,
} from '../../state/homework/openHomework.ts';
import { useHomeworkWords } from '../../state/language.tsx';
import { useClusterState, usePage } from '../../state/PageProvider.tsx';
import { navigate, revealOpenedRun } from '../../state/navigation.ts';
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
    if (undo !== null) page.notify('info', words.cleared, { label: words.undo, run: undo }, 'page');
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
          <span className={styles.detail}>
            {checked.hasSeeds ? words.ownSeedsDetail : isManual(draft) ? words.noTiming : words.noOwnSeeds}
          </span>
        </span>
      </label>
      <div className={styles.foot}>
        <p className={styles.reason} role="status">
          {checked.task === null ? reason : <PassesByWaitingWarning task={checked.task} />}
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

function isManual({ start }: Pick<TaskDraft, 'start'>): boolean {
  return start.run.setup.network.mode === 'manual';
}

function PassesByWaitingWarning({
  task: {
    start,
    goals,
    ownSeeds,
    most: { ms },
  },
}: {
  task: HomeworkTask;
}) {
  const words = useHomeworkWords().form;
  const count = useMemo(() => countPassesByWaiting({ start, goals, ownSeeds, most: { actions: null, ms } }), [start, goals, ownSeeds, ms]);
  return count.passed > 0 && words.passesByWaiting(count);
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
      {isManual({ start }) && <p className={styles.detail}>{words.manualRun}</p>}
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
          onKeyDown={openListOnKey}
          onChange={({ target }) => {
            const goal = all[Number(target.value)];
            if (target.value === '' || goal === undefined) return;
            flushSync(() => updateTaskDraft({ goals: [...goals, goal] }));
            // The new goal may have pushed this list behind the form's footer.
            target.scrollIntoView({ block: 'nearest' });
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

/** Opens a select's list on the keys that would otherwise choose an option unseen. */
function openListOnKey(event: KeyboardEvent<HTMLSelectElement>): void {
  if (event.ctrlKey || event.metaKey || event.altKey || !/^(Arrow.+|Page.+|Home|End|\S)$/.test(event.key)) return;
  // Safari lacks `showPicker`, and it throws in a frame on another site.
  if (!('showPicker' in HTMLSelectElement.prototype) || window.top !== window) return;
  event.preventDefault();
  event.currentTarget.showPicker();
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

const CodeTaskForm = lazyComponent(async () => (await import('./CodeHomework.tsx')).CodeTaskForm);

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
