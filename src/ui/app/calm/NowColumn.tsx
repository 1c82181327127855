import { plain } from '../../../words/text.ts';
import { Glossed } from '../../components/Glossed.tsx';
import { Late } from '../../components/Late.tsx';
import { Said } from '../../components/Said.tsx';
import { Spoken } from '../../components/Spoken.tsx';
import { HeadlineTitle } from '../../features/stage/HeadlineTitle.tsx';
import { useHeadline } from '../../features/stage/useHeadline.ts';
import { useClusterState } from '../../state/useClusterState.ts';
import { useWords } from '../../state/WordsProvider.tsx';
import type { Panel } from '../panel.ts';
import { Answer, Questions, YourTurn } from './laterParts.ts';
import styles from './NowColumn.module.css';

const QUIET_MS = 1000;

/** What is so now, in words. `first`: nothing has happened yet. `answer`: the panel about what was clicked, which takes their place. */
export function NowColumn({ first, answer }: { first: boolean; answer: Panel | null }) {
  const { title, detail } = useHeadline();
  const { now, first: words } = useWords().calm;
  const computers = useClusterState((state) => state.frame.nodes.length);
  const sentences = title.map(({ text }) => plain(text));
  const spoken = first ? `${words.sentence(computers)} ${words.then}` : [...sentences, plain(detail)].join(' ');
  return (
    <section className={styles.column} aria-label={now} data-region="now">
      {answer !== null ? (
        <Late>
          <Answer panel={answer} back={sentences[0] ?? now} />
        </Late>
      ) : first ? (
        <div key="first" className={styles.first}>
          <h2 className={styles.sentence}>{words.sentence(computers)}</h2>
          <p className={styles.then}>{words.then}</p>
        </div>
      ) : (
        <div key="now" className={styles.now}>
          <h2 className={styles.title}>
            <HeadlineTitle title={title} explained />
          </h2>
          <p className={styles.detail}>
            {detail.map((part, i) => (typeof part === 'string' ? <Glossed key={i} text={part} /> : <Said key={i} text={[part]} />))}
          </p>
          <Late>
            <Questions />
          </Late>
        </div>
      )}
      <Late>
        <YourTurn away={answer !== null} />
      </Late>
      <Spoken text={spoken} quietMs={QUIET_MS} first={spoken} />
    </section>
  );
}
