import { RotateCcw } from 'lucide-react';
import { useMemo } from 'react';
import { rightOf } from '../../../session/lessons/lessonAnswers.ts';
import { lessonSegment } from '../../../session/lessons/lessonRun.ts';
import { isDone } from '../../../session/lessons/practice.ts';
import { seenOn } from '../../../session/lessons/seenMoment.ts';
import { Button } from '../../components/Button.tsx';
import { OnButton } from '../../components/Reading.tsx';
import { useCalm } from '../../state/calmPage.ts';
import { useLessonWords } from '../../state/language.ts';
import { useProgress } from '../../state/lessons/courseProgress.ts';
import { changeAttempt, useAttempt } from '../../state/lessons/lessonAttempts.ts';
import { usePhase } from '../../state/lessons/usePhase.ts';
import { findOut, goToStep, nextStep, playAgain } from '../../state/lessons/walk.ts';
import { usePage } from '../../state/PageProvider.tsx';
import { useClusterState } from '../../state/useClusterState.ts';
import type { LessonView } from './useLesson.ts';

/** Back, what else there is, and the button that goes on. They stay where they are. */
export function LessonFoot({ view }: { view: LessonView }) {
  const page = usePage();
  const words = useLessonWords();
  const { lesson, at, step } = view;
  const { answer, looks } = useAttempt(lesson.id, at);
  const done = useDone(view);
  const phase = usePhase(lesson.id, at);
  const asks = step.kind === 'predict' && phase === 'asks';
  const plays = phase === 'plays';
  const sawAhead = step.kind === 'reveal' && step.saw.length > 0 && !looks;
  // The calm page has it beside the strip.
  const again = !useCalm() && 'until' in step && !asks && !plays;
  const open = asks ? answer === null : !plays && !sawAhead && !done;
  const last = at + 1 === lesson.steps.length && !sawAhead;
  const goOn = (): void => {
    if (asks) void findOut(page, lesson, at);
    else if (sawAhead) changeAttempt(lesson.id, at, { looks: true });
    else void nextStep(page, lesson, at, true);
  };
  return (
    <>
      {at > 0 && (
        <Button onClick={() => (looks ? changeAttempt(lesson.id, at, { looks: false }) : void goToStep(page, lesson, at - 1))}>
          {words.back}
        </Button>
      )}
      {again && (
        <Button look="quiet" icon={<RotateCcw size={13} />} onClick={() => playAgain(page)}>
          {words.again}
        </Button>
      )}
      {(asks || open) && (
        <Button look="quiet" onClick={() => void nextStep(page, lesson, at, false)}>
          {words.skip}
        </Button>
      )}
      <OnButton
        ready={plays || (asks && !open)}
        disabledReason={open ? words.whyNotYet[asks ? 'answer' : looks ? 'saw' : 'goal'] : null}
        onClick={({ detail }) => {
          if (!plays) goOn();
          // The second half of a double click isn't meant for what has just begun.
          else if (detail < 2) page.seekEnd();
        }}
      >
        {plays ? words.toTheEnd : asks ? words.findOut : last ? words.finish : words.next}
      </OnButton>
    </>
  );
}

/** Whether what the step asks for is done, now or earlier: said rightly what was seen, or reached the goal. */
function useDone({ lesson, at, step }: LessonView): boolean {
  const { saw } = useAttempt(lesson.id, at);
  const before = useProgress()[lesson.id]?.done.includes(at) === true;
  const reached = useClusterState((state) => step.kind === 'do' && isDone(step, seenOn(state)));
  const seen = useMemo(
    () => (step.kind === 'reveal' ? rightOf(step.saw, lessonSegment(step.run, step.at, step.until))[0] : undefined),
    [step],
  );
  if (before || reached) return true;
  if (step.kind === 'reveal') return step.saw.length === 0 || (seen !== undefined && saw.includes(seen));
  return step.kind !== 'do';
}
