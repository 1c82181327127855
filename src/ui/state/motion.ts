// Hooks for animation. They move elements by the virtual clock, and decide when a change should be animated: during playback and
// single steps, but never while the user scrubs.

import { useEffect, useLayoutEffect, useRef } from 'react';
import type { Frame } from '../../session/contract/frame.ts';
import type { VirtualMs } from '../../trace/ids.ts';
import { usePage, usePageState } from './PageProvider.tsx';
import { useReducedMotion } from './layoutStore.ts';

/** Returns a gate that is open if the change to `frame` should be animated. It stays closed for users who prefer reduced motion. */
export function useLogAnimationGate(frame: Frame): LogAnimationGate {
  const still = useReducedMotion();
  const playing = usePageState((state) => state.playing);
  const last = useRef(frame);
  const gate = useRef<LogAnimationGate>({ open: false });
  if (last.current !== frame) {
    gate.current.open = !still && shouldAnimate(last.current, frame, playing);
    last.current = frame;
  }
  return gate.current;
}

/** The fields of a frame that locate it in the run. */
export type FramePositionInRun = Pick<Frame, 'eventCount' | 'branch'>;

// More events than this between two frames mean a jump, or playback too fast to follow.
const MAX_ANIMATED_EVENTS = 40;

/**
 * Returns true if the change between two frames should be animated: a few events forward during playback, or a single step while
 * paused. Going back or switching branches is never animated.
 */
export function shouldAnimate(before: FramePositionInRun, now: FramePositionInRun, playing: boolean): boolean {
  const steps = now.eventCount - before.eventCount;
  if (before.branch !== now.branch || steps < 1) return false;
  return playing ? steps <= MAX_ANIMATED_EVENTS : steps === 1;
}

/** Tells log cells whether to animate a change. The log matrix sets it before the cells render. */
export interface LogAnimationGate {
  open: boolean;
}

// Clock-driven animation writes directly to the DOM and bypasses React.

/** The `pace` for a number that counts up or down. It gives ten updates a second, which is as fast as anyone reads. */
export const COUNTER_UPDATE_RATE = 0;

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
