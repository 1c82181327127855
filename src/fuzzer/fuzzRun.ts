/** One fuzz run: a cluster, trouble of one of several kinds, and an end at which something must have come about. All from one seed. */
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
 * `broad`: everything at once, long, up to seven nodes. `swarm`: short, few nodes, whole kinds of commands left out.
 * `liveness`: the same, shorter, and then a majority has to elect a leader. `stories`: what known mistakes have needed.
 * `hands`: like `swarm`, with somebody who campaigns, completes writes and empties inboxes by hand, whatever the clocks say.
 * `slow`: like `swarm`, on nodes with slow disks, pauses and busy machines. `reported`: one story in a cluster made for it.
 * `load`: a node falls behind a compacted log, and has to catch up while writes continue.
 * `hashicorp`: the arm that the seed draws, with the option `hashicorpTimers`. No seed draws this one, so each keeps its run.
 */
export const ARMS = ['broad', 'swarm', 'liveness', 'stories', 'hands', 'slow', 'reported', 'load', 'hashicorp'] as const;
export type Arm = (typeof ARMS)[number];

export interface FuzzOptions extends RunTerms {
  readonly rules?: Rules;
  /** Bugs of the zoo that are switched on, unless `rules` says otherwise. */
  readonly bugs?: readonly string[];
  /** Most events of trouble in a run of the broad arm. */
  readonly events?: number;
  /** The arm, whichever the seed would draw. */
  readonly arm?: Arm | null;
  /** Makes the setup of a run from the one that chance has drawn. */
  readonly adapt?: (drawn: RunSetup) => RunSetup;
  /** Gets the simulation before its first event, to listen to it. */
  readonly watch?: (simulation: Simulation) => void;
}

export interface FuzzResult {
  readonly seed: number;
  readonly arm: Arm;
  readonly events: number;
  /** What was wrong; null: nothing. */
  readonly finding: FuzzFinding | null;
  /** Linearizability could not be decided. */
  readonly undecided: boolean;
  /** All that happened, to be replayed. */
  readonly run: Run;
  readonly waiting: WaitMark | null;
}

/** Keeps the generators of one seed apart. */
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
/** Each arm as often as it stands here. */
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
/** Drawn apart from the others, so that the other seeds make the runs that they are known by. */
const SLOW_SHARE = 0.06;
const REPORTED_SHARE = 0.1;
const LOAD_SHARE = 0.06;
/** A run that a wrong rule has infected is gone on with so many times, from a moment when it mattered. */
const MOST_AGAIN = 3;

/** What `seed` makes: one run, and where a wrong rule mattered and nothing was seen, others from there. Until the first thing that is wrong. */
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

/** The run of `seed` in this arm, with its end. */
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

/** The run of `seed` in the arm of hands with all its trouble, not yet repaired. */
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

/** The run of `seed` in the slow arm with all its trouble, not yet repaired. */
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

/** A core that needs a leader, with this probability; or all is repaired; or neither. */
function end(run: WatchedRun, prng: Prng, core: number): void {
  if (run.finding !== null) return;
  if (chance(prng, core)) requireLeader(run, prng);
  else if (chance(prng, 0.5)) repair(run);
}

function repair(run: WatchedRun): void {
  healAll(run);
  converge(run);
}

/** `before`, up to an event in which a rule differed from the paper's, and from there on with other chance. */
function goOnFromInfection(before: WatchedRun, prng: Prng, options: FuzzOptions): WatchedRun {
  const [first = 0] = before.infected;
  const from = chance(prng, 0.5) ? first : pick(prng, before.infected);
  return goOn(before.simulation.run(), from, prng, { ...options, rules: before.rules });
}

/** `before` up to event `from`, and from there on with other chance: random commands, or a story if `tells`. */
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

/** The run of `seed` in the broad arm with all its trouble, not yet repaired. */
export function trouble(seed: number, options: FuzzOptions = {}): WatchedRun {
  const { events = 1500 } = options;
  const prng = createPrng(seed, STREAM.broad);
  const run = started(randomSetup(prng, seed), options);
  // Some runs are nearly quiet, some are all trouble.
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

// A run that is told: a cluster in which stories can come about, and a few of them one after the other.

/** A random cluster of three to five whose messages are quick against its timeouts, as somebody has to lead it first. */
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

/** A few stories, each while somebody leads; sometimes with other trouble after it, or a core that needs a leader. */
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
