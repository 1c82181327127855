/**
 * Verifies what-if explanations by really performing the action on a copy of the run and comparing the result with the dry run's
 * prediction.
 */
import { rulesWithBugs } from '../../../bugs/registry.ts';
import { paperRules } from '../../../raft/rules.ts';
import type { LogIndex, NodeId } from '../../../raft/types.ts';
import type { WhatIfStep } from '../../../session/facts/why/whyQuestions.ts';
import type { DryRunResult, CrashImpact, DryRunElection, DryRunNodeState } from '../../../session/contract/foresight.ts';
import type { TraceEvent } from '../../../trace/event.ts';
import type { Claims } from './claims.ts';
import { tells } from './notes.ts';
import { Now } from './now.ts';
import { type Election, Trial } from './trial.ts';

/** Performs `step` on a copy of the run, and checks the predicted event and its consequences. */
export function comesOf(step: WhatIfStep, foresight: DryRunResult, now: Now): Claims {
  const { event, before, after, paper } = foresight;
  const trial = new Trial(now.simulation);
  const happened = carriedOut(trial, step, event);
  const then = new Now(now.run, trial.simulation);
  const byPaper =
    rulesWithBugs(now.simulation.setup.cluster.bugs) === paperRules ? null : carriedOut(new Trial(now.simulation, paperRules), step, event);
  return {
    'that node stands so': same(stoodOf(now, before.node), before),
    'it happens like that': happened !== null && same(toldOf(happened), toldOf(event)),
    'it stands like that afterwards': same(stoodOf(then, before.node), after),
    'the paper says the same, or that':
      paper === null ? byPaper === null || same(byPaper.notes, event.notes) : byPaper !== null && same(byPaper.notes, paper.notes),
    ...(happened === null ? {} : tells(happened, then)),
    ...(step === 'crash' ? crashTakes(now, before.node, foresight.loss, foresight.elections) : {}),
    ...(step === 'restart' ? returns(then, after) : {}),
    ...(step === 'campaign' ? polled(now, foresight.elections) : {}),
  };
}

/** Checks whether performing `step` on a copy of the run produces the predicted `event`. */
export function happensSo(step: WhatIfStep, event: TraceEvent, now: Now): boolean {
  const happened = carriedOut(new Trial(now.simulation), step, event);
  return happened !== null && same(toldOf(happened), toldOf(event));
}

/** Performs `step` and returns its event. To deliver a message to a frozen node, the node is resumed first. */
function carriedOut(trial: Trial, step: WhatIfStep, { node, kind, message }: TraceEvent): TraceEvent | null {
  if (node === null) return null;
  if (step !== 'hear') return trial.does({ type: step, node });
  if (kind === 'deliver') trial.goesOn(node);
  return message === null ? null : trial.hears(message);
}

/** Returns the parts of an event that a prediction must match. Message loss and duplication are random, so they are left out. */
function toldOf({ notes, error, sent, replies, persist }: TraceEvent) {
  return { notes, error, replies, persist, sent: [...new Set(sent.map(({ message }) => JSON.stringify(message)))] };
}

