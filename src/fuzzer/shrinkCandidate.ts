/**
 * Represents a failing run as a list of moves from which the shrinker can remove any part, and replays such a list.
 *
 * A recorded run refers to messages by id, and ids change as soon as an earlier step is removed. So on a manual network a move
 * describes the message to deliver by its content, and the replay picks the most similar message in flight (as in DEMi, Scott et
 * al. 2016). For example, if removing an election lowers all later terms, the move "deliver RequestVote from S1 to S2 in term 3"
 * delivers S1's request for term 2 instead. A move that matches no message is skipped.
 */
import type { Message } from '../raft/messages.ts';
import type { Rules } from '../raft/rules.ts';
import { causalConeOf } from '../scenarios/schedule/causalCone.ts';
import { type EventWithExportContext, mapDuplicatesToOriginals, recordEventsForSchedule } from '../scenarios/schedule/record.ts';
import { shouldExportEvent } from '../scenarios/schedule/write.ts';
import type { RunCommand } from '../trace/command.ts';
import type { Envelope } from '../trace/event.ts';
import type { EventId, VirtualMs } from '../trace/ids.ts';
import { defaultDiskSettings, defaultNetworkSettings, type Run, type RunSetup } from '../trace/run.ts';
import { requireFollowersCatchUp } from './catchUp.ts';
import { requireConvergence } from './converge.ts';
import { repairAllFaults } from './repair.ts';
import type { LivenessGoal } from './fuzzTypes.ts';
import { requireLeaderInMajority } from './liveness.ts';
import { type DetectedFailure, type LivenessCheckStart, CheckedRun } from './checkedRun.ts';

export type ShrinkCandidateMove =
  /** Applies a command. In a timed run, `afterEvents` fixes its position among the events of the same instant. */
  | { readonly at: VirtualMs; readonly command: RunCommand; readonly afterEvents?: EventId }
  /** Delivers the message in flight that is most similar to `message`. If `again` is true, a copy stays in flight. */
  | { readonly at: VirtualMs; readonly message: Message; readonly again: boolean };

/** A version of a failing run that the shrinker can simplify and replay. */
export interface ShrinkCandidate {
  readonly setup: RunSetup;
  readonly moves: readonly ShrinkCandidateMove[];
  /** The time up to which a timed run continues, before its liveness check begins or it ends. */
  readonly until: VirtualMs;
  /** The liveness goal to check after the moves. Null if the moves themselves show the failure. */
  readonly wait: LivenessGoal | null;
}

/** A recorded run with its failure, and the point at which its last liveness check began. */
export interface FailedRun {
  readonly run: Run;
  readonly finding: DetectedFailure;
  readonly waiting: LivenessCheckStart | null;
}

/**
 * Converts a failed fuzzer run into a starting point for minimising it, which keeps the run's simulated message delays and
 * applies its commands at their original times.
 */
export function toTimedShrinkCandidate({
  run: { commands: all, version: _version, ...setup },
  finding,
  waiting,
}: FailedRun): ShrinkCandidate {
  const mark = finding.harm.kind === 'violated' || finding.harm.kind === 'stopped' ? null : waiting;
  const commands = all.slice(0, mark?.commands);
  const moves = commands.filter(({ afterEvents }) => afterEvents < finding.event).map(({ time, ...rest }) => ({ at: time, ...rest }));
  return { setup, moves, until: mark?.time ?? finding.time, wait: mark?.wait ?? null };
}

/**
 * Converts a failed run into two starting points for the shrinker, in which every delivery, timeout and disk write is an explicit
 * step. The first has only the events that caused the failure. The second has all events up to the failure.
 */
export function toExplicitStepCandidates({ run, finding: { event, harm } }: FailedRun, rules: Rules): ShrinkCandidate[] {
  const { commands, version: _version, ...setup } = run;
  const happenings = recordEventsForSchedule(new CheckedRun(setup, rules, commands, { compareSteps: null }).world, event);
  const named = harm.kind === 'violated' ? harm.violation.nodes : [];
  const latest = named.flatMap((id) => happenings.findLast((each) => each.event.node === id)?.event.id ?? []);
  const origins = mapDuplicatesToOriginals(happenings);
  const manualSetup = {
    ...setup,
    network: { ...defaultNetworkSettings, mode: 'manual' as const },
    disk: { ...defaultDiskSettings, mode: 'manual' as const },
  };
  return [causalConeOf(happenings, [event, ...latest]), happenings].map((part) => {
    const lastOf = new Map<number, EventWithExportContext>();
    const originOf = ({ id }: Envelope): number => origins.get(id) ?? id;
    for (const each of part)
      if (each.event.kind === 'deliver' && each.event.message !== null) lastOf.set(originOf(each.event.message), each);
    const moves = part.flatMap((each): ShrinkCandidateMove[] => {
      const { kind, message, time: at } = each.event;
      if (kind === 'deliver' && message !== null) return [{ at, message: message.message, again: lastOf.get(originOf(message)) !== each }];
      const command = commandFor(each);
      return command === null ? [] : [{ at, command }];
    });
    return { setup: manualSetup, moves, until: 0, wait: null };
  });
}

const WITH_CLOCKS = { targetEvent: null, timed: true, fromManual: false, reorders: false };
/**
 * Commands that a manual run doesn't need. An undelivered message needs no partition or drop, and a node that gets no input
 * needn't be frozen.
 */
