/**
 * Provides the base class for the simulated run of one grader test. It checks every invariant after every event, limits the
 * number of events, and ends the test with a description of the failure when something goes wrong.
 */
import { assertDefined } from '../base/assert.ts';
import { SimulationHarness } from '../hosts/inline/harness.ts';
import { NodeFailure } from '../hosts/host.ts';
import type { NodeProgram } from '../hosts/nodeProgram.ts';
import { isHarmlessViolation, isAllowedByPaper } from '../fuzzer/severity.ts';
import type { Entry, NodeId } from '../raft/types.ts';
import { LimitReached } from '../simulation/limits.ts';
import { Simulation } from '../simulation/simulation.ts';
import type { RunCommand } from '../trace/command.ts';
import type { ReadonlyNodeView, TraceEvent } from '../trace/event.ts';
import type { EventId, VirtualMs } from '../trace/ids.ts';
import type { ClusterUserCode, RunSetup } from '../trace/run.ts';
import type { ViolationDetail, Violation } from '../trace/verdict.ts';
import type { ExternalProgramTraits } from '../userCode/execNode.ts';
import {
  type TestFailureSeverity,
  testFailureSeverities,
  type TestFailureDetail,
  type TestExpectationMismatch,
  type TestSkipReason,
} from './testVerdict.ts';

/**
 * The Raft implementation that a test runs: user code, or the built-in Raft if `code` is absent. It is compiled once and shared
 * by all runs.
 */
export interface ProgramUnderTest {
  readonly code?: ClusterUserCode;
  readonly program: NodeProgram;
  /** If set, overrides the seed of every run. */
  readonly seed?: number | undefined;
  /** Set if the implementation is an external program. */
  readonly traits?: ExternalProgramTraits | undefined;
}

/**
 * The only key that grader tests write to. They always append, so its value shows which commands a node has applied, how often,
 * and in which order.
 */
export const TEST_APPEND_KEY = 'list';

/**
 * Thrown to end a grader test early, with the details of what went wrong. It doesn't extend `Error`, because capturing a stack
 * trace would take longer than most tests.
 */
export class TestEndedSignal {
  readonly finding: TestFailureDetail;

  constructor(finding: TestFailureDetail) {
    this.finding = finding;
  }
}

/** Returns whether the first severity of a test failure is worse than the second. */
export function isMoreSevere(severity: TestFailureSeverity, than: TestFailureSeverity): boolean {
  return testFailureSeverities.indexOf(severity) > testFailureSeverities.indexOf(than);
}

/**
 * Returns whether a violation shows that a committed command is permanently missing from a node's data. Most violations only lead
 * up to that: while one leader or one log lacks a committed entry, other nodes still have it.
 */
function showsDataLoss(detail: ViolationDetail): boolean {
  if (detail.kind === 'commitsOther' || detail.kind === 'appliesOther') {
    const { entry, otherEntry } = detail;
    return otherEntry.command !== null && JSON.stringify(entry.command) !== JSON.stringify(otherEntry.command);
  }
  if (detail.kind !== 'otherEffect' || detail.wanted === null) return false;
  const { has, wanted } = detail;
  return has === null || (typeof has === 'object' && typeof wanted === 'object' && has.length < wanted.length);
}

/** Returns whether a node has applied a command without an earlier one. */
function showsSkippedCommand(mismatch: TestExpectationMismatch): boolean {
  if (mismatch.kind !== 'applied') return false;
  const isApplied = mismatch.wanted.map((command) => mismatch.got.includes(command));
  return isApplied.some((is, i) => is && isApplied[i - 1] === false);
}

/** Classifies an invariant violation as `losesData` if a committed command is permanently lost, and as `unsafe` otherwise. */
export function severityOfViolation({ detail }: Violation): TestFailureSeverity {
  return showsDataLoss(detail) ? 'losesData' : 'unsafe';
}

/**
 * Returns the value that a log entry appends to the list that the grader's tests write to. Returns null for any other entry, such
 * as a new leader's no-op.
 */
export function valueAppendedByEntry({ command }: Pick<Entry, 'command'>): string | null {
  const append: unknown = (command as { readonly append?: unknown } | null | undefined)?.append;
  return Array.isArray(append) ? String(append[1]) : null;
}

interface BlamedEvent {
  readonly event: EventId;
  readonly node: NodeId | null;
}

/**
 * The simulated cluster of one grader test, with invariant checking and an event limit. The two kinds of grader test, spec tests
 * (of one statement of Raft's specification) and lab tests, extend it with their own operations.
 */
export class GraderTestRun {
  readonly simulation: Simulation;
  protected readonly traits: ExternalProgramTraits | undefined;
  /** The most severe violation so far, and the earliest among equals. Harmless violations don't count. */
  worstViolation: { readonly violation: Violation; readonly severity: TestFailureSeverity; readonly node: NodeId | null } | null = null;
  /** All violations so far, including harmless ones. */
  readonly violations: Violation[] = [];
  /** The first deviation that deserves a remark but doesn't fail the test. */
  remark: TestFailureDetail | null = null;
  /** True while the test is still setting up the situation that it is about. */
  protected isInSetup = false;
  readonly #program: NodeProgram;
  /** Null until `startNodes` is called. */
  #harness: SimulationHarness | null = null;
  readonly #maxEvents: number;
  #stopped: TraceEvent | null = null;

