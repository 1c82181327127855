/** Tests nodes with options and bugs of their own, entries kept behind a snapshot, slow applying and follower reads, as scenarios. */
import { describe, expect, it } from 'vitest';
import { decodeScenario } from '../scenarios/decode/decode.ts';
import stuckUpgrade from '../scenarios/library/upgrade-prevote-stuck.json' with { type: 'json' };
import { runScenario } from '../scenarios/runner.ts';
import { createSameThreadSimulation } from '../session/engine/inlineWorld.ts';
import type { TraceEvent } from '../trace/event.ts';
import { englishScenarioReasonFormatter } from '../i18n/en/scenarioReasons.ts';

/** Runs the steps in manual mode after S1 has been elected and x is 1 everywhere. */
function play(cluster: object, ...steps: object[]) {
  const start = [{ campaign: 'S1' }, settle, ...write('1'), ...heartbeat];
  const document = {
    version: 1,
    cluster: { nodes: ['S1', 'S2', 'S3'], ...cluster },
    network: { mode: 'manual' },
    steps: [...start, ...steps],
  };
  const scenario = decodeScenario(JSON.stringify(document));
  const events: TraceEvent[] = [];
  const world = createSameThreadSimulation(scenario.setup, { thorough: true });
  world.simulation.onEvent((event) => events.push(event));
  const { state } = runScenario(scenario, world, englishScenarioReasonFormatter);
  expect(state.refusals).toEqual([]);
  return { ...state, last: state.requests.at(-1), notes: events.flatMap(({ notes }) => notes.map(({ what }) => what)) };
}

const settle = { settle: true };
const heartbeat = [{ heartbeat: 'S1' }, settle];
const write = (value: string, to = 'S1') => [{ propose: { to, set: ['x', value] } }, settle];
const read = (to: string, mode: string) => ({ read: { to, key: 'x', mode } });
const restart = (node: string, overrides = {}) => [{ crash: node }, { restart: { node, ...overrides } }];
const isolateLeader = { partition: [['S1'], ['S2', 'S3']] };

describe('a node with its own options or bugs', () => {
  it('keeps the options of each restart through later ones', () => {
    const steps = [...restart('S3', { options: { preVote: true } }), ...restart('S3', { options: { heartbeatMs: 9 } }), ...restart('S3')];
    expect(play({}, ...steps, { campaign: 'S3' }, { campaign: 'S2' }).nodes).toMatchObject({
      S2: { role: 'candidate' },
      S3: { role: 'preCandidate' },
    });
  });

  it('joins with its options', () => {
    const add = [
      { addNode: { id: 'S4', options: { snapshotThreshold: 1 } } },
      { change: { via: 'S1', voters: ['S1', 'S2', 'S3'], learners: ['S4'] } },
    ];
    expect(play({}, ...add, settle, ...heartbeat).nodes).toMatchObject({ S1: { snapshotIndex: 0 }, S4: { snapshotIndex: 3 } });
  });

  it('has its bugs instead of the cluster’s', () => {
    const both = [...restart('S2'), ...restart('S3')];
    expect(play({ nodes: ['S1', 'S2', { id: 'S3', bugs: ['returns-with-empty-disk'] }] }, ...both).nodes).toMatchObject({
      S2: { votedFor: 'S1' },
      S3: { votedFor: null },
    });
    expect(play({ bugs: ['returns-with-empty-disk'] }, ...restart('S3', { bugs: [] }), ...both).nodes).toMatchObject({
      S2: { votedFor: null },
      S3: { votedFor: 'S1' },
    });
  });

  it.each([{ membership: 'single' }, { maxSessions: 1 }])('can’t override %o', (options) => {
    expect(() => play({}, ...restart('S3', { options }))).toThrow(/all nodes must share it/);
  });
});

describe('a lease among nodes with different options', () => {
  const options = { checkQuorum: true, electionTimeoutMs: [150, 300] };
  const withFollowers = (own: object) => ({ options, nodes: ['S1', { id: 'S2', options: own }, { id: 'S3', options: own }] });
  const replaceLeader = [isolateLeader, { advance: 60 }, { campaign: 'S2' }, settle, ...write('2', 'S2')];

  it.each([{ electionTimeoutMs: [50, 100] }, { checkQuorum: false }])('isn’t used if followers have %o, or just had it', (own) => {
    for (const later of [[], [...restart('S2', { options }), ...restart('S3', { options })]]) {
      const { requests, notes } = play(withFollowers(own), ...replaceLeader, ...later, read('S1', 'lease'));
      expect(requests.map(({ status }) => status)).toEqual(['ok', 'ok', 'pending']);
      expect(notes).toContain('leaseUnsafe');
    }
  });

  it('isn’t used if a voter has a larger drift bound, but is if voters have longer election timeouts', () => {
    expect(play(withFollowers({ clockDriftBound: 1 }), read('S1', 'lease')).last?.status).toBe('pending');
    expect(play(withFollowers({ electionTimeoutMs: [200, 400] }), read('S1', 'lease')).last?.result).toBe('1');
  });
});

