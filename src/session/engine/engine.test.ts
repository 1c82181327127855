import { beforeEach, describe, expect, it } from 'vitest';
import { assertDefined } from '../../base/assert.ts';
import { minimalFailureReasonFormatter } from '../../scenarios/decodedScenario.ts';
import { type RejectionFacts, rejectionFacts } from '../../scenarios/decode/rejection.testkit.ts';
import type { RunCommand } from '../../trace/command.ts';
import type { RunSetup } from '../../trace/run.ts';
import type { IssuedCommand } from '../contract/engineProtocol.ts';
import type { EngineRefusalReason } from '../contract/refusalReason.ts';
import { RequestRefusedError } from './cancellableWork.ts';
import { openScenario, exportScenarioText } from './scenarioDocuments.ts';
import { TestPage, threeNodeSetup } from './page.testkit.ts';
import { findReimportDifference } from './exportRoundTrip.testkit.ts';

let page: TestPage;

beforeEach(async () => {
  page = new TestPage();
  await page.open();
});

const set = (key: string, value: string) => ({ type: 'propose', to: page.leader.id, command: { set: [key, value] } }) as const;

async function propose(key: string, value: string): Promise<void> {
  await page.command(set(key, value), page.state.frame.time);
}

describe('playing', () => {
  it('shows the start, then a leader, and every event in between without a gap', async () => {
    expect(page.state.frame).toMatchObject({ time: 0, eventCount: 0 });
    await page.play(1000);
    expect(page.state.frame.time).toBe(1000);
    expect(page.leader.currentTerm).toBeGreaterThan(0);
    expect(page.ids).toEqual(page.ids.map((_, i) => i + 1));
    expect(page.ids.at(-1)).toBe(page.state.frame.eventCount);
  });

  it('keeps an unchanged node the same object', async () => {
    await page.play(400);
    const before = page.state.frame.nodes;
    await page.play(400);
    expect(page.state.frame.nodes).toEqual(before);
    page.state.frame.nodes.forEach((node, i) => {
      expect(node).toBe(before[i]);
    });
  });

  it('steps by one event, or to the next event of a given node', async () => {
    page.applyUpdate(await page.engine.step(null));
    expect(page.state.frame.eventCount).toBe(1);
    page.applyUpdate(await page.engine.step('S3'));
    expect(page.state.events.at(-1)?.node).toBe('S3');
  });

  it('refuses to step when no events are left', async () => {
    for (const node of ['S1', 'S2', 'S3']) {
      await page.command({ type: 'crash', node }, 0);
    }
    await expect(page.engine.step(null)).rejects.toThrow(RequestRefusedError);
  });
});

describe('seeking back', () => {
  it('shows at every event exactly what was shown there live', async () => {
    const live: string[] = [];
    for (let i = 0; i < 60; i += 1) {
      page.applyUpdate(await page.engine.step(null));
      live.push(JSON.stringify(page.state.frame.nodes) + JSON.stringify(page.state.frame.inFlight));
    }
    for (const event of [59, 12, 60, 1, 30, 31]) {
      page.applyUpdate(await page.engine.seekEvent(event));
      const { nodes, inFlight, eventCount } = page.state.frame;
      expect(eventCount).toBe(event);
      expect(JSON.stringify(nodes) + JSON.stringify(inFlight)).toBe(live[event - 1]);
    }
  });

  it('shows a time between two events, and keeps the later events', async () => {
    await page.play(2000);
    const { eventCount } = page.state.frame;
    page.applyUpdate(await page.engine.seekTime(700));
    expect(page.state.frame.time).toBe(700);
    expect(page.state.frame.endTime).toBe(2000);
    expect(page.state.frame.endEvents).toBe(eventCount);
    expect(page.ids.at(-1)).toBe(eventCount);
  });

  it('reproduces the same frame and events when played forward again', async () => {
    await page.play(3000);
    await propose('x', '1');
    await page.play(5000);
    const then = structuredClone(page.state);
    page.applyUpdate(await page.engine.seekTime(1500));
    await page.play(5000);
    expect(page.state.frame).toEqual(then.frame);
    expect(page.state.events).toEqual(then.events);
  });

  it('gives the same state for the same time in a long run, with contiguous events around it', async () => {
    await page.play(60_000);
    page.applyUpdate(await page.engine.seekTime(31_000));
    const first = structuredClone(page.state.frame.nodes);
    page.applyUpdate(await page.engine.seekTime(59_000));
    page.applyUpdate(await page.engine.seekTime(10));
    page.applyUpdate(await page.engine.seekTime(31_000));
    expect(page.state.frame.nodes).toEqual(first);
    const { eventCount } = page.state.frame;
    expect(page.ids[0]).toBeLessThan(eventCount);
    expect(page.ids.at(-1)).toBeGreaterThan(eventCount);
    expect(page.ids).toEqual(page.ids.map((_, i) => (page.ids[0] ?? 0) + i));
  });
});

