/** Renders the list of invariants and their status, which opens from the small badge that shows whether they hold. */
import { Check, CircleAlert, CircleHelp } from 'lucide-react';
import type { InvariantStatus } from '../../../session/contract/frame.ts';
import { Button } from '../../components/Button.tsx';
import { RichTextView } from '../../components/RichTextView.tsx';
import { useCluster, useClusterState, usePage } from '../../state/PageProvider.tsx';
import { translateToPageLanguage, useAllWords } from '../../state/language.tsx';
import styles from './InvariantList.module.css';

function InvariantRow({ invariant, onGo }: { invariant: InvariantStatus; onGo: () => void }) {
  const page = usePage();
  const cluster = useCluster();
  const { breach, invariants: words, sections } = useAllWords();
  const { violation } = invariant;
  const verdict = violation !== null ? 'isViolated' : invariant.undecided === true ? 'undecided' : 'holds';
  const Icon = { isViolated: CircleAlert, undecided: CircleHelp, holds: Check }[verdict];
  return (
    <li className={styles.line} data-violated={violation !== null || undefined} data-undecided={invariant.undecided}>
      <span className={styles.number}>{invariant.number}</span>
      <div className={styles.words}>
        <p>
          <strong>{invariant.property}</strong>
          {sections(invariant.section).map(({ label, title }) => (
            <span key={label} className={styles.section} title={title}>
              {label}
            </span>
          ))}
        </p>
        <p className={styles.sentence}>{translateToPageLanguage(invariant.sentence)}</p>
        {verdict === 'undecided' && <p className={styles.sentence}>{words.whyUndecided}</p>}
        {violation !== null && (
          <>
            <p className={styles.detail}>
              <RichTextView text={breach(violation)} />
            </p>
            <Button
              onClick={() => {
                page.pause();
                cluster.seekEvent(violation.event);
                cluster.select({ kind: 'event', event: violation.event });
                onGo();
              }}
            >
              {words.goTo((violation.time / 1000).toFixed(3))}
            </Button>
          </>
        )}
      </div>
      <span className={styles.verdict}>
        <Icon size={14} aria-hidden />
        {words[verdict]}
      </span>
    </li>
  );
}

function Group({ title, of, onGo }: { title: string; of: readonly InvariantStatus[]; onGo: () => void }) {
  if (of.length === 0) return null;
  return (
    <section>
      <h2 className={styles.head}>{title}</h2>
      <ol>
        {of.map((invariant) => (
          <InvariantRow key={invariant.property} invariant={invariant} onGo={onGo} />
        ))}
      </ol>
    </section>
  );
}

/**
 * Lists every invariant with its number, name and paper section. Each shows whether it holds up to the current playback position
 * or, if not, when it was violated.
 */
export function InvariantList({ onGo, heading = null }: { onGo: () => void; heading?: string | null }) {
  const words = useAllWords().invariants;
  const invariants = useClusterState((state) => state.frame.invariants);
  if (invariants.length === 0) return <p className={styles.empty}>{words.none}</p>;
  const violated = invariants.filter((invariant) => invariant.violation !== null);
  const rest = invariants.filter((invariant) => invariant.violation === null);
  return (
    <div className={styles.list} role="region" aria-label={words.list} tabIndex={0}>
      {heading !== null && <h2 className={styles.head}>{heading}</h2>}
      <Group title={words.groups.violated} of={violated} onGo={onGo} />
      <Group title={words.groups.figure3} of={rest.filter((each) => each.figure3)} onGo={onGo} />
      <Group title={words.groups.others} of={rest.filter((each) => !each.figure3)} onGo={onGo} />
    </div>
  );
}
