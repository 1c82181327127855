import { expect, it } from 'vitest';
import { boxAround, boxAreaOutsideBounds, boxesOverlap } from '../geometry.ts';
import { placeCallouts } from './callouts.ts';

const points = [100, 220, 340].flatMap((x) => [300, 420].map((y) => ({ x, y })));
const wanted = points.map((point, mark) => ({ mark, at: [point] }));
const marks = points.map((point) => boxAround(point, 30));

it('puts each note on the page, clear of the marks and of the other notes', () => {
  const page = { left: 0, top: 0, right: 1000, bottom: 720 };
  const notes = placeCallouts(wanted, { page, marks, rest: [] });
  expect(notes.map(({ line }) => line.a)).toEqual(points);
  const boxes = notes.map(({ box }) => box);
  expect(
    boxes.filter(
      (box, i) => boxAreaOutsideBounds(box, page) > 0 || [...marks, ...boxes.slice(i + 1)].some((other) => boxesOverlap(box, other)),
    ),
  ).toEqual([]);
});

it('leaves out a note that has no room', () => {
  expect(placeCallouts(wanted, { page: { left: 0, top: 0, right: 200, bottom: 720 }, marks, rest: [] })).toEqual([]);
});
