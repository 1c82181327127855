/**
 * The calm page, the simplified layout that new visitors see. It starts with the stage, a short text and a Start button, and adds
 * the logs and the timeline when the user first needs them.
 */
import { PanelRight, Pause, Play, RotateCcw, Search } from 'lucide-react';
import { useEffect, useState } from 'react';
import { plainText } from '../../../i18n/text.ts';
import { Button, Kbd } from '../../components/Button.tsx';
import { Glossed } from '../../components/Glossed.tsx';
import { Late, lazyPart, WhenIdle } from '../../components/lazyPart.tsx';
import { Said, Spoken } from '../../components/Said.tsx';
import { useFresh } from '../../components/useFresh.ts';
import { HeadlineTitle, useHeadline } from '../../features/stage/Caption.tsx';
import { StageField } from '../../features/stage/StagePanel.tsx';
import { usePlaying } from '../../features/transport/usePlaying.ts';
import { CalmPage, choosePart, followParts, useCalmPart } from '../../state/calmParts.ts';
import { useWords } from '../../state/language.tsx';
import { useClusterState, usePage, usePageState } from '../../state/PageProvider.tsx';
import type { LayoutName } from '../../state/roomStore.ts';
import { toggleOrAgain } from '../../state/storyWalk.ts';
import { openDialog } from '../../state/uiStore.ts';
import type { BarAction } from '../actions.ts';
import { EverythingSwitch, PlainBar } from '../BarParts.tsx';
import { ToldLayout } from '../lazyParts.ts';
import { docked, type Panel, usePresent } from '../panel.ts';
import { useActionMenu } from '../useActionMenu.ts';
import { CalmFrame } from './CalmFrame.tsx';
import styles from './CalmLayout.module.css';
import nowColumnStyles from './NowColumn.module.css';

/** The top bar's buttons, from left to right. Share appears later, so it is leftmost, where it doesn't shift the others. */
const shown: readonly BarAction['id'][] = ['share', 'write', 'course', 'open', 'newRun'];

/** Renders the calm page's top bar: buttons that open other runs, the command palette, and the switch to the full layout. */
function CalmBar() {
  const words = useWords();
  const { bar } = words.app;
  const title = useClusterState((state) => state.title);
  const begun = useClusterState((state) => state.frame.eventCount > 0);
  const menu = useActionMenu('wide');
  const all = [...menu('runs'), ...menu('export')];
  return (
    <PlainBar
      title={
        title !== null && (
          <p className={`${styles.title} clip`} title={title}>
            {title}
          </p>
        )
      }
    >
      <nav className={styles.actions} aria-label={bar.label}>
        {shown.map((id) => {
          const entry = all.find(({ action }) => action.id === id);
          if (entry?.action.icon === undefined || (id === 'share' && !begun)) return null;
          const { Icon, px } = entry.action.icon;
          const { label, title: tip } = bar.buttons[id];
          return (
            <Button key={id} data-anchor={id} look="quiet" icon={<Icon size={px} />} title={tip} onClick={entry.run}>
              {label}
            </Button>
          );
        })}
        <button type="button" className={styles.find} data-anchor="palette" aria-haspopup="dialog" onClick={() => openDialog('palette')}>
          <Search size={15} aria-hidden />
          <span>{words.calm.find}</span>
          <Kbd>Ctrl K</Kbd>
        </button>
        <EverythingSwitch />
      </nav>
    </PlainBar>
  );
}

// The first screen doesn't need these. They are prefetched after it is painted, so that they are ready by the first click.

const Questions = lazyPart(async () => (await import('./Questions.tsx')).Questions);
const Answer = lazyPart(async () => (await import('./Questions.tsx')).Answer);
const YourTurn = lazyPart(async () => (await import('./Questions.tsx')).YourTurn);
const LogsSide = lazyPart(async () => (await import('./CalmSides.tsx')).LogsSide);
const TimeStrip = lazyPart(async () => (await import('./CalmSides.tsx')).TimeStrip);
const TimeLanes = lazyPart(async () => (await import('./CalmSides.tsx')).TimeLanes);
const StepsAndSpeed = lazyPart(async () => (await import('./CalmSides.tsx')).StepsAndSpeed);

function PreloadCalmParts(): null {
  useEffect(() => {
    void Promise.allSettled([Questions, Answer, LogsSide, TimeStrip, TimeLanes, StepsAndSpeed].map(({ preload }) => preload()));
  }, []);
  return null;
}

/** Renders the playback controls. Before the run has started (`first`), there is only the Start button. */
function Foot({ first }: { first: boolean }) {
  return (
    <div className={styles.foot}>
      <PlayWord first={first} />
      <Late>{!first && <StepsAndSpeed />}</Late>
    </div>
  );
}

const icons = {
  play: <Play size={16} fill="currentColor" />,
  off: <Play size={16} fill="currentColor" />,
  pause: <Pause size={16} fill="currentColor" strokeWidth={1} />,
  again: <RotateCcw size={16} />,
};

