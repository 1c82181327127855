/**
 * Turns a failing scenario that the fuzzer has minimised into the counterexample that the user sees. Replays the scenario, picks
 * up to three key moments that explain the failure, and for user code finds the line to blame and a known bug that behaves the
 * same way.
 */
import { assertDefined } from '../base/assert.ts';
import type { Resumable } from '../base/resumable.ts';
import { bugZoo } from '../bugs/zoo.ts';
import { lastIndex, lastTerm } from '../raft/log.ts';
import type { NodeId } from '../raft/types.ts';
import { runToScenarioDocument } from '../scenarios/export/export.ts';
import { captureRunForExport } from '../scenarios/export/exportedRun.ts';
import { setupToScenarioFields } from '../scenarios/export/writeRun.ts';
import type { ReadonlyNodeView, TraceEvent } from '../trace/event.ts';
import type { ClusterUserCode, RunSetup } from '../trace/run.ts';
import { type LineBlameTools, findLineExplainingEvent } from './blame.ts';
import type {
  DivergenceFromPaper,
  BlamedCode,
  BlamedSourceLine,
  CounterexampleKeyEvent,
  FailureKind,
  FuzzCounterexample,
  SavedCounterexample,
  ComparedOutputField,
} from './fuzzTypes.ts';
import { type FuzzTarget, createFuzzTarget } from './fuzzTarget.ts';
import { createFixTest } from './fixTest.ts';
import { findMistake, findMistakeInUserRaft, happensAtOneEvent, isConservative } from './mistakeStep.ts';
import { findProgressAssertions } from './progressAssertions.ts';
import { playCounterexampleSteps, replayCounterexampleReturningRun } from './replayCounterexample.ts';
import { createReproductionRun } from './shrink.ts';
import { findStormRound, stallStartOf } from './stall.ts';
import type { CheckedRun } from './checkedRun.ts';

type NodeValues = Partial<Record<ComparedOutputField, DivergenceFromPaper['is']>>;

/** An event with its node's state after it (`is`) and before it (`was`). A node that is down keeps its last known values. */
interface RecordedEvent {
  readonly event: TraceEvent;
  readonly is: NodeValues;
  readonly was: NodeValues;
  readonly divergence: DivergenceFromPaper | null;
}

/**
 * Replays `steps` from the starting configuration `setup`, and builds the counterexample with the few events that explain it. The
 * steps must reproduce the failure `expected`. With a `blameContext`, also names the responsible lines of user code. Yields
 * between expensive parts.
 */
export function* explainCounterexample(
  target: FuzzTarget,
  setup: RunSetup,
  steps: Omit<SavedCounterexample, 'property'>,
  expected: FailureKind,
  blameContext?: LineBlameTools,
): Resumable<null, Omit<FuzzCounterexample, 'origin'>> {
  const checkedRun = createReproductionRun(target, setup, expected, { compareSteps: true });
  const recorded = recordEvents(checkedRun);
  const { finding, simulation, ignoredFailures, divergentEvents } = playCounterexampleSteps(steps, checkedRun);
  const { property, harm, event, time } = assertDefined(finding, 'the harm of a find');
  const fullRun = simulation.toRun();
  const run = { ...fullRun, commands: fullRun.commands.filter(({ afterEvents }) => afterEvents < event) };
  const saved = { ...steps, property };
  const { code } = setup.cluster;
  yield null;
  const upTo = recorded.slice(0, event);
  const stalledSince = stallStartOf(checkedRun);
  const stormRound = harm.kind === 'storm' && checkedRun.runsUserCode ? findStormRound(upTo.map((each) => each.event)) : [];
  let located: BlamedCode | null = null;
  if (code !== undefined && blameContext !== undefined) {
    const isFixedBy = checkedRun.runsUserCode ? yield* createFixTest(saved, code, harm, stalledSince) : null;
    const slip = harm.kind === 'stopped' ? (harm.slip ?? null) : null;
    located = yield* blameContext.locate({ run, event, violatedAt: stormRound[0]?.id, stalledSince, slip, isFixedBy });
  }
  const ranThere = ({ event: { id } }: RecordedEvent): boolean =>
    blameContext?.trace(run, id)?.lines.some(({ line }) => line === located?.line) === true;
  const ranBlamed = located === null ? null : ranThere;
  yield null;
  const isProven = located !== null && located.by !== 'trace' && located.by !== 'function';
  const found = checkedRun.runsUserCode ? findMistakeInUserRaft(upTo, { failure: harm, stalledSince, ranBlamed, isProven }) : null;
  // A violation that is usually harmless counts only if the run has been shrunk to the steps that the failure needs.
  const milderFailure = ignoredFailures.find((each) => target.isFailure(each.harm) || setup.network.mode === 'manual')?.event;
  // A rule can also decide differently without any effect, so the decision nearest to the failure is the likeliest.
  const suspected = (checkedRun.runsUserCode ? undefined : divergentEvents.findLast((id) => id <= event)) ?? milderFailure ?? 0;
  const mistake = (checkedRun.runsUserCode ? found?.step : findMistake(upTo, harm, ranBlamed)) ?? upTo[suspected - 1] ?? null;
  const lineIn = ({ event: { id, command }, divergence, part }: Omit<CounterexampleKeyEvent, 'line'>): number | null => {
    if (code === undefined || blameContext === undefined) return null;
    if (divergence !== null && command?.type === 'restart') return located?.line ?? null;
    const trace = blameContext.trace(run, id);
    if (trace === null) return null;
    const showsBlame = part === 'mistake' || (part === 'repeats' && isProven);
    if (showsBlame && located !== null && trace.lines.some(({ line }) => line === located.line)) return located.line;
    if (part === 'repeats') return trace.marks[trace.decided ?? -1]?.line ?? findLineExplainingEvent(trace, null);
    return findLineExplainingEvent(trace, mistake?.divergence ?? null);
  };
  const keyEvents = [
    ...keyMomentsOf(upTo, harm, mistake, found?.part ?? 'mistake'),
    ...stormRound.filter((each) => each !== mistake?.event).map((each) => ({ event: each, part: 'repeats', divergence: null }) as const),
  ].sort((a, b) => a.event.id - b.event.id);
  const moments: CounterexampleKeyEvent[] = [];
  for (const moment of keyEvents) {
    // Each line takes a replay, which is long for a storm.
    if (stalledSince !== null) yield null;
    moments.push({ ...moment, line: lineIn(moment) });
  }
  const similarBug = code && blameContext && mistake && steps.wait === null ? yield* findSimilarBug(setup, saved, harm, mistake) : null;
  const scenario =
    steps.wait === null
      ? { ...steps.scenario, cluster: setupToScenarioFields(setup).cluster }
      : runToScenarioDocument(captureRunForExport(simulation, null));
  const assertions = happensAtOneEvent(harm)
    ? []
    : steps.wait && (yield* findProgressAssertions(target, checkedRun, scenario, harm, steps.wait));
  const blame = blameOf(located, moments, code?.rule);
  return { property, harm, run, event, time, scenario, assertions, kept: saved, moments, blame, similarBug };
}

