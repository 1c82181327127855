import { expect, it } from 'vitest';
import { assertDefined } from '../../../base/assert.ts';
import { appendEntries, testEnvelope } from '../../../trace/event.testkit.ts';
import { pointOnTrack } from '../../viz/messageTracks.ts';
import { layoutStage } from '../../viz/ring.ts';
import { linkMessageTrackOf, buildLinkMessageTracks, placeStationaryMessages } from './linkTracks.ts';

const geometry = layoutStage(520, 520, ['S1', 'S2', 'S3', 'S4', 'S5']);
const ways = buildLinkMessageTracks(geometry);
const message = (id: number, deliverAt: number | null, to = 'S2') => testEnvelope(appendEntries({ from: 'S3', to }), { id, deliverAt });

it('builds a track for each direction of a link, with its outward side', () => {
  expect(ways.size).toBe(20);
  // When travelling clockwise, the outside of the ring is on the left.
  expect(linkMessageTrackOf(ways, { from: 'S1', to: 'S2' })?.outward).toBe(-1);
  expect(linkMessageTrackOf(ways, { from: 'S2', to: 'S1' })?.outward).toBe(1);
  expect(linkMessageTrackOf(ways, { from: 'S1', to: 'S9' })).toBeNull();
});

it('marks a cut direction at the cut line, or in the middle if there is none', () => {
  const y = geometry.centre.y;
  const times = new Map(Object.entries({ 'S1-S2': 5, 'S1-S3': 5 }));
  const cut = buildLinkMessageTracks(geometry, times, [{ a: { x: 0, y }, b: { x: 520, y } }]);
  const { track } = assertDefined(cut.get('S1-S3'), 'the track');
  expect(pointOnTrack(track, track.cut?.at ?? 0).y).toBeCloseTo(y);
  expect(cut.get('S1-S2')?.track).toEqual({ ...ways.get('S1-S2')?.track, cut: { at: 0.5, since: 5 } });
  expect(cut.get('S3-S1')).toEqual(ways.get('S3-S1'));
});

it('places held messages side by side, the oldest in front', () => {
  const places = placeStationaryMessages([message(1, null), message(2, 10), message(3, null), message(4, null, 'S4')], ways, false);
  expect(places.has(2)).toBe(false);
  expect(places.get(4)).toBe(0.5);
  expect(places.get(1)).toBeGreaterThan(places.get(3) ?? 1);
  expect(placeStationaryMessages([message(2, 10)], ways, true).get(2)).toBe(0.5);
});
