import { describe, expect, it } from 'vitest';
import type { Envelope } from '../trace/event.ts';
import type { NetworkSettings } from '../trace/command.ts';
import { defaultNetworkSettings } from '../trace/run.ts';
import {
  addNetworkNode,
  createNetwork,
  cutOrHealLinks,
  listCustomLinks,
  partitionNetwork,
  isNetworkLinkCut,
  listLinks,
  transmitMessage,
  setLinkSettings,
  maybeDuplicateMessage,
  type Network,
} from './network.ts';
import { SimulationDriver, testRunSetup } from './driver.testkit.ts';
import type { Message } from '../raft/messages.ts';

const ids = ['S1', 'S2', 'S3'];
const message: Message = { type: 'RequestVoteReply', from: 'S1', to: 'S2', term: 1, forTerm: 1, voteGranted: true };

/** Sends one message, and adds its envelope and that of any duplicate to `out`. */
function send(network: Network, content: Message, now: number, out: Envelope[]): void {
  const first = transmitMessage(network, content, now, 1);
  const copy = maybeDuplicateMessage(network, first, now);
  out.push(first, ...(copy === null ? [] : [copy]));
}

/** Sends `count` messages over one link, one per ms, and returns their envelopes. */
function sendMany(count: number, settings: Partial<NetworkSettings>, link: Partial<NetworkSettings> | null = null): Envelope[] {
  const network = createNetwork(ids, { ...defaultNetworkSettings, ...settings }, 5);
  if (link !== null) setLinkSettings(network, { from: 'S1', to: 'S2' }, link);
  const out: Envelope[] = [];
  for (let i = 0; i < count; i += 1) send(network, message, i, out);
  return out;
}

const arrivals = (sent: readonly Envelope[]): number[] => sent.map(({ deliverAt }) => deliverAt ?? -1);
const falls = (times: readonly number[]): number => times.filter((time, i) => i > 0 && time < (times[i - 1] ?? 0)).length;

describe('a link', () => {
  it('draws latencies from the whole configured range, in whole microseconds', () => {
    const delays = sendMany(2000, { latencyMs: [10, 15] }).map(({ sentAt, deliverAt }) => (deliverAt ?? 0) - sentAt);
    expect(Math.min(...delays)).toBeGreaterThanOrEqual(10 - 1e-9);
    expect(Math.max(...delays)).toBeLessThanOrEqual(15 + 1e-9);
    expect(Math.min(...delays)).toBeLessThan(10.05);
    expect(Math.max(...delays)).toBeGreaterThan(14.95);
    for (const time of arrivals(sendMany(50, {}))) expect(Math.round(time * 1000) / 1000).toBe(time);
  });

  it('loses about the configured share', () => {
    const lost = sendMany(10_000, { loss: 0.2 }).filter((envelope) => envelope.lost === 'loss').length;
    // Standard deviation: 40.
    expect(Math.abs(lost - 2000)).toBeLessThan(160);
    expect(sendMany(100, { loss: 0 }).some(({ lost: why }) => why !== null)).toBe(false);
    expect(sendMany(100, { loss: 1 }).every(({ lost: why }) => why === 'loss')).toBe(true);
  });

  it('duplicates about the configured share, including lost messages, with a separate latency for each copy', () => {
    const sent = sendMany(10_000, { duplicate: 0.1, loss: 0.5 });
    const copies = sent.filter(({ copyOf }) => copyOf !== null);
    expect(Math.abs(copies.length - 1000)).toBeLessThan(120);
    const originals = new Map(sent.map((envelope) => [envelope.id, envelope]));
    expect(copies.every(({ copyOf }) => originals.get(copyOf ?? 0)?.copyOf === null)).toBe(true);
    expect(copies.filter(({ copyOf, deliverAt }) => originals.get(copyOf ?? 0)?.deliverAt === deliverAt).length).toBeLessThan(5);
    expect(new Set(sent.map(({ id }) => id)).size).toBe(sent.length);
  });

  it('reorders messages with reorder on, and is FIFO with it off, duplicates included', () => {
    expect(falls(arrivals(sendMany(2000, { latencyMs: [5, 50], reorder: true })))).toBeGreaterThan(500);
    expect(falls(arrivals(sendMany(2000, { latencyMs: [5, 50], reorder: false })))).toBe(0);
    const withCopies = sendMany(2000, { latencyMs: [5, 50], reorder: false, duplicate: 0.3, loss: 0.3 });
    expect(falls(arrivals(withCopies))).toBe(0);
  });

  it('stays FIFO when its latency drops', () => {
    const network = createNetwork(ids, { ...defaultNetworkSettings, latencyMs: [100, 100], reorder: false }, 5);
    const out: Envelope[] = [];
    send(network, message, 0, out);
    setLinkSettings(network, null, { latencyMs: [1, 1] });
    send(network, message, 1, out);
    expect(arrivals(out)).toEqual([100, 100]);
  });

  it('keeps per-link settings until network-wide settings replace them', () => {
    expect(sendMany(50, { loss: 0 }, { loss: 1 }).every(({ lost }) => lost === 'loss')).toBe(true);
    const network = createNetwork(ids, defaultNetworkSettings, 5);
    setLinkSettings(network, { from: 'S1', to: 'S2' }, { loss: 1 });
    const out: Envelope[] = [];
    send(network, { ...message, from: 'S2', to: 'S1' }, 0, out);
    setLinkSettings(network, null, { duplicate: 0 });
    send(network, message, 0, out);
    expect(out.map(({ lost }) => lost)).toEqual([null, null]);
  });
});

