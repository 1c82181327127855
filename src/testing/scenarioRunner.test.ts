import { describe, expect, it } from 'vitest';
import { decodeScenario } from '../scenarios/decode/decode.ts';
import { runScenario, type ScenarioOutcome } from '../scenarios/runner.ts';
import { createSameThreadSimulation } from '../session/engine/inlineWorld.ts';
import type { StepDocument } from '../trace/scenario.ts';
import { englishScenarioReasonFormatter } from '../i18n/en/scenarioReasons.ts';

interface Head {
  readonly nodes?: readonly unknown[];
  readonly voters?: readonly string[];
  readonly learners?: readonly string[];
  readonly options?: object;
  readonly timed?: object;
  readonly disk?: object;
  readonly exact?: boolean;
}

/** Runs `steps` on three fresh nodes in manual mode, unless `head` says otherwise. */
function play(steps: readonly StepDocument[], head: Head = {}): ScenarioOutcome {
  const { nodes = ['S1', 'S2', 'S3'], voters, learners, options, timed, disk, exact } = head;
  const scenario = decodeScenario(
    JSON.stringify({
      version: 1,
      cluster: { nodes, voters, learners, options },
      network: timed ?? { mode: 'manual' },
      disk,
      exact,
      steps,
    }),
  );
  return runScenario(scenario, createSameThreadSimulation(scenario.setup, { thorough: true }), englishScenarioReasonFormatter);
}

const elect: StepDocument[] = [{ campaign: 'S1' }, { settle: true }];
const roles = ({ state }: ScenarioOutcome) => Object.fromEntries(Object.entries(state.nodes).map(([id, { role }]) => [id, role]));
const inFlight = ({ state }: ScenarioOutcome) => state.inFlight.map(({ type, from, to }) => `${type} ${from}→${to}`);

describe('messages in manual mode', () => {
  it('stay in flight until delivered, and their replies wait for a later step', () => {
    expect(inFlight(play([{ campaign: 'S1' }]))).toEqual(['RequestVote S1→S2', 'RequestVote S1→S3']);
    expect(inFlight(play([{ campaign: 'S1' }, { deliver: {} }]))).toEqual(['RequestVoteReply S2→S1', 'RequestVoteReply S3→S1']);
  });

  it('can be dropped and duplicated', () => {
    expect(inFlight(play([{ campaign: 'S1' }, { drop: { to: 'S2' } }]))).toEqual(['RequestVote S1→S3']);
    const twice = play([{ campaign: 'S1' }, { duplicate: { to: 'S2' } }]);
    expect(inFlight(twice)).toEqual(['RequestVote S1→S2', 'RequestVote S1→S3', 'RequestVote S1→S2']);
    expect(new Set(twice.state.inFlight.map(({ id }) => id)).size).toBe(3);
  });

  it('are lost if the link is cut at sending or at delivery, but not if it is cut only in between', () => {
    const cut = { cut: { from: 'S1', to: 'S2' } } as const;
    expect(inFlight(play([cut, { campaign: 'S1' }]))).toEqual(['RequestVote S1→S3']);
    expect(play([{ campaign: 'S1' }, cut, { deliver: {} }]).state.nodes['S2']?.votedFor).toBeNull();
    expect(play([{ campaign: 'S1' }, cut, { heal: true }, { deliver: {} }]).state.nodes['S2']?.votedFor).toBe('S1');
    expect(play([{ campaign: 'S1' }, { cut: { from: 'S2', to: 'S1' } }, { deliver: {} }]).state.nodes['S2']?.votedFor).toBe('S1');
  });

  it('are lost at a node that is down, and wait at one that is paused', () => {
    const down = play([{ campaign: 'S1' }, { crash: 'S2' }, { deliver: {} }, { restart: 'S2' }]);
    expect([inFlight(down), down.state.nodes['S2']?.votedFor]).toEqual([['RequestVoteReply S3→S1'], null]);
    const paused = play([{ campaign: 'S1' }, { pause: 'S2' }, { deliver: {} }]);
    expect(paused.state.nodes['S2']).toMatchObject({ up: true, votedFor: null });
    const resumed = play([{ campaign: 'S1' }, { pause: 'S2' }, { deliver: {} }, { resume: 'S2' }]);
    expect(resumed.state.nodes['S2']?.votedFor).toBe('S1');
  });
});

