/**
 * Shrinks a failing fuzz run, often thousands of events long, to a few moves that a person can read. It repeatedly replays a
 * simpler candidate, and keeps it if the same property fails with the same severity and the paper's rules pass it. The second
 * condition stops shrinking from inventing a start state that is itself broken.
 *
 * 1. Remove chance. In a timed run, deleting one command shifts all later timers and latencies, and the failure is usually lost.
 *    So the run is first rewritten as explicit moves on a manual network (shrinkCandidate.ts), if possible with only the events
 *    that caused the failure. Liveness failures need time to pass, so they stay timed.
 * 2. Make the cheap, large cuts: drop routine heartbeats, make disks instant, and replace the early moves with the terms and logs
 *    that they left on the disks (simplifiers.ts).
 * 3. Alternate delta debugging, which removes ever smaller chunks of moves, with simplifying nodes, options, times and values.
 *    Stop when nothing changes or the budget of events is spent, so the result is small but not always minimal.
 *
 * For example, a five-node run in which a node forgets its vote on restart could shrink to three nodes and these moves:
 *
 *   campaign S1, deliver its request to S2, deliver the reply   // S1 leads term 1
 *   crash S2, restart S2                                        // S2 forgets its vote
 *   campaign S3, deliver its request to S2, deliver the reply   // S3 leads term 1 too
 */
import type { Pieces } from '../base/pieces.ts';
import type { RunSetup } from '../trace/run.ts';
import { type Harm, propertyOf } from './huntFind.ts';
import { gravity, GRAVEST, paperRun, type Quarry } from './quarry.ts';
import {
  fewerNodes,
  plainerStart,
  plainMoves,
  plainOptions,
  preparedStarts,
  quickDisks,
  roundTimes,
  type Simplifier,
  withoutRoutine,
} from './simpler.ts';
import { type FailedRun, play, timedTrial, type ShrinkTrial, trialsByHand } from './shrinkTrial.ts';
import { type RunTerms, WatchedRun } from './watchedRun.ts';

/** Starting a run costs about as much as this many events, and is charged to the budget accordingly. */
const START_EVENTS = 30;
const SHRINK_EVENTS = 50_000;
/** Liveness failures get this multiple of the budget, because their replays have many more, but cheaper, events. */
const WAIT_TIMES = 3;
/** Shrinking yields to its caller after about this many events. */
const PIECE_EVENTS = 2000;

/** Returns whether two failures violate the same property with the same severity. */
export function isLike(harm: Harm, wanted: Harm): boolean {
  return propertyOf(harm) === propertyOf(wanted) && gravity(harm) === gravity(wanted);
}

/**
 * Creates a fresh run for reproducing the failure `expected`. If that failure has the highest severity, the run ignores all other
 * failures, so that a milder one on the way doesn't end it early.
 */
export function runFor(quarry: Quarry, setup: RunSetup, wanted: Harm, terms: RunTerms = {}): WatchedRun {
  const counts = (harm: Harm): boolean => quarry.counts(harm) && (gravity(wanted) < GRAVEST || isLike(harm, wanted));
  return new WatchedRun(setup, quarry.rules, [], { counts, spares: true, compares: null, mostEvents: 60_000, ...terms });
}

/**
 * Returns the smallest candidate found within the budget that fails in the same way as `failed` and passes with the paper's
 * rules. Null if not even the original run meets these conditions. Yields regularly, with the number of events spent since the
 * previous yield.
 */
export function* shrink(quarry: Quarry, failed: FailedRun): Pieces<number, ShrinkTrial | null> {
  const { finding } = failed;
  const timed = timedTrial(failed);
  const shrinking = new Shrinking(quarry, timed, finding.harm, SHRINK_EVENTS * (timed.wait === null ? 1 : WAIT_TIMES));
  const starts = timed.wait === null && finding.event > 0 ? [...trialsByHand(failed, quarry.rules), timed] : [timed];
  if (!(yield* shrinking.takeFirst(starts, true))) return null;
  const ofSetup = quarry.keepsSetup ? [] : [plainOptions, fewerNodes];
  const prepared: Simplifier = (trial) => preparedStarts(trial, shrinking.fresh(trial));
  const routine: Simplifier = (trial) => withoutRoutine(trial, shrinking.fresh(trial));
  // Apply the cheap simplifiers that remove the most first, so that the many replays of `removeMoves` are short.
  yield* shrinking.simplify([routine, quickDisks, prepared], 1);
  yield* shrinking.simplify([roundTimes, ...ofSetup], 1);
  for (let before = ''; before !== shrinking.text && shrinking.goesOn;) {
    before = shrinking.text;
    yield* shrinking.leaveOut();
    yield* shrinking.simplify([quickDisks, prepared, ...ofSetup, roundTimes, plainerStart, plainMoves], Infinity);
  }
  yield shrinking.untold();
  return shrinking.best;
}

