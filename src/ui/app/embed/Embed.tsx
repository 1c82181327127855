// Renders the embedded page (`?embed=1`), which shows one run in an iframe with the requested panels and a row of controls.

import { lazy, type ReactNode, type SyntheticEvent, use, useMemo, useRef, useState } from 'react';
import type { PageController } from '../../../session/contract/page.ts';
import { Button } from '../../components/Button.tsx';
import { LoadingFallback, LazyBoundary, lazyComponent } from '../../components/lazyComponent.tsx';
import { RetryingSuspense } from '../../components/RetryingSuspense.tsx';
import { AutoSizedStage } from '../../features/stage/AutoSizedStage.tsx';
import { useStory } from '../../features/story/StoryParts.tsx';
import { PlayButton } from '../../features/transport/PlayButton.tsx';
import { StepBackButton, StepForwardButton } from '../../features/transport/StepButtons.tsx';
import { MiniTimeline } from '../../features/transport/MiniTimeline.tsx';
import { shareUrlHashOf, currentShortUrlHash } from '../../state/address/shareLinks.ts';
import type { EmbedPanel } from '../../state/embed/embedOptions.ts';
import { useAllWords, useWords } from '../../state/language.tsx';
import { useClusterState, usePage, usePageState } from '../../state/PageProvider.tsx';
import { goToStoryMoment } from '../../state/storyNavigation.ts';
import { useFrameIgnoringHeartbeats } from '../../state/timelineStore.ts';
import { useElementSize } from '../../state/useElementSize.ts';
import { useEnabledBugs } from '../../state/useEnabledBugs.ts';
import { Logo } from '../frame/TopBar.tsx';
import { ErrorBoundary, ErrorPanel } from '../ErrorBoundary.tsx';
import { Notices, WorkProgressBar } from '../lazyParts.ts';
import { toggleEmbedPlayback } from './embedMessaging.ts';
import { StandaloneHeadline } from '../StandaloneHeadline.tsx';
import styles from './Embed.module.css';

/** Links to the full page, at the moment that is shown when the link is used. */
function OpenLink() {
  const page = usePage();
  const words = useWords().app.embedded;
  // Update the URL only on use. It encodes the whole run, which is too expensive to do for every frame.
  const renew = ({ currentTarget }: SyntheticEvent<HTMLAnchorElement>) => {
    currentTarget.href = fullPageUrl(page);
  };
  return (
    <a
      className={styles.open}
      href={fullPageUrl(page)}
      target="_blank"
      rel="noopener"
      title={words.openTitle}
      onPointerDown={renew}
      onClick={renew}
    >
      <Logo />
      <span>{words.open}</span>
    </a>
  );
}

function fullPageUrl(page: PageController): string {
  const whole = location.origin + location.pathname;
  // If the run wasn't opened here, for example because its code was declined, the full page may still open it.
  return page.toSavedRun() === null
    ? whole + location.hash
    : whole + shareUrlHashOf(page, { branches: true, moment: true, view: currentShortUrlHash(page) === null });
}

/**
 * Renders the row of playback controls and chapter buttons. `strip` adds a one-line timeline, for embeds without the timeline panel.
 * `children` come before the link to the full page.
 */
function Controls({ strip, children }: { strip: boolean; children: ReactNode }) {
  const { app } = useWords();
  return (
    <footer className={styles.controls} role="group" aria-label={app.regions.time}>
      <div className={styles.buttons}>
        <StepBackButton hideShortcuts />
        <PlayButton variant="icon" className={styles.play} onToggle={toggleEmbedPlayback} />
        <StepForwardButton hideShortcuts />
      </div>
      <Chapters />
      <div className={styles.rest}>
        <div className={styles.strip}>{strip && <MiniTimeline bare />}</div>
        {children}
        <OpenLink />
      </div>
    </footer>
  );
}

/** Renders a button for each chapter. It jumps to the chapter's end, the moment that the chapter describes. */
function Chapters() {
  const page = usePage();
  const words = useWords().story;
  const view = useStory();
  const chapters = view?.rows.filter((row) => row.kind === 'chapter') ?? [];
  if (chapters.length === 0) return null;
  return (
    <div className={styles.chapters} role="group" aria-label={words.chapters}>
      {chapters.map((row) => (
        <button
          key={row.letter}
          type="button"
          aria-current={row === view?.open ? 'step' : undefined}
          aria-label={words.chapter(row.letter, row.chapter.name)}
          title={words.chapter(row.letter, row.chapter.name)}
          onClick={() => goToStoryMoment(page, row.at)}
        >
          {row.letter}
        </button>
      ))}
    </div>
  );
}

/** Width of a log cell in px, for a short log and for a longer one. */
const CELL = { few: 44, many: 38 } as const;
const FEW = 4;
/** The space on each side of the logs, in px. */
const PADDING = 16;
/** In a narrower panel, the style sheet hides the notes beside entries, and the cells can take their space. */
const NOTES_FROM_WIDTH = 400;
/** Minimum and maximum height of a log row, in px. */
const PITCH = { min: 38, max: 51 } as const;

