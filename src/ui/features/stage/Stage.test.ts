import { describe, expect, it } from 'vitest';
import { layoutStage } from '../../viz/ring.ts';
import { interpolateGeometry, easeInOut } from './Stage.tsx';

const five = layoutStage(520, 520, ['S1', 'S2', 'S3', 'S4', 'S5']);
const six = layoutStage(520, 520, ['S1', 'S2', 'S3', 'S4', 'S5', 'S6']);

describe('the ring’s animation when nodes are added or removed', () => {
  it('starts at the old layout and ends at the new one', () => {
    const start = interpolateGeometry(five, six, 0);
    expect(start.nodes.slice(0, 5).map(({ x, y }) => ({ x, y }))).toEqual(five.nodes.map(({ x, y }) => ({ x, y })));
    expect(start.disc).toBe(five.disc);
    expect(interpolateGeometry(five, six, 1)).toBe(six);
  });

  it('puts a new node at its final position and interpolates the others', () => {
    const half = interpolateGeometry(five, six, easeInOut(0.5));
    expect(half.nodes[5]).toEqual(six.nodes[5]);
    const middle = ((five.nodes[3]?.x ?? 0) + (six.nodes[3]?.x ?? 0)) / 2;
    expect(half.nodes[3]?.x).toBeCloseTo(middle);
  });

  it('omits a removed node', () => {
    expect(interpolateGeometry(six, five, 0.3).nodes.map(({ id }) => id)).toEqual(['S1', 'S2', 'S3', 'S4', 'S5']);
  });
});
