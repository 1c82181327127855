/**
 * Shows the consequences of a learner's implementation of one Raft rule. Each predefined scenario is run once with that rule and
 * once with the reference rule, and the two runs are compared.
 */
import { assertDefined } from '../../base/assert.ts';
import { SimulationHarness } from '../../hosts/inline/harness.ts';
import { BuiltInRaftProgram } from '../../hosts/nodeProgram.ts';
import { Simulation } from '../../simulation/simulation.ts';
import { startSameThreadRun, runToEventCount } from '../../hosts/inline/sameThreadHost.ts';
import { paperRules } from '../../raft/rules.ts';
import type { NodeId, ClientRequestKind } from '../../raft/types.ts';
import { decodeScenario } from '../../scenarios/decode/decode.ts';
import { runScenario } from '../../scenarios/runner.ts';
import { minimalFailureReasonFormatter } from '../../scenarios/decodedScenario.ts';
import { StepFailure } from '../../scenarios/world.ts';
import type { EventId, VirtualMs } from '../../trace/ids.ts';
import type { ReadonlyNodeView } from '../../trace/event.ts';
import type { Run } from '../../trace/run.ts';
import type { Violation } from '../../trace/verdict.ts';
import { exampleRunScenarioJson } from './knownRuns.ts';
import {
  callRuleImplementation,
  compareRuleWithReference,
  type RuleTestCaseResult,
  UnusableRuleReturnValue,
  type RuleImplementation,
} from './ruleCases.ts';
import type { RuleExercise } from './ruleExercises.ts';

/** What goes wrong in a run because of a learner's rule. */
export type LearnerRuleFailure =
  | { readonly kind: 'broken'; readonly violation: Violation }
  /** A node stopped, because the rule threw or returned something that the core couldn't use. */
  | { readonly kind: 'stopped'; readonly node: NodeId }
  /** The nodes exchange messages without end. */
  | { readonly kind: 'endless' }
  /** The cluster has no leader, although it has one with the reference rule. */
  | { readonly kind: 'leaderless' }
  /** This client request doesn't succeed, although it does with the reference rule. */
  | { readonly kind: 'unanswered'; readonly op: ClientRequestKind }
  /** This node commits nothing, although it does with the reference rule. */
  | { readonly kind: 'behind'; readonly node: NodeId };

/** One call of a Raft rule's function that occurred during a run, with the node and event that made it. */
export interface ObservedRuleCall extends RuleTestCaseResult {
  readonly node: NodeId;
  readonly event: EventId;
}

/** The result of running one of an exercise's predefined scenarios with the Raft rule that a learner wrote. */
export interface RuleScenarioOutcome {
  /** The scenario's name in knownRuns.ts. */
  readonly name: string;
  /** The run, without the learner's source. The caller adds that before showing it. */
  readonly run: Run;
  readonly events: EventId;
  /**
   * The most instructive call of the rule: the first wrong one, or else the first that the most common mistake would get wrong,
   * or else the last.
   */
  readonly call: ObservedRuleCall | null;
  /** What went wrong, or null if the run ends as well as it does with the reference rule. */
  readonly failure: LearnerRuleFailure | null;
}

/** A run counts as leaderless after this many maximum election timeouts without a leader, as it does for the known bugs. */
const LEADERLESS_TIMEOUTS = 10;
/** A run counts as endless once it has this many times the events of the reference run, plus `ENDLESS_EXTRA_EVENTS`. */
const ENDLESS_FACTOR = 5;
const ENDLESS_EXTRA_EVENTS = 500;

interface ScenarioResult extends Omit<RuleScenarioOutcome, 'failure'> {
  readonly violation: Violation | null;
  readonly stopped: NodeId | null;
  readonly isEndless: boolean;
  readonly isLeaderless: boolean;
  readonly answered: readonly ClientRequestKind[];
  /** The nodes whose commit index has advanced. */
  readonly committing: readonly NodeId[];
}

/**
 * Runs the exercise's scenarios with a learner's rule, and returns the first that fails, or the first one tried if none does.
 * `first` names a scenario to try before the others.
 */
export function findScenarioExposingMistake(exercise: RuleExercise, userRule: RuleImplementation, first?: string): RuleScenarioOutcome {
  const outcomes: RuleScenarioOutcome[] = [];
  for (const name of new Set([...exercise.runs.filter((run) => run === first), ...exercise.runs])) {
    const outcome = compareWithReference(exercise, userRule, name);
    if (outcome.failure !== null) return outcome;
    outcomes.push(outcome);
  }
  return assertDefined(outcomes[0], 'a run of the exercise');
}

function compareWithReference(exercise: RuleExercise, userRule: RuleImplementation, name: string): RuleScenarioOutcome {
  const reference = runWithRule(exercise, paperRules[exercise.rule] as RuleImplementation, name, Infinity);
  const actual = runWithRule(exercise, userRule, name, ENDLESS_EXTRA_EVENTS + ENDLESS_FACTOR * reference.events);
  return { name, run: actual.run, events: actual.events, call: actual.call, failure: failureOf(actual, reference) };
}

/**
 * Replays a fuzzer counterexample up to `event`, and returns the most instructive call in it of the Raft rule that the user
 * wrote, or null if there was none.
 */
