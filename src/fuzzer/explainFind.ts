/**
 * Turns a shrunk scenario into the counterexample that the user sees. Replays the scenario, picks up to three key moments that
 * explain the failure, and for user code finds the line to blame and a known bug that behaves the same way.
 */
import { present } from '../base/assert.ts';
import type { Pieces } from '../base/pieces.ts';
import { bugZoo } from '../bugs/zoo.ts';
import { lastIndex, lastTerm } from '../raft/log.ts';
import type { NodeId } from '../raft/types.ts';
import { exportScenario } from '../scenarios/export/export.ts';
import { exportedRun } from '../scenarios/export/exportedRun.ts';
import { setupDocument } from '../scenarios/export/writeRun.ts';
import type { ObservedNode, TraceEvent } from '../trace/event.ts';
import type { ClusterCode, RunSetup } from '../trace/run.ts';
import { blameByChange, type CodeLens, lineOfField, lineOfMistake, lineOfMoment, type PaperAsks } from './blame.ts';
import type { Departure, FindBlame, FindMoment, Harm, HuntFind, KeptFind, StepAspect } from './huntFind.ts';
import { type Quarry, quarryOf } from './quarry.ts';
import { playKept, playKeptWith } from './replayFind.ts';
import { runFor } from './shrink.ts';
import type { WatchedRun } from './watchedRun.ts';

type NodeValues = Partial<Record<StepAspect, Departure['is']>>;

/** An event with its node's state after it (`is`) and before it (`was`). A node that is down keeps its last known values. */
interface SeenEvent {
  readonly event: TraceEvent;
  readonly is: NodeValues;
  readonly was: NodeValues;
  readonly departure: Departure | null;
}

/**
 * Replays `steps` from `setup` and builds the counterexample with its key moments. The steps must reproduce the failure
 * `expected`. With a `blameContext`, also names the responsible lines of user code. Yields between expensive parts.
 */
export function* explained(
  quarry: Quarry,
  setup: RunSetup,
  steps: Omit<KeptFind, 'property'>,
  wanted: Harm,
  lens?: CodeLens,
): Pieces<null, Omit<HuntFind, 'origin'>> {
  const watched = runFor(quarry, setup, wanted, { compares: true });
  const seen = watch(watched);
  const { finding, simulation, passed, infected } = playKept(steps, watched);
  const { property, harm, event, time } = present(finding, 'the harm of a find');
  const whole = simulation.run();
  const run = { ...whole, commands: whole.commands.filter(({ afterEvents }) => afterEvents < event) };
  const kept = { ...steps, property };
  const { code } = setup.cluster;
  yield null;
  const changed = code === undefined || lens === undefined ? null : blameByChange(kept, code, lens.rightTexts);
  const ranThere = ({ event: { id } }: SeenEvent): boolean =>
    lens?.trace(run, id)?.lines.some(({ line }) => line === changed?.line) === true;
  yield null;
  const upTo = seen.slice(0, event);
  const mistake = mistakeIn(upTo, harm, changed === null ? null : ranThere) ?? upTo[(infected[0] ?? passed[0]?.event ?? 0) - 1] ?? null;
  const lineIn = ({ event: { id, command }, departure, part }: Omit<FindMoment, 'line'>): number | null => {
    if (code === undefined || lens === undefined) return null;
    if (departure !== null && command?.type === 'restart') return changed?.line ?? lineOfField(code.text, departure.aspect);
    const trace = lens.trace(run, id);
    if (trace === null) return null;
    if (part === 'mistake' && changed !== null && trace.lines.some(({ line }) => line === changed.line)) return changed.line;
    if (mistake === null || departure === null) return lineOfMoment(trace, mistake?.departure ?? null);
    const isLaterTerm = (mistake.event.message?.message.term ?? 0) > Number(mistake.was.term);
    return lineOfMistake(trace, departure, paperAsks(mistake, harm), isLaterTerm);
  };
  const moments = momentsOf(upTo, harm, mistake).map((moment) => ({ ...moment, line: lineIn(moment) }));
  const alike = code && lens && mistake && steps.wait === null ? yield* bugAlike(setup, kept, harm, mistake) : null;
  const scenario =
    steps.wait === null ? { ...steps.scenario, cluster: setupDocument(setup).cluster } : exportScenario(exportedRun(simulation, null));
  return { property, harm, run, event, time, scenario, kept, moments, blame: blameOf(changed, moments, harm), alike };
}

/**
 * Replays a counterexample after the user has changed the code. Returns the updated counterexample if the steps still fail, null
 * if they pass, and `'unknown'` if they couldn't be checked to the end.
 */
