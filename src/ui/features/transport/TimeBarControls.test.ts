import { expect, test } from 'vitest';
import type { RunBranchInfo } from '../../../session/contract/frame.ts';
import type { PageController } from '../../../session/contract/page.ts';
import { playbackWords } from '../../../i18n/en/transportWords.ts';
import { branchMenuEntries } from './TimeBarControls.tsx';
import { speedPresets, SPEED_SLIDER_MAX, SPEED_SLIDER_MIN, speedToSliderPosition, sliderPositionToSpeed } from './SpeedControl.tsx';

const branch = (id: number, begunBy: RunBranchInfo['begunBy'], partedAt: number, endTime: number): RunBranchInfo => ({
  id,
  begunBy,
  partedAt,
  partedAfter: 5,
  endTime,
  endEvents: 9,
});
const crash = { type: 'crash', node: 'S1' } as const;
const branches = [branch(0, null, 0, 12_480), branch(1, crash, 11_200, 13_000), branch(2, crash, 11_200, 13_000)];

test('the branch that is shown is ticked, and equal ones are told apart', () => {
  const entries = branchMenuEntries({} as PageController, playbackWords, branches, 1, true);
  expect(entries.map(({ label, checked }) => [label, checked])).toEqual([
    ['main, until 12.480 s', false],
    ['crash S1 at 11.200 s, until 13.000 s', true],
    ['crash S1 at 11.200 s, until 13.000 s (2)', false],
  ]);
});

test('going to a branch can be undone, back to where the cursor stood', () => {
  const calls: string[] = [];
  let undo: (() => void) | undefined;
  const page = {
    first: {
      store: { getState: () => ({ frame: { branch: 1, eventCount: 77, time: 80.5 } }) },
      seekEvent: (id: number, time: number) => calls.push(`event ${id} at ${time}`),
    },
    switchBranch: (id: number) => calls.push(`branch ${id}`),
    notify: (_tone: string, _text: string, action: { run: () => void }) => {
      undo = action.run;
    },
  } as unknown as PageController;
  const entries = branchMenuEntries(page, playbackWords, branches, 1, true);
  entries[1]?.run();
  expect(calls).toEqual([]);
  entries[0]?.run();
  undo?.();
  expect(calls).toEqual(['branch 0', 'branch 1', 'event 77 at 80.5']);
});

test('the speed slider ranges from 1/1000× to unlimited, and has a position for every preset', () => {
  expect(sliderPositionToSpeed(SPEED_SLIDER_MIN)).toBe(1 / 1000);
  expect(sliderPositionToSpeed(SPEED_SLIDER_MAX)).toBe(Infinity);
  expect(sliderPositionToSpeed(speedToSliderPosition(100))).toBe(100);
  expect(speedToSliderPosition(Infinity)).toBe(SPEED_SLIDER_MAX);
  // Every preset maps exactly to a slider position, so touching the slider doesn't change the speed.
  for (const speed of speedPresets) expect(sliderPositionToSpeed(speedToSliderPosition(speed))).toBeCloseTo(speed, 9);
});

test('each slider step increases the speed up to 100×, and the gap after that snaps to the nearer end', () => {
  const fastest = speedToSliderPosition(100);
  for (let at = SPEED_SLIDER_MIN + 1; at <= fastest; at += 1)
    expect(sliderPositionToSpeed(at)).toBeGreaterThan(sliderPositionToSpeed(at - 1));
  expect([fastest + 1, fastest + 2, SPEED_SLIDER_MAX].map(sliderPositionToSpeed)).toEqual([100, Infinity, Infinity]);
});
