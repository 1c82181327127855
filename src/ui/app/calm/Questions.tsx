// The text below the headline in the default, simplified layout: suggested questions, the explanation of the selected item, and
// suggested actions.

import { ArrowLeft, ChevronDown, ChevronUp, Link, Pencil, Power, Split, X, Zap } from 'lucide-react';
import { memo, useEffect, useRef, useState } from 'react';
import type { PageController } from '../../../session/contract/page.ts';
import { currentLeader } from '../../../session/facts/clusterFacts.ts';
import { eventAt } from '../../../session/facts/eventWindow.ts';
import { explainEvent } from '../../../session/facts/why/causeChain.ts';
import { suggestWhyQuestion, type SuggestedAction, suggestActions } from '../../../session/facts/suggestions.ts';
import { plainText } from '../../../i18n/text.ts';
import { Button } from '../../components/Button.tsx';
import { IconButton } from '../../components/Controls.tsx';
import { LazyBoundary, lazyComponent } from '../../components/lazyComponent.tsx';
import { RichTextView, LiveAnnouncement } from '../../components/RichTextView.tsx';
import { useAccidentalClickGuard } from '../../components/useAccidentalClickGuard.ts';
import { ClientBar } from '../../features/client/ClientBar.tsx';
import { RandomFaultsStatusBar } from '../../features/faults/FaultButtons.tsx';
import { SkipIdleTimeButton, ViolationBar } from '../../features/statusLine/CurrentEvent.tsx';
import { FirstVisitInvitation } from '../../features/statusLine/StatusLine.tsx';
import { autoOpenLayoutSection, showLayoutSection, useLayoutSectionShown } from '../../state/calmParts.ts';
import { useAllWords } from '../../state/language.tsx';
import { useCluster, useClusterState, usePage, usePageState } from '../../state/PageProvider.tsx';
import { selectAndAskWhy } from '../../state/uiStore.ts';
import { useStatusLine, violationAtPlayhead } from '../../state/statusLineStore.ts';
import type { PanelDefinition } from '../panel.ts';
import { PanelView } from '../PanelView.tsx';
import styles from './Questions.module.css';

const NetworkSettings = lazyComponent(async () => (await import('../../features/faults/NetworkSettings.tsx')).NetworkSettings);

const QUIET_MS = 1000;

/**
 * Suggests one question about the current state and, while paused, describes the last event. If that event violated a property,
 * shows the violation instead.
 */
export const SuggestedQuestions = memo(function Questions() {
  const playing = usePageState((state) => state.playing);
  if (useClusterState(violationAtPlayhead) !== null) {
    return (
      <div className={styles.broken}>
        <ViolationBar />
      </div>
    );
  }
  return (
    <div className={styles.questions}>
      <QuestionButton />
      {playing ? <SkipIdleTimeButton /> : <LastEventSummary />}
    </div>
  );
});

/** Closes the request form, which would otherwise hide the explanation of the selection. */
function closeRequestForm(page: PageController): void {
  if (page.store.getState().tool === 'client') page.setTool('select');
}

function QuestionButton() {
  const page = usePage();
  const cluster = useCluster();
  const words = useAllWords().yourTurn;
  const text = useClusterState(({ frame }) => {
    const question = suggestWhyQuestion(frame);
    return question === null ? null : words.question(question);
  });
  if (text === null) return null;
  const ask = () => {
    const question = suggestWhyQuestion(cluster.store.getState().frame);
    if (question === null) return;
    // Pause, because the question is about this moment, which would pass before the user has read the answer.
    page.pause();
    closeRequestForm(page);
    selectAndAskWhy(cluster, question.about, question.kind);
  };
  return (
    <button type="button" className={styles.ask} onClick={ask}>
      {text}
    </button>
  );
}

/** Describes the last event. */
function LastEventSummary() {
  const cluster = useCluster();
  const { why, yourTurn: words } = useAllWords();
  const event = useClusterState(({ events, frame }) => eventAt(events, frame.eventCount));
  if (event === null) return null;
  const { answer } = why.format(explainEvent([], event));
  return (
    <div className={styles.justNow} role="group" aria-label={words.justNow}>
      <h3>{words.justNow}</h3>
      <p>
        <RichTextView text={answer} noLinks />
      </p>
      <button type="button" className={styles.ask} onClick={() => cluster.select({ kind: 'event', event: event.id })}>
        {words.whyEvent}
      </button>
      <LiveAnnouncement text={plainText(answer)} minIntervalMs={QUIET_MS} />
    </div>
  );
}

/**
 * Shows `panel`, the details of the selected item, in place of the text beside the cluster diagram. `back` labels the button that
 * returns to that text.
 */
export function SelectionExplanation({ panel, back }: { panel: PanelDefinition; back: string }) {
  const cluster = useCluster();
  const words = useAllWords();
  const ofLink = useClusterState(({ selection }) => selection?.kind === 'link');
  // Keep the violation visible, unless the user has selected an event.
  const broken = useClusterState((state) => violationAtPlayhead(state) !== null && state.selection?.kind !== 'event');
  const answer = useRef<HTMLDivElement>(null);
  useEffect(() => {
    // The question's button had the focus and has been removed.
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
            <LazyBoundary>
              <NetworkSettings />
            </LazyBoundary>
          </div>
        )}
      </div>
    </div>
  );
}

