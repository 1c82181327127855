import { describe, expect, it } from 'vitest';
import { createPrng, nextIntBelow } from '../base/prng.ts';
import { shuffledCopy } from '../base/random.ts';
import { SimulationHarness } from '../hosts/inline/harness.ts';
import { startSameThreadRun, SameThreadHost, restoreSameThreadRun, runOneEvent } from '../hosts/inline/sameThreadHost.ts';
import type { NodeId } from '../raft/types.ts';
import { leaderDetectionInputOf } from '../simulation/leadershipInput.ts';
import { computeLeadership } from '../trace/whoLeads.ts';
import { defaultAutoClientSettings, type AutoClientSettings, type AutoClientStep } from '../trace/client.ts';
import type { TraceEvent } from '../trace/event.ts';
import { type ClusterSetup, defaultDiskSettings, defaultNetworkSettings, emptyClusterSetup, emptyInitialNode } from '../trace/run.ts';
import { Simulation } from '../simulation/simulation.ts';
import { chooseByTestTier } from './sweep.ts';

class Bench extends SimulationHarness {
  readonly events: TraceEvent[] = [];

  constructor(bugs: readonly string[] = [], seed = 3, cluster: ClusterSetup = { ...emptyClusterSetup(3), bugs }) {
    super(Simulation.create({ seed, cluster, network: defaultNetworkSettings, disk: defaultDiskSettings }));
    this.simulation.onEvent((event) => this.events.push(event));
  }

  get violations(): string[] {
    return this.checker.violations.map(({ property }) => property);
  }

  start(client: string, settings: Partial<AutoClientSettings> = {}): void {
    this.apply({ type: 'startClient', client, settings: { ...defaultAutoClientSettings, ...settings } });
  }

  run(ms: number): void {
    this.runUntil(this.simulation.now + ms);
  }

  get list(): readonly string[] {
    const dicts = this.simulation.observed.map(({ node }) => node?.dict.get('list') ?? []);
    return dicts.reduce((a, b) => (b.length > a.length ? b : a)) as readonly string[];
  }
}

const leaderOf = ({ simulation }: Bench): string => simulation.observed.find(({ node }) => node?.role === 'leader')?.id ?? 'nobody';

