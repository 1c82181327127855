/**
 * Checks every invariant on random runs, and that each cluster converges once all faults are repaired. The budget is counted in
 * seeds and events, so it is the same on every machine. `npm run fuzz` runs the same check for longer.
 */
import { describe, expect, it } from 'vitest';
import { fuzzStrategyForSeed, FUZZ_STRATEGIES, fuzzOneSeed, runMixedFaults, type FuzzStrategy } from '../../fuzzer/fuzzRun.ts';
import { DEFAULT_MAX_RUN_EVENTS } from '../../fuzzer/checkedRun.ts';
import type { Simulation } from '../../simulation/simulation.ts';
import type { CommandType } from '../../trace/command.ts';
import { replayRun } from '../replayRun.ts';
import { onlyInFullTier, chooseByTestTier } from '../sweep.ts';

const SEEDS_PER_TEST = chooseByTestTier(4, 100);
const TESTS: Record<FuzzStrategy, number> = {
  broad: 8,
  swarm: 5,
  liveness: 5,
  stories: 5,
  operations: 3,
  hands: 5,
  slow: 2,
  reported: 2,
  load: 1,
  hashicorp: 1,
};

describe('random runs satisfy every invariant, elect a leader when possible, and converge', () => {
  const batches = FUZZ_STRATEGIES.flatMap((arm) =>
    Array.from({ length: chooseByTestTier(1, TESTS[arm]) }, (_, i) => [arm, 1 + i * SEEDS_PER_TEST] as const),
  );
  it.each(batches)(`%s: seeds from %i, ${SEEDS_PER_TEST} of them`, (arm, first) => {
    for (let seed = first; seed < first + SEEDS_PER_TEST; seed += 1) {
      const { finding } = fuzzOneSeed(seed, { arm, events: 900 });
      expect(finding, `npm run fuzz -- --arm ${arm} --seed ${seed} --events 900`).toBeNull();
    }
  });
});

describe('the random runs', () => {
  it('are the same for the same seed', () => {
    for (const arm of FUZZ_STRATEGIES)
      for (const seed of chooseByTestTier([1], [1, 2, 3]))
        expect(fuzzOneSeed(seed, { arm, events: 300 })).toEqual(fuzzOneSeed(seed, { arm, events: 300 }));
  });

  it('are the same for the same seed with a known bug enabled', () => {
    const bugs = ['drops-stale-pre-votes'];
    for (let seed = 1; seed <= chooseByTestTier(4, 20); seed += 1) expect(fuzzOneSeed(seed, { bugs })).toEqual(fuzzOneSeed(seed, { bugs }));
  });

  it('use every default strategy in every shard', () => {
    for (const shard of [0, 1, 2, 3]) {
      const seeds = Array.from({ length: 120 }, (_, i) => 4 * i + shard);
      expect(new Set(seeds.map(fuzzStrategyForSeed))).toEqual(
        new Set(FUZZ_STRATEGIES.filter((arm) => arm !== 'hashicorp' && arm !== 'operations')),
      );
    }
  });

  it('stop with a finding when they exceed maxEvents', () => {
    for (const arm of FUZZ_STRATEGIES) {
      const { finding, events } = fuzzOneSeed(3, { arm, maxEvents: 100 });
      expect([arm, finding?.property]).toEqual([arm, 'A run ends']);
      // Commands count as events, and may still be applied after the limit.
      expect(events).toBeLessThan(150);
    }
    expect(DEFAULT_MAX_RUN_EVENTS).toBeGreaterThan(100_000);
  });

  it.each<[FuzzStrategy, CommandType[]]>([
    ['hands', ['timer', 'write', 'take']],
    ['slow', ['slow']],
    ['operations', ['nodeDisk', 'replace', 'wipe', 'keepDisk', 'restoreDisk', 'loseWrites', 'recover']],
  ])('of the %s strategy use the commands %j', (arm, types) => {
    const missing = new Set(types);
    for (let seed = 1; seed <= 50 && missing.size > 0; seed += 1) {
      for (const { command } of fuzzOneSeed(seed, { arm, breakAssumptions: true }).run.commands) missing.delete(command.type);
    }
    expect([...missing]).toEqual([]);
  });

  onlyInFullTier(it)('cover the listed commands, roles, cluster sizes and rare protocol events', () => {
    const commands = new Set<CommandType>();
    const seen = new Set<string>();
    for (let seed = 1; seed <= 200; seed += 1) {
      const { simulation } = runMixedFaults(seed, { events: 800 });
      for (const { command } of simulation.toRun().commands) commands.add(command.type);
      const { cluster, network } = simulation.setup;
      seen.add(`${cluster.nodes.length} nodes`).add(network.reorder ? 'reorder' : 'fifo');
      if (cluster.learners.length > 0) seen.add('learners');
      notesOf(simulation).forEach((what) => seen.add(what));
      for (const { status } of simulation.requests) seen.add(status);
      simulation.observed.forEach(({ node, status }) => seen.add(status).add(node?.role ?? 'none'));
    }
    const missing = [
      ...['1 nodes', '2 nodes', '3 nodes', '4 nodes', '5 nodes', '6 nodes', '7 nodes', 'reorder', 'fifo', 'learners'],
      ...['electionStarted', 'becameLeader', 'steppedDown', 'voteGranted', 'voteRefused', 'replyIgnored', 'appendRefused'],
      ...['truncated', 'appended', 'rolledBack', 'ackStale', 'commitAdvanced', 'commitHeld', 'proposalLost', 'proposalRefused'],
      ...['preVoteStarted', 'preVoteGranted', 'preVoteRefused', 'voteIgnored', 'quorumLost', 'transferStarted', 'timeoutNowSent'],
      ...['timeoutNowTaken', 'transferDone', 'transferGivenUp', 'snapshotTaken', 'snapshotSent', 'chunkTaken', 'chunkRefused'],
      ...['snapshotInstalled', 'snapshotStale', 'configInForce', 'configReverted', 'catchUpStarted', 'caughtUp', 'catchUpGivenUp'],
      ...['changeDone', 'readStarted', 'readWaits', 'leaseMissing', 'readServed', 'sessionOpened', 'sessionExpired'],
      ...['commandRepeated', 'sessionRefused', 'requestRefused', 'requestLost'],
      ...['ok', 'refused', 'unknown', 'up', 'down', 'paused', 'leader', 'preCandidate', 'candidate', 'follower', 'learner'],
    ].filter((each) => !seen.has(each));
    expect(missing).toEqual([]);
    const never: CommandType[] = [
      'campaign',
      'heartbeat',
      'crash',
      'restart',
      'pause',
      'resume',
      'partition',
      'cut',
      'heal',
      'propose',
      'deliver',
      'drop',
      'duplicate',
      'delay',
      'hold',
      'network',
      'disk',
      'clockRate',
      'advance',
      'read',
      'change',
      'transfer',
      'compact',
      'addNode',
      'startClient',
      'stopClient',
    ];
    expect(never.filter((type) => !commands.has(type))).toEqual([]);
  });
});

/** Replays the run, and returns the kinds of note in its events. */
function notesOf(done: Simulation): Set<string> {
  const kinds = new Set<string>();
  replayRun(done.toRun(), done.eventCount, (event) => {
    for (const { what } of event.notes) kinds.add(what);
  });
  return kinds;
}
