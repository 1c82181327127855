/** Tests the steps that depend on the run or on each other: `until`, `agree`, `let`, references to nodes, and `repeat`. */
import { describe, expect, it, vi } from 'vitest';
import { formatScenarioProblems } from '../cli/reports/scenarioReport.ts';
import { englishScenarioReasonFormatter } from '../i18n/en/scenarioReasons.ts';
import { decodeScenario } from '../scenarios/decode/decode.ts';
import { runScenario, runScenarioResumable } from '../scenarios/runner.ts';
import { createSameThreadSimulation } from '../session/engine/inlineWorld.ts';
import type { NodeReference, StepDocument } from '../trace/scenario.ts';
import { onlyInFullTier } from './sweep.ts';

const decode = (steps: readonly unknown[], head = {}) =>
  decodeScenario(JSON.stringify({ version: 1, cluster: { nodes: ['S1', 'S2', 'S3'] }, ...head, steps }));

function play(steps: readonly StepDocument[], head = {}, formatter = englishScenarioReasonFormatter) {
  const scenario = decode(steps, head);
  const outcome = runScenario(scenario, createSameThreadSimulation(scenario.setup), formatter);
  return { ...outcome, lines: formatScenarioProblems(scenario, outcome) };
}

const leader = { who: 'leader' };
const elect: StepDocument[] = [{ campaign: 'S1' }, { settle: true }];
const write: StepDocument = { propose: { to: 'S1', set: ['x', '1'] } };
const isolateS1: StepDocument = { partition: [['S1'], ['S2', 'S3']] };
const repeat = (times: number, ...steps: StepDocument[]): StepDocument => ({ repeat: times, steps });

describe('until', () => {
  it('stops as soon as its condition holds, and doesn’t alter the run', () => {
    const { state, ok } = play([repeat(2, { until: { leader: { not: null } } })]);
    expect([ok, state.leaders]).toEqual([true, [state.leader]]);
    expect(play([{ run: state.time }]).state).toEqual(state);
    expect(play([{ run: state.time - 0.001 }]).state.leader).toBeNull();
  });

  it('times out after ten seconds even without events, and later steps still run', () => {
    const { lines, state, ok } = play([repeat(3, { crash: 'S{i}' }), { until: { leader: 'S1' } }, { run: 1 }]);
    expect([ok, state.time, lines]).toEqual([false, 10_001, ['step 2 of 3 (steps[1]): leader: expected "S1" within 10000 ms, got null']]);
  });

  it('checks once more at its deadline', () => {
    expect(play([{ until: { time: 5 }, within: 5 }]).ok).toBe(true);
  });

  it('doesn’t copy the requests after every event', () => {
    const reply = vi.fn(() => '');
    play([write, { until: { requests: { length: 2 } }, within: 500 }], {}, { ...englishScenarioReasonFormatter, reply });
    expect(reply).toHaveBeenCalledTimes(1);
  });
});

it.each([{ until: { leaders: { length: 3 } }, within: 5000 }, repeat(200, { run: 0 })])('%j can be cancelled midway', (step) => {
  const scenario = decode([step]);
  const { value } = runScenarioResumable(scenario, createSameThreadSimulation(scenario.setup), englishScenarioReasonFormatter).next();
  expect('share' in value && value.share).toBeLessThan(0.5);
});

