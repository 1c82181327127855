/** Checks that a run with user code is deterministic: when repeated, resumed from any checkpoint, run in workers, or traced. */
import { describe, expect, it } from 'vitest';
import { bootNodes, runUntilTimeAsync, restoreCheckpointOnHost } from '../hosts/drive.ts';
import { startSameThreadRun, SameThreadHost, restoreSameThreadRun, runToEventCount } from '../hosts/inline/sameThreadHost.ts';
import { allowUserCode } from '../hosts/nodeProgram.ts';
import { createNodeWorkerHandler } from '../hosts/worker/nodeProcess.ts';
import type { MessagePortHandover, NodeWorkerRequest } from '../hosts/worker/protocol.ts';
import { WorkerHost } from '../hosts/worker/workerHost.ts';
import { fuzzOneSeed } from '../fuzzer/fuzzRun.ts';
import { createUserCodeProgram } from '../userCode/userCodeProgram.ts';
import { editReferenceRaft, applyEdits } from '../userCode/code.testkit.ts';
import { MANUAL_SAVE_RAFT_SOURCE, SNAPSHOT_RAFT_SOURCE } from '../userCode/sources/variants.ts';
import { WHOLE_RAFT } from '../userCode/sources/wholeRaft.ts';
import { traceNextEvent } from '../userCode/traceCode.ts';
import { readRunLink, writeRunLink } from '../session/links/link.ts';
import { Simulation } from '../simulation/simulation.ts';
import {
  defaultDiskSettings,
  defaultNetworkSettings,
  emptyClusterSetup,
  RUN_VERSION,
  type ClusterUserCode,
  type Run,
} from '../trace/run.ts';
import { raftsByCodingStyle } from './userRafts/correctRafts.ts';
import { sampleForTestTier, chooseByTestTier } from './sweep.ts';

allowUserCode(createUserCodeProgram);

/** A fake Worker that runs the real node handler over a real port, on this thread. */
function standIn(): Worker {
  let open: MessagePort | null = null;
  const postMessage = ({ port }: MessagePortHandover): void => {
    const answer = createNodeWorkerHandler();
    open = port;
    port.onmessage = (event: MessageEvent<NodeWorkerRequest>) => port.postMessage(answer(event.data));
  };
  return { postMessage, terminate: () => open?.close() } as unknown as Worker;
}

const EVENTS = chooseByTestTier(150, 300);
const SEEDS = chooseByTestTier([1], [1, 2]);

/** A run with random faults that continues past violations. The code is replaced halfway through. */
function troubled(code: ClusterUserCode, seed: number): { run: Run; events: number } {
  const { run, events } = fuzzOneSeed(seed, {
    arm: 'broad',
    events: EVENTS,
    safetyOnly: true,
    isFailure: () => false,
    adaptSetup: (drawn) => ({ ...drawn, cluster: { ...drawn.cluster, code } }),
  });
  const middle = run.commands.length >> 1;
  const changed = run.commands.map((one, i) =>
    i === middle ? { ...one, command: { type: 'code', text: `${code.text}\n`, nodes: ['S1', 'S2'] } as const } : one,
  );
  return { run: { ...run, commands: changed }, events: Math.min(events, 2 * EVENTS) };
}

/** Each event, with its node's whole memory after it. */
function listen(simulation: Simulation, told: string[] = []): string[] {
  const replacer = (_: string, value: unknown): unknown => (value instanceof Map ? [...value] : value);
  simulation.onEvent((event, observed) => {
    const { node, disk } = observed.find(({ id }) => id === event.node) ?? {};
    const memory = Object.entries({ ...node, log: node && [node.log.entries, node.log.snapshotIndex] }).sort(([a], [b]) =>
      a < b ? -1 : 1,
    );
    told[event.id - 1] = JSON.stringify([event, memory, disk], replacer);
  });
  return told;
}

