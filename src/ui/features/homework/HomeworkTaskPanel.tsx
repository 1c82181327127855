/**
 * Renders the homework panel beside the cluster diagram. A student works on a task and hands it in there, and a teacher reviews
 * an answer.
 */
import { Check, RotateCcw } from 'lucide-react';
import { useEffect, useId, useMemo, useRef, useState } from 'react';
import type { SavedRun } from '../../../session/contract/engineProtocol.ts';
import type { HomeworkRunInfo } from '../../../session/contract/runStory.ts';
import type { PageController } from '../../../session/contract/page.ts';
import {
  studentActionKinds,
  studentActionKindsOf,
  goalToCondition,
  type HomeworkAnswer,
  type HomeworkRun,
  MAX_STUDENT_NAME_LENGTH,
  type HomeworkTask,
  taskGoalStatus,
} from '../../../session/homework/task.ts';
import { gradeRunAnswer, type TaskVerdict, taskIdentityKey } from '../../../session/homework/gradeRunAnswer.ts';
import { readAnswerLink, readTaskLink, writeAnswerLink } from '../../../session/homework/taskLinks.ts';
import { isRewoundFrom } from '../../../session/homework/taskStart.ts';
import { findSavedAttempt, type SavedAttempt } from '../../../session/homework/savedAttempt.ts';
import { getAutosaver } from '../../../session/page/storage/autosave.ts';
import type { GoalStatus } from '../../../session/lessons/practice.ts';
import { buildLessonConditionContext } from '../../../session/lessons/conditions.ts';
import { LinkError } from '../../../session/links/linkContents.ts';
import { plainText } from '../../../i18n/text.ts';
import { Button } from '../../components/Button.tsx';
import { LiveAnnouncement } from '../../components/RichTextView.tsx';
import { GoalList } from '../../components/GoalList.tsx';
import { IconButton } from '../../components/Controls.tsx';
import { CopyableLinkField } from '../../components/CopyableLinkField.tsx';
import { RichTextView } from '../../components/RichTextView.tsx';
import {
  openHomeworkTask,
  openSavedAttempt,
  currentHomeworkRun,
  returnToAnswers,
  usePastedAnswers,
  pageUrlWithHash,
} from '../../state/homework/openHomework.ts';
import { useCopiedLinkState } from '../../state/homework/useCopiedLinkState.ts';
import { useHomeworkWords } from '../../state/language.tsx';
import { useUnmetGoalOverlays } from '../../state/lessons/lessonNavigation.ts';
import { useClusterState, usePage, usePageState } from '../../state/PageProvider.tsx';
import styles from './HomeworkTaskPanel.module.css';

/**
 * Shows the open homework task: its description, the progress towards its goals, and the button for handing it in. Renders
 * nothing if the run isn't homework.
 */
export function HomeworkTaskPanel() {
  const view = useTask();
  return view === null ? null : <OpenTask view={view} />;
}

function OpenTask({ view }: { view: TaskView }) {
  const page = usePage();
  const { task: words } = useHomeworkWords();
  const { task, answer, mark } = view;
  const heading = useRef<HTMLHeadingElement>(null);
  // Focus the heading when a task opens or starts, so that screen readers treat it as a new page.
  useEffect(() => heading.current?.focus({ preventScroll: true }), [mark]);
  return (
    <div className={styles.panel}>
      <header className={styles.head}>
        <p className={styles.kind}>
          {answer !== null ? words.answerOf(answer.name) : mark.name === null ? words.label : words.attemptOf(mark.name)}
        </p>
        {answer === null && mark.name !== null && (
          <>
            <Button look="quiet" onClick={() => void openHomeworkTask(page, mark.link, null)}>
              {words.otherName}
            </Button>
            <IconButton label={words.reset} onClick={() => void openHomeworkTask(page, mark.link, mark.name)}>
              <RotateCcw size={14} />
            </IconButton>
          </>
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
          <>
            <SavedAttemptOffer key={mark.link} view={view} />
            <StudentNameForm view={view} />
          </>
        ) : (
          <TaskInProgress key={mark.link + mark.name} view={view} name={mark.name} />
        )}
      </div>
    </div>
  );
}

