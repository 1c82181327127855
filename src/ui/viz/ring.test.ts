import { describe, expect, it } from 'vitest';
import { distance, boxAreaOutsideBounds, boxesOverlap, overlapArea } from './geometry.ts';
import { nodeAndLabelBoxes, layoutStage } from './ring.ts';
import { messageDragOutcome, pointOnTrack, messageProgressAt, messageTrackBetween, positionUndeliveredMessage } from './messageTracks.ts';

const ids = (n: number) => Array.from({ length: n }, (_, i) => `S${i + 1}`);

describe('the ring', () => {
  it('has the reference dimensions at 520 × 520', () => {
    const { rx, ry, disc, scale, nodes, centre } = layoutStage(520, 520, ids(5));
    expect({ rx, ry, disc, scale }).toEqual({ rx: 166, ry: 166, disc: 30, scale: 1 });
    expect(nodes[0]).toMatchObject({ id: 'S1', x: centre.x });
    expect(nodes[1]?.x).toBeGreaterThan(centre.x);
    expect(nodes[4]?.x).toBeLessThan(centre.x);
  });

  it('puts four nodes on the corners of a square, clockwise from the top left', () => {
    const { nodes, centre } = layoutStage(520, 520, ids(4));
    const half = Math.round(centre.x - (nodes[0]?.x ?? NaN));
    expect(nodes.flatMap(({ x, y }) => [Math.round(x - centre.x) / half, Math.round(y - centre.y) / half])).toEqual([
      -1, -1, 1, -1, 1, 1, -1, 1,
    ]);
  });

  it('has smaller discs on a phone, and smaller discs and fewer label rows for many nodes', () => {
    expect(layoutStage(390, 480, ids(5))).toMatchObject({ disc: 27, narrow: true, ry: 132 });
    expect(layoutStage(520, 520, ids(7))).toMatchObject({ disc: 26, rows: 3 });
    expect(layoutStage(520, 520, ids(9))).toMatchObject({ disc: 22, rows: 2 });
  });

  it.each([3, 5])('drops label rows before it cuts off one of %i nodes in a low stage', (n) => {
    for (const width of [375, 465]) {
      for (let height = 150; height < 200; height += 10) {
        const { nodes, disc } = layoutStage(width, height, ids(n));
        expect(Math.max(...nodes.map(({ y }) => y + disc)), `${width} × ${height}`).toBeLessThan(height);
      }
    }
  });

  it('grows on a projector and never shrinks the text', () => {
    expect(layoutStage(1040, 1040, ids(5)).scale).toBe(2);
    expect(layoutStage(600, 300, ids(5)).scale).toBe(1);
  });

  it.each([1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12])('keeps %i nodes and their labels apart and on the stage', (n) => {
    for (const [w, h] of [
      [320, 300],
      [390, 440],
      [390, 250],
      [520, 520],
      [790, 518],
      [600, 340],
      [1100, 700],
    ] as const) {
      const geometry = layoutStage(w, h, ids(n));
      const { nodes, width, height, disc } = geometry;
      const stage = { left: 0, top: 0, right: width, bottom: height };
      const boxes = nodeAndLabelBoxes(geometry);
      for (const [i, node] of nodes.entries()) {
        for (const other of nodes.slice(i + 1)) expect(distance(node, other)).toBeGreaterThan(2 * disc + 4);
        expect(boxAreaOutsideBounds(node.label.box, stage), `${n} at ${w}×${h}: ${node.id} leaves the stage`).toBeLessThan(1);
        const met = boxes.filter((box) => box !== node.label.box && overlapArea(box, node.label.box) > 1);
        expect(met, `${n} at ${w}×${h}: ${node.id} meets others`).toEqual([]);
      }
    }
  });

  it('keeps the labels of long node names from overlapping', () => {
    const long = ids(7).map((id) => `warehouse-eu-west-${id}`);
    for (const [w, h] of [
      [390, 440],
      [790, 518],
      [1100, 700],
    ] as const) {
      const geometry = layoutStage(w, h, long);
      const boxes = geometry.nodes.map(({ label }) => label.box);
      for (const [i, box] of boxes.entries()) for (const other of boxes.slice(i + 1)) expect(boxesOverlap(box, other)).toBe(false);
    }
  });

  it('has the same layout for the same size and nodes', () => {
    expect(layoutStage(790, 518, ids(9))).toEqual(layoutStage(790, 518, ids(9)));
  });
});

