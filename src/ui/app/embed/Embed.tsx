// A run inside another page: how it starts, its panels and its controls.

import { lazy, type MouseEvent, Suspense, type SyntheticEvent, use, useMemo, useRef } from 'react';
import type { Root } from 'react-dom/client';
import type { Page } from '../../../session/contract/page.ts';
import { createBrowserPage } from '../../../session/page/browserPage.ts';
import { firstVisitSetup } from '../../../session/page/opening.ts';
import { Fetching, Late, lazyPart } from '../../components/lazyPart.tsx';
import { Caption } from '../../features/stage/Caption.tsx';
import { StageField } from '../../features/stage/StagePanel.tsx';
import { useStory } from '../../features/story/StoryText.tsx';
import { PlayButtons } from '../../features/transport/PlayButtons.tsx';
import { Strip } from '../../features/transport/Strip.tsx';
import { openAddress } from '../../state/address/openAddress.ts';
import { addressOfRun, namedOnShow } from '../../state/address/shareable.ts';
import { type EmbedPanel, wishesIn } from '../../state/embed/wishes.ts';
import { loadWords, useWords } from '../../state/language.tsx';
import { useClusterState, usePage, usePageState } from '../../state/PageProvider.tsx';
import { goToMoment } from '../../state/storyWalk.ts';
import { useNodesFrame } from '../../state/timelineStore.ts';
import { useBox } from '../../state/useBox.ts';
import { App } from '../App.tsx';
import { Logo } from '../BarParts.tsx';
import { ErrorBoundary, Failure } from '../ErrorBoundary.tsx';
import { Notices, WorkStrip } from '../lazyParts.ts';
import { noticeText } from '../noticeText.ts';
import { follow, hear, tell } from './embedTalk.ts';
import styles from './Embed.module.css';

/** Leads to the whole page, at the moment on show when it is used. */
function OpenLink() {
  const page = usePage();
  const words = useWords().app.embedded;
  // Written when it is wanted: the link holds the run, which would be much work for each moment.
  const renew = ({ currentTarget }: SyntheticEvent<HTMLAnchorElement>) => {
    currentTarget.href = addressOf(page);
  };
  return (
    <a
      className={styles.open}
      href={addressOf(page)}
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

function addressOf(page: Page): string {
  const whole = location.origin + location.pathname;
  return page.toSavedRun() === null
    ? whole
    : whole + addressOfRun(page, { branches: true, moment: true, view: namedOnShow(page) === null });
}

/** Time in one row: steps, chapters, and the run as a line unless a timeline has that. */
function Controls({ strip }: { strip: boolean }) {
  const { app } = useWords();
  return (
    <footer className={styles.controls} role="group" aria-label={app.regions.time}>
      <PlayButtons keyless />
      <Chapters />
      <div className={styles.strip}>{strip && <Strip bare />}</div>
      <OpenLink />
    </footer>
  );
}

/** Each leads to where its chapter ends, which is what the chapter is about. */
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
          onClick={() => goToMoment(page, row.at)}
        >
          {row.letter}
        </button>
      ))}
    </div>
  );
}

/** px of a cell: of a short log, and where more columns want room. */
const CELL = { few: 44, many: 38 } as const;
const FEW = 4;
/** px of a row: what cells and their marks need, and what is enough. */
const PITCH = { least: 42, most: 51 } as const;

/** Every node's log as it is on the disks, in rows as high as there is room for. */
const Logs = lazy(async () => {
  const { axisOf, LogMatrix, sizesFor } = await import('../LogsView.tsx');
  return {
    default: function Logs() {
      const frame = useNodesFrame();
      const place = useRef<HTMLDivElement>(null);
      const height = useBox(place)?.height ?? 0;
      const count = frame.nodes.length;
      const { base, last } = axisOf(frame.nodes);
      const cell = last - base <= FEW ? CELL.few : CELL.many;
      const sizes = useMemo(() => {
        const usual = sizesFor(count, cell, 'usual');
        const room = Math.floor((height - usual.heads - usual.foot) / count);
        return { ...usual, pitch: Math.min(PITCH.most, Math.max(PITCH.least, room)) };
      }, [count, cell, height]);
      return (
        <div ref={place} className={styles.logsLogs}>
          <LogMatrix frame={frame} sizes={sizes} view="disks" />
        </div>
      );
    },
  };
});

const Timeline = lazyPart(async () => (await import('../../features/timeline/Timeline.tsx')).Timeline);

interface EmbedProps {
  /** Why there is no run to be seen; null: there is one. */
  readonly opening: Promise<string | null>;
  readonly panels: readonly EmbedPanel[];
}

