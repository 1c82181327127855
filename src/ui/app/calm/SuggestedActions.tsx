// The bottom of the text column in the default, simplified layout, which offers actions. It grows upwards, so that its three
// buttons never move.

import { ChevronDown, ChevronUp, Link, Pencil, Power, Split, X, Zap } from 'lucide-react';
import { memo, useEffect, useState } from 'react';
import type { PageController } from '../../../session/contract/page.ts';
import { currentLeader } from '../../../session/facts/clusterFacts.ts';
import { type SuggestedAction, suggestActions } from '../../../session/facts/suggestions.ts';
import { Button } from '../../components/Button.tsx';
import { IconButton } from '../../components/Controls.tsx';
import { LiveAnnouncement } from '../../components/RichTextView.tsx';
import { useAccidentalClickGuard } from '../../components/useAccidentalClickGuard.ts';
import { ClientBar } from '../../features/client/ClientBar.tsx';
import { RandomFaultsStatusBar } from '../../features/faults/FaultButtons.tsx';
import { FirstVisitInvitation } from '../../features/statusLine/StatusLine.tsx';
import { autoOpenLayoutSection, showLayoutSection, useLayoutSectionShown } from '../../state/calmParts.ts';
import { useAllWords, useNarrationWords } from '../../state/language.tsx';
import { useCluster, useClusterState, usePage, usePageState } from '../../state/PageProvider.tsx';
import { useStatusLine } from '../../state/statusLineStore.ts';
import styles from './Questions.module.css';

/** Closes the request form, which would otherwise hide the explanation of the selection. */
export function closeRequestForm(page: PageController): void {
  if (page.store.getState().tool === 'client') page.setTool('select');
}

const icons = { write: Pencil, crash: Zap, restart: Power, cut: Split, heal: Link };

/**
 * Renders three buttons that suggest what the user could do to the cluster next, and the controls of the active tool. `away`
 * hides the three buttons to make space for an explanation.
 */
export const SuggestedActions = memo(function YourTurn({ away }: { away: boolean }) {
  const words = useNarrationWords();
  const led = useHadLeader();
  const canWrite = useClusterState(({ frame }) => currentLeader(frame) !== null);
  return (
    <>
      <div className={styles.turn}>
        <GettingStarted />
        <RandomFaultsStatusBar />
        <ActiveToolPanel />
        {led && !away && <ActionButtons />}
      </div>
      <LiveAnnouncement text={canWrite ? words.canWrite : ''} minIntervalMs={0} />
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