/** Shows every node's log as stored on its disk, with rows as tall as the space allows. */
const Logs = lazy(async () => {
  const { chooseCellWidth, logColumnRangeOf, LogMatrix, matrixSizesFor } = await import('../LogsView.tsx');
  return {
    default: function Logs() {
      const frame = useFrameIgnoringHeartbeats();
      const place = useRef<HTMLDivElement>(null);
      const { width = 0, height = 0 } = useElementSize(place) ?? {};
      const count = frame.nodes.length;
      const { base, last, hasSnapshot } = logColumnRangeOf(frame.nodes);
      const least = last - base <= FEW ? CELL.few : CELL.many;
      const widest = chooseCellWidth(width - 2 * PADDING, last - base + (hasSnapshot ? 1 : 0), true);
      const cell = width < NOTES_FROM_WIDTH ? Math.max(least, widest) : least;
      const sizes = useMemo(() => {
        const usual = matrixSizesFor(count, cell, 'usual');
        const room = Math.floor((height - usual.columnHeaderHeight - usual.footerHeight) / count);
        return { ...usual, rowPitch: Math.min(PITCH.max, Math.max(PITCH.min, room)) };
      }, [count, cell, height]);
      return (
        <div ref={place} className={styles.logsLogs}>
          <LogMatrix frame={frame} sizes={sizes} view="disks" />
        </div>
      );
    },
  };
});

const Timeline = lazyComponent(async () => (await import('../../features/timeline/Timeline.tsx')).Timeline);

export interface EmbedOpenResult {
  /** The reason why the run couldn't be opened, or null if it is open. */
  readonly error: string | null;
  /** True if the address names a comparison, of which an embed shows only the first cluster. */
  readonly isFromComparison: boolean;
}

interface EmbedProps {
  readonly opening: Promise<EmbedOpenResult>;
  readonly panels: readonly EmbedPanel[];
}

/** Renders the embedded run: a caption, the requested panels and one row of controls. */
export function Embed({ opening, panels }: EmbedProps) {
  const { loading } = useWords().app;
  return (
    <div className={styles.page} data-embed>
      <RetryingSuspense
        fallback={
          <main aria-busy="true" className={styles.loading}>
            {loading}
          </main>
        }
      >
        <EmbedContent opening={opening} panels={panels} />
      </RetryingSuspense>
      <LazyBoundary>
        <WorkProgressBar />
      </LazyBoundary>
    </div>
  );
}

function EmbedContent({ opening, panels }: EmbedProps) {
  const { error: openError, isFromComparison } = use(opening);
  const page = usePage();
  const { app, failure } = useWords();
  // A narrow frame has room for either the nodes or the logs.
  const [prefersLogs, setPrefersLogs] = useState(false);
  const engine = usePageState((state) => state.trouble);
  if (openError !== null) return <OpenError why={openError} />;
  if (engine?.is === 'died') {
    const [sentence = failure.noReason] = engine.reason.split('\n');
    return (
      <ErrorPanel
        what={failure.engine}
        sentence={sentence}
        details={engine.reason}
        words={failure}
        onRetry={() => void page.restartEngine()}
      />
    );
  }
  return (
    <>
      <header className={styles.caption}>
        <LazyBoundary>
          <RunConditions isFromComparison={isFromComparison} />
        </LazyBoundary>
        <StandaloneHeadline />
      </header>
      <Panels panels={panels} prefersLogs={prefersLogs} />
      <Controls strip={!panels.includes('timeline')}>
        {panels.includes('stage') && panels.includes('logs') && (
          <Button className={styles.logsSwitch} aria-pressed={prefersLogs} onClick={() => setPrefersLogs(!prefersLogs)}>
            {app.panels.logs.label}
          </Button>
        )}
      </Controls>
      <LazyBoundary>
        <Notices />
      </LazyBoundary>
    </>
  );
}

/** Says what a reader needs to know before blaming Raft: that a bug is on, or that this is one side of a comparison. */
function RunConditions({ isFromComparison }: Pick<EmbedOpenResult, 'isFromComparison'>) {
  const { zoo, frame, app } = useAllWords();
  const bugs = useEnabledBugs();
  const title = useClusterState((state) => state.title) ?? app.regions.comparison;
  const text = [
    ...(isFromComparison ? [frame.ofFirstCluster(title)] : []),
    ...(bugs.length > 0 ? [`${zoo.on(bugs.length)}: ${bugs.join(', ')}`] : []),
  ];
  return text.length > 0 && <p className={`${styles.conditions} clip`}>{text.join(' · ')}</p>;
}

function Panels({ panels, prefersLogs }: Pick<EmbedProps, 'panels'> & { readonly prefersLogs: boolean }) {
  const { app, stage } = useWords();
  const nodes = useClusterState(({ frame }) => frame.nodes.length);
  const views = {
    // The stage is read-only, so that the figure stays as its author made it. The full page is one click away.
    stage: (
      <div className={styles.look} role="img" aria-label={stage.cluster(nodes)}>
        <div className={styles.look} inert>
          <AutoSizedStage />
        </div>
      </div>
    ),
    logs: <Logs />,
    timeline: <Timeline />,
  } satisfies Record<EmbedPanel, ReactNode>;
  return (
    <main className={styles.panels} data-shows={panels.join(' ')} data-prefers-logs={prefersLogs || undefined}>
      {panels.map((panel) => (
        <section key={panel} className={styles[panel]} aria-label={app.panels[panel].label}>
          <ErrorBoundary part={app.panels[panel].part}>
            <RetryingSuspense fallback={<LoadingFallback />}>{views[panel]}</RetryingSuspense>
          </ErrorBoundary>
        </section>
      ))}
    </main>
  );
}

function OpenError({ why }: { why: string }) {
  return (
    <main className={styles.unopened} role="alert">
      <p>{why}</p>
      <OpenLink />
    </main>
  );
}
