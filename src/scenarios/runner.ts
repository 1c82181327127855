// Runs the steps of a scenario on a simulation. Every step comes down to
// commands of the run, so what a scenario did can be replayed like anything a
// person did.

import { unreachable } from '../base/assert.ts';
import { finish, type Pieces } from '../base/pieces.ts';
import { printable } from '../base/quote.ts';
import type { NodeId } from '../raft/types.ts';
import { toMicros } from '../simulation/clock.ts';
import { LimitReached } from '../simulation/limits.ts';
import { EVENTS_MAX } from '../trace/inputLimits.ts';
import type { Run } from '../trace/run.ts';
import type { Json, ScenarioState } from '../trace/scenario.ts';
import type { WorkProgress } from '../trace/workProgress.ts';
import { childPath } from './decode/reader.ts';
import type { IdleReason, Scenario, ScenarioStep, StepFault, Wording } from './decodedScenario.ts';
import { apply, Budget, matching, type Moves, runDue, runUntil, type ScenarioWorld, stateOf, StepFailure } from './world.ts';

/** What a step did not do. `step` counts from 1. */
export type StepReport =
  /** An `expect` that did not hold. */
  | { readonly kind: 'mismatch'; readonly step: number; readonly differences: readonly Difference[] }
  /** The step can't be done; the run ended there. */
  | { readonly kind: 'failed'; readonly step: number; readonly reason: StepFault }
  /** A node threw: a bug of ours. `step` is the last one. */
  | { readonly kind: 'broken'; readonly step: number; readonly node: NodeId; readonly reason: string }
  /** A command that had nothing to do, such as crashing a crashed node. No failure. */
  | { readonly kind: 'idle'; readonly step: number; readonly reason: IdleReason };

export interface ScenarioOutcome {
  readonly reports: readonly StepReport[];
  /** At the end, or where it failed. */
  readonly state: ScenarioState;
  /** Replays to the same trace. */
  readonly run: Run;
  /** Every expectation held, every step was done, and no property was violated. */
  readonly ok: boolean;
}

/** Runs all steps at once; an `expect` that doesn't hold is noted and the run goes on. */
export function runScenario(scenario: Scenario, world: ScenarioWorld, wording: Wording): ScenarioOutcome {
  return finish(scenarioPieces(scenario, world, wording));
}

/** The same in pieces. `afterStep` hears the number of each step that is done. */
export function* scenarioPieces(
  scenario: Scenario,
  world: ScenarioWorld,
  wording: Wording,
  afterStep: (step: number) => void = () => undefined,
): Pieces<WorkProgress, ScenarioOutcome> {
  const { steps } = scenario;
  const reports: StepReport[] = [];
  const budget = new Budget();
  const stateNow = (): ScenarioState => stateOf(world, refusalsIn(reports, wording), wording);
  for (const [i, step] of steps.entries()) {
    const number = i + 1;
    const { now, eventCount } = world.simulation;
    const from = { time: now, events: eventCount, byMs: step.kind === 'run' ? step.byMs : Infinity };
    const moves = runStep(scenario, step, number, world, stateNow, budget);
    let next = moves.next();
    for (; next.done !== true; next = moves.next()) yield progressAt(world, number, steps.length, from);
    const report = next.value;
    if (report !== null) reports.push(report);
    if (report?.kind === 'failed') break;
    afterStep(number);
    // A step without events takes its time too.
    if (number % STEPS_OF_PIECE === 0 || step.kind === 'expect') yield progressAt(world, number, steps.length, from);
  }
  for (const { id, error } of world.simulation.observed) {
    if (error !== null && !isTold(scenario, id, error)) reports.push({ kind: 'broken', step: steps.length, node: id, reason: error });
  }
  const state = stateNow();
  const held = reports.every(({ kind }) => kind === 'idle');
  return { reports, state, run: world.simulation.run(), ok: held && state.violations.length === 0 };
}

/** The document itself says that the process died of this. */
function isTold({ steps }: Scenario, id: NodeId, reason: string): boolean {
  return steps.some(
    (step) => step.kind === 'command' && step.command.type === 'crash' && step.command.node === id && step.command.reason === reason,
  );
}

/** So many steps without events take about as long as the events of a piece. */
const STEPS_OF_PIECE = 64;

/** `from`: where the step began, and for how long it is to run. It is over then, or with the last event that a scenario may have. */
function progressAt(
  { simulation }: ScenarioWorld,
  number: number,
  of: number,
  from: { readonly time: number; readonly events: number; readonly byMs: number },
): WorkProgress {
  const { now, eventCount } = simulation;
  const byTime = from.byMs === 0 ? 0 : (now - from.time) / from.byMs;
  const byEvents = (eventCount - from.events) / (EVENTS_MAX - from.events);
  const within = Math.min(1, Math.max(byTime, byEvents));
  return { share: (number - 1 + within) / of, step: { number, of }, events: eventCount, time: now };
}

