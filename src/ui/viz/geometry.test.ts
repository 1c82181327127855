import { expect, it } from 'vitest';
import { segmentIntersection, findNearestWithinRadius, projectOntoLine, shortenSegment } from './geometry.ts';

const line = { a: { x: 0, y: 0 }, b: { x: 10, y: 0 } };

it('segmentIntersection returns the crossing point, or null', () => {
  expect(segmentIntersection(line, { a: { x: 4, y: -5 }, b: { x: 4, y: 5 } })).toEqual({ at: { x: 4, y: 0 }, t: 0.4 });
  expect(segmentIntersection(line, { a: { x: 4, y: 1 }, b: { x: 4, y: 5 } })).toBeNull();
  expect(segmentIntersection(line, { a: { x: 11, y: -5 }, b: { x: 11, y: 5 } })).toBeNull();
  expect(segmentIntersection(line, { a: { x: 0, y: 1 }, b: { x: 10, y: 1 } })).toBeNull();
});

it('projectOntoLine gives the position along the line and the offset, positive to the right', () => {
  expect(projectOntoLine({ x: 5, y: 3 }, line)).toEqual({ t: 0.5, off: 3 });
  expect(projectOntoLine({ x: -5, y: -3 }, line)).toEqual({ t: -0.5, off: -3 });
});

it('shortenSegment trims both ends', () => {
  expect(shortenSegment(line, 2, 3)).toEqual({ a: { x: 2, y: 0 }, b: { x: 7, y: 0 } });
});

it('picks the nearest mark within reach', () => {
  const marks: [string, { x: number; y: number }][] = [
    ['far', { x: 9, y: 0 }],
    ['near', { x: 2, y: 0 }],
  ];
  expect(findNearestWithinRadius({ x: 0, y: 0 }, marks, 10)).toBe('near');
  expect(findNearestWithinRadius({ x: 0, y: 0 }, marks, 1)).toBeNull();
});