describe('FIFO links of a whole cluster', () => {
  it('deliver in the order of sending, in every direction', () => {
    const driver = new SimulationDriver(
      testRunSetup({ size: 5, network: { latencyMs: [1, 80], reorder: false, duplicate: 0.2, loss: 0.1 } }),
    );
    for (let i = 0; i < 50; i += 1) {
      driver.propose(driver.runUntilLeader(20_000), { set: ['x', String(i)] });
      driver.runFor(40);
    }
    const last = new Map<string, number>();
    let deliveries = 0;
    for (const { message: envelope, kind } of driver.events) {
      if (kind !== 'deliver' || envelope === null) continue;
      const link = `${envelope.message.from}-${envelope.message.to}`;
      expect(envelope.id).toBeGreaterThan(last.get(link) ?? 0);
      last.set(link, envelope.id);
      deliveries += 1;
    }
    expect(deliveries).toBeGreaterThan(500);
  });
});

describe('a cut link', () => {
  /** A leader and one of its followers. */
  function pair(): { driver: SimulationDriver; leader: string; follower: string } {
    const driver = new SimulationDriver(testRunSetup());
    const leader = driver.runUntilLeader();
    driver.runFor(100);
    return { driver, leader, follower: leader === 'S1' ? 'S2' : 'S1' };
  }

  it('loses messages in the cut direction only', () => {
    const { driver, leader, follower } = pair();
    driver.apply({ type: 'cut', links: [{ from: leader, to: follower }] });
    const sent = driver.runFor(120).flatMap((event) => event.sent);
    const into = sent.filter(({ message: m }) => m.from === leader && m.to === follower);
    expect(into.length).toBeGreaterThan(1);
    expect(into.every(({ lost }) => lost === 'cut')).toBe(true);
    expect(sent.filter(({ message: m }) => m.to !== follower).every(({ lost }) => lost === null)).toBe(true);
  });

  it('loses an in-flight message if it is still cut at delivery time', () => {
    const { driver, leader, follower } = pair();
    driver.apply({ type: 'heartbeat', node: leader });
    const [flying] = driver.inFlight({ from: leader, to: follower }).slice(-1);
    driver.apply({ type: 'cut', links: [{ from: leader, to: follower }] });
    const event = driver.runFor(16).find(({ message: m }) => m?.id === flying?.id);
    expect(event).toMatchObject({ kind: 'lost', node: follower, message: { lost: 'cut' } });
  });

  it('delivers an in-flight message if it is healed before delivery time', () => {
    const { driver, leader, follower } = pair();
    driver.apply({ type: 'heartbeat', node: leader });
    const [flying] = driver.inFlight({ from: leader, to: follower }).slice(-1);
    driver.apply({ type: 'cut', links: [{ from: leader, to: follower }] });
    driver.runFor(5);
    driver.apply({ type: 'heal', links: [{ from: leader, to: follower }] });
    const event = driver.runFor(16).find(({ message: m }) => m?.id === flying?.id);
    expect(event).toMatchObject({ kind: 'deliver', node: follower });
  });

  it('a partition isolates nodes that are in no group, and replaces all earlier cuts', () => {
    const network = createNetwork(['A', 'B', 'C', 'D'], defaultNetworkSettings, 1);
    partitionNetwork(network, [['A', 'B']]);
    const keys = (): string[] => listLinks(network, isNetworkLinkCut).map(({ from, to }) => from + to);
    expect(keys()).toEqual(['AC', 'AD', 'BC', 'BD', 'CA', 'CB', 'CD', 'DA', 'DB', 'DC']);
    partitionNetwork(network, [['A', 'C', 'D'], ['B']]);
    expect(keys()).toEqual(['AB', 'BA', 'BC', 'BD', 'CB', 'DB']);
    partitionNetwork(network, [['A', 'B', 'C', 'D']]);
    expect(keys()).toEqual([]);
  });

  it('heal without a list of links restores every link', () => {
    const driver = new SimulationDriver(testRunSetup());
    driver.apply({ type: 'partition', groups: [['S1'], ['S2', 'S3']] });
    expect(driver.simulation.conditions.cuts).toHaveLength(4);
    driver.apply({ type: 'heal', links: null });
    expect(driver.simulation.conditions.cuts).toEqual([]);
  });
});