function* runStep(
  scenario: Scenario,
  step: ScenarioStep,
  number: number,
  world: ScenarioWorld,
  stateNow: () => ScenarioState,
  budget: Budget,
): Moves<StepReport | null> {
  try {
    if (step.at !== undefined) world.simulation.passTo(step.at);
    if (step.kind === 'expect') {
      const found = differences(step.partial, stateNow());
      return found.length === 0 ? null : { kind: 'mismatch', step: number, differences: found };
    }
    const reason = yield* perform(step, scenario.exact, world, budget);
    if (!scenario.exact) yield* runDue(world, budget);
    return reason === null ? null : { kind: 'idle', step: number, reason };
  } catch (error) {
    if (error instanceof StepFailure) return { kind: 'failed', step: number, reason: error.fault };
    if (error instanceof LimitReached) return { kind: 'failed', step: number, reason: { kind: 'limit', limit: error.limit } };
    throw error;
  }
}

/** Does what `step` says. Returns why it had nothing to do, or null. */
function* perform(
  step: Exclude<ScenarioStep, { kind: 'expect' }>,
  exact: boolean,
  world: ScenarioWorld,
  budget: Budget,
): Moves<IdleReason | null> {
  switch (step.kind) {
    case 'command':
      return yield* apply(world, step.command, budget);
    case 'messages':
      return yield* touchMessages(step, exact, world, budget);
    case 'settle':
      yield* settle(world, budget);
      return null;
    case 'quiesce':
      yield* quiesce(world, budget);
      return null;
    case 'run':
      yield* runUntil(world, toMicros(world.simulation.now + step.byMs), budget);
      return null;
    case 'runEvents':
      yield* runEvents(step, world, budget);
      return null;
    default:
      return unreachable(step);
  }
}

function* touchMessages(
  { action, filter, byMs }: Extract<ScenarioStep, { kind: 'messages' }>,
  exact: boolean,
  world: ScenarioWorld,
  budget: Budget,
): Moves<IdleReason | null> {
  const { simulation } = world;
  const found = matching(simulation.inFlight(filter.id), filter);
  for (const { id } of found) {
    const full = action === 'duplicate' ? simulation.whyNoMoreInFlight() : null;
    if (full !== null) throw new LimitReached(full);
    const command = action === 'delay' ? ({ type: action, message: id, byMs } as const) : ({ type: action, message: id } as const);
    yield* apply(world, command, budget);
    if (!exact) yield* runDue(world, budget);
  }
  return found.length > 0 ? null : { kind: 'noMessageMatches' };
}

function* runEvents({ count, until }: Extract<ScenarioStep, { kind: 'runEvents' }>, world: ScenarioWorld, budget: Budget): Moves {
  const { simulation } = world;
  for (let done = 0; done < count; done += 1) {
    if (!world.runOne(Infinity)) throw new StepFailure({ kind: 'fewerEvents', done, count });
    if (budget.spend()) yield;
  }
  if (until === null || until === simulation.now) return;
  const next = simulation.nextEventAt();
  if (until < simulation.now || (next !== null && next <= until)) {
    throw new StepFailure({ kind: 'cannotWait', until, count, now: simulation.now, next });
  }
  world.runOne(until);
}

function refusalsIn(reports: readonly StepReport[], wording: Wording): ScenarioState['refusals'] {
  return reports.flatMap((report) => (report.kind === 'idle' ? [{ step: report.step, reason: wording.idle(report.reason) }] : []));
}

// `quiesce` and `settle`: deliver until nothing is in flight.

/** How many heartbeat rounds a `settle` has: one to carry the commit index, one more for what that one found. */
const HEARTBEAT_ROUNDS = 2;

/**
 * Delivers, oldest first, until nothing is in flight. No virtual time passes,
 * except that in timed mode a disk write under way is waited for, since
 * messages wait for it.
 */
function* quiesce(world: ScenarioWorld, budget: Budget): Moves {
  const { simulation } = world;
  for (;;) {
    yield* runDue(world, budget);
    const inFlight = simulation.inFlight();
    for (const { id } of inFlight) {
      yield* apply(world, { type: 'deliver', message: id }, budget);
      yield* runDue(world, budget);
    }
    if (inFlight.length > 0) continue;
    if (!isWriting(world) || !world.runOne(Infinity)) return;
    if (budget.spend()) yield;
  }
}