describe('seeking', () => {
  const tied: RunSetup = { ...threeNodeSetup, seed: 103, network: { ...threeNodeSetup.network, latencyMs: [10, 10] } };

  it('to the end doesn’t run pending events that are due at the same time', async () => {
    await page.open(tied);
    for (let i = 0; i < 12; i += 1) page.applyUpdate(await page.engine.step(null));
    const { time, nextEventAt } = page.state.frame;
    expect(nextEventAt).toBe(time);
    const again = new TestPage();
    again.applyUpdate(await openScenario(again.engine, exportScenarioText(page.engine), minimalFailureReasonFormatter));
    for (const one of [page, again]) {
      const { engine } = one;
      for (const seek of [
        () => engine.seekEvent(Infinity, Infinity),
        () => engine.seekTime(Infinity),
        () => engine.seekTime(time),
        () => engine.switchBranch(0),
      ]) {
        one.applyUpdate(await engine.seekEvent(3));
        one.applyUpdate(await seek());
        expect(one.state.frame).toMatchObject({ time, eventCount: 12, endTime: time, endEvents: 12 });
      }
    }
  });

  it('to event 0 stops before a command issued at time 0', async () => {
    await page.command({ type: 'campaign', node: 'S1' }, 0);
    await page.play(50);
    page.applyUpdate(await page.engine.seekEvent(0));
    expect(page.state.frame).toMatchObject({ time: 0, eventCount: 0 });
  });

  it('to the end stops at a command that was inserted in the idle time after the last event', async () => {
    await page.play(1000);
    const { nextEventAt, eventCount } = page.state.frame;
    const quiet = assertDefined(nextEventAt, 'an event') - 0.002;
    await page.play(quiet);
    page.applyUpdate(await page.engine.seekTime(quiet - 0.001));
    await page.command({ type: 'heal', links: null }, quiet - 0.001);
    page.applyUpdate(await page.engine.seekEvent(Infinity, Infinity));
    const { time, branches } = page.state.frame;
    expect([time, page.state.frame.eventCount, branches.length]).toEqual([quiet - 0.001, eventCount + 1, 1]);
  });

  it('to an event with a time restores that time, without running later events', async () => {
    await page.play(1000);
    page.applyUpdate(await page.engine.seekTime(640.25));
    const { eventCount, nodes } = structuredClone(page.state.frame);
    page.applyUpdate(await page.engine.seekTime(1000));
    page.applyUpdate(await page.engine.seekEvent(eventCount, 640.25));
    expect(page.state.frame).toMatchObject({ time: 640.25, eventCount });
    expect(page.state.frame.nodes).toEqual(nodes);
    page.applyUpdate(await page.engine.seekEvent(eventCount));
    expect(page.state.frame.time).toBe(page.state.events.find(({ id }) => id === eventCount)?.time);
    page.applyUpdate(await page.engine.seekEvent(eventCount, 900));
    expect(page.state.frame).toMatchObject({ eventCount });
    expect(page.state.frame.time).toBeLessThan(900);
  });
});

