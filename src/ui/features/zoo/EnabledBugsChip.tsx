/** Renders the chip that shows which known bugs are enabled in the current run. */
import { Bug as BugIcon } from 'lucide-react';
import { useState } from 'react';
import { findKnownBug, type KnownRaftBug } from '../../../bugs/zoo.ts';
import { ruleDescriptions, type RuleId } from '../../../raft/ruleDescriptions.ts';
import { Button } from '../../components/Button.tsx';
import { Popover } from '../../components/Menu.tsx';
import { PaperSectionTag } from '../../components/InlineMarks.tsx';
import { useCluster, useClusterState, usePage, usePageState } from '../../state/PageProvider.tsx';
import { translateToPageLanguage, useAllWords } from '../../state/language.tsx';
import { compareWithoutBugs, rerunWithoutBugs } from '../../state/builtInRuns.ts';
import { showPanel } from '../../state/uiStore.ts';
import styles from './EnabledBugsChip.module.css';
import { useEnabledBugs } from '../../state/useEnabledBugs.ts';

/** Names the enabled bugs. A click opens their descriptions, with buttons to rerun without them, compare both runs or fuzz the cluster. */
export function EnabledBugsChip() {
  const page = usePage();
  const cluster = useCluster();
  const [open, setOpen] = useState(false);
  const names = useEnabledBugs();
  const compared = usePageState((state) => state.second !== null);
  // Running again ends the comparison, and its story couldn't be resumed with one cluster.
  const hasOwnSteps = usePageState(({ second }) => second?.store.getState().derived?.change.steps !== undefined);
  const { zoo: words } = useAllWords();
  const then = (run: () => void) => () => {
    setOpen(false);
    run();
  };
  return (
    <Popover
      label={words.label}
      align="start"
      open={open}
      onOpenChange={setOpen}
      className={styles.surface ?? ''}
      trigger={
        <button
          type="button"
          className={styles.chip}
          aria-label={`${words.on(names.length)}: ${names.join(', ')}`}
          title={names.join(', ')}
        >
          <BugIcon size={13} aria-hidden />
          <span className="clip">
            {words.on(names.length)}
            <span className={styles.names}>: {names.join(', ')}</span>
          </span>
        </button>
      }
    >
      {names.map((name) => {
        const bug = findKnownBug(name);
        return bug === null ? null : <BugDescription key={name} bug={bug} />;
      })}
      <div className={styles.buttons}>
        {!hasOwnSteps && (
          <Button look="strong" onClick={then(() => void rerunWithoutBugs(page, cluster, words))}>
            {words.without(names.length)}
          </Button>
        )}
        {!compared && <Button onClick={then(() => void compareWithoutBugs(page))}>{words.sideBySide}</Button>}
        {!compared && <Button onClick={then(() => showPanel('hunt'))}>{words.hunt}</Button>}
      </div>
    </Popover>
  );
}

function BugDescription({ bug: { number, name, does, breaks, seenIn, rule } }: { bug: KnownRaftBug }) {
  const { zoo: words } = useAllWords();
  const only = useClusterState(({ setup, frame: { nodes } }) => {
    const having = nodes.filter(({ bugs = setup.cluster.bugs }) => bugs.includes(name));
    return having.length === nodes.length ? null : having.map(({ id }) => id).join(', ');
  });
  const paper = rule in ruleDescriptions ? ruleDescriptions[rule as RuleId] : null;
  return (
    <section className={styles.about}>
      <h2>
        <span className={styles.number}>{number}</span>
        {words.node(translateToPageLanguage(does))}
      </h2>
      {only !== null && <p>{words.onlyOn(only)}</p>}
      {paper !== null && (
        <p className={styles.rule}>
          {words.rule(translateToPageLanguage(paper.sentence))} <PaperSectionTag sections={[paper.section]} />
        </p>
      )}
      <p>{words.breaksSentence(breaks)}</p>
      <p className={styles.seen}>{words.seenIn(seenIn)}</p>
    </section>
  );
}
