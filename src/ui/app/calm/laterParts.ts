/** What the first screen doesn't need. It is fetched behind that, so it is there by the first click. */
import { lazyPart } from '../../components/lazyPart.ts';

export const Questions = lazyPart(async () => (await import('./Questions.tsx')).Questions);
export const Answer = lazyPart(async () => (await import('./Questions.tsx')).Answer);
export const YourTurn = lazyPart(async () => (await import('./YourTurn.tsx')).YourTurn);
export const LogsSide = lazyPart(async () => (await import('./LogsSide.tsx')).LogsSide);
export const TimeStrip = lazyPart(async () => (await import('./TimeSide.tsx')).TimeStrip);
export const TimeLanes = lazyPart(async () => (await import('./TimeSide.tsx')).TimeLanes);
export const StepsAndSpeed = lazyPart(async () => (await import('./TimeSide.tsx')).StepsAndSpeed);

export function preloadCalmParts(): void {
  void Promise.allSettled([Questions, Answer, LogsSide, TimeStrip, TimeLanes, StepsAndSpeed].map(({ preload }) => preload()));
}
