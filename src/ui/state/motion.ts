// Hooks for animation. They move elements by the virtual clock, and decide when a change should be animated: during playback and
// single steps, but never while the user scrubs.

import { useEffect, useLayoutEffect, useRef } from 'react';
import type { Frame } from '../../session/contract/frame.ts';
import type { VirtualMs } from '../../trace/ids.ts';
import { usePage, usePageState } from './PageProvider.tsx';
import { useReducedMotion } from './layoutStore.ts';

/**
 * Returns an object whose `open` flag tells log cells whether to animate the change to the cluster state `frame`. The flag stays
 * false for users who prefer reduced motion.
 */
export function useCellAnimationFlag(frame: Frame): LogCellAnimationFlag {
  const still = useReducedMotion();
  const playing = usePageState((state) => state.playing);
  const last = useRef(frame);
  const gate = useRef<LogCellAnimationFlag>({ open: false });
  if (last.current !== frame) {
    gate.current.open = !still && shouldAnimate(last.current, frame, playing);
    last.current = frame;
  }
  return gate.current;
}

/** The fields of a cluster snapshot (`Frame`) that say where in the run it was taken. */
export type FramePositionInRun = Pick<Frame, 'eventCount' | 'branch'>;

// More events than this between two frames mean a jump, or playback too fast to follow.
const MAX_ANIMATED_EVENTS = 40;

/**
 * Returns true if the change between two displayed cluster states should be animated: a few events forward during playback, or a
 * single step while paused. Going back, or switching to another branch of the run's history, is never animated.
 */
export function shouldAnimate(before: FramePositionInRun, now: FramePositionInRun, playing: boolean): boolean {
  const steps = now.eventCount - before.eventCount;
  if (before.branch !== now.branch || steps < 1) return false;
  return playing ? steps <= MAX_ANIMATED_EVENTS : steps === 1;
}

/** Tells the cells of the log matrix whether to animate a change. The matrix sets this before the cells render. */
export interface LogCellAnimationFlag {
  open: boolean;
}

// Clock-driven animation writes directly to the DOM and bypasses React.

/**
 * The `pace` argument of `useClockAnimation` for a displayed number that counts up or down. It gives ten updates a second, which
 * is as fast as anyone reads.
 */
export const COUNTER_ANIMATION_PACE = 0;

/**
 * Calls `place` with the virtual time on every tick of the playback clock. It is also called after every render, before the
 * paint, because what it writes to the DOM isn't in the JSX. `pace` is the speed of the moving element in px per virtual ms; see
 * `PlaybackClock.subscribe`.
 */
export function useClockAnimation(place: (now: VirtualMs) => void, pace?: number): void {
  const { clock } = usePage();
  const newest = useRef({ place, pace });
  useLayoutEffect(() => {
    newest.current = { place, pace };
    place(clock.now());
  });
  useEffect(
    () =>
      clock.subscribe(
        (now) => newest.current.place(now),
        () => newest.current.pace,
      ),
    [clock],
  );
}
