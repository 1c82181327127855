// Renders a story (a narrated run) in the compact layouts, either as one chapter per page or as a two-line strip. Swiping moves
// between chapters.

import { ChevronUp } from 'lucide-react';
import { type PointerEvent, useRef, useState } from 'react';
import type { CoreUiWords } from '../../../i18n/catalogue.ts';
import { plainText } from '../../../i18n/text.ts';
import { Button } from '../../components/Button.tsx';
import { Dialog } from '../../components/Dialog.tsx';
import { ContinueButton, ScrollableTextPane } from '../../components/ScrollableTextPane.tsx';
import { RichTextView } from '../../components/RichTextView.tsx';
import { useAllWords } from '../../state/language.tsx';
import { useClusterState, usePage, usePageState } from '../../state/PageProvider.tsx';
import { goToNextChapter, goToPreviousChapter, restartStory } from '../../state/storyNavigation.ts';
import {
  ChapterText,
  StoryEnding,
  StoryNavButtons,
  StoryHeader,
  StoryChapterList,
  type OpenStoryState,
  useStory,
} from './StoryChapterList.tsx';
import styles from './StoryPage.module.css';

/** The distance that a finger must travel to count as a swipe, in px. */
const MIN_SWIPE_PX = 48;

/** Shows a story (a narrated run) one chapter at a time, in the simplified layout. A sideways swipe changes the chapter. */
export function StoryPage({ view }: { view: OpenStoryState }) {
  const page = usePage();
  const { story, place, open, ended } = view;
  const pressed = useRef(0);
  const onPointerUp = ({ clientX, pointerType }: PointerEvent): void => {
    if (pointerType !== 'touch') return;
    if (clientX < pressed.current - MIN_SWIPE_PX) goToNextChapter(page);
    else if (clientX > pressed.current + MIN_SWIPE_PX) goToPreviousChapter(page);
  };
  return (
    <div className={styles.page} onPointerDown={({ clientX }) => (pressed.current = clientX)} onPointerUp={onPointerUp}>
      <ScrollableTextPane page={[story.name, place.is, open?.at.event, ended].join()} footer={<PageButtons view={view} />}>
        <div className={styles.text} aria-live="polite">
          <PageText view={view} />
          <ChapterViolations view={view} />
        </div>
      </ScrollableTextPane>
    </div>
  );
}

function PageText({ view }: { view: OpenStoryState }) {
  const words = useAllWords().story;
  const { story, place, open, ended } = view;
  if (place.is === 'off' || place.is === 'changed')
    return (
      <>
        <h2 className={styles.title}>{words[place.is].title}</h2>
        <p>{words[place.is].text}</p>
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
function ChapterViolations({ view: { story, place, open } }: { view: OpenStoryState }) {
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
        <RichTextView text={breach(detail)} noLinks />
      </p>
      <Button onClick={() => first.select({ kind: 'event', event })}>{words.why}</Button>
    </div>
  ));
}

function PageButtons({ view: { place, reachedLastStop, ended, story } }: { view: OpenStoryState }) {
  const page = usePage();
  const words = useAllWords().story;
  const playing = usePageState((state) => state.playing);
  if (place.is === 'off' || place.is === 'changed')
    return (
      <ContinueButton onClick={() => goToNextChapter(page)}>
        {place.is === 'off' ? words.off.back(null) : words.changed.back}
      </ContinueButton>
    );
  const over = reachedLastStop && (ended || story.ending === null);
  return (
    <>
      {place.is !== 'begin' && <Button onClick={() => goToPreviousChapter(page)}>{words.back}</Button>}
      <ContinueButton ready={playing} onClick={() => (over ? restartStory(page) : goToNextChapter(page))}>
        {over ? words.again : playing ? words.skip : place.is === 'begin' ? words.start : words.on}
      </ContinueButton>
    </>
  );
}

/**
 * Shows the narration of a two-cluster comparison in two lines on a phone. A tap or an upward swipe opens the full text, and a
 * sideways swipe changes the chapter.
 */
export function PhoneStorySummary() {
  const page = usePage();
  const view = useStory();
  const all = useAllWords();
  const words = all.story;
  const [open, setOpen] = useState(false);
  const pressed = useRef<{ x: number; y: number } | null>(null);
  if (view === null) return null;
  const { letter, name, line } = summarizePosition(view, all);
  const onPointerUp = ({ clientX, clientY }: PointerEvent) => {
    const from = pressed.current ?? { x: clientX, y: clientY };
    pressed.current = null;
    const [right, up] = [clientX - from.x, from.y - clientY];
    if (up > MIN_SWIPE_PX && up > Math.abs(right)) setOpen(true);
    else if (right < -MIN_SWIPE_PX) goToNextChapter(page);
    else if (right > MIN_SWIPE_PX) goToPreviousChapter(page);
  };
  return (
    <>
      <button
        type="button"
        className={styles.strip}
        title={words.open}
        onClick={() => setOpen(true)}
        onPointerDown={({ clientX: x, clientY: y }) => (pressed.current = { x, y })}
        onPointerUp={onPointerUp}
      >
        {letter !== null && (
          <span className={styles.letter} aria-hidden>
            {letter}
          </span>
        )}
        <span className={styles.stripText}>
          <span className={`${styles.name} clip`}>{name}</span>
          <span className={`${styles.line} clip`}>{line}</span>
        </span>
        <ChevronUp size={18} aria-hidden />
      </button>
      {open && (
        <Dialog title={view.story.name ?? words.untitled} onClose={() => setOpen(false)} footer={<StoryNavButtons view={view} />}>
          <div className={styles.sheet}>
            <StoryHeader view={view} titled={false} />
            <StoryChapterList view={view} />
          </div>
        </Dialog>
      )}
    </>
  );
}

/** Returns the strip's contents for the current position: a chapter letter, a name and one line of text. */
function summarizePosition(
  { open, place, ended, story }: OpenStoryState,
  { story: words, breach }: CoreUiWords,
): { letter: string | null; name: string; line: string } {
  if (place.is === 'off' || place.is === 'changed') return { letter: null, name: words[place.is].title, line: words[place.is].text };
  if (ended && (story.ending?.saw ?? null) !== null) return { letter: null, name: words.saw, line: story.ending?.saw ?? '' };
  if (open?.kind === 'chapter') return { letter: open.letter, name: open.chapter.name, line: open.chapter.text.join(' ') };
  if (open !== null)
    return {
      letter: null,
      name: `${open.violation.property}, ${words.event(open.at.event)}`,
      line: plainText(breach(open.violation.detail)),
    };
  return { letter: null, name: story.name ?? words.untitled, line: story.description ?? '' };
}
