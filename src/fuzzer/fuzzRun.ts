/**
 * Generates and executes a single fuzz run from a seed: a random cluster, faults and requests chosen by one of several strategies
 * (arms), and usually a liveness check at the end.
 */
import { createPrng, nextBelow, type Prng } from '../base/prng.ts';
import { rulesWith } from '../bugs/registry.ts';
import type { Rules } from '../raft/rules.ts';
import type { Simulation } from '../simulation/simulation.ts';
import type { EventId } from '../trace/names.ts';
import type { Run, RunSetup } from '../trace/run.ts';
import { loadRun } from './catchUp.ts';
import { converge, healAll } from './converge.ts';
import { requireLeader } from './liveness.ts';
import { randomFault, randomRequest, randomSlowness } from './randomCommand.ts';
import { chance, pick, randomSetup } from './randomSetup.ts';
import { reportedSetup, reportedStories } from './reportedStories.ts';
import { earlyCampaign, stories } from './stories.ts';
import { FEW_NODES, randomMixture, someOf, swarm } from './swarm.ts';
import { Teller } from './teller.ts';
import { type FuzzFinding, type RunTerms, type WaitMark, WatchedRun } from './watchedRun.ts';

/**
 * The strategies by which a fuzz run is generated. There are several because no single mix of faults finds every bug.
 * - `broad`: long runs with all kinds of faults, on up to seven nodes.
 * - `swarm`: short runs on few nodes, each leaving out whole kinds of commands.
 * - `liveness`: shorter swarm runs, after which a majority must elect a leader.
 * - `stories`: fault scripts, which are the sequences that known bugs needed.
 * - `hands`: like `swarm`, but also triggers elections, completes disk writes and drains inboxes manually, regardless of the
 *   clocks.
 * - `slow`: like `swarm`, on nodes with slow disks, pauses and busy machines.
 * - `reported`: one fault script for a reported bug, in a cluster built for it.
 * - `load`: a node falls behind a compacted log and must catch up while writes continue.
 * - `hashicorp`: the seed's own arm, with the option `hashicorpTimers`. No seed selects this arm by itself, so it doesn't change
 *   any seed's run.
 */
export const ARMS = ['broad', 'swarm', 'liveness', 'stories', 'hands', 'slow', 'reported', 'load', 'hashicorp'] as const;
export type Arm = (typeof ARMS)[number];

export interface FuzzOptions extends RunTerms {
  readonly rules?: Rules;
  /** The names of the known bugs to switch on. If `rules` is given, the nodes follow those rules instead. */
  readonly bugs?: readonly string[];
  /** The maximum number of events in the fault phase of a run in the `broad` arm. */
  readonly events?: number;
  /** Forces this arm instead of the one that the seed selects. */
  readonly arm?: Arm | null;
  /** Converts the randomly generated setup into the one that the run uses. */
  readonly adapt?: (drawn: RunSetup) => RunSetup;
  /** Called with the simulation before the random part of the run begins, to add event listeners. */
  readonly watch?: (simulation: Simulation) => void;
}

export interface FuzzResult {
  readonly seed: number;
  readonly arm: Arm;
  readonly events: number;
  /** The first failure. Null if the run passed. */
  readonly finding: FuzzFinding | null;
  /** True if the linearizability check gave up. */
  readonly undecided: boolean;
  /** The recorded run, for replay. */
  readonly run: Run;
  /** The point at which the run's last liveness check began. Null if it had none. */
  readonly waiting: WaitMark | null;
}

/** Stream numbers that keep the random generators of one seed independent of each other. */
const STREAM = {
  broad: 0x66757a7a,
  arm: 1,
  swarm: 2,
  stories: 3,
  hands: 4,
  handsEnd: 5,
  slow: 6,
  isSlow: 7,
  reported: 8,
  isReported: 9,
  isLoad: 10,
  again: 100,
};
/** An arm's probability is proportional to how often it appears in this list. */
const DRAWN: readonly Arm[] = [
  'broad',
  'swarm',
  'swarm',
  'liveness',
  'liveness',
  'stories',
  'stories',
  'stories',
  'stories',
  'stories',
  'hands',
];
/** The next three arms are drawn from random streams of their own, so that all other seeds keep the runs that they are known by. */
const SLOW_SHARE = 0.06;
const REPORTED_SHARE = 0.1;
const LOAD_SHARE = 0.06;
/** The maximum number of extra runs that branch off from a run in which a faulty rule diverged from the paper. */
const MOST_AGAIN = 3;

/**
 * Executes the fuzz run for `seed` and returns its first failure, if any. If a faulty rule diverged from the paper but nothing
 * failed, tries up to three more runs that branch off at a divergence.
 */
