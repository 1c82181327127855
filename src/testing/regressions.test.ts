/**
 * Regression tests for past failures, each named by its symptom. Seeds are those of `npm run fuzz -- --seed N`, with
 * `--arm broad` for the seeds in the list.
 */
import { expect, test } from 'vitest';
import { createPrng } from '../base/prng.ts';
import { fuzzOneSeed } from '../fuzzer/fuzzRun.ts';
import { withUnequalNodes } from '../fuzzer/operations.ts';
import { randomRunSetup } from '../fuzzer/randomSetup.ts';
import { quorumTimeoutMs } from '../raft/roles.ts';
import { optionsOfNode } from '../trace/nodeOverrides.ts';
import { decodeScenario } from '../scenarios/decode/decode.ts';
import { runScenario } from '../scenarios/runner.ts';
import { createSameThreadSimulation } from '../session/engine/inlineWorld.ts';
import type { ScenarioDocument } from '../trace/scenario.ts';
import { englishScenarioReasonFormatter } from '../i18n/en/scenarioReasons.ts';

test.each([
  [23, 'late acknowledgements had everything sent again and again'],
  [1102, 'a loss restarted the search for the common point at the end of the log'],
  [1439, 'the same, with overtaking'],
  [2300, 'the same, with seven nodes'],
  [2960, 'the same, with a slow disk'],
  [8586, 'Truncation Safety held an earlier leader to what was committed after it'],
])('seed %i: %s', (seed) => {
  const { finding, events } = fuzzOneSeed(seed, { arm: 'broad' });
  expect(finding).toBeNull();
  expect(events).toBeLessThan(150_000);
});

test('seed 102639: the liveness check chose its majority before a resumed node had handled a queued membership change', () => {
  const { finding, run } = fuzzOneSeed(102639, { arm: 'stories' });
  expect(run.commands.some(({ command }) => command.type === 'change')).toBe(true);
  expect(finding).toBeNull();
});

/** Scenarios that once crashed or violated a property with no bug enabled. Each title describes the original failure. */
test.each<[string, ScenarioDocument]>([
  [
    'a write was durable before the slow one under way, when disks went from manual back to timed',
    {
      version: 1,
      cluster: { nodes: ['S1'] },
      steps: [
        { campaign: 'S1' },
        { run: 10 },
        { disk: { fsyncMs: [100, 100] } },
        { propose: { to: 'S1', set: ['x', '1'] } },
        { disk: { mode: 'manual' } },
        { propose: { to: 'S1', set: ['x', '2'] } },
        { disk: { mode: 'timed' } },
        { run: 200 },
        { expect: { nodes: { S1: { durableIndex: 3, commitIndex: 3, state: { x: '2' } } } } },
      ],
    },
  ],
  [
    'a node that was told to campaign forgot what it had promised its leader, which read by that',
    {
      version: 1,
      cluster: { nodes: ['S1', 'S2', 'S3'], options: { checkQuorum: true } },
      steps: [
        { campaign: 'S1' },
        { run: 300 },
        { partition: [['S1'], ['S2', 'S3']] },
        { campaign: 'S2' },
        { campaign: 'S3' },
        { campaign: 'S3' },
        { run: 30 },
        { propose: { to: 'S3', set: ['x', '2'] } },
        { run: 30 },
        { read: { to: 'S1', key: 'x', mode: 'lease' } },
        { expect: { nodes: { S1: { role: 'leader' }, S3: { role: 'candidate' } }, linearizable: true } },
      ],
    },
  ],
  [
    'a node that was told to campaign won by its own vote, which it had promised its leader not to give',
    {
      version: 1,
      cluster: { nodes: ['S1', 'S2', 'S3'], options: { checkQuorum: true, electionTimeoutMs: [150, 900] } },
      network: { latencyMs: [1, 1] },
      steps: [
        { campaign: 'S1' },
        { run: 300 },
        { cut: { from: 'S1', to: 'S2' } },
        { run: 160 },
        { campaign: 'S3' },
        {
          cut: [
            { from: 'S3', to: 'S1' },
            { from: 'S2', to: 'S1' },
          ],
        },
        { run: 10 },
        { propose: { to: 'S3', set: ['x', '2'] } },
        { run: 10 },
        { read: { to: 'S1', key: 'x', mode: 'lease' } },
        { expect: { nodes: { S2: { votedFor: 'S3' }, S3: { role: 'candidate', votesGranted: ['S2'] } }, linearizable: true } },
        { run: 150 },
        { expect: { nodes: { S3: { role: 'leader' } } } },
      ],
    },
  ],
])('%s', (_what, document) => {
  const scenario = decodeScenario(JSON.stringify(document));
  const { ok, reports, state } = runScenario(scenario, createSameThreadSimulation(scenario.setup), englishScenarioReasonFormatter);
  expect([reports, state.violations, ok]).toEqual([[], [], true]);
});