describe('campaign', () => {
  it('does nothing on a crashed or paused node, a leader, a learner or a non-member', () => {
    const quiet = (steps: StepDocument[], head: Head = {}) => {
      const before = play(steps.slice(0, -1), head).state;
      const { state, ok } = play(steps, head);
      return ok && JSON.stringify([before.nodes, before.inFlight]) === JSON.stringify([state.nodes, state.inFlight]);
    };
    expect(quiet([{ crash: 'S1' }, { campaign: 'S1' }])).toBe(true);
    expect(quiet([{ pause: 'S1' }, { campaign: 'S1' }])).toBe(true);
    expect(quiet([...elect, { campaign: 'S1' }])).toBe(true);
    expect(quiet([{ campaign: 'S3' }], { learners: ['S3'] })).toBe(true);
    expect(quiet([{ campaign: 'S3' }], { voters: ['S1', 'S2'] })).toBe(true);
    expect(quiet([{ campaign: 'S1' }])).toBe(false);
  });

  it('leaves the node a candidate if a majority refuses its vote request', () => {
    const newer = { id: 'S2', log: [1, 2] };
    const outcome = play([{ campaign: 'S1' }, { settle: true }], { nodes: [{ id: 'S1', log: [1] }, newer, { ...newer, id: 'S3' }] });
    expect(roles(outcome)).toEqual({ S1: 'candidate', S2: 'follower', S3: 'follower' });
  });
});

describe('settle and quiesce', () => {
  const commits = ({ state }: ScenarioOutcome) => Object.values(state.nodes).map(({ commitIndex }) => commitIndex);

  it('quiesce delivers all messages, but doesn’t propagate the commit index to followers', () => {
    expect(commits(play([{ campaign: 'S1' }, { quiesce: true }]))).toEqual([1, 0, 0]);
    expect(play([{ campaign: 'S1' }, { quiesce: true }]).state.inFlight).toEqual([]);
  });

  it('settle propagates the commit index with two heartbeat rounds per leader', () => {
    const outcome = play(elect);
    expect(commits(outcome)).toEqual([1, 1, 1]);
    expect(outcome.run.commands.filter(({ command }) => command.type === 'heartbeat')).toHaveLength(2);
    const two = play([...elect, { partition: [['S1'], ['S2', 'S3']] }, { campaign: 'S2' }, { settle: true }]);
    expect(two.run.commands.flatMap(({ command }) => (command.type === 'heartbeat' ? [command.node] : []))).toEqual([
      'S1',
      'S1',
      'S1',
      'S2',
      'S1',
      'S2',
    ]);
  });

  it('settle in timed mode waits for disk writes but not for network latency', () => {
    const outcome = play(elect, { timed: { mode: 'timed', latencyMs: [1000, 1000] }, disk: { fsyncMs: [5, 5] } });
    expect(commits(outcome)).toEqual([1, 1, 1]);
    expect(outcome.state.inFlight).toEqual([]);
    expect(outcome.state.time).toBeLessThan(100);
    expect(play(elect, { timed: { latencyMs: [1000, 1000] } }).state.time).toBe(0);
  });

  it('settle doesn’t wait for the disk of a paused node', () => {
    const steps: StepDocument[] = [...elect, { propose: { to: 'S1', set: ['x', '1'] } }, { pause: 'S1' }, { settle: true }];
    expect(play(steps, { timed: {}, disk: { fsyncMs: [5, 5] } }).reports).toEqual([]);
  });

  it('settle doesn’t wait for a manual disk write, or for a write completion queued in an inbox', () => {
    const write = { propose: { to: 'S1', set: ['x', '1'] } } as const;
    const byHand = play([...elect, { disk: { mode: 'manual' } }, write, { settle: true }], { timed: {} });
    expect([byHand.reports, byHand.state.time, byHand.state.nodes['S1']?.durableIndex]).toEqual([[], 0, 1]);
    const noticed = play([...elect, write, { pause: 'S1' }, { run: 5 }, { resume: 'S1', inbox: 'waits' }, { settle: true }], {
      timed: {},
      disk: { fsyncMs: [5, 5] },
    });
    expect([noticed.reports, noticed.state.time]).toEqual([[], 25]);
  });
});

