import { beforeEach, expect, it } from 'vitest';
import { AnimationFrameLoop, oncePerFrame } from './animationFrameLoop.ts';
import { FRAME_INTERVAL_MS } from './framePacing.ts';

let now = 0;
let refreshedAt = 0;
let asked: ((realMs: number) => void)[] = [];
let thrown: unknown[] = [];
let loop: AnimationFrameLoop;
let done: string[] = [];
const does = (what: string) => () => void done.push(what);

/** Simulates a screen refresh `ms` after the previous one. Returns whether a frame had been requested. */
function frame(ms = 1000 / 60): boolean {
  refreshedAt += ms;
  const callbacks = asked.splice(0);
  expect(callbacks.length).toBeLessThanOrEqual(1);
  for (const callback of callbacks) callback(refreshedAt);
  return callbacks.length > 0;
}

beforeEach(() => {
  [now, asked, thrown, done] = [0, [], [], []];
  loop = new AnimationFrameLoop({
    request: (callback) => void asked.push(callback),
    now: () => now,
    report: (error) => void thrown.push(error),
  });
});

it('runs callbacks in phase order, regardless of the order they were scheduled in', () => {
  for (const phase of ['paint', 'dom', 'move', 'paint', 'dom'] as const) loop.onFrame(phase, does(phase));
  expect(frame()).toBe(true);
  expect(done).toEqual(['move', 'dom', 'dom', 'paint', 'paint']);
});

it('stops requesting frames when no callback is pending, also after a cancellation', () => {
  expect(frame()).toBe(false);
  loop.onFrame('move', does('once'));
  frame();
  expect(frame()).toBe(false);
  loop.onFrame('dom', does('never'))();
  frame();
  expect(frame()).toBe(false);
  expect(done).toEqual(['once']);
});

it('runs a callback scheduled for a later phase in the same frame, and any other in the next frame', () => {
  loop.onFrame('dom', () => {
    for (const phase of ['move', 'dom', 'paint'] as const) loop.onFrame(phase, does(phase));
  });
  frame();
  expect(done).toEqual(['paint']);
  expect(frame()).toBe(true);
  expect(done).toEqual(['paint', 'move', 'dom']);
  expect(frame()).toBe(false);
  // A callback for a later phase of the current frame requests no extra frame.
  loop.onFrame('move', () => loop.onFrame('paint', does('last')));
  frame();
  expect(done.at(-1)).toBe('last');
  expect(frame()).toBe(false);
});

it('can cancel a callback that is still pending in the current frame', () => {
  let takeBack = (): void => undefined;
  loop.onFrame('move', () => takeBack());
  takeBack = loop.onFrame('paint', does('paint'));
  frame();
  expect(done).toEqual([]);
});

it('reports an error from a callback, and runs the remaining callbacks', () => {
  loop.onFrame('move', () => {
    throw new Error('lost its way');
  });
  loop.onFrame('move', does('move'));
  loop.onFrame('paint', does('paint'));
  frame();
  expect(done).toEqual(['move', 'paint']);
  expect(thrown).toEqual([new Error('lost its way')]);
});

it('records each phase’s duration for the last 1,800 frames', () => {
  const takes = (phase: 'move' | 'dom' | 'paint', ms: number) => loop.onFrame(phase, () => void (now += ms));
  takes('move', 1);
  takes('dom', 2);
  takes('paint', 4);
  takes('paint', 8);
  frame();
  now = 100;
  takes('dom', 3);
  frame();
  expect(loop.timings).toEqual([
    { at: 0, move: 1, dom: 2, paint: 12 },
    { at: 100, move: 0, dom: 3, paint: 0 },
  ]);
  for (let i = 0; i < 5000; i += 1) {
    now = 1000 + i;
    loop.onFrame('move', () => undefined);
    frame();
  }
  expect(loop.timings).toHaveLength(1800);
  expect([loop.timings[0]?.at, loop.timings.at(-1)?.at]).toEqual([4200, 5999]);
});

it('oncePerFrame runs once per frame with the latest argument, and can be cancelled', () => {
  const say = oncePerFrame<string>(loop, 'paint', (word) => void done.push(word));
  say('a');
  say('b');
  frame();
  say('c');
  say.cancel();
  frame();
  say('d');
  frame();
  expect(done).toEqual(['b', 'd']);
  expect(frame()).toBe(false);
});

it('requests no frame until every hold is released, and then runs the pending callbacks', () => {
  loop.hold(1);
  loop.hold(1);
  loop.onFrame('dom', does('meanwhile'));
  loop.hold(-1);
  expect(frame()).toBe(false);
  loop.hold(-1);
  expect(frame()).toBe(true);
  expect(done).toEqual(['meanwhile']);
});

it('skips screen refreshes until the shortest requested frame interval has passed', () => {
  const refreshesUntilDone = (): number => {
    done = [];
    let refreshes = 0;
    while (done.length === 0 && frame(1000 / 120)) refreshes += 1;
    return refreshes;
  };
  loop.onFrame('move', does('first'), FRAME_INTERVAL_MS.slow);
  expect(refreshesUntilDone()).toBe(1);
  loop.onFrame('move', does('slow'), FRAME_INTERVAL_MS.slow);
  expect(refreshesUntilDone()).toBe(4);
  loop.onFrame('paint', does('fast'));
  loop.onFrame('move', does('slow'), FRAME_INTERVAL_MS.slow);
  expect(refreshesUntilDone()).toBe(2);
  expect(done).toEqual(['slow', 'fast']);
  expect(loop.timings).toHaveLength(3);
});