/**
 * Replays a counterexample after the user has changed the code. Returns the updated counterexample if the steps still fail, null
 * if they pass, and `'unknown'` if they couldn't be checked to the end.
 */
export function* recheckCounterexample(
  { kept, origin }: Pick<FuzzCounterexample, 'kept' | 'origin'>,
  code: ClusterUserCode,
  blameContext: LineBlameTools,
): Resumable<null, FuzzCounterexample | 'unknown' | null> {
  const { finding, simulation, isUndecided } = replayCounterexampleReturningRun(kept, code);
  if (finding === null) return isUndecided ? 'unknown' : null;
  if (finding.harm.kind === 'overlong') return 'unknown';
  const { setup } = simulation;
  return { ...(yield* explainCounterexample(createFuzzTarget({ setup }), setup, kept, finding.harm, blameContext)), origin };
}

/**
 * Returns the name of a known bug that breaks the same property in the same steps, and first diverges from the paper in the same
 * way at the same node. Null if there is none.
 */
function* findSimilarBug(
  setup: RunSetup,
  saved: SavedCounterexample,
  failure: FailureKind,
  { event: { node, kind }, divergence }: RecordedEvent,
): Resumable<null, string | null> {
  if (divergence === null) return null;
  const { code: _code, ...cluster } = setup.cluster;
  for (const { name } of bugZoo) {
    yield null;
    const run = createReproductionRun(createFuzzTarget({ bugs: [name] }), { ...setup, cluster: { ...cluster, bugs: [name] } }, failure, {
      compareSteps: true,
    });
    const recorded = recordEvents(run);
    const { finding } = playCounterexampleSteps(saved, run);
    const first = recorded.find((each) => each.divergence !== null && !isConservative(each.divergence));
    const isSame =
      first?.event.node === node && first.event.kind === kind && JSON.stringify(first.divergence) === JSON.stringify(divergence);
    if (isSame && finding?.property === saved.property) return name;
  }
  return null;
}

/** Completes the located mistake. A single `rule` is one function, so there the line that gave the diverging result stands in for it. */
function blameOf(located: BlamedCode | null, moments: readonly CounterexampleKeyEvent[], rule?: string): BlamedSourceLine | null {
  const last = moments.at(-1)?.line ?? null;
  const traced = moments.find(({ divergence }) => divergence !== null)?.line ?? null;
  const blame = located ?? (rule === undefined || traced === null ? null : ({ line: traced, by: 'trace', function: rule } as const));
  return blame && { ...blame, effectLine: last === blame.line ? null : last };
}

function valuesOf({ node }: ReadonlyNodeView): NodeValues | null {
  if (node === null) return null;
  const { currentTerm: term, votedFor: vote, role, log, commitIndex } = node;
  return { term, vote, role, lastIndex: lastIndex(log), lastTerm: lastTerm(log), commitIndex };
}

