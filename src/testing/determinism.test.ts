/**
 * Checks that a run always produces the same trace: when repeated, replayed, resumed from a checkpoint, inspected on the way, or
 * advanced in different time slices.
 */
import { describe, expect, it } from 'vitest';
import { createPrng, nextIntBelow, nextDurationMs } from '../base/prng.ts';
import { runMixedFaults } from '../fuzzer/fuzzRun.ts';
import {
  startSameThreadRun,
  applyCommandNow,
  SameThreadHost,
  restoreSameThreadRun,
  runToEventCount,
  runOneEvent,
  runUntilTime,
} from '../hosts/inline/sameThreadHost.ts';
import type { Simulation } from '../simulation/simulation.ts';
import type { TraceEvent } from '../trace/event.ts';
import { emptyClusterSetup, defaultNetworkSettings, type Run, type RunSetup } from '../trace/run.ts';
import { createTraceHash, hashEvent, traceDigest } from '../trace/traceHash.ts';
import { findFirstDeepDifference } from './dataDifference.ts';
import { replayRun, traceHashOfRun } from './replayRun.ts';
import { chooseByTestTier } from './sweep.ts';

const SEEDS = Array.from({ length: chooseByTestTier(2, 12) }, (_, i) => i + 1);

interface Recorded {
  readonly run: Run;
  readonly events: number;
  readonly trace: string;
  readonly end: ReturnType<Simulation['checkpoint']>;
}

/** Records a run with random faults. */
function record(seed: number, events = 500): Recorded {
  const hash = createTraceHash();
  const watch = (simulation: Simulation): void => simulation.onEvent((event) => hashEvent(hash, event));
  const { simulation } = runMixedFaults(seed, { events, watch });
  return { run: simulation.toRun(), events: simulation.eventCount, trace: traceDigest(hash), end: simulation.checkpoint() };
}

function started(run: RunSetup, commands: Run['commands'] = []): { simulation: Simulation; host: SameThreadHost; digest: () => string } {
  const { simulation, host } = startSameThreadRun(run, commands);
  const hash = createTraceHash();
  simulation.onEvent((event) => hashEvent(hash, event));
  return { simulation, host, digest: () => traceDigest(hash) };
}

/** The first place where two traces differ, in both. */
function firstDifference(a: readonly string[], b: readonly string[]): readonly unknown[] | null {
  const at = a.findIndex((event, i) => event !== b[i]);
  if (at >= 0) return [a[at], b[at]];
  return a.length === b.length ? null : [a.length, b.length];
}

