/**
 * Read-only queries that a program driving the page, such as a Playwright test, can send to the simulation worker. They exist
 * because the cluster state sent to the page (`Frame`) holds only what the screen needs (for example, only the newest requests).
 */
import type { NodeId, RequestId } from '../../raft/types.ts';
import type { Expectation, SimulationAction, UntilAction } from '../../scenarios/decodedScenario.ts';
import type { ExpectationMismatch } from '../../scenarios/expectation.ts';
import type { ActionProblem, NodeException, ScenarioOutcome, ScenarioStepProblem, VacuousPart } from '../../scenarios/runner.ts';
import type { RecordedCommand } from '../../trace/command.ts';
import type { RequestRecord } from '../../trace/event.ts';
import type { EventId, VirtualMs } from '../../trace/ids.ts';
import type { ScenarioState } from '../../trace/scenario.ts';

/** Maps the name of each query that the page can send to the simulation worker to its argument (`given`) and its result (`answer`). */
export interface EngineQueryTable {
  /** Computes what a scenario step would do at the displayed moment. */
  readonly plan: { readonly given: SimulationAction; readonly answer: ScenarioStepDryRun };
  /** Lists the differences between the current state and a scenario's `expect` step. */
  readonly expect: {
    readonly given: Expectation & Pick<ScenarioState, 'refusals'>;
    readonly answer: { readonly differences: readonly ExpectationMismatch[]; readonly unchecked: readonly VacuousPart[] };
  };
  /** Computes when an `until` step that begins at the displayed moment would end, and whether it would fail. */
  readonly until: {
    readonly given: UntilAction & Pick<ScenarioState, 'refusals'>;
    readonly answer: { readonly endTime: VirtualMs; readonly report: ActionProblem | null; readonly unchecked: readonly VacuousPart[] };
  };
  /** Collects the evidence for a verdict on the run. The argument is the text of the scenario that the run was opened from, if any. */
  readonly audit: { readonly given: string | null; readonly answer: SafetyVerdictEvidence };
  /** Looks up a client request by id or, given null, the oldest pending request. */
  readonly request: { readonly given: RequestId | null; readonly answer: RequestRecord | null };
  readonly faults: { readonly given: null; readonly answer: UndisplayedProgressObstacles };
}

export type EngineQuery = {
  [Of in keyof EngineQueryTable]: { readonly of: Of; readonly given: EngineQueryTable[Of]['given'] };
}[keyof EngineQueryTable];
export type EngineQueryResult = EngineQueryTable[keyof EngineQueryTable]['answer'];

/** The commands that one scenario step would issue at the current playback position. */
export interface ScenarioStepDryRun {
  readonly commands: readonly RecordedCommand[];
  /** The run's event count after the step. */
  readonly endEvent: EventId;
  /** Why the step would fail or have nothing to do. Null if it would succeed. */
  readonly report: ActionProblem | null;
}

/** The evidence needed to decide whether Raft's properties hold in a run up to the displayed moment. */
export interface SafetyVerdictEvidence extends Pick<ScenarioState, 'violations' | 'linearizable'> {
  readonly stops: readonly NodeException[];
  /** The number of recorded commands after the displayed moment. */
  readonly commandsAhead: number;
  /** The first recorded event after the displayed moment in which an invariant is violated or a node throws. */
  readonly failsAt: EventId | null;
  /** Progress through the run's scenario. Null if the run has none, or diverged from it before its end. */
  readonly scenario: {
    readonly steps: number;
    /** The names that its `let` steps have given by its end. */
    readonly names: readonly (readonly [string, NodeId | null])[];
    /** The first step that is not complete at the displayed moment, counted from 1. */
    readonly nextStep: number | null;
    /** The step reports of the whole scenario, each with the run's event count at its mismatch or at the end of its step. */
    readonly reports: readonly (ScenarioStepProblem & { readonly event: EventId })[];
    readonly unchecked: ScenarioOutcome['unchecked'];
    /** The properties that are violated by the scenario's end, although it expects no violation. */
    readonly unexpectedViolations: readonly string[];
  } | null;
}

/**
 * Conditions that can keep a cluster from making progress but are not visible in the snapshot of the cluster that the page
 * displays (`Frame`).
 */
export interface UndisplayedProgressObstacles {
  /** Nodes that are currently down because they threw an error. */
  readonly stops: readonly NodeException[];
}
