import { expect, it } from 'vitest';
import { PlaybackSpeedMonitor } from './playbackController.ts';

/** Two seconds of frames of 20 ms, in each of which `virtualMs` go by. */
function play(speed: number, virtualMs: number): number | null {
  const held = new PlaybackSpeedMonitor();
  let reached: number | null = null;
  for (let frame = 0; frame <= 100; frame += 1) reached = held.add(20, speed, frame * virtualMs);
  return reached;
}

it('reports nothing if playback keeps up with the requested speed, or nearly', () => {
  expect(play(1, 20)).toBeNull();
  expect(play(1, 17)).toBeNull();
  expect(play(Infinity, 1)).toBeNull();
});

it('reports the actual speed if playback falls behind', () => {
  expect(play(1, 10)).toBeCloseTo(0.5);
  expect(play(100, 400)).toBeCloseTo(20);
});

it('resets the measurement after a speed change or a long gap between frames', () => {
  const held = new PlaybackSpeedMonitor();
  for (let frame = 0; frame <= 60; frame += 1) held.add(20, 1, frame * 10);
  expect(held.add(20, 1, 610)).toBeCloseTo(0.5);
  expect(held.add(20, 1 / 2, 620)).toBeNull();
  for (let frame = 0; frame <= 60; frame += 1) held.add(20, 1, frame * 10);
  expect(held.add(5000, 1, 620)).toBeNull();
});