export function fuzz(seed: number, options: FuzzOptions = {}): FuzzResult {
  const arm = options.arm ?? armOf(seed);
  let run = beginning(seed, arm, options);
  let events = run.simulation.eventCount;
  const first = run;
  for (let again = 0; again < MOST_AGAIN && run.finding === null && first.infected.length > 0; again += 1) {
    run = goOnFromInfection(first, createPrng(seed, STREAM.again + again), options);
    events += run.simulation.eventCount;
  }
  return {
    seed,
    arm,
    events,
    finding: run.finding,
    undecided: first.isUndecided || run.isUndecided,
    run: run.simulation.run(),
    waiting: run.waiting,
  };
}

export function armOf(seed: number): Arm {
  if (chance(createPrng(seed, STREAM.isSlow), SLOW_SHARE)) return 'slow';
  if (chance(createPrng(seed, STREAM.isReported), REPORTED_SHARE)) return 'reported';
  return chance(createPrng(seed, STREAM.isLoad), LOAD_SHARE) ? 'load' : pick(createPrng(seed, STREAM.arm), DRAWN);
}

function reported(seed: number, options: FuzzOptions): WatchedRun {
  const prng = createPrng(seed, STREAM.reported);
  const story = pick(prng, reportedStories);
  const teller = new Teller(started(reportedSetup(prng, seed, story), options), prng);
  const leader = teller.leader();
  if (leader !== null && teller.ids.length >= 3) story.tell(teller, leader);
  return teller.run;
}

/** Generates and executes the run for `seed` in the given arm, including its final liveness check if it has one. */
export function beginning(seed: number, arm: Arm, options: FuzzOptions): WatchedRun {
  if (arm === 'hashicorp') {
    const { bugs = [], adapt } = options;
    const withTimers = ({ cluster, ...drawn }: RunSetup): RunSetup => {
      const setup = { ...drawn, cluster: { ...cluster, bugs, options: { ...cluster.options, hashicorpTimers: true } } };
      return adapt?.(setup) ?? setup;
    };
    return beginning(seed, armOf(seed), { ...options, adapt: withTimers });
  }
  if (arm === 'reported') return reported(seed, options);
  if (arm === 'load') return loadRun(seed, (drawn) => started(drawn, options)).run;
  if (arm === 'broad') {
    const run = trouble(seed, options);
    if (run.finding === null) repair(run);
    return run;
  }
  if (arm === 'hands' || arm === 'slow') {
    const run = (arm === 'slow' ? slowly : byHand)(seed, options);
    end(run, createPrng(seed, STREAM.handsEnd), 0.4);
    return run;
  }
  const prng = createPrng(seed, arm === 'stories' ? STREAM.stories : STREAM.swarm);
  const run = started(arm === 'stories' ? storySetup(prng, seed) : randomSetup(prng, seed, FEW_NODES), options);
  if (arm === 'stories') tellStories(run, prng, 2, 9);
  else swarm(run, prng, randomMixture(prng), arm === 'swarm' ? someOf(prng, 150, 600) : someOf(prng, 60, 260));
  end(run, prng, arm === 'liveness' ? 1 : 0.4);
  return run;
}

/**
 * Executes the fault phase of the run for `seed` in the `hands` arm, which triggers timers, disk writes and inboxes manually. The
 * faults are left unrepaired.
 */
export function byHand(seed: number, options: FuzzOptions): WatchedRun {
  const prng = createPrng(seed, STREAM.hands);
  const run = started(storySetup(prng, seed), options);
  const teller = new Teller(run, prng);
  const mixture = { ...randomMixture(prng), hands: pick(prng, [0.05, 0.2, 0.4]) };
  for (let left = 3; left > 0 && run.finding === null; left -= 1) {
    const leader = chance(prng, 0.5) ? teller.leader() : null;
    if (leader !== null && teller.ids.length > 1) earlyCampaign(teller, leader);
    swarm(run, prng, mixture, someOf(prng, 50, 300));
  }
  return run;
}

/**
 * Executes the fault phase of the run for `seed` in the `slow` arm, in which nodes get slow disks, pauses and busy machines. The
 * faults are left unrepaired.
 */
export function slowly(seed: number, options: FuzzOptions): WatchedRun {
  const prng = createPrng(seed, STREAM.slow);
  const run = started(storySetup(prng, seed), options);
  const mixture = randomMixture(prng);
  for (let left = 6; left > 0 && run.finding === null; left -= 1) {
    run.try(randomSlowness(prng, run.simulation));
    swarm(run, prng, mixture, someOf(prng, 10, 200));
  }
  return run;
}

/**
 * Ends a run that hasn't failed. With `majorityProbability`, an isolated majority must elect a leader. Otherwise, in half of the
 * cases, all faults are repaired and the cluster must converge.
 */
function end(run: WatchedRun, prng: Prng, core: number): void {
  if (run.finding !== null) return;
  if (chance(prng, core)) requireLeader(run, prng);
  else if (chance(prng, 0.5)) repair(run);
}

