// When and how things on the page move: by the virtual clock, and never while somebody scrubs.

import { useEffect, useLayoutEffect, useRef } from 'react';
import type { Frame } from '../../session/contract/frame.ts';
import type { VirtualMs } from '../../trace/names.ts';
import { usePage, usePageState } from './PageProvider.tsx';
import { useReducedMotion } from './roomStore.ts';

/** The gate for the cells under this component; open while `frame` may be reached with motion. */
export function useMotionGate(frame: Frame): MotionGate {
  const still = useReducedMotion();
  const playing = usePageState((state) => state.playing);
  const last = useRef(frame);
  const gate = useRef<MotionGate>({ open: false });
  if (last.current !== frame) {
    gate.current.open = !still && mayMove(last.current, frame, playing);
    last.current = frame;
  }
  return gate.current;
}

// Whether the change from one frame to the next may move, or has to cut: scrubbing never moves.

/** The part of a frame that tells how it was reached. */
export type Position = Pick<Frame, 'eventCount' | 'branch'>;

// More events than this in one frame are a jump or a run too fast to watch.
const MOST_EVENTS = 40;

/** While playing, a few events at once may move; otherwise only a single step. Going back never moves. */
export function mayMove(before: Position, now: Position, playing: boolean): boolean {
  const steps = now.eventCount - before.eventCount;
  if (before.branch !== now.branch || steps < 1) return false;
  return playing ? steps <= MOST_EVENTS : steps === 1;
}

/** Read by cells when they change; written by the matrix before they render. */
export interface MotionGate {
  open: boolean;
}

// Motion by the virtual clock, written into the DOM and never through React.

/** The pace of a number that counts up or down: nobody reads more than ten a second. */
export const TEXT_PACE = 0;

/**
 * Calls `place` after every render, before it is painted (what it writes is
 * not in the JSX, so it would be missing else), and on every tick of the clock.
 * `pace` is the speed of what it moves, in px per virtual ms: see `PlaybackClock.subscribe`.
 */
export function useMotion(place: (now: VirtualMs) => void, pace?: number): void {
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
