import { describe, expect, it } from 'vitest';
import { FRAME_INTERVAL_MS, isAnimationFrameDue, allowsLowFrameRate, ViewUpdateThrottle } from './framePacing.ts';

/** The timestamps of two seconds of screen refreshes. `rounded`: to whole ms, as WebKit and Firefox give them. */
function refreshes(hertz: number, rounded = false): number[] {
  return Array.from({ length: 2 * hertz }, (_, i) => 1234.4 + (1000 * i) / hertz).map((at) => (rounded ? Math.floor(at) : at));
}

/** The different gaps, in refreshes, between those that are `chosen`. */
function gaps(times: readonly number[], chosen: (at: number) => boolean): number[] {
  const numbers = times.flatMap((at, i) => (chosen(at) ? [i] : []));
  return [...new Set(numbers.slice(1).map((number, i) => number - (numbers[i] ?? NaN)))];
}

function frameGaps(times: readonly number[], frameMs: number): number[] {
  let last = -Infinity;
  return gaps(times, (at) => {
    const due = isAnimationFrameDue(at - last, frameMs);
    if (due) last = at;
    return due;
  });
}

describe('frames', () => {
  it.each([
    { hertz: 60, fast: 1, slow: 2 },
    { hertz: 90, fast: 2, slow: 3 },
    { hertz: 120, fast: 2, slow: 4 },
    { hertz: 144, fast: 3, slow: 5 },
    { hertz: 165, fast: 3, slow: 6 },
    { hertz: 240, fast: 4, slow: 8 },
  ])('are always $fast or $slow refreshes apart at $hertz Hz', ({ hertz, fast, slow }) => {
    for (const times of [refreshes(hertz), refreshes(hertz, true)]) {
      expect(frameGaps(times, FRAME_INTERVAL_MS.fast)).toEqual([fast]);
      expect(frameGaps(times, FRAME_INTERVAL_MS.slow)).toEqual([slow]);
    }
  });

  it('are never skipped at 30 Hz or less', () => {
    for (const hertz of [10, 25, 30]) expect(frameGaps(refreshes(hertz), FRAME_INTERVAL_MS.slow)).toEqual([1]);
  });

  it('are not held up by a clock that stands still or goes back', () => {
    expect(isAnimationFrameDue(0, FRAME_INTERVAL_MS.slow)).toBe(true);
    expect(isAnimationFrameDue(-5000, FRAME_INTERVAL_MS.slow)).toBe(true);
  });

  it('may use the low frame rate for movement of up to 3 px per frame', () => {
    expect(allowsLowFrameRate(2.9 / FRAME_INTERVAL_MS.slow)).toBe(true);
    expect(allowsLowFrameRate(3.1 / FRAME_INTERVAL_MS.slow)).toBe(false);
  });
});

describe('throttled view updates', () => {
  const tickGaps = (framesPerSecond: number, pxPerSecond: number): number[] => {
    const ticks = new ViewUpdateThrottle();
    return gaps(refreshes(framesPerSecond).slice(1), (at) => ticks.beginFrame(at)(pxPerSecond / 1000)).slice(-1);
  };

  it.each([
    { frames: 60, text: 6, arc: 3 },
    { frames: 48, text: 4, arc: 2 },
    { frames: 30, text: 3, arc: 1 },
    { frames: 10, text: 1, arc: 1 },
  ])('update text every $text frames and a timer arc every $arc, at $frames frames a second', ({ frames, text, arc }) => {
    expect(tickGaps(frames, 0)).toEqual([text]);
    expect(tickGaps(frames, 40)).toEqual([arc]);
  });

  it('skip frames only if the resulting jump is at most 3 px', () => {
    for (let pxPerSecond = 5; pxPerSecond < 400; pxPerSecond += 5) {
      const [gap = NaN] = tickGaps(60, pxPerSecond);
      if (gap !== 1) expect((gap * pxPerSecond) / 60).toBeLessThanOrEqual(3);
    }
  });
});
