/**
 * Declares the lazily loaded modes and overlays, which are kept out of the initial bundle so that the cluster diagram appears
 * sooner. Also starts the downloads and background services that follow the first paint.
 */
import { lazyComponent } from '../components/lazyComponent.tsx';
import { loadPopupComponents } from '../components/Menu.tsx';
import type { PageController } from '../../session/contract/page.ts';
import type { FirstRenderWords } from '../../i18n/catalogue.ts';
import { preloadWords } from '../state/language.tsx';
import { layoutStore } from '../state/layoutStore.ts';
import { preloadFreePlay } from './freePlay/FreePlay.tsx';
import { inspectorPanel, logsPanel, type PanelDefinition, sidePanels, timelinePanel } from './panels.ts';

export const ComparisonMode = lazyComponent(async () => (await import('./comparison/ComparisonMode.tsx')).ComparisonMode);
export const OverlayPage = lazyComponent(async () => (await import('./OverlayPage.tsx')).OverlayPage);
export const Handout = lazyComponent(async () => (await import('../features/handout/Handout.tsx')).Handout);
export const Notices = lazyComponent(async () => (await import('./Notices.tsx')).Notices);
export const EngineFaultAlert = lazyComponent(async () => (await import('./EngineFaultAlert.tsx')).EngineFaultAlert);
export const WorkProgressBar = lazyComponent(async () => (await import('./Progress.tsx')).WorkProgressBar);
export const LoadingStrip = lazyComponent(async () => (await import('./Progress.tsx')).LoadingStrip);
export const GuidedMode = lazyComponent(async () => (await import('./guided/GuidedMode.tsx')).GuidedMode);
export const EditorMode = lazyComponent(async () => (await import('./editor/EditorMode.tsx')).EditorMode);
export const RecorderMode = lazyComponent(async () => (await import('./recorder/RecorderMode.tsx')).RecorderMode);
export const LabMode = lazyComponent(async () => (await import('./lab/LabMode.tsx')).LabMode);
export const Presenter = lazyComponent(async () => (await import('./presenter/Presenter.tsx')).Presenter);

/** Starts loading a panel's code. A failure is ignored here, because the code is requested again when the panel is opened. */
async function preloadPanel({ content }: PanelDefinition): Promise<void> {
  if ('load' in content && content.rare !== true) await content.load().catch(() => undefined);
}

/** Loads what the first screen shows in addition under *Show everything*, so that the downloads overlap with the workers' start. */
export async function preloadFirstScreen(): Promise<void> {
  if (!layoutStore.getState().everything) return;
  for (const panel of [logsPanel, timelinePanel]) void preloadPanel(panel);
  await preloadFreePlay();
}

/** Prefetches the rest of the frame, the commonly used panels, and the UI texts that aren't loaded yet. */
export async function preloadLazyComponents(words: FirstRenderWords): Promise<void> {
  void loadPopupComponents();
  OverlayPage.preload().catch(() => undefined);
  // On a slow connection, the text that follows Start must not share the bandwidth with panels that are still closed.
  await preloadFreePlay();
  preloadWords(words);
  await Promise.all([...sidePanels, timelinePanel, inspectorPanel].map(preloadPanel));
}

/** In production builds, caches the site for offline use and offers newer versions when they appear. */
export function startUpdateChecks(page: PageController): void {
  if (import.meta.env.PROD) import('../state/siteUpdates.ts').then((versions) => versions.watchForUpdates(page)).catch(() => undefined);
}

/**
 * Starts the services that react to changes in the open run: syncing the URL and browser history, warning if the run can't be
 * saved, and recording which Raft rules the user has seen being applied.
 */
export function startCurrentRunWatchers(page: PageController): void {
  import('./routes/runHistory.ts').then(({ BrowserHistorySync }) => new BrowserHistorySync(page)).catch(() => undefined);
  import('../state/unsavedWarning.ts').then(({ warnIfUnsaved }) => warnIfUnsaved(page)).catch(() => undefined);
  // No rule can have fired before the first event, so delay the download until then.
  const stop = page.first.store.subscribe(({ frame }) => {
    if (frame.eventCount === 0) return;
    stop();
    import('../state/rulesSeen.ts').then(({ recordSeenRaftRules }) => recordSeenRaftRules(page)).catch(() => undefined);
  });
}
