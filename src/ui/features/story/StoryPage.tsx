import { type PointerEvent, useRef } from 'react';
import { Button } from '../../components/Button.tsx';
import { OnButton, Reading } from '../../components/Reading.tsx';
import { Said } from '../../components/Said.tsx';
import { usePage } from '../../state/PageProvider.tsx';
import { nextInStory, previousInStory, tellAgain } from '../../state/storyWalk.ts';
import { useClusterState } from '../../state/useClusterState.ts';
import { usePageState } from '../../state/usePageState.ts';
import { useAllWords } from '../../state/WordsProvider.tsx';
import { ChapterText } from './ChapterText.tsx';
import { Ending } from './Ending.tsx';
import { StoryHead } from './StoryHead.tsx';
import styles from './StoryPage.module.css';
import type { StoryView } from './useStory.ts';

/** How far a finger goes until it means another chapter, in px. */
const SWIPE = 48;

/** A story on the calm page: one chapter at a time. A swipe sideways goes to another. */
export function StoryPage({ view }: { view: StoryView }) {
  const page = usePage();
  const { story, place, open, ended } = view;
  const pressed = useRef(0);
  const lifted = ({ clientX, pointerType }: PointerEvent): void => {
    if (pointerType !== 'touch') return;
    if (clientX < pressed.current - SWIPE) nextInStory(page);
    else if (clientX > pressed.current + SWIPE) previousInStory(page);
  };
  return (
    <div className={styles.page} onPointerDown={({ clientX }) => (pressed.current = clientX)} onPointerUp={lifted}>
      <Reading page={[story.name, place.is, open?.at.event, ended].join()} foot={<Turning view={view} />}>
        <div className={styles.text} aria-live="polite">
          <PageText view={view} />
          <Broken view={view} />
        </div>
      </Reading>
    </div>
  );
}

function PageText({ view }: { view: StoryView }) {
  const words = useAllWords().story;
  const { story, place, open, ended } = view;
  if (place.is === 'off' || place.is === 'changed')
    return (
      <>
        <h2 className={styles.title}>{words[place.is].title}</h2>
        <p>{words[place.is].text}</p>
      </>
    );
  if (ended && story.ending !== null) return <Ending ending={story.ending} />;
  const chapter = open?.kind === 'chapter' ? open.chapter : ended ? story.chapters.at(-1) : undefined;
  if (chapter === undefined) return <StoryHead view={view} />;
  return (
    <>
      <h2 className={styles.title}>{chapter.name}</h2>
      <ChapterText chapter={chapter} />
    </>
  );
}

/** The properties that this chapter has broken so far; in a run without chapters, all. */
function Broken({ view: { story, place, open } }: { view: StoryView }) {
  const { first } = usePage();
  const { story: words, breach } = useAllWords();
  const before = open?.kind === 'chapter' ? story.chapters[story.chapters.indexOf(open.chapter) - 1] : story.chapters.at(-1);
  const broken = useClusterState(
    ({ frame }) => story.violations.filter(({ event }) => event > (before?.until.event ?? 0) && event <= frame.eventCount),
    'shallow',
  );
  if (place.is === 'off' || place.is === 'changed') return null;
  return broken.map(({ property, detail, event }) => (
    <div key={property} className={styles.broken}>
      <h3>{words.broken(property)}</h3>
      <p>
        <Said text={breach(detail)} still />
      </p>
      <Button onClick={() => first.select({ kind: 'event', event })}>{words.why}</Button>
    </div>
  ));
}

function Turning({ view: { place, toldOut, ended, story } }: { view: StoryView }) {
  const page = usePage();
  const words = useAllWords().story;
  const playing = usePageState((state) => state.playing);
  if (place.is === 'off' || place.is === 'changed')
    return <OnButton onClick={() => nextInStory(page)}>{place.is === 'off' ? words.off.back(null) : words.changed.back}</OnButton>;
  const over = toldOut && (ended || story.ending === null);
  return (
    <>
      {place.is !== 'begin' && <Button onClick={() => previousInStory(page)}>{words.back}</Button>}
      <OnButton ready={playing} onClick={() => (over ? tellAgain(page) : nextInStory(page))}>
        {over ? words.again : playing ? words.skip : place.is === 'begin' ? words.start : words.on}
      </OnButton>
    </>
  );
}
