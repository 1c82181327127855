/**
 * The fuzzer's main loop. It searches for a run in which a target fails, and returns it as a short, explained counterexample. The
 * target is user code, a known bug, a user's cluster configuration or the built-in Raft. Budgets count events instead of time, so
 * the same target, seed and budget give the same result on every machine.
 *
 * 1. Search. Execute random runs, checking every invariant after every event. A multi-armed bandit chooses the strategy (arm) for
 *    each run. Promising moments go into a corpus, and the `again` arm replays a run up to such a moment and continues it
 *    differently. A moment is promising if a node diverged from the paper there or, until any node has, if the cluster reached a
 *    new abstract state.
 * 2. Shrink. Reduce the first failing run to a few steps (shrink.ts) and explain them (explainCounterexample.ts).
 * 3. Polish. Search a little longer, and keep a new counterexample if it is more severe, or equally severe and shorter. Most of
 *    these runs ignore mild failures to see what they lead to, and those moments go into the corpus too.
 *
 * For example, with the known bug `clears-its-vote` a node forgets its vote when it steps down. The search may first catch a node
 * voting twice in one term, which breaks One Vote. Polishing then lets such runs continue, in the hope of showing the more severe
 * consequence: two leaders in one term.
 *
 *   const test = hunt({ bugs: ['clears-its-vote'] }, 1);
 *   let next = test.next();
 *   while (!next.done) next = test.next(); // the caller can show progress or cancel here
 *   next.value.counterexample?.scenario; // the steps that reproduce the failure
 */
import type { Pieces } from '../base/pieces.ts';
import { createPrng, nextBelow, type Prng } from '../base/prng.ts';
import type { EventId } from '../trace/names.ts';
import { defaultOptions, type RunSetup } from '../trace/run.ts';
import type { CodeLens } from './blame.ts';
import { explained } from './explainFind.ts';
import { beginning, type FuzzOptions, goOn } from './fuzzRun.ts';
import { Bandit, Leads, Novelty } from './guidance.ts';
import { type Harm, HUNT_EVENTS, type HuntBudget, type HuntFind, type HuntProgress, type HuntTarget } from './huntFind.ts';
import { gravity, GRAVEST, type Quarry, quarryOf } from './quarry.ts';
import { chance, pick } from './randomSetup.ts';
import { keptOf } from './replayFind.ts';
import { shrink } from './shrink.ts';
import type { FailedRun } from './shrinkTrial.ts';
import type { FuzzFinding } from './watchedRun.ts';

/** The default `polish` budget takes a second or two. */
const USUAL = { runs: Infinity, events: HUNT_EVENTS, polish: 100_000 };
/** While polishing, the most promising failed run is shrunk once per this many events. */
const ROUND_EVENTS = 12_000;
/** A run is abandoned after this many events, so that the fuzzer yields to its caller often. */
const RUN_EVENTS = 20_000;
/** The lower limit once a counterexample that is more than a lack of progress is known, because only a short run can improve on it. */
const POLISH_RUN_EVENTS = 2500;
const LONG_STEPS = 24;
const STREAM = 0x68756e74;

/**
 * Fuzzes a target: searches for a failing run, shrinks it, and then searches a while longer for a more severe or shorter one.
 * Yields its progress after each run, and returns the final progress with the best counterexample. With a `blameContext`, a
 * counterexample in user code names the responsible lines.
 * @throws RangeError for an unknown bug name
 */
