// Renders a story (a narrated run) in the text column, one chapter per page.

import { type PointerEvent, type ReactNode, useRef } from 'react';
import { chapterProgress } from '../../../session/facts/story/storyFacts.ts';
import { Button } from '../../components/Button.tsx';
import { ContinueButton, ScrollableTextPane } from '../../components/ScrollableTextPane.tsx';
import { RichTextView } from '../../components/RichTextView.tsx';
import { useAllWords } from '../../state/language.tsx';
import { useClusterState, usePage, usePageState } from '../../state/PageProvider.tsx';
import { useIsTimed } from '../../state/useIsTimed.ts';
import { goToNextChapter, goToPreviousChapter, restartStory } from '../../state/storyNavigation.ts';
import { ChapterText, StoryEnding, StoryHeader, type OpenStoryState } from './StoryParts.tsx';
import styles from './StoryPage.module.css';

/** The distance that a finger must travel to count as a swipe, in px. */
const MIN_SWIPE_PX = 48;

interface StoryPageProps {
  readonly view: OpenStoryState;
  /** In a comparison, the name of the cluster whose violations the story lists. */
  readonly clusterName?: string | undefined;
  /** For a layout without a time bar. Shown until a chapter has played to its end, and once the run is unscripted. */
  readonly playButton?: ReactNode;
  /** Rendered below the text. */
  readonly children?: ReactNode;
}

/** Shows a story (a narrated run) one chapter at a time. A sideways swipe changes the chapter. */
export function StoryPage({ view, clusterName, playButton, children }: StoryPageProps) {
  const page = usePage();
  const { story, place, open, ended } = view;
  const pressed = useRef<number | null>(null);
  const isManual = !useIsTimed();
  const isAhead = useClusterState(({ frame }) => chapterProgress(story, frame) !== null);
  const playing = usePageState((state) => state.playing);
  const isReplaying = useClusterState(({ frame }) => playing && frame.eventCount < frame.endEvents);
  const words = useAllWords().story;
  // Below a story's closing text, the hint would be out of view.
  const hint = view.isUnscripted && isManual && !isReplaying && <p>{words.manualRun}</p>;
  const onPointerUp = ({ clientX, pointerType, isPrimary }: PointerEvent): void => {
    if (pointerType !== 'touch' || !isPrimary || pressed.current === null) return;
    if (clientX < pressed.current - MIN_SWIPE_PX) goToNextChapter(page);
    else if (clientX > pressed.current + MIN_SWIPE_PX) goToPreviousChapter(page);
  };
  return (
    <div
      className={styles.page}
      onPointerDown={({ clientX, isPrimary }) => (pressed.current = isPrimary ? clientX : null)}
      onPointerUp={onPointerUp}
    >
      <ScrollableTextPane
        page={[story.name, place.is, open?.at.event, ended].join()}
        footer={<PageButtons view={view} playButton={playButton} />}
      >
        <div className={styles.text} aria-live="polite" data-ahead={isAhead}>
          {isAhead && !playing && <p>{words.textIsAhead}</p>}
          {!view.hasLeft && hint}
          <PageText view={view} />
          {view.hasLeft && hint}
          <ChapterViolations view={view} clusterName={clusterName} />
          {children}
        </div>
      </ScrollableTextPane>
    </div>
  );
}

function PageText({ view }: { view: OpenStoryState }) {
  const words = useAllWords().story;
  const { story, place, open, ended } = view;
  const storyViolation = story.violations[0]?.property;
  const holdsHere = useClusterState(({ frame }) =>
    frame.invariants.some(({ property, violation, undecided }) => property === storyViolation && violation === null && !undecided),
  );
  if (place.is === 'off' || place.is === 'changed')
    return (
      <>
        <h2 className={styles.title}>{words[place.is].title}</h2>
        <p>{words[place.is].text}</p>
        {place.is === 'changed' && storyViolation && holdsHere && <p>{words.changed.notViolated(storyViolation)}</p>}
      </>
    );
  if (ended && story.ending !== null) return <StoryEnding ending={story.ending} />;
  const chapter = open?.kind === 'chapter' ? open.chapter : ended ? story.chapters.at(-1) : undefined;
  if (chapter === undefined) return <StoryHeader view={view} />;
  return (
    <>
      <h2 className={styles.title}>{chapter.name}</h2>
      <ChapterText chapter={chapter} />
    </>
  );
}

/** Lists the properties violated so far in this chapter, or in the whole run if it has no chapters. */
function ChapterViolations({ view: { story, hasLeft, open }, clusterName }: StoryPageProps) {
  const { first } = usePage();
  const { story: words, breach } = useAllWords();
  const before = open?.kind === 'chapter' ? story.chapters[story.chapters.indexOf(open.chapter) - 1] : story.chapters.at(-1);
  const broken = useClusterState(
    ({ frame }) => story.violations.filter(({ event }) => event > (before?.until.event ?? 0) && event <= frame.eventCount),
    'shallow',
  );
  if (hasLeft) return null;
  // One wrong step of an operator violates several properties. Only the first is explained, to keep the page short.
  const repeats = story.violations.filter(
    ({ brokenAssumptions: steps }, i) => steps && steps.length === story.violations[i - 1]?.brokenAssumptions?.length,
  );
  return broken.map((violation) => (
    <div key={violation.property} className={styles.broken} data-brief={repeats.includes(violation) || undefined}>
      <h3>
        {clusterName && `${clusterName}: `}
        {words.broken(violation.property)}
      </h3>
      {!repeats.includes(violation) && (
        <p>
          <RichTextView text={breach(violation)} noLinks />
        </p>
      )}
      <Button onClick={() => first.select({ kind: 'event', event: violation.event })}>{words.why}</Button>
    </div>
  ));
}

function PageButtons({ view: { place, hasLeft, isUnscripted, reachedLastStop, ended, story }, playButton }: StoryPageProps) {
  const page = usePage();
  const words = useAllWords().story;
  const playing = usePageState((state) => state.playing);
  const progress = useClusterState(({ frame }) => chapterProgress(story, frame));
  if (hasLeft)
    return (
      <>
        {playButton}
        <ContinueButton ready onClick={() => goToNextChapter(page)}>
          {place.is === 'off' ? words.off.back : words.changed.back}
        </ContinueButton>
      </>
    );
  const over = reachedLastStop && (ended || story.ending === null);
  return (
    <>
      {place.is !== 'begin' && <Button onClick={() => goToPreviousChapter(page)}>{words.back}</Button>}
      {(progress !== null || isUnscripted) && playButton}
      {progress !== null && (
        <label className={styles.progress}>
          {playing ? words.stillPlaying : words.pausedEarly}
          <progress value={progress} />
        </label>
      )}
      <ContinueButton ready={playing} onClick={() => (over ? restartStory(page) : goToNextChapter(page))}>
        {over ? words.again : playing ? words.skip : place.is === 'begin' ? words.start : words.on}
      </ContinueButton>
    </>
  );
}
