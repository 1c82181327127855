// The text column of the raftos lab: what is happening, and the checklist that ticks itself.

import { Check } from 'lucide-react';
import { labSteps } from '../../../session/facts/lab/labFacts.ts';
import { labSpeedLimit } from '../../../session/facts/lab/labSpeed.ts';
import { LiveAnnouncement } from '../../components/RichTextView.tsx';
import { actInLab } from '../../state/lab/labPlayback.ts';
import { navigateToLab } from '../../state/lab/openLab.ts';
import { useLabFacts, useLabWords } from '../../state/lab/useLab.ts';
import { useClusterState, usePage, usePageState } from '../../state/PageProvider.tsx';
import styles from './Lab.module.css';

const QUIET_MS = 1000;

export function LabChecklist() {
  const words = useLabWords();
  const facts = useLabFacts();
  const limit = useClusterState(({ frame }) => labSpeedLimit(frame));
  const hint = usePageState(({ playing, speed }) => words.hint(facts, { playing, isSlowed: limit !== null && speed <= limit }));
  const { title, text } = words.narrate(facts);
  const current = facts.step === null ? labSteps.length : labSteps.indexOf(facts.step);
  const next = facts.step === null ? '' : `${words.position(current + 1, labSteps.length, facts.step)} ${hint}`;
  return (
    <div className={styles.column}>
      <div className={styles.narration}>
        <h2>{title}</h2>
        <p>{text}</p>
        <WaysOn />
      </div>
      <ol className={styles.steps} aria-label={words.checklist}>
        {labSteps.map((step, i) => {
          const state = i < current ? 'done' : i === current ? 'current' : 'later';
          return (
            <li key={step} data-state={state} aria-current={state === 'current' ? 'step' : undefined}>
              <span className={styles.mark} aria-hidden>
                {state === 'done' ? <Check size={16} strokeWidth={2.5} /> : i + 1}
              </span>
              <span className="spoken">{words.stepStates[state]} </span>
              <b>{words.steps[step]}</b> {state !== 'later' && <small>{state === 'done' ? words.result(step, facts) : hint}</small>}
            </li>
          );
        })}
      </ol>
      <LiveAnnouncement text={`${title} ${text} ${next}`.trim()} minIntervalMs={QUIET_MS} onlyNewSentences />
    </div>
  );
}

/** Offers what the three buttons under the checklist don't: resuming a frozen node, starting again, and what to look at next. */
function WaysOn() {
  const page = usePage();
  const words = useLabWords();
  const { situation } = useLabFacts();
  return (
    <div className={styles.links}>
      {situation.kind === 'frozen' && (
        <button type="button" onClick={() => void actInLab(page, { type: 'resume', node: situation.node })}>
          {words.resume(situation.node)}
        </button>
      )}
      {situation.kind === 'finished' && <a href="#scenario=old-leader-returns">{words.next}</a>}
      {(situation.kind === 'finished' || situation.kind === 'membersChanged') && (
        <button type="button" onClick={() => void navigateToLab(page)}>
          {words.again}
        </button>
      )}
    </div>
  );
}