describe('a client', () => {
  it('keeps sending operations, one at a time and without overlap', () => {
    const bench = new Bench();
    bench.start('c1');
    bench.run(5000);
    const done = bench.simulation.operations.filter(({ outcome }) => outcome === 'ok');
    expect(done.length).toBeGreaterThan(8);
    for (const [i, { begunAt }] of done.entries()) {
      if (i > 0) expect(begunAt).toBeGreaterThanOrEqual(done[i - 1]?.endedAt ?? Infinity);
    }
    expect(bench.list).toEqual(done.map(({ number }) => `c1.${number}`));
  });

  it('P8: follows a redirect to the leader', () => {
    const bench = new Bench();
    bench.run(1000);
    const leader = leaderOf(bench);
    bench.start('c1');
    bench.start('c2');
    bench.start('c3');
    bench.run(1000);
    expect(bench.simulation.clients.map(({ target }) => target)).toEqual([leader, leader, leader]);
    const redirected = bench.events.filter(
      ({ client }) => client?.did === 'hears' && client.reply?.leader === leader && client.reply.status === 'refused',
    );
    expect(redirected.length).toBeGreaterThan(0);
  });

  it('tries another node after its time-out, and after the leader has crashed', () => {
    const bench = new Bench();
    bench.run(1000);
    bench.start('c1');
    bench.run(1000);
    const before = bench.simulation.operations.length;
    bench.apply({ type: 'crash', node: leaderOf(bench) });
    bench.run(4000);
    expect(bench.simulation.operations.length).toBeGreaterThan(before + 3);
    expect(bench.violations).toEqual([]);
  });

  it.each([1, 2, 3, 4])('T6.3: retries take effect once, though requests and answers are lost (seed %i)', (seed) => {
    const bench = new Bench([], seed);
    for (const client of ['c1', 'c2']) bench.start(client, { loss: 0.3, timeoutMs: 80, thinkMs: [5, 20] });
    bench.run(6000);
    expect(bench.simulation.operations.some(({ requests }) => requests.length > 1)).toBe(true);
    expect(new Set(bench.list).size).toBe(bench.list.length);
    expect(bench.violations).toEqual([]);
  });

  it('T6.3: with deduplication broken, the same clients see an append twice', () => {
    const bench = new Bench(['no-deduplication']);
    for (const client of ['c1', 'c2']) bench.start(client, { loss: 0.3, timeoutMs: 80, thinkMs: [5, 20] });
    bench.run(6000);
    expect(new Set(bench.list).size).toBeLessThan(bench.list.length);
    expect(bench.violations).toContain('Linearizability');
  });

  it('also sends reads if configured, and gets correct values', () => {
    const bench = new Bench();
    for (const reads of ['log', 'readIndex'] as const) bench.start(`c-${reads}`, { reads });
    bench.run(5000);
    const reads = bench.simulation.operations.filter(({ asks }) => asks.op === 'read');
    expect(reads.filter(({ outcome }) => outcome === 'ok').length).toBeGreaterThan(5);
    expect(bench.violations).toEqual([]);
  });

  it('abandons its pending operation when stopped, and continues its numbering when restarted', () => {
    const bench = new Bench();
    bench.run(1000);
    bench.start('c1', { thinkMs: [0, 1] });
    bench.run(300);
    bench.apply({ type: 'stopClient', client: 'c1' });
    const { length } = bench.simulation.operations;
    bench.run(1000);
    expect(bench.simulation.operations.length).toBe(length);
    expect(bench.simulation.operations.every(({ outcome }) => outcome !== 'open')).toBe(true);
    bench.start('c1');
    bench.run(1000);
    expect(bench.simulation.operations.at(length)?.number).toBe((bench.simulation.operations[length - 1]?.number ?? 0) + 1);
    expect(bench.violations).toEqual([]);
  });

  it('performs the same operations after a checkpoint restore and in a replay', () => {
    const bench = new Bench();
    for (const client of ['c1', 'c2']) bench.start(client, { loss: 0.2, timeoutMs: 80 });
    bench.run(2000);
    const checkpoint = bench.simulation.checkpoint();
    bench.run(1000);
    const host = SameThreadHost.of(bench.simulation.setup.cluster);
    const again = restoreSameThreadRun(checkpoint, host);
    while (runOneEvent(again, host, bench.simulation.now));
    expect(again.operations).toEqual(bench.simulation.operations);
    const { commands, ...setup } = bench.simulation.toRun();
    const { simulation: replay, host: third } = startSameThreadRun(setup, commands);
    while (runOneEvent(replay, third, bench.simulation.now));
    expect([replay.operations, replay.eventCount]).toEqual([bench.simulation.operations, bench.simulation.eventCount]);
  });

  it('T6.3: stops for good when its session has expired', () => {
    const bench = new Bench([], 3, emptyClusterSetup(3, { maxSessions: 1 }));
    bench.run(1000);
    bench.start('c1');
    bench.run(1000);
    bench.start('c2');
    bench.run(3000);
    expect(bench.simulation.clients.map(({ id, phase }) => [id, phase])).toEqual([
      ['c1', 'stopped'],
      ['c2', 'thinks'],
    ]);
    expect(bench.simulation.operations.findLast(({ client }) => client === 'c1')?.outcome).toBe('gaveUp');
  });

  it('retries after a not-leader refusal, even if node names contain "session"', () => {
    const voters = ['session-1', 'session-2', 'session-3'];
    const bench = new Bench([], 3, { ...emptyClusterSetup(3), voters, nodes: voters.map(emptyInitialNode) });
    // There is no leader yet, so the refusals carry no leader hint.
    bench.start('c1', { thinkMs: [0, 5] });
    bench.run(3000);
    const refused = bench.events.filter(({ client }) => client?.reply?.status === 'refused' && client.reply.leader === null);
    expect(refused.length).toBeGreaterThan(0);
    expect(bench.simulation.operations.some(({ outcome }) => outcome === 'ok')).toBe(true);
  });

  it.each([
    ['time that stands still', { thinkMs: [0, 0], latencyMs: [0, 0] }, 'clientWithoutTime'],
    ['a loss that is no probability', { loss: 2 }, 'noProbability'],
    ['no key', { key: '' }, 'emptyKey'],
  ] as const)('is rejected for invalid settings: %s', (_what, settings, kind) => {
    const { simulation } = new Bench();
    expect(
      simulation.checkCommand({ type: 'startClient', client: 'c1', settings: { ...defaultAutoClientSettings, ...settings } }),
    ).toMatchObject({
      kind,
    });
    expect(simulation.checkCommand({ type: 'stopClient', client: 'c1' })).toEqual({ kind: 'unknownClient', client: 'c1' });
  });
});

