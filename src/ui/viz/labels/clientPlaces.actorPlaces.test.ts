import { describe, expect, it } from 'vitest';
import { boxesOverlap } from '../geometry.ts';
import { nodeAndLabelBoxes, layoutStage } from '../ring.ts';
import { placeAutoClients } from './clientPlaces.ts';
import { clientMessageTrack, clientToNodeSegment } from './clientTracks.ts';

const ids = (count: number) => Array.from({ length: count }, (_, i) => `S${i + 1}`);
const stages = [
  ['a desktop', layoutStage(760, 520, ids(5))],
  ['half a page', layoutStage(520, 520, ids(3))],
  ['a phone', layoutStage(390, 430, ids(5))],
] as const;

describe.each(stages)('clients on %s', (_name, geometry) => {
  const places = placeAutoClients(4, geometry);

  it('stay within the stage and don’t overlap', () => {
    for (const [i, { box }] of places.entries()) {
      expect([box.left >= 0, box.right <= geometry.width, box.top >= 0, box.bottom <= geometry.height]).toEqual([true, true, true, true]);
      for (const other of places.slice(0, i)) expect(boxesOverlap(box, other.box)).toBe(false);
    }
  });

  it('keep their positions when more clients are added', () => {
    expect(placeAutoClients(2, geometry)).toEqual(places.slice(0, 2));
  });
});

it('the first two clients cover no node and no label', () => {
  for (const size of [3, 5, 7]) {
    const geometry = layoutStage(760, 520, ids(size));
    for (const { box } of placeAutoClients(2, geometry))
      expect(nodeAndLabelBoxes(geometry).filter((other) => boxesOverlap(box, other))).toEqual([]);
  }
});

it('a client’s track ends just outside the node’s disc, and replies use it in reverse', () => {
  const geometry = layoutStage(760, 520, ids(3));
  const [place] = placeAutoClients(1, geometry);
  const [node] = geometry.nodes;
  if (place === undefined || node === undefined) throw new Error('nobody is there');
  const way = clientToNodeSegment(place, node, geometry);
  const there = clientMessageTrack(way, false);
  const back = clientMessageTrack(way, true);
  expect([there.a, there.b]).toEqual([back.b, back.a]);
  expect(there.length).toBeCloseTo(back.length);
  expect(Math.hypot(way.b.x - node.x, way.b.y - node.y)).toBeCloseTo(geometry.disc + 11);
});