/** Offers to continue the latest attempt at this task that is saved in this browser, if there is one. */
function SavedAttemptOffer({ view: { task, mark } }: { view: TaskView }) {
  const page = usePage();
  const { task: words } = useHomeworkWords();
  const [attempt, setAttempt] = useState<SavedAttempt | null>(null);
  useEffect(() => void findSavedAttempt(getAutosaver(page).runs, task.title, mark.link).then(setAttempt), [page, task.title, mark.link]);
  if (attempt === null) return null;
  return (
    <div className={styles.begin}>
      <p aria-hidden>{words.savedAttempt}</p>
      <LiveAnnouncement text={words.savedAttempt} minIntervalMs={0} />
      <Button onClick={() => void openSavedAttempt(page, attempt.run)}>
        <span className="clip">{words.continueAs(attempt.name)}</span>
      </Button>
    </div>
  );
}

/** Asks for the student's name, from which the run's seed is derived. A name with a saved attempt continues that attempt. */
function StudentNameForm({ view: { task, mark } }: { view: TaskView }) {
  const page = usePage();
  const { task: words } = useHomeworkWords();
  const [name, setName] = useState('');
  const id = useId();
  const isNamed = name.trim() !== '';
  // The work can't be carried over, because the name may select another seed.
  const hasActed = useClusterState(({ frame }) => frame.moment.commands > mark.begins.commands);
  const form = useRef<HTMLFormElement>(null);
  useEffect(() => {
    if (hasActed) form.current?.scrollIntoView({ block: 'nearest' });
  }, [hasActed]);
  const start = async (): Promise<void> => {
    const attempt = await findSavedAttempt(getAutosaver(page).runs, task.title, mark.link, name);
    await (attempt === null ? openHomeworkTask(page, mark.link, name.trim()) : openSavedAttempt(page, attempt.run));
  };
  return (
    <form
      ref={form}
      className={styles.begin}
      onSubmit={(event) => {
        event.preventDefault();
        if (isNamed) void start();
      }}
    >
      {hasActed && (
        <p className={styles.warning} role="alert">
          {words.notStarted}
        </p>
      )}
      <label htmlFor={id}>{words.yourName}</label>
      <input
        id={id}
        value={name}
        maxLength={MAX_STUDENT_NAME_LENGTH}
        autoComplete="name"
        aria-describedby={`${id}-why`}
        onChange={({ target }) => setName(target.value)}
      />
      <p id={`${id}-why`} className={styles.small}>
        {words.nameWhy}
      </p>
      <Button look="strong" type="submit" disabledReason={isNamed ? null : words.nameFirst}>
        {words.begin}
      </Button>
    </form>
  );
}

/** Grades an answer again locally, and shows the verdict and when each goal was last reached. A click seeks to that moment. */
function AnswerView({ answer }: { answer: HomeworkAnswer }) {
  const page = usePage();
  const { task: words, summary, goal } = useHomeworkWords();
  const { batch } = usePastedAnswers();
  const verdict = useMemo(() => gradeRunAnswer(answer), [answer]);
  return (
    <>
      <p
        className={styles.verdict}
        data-is={verdict.kind === 'passed' ? 'passed' : verdict.kind === 'notYet' ? 'notYet' : 'other'}
        role="status"
      >
        {summary(verdict)}
      </p>
      {'goals' in verdict && (
        <ul className={styles.goals} aria-label={words.goals}>
          {verdict.goals.map(({ goal: asked, holds, latest }, i) => (
            <li key={i}>
              <span className={styles.tick}>{holds && <Check size={14} aria-hidden />}</span>
              <span>
                <RichTextView noLinks text={goal(asked)} />
              </span>
              {latest !== null && (
                <button type="button" aria-label={words.goTo(plainText(goal(asked)))} onClick={() => page.first.seekEvent(latest.event)}>
                  {words.reachedAt(latest.ms)}
                </button>
              )}
            </li>
          ))}
        </ul>
      )}
      {batch !== null && <Button onClick={() => void returnToAnswers(page)}>{words.all}</Button>}
    </>
  );
}

interface GradedSubmission {
  readonly link: string;
  readonly verdict: TaskVerdict;
  /** A key made of the task, the student's name and their actions. Unlike the link, it doesn't change when only time passes. */
  readonly work: string;
  /** The run in the link, which ends at the playback position. */
  readonly run: HomeworkRun;
  /** The run that it was cut from. */
  readonly wholeRun: SavedRun;
}

