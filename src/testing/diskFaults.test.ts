/** Tests wiped, restored, failing and recovered disks, as scenarios. */
import { describe, expect, it } from 'vitest';
import { englishScenarioReasonFormatter } from '../i18n/en/scenarioReasons.ts';
import { decodeScenario } from '../scenarios/decode/decode.ts';
import { runScenario } from '../scenarios/runner.ts';
import { createSameThreadSimulation } from '../session/engine/inlineWorld.ts';
import { describeEvent } from '../i18n/en/events/describeEvent.ts';
import { plainText } from '../i18n/text.ts';
import type { TraceEvent } from '../trace/event.ts';
import { allowUserCode } from '../hosts/nodeProgram.ts';
import { WHOLE_RAFT } from '../userCode/sources/wholeRaft.ts';
import { createUserCodeProgram } from '../userCode/userCodeProgram.ts';

const settle = { settle: true };
const propose = (value: string) => ({ propose: { to: 'S1', set: ['x', value] } });
const heartbeat = [{ heartbeat: 'S1' }, settle];
const crash = { crash: 'S3' };
const restart = { restart: 'S3' };
const recover = [{ crash: 'S1' }, { crash: 'S2' }, crash, { recover: { node: 'S3', voters: ['S3'] } }, restart];

/** Runs the steps in manual mode after S1 has been elected and x is 1 everywhere. */
function play(steps: object[], cluster = {}, thorough = true, failingSteps = 0) {
  const sentences: string[] = [];
  const listener = (event: TraceEvent) => void sentences.push(plainText(describeEvent(event)));
  const document = {
    version: 1,
    cluster: { nodes: ['S1', 'S2', 'S3'], ...cluster },
    network: { mode: 'manual' },
    steps: [{ campaign: 'S1' }, settle, propose('1'), settle, ...heartbeat, ...steps],
  };
  const scenario = decodeScenario(JSON.stringify(document));
  const { state, reports } = runScenario(
    scenario,
    createSameThreadSimulation(scenario.setup, { thorough, listener }),
    englishScenarioReasonFormatter,
  );
  expect(reports.filter(({ kind }) => kind !== 'idle')).toHaveLength(failingSteps);
  return { ...state, sentences };
}

const harmless = (S3: object) => ({ violations: [], refusals: [], nodes: { S3 } });

describe('wiping or rolling back a disk', () => {
  it('needs a node that is down, a backup that exists, and enough writes', () => {
    const steps = [
      { wipe: 'S3' },
      { replace: 'S3' },
      crash,
      { restoreDisk: { node: 'S3', from: 'a' } },
      { loseWrites: { node: 'S3', last: 9 } },
    ];
    expect(play(steps).refusals).toHaveLength(4);
  });

  it('violates nothing by itself, and a new leader refills the log', () => {
    expect(play([crash, { wipe: 'S3' }, restart])).toMatchObject(harmless({ term: 0, logTerms: [] }));
    expect(play([crash, { wipe: 'S3' }, restart, ...heartbeat, propose('2'), settle, { campaign: 'S2' }, settle])).toMatchObject(
      harmless({ logTerms: [1, 1, 1, 2] }),
    );
  });

  it('restores another node’s backup, which later writes leave unchanged', () => {
    const steps = [{ keepDisk: { node: 'S2', as: 'a' } }, propose('2'), settle, crash, { restoreDisk: { node: 'S3', from: 'a' } }, restart];
    expect(play(steps)).toMatchObject(harmless({ logTerms: [1, 1] }));
  });

  it('undoes a snapshot and an append', () => {
    const steps = [{ compact: { node: 'S3' } }, settle, crash, { loseWrites: { node: 'S3', last: 2 } }, restart];
    expect(play(steps)).toMatchObject(harmless({ snapshotIndex: 0, logTerms: [1] }));
  });

  it('is named as the cause when it leads to a second leader', () => {
    const wipe = (node: string) => [{ crash: node }, { wipe: node }, { restart: node }];
    const [first] = play([{ crash: 'S1' }, ...wipe('S2'), ...wipe('S3'), { campaign: 'S3' }, settle]).violations;
    expect(first?.property).toBe('Election Safety');
    expect(first?.detail).toMatch(/operator broke an assumption of Raft by wiping S2.s disk \(event \d+\) and wiping S3/);
  });

  it.each([
    ['S1 and S2 from their old disks', []],
    ['S1 from its old disk', [{ wipe: 'S2' }]],
  ])('says that the operator started %s after a recovery', (started, steps) => {
    const comeBack = [{ restart: 'S1' }, { crash: 'S1' }, { restart: 'S1' }, { restart: 'S2' }, { campaign: 'S1' }, settle];
    const [first] = play([...recover, { partition: [['S1', 'S2'], ['S3']] }, ...steps, ...comeBack]).violations;
    expect(first?.detail).toMatch(new RegExp(`by forcing a list of members on S3 .event \\d+. and then starting ${started}`));
  });
});