/** Quiesces; then, twice, fires each leader's heartbeat once and quiesces again. */
function* settle(world: ScenarioWorld, budget: Budget): Moves {
  yield* quiesce(world, budget);
  for (let round = 0; round < HEARTBEAT_ROUNDS; round += 1) {
    const leaders = world.simulation.observed.filter(({ status, node }) => status === 'up' && node?.role === 'leader');
    for (const { id } of leaders) {
      yield* apply(world, { type: 'heartbeat', node: id }, budget);
      yield* runDue(world, budget);
    }
    yield* quiesce(world, budget);
  }
}

/** A paused node's writes don't count: it takes notice of them only when it goes on. Nor does one that a step has to complete. */
function isWriting({ simulation }: ScenarioWorld): boolean {
  return simulation.observed.some(({ id, status }) => status === 'up' && simulation.waitingAt(id).writesByItself);
}

// `expect`: a part of the state against the whole.

/** Most characters of each side of a difference, and of where it is. */
const SIDE_MAX = 400;
const PATH_MAX = 120;
/** Nobody reads more. */
const DIFFERENCES_MAX = 100;

/** One place where they differ. Both sides as JSON. */
export interface Difference {
  readonly path: string;
  readonly expected: string;
  readonly got: string;
}

/**
 * Every difference, or the first hundred and some. Objects are compared by the keys that `expected` names,
 * lists whole and element by element, a number where the state has a log entry
 * with the entry's term, everything else exactly. In a reason either apostrophe will do.
 */
export function differences(expected: Json, actual: unknown, path = ''): Difference[] {
  if (Array.isArray(expected)) return listDifferences(expected as readonly Json[], actual, path);
  if (typeof expected === 'object' && expected !== null) {
    return objectDifferences(expected as Readonly<Record<string, Json>>, actual, path);
  }
  if (typeof expected === 'number' && isLogEntry(actual)) return differences(expected, actual.term, path);
  return expected === actual || (REASONS.test(path) && spelled(expected) === spelled(actual)) ? [] : [difference(path, expected, actual)];
}

/** Where the state has sentences of ours. */
const REASONS = /^(requests|refusals|violations)\[\d+\]\.(reason|detail)$/;

/** Documents that are older than the typographic apostrophe have the other one. */
function spelled(value: unknown): unknown {
  return typeof value === 'string' ? value.replaceAll("'", '’') : value;
}

function listDifferences(expected: readonly Json[], actual: unknown, path: string): Difference[] {
  if (!Array.isArray(actual)) return [difference(path, expected, actual)];
  const elements = actual as readonly unknown[];
  const isShortLog = expected.every((each) => typeof each === 'number') && elements.every(isLogEntry);
  const got = isShortLog ? elements.map((entry) => (isLogEntry(entry) ? entry.term : entry)) : elements;
  if (expected.length !== got.length) return [difference(path, expected, got)];
  const found = expected.flatMap((each, i) => differences(each, got[i], `${path}[${i}]`));
  // Of a list of plain values the whole is what a reader wants to see.
  return found.length > 0 && expected.every(isPlain) ? [difference(path, expected, got)] : found;
}

function objectDifferences(expected: Readonly<Record<string, Json>>, actual: unknown, path: string): Difference[] {
  if (typeof actual !== 'object' || actual === null || Array.isArray(actual)) return [difference(path, expected, actual)];
  const found: Difference[] = [];
  for (const key of Object.keys(expected)) {
    if (found.length >= DIFFERENCES_MAX) break;
    const value = Object.hasOwn(actual, key) ? (actual as Record<string, unknown>)[key] : undefined;
    found.push(...differences(expected[key] as Json, value, childPath(path, key)));
  }
  return found;
}

function difference(path: string, expected: Json, got: unknown): Difference {
  const sides = [JSON.stringify(expected), got === undefined ? 'nothing' : JSON.stringify(got)] as const;
  return { path: printable(path, PATH_MAX), expected: excerpt(sides[0], sides[1]), got: excerpt(sides[1], sides[0]) };
}

/** `text` as a sentence shows it: if it is long, the part around where it begins to differ from `other`. */
function excerpt(text: string, other: string): string {
  if (text.length <= SIDE_MAX) return printable(text, SIDE_MAX);
  let same = 0;
  while (same < text.length && text[same] === other[same]) same += 1;
  const from = Math.max(0, same - SIDE_MAX / 4);
  return `${from === 0 ? '' : '…'}${printable(text.slice(from, from + SIDE_MAX), SIDE_MAX)}${from + SIDE_MAX < text.length ? '…' : ''}`;
}

function isPlain(value: Json): boolean {
  return typeof value !== 'object' || value === null;
}

function isLogEntry(value: unknown): value is { readonly term: number } {
  return typeof value === 'object' && value !== null && 'term' in value && 'index' in value && 'command' in value;
}