/** Encodes the current run as an answer link, with the verdict that the teacher will get from it. Null if there is no run yet. */
function buildSubmission(page: PageController, task: HomeworkTask, name: string): GradedSubmission | null {
  const run = currentHomeworkRun(page);
  const wholeRun = page.toSavedRun();
  if (run === null || wholeRun === null) return null;
  const link = writeAnswerLink({ task, name, run });
  const work = JSON.stringify([taskIdentityKey(task), name, run.run.setup, run.run.branches[0]?.commands]);
  return { link, verdict: gradeRunAnswer(readAnswerLink(link)), work, run, wholeRun };
}

/**
 * Returns the submission that handing in now would produce.
 *
 * Grading replays the run, so it isn't done on every frame. It is repeated when something changes that can affect the verdict:
 * which goals hold (`ticks`), the commands, the branch, the cluster's settings, whether the time limit has passed and, while
 * paused, the current event. It is also repeated at each hand-in, which is compared with the result.
 */
function useCurrentSubmission(task: HomeworkTask, name: string, ticks: string, submitted: unknown): GradedSubmission | null {
  const page = usePage();
  const { start, most } = task;
  const isPlaying = usePageState(({ playing }) => playing);
  const deciding = useClusterState(
    ({ frame, setup }) => [
      setup,
      frame.branch,
      frame.moment.commands,
      frame.time - start.run.time > (most.ms ?? Infinity),
      isPlaying || frame.eventCount,
    ],
    'shallow',
  );
  return useMemo(() => {
    try {
      return buildSubmission(page, task, name);
    } catch (error) {
      // A run that is too large for a link has no verdict.
      if (error instanceof LinkError) return null;
      throw error;
    }
    // `deciding`, `ticks` and `submitted` signal changes to the run, which is read from the page.
    // oxlint-disable-next-line react/exhaustive-deps
  }, [page, task, name, deciding, ticks, submitted]);
}

/** Returns whether a link that was handed in still has the run's actions and verdict. Looking back at the run changes neither. */
function stillDescribes(handedIn: GradedSubmission, now: GradedSubmission | null, summary: (verdict: TaskVerdict) => string): boolean {
  if (now === null) return false;
  return (now.work === handedIn.work && summary(now.verdict) === summary(handedIn.verdict)) || isRewoundFrom(now.wholeRun, handedIn.run);
}

