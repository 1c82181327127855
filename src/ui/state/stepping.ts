// Holds the selected step unit (how far one step goes, such as an event or a commit) and implements stepping forward and back for
// the buttons, shortcuts and playheads. Also lists the playback speeds, and sets them for shortcuts.

import { useStore } from 'zustand';
import { createStore } from 'zustand/vanilla';
import type { PageController } from '../../session/contract/page.ts';
import { isFreePlayRun } from '../../session/facts/story/storyMoments.ts';
import { type StepUnit, stepUnits } from '../../trace/stepUnit.ts';
import { autoOpenPart } from './frameParts.ts';

const stepStore = createStore<{ readonly grain: StepUnit }>(() => ({ grain: 'auto' }));

export function useStepUnit(): StepUnit {
  return useStore(stepStore, ({ grain }) => grain);
}

export function setStepUnit(grain: StepUnit): void {
  stepStore.setState({ grain });
}

/** The step units from finest to coarsest. `auto` lies between an event and a decision. */
const unitsByLength = [...new Set<StepUnit>(['event', ...stepUnits])];

/**
 * Changes how far the step buttons move playback, to the next coarser (1) or finer (−1) unit. Does nothing at either end of the
 * list of units.
 */
export function selectAdjacentStepUnit(direction: -1 | 1): void {
  const grain = unitsByLength[unitsByLength.indexOf(stepStore.getState().grain) + direction];
  if (grain !== undefined) setStepUnit(grain);
}

const commandedSpeedStore = createStore<{ readonly speed: number | null }>(() => ({ speed: null }));

/** Sets the speed for a shortcut or *Find*. They have no control that screen readers would read, so the speed is announced. */
export function setSpeedByCommand(page: PageController, speed: number): void {
  page.setSpeed(speed);
  commandedSpeedStore.setState({ speed });
  const stop = page.store.subscribe((state) => {
    if (state.speed === speed) return;
    commandedSpeedStore.setState({ speed: null });
    stop();
  });
}

/** Returns the speed if `setSpeedByCommand` has set it, and null if anything else has. */
export function useCommandedSpeed(): number | null {
  return useStore(commandedSpeedStore, ({ speed }) => speed);
}

export function stepForward(page: PageController): void {
  const { grain } = stepStore.getState();
  if (grain === 'event') page.stepForward();
  else void page.stepTo(grain);
}

/** Steps back. The first such step in free play also opens the timeline, unless `opensTimeline` is false. */
export function stepBack(page: PageController, { opensTimeline = true } = {}): void {
  const state = page.first.store.getState();
  if (opensTimeline && isFreePlayRun(state) && state.frame.eventCount > 0) autoOpenPart('timeline');
  const { grain } = stepStore.getState();
  if (grain === 'event') page.stepBack();
  else page.stepBackTo(grain);
}

/** The playback speeds that `[` and `]` step through, in virtual seconds per real second. */
export const playbackSpeeds: readonly number[] = [
  1 / 1000,
  1 / 500,
  1 / 200,
  1 / 100,
  1 / 50,
  1 / 20,
  1 / 10,
  1 / 5,
  1 / 2,
  1,
  2,
  5,
  10,
  20,
  50,
  100,
];

/**
 * Returns the next slower (−1) or faster (1) speed in `playbackSpeeds`, or `speed` itself if there is none. `speed` needn't be in
 * the list.
 */
export function nextPlaybackSpeed(speed: number, direction: -1 | 1): number {
  const tolerance = 1e-9;
  const found =
    direction === 1
      ? playbackSpeeds.find((step) => step > speed * (1 + tolerance))
      : playbackSpeeds.findLast((step) => step < speed * (1 - tolerance));
  return found ?? speed;
}