/** A run in a frame of another page: what happens in a sentence, the panels that were asked for, and one row of controls. */
function Embed({ opening, panels }: EmbedProps) {
  return (
    <div className={styles.page} data-embed onClick={giveFocusBack}>
      <Suspense fallback={<main aria-busy="true" />}>
        <Opened opening={opening} panels={panels} />
      </Suspense>
      <Late>
        <WorkStrip />
      </Late>
    </div>
  );
}

/** After a click keys are for the page around again: arrows go on turning its slides. A click by a key or a screen reader has no `detail`. */
function giveFocusBack({ detail }: MouseEvent): void {
  // What somebody has selected is there to be copied.
  if (detail > 0 && getSelection()?.isCollapsed !== false) parent.focus();
}

function Opened({ opening, panels }: EmbedProps) {
  const trouble = use(opening);
  const page = usePage();
  const { failure } = useWords();
  const engine = usePageState((state) => state.trouble);
  if (trouble !== null) return <Unopened why={trouble} />;
  if (engine?.is === 'died') {
    const [sentence = failure.noReason] = engine.reason.split('\n');
    return (
      <Failure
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
        <Caption />
      </header>
      <Panels panels={panels} />
      <Controls strip={!panels.includes('timeline')} />
      <Late>
        <Notices />
      </Late>
    </>
  );
}

function Panels({ panels }: Pick<EmbedProps, 'panels'>) {
  const { app, stage } = useWords();
  const nodes = useClusterState(({ frame }) => frame.nodes.length);
  const views = {
    // To be looked at: where one acts is a click away, and a page's figure stays as its author left it.
    stage: (
      <div className={styles.look} role="img" aria-label={stage.cluster(nodes)}>
        <div className={styles.look} inert>
          <StageField />
        </div>
      </div>
    ),
    logs: <Logs />,
    timeline: <Timeline />,
  } satisfies Record<EmbedPanel, React.ReactNode>;
  return (
    <main className={styles.panels} data-shows={panels.join(' ')}>
      {panels.map((panel) => (
        <section key={panel} className={styles[panel]} aria-label={app.panels[panel].label}>
          <ErrorBoundary part={app.panels[panel].part}>
            <Suspense fallback={<Fetching />}>{views[panel]}</Suspense>
          </ErrorBoundary>
        </section>
      ))}
    </main>
  );
}

function Unopened({ why }: { why: string }) {
  return (
    <main className={styles.unopened} role="alert">
      <p>{why}</p>
      <OpenLink />
    </main>
  );
}

// The page inside another one (`?embed=1`): its run and no more of it. It keeps nothing, hears no keys but on its own controls, and starts
// its cluster when somebody comes to see it, so that a page can have many. docs/embedding.md

export async function startEmbed(root: Root): Promise<void> {
  const page = createBrowserPage();
  const words = await loadWords('first');
  const { wishes, defect } = wishesIn(location.search);
  page.setTheme(wishes.theme);
  const opening = inView().then(() => openRun(page));
  root.render(
    <App page={page} words={words}>
      <Embed opening={opening} panels={wishes.panels} />
    </App>,
  );
  // Opened by itself, it has nobody to talk to.
  const around = parent === window ? null : parent;
  if (around !== null) hear(around, page, opening);
  const trouble = await opening;
  if (trouble !== null) {
    if (around !== null) tell(around, { type: 'error', error: trouble });
    return;
  }
  if (defect !== null) page.notify('bad', defect);
  if (around !== null) follow(around, page, words);
  if (wishes.autoplay && !matchMedia('(prefers-reduced-motion: reduce)').matches) page.play();
}

/** Somebody sees a part of this frame. */
function inView(): Promise<void> {
  return new Promise((resolve) => {
    const observer = new IntersectionObserver((entries) => {
      if (!entries.some(({ isIntersecting }) => isIntersecting)) return;
      observer.disconnect();
      resolve();
    });
    observer.observe(document.documentElement);
  });
}

/** Opens the run of the address, or without one the first run. Gives why there is none to be seen; null: there is. */
async function openRun(page: Page): Promise<string | null> {
  const { hash } = location;
  if (hash.length <= 1) {
    await page.newRun(firstVisitSetup);
    return null;
  }
  if (await openAddress(page, hash)) {
    // There is room for one cluster.
    page.endComparison();
    return null;
  }
  const said = page.store.getState().notices.at(-1);
  return said === undefined ? (await loadWords('asked')).share.trouble({ kind: 'noRun' }) : noticeText(said, await loadWords('notices'));
}
