/**
 * Verifies what-if explanations by really performing the action on a copy of the run and comparing the result with the dry run's
 * prediction.
 */
import { rulesWithBugs } from '../../../bugs/registry.ts';
import { paperRules } from '../../../raft/rules.ts';
import type { LogIndex, NodeId } from '../../../raft/types.ts';
import type { WhatIfStep } from '../../../session/facts/why/whyQuestions.ts';
import type { DryRunResult, CrashImpact, DryRunElection, DryRunNodeState } from '../../../session/contract/dryRun.ts';
import type { TraceEvent } from '../../../trace/event.ts';
import type { TruthByClaim } from './claims.ts';
import { checkEventNotes } from './noteChecks.ts';
import { SimulationGroundTruth } from './simulationGroundTruth.ts';
import { type HypotheticalElectionResult, HandSteppedSimulationCopy } from './handSteppedSimulationCopy.ts';

/**
 * Verifies the page's answer to a "what if?" question: really performs `step` on a copy of the run, and checks the predicted
 * event and its consequences.
 */
export function checkWhatIfPrediction(step: WhatIfStep, dryRunResult: DryRunResult, now: SimulationGroundTruth): TruthByClaim {
  const { event, before, after, paper } = dryRunResult;
  const fork = new HandSteppedSimulationCopy(now.simulation);
  const happened = performStep(fork, step, event);
  const then = new SimulationGroundTruth(now.run, fork.simulation);
  const byPaper =
    rulesWithBugs(now.simulation.setup.cluster.bugs) === paperRules && paper === null
      ? null
      : performStep(new HandSteppedSimulationCopy(now.simulation, paperRules), step, event);
  return {
    'that node stands so': isSameJson(actualNodeState(now, before.node), before),
    'it happens like that': happened !== null && isSameJson(comparablePartsOf(happened), comparablePartsOf(event)),
    'it stands like that afterwards': isSameJson(actualNodeState(then, before.node), after),
    'the paper says the same, or that':
      paper === null
        ? byPaper === null || isSameJson(byPaper.notes, event.notes)
        : byPaper !== null && isSameJson(byPaper.notes, paper.notes),
    ...(happened === null ? {} : checkEventNotes(happened, then)),
    ...(step === 'crash' ? checkCrash(now, before.node, dryRunResult.loss, dryRunResult.elections) : {}),
    ...(step === 'restart' ? checkRestartedData(then, dryRunResult) : {}),
    ...(step === 'campaign' ? checkElections(now, dryRunResult.elections) : {}),
  };
}

/** Checks whether performing `step` on a copy of the run produces the predicted `event`. */
export function matchesWhatIfPrediction(step: WhatIfStep, event: TraceEvent, now: SimulationGroundTruth): boolean {
  const happened = performStep(new HandSteppedSimulationCopy(now.simulation), step, event);
  return happened !== null && isSameJson(comparablePartsOf(happened), comparablePartsOf(event));
}

/** Performs `step` and returns its event. To deliver a message to a frozen node, the node is resumed first. */
function performStep(fork: HandSteppedSimulationCopy, step: WhatIfStep, { node, kind, message }: TraceEvent): TraceEvent | null {
  if (node === null) return null;
  if (step !== 'hear') return fork.apply({ type: step, node });
  if (kind === 'deliver') fork.resume(node);
  return message === null ? null : fork.deliver(message);
}

/** Returns the parts of an event that a prediction must match. Message loss and duplication are random, so they are left out. */
function comparablePartsOf({ notes, error, sent, replies, persist }: TraceEvent) {
  return { notes, error, replies, persist, sent: [...new Set(sent.map(({ message }) => JSON.stringify(message)))] };
}

export function actualNodeState(now: SimulationGroundTruth, id: NodeId): DryRunNodeState {
  const { status, disk, node } = now.slot(id);
  return {
    node: id,
    status,
    role: node?.role ?? 'follower',
    term: now.term(id),
    votedFor: (node ?? disk).votedFor,
    lastIndex: now.last(id),
    commitIndex: node?.commitIndex ?? disk.log.snapshotIndex,
  };
}

/** Compares two values as JSON, ignoring the order of top-level keys. */
export function isSameJson(a: unknown, b: unknown): boolean {
  return JSON.stringify(withSortedKeys(a)) === JSON.stringify(withSortedKeys(b));
}