it.each([{}, { snapshotThreshold: 1 }])('removes, replaces and adds a node with an old reply in flight, given %o', (options) => {
  const steps = [
    propose('2'),
    { deliver: { to: 'S3' } },
    crash,
    { change: { via: 'S1', voters: ['S1', 'S2'] } },
    { repeat: 2, steps: [{ deliver: { to: 'S2' } }, { deliver: { from: 'S2' } }] },
    { replace: 'S3' },
    { change: { via: 'S1', voters: ['S1', 'S2', 'S3'] } },
    { deliver: { from: 'S3' } },
    settle,
    ...heartbeat,
    ...heartbeat,
  ];
  const state = play(steps, { nodes: ['S1', 'S2', { id: 'S3', options }] });
  expect(state).toMatchObject(harmless({ role: 'follower', state: { x: '2' } }));
  expect(state.requests.filter(({ status }) => status !== 'ok')).toEqual([]);
});

it('blames a violation on replacing a removed node that a crashed node still lists as a member', () => {
  const { violations } = play([
    { crash: 'S2' },
    { addNode: 'S4' },
    { change: { via: 'S1', voters: ['S1', 'S4'] } },
    settle,
    ...heartbeat,
    crash,
    { replace: 'S3' },
    { restart: 'S2' },
    { campaign: 'S2' },
    settle,
  ]);
  expect(violations[0]?.property).toBe('Leader Completeness');
  expect(violations[0]?.detail).toContain('broke an assumption of Raft by replacing S3');
});

it('a replacement node that is catching up doesn’t campaign in its predecessor’s configuration', () => {
  const exchange = [{ deliver: { to: 'S1' } }, { deliver: { from: 'S1' } }];
  const steps = [
    { change: { via: 'S1', voters: ['S1'] } },
    settle,
    { change: { via: 'S1', voters: ['S2', 'S3'] } },
    settle,
    { campaign: 'S2' },
    settle,
    { crash: 'S1' },
    { replace: 'S1' },
    { change: { via: 'S2', voters: ['S1', 'S2', 'S3'] } },
    { repeat: 5, steps: exchange },
    { expect: { nodes: { S1: { config: { voters: ['S1'], votersOutgoing: [] } } } } },
    { campaign: 'S1' },
    { crash: 'S1' },
    { restart: 'S1' },
    { timer: 'S1', which: 'election' },
    settle,
    { campaign: 'S1' },
    settle,
  ];
  const state = play(steps, { options: { maxEntriesPerAppend: 1, maxInflightAppends: 1 } });
  expect(state).toMatchObject({ violations: [], leader: 'S1' });
  expect(state.sentences.filter((text) => text.includes('names the node that it replaced'))).toHaveLength(2);
});

describe('a replacement node', () => {
  const change = (...voters: string[]) => [{ change: { via: 'S1', voters } }, settle, ...heartbeat];
  const replace = (node: string) => [{ crash: node }, { replace: node }];
  /** Ends the run with a violation, whose text lists the broken assumptions. */
  const isNamed = (steps: object[]) => {
    const harm = [{ crash: 'S1' }, { wipe: 'S1' }, { recover: { node: 'S1', voters: ['S1'] } }, { restart: 'S1' }];
    return play([...steps, ...harm]).violations[0]?.detail.includes('replacing S');
  };

  it('is unsafe while a voter has yet to learn that the old node ever joined', () => {
    const joinAndLeave = [{ addNode: 'S4' }, ...change('S1', 'S2', 'S3', 'S4'), ...change('S1', 'S2', 'S3')];
    expect(isNamed([crash, ...joinAndLeave, ...replace('S4')])).toBe(true);
    expect(isNamed([crash, ...joinAndLeave, restart, ...heartbeat, ...heartbeat, ...replace('S4')])).toBe(false);
  });

  it('is safe beside a node that has never been a voter, or an earlier replacement that is down', () => {
    expect(isNamed([{ addNode: 'S4' }, ...change('S1', 'S2'), ...replace('S3')])).toBe(false);
    expect(isNamed([...change('S1', 'S2'), ...replace('S3'), crash, ...change('S1'), ...replace('S2')])).toBe(false);
  });

  it('is unsafe while a leader is catching the old node up', () => {
    expect(isNamed([{ addNode: 'S4' }, { change: { via: 'S1', voters: ['S1', 'S2', 'S3', 'S4'] } }, ...replace('S4')])).toBe(true);
  });

  it('doesn’t campaign in the first configuration, which it gets with a snapshot', () => {
    const steps = [
      { compact: { node: 'S1' } },
      ...change('S1', 'S2'),
      ...replace('S3'),
      { change: { via: 'S1', voters: ['S1', 'S2', 'S3'] } },
      { repeat: 2, steps: [{ deliver: { to: 'S3' } }, { deliver: { from: 'S3' } }] },
      { campaign: 'S3' },
    ];
    expect(play(steps, { options: { membership: 'single' } })).toMatchObject(
      harmless({ role: 'follower', snapshotIndex: 2, logTerms: [] }),
    );
  });

  it('says why it takes no snapshot, and takes one once it has a configuration', () => {
    const steps = [...replace('S3'), { campaign: 'S2' }, settle, { campaign: 'S1' }, settle, ...heartbeat, { compact: { node: 'S3' } }];
    const cluster = { nodes: ['S1', 'S2', { id: 'S3', options: { snapshotThreshold: 1 } }] };
    expect(play(steps, cluster).sentences.at(-1)).toContain('a snapshot has to include the configuration');
    expect(play([...steps, crash], cluster)).toMatchObject(harmless({ config: { voters: [] } }));
    expect(play([...steps, ...change('S1', 'S3')], cluster)).toMatchObject(harmless({ snapshotIndex: 6 }));
  });
});

