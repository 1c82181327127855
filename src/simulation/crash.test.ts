import { describe, expect, it } from 'vitest';
import { defaultRaftOptions, emptyClusterSetup } from '../trace/run.ts';
import { SimulationDriver, testRunSetup } from './driver.testkit.ts';

/** Three nodes with a leader, and a disk that from then on takes 20 ms. */
function slowDisks(): { driver: SimulationDriver; leader: string; followers: string[] } {
  const driver = new SimulationDriver(testRunSetup());
  const leader = driver.runUntilLeader();
  driver.runFor(200);
  driver.apply({ type: 'disk', settings: { fsyncMs: [20, 20] } });
  const followers = driver.simulation.observed.map(({ id }) => id).filter((id) => id !== leader);
  return { driver, leader, followers };
}

describe('a crash', () => {
  it('P Fig. 2: loses what was not durable, and nothing else', () => {
    const { driver, leader } = slowDisks();
    const durable = structuredClone(driver.observed(leader).disk);
    expect(durable.log.entries.length).toBeGreaterThan(0);
    driver.propose(leader, { set: ['x', '1'] });
    expect(driver.node(leader).log.entries.length).toBe(durable.log.entries.length + 1);
    driver.runFor(19);
    driver.apply({ type: 'crash', node: leader });
    expect(driver.observed(leader)).toMatchObject({ status: 'down', node: null, disk: durable });
    driver.runFor(500);
    expect(driver.observed(leader).disk).toEqual(durable);
    driver.apply({ type: 'restart', node: leader });
    expect(driver.node(leader)).toMatchObject({ ...durable, role: 'follower', commitIndex: 0, lastApplied: 0 });
  });

  it('P Fig. 2: keeps what became durable a moment before', () => {
    const { driver, leader } = slowDisks();
    const before = driver.observed(leader).disk.log.entries.length;
    driver.propose(leader, { set: ['x', '1'] });
    driver.runFor(20);
    driver.apply({ type: 'crash', node: leader });
    expect(driver.observed(leader).disk.log.entries.length).toBe(before + 1);
  });

  it('P Fig. 2: drops the messages that were waiting for the disk', () => {
    const { driver, leader, followers } = slowDisks();
    const [victim = ''] = followers;
    driver.propose(leader, { set: ['x', '1'] });
    // Arrived at the follower, written, not yet durable.
    while (driver.node(victim).writes.length === 0) driver.step(Infinity);
    const taken = driver.node(victim).log.entries.length;
    driver.apply({ type: 'crash', node: victim });
    const rest = driver.runFor(100);
    const acks = rest.flatMap(({ sent }) => sent).filter(({ message }) => message.from === victim);
    expect(acks).toEqual([]);
    expect(driver.observed(victim).disk.log.entries.length).toBe(taken - 1);
  });

  it('P Fig. 2: without a crash, the acknowledgement is sent when the write is durable', () => {
    const { driver, leader, followers } = slowDisks();
    const [follower = ''] = followers;
    driver.propose(leader, { set: ['x', '1'] });
    while (driver.node(follower).writes.length === 0) driver.step(Infinity);
    const written = driver.simulation.now;
    const event = driver.runUntil(written + 30).find(({ kind, node }) => kind === 'disk' && node === follower);
    expect(event?.time).toBe(written + 20);
    expect(event?.sent.map(({ message }) => message.type)).toEqual(['AppendEntriesReply']);
    const index = driver.observed(follower).disk.log.entries.length;
    expect(event?.sent[0]?.message).toMatchObject({ success: true, matchIndex: index });
  });

  it('P Fig. 2: loses a vote only if it is not durable, and RequestVote is not sent before the write', () => {
    const driver = new SimulationDriver(testRunSetup({ disk: { fsyncMs: [20, 20] }, network: { latencyMs: [1, 1] } }));
    driver.apply({ type: 'campaign', node: 'S1' });
    driver.runFor(19);
    expect(driver.inFlight()).toEqual([]);
    driver.runFor(1);
    expect(driver.inFlight({ type: 'RequestVote' })).toHaveLength(2);
    driver.runFor(1);
    expect(driver.node('S2').votedFor).toBe('S1');
    driver.apply({ type: 'crash', node: 'S2' });
    driver.runFor(19);
    expect(driver.observed('S2').disk).toMatchObject({ currentTerm: 0, votedFor: null });
    driver.runFor(5);
    driver.apply({ type: 'crash', node: 'S3' });
    driver.apply({ type: 'restart', node: 'S3' });
    expect(driver.node('S3')).toMatchObject({ currentTerm: 1, votedFor: 'S1' });
  });

  it('P8: ends pending client requests with status unknown', () => {
    const { driver, leader } = slowDisks();
    const request = driver.propose(leader, { set: ['x', '1'] });
    const event = driver.apply({ type: 'crash', node: leader });
    expect(event.replies).toMatchObject([{ request, status: 'unknown' }]);
    expect(driver.simulation.requests.at(-1)).toMatchObject({ id: request, status: 'unknown', result: null });
  });

  it('is refused for a node that is down, and a restart for one that is up', () => {
    const driver = new SimulationDriver(testRunSetup());
    expect(driver.simulation.checkCommand({ type: 'restart', node: 'S1' })).toEqual({ kind: 'isNot', node: 'S1', status: 'down' });
    driver.apply({ type: 'crash', node: 'S1' });
    expect(driver.simulation.checkCommand({ type: 'crash', node: 'S1' })).toEqual({ kind: 'isAlready', node: 'S1', status: 'down' });
    expect(driver.simulation.checkCommand({ type: 'crash', node: 'S9' })).toEqual({
      kind: 'unknownNode',
      node: 'S9',
      known: ['S1', 'S2', 'S3'],
    });
    expect(() => driver.apply({ type: 'crash', node: 'S9' })).toThrow(RangeError);
  });

  it('causes messages to the node to be lost on delivery', () => {
    const driver = new SimulationDriver(testRunSetup());
    const leader = driver.runUntilLeader();
    const victim = leader === 'S1' ? 'S2' : 'S1';
    driver.apply({ type: 'crash', node: victim });
    const lost = driver.runFor(100).filter(({ kind }) => kind === 'lost');
    expect(lost.length).toBeGreaterThan(0);
    for (const event of lost) expect(event).toMatchObject({ node: victim, message: { message: { to: victim }, lost: null } });
  });

  it('gives the node a different random election timeout after the restart', () => {
    const driver = new SimulationDriver(
      testRunSetup({ cluster: emptyClusterSetup(3, { ...defaultRaftOptions, electionTimeoutMs: [1000, 90_000] }) }),
    );
    const first = driver.node('S1').electionTimeoutMs;
    driver.apply({ type: 'crash', node: 'S1' });
    driver.apply({ type: 'restart', node: 'S1' });
    expect(driver.node('S1').electionTimeoutMs).not.toBe(first);
  });
});