test('a read through the log is refused, not left unknown, when its leader steps down', () => {
  const steps = [
    { campaign: 'S1' },
    { settle: true },
    { partition: [['S1'], ['S2', 'S3']] },
    { read: { to: 'S1', key: 'x', mode: 'log' } },
    { campaign: 'S2' },
    { settle: true },
    { heal: true },
    { settle: true },
  ];
  const document = { version: 1, cluster: { nodes: ['S1', 'S2', 'S3'] }, network: { mode: 'manual' }, steps };
  const scenario = decodeScenario(JSON.stringify(document));
  const { state } = runScenario(scenario, createSameThreadSimulation(scenario.setup), englishScenarioReasonFormatter);
  expect(state.requests).toMatchObject([{ op: 'read', status: 'refused' }]);
});

test('seed 917 passes with HashiCorp’s timers (a learner with a running timer must check the last contact too)', () => {
  expect(fuzzOneSeed(917, { arm: 'hashicorp' }).finding).toBeNull();
});

/** Runs a scenario. Returns its failed expectations, and how many snapshots C installed. */
function play(document: ScenarioDocument): { failed: unknown[]; installs: number } {
  const scenario = decodeScenario(JSON.stringify(document));
  let installs = 0;
  const world = createSameThreadSimulation(scenario.setup, {
    listener: ({ node, notes }) => void (installs += Number(node === 'C' && notes.some(({ what }) => what === 'snapshotInstalled'))),
  });
  return { failed: runScenario(scenario, world, englishScenarioReasonFormatter).reports.filter(({ kind }) => kind !== 'idle'), installs };
}

test('a follower got snapshot after snapshot while a client wrote (dgraph #9793, consul #9609)', () => {
  const options = { preVote: true, snapshotThreshold: 4, snapshotChunkBytes: 8, maxEntriesPerAppend: 3, maxInflightAppends: 2 };
  const outcome = play({
    version: 1,
    cluster: { nodes: ['A', 'B', 'C'], options },
    steps: [
      { crash: 'C' },
      { campaign: 'A' },
      { startClient: { client: 'c', does: 'set', key: 'x', thinkMs: [5, 10] } },
      { run: 1000 },
      { restart: 'C' },
      { run: 20_000 },
      { propose: { to: 'A', set: ['y', '1'] } },
      { run: 200 },
      { expect: { nodes: { C: { state: { y: '1' } } }, violations: [] } },
    ],
  });
  expect(outcome).toEqual({ failed: [], installs: 1 });
});

test('a late acknowledgement stalled a node that was removed, emptied and added again (raft-rs #571)', () => {
  const { failed } = play({
    version: 1,
    network: { mode: 'manual' },
    cluster: { nodes: ['A', 'B', 'C'], bugs: ['returns-with-empty-disk'], options: { membership: 'single' } },
    steps: [
      { campaign: 'A' },
      { settle: true },
      { propose: { to: 'A', set: ['x', '1'] } },
      { deliver: { from: 'A' } },
      { deliver: { from: 'B' } },
      { change: { via: 'A', voters: ['A', 'B'] } },
      { deliver: { to: 'B' } },
      { deliver: { from: 'B' } },
      { crash: 'C' },
      { drop: { to: 'C' } },
      { restart: 'C' },
      { change: { via: 'A', voters: ['A', 'B', 'C'] } },
      { settle: true },
      { settle: true },
      { expect: { nodes: { C: { state: { x: '1' } } } } },
    ],
  });
  expect(failed).toEqual([]);
});

test('the operations strategy gives every node a heartbeat interval below its quorum timeout', () => {
  for (let seed = 1; seed <= 1000; seed += 1) {
    const prng = createPrng(seed);
    const { cluster } = withUnequalNodes(prng, randomRunSetup(prng, seed));
    const all = cluster.nodes.map((node) => optionsOfNode(cluster, node));
    expect(all.filter((options) => options.heartbeatMs >= quorumTimeoutMs(options))).toEqual([]);
  }
});
