/** Renders the handout that is printed in place of the interactive page. */
import { useLayoutEffect } from 'react';
import { createPortal } from 'react-dom';
import type { Term } from '../../../raft/types.ts';
import { termColorsAt, handoutLogsAt, type HandoutNodeLog } from '../../../session/facts/handout.ts';
import { isRunFollowingStory } from '../../../session/facts/story/storyMoments.ts';
import type { EventId } from '../../../trace/ids.ts';
import { termColorVars } from '../../components/termColors.ts';
import { useCluster, usePageState } from '../../state/PageProvider.tsx';
import { useMediaQuery } from '../../state/layoutStore.ts';
import { useAllWords } from '../../state/language.tsx';
import styles from './Handout.module.css';

/**
 * Renders the printable version of the run while the page is being printed. For a story (a narrated run), it shows each chapter's
 * text and the logs at the chapter's end; otherwise it shows the current logs.
 */
export function Handout() {
  const printing = useMediaQuery('print');
  return printing ? createPortal(<HandoutSheet />, document.body) : null;
}

function HandoutSheet() {
  const { store } = useCluster();
  const isCompared = usePageState(({ second }) => second !== null);
  const { handout: words, story: storyWords } = useAllWords();
  useLightTheme();
  const state = store.getState();
  const { story, frame, title } = state;
  const printedStory = story !== null && isRunFollowingStory(story, frame) && story.chapters.length > 0 ? story : null;
  const pictures: readonly { event: EventId; letter: string | null; name: string; text: readonly string[] }[] =
    printedStory === null
      ? [{ event: frame.eventCount, letter: null, name: words.now(frame.time, frame.eventCount), text: [] }]
      : printedStory.chapters.map(({ until, name, text }, i) => ({
          event: until.event,
          letter: storyWords.letter(String.fromCharCode(97 + i)),
          name,
          text,
        }));
  return (
    <article className={styles.sheet} data-print>
      <header>
        <h1>{printedStory?.name ?? title ?? words.untitled}</h1>
        {printedStory !== null && printedStory.description !== null && <p>{printedStory.description}</p>}
        {isCompared && <p>{words.onlyFirstCluster}</p>}
      </header>
      <div className={styles.pictures}>
        {pictures.map(({ event, letter, name, text }) => {
          const logs = handoutLogsAt(state, event);
          return (
            <section key={`${letter} ${event}`}>
              {logs !== null && <Logs logs={logs} coloured={termColorsAt(state, event)} />}
              <h2>
                {letter} {name}
              </h2>
              {text.map((paragraph, i) => (
                <p key={i}>{paragraph}</p>
              ))}
            </section>
          );
        })}
        <section>
          <h2>{words.marks}</h2>
          <ul className={styles.marks}>
            <li>
              <i className={styles.cell} data-committed style={termColorVars(2, [1, 2])}>
                2
              </i>{' '}
              {words.committed}
            </li>
            <li>
              <i className={styles.cell} style={termColorVars(2, [1, 2])}>
                2
              </i>{' '}
              {words.onDisk}
            </li>
          </ul>
          <p>{words.numbers}</p>
        </section>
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

function Logs({ logs, coloured }: { logs: readonly HandoutNodeLog[]; coloured: readonly Term[] }) {
  const { handout: words } = useAllWords();
  return (
    <table className={styles.logs}>
      <tbody>
        {logs.map(({ node, status, role, old, compacted, entries }) => (
          <tr key={node} data-down={status === 'down' || undefined}>
            <th scope="row">
              {node} <span>{status === 'up' ? words.role(role, old) : words.status[status]}</span>
            </th>
            <td>
              {compacted > 0 && <span>≤{compacted} </span>}
              {entries.map(({ index, term, committed }) => (
                <i key={index} className={styles.cell} data-committed={committed || undefined} style={termColorVars(term, coloured)}>
                  {term}
                </i>
              ))}
            </td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}
