// Answers "what would happen if…?" by running the real Raft implementation on copies of the nodes, so the run being shown never
// changes.
//
// A dry run delivers a message or applies a command to a copy and reports the resulting event, the rules that were consulted, and
// the node's state before and after. For a crash it also reports what would be lost, and holds trial elections to find out who
// could lead afterwards. `replayEventWithBug` answers a related question about a past event. Both share this lazily loaded file
// because two small JavaScript bundles would cost more than one.

import { assertDefined } from '../../base/assert.ts';
import { rulesWithBugs, rulesOfNode } from '../../bugs/registry.ts';
import { dryRunEvent, type EventDryRun } from '../../hosts/inline/dryRunEvent.ts';
import { SameThreadHost, restoreSameThreadRun, runToEventCount } from '../../hosts/inline/sameThreadHost.ts';
import { lastIndex, termAt } from '../../raft/log.ts';
import type { Message } from '../../raft/messages.ts';
import type { NoteKind } from '../../raft/notes.ts';
import { paperRules, type Rules } from '../../raft/rules.ts';
import type { RaftNode } from '../../raft/state.ts';
import type { NodeId, Term } from '../../raft/types.ts';
import type { Simulation } from '../../simulation/simulation.ts';
import { type SimulationState, getSimulatedNode } from '../../simulation/simulationState.ts';
import { failsNextWrite } from '../../simulation/slots.ts';
import type { HypotheticalInput } from '../../simulation/hypothetical.ts';
import type { RecordedCommand } from '../../trace/command.ts';
import type { ReadonlyNodeView, TraceEvent } from '../../trace/event.ts';
import type { EventId, VirtualMs } from '../../trace/ids.ts';
import { type DryRunResult, type CrashImpact, summarizeNodeRole, type DryRunElection, type DryRunNodeState } from '../contract/dryRun.ts';
import { computeLeadership } from '../../trace/whoLeads.ts';
import { leaderDetectionInputOf } from '../../simulation/leadershipInput.ts';
import type { BranchHistory } from './history.ts';
import { longestElectionTimeoutMs, type NodeOverrides } from '../../trace/nodeOverrides.ts';
import { simulateElection, simulateRepeatedElections } from './trialElections.ts';

/**
 * Predicts the effect of a hypothetical message delivery or command at virtual time `time`, without changing the run. Null if
 * that input is impossible in the current state.
 */
export function dryRunHypotheticalInput(simulation: Simulation, what: HypotheticalInput, time: VirtualMs): DryRunResult | null {
  const id = what.kind === 'command' ? what.command.node : what.envelope.message.to;
  const subject = simulation.observed.find((each) => each.id === id);
  if (subject === undefined) return null;
  if (what.kind === 'command' && simulation.checkCommand(what.command) !== null) return null;
  const clusterRules = rulesWithBugs(simulation.setup.cluster.bugs);
  const rules = rulesOfNode(subject, clusterRules);
  const first = dryRunEvent(simulation, what, time, rules);
  const waits = first.event.kind === 'inbox';
  const effectiveInput: HypotheticalInput = what.kind === 'message' && waits ? { ...what, from: 'process' } : what;
  const outcome = waits ? dryRunEvent(simulation, effectiveInput, time, rules) : first;
  const lost = what.kind === 'command' && what.command.type === 'crash' ? predictCrashLoss(simulation, id, outcome, clusterRules) : null;
  // A user's complete Raft differs from the core in many harmless ways, so compare it with the paper only where it breaks a rule.
  const { code } = simulation.setup.cluster;
  const differsFromPaper =
    code === undefined ? rules !== paperRules : code.rule !== undefined || outcome.event.notes.some(({ what }) => what === 'unlikePaper');
  return {
    event: outcome.event,
    ruleCalls: outcome.ruleCalls,
    otherwise: outcomeWithoutRefusals(simulation, effectiveInput, time, rules, outcome),
    paper: differsFromPaper ? paperEventIfDifferent(outcome, dryRunEvent(simulation, effectiveInput, time, paperRules, true)) : null,
    before: dryRunNodeStateOf(simulation, id),
    after: dryRunNodeStateOf(outcome.copy, id),
    snapshotIndex: subject.disk.log.snapshotIndex,
    ...((subject.disk.recoveredIndex ?? 0) > subject.disk.log.snapshotIndex && { isRecovered: true }),
    waits,
    loss: lost?.loss ?? null,
    elections:
      lost?.polls ??
      (what.kind === 'command' && what.command.type === 'campaign'
        ? [simulateElection(simulation.checkpoint(), id, time, clusterRules)]
        : []),
  };
}

