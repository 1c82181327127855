// Offers to continue the lesson, the exercise and the story that the user has left.

import { Code, FolderOpen, GraduationCap } from 'lucide-react';
import { stepsOfCoursePart } from '../../../grader/course/courseSteps.ts';
import { comparisonPresets } from '../../../scenarios/comparisons.ts';
import { libraryScenarios } from '../../../scenarios/library.ts';
import { knownBugScenarios } from '../../../scenarios/scenarioZoo.ts';
import type { ScenarioDocument } from '../../../trace/scenario.ts';
import { builtInRunKey, navigateToBuiltInRun } from '../../state/builtInRuns.ts';
import {
  type CourseExercise,
  exerciseIds,
  findCourseExercise,
  ruleExerciseIds,
  useExerciseProgress,
} from '../../state/editor/exercises.ts';
import { translateToPageLanguage, useLazyDialogWords, useLessonWords, useLibraryWords, useWriteRaftWords } from '../../state/language.tsx';
import { findLesson, lessonKindOf, lessonsByKind, navigateToLesson, useCourseProgress } from '../../state/lessons/lessonNavigation.ts';
import { usePage } from '../../state/PageProvider.tsx';
import { type StoryBookmark, useBookmarks } from '../../state/storyNavigation.ts';
import { whereToContinue } from '../../state/whereToContinue.ts';
import type { CourseLesson } from '../../../scenarios/course.ts';
import { Card, CardGroup } from './Cards.tsx';
import { navigateToExercise } from '../../state/lazyModes.ts';

const lessonIds = Object.values(lessonsByKind).flatMap((lessons) => lessons.map(({ id }) => id));

const stories = [
  ...libraryScenarios.map(({ id, text }) => ({ runId: { scenario: id }, text })),
  ...knownBugScenarios.map(({ id, text }) => ({ runId: { bug: id }, text })),
  ...comparisonPresets.map(({ id, text }) => ({ runId: { comparison: id }, text })),
];

/** Renders nothing for a user without progress. */
export function ContinueCards() {
  const words = useLazyDialogWords().explore.resume;
  const lesson = findLesson(whereToContinue(lessonIds, useCourseProgress(), ({ finished }) => finished) ?? '');
  const exercise = findCourseExercise(whereToContinue(exerciseIds, useExerciseProgress(), ({ done }) => done) ?? undefined);
  const marks = useBookmarks();
  const [story] = stories
    .flatMap((each) => {
      const mark = marks[builtInRunKey(each.runId)];
      return mark === undefined || mark.seen ? [] : [{ ...each, mark }];
    })
    .sort((a, b) => b.mark.at - a.mark.at);
  if (lesson === null && exercise === null && story === undefined) return null;
  return (
    <CardGroup title={words.title}>
      {lesson !== null && <LessonCard lesson={lesson} />}
      {exercise !== null && <ExerciseCard exercise={exercise} />}
      {story !== undefined && <StoryCard {...story} />}
    </CardGroup>
  );
}

function LessonCard({ lesson: { id, number, name, steps } }: { lesson: CourseLesson }) {
  const page = usePage();
  const words = useLazyDialogWords().explore.resume;
  const kind = useLessonWords().number[lessonKindOf(id)](number);
  const left = useCourseProgress()[id];
  return (
    <Card
      Icon={GraduationCap}
      label={words.named(kind, name)}
      detail={left === undefined ? words.notStarted : words.step(Math.min(left.step + 1, steps.length), steps.length)}
      onClick={() => void navigateToLesson(page, id)}
    />
  );
}

function ExerciseCard({ exercise }: { exercise: CourseExercise }) {
  const page = usePage();
  const words = useLazyDialogWords().explore.resume;
  const { title, tests, rules } = useWriteRaftWords();
  const isRule = exercise.is === 'rule';
  const ids = isRule ? ruleExerciseIds : stepsOfCoursePart(exercise.step.part).map(({ id }): string => id);
  return (
    <Card
      Icon={Code}
      label={words.named(title, isRule ? rules[exercise.exercise.rule].name : tests.stages[exercise.step.part])}
      detail={(isRule ? words.exercise : words.step)(ids.indexOf(exercise.id) + 1, ids.length)}
      onClick={() => void navigateToExercise(page, exercise.id)}
    />
  );
}

function StoryCard({ runId, text, mark }: (typeof stories)[number] & { mark: StoryBookmark }) {
  const page = usePage();
  const words = useLibraryWords();
  const { name = '' } = JSON.parse(text) as ScenarioDocument;
  return (
    <Card
      Icon={FolderOpen}
      label={translateToPageLanguage(name)}
      detail={words.library.chapter(mark.chapter, mark.of)}
      onClick={() => void navigateToBuiltInRun(page, words, runId, true)}
    />
  );
}