describe('without node ids', () => {
  const old = { who: 'old' };
  const lostWrite: StepDocument[] = [...elect, { let: { old: leader } }, { partition: [[old], 'rest'] }, write];
  const isGone = { everyNode: { log: { not: { contains: { command: { set: ['x', '1'] } } } } } };
  const failedPaths = (...steps: StepDocument[]) =>
    play(steps).reports.flatMap((report) => (report.kind === 'mismatch' ? report.differences.map(({ path }) => path) : [report.kind]));

  it('"rest" is all other nodes, and comes last', () => {
    expect(play(lostWrite).state).toEqual(play([...elect, isolateS1, write]).state);
    expect(() => decode([{ partition: ['rest', ['S1']] }])).toThrow('only the last group');
  });

  it('`node` checks the node that a reference stands for', () => {
    expect(failedPaths(...lostWrite, { expect: { node: { id: old, role: 'leader', term: 2 } } })).toEqual(['nodes.S1.term']);
    expect(failedPaths({ expect: { node: { id: leader, up: true } } })).toEqual(['failed']);
    expect(() => decode([{ expect: { node: { role: 'leader' } } }])).toThrow('expect.node.id');
  });

  it('`everyNode` checks the nodes that are up, and needs one', () => {
    expect(failedPaths(...lostWrite, { expect: isGone })).toEqual(['nodes.S1.log']);
    expect(failedPaths(...lostWrite, { run: 1000 }, { heal: true }, { until: isGone })).toEqual([]);
    expect(failedPaths(...lostWrite, { crash: old }, { expect: isGone })).toEqual([]);
    expect(failedPaths(repeat(3, { crash: 'S{i}' }), { expect: isGone })).toEqual(['everyNode.up']);
  });

  it('an expectation that checks nothing is pointed out', () => {
    const { unchecked } = play([...lostWrite, { expect: isGone }, { expect: { everyNode: {} } }]);
    expect(unchecked).toEqual([{ step: lostWrite.length + 2, path: '' }]);
  });
});

it('a leader that is cut off is among the leaders, but isn’t the leader', () => {
  expect(play([...elect, isolateS1]).state).toMatchObject({ leader: null, leaders: ['S1'] });
});

it.each<[StepDocument[], string[], string[]]>([
  [[], [], []],
  [[{ crash: 'S3' }, write, { settle: true }], [], []],
  [[{ crash: 'S3' }, write, { settle: true }], ['S1', 'S3'], ['agree.S3.lastIndex: expected 2, got 1']],
  [[write, { quiesce: true }], ['S1', 'S2'], ['agree.S2.lastApplied: expected 2, got 1']],
  [[{ crash: 'S1' }], [], ['agree.leader: expected {"not":null}, got null']],
])('after %j, agree %j reports %j', (steps, agree, wanted) => {
  expect(play([...elect, ...steps, { expect: { agree } }]).lines.map((line) => line.replace(/^.*?\): /, ''))).toEqual(wanted);
});

describe('a node reference', () => {
  it('does the same as an id in every kind of step', () => {
    const steps = (a: string | NodeReference, b: string | NodeReference): StepDocument[] => [
      ...elect,
      { let: { a: leader, b: { who: 'follower', nth: 2 } } },
      { expect: { leader: { oneOf: [a] }, leaders: [a], agree: [a, b], nodes: { S2: { votedFor: { not: b } } } } },
      { propose: { to: a, noop: true } },
      { read: { to: a, key: 'x' } },
      { delay: { from: a, to: [b], byMs: 1 } },
      { deliver: { to: b } },
      { heartbeat: a },
      { compact: { node: a } },
      { change: { via: a, voters: [a], learners: [b] } },
      { transfer: { from: a, to: b } },
      { partition: [[a], [b]] },
      { heal: { from: a, to: b } },
      { cut: [{ from: a, to: b }] },
      { link: { from: a, to: b, loss: 1 } },
      { slow: { node: b, busy: 0.5 } },
      { clockRate: { node: b, rate: 2 } },
      { advance: 1, node: b },
      { campaign: b },
      { timer: b },
      { pause: b },
      { resume: b },
      { take: b },
      { write: b },
      { crash: { node: b, reason: 'r' } },
      { restart: b },
      { crash: a },
    ];
    expect(play(steps({ who: 'a' }, { who: 'b' }))).toEqual({ ...play(steps('S1', 'S3')), ok: true });
  });

  it('finds the leader with the highest term, and running followers in the order of their ids', () => {
    expect(play([...elect, isolateS1, { campaign: 'S3' }, { settle: true }, { crash: leader }]).state.leaders).toEqual(['S1']);
    const { run } = play([repeat(3, { crash: { who: 'follower' } })], { cluster: { nodes: ['leader', 'S10', 'S2'] } });
    expect(run.commands.map(({ command }) => command)).toMatchObject([{ node: 'S2' }, { node: 'S10' }, { node: 'leader' }]);
  });

  it('is refused if it finds no node, or one that the step can’t use', () => {
    const { state, ok, run } = play([
      { let: { a: 'S1' } },
      { let: { a: leader } },
      { crash: { who: 'a' } },
      { crash: { who: 'follower', nth: 4 } },
      { cut: { from: { who: 'follower' }, to: 'S1' } },
    ]);
    expect([ok, run.commands]).toEqual([true, []]);
    expect(state.refusals).toEqual([
      { step: 2, reason: 'There is no leader.' },
      { step: 3, reason: 'No node has the name “a”: its let step was refused.' },
      { step: 4, reason: 'There are fewer than 4 followers.' },
      { step: 5, reason: 'steps[4].cut.to: expected another node than "from", found "S1".' },
    ]);
  });

  it('fails the run if it keeps an assertion from being checked', () => {
    const skipped = { expect: { leader: { not: leader } } };
    expect(play([skipped])).toMatchObject({ ok: false, lines: ['step 1 of 1 (steps[0]) couldn’t be checked. There is no leader.'] });
    expect(play([skipped, { expect: { refusals: [{ step: 1 }] } }]).ok).toBe(true);
  });
});

