/** Converts a shrunk run into a readable scenario, and replays such a saved counterexample with the same or with different user code. */
import type { Pieces } from '../base/pieces.ts';
import { decodeScenario } from '../scenarios/decode/decode.ts';
import { exportScenario } from '../scenarios/export/export.ts';
import { exportedRun } from '../scenarios/export/exportedRun.ts';
import { scenarioPieces } from '../scenarios/runner.ts';
import { kindsOnly, type Scenario } from '../scenarios/decodedScenario.ts';
import { scheduleOf } from '../scenarios/schedule/schedule.ts';
import type { EventId, VirtualMs } from '../trace/names.ts';
import type { ClusterCode, Run, RunSetup } from '../trace/run.ts';
import type { ScenarioDocument, StepDocument } from '../trace/scenario.ts';
import type { Harm, KeptFind } from './huntFind.ts';
import { type Quarry, quarryOf } from './quarry.ts';
import { isLike, runFor } from './shrink.ts';
import { awaitEnd, play, type ShrinkTrial } from './shrinkTrial.ts';
import { WatchedRun } from './watchedRun.ts';

/** The outcome of replaying a saved counterexample. */
export interface ReplayedFind {
  /**
   * The failure that the replay shows: one of the original property if that still fails, otherwise the first other one. Null if
   * the replay passes.
   */
  readonly harm: Harm | null;
  /** True if the linearizability check gave up, so that a replay without a failure proves nothing. */
  readonly isUndecided: boolean;
  readonly run: Run;
  /** The event at which the replay failed, or its last event if it passed. */
  readonly event: EventId;
  readonly time: VirtualMs;
}

/** Replays a saved counterexample with the user code `code`. Without `code`, uses the built-in Raft with the counterexample's own bugs. */
export function replayFind(kept: KeptFind, code?: ClusterCode): ReplayedFind {
  const { finding, simulation, isUndecided } = playKeptWith(kept, code);
  return {
    harm: finding?.harm ?? null,
    isUndecided,
    run: simulation.run(),
    event: finding?.event ?? simulation.eventCount,
    time: finding?.time ?? simulation.now,
  };
}

/**
 * Replays a saved counterexample like `replayCounterexample`, but returns the `CheckedRun` itself. If another property fails
 * first, replays once more to see whether the original one fails later.
 */
export function playKeptWith(kept: KeptFind, code?: ClusterCode): WatchedRun {
  const { setup } = scenarioOf(kept.scenario);
  const quarry = quarryOf({ setup, ...(code && { code }) });
  const cluster = { ...setup.cluster, ...(code && { code }) };
  const played = (counts: Quarry['counts']): WatchedRun =>
    playKept(kept, new WatchedRun({ ...setup, cluster }, quarry.rules, [], { counts, spares: true, compares: null, mostEvents: 60_000 }));
  const first = played(quarry.counts);
  if (first.finding === null || first.finding.property === kept.property || kept.wait !== null) return first;
  const same = played((harm) => harm.kind === 'violated' && harm.violation.property === kept.property);
  return same.finding === null ? first : same;
}

function scenarioOf(document: ScenarioDocument): Scenario {
  return decodeScenario(JSON.stringify(document));
}

/** Limits a replay, because faulty nodes may reply to each other for ever, and a step that delivers all messages would then never end. */
const MOST_EVENTS_OF_STEPS = 60_000;

/**
 * Plays the steps of a saved counterexample on a fresh `run` until the first failure. If there is none, checks the
 * counterexample's liveness goal. Returns `run`.
 */
export function playKept({ scenario, wait }: Omit<KeptFind, 'property'>, run: WatchedRun): WatchedRun {
  const steps = scenarioPieces(scenarioOf(scenario), run.world, kindsOnly);
  while (steps.next().done !== true && run.finding === null && run.simulation.eventCount < MOST_EVENTS_OF_STEPS);
  const events = run.simulation.eventCount;
  if (events >= MOST_EVENTS_OF_STEPS) run.report({ kind: 'overlong', events });
  if (wait !== null && run.finding === null) awaitEnd(run, wait);
  return run;
}

/**
 * Converts a shrunk candidate into the steps of a saved counterexample, as few as still reproduce the failure `expected`. Null if
 * the failure doesn't occur when the candidate is played as a scenario.
 */
export function* keptOf(quarry: Quarry, trial: ShrinkTrial, wanted: Harm): Pieces<null, Omit<KeptFind, 'property'> | null> {
  const { wait, setup } = trial;
  const run = runFor(quarry, setup, wanted);
  play(run, { ...trial, wait: null });
  const exported = exportedRun(run.simulation, null);
  /** Returns the event at which a scenario shows the expected failure, or Infinity if it doesn't. */
  const shownAt = (scenario: ScenarioDocument): number => {
    const { finding } = playKept({ scenario, wait }, runFor(quarry, setup, wanted));
    return finding !== null && isLike(finding.harm, wanted) ? finding.event : Infinity;
  };
  const makeWorld = (start: RunSetup, commands: Run['commands']): WatchedRun['world'] =>
    new WatchedRun(start, quarry.rules, commands, { compares: null }).world;
  const byHand = setup.network.mode === 'manual' ? [scheduleOf(exported, makeWorld).document] : [];
  const scenario = [...byHand, exportScenario(exported)].map(withoutCode).find((document) => shownAt(document) < Infinity);
  if (scenario === undefined) return null;
  return { scenario: byHand.length === 0 ? scenario : yield* terser(scenario, shownAt), wait };
}

function withoutCode({ description: _description, cluster: { code: _code, ...cluster }, ...rest }: ScenarioDocument): ScenarioDocument {
  return { ...rest, cluster };
}

/**
 * Shortens a scenario without losing its failure. Replaces sequences of single deliveries with one step that delivers everything,
 * provided that the run grows by only a few events. Then removes the steps that aren't needed.
 */
function* terser(document: ScenarioDocument, shownAt: (document: ScenarioDocument) => number): Pieces<null, ScenarioDocument> {
  const mostEvents = 2 * shownAt(document) + 10;
  let steps = document.steps ?? [];
  const takes = (from: number, count: number, ...instead: StepDocument[]): boolean => {
    const fewer = steps.toSpliced(from, count, ...instead);
    if (shownAt({ ...document, steps: fewer }) > mostEvents) return false;
    steps = fewer;
    return true;
  };
  if (steps.length > 80) return document;
  for (let from = 0; from < steps.length; from += 1) {
    yield null;
    const at = steps[from]?.at;
    const end = steps.findIndex((step, i) => i >= from && (!('deliver' in step || 'heartbeat' in step) || (i > from && 'at' in step)));
    for (let count = (end < 0 ? steps.length : end) - from; count >= 3; count -= 1) {
      const when = at === undefined ? {} : { at };
      if (takes(from, count, { quiesce: true, ...when }) || takes(from, count, { settle: true, ...when })) break;
    }
  }
  for (let before = Infinity; steps.length < before;) {
    before = steps.length;
    yield null;
    // Keep `addNode` steps, because later steps can't refer to a node that never joined.
    for (let at = steps.length - 1; at >= 0; at -= 1) if (!('addNode' in (steps[at] ?? {}))) takes(at, 1);
  }
  return { ...document, steps };
}