export function* findAgain(
  { kept, origin }: Pick<HuntFind, 'kept' | 'origin'>,
  code: ClusterCode,
  lens: CodeLens,
): Pieces<null, HuntFind | 'unknown' | null> {
  const { finding, simulation, isUndecided } = playKeptWith(kept, code);
  if (finding === null) return isUndecided ? 'unknown' : null;
  if (finding.harm.kind === 'overlong') return 'unknown';
  const { setup } = simulation;
  return { ...(yield* explained(quarryOf({ setup }), setup, kept, finding.harm, lens)), origin };
}

/**
 * Returns the name of a known bug that breaks the same property in the same steps, and first diverges from the paper in the same
 * way at the same node. Null if there is none.
 */
function* bugAlike(
  setup: RunSetup,
  kept: KeptFind,
  harm: Harm,
  { event: { node, kind }, departure }: SeenEvent,
): Pieces<null, string | null> {
  if (departure === null) return null;
  const { code: _code, ...cluster } = setup.cluster;
  for (const { name } of bugZoo) {
    yield null;
    const run = runFor(quarryOf({ bugs: [name] }), { ...setup, cluster: { ...cluster, bugs: [name] } }, harm, { compares: true });
    const seen = watch(run);
    const { finding } = playKept(kept, run);
    const first = seen.find((each) => each.departure !== null && !isCautious(each.departure));
    const isSame = first?.event.node === node && first.event.kind === kind && JSON.stringify(first.departure) === JSON.stringify(departure);
    if (isSame && finding?.property === kept.property) return name;
  }
  return null;
}

function blameOf(changed: Omit<FindBlame, 'effectLine'> | null, moments: readonly FindMoment[], harm: Harm): FindBlame | null {
  const last = moments.at(-1)?.line ?? null;
  // Unless a node threw an error or diverged from the paper, any line would be a guess.
  const traced = harm.kind === 'stopped' ? last : (moments.find(({ departure }) => departure !== null)?.line ?? null);
  const blame = changed ?? (traced === null ? null : ({ line: traced, by: 'trace' } as const));
  return blame && { ...blame, effectLine: last === blame.line ? null : last };
}

/**
 * Returns the condition that the paper checks in the diverging step and the user code presumably got wrong. Null if no check is
 * involved and the code only wrote a different value.
 */
function paperAsks({ event, was, departure }: SeenEvent, harm: Harm): PaperAsks | null {
  const message = event.message?.message;
  if (departure === null || departure.aspect === 'claims') return null;
  if (message === undefined) return event.command?.type === 'propose' ? 'role' : departure.is === 'leader' ? 'count' : null;
  const { aspect, is, paper } = departure;
  if (aspect === 'term' || message.term < Number(was.term)) return 'term';
  if (aspect === 'grants')
    return message.term === was.term && was.vote !== null && was.vote !== message.from ? 'votedFor' : is === true ? 'logs' : null;
  if (aspect === 'accepts') return 'logs';
  if (message.type === 'RequestVoteReply' && (is === 'leader' || paper === 'leader')) return message.voteGranted ? 'count' : 'granted';
  if (aspect !== 'commitIndex' || message.type !== 'AppendEntriesReply') return null;
  return harm.kind === 'violated' && harm.violation.detail.kind === 'commitsOfOldTerm' ? 'entryTerm' : 'count';
}

function valuesOf({ node }: ObservedNode): NodeValues | null {
  if (node === null) return null;
  const { currentTerm: term, votedFor: vote, role, log, commitIndex } = node;
  return { term, vote, role, lastIndex: lastIndex(log), lastTerm: lastTerm(log), commitIndex };
}

function watch({ simulation, departures }: WatchedRun): SeenEvent[] {
  const seen: SeenEvent[] = [];
  const values = new Map<NodeId | null, NodeValues>(simulation.observed.map((each) => [each.id, valuesOf(each) ?? {}]));
  const writing = new Set<NodeId>();
  simulation.onEvent((event, observed) => {
    const own = observed.find(({ id }) => id === event.node);
    const was = values.get(event.node) ?? {};
    const is = (own && valuesOf(own)) ?? was;
    const lost = event.command?.type === 'restart' && !writing.has(event.command.node) ? forgotten(was, is) : null;
    seen.push({ event, is, was, departure: lost ?? departures.get(event.id) ?? null });
    values.set(event.node, is);
    if (own?.node?.writes.length === 0) writing.delete(own.id);
    else if (own?.node) writing.add(own.id);
  });
  return seen;
}

/**
 * Returns the term, vote or log that a node lost across a restart, as a divergence. Only meaningful if no disk write was in
 * progress when the node crashed.
 */
function forgotten(was: NodeValues, is: NodeValues): Departure | null {
  const aspect = (['term', 'vote', 'lastIndex'] as const).find((each) => was[each] !== undefined && was[each] !== is[each]);
  return aspect === undefined ? null : { aspect, is: is[aspect] ?? null, paper: was[aspect] ?? null };
}