  constructor(given: RunSetup, { code, program, seed = given.seed, traits }: ProgramUnderTest, maxEvents: number) {
    const setup = { ...given, seed };
    this.simulation = Simulation.create(code === undefined ? setup : { ...setup, cluster: { ...setup.cluster, code } });
    this.#program = program;
    this.traits = traits;
    this.#maxEvents = maxEvents;
  }

  /** Boots the nodes and attaches the checker. `onEvent` is called after every event. */
  protected startNodes(onEvent: (event: TraceEvent) => void): void {
    try {
      this.#harness = new SimulationHarness(this.simulation, {
        program: this.#program,
        checkReplies: false,
        onEvent: (event, violations) => {
          if (event.error !== null) this.#stopped ??= event;
          for (const violation of violations) this.#onViolation(violation, event);
          onEvent(event);
        },
      });
    } catch (error) {
      if (!(error instanceof NodeFailure)) throw error;
      this.fail({ kind: 'stopped', node: error.node, error: error.message, slip: error.slip ?? null }, 'noProgress', {
        event: 0,
        node: error.node,
      });
    }
  }

  #onViolation(violation: Violation, { id: event, node }: TraceEvent): void {
    this.violations.push(violation);
    // The built-in core must satisfy every invariant. User code may break those that a correct Raft needn't keep.
    if (this.simulation.setup.cluster.code === undefined || !(isAllowedByPaper(violation) || isHarmlessViolation(violation)))
      this.#recordViolation(violation, node);
    else if (isHarmlessViolation(violation))
      this.remark ??= this.createFinding({ kind: 'property', violation }, 'differs', { event, node });
  }

  #recordViolation(violation: Violation, node: NodeId | null): void {
    const severity = severityOfViolation(violation);
    if (this.worstViolation === null || isMoreSevere(severity, this.worstViolation.severity))
      this.worstViolation = { violation, severity, node };
  }

  get now(): VirtualMs {
    return this.simulation.now;
  }

  observe(id: NodeId): ReadonlyNodeView {
    return assertDefined(this.simulation.observed[Number(id.slice(1)) - 1], id);
  }

  /** Returns the values that a node has applied since its last start, including those restored from a snapshot. */
  appliedValues(id: NodeId): readonly string[] {
    const list = this.observe(id).node?.dict.get(TEST_APPEND_KEY);
    return typeof list === 'object' ? list : [];
  }

  /** Executes a command. Returns false, and does nothing, if the command isn't possible in the current state. */
  tryCommand(command: RunCommand): boolean {
    if (this.simulation.checkCommand(command) !== null) return false;
    this.simulation.recordCommand(command);
    this.step(this.now);
    return true;
  }

  /**
   * Runs the next event if it is due by `until`, and returns whether there was one. Ends the test if a node stops or the event
   * limit is reached.
   */
  protected step(until: VirtualMs): boolean {
    const { simulation } = this;
    let isOver = simulation.eventCount >= this.#maxEvents;
    let happened = false;
    try {
      happened = !isOver && assertDefined(this.#harness, 'the started nodes').step(until);
    } catch (error) {
      if (!(error instanceof LimitReached)) throw error;
      isOver = true;
    }
    if (isOver) this.fail({ kind: 'endless', events: simulation.eventCount }, 'noProgress');
    if (this.#stopped !== null) {
      const { id: event, node, error, slip = null } = this.#stopped;
      this.fail({ kind: 'stopped', node: node ?? '', error: error ?? '', slip }, 'noProgress', { event, node });
    }
    return happened;
  }

  createFinding(
    mismatch: TestExpectationMismatch,
    severity: TestFailureSeverity,
    at: BlamedEvent = { event: this.simulation.eventCount, node: null },
  ): TestFailureDetail {
    return { mismatch, scene: 0, harm: severity, run: this.simulation.toRun(), ...at, line: null };
  }

  /** Returns the worst violation as a finding, or null if every invariant has held. */
  violationFinding(): TestFailureDetail | null {
    if (this.worstViolation === null) return null;
    const { violation, severity, node } = this.worstViolation;
    return this.createFinding({ kind: 'property', violation }, severity, { event: violation.event, node });
  }

  /** Raises a finding's severity to that of the worst violation in the same run, and attaches that violation. */
  withWorstSeverity(finding: TestFailureDetail): TestFailureDetail {
    const { worstViolation } = this;
    if (worstViolation === null || !isMoreSevere(worstViolation.severity, finding.harm)) return finding;
    const harm = showsSkippedCommand(finding.mismatch) ? 'losesData' : worstViolation.severity;
    return { ...finding, harm, broke: worstViolation.violation };
  }

  fail(mismatch: TestExpectationMismatch, severity: TestFailureSeverity, at?: BlamedEvent): never {
    return this.end(this.createFinding(mismatch, severity, at));
  }

  /** Ends the test as skipped if the implementation has this trait, which hides something that the test is about to read. */
  skipIfHiddenBy(trait: keyof ExternalProgramTraits, node: NodeId, reason: TestSkipReason = trait): void {
    if (this.traits?.[trait] === true) this.fail({ kind: 'unfit', node, reason }, 'differs');
  }

  protected end(finding: TestFailureDetail): never {
    // oxlint-disable-next-line typescript/only-throw-error -- see TestEnded
    throw new TestEndedSignal({ ...finding, ...(this.isInSetup && { isEarly: true }) });
  }
}