function dryRunNodeStateOf(simulation: Simulation, id: NodeId): DryRunNodeState {
  const place = assertDefined(
    simulation.observed.find((each) => each.id === id),
    id,
  );
  const { node, disk } = place;
  return {
    ...summarizeNodeRole(place),
    votedFor: node === null ? disk.votedFor : node.votedFor,
    lastIndex: lastIndex(node === null ? disk.log : node.log),
    commitIndex: node?.commitIndex ?? disk.log.snapshotIndex,
  };
}

function paperEventIfDifferent(outcome: EventDryRun, paper: EventDryRun): DryRunResult['paper'] {
  return JSON.stringify(outcome.event.notes) === JSON.stringify(paper.event.notes) && outcome.event.error === paper.event.error
    ? null
    : paper.event;
}

/** Kinds of note for a refusal that ends the handler early, so that later rules are never consulted. */
const refusalNoteKinds: ReadonlySet<NoteKind> = new Set([
  'appendRefused',
  'voteRefused',
  'preVoteRefused',
  'preVoteDropped',
  'voteIgnored',
  'chunkRefused',
]);

/**
 * Finds out what would have happened without a refusal: repeats the dry run with each refusing rule inverted in turn, until
 * nothing refuses. Null if no rule refused.
 */
function outcomeWithoutRefusals(
  simulation: Simulation,
  what: HypotheticalInput,
  time: VirtualMs,
  rules: Rules,
  first: EventDryRun,
): DryRunResult['otherwise'] {
  let outcome = first;
  let invertedRules = rules;
  for (const done = new Set<string>(); ;) {
    const refused = outcome.event.notes.find((note) => refusalNoteKinds.has(note.what));
    const asked = outcome.ruleCalls.find(({ rule, says }) => rule === refused?.rule && typeof says === 'boolean');
    if (asked === undefined || done.has(asked.rule)) break;
    done.add(asked.rule);
    const originalRule = rules[asked.rule] as (...args: readonly unknown[]) => unknown;
    invertedRules = { ...invertedRules, [asked.rule]: (...args: readonly unknown[]) => originalRule(...args) !== true };
    outcome = dryRunEvent(simulation, what, time, invertedRules);
  }
  return outcome === first ? null : { ruleCalls: outcome.ruleCalls, notes: outcome.event.notes };
}

/** Works out what a crash of node `id` would lose, by comparing its memory with its simulated disk, and who could lead afterwards. */
function predictCrashLoss(
  simulation: Simulation,
  id: NodeId,
  { copy }: EventDryRun,
  rules: Rules,
): { loss: CrashImpact; polls: readonly DryRunElection[] } {
  const before = assertDefined(
    simulation.observed.find((each) => each.id === id),
    id,
  );
  const { disk } = assertDefined(
    copy.observed.find((each) => each.id === id),
    id,
  );
  const memory = before.node?.log ?? disk.log;
  let lastSharedIndex = Math.min(before.node?.durableIndex ?? 0, lastIndex(disk.log));
  const both = Math.min(lastIndex(memory), lastIndex(disk.log));
  // Compacted entries were committed, so memory and disk agree on them.
  const compacted = Math.max(memory.snapshotIndex, disk.log.snapshotIndex);
  while (
    lastSharedIndex < both &&
    (lastSharedIndex < compacted || termAt(disk.log, lastSharedIndex + 1) === termAt(memory, lastSharedIndex + 1))
  )
    lastSharedIndex += 1;
  const beyond = (to: number): CrashImpact['entries'] => (to > lastSharedIndex ? { from: lastSharedIndex + 1, to } : null);
  const survivors = withoutFailingDisks(copy, rules);
  const { leader, goesOn, polls } = predictLeadership(survivors, rules);
  return {
    loss: {
      entries: beyond(lastIndex(memory)),
      returns: beyond(lastIndex(disk.log)),
      diskTerm: disk.currentTerm,
      diskVotedFor: disk.votedFor,
      diskLastIndex: lastIndex(disk.log),
      recovers: rules.recover === paperRules.recover,
      unsent: getSimulatedNode(simulation.checkpoint(), id).writes.reduce((sum, { gated }) => sum + gated.length, 0),
      leader,
      goesOn,
      ...(!goesOn && copy.observed.some((each) => each.id === leader && isChangingMembers(each)) && { isChangingMembers: true }),
      ...(goesOn && lacksNextMajority(survivors, leader) && { lacksNextMajority: true }),
    },
    polls,
  };
}

