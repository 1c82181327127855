import type { PointerEvent } from 'react';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { type StageGestureDelegate, StageGestures } from './stageGestures.ts';

beforeEach(() => {
  vi.useFakeTimers();
  vi.stubGlobal('window', globalThis);
  vi.stubGlobal('Element', EventTarget);
});
afterEach(() => {
  vi.useRealTimers();
  vi.unstubAllGlobals();
});

function stageWith(tool: StageGestureDelegate['tool']) {
  const seen: string[] = [];
  const delegate: StageGestureDelegate = {
    tool,
    toStage: (point) => point,
    now: () => 0,
    cutLine: () => null,
    messageAt: () => null,
    findDraggable: () => null,
    onClick: () => seen.push('click'),
    onContextMenu: () => seen.push('menu'),
    onCutDrawn: ({ a, b }) => seen.push(`cut ${a.x} to ${b.x}`),
    onDragStart: () => undefined,
    onDragEnd: () => undefined,
  };
  const stage = new StageGestures(
    () => delegate,
    () => undefined,
  );
  const finish = (type: string, x: number) => {
    stage.pointerMove(pointer(type, x));
    stage.pointerUp(pointer(type, x));
    return seen;
  };
  return { stage, finish };
}

function pointer(pointerType: string, clientX: number) {
  const pointerId = ['mouse', 'pen', 'touch'].indexOf(pointerType);
  const stubs = { preventDefault: () => undefined, currentTarget: { setPointerCapture: () => undefined } };
  return { pointerType, pointerId, clientX, clientY: 0, button: 0, ...stubs } as unknown as PointerEvent<SVGSVGElement>;
}

test.each([
  ['touch', ['click']],
  ['pen', ['click']],
  ['mouse', []],
])('a %s press that slips by 8 px gives %j', (type, expected) => {
  const { stage, finish } = stageWith('select');
  stage.pointerDown(pointer(type, 0));
  expect(finish(type, 8)).toEqual(expected);
});

test('a tap works after a mouse button was released outside the stage', () => {
  const { stage, finish } = stageWith('select');
  stage.pointerDown(pointer('mouse', 0));
  stage.pointerMove(pointer('mouse', 100));
  stage.pointerDown(pointer('touch', 0));
  expect(finish('touch', 0)).toEqual(['click']);
});

test('a finger may rest before it draws a cut', () => {
  const { stage, finish } = stageWith('slice');
  stage.pointerDown(pointer('touch', 0));
  vi.runAllTimers();
  stage.contextMenu(pointer('touch', 0));
  expect(finish('touch', 100)).toEqual(['cut 0 to 100']);
});

test('a pen draws a cut beside a resting palm', () => {
  const { stage, finish } = stageWith('slice');
  stage.pointerDown(pointer('touch', 300));
  stage.pointerDown(pointer('pen', 0));
  expect(finish('pen', 100)).toEqual(['cut 0 to 100']);
});

test.each([
  ['touch', ['cut 0 to 100']],
  ['pen', []],
])('a pen’s cut, with the %s pointer cancelled, gives %j', (type, expected) => {
  const { stage, finish } = stageWith('slice');
  stage.pointerDown(pointer('pen', 0));
  stage.pointerDown(pointer('touch', 300));
  stage.pointerMove(pointer('pen', 50));
  stage.cancel(pointer(type, 0));
  expect(finish('pen', 100)).toEqual(expected);
});
