import { beforeEach, describe, expect, it } from 'vitest';
import { ruleDescriptions, type RuleId } from '../../raft/ruleDescriptions.ts';
import { didRuleAffectEvent } from '../../trace/ruleFirings.ts';
import { TestPage, threeNodeSetup } from './page.testkit.ts';

let page: TestPage;
const figures = () => page.state.frame.metrics;

beforeEach(async () => {
  page = new TestPage();
  await page.open(threeNodeSetup);
});

describe('the rules that have fired', () => {
  /** Counted by going through all events again. */
  const counted = () => {
    const firings: Record<string, unknown> = {};
    for (const rule of Object.keys(ruleDescriptions) as RuleId[]) {
      const fired = page.state.events.filter((event) => event.id <= page.state.frame.eventCount && didRuleAffectEvent(event, rule));
      const last = fired.at(-1);
      if (last !== undefined) firings[rule] = { times: fired.length, event: last.id, time: last.time };
    }
    return firings;
  };

  it('are counted up to the cursor, also after seeking back', async () => {
    await page.play(1500);
    const all = page.state.frame.firings;
    expect(all).toEqual(counted());
    expect(all.quorumSize?.times).toBeGreaterThan(0);
    page.applyUpdate(await page.engine.seekEvent(5));
    expect(page.state.frame.firings).toEqual(counted());
    expect(page.state.frame.firings).not.toHaveProperty('quorumSize');
    page.applyUpdate(await page.engine.seekEvent(Infinity));
    expect(page.state.frame.firings).toEqual(all);
  });
});

describe('run metrics', () => {
  it('match the elections, leaders and messages in the trace', async () => {
    await page.play(1000);
    const { events } = page.state;
    const notes = events.flatMap((event) => event.notes.map(({ what }) => what));
    const count = (kind: string) => notes.filter((what) => what === kind).length;
    expect(figures().elections).toBe(count('electionStarted'));
    expect(figures().leaders).toBe(count('becameLeader'));
    expect(figures().messages).toBe(events.flatMap(({ sent }) => sent).length);
    expect(figures().leaders).toBeGreaterThan(0);
  });

  it.each([{ type: 'hold' }, { type: 'delay', byMs: 5 }, { type: 'deliver' }] as const)('count no message for $type', async (command) => {
    await page.command({ type: 'crash', node: 'S2' }, 0);
    await page.command({ type: 'campaign', node: 'S1' }, 0);
    await page.play(9);
    const message = page.state.frame.inFlight.find((each) => each.message.to === 'S2')?.id ?? 0;
    await page.command({ ...command, message }, 9);
    expect(figures().messages).toBe(2);
  });

  it('measure the time until a majority follows the first leader', async () => {
    await page.play(1000);
    const known = page.state.events.find((event) => event.notes.some(({ what }) => what === 'leaderKnown'));
    expect(figures().leaderlessMs).toBe(known?.time);
  });

  it('accumulate leaderless time between events too', async () => {
    await page.play(1000);
    const before = figures().leaderlessMs;
    const crashedAt = page.state.frame.time;
    await page.command({ type: 'crash', node: page.leader.id }, crashedAt);
    await page.play(1050);
    expect(figures().leaderlessMs).toBeCloseTo(before + 50, 3);
  });

  it('count a new leader and more leaderless time after the leader is partitioned off', async () => {
    await page.play(1000);
    const others = page.state.frame.nodes.map(({ id }) => id).filter((id) => id !== page.leader.id);
    await page.command({ type: 'partition', groups: [[page.leader.id], others] }, 1000);
    const before = figures();
    await page.play(2000);
    expect(figures().leaders).toBe(before.leaders + 1);
    expect(figures().leaderlessMs).toBeGreaterThan(before.leaderlessMs);
  });

  it('return to their earlier values after seeking back', async () => {
    await page.play(600);
    const then = figures();
    await page.play(1500);
    expect(figures()).not.toEqual(then);
    page.applyUpdate(await page.engine.seekTime(600));
    expect(figures()).toEqual(then);
  });
});