function isChangingMembers({ node }: ReadonlyNodeView): boolean {
  return node !== null && (node.change !== null || node.config.votersOutgoing.length > 0);
}

/** Returns whether `leader` would be unable to commit once the change of members that it has accepted is in its log. */
function lacksNextMajority(simulation: Simulation, leader: NodeId | null): boolean {
  const change = simulation.observed.find(({ id }) => id === leader)?.node?.change;
  if (!change) return false;
  const config = { voters: change.voters, votersOutgoing: [], learners: [] };
  const cluster = leaderDetectionInputOf(simulation);
  const nodes = cluster.nodes.map((node) => (node.id === leader ? { ...node, config } : node));
  return computeLeadership({ ...cluster, nodes }).blockedBy !== null;
}

/** Crashes the nodes that would stop before they could save another entry or vote. */
function withoutFailingDisks(simulation: Simulation, rules: Rules): Simulation {
  return simulation
    .checkpoint()
    .slots.filter((slot) => slot.status === 'up' && failsNextWrite(slot))
    .reduce(
      (copy, { id }) => dryRunEvent(copy, { kind: 'command', command: { type: 'crash', node: id } }, copy.now, rules).copy,
      simulation,
    );
}

/** Predicts who would lead the cluster in `copy`, and whether it could make progress. Holds trial elections if it has no working leader. */
function predictLeadership(copy: Simulation, rules: Rules): Pick<CrashImpact, 'leader' | 'goesOn'> & { polls: readonly DryRunElection[] } {
  const { leader, blockedBy } = computeLeadership(leaderDetectionInputOf(copy));
  const deposed = leader === null ? null : afterStepDown(copy, leader.id, rules);
  if (deposed !== null) return predictLeadership(deposed, rules);
  if (leader !== null && blockedBy === null) return { leader: leader.id, goesOn: true, polls: [] };
  // Hold the elections one maximum timeout later, when no node still refuses votes just because it recently heard from a leader
  // (thesis §4.2.3).
  const state = copy.checkpoint();
  const up = state.slots.filter(({ status }) => status === 'up');
  const longest = longestElectionTimeoutMs(state.setup.cluster, state.slots);
  const later = state.now + longest / Math.min(1, ...up.map(({ clockRate }) => clockRate));
  // A node that still believes it is leader doesn't start an election.
  const polls = up
    .filter(({ node }) => node?.role !== 'leader')
    .map(({ id }) => simulateRepeatedElections(copy.checkpoint(), id, later, rules));
  const goesOn = polls.some(({ wins }) => wins);
  return !goesOn && leader?.status === 'up' ? { leader: leader.id, goesOn, polls: [] } : { leader: null, goesOn, polls };
}

/**
 * Returns the cluster after `leader` has learnt of a later term and stepped down (paper §5.1). It can learn of one from a message
 * that is in flight or waits for a disk write, or from the reply of a reachable node that is already in that term. Null if it would
 * not step down.
 */
