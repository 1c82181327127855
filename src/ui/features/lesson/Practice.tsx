import { useEffect, useMemo } from 'react';
import type { DoStep } from '../../../scenarios/lesson/lesson.ts';
import { fewestActions, type GoalNow, goalNow, isDone } from '../../../session/lessons/practice.ts';
import { seenOn } from '../../../session/lessons/seenMoment.ts';
import { selectionOf } from '../../../session/facts/story/look.ts';
import { Button } from '../../components/Button.tsx';
import { GoalList } from '../../components/GoalList.tsx';
import { Glossed } from '../../components/Glossed.tsx';
import { Reply } from '../../components/Reading.tsx';
import { usePage } from '../../state/PageProvider.tsx';
import { keepProgress } from '../../state/lessons/courseProgress.ts';
import { changeAttempt, type Help, useAttempt } from '../../state/lessons/lessonAttempts.ts';
import { useGhosts } from '../../state/lessons/useMarks.ts';
import { solve } from '../../state/lessons/walk.ts';
import { useLessonWords } from '../../state/language.ts';
import { useClusterState } from '../../state/useClusterState.ts';
import styles from './Practice.module.css';
import body from './StepBody.module.css';
import type { LessonView } from './useLesson.ts';

/** Something to reach by hand: goals that tick themselves, how many actions it took, and help from the start. */
export function Practice({ view: { lesson, at }, step }: { view: LessonView; step: DoStep }) {
  const page = usePage();
  const words = useLessonWords();
  const { help } = useAttempt(lesson.id, at);
  const fewest = useMemo(() => fewestActions(step), [step]);
  const wanted = useMemo(() => step.goals.map(({ when }) => when), [step]);
  // Compared as text: most frames say the same.
  const goals = JSON.parse(useClusterState((state) => JSON.stringify(step.goals.map((goal) => goalNow(goal, seenOn(state)))))) as GoalNow[];
  const done = useClusterState((state) => isDone(step, seenOn(state)));
  const actions = useClusterState(({ frame, story }) => frame.moment.commands - (story?.lesson?.begins.commands ?? 0));
  useGhosts(wanted, done);
  const byHand = done && !help.includes('solve');
  useEffect(() => {
    if (byHand) keepProgress(lesson.id, { done: at, actions });
    // What is done on after it counts for nothing.
    // oxlint-disable-next-line react/exhaustive-deps
  }, [byHand, lesson, at]);
  const ask = (kind: Help): void => {
    if (kind === 'solve') void solve(page, lesson, at);
    else changeAttempt(lesson.id, at, { help: [...help.filter((each) => each !== kind), kind] });
    if (kind === 'show' && step.show.look !== null) page.first.select(selectionOf(step.show.look));
  };
  return (
    <>
      <div>
        <h2 className={body.question} data-heading tabIndex={-1}>
          {step.title}
        </h2>
        {step.words !== '' && (
          <p className={body.words}>
            <Glossed text={step.words} />
          </p>
        )}
      </div>
      <GoalList label={words.goals} of={words.of} was={words.was} goals={goals} />
      <p className={styles.counts} role="status">
        {done ? (
          <strong>{help.includes('solve') ? words.solved : words.done(actions, fewest)}</strong>
        ) : (
          <>
            <span>{words.actions(actions)}</span> <span>{words.fewest(fewest)}</span>
          </>
        )}
      </p>
      {!done && (
        <div className={styles.help}>
          {(['hint', 'show', 'solve'] as const).map((kind) => (
            <Button key={kind} onClick={() => ask(kind)}>
              {words.help[kind]}
            </Button>
          ))}
        </div>
      )}
      {!done && help.includes('hint') && <Reply className={body.words}>{step.hint}</Reply>}
      {!done && help.includes('show') && <Reply className={body.words}>{step.show.text}</Reply>}
      {done && step.after !== null && <Reply className={body.after}>{step.after}</Reply>}
    </>
  );
}
