/** Loads the full layout and the phone layout lazily, because new visitors see the default, simplified layout, which needs neither. */
import { lazyComponent } from '../components/lazyComponent.tsx';
import { layoutStore } from '../state/layoutStore.ts';

export const WideLayout = lazyComponent(async () => (await import('./WideLayout.tsx')).WideLayout);
export const MobileLayout = lazyComponent(async () => (await import('./MobileLayout.tsx')).MobileLayout);
export const StageView = lazyComponent(async () => (await import('./panelParts.tsx')).StageView);
export const MobileStageFooter = lazyComponent(async () => (await import('./panelParts.tsx')).MobileStageFooter);
export const MobileClientBar = lazyComponent(async () => (await import('./panelParts.tsx')).MobileClientBar);

export async function preloadLayouts(): Promise<void> {
  await Promise.all([WideLayout, MobileLayout, StageView, MobileStageFooter, MobileClientBar].map(({ preload }) => preload()));
}

/** Loads the layout that this browser shows first, according to its saved preference and window size. */
export async function preloadFirstLayout(): Promise<void> {
  const { everything, layout } = layoutStore.getState();
  // Start these downloads now, so that they overlap with the workers' start. A failure is reported when the panel is rendered.
  if (everything) Promise.all([import('./LogsView.tsx'), import('../features/timeline/Timeline.tsx')]).catch(() => undefined);
  if (everything || layout === 'mobile') await preloadLayouts();
}