export function stoodOf(now: Now, id: NodeId): DryRunNodeState {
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
export function same(a: unknown, b: unknown): boolean {
  return JSON.stringify(sorted(a)) === JSON.stringify(sorted(b));
}

/** Sorts an object's top-level keys, so that their order doesn't affect a comparison. */
function sorted(of: unknown): unknown {
  if (typeof of !== 'object' || of === null || Array.isArray(of)) return of;
  return Object.fromEntries(Object.entries(of).sort(([a], [b]) => (a < b ? -1 : 1)));
}

/** Crashes and restarts the node on a copy of the run, and checks the predicted impact on the node and on the rest of the cluster. */
function crashTakes(now: Now, id: NodeId, loss: CrashImpact | null, polls: readonly DryRunElection[]): Claims {
  if (loss === null) return { 'a crash takes something or nothing': false };
  const { unsent, leader, goesOn } = loss;
  const trial = new Trial(now.simulation);
  trial.does({ type: 'crash', node: id });
  const rest = new Trial(trial.simulation);
  rest.bringsLaterTerms();
  const crashed = new Now(now.run, rest.simulation);
  const future: Claims =
    leader === null
      ? {
          'those could win then, and nobody else': polls.every(({ candidate, wins }) => wins === rest.couldWin(candidate)),
          'everybody who could is named': crashed.slots.every(
            ({ id: each, status, node }) => status !== 'up' || node?.role === 'leader' || polls.some(({ candidate }) => candidate === each),
          ),
          'somebody can win': goesOn === polls.some(({ wins }) => wins),
        }
      : {
          'that one leads then': crashed.isUp(leader) && crashed.memory(leader).role === 'leader',
          ...commits(crashed, leader, goesOn),
        };
  trial.does({ type: 'restart', node: id });
  return {
    ...future,
    ...comesBack(now, new Now(now.run, trial.simulation), id, loss),
    'so many messages are never sent': unsent === now.slot(id).writes.reduce((sum, { gated }) => sum + gated.length, 0),
  };
}

/** Compares the node's state after a restart with its state before the crash, and checks the predicted loss. */
function comesBack(
  now: Now,
  then: Now,
  id: NodeId,
  { entries, returns: again, diskTerm, diskVotedFor, diskLastIndex, recovers }: CrashImpact,
): Claims {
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
function commits(now: Now, leader: NodeId, goesOn: boolean): Claims {
  const { transfer, commitIndex = 0, config } = now.memory(leader);
  if (transfer !== null) return {};
  const trial = new Trial(now.simulation);
  const does = trial.commitsMore(leader);
  const more = (new Now(now.run, trial.simulation).memory(leader).commitIndex ?? 0) > commitIndex;
  // With a bug enabled, progress isn't guaranteed.
  if (goesOn)
    return now.simulation.setup.cluster.bugs.length > 0 ? {} : { 'it can commit': does || (more && !config?.voters.includes(leader)) };
  return { 'it can’t commit anything new': !does };
}

/** Checks that a restarted node's key-value data is that of its snapshot, or empty. */
function returns(then: Now, { node: id, commitIndex }: DryRunNodeState): Claims {
  const { dict, snapshot, lastApplied, log } = then.memory(id);
  return {
    'its dict is the snapshot’s, or empty':
      lastApplied === commitIndex &&
      commitIndex === log?.snapshotIndex &&
      (commitIndex > 0 ? snapshot?.lastIncludedIndex === commitIndex : dict?.size === 0),
  };
}

/** Holds each predicted election on a copy of the run, and checks the votes and the result. */
function polled(now: Now, polls: readonly DryRunElection[]): Claims {
  const held = polls.map((poll) => ({ poll, election: new Trial(now.simulation).elects(poll.candidate) }));
  const every = (holds: (poll: DryRunElection, election: Election) => boolean): boolean =>
    held.every(({ poll, election }) => holds(poll, election));
  const rest = (said: ReadonlySet<NodeId>, { ahead }: DryRunElection): NodeId[] => [...said].filter((id) => !ahead.includes(id)).sort();
  return {
    'it would win, or not': every(({ wins }, election) => wins === election.wins),
    'they would vote for it': every((poll, { yes }) => same(rest(yes, poll), [...poll.yes].sort())),
    'they would refuse': every((poll, { no }) => same(rest(no, poll), [...poll.no].sort())),
    'they are in a later term': every(({ candidate, ahead }) => ahead.every((id) => now.term(id) > now.term(candidate))),
    'they are out of reach': every(({ candidate, unreached }) => unreached.every((id) => !now.talk(candidate, id))),
    'they hear it, and don’t answer': every(({ candidate, silent }, { yes, no }) =>
      silent.every((id) => now.isUp(id) && now.isOpen(candidate, id) && !yes.has(id) && !no.has(id)),
    ),
  };
}
