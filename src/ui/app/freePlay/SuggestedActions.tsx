// The bottom of the text column in free play, which offers actions. It grows upwards, so that its three
// buttons never move.

import { ChevronDown, ChevronUp, HardDrive, Link, Pencil, Play, Power, Split, X, Zap } from 'lucide-react';
import { memo, useEffect, useState } from 'react';
import { flushSync } from 'react-dom';
import type { Frame } from '../../../session/contract/frame.ts';
import type { PageController } from '../../../session/contract/page.ts';
import { currentLeader } from '../../../session/facts/clusterFacts.ts';
import { type SuggestedAction, suggestActions } from '../../../session/facts/suggestions.ts';
import type { RunCommand } from '../../../trace/command.ts';
import { Button } from '../../components/Button.tsx';
import { IconButton } from '../../components/Controls.tsx';
import { LiveAnnouncement } from '../../components/RichTextView.tsx';
import { useAccidentalClickGuard } from '../../components/useAccidentalClickGuard.ts';
import { ClientBar } from '../../features/client/ClientBar.tsx';
import { autoOpenPart, usePartShown, useShowsEverything } from '../../state/frameParts.ts';
import { useAllWords } from '../../state/language.tsx';
import { useCluster, useClusterState, usePage, usePageState } from '../../state/PageProvider.tsx';
import { useActionContext } from '../useActionContext.ts';
import styles from './SuggestedActions.module.css';

/** Closes the request form, which would otherwise hide the explanation of the selection. */
export function closeRequestForm(page: PageController): void {
  if (page.store.getState().tool === 'client') page.setTool('select');
}

const ACTIONS_ID = 'your-turn';

const icons = { write: Pencil, crash: Zap, restart: Power, resume: Play, freeSpace: HardDrive, cut: Split, heal: Link };

/** Lets a guided mode, such as the raftos lab, choose the actions and carry them out. */
export interface ActionScript {
  readonly suggest: (frame: Frame) => SuggestedAction[];
  /** Returns a button's label, or null for the usual one. */
  readonly label: (offer: SuggestedAction) => string | null;
  readonly act: (command: RunCommand) => void;
}

/**
 * Renders three buttons that suggest what the user could do to the cluster next, and the controls of the active tool. `away`
 * hides the three buttons to make space for an explanation.
 */
export const SuggestedActions = memo(function YourTurn({ away, script }: { away: boolean; script?: ActionScript }) {
  const led = useHadLeader();
  return (
    <div className={styles.turn}>
      <ActiveToolPanel />
      {led && !away && <ActionButtons script={script} />}
    </div>
  );
});

/** Takes keyboard users from the play button to the suggested actions, which are far from it in the tab order. Visible only with the focus. */
export function SkipToActionsButton() {
  const cluster = useCluster();
  const words = useAllWords().yourTurn;
  if (!useHadLeader()) return null;
  const skip = () => {
    // The explanation of a selection hides the actions.
    flushSync(() => cluster.select(null));
    document.querySelector<HTMLElement>(`#${ACTIONS_ID} button`)?.focus();
  };
  return (
    <span className={styles.skip}>
      <Button onClick={skip}>{words.skip}</Button>
    </span>
  );
}

/** Returns true once this run has had a leader, even if the user then rewinds to before the first election. */
function useHadLeader(): boolean {
  const setup = useClusterState((state) => state.setup);
  const led = useClusterState(({ frame }) => (frame.ledTerm ?? 0) > 0 || currentLeader(frame) !== null);
  const [ledIn, setLedIn] = useState<typeof setup | null>(null);
  if (led && ledIn !== setup) setLedIn(setup);
  return led || ledIn === setup;
}

function ActionButtons({ script }: { script: ActionScript | undefined }) {
  const words = useAllWords().yourTurn;
  // Select a JSON string, so that frames with the same suggestions don't cause a re-render.
  const offers = JSON.parse(
    useClusterState(({ frame }) => JSON.stringify((script?.suggest ?? suggestActions)(frame))),
  ) as SuggestedAction[];
  return (
    <div id={ACTIONS_ID} className={styles.offers} role="group" aria-label={words.label}>
      <h3>{words.label}</h3>
      {offers.map((offer, place) => (
        <ActionButton
          key={offers.length - place}
          offer={offer}
          hasForm={offer.kind === 'write' && offers[place + 1]?.kind !== 'write'}
          script={script}
        />
      ))}
    </div>
  );
}

function ActionButton({ offer, hasForm, script }: { offer: SuggestedAction; hasForm: boolean; script: ActionScript | undefined }) {
  const page = usePage();
  const cluster = useCluster();
  const words = useAllWords().yourTurn;
  const typing = usePageState((state) => state.tool === 'client');
  const { focusClient } = useActionContext();
  const { kind, command } = offer;
  const label = script?.label(offer) ?? words.offer(offer);
  const { ignoresClicks, guardClick } = useAccidentalClickGuard(label);
  const Icon = icons[kind];
  const act = () => {
    if (command === null) return;
    if (script !== undefined) return script.act(command);
    void cluster.command(command);
    if (kind === 'write') autoOpenPart('side');
  };
  return (
    <div className={styles.row}>
      <Button
        icon={<Icon size={17} aria-hidden />}
        title={words.titles[kind]}
        gives={command?.type}
        disabledReason={command === null ? words.noLeader : null}
        data-next={offer.isNext === true || undefined}
        data-fresh={ignoresClicks || undefined}
        onClick={guardClick(act)}
      >
        <span className="clip">{label}</span>
      </Button>
      {hasForm && (
        <Button
          aria-label={words.otherRequest}
          title={words.otherRequest}
          aria-expanded={typing}
          onClick={() => (typing ? page.setTool('select') : focusClient())}
        >
          {typing ? <ChevronUp size={16} aria-hidden /> : <ChevronDown size={16} aria-hidden />}
        </Button>
      )}
    </div>
  );
}

/** Shows the active tool's form or hint, with a button to close it. */
function ActiveToolPanel() {
  const page = usePage();
  const { request, slice } = useAllWords().yourTurn;
  const tool = usePageState((state) => state.tool);
  const { store } = useCluster();
  const isFormInSidePanel = [useShowsEverything(), usePartShown('side')].every(Boolean);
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
  if (tool === 'select' || (tool === 'client' && isFormInSidePanel)) return null;
  return tool === 'slice' ? (
    <div className={styles.line}>
      <span aria-hidden>{slice.hint}</span>
      <LiveAnnouncement text={slice.hint} minIntervalMs={0} />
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
