// Decides what a lesson, a story or a homework task puts into `GuidedFrame`.

import type { LessonStepUiNeeds } from '../../../session/lessons/stepUiNeeds.ts';
import { isLessonRun, isHomeworkRun } from '../../../session/facts/story/storyMoments.ts';
import { LazyBoundary, lazyComponent } from '../../components/lazyComponent.tsx';
import { StoryPage } from '../../features/story/StoryPage.tsx';
import { useStory } from '../../features/story/StoryParts.tsx';
import { useClusterState, usePage } from '../../state/PageProvider.tsx';
import { triedTaskLink } from '../../state/homework/draftStore.ts';
import { useAllWords } from '../../state/language.tsx';
import { useLayoutState } from '../../state/layoutStore.ts';
import { offStageSubject } from '../storySubject.ts';
import { GuidedFrame } from './GuidedFrame.tsx';
import { sidePanelFor, storyProgress } from './storyFrame.ts';

/** Loaded lazily, because it imports the whole course. */
const GuidedLesson = lazyComponent(async () => (await import('./GuidedLesson.tsx')).GuidedLesson);

const TaskText = lazyComponent(async () => (await import('../../features/homework/HomeworkTaskPanel.tsx')).HomeworkTaskPanel);

export function GuidedMode() {
  const lesson = useClusterState(isLessonRun);
  const task = useClusterState(isHomeworkRun);
  return lesson ? <GuidedLesson /> : task ? <GuidedTask /> : <GuidedStory />;
}

function GuidedStory() {
  const page = usePage();
  const view = useStory();
  const isSideFirst = useClusterState(offStageSubject) !== null;
  const all = useAllWords();
  const phone = useLayoutState((state) => state.phone);
  const { story: words, app } = all;
  if (view === null) return null;
  const { story, isUnscripted } = view;
  const name = story.name ?? words.untitled;
  return (
    <GuidedFrame
      label={app.panels.story.label}
      scene={name}
      title={{
        kind: words.origin,
        name,
        progress: storyProgress(page, view, all),
      }}
      needs={{
        side: sidePanelFor(story),
        isSideFirst,
        data: true,
        acts: false,
        client: isUnscripted,
        tools: isUnscripted && !phone,
      }}
      knows={story.chapters.some(({ text }) => /nextIndex|matchIndex/.test(text.join()))}
    >
      <StoryPage view={view} />
    </GuidedFrame>
  );
}

/** A homework task has all tools, because a teacher may ask for anything. */
const taskNeeds: LessonStepUiNeeds = { side: null, data: true, acts: true, client: true, tools: true };

function GuidedTask() {
  const { label } = useAllWords().app.panels.task;
  const name = useClusterState((state) => state.title) ?? '';
  const isTried = useClusterState(({ story }) => story?.task?.link) === triedTaskLink.read();
  return (
    <GuidedFrame label={label} scene={name} title={{ kind: label, name }} needs={taskNeeds} {...(isTried && { leavesTo: 'homework' })}>
      <LazyBoundary>
        <TaskText />
      </LazyBoundary>
    </GuidedFrame>
  );
}
