/**
 * Searches for one small repair that explains a failure.
 *
 * 1. The failing run's node histories are replayed, to find the steps that have faults.
 * 2. Every repair is tried at every place that ran in such a step, or that stored a value in an earlier one.
 * 3. A repair that removes a fault is kept if it adds none in the histories of other tests, and makes the failure disappear.
 *
 * A wrong value passes through several expressions, and repairing any of them would fix the one step. Other tests rule out those
 * that also feed correct results. Of the rest, the cheapest repair wins, and then the one that ran first, where the value arose.
 */
import type { Resumable } from '../../base/resumable.ts';
import type { NodeProgram } from '../../hosts/nodeProgram.ts';
import type { NodeInput } from '../../raft/contract.ts';
import type { ClusterUserCode } from '../../trace/run.ts';
import { type NodeHistory, sampleHistories } from './nodeHistories.ts';
import { type PlacedRepair, type ProbeValues, RepairableRaft } from './repairableRaft.ts';
import {
  type ComputedFact,
  computedFactOf,
  costOfRepair,
  expressionRepairs,
  factsOfStep,
  hasEffect,
  type Repair,
  statementRepairs,
  type StepFacts,
} from './repairs.ts';
import { copyReplayedNode, type ReplayedNode, type StepFault } from './stepFaults.ts';

/** One step of a history, as the unchanged code takes it. */
interface JudgedStep {
  readonly input: NodeInput;
  readonly order: number;
  readonly facts: StepFacts;
  readonly values: ProbeValues;
  readonly faults: readonly StepFault[];
  readonly startsPreVote: boolean;
}

/** A history, replayed with the unchanged code. It ends early at an error. */
interface JudgedHistory {
  readonly start: ReplayedNode;
  readonly steps: readonly JudgedStep[];
}

/** A step of a failing run that has faults. */
export interface FaultyStep extends JudgedStep {
  readonly history: JudgedHistory;
  readonly index: number;
  /** The kind of input and the faults. Steps with the same signature probably show the same mistake. */
  readonly signature: string;
  /** The last event in which a step has this signature. */
  readonly lastSeen: number;
}

/** A repair that removes a fault of one step. `left` counts the faults that the step still has. */
interface Candidate extends PlacedRepair {
  readonly left: number;
}

/** The most steps that may be replayed with a repair, for one source and for one faulty step. */
const MAX_STEPS = 8000;
const MAX_STEPS_PER_SEARCH = 4000;
/** The most repairs for which one search repeats the failing test. */
const MAX_CONFIRMATIONS = 6;
/** How many steps before a faulty one are searched for a value that was stored wrongly. */
const MAX_EARLIER_STEPS = 12;

const kindOf = (input: NodeInput): string => (input.kind === 'message' ? input.message.type : input.kind);
const signatureOf = ({ input, faults }: JudgedStep): string => `${kindOf(input)} ${faults.join()}`;

/** Returns whether a step with these faults shows the same mistake as `faulty`. */
function isAlike({ input }: JudgedStep, faults: readonly StepFault[], faulty: FaultyStep): boolean {
  return kindOf(input) === kindOf(faulty.input) && faults.some((fault) => faulty.faults.includes(fault));
}

export class RepairSearch {
  readonly raft: RepairableRaft;
  readonly #code: ClusterUserCode;
  readonly #unchanged: NodeProgram;
  readonly #mayChange: (line: number) => boolean;
  #sample: (JudgedHistory & { readonly hasPassed: boolean })[] | null = null;
  /** The number of steps replayed with a repair. It measures work in the same way on every machine. */
  #spent = 0;

  /** `mayChange` says which lines may be repaired. */
  constructor(code: ClusterUserCode, mayChange: (line: number) => boolean) {
    this.raft = new RepairableRaft(code.text);
    this.#code = code;
    this.#unchanged = this.raft.programWith(code, null);
    this.#mayChange = mayChange;
  }

  #judge(history: NodeHistory): JudgedHistory {
    const start = { node: history.start, ballots: new Map() };
    const replayed = copyReplayedNode(start);
    const steps: JudgedStep[] = [];
    for (const { input, order } of history.steps) {
      const facts = factsOfStep(replayed.node, input);
      const values: ProbeValues = new Map();
      const faults = this.raft.step(this.#unchanged, replayed, input, values);
      steps.push({ input, order, facts, values, faults, startsPreVote: input.kind !== 'message' && replayed.node.role === 'preCandidate' });
      if (faults.includes('error')) break;
    }
    return { start, steps };
  }