function recordEvents({ simulation, divergences }: CheckedRun): RecordedEvent[] {
  const recorded: RecordedEvent[] = [];
  const values = new Map<NodeId | null, NodeValues>(simulation.observed.map((each) => [each.id, valuesOf(each) ?? {}]));
  const writing = new Set<NodeId>();
  const savedTerms = new Map(simulation.observed.map(({ id, disk }) => [id, disk.currentTerm]));
  simulation.onEvent((event, observed) => {
    const own = observed.find(({ id }) => id === event.node);
    const was = values.get(event.node) ?? {};
    const is = (own && valuesOf(own)) ?? was;
    let lost: DivergenceFromPaper | null = null;
    if (event.command?.type === 'restart') {
      const term = savedTerms.get(event.command.node) ?? 0;
      // An unfinished write may be lost, but the term that was already on disk may not.
      if (!writing.has(event.command.node)) lost = stateLostInCrash(was, is);
      if (Number(is.term) < term) lost ??= stateLostInCrash({ term }, is);
    }
    if (own) savedTerms.set(own.id, own.disk.currentTerm);
    recorded.push({ event, is, was, divergence: lost ?? divergences.get(event.id) ?? null });
    values.set(event.node, is);
    if (own?.node?.writes.length === 0) writing.delete(own.id);
    else if (own?.node) writing.add(own.id);
  });
  return recorded;
}

/**
 * Returns the term, vote or log that a node lost across a restart, as a divergence. Only meaningful if no disk write was in
 * progress when the node crashed.
 */
function stateLostInCrash(was: NodeValues, is: NodeValues): DivergenceFromPaper | null {
  const aspect = (['term', 'vote', 'lastIndex'] as const).find((each) => was[each] !== undefined && was[each] !== is[each]);
  return aspect === undefined ? null : { aspect, is: is[aspect] ?? null, paper: was[aspect] ?? null };
}

function keyMomentsOf(
  recorded: readonly RecordedEvent[],
  failure: FailureKind,
  mistake: RecordedEvent | null,
  partOfMistake: 'mistake' | 'deviation',
): Omit<CounterexampleKeyEvent, 'line'>[] {
  const end = happensAtOneEvent(failure) ? recorded.at(-1) : undefined;
  const first = mistake ?? end;
  if (first === undefined) return [];
  const effect = end && mistake ? findEffect(recorded, mistake, end) : undefined;
  const brokenPromise = end && findBrokenPromise(recorded, failure, first);
  const parts = new Map<RecordedEvent | undefined, CounterexampleKeyEvent['part']>();
  parts.set(brokenPromise, (brokenPromise?.event.id ?? 0) < first.event.id ? 'before' : 'effect');
  parts.set(effect, 'effect').set(end, 'harm');
  if (mistake !== null) parts.set(mistake, partOfMistake);
  parts.delete(undefined);
  // Keep at most three moments. A lost vote only becomes visible in the node's next reply, so keep that and drop the failure,
  // which the title already describes.
  if (parts.size > 3) parts.delete(mistake?.divergence?.aspect === 'vote' ? end : effect);
  return [...parts]
    .flatMap(([each, part]) => (each ? [{ event: each.event, part, divergence: each === mistake ? each.divergence : null }] : []))
    .sort((a, b) => a.event.id - b.event.id);
}

/**
 * Returns the later delivery at which the faulty node sent the message that led to the failure, by following the chain of causes
 * back from the failure.
 */
function findEffect(recorded: readonly RecordedEvent[], mistake: RecordedEvent, end: RecordedEvent): RecordedEvent | undefined {
  const causeOf = ({ event: { cause } }: RecordedEvent): RecordedEvent | undefined => recorded[(cause ?? 0) - 1];
  for (let at = causeOf(end); at !== undefined && at.event.id > mistake.event.id; at = causeOf(at)) {
    if (at.event.node === mistake.event.node && at.event.kind === 'deliver') return at;
  }
  return undefined;
}

/**
 * Returns the event that made the promise that the failure breaks: the first vote, the first leader of the term, or the commit.
 * Failing that, returns the event that the mistake undid or built on.
 */
function findBrokenPromise(
  recorded: readonly RecordedEvent[],
  failure: FailureKind,
  { event: { id, node }, divergence }: RecordedEvent,
): RecordedEvent | undefined {
  const changes = (aspect: ComparedOutputField): RecordedEvent[] => recorded.filter(({ is, was }) => is[aspect] !== was[aspect]);
  const own = (aspect: ComparedOutputField): RecordedEvent | undefined =>
    changes(aspect).findLast(({ event }) => event.node === node && event.id < id);
  const violation = failure.kind === 'violated' ? failure.violation : null;
  if (divergence?.aspect === 'vote' || violation?.property === 'One Vote') return own('vote');
  const detail = violation?.detail;
  if (detail?.kind === 'secondLeader') return changes('role').find(({ is }) => is.role === 'leader' && is.term === detail.term);
  const index = violation?.index ?? Infinity;
  const commit = changes('commitIndex').find(({ is }) => Number(is.commitIndex) >= index);
  if (commit !== undefined && commit !== recorded.at(-1)) return commit;
  return (
    (divergence === null ? undefined : own(divergence.aspect)) ??
    changes('role').findLast(({ is, event }) => is.role === 'leader' && event.id < id)
  );
}
