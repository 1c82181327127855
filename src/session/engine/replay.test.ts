/**
 * Tests the window of events that the page holds: it carries each node's state throughout, and no event is simulated twice for
 * one reply.
 */
import { afterEach, describe, expect, it, vi } from 'vitest';
import { Simulation } from '../../simulation/simulation.ts';
import { onlyInFullTier } from '../../testing/sweep.ts';
import { emptyClusterSetup } from '../../trace/run.ts';
import { traceEvent } from '../../trace/event.testkit.ts';
import { type NodeRoleChange, summarizeNodeRole } from '../contract/dryRun.ts';
import {
  applyEventWindowDelta,
  trimNodeRoleChanges,
  eventMemoryWeight,
  MAX_EVENT_WINDOW_WEIGHT,
  type RunEventSegment,
} from '../contract/runUpdates.ts';
import { TestPage, threeNodeSetup } from './page.testkit.ts';

/** Returns each node's role, term and status after `event`, according to the page's role changes. */
function stands({ changes }: RunEventSegment, event: number): Record<string, unknown> {
  return Object.fromEntries(
    changes.filter((change) => change.event <= event).map(({ node, role, term, status }) => [node, { role, term, status }]),
  );
}

async function played(until: number): Promise<TestPage> {
  const page = new TestPage();
  await page.open();
  for (let time = 500; time < until; time += 3000) {
    await page.play(time);
    await page.command({ type: 'crash', node: page.leader.id }, time);
    await page.play(time + 1500);
    const down = page.state.frame.nodes.find(({ status }) => status === 'down');
    if (down !== undefined) await page.command({ type: 'restart', node: down.id }, time + 1500);
  }
  await page.play(until);
  return page;
}

afterEach(() => {
  vi.restoreAllMocks();
});

describe('a window of events', () => {
  it('has each node’s role, term and status at its start and at the cursor after every seek', async () => {
    const page = await played(60_000);
    for (const time of [60_000, 31_000, 200, 45_000, 46_000, 44_000, 59_000]) {
      page.applyUpdate(await page.engine.seekTime(time));
      const { frame, events } = page.state;
      expect(stands(page.state, frame.eventCount)).toEqual(
        Object.fromEntries(frame.nodes.map(({ id, role, currentTerm, status }) => [id, { role, term: currentTerm, status }])),
      );
      // One change per node precedes the first event. The rest are inside the window.
      const first = events[0]?.id ?? 0;
      expect(page.state.changes.filter(({ event }) => event < first)).toHaveLength(3);
      expect(page.state.changes.map(({ event }) => event)).toEqual(page.state.changes.map(({ event }) => event).sort((a, b) => a - b));
    }
  });

  onlyInFullTier(it)('is built without simulating any event twice in one seek', async () => {
    const page = await played(150_000);
    const made: number[] = [];
    let all = 0;
    // oxlint-disable-next-line typescript/unbound-method -- called with `apply` below
    const complete = Simulation.prototype.complete;
    vi.spyOn(Simulation.prototype, 'complete').mockImplementation(function (this: Simulation, ...given) {
      made.push(this.eventCount + 1);
      complete.apply(this, given);
    });
    for (const time of [80_000, 5000, 140_000, 60_000]) {
      made.length = 0;
      page.applyUpdate(await page.engine.seekTime(time));
      expect(new Set(made).size).toBe(made.length);
      all += made.length;
    }
    expect(all).toBeGreaterThan(10_000);
  });
});

describe('the page’s segment', () => {
  const change = (event: number, node: string, term: number): NodeRoleChange => ({
    event,
    node,
    term,
    status: 'up',
    role: 'follower',
    old: false,
  });
  const held: RunEventSegment = {
    events: [1, 2, 3, 4].map((id) => traceEvent({ id })),
    changes: [change(0, 'S1', 0), change(0, 'S2', 0), change(2, 'S1', 1), change(4, 'S2', 2)],
  };

  it('drops events and role changes after a branch point, and appends the new ones', () => {
    const { events, changes } = applyEventWindowDelta(held, {
      keepFrom: 1,
      keepTo: 3,
      events: [traceEvent({ id: 4, time: 9 })],
      changes: [change(4, 'S1', 7)],
    });
    expect(events.map(({ id, time }) => [id, time])).toEqual([
      [1, 0],
      [2, 0],
      [3, 0],
      [4, 9],
    ]);
    expect(changes.map(({ event, term }) => [event, term])).toEqual([
      [0, 0],
      [0, 0],
      [2, 1],
      [4, 7],
    ]);
  });

  it('reuses its array of role changes if none was added', () => {
    expect(applyEventWindowDelta(held, { keepFrom: 1, keepTo: 4, events: [traceEvent({ id: 5 })], changes: [] }).changes).toBe(
      held.changes,
    );
  });

  it('keeps each node’s latest earlier role change when its start is trimmed', () => {
    expect(trimNodeRoleChanges(held.changes, 3).map(({ node, term }) => [node, term])).toEqual([
      ['S1', 1],
      ['S2', 0],
      ['S2', 2],
    ]);
    expect(trimNodeRoleChanges(held.changes, 1)).toBe(held.changes);
  });
});

it('a crashed node is reported with the term on its disk', async () => {
  const page = await played(3000);
  const { id, currentTerm } = page.leader;
  await page.command({ type: 'crash', node: id }, 3000);
  expect(page.state.changes.at(-1)).toMatchObject({ node: id, status: 'down', term: currentTerm });
  expect(
    summarizeNodeRole({
      id,
      status: 'down',
      error: null,
      node: null,
      clockRate: 1,
      disk: { currentTerm: 7, votedFor: null, log: { entries: [], snapshotIndex: 0, snapshotTerm: 0 }, snapshot: null },
    }),
  ).toEqual({ node: id, status: 'down', role: 'follower', term: 7 });
});

onlyInFullTier(it)(
  'the event window stays near its memory limit when events carry whole logs, and still surrounds the cursor',
  async () => {
    const page = new TestPage();
    const log = Array.from({ length: 6000 }, (_, i) => ({ index: i + 1, term: 1, command: null }));
    const cluster = emptyClusterSetup(3);
    await page.open({
      ...threeNodeSetup,
      cluster: { ...cluster, nodes: cluster.nodes.map((node, i) => (i === 2 ? node : { ...node, term: 1, log })) },
    });
    // S3 is down with an empty log, so the leader keeps resending the whole log.
    await page.command({ type: 'crash', node: 'S3' }, 0);
    for (let time = 1000; time <= 40_000; time += 10_000) await page.play(time);
    const weight = (): number => page.state.events.reduce((sum, event) => sum + eventMemoryWeight(event), 0);
    const { endEvents } = page.state.frame;
    expect(endEvents).toBeGreaterThan(1500);
    for (const event of [endEvents, 1000, 990, 700, 40, endEvents - 10]) {
      page.applyUpdate(await page.engine.seekEvent(event));
      expect(weight()).toBeLessThan(1.1 * MAX_EVENT_WINDOW_WEIGHT);
      const { ids } = page;
      expect(ids).toEqual(ids.map((_, i) => (ids[0] ?? 0) + i));
      for (const near of [event - 10, event, Math.min(endEvents, event + 10)]) expect(ids).toContain(near);
    }
    const { workers, inline } = page.verify();
    expect(workers).toBe(inline);
  },
);
