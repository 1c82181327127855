import { expect, it } from 'vitest';
import { overlap } from '../plane.ts';
import { occupied, stageGeometry } from '../ring.ts';
import { clientPlaces } from './clientPlaces.ts';

const ids = ['S1', 'S2', 'S3', 'S4', 'S5'];

it.each([
  [791, 518],
  [537, 300],
  [390, 440],
] as const)(
  'clients at every node of a stage of %i × %i cover no words, no disc and not each other; a later one moves none',
  (width, height) => {
    const geometry = stageGeometry(width, height, ids);
    const ground = { stage: { left: 0, top: 0, right: geometry.width, bottom: geometry.height }, taken: occupied(geometry), lines: [] };
    const askers = geometry.nodes.map((node) => ({ node, width: 90, requests: 1 }));
    const places = clientPlaces(askers, geometry, ground);
    for (const [i, { box }] of places.entries()) {
      for (const other of [...ground.taken, ...places.slice(0, i).map((place) => place.box)]) expect(overlap(box, other)).toBe(false);
    }
    expect(places[0]?.worded).toBe(true);
    expect(clientPlaces(askers.slice(0, 2), geometry, ground)).toEqual(places.slice(0, 2));
  },
);