  #sampled(): readonly (JudgedHistory & { readonly hasPassed: boolean })[] {
    this.#sample ??= sampleHistories(this.#code, this.raft.module.snapshots).map(({ history, hasPassed }) => ({
      ...this.#judge(history),
      hasPassed,
    }));
    return this.#sample;
  }

  /**
   * Returns the first faulty step with each signature, in the order of the run. Those whose signature also occurs in a test that
   * passes may only be the code's style, so they come last, starting with the one nearest to the failure.
   */
  findFaultySteps(histories: readonly NodeHistory[]): FaultyStep[] {
    const seen = new Set<string>();
    const all = histories
      .map((history) => this.#judge(history))
      .flatMap((history) =>
        history.steps.flatMap((step, index) =>
          step.faults.length === 0 ? [] : [{ ...step, history, index, signature: signatureOf(step) }],
        ),
      )
      .sort((a, b) => a.order - b.order);
    const lastSeen = new Map(all.map(({ signature, order }) => [signature, order]));
    const steps = all
      .filter(({ signature }) => !seen.has(signature) && seen.add(signature))
      .map((step) => ({ ...step, lastSeen: lastSeen.get(step.signature) ?? step.order }));
    if (steps.length === 0) return [];
    const tolerated = new Set(this.#sampled().flatMap((history) => (history.hasPassed ? history.steps.map(signatureOf) : [])));
    const isTolerated = ({ signature }: FaultyStep): boolean => tolerated.has(signature);
    return [...steps.filter((step) => !isTolerated(step)), ...steps.filter(isTolerated).reverse()];
  }

  /** Returns the node just before the given step of a history. */
  nodeBefore({ start, steps }: JudgedHistory, index: number): ReplayedNode {
    const replayed = copyReplayedNode(start);
    for (const { input } of steps.slice(0, index)) this.raft.step(this.#unchanged, replayed, input);
    return replayed;
  }

  /** Returns the repairs for a point, grouped so that those in a group act alike on the values that the point had in the step. */
  #repairsAt(index: number, { values, facts }: JudgedStep): Repair[][] {
    const [point, seen = []] = [this.raft.points[index], values.get(index)];
    if (point === undefined || !this.#mayChange(point.line)) return [];
    const isStatement = point.is === 'action' || point.is === 'statement';
    const repairs = isStatement ? statementRepairs(point, facts, this.raft.module.savesByHand) : expressionRepairs(point, seen[0], facts);
    const groups = new Map<unknown, Repair[]>();
    for (const repair of repairs.filter((each) => hasEffect(each, seen, facts))) {
      const results = repair.acts === true ? null : seen.map((value) => repair.apply(value as never, facts));
      const key = results === null || results.some((each) => typeof each === 'object') ? repair : repair.hook + results.map(String).join();
      groups.set(key, [...(groups.get(key) ?? []), repair]);
    }
    return [...groups.values()];
  }

  /** Replays steps with a repair, on a copy of `start`. Returns the faults of each, or null if a step gains a fault. */
  #replay({ start, steps }: JudgedHistory, placed: PlacedRepair): StepFault[][] | null {
    const program = this.raft.programWith(this.#code, placed);
    const replayed = copyReplayedNode(start);
    const found: StepFault[][] = [];
    for (const { input, faults, startsPreVote } of steps) {
      this.#spent += 1;
      const now = this.raft.step(program, replayed, input);
      // An error hides a step's other faults, so those that appear in its place aren't new.
      if (!faults.includes('error') && now.some((fault) => !faults.includes(fault))) return null;
      // Switching pre-vote off would hide any mistake in it.
      if (startsPreVote && replayed.node.role !== 'preCandidate') return null;
      found.push(now);
      if (now.includes('error')) break;
    }
    return found;
  }

  /** Returns the repairs that remove a fault of the step. With `isEarlier`, it tries the steps before it instead of the step itself. */
  *#findCandidates({ history, index, values, faults }: FaultyStep, isEarlier: boolean, limit: number): Resumable<null, Candidate[]> {
    const tried = new Set(isEarlier ? values.keys() : []);
    const mayTry = (point: number): boolean =>
      !tried.has(point) && (!isEarlier || /stored|action/.test(this.raft.points[point]?.is ?? '')) && this.#spent < limit;
    const [first, last] = isEarlier ? [Math.max(0, index - MAX_EARLIER_STEPS), index - 1] : [index, index];
    const candidates: Candidate[] = [];
    for (let at = last; at >= first; at -= 1) {
      const steps = history.steps.slice(at, index + 1);
      const [step] = steps;
      const points = [...(step?.values.keys() ?? [])].filter(mayTry);
      if (step === undefined || points.length === 0) continue;
      const part = { start: this.nodeBefore(history, at), steps };
      for (const point of points) {
        for (const group of mayTry(point) ? this.#repairsAt(point, step) : []) {
          const left = group[0] && this.#replay(part, { point, repair: group[0] })?.at(-1);
          if (left !== undefined && faults.some((fault) => !left.includes(fault)))
            candidates.push(...group.map((repair) => ({ point, repair, left: left.length })));
        }
        tried.add(point);
        yield null;
      }
    }
    return candidates;
  }

  /** Sorts candidates from the likeliest explanation to the least likely, and drops those that would rewrite a correct condition. */
  #rank(candidates: readonly Candidate[], histories: readonly JudgedHistory[]): Candidate[] {
    const steps = histories.flatMap((history) => history.steps);
    const factAt = (point: number): ComputedFact | null =>
      computedFactOf(steps.map(({ values, facts }) => [values.get(point) ?? [], facts]));
    const factsAround = (part: number): ComputedFact[] =>
      this.raft.points.flatMap(({ firstPart }, point) => (firstPart <= part && part <= point ? (factAt(point) ?? []) : []));
    const facts = new Map([...new Set(candidates.map(({ point }) => point))].map((point) => [point, factsAround(point)]));
    return candidates
      .flatMap((each) => {
        const point = this.raft.points[each.point];
        const cost = point === undefined ? Infinity : costOfRepair(each.repair, point, facts.get(each.point) ?? []);
        return cost === Infinity ? [] : [{ ...each, cost }];
      })
      .sort((a, b) => a.left - b.left || a.cost - b.cost);
  }

  /**
   * Returns how many steps of the histories still have the faults of `faulty` after a repair. Returns null if that is more than
   * `most`, or if it adds a fault. A history that refutes a repair moves to the front, because it may refute the next one too.
   */
  #countRemaining(histories: JudgedHistory[], placed: PlacedRepair, faulty: FaultyStep, most: number): number | null {
    let remaining = 0;
    for (const [at, history] of histories.entries()) {
      const { steps } = history;
      const isChanged = steps.some(({ values, facts }) => hasEffect(placed.repair, values.get(placed.point) ?? [], facts));
      const found = isChanged ? this.#replay(history, placed) : steps.map(({ faults }) => faults);
      remaining += steps.filter((step, i) => isAlike(step, found?.[i] ?? [], faulty)).length;
      if (found !== null && remaining <= most) continue;
      histories.unshift(...histories.splice(at, 1));
      return null;
    }
    return remaining;
  }

  /** Returns the best repair for a faulty step that `isFixedBy` confirms, or null. */
  *findRepair(step: FaultyStep, isFixedBy: (placed: PlacedRepair) => boolean): Resumable<null, PlacedRepair | null> {
    const limit = Math.min(MAX_STEPS, this.#spent + MAX_STEPS_PER_SEARCH);
    let best: { readonly placed: PlacedRepair; readonly remaining: number } | null = null;
    let confirmations = 0;
    for (const isEarlier of [false, true]) {
      const candidates = yield* this.#findCandidates(step, isEarlier, limit);
      if (candidates.length === 0) continue;
      const histories = [step.history, ...this.#sampled()];
      for (const placed of this.#rank(candidates, histories)) {
        if (this.#spent >= limit || confirmations >= MAX_CONFIRMATIONS) break;
        const remaining: number | null = this.#countRemaining(histories, placed, step, (best?.remaining ?? Infinity) - 1);
        yield null;
        if (remaining === null) continue;
        confirmations += 1;
        if (isFixedBy(placed)) best = { placed, remaining };
        if (best?.remaining !== 0) continue;
        // In a single history, one of Raft's numbers often fits by chance. The sample must show the same fault.
        const isRepeated = this.#sampled().some(({ steps }) => steps.some((each) => isAlike(each, each.faults, step)));
        return placed.repair.way === 'replaces' && !isRepeated ? { ...placed, isDoubtful: true } : placed;
      }
    }
    return best && { ...best.placed, isDoubtful: true };
  }
}