function repair(run: WatchedRun): void {
  healAll(run);
  converge(run);
}

/** Replays `before` up to an event in which a rule diverged from the paper, then continues with new random choices. */
function goOnFromInfection(before: WatchedRun, prng: Prng, options: FuzzOptions): WatchedRun {
  const [first = 0] = before.infected;
  const from = chance(prng, 0.5) ? first : pick(prng, before.infected);
  return goOn(before.simulation.run(), from, prng, { ...options, rules: before.rules });
}

/**
 * Replays the run `before` up to event `from`, then continues it with new random choices: random commands, or fault scripts if
 * `useScripts` is true.
 */
export function goOn(before: Run, from: EventId, prng: Prng, options: FuzzOptions, tells = false): WatchedRun {
  const { commands, version: _version, ...setup } = before;
  const given = commands.filter(({ afterEvents }) => afterEvents < from);
  const run = new WatchedRun(setup, options.rules ?? rulesWith(setup.cluster.bugs), given, options);
  while (run.simulation.eventCount < from && run.finding === null) if (!run.one(Infinity)) break;
  options.watch?.(run.simulation);
  if (tells) tellStories(run, prng, 1, 2);
  else swarm(run, prng, randomMixture(prng), someOf(prng, 0, 150));
  end(run, prng, 0.5);
  return run;
}

function started(drawn: RunSetup, options: FuzzOptions): WatchedRun {
  const { bugs = [], rules = rulesWith(bugs), adapt, watch } = options;
  const run = new WatchedRun(adapt?.(drawn) ?? { ...drawn, cluster: { ...drawn.cluster, bugs } }, rules, [], options);
  watch?.(run.simulation);
  return run;
}

/**
 * Executes the fault phase of the run for `seed` in the `broad` arm, which mixes all kinds of faults and requests. The faults are
 * left unrepaired.
 */
export function trouble(seed: number, options: FuzzOptions = {}): WatchedRun {
  const { events = 1500 } = options;
  const prng = createPrng(seed, STREAM.broad);
  const run = started(randomSetup(prng, seed), options);
  // Vary the fault rate, from nearly quiet runs to runs full of faults.
  const faults = pick(prng, [0.005, 0.02, 0.05, 0.15]);
  const proposals = pick(prng, [0.01, 0.05, 0.2]);
  const end = events / 2 + nextBelow(prng, events / 2);
  while (run.simulation.eventCount < end && run.finding === null) {
    if (chance(prng, faults)) run.try(randomFault(prng, run.simulation));
    else if (chance(prng, proposals)) run.try(randomRequest(prng, run.simulation));
    else if (!run.one(Infinity)) run.try(randomFault(prng, run.simulation));
  }
  return run;
}

// Runs made of fault scripts: a cluster that suits them, and a few scripts in a row.

/**
 * Returns a random cluster of three to five nodes whose messages are fast compared with its timeouts, because fault scripts need
 * a leader to start from.
 */
function storySetup(prng: Prng, seed: number): RunSetup {
  const setup = randomSetup(prng, seed, [3, 3, 4, 5, 5]);
  const { options } = setup.cluster;
  const [low] = options.electionTimeoutMs;
  return {
    ...setup,
    cluster: {
      ...setup.cluster,
      options: {
        ...options,
        preVote: chance(prng, 0.5),
        checkQuorum: chance(prng, 0.6),
        clockDriftBound: pick(prng, [0, 0.1, 1, 1]),
        probeWithEntries: chance(prng, 0.5),
      },
    },
    network: {
      ...setup.network,
      latencyMs: pick(prng, [
        [0, low / 50],
        [low / 30, low / 20],
        [0, low / 8],
      ] as const),
      loss: pick(prng, [0, 0, 0, 0.02]),
    },
    disk: {
      fsyncMs: pick(prng, [
        [0, 0],
        [0, 0],
        [0, low / 30],
      ] as const),
    },
  };
}

/**
 * Runs a random number of fault scripts, each starting once there is a leader. After a script, sometimes adds random faults, a
 * liveness check or a full repair.
 */
function tellStories(run: WatchedRun, prng: Prng, least: number, most: number): void {
  const teller = new Teller(run, prng);
  const mixture = randomMixture(prng);
  for (let left = someOf(prng, least, most); left > 0 && run.finding === null; left -= 1) {
    const leader = teller.leader();
    if (leader !== null && teller.ids.length >= 3) pick(prng, stories)(teller, leader);
    if (chance(prng, 0.2)) swarm(run, prng, mixture, someOf(prng, 5, 40));
    if (run.finding === null && chance(prng, 0.5)) requireLeader(run, prng);
    if (run.finding === null && chance(prng, 0.7)) healAll(run);
  }
}
