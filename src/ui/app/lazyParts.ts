/**
 * Layouts that come in files of their own, so that the stage is there sooner;
 * and what is fetched after the first picture, before anybody wants it.
 */
import { lazyPart } from '../components/lazyPart.tsx';
import { loadOverlays } from '../components/Menu.tsx';
import type { Page } from '../../session/contract/page.ts';
import type { FirstWords } from '../../i18n/catalogue.ts';
import { preloadWords } from '../state/language.tsx';
import { preloadLayouts } from './layouts.ts';
import { panels } from './panels.ts';

export const CompareWide = lazyPart(async () => (await import('./CompareWide.tsx')).CompareWide);
export const OverPanel = lazyPart(async () => (await import('./OverPanel.tsx')).OverPanel);
export const OverRunPage = lazyPart(async () => (await import('./OverRunPage.tsx')).OverRunPage);
export const Handout = lazyPart(async () => (await import('../features/handout/Handout.tsx')).Handout);
export const Notices = lazyPart(async () => (await import('./Notices.tsx')).Notices);
export const WorkStrip = lazyPart(async () => (await import('./Notices.tsx')).WorkStrip);
export const CompareSwitch = lazyPart(async () => (await import('./CompareWide.tsx')).CompareSwitch);
export const ToldLayout = lazyPart(async () => (await import('./guided/ToldLayout.tsx')).ToldLayout);
export const WriteFrame = lazyPart(async () => (await import('./editor/WriteFrame.tsx')).WriteFrame);
export const Presenter = lazyPart(async () => (await import('./presenter/Presenter.tsx')).Presenter);

/** Fetches one cluster's panels and the rest of the words in the background. What can't be fetched now is asked for again when it is opened. */
export function preloadParts(words: FirstWords): void {
  preloadWords(words);
  void loadOverlays();
  void Promise.allSettled([preloadLayouts(), OverRunPage.preload()]);
  for (const { of, content } of panels)
    if (of === 'cluster' && 'load' in content && content.rare !== true) content.load().catch(() => undefined);
}

/** In the built site: this browser keeps all of it, and newer versions are offered. */
export function followVersions(page: Page): void {
  if (import.meta.env.PROD) import('../state/newerVersion.ts').then((versions) => versions.followVersions(page)).catch(() => undefined);
}

/** From now on the address and the browser's history go with the runs that are opened, and the rules that they show are remembered. */
export function followRuns(page: Page): void {
  import('../state/address/runHistory.ts').then(({ RunHistory }) => new RunHistory(page)).catch(() => undefined);
  import('../state/unkept.ts').then(({ warnUnkept }) => warnUnkept(page)).catch(() => undefined);
  // Before the first event no rule has been at work.
  const stop = page.first.store.subscribe(({ frame }) => {
    if (frame.eventCount === 0) return;
    stop();
    import('../state/rulesSeen.ts').then(({ keepRulesSeen }) => keepRulesSeen(page)).catch(() => undefined);
  });
}