describe('requests', () => {
  it('are reported in order, with their outcomes', () => {
    const outcome = play([
      ...elect,
      { propose: { to: 'S2', set: ['x', '0'] } },
      { propose: { to: 'S1', set: ['x', '1'] } },
      { settle: true },
      { propose: { to: 'S1', set: ['x', '2'] } },
      { crash: 'S1' },
      { propose: { to: 'S1', set: ['x', '3'] } },
    ]);
    expect(outcome.state.requests).toMatchObject([
      { op: 'propose', to: 'S2', status: 'refused', result: null },
      { op: 'propose', to: 'S1', status: 'ok', result: null, reason: null },
      { op: 'propose', to: 'S1', status: 'unknown' },
      { op: 'propose', to: 'S1', status: 'refused', reason: 'S1 is down' },
    ]);
  });
});

describe('the state', () => {
  it('shows only the persisted state of a crashed node', () => {
    const { state } = play([...elect, { propose: { to: 'S1', set: ['x', '1'] } }, { settle: true }, { crash: 'S1' }]);
    expect(state.nodes['S1']).toEqual({
      up: false,
      role: 'follower',
      term: 1,
      votedFor: 'S1',
      leader: null,
      log: [
        { index: 1, term: 1, command: null },
        { index: 2, term: 1, command: { set: ['x', '1'] } },
      ],
      logTerms: [1, 1],
      firstIndex: 1,
      snapshotIndex: 0,
      snapshotTerm: 0,
      commitIndex: 0,
      lastApplied: 0,
      durableIndex: 2,
      config: { voters: ['S1', 'S2', 'S3'], votersOutgoing: [], learners: [] },
      state: {},
      sessions: {},
      votesGranted: [],
      nextIndex: {},
      matchIndex: {},
    });
  });

  it('lists votesGranted for a candidate and a leader, but not for a follower', () => {
    const asked = play([{ campaign: 'S1' }]).state.nodes;
    expect([asked['S1']?.votesGranted, asked['S2']?.votesGranted]).toEqual([['S1'], []]);
    const elected = play([...elect]).state.nodes;
    expect([elected['S1']?.votesGranted, elected['S2']?.votesGranted]).toEqual([['S1', 'S2'], []]);
  });

  it('has nextIndex and matchIndex for each peer, on the leader only', () => {
    const { nodes } = play([...elect]).state;
    expect([nodes['S1']?.nextIndex, nodes['S1']?.matchIndex]).toEqual([
      { S2: 2, S3: 2 },
      { S2: 1, S3: 1 },
    ]);
    expect([nodes['S2']?.nextIndex, nodes['S2']?.matchIndex]).toEqual([{}, {}]);
  });

  it('has learners, and followers outside the configuration', () => {
    const head = { nodes: ['S1', 'S2', 'S3', 'S4'], voters: ['S1', 'S2'], learners: ['S3'] };
    const outcome = play([...elect, { propose: { to: 'S1', set: ['x', '1'] } }, { settle: true }], head);
    expect(roles(outcome)).toEqual({ S1: 'leader', S2: 'follower', S3: 'learner', S4: 'follower' });
    expect(outcome.state.nodes['S3']?.state).toEqual({ x: '1' });
    expect(outcome.state.nodes['S4']?.logTerms).toEqual([]);
    expect(outcome.ok).toBe(true);
  });

  it('keeps the keys __proto__ and constructor', () => {
    const { state } = play([
      ...elect,
      { propose: { to: 'S1', set: ['__proto__', '7'] } },
      { propose: { to: 'S1', set: ['constructor', '8'] } },
      { settle: true },
    ]);
    expect(JSON.stringify(state.nodes['S3']?.state)).toBe('{"__proto__":"7","constructor":"8"}');
  });

  it('reflects the initial node states given in the scenario', () => {
    const nodes = [
      { id: 'S1', term: 5, votedFor: 'S2', log: [1, { term: 3, set: ['x', '7'] }], commitIndex: 2 },
      'S2',
      { id: 'S3', up: false },
    ];
    const { state, ok } = play([], { nodes });
    expect(ok).toBe(true);
    expect(state.nodes['S1']).toMatchObject({
      term: 5,
      votedFor: 'S2',
      commitIndex: 2,
      lastApplied: 2,
      durableIndex: 2,
      state: { x: '7' },
    });
    expect(state.nodes['S3']?.up).toBe(false);
  });
});