/** Renders the primary button, which reads *Start* before the run has started (`first`), and then *Pause* or *Play*. */
function PlayWord({ first }: { first: boolean }) {
  const page = usePage();
  const { transport, calm } = useWords();
  const does = usePlaying();
  const { fresh, guarded } = useFresh(does);
  const label = { play: first ? calm.start : transport.play, off: transport.play, pause: transport.pause, again: calm.again }[does];
  const title = {
    play: first ? calm.startTitle : transport.playTitle(false),
    off: undefined,
    pause: transport.playTitle(true),
    again: transport.again,
  };
  return (
    <Button
      look="strong"
      icon={icons[does]}
      className={styles.play}
      data-fresh={(fresh && !first) || undefined}
      title={title[does]}
      disabledReason={does === 'off' ? transport.atEnd : null}
      // Start needs no guard against stray clicks, because it didn't replace another button.
      onClick={first ? () => page.play() : guarded(() => toggleOrAgain(page))}
    >
      {label}
    </Button>
  );
}

const QUIET_MS = 1000;

/**
 * Renders the text column, which describes the cluster's current state, or introduces Raft before the run has started (`first`).
 * The panel `answer`, which explains the selection, replaces that text.
 */
function NowColumn({ first, answer }: { first: boolean; answer: Panel | null }) {
  const { title, detail } = useHeadline();
  const { now, first: words } = useWords().calm;
  const computers = useClusterState((state) => state.frame.nodes.length);
  const sentences = title.map(({ text }) => plainText(text));
  const spoken = first ? `${words.sentence(computers)} ${words.then}` : [...sentences, plainText(detail)].join(' ');
  return (
    <section className={nowColumnStyles.column} aria-label={now} data-region="now">
      {answer !== null ? (
        <Late>
          <Answer panel={answer} back={sentences[0] ?? now} />
        </Late>
      ) : first ? (
        <div key="first" className={nowColumnStyles.first}>
          <h2 className={nowColumnStyles.sentence}>{words.sentence(computers)}</h2>
          <p className={nowColumnStyles.then}>{words.then}</p>
        </div>
      ) : (
        <div key="now" className={nowColumnStyles.now}>
          <h2 className={nowColumnStyles.title}>
            <HeadlineTitle title={title} explained />
          </h2>
          <p className={nowColumnStyles.detail}>
            {detail.map((part, i) => (typeof part === 'string' ? <Glossed key={i} text={part} /> : <Said key={i} text={[part]} />))}
          </p>
          <Late>
            <Questions />
          </Late>
        </div>
      )}
      <WhenIdle>
        <Late>
          <YourTurn away={answer !== null} />
        </Late>
      </WhenIdle>
      <Spoken text={spoken} quietMs={QUIET_MS} first={spoken} />
    </section>
  );
}

interface CalmProps {
  readonly layout: Exclude<LayoutName, 'mobile'>;
  readonly panels: readonly Panel[];
}

/** Renders the calm page: the guided layout for a lesson, story or task, and free play otherwise. */
export function CalmLayout(props: CalmProps) {
  const page = usePage();
  const told = usePresent(docked(props.panels, 'left')).length > 0;
  // Lessons and stories open the parts that they need themselves.
  useEffect(() => (told ? undefined : followParts(page)), [page, told]);
  return (
    <CalmPage value>
      {told ? <ToldLayout {...props} /> : <FreePlay {...props} />}
      <WhenIdle>
        <PreloadCalmParts />
      </WhenIdle>
    </CalmPage>
  );
}

/** Renders the calm page when no lesson, story or task is open. */
function FreePlay({ layout, panels }: CalmProps) {
  const first = useFirstScreen();
  // While the request form is open, clicking a node picks the request's target and doesn't open the inspector.
  const typing = usePageState((state) => state.tool === 'client');
  const [over = null] = usePresent(docked(panels, 'over'));
  const answer = typing ? null : over;
  const logs = useCalmPart('logs');
  const lanes = useCalmPart('timeline');
  return (
    <CalmFrame
      layout={layout}
      bare={first && !logs && !lanes && answer === null}
      lanes={lanes}
      bar={<CalmBar />}
      column={<NowColumn first={first} answer={answer} />}
      foot={<Foot first={first} />}
      stage={
        <>
          <StageField />
          {!logs && !first && <LogsButton />}
        </>
      }
      logs={
        logs ? (
          <Late>
            <LogsSide panels={panels} />
          </Late>
        ) : null
      }
      time={<Late>{lanes ? <TimeLanes panels={panels} /> : !first && <TimeStrip />}</Late>}
    />
  );
}

/** Returns true for a fresh cluster that the user hasn't started yet. Pausing afterwards doesn't make it true again. */
function useFirstScreen(): boolean {
  const setup = useClusterState((state) => state.setup);
  const playing = usePageState((state) => state.playing);
  const untouched = useClusterState(
    ({ frame }) => frame.endEvents === 0 && frame.nextEventAt !== null && frame.nodes.every(({ currentTerm }) => currentTerm === 0),
  );
  const [started, setStarted] = useState<typeof setup | null>(null);
  if (playing && started !== setup) setStarted(setup);
  return untouched && !playing && started !== setup;
}

function LogsButton() {
  const { logs: words } = useWords().calm;
  return (
    <Button look="quiet" className={styles.logs} title={words.openTitle} onClick={({ detail }) => detail < 2 && choosePart('logs', true)}>
      {words.open}
      <PanelRight size={15} aria-hidden />
    </Button>
  );
}
