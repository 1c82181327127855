// Benchmarks the three searches for bugs: the model checker, the fuzzer and the linearizability checker.

import { createPrng, nextIntBelow, type Prng } from '../../base/prng.ts';
import { rulesWithBugs } from '../../bugs/registry.ts';
import { createLinearizabilityChecker } from '../../checking/linearizability/linearizability.ts';
import { type OperationReturnValue, type KeyValueOperation, dictSequentialSpec } from '../../checking/linearizability/objectModel.ts';
import { fuzzOneSeed } from '../../fuzzer/fuzzRun.ts';
import { randomRunSetup } from '../../fuzzer/randomSetup.ts';
import { SMALL_CLUSTER_SIZES, randomSwarmCommandMix, runSwarmFuzzing } from '../../fuzzer/swarm.ts';
import { randomIntBetween } from '../../base/random.ts';
import { CheckedRun } from '../../fuzzer/checkedRun.ts';
import { modelCheckRealRaft, exhaustivelyTestedBounds } from '../../model/exploration.ts';

// The model checker's throughput on the simulator's own Raft implementation, with every invariant checked and the abstract model
// run alongside.

export interface ModelCheckerBenchResult {
  readonly states: number;
  readonly statesPerSecond: number;
}

/** Benchmarks the model checker: explores the first 40,000 states within the bounds that the tests use, but without crashes. */
export function benchExplore(): ModelCheckerBenchResult {
  const began = performance.now();
  const { states, counterexample } = modelCheckRealRaft({ ...exhaustivelyTestedBounds, crashes: 0 }, undefined, { maxStates: 40_000 });
  if (counterexample !== null) throw new Error(`while measuring: ${counterexample.violation}`);
  return { states, statesPerSecond: states / ((performance.now() - began) / 1000) };
}

// The fuzzer's throughput with all features and faults enabled, and every invariant checked after every event.

export interface FuzzBenchResult {
  readonly runs: number;
  readonly events: number;
  readonly eventsPerSecond: number;
}

/**
 * Benchmarks the fuzzer: for each seed, executes a complete run of its `broad` strategy (long runs with all kinds of faults),
 * including the final recovery phase.
 * @throws if a run fails
 */
export function benchFuzz(firstSeed: number, runs: number): FuzzBenchResult {
  const began = performance.now();
  let events = 0;
  for (let seed = firstSeed; seed < firstSeed + runs; seed += 1) {
    const result = fuzzOneSeed(seed, { arm: 'broad' });
    if (result.finding !== null) throw new Error(`seed ${seed}, while measuring: ${result.finding.property}`);
    events += result.events;
  }
  return { runs, events, eventsPerSecond: events / ((performance.now() - began) / 1000) };
}

// The fuzzer's throughput on short runs, with few nodes, commands and faults, and every invariant checked after every event.

export interface ShortRunsBenchResult {
  readonly runs: number;
  readonly events: number;
  readonly eventsPerSecond: number;
}

/** Executes a fuzz run (random faults and requests) of 150 to 300 events for each seed, without a recovery phase. @throws if a run fails */
export function benchShortRuns(firstSeed: number, runs: number): ShortRunsBenchResult {
  const began = performance.now();
  let events = 0;
  for (let seed = firstSeed; seed < firstSeed + runs; seed += 1) {
    const prng = createPrng(seed, 2);
    const run = new CheckedRun(randomRunSetup(prng, seed, SMALL_CLUSTER_SIZES), rulesWithBugs([]));
    runSwarmFuzzing(run, prng, randomSwarmCommandMix(prng), randomIntBetween(prng, 150, 300));
    if (run.finding !== null) throw new Error(`seed ${seed}, while measuring: ${run.finding.property}`);
    events += run.simulation.eventCount;
  }
  return { runs, events, eventsPerSecond: events / ((performance.now() - began) / 1000) };
}

// The throughput of the online linearizability check in its hardest case, with all clients using one key concurrently.

export interface LinearizabilityBenchResult {
  readonly operations: number;
  readonly operationsPerSecond: number;
}

const CLIENTS = 10;
const OPERATIONS = 10_000;
const KEY = 'x';

type HistoryEvent =
  | { readonly id: number; readonly call: KeyValueOperation }
  | { readonly id: number; readonly answer: OperationReturnValue };

/**
 * Checks a history of 10,000 completed operations by 10 clients on one key. Nearly all the time, every client has an operation in
 * flight.
 * @throws if the history isn't found to be linearizable
 */
export function benchLinearizability(seed: number): LinearizabilityBenchResult {
  const steps = generateHistory(createPrng(seed, 0x6c696e));
  const check = createLinearizabilityChecker(dictSequentialSpec);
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
  readonly call: KeyValueOperation;
  /** The operation's result, or null if it hasn't taken effect yet. */
  answer: { readonly is: OperationReturnValue } | null;
}

/** Generates a linearizable history, by applying each operation to a real dictionary at a random point between its call and its return. */
function generateHistory(prng: Prng): HistoryEvent[] {
  const steps: HistoryEvent[] = [];
  const clients: (BenchClient | null)[] = new Array<null>(CLIENTS).fill(null);
  let state = dictSequentialSpec.start;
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
      const { next, answer } = dictSequentialSpec.apply(state, client.call);
      state = next;
      client.answer = { is: answer };
    } else {
      steps.push({ id: client.id, answer: client.answer.is });
      clients[at] = null;
    }
  }
  return steps;
}

function randomCall(prng: Prng): KeyValueOperation {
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
