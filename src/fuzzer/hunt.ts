/** One hunt, for code, a bug of the zoo, somebody's options, or the core. It follows from its target, seed and budget. */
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

/** Polishing takes a second or two. */
const USUAL = { runs: Infinity, events: HUNT_EVENTS, polish: 100_000 };
/** While polishing, the best of the runs that failed is made small after this many events. */
const ROUND_EVENTS = 12_000;
/** Of one run. It's given up after that, so that a piece stays short. */
const RUN_EVENTS = 20_000;
/** After a find, only a short run can be better. */
const POLISH_RUN_EVENTS = 2500;
const LONG_STEPS = 24;
const STREAM = 0x68756e74;

/**
 * Looks for a run in which something goes wrong, and then for a while for a worse or a shorter one. It yields after each run.
 * With a `lens`, a find in code names its lines.
 *
 * @throws RangeError for a bug that isn't in the zoo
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
  // A run that nobody would read is worth more time.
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
  /** Its place among the runs of the hunt. */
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

/** A snapshot in many chunks takes many steps, and none of them can be left out. */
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
  /** Some node has departed from the paper: from then on that guides the hunt, which is a far better guide than novelty. */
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

  /** One run more; gives it if it failed in a way that may be better than the find so far. */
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
    // A run without an event costs something too, and a hunt of nothing but those has to end.
    const events = Math.max(10, simulation.eventCount);
    // Of the core, a run without end is a find for `npm run fuzz`, which can wait for it.
    const failed = finding !== null && finding.harm.kind !== 'overlong';
    // Going on from a lead departs again nearly always, so that is no merit.
    this.#bandit.paid(arm, events, departed.length > 0, (failed ? 3 : 0) + (first === undefined ? 0 : lead === null ? 1 : 0.5));
    this.runs += 1;
    if (!failed && (finding !== null || run.isUndecided)) this.#incomplete += 1;
    this.events += events;
    const least = this.find === null ? 0 : gravity(this.find.harm);
    return failed && gravity(finding.harm) >= least ? { run: simulation.run(), finding, waiting: run.waiting, number: this.runs } : null;
  }

  /** The events of that kind of harm which the hunt has gone past least often: it's the closest to a worse one. */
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
    // After a mild find, most runs go on past what is mild, to see what comes of it.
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

  /** Makes a failure small, and keeps it if it's the best so far. */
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

  /** Work that yields the events that it has spent. */
  *#told<T>(pieces: Pieces<number | null, T>): Pieces<HuntProgress, T> {
    for (;;) {
      yield this.progress(this.find === null ? 'shrinking' : 'polishing');
      const next = pieces.next();
      if (next.done === true) return next.value;
      this.events += next.value ?? 0;
    }
  }
}
