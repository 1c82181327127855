/**
 * Runs each known bug on its own schedule. With the bug, its stated invariant must be violated (or the cluster must stay
 * leaderless for too long). With the paper's rule restored, the same schedule must violate nothing.
 */
import { describe, expect, it } from 'vitest';
import { rulesWithBugs } from '../bugs/registry.ts';
import { findKnownBug, bugZoo } from '../bugs/zoo.ts';
import { lastIndex } from '../raft/log.ts';
import { paperRules, type Rules } from '../raft/rules.ts';
import { decodeScenario } from '../scenarios/decode/decode.ts';
import { runScenario } from '../scenarios/runner.ts';
import { knownBugScenarios } from '../scenarios/scenarioZoo.ts';
import { createSameThreadSimulation } from '../session/engine/inlineWorld.ts';
import type { ReadonlyNodeView } from '../trace/event.ts';
import { englishScenarioReasonFormatter } from '../i18n/en/scenarioReasons.ts';
import { sampleForTestTier } from './sweep.ts';

/** Liveness is violated after this many maximum election timeouts without a leader, while a majority is up. */
const LIVENESS_TIMEOUTS = 10;

interface Played {
  readonly violated: readonly string[];
  /** The longest time without a leader that a majority follows and that has committed its log, while a majority is up, in election timeouts. */
  readonly stalled: number;
}

function play(text: string, bugs: readonly string[]): Played {
  const { setup, ...scenario } = decodeScenario(text);
  const cluster = { ...setup.cluster, bugs };
  const [, longest] = cluster.options.electionTimeoutMs;
  let [since, worst] = [0, 0];
  const world = createSameThreadSimulation(
    { ...setup, cluster },
    {
      listener: ({ time }, observed) => {
        if (isLed(observed) || !couldBeLed(observed, cluster.voters.length)) since = time;
        worst = Math.max(worst, time - since);
      },
    },
  );
  const { state } = runScenario({ ...scenario, setup: { ...setup, cluster } }, world, englishScenarioReasonFormatter);
  return { violated: state.violations.map(({ property }) => property), stalled: worst / longest };
}

function isLed(observed: readonly ReadonlyNodeView[]): boolean {
  return observed.some(({ id, node }) => {
    if (node?.role !== 'leader' || node.commitIndex < lastIndex(node.log)) return false;
    const { currentTerm, config } = node;
    const follows = (o: ReadonlyNodeView): boolean => o.node?.leaderId === id && o.node.currentTerm === currentTerm;
    const votes = config.voters.filter((voter) => observed.some((o) => o.id === voter && follows(o)));
    return votes.length > config.voters.length / 2;
  });
}

function couldBeLed(observed: readonly ReadonlyNodeView[], voters: number): boolean {
  return observed.filter(({ status }) => status === 'up').length > voters / 2;
}

describe('the list of known bugs', () => {
  it('has 32 bugs, each with a unique name and a scenario', () => {
    expect(bugZoo.map(({ number }) => number)).toEqual(Array.from({ length: 32 }, (_, i) => i + 1));
    expect(new Set(bugZoo.map(({ name }) => name)).size).toBe(32);
    expect(knownBugScenarios.map(({ id }) => id)).toEqual(bugZoo.map(({ name }) => name));
  });

  it.each(bugZoo)('$number: $name overrides $rule and nothing else', ({ name, rule, override }) => {
    expect(Object.keys(override)).toEqual([rule]);
    const rules = rulesWithBugs([name]);
    const changed = (Object.keys(rules) as (keyof Rules)[]).filter((key) => rules[key] !== paperRules[key]);
    expect(changed).toEqual([rule]);
  });

  it('looks up a bug by name or number, and rejects unknown names', () => {
    expect(findKnownBug('half-is-enough')?.number).toBe(21);
    expect(findKnownBug('21')?.name).toBe('half-is-enough');
    expect(() => rulesWithBugs(['nobody'])).toThrow('no known bug named "nobody"');
    expect(rulesWithBugs([])).toBe(paperRules);
  });
});

describe.each(bugZoo.map((bug, i) => [bug.name, bug, knownBugScenarios[i]?.text ?? ''] as const))('%s', (name, bug, text) => {
  it(`breaks ${bug.breaks}`, () => {
    const { violated, stalled } = play(text, [name]);
    if (bug.breaks === 'Liveness') expect([violated, stalled > LIVENESS_TIMEOUTS]).toEqual([[], true]);
    else expect(violated).toContain(bug.breaks);
  });

  it('violates nothing on the same schedule with the bug off', () => {
    const { violated, stalled } = play(text, []);
    expect([violated, stalled > LIVENESS_TIMEOUTS]).toEqual([[], false]);
  });

  it('is enabled in its scenario file', () => {
    expect(decodeScenario(text).setup.cluster.bugs).toEqual([name]);
  });
});

describe('a leader doesn’t repeat one message for ever', () => {
  const write = (to: string, value: string) => ({ propose: { to, set: ['x', value] } });
  const begin = [{ campaign: 'S1' }, { run: 200 }, write('S1', '1'), write('S1', '2'), { run: 100 }];
  const goOn = [{ run: 30 }, write('S1', '3'), { run: 100 }, write('S1', '4'), write('S2', '4'), write('S3', '4'), { run: 5000 }];
  const back = (node: string, ms: number) => [...begin, { crash: node }, { run: ms }, { restart: node }, ...goOn];

  function eventsOf(steps: readonly unknown[], options: object, bugs: readonly string[]): number {
    const { setup, ...scenario } = decodeScenario(
      JSON.stringify({ version: 1, cluster: { nodes: ['S1', 'S2', 'S3'], options, bugs }, steps }),
    );
    const world = createSameThreadSimulation(setup);
    runScenario({ ...scenario, setup }, world, englishScenarioReasonFormatter);
    return world.simulation.eventCount;
  }

  describe.each([
    ['a follower that comes back', back('S3', 50)],
    ['a leader that comes back', back('S1', 900)],
  ])('to %s', (_who, steps) => {
    it.each([{}, { fastBacktracking: false, probeWithEntries: false }, { maxEntriesPerAppend: 1, maxInflightAppends: 1 }])(
      'with %j, whatever the bug',
      (options) => {
        const most = 1.5 * eventsOf(steps, options, []);
        const spinning = sampleForTestTier(bugZoo, 3)
          .filter(({ name }) => eventsOf(steps, options, [name]) > most)
          .map(({ name }) => name);
        expect(spinning).toEqual([]);
      },
    );
  });
});