describe('repeat', () => {
  it('replaces {i} in keys and values with the innermost round, and not outside a repeat', () => {
    const append: StepDocument = { propose: { to: leader, append: ['k{i}', '{i}{i}'] } };
    const check = repeat(2, { expect: { nodes: { 'S{i}': { state: { 'k{i}': { last: '{i}{i}' } } } } } });
    const { state, lines } = play([...elect, append, repeat(3, repeat(2, append)), { settle: true }, check]);
    expect([lines, state.nodes['S1']?.state]).toEqual([[], { 'k{i}': ['{i}{i}'], k1: ['11', '11', '11'], k2: ['22', '22', '22'] }]);
  });

  it('doesn’t replace {i} in source code', () => {
    expect(decode([repeat(1, { code: { text: 'f({i})' } })]).steps).toMatchObject([{ steps: [{ command: { text: 'f({i})' } }] }]);
  });

  it('reports a failing assertion once, with its round', () => {
    expect(play([repeat(3, repeat(2, { run: 1 }, { expect: { time: { atMost: 2 } } }))]).lines).toEqual([
      'step 1 of 1 (steps[0].steps[0].steps[1], round 2.1): time: expected {"atMost":2}, got 3',
    ]);
  });

  it('doesn’t describe the same mismatch in every round, but still waits in each', () => {
    const reply = vi.fn(() => '');
    const steps = [write, repeat(50, { expect: { requests: [{}, {}] } }, { until: { time: -1 }, within: 1 })];
    const { state, reports } = play(steps, {}, { ...englishScenarioReasonFormatter, reply });
    expect([state.time, reports.length, reply.mock.calls.length]).toEqual([50, 2, 2]);
  });

  it('ends the run at a step that can’t be done', () => {
    expect(play([repeat(3, { run: 1 }, { runEvents: 0, until: 0 }), { run: 1 }]).state.time).toBe(1);
  });
});

it('reports an assertion in a repeat once if it can’t be checked', () => {
  const { ok, lines } = play([{ repeat: 5, steps: [{ expect: { node: { id: leader, up: true } } }] }]);
  expect({ ok, lines }).toEqual({ ok: false, lines: [expect.stringContaining('round 1')] });
});