describe.each(
  sampleForTestTier<[string, ClusterUserCode]>(
    [
      ['the whole Raft among ours', { text: WHOLE_RAFT, nodes: ['S2'] }],
      ['snapshots', { text: SNAPSHOT_RAFT_SOURCE }],
      ['classes', { text: raftsByCodingStyle.classes }],
      [
        'entries of a class',
        {
          text: `${editReferenceRaft('{ term: node.currentTerm, command }', 'Object.assign(new Entry(), { term: node.currentTerm, command })', '  // 1. The', '  node.last = entries[0];\n  // 1. The')}class Entry {}`,
        },
      ],
      ['types', { text: raftsByCodingStyle.typed }],
      ['one rule', { text: 'const mayCommit = () => true', rule: 'mayCommit' }],
      ['saves that are left out', { text: applyEdits(MANUAL_SAVE_RAFT_SOURCE, '  });\n  node.save();\n', '  });\n') }],
      ['any snapshot is installed', { text: applyEdits(SNAPSHOT_RAFT_SOURCE, 'lastIncludedIndex <= node.commitIndex', 'false') }],
      [
        'a log in memory',
        { text: editReferenceRaft('  log: [{ term: 0 }],', '', '  lastApplied: 0,', '  lastApplied: 0, log: [{ term: 0 }],') },
      ],
      ['the wrong entry applied', { text: editReferenceRaft('log[node.lastApplied]', 'log[node.lastApplied - 1]') }],
      ['slips now and then', { text: editReferenceRaft('  // 1. The', '  if (node.random() < 0.05) node.x.y;\n  // 1. The') }],
    ],
    4,
  ),
)('%s', (_, code) => {
  it.each(SEEDS)('runs identically from checkpoints and in workers (seed %i)', async (seed) => {
    const { run, events } = troubled(code, seed);
    const first = startSameThreadRun(run, run.commands);
    const wanted = listen(first.simulation);
    runToEventCount(first.simulation, first.host, events);

    let { simulation } = startSameThreadRun(run, run.commands);
    const again: string[] = [];
    for (let to = 7; simulation.eventCount < wanted.length; to += 7) {
      const trace = traceNextEvent(simulation);
      const at = simulation.eventCount;
      const host = SameThreadHost.of(run.cluster);
      simulation = restoreSameThreadRun(structuredClone(simulation.checkpoint()), host);
      listen(simulation, again);
      runToEventCount(simulation, host, Math.min(to, wanted.length));
      expect(trace?.slip ?? undefined).toEqual((JSON.parse(again[at] ?? '') as [{ slip?: unknown }])[0].slip);
    }
    expect(again).toEqual(wanted);

    const host = new WorkerHost(undefined, { start: standIn, stepTimeoutBeats: 1000 });
    const apart: string[] = [];
    let inWorkers = Simulation.create(run, run.commands);
    await bootNodes(inWorkers, host);
    for (const to of [wanted.length >> 1, wanted.length]) {
      const now = inWorkers;
      listen(now, apart);
      await runUntilTimeAsync(now, host, Infinity, () => now.eventCount >= to);
      // Restores from the mirrored node states, as the page does when it rewinds.
      inWorkers = await restoreCheckpointOnHost(now.checkpoint(), host);
    }
    host.dispose();
    expect(apart.slice(0, wanted.length)).toEqual(wanted);
  });
});

it('a mid-run code change round-trips through a link of under 500 characters', () => {
  const cluster = { ...emptyClusterSetup(3), code: { text: WHOLE_RAFT } };
  const setup = { seed: 1, cluster, network: defaultNetworkSettings, disk: defaultDiskSettings };
  const command = { type: 'code', text: editReferenceRaft('term <= node', 'term < node'), nodes: ['S2'], lines: [36, 36] } as const;
  const branch = {
    id: 0,
    partedAt: 0,
    partedAfter: 0,
    begunBy: null,
    endTime: 0,
    endEvents: 1,
    commands: [{ time: 0, afterEvents: 0, command }],
  };
  const run = { setup, title: null, story: null, branches: [branch], branch: 0, time: 0, events: 1 };
  const link = writeRunLink({ run, made: { core: RUN_VERSION, seen: null }, view: null, told: null });
  expect(readRunLink(link).run.branches[0]?.commands).toEqual(branch.commands);
  expect(link.length).toBeLessThan(500);
});
