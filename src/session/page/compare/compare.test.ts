import { beforeEach, describe, expect, it } from 'vitest';
import { threeNodeSetup } from '../../engine/page.testkit.ts';
import type { PageController } from '../../contract/page.ts';
import { currentLeader } from '../../facts/clusterFacts.ts';
import { createPlaygroundPage } from '../playgroundPage.ts';
import { FakeBrowser, waitForEngines } from '../fakeBrowser.testkit.ts';

let bench: FakeBrowser;
let page: PageController;
const a = () => ({ ...page.store.getState(), ...page.first.store.getState() });
const second = () => {
  const cluster = page.store.getState().second;
  if (cluster === null) throw new Error('nothing is compared');
  return cluster;
};
const b = () => second().store.getState();
const leader = () => currentLeader(a().frame)?.id ?? 'nobody';

async function playTo(time: number): Promise<void> {
  page.setSpeed(1);
  page.play();
  for (let i = 0; i < 500 && page.clock.now() < time; i += 1) await bench.frame(20);
  page.pause();
  await waitForEngines();
}

beforeEach(async () => {
  bench = new FakeBrowser();
  page = createPlaygroundPage(bench);
  await page.newRun(threeNodeSetup);
});

/** Returns a cluster's visible state at the cursor, without its setup. */
const picture = ({ frame, events }: ReturnType<typeof b>) => ({
  nodes: frame.nodes,
  inFlight: frame.inFlight,
  figures: frame.metrics,
  moment: frame.moment,
  events: events.slice(0, frame.eventCount),
});

describe('a second cluster with the same options', () => {
  it('seeks to exactly the requested event if several have the same time', async () => {
    await playTo(400);
    // Insert a command between two events that have the same time.
    const amid = a().events.findIndex(({ time }, i) => time > 0 && time === a().events[i + 1]?.time);
    page.first.seekEvent(a().events[amid]?.id ?? 0);
    await waitForEngines();
    void page.first.command({ type: 'heal', links: null });
    await waitForEngines();
    await playTo(400);
    expect(await page.compare({})).toBe(true);
    const tied = b()
      .events.filter(({ time }, i) => time > 0 && time === b().events[i + 1]?.time)
      .slice(0, 12);
    expect(tied.length).toBeGreaterThan(3);
    for (const { id, time } of [...tied, ...tied.toReversed()]) {
      second().seekEvent(id);
      await waitForEngines();
      expect(b().frame).toMatchObject({ eventCount: id, time });
      expect(a().frame.time).toBe(time);
      expect(a().frame.moment.commands).toBe(b().frame.moment.commands);
    }
    page.seekEnd();
    await waitForEngines();
    expect(picture(b())).toEqual(picture(a()));
  });

  it('matches the first after playing, stepping and seeking', async () => {
    await playTo(400);
    expect(await page.compare({})).toBe(true);
    expect(picture(b())).toEqual(picture(a()));
    await playTo(900);
    expect(a().frame.endTime).toBeGreaterThan(800);
    expect(picture(b())).toEqual(picture(a()));
    for (let i = 0; i < 30; i += 1) {
      page.stepForward();
      await waitForEngines();
      expect(picture(b())).toEqual(picture(a()));
    }
    // Step through the recorded election, where several events have the same time.
    page.seekTime(160);
    await waitForEngines();
    for (let i = 0; i < 20; i += 1) {
      page.stepForward();
      await waitForEngines();
      expect(picture(b())).toEqual(picture(a()));
    }
    for (const time of [450, 120, 0, 333]) {
      page.seekTime(time);
      await waitForEngines();
      expect(b().frame.time).toBe(a().frame.time);
      expect(picture(b())).toEqual(picture(a()));
    }
    for (let i = 0; i < 12; i += 1) {
      page.stepBack();
      await waitForEngines();
      expect(picture(b())).toEqual(picture(a()));
    }
  });

  it('matches the first at every step from the start', async () => {
    await page.compare({});
    for (let i = 0; i < 25; i += 1) {
      page.stepForward();
      await waitForEngines();
      expect(picture(b())).toEqual(picture(a()));
    }
  });

  it('gets the commands from before and after the comparison started', async () => {
    await playTo(400);
    void page.first.command({ type: 'propose', to: leader(), command: { set: ['x', '1'] } });
    await playTo(500);
    await page.compare({});
    void page.first.command({ type: 'propose', to: leader(), command: { set: ['y', '2'] } });
    await waitForEngines();
    await playTo(700);
    expect(
      b()
        .frame.nodes.find(({ id }) => id === leader())
        ?.dict.get('y'),
    ).toBe('2');
    expect(picture(b())).toEqual(picture(a()));
  });

  it('creates and switches branches together with the first', async () => {
    await playTo(900);
    await page.compare({});
    page.seekTime(500);
    await waitForEngines();
    void page.first.command({ type: 'crash', node: leader() });
    await waitForEngines();
    expect(a().frame.branches).toHaveLength(2);
    expect(picture(b())).toEqual(picture(a()));
    page.switchBranch(0);
    await waitForEngines();
    expect(a().frame.time).toBeGreaterThan(800);
    expect(picture(b())).toEqual(picture(a()));
  });
});