describe('an invalid step', () => {
  it.each<[path: string, expected: string, step: unknown]>([
    ['.expect.time.atleast', '"atLeast"', { expect: { time: { atleast: 1 } } }],
    ['.expect.time.atLeast', 'a number', { expect: { time: { atLeast: '1' } } }],
    ['.expect.time.not', 'a matcher', { expect: { time: { not: {} } } }],
    ['.expect.time.oneOf', 'at least one', { expect: { time: { oneOf: [] } } }],
    ['.expect.leader.absent', 'fits this value', { expect: { leader: { absent: false } } }],
    ['.expect.leader.not', 'one of the nodes', { expect: { leader: { not: 'S9' } } }],
    ['.expect.nodes.S1.role.not', '"leader"', { expect: { nodes: { S1: { role: { not: 'Leader' } } } } }],
    ['.expect.requests.last.stat', '"status"', { expect: { requests: { last: { stat: 'ok' } } } }],
    ['.expect.requests[0]', 'a matcher stands only', { expect: { requests: [{ not: {} }] } }],
    ['.expect.agree', 'a list of nodes', { expect: { agree: true } }],
    ['.expect.violated', 'at least one', { expect: { violated: [] } }],
    ['.expect.violated[0]', 'Election Safety', { expect: { violated: ['Safety'] } }],
    ['.until', 'a part of the state', { until: 5 }],
    ['.within', 'at least 0', { until: {}, within: -1 }],
    ['.let.a.who', 'an earlier "let"', { let: { a: { who: 'a' } } }],
    ['.let.leader', 'another name', { let: { leader: 'S1' } }],
    ['.crash.nth', 'only with "follower"', { crash: { who: 'leader', nth: 2 } }],
    ['.partition[1][0]', 'each node once', { partition: [[leader], [leader]] }],
    ['.repeat', 'at least 1', repeat(0, write)],
    ['.steps', 'at least one step', repeat(5)],
    ['.steps[0].crash', '"S4"', repeat(4, { crash: 'S{i}' })],
    ['.steps[0].addNode', 'not there yet', repeat(2, { addNode: 'S4' })],
    ['.steps[0]', 'each key once', repeat(1, { let: { a1: 'S1', 'a{i}': 'S2' } })],
    ['.steps[0]', '1000 automatic clients', repeat(1001, { startClient: { client: 'c{i}' } })],
    ['.steps[0].steps[0].steps[0]', '3 levels', repeat(1, repeat(1, repeat(1, repeat(1, write))))],
  ])('is reported at steps[0]%s, with %s', (path, expected, step) => {
    let message = '';
    try {
      decode([step]);
    } catch (error) {
      ({ message } = error as Error);
    }
    expect(message).toContain(`steps[0]${path}: expected`);
    expect(message).toContain(expected);
  });

  onlyInFullTier(it)('is reported for a repeat that expands beyond the size limits', () => {
    const most = repeat(100, repeat(1000, { run: 0 }));
    expect(() => decode([most, write])).toThrow('steps[1]: expected at most 100000 steps');
    expect(() => decode([repeat(100_000, most)])).toThrow('steps[0]: expected at most 100000 steps');
    expect(() => decode([repeat(3000, { propose: { to: 'S1', set: ['x', 'v'.repeat(8000)] } })])).toThrow('20000000 characters');
  });

  it('is reported for until in manual mode', () => {
    expect(() => decode([{ until: {} }], { network: { mode: 'manual' } })).toThrow('steps[0].until: expected network.mode "timed"');
  });
});

