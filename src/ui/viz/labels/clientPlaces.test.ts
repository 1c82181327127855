import { expect, it } from 'vitest';
import { boxesOverlap, segmentLengthInsideBox } from '../geometry.ts';
import { nodeAndLabelBoxes, layoutStage } from '../ring.ts';
import { placeUserRequestLabels } from './clientPlaces.ts';
import { linkSegments } from './nodeLabels.ts';

const ids = ['S1', 'S2', 'S3', 'S4', 'S5'];

it.each([
  [791, 518],
  [537, 300],
  [390, 440],
] as const)(
  'request labels at every node of a %i × %i stage overlap no label or disc, and don’t move when more are added',
  (width, height) => {
    const geometry = layoutStage(width, height, ids);
    const ground = {
      stage: { left: 0, top: 0, right: geometry.width, bottom: geometry.height },
      taken: nodeAndLabelBoxes(geometry),
      lines: [],
    };
    const askers = geometry.nodes.map((node) => ({ node, width: 90, requests: 1 }));
    const places = placeUserRequestLabels(askers, geometry, ground);
    for (const [i, { box }] of places.entries()) {
      for (const other of [...ground.taken, ...places.slice(0, i).map((place) => place.box)]) expect(boxesOverlap(box, other)).toBe(false);
    }
    expect(places[0]?.hasLabel).toBe(true);
    expect(placeUserRequestLabels(askers.slice(0, 2), geometry, ground)).toEqual(places.slice(0, 2));
  },
);

it.each([
  [466, 560],
  [390, 355],
  [390, 400],
] as const)('a client at any node of a stage of %i × %i stays out of the way of messages', (width, height) => {
  const geometry = layoutStage(width, height, ids);
  const ground = { stage: { left: 0, top: 0, right: width, bottom: height }, taken: nodeAndLabelBoxes(geometry), lines: [] };
  const crossed = geometry.nodes
    .flatMap((node) => placeUserRequestLabels([{ node, width: 68, requests: 1 }], geometry, ground))
    .map(({ box }) => linkSegments(geometry.nodes).reduce((sum, link) => sum + segmentLengthInsideBox(link, box), 0));
  // A label may touch a link with a corner, but no link runs through its whole width.
  expect(Math.max(...crossed), crossed.join()).toBeLessThan(68);
});