describe('batched commands', () => {
  const all = (): readonly IssuedCommand[] => [
    { command: set('x', '1'), time: 900 },
    { command: { type: 'restart', node: 'S1' }, time: 900 },
    { command: { type: 'crash', node: 'S2' }, time: 900 },
    { command: set('y', '2'), time: 950 },
    { command: { type: 'crash', node: 'S2' }, time: 950 },
    { command: { type: 'restart', node: 'S2' }, time: 1000 },
  ];

  for (const [when, from] of [
    ['at the end of a run', 900],
    ['in its past', 400],
  ] as const) {
    it(`give the same run and refusals as commands issued one by one, ${when}`, async () => {
      const one = new TestPage();
      const reasons: (EngineRefusalReason | undefined)[] = [];
      for (const each of [one, page]) {
        await each.open();
        await each.play(900);
        each.applyUpdate(await each.engine.seekTime(from));
      }
      const given = all().map(({ command, time }) => ({ command, time: time - 900 + from }));
      for (const { command, time } of given) reasons.push((await one.command(command, time)).refusals?.[0]?.reason);
      const { refusals, left } = page.applyUpdate(await page.engine.applyCommands(given));
      expect(given.map((_, at) => refusals?.find((each) => each.at === at)?.reason)).toEqual(reasons);
      expect(reasons).toEqual([
        undefined,
        { kind: 'isNot', node: 'S1', status: 'down' },
        undefined,
        undefined,
        { kind: 'isAlready', node: 'S2', status: 'down' },
        undefined,
      ]);
      expect(left?.branch).toBe(from === 400 ? 0 : undefined);
      expect(page.engine.playedRun()).toEqual(one.engine.playedRun());
      expect(page.state.frame).toEqual(one.state.frame);
      expect(page.verify()).toEqual(one.verify());
    });
  }
});

describe('a command in the past', () => {
  it('starts a branch, and the original branch can be restored', async () => {
    await page.play(2000);
    const old = structuredClone(page.state);
    page.applyUpdate(await page.engine.seekTime(1000));
    const { left } = await page.command({ type: 'crash', node: page.leader.id }, 1000);
    expect(left?.branch).toBe(0);
    expect(page.state.frame.branches).toHaveLength(2);
    expect(page.ids.at(-1)).toBe(page.state.frame.eventCount);
    await page.play(2000);
    expect(page.state.frame.nodes).not.toEqual(old.frame.nodes);
    const { workers, inline } = page.verify();
    expect(workers).toBe(inline);
    page.applyUpdate(await page.engine.switchBranch(0));
    expect(page.state.frame.time).toBe(2000);
    expect(page.state.frame.nodes).toEqual(old.frame.nodes);
    expect(page.state.events).toEqual(old.events);
  });

  it('runs right after the displayed event, before other events with the same time', async () => {
    await page.play(1000);
    const writes = page.state.events.findIndex(
      ({ persist, time }, i) => persist.length > 0 && page.state.events[i + 1]?.kind === 'disk' && page.state.events[i + 1]?.time === time,
    );
    const { id, time, node } = assertDefined(page.state.events[writes], 'an event whose write is done at once');
    page.applyUpdate(await page.engine.seekEvent(id));
    await page.command({ type: 'crash', node: assertDefined(node, 'its node') }, time);
    expect(page.state.events.find((event) => event.id === id + 1)).toMatchObject({ kind: 'command', time, command: { type: 'crash' } });
    const { workers, inline } = page.verify();
    expect(workers).toBe(inline);
  });

  it('starts no branch after seeking back and then to the end again', async () => {
    await page.play(1000);
    page.applyUpdate(await page.engine.seekTime(200));
    page.applyUpdate(await page.engine.seekTime(1000));
    await page.command({ type: 'heal', links: null }, 1000);
    expect(page.state.frame.branches).toHaveLength(1);
  });

  it('doesn’t advance the run if it is scheduled after the cursor and refused', async () => {
    await page.play(2000);
    const sends = page.state.events.findLast(({ sent }) => sent.length > 0);
    const { id, sent } = assertDefined(sends, 'an event that sends');
    const message = sent[0]?.id ?? 0;
    for (const look of [() => page.engine.seekEvent(id), () => page.engine.advance(0, Infinity)]) {
      // First at a past moment, then at the same moment with its nodes running on the host.
      page.applyUpdate(await look());
      const { eventCount, time } = page.state.frame;
      expect((await page.command({ type: 'drop', message }, time + 100)).refusals).toEqual([
        { at: 0, reason: { kind: 'notInFlight', message } },
      ]);
      expect(page.engine.exportRun()).toMatchObject({ endTime: time, endEvents: eventCount });
    }
  });

  it('is refused with a reason if impossible, and starts no branch', async () => {
    await page.play(2000);
    page.applyUpdate(await page.engine.seekTime(1000));
    const { refusals } = await page.command({ type: 'restart', node: 'S1' }, 1000);
    expect(refusals).toEqual([{ at: 0, reason: { kind: 'isNot', node: 'S1', status: 'down' } }]);
    await page.play(2000);
    expect(page.state.frame.branches).toHaveLength(1);
  });
});