describe('a faulty disk on one node', () => {
  const mode = (value: string) => ({ disk: { node: 'S3', mode: value } });

  it('loses a failing write and ends the process', () => {
    const steps = [mode('manual'), propose('2'), settle, { write: 'S3', fails: true }];
    expect(play(steps)).toMatchObject(harmless({ up: false, logTerms: [1, 1] }));
  });

  it('stays full through a restart, until it is freed', () => {
    const steps = [mode('full'), propose('2'), settle, restart, ...heartbeat];
    expect(play(steps)).toMatchObject(harmless({ up: false }));
    expect(play([...steps, mode('timed'), restart, ...heartbeat])).toMatchObject(harmless({ state: { x: '2' } }));
  });
});

describe('recovery', () => {
  it('may overwrite an uncommitted entry without a violation', () => {
    const steps = [propose('2'), { drop: {} }, ...recover, { campaign: 'S3' }, settle];
    expect(play(steps)).toMatchObject(harmless({ role: 'leader', commitIndex: 4, state: { x: '1' } }));
  });

  it('is named as the cause if an acknowledged entry is lost or the old majority returns', () => {
    const missing = [crash, propose('2'), settle, restart, ...recover];
    const returning = [...recover, { restart: 'S1' }, { restart: 'S2' }, { campaign: 'S1' }, settle];
    for (const steps of [missing, returning])
      expect(play(steps, {}, false).violations[0]?.detail).toContain('forcing a list of members on S3');
  });
});

describe('with a user’s complete Raft', () => {
  allowUserCode(createUserCodeProgram);
  const run = (...steps: object[]) => play(steps, { code: { text: WHOLE_RAFT } });
  const backUp = { keepDisk: { node: 'S3', as: 'a' } };

  it.each([{ wipe: 'S3' }, { restoreDisk: { node: 'S3', from: 'a' } }, { loseWrites: { node: 'S3', last: 1 } }])(
    '%o shortens the log, and a new leader fills it again',
    (step) => {
      const steps = [backUp, propose('2'), settle, ...heartbeat, crash, step, restart];
      const { S2, S3 } = run(...steps).nodes;
      expect(S3?.logTerms).toEqual('wipe' in step ? [] : S2?.logTerms.slice(0, -1));
      const refill = [{ campaign: 'S2' }, settle, { repeat: 5, steps: [{ heartbeat: 'S2' }, settle] }];
      expect(run(...steps, ...refill)).toMatchObject(harmless({ state: { x: '2' } }));
    },
  );

  it('stops on a full disk', () => {
    expect(run({ disk: { node: 'S3', mode: 'full' } }, propose('2'), settle, ...heartbeat)).toMatchObject(harmless({ up: false }));
  });

  it('says why it refuses to replace or recover a node', () => {
    const { refusals } = play(
      [crash, { replace: 'S3' }, { recover: { node: 'S3', voters: ['S3'] } }],
      { code: { text: WHOLE_RAFT } },
      true,
      2,
    );
    expect(JSON.stringify(refusals)).toMatch(/wipe the node and restart it.*recovery forces a new list of members/);
  });
});
