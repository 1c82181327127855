/**
 * Provides the scripted cluster in which spec tests (short tests of user code against one statement of Raft's specification) run.
 * A test decides which timer fires, which nodes are connected and which message arrives late, and then asserts on the nodes'
 * state. Real nodes produce all messages, and no assertion reads their fields, so verdicts don't depend on the user's message
 * format.
 */
import { assertDefined } from '../../base/assert.ts';
import type { NodeId, Role, Term } from '../../raft/types.ts';
import type { TraceEvent } from '../../trace/event.ts';
import type { EventId, MessageId } from '../../trace/ids.ts';
import { asOpaqueMessage } from '../../trace/opaqueMessage.ts';
import { valueAppendedByEntry, type ProgramUnderTest, type GraderTestRun, TEST_APPEND_KEY, TestEndedSignal } from '../testRun.ts';
import type { TestFailureSeverity, TestFailureDetail, TestExpectationMismatch, TestSkipReason } from '../testVerdict.ts';
import { SpecTestNetwork } from './specNetwork.ts';
import {
  commandsForLogTerms,
  buildSpecRunSetup,
  withShorterTimers,
  TESTED_NODE,
  type SpecClusterOptions,
  type SpecTestSetup,
} from './specSetup.ts';
import { type SpecTestNodeState, SpecTestStateHistory } from './stateHistory.ts';
import { isSameJson } from '../../base/sameJson.ts';

const MAX_EVENTS = 20_000;

/** The kinds of mismatch that can result from a candidate skipping terms, and so not being in the term that the test intended. */
const termDependentMismatches: readonly TestExpectationMismatch['kind'][] = [
  'role',
  'term',
  'votedFor',
  'vote',
  'elected',
  'notElected',
  'timer',
];

/** A simulated cluster that a spec test drives step by step, with assertions on the nodes' state. */
export class SpecTestCluster extends SpecTestNetwork {
  /** The number of extra commands that a snapshot test commits, for code that doesn't compact or send a short log. */
  readonly padding: number;
  readonly #testsAllNodes: boolean;
  readonly #createAnother: (setup?: SpecTestSetup) => SpecTestCluster;
  readonly #history = new SpecTestStateHistory();
  /** The last event before the behaviour under test. Only later state changes are blamed for a mismatch. */
  #setupEnd: EventId = 0;
  /** The number of times that any node has asked for pre-votes. */
  #preVotes = 0;
  /**
   * The number of times that the test has set a node's term, in its setup or by an election. From two upwards, the test relies on
   * how the terms compare.
   */
  #termsSet: number;
  #skippedTerm: NodeId | null = null;
  /**
   * Leaders whose heartbeats the test has kept a majority from answering. The next field holds the first of them that stepped
   * down as a result.
   */
  readonly #starved = new Set<NodeId>();
  #steppedDown: NodeId | null = null;

  constructor({ setup, is }: SpecClusterOptions, subject: ProgramUnderTest, padding = 0) {
    super(buildSpecRunSetup(setup, padding), subject, MAX_EVENTS);
    this.padding = padding;
    this.#createAnother = (other = setup) => new SpecTestCluster({ setup: other }, subject, padding);
    this.#termsSet = setup.terms === undefined ? 0 : 1;
    this.#testsAllNodes = is === 'whole' && subject.code?.nodes === undefined;
  }

  /** Starts the nodes, and asserts that each has loaded the term, vote and log from its prepared disk. */
  boot(): void {
    this.startNodes((event) => this.#onEvent(event));
    this.given(() => {
      for (const { id, term, votedFor, log } of this.simulation.setup.cluster.nodes) {
        this.#recordState(id, 0);
        this.expectTerm(id, term);
        this.expectVotedFor(id, votedFor);
        this.expectLog(id, commandsForLogTerms(log.map((entry) => entry.term)));
      }
    });
  }

  #onEvent({ id, node, kind, command, sent }: TraceEvent): void {
    if (sent[0]?.message.type === 'PreVote' || asOpaqueMessage(sent[0]?.message)?.role === 'preCandidate') this.#preVotes += 1;
    if (node !== null && (kind === 'deliver' || kind === 'timer' || command !== null)) this.#recordState(node, id);
  }