describe('an expectation that passes by mistake', () => {
  const append: StepDocument = { propose: { to: 'S1', append: ['l', 'a'] } };
  const after = (...steps: object[]) => play([...elect, write, append, { settle: true }, ...(steps as StepDocument[])]);
  const lacks = (command: object) => ({ log: { not: { contains: { command } } } });

  it.each<[object, string]>([
    [lacks({ set: ['x'] }), 'log.not.contains.command: no command'],
    [lacks({ cas: ['x', '1'] }), 'no command'],
    [lacks({ append: ['l', null] }), 'no command'],
    [lacks({ set: ['x', '1'], delete: 'x' }), 'no command'],
    [{ state: { x: { not: { contains: '1' } } } }, 'state.x: "not" holds only'],
    [{ state: { x: { not: { length: 1 } } } }, 'another type'],
    [{ state: { l: { not: { oneOf: ['a', 'b'] } } } }, 'another type'],
    [{ state: { 'k{i}': { absent: true } } }, 'outside any repeat'],
    [lacks({ set: ['x', '{i}'] }), 'outside any repeat'],
    [lacks({ set: ['x', 'other'] }), 'log: no earlier step writes this'],
    [lacks({ delete: 'x' }), 'log: no earlier step writes this'],
    [{ state: { y: { absent: true } } }, 'state.y: no earlier step writes this'],
  ])('gets one note: %j', (part, note) => {
    for (const step of [
      { expect: { nodes: { S1: part } } },
      { expect: { node: { id: leader, ...part } } },
      { until: { everyNode: part } },
    ]) {
      expect(after(step)).toMatchObject({ ok: true, lines: [expect.stringContaining(note)] });
    }
  });

  it('gets a note about a request’s result', () => {
    expect(after({ expect: { requests: { last: { result: { not: '1' } } } } }).unchecked).toMatchObject([{ mistake: 'otherType' }]);
  });

  it.each([{ role: 'follower' }, { state: { x: { absent: true } } }])('gets a note if %j holds because the node is down', (part) => {
    const linesWith = (more: object) => after({ crash: 'S1' }, { expect: { nodes: { S1: { ...part, ...more } } } }).lines;
    expect(linesWith({})).toEqual([expect.stringContaining('the node is down')]);
    expect(linesWith({ up: false })).toEqual([]);
  });

  it('gets a note if a snapshot has replaced the entry', () => {
    const isAbsent = { expect: { nodes: { S1: lacks({ set: ['x', '1'] }) } } };
    expect(after({ compact: { node: 'S1' } }, isAbsent)).toMatchObject({ ok: true, unchecked: [{ mistake: 'inSnapshot' }] });
    expect(after(isAbsent)).toMatchObject({ ok: false, unchecked: [] });
  });

  it('gets no note about a snapshot if the entry is still in the log, or has no value', () => {
    const mistakes = (set: readonly string[]) =>
      after(
        { compact: { node: 'S1' } },
        { propose: { to: 'S1', set: ['y', '2'] } },
        { settle: true },
        { expect: { nodes: { S1: lacks({ set }) } } },
      ).unchecked.map(({ mistake }) => mistake);
    expect(mistakes(['y', '2'])).toEqual([]);
    expect(mistakes(['z'])).toEqual(['impossibleCommand']);
  });

  it('gets a note if it forbids only a part of a reason', () => {
    const forbid = (reason: string) =>
      after({ propose: { to: 'S2', set: ['y', '2'] } }, { expect: { requests: { not: { contains: { reason } } } } });
    expect(forbid('not the leader')).toMatchObject({ ok: true, unchecked: [{ mistake: 'partOfReason' }] });
    expect(forbid('S2 is not the leader; ask S1')).toMatchObject({ ok: false, unchecked: [] });
  });

  it('gets a note only before the write, or before an automatic client that may make it', () => {
    const isAbsent = { expect: { everyNode: { ...lacks({ set: ['y', '2'] }), state: { y: { absent: true } } } } };
    for (const writes of [{ propose: { to: 'S1', set: ['y', '2'] } }, { startClient: { client: 'c1' } }])
      expect([after(isAbsent, writes), after(writes, isAbsent)].map(({ unchecked }) => unchecked.length)).toEqual([2, 0]);
  });

  it('isn’t confused with one that could fail', () => {
    const steps = [
      lacks({ cas: ['x', null, '1'], set: { absent: true } }),
      lacks({ set: ['y', { not: null }] }),
      { log: { last: { not: 7 } }, leader: { not: null } },
      { state: { x: { not: '2' }, l: { not: { contains: 'b' } }, 'k{i}': { not: { contains: 'a' } } } },
    ].map((everyNode) => ({ expect: { everyNode } }));
    expect(after({ propose: { to: 'S2', cas: ['x', null, '1'] } }, { repeat: 2, steps }).lines).toEqual([]);
  });
});
