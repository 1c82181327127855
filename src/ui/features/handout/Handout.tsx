/** Renders the handout that is printed in place of the interactive page. */
import { useEffect, useLayoutEffect, useState } from 'react';
import { createPortal, flushSync } from 'react-dom';
import { termColorsAt, handoutLogsAt } from '../../../session/facts/handout.ts';
import { isRunFollowingStory } from '../../../session/facts/story/storyMoments.ts';
import type { EventId } from '../../../trace/ids.ts';
import { useCluster, usePageState } from '../../state/PageProvider.tsx';
import { useMediaQuery } from '../../state/layoutStore.ts';
import { useAllWords } from '../../state/language.tsx';
import { useIsTimed } from '../../state/useIsTimed.ts';
import { HandoutKey, HandoutLogs, picturesPerRow } from './HandoutLogs.tsx';
import styles from './Handout.module.css';

/**
 * Renders the printable version of the run while the page is being printed. For a story (a narrated run), it shows each chapter's
 * text and the logs at the chapter's end; otherwise it shows the current logs.
 */
export function Handout() {
  return useIsPrinting() ? createPortal(<HandoutSheet />, document.body) : null;
}

function HandoutSheet() {
  const { store } = useCluster();
  const isCompared = usePageState(({ second }) => second !== null);
  const isTimed = useIsTimed();
  const { handout: words, story: storyWords } = useAllWords();
  useLightTheme();
  const state = store.getState();
  const { story, frame, title } = state;
  const printedStory = story !== null && isRunFollowingStory(story, frame) && story.chapters.length > 0 ? story : null;
  const pictures: readonly { event: EventId; letter: string | null; name: string; text: readonly string[] }[] =
    printedStory === null
      ? [{ event: frame.eventCount, letter: null, name: words.now(isTimed ? frame.time : null, frame.eventCount), text: [] }]
      : printedStory.chapters.map(({ until, name, text }, i) => ({
          event: until.event,
          letter: storyWords.letter(String.fromCharCode(97 + i)),
          name,
          text,
        }));
  const allLogs = pictures.map(({ event }) => handoutLogsAt(state, event) ?? []);
  // A term has the same colour in every picture.
  const colors = termColorsAt(state, pictures.at(-1)?.event ?? 0);
  return (
    <article className={styles.sheet} data-print>
      <header>
        <h1>{printedStory?.name ?? title ?? words.untitled}</h1>
        {printedStory !== null && printedStory.description !== null && <p>{printedStory.description}</p>}
        {isCompared && <p>{words.onlyFirstCluster}</p>}
      </header>
      <div className={styles.pictures} style={{ gridTemplateColumns: `repeat(${picturesPerRow(allLogs)}, 1fr)` }}>
        {pictures.map(({ event, letter, name, text }, at) => (
          <section key={`${letter} ${event}`}>
            <HandoutLogs logs={allLogs[at] ?? []} colors={colors} />
            <h2>
              {letter} {name}
            </h2>
            {text.map((paragraph, i) => (
              <p key={i}>{paragraph}</p>
            ))}
          </section>
        ))}
        <HandoutKey hasSnapshots={allLogs.some((logs) => logs.some(({ compacted }) => compacted > 0))} />
      </div>
      {printedStory !== null && printedStory.ending !== null && printedStory.ending.saw !== null && (
        <p className={styles.saw}>{printedStory.ending.saw}</p>
      )}
      <section className={styles.notes} aria-label={words.notes}>
        <h2>{words.notes}</h2>
        {Array.from({ length: 4 }, (_, i) => (
          <hr key={i} />
        ))}
      </section>
      <footer>
        <strong>{words.from}</strong> {words.cites(printedStory?.cites ?? [])}
      </footer>
    </article>
  );
}

/** Switches to the light theme while the component is mounted. */
function useLightTheme(): void {
  useLayoutEffect(() => {
    const { dataset } = document.documentElement;
    const { theme } = dataset;
    dataset['theme'] = 'light';
    return () => {
      dataset['theme'] = theme;
    };
  }, []);
}

/** Returns whether the page is being printed. Browsers count the pages before the media query changes, so that alone is too late. */
function useIsPrinting(): boolean {
  const [isPrinting, setPrinting] = useState(false);
  useEffect(() => {
    const listening = new AbortController();
    window.addEventListener('beforeprint', () => flushSync(() => setPrinting(true)), { signal: listening.signal });
    window.addEventListener('afterprint', () => setPrinting(false), { signal: listening.signal });
    return () => listening.abort();
  }, []);
  return useMediaQuery('print') || isPrinting;
}
