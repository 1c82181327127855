/** Asking why on the calm page: the questions under the headline, and the answer that takes the column. */
import { ArrowLeft } from 'lucide-react';
import { memo, useEffect, useRef } from 'react';
import { eventAt } from '../../../session/facts/events.ts';
import { whyEvent } from '../../../session/facts/why/event.ts';
import { offeredQuestion } from '../../../session/facts/yourTurn.ts';
import { plain } from '../../../words/text.ts';
import { Button } from '../../components/Button.tsx';
import { Late } from '../../components/Late.tsx';
import { lazyPart } from '../../components/lazyPart.ts';
import { Said } from '../../components/Said.tsx';
import { Spoken } from '../../components/Spoken.tsx';
import { SkipWait } from '../../features/statusLine/SkipWait.tsx';
import { ViolationBar } from '../../features/statusLine/ViolationBar.tsx';
import { useCluster, usePage } from '../../state/PageProvider.tsx';
import { violationHere } from '../../state/statusLineStore.ts';
import { askWhy } from '../../state/uiStore.ts';
import { useClusterState } from '../../state/useClusterState.ts';
import { usePageState } from '../../state/usePageState.ts';
import { useAllWords } from '../../state/WordsProvider.tsx';
import type { Panel } from '../panel.ts';
import { PanelView } from '../PanelView.tsx';
import styles from './Questions.module.css';

const NetworkDials = lazyPart(async () => (await import('../../features/faults/NetworkDials.tsx')).NetworkDials);

const QUIET_MS = 1000;

/** One question worth asking, and while time stands still what happened last. A property that has just broken comes before both. */
export const Questions = memo(function Questions() {
  const playing = usePageState((state) => state.playing);
  if (useClusterState(violationHere) !== null) {
    return (
      <div className={styles.broken}>
        <ViolationBar />
      </div>
    );
  }
  return (
    <div className={styles.questions}>
      <Offered />
      {playing ? <SkipWait /> : <JustNow />}
    </div>
  );
});

function Offered() {
  const page = usePage();
  const cluster = useCluster();
  const words = useAllWords().yourTurn;
  const text = useClusterState(({ frame }) => {
    const question = offeredQuestion(frame);
    return question === null ? null : words.question(question);
  });
  if (text === null) return null;
  const ask = () => {
    const question = offeredQuestion(cluster.store.getState().frame);
    if (question === null) return;
    // The question is about this moment, which would be over before the answer is read.
    page.pause();
    askWhy(cluster, question.about, question.kind);
  };
  return (
    <button type="button" className={styles.ask} onClick={ask}>
      {text}
    </button>
  );
}

/** What a step did. */
function JustNow() {
  const cluster = useCluster();
  const { why, yourTurn: words } = useAllWords();
  const event = useClusterState(({ events, frame }) => eventAt(events, frame.eventCount));
  if (event === null) return null;
  const { answer } = why.told(whyEvent([], event));
  return (
    <div className={styles.justNow} role="group" aria-label={words.justNow}>
      <h3>{words.justNow}</h3>
      <p>
        <Said text={answer} still />
      </p>
      <button type="button" className={styles.ask} onClick={() => cluster.select({ kind: 'event', event: event.id })}>
        {words.whyEvent}
      </button>
      <Spoken text={plain(answer)} quietMs={QUIET_MS} />
    </div>
  );
}

/** About what was clicked. `back`: the headline that it stands in place of. */
export function Answer({ panel, back }: { panel: Panel; back: string }) {
  const cluster = useCluster();
  const words = useAllWords();
  const ofLink = useClusterState(({ selection }) => selection?.kind === 'link');
  // Unless the answer is about that event.
  const broken = useClusterState((state) => violationHere(state) !== null && state.selection?.kind !== 'event');
  const answer = useRef<HTMLDivElement>(null);
  useEffect(() => {
    // The question that had the focus is gone.
    if (document.activeElement === document.body) answer.current?.focus({ preventScroll: true });
  }, []);
  return (
    <div ref={answer} className={styles.answer} role="group" aria-label={panel.words(words).label} data-region={panel.id} tabIndex={-1}>
      <Button
        look="quiet"
        className={styles.back}
        icon={<ArrowLeft size={15} aria-hidden />}
        aria-label={words.yourTurn.back(back)}
        aria-keyshortcuts="Escape"
        onClick={() => cluster.select(null)}
      >
        <span className="clip">{back}</span>
      </Button>
      {broken && (
        <div className={styles.broken}>
          <ViolationBar />
        </div>
      )}
      <div className={styles.scroll}>
        <PanelView panel={panel} />
        {ofLink && (
          <div className={styles.dials}>
            <Late>
              <NetworkDials />
            </Late>
          </div>
        )}
      </div>
    </div>
  );
}