const track = messageTrackBetween({ x: 0, y: 0 }, { x: 200, y: 0 }, 40);

describe('a message’s track', () => {
  it('keeps clear of the discs and to the right of the link', () => {
    expect(track.a).toEqual({ x: 40, y: 6.5 });
    expect(track.b).toEqual({ x: 160, y: 6.5 });
    expect(messageTrackBetween({ x: 200, y: 0 }, { x: 0, y: 0 }, 40).a.y).toBeCloseTo(-6.5);
    expect(track.angle).toBe(0);
    expect(pointOnTrack(track, 0.5)).toEqual({ x: 100, y: 6.5 });
  });

  it('is travelled at constant speed in virtual time', () => {
    const message = { sentAt: 100, deliverAt: 140 };
    expect([90, 100, 110, 140, 150].map((now) => messageProgressAt(message, now))).toEqual([0, 0, 0.25, 1, 1]);
    expect(messageProgressAt({ sentAt: 100, deliverAt: null }, 500)).toBe(0.5);
    expect(messageProgressAt({ sentAt: 100, deliverAt: 100 }, 100)).toBe(1);
  });

  it('has room for messages that wait side by side', () => {
    expect(positionUndeliveredMessage(0, 1, 120)).toBe(0.5);
    const three = [0, 1, 2].map((i) => positionUndeliveredMessage(i, 3, 120) * 120);
    expect(three).toEqual([36, 60, 84]);
    const many = Array.from({ length: 40 }, (_, i) => positionUndeliveredMessage(i, 40, 120));
    expect(Math.min(...many)).toBeGreaterThanOrEqual(0);
    expect(Math.max(...many)).toBeLessThanOrEqual(1);
  });
});

describe('a dragged message', () => {
  const message = { sentAt: 0, deliverAt: 40 };

  it('is dropped when dragged away from its link', () => {
    expect(messageDragOutcome(message, track, { x: 100, y: 60 }, 20)).toEqual({ kind: 'drop' });
    expect(messageDragOutcome(message, track, { x: 60, y: 40 }, 20).kind).toBe('delay');
  });

  it('is delayed so that it is at the pointer now', () => {
    const outcome = messageDragOutcome(message, track, { x: 70, y: 0 }, 20);
    expect(outcome).toEqual({ kind: 'delay', byMs: 40 });
    expect(messageProgressAt({ sentAt: 0, deliverAt: 40 + 40 }, 20)).toBeCloseTo(0.25);
  });

  it('is unaffected if it is dragged forward or has no delivery time', () => {
    expect(messageDragOutcome(message, track, { x: 130, y: 0 }, 20)).toEqual({ kind: 'none' });
    expect(messageDragOutcome({ sentAt: 0, deliverAt: null }, track, { x: 50, y: 0 }, 20)).toEqual({ kind: 'none' });
  });
});

it.each([
  [214, 3, 50],
  [277, 9, 18],
])('a stage of %i px keeps the discs of %i nodes at least %i px apart', (width, count, gap) => {
  const { nodes, disc } = layoutStage(
    width,
    360,
    Array.from({ length: count }, (_, i) => `S${i + 1}`),
  );
  const distances = nodes.flatMap((a, i) => nodes.slice(i + 1).map((b) => Math.hypot(a.x - b.x, a.y - b.y)));
  expect(Math.min(...distances) - 2 * disc).toBeGreaterThanOrEqual(gap);
});
