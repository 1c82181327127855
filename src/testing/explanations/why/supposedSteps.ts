/** What somebody could do is done, to a copy of the run, and what was foretold of it is held against what has happened there. */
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

/** What is claimed of `step`, whatever it is, and of what comes after it. */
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

/** Is that what comes of it? */
export function happensSo(step: WhatIfStep, event: TraceEvent, now: Now): boolean {
  const happened = carriedOut(new Trial(now.simulation), step, event);
  return happened !== null && same(toldOf(happened), toldOf(event));
}

/** A message that waits for a paused node is handled when that goes on. */
function carriedOut(trial: Trial, step: WhatIfStep, { node, kind, message }: TraceEvent): TraceEvent | null {
  if (node === null) return null;
  if (step !== 'hear') return trial.does({ type: step, node });
  if (kind === 'deliver') trial.goesOn(node);
  return message === null ? null : trial.hears(message);
}

/** What is told of an event, whoever made it happen; chance has no part in a trial, so what it does to messages is left out. */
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

export function same(a: unknown, b: unknown): boolean {
  return JSON.stringify(sorted(a)) === JSON.stringify(sorted(b));
}

/** Whatever the order in which an object got its fields. */
function sorted(of: unknown): unknown {
  if (typeof of !== 'object' || of === null || Array.isArray(of)) return of;
  return Object.fromEntries(Object.entries(of).sort(([a], [b]) => (a < b ? -1 : 1)));
}

/** What a node has after a crash and a restart, against what it had before. */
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

/** What a node has when it starts again, against what it had before the crash. */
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

/** Can the leader commit one more entry? One that hands over takes none, so it can’t be tried; one that isn’t a voter any more leads until that is committed. */
function commits(now: Now, leader: NodeId, goesOn: boolean): Claims {
  const { transfer, commitIndex = 0, config } = now.memory(leader);
  if (transfer !== null) return {};
  const trial = new Trial(now.simulation);
  const does = trial.commitsMore(leader);
  const more = (new Now(now.run, trial.simulation).memory(leader).commitIndex ?? 0) > commitIndex;
  // With a bug on that is promised of nobody.
  if (goesOn)
    return now.simulation.setup.cluster.bugs.length > 0 ? {} : { 'it can commit': does || (more && !config?.voters.includes(leader)) };
  return { 'it can’t commit anything new': !does };
}

/** A node that has just come back: its dict is that of its snapshot, or empty. */
function returns(then: Now, { node: id, commitIndex }: DryRunNodeState): Claims {
  const { dict, snapshot, lastApplied, log } = then.memory(id);
  return {
    'its dict is the snapshot’s, or empty':
      lastApplied === commitIndex &&
      commitIndex === log?.snapshotIndex &&
      (commitIndex > 0 ? snapshot?.lastIncludedIndex === commitIndex : dict?.size === 0),
  };
}

/** An election that begins now: who says what, and what comes of it. */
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