export function* hunt(target: HuntTarget, seed: number, budget: HuntBudget = {}, lens?: CodeLens): Pieces<HuntProgress, HuntProgress> {
  const { runs, events, polish } = { ...USUAL, ...(budget.runs !== undefined && { events: Infinity }), ...budget };
  const search = new Search(quarryOf(target), createPrng(seed, STREAM), lens);
  while (search.find === null && search.runs < runs && search.events < events) {
    const failure = search.once();
    if (failure !== null) yield* search.consider(failure);
    yield search.progress(search.find === null ? 'searching' : 'polishing');
  }
  const found = search.events;
  // Polish four times as long while the counterexample has too many steps to read.
  const end = (): number => found + polish * (search.find !== null && stepsOf(search.find) > LONG_STEPS ? 4 : 1);
  while (search.find !== null && search.events < end()) {
    let best: Failure | null = null;
    for (const round = Math.min(end(), search.events + ROUND_EVENTS); search.events < round;) {
      const failure = search.once();
      if (failure !== null && (best === null || isAhead(failure.finding, best.finding))) best = failure;
      yield search.progress('polishing');
    }
    if (best !== null) yield* search.consider(best);
  }
  return search.progress('done');
}

interface Failure extends FailedRun {
  /** The run's number within the fuzz test, from 1. */
  readonly number: number;
}

function isAhead(one: FuzzFinding, other: FuzzFinding): boolean {
  return (gravity(one.harm) - gravity(other.harm) || other.event - one.event) > 0;
}

function stepsOf({ scenario }: HuntFind): number {
  return scenario.steps?.length ?? 0;
}

function isBetter(one: HuntFind, other: HuntFind): boolean {
  const nodes = ({ run }: HuntFind): number => run.cluster.nodes.length;
  return (
    (gravity(one.harm) - gravity(other.harm) || stepsOf(other) - stepsOf(one) || nodes(other) - nodes(one) || other.event - one.event) > 0
  );
}

/** Resets the snapshot chunk size to its default. A snapshot in many small chunks takes many steps, none of which shrinking can remove. */
function withWholeSnapshots({ cluster, ...drawn }: RunSetup): RunSetup {
  return { ...drawn, cluster: { ...cluster, options: { ...cluster.options, snapshotChunkBytes: defaultOptions.snapshotChunkBytes } } };
}

class Search {
  runs = 0;
  events = 0;
  find: HuntFind | null = null;
  #incomplete = 0;
  #unreproduced = 0;
  readonly #quarry: Quarry;
  readonly #prng: Prng;
  readonly #lens: CodeLens | undefined;
  readonly #bandit = new Bandit();
  readonly #leads = new Leads();
  readonly #novelty = new Novelty();
  readonly #passed = new Map<string, number>();
  /**
   * True once any node has diverged from the paper. From then on divergences guide the search, because they are a far better
   * guide than state coverage.
   */
  #hasDeparted = false;

  constructor(quarry: Quarry, prng: Prng, lens: CodeLens | undefined) {
    this.#quarry = quarry;
    this.#prng = prng;
    this.#lens = lens;
  }