// The bottom of the text column offers actions. It grows upwards, so that its three buttons never move.

const icons = { write: Pencil, crash: Zap, restart: Power, cut: Split, heal: Link };

/**
 * Renders three buttons that suggest what the user could do to the cluster next, and the controls of the active tool. `away`
 * hides the three buttons to make space for an explanation.
 */
export const SuggestedActions = memo(function YourTurn({ away }: { away: boolean }) {
  const words = useAllWords().yourTurn;
  const led = useHadLeader();
  return (
    <>
      <div className={styles.turn}>
        <GettingStarted />
        <RandomFaultsStatusBar />
        <ActiveToolPanel />
        {led && !away && <ActionButtons />}
      </div>
      <LiveAnnouncement text={led ? words.announced : ''} minIntervalMs={0} />
    </>
  );
});

/** Returns true once this run has had a leader, even if the user then rewinds to before the first election. */
function useHadLeader(): boolean {
  const setup = useClusterState((state) => state.setup);
  const led = useClusterState(({ frame }) => (frame.ledTerm ?? 0) > 0 || currentLeader(frame) !== null);
  const [ledIn, setLedIn] = useState<typeof setup | null>(null);
  if (led && ledIn !== setup) setLedIn(setup);
  return led || ledIn === setup;
}

function ActionButtons() {
  const words = useAllWords().yourTurn;
  // Select a JSON string, so that frames with the same suggestions don't cause a re-render.
  const offers = JSON.parse(useClusterState(({ frame }) => JSON.stringify(suggestActions(frame)))) as SuggestedAction[];
  return (
    <div className={styles.offers} role="group" aria-label={words.label}>
      <h3>{words.label}</h3>
      {offers.map((offer, place) => (
        <ActionButton key={place} offer={offer} />
      ))}
    </div>
  );
}

function ActionButton({ offer }: { offer: SuggestedAction }) {
  const page = usePage();
  const cluster = useCluster();
  const words = useAllWords().yourTurn;
  const typing = usePageState((state) => state.tool === 'client');
  const { kind, command } = offer;
  const label = words.offer(offer);
  const { ignoresClicks, guardClick } = useAccidentalClickGuard(label);
  const Icon = icons[kind];
  const act = () => {
    if (command !== null) void cluster.command(command);
    if (kind === 'write') autoOpenLayoutSection('logs');
  };
  return (
    <div className={styles.row}>
      <Button
        icon={<Icon size={17} aria-hidden />}
        title={words.titles[kind]}
        gives={command?.type}
        disabledReason={command === null ? words.noLeader : null}
        data-fresh={ignoresClicks || undefined}
        onClick={guardClick(act)}
      >
        <span className="clip">{label}</span>
      </Button>
      {kind === 'write' && (
        <Button
          aria-label={words.otherRequest}
          title={words.otherRequest}
          aria-expanded={typing}
          onClick={() => page.setTool(typing ? 'select' : 'client')}
        >
          {typing ? <ChevronUp size={16} aria-hidden /> : <ChevronDown size={16} aria-hidden />}
        </Button>
      )}
    </div>
  );
}

/** Shows the active tool's form or hint, with a button to close it. The calm page has no toolbar that could show this. */
function ActiveToolPanel() {
  const page = usePage();
  const { request, slice } = useAllWords().yourTurn;
  const tool = usePageState((state) => state.tool);
  const { store } = useCluster();
  // The form uses a selected node as its target and a selected entry as its key. Any other selection asks for an explanation, so
  // close the form.
  useEffect(
    () =>
      store.subscribe(({ selection }, before) => {
        if (selection !== before.selection && selection !== null && selection.kind !== 'node' && selection.kind !== 'entry')
          closeRequestForm(page);
      }),
    [page, store],
  );
  const putDown = () => page.setTool('select');
  if (tool === 'select') return null;
  return tool === 'slice' ? (
    <div className={styles.line} role="status">
      {slice.hint}
      <Button onClick={putDown}>{slice.stop}</Button>
    </div>
  ) : (
    <div className={styles.request} data-region="client">
      <div className={styles.line}>
        <h3>{request.title}</h3>
        <IconButton label={request.close} shortcut="Esc" onClick={putDown}>
          <X size={16} aria-hidden />
        </IconButton>
      </div>
      <ClientBar />
    </div>
  );
}

/** Shows the invitation with ways to get started, after the user has asked for it and until playback starts. */
function GettingStarted() {
  const asked = useLayoutSectionShown('ways');
  const invites = useStatusLine((state) => state.invites);
  const playing = usePageState((state) => state.playing);
  useEffect(() => {
    if (playing) showLayoutSection('ways', false);
  }, [playing]);
  if (!asked || !invites) return null;
  return (
    <div className={styles.ways}>
      <FirstVisitInvitation />
    </div>
  );
}
