import { describe, expect, it } from 'vitest';
import { SimulationDriver, testRunSetup } from './driver.testkit.ts';

/** Three nodes with a leader; `follower` has been paused for 1000 ms. */
function paused(disk = 0): { driver: SimulationDriver; leader: string; follower: string } {
  const driver = new SimulationDriver(testRunSetup());
  const leader = driver.runUntilLeader();
  driver.runFor(200);
  if (disk > 0) driver.apply({ type: 'disk', settings: { fsyncMs: [disk, disk] } });
  const follower = leader === 'S1' ? 'S2' : 'S1';
  driver.apply({ type: 'pause', node: follower });
  driver.runFor(1000);
  return { driver, leader, follower };
}

describe('a paused process', () => {
  it('keeps its memory and handles nothing, not even its timer', () => {
    const { driver, follower } = paused();
    const before = structuredClone(driver.node(follower));
    const events = driver.runFor(1000).filter(({ node }) => node === follower);
    expect(driver.node(follower)).toEqual(before);
    expect(new Set(events.map(({ kind }) => kind))).toEqual(new Set(['inbox']));
    expect(driver.simulation.timersOf(follower).electionAt).toBeLessThan(driver.simulation.now);
  });

  it('handles queued messages in arrival order on resume, before its timers', () => {
    const { driver, follower } = paused();
    const waiting = driver.events.filter(({ kind, node }) => kind === 'inbox' && node === follower).map(({ message }) => message?.id);
    expect(waiting.length).toBeGreaterThan(10);
    const term = driver.node(follower).currentTerm;
    driver.apply({ type: 'resume', node: follower });
    const now = driver.runUntil(driver.simulation.now).filter(({ node }) => node === follower);
    expect(now.map(({ kind, message }) => [kind, message?.id])).toEqual(waiting.map((id) => ['deliver', id]));
    // Its election timer had run out long ago; the heartbeats that waited restart it.
    expect(driver.node(follower)).toMatchObject({ role: 'follower', currentTerm: term });
  });

  it('exposes its inbox and pending writes through pendingWorkOf, until a crash clears them', () => {
    const { driver, follower } = paused(20);
    const arrived = driver.events.filter(({ kind, node }) => kind === 'inbox' && node === follower).map(({ message }) => message?.id);
    expect(driver.simulation.pendingWorkOf(follower).inbox).toEqual(arrived);
    driver.apply({ type: 'resume', node: follower });
    expect(driver.simulation.pendingWorkOf(follower).inbox).toEqual(arrived);
    driver.step(driver.simulation.now);
    driver.apply({ type: 'pause', node: follower });
    driver.step(driver.simulation.now);
    expect(driver.simulation.pendingWorkOf(follower).inbox.toSorted((a, b) => a - b)).toEqual(arrived.slice(1));
    driver.apply({ type: 'campaign', node: 'S3' });
    expect(driver.simulation.pendingWorkOf('S3').writes).toEqual(driver.events.at(-1)?.persist);
    driver.apply({ type: 'crash', node: 'S3' });
    driver.apply({ type: 'crash', node: follower });
    expect(driver.simulation.pendingWorkOf('S3')).toEqual({ writes: [], writesByItself: false, inbox: [] });
    expect(driver.simulation.pendingWorkOf(follower)).toEqual({ writes: [], writesByItself: false, inbox: [] });
  });

  it('fires its overdue timer immediately on resume if its inbox is empty', () => {
    const driver = new SimulationDriver(testRunSetup({ size: 3 }));
    driver.apply({ type: 'pause', node: 'S1' });
    driver.apply({
      type: 'cut',
      links: [
        { from: 'S2', to: 'S1' },
        { from: 'S3', to: 'S1' },
      ],
    });
    driver.runFor(1000);
    driver.apply({ type: 'resume', node: 'S1' });
    const events = driver.runUntil(driver.simulation.now);
    expect(events[0]).toMatchObject({ kind: 'timer', node: 'S1' });
  });

  it('keeps the messages in its inbox when the link is cut afterwards', () => {
    const { driver, leader, follower } = paused();
    const waiting = driver.events.filter(({ kind, node }) => kind === 'inbox' && node === follower).map(({ message }) => message?.id ?? 0);
    driver.apply({ type: 'partition', groups: [[follower]] });
    driver.apply({ type: 'resume', node: follower });
    const flying = driver.inFlight({ from: leader, to: follower }).map(({ id }) => id);
    expect(flying.filter((id) => waiting.includes(id))).toEqual([]);
    expect(() => driver.apply({ type: 'drop', message: waiting[0] ?? 0 })).toThrow(/notInFlight/);
    const now = driver.runUntil(driver.simulation.now).filter(({ node }) => node === follower);
    expect(now.filter(({ kind }) => kind === 'deliver').map(({ message }) => message?.id)).toEqual(waiting);
    expect(now.filter(({ kind }) => kind === 'lost')).toEqual([]);
  });

  it('loses its inbox in a crash, even right after resuming', () => {
    for (const resumeFirst of [false, true]) {
      const { driver, follower } = paused();
      if (resumeFirst) driver.apply({ type: 'resume', node: follower });
      driver.apply({ type: 'crash', node: follower });
      driver.apply({ type: 'restart', node: follower });
      const now = driver.runUntil(driver.simulation.now).filter(({ node }) => node === follower);
      expect(now).toEqual([]);
    }
  });

  it('learns of a completed write on resume, and only then sends the messages that waited for it', () => {
    const driver = new SimulationDriver(testRunSetup({ disk: { fsyncMs: [20, 20] } }));
    driver.apply({ type: 'campaign', node: 'S1' });
    driver.apply({ type: 'pause', node: 'S1' });
    driver.runFor(50);
    expect(driver.observed('S1').disk.votedFor).toBe('S1');
    expect(driver.inFlight({ from: 'S1' })).toEqual([]);
    driver.apply({ type: 'resume', node: 'S1' });
    const [event] = driver.runUntil(driver.simulation.now);
    expect(event).toMatchObject({ kind: 'disk', node: 'S1' });
    expect(event?.sent.map(({ message }) => message.type)).toEqual(['RequestVote', 'RequestVote']);
  });

  it('queues a client request and handles it on resume', () => {
    const { driver, follower, leader } = paused();
    const request = driver.propose(follower, { set: ['x', '1'] });
    expect(driver.simulation.requests.at(-1)).toMatchObject({ id: request, status: 'pending' });
    driver.apply({ type: 'resume', node: follower });
    driver.runUntil(driver.simulation.now);
    expect(driver.simulation.requests.at(-1)).toMatchObject({ id: request, status: 'refused', leader });
  });

  it('can be paused again before it has handled its inbox, and keeps the order', () => {
    const { driver, follower } = paused();
    const waiting = driver.events.filter(({ kind, node }) => kind === 'inbox' && node === follower).map(({ message }) => message?.id);
    driver.apply({ type: 'resume', node: follower });
    driver.apply({ type: 'pause', node: follower });
    driver.runUntil(driver.simulation.now);
    driver.apply({ type: 'resume', node: follower });
    const now = driver.runUntil(driver.simulation.now).filter(({ node, kind }) => node === follower && kind === 'deliver');
    expect(now.map(({ message }) => message?.id)).toEqual(waiting);
  });
});