describe('keepEntries', () => {
  const compact = { compact: { node: 'S1' } };
  const behind = [{ crash: 'S3' }, ...write('2'), compact, ...write('3'), compact, { restart: 'S3' }];

  it.each([
    [1, true],
    [2, false],
  ])('of %i, with a follower two entries behind: snapshot sent is %s', (keepEntries, isSent) => {
    const { nodes, notes, violations } = play({ options: { keepEntries } }, ...behind, ...heartbeat);
    expect(nodes).toMatchObject({ S1: { snapshotIndex: 4, firstIndex: 5 - keepEntries }, S3: { state: { x: '3' } } });
    expect([notes.includes('snapshotSent'), violations]).toEqual([isSent, []]);
  });

  it('survives a restart', () => {
    expect(play({ options: { keepEntries: 100 } }, ...behind, ...restart('S1')).nodes['S1']).toMatchObject({
      logTerms: [1, 1, 1, 1],
      lastApplied: 4,
    });
  });
});

describe('a slow state machine', () => {
  const slow = (node: string) => [{ slow: { node, applyMs: [20, 20] } }, ...write('2'), ...write('3'), ...heartbeat];

  it('applies one entry at a time, and replies only then', () => {
    const { nodes, requests } = play({}, ...slow('S1'), { advance: 20 });
    expect(nodes['S1']).toMatchObject({ commitIndex: 4, lastApplied: 3 });
    expect(requests.map(({ status }) => status)).toEqual(['ok', 'ok', 'pending']);
  });

  it.each([
    ['S1', 'lease'],
    ['S1', 'readIndex'],
    ['S1', 'follower'],
    ['S2', 'follower'],
  ])('on %s delays a %s read', (node, mode) => {
    const steps = [...slow(node), read(node, mode), settle, { advance: 20 }];
    expect(play({ options: { checkQuorum: true } }, ...steps).last?.status).toBe('pending');
    expect(play({ options: { checkQuorum: true } }, ...steps, { advance: 20 }).last?.result).toBe('3');
  });
});

describe('a follower read', () => {
  it('sees a write that the follower had missed', () => {
    const missed = [{ partition: [['S1', 'S2']] }, ...write('2'), { heal: true }];
    expect(play({}, ...missed, read('S3', 'follower'), settle)).toMatchObject({ last: { result: '2' }, linearizable: true });
  });

  it('is refused if the leader is unreachable or has stepped down; a follower refuses readIndex', () => {
    expect(play({}, isolateLeader, read('S3', 'follower'), settle, { advance: 300 }).last?.reason).toMatch(/no reply in time/);
    expect(play({}, ...restart('S1'), read('S3', 'follower'), settle).last?.reason).toMatch(/no longer leads/);
    expect(play({}, read('S3', 'readIndex')).last?.status).toBe('refused');
  });

  it('is checked for linearizability', () => {
    const stale = [
      {
        partition: [
          ['S1', 'S2'],
          ['S3', 'S4', 'S5'],
        ],
      },
      { campaign: 'S3' },
      settle,
      ...write('2', 'S3'),
      read('S2', 'follower'),
      settle,
    ];
    const withLeaderBugs = (bugs: string[]) => play({ nodes: [{ id: 'S1', bugs }, 'S2', 'S3', 'S4', 'S5'] }, ...stale);
    expect(withLeaderBugs([])).toMatchObject({ last: { status: 'pending' }, linearizable: true });
    expect(withLeaderBugs(['half-is-enough'])).toMatchObject({ last: { result: '1' }, linearizable: false });
  });
});

it('the rolling upgrade that gets stuck elects S2 once stale pre-votes are answered', () => {
  const scenario = decodeScenario(JSON.stringify({ ...stuckUpgrade, cluster: { nodes: stuckUpgrade.cluster.nodes }, ending: undefined }));
  expect(runScenario(scenario, createSameThreadSimulation(scenario.setup), englishScenarioReasonFormatter).state.leader).toBe('S2');
});