const UNNEEDED_COMMANDS: ReadonlySet<RunCommand['type']> = new Set(['partition', 'cut', 'heal', 'drop', 'pause', 'resume', 'slow']);

function commandFor(happening: EventWithExportContext): RunCommand | null {
  const { event, before, completesWrite, clockDue } = happening;
  const { kind, command, node } = event;
  if (node === null) return null;
  if (kind === 'disk') return completesWrite ? { type: 'write', node } : null;
  if (kind === 'timer') {
    if (clockDue) return { type: 'timer', node, which: 'clock' };
    if (before?.leads === true) return { type: 'heartbeat', node };
    return before?.mayCampaign === true ? { type: 'campaign', node } : { type: 'timer', node, which: 'election' };
  }
  if (kind !== 'command' || command === null || UNNEEDED_COMMANDS.has(command.type) || !shouldExportEvent(happening, WITH_CLOCKS))
    return null;
  // A request to a frozen node waits in its inbox, and appears again as a later event when it is handled.
  if (before?.status === 'paused' && happening.opensRequest !== null) return null;
  return command.type === 'advance' ? { ...command, look: false } : command;
}

/**
 * Replays `candidate`, a simplified version of a failing fuzz run, until the first failure. `run` must be a fresh run with the
 * candidate's starting configuration. Returns the candidate's steps (moves) that could be applied, updated to what actually
 * happened. `afterMove` is called after each of them.
 */
export function playShrinkCandidate(run: CheckedRun, candidate: ShrinkCandidate, afterMove?: () => void): ShrinkCandidateMove[] {
  const applied =
    candidate.setup.network.mode === 'manual' ? playManual(run, candidate.moves, afterMove) : playTimed(run, candidate, afterMove);
  if (candidate.wait !== null && run.finding === null) checkLivenessGoal(run, candidate.wait);
  return applied;
}

/** Continues `run` until it reaches the liveness `goal`, such as electing a leader, and reports a failure to `run` if it doesn't. */
export function checkLivenessGoal(run: CheckedRun, goal: LivenessGoal): void {
  if (goal.for === 'leader') return requireLeaderInMajority(run, goal.core);
  if (goal.for === 'catchUp') return void requireFollowersCatchUp(run, goal);
  repairAllFaults(run);
  requireConvergence(run);
}

/**
 * Applies each command at its time. Among events of the same instant, keeps the command as close to its original position as the
 * removed moves allow.
 */
function playTimed(run: CheckedRun, { moves, until }: ShrinkCandidate, afterMove?: () => void): ShrinkCandidateMove[] {
  const { simulation } = run;
  const applied: ShrinkCandidateMove[] = [];
  let shift = 0;
  for (const move of moves) {
    if (!('command' in move)) continue;
    const { at, afterEvents, command } = move;
    for (let next = simulation.nextEventAt(); run.finding === null; next = simulation.nextEventAt()) {
      if (next === null || next > at || (next === at && simulation.eventCount >= (afterEvents ?? Infinity) + shift)) break;
      run.step(at);
    }
    if (run.finding !== null) break;
    if (simulation.now < at && (simulation.nextEventAt() ?? Infinity) > at) run.step(at);
    const before = simulation.eventCount;
    if (!run.apply(command)) continue;
    applied.push(afterEvents === undefined ? move : { ...move, afterEvents: before });
    shift = before - (afterEvents ?? before);
    afterMove?.();
  }
  run.runUntil(until);
  return applied;
}

function playManual(run: CheckedRun, moves: readonly ShrinkCandidateMove[], afterMove?: () => void): ShrinkCandidateMove[] {
  const { simulation } = run;
  const applied: ShrinkCandidateMove[] = [];
  const inFlight: Envelope[] = [];
  simulation.onEvent(({ sent, removed }) => {
    if (removed.length === 0) inFlight.push(...sent);
  });
  for (const move of moves) {
    if (run.finding !== null) break;
    simulation.advanceManualTime(move.at);
    if ('command' in move) {
      if (!run.apply(move.command)) continue;
      applied.push(move);
    } else {
      const [envelope] = inFlight.splice(indexOfMostSimilar(inFlight, move.message), 1);
      if (envelope === undefined) continue;
      if (move.again) run.apply({ type: 'duplicate', message: envelope.id });
      run.apply({ type: 'deliver', message: envelope.id });
      applied.push({ ...move, message: envelope.message });
    }
    run.runUntil(simulation.now);
    afterMove?.();
  }
  return applied;
}

/**
 * Returns the index of the message that has the same type, sender and receiver as `wanted`, and the most fields in common with
 * it. Returns `inFlight.length` if there is none.
 */
function indexOfMostSimilar(inFlight: readonly Envelope[], wanted: Message): number {
  let [best, bestScore] = [inFlight.length, -1];
  inFlight.forEach(({ message }, at) => {
    if (message.type !== wanted.type || message.from !== wanted.from || message.to !== wanted.to) return;
    let score = 0;
    for (const [field, value] of Object.entries(wanted)) {
      const other: unknown = Reflect.get(message, field);
      if (Array.isArray(value) ? Array.isArray(other) && other.length === value.length : other === value) score += 1;
    }
    if (score >= bestScore) [best, bestScore] = [at, score];
  });
  return best;
}