class Shrinking {
  best: ShrinkTrial;
  readonly #quarry: Quarry;
  readonly #wanted: Harm;
  readonly #mostEvents: number;
  #spent = 0;
  #told = 0;
  /** The keys of the short candidates already tried. Simplifiers offer the same candidates again after each success. */
  readonly #refused = new Set<string>();

  constructor(quarry: Quarry, first: ShrinkTrial, wanted: Harm, mostEvents: number) {
    this.best = first;
    this.#quarry = quarry;
    this.#wanted = wanted;
    this.#mostEvents = mostEvents;
  }

  get goesOn(): boolean {
    return this.#spent < this.#mostEvents;
  }

  get text(): string {
    return textOf(this.best);
  }

  untold(): number {
    const events = this.#spent - this.#told;
    this.#told = this.#spent;
    return events;
  }

  fresh({ setup }: ShrinkTrial): WatchedRun {
    const run = runFor(this.#quarry, setup, this.#wanted);
    this.#spent += START_EVENTS;
    run.simulation.onEvent(() => (this.#spent += 1));
    return run;
  }

  /** Applies each simplifier in turn, until it offers no failing candidate or has succeeded `times` times. */
  *simplify(simplifiers: readonly Simplifier[], times: number): Pieces<number, void> {
    for (const simplifier of simplifiers) {
      for (let left = times; left > 0 && (yield* this.takeFirst(simplifier(this.best)));) left -= 1;
    }
  }

  /**
   * Removes moves by greedy delta debugging (Zeller), working backwards from the end. Starts with half of the moves at once and
   * halves the chunk size. Chunks of up to four moves, such as a message with its reply, are tried at every position.
   */
  *leaveOut(): Pieces<number, void> {
    for (let chunk = Math.ceil(this.best.moves.length / 2); chunk >= 1; chunk = chunk <= 4 ? chunk - 1 : Math.ceil(chunk / 2)) {
      for (let end = this.best.moves.length; end > 0 && this.goesOn;) {
        const from = Math.max(0, end - chunk);
        const took = yield* this.takeFirst([{ ...this.best, moves: this.best.moves.toSpliced(from, end - from) }]);
        end = Math.min(this.best.moves.length, took || chunk > 4 ? from : end - 1);
      }
    }
  }

  /** Replaces `best` with the first of `candidates` that still fails. Returns whether there was one. */
  *takeFirst(candidates: Iterable<ShrinkTrial>, atAnyCost = false): Pieces<number, boolean> {
    for (const candidate of candidates) {
      if (!this.goesOn && !atAnyCost) return false;
      if (this.#spent - this.#told > PIECE_EVENTS) yield this.untold();
      const text = candidate.moves.length > 40 ? null : textOf(candidate);
      if (text !== null && this.#refused.has(text)) continue;
      if (text !== null) this.#refused.add(text);
      if (this.#take(candidate)) return true;
    }
    return false;
  }

  #take(trial: ShrinkTrial): boolean {
    const run = this.fresh(trial);
    const moves = play(run, trial);
    const { finding, passed } = run;
    // Reject a start state that already violates an invariant (at event 0), because it proves nothing about the nodes.
    if (finding === null || (passed[0] ?? finding).event === 0 || !isLike(finding.harm, this.#wanted)) return false;
    if (!run.isPaper && !this.#isCleanByThePaper(trial)) return false;
    this.best = { ...trial, moves, until: trial.wait === null ? Math.min(trial.until, finding.time) : trial.until };
    return true;
  }

  #isCleanByThePaper(trial: ShrinkTrial): boolean {
    const { setup, wait } = trial;
    // Starting from empty logs, the paper's rules are safe whatever happens, so no replay is needed.
    if (wait === null && setup.cluster.nodes.every(({ term }) => term === 0)) return true;
    const paper = paperRun(setup);
    play(paper, trial);
    this.#spent += START_EVENTS + paper.simulation.eventCount;
    return paper.finding === null;
  }
}

function textOf({ setup, ...rest }: ShrinkTrial): string {
  return JSON.stringify([{ ...setup, cluster: { ...setup.cluster, code: null } }, rest]);
}