describe('a run', () => {
  it('gives the same trace for the same seed', () => {
    for (const seed of SEEDS) expect(record(seed).trace).toBe(record(seed).trace);
  });

  it('gives a different trace for a different seed', () => {
    expect(new Set(SEEDS.map((seed) => record(seed, 200).trace)).size).toBe(SEEDS.length);
  });

  it('replays to the same trace and final state, also after a JSON round trip', () => {
    for (const seed of SEEDS) {
      const { run, events, trace, end } = record(seed);
      expect(traceHashOfRun(run, events)).toBe(trace);
      const parsed = JSON.parse(JSON.stringify(run)) as Run;
      expect(traceHashOfRun(parsed, events)).toBe(trace);
      const again = replayRun(run, events, () => undefined);
      // The setup of a replayed run is the run itself; all else is the same.
      expect(findFirstDeepDifference({ ...again.checkpoint(), setup: null }, { ...end, setup: null })).toBeNull();
    }
  });

  it('replays commands in the right order among events with the same timestamp', () => {
    // With zero latency, all effects of a timer have the timer's timestamp.
    const setup: RunSetup = {
      seed: 3,
      cluster: emptyClusterSetup(3),
      network: { ...defaultNetworkSettings, latencyMs: [0, 0] },
      disk: { fsyncMs: [0, 0] },
    };
    for (let place = 1; place <= 25; place += 1) {
      const { simulation, host, digest } = started(setup);
      runToEventCount(simulation, host, place);
      applyCommandNow(simulation, host, { type: 'crash', node: 'S2' });
      runOneEvent(simulation, host, Infinity);
      applyCommandNow(simulation, host, { type: 'restart', node: 'S2' });
      applyCommandNow(simulation, host, { type: 'campaign', node: 'S2' });
      runUntilTime(simulation, host, 500);
      expect(traceHashOfRun(simulation.toRun(), simulation.eventCount)).toBe(digest());
    }
  });

  it('resumes from a checkpoint with identical events, repeatedly', () => {
    for (const seed of SEEDS) {
      const { run, events } = record(seed);
      const whole: string[] = [];
      replayRun(run, events, (event) => whole.push(JSON.stringify(event)));
      const prng = createPrng(seed);
      const { simulation, host } = startSameThreadRun(run, run.commands);
      const first: string[] = [];
      simulation.onEvent((event) => first.push(JSON.stringify(event)));
      for (let stop = 0; stop < 4; stop += 1) {
        const until = Math.min(events, simulation.eventCount + nextIntBelow(prng, 200));
        runToEventCount(simulation, host, until);
        const checkpoint = simulation.checkpoint();
        const from = checkpoint.eventCount;
        for (const on of [new SameThreadHost(), new SameThreadHost()]) {
          const again = restoreSameThreadRun(checkpoint, on);
          const rest: string[] = [];
          again.onEvent((event) => rest.push(JSON.stringify(event)));
          runToEventCount(again, on, events);
          expect(firstDifference(rest, whole.slice(from)), `seed ${seed}, from event ${from}`).toBeNull();
        }
      }
      runToEventCount(simulation, host, events);
      expect(firstDifference(first, whole), `seed ${seed}`).toBeNull();
    }
  });

  it('resumes from a structured clone of a checkpoint with the same trace', () => {
    const { run, events, trace } = record(7);
    const { simulation, host } = started(run, run.commands);
    const hash = createTraceHash();
    const half = Math.floor(events / 2);
    simulation.onEvent((event) => hashEvent(hash, event));
    runToEventCount(simulation, host, half);
    const posted = structuredClone(simulation.checkpoint());
    const on = new SameThreadHost();
    const again = restoreSameThreadRun(posted, on);
    again.onEvent((event) => hashEvent(hash, event));
    runToEventCount(again, on, events);
    expect(traceDigest(hash)).toBe(trace);
  });

  it('isn’t changed by read-only queries or by taking checkpoints', () => {
    for (const seed of SEEDS) {
      const { run, events, trace } = record(seed);
      const { simulation, host, digest } = started(run, run.commands);
      const look = (): void => {
        simulation.nextEventAt();
        simulation.inFlight();
        simulation.lookahead(simulation.now + 100);
        simulation.toRun();
        simulation.checkCommand({ type: 'crash', node: 'S1' });
        for (const { id } of simulation.observed) simulation.timersOf(id);
        if (simulation.eventCount % 25 === 0) JSON.stringify([simulation.conditions, simulation.requests, simulation.observed]);
      };
      simulation.onEvent(look);
      while (simulation.eventCount < events) {
        look();
        if (simulation.eventCount % 50 === 0) simulation.checkpoint();
        if (!runOneEvent(simulation, host, Infinity)) break;
      }
      expect(digest()).toBe(trace);
    }
  });

  it('does not depend on the slices of time in which it is run', () => {
    const network = { ...defaultNetworkSettings, loss: 0.05, duplicate: 0.05 };
    for (const seed of SEEDS.slice(0, 8)) {
      const setup: RunSetup = { seed, cluster: emptyClusterSetup(5), network, disk: { fsyncMs: [0, 10] } };
      const whole = started(setup);
      runUntilTime(whole.simulation, whole.host, 3000);
      const sliced = started(setup);
      const prng = createPrng(seed);
      while (sliced.simulation.now < 3000) {
        runUntilTime(sliced.simulation, sliced.host, Math.min(3000, sliced.simulation.now + nextDurationMs(prng, 0.001, 40)));
      }
      expect(sliced.digest()).toBe(whole.digest());
    }
  });

  it('predicts the time of every event with nextEventAt', () => {
    for (const seed of SEEDS.slice(0, 8)) {
      const { run, events } = record(seed, 400);
      const { simulation, host } = started(run, run.commands);
      let last: TraceEvent | null = null;
      simulation.onEvent((event) => (last = event));
      for (let next = simulation.nextEventAt(); simulation.eventCount < events; next = simulation.nextEventAt()) {
        if (!runOneEvent(simulation, host, Infinity)) break;
        expect((last as TraceEvent | null)?.time).toBe(next);
      }
    }
  });

  it('has causes before effects, consecutive event ids and non-decreasing times', () => {
    for (const seed of SEEDS) {
      const { run, events } = record(seed);
      let [id, time] = [0, 0];
      replayRun(run, events, (event) => {
        expect(event.id).toBe(id + 1);
        expect(event.time).toBeGreaterThanOrEqual(time);
        expect(event.time).toBe(Math.round(event.time * 1000) / 1000);
        if (event.cause !== null) expect(event.cause >= 1 && event.cause < event.id).toBe(true);
        for (const envelope of event.sent) {
          expect(envelope.sentBy).toBeLessThanOrEqual(event.id);
          if (envelope.deliverAt !== null) expect(envelope.deliverAt).toBeGreaterThanOrEqual(event.time);
        }
        [id, time] = [event.id, event.time];
      });
    }
  });
});