describe('a second cluster with another option', () => {
  const noOp = { options: { noOpOnElection: false } } as const;

  it('has the same setup except for that option, which changes its behaviour', async () => {
    await page.compare(noOp);
    await playTo(800);
    expect(b().setup).toEqual({
      ...a().setup,
      cluster: { ...a().setup.cluster, options: { ...a().setup.cluster.options, noOpOnElection: false } },
    });
    expect(b().frame.time).toBe(a().frame.time);
    expect(a().frame.nodes.every(({ commitIndex }) => commitIndex === 1)).toBe(true);
    expect(b().frame.nodes.every(({ commitIndex }) => commitIndex === 0)).toBe(true);
    expect(b().frame.nodes.every(({ entries }) => entries.length === 0)).toBe(true);
  });

  it('exports a scenario that reproduces its trace', async () => {
    await page.compare(noOp);
    await playTo(500);
    void page.first.command({ type: 'propose', to: leader(), command: { set: ['x', '1'] } });
    await playTo(800);
    const { frame, events } = b();
    const text = await second().exportScenario();
    const alone = createPlaygroundPage(new FakeBrowser());
    expect(await alone.openScenario(text ?? '', 'second.json')).toBe(true);
    alone.seekEnd();
    await waitForEngines();
    expect(alone.first.store.getState().frame.nodes).toEqual(frame.nodes);
    expect(alone.first.store.getState().events).toEqual(events.slice(0, frame.eventCount));
  });

  /** Steps until a message of this type is in flight in the first cluster, and returns its id. */
  async function untilSent(type: string): Promise<number> {
    const found = () => a().frame.inFlight.find(({ message }) => message.type === type);
    for (let i = 0; i < 100 && found() === undefined; i += 1) {
      page.stepForward();
      await waitForEngines();
    }
    return found()?.id ?? 0;
  }

  describe('with a longer election timeout', () => {
    const patient = { options: { electionTimeoutMs: [2000, 2100] } } as const;

    it('refuses to drop a message that it never sent, and shows a notice', async () => {
      await page.compare(patient);
      void page.first.command({ type: 'drop', message: await untilSent('RequestVote') });
      await waitForEngines();
      expect(b().derived?.refused.map(({ index, command, reason }) => [index, command.type, reason])).toEqual([
        [0, 'drop', expect.objectContaining({ kind: 'noSuchMessage', type: 'RequestVote', term: 1 })],
      ]);
      expect(a().notices.at(-1)?.message).toMatchObject({ kind: 'onlyInA', command: { type: 'drop' } });
    });

    it('applies the valid commands of a batch, and reports each refusal separately', async () => {
      await page.compare(patient);
      const vote = await untilSent('RequestVote');
      const set = (key: string) => ({ type: 'propose', to: 'S1', command: { set: [key, '1'] } }) as const;
      void page.first.command(set('x'));
      void page.first.command({ type: 'drop', message: vote });
      void page.first.command({ type: 'restart', node: 'S1' });
      void page.first.command({ type: 'crash', node: 'S2' });
      await waitForEngines();
      expect(b().derived?.refused.map(({ index, command }) => [index, command.type])).toEqual([[1, 'drop']]);
      expect(a().notices.map(({ message }) => message)).toMatchObject([
        { kind: 'refusedByA', reason: { kind: 'isNot', node: 'S1', status: 'down' } },
        { kind: 'onlyInA', command: { type: 'drop' } },
      ]);
      for (const { frame } of [a(), b()]) {
        expect(frame.requests).toHaveLength(1);
        expect(frame.nodes[1]?.status).toBe('down');
      }
      page.first.seekEvent(0);
      page.seekEnd();
      await waitForEngines();
      expect(b().frame.nodes[1]?.status).toBe('down');
    });

    it('stops between simultaneous events where the first does, even after refusing a command', async () => {
      await page.compare(patient);
      void page.first.command({ type: 'drop', message: await untilSent('RequestVote') });
      await waitForEngines();
      const before = b().frame.metrics.elections;
      void page.first.command({ type: 'campaign', node: 'S3' });
      await waitForEngines();
      page.stepBack();
      await waitForEngines();
      expect(a().frame.moment.events).toBe(0);
      expect(b().frame.moment.events).toBe(0);
      expect(b().frame.metrics.elections).toBe(before + 1);
      // S3 crashes before its new term and vote reach its disk.
      void page.first.command({ type: 'crash', node: 'S3' });
      await waitForEngines();
      expect(a().frame.branches).toHaveLength(2);
      expect(b().frame.nodes[2]).toMatchObject({ status: 'down', diskTerm: 0 });
      expect(b().derived?.refused.map(({ index }) => index)).toEqual([0]);
    });

    it('discards later events when the first branches, even if it refuses the branching command', async () => {
      await page.compare(patient);
      const vote = await untilSent('RequestVote');
      const { eventCount } = a().frame;
      await playTo(400);
      void page.first.command({ type: 'crash', node: 'S3' });
      await waitForEngines();
      page.first.seekEvent(eventCount);
      await waitForEngines();
      void page.first.command({ type: 'drop', message: vote });
      await waitForEngines();
      expect(b().derived?.refused).toHaveLength(1);
      await playTo(600);
      expect(a().frame.nodes[2]?.status).toBe('up');
      expect(b().frame.nodes[2]?.status).toBe('up');
    });

    it('has the same state and refusals when it is rebuilt from the first run’s commands', async () => {
      await page.compare(patient);
      void page.first.command({ type: 'drop', message: await untilSent('RequestVote') });
      await waitForEngines();
      void page.first.command({ type: 'campaign', node: 'S2' });
      await playTo(500);
      void page.first.command({ type: 'crash', node: 'S2' });
      await playTo(900);
      const live = b().derived?.refused;
      const shown = picture(b());
      await page.compare(patient);
      expect(b().derived?.refused).toEqual(live);
      expect(live).toHaveLength(1);
      expect(picture(b())).toEqual(shown);
    });
  });
});

