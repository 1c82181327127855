/** Makes a failing run small: takes out whatever it fails without. */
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

/** Starting a run costs about as much as this many events. */
const START_EVENTS = 30;
const SHRINK_EVENTS = 50_000;
/** A replay that ends with a wait has many more events, and cheaper ones. */
const WAIT_TIMES = 3;
/** Between two pieces. */
const PIECE_EVENTS = 2000;

export function isLike(harm: Harm, wanted: Harm): boolean {
  return propertyOf(harm) === propertyOf(wanted) && gravity(harm) === gravity(wanted);
}

/** A fresh run that goes on past what is milder than `wanted`, if that is grave. */
export function runFor(quarry: Quarry, setup: RunSetup, wanted: Harm, terms: RunTerms = {}): WatchedRun {
  const counts = (harm: Harm): boolean => quarry.counts(harm) && (gravity(wanted) < GRAVEST || isLike(harm, wanted));
  return new WatchedRun(setup, quarry.rules, [], { counts, spares: true, compares: null, mostEvents: 60_000, ...terms });
}

/**
 * The smallest trial that a budget of replays comes to, in which the same property fails and the paper's rules
 * are clean. null: not even the run itself is like that. It yields the events that it has spent since it last did.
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
  // What is cheap and takes much away comes first, so that the many replays of `leaveOut` are short ones.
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
  /** Trials that didn't do: simplifiers offer the same again after each success. */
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

  /** Each simplifier in turn, until it has nothing more to give or has given this often. */
  *simplify(simplifiers: readonly Simplifier[], times: number): Pieces<number, void> {
    for (const simplifier of simplifiers) {
      for (let left = times; left > 0 && (yield* this.takeFirst(simplifier(this.best)));) left -= 1;
    }
  }

  /** Zeller's delta debugging, greedy: first many moves at once, in the end a message with its answer, and single ones. */
  *leaveOut(): Pieces<number, void> {
    for (let chunk = Math.ceil(this.best.moves.length / 2); chunk >= 1; chunk = chunk <= 4 ? chunk - 1 : Math.ceil(chunk / 2)) {
      for (let end = this.best.moves.length; end > 0 && this.goesOn;) {
        const from = Math.max(0, end - chunk);
        const took = yield* this.takeFirst([{ ...this.best, moves: this.best.moves.toSpliced(from, end - from) }]);
        end = Math.min(this.best.moves.length, took || chunk > 4 ? from : end - 1);
      }
    }
  }

  /** Makes the first of these that still fails the best; says whether one did. */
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
    // A start that is wrong in itself tells nothing about the nodes.
    if (finding === null || (passed[0] ?? finding).event === 0 || !isLike(finding.harm, this.#wanted)) return false;
    if (!run.isPaper && !this.#isCleanByThePaper(trial)) return false;
    this.best = { ...trial, moves, until: trial.wait === null ? Math.min(trial.until, finding.time) : trial.until };
    return true;
  }

  #isCleanByThePaper(trial: ShrinkTrial): boolean {
    const { setup, wait } = trial;
    // From empty logs the paper's rules are safe whatever happens.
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
