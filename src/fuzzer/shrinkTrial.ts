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
import { coneOf } from '../scenarios/schedule/schedule.ts';
import { type Happening, originsOf, record } from '../scenarios/schedule/record.ts';
import { isCarriedOver } from '../scenarios/schedule/write.ts';
import type { RunCommand } from '../trace/command.ts';
import type { Envelope } from '../trace/event.ts';
import type { EventId, VirtualMs } from '../trace/names.ts';
import { defaultDisk, defaultNetwork, type Run, type RunSetup } from '../trace/run.ts';
import { requireCatchUp } from './catchUp.ts';
import { converge, healAll } from './converge.ts';
import type { FindWait } from './huntFind.ts';
import { requireLeaderOf } from './liveness.ts';
import { type FuzzFinding, type WaitMark, WatchedRun } from './watchedRun.ts';

export type TrialMove =
  /** Applies a command. In a timed run, `afterEvents` fixes its position among the events of the same instant. */
  | { readonly at: VirtualMs; readonly command: RunCommand; readonly afterEvents?: EventId }
  /** Delivers the message in flight that is most similar to `message`. If `again` is true, a copy stays in flight. */
  | { readonly at: VirtualMs; readonly message: Message; readonly again: boolean };

/** A version of a failing run that the shrinker can simplify and replay. */
export interface ShrinkTrial {
  readonly setup: RunSetup;
  readonly moves: readonly TrialMove[];
  /** The time up to which a timed run continues, before its liveness check begins or it ends. */
  readonly until: VirtualMs;
  /** The liveness goal to check after the moves. Null if the moves themselves show the failure. */
  readonly wait: FindWait | null;
}

/** A recorded run with its failure, and the point at which its last liveness check began. */
export interface FailedRun {
  readonly run: Run;
  readonly finding: FuzzFinding;
  readonly waiting: WaitMark | null;
}

/** Converts a failed run into a candidate that keeps its timed network and applies its commands at their original times. */
export function timedTrial({ run: { commands: all, version: _version, ...setup }, finding, waiting }: FailedRun): ShrinkTrial {
  const mark = finding.harm.kind === 'violated' || finding.harm.kind === 'stopped' ? null : waiting;
  const commands = all.slice(0, mark?.commands);
  const moves = commands.filter(({ afterEvents }) => afterEvents < finding.event).map(({ time, ...rest }) => ({ at: time, ...rest }));
  return { setup, moves, until: mark?.time ?? finding.time, wait: mark?.wait ?? null };
}

/**
 * Converts a failed run into two candidates with a manual network and manual disks, in which every delivery, timeout and disk
 * write is an explicit move. The first has only the events that caused the failure. The second has all events up to the failure.
 */
export function trialsByHand({ run, finding: { event, harm } }: FailedRun, rules: Rules): ShrinkTrial[] {
  const { commands, version: _version, ...setup } = run;
  const happenings = record(new WatchedRun(setup, rules, commands, { compares: null }).world, event);
  const named = harm.kind === 'violated' ? harm.violation.nodes : [];
  const latest = named.flatMap((id) => happenings.findLast((each) => each.event.node === id)?.event.id ?? []);
  const origins = originsOf(happenings);
  const byHand = { ...setup, network: { ...defaultNetwork, mode: 'manual' as const }, disk: { ...defaultDisk, mode: 'manual' as const } };
  return [coneOf(happenings, [event, ...latest]), happenings].map((part) => {
    const lastOf = new Map<number, Happening>();
    const originOf = ({ id }: Envelope): number => origins.get(id) ?? id;
    for (const each of part)
      if (each.event.kind === 'deliver' && each.event.message !== null) lastOf.set(originOf(each.event.message), each);
    const moves = part.flatMap((each): TrialMove[] => {
      const { kind, message, time: at } = each.event;
      if (kind === 'deliver' && message !== null) return [{ at, message: message.message, again: lastOf.get(originOf(message)) !== each }];
      const command = commandFor(each);
      return command === null ? [] : [{ at, command }];
    });
    return { setup: byHand, moves, until: 0, wait: null };
  });
}

const WITH_CLOCKS = { led: null, timed: true, fromManual: false, gathers: false };
/**
 * Commands that a manual run doesn't need. An undelivered message needs no partition or drop, and a node that gets no input
 * needn't be frozen.
 */
const NEEDLESS: ReadonlySet<RunCommand['type']> = new Set(['partition', 'cut', 'heal', 'drop', 'pause', 'resume', 'slow']);

