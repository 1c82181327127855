import { describe, expect, it } from 'vitest';
import { createPrng, nextIntBelow } from '../base/prng.ts';
import { runMixedFaults } from '../fuzzer/fuzzRun.ts';
import { randomFault } from '../fuzzer/randomCommand.ts';
import { compareReplayWithOriginal } from '../cli/fuzz/schedules.ts';
import { allowUserCode } from '../hosts/nodeProgram.ts';
import { createUserCodeProgram } from '../userCode/userCodeProgram.ts';
import { decodeScenario } from '../scenarios/decode/decode.ts';
import { runToScenarioDocument, formatScenarioJson } from '../scenarios/export/export.ts';
import { captureRunForExport, type ExportedRun } from '../scenarios/export/exportedRun.ts';
import { runCommandTypes } from '../scenarios/lesson/readCondition.ts';
import { runScenario } from '../scenarios/runner.ts';
import { createSameThreadSimulation } from '../session/engine/inlineWorld.ts';
import type { Simulation } from '../simulation/simulation.ts';
import { defaultAutoClientSettings } from '../trace/client.ts';
import type { RunCommand } from '../trace/command.ts';
import type { ScenarioDocument } from '../trace/scenario.ts';
import { createTraceHash, hashEvent, traceDigest } from '../trace/traceHash.ts';
import { englishScenarioReasonFormatter } from '../i18n/en/scenarioReasons.ts';
import { startBasicRaftFuzzing } from './basicRun.ts';
import { replayRun } from './replayRun.ts';
import { chooseByTestTier } from './sweep.ts';

/** A run with random faults, some of them given while nothing happened, and the hash of its trace. */
function troubledRun(seed: number): ExportedRun & { readonly hash: string } {
  const hash = createTraceHash();
  const { run, advance } = startBasicRaftFuzzing(seed);
  const { simulation } = run;
  simulation.onEvent((event) => hashEvent(hash, event));
  const prng = createPrng(seed, 7);
  while (simulation.eventCount < 300 && run.finding === null) {
    advance(30);
    run.runUntil(simulation.now + nextIntBelow(prng, 30_000) / 1000);
    run.injectFault(randomFault(prng, simulation));
  }
  return { ...captureRunForExport(simulation, null), hash: traceDigest(hash) };
}

/** A fuzzer run with all features and faults. */
function fuzzedRun(seed: number): ExportedRun & { readonly hash: string } {
  const hash = createTraceHash();
  const watch = (simulation: Simulation): void => simulation.onEvent((event) => hashEvent(hash, event));
  const { simulation } = runMixedFaults(seed, { events: 600, watch });
  return { ...captureRunForExport(simulation, null), hash: traceDigest(hash) };
}

function replayed(document: ScenarioDocument) {
  const scenario = decodeScenario(formatScenarioJson(document));
  return runScenario(scenario, createSameThreadSimulation(scenario.setup), englishScenarioReasonFormatter);
}

const seeds = Array.from({ length: chooseByTestTier(2, 16) }, (_, i) => i + 1);

