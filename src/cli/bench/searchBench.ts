// How fast mistakes are searched for: through all states, in random runs, and in a history.

import { createPrng, nextIntBelow, type Prng } from '../../base/prng.ts';
import { rulesWithBugs } from '../../bugs/registry.ts';
import { createLinearizabilityChecker } from '../../checking/linearizability/linearizability.ts';
import { type CallAnswer, type DictCall, dictModel } from '../../checking/linearizability/objectModel.ts';
import { fuzzSeed } from '../../fuzzer/fuzzRun.ts';
import { randomSetup } from '../../fuzzer/randomSetup.ts';
import { SMALL_CLUSTER_SIZES, randomCommandMix, randomIntBetween, runSwarm } from '../../fuzzer/swarm.ts';
import { CheckedRun } from '../../fuzzer/checkedRun.ts';
import { exploreCore, testedBounds } from '../../model/exploration.ts';

// How fast the exhaustive search goes through states of the real core, every invariant checked and the model beside it.

export interface ExploreFigures {
  readonly states: number;
  readonly statesPerSecond: number;
}

/** Searches the first 40,000 states of what the tests search, without a crash. */
export function benchExplore(): ExploreFigures {
  const began = performance.now();
  const { states, counterexample } = exploreCore({ ...testedBounds, crashes: 0 }, undefined, { maxStates: 40_000 });
  if (counterexample !== null) throw new Error(`while measuring: ${counterexample.violation}`);
  return { states, statesPerSecond: states / ((performance.now() - began) / 1000) };
}

// How fast random runs go with everything on: all features, all faults, every invariant after every event.

export interface FuzzFigures {
  readonly runs: number;
  readonly events: number;
  readonly eventsPerSecond: number;
}

/** The runs of these seeds, whole, the good end included. @throws if one of them finds something */
export function benchFuzz(firstSeed: number, runs: number): FuzzFigures {
  const began = performance.now();
  let events = 0;
  for (let seed = firstSeed; seed < firstSeed + runs; seed += 1) {
    const result = fuzzSeed(seed, { arm: 'broad' });
    if (result.finding !== null) throw new Error(`seed ${seed}, while measuring: ${result.finding.property}`);
    events += result.events;
  }
  return { runs, events, eventsPerSecond: events / ((performance.now() - began) / 1000) };
}

// How fast short runs go, as a hunt makes them: few nodes, commands and faults, every invariant after every event.

export interface ShortRunFigures {
  readonly runs: number;
  readonly events: number;
  readonly eventsPerSecond: number;
}

/** The swarm arm's runs of these seeds, 150 to 300 events each, no end after them. @throws if one of them finds something */
export function benchShortRuns(firstSeed: number, runs: number): ShortRunFigures {
  const began = performance.now();
  let events = 0;
  for (let seed = firstSeed; seed < firstSeed + runs; seed += 1) {
    const prng = createPrng(seed, 2);
    const run = new CheckedRun(randomSetup(prng, seed, SMALL_CLUSTER_SIZES), rulesWithBugs([]));
    runSwarm(run, prng, randomCommandMix(prng), randomIntBetween(prng, 150, 300));
    if (run.finding !== null) throw new Error(`seed ${seed}, while measuring: ${run.finding.property}`);
    events += run.simulation.eventCount;
  }
  return { runs, events, eventsPerSecond: events / ((performance.now() - began) / 1000) };
}

// How fast a history is judged while it happens: everybody at once on one key, where the search is hardest.

export interface LinearizabilityFigures {
  readonly operations: number;
  readonly operationsPerSecond: number;
}

const CLIENTS = 10;
const OPERATIONS = 10_000;
const KEY = 'x';

type HistoryEvent = { readonly id: number; readonly call: DictCall } | { readonly id: number; readonly answer: CallAnswer };

/** 10,000 operations of 10 clients on one key, each answered; all in flight nearly all the time. @throws if the verdict is wrong */
export function benchLinearizability(seed: number): LinearizabilityFigures {
  const steps = history(createPrng(seed, 0x6c696e));
  const check = createLinearizabilityChecker(dictModel);
  const began = performance.now();
  for (const step of steps) {
    if ('call' in step) check.invoke(step.id, KEY, step.call);
    else check.return(step.id, { status: 'ok', answer: step.answer });
  }
  const seconds = (performance.now() - began) / 1000;
  if (check.verdict() !== 'linearizable') throw new Error(`the history of seed ${seed} was judged ${check.verdict()}`);
  return { operations: OPERATIONS, operationsPerSecond: OPERATIONS / seconds };
}

interface BenchClient {
  readonly id: number;
  readonly call: DictCall;
  /** null: it hasn't taken effect yet. */
  answer: { readonly is: CallAnswer } | null;
}

/** Each operation takes effect on a real dict at some moment between its invocation and its return. */
function history(prng: Prng): HistoryEvent[] {
  const steps: HistoryEvent[] = [];
  const clients: (BenchClient | null)[] = new Array<null>(CLIENTS).fill(null);
  let state = dictModel.start;
  let invoked = 0;
  while (steps.length < 2 * OPERATIONS) {
    const at = nextIntBelow(prng, CLIENTS);
    const client = clients[at] ?? null;
    if (client === null) {
      if (invoked === OPERATIONS) continue;
      invoked += 1;
      const call = randomCall(prng);
      clients[at] = { id: invoked, call, answer: null };
      steps.push({ id: invoked, call });
    } else if (client.answer === null) {
      const { next, answer } = dictModel.apply(state, client.call);
      state = next;
      client.answer = { is: answer };
    } else {
      steps.push({ id: client.id, answer: client.answer.is });
      clients[at] = null;
    }
  }
  return steps;
}

function randomCall(prng: Prng): DictCall {
  const value = (): string => String(nextIntBelow(prng, 5));
  switch (nextIntBelow(prng, 4)) {
    case 0:
      return { set: [KEY, value()] };
    case 1:
      return { cas: [KEY, value(), value()] };
    default:
      return { read: KEY };
  }
}
