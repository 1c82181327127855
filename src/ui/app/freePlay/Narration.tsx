// The text column of free play: the headline and its explanation, one suggested question, and
// the user's latest writes.

import { Check, Clock, X } from 'lucide-react';
import { memo, useId } from 'react';
import { plainText, type RichText } from '../../../i18n/text.ts';
import { currentLeader, isLeaderBlocked } from '../../../session/facts/clusterFacts.ts';
import { isLatestEventUserAction, type NarrationFacts, narrationFacts } from '../../../session/facts/headline/narrationFacts.ts';
import { type WriteFate, writeFates } from '../../../session/facts/headline/writeFates.ts';
import { suggestWhyQuestion } from '../../../session/facts/suggestions.ts';
import { GlossaryText, GlossaryWord } from '../../components/GlossaryText.tsx';
import { LazyBoundary } from '../../components/lazyComponent.tsx';
import { RichTextView, RunAnnouncement } from '../../components/RichTextView.tsx';
import { HeadlineTitle, useClusterHeadline } from '../../features/stage/StageHeadline.tsx';
import { SkipIdleTimeButton, ViolationBar } from '../../features/statusLine/CurrentEvent.tsx';
import { useNarrationWords, useWords } from '../../state/language.tsx';
import { useCluster, useClusterState, usePage, usePageState } from '../../state/PageProvider.tsx';
import { violationAtPlayhead } from '../../../session/facts/brokenInvariants.ts';
import { selectAndAskWhy } from '../../state/uiStore.ts';
import { SelectionExplanation } from '../frame/SelectionExplanation.tsx';
import { closeRequestForm } from './SuggestedActions.tsx';
import styles from './Narration.module.css';

/** Returns what has become of the user's latest action, or else the cluster's headline. */
export function useNarration(cluster: ReturnType<typeof useClusterHeadline>) {
  // Select a JSON string, so that frames with the same facts don't cause a re-render.
  const facts = JSON.parse(useClusterState(({ frame }) => JSON.stringify(narrationFacts(frame)))) as NarrationFacts;
  return useNarrationWords().narrate(facts, cluster.facts, cluster);
}

/** Renders the narration and announces it to screen readers. With `inspects`, the selection's explanation replaces the visible text. */
export function Narration({ inspects }: { inspects: boolean }) {
  const { now } = useWords().freePlay;
  const { title, paragraphs, status } = useNarration(useClusterHeadline());
  const words = useNarrationWords();
  // A leader that is handing over refuses writes.
  const canWrite = useClusterState(({ frame }) => currentLeader(frame)?.transfer === null && !isLeaderBlocked(frame));
  const sentences = title.map(({ text }) => plainText(text));
  const rest = [...paragraphs, ...(status?.title ?? []).map(({ text }) => text), status?.detail ?? []];
  return (
    <>
      {inspects ? (
        <LazyBoundary>
          <SelectionExplanation back={sentences[0] ?? now} />
        </LazyBoundary>
      ) : (
        <div className={styles.now}>
          <h2 className={styles.title} data-headline>
            <HeadlineTitle title={title} Text={TitleText} />
          </h2>
          {paragraphs.map((text, i) => (
            <p key={i} className={styles.detail}>
              <DetailText text={text} />
            </p>
          ))}
          {/* The line above the stage already says who leads. */}
          {status !== null && status.detail.length > 0 && (
            <p className={styles.detail}>
              <DetailText text={status.detail} />
            </p>
          )}
          <LazyBoundary>
            <SuggestedQuestion />
          </LazyBoundary>
          <YourWrites />
        </div>
      )}
      <RunAnnouncement text={[...sentences, ...rest.map(plainText), canWrite ? words.canWrite : ''].filter(Boolean).join(' ')} />
    </>
  );
}

/** Renders a sentence of the headline, in which a Raft term opens the glossary's definition of "term". */
function TitleText({ text }: { text: RichText }) {
  return text.map((part, i) =>
    typeof part !== 'string' && 'term' in part.names ? (
      <GlossaryWord key={i} entry="term" currentValue={String(part.names.term)} inText>
        {part.text}
      </GlossaryWord>
    ) : (
      <RichTextView key={i} text={[part]} />
    ),
  );
}

function DetailText({ text }: { text: RichText }) {
  return text.map((part, i) => (typeof part === 'string' ? <GlossaryText key={i} text={part} /> : <RichTextView key={i} text={[part]} />));
}

/** Suggests one question about the current state. If the last event violated a property, shows the violation instead. */
const SuggestedQuestion = memo(function Question() {
  const playing = usePageState((state) => state.playing);
  const { paused } = useNarrationWords();
  const hasJustActed = useClusterState(({ frame }) => isLatestEventUserAction(frame));
  if (useClusterState(violationAtPlayhead) !== null) {
    return (
      <div className={styles.broken}>
        <ViolationBar />
      </div>
    );
  }
  return (
    <div className={styles.questions}>
      {!playing && hasJustActed && <p className={styles.paused}>{paused}</p>}
      <QuestionButton />
      {playing && <SkipIdleTimeButton />}
    </div>
  );
});

function QuestionButton() {
  const page = usePage();
  const cluster = useCluster();
  const words = useNarrationWords();
  const text = useClusterState((state) => {
    const question = suggestWhyQuestion(state);
    return question === null ? null : words.question(question);
  });
  if (text === null) return null;
  const ask = () => {
    const question = suggestWhyQuestion(cluster.store.getState());
    if (question === null) return;
    // Pause, because the question is about this moment, which would pass before the user has read the answer.
    page.pause();
    closeRequestForm(page);
    selectAndAskWhy(cluster, question.about, question.kind);
  };
  return (
    // The ID lets the focus return to the question when its answer is closed.
    <button id="suggested-question" type="button" className={styles.ask} onClick={ask}>
      {text}
    </button>
  );
}

const writeStates = {
  unhandled: 'waiting',
  waiting: 'waiting',
  committed: 'committed',
  refused: 'lost',
  doomed: 'lost',
  gone: 'lost',
} as const satisfies Record<WriteFate['kind'], string>;
const stateIcons = { waiting: Clock, committed: Check, lost: X };

/** Lists the user's last three writes with their states, newest first. */
const YourWrites = memo(function Writes() {
  const words = useNarrationWords().writes;
  const heading = useId();
  const writes = JSON.parse(useClusterState(({ frame }) => JSON.stringify(writeFates(frame)))) as WriteFate[];
  if (writes.length === 0) return null;
  return (
    <div className={styles.writes}>
      <h3 id={heading}>{words.label}</h3>
      <ul aria-labelledby={heading}>
        {writes.map((write) => {
          const state = write.kind === 'committed' && write.hadNoEffect ? 'lost' : writeStates[write.kind];
          const Icon = stateIcons[state];
          return (
            <li key={write.number} data-state={state}>
              <Icon size={15} aria-hidden />
              <strong>{words.name(write.command)}</strong> <span>{words.state(write)}</span>
            </li>
          );
        })}
      </ul>
    </div>
  );
});