describe('an exported run', () => {
  it.each([...seeds.map((seed) => ['trouble', seed, troubledRun] as const), ...seeds.map((seed) => ['fuzz', seed, fuzzedRun] as const)])(
    'replays with the same trace (%s, seed %i)',
    (_kind, seed, makeRun) => {
      const exported = makeRun(seed);
      const { state, reports, run } = replayed(runToScenarioDocument(exported));
      expect(reports).toEqual([]);
      expect(state.traceHash).toBe(exported.hash);
      expect([state.time, run.commands]).toEqual([exported.endTime, exported.run.commands]);
    },
  );

  it.each(chooseByTestTier([9], [3, 4, 9]))('replays with the same trace in manual mode with explicit times (seed %i)', (seed) => {
    const { simulation } = runMixedFaults(seed, { events: 300 });
    const { schedule, simulation: byHand } = compareReplayWithOriginal(simulation.toRun(), simulation.eventCount);
    expect(schedule.timed).toBe(true);
    const hash = createTraceHash();
    const run = byHand.toRun();
    replayRun(run, byHand.eventCount, (event) => hashEvent(hash, event));
    const { state, reports } = replayed(runToScenarioDocument(captureRunForExport(byHand, null)));
    expect([reports, state.traceHash, state.time]).toEqual([[], traceDigest(hash), byHand.now]);
  });

  it('round-trips every command type', () => {
    const commands: RunCommand[] = [
      { type: 'network', link: null, settings: { reorder: false } },
      { type: 'network', link: { from: 'S1', to: 'S2' }, settings: { latencyMs: [1, 2], reorder: false } },
      { type: 'disk', settings: { fsyncMs: [1, 2] } },
      {
        type: 'slow',
        node: 'S2',
        settings: { fsyncMs: [1, 9], waitsForDisk: true, pauses: { everyMs: [5, 9], forMs: [1, 3] }, busy: 0.5 },
      },
      { type: 'clockRate', node: 'S1', rate: 1.5 },
      { type: 'code', text: '(a, b) =>\n  b > a', nodes: ['S2'], lines: [1, 2] },
      { type: 'code', text: '(a, b) => a < b' },
      { type: 'heal', links: [{ from: 'S1', to: 'S2' }] },
      {
        type: 'cut',
        links: [
          { from: 'S1', to: 'S2' },
          { from: 'S2', to: 'S1' },
        ],
      },
      { type: 'partition', groups: [['S1'], ['S2', 'S3']] },
      { type: 'heal', links: null },
      { type: 'propose', to: 'S1', command: null },
      { type: 'propose', to: 'S1', command: { set: ['__proto__', '"'] } },
      { type: 'campaign', node: 'S1' },
      { type: 'hold', message: 1 },
      { type: 'delay', message: 2, byMs: 3 },
      { type: 'duplicate', message: 1 },
      { type: 'deliver', message: 1 },
      { type: 'drop', message: 2 },
      { type: 'heartbeat', node: 'S1' },
      { type: 'pause', node: 'S1' },
      { type: 'resume', node: 'S1' },
      { type: 'crash', node: 'S1' },
      { type: 'restart', node: 'S1' },
      { type: 'crash', node: 'S1', reason: 'its worker could not be loaded' },
      { type: 'restart', node: 'S1' },
      { type: 'propose', to: 'S1', command: { client: 'Ann', seq: 3, append: ['l', 'v'] } },
      { type: 'read', to: 'S1', key: 'l', mode: 'lease' },
      { type: 'read', to: 'S2', key: '__proto__', mode: 'local' },
      { type: 'addNode', node: 'S4' },
      { type: 'change', via: 'S1', voters: ['S1', 'S2', 'S4'], learners: ['S3'] },
      { type: 'change', via: 'S1', voters: [], learners: [] },
      { type: 'transfer', from: 'S1', to: 'S2' },
      { type: 'advance', node: 'S4', byMs: 20 },
      { type: 'advance', node: null, byMs: 1.5 },
      { type: 'startClient', client: 'c1', settings: { ...defaultAutoClientSettings, loss: 0.5 } },
      { type: 'stopClient', client: 'c1' },
      { type: 'compact', node: 'S2', upTo: 1 },
      { type: 'compact', node: 'S2', upTo: null },
      { type: 'advance', node: 'S4', byMs: 2, look: false },
      { type: 'disk', settings: { fsyncMs: [0, 0], mode: 'manual' } },
      { type: 'timer', node: 'S2', which: 'election' },
      { type: 'timer', node: 'S2', which: 'due' },
      { type: 'write', node: 'S2' },
      { type: 'pause', node: 'S2' },
      { type: 'propose', to: 'S2', command: { delete: 'x' } },
      { type: 'resume', node: 'S2', keepInbox: true },
      { type: 'take', node: 'S2', nth: 1 },
      { type: 'nodeDisk', node: 'S3', mode: 'full' },
      { type: 'keepDisk', node: 'S2', as: 'monday' },
      { type: 'crash', node: 'S2' },
      { type: 'loseWrites', node: 'S2', last: 1 },
      { type: 'wipe', node: 'S2' },
      { type: 'restoreDisk', node: 'S2', from: 'monday' },
      { type: 'recover', node: 'S2', voters: ['S2'], learners: ['S1'] },
      { type: 'replace', node: 'S2' },
    ];
    const prepared = { log: [1, { term: 1, config: { voters: ['S1', 'S2', 'S3'] } }, { term: 1, read: 'x' }], commitIndex: 2 };
    const options = {
      electionTimeoutMs: [200, 250],
      heartbeatMs: 30,
      noOpOnElection: false,
      fastBacktracking: false,
      maxEntriesPerAppend: 2,
      maxInflightAppends: 1,
      probeWithEntries: false,
      preVote: true,
      checkQuorum: true,
      snapshotThreshold: 100,
      snapshotChunkBytes: 9,
      membership: 'single',
      clockDriftBound: 0.5,
      maxSessions: 4,
      hashicorpTimers: true,
    };
    const cluster = { nodes: [{ ...prepared, id: 'S1' }, { ...prepared, id: 'S2' }, 'S3'], options, bugs: ['no-deduplication'] };
    const code = { text: '(a, b) => a < b', rule: 'isStale', nodes: ['S1'] };
    const text = JSON.stringify({ version: 1, cluster: { ...cluster, code }, disk: { fsyncMs: [4, 4] } });
    allowUserCode(createUserCodeProgram);
    const world = createSameThreadSimulation(decodeScenario(text).setup);
    for (const command of commands) {
      world.simulation.recordCommand(command);
      world.runOne(world.simulation.now);
      // Only a write that has completed can be lost.
      if (command.type === 'keepDisk') while (world.runOne(world.simulation.now));
      // The messages of a candidate leave when its vote is on disk.
      if (command.type === 'campaign' && world.simulation.inFlight().length === 0) world.runOne(Infinity);
    }
    expect([...new Set(commands.map(({ type }) => type))].sort()).toEqual([...runCommandTypes].sort());
    const { simulation } = world;
    const again = replayed(runToScenarioDocument(captureRunForExport(simulation, 'all')));
    expect(again.run.commands.map(({ command }) => command)).toEqual(commands);
    expect(again.state.traceHash).toBe(world.traceHash());
  });

  it('is formatted compactly, with plain run steps and without defaults', () => {
    const text =
      '{"version":1,"seed":2,"cluster":{"nodes":["S1",{"id":"S2","log":[1,{"term":2,"set":["x","1"]}],"up":false}],"learners":["S2"]},"steps":[{"run":100},{"campaign":"S1"},{"run":50},{"propose":{"to":"S1","set":["x","1"]}},{"run":20.5}]}';
    const scenario = decodeScenario(text);
    const world = createSameThreadSimulation(scenario.setup);
    runScenario(scenario, world, englishScenarioReasonFormatter);
    expect(formatScenarioJson(runToScenarioDocument(captureRunForExport(world.simulation, 'mine')))).toBe(
      [
        '{',
        '  "version": 1,',
        '  "name": "mine",',
        '  "seed": 2,',
        '  "cluster": {"nodes": [',
        '    "S1",',
        '    {"id":"S2","log":[1,{"term":2,"set":["x","1"]}],"up":false}',
        '  ],"voters":["S1"],"learners":["S2"]},',
        '  "steps": [',
        '    {"run":100},',
        '    {"campaign":"S1"},',
        '    {"run":50},',
        '    {"propose":{"to":"S1","set":["x","1"]}},',
        '    {"run":20.5}',
        '  ]',
        '}',
        '',
      ].join('\n'),
    );
  });
});