function afterStepDown(copy: Simulation, leader: NodeId, rules: Rules): Simulation | null {
  const {
    observed,
    conditions: { cuts, deadLinks },
    eventCount,
    now,
  } = copy;
  const subject = observed.find(({ id, status }) => id === leader && status === 'up')?.node;
  if (subject?.role !== 'leader') return null;
  const isOpen = (from: NodeId, to: NodeId) => ![...cuts, ...deadLinks].some((cut) => cut.from === from && cut.to === to);
  // Neither a node's removal nor total loss stops a message that is already in flight.
  const getsEarlierMessage = (id: NodeId) =>
    !cuts.some(({ from, to }) => from === leader && to === id) &&
    copy.inFlight().some(({ message }) => message.from === leader && message.to === id && isReplication(message));
  const refusals = observed.flatMap(({ id, status, node }) => {
    const refuses =
      status === 'up' &&
      node !== null &&
      node.currentTerm > subject.currentTerm &&
      ((id in subject.progress && isOpen(leader, id)) || getsEarlierMessage(id)) &&
      isOpen(id, leader);
    return refuses ? [laterTermReply(id, node.currentTerm, subject)] : [];
  });
  const unsent = copy
    .checkpoint()
    .slots.filter(({ id, status }) => status === 'up' && isOpen(id, leader))
    .flatMap(({ writes }) => writes.flatMap(({ gated }) => gated))
    .filter(({ to, term }) => to === leader && term > subject.currentTerm);
  const coming = copy.inFlight().filter(({ message: { to, term } }) => to === leader && term > subject.currentTerm);
  for (const envelope of [
    ...coming,
    ...[...unsent, ...refusals].map((message) => ({
      id: 0,
      message,
      sentBy: eventCount,
      sentAt: now,
      deliverAt: now,
      lost: null,
      copyOf: null,
    })),
  ]) {
    const { copy: then } = dryRunEvent(copy, { kind: 'message', envelope, from: 'network' }, now, rulesOfNode(subject, rules));
    if (then.observed.find(({ id }) => id === leader)?.node?.role !== 'leader') return then;
  }
  return null;
}

function isReplication({ type }: Message): boolean {
  return type === 'AppendEntries' || type === 'InstallSnapshot';
}

/** Builds the rejection with which a node in the later term `term` would reply to `leader`. */
function laterTermReply(from: NodeId, term: Term, leader: Pick<RaftNode, 'id' | 'currentTerm'>): Message {
  return {
    type: 'AppendEntriesReply',
    from,
    to: leader.id,
    term,
    forTerm: leader.currentTerm,
    success: false,
    matchIndex: 0,
    prevLogIndex: 0,
    conflictTerm: null,
    conflictIndex: 0,
    round: 0,
  };
}

/**
 * Replays a single past event with the known bug named `bug` switched on, and returns the event that results. Null if the bug
 * makes no difference. The run is not changed.
 */
export function replayEventWithBug(history: BranchHistory, event: EventId, bug: string): TraceEvent | null {
  const { state } = history.checkpointBefore(({ eventCount }) => eventCount < event);
  const before = replayToEvent(state, history.commands, event - 1).state;
  const { cluster } = before.setup;
  const setup = { ...before.setup, cluster: { ...cluster, bugs: [...cluster.bugs, bug] } };
  const withBug = <T extends NodeOverrides>(own: T): T => (own.bugs ? { ...own, bugs: [...own.bugs, bug] } : own);
  const slots = before.slots.map((slot) => ({ ...withBug(slot), node: slot.node && withBug(slot.node) }));
  const was = replayToEvent(before, history.commands, event).last;
  const other = replayToEvent({ ...before, setup, slots }, history.commands, event).last;
  return JSON.stringify(other) === JSON.stringify(was) ? null : other;
}

function replayToEvent(
  from: SimulationState,
  commands: readonly RecordedCommand[],
  event: EventId,
): { state: SimulationState; last: TraceEvent | null } {
  const host = SameThreadHost.of(from.setup.cluster);
  const simulation = restoreSameThreadRun(from, host, commands);
  let last: TraceEvent | null = null;
  simulation.onEvent((happened) => {
    last = happened;
  });
  runToEventCount(simulation, host, event);
  return { state: simulation.checkpoint(), last };
}