describe('the page during a comparison', () => {
  it('clears the selection in one cluster when it changes in the other', async () => {
    await page.compare({});
    page.first.select({ kind: 'node', node: 'S1' });
    second().select({ kind: 'node', node: 'S2' });
    expect(a().selection).toBeNull();
    page.first.select(null);
    expect(b().selection).toBeNull();
  });

  it('applies a command for the second cluster to both', async () => {
    await page.compare({});
    await second().command({ type: 'crash', node: 'S2' });
    expect(a().frame.nodes[1]?.status).toBe('down');
    expect(b().frame.nodes[1]?.status).toBe('down');
  });

  it('returns a command’s event and request IDs from the cluster that got it, even if it starts a branch', async () => {
    await playTo(400);
    // Without the no-op, the second cluster has fewer events, so the event IDs differ.
    await page.compare({ options: { noOpOnElection: false } });
    const ask = async (key: string) => {
      const to = leader();
      const result = await second().command({ type: 'propose', to, command: { set: [key, '1'] } });
      const { events, frame } = b();
      expect(events.find(({ id }) => id === result?.event)?.command).toEqual({ type: 'propose', to, command: { set: [key, '1'] } });
      expect(frame.requests.find(({ id }) => id === result?.request)).toMatchObject({ to, command: { set: [key, '1'] } });
      expect(result?.event).not.toBe(a().events.findLast(({ command }) => command?.type === 'propose')?.id);
    };
    await ask('x');
    await playTo(600);
    page.seekTime(500);
    await waitForEngines();
    await ask('y');
    expect(a().frame.branches).toHaveLength(2);
    expect(await second().command({ type: 'restart', node: leader() })).toBeNull();
  });

  it('applies a command to neither cluster if the first refuses it', async () => {
    await page.compare({});
    void second().command({ type: 'restart', node: 'S2' });
    await waitForEngines();
    expect(a().frame.eventCount).toBe(0);
    expect(b().frame.eventCount).toBe(0);
    expect(a().notices.map(({ tone }) => tone)).toEqual(['bad']);
  });

  it('keeps playing when a comparison starts or changes', async () => {
    page.play();
    await page.compare({});
    expect(a().playing).toBe(true);
    await page.compare({ options: { preVote: true } });
    expect(a().playing).toBe(true);
  });

  it('ends the comparison and closes the second engine when a new run starts', async () => {
    await page.compare({});
    expect(a().second).not.toBeNull();
    await page.newRun(threeNodeSetup);
    expect(page.store.getState().second).toBeNull();
    expect(bench.others.map(({ closed }) => closed)).toEqual([true]);
  });

  it('ends the comparison if the second engine dies, and keeps the first running', async () => {
    await page.compare({});
    bench.others[0]?.die('out of memory');
    page.stepForward();
    await waitForEngines();
    expect(page.store.getState().second).toBeNull();
    expect(a().notices.map(({ message }) => message)).toEqual([{ kind: 'twinLost', reason: 'out of memory' }]);
    expect(a().phase).toBe('ready');
    expect(a().frame.eventCount).toBe(1);
  });
});