/** A run in which a minority of the voters and some learners are crashed, frozen or partitioned at random. */
function withLosses(seed: number): { readonly bench: Bench; readonly lost: readonly NodeId[] } {
  const prng = createPrng(seed);
  const size = 3 + nextIntBelow(prng, 4);
  const fresh = emptyClusterSetup(size + nextIntBelow(prng, 3));
  const all = fresh.nodes.map(({ id }) => id);
  const voters = shuffledCopy(prng, all).slice(0, size).sort();
  const learners = all.filter((id) => !voters.includes(id));
  const bench = new Bench([], seed, { ...fresh, voters, learners });
  for (const client of ['c1', 'c2']) bench.start(client);
  bench.run(1500);
  const lost = [...shuffledCopy(prng, voters).slice(0, Math.floor((size - 1) / 2)), ...learners.filter(() => nextIntBelow(prng, 2) === 0)];
  for (const node of shuffledCopy(prng, lost)) {
    const how = (['crash', 'pause', 'cut', 'restart'] as const)[nextIntBelow(prng, 4)] ?? 'cut';
    if (how === 'crash' || how === 'pause') bench.apply({ type: how, node });
    else
      bench.apply({
        type: 'cut',
        links: all.flatMap((other) =>
          other === node
            ? []
            : [
                { from: node, to: other },
                { from: other, to: node },
              ],
        ),
      });
    if (how === 'restart') for (const type of ['crash', 'restart'] as const) bench.apply({ type, node });
    bench.run(nextIntBelow(prng, 400));
  }
  return { bench, lost };
}

/** Asserts that a client follows a redirect unless its step is marked `known`. */
function expectTruth(steps: readonly AutoClientStep[]): void {
  for (const [i, { did, node, reply, known, number }] of steps.entries()) {
    const next = steps[i + 1];
    if (did !== 'hears' || reply?.status !== 'refused' || reply.leader === null || reply.leader === node || next?.number !== number)
      continue;
    expect(next.node === reply.leader, `attempt ${next.attempt} of ${number}`).toBe(known !== true);
  }
}

describe('a leader that can commit', () => {
  /** Long enough for a client to time out twice on every node. */
  const boundMs = (nodes: number) => 2 * nodes * (defaultAutoClientSettings.timeoutMs + defaultAutoClientSettings.thinkMs[1]);

  it.each(Array.from({ length: chooseByTestTier(10, 200) }, (_, seed) => seed))(
    'serves every client within a bounded time while a minority is unreachable (seed %i)',
    (seed) => {
      const { bench, lost } = withLosses(seed);
      const { simulation } = bench;
      const leads = (): string | null => {
        const { leader, blockedBy } = computeLeadership(leaderDetectionInputOf(simulation));
        return blockedBy === null && leader !== null ? `${leader.id} of ${leader.currentTerm}` : null;
      };
      const started = simulation.now;
      while (leads() === null && simulation.now < started + 20_000) bench.run(10);
      const leader = leads();
      expect(leader).not.toBeNull();
      const from = simulation.now;
      bench.run(boundMs(simulation.observed.length));
      expect(leads(), 'it goes on leading').toBe(leader);
      const served = simulation.clients.filter(({ id }) =>
        simulation.operations.some(({ client, outcome, endedAt }) => client === id && outcome === 'ok' && (endedAt ?? 0) > from),
      );
      expect(
        served.map(({ id }) => id),
        `without ${lost.join(', ')}`,
      ).toEqual(['c1', 'c2']);
      for (const { id } of simulation.clients) expectTruth(bench.events.flatMap(({ client }) => (client?.client === id ? [client] : [])));
      expect(bench.violations).toEqual([]);
    },
  );
});
