import { findBug } from '../../../bugs/registry.ts';
import { bugZoo } from '../../../bugs/zoo.ts';
import { ruleBook, type RuleId } from '../../../raft/ruleBook.ts';
import { SectionTag } from '../../components/SectionTag.tsx';
import { useCalm } from '../../state/calmPage.ts';
import { useClusterState } from '../../state/useClusterState.ts';
import { useAllWords } from '../../state/WordsProvider.tsx';
import { Ticks } from './Ticks.tsx';
import type { StoryView } from './useStory.ts';
import styles from './StoryHead.module.css';

/** Where the story is from, its name (unless it stands above), how far it is, and for a bug what the paper asks instead. */
export function StoryHead({ view, titled = true }: { view: StoryView; titled?: boolean }) {
  const words = useAllWords().story;
  const name = useClusterState((state) => state.setup.cluster.bugs[0] ?? null);
  const bug = name === null ? null : findBug(name);
  const calm = useCalm();
  const { story, place } = view;
  const rule = bug !== null && bug.rule in ruleBook ? ruleBook[bug.rule as RuleId] : null;
  const cites = story.cites.length > 0 || rule === null ? story.cites : [rule.section];
  // The text of a run without chapters stays; before the first of them it says what is to come.
  const intro = story.chapters.length === 0 || place.is === 'begin';
  return (
    <div className={styles.head}>
      <p className={styles.origin}>
        {bug === null ? words.origin : words.zoo(bug.number, bugZoo.length)}
        {cites.length > 0 && (
          <>
            {' · '}
            <SectionTag sections={cites} />
          </>
        )}
      </p>
      {titled && <h2 className={styles.title}>{story.name ?? words.untitled}</h2>}
      {!calm && <Ticks view={view} />}
      {intro && story.description !== null && <p className={styles.intro}>{story.description}</p>}
      {bug !== null && rule !== null && intro && <Asked rule={rule.sentence} seenIn={bug.seenIn} />}
    </div>
  );
}

function Asked({ rule, seenIn }: { rule: string; seenIn: string }) {
  const { story: words, zoo } = useAllWords();
  return (
    <div className={styles.asked}>
      <p className={styles.rule}>
        <span className={styles.label}>{words.asks}</span>
        {rule}
      </p>
      <p className={styles.seen}>{zoo.seenIn(seenIn)}</p>
    </div>
  );
}