/** Sorts an object's top-level keys, so that their order doesn't affect a comparison. */
function withSortedKeys(of: unknown): unknown {
  if (typeof of !== 'object' || of === null || Array.isArray(of)) return of;
  return Object.fromEntries(Object.entries(of).sort(([a], [b]) => (a < b ? -1 : 1)));
}

/** Crashes and restarts the node on a copy of the run, and checks the predicted impact on the node and on the rest of the cluster. */
function checkCrash(now: SimulationGroundTruth, id: NodeId, loss: CrashImpact | null, polls: readonly DryRunElection[]): TruthByClaim {
  if (loss === null) return { 'a crash takes something or nothing': false };
  const { unsent, leader, goesOn } = loss;
  const fork = new HandSteppedSimulationCopy(now.simulation);
  fork.apply({ type: 'crash', node: id });
  const rest = new HandSteppedSimulationCopy(fork.simulation);
  rest.deliverLaterTerms();
  const crashed = new SimulationGroundTruth(now.run, rest.simulation);
  const future: TruthByClaim =
    leader === null
      ? {
          'those could win then, and nobody else': polls.every(({ candidate, wins }) => wins === rest.couldWin(candidate)),
          'everybody who could is named': crashed.slots.every(
            ({ id: each, status, node, diskMode }) =>
              status !== 'up' ||
              (diskMode === 'full' && !rest.couldWin(each)) ||
              node?.role === 'leader' ||
              polls.some(({ candidate }) => candidate === each),
          ),
          'somebody can win': goesOn === polls.some(({ wins }) => wins),
        }
      : {
          'that one leads then': crashed.isUp(leader) && crashed.memory(leader).role === 'leader',
          'it reaches a majority, or not': goesOn === reachesMajorityWithout(now, leader, id),
          'it lacks a majority of the next voters':
            (loss.lacksNextMajority === true) === (goesOn && lacksNextMajorityWithout(now, leader, id)),
          ...checkCanCommit(now, crashed, leader, loss),
        };
  fork.apply({ type: 'restart', node: id });
  return {
    ...future,
    ...checkRecovery(now, new SimulationGroundTruth(now.run, fork.simulation), id, loss),
    'so many messages are never sent': unsent === now.slot(id).writes.reduce((sum, { gated }) => sum + gated.length, 0),
  };
}

/** Counts the voters that can follow `leader` and save an entry. The answer names the full disks. */
function reachesMajorityWithout(now: SimulationGroundTruth, leader: NodeId, crashed: NodeId, config = now.memory(leader).config): boolean {
  const canSave = (id: NodeId) => now.slot(id).diskMode !== 'full' && !now.slot(id).writes.some(({ fails }) => fails);
  const follows = (id: NodeId) => id !== crashed && now.canTalk(leader, id) && now.term(id) <= now.term(leader) && canSave(id);
  return config !== undefined && now.isQuorumByRules(config, follows);
}

function lacksNextMajorityWithout(now: SimulationGroundTruth, leader: NodeId, crashed: NodeId): boolean {
  const voters = now.memory(leader).change?.voters;
  return voters !== undefined && !reachesMajorityWithout(now, leader, crashed, { voters, votersOutgoing: [], learners: [] });
}

/** Compares the node's state after a restart with its state before the crash, and checks the predicted loss. */
function checkRecovery(
  now: SimulationGroundTruth,
  then: SimulationGroundTruth,
  id: NodeId,
  { entries, returns: again, diskTerm, diskVotedFor, diskLastIndex, recovers }: CrashImpact,
): TruthByClaim {
  if (!recovers) return { 'it finds nothing on its disk': then.last(id) === 0 && then.term(id) === 0 };
  const stays = (index: LogIndex): boolean =>
    index <= then.last(id) && (index <= now.log(id).snapshotIndex || then.has(id, index, now.termAt(id, index)));
  const each = (from: LogIndex, to: LogIndex): LogIndex[] => Array.from({ length: Math.max(0, to - from + 1) }, (_, i) => from + i);
  return {
    'those entries are gone':
      entries === null || (entries.to === now.last(id) && each(entries.from, entries.to).every((index) => !stays(index))),
    'all others are still there': each(1, entries === null ? now.last(id) : entries.from - 1).every(stays),
    'those are there again':
      again === null
        ? then.last(id) < (entries?.from ?? Infinity)
        : each(again.from, again.to).every((index) => !stays(index)) && then.last(id) === again.to,
    'its disk has that term, vote and log':
      then.term(id) === diskTerm && then.memory(id).votedFor === diskVotedFor && then.last(id) === diskLastIndex,
  };
}

