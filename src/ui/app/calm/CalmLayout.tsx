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

/** In their order. What comes later comes at the left end, so that nothing that is there moves. */
const shown: readonly BarAction['id'][] = ['share', 'write', 'course', 'open', 'newRun'];

/** Whose page this is, the ways to other runs, and the way to everything else. */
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

// What the first screen doesn't need. It is fetched behind that, so it is there by the first click.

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

/** Time in the reader's hand. Before the first click there is only that to do. */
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

/** The one black button: *Start*, then *Pause* and *Play* in the same place. `first`: nothing has happened yet. */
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
      // Nothing was here before Start, so no click can be meant for something else.
      onClick={first ? () => page.play() : guarded(() => toggleOrAgain(page))}
    >
      {label}
    </Button>
  );
}

const QUIET_MS = 1000;

/** What is so now, in words. `first`: nothing has happened yet. `answer`: the panel about what was clicked, which takes their place. */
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

/** The page that grows with its user: what isn't needed yet isn't there, and has its name in sight. */
export function CalmLayout(props: CalmProps) {
  const page = usePage();
  const told = usePresent(docked(props.panels, 'left')).length > 0;
  // What is told opens the parts that it needs.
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

/** Nobody tells anything: the reader plays. */
function FreePlay({ layout, panels }: CalmProps) {
  const first = useFirstScreen();
  // With the client in hand, a click on a node says whom to ask.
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

/** New nodes whose timers are about to run, until the reader starts them. A pause doesn't bring it back. */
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