export function findInstructiveRuleCall(
  exercise: RuleExercise,
  userRule: RuleImplementation,
  run: Run,
  event: EventId,
): ObservedRuleCall | null {
  const recorder = new RuleCallRecorder(exercise, userRule);
  const { simulation, host } = startSameThreadRun(run, run.commands, { ...paperRules, [exercise.rule]: recorder.callRule });
  simulation.onEvent(({ id, node }) => recorder.afterEvent(id, node));
  runToEventCount(simulation, host, event);
  return recorder.bestCall;
}

function failureOf(actual: ScenarioResult, reference: ScenarioResult): LearnerRuleFailure | null {
  if (actual.violation !== null) return { kind: 'broken', violation: actual.violation };
  if (actual.stopped !== null) return { kind: 'stopped', node: actual.stopped };
  if (actual.isEndless) return { kind: 'endless' };
  if (actual.isLeaderless && !reference.isLeaderless) return { kind: 'leaderless' };
  const op = reference.answered.find((each) => !actual.answered.includes(each));
  if (op !== undefined) return { kind: 'unanswered', op };
  const node = reference.committing.find((each) => !actual.committing.includes(each));
  return node === undefined ? null : { kind: 'behind', node };
}

function runWithRule(exercise: RuleExercise, userRule: RuleImplementation, name: string, maxEvents: number): ScenarioResult {
  const scenario = decodeScenario(exampleRunScenarioJson(name));
  const setup = { ...scenario.setup, cluster: { ...scenario.setup.cluster, bugs: [] } };
  const recorder = new RuleCallRecorder(exercise, userRule);
  const program = new BuiltInRaftProgram({ ...paperRules, [exercise.rule]: recorder.callRule });
  const harness = new SimulationHarness(Simulation.create(setup), { program });
  const { simulation, checker } = harness;
  const maxLeaderlessMs = LEADERLESS_TIMEOUTS * setup.cluster.options.electionTimeoutMs[1];
  const committing = new Set<NodeId>();
  let ledAt: VirtualMs | null = null;
  let waitedLong = false;
  simulation.onEvent((event, observed) => {
    recorder.afterEvent(event.id, event.node);
    if (hasLeader(observed)) ledAt = event.time;
    waitedLong ||= event.time - (ledAt ?? 0) > maxLeaderlessMs;
    for (const [i, { id, node }] of observed.entries()) {
      if ((node?.commitIndex ?? 0) > (setup.cluster.nodes[i]?.commitIndex ?? 0)) committing.add(id);
    }
  });
  const { run } = runScenario(
    { ...scenario, setup, steps: scenario.steps.filter(({ kind }) => kind !== 'expect') },
    {
      simulation,
      runOne: (until) => {
        if (simulation.eventCount >= maxEvents) throw new StepFailure({ kind: 'tooManyEvents', most: maxEvents });
        return harness.step(until);
      },
      violations: () => checker.violations,
      linearizable: () => null,
      traceHash: () => '',
    },
    minimalFailureReasonFormatter,
  );
  return {
    name,
    run,
    events: simulation.eventCount,
    call: recorder.bestCall,
    violation: checker.violations[0] ?? null,
    stopped: simulation.observed.find(({ error }) => error !== null)?.id ?? null,
    isEndless: simulation.eventCount >= maxEvents,
    isLeaderless: ledAt === null || waitedLong,
    answered: simulation.requests.flatMap(({ op, status }) => (status === 'ok' ? [op] : [])),
    committing: [...committing],
  };
}

/** Returns whether some node is leader and is followed by a majority in its term. */
function hasLeader(observed: readonly ReadonlyNodeView[]): boolean {
  return observed.some(({ id, node }) => {
    if (node?.role !== 'leader') return false;
    const following = observed.filter((other) => other.node?.leaderId === id && other.node.currentTerm === node.currentTerm);
    return following.length > node.config.voters.length / 2;
  });
}

/** Intercepts the core's calls of a rule, and remembers the most instructive one. */
class RuleCallRecorder {
  readonly #exercise: RuleExercise;
  readonly #userRule: RuleImplementation;
  #bestInEvent: { readonly call: RuleTestCaseResult; readonly weight: number } | null = null;
  #weight = 0;
  bestCall: ObservedRuleCall | null = null;

  constructor(exercise: RuleExercise, userRule: RuleImplementation) {
    this.#exercise = exercise;
    this.#userRule = userRule;
  }

  readonly callRule: RuleImplementation = (...args) => {
    const exercise = this.#exercise;
    const answer = callRuleImplementation(this.#userRule, args);
    const call = compareRuleWithReference(exercise, args, answer);
    const commonMistake = assertDefined(exercise.mistakes[0], 'a common mistake').implementation as RuleImplementation;
    const exposesCommonMistake = !compareRuleWithReference(exercise, args, commonMistake(...args)).isRight;
    const weight = call.isRight ? (exposesCommonMistake ? 1 : 0) : 2;
    if (this.#bestInEvent === null || weight > this.#bestInEvent.weight) this.#bestInEvent = { call, weight };
    // Repeating the call throws, which stops the node just as it would on the page.
    return answer instanceof UnusableRuleReturnValue ? this.#userRule(...args) : answer;
  };

  afterEvent(event: EventId, node: NodeId | null): void {
    const now = this.#bestInEvent;
    this.#bestInEvent = null;
    if (now === null || node === null || (this.#weight > 0 && now.weight <= this.#weight)) return;
    this.#weight = now.weight;
    this.bestCall = { ...now.call, node, event };
  }
}
