/**
 * The guided layout: the variant of the default, simplified layout for lessons, narrated runs and homework tasks. It decides what
 * each of them puts into `GuidedLayoutGrid`.
 */
import type { LessonSidePanel } from '../../../scenarios/lesson/lessonDocument.ts';
import type { RunStory } from '../../../session/contract/runStory.ts';
import { isLessonRun, isHomeworkRun } from '../../../session/facts/story/storyMoments.ts';
import { lazyComponent } from '../../components/lazyComponent.tsx';
import { StoryPage } from '../../features/story/StoryPage.tsx';
import { useStory } from '../../features/story/StoryChapterList.tsx';
import { CalmPageContext } from '../../state/calmParts.ts';
import { useClusterState, usePage } from '../../state/PageProvider.tsx';
import { goToStoryMoment } from '../../state/storyNavigation.ts';
import { useAllWords } from '../../state/language.tsx';
import { panelsInDock } from '../panel.ts';
import { PanelView } from '../PanelView.tsx';
import { GuidedLayoutGrid, type GuidedLayoutProps } from './GuidedLayoutGrid.tsx';
import { RunPlaybackBar } from './GuidedStage.tsx';

/** Loaded lazily, because it imports the whole course. */
const GuidedLesson = lazyComponent(async () => (await import('./GuidedLesson.tsx')).GuidedLesson);

/** Renders the open lesson, homework task or narrated run, at any screen width. */
export function GuidedLayout(place: GuidedLayoutProps) {
  const lesson = useClusterState(isLessonRun);
  const task = useClusterState(isHomeworkRun);
  return (
    <CalmPageContext value>
      {lesson ? <GuidedLesson {...place} /> : task ? <GuidedTask {...place} /> : <GuidedStory {...place} />}
    </CalmPageContext>
  );
}

function GuidedStory(place: GuidedLayoutProps) {
  const page = usePage();
  const view = useStory();
  const { story: words, app } = useAllWords();
  if (view === null) return null;
  const { story, rows, open, ended } = view;
  const chapters = rows.filter((row) => row.kind === 'chapter');
  const name = story.name ?? words.untitled;
  return (
    <GuidedLayoutGrid
      {...place}
      label={app.panels.story.label}
      scene={name}
      head={{
        kind: words.origin,
        name,
        at: ended ? chapters.length : chapters.findIndex((row) => row === open),
        of: chapters.length,
        chapters: chapters.map((row) => ({
          label: words.chapter(row.letter, row.chapter.name),
          checked: row === open,
          run: () => goToStoryMoment(page, row.at),
        })),
      }}
      needs={{ side: sidePanelFor(story), data: true, acts: false, client: false, tools: false }}
      knows={story.chapters.some(({ text }) => /nextIndex|matchIndex/.test(text.join()))}
      time={<RunPlaybackBar />}
    >
      <StoryPage view={view} />
    </GuidedLayoutGrid>
  );
}

/** Returns the side panel that a story's text refers to, judging by keywords. Null if the stage is enough. */
function sidePanelFor({ name, description, chapters }: RunStory): LessonSidePanel | null {
  const text = [description, ...chapters.flatMap((chapter) => chapter.text)].join(' ');
  if (/\braftos lab\b/i.test(name ?? '')) return 'console';
  return chapters.length === 0 || /\b(logs?|entry|entries|snapshots?|dictionar\w+)\b/i.test(text) ? 'logs' : null;
}

/** Renders a homework task. All tools are available, because a teacher may ask for anything. */
function GuidedTask(place: GuidedLayoutProps) {
  const { label } = useAllWords().app.panels.task;
  const name = useClusterState((state) => state.title) ?? '';
  const panel = panelsInDock(place.panels, 'left').find(({ id }) => id === 'task');
  return (
    <GuidedLayoutGrid {...place} label={label} scene={name} head={{ kind: label, name, at: 0, of: 0 }} time={<RunPlaybackBar />}>
      {panel !== undefined && <PanelView panel={panel} />}
    </GuidedLayoutGrid>
  );
}
