/** Advances the simulated browser's clock. It stands still otherwise, so no result depends on the machine's speed. */
import { setImmediate as nextTurn } from 'node:timers/promises';
import { vi } from 'vitest';
import { AnimationFrameLoop } from '../../../session/page/animationFrameLoop.ts';
import { waitForEngines } from '../../../session/page/fakeBrowser.testkit.ts';

const FRAME_MS = 16;
/** React takes one turn of the event loop to render, one to run effects, and one to render what they changed. */
const REACT_TURNS = 3;
const MAX_FRAMES = 4000;

/**
 * The time that playback sees. Only `passTimeUntil` advances it. How many frames the page needs to settle depends on
 * what earlier tests have loaded, and a run's position must not.
 */
let playbackMs = 0;

export function createPlaybackFrames(): AnimationFrameLoop {
  const now = (): number => playbackMs;
  return new AnimationFrameLoop({ request: (callback) => void setTimeout(() => callback(now()), FRAME_MS), now, report: reportError });
}

/** Waits for the work that takes real time: the engines, imports and rendering. The clock stands still. */
export async function finishWork(): Promise<void> {
  await vi.dynamicImportSettled();
  for (let turn = 0; turn < REACT_TURNS; turn += 1) {
    await waitForEngines();
    await nextTurn();
  }
}

/** Draws one animation frame, and fires the timers that are due until then. Playback doesn't advance. */
export async function drawFrame(): Promise<void> {
  vi.advanceTimersByTime(FRAME_MS);
  await finishWork();
}

/** Draws frames until `condition` is truthy, and throws if it never is. Playback advances by `playbackStepMs` in each. */
export async function drawFramesUntil(condition: () => unknown, playbackStepMs = 0): Promise<void> {
  await finishWork();
  for (let frames = 0; !condition(); frames += 1) {
    if (frames === MAX_FRAMES) throw new Error(`Still not true after ${MAX_FRAMES} frames: ${String(condition)}`);
    playbackMs += playbackStepMs;
    await drawFrame();
  }
}

/** Waits as a user would until `condition` is truthy. A run that is playing advances. */
export function passTimeUntil(condition: () => unknown): Promise<void> {
  return drawFramesUntil(condition, FRAME_MS);
}
