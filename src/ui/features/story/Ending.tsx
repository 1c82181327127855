import { useEffect, useRef } from 'react';
import type { Page } from '../../../session/contract/page.ts';
import type { NextRun, StoryText } from '../../../trace/storyText.ts';
import type { FirstWords } from '../../../words/catalogue.ts';
import { withoutBugs } from '../../state/byThePaper.ts';
import { openOffered } from '../../state/offered.ts';
import { usePage } from '../../state/PageProvider.tsx';
import { useAllWords } from '../../state/WordsProvider.tsx';
import styles from './Ending.module.css';

/** What was seen, and where to go on from here. */
export function Ending({ ending }: { ending: NonNullable<StoryText['ending']> }) {
  const page = usePage();
  const words = useAllWords();
  const start = useRef<HTMLDivElement>(null);
  useEffect(() => {
    start.current?.scrollIntoView({ block: 'nearest' });
  }, []);
  return (
    <div ref={start}>
      {ending.saw !== null && (
        <section className={styles.saw}>
          <h3>{words.story.saw}</h3>
          <p>{ending.saw}</p>
        </section>
      )}
      {ending.try.length > 0 && (
        <section className={styles.try}>
          <h3>{words.story.tryThis}</h3>
          <ul>
            {ending.try.map((each, i) => (
              <li key={i}>
                <button type="button" className={styles.link} onClick={() => void openTry(page, words, each)}>
                  <span>{each.text}</span>
                </button>
              </li>
            ))}
          </ul>
        </section>
      )}
    </div>
  );
}

// Opens what an ending offers.

async function openTry(page: Page, words: FirstWords, chosen: NextRun): Promise<void> {
  if ('withoutBug' in chosen) await withoutBugs(page, page.first, words.zoo);
  else await openOffered(page, words, chosen);
}