describe('adding a node', () => {
  it('keeps the cuts and settings of every link, and connects the new node to all', () => {
    const network = createNetwork(ids, defaultNetworkSettings, 5);
    const cuts = [
      { from: 'S2', to: 'S1' },
      { from: 'S3', to: 'S2' },
    ];
    cutOrHealLinks(network, cuts, true);
    setLinkSettings(network, { from: 'S3', to: 'S1' }, { loss: 0.5 });
    for (const id of ['S4', 'S5']) {
      addNetworkNode(network, id);
      expect(listLinks(network, isNetworkLinkCut)).toEqual(cuts);
      expect(listCustomLinks(network)).toMatchObject([{ from: 'S3', to: 'S1', loss: 0.5 }]);
    }
  });

  it('lets no message overtake an earlier one on a link that keeps their order', () => {
    const network = createNetwork(ids, { ...defaultNetworkSettings, latencyMs: [90, 90], reorder: false }, 5);
    const reply: Message = { ...message, from: 'S3', to: 'S1' };
    transmitMessage(network, reply, 0, 1);
    addNetworkNode(network, 'S4');
    setLinkSettings(network, null, { latencyMs: [5, 5] });
    expect(transmitMessage(network, reply, 1, 2).deliverAt).toBeGreaterThanOrEqual(90);
  });
});

describe('a message in flight', () => {
  /** S1 has asked S2 and S3 for their votes; links take 10 ms. */
  function asked(): { driver: SimulationDriver; ask: Envelope } {
    const driver = new SimulationDriver(testRunSetup({ network: { latencyMs: [10, 10] } }));
    driver.apply({ type: 'campaign', node: 'S1' });
    driver.runUntil(0);
    const ask = driver.inFlight({ to: 'S2' })[0];
    if (ask === undefined) throw new Error('no vote request');
    return { driver, ask };
  }

  it('is dropped', () => {
    const { driver, ask } = asked();
    expect(driver.apply({ type: 'drop', message: ask.id })).toMatchObject({ removed: [ask.id], sent: [], cause: ask.sentBy });
    expect(driver.runFor(10).filter(({ node }) => node === 'S2')).toEqual([]);
    expect(driver.simulation.checkCommand({ type: 'drop', message: ask.id })).toEqual({ kind: 'notInFlight', message: ask.id });
  });

  it('is delivered at once', () => {
    const { driver, ask } = asked();
    driver.apply({ type: 'deliver', message: ask.id });
    expect(driver.runUntil(0)[0]).toMatchObject({ kind: 'deliver', node: 'S2', time: 0, message: { id: ask.id }, cause: ask.sentBy });
    expect(driver.runFor(15).filter(({ message: m }) => m?.id === ask.id)).toEqual([]);
  });

  it('is delayed', () => {
    const { driver, ask } = asked();
    driver.apply({ type: 'delay', message: ask.id, byMs: 7 });
    expect(driver.runFor(50).find(({ message: m, kind }) => m?.id === ask.id && kind === 'deliver')?.time).toBe(17);
  });

  it('can be duplicated, and both copies arrive', () => {
    const { driver, ask } = asked();
    const event = driver.apply({ type: 'duplicate', message: ask.id });
    expect(event.sent).toMatchObject([{ copyOf: ask.id, message: ask.message }]);
    const at2 = driver.runFor(10).filter(({ node, kind }) => node === 'S2' && kind === 'deliver');
    expect(at2.map(({ message: m }) => m?.copyOf)).toEqual([null, ask.id]);
  });

  it('can be held until a deliver command', () => {
    const { driver, ask } = asked();
    driver.apply({ type: 'hold', message: ask.id });
    driver.runFor(100);
    expect(driver.inFlight({ to: 'S2', type: 'RequestVote' })).toMatchObject([{ id: ask.id, deliverAt: null }]);
    driver.apply({ type: 'deliver', message: ask.id });
    expect(driver.runUntil(driver.simulation.now).find(({ message: m }) => m?.id === ask.id)).toMatchObject({ kind: 'deliver', time: 100 });
  });
});

describe('network and disk settings', () => {
  it('are refused when invalid', () => {
    const driver = new SimulationDriver(testRunSetup());
    const set = (settings: object) => driver.simulation.checkCommand({ type: 'network', link: null, settings });
    expect(set({ loss: 1.5 })).toEqual({ kind: 'noProbability', setting: 'loss', value: 1.5 });
    expect(set({ duplicate: Number.NaN })).toEqual({ kind: 'noProbability', setting: 'duplicate', value: Number.NaN });
    expect(set({ latencyMs: [20, 10] })).toEqual({ kind: 'noRange', setting: 'latency', low: 20, high: 10 });
    expect(() => driver.apply({ type: 'disk', settings: { fsyncMs: [-1, 0] } })).toThrow(RangeError);
    expect(driver.simulation.checkCommand({ type: 'cut', links: [{ from: 'S1', to: 'S1' }] })).toEqual({
      kind: 'linkToItself',
      node: 'S1',
    });
    expect(driver.simulation.checkCommand({ type: 'partition', groups: [['S1'], ['S1', 'S2']] })).toEqual({
      kind: 'inTwoGroups',
      node: 'S1',
    });
    expect(driver.events).toEqual([]);
  });
});
