/** Fills the frame for a lesson, a challenge or a find-the-bug exercise. */
import { Play, RotateCcw } from 'lucide-react';
import { useMemo } from 'react';
import { findNextStoryPause } from '../../../session/facts/story/storyMoments.ts';
import { keepMatchingLessonEvents } from '../../../session/lessons/lessonAnswers.ts';
import { lessonStepUiNeeds } from '../../../session/lessons/stepUiNeeds.ts';
import { LessonContent } from '../../features/lesson/LessonPanel.tsx';
import { type OpenLessonState, useHasChangedRun, useLesson } from '../../features/lesson/useLesson.ts';
import { useLessonWords, useWords } from '../../state/language.tsx';
import { useLessonAnnotations } from '../../state/highlights.ts';
import {
  revealPredictionOutcome,
  lessonKindOf,
  replayLessonStep,
  resetLessonStep,
  useLessonSummaryShown,
  useLessonQuestionPhase,
} from '../../state/lessons/lessonNavigation.ts';
import { useClusterState, usePage, usePageState } from '../../state/PageProvider.tsx';
import { TimeBar } from '../frame/TimeBar.tsx';
import { ExcerptStrip } from './ExcerptStrip.tsx';
import { GuidedFrame } from './GuidedFrame.tsx';

/** Renders the current step of a lesson, challenge or find-the-bug exercise, with only the panels and tools that it needs. */
export function GuidedLesson() {
  const view = useLesson();
  return view === null ? null : <Step view={view} />;
}

function Step({ view }: { view: OpenLessonState }) {
  const page = usePage();
  const words = useLessonWords();
  const { app } = useWords();
  const { lesson, at, step } = view;
  const card = useLessonSummaryShown(lesson.id);
  const hasChangedRun = useHasChangedRun(step);
  const kind = lessonKindOf(lesson.id);
  const needs = useMemo(() => lessonStepUiNeeds(lesson, at), [lesson, at]);
  // In a challenge or a find-the-bug exercise, showing only some panels would hint at where to look.
  const free = kind === 'challenge' && needs.acts;
  const hasActed = useClusterState(({ frame, story }) => frame.moment.commands > (story?.lesson?.begins.commands ?? 0));
  const undo = needs.acts && hasActed ? [{ label: app.menu.undo, run: () => page.undo() }] : [];
  return (
    <GuidedFrame
      label={app.panels.lesson.label}
      scene={`${lesson.id} ${step.kind === 'reveal' ? at - 1 : at}`}
      title={{
        kind: words.number[kind](lesson.number),
        name: lesson.name,
        progress: { at: card ? lesson.steps.length : at, of: lesson.steps.length },
      }}
      more={card ? [] : [...undo, { label: words.reset, run: () => void resetLessonStep(page, lesson, at) }]}
      leavesTo="course"
      needs={free ? { ...needs, data: true, client: true, tools: true } : kind === 'bug' ? { ...needs, side: 'logs', data: true } : needs}
      knows={kind === 'bug'}
      excerpt={needs.acts || hasChangedRun || kind === 'bug' ? undefined : (isWhole) => <StepPlaybackBar view={view} isWhole={isWhole} />}
    >
      <LessonContent view={view} />
    </GuidedFrame>
  );
}

/** Renders the playback bar for the step's segment of the run, with markers for the moments that its text mentions. */
function StepPlaybackBar({ view: { lesson, at, step }, isWhole }: { view: OpenLessonState; isWhole: boolean }) {
  const page = usePage();
  const words = useLessonWords();
  const asks = useLessonQuestionPhase(lesson.id, at) === 'asks' && step.kind === 'predict';
  const playing = usePageState((state) => state.playing);
  const over = useClusterState((state) => findNextStoryPause(state) === null);
  const rules = useLessonAnnotations()?.rules ?? [];
  const moments = useClusterState(({ events }) => keepMatchingLessonEvents(rules, events), 'shallow');
  const action = asks
    ? {
        children: words.justWatch,
        icon: <Play size={13} fill="currentColor" />,
        onClick: () => void revealPredictionOutcome(page, lesson, at),
      }
    : { children: words.again, icon: <RotateCcw size={14} />, onClick: () => replayLessonStep(page) };
  const instead = !playing && (asks || over) ? action : null;
  if (isWhole) return <TimeBar instead={instead} />;
  return <ExcerptStrip instead={instead} moments={moments.map((moment) => ({ ...moment, label: words.moment(moment.number) }))} />;
}
