/** The page with everything, and a phone's. A newcomer's first screen needs neither. */
import { lazyPart } from '../components/lazyPart.tsx';
import { roomStore } from '../state/roomStore.ts';

export const WideLayout = lazyPart(async () => (await import('./WideLayout.tsx')).WideLayout);
export const MobileLayout = lazyPart(async () => (await import('./MobileLayout.tsx')).MobileLayout);
export const StageView = lazyPart(async () => (await import('./panelParts.tsx')).StageView);
export const ReasonBelow = lazyPart(async () => (await import('./panelParts.tsx')).ReasonBelow);
export const ClientBelow = lazyPart(async () => (await import('./panelParts.tsx')).ClientBelow);

export async function preloadLayouts(): Promise<void> {
  await Promise.all([WideLayout, MobileLayout, StageView, ReasonBelow, ClientBelow].map(({ preload }) => preload()));
}

/** Fetches what this browser's first picture is made of. */
export async function preloadFirstLayout(): Promise<void> {
  const { everything, layout } = roomStore.getState();
  // Asked for now, they come while the workers start. What fails here says so where it is shown.
  if (everything) Promise.all([import('./LogsView.tsx'), import('../features/timeline/Timeline.tsx')]).catch(() => undefined);
  if (everything || layout === 'mobile') await preloadLayouts();
}