  #recordState(id: NodeId, event: EventId): void {
    const { node } = this.observe(id);
    if (node !== null) this.#history.record(id, event, node);
  }

  // Queries

  node(id: NodeId): SpecTestNodeState {
    return assertDefined(this.observe(id).node, id);
  }

  isLeader(id: NodeId): boolean {
    return this.observe(id).node?.role === 'leader';
  }

  hasElectionTimer(id: NodeId): boolean {
    return this.traits?.ownTimers === true ? !this.isLeader(id) : this.node(id).electionDeadline !== null;
  }

  /** Returns the client commands in a node's log, without no-ops. */
  log(id: NodeId): string[] {
    const { node, disk } = this.observe(id);
    return (node ?? disk).log.entries.map((entry) => valueAppendedByEntry(entry)).filter((command) => command !== null);
  }

  hasCommitted(id: NodeId, command: string): boolean {
    const { log, commitIndex } = this.node(id);
    return log.entries.some((entry) => entry.index <= commitIndex && valueAppendedByEntry(entry) === command);
  }

  /**
   * Plays a script from the start on a separate cluster. Runs are deterministic, so this shows what the same steps will do here,
   * including the ids of their messages, unless `setup` replaces the initial state. Returns null if the script ends the test.
   */
  dryRun<T>(play: (cluster: SpecTestCluster) => T, setup?: SpecTestSetup): T | null {
    const cluster = this.#createAnother(setup);
    try {
      cluster.boot();
      return play(cluster);
    } catch (ended) {
      if (!(ended instanceof TestEndedSignal)) throw ended;
      return null;
    }
  }

  // Actions

  /** Delivers held-back messages in order, and calls `check` after each. Skips the test if there are none. */
  release(heldIds: readonly MessageId[], check?: () => void): void {
    if (heldIds.length === 0) this.skipTest(TESTED_NODE, 'nothingToDelay');
    this.#setupEnd = this.simulation.eventCount;
    for (const message of heldIds) {
      this.tryCommand({ type: 'deliver', message });
      this.wait(0);
      check?.();
    }
  }

  /** Delivers a node's refusal to S2. Skips the test if it has ignored the request instead, as etcd does with an earlier term. */
  deliverRefusal(from: NodeId): void {
    if (this.inFlight(from, TESTED_NODE).length === 0) this.skipTest(from, 'sendsNoRefusal');
    this.deliverInFlight();
  }

  timeOut(node: NodeId): void {
    this.tryCommand({ type: 'campaign', node });
    this.wait(0);
  }

  /**
   * Fires the node's election timer up to six times, until its term increases. Some implementations first check whether they have
   * heard from a leader, or ask for the same votes again.
   */
  tryStartElection(id: NodeId): void {
    const { currentTerm } = this.node(id);
    for (let i = 0; i < 6 && this.node(id).currentTerm === currentTerm && this.hasElectionTimer(id); i += 1) {
      this.timeOut(id);
      if (this.#preVotes > 0 && this.node(id).currentTerm === currentTerm) this.#preVote(id);
    }
    this.#termsSet += 1;
    if (this.node(id).votedFor === id && this.node(id).currentTerm > currentTerm + 1) this.#skippedTerm ??= id;
  }

  /**
   * Lets a node's pre-vote complete (dissertation §9.6). If the nodes that it can reach aren't enough, it is connected to all
   * nodes for the pre-vote only.
   */
  #preVote(id: NodeId): void {
    const { currentTerm } = this.node(id);
    if (this.reachesMajority(id)) this.deliverInFlight(2);
    const cut = this.simulation.conditions.cuts.filter(({ from, to }) => from === id || to === id);
    if (cut.length === 0 || this.node(id).currentTerm !== currentTerm) return;
    const dropOnCutLinks = (): void => {
      for (const { from, to } of cut) this.drop(from, to);
    };
    dropOnCutLinks();
    this.tryCommand({ type: 'heal', links: cut });
    this.timeOut(id);
    this.deliverInFlight(2);
    this.tryCommand({ type: 'cut', links: cut });
    dropOnCutLinks();
  }

  /** Makes a node a candidate in a new term. A failure here counts as a setup failure. */
  startElection(id: NodeId): void {
    this.given(() => {
      const { currentTerm } = this.node(id);
      this.tryStartElection(id);
      if (this.#preVotes > 0 && this.node(id).role !== 'candidate') this.skipTest(id, 'refusedPreVote');
      this.expectTermAbove(id, currentTerm);
      this.expectRole(id, 'candidate');
    });
  }

  /**
   * Makes a node leader with the votes of `voters`, and leaves it connected to them only. Its first messages as leader are still
   * in flight.
   */
  elect(id: NodeId, voters = this.othersThan(id)): void {
    this.given(() => {
      this.connectOnly(id, ...voters);
      for (let attempt = 0; attempt < 4 && !this.isLeader(id); attempt += 1) {
        // A node may ignore candidates while it believes in a leader (paper §6), so restart the voters to make them forget it.
        if (attempt === 2) this.restart(...voters);
        this.tryStartElection(id);
        this.exchangeMessages(() => this.isLeader(id), 2);
      }
      if (!this.isLeader(id)) this.failWithMismatch({ kind: 'notElected', node: id });
    });
  }

  /**
   * Fires the leader's heartbeat timer until every reachable peer has a message in flight, up to three times. Some
   * implementations skip a peer that they have just sent something.
   */
  heartbeat(node: NodeId): void {
    const reached = this.reachedBy(node);
    if (this.isHoldingBack || !this.reachesMajority(node)) this.#starved.add(node);
    for (let i = 0; i < 3 && this.isLeader(node); i += 1) {
      this.tryCommand({ type: 'heartbeat', node });
      this.wait(0);
      if (!this.isLeader(node) && this.#starved.has(node)) this.#steppedDown ??= node;
      const served = new Set(this.inFlight(node).map(({ message }) => message.to));
      if (reached.every((id) => served.has(id))) return;
    }
  }

  propose(to: NodeId, ...commands: string[]): void {
    for (const command of commands) this.tryCommand({ type: 'propose', to, command: { append: [TEST_APPEND_KEY, command] } });
    this.wait(0);
  }

  /**
   * Proposes commands, and asserts that the leader appends them. It may do so at once, with its next heartbeat, or after its
   * earlier entries are committed.
   */
  expectAppends(leader: NodeId, ...commands: string[]): void {
    const wanted = [...this.log(leader), ...commands];
    this.propose(leader, ...commands);
    const isTaken = (): boolean => this.log(leader).length >= wanted.length;
    if (!isTaken()) this.heartbeat(leader);
    if (!isTaken() && this.isLeader(leader)) {
      const finding = this.#blame({ kind: 'log', node: leader, wanted, got: this.log(leader) }, 'differs');
      if (!this.isHoldingBack) this.heartbeatUntil(leader, isTaken);
      if (!isTaken() && this.isLeader(leader)) {
        this.healAll();
        this.heartbeatUntil(leader, isTaken);
        if (isTaken()) this.skipTest(leader, 'holdsCommands');
      }
      if (!isTaken() && this.#steppedDown === null) this.end(finding);
    }
    this.expectLog(leader, wanted);
  }

  /**
   * Makes the leader append the commands and send them, triggering a heartbeat if it doesn't send at once. A failure here counts
   * as a setup failure.
   */
  write(leader: NodeId, ...commands: string[]): void {
    this.given(() => {
      const sent = this.inFlight(leader).length;
      this.expectRole(leader, 'leader');
      this.expectAppends(leader, ...commands);
      if (this.inFlight(leader).length === sent) this.heartbeat(leader);
    });
  }

  /**
   * Sends heartbeats and delivers messages until `isDone` returns true. The default limit suits the slowest correct Raft, which
   * moves one entry per heartbeat.
   */
  heartbeatUntil(leader: NodeId, isDone: () => boolean, beats = 8 + 4 * this.node(leader).log.entries.length): void {
    this.exchangeMessages(isDone);
    for (let i = 0; i < beats && !isDone() && this.isLeader(leader); i += 1) {
      this.heartbeat(leader);
      this.exchangeMessages(isDone);
    }
  }

  /** Runs two more heartbeats, to give something that must not happen the chance to happen. */
  runExtraHeartbeats(leader: NodeId): void {
    this.heartbeatUntil(leader, () => false, 2);
  }

  restart(...nodes: NodeId[]): void {
    for (const node of nodes) this.tryCommand({ type: 'crash', node });
    for (const node of nodes) this.tryCommand({ type: 'restart', node });
    this.wait(0);
  }

  // Assertions

  /**
   * Creates a finding whose run has the shortest timeouts that still never fire. The stage derives its speed and scale from the
   * timeouts, and the test's own are very long. An external program is told the timeouts, so its run must keep them.
   */
  override createFinding(...given: Parameters<GraderTestRun['createFinding']>): TestFailureDetail {
    const finding = super.createFinding(...given);
    return this.traits !== undefined ? finding : { ...finding, run: withShorterTimers(finding.run, this.now) };
  }

  /** Runs the setup of a test. A failure inside `prepare` is another test's subject, so this test waits instead of failing. */
  given<T>(prepare: () => T): T {
    const { isInSetup } = this;
    this.isInSetup = true;
    const result = prepare();
    this.isInSetup = isInSetup;
    this.#setupEnd = this.simulation.eventCount;
    return result;
  }

  /** Ends the test as skipped, because a legal design choice makes it inapplicable. */
  skipTest(node: NodeId, reason: TestSkipReason): never {
    return this.fail({ kind: 'unfit', node, reason }, 'differs');
  }

  /** Skips the test if the code has done something legal that explains this kind of mismatch. */
  #skipIfExcused(kind: TestExpectationMismatch['kind']): void {
    if (this.#steppedDown !== null) this.skipTest(this.#steppedDown, 'stepsDown');
    if (this.#skippedTerm !== null && this.#termsSet > 1 && termDependentMismatches.includes(kind))
      this.skipTest(this.#skippedTerm, 'skipsTerms');
  }

  /**
   * Ends the test with a mismatch, unless there is a legal explanation. `findExcuse` may run the cluster further to look for one;
   * the finding keeps the run as it was before that.
   */
  failWithMismatch(
    mismatch: TestExpectationMismatch & { readonly node: NodeId },
    severity: TestFailureSeverity = 'differs',
    findExcuse?: () => TestSkipReason | null,
  ): never {
    this.#skipIfExcused(mismatch.kind);
    const finding = this.#blame(mismatch, severity);
    const reason = findExcuse?.() ?? null;
    return reason === null ? this.end(finding) : this.skipTest(mismatch.node, reason);
  }

  /** Creates a finding that blames the event in which the mismatched state last changed, or else the node's latest event. */
  #blame(mismatch: TestExpectationMismatch & { readonly node: NodeId }, severity: TestFailureSeverity): TestFailureDetail {
    const node = this.#testsAllNodes || this.isInSetup ? mismatch.node : TESTED_NODE;
    const changed = node === mismatch.node ? this.#history.latestChange(node, mismatch.kind, this.#setupEnd) : null;
    return this.createFinding(mismatch, severity, { event: changed ?? this.#history.latestEvent(node), node });
  }

  expectRole(node: NodeId, wanted: Role): void {
    const got = this.node(node).role;
    if (got !== wanted) this.failWithMismatch({ kind: 'role', node, wanted, got });
  }

  expectTerm(node: NodeId, wanted: Term): void {
    const got = this.node(node).currentTerm;
    if (got !== wanted) this.failWithMismatch({ kind: 'term', node, wanted, got });
  }

  expectTermAbove(node: NodeId, before: Term): void {
    if (this.node(node).currentTerm <= before) this.expectTerm(node, before + 1);
  }

  expectVotedFor(node: NodeId, wanted: NodeId | null): void {
    const got = this.node(node).votedFor;
    if (got !== wanted) this.failWithMismatch({ kind: 'votedFor', node, wanted, got });
  }

  expectLog(node: NodeId, wanted: readonly string[], severity?: TestFailureSeverity): void {
    const got = this.log(node);
    if (!isSameJson(got, wanted)) this.failWithMismatch({ kind: 'log', node, wanted, got }, severity);
  }

  expectApplied(node: NodeId, wanted: readonly string[], severity?: TestFailureSeverity): void {
    const got = this.appliedValues(node);
    if (!isSameJson(got, wanted)) this.failWithMismatch({ kind: 'applied', node, wanted, got: [...got] }, severity);
  }

  expectCommitted(node: NodeId, command: string, wanted: boolean, severity: TestFailureSeverity = wanted ? 'noProgress' : 'differs'): void {
    if ((this.hasCommitted(node, command) || this.appliedValues(node).includes(command)) === wanted) return;
    const holders = this.ids.filter((id) => this.log(id).includes(command)).length;
    this.failWithMismatch({ kind: 'committed', node, wanted, command, holders, size: this.ids.length }, severity);
  }

  /** Runs the leader until the given nodes have its log, and asserts that they do. */
  expectReplicated(leader: NodeId, ...nodes: NodeId[]): void {
    const wanted = this.log(leader);
    this.heartbeatUntil(leader, () => nodes.every((id) => isSameJson(this.log(id), wanted)));
    const { entries } = this.node(leader).log;
    for (const node of nodes) {
      this.expectLog(node, wanted, 'noProgress');
      for (const { index, term: got } of this.node(node).log.entries) {
        const term = entries[index - (entries[0]?.index ?? 0)]?.term ?? got;
        if (term !== got) this.failWithMismatch({ kind: 'entryTerm', node, index, wanted: term, got });
      }
    }
  }

  /** Runs the leader without new commands, and asserts that it and the given nodes end up having applied exactly `wanted`. */
  expectAllApply(leader: NodeId, wanted: readonly string[], nodes = this.ids): void {
    this.heartbeatUntil(leader, () => [leader, ...nodes].every((id) => this.appliedValues(id).length >= wanted.length));
    for (const id of [leader, ...nodes]) {
      const got = [...this.appliedValues(id)];
      if (got.length >= wanted.length) this.expectApplied(id, wanted);
      else this.failWithMismatch({ kind: 'applied', node: id, wanted, got }, 'noProgress', () => this.#failIfSkipped(leader, id, wanted));
    }
  }

  /** Tells a node that has skipped a committed command from one that is stuck before it: only the first applies a later command. */
  #failIfSkipped(leader: NodeId, node: NodeId, wanted: readonly string[]): null {
    const missing = wanted[this.appliedValues(node).length] ?? '';
    if (this.isInSetup || this.worstViolation !== null || !this.hasCommitted(node, missing)) return null;
    this.propose(leader, 'v');
    this.runExtraHeartbeats(leader);
    if (this.appliedValues(node).includes('v') && !this.appliedValues(node).includes(missing)) this.expectApplied(node, [...wanted, 'v']);
    return null;
  }

  /** Asserts whether `act` resets the node's election timer. */
  expectTimer(node: NodeId, wanted: boolean, act: () => void): void {
    this.skipIfHiddenBy('ownTimers', node);
    const before = this.node(node).electionDeadline;
    act();
    const { electionDeadline, currentTerm } = this.node(node);
    const restarted = electionDeadline !== before;
    if (restarted === wanted) return;
    const at = { event: this.#history.latestEvent(node), node };
    if (wanted) {
      // The code may leave the timer running and ignore it when it fires, which has the same effect.
      const preVotes = this.#preVotes;
      this.timeOut(node);
      if (this.node(node).currentTerm === currentTerm && this.#preVotes === preVotes) return;
    }
    this.#skipIfExcused('timer');
    this.fail({ kind: 'timer', node, wanted }, 'differs', at);
  }
}
