/**
 * Declares the lazily loaded layouts and overlays, which are kept out of the initial bundle so that the cluster diagram appears
 * sooner. Also starts the downloads and background services that follow the first paint.
 */
import { lazyComponent } from '../components/lazyComponent.tsx';
import { loadPopupComponents } from '../components/Menu.tsx';
import type { PageController } from '../../session/contract/page.ts';
import type { FirstRenderWords } from '../../i18n/catalogue.ts';
import { preloadWords } from '../state/language.tsx';
import { preloadLayouts } from './lazyLayouts.ts';
import { panelDefinitions } from './panels.ts';

export const ComparisonLayout = lazyComponent(async () => (await import('./ComparisonLayout.tsx')).ComparisonLayout);
export const OverlayPanel = lazyComponent(async () => (await import('./OverlayPanel.tsx')).OverlayPanel);
export const OverlayPage = lazyComponent(async () => (await import('./OverlayPage.tsx')).OverlayPage);
export const Handout = lazyComponent(async () => (await import('../features/handout/Handout.tsx')).Handout);
export const Notices = lazyComponent(async () => (await import('./Notices.tsx')).Notices);
export const WorkProgressBar = lazyComponent(async () => (await import('./Notices.tsx')).WorkProgressBar);
export const ComparisonSideSwitch = lazyComponent(async () => (await import('./ComparisonLayout.tsx')).ComparisonSideSwitch);
export const GuidedLayout = lazyComponent(async () => (await import('./guided/GuidedLayout.tsx')).GuidedLayout);
export const EditorLayout = lazyComponent(async () => (await import('./editor/EditorLayout.tsx')).EditorLayout);
export const Presenter = lazyComponent(async () => (await import('./presenter/Presenter.tsx')).Presenter);

/**
 * Prefetches the code of the commonly used panels for a single cluster, the layouts, and the UI texts that aren't loaded yet.
 * Failures are ignored here, because each is requested again when it is opened.
 */
export function preloadLazyComponents(words: FirstRenderWords): void {
  preloadWords(words);
  void loadPopupComponents();
  void Promise.allSettled([preloadLayouts(), OverlayPage.preload()]);
  for (const { of, content } of panelDefinitions)
    if (of === 'cluster' && 'load' in content && content.rare !== true) content.load().catch(() => undefined);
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
