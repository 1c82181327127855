// Decides what the presenter shows of the open lesson, story or free run.

import { useMemo } from 'react';
import type { LessonSidePanel } from '../../../scenarios/lesson/lessonDocument.ts';
import { hasStoryToShow, isLessonRun } from '../../../session/facts/story/storyMoments.ts';
import { lessonStepUiNeeds } from '../../../session/lessons/stepUiNeeds.ts';
import { useHasStepPlayed, useLesson, useTaskSolution } from '../../features/lesson/useLesson.ts';
import { useStory } from '../../features/story/StoryParts.tsx';
import { useAllWords, useLessonWords, usePresenterWords } from '../../state/language.tsx';
import { lessonKindOf, useLessonQuestionPhase, useLessonSummaryShown } from '../../state/lessons/lessonNavigation.ts';
import { useClusterState } from '../../state/PageProvider.tsx';
import { pollKeyOf, usePolls } from '../../state/presenting/classPolls.ts';
import { nextLessonInLecture, usePresentationState } from '../../state/presenting/presentation.ts';
import type { StepProgress } from '../frame/OpenRunTitle.tsx';
import { sidePanelFor } from '../guided/storyFrame.ts';
import { useStandaloneNarration } from '../StandaloneHeadline.tsx';
import {
  buildFreeRunSlide,
  buildLessonSlide,
  buildLessonSpeakerNotes,
  buildStorySlide,
  buildStorySpeakerNotes,
  type Slide,
  type StepSpeakerNotes,
} from './slide.ts';

export interface PresentedContent {
  readonly source: 'lesson' | 'story' | 'freeRun';
  /** The left side of the top bar. */
  readonly title: { readonly kind?: string; readonly name: string; readonly progress?: StepProgress };
  readonly slide: Slide;
  readonly notes: StepSpeakerNotes;
  /** The panel that is needed beside the stage, if any. */
  readonly panel: LessonSidePanel | null;
}

export function usePresentedContent(): PresentedContent {
  const words = useAllWords();
  const lesson = useLessonContent();
  const story = useStory();
  const isGuided = useClusterState((state) => hasStoryToShow(state) || isLessonRun(state));
  const name = useClusterState((state) => state.title) ?? words.app.name;
  const hasWrites = useClusterState(({ frame }) => frame.requests.length + frame.clients.length > 0);
  const narration = useStandaloneNarration();
  if (lesson !== null) return lesson;
  if (story !== null && isGuided) {
    const notes = buildStorySpeakerNotes(story, words);
    const of = notes.moments.length;
    return {
      source: 'story',
      title: { name: notes.name, progress: { at: story.ended ? of : Math.max(0, notes.at), of } },
      slide: buildStorySlide(story, words),
      notes,
      panel: sidePanelFor(story.story),
    };
  }
  return {
    source: 'freeRun',
    title: { name },
    slide: buildFreeRunSlide(narration),
    notes: { name, say: [], answers: [], advice: null, votes: [], moments: [], at: -1, next: null, isLast: false, plan: null },
    panel: hasWrites ? 'logs' : null,
  };
}

/**
 * Returns the slide and notes of the current lesson step, or null outside a lesson. The result is memoised, because finding the
 * answers means simulating ahead.
 */
function useLessonContent(): PresentedContent | null {
  const words = useLessonWords();
  const around = usePresenterWords();
  const view = useLesson();
  const [lesson, at, step] = [view?.lesson ?? null, view?.at ?? 0, view?.step ?? null];
  const id = lesson?.id ?? '';
  const phase = useLessonQuestionPhase(id, at);
  const card = useLessonSummaryShown(id);
  const hasPlayed = useHasStepPlayed(step);
  const isSolved = useTaskSolution(step) !== null;
  const asked = usePresentationState((state) => state.asked);
  const began = usePresentationState((state) => state.began);
  const plan = usePresentationState((state) => state.plan);
  const votes = usePolls(pollKeyOf(id, at));
  return useMemo(() => {
    if (lesson === null || step === null) return null;
    const room = { phase, card, hasPlayed, isSolved, asked, votes, began, plan, ahead: nextLessonInLecture(lesson.id, plan)?.name ?? null };
    const both = { lesson: words, presenter: around };
    const kind = lessonKindOf(lesson.id);
    return {
      source: 'lesson',
      title: {
        kind: words.number[kind](lesson.number),
        name: lesson.name,
        progress: { at: card ? lesson.steps.length : at, of: lesson.steps.length },
      },
      slide: buildLessonSlide({ lesson, at, step }, room, both),
      notes: buildLessonSpeakerNotes({ lesson, at, step }, room, both),
      panel: kind === 'bug' ? 'logs' : lessonStepUiNeeds(lesson, at).side,
    };
  }, [lesson, at, step, phase, card, hasPlayed, isSolved, asked, votes, began, plan, words, around]);
}
