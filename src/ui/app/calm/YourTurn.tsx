/** The lower end of the words column: what the reader can do. It grows upwards, so the three buttons never move. */
import { ChevronDown, ChevronUp, Link, Pencil, Power, Split, X, Zap } from 'lucide-react';
import { memo, useEffect, useState } from 'react';
import { newestLeader } from '../../../session/facts/clusterFacts.ts';
import { type TurnOffer, turnOffers } from '../../../session/facts/yourTurn.ts';
import { Button } from '../../components/Button.tsx';
import { IconButton } from '../../components/IconButton.tsx';
import { Spoken } from '../../components/Spoken.tsx';
import { useFresh } from '../../components/useFresh.ts';
import { ClientBar } from '../../features/client/ClientBar.tsx';
import { AutopilotBar } from '../../features/faults/AutopilotBar.tsx';
import { Invitation } from '../../features/statusLine/Invitation.tsx';
import { bringPart, showPart, useCalmPart } from '../../state/calmParts.ts';
import { useCluster, usePage } from '../../state/PageProvider.tsx';
import { useStatusLine } from '../../state/statusLineStore.ts';
import { useClusterState } from '../../state/useClusterState.ts';
import { usePageState } from '../../state/usePageState.ts';
import { useAllWords } from '../../state/WordsProvider.tsx';
import styles from './YourTurn.module.css';

const icons = { write: Pencil, crash: Zap, restart: Power, cut: Split, heal: Link };

/** `away`: an answer needs the room of the three buttons. */
export const YourTurn = memo(function YourTurn({ away }: { away: boolean }) {
  const words = useAllWords().yourTurn;
  const led = useHadLeader();
  return (
    <>
      <div className={styles.turn}>
        <Ways />
        <AutopilotBar />
        <Tool />
        {led && !away && <Offers />}
      </div>
      <Spoken text={led ? words.announced : ''} quietMs={0} />
    </>
  );
});

/** From a run's first leader on, also for a reader who goes back to before that. */
function useHadLeader(): boolean {
  const setup = useClusterState((state) => state.setup);
  const led = useClusterState(({ frame }) => (frame.ledTerm ?? 0) > 0 || newestLeader(frame) !== null);
  const [ledIn, setLedIn] = useState<typeof setup | null>(null);
  if (led && ledIn !== setup) setLedIn(setup);
  return led || ledIn === setup;
}

function Offers() {
  const words = useAllWords().yourTurn;
  // Compared as text: most frames offer the same.
  const offers = JSON.parse(useClusterState(({ frame }) => JSON.stringify(turnOffers(frame)))) as TurnOffer[];
  return (
    <div className={styles.offers} role="group" aria-label={words.label}>
      <h3>{words.label}</h3>
      {offers.map((offer, place) => (
        <Offer key={place} offer={offer} />
      ))}
    </div>
  );
}

function Offer({ offer }: { offer: TurnOffer }) {
  const page = usePage();
  const cluster = useCluster();
  const words = useAllWords().yourTurn;
  const typing = usePageState((state) => state.tool === 'client');
  const { kind, command } = offer;
  const label = words.offer(offer);
  const { fresh, guarded } = useFresh(label);
  const Icon = icons[kind];
  const act = () => {
    if (command !== null) void cluster.command(command);
    if (kind === 'write') bringPart('logs');
  };
  return (
    <div className={styles.row}>
      <Button
        icon={<Icon size={17} aria-hidden />}
        title={words.titles[kind]}
        disabledReason={command === null ? words.noLeader : null}
        data-fresh={fresh || undefined}
        onClick={guarded(act)}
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

/** This page has no toolbar: the tool in hand says what it does, and how to put it down. */
function Tool() {
  const page = usePage();
  const { request, slice } = useAllWords().yourTurn;
  const tool = usePageState((state) => state.tool);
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

/** The ways to begin, for a reader who has asked for them, until one is taken. */
function Ways() {
  const asked = useCalmPart('ways');
  const invites = useStatusLine((state) => state.invites);
  const playing = usePageState((state) => state.playing);
  useEffect(() => {
    if (playing) showPart('ways', false);
  }, [playing]);
  if (!asked || !invites) return null;
  return (
    <div className={styles.ways}>
      <Invitation />
    </div>
  );
}