describe('a run', () => {
  it('is replayed on one thread to the same trace', async () => {
    await page.play(1000);
    await propose('x', '1');
    await page.play(1500);
    await page.command({ type: 'crash', node: page.leader.id }, 1500);
    await page.play(4000);
    const { workers, inline, events } = page.verify();
    expect(workers).toBe(inline);
    expect(events).toBe(page.state.frame.eventCount);
  });

  it('can be exported and opened again', async () => {
    await page.play(1000);
    await propose('<b>x</b>', '1');
    await page.play(1700);
    const text = exportScenarioText(page.engine);
    const { nodes, eventCount, time } = page.state.frame;
    const again = new TestPage();
    again.applyUpdate(await openScenario(again.engine, text, minimalFailureReasonFormatter));
    expect(again.state.frame.eventCount).toBe(0);
    again.applyUpdate(await again.engine.seekTime(Infinity));
    expect(again.state.frame).toMatchObject({ eventCount, time });
    expect(again.state.frame.nodes).toEqual(nodes);
  });

  it('survives export and import when commands precede the next event by less than the clock resolution', async () => {
    for (let i = 0; i < 40; i += 1) {
      const { time, nextEventAt } = page.state.frame;
      const due = assertDefined(nextEventAt, 'an event');
      await page.command({ type: 'clockRate', node: 'S1', rate: 1 + i / 100 }, due - 1e-10);
      expect(page.state.frame.time).toBeCloseTo(due === time ? due : due - 0.001, 9);
      page.applyUpdate(await page.engine.step(null));
    }
    expect(await findReimportDifference(page)).toBeNull();
  });

  it('refuses commands that the scenario format can’t represent', async () => {
    await page.play(100);
    const refused = async (command: RunCommand): Promise<RejectionFacts | null> => {
      const { eventCount } = page.state.frame;
      const reason = (await page.command(command, 100)).refusals?.[0]?.reason;
      expect(page.engine.exportRun().endEvents).toBe(eventCount);
      return reason?.kind === 'document' ? rejectionFacts(reason.defect) : null;
    };
    expect(await refused({ type: 'addNode', node: '__proto__' })).toEqual({
      path: expect.stringMatching(/addNode$/),
      found: '"__proto__"',
    });
    expect(await refused({ type: 'clockRate', node: 'S1', rate: 1e6 })).toEqual({
      path: expect.stringMatching(/rate$/),
      expected: '≤100',
      found: '1000000',
    });
    expect(await refused({ type: 'read', to: 'S1', key: 'x'.repeat(257), mode: 'local' })).toMatchObject({
      path: expect.stringMatching(/key$/),
      expected: '≤256',
    });
    expect(await refused({ type: 'propose', to: 'S1', command: { set: ['', ''] } })).toEqual({
      path: expect.stringMatching(/set\[0\]$/),
      found: '""',
    });
  });

  it('continues after an invalid scenario is rejected', async () => {
    await page.play(1000);
    await expect(
      openScenario(page.engine, '{"version": 1, "cluster": {"nodes": []}}', minimalFailureReasonFormatter),
    ).rejects.toMatchObject({
      reason: { kind: 'document', defect: expect.stringContaining('cluster.nodes') as string },
    });
    await expect(openScenario(page.engine, '{', minimalFailureReasonFormatter)).rejects.toThrow(RequestRefusedError);
    await page.play(1100);
    expect(page.state.frame.time).toBe(1100);
  });
});