/** Shows a task in progress: its goals, the actions and time used and, after handing in, the answer link with its verdict. */
function TaskInProgress({ view, name }: { view: TaskView; name: string }) {
  const { task } = view;
  const page = usePage();
  const { task: words, goal, summary } = useHomeworkWords();
  const [last, setLast, isNew] = useCopiedLinkState<GradedSubmission>(JSON.stringify([view.mark.link, name]));
  // Select as JSON, so that frames with unchanged goals cause no re-render.
  const goals = JSON.parse(
    useClusterState((state) =>
      JSON.stringify(task.goals.map((each) => taskGoalStatus(each, plainText(goal(each)), buildLessonConditionContext(state)))),
    ),
  ) as GoalStatus[];
  const isDone = goals.every(({ reached }) => reached);
  useUnmetGoalOverlays(
    useMemo(() => task.goals.map(goalToCondition), [task]),
    isDone,
  );
  const now = useCurrentSubmission(task, name, goals.map(({ reached }) => reached).join(), last);
  const verdict = now?.verdict ?? null;
  const isOutdated = last !== null && !stillDescribes(last, now, summary);
  const submitted = isOutdated ? null : last;
  // A link that returns, as after Undo, must not overwrite the clipboard again.
  const [withdrawn, setWithdrawn] = useState<GradedSubmission | null>(null);
  if (isOutdated && withdrawn !== last) setWithdrawn(last);
  const result = useRef<HTMLDivElement>(null);
  // Newer browsers return a promise here, which React would call as the effect's cleanup.
  useEffect(() => {
    result.current?.scrollIntoView({ block: 'start' });
  }, [submitted]);
  const rejection = verdict === null || verdict.kind === 'passed' || verdict.kind === 'notYet' ? null : summary(verdict);
  const forbidden = studentActionKinds.filter((kind) => !task.allowed.includes(kind));
  const isPassed = verdict?.kind === 'passed';
  const isBefore = useClusterState(({ frame }) => frame.eventCount < view.mark.begins.event);
  // An answer ends at the playback position, because that is how Undo takes an action back.
  const isRewound = useClusterState(({ frame }) => frame.eventCount < frame.endEvents);
  const passedText = isPassed && submitted === null && (isDone ? words.done : words.doneEarlier);
  const announcements = [
    passedText,
    isOutdated && words.outdated,
    submitted !== null && `${summary(submitted.verdict)} ${words.handed(name)}`,
    rejection !== null && !isBefore ? rejection : isRewound && words.rewound,
  ];
  return (
    <>
      <LiveAnnouncement text={announcements.filter(Boolean).join(' ')} minIntervalMs={0} onlyNewSentences />
      <GoalList label={words.goals} of={words.of} was={words.was} goals={goals} />
      <p className={styles.small}>{words.allowed(task.allowed, forbidden)}</p>
      {isOutdated && <p className={styles.small}>{words.outdated}</p>}
      {submitted !== null && (
        <div ref={result} className={styles.handed}>
          <p>
            <strong>{summary(submitted.verdict)}</strong>
          </p>
          <p className={styles.small}>{words.handed(name)}</p>
          <CopyableLinkField link={pageUrlWithHash(submitted.link)} copiesAtOnce={isNew && withdrawn !== submitted} />
        </div>
      )}
      {/* The footer stays in view, so it has the limits, and says whether the answer is ready to be handed in. */}
      <div className={styles.foot}>
        {passedText !== false && <p className={styles.footNotice}>{passedText}</p>}
        {isBefore && <p className={`${styles.small} ${styles.warning}`}>{words.before}</p>}
        {rejection !== null && !isBefore && (
          <div className={styles.footNotice} data-testid="rejection">
            <p className={`${styles.small} ${styles.warning}`}>{rejection}</p>
            {verdict?.kind === 'notAllowed' || (verdict?.kind === 'overLimit' && verdict.of === 'actions') ? (
              <Button onClick={() => page.undo()}>{words.undo}</Button>
            ) : (
              <Button onClick={() => void openHomeworkTask(page, view.mark.link, name)}>{words.reset}</Button>
            )}
          </div>
        )}
        {isRewound && (rejection === null || isBefore) && (
          <div className={styles.footNotice}>
            <p className={styles.small}>{words.rewound}</p>
            <Button onClick={() => page.seekEnd()}>{words.toEnd}</Button>
          </div>
        )}
        <BudgetUsage view={view} passedAfterMs={isPassed ? verdict.ms : null} />
        <div className={styles.handIn}>
          {/* On a small screen, some goals are scrolled out of view. */}
          <p>{words.goalCount(goals.filter(({ reached }) => reached).length, goals.length)}</p>
          <Button
            look={isPassed ? 'strong' : 'plain'}
            disabledReason={isBefore ? words.before : rejection}
            onClick={() => setLast(buildSubmission(page, task, name))}
          >
            {last === null ? words.handIn : words.handInAgain}
          </Button>
        </div>
      </div>
    </>
  );
}

/** Shows the actions and time used so far, and their limits. The time stops when the task is passed. */
function BudgetUsage({ view: { task, mark }, passedAfterMs }: { view: TaskView; passedAfterMs: number | null }) {
  const page = usePage();
  const { task: words } = useHomeworkWords();
  const { most, start } = task;
  const { commands } = mark.begins;
  const given = useClusterState(({ frame }) => frame.moment.commands);
  const ms = useClusterState(({ frame }) => (most.ms === null ? null : Math.max(0, Math.floor(frame.time - start.run.time))));
  const run = page.toSavedRun();
  const actions = studentActionKindsOf(run?.branches.find(({ id }) => id === run.branch)?.commands.slice(commands, given) ?? []);
  return (
    <p className={`${styles.small} ${styles.counts}`}>
      <span>{words.actions(actions.length, most.actions)}</span>
      {ms !== null && <span>{words.time(passedAfterMs ?? ms, most.ms)}</span>}
    </p>
  );
}

interface TaskView {
  readonly mark: HomeworkRunInfo;
  readonly task: HomeworkTask;
  /** The submitted answer being reviewed, or null while a student is working on the task. */
  readonly answer: HomeworkAnswer | null;
}

/** Returns the homework task that the current run belongs to, or null if there is none. */
function useTask(): TaskView | null {
  const mark = useClusterState(({ story }) => story?.task ?? null);
  return useMemo(() => {
    if (mark === null) return null;
    try {
      return { mark, task: readTaskLink(mark.link), answer: mark.answer === null ? null : readAnswerLink(mark.answer) };
    } catch (error) {
      // The run was saved by another version of the page, and its link can't be read.
      if (error instanceof LinkError) return null;
      throw error;
    }
  }, [mark]);
}