  progress(phase: HuntProgress['phase']): HuntProgress {
    const evidence = { runs: this.runs, incomplete: this.#incomplete, unreproduced: this.#unreproduced };
    return { phase, ...evidence, events: this.events, arms: this.#bandit.records, find: this.find };
  }

  /**
   * Executes one more run, and updates the corpus and the scheduler. Returns the run if it failed at least as severely as the
   * best counterexample so far, otherwise null.
   */
  once(): Failure | null {
    const prng = this.#prng;
    const arm = this.#bandit.next(this.#leads.any);
    const options = this.#options();
    const lead = arm === 'again' ? this.#leads.take(prng) : null;
    const run =
      lead === null
        ? beginning(1 + nextBelow(prng, 999_999_999), arm === 'again' ? 'swarm' : arm, options)
        : goOn(lead.run, lead.event, prng, options, chance(prng, 0.25));
    const { simulation, finding } = run;
    const fresh = (event: number): boolean => event > (lead?.event ?? 0);
    const departed = run.infected.filter(fresh);
    this.#hasDeparted ||= departed.length > 0;
    const passed = this.#rarest(run.passed.filter(({ harm, event }) => fresh(event) && this.#quarry.counts(harm)));
    const news = this.#hasDeparted ? [] : this.#novelty.news;
    const marks = [passed, departed, news.slice(-1)].find((events) => events.length > 0) ?? [];
    const [first] = marks;
    if (first !== undefined) this.#leads.add(prng, simulation.run(), chance(prng, 0.5) ? first : pick(prng, marks));
    // Charge at least 10 events per run, so that the budget runs out even if runs have no events.
    const events = Math.max(10, simulation.eventCount);
    // A run that hits its event limit isn't a failure here. For the built-in Raft, `npm run fuzz` reports those, since it can
    // afford to wait for them.
    const failed = finding !== null && finding.harm.kind !== 'overlong';
    // A run that branches off from the corpus nearly always diverges again, so that earns a smaller reward.
    this.#bandit.paid(arm, events, departed.length > 0, (failed ? 3 : 0) + (first === undefined ? 0 : lead === null ? 1 : 0.5));
    this.runs += 1;
    if (!failed && (finding !== null || run.isUndecided)) this.#incomplete += 1;
    this.events += events;
    const least = this.find === null ? 0 : gravity(this.find.harm);
    return failed && gravity(finding.harm) >= least ? { run: simulation.run(), finding, waiting: run.waiting, number: this.runs } : null;
  }

  /**
   * Returns the events of the kind of ignored failure that the search has seen least often. That kind is the most likely to be
   * close to a more severe failure.
   */
  #rarest(passed: readonly FuzzFinding[]): EventId[] {
    const kinds = passed.map(({ harm }) => (harm.kind === 'violated' ? harm.violation.detail.kind : harm.kind));
    const times = (kind: string): number => this.#passed.get(kind) ?? 0;
    for (const kind of new Set(kinds)) this.#passed.set(kind, times(kind) + 1);
    const [rarest] = kinds.toSorted((a, b) => times(a) - times(b));
    return passed.filter((_, i) => kinds[i] === rarest).map(({ event }) => event);
  }

  #options(): FuzzOptions {
    const { rules, adapt, instead, counts, safetyOnly, keepsSetup } = this.#quarry;
    const known = this.find === null ? 0 : gravity(this.find.harm);
    // After a mild counterexample, most runs continue past mild failures to see whether they lead to a severe one.
    const least = known > 0 && (known === GRAVEST || chance(this.#prng, 0.7)) ? GRAVEST : 0;
    return {
      rules,
      adapt: this.find === null || keepsSetup ? adapt : (drawn) => adapt(withWholeSnapshots(drawn)),
      instead,
      counts: (harm: Harm) => counts(harm) && gravity(harm) >= least,
      spares: true,
      safetyOnly: safetyOnly || known > 0,
      mostEvents: known > 0 ? POLISH_RUN_EVENTS : RUN_EVENTS,
      ...(this.#hasDeparted ? {} : { watch: this.#novelty.watch }),
    };
  }

  /** Shrinks and explains a failed run, and keeps the counterexample if it is the best so far. */
  *consider(failure: Failure): Pieces<HuntProgress, void> {
    const { finding, number } = failure;
    const quarry = this.#quarry;
    const trial = yield* this.#told(shrink(quarry, failure));
    const kept = trial && (yield* this.#told(keptOf(quarry, trial, finding.harm)));
    if (trial === null || kept === null) {
      this.#unreproduced += 1;
      return;
    }
    const origin = { run: number, events: finding.event };
    const find = { ...(yield* this.#told(explained(quarry, trial.setup, kept, finding.harm))), origin };
    if (this.find !== null && !isBetter(find, this.find)) return;
    const hasLines = this.#lens !== undefined && trial.setup.cluster.code !== undefined;
    this.find = hasLines ? { ...(yield* this.#told(explained(quarry, trial.setup, kept, finding.harm, this.#lens))), origin } : find;
  }

  /**
   * Runs `work`, which yields the number of events that it has spent. Charges those to the budget and yields the fuzzer's
   * progress instead.
   */
  *#told<T>(pieces: Pieces<number | null, T>): Pieces<HuntProgress, T> {
    for (;;) {
      yield this.progress(this.find === null ? 'shrinking' : 'polishing');
      const next = pieces.next();
      if (next.done === true) return next.value;
      this.events += next.value ?? 0;
    }
  }
}