/**
 * Checks the prediction of whether the leader can commit another entry. A leader that is transferring leadership accepts no
 * entries, so it can't be tested. One that is no longer a voter only leads until its removal commits.
 */
function checkCanCommit(
  now: SimulationGroundTruth,
  crashed: SimulationGroundTruth,
  leader: NodeId,
  { goesOn, isChangingMembers, lacksNextMajority }: CrashImpact,
): TruthByClaim {
  const { transfer, commitIndex = 0, config } = crashed.memory(leader);
  // With user code, the answer has a warning in place of a promise.
  if (transfer !== null || now.simulation.setup.cluster.code) return {};
  const fork = new HandSteppedSimulationCopy(crashed.simulation);
  const does = fork.canCommitMore(leader);
  const then = new SimulationGroundTruth(now.run, fork.simulation).memory(leader);
  const more = (then.commitIndex ?? 0) > commitIndex;
  if (lacksNextMajority && !isSameJson(then.config, now.memory(leader).config))
    return { 'it can’t commit after the change': !fork.canCommitMore(leader) };
  // With a bug enabled or an assumption broken, the answer has a warning in place of either promise.
  if (now.simulation.setup.cluster.bugs.length > 0 || now.run.rewrites.some(({ id }) => id <= now.at)) return {};
  if (goesOn) return { 'it can commit': does || (more && !config?.voters.includes(leader)) };
  return { 'it can’t commit anything new': !does || (isChangingMembers === true && !isSameJson(then.config, now.memory(leader).config)) };
}

/** Checks that a restarted node's key-value data is that of its snapshot, or empty. */
function checkRestartedData(
  then: SimulationGroundTruth,
  { after: { node: id, commitIndex }, snapshotIndex, isRecovered }: DryRunResult,
): TruthByClaim {
  const { dict, snapshot, lastApplied, log } = then.memory(id);
  if (isRecovered)
    return { 'it applies the recovered log': lastApplied === commitIndex && commitIndex === then.slot(id).disk.recoveredIndex };
  if (commitIndex > snapshotIndex) return { 'a bug commits more than the snapshot': then.simulation.setup.cluster.bugs.length > 0 };
  return {
    'its dict is the snapshot’s, or empty':
      lastApplied === commitIndex &&
      commitIndex === log?.snapshotIndex &&
      (commitIndex > 0 ? snapshot?.lastIncludedIndex === commitIndex : dict?.size === 0),
  };
}

/** Holds each predicted election on a copy of the run, and checks the votes and the result. */
function checkElections(now: SimulationGroundTruth, polls: readonly DryRunElection[]): TruthByClaim {
  const held = polls.map((poll) => ({ poll, election: new HandSteppedSimulationCopy(now.simulation).runElection(poll.candidate) }));
  const every = (holds: (poll: DryRunElection, election: HypotheticalElectionResult) => boolean): boolean =>
    held.every(({ poll, election }) => holds(poll, election));
  const rest = (said: ReadonlySet<NodeId>, { ahead }: DryRunElection): NodeId[] => [...said].filter((id) => !ahead.includes(id)).sort();
  return {
    'it would win, or not': every(({ wins }, election) => wins === election.wins),
    'they would vote for it': every((poll, { yes }) => isSameJson(rest(yes, poll), [...poll.yes].sort())),
    'they would refuse': every((poll, { no }) => isSameJson(rest(no, poll), [...poll.no].sort())),
    'they are in a later term': every(({ candidate, ahead }) => ahead.every((id) => now.term(id) > now.term(candidate))),
    'they are out of reach': every(({ candidate, unreached }) => unreached.every((id) => !now.canTalk(candidate, id))),
    'they hear it, and don’t answer': every(({ candidate, silent }, { yes, no }) =>
      silent.every((id) => now.isUp(id) && now.isLinkOpen(candidate, id) && !yes.has(id) && !no.has(id)),
    ),
  };
}