describe('expect', () => {
  it('reports each mismatch with its step, and the run continues', () => {
    const { reports, ok, state } = play([
      { expect: { nodes: { S1: { role: 'leader', term: 0 } } } },
      { campaign: 'S1' },
      { expect: { inFlight: [] } },
      { settle: true },
    ]);
    expect(ok).toBe(false);
    expect(reports).toMatchObject([
      { kind: 'mismatch', step: 1, differences: [{ path: 'nodes.S1.role', expected: '"leader"', got: '"follower"' }] },
      { kind: 'mismatch', step: 3, differences: [{ path: 'inFlight', expected: '[]' }] },
    ]);
    expect(state.nodes['S1']?.role).toBe('leader');
  });
});

describe('time', () => {
  it('doesn’t pass in manual mode, even with advance steps, and no election starts', () => {
    const { state, ok } = play([{ advance: 5000 }, { advance: 5000, node: 'S1' }, { settle: true }]);
    expect([state.time, state.inFlight, ok]).toEqual([0, [], true]);
    expect(Object.values(state.nodes).map(({ term }) => term)).toEqual([0, 0, 0]);
  });

  it('advances by exactly the duration of each run step in timed mode', () => {
    expect(play([{ run: 100.25 }, { run: 0.5 }], { timed: {} }).state.time).toBe(100.75);
  });
});

describe('an event due at the current time', () => {
  const steps: StepDocument[] = [{ runEvents: 0 }, { campaign: 'S1' }, { crash: 'S1' }];

  it('happens before the next step', () => {
    expect(play(steps, { timed: {} }).state.nodes['S1']?.term).toBe(1);
  });

  it('is deferred with exact: true, so that a crash can come first', () => {
    expect(play(steps, { timed: {}, exact: true }).state.nodes['S1']?.term).toBe(0);
    expect(play([steps[1], { runEvents: 1 }, steps[2]] as StepDocument[], { timed: {}, exact: true }).state.nodes['S1']?.term).toBe(1);
  });
});

describe('a step that cannot be done', () => {
  it('ends the run and says why', () => {
    const { reports, ok } = play([{ runEvents: 3 }, { campaign: 'S1' }]);
    expect(ok).toBe(false);
    expect(reports).toEqual([{ kind: 'failed', step: 1, reason: { kind: 'fewerEvents', done: 0, count: 3 } }]);
  });

  it('fails if runEvents would move the clock past a pending event', () => {
    const { reports } = play([{ runEvents: 0, until: 5000 }], { timed: {} });
    expect(reports).toMatchObject([{ kind: 'failed', step: 1 }]);
  });

  it('is reported as idle, not failed, if it merely has no effect', () => {
    const { reports, ok } = play([{ crash: 'S1' }, { crash: 'S1' }, { deliver: {} }]);
    expect(ok).toBe(true);
    expect(reports).toEqual([
      { kind: 'idle', step: 2, reason: { kind: 'isAlready', node: 'S1', status: 'down' } },
      { kind: 'idle', step: 3, reason: { kind: 'noMessageMatches' } },
    ]);
  });
});