function commandFor(happening: Happening): RunCommand | null {
  const { event, before, completesWrite, clockDue } = happening;
  const { kind, command, node } = event;
  if (node === null) return null;
  if (kind === 'disk') return completesWrite ? { type: 'write', node } : null;
  if (kind === 'timer') {
    if (clockDue) return { type: 'timer', node, which: 'clock' };
    if (before?.leads === true) return { type: 'heartbeat', node };
    return before?.mayCampaign === true ? { type: 'campaign', node } : { type: 'timer', node, which: 'election' };
  }
  if (kind !== 'command' || command === null || NEEDLESS.has(command.type) || !isCarriedOver(happening, WITH_CLOCKS)) return null;
  // A request to a frozen node waits in its inbox, and appears again as a later event when it is handled.
  if (before?.status === 'paused' && happening.opensRequest !== null) return null;
  return command.type === 'advance' ? { ...command, look: false } : command;
}

/**
 * Plays `candidate` on `run`, which must be a fresh run of its setup, until the first failure. Returns the moves that could be
 * applied, updated to what actually happened. `afterMove` is called after each of them.
 */
export function play(run: WatchedRun, trial: ShrinkTrial, afterMove?: () => void): TrialMove[] {
  const made = trial.setup.network.mode === 'manual' ? playByHand(run, trial.moves, afterMove) : playTimed(run, trial, afterMove);
  if (trial.wait !== null && run.finding === null) awaitEnd(run, trial.wait);
  return made;
}

/** Continues `run` until it reaches the liveness goal, and reports a failure to `run` if it doesn't. */
export function awaitEnd(run: WatchedRun, wait: FindWait): void {
  if (wait.for === 'leader') return requireLeaderOf(run, wait.core);
  if (wait.for === 'catchUp') return void requireCatchUp(run, wait);
  healAll(run);
  converge(run);
}

/**
 * Applies each command at its time. Among events of the same instant, keeps the command as close to its original position as the
 * removed moves allow.
 */
function playTimed(run: WatchedRun, { moves, until }: ShrinkTrial, afterMove?: () => void): TrialMove[] {
  const { simulation } = run;
  const made: TrialMove[] = [];
  let shift = 0;
  for (const move of moves) {
    if (!('command' in move)) continue;
    const { at, afterEvents, command } = move;
    for (let next = simulation.nextEventAt(); run.finding === null; next = simulation.nextEventAt()) {
      if (next === null || next > at || (next === at && simulation.eventCount >= (afterEvents ?? Infinity) + shift)) break;
      run.one(at);
    }
    if (run.finding !== null) break;
    if (simulation.now < at && (simulation.nextEventAt() ?? Infinity) > at) run.one(at);
    const before = simulation.eventCount;
    if (!run.give(command)) continue;
    made.push(afterEvents === undefined ? move : { ...move, afterEvents: before });
    shift = before - (afterEvents ?? before);
    afterMove?.();
  }
  run.to(until);
  return made;
}

function playByHand(run: WatchedRun, moves: readonly TrialMove[], afterMove?: () => void): TrialMove[] {
  const { simulation } = run;
  const made: TrialMove[] = [];
  const flying: Envelope[] = [];
  simulation.onEvent(({ sent, removed }) => {
    if (removed.length === 0) flying.push(...sent);
  });
  for (const move of moves) {
    if (run.finding !== null) break;
    simulation.passTo(move.at);
    if ('command' in move) {
      if (!run.give(move.command)) continue;
      made.push(move);
    } else {
      const [envelope] = flying.splice(mostLike(flying, move.message), 1);
      if (envelope === undefined) continue;
      if (move.again) run.give({ type: 'duplicate', message: envelope.id });
      run.give({ type: 'deliver', message: envelope.id });
      made.push({ ...move, message: envelope.message });
    }
    run.to(simulation.now);
    afterMove?.();
  }
  return made;
}

/**
 * Returns the index of the message that has the same type, sender and receiver as `wanted`, and the most fields in common with
 * it. Returns `inFlight.length` if there is none.
 */
function mostLike(flying: readonly Envelope[], wanted: Message): number {
  let [best, most] = [flying.length, -1];
  flying.forEach(({ message }, at) => {
    if (message.type !== wanted.type || message.from !== wanted.from || message.to !== wanted.to) return;
    let same = 0;
    for (const [field, value] of Object.entries(wanted)) {
      const other: unknown = Reflect.get(message, field);
      if (Array.isArray(value) ? Array.isArray(other) && other.length === value.length : other === value) same += 1;
    }
    if (same >= most) [best, most] = [at, same];
  });
  return best;
}