/**
 * Returns whether a divergence can only delay progress and not break safety: the node commits or applies later than the paper,
 * refuses something, or handles its timer differently.
 */
function isCautious({ aspect, is, paper }: Departure): boolean {
  if (aspect === 'commitIndex' || aspect === 'lastApplied') return Number(is) < Number(paper);
  return aspect === 'timer' || ((aspect === 'grants' || aspect === 'accepts') && is === false);
}

/** The maximum number of events that are searched for the blamed line. Tracing each one replays the run. */
const MOST_TRACED = 8;

/**
 * Returns the step to present as the mistake: the first one that diverges from the paper, preferring one in which the blamed line
 * ran. For a failure that happens at one event, conservative divergences count only if there are no others.
 */
function mistakeIn(seen: readonly SeenEvent[], harm: Harm, ranBlamed: ((seen: SeenEvent) => boolean) | null): SeenEvent | undefined {
  const all = seen.filter(({ departure }) => departure !== null);
  const bold = all.filter(({ departure }) => departure !== null && !isCautious(departure));
  const likely = isEvent(harm) && bold.length > 0 ? bold : all;
  // A restart that loses state explains more than the missing disk write before it.
  const restart = likely.find(({ event }) => event.command?.type === 'restart');
  return restart ?? (ranBlamed === null ? undefined : likely.slice(0, MOST_TRACED).find(ranBlamed)) ?? likely[0];
}

function isEvent(harm: Harm): boolean {
  return harm.kind === 'violated' || harm.kind === 'stopped';
}

function momentsOf(seen: readonly SeenEvent[], harm: Harm, mistake: SeenEvent | null): Omit<FindMoment, 'line'>[] {
  const end = isEvent(harm) ? seen.at(-1) : undefined;
  const first = mistake ?? end;
  if (first === undefined) return [];
  const effect = end && mistake ? effectOf(seen, mistake, end) : undefined;
  const witness = end && witnessOf(seen, harm, first);
  const parts = new Map<SeenEvent | undefined, FindMoment['part']>();
  parts.set(witness, (witness?.event.id ?? 0) < first.event.id ? 'before' : 'effect');
  parts.set(effect, 'effect').set(end, 'harm');
  if (mistake !== null) parts.set(mistake, 'mistake');
  parts.delete(undefined);
  // Keep at most three moments. A lost vote only becomes visible in the node's next reply, so keep that and drop the failure,
  // which the title already describes.
  if (parts.size > 3) parts.delete(mistake?.departure?.aspect === 'vote' ? end : effect);
  return [...parts]
    .flatMap(([each, part]) => (each ? [{ event: each.event, part, departure: part === 'mistake' ? each.departure : null }] : []))
    .sort((a, b) => a.event.id - b.event.id);
}

/**
 * Returns the later delivery at which the faulty node sent the message that led to the failure, by following the chain of causes
 * back from the failure.
 */
function effectOf(seen: readonly SeenEvent[], mistake: SeenEvent, end: SeenEvent): SeenEvent | undefined {
  const causeOf = ({ event: { cause } }: SeenEvent): SeenEvent | undefined => seen[(cause ?? 0) - 1];
  for (let at = causeOf(end); at !== undefined && at.event.id > mistake.event.id; at = causeOf(at)) {
    if (at.event.node === mistake.event.node && at.event.kind === 'deliver') return at;
  }
  return undefined;
}

/**
 * Returns the event that made the promise that the failure breaks: the first vote, the first leader of the term, or the commit.
 * Failing that, returns the event that the mistake undid or built on.
 */
function witnessOf(seen: readonly SeenEvent[], harm: Harm, { event: { id, node }, departure }: SeenEvent): SeenEvent | undefined {
  const changes = (aspect: StepAspect): SeenEvent[] => seen.filter(({ is, was }) => is[aspect] !== was[aspect]);
  const own = (aspect: StepAspect): SeenEvent | undefined => changes(aspect).findLast(({ event }) => event.node === node && event.id < id);
  const violation = harm.kind === 'violated' ? harm.violation : null;
  if (departure?.aspect === 'vote' || violation?.property === 'One Vote') return own('vote');
  const breach = violation?.detail;
  if (breach?.kind === 'secondLeader') return changes('role').find(({ is }) => is.role === 'leader' && is.term === breach.term);
  const index = violation?.index ?? Infinity;
  const commit = changes('commitIndex').find(({ is }) => Number(is.commitIndex) >= index);
  if (commit !== undefined && commit !== seen.at(-1)) return commit;
  return (
    (departure === null ? undefined : own(departure.aspect)) ??
    changes('role').findLast(({ is, event }) => is.role === 'leader' && event.id < id)
  );
}
