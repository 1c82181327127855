import { describe, expect, it } from 'vitest';
import { makeFrame } from '../../../session/facts/frame.testkit.ts';
import { defaultNetworkSettings } from '../../../trace/run.ts';
import { appendEntries, testEnvelope, traceEvent } from '../../../trace/event.testkit.ts';
import { messageProgressAt } from '../../viz/messageTracks.ts';
import { lostMessageCrossOpacity, lostMessageDisplayMs, lostMessageProgress, findRecentLostMessages } from './LostMessageMark.tsx';

const network = { ...defaultNetworkSettings, latencyMs: [20, 20] as const };
const at = (time: number, eventCount: number) => makeFrame([], { time, eventCount, network });
const lost = (id: number, sentAt: number) => testEnvelope(appendEntries(), { id, sentAt, deliverAt: sentAt + 20, lost: 'loss' });

describe('lost messages', () => {
  it('are shown until they are lost, and for a short time afterwards', () => {
    const events = [traceEvent({ id: 1, time: 0, sent: [lost(7, 0)] })];
    expect(findRecentLostMessages(events, at(5, 1), 6)).toMatchObject([{ id: 7, progress: 0.55, lostAt: 11 }]);
    expect(findRecentLostMessages(events, at(16, 1), 6)).toHaveLength(1);
    expect(findRecentLostMessages(events, at(18, 1), 6)).toHaveLength(0);
  });

  it('travel all the way to the cut that stops them', () => {
    const cut = { id: 7, envelope: { ...lost(7, 0), lost: 'cut' as const }, progress: 0.55, lostAt: 11 };
    const track = { cut: { at: 0.8, since: 0 } };
    expect([0, 5.5, 11, 15].map((now) => lostMessageProgress(cut, track, now))).toEqual([0, 0.4, 0.8, 0.8]);
    // The link has been healed since, or the message was lost by chance.
    expect(lostMessageProgress(cut, {}, 15)).toBe(0.55);
    expect(lostMessageProgress({ ...cut, envelope: lost(7, 0) }, track, 15)).toBe(0.55);
  });

  it.each([
    [2, 0.4],
    [15, 0.75],
  ])('stop without a jump if their link is cut at %d ms, and are lost there', (since, place) => {
    const [envelope, track] = [{ ...lost(7, 0), lost: 'cut' as const }, { cut: { at: 0.4, since } }];
    expect([since, 19].map((now) => messageProgressAt(envelope, now, track))).toEqual([since / 20, place]);
    expect(lostMessageProgress({ id: 7, envelope, progress: 1, lostAt: 20 }, track, 21)).toBe(place);
  });

  it('are only those of events that have happened', () => {
    const events = [traceEvent({ id: 5, time: 0, sent: [lost(7, 0)] }), traceEvent({ id: 6, time: 4, sent: [lost(8, 4)] })];
    expect(findRecentLostMessages(events, at(4, 5), 6).map(({ id }) => id)).toEqual([7]);
    expect(findRecentLostMessages(events, at(4, 6), 6).map(({ id }) => id)).toEqual([7, 8]);
  });

  it('are marked where they were dropped, or at the receiver if it was down', () => {
    const envelope = testEnvelope(appendEntries(), { id: 3, sentAt: 0, deliverAt: 20 });
    const drop = traceEvent({ id: 1, time: 5, kind: 'command', command: { type: 'drop', message: 3 }, message: envelope });
    const unheard = traceEvent({ id: 2, time: 6, kind: 'lost', message: { ...envelope, id: 4 } });
    expect(findRecentLostMessages([drop, unheard], at(6, 2), 6)).toMatchObject([
      { id: 3, progress: 0.25 },
      { id: 4, progress: 1 },
    ]);
  });

  it('stay visible for four events in manual mode', () => {
    const manual = { ...network, mode: 'manual' as const };
    const events = [1, 2, 3, 4, 5].map((id) => traceEvent({ id, time: 0, sent: id === 1 ? [{ ...lost(7, 0), deliverAt: 0 }] : [] }));
    const shown = (eventCount: number) => findRecentLostMessages(events, makeFrame([], { time: 0, eventCount, network: manual }), 6);
    expect(shown(4)).toHaveLength(1);
    expect(shown(5)).toHaveLength(0);
  });

  it('leave only one cross if several are lost on the same link', () => {
    const events = [1, 2, 3].map((id) => traceEvent({ id, time: id, sent: [lost(10 + id, id)] }));
    expect(findRecentLostMessages(events, at(16, 3), 50).map(({ id }) => id)).toEqual([13]);
  });
});

it('a cross stays 600 ms of real time, within bounds, holding before it fades', () => {
  expect(lostMessageDisplayMs(network, 1 / 20)).toBe(30);
  expect(lostMessageDisplayMs(network, 1 / 1000)).toBe(6);
  expect(lostMessageDisplayMs(network, Infinity)).toBe(240);
  expect([100, 104, 106, 108].map((now) => lostMessageCrossOpacity(now, 100, 8))).toEqual([1, 1, 0.5, 0]);
});
