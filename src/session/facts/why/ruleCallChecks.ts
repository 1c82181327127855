/**
 * Turns the calls to Raft's rules that were recorded in a dry run (a simulated hypothetical event) into the passed or failed
 * conditions that a "why?" explanation lists. A table says, for each rule, which compared values to display, such as `3 ≥ 3`.
 */
import type { RecordedRuleCall } from '../../../raft/dryRun.ts';
import type { Message } from '../../../raft/messages.ts';
import type { NoteKind, NoteValuesByKind } from '../../../raft/notes.ts';
import { documentedRuleId } from '../../../raft/ruleDescriptions.ts';
import { paperRules, type Rules } from '../../../raft/rules.ts';
import type { DryRunResult } from '../../contract/dryRun.ts';
import { findEventDecisionNote } from '../findEvents.ts';
import {
  buildNumberComparison,
  type ExplanationEvidenceLine,
  type ExplanationValueComparison,
  type RaftRuleCheck,
  type DisplayedEvidenceValue,
} from './check.ts';

/**
 * Extracts the value to display for one rule call, or null if the call is not worth a line. The dry run supplies context that the
 * arguments lack.
 */
type RuleValueReader<R extends keyof Rules> = (
  args: Parameters<Rules[R]>,
  says: ReturnType<Rules[R]>,
  dryRun: DryRunResult,
) => DisplayedEvidenceValue | null;

const ruleValueReaders: { readonly [R in keyof Rules]: RuleValueReader<R> } = {
  stepsDown: ([messageTerm, currentTerm], says) => (says ? buildNumberComparison(messageTerm, currentTerm) : null),
  isStale: ([messageTerm, currentTerm]) => buildNumberComparison(messageTerm, currentTerm),
  voteAfterTermChange: ([oldTerm, newTerm, votedFor], says) =>
    oldTerm === newTerm && says !== votedFor ? { left: { votedFor }, is: '→', right: { votedFor: says } } : null,
  mayCampaign: (_, says, dryRun) => (startsElection(dryRun) ? { told: says ? 'voter' : 'noVoter' } : null),
  mayVoteFor: ([votedFor]) => ({ votedFor }),
  logIsUpToDate: ([theirTerm, theirIndex, term, index]) => ({
    left: { term: theirTerm, at: theirIndex },
    is: paperRules.logIsUpToDate(theirTerm, theirIndex, term, index) ? '≥' : '<',
    right: { term, at: index },
  }),
  countsVote: ([{ askedTerm, currentTerm, isLatestRound, isCandidate, saysNothingNew }]) => {
    if (askedTerm !== currentTerm) return buildNumberComparison(askedTerm, currentTerm);
    if (!isLatestRound) return { told: 'askedAgain' };
    return saysNothingNew ? { told: 'answered' } : isCandidate ? buildNumberComparison(askedTerm, currentTerm) : { told: 'isntAsking' };
  },
  quorumSize: (_, __, dryRun) => {
    const counted = noteValuesOf(dryRun, 'voteCounted');
    return counted === null ? null : atLeast(counted.votes, counted.needed);
  },
  resetsElectionTimer: (_, says) => ({ told: says ? 'restarts' : 'runsOn' }),
  hardStateWrites: ([state], says) => (says.length === 1 && says[0] === state ? null : { writes: says }),
  // These two rules are evaluated when a process starts from its disk, not during a step.
  recover: () => null,
  commitAtStart: () => null,
  matchesPrevious: ([haveTerm, prevLogTerm], _, dryRun) => {
    const at = messageOf(dryRun, 'AppendEntries')?.prevLogIndex ?? 0;
    if (at === 0) return { told: 'fromTheStart' };
    return haveTerm === null ? buildNumberComparison(at, dryRun.before.lastIndex) : sameTerm(prevLogTerm, haveTerm, at);
  },
  truncationPoint: ([{ lastLogIndex }], says) => ({
    deletes: says === null || says > lastLogIndex ? null : { from: says, to: lastLogIndex },
  }),
  countsAck: ([askedTerm, currentTerm], says) => (says ? null : buildNumberComparison(askedTerm, currentTerm)),
  countsAckAfterRejoin: (_, says) => (says ? null : { told: 'beforeRemoval' }),
  ackedIndex: ([proven], says) => (says === proven ? null : change(proven, says)),
  matchAfterAck: ([matchIndex, acked], says) =>
    says === matchIndex ? { left: acked, is: acked === matchIndex ? '=' : '≤', right: matchIndex } : change(matchIndex, says),
  backtrack: ([{ nextIndex }], says, dryRun) => change(nextIndex, noteValuesOf(dryRun, 'rolledBack')?.to ?? says),
  sendsAgain: ([silentMs, leastTimeoutMs], says) => (says ? atLeast({ ms: silentMs }, { ms: leastTimeoutMs }) : null),
  followerCommit: (_, says, { before: { commitIndex } }) => (says > commitIndex ? change(commitIndex, says) : null),
  mayCommit: ([entryTerm, currentTerm]) => sameTerm(entryTerm, currentTerm),
  copiesThatCount: ([voters], says) => (says.length === voters.length ? null : { told: 'noVoter' }),
  ignoresVoteRequest: ([{ heardMsAgo, leastTimeoutMs }]) =>
    heardMsAgo === null ? null : atLeast({ ms: heardMsAgo }, { ms: leastTimeoutMs }),
  mayGrantVotes: ([isLearner]) => (isLearner ? { told: 'learner' } : null),
  answersStalePreVote: ([proposedTerm, currentTerm]) => buildNumberComparison(proposedTerm, currentTerm),
  answersPreVote: () => null,
  mayCompact: ([upTo, , snapshotIndex], says) => (says ? change(snapshotIndex, upTo) : null),
  keepsLog: ([{ silentMs, timeoutMs, backlog, backlogLimit }]) =>
    backlogLimit !== null && backlog > backlogLimit
      ? buildNumberComparison(backlog, backlogLimit)
      : atLeast({ ms: silentMs }, { ms: timeoutMs }),
  installsSnapshot: ([lastIncludedIndex, commitIndex]) => ({
    left: lastIncludedIndex,
    is: lastIncludedIndex > commitIndex ? '>' : '≤',
    right: commitIndex,
  }),
  keepsTail: ([haveTerm, lastIncludedTerm], _, dryRun) =>
    sameTerm(haveTerm, lastIncludedTerm, messageOf(dryRun, 'InstallSnapshot')?.lastIncludedIndex),
  restoredDict: () => null,
  restoredConfig: () => null,
  mayChangeMembers: ([commitTerm, currentTerm]) => sameTerm(commitTerm, currentTerm),
  oneChangeAtATime: ([configIndex, commitIndex, isJoint]) =>
    isJoint ? { told: 'joint' } : buildNumberComparison(configIndex, commitIndex),
  changeRests: (_, says) => (says ? { told: 'handingOver' } : null),
  isCaughtUp: ([matchIndex, target]) => buildNumberComparison(matchIndex, target),
  mayServeReads: ([commitTerm, currentTerm]) => sameTerm(commitTerm, currentTerm),
  confirmsLeadership: ([round, confirmed]) => ({ told: round <= confirmed ? 'confirmed' : 'unconfirmed' }),
  keepsLease: ([toldSuccessor]) => (toldSuccessor ? { told: 'handingOver' } : null),
  leaseMs: (_, says) => ({ ms: says }),
  isRepeated: ([seq, lastSeq], says) => (says ? buildNumberComparison(seq, lastSeq) : null),
};

/**
 * Converts a recorded evaluation of a Raft rule into one line of evidence for a "why?" explanation. If a bug made the rule's
 * result differ from the paper's, the line includes the paper's result. Null if there is nothing to show.
 */
export function ruleCallToEvidence(
  { rule, args, says }: RecordedRuleCall,
  state: RaftRuleCheck['state'],
  dryRun: DryRunResult,
): ExplanationEvidenceLine | null {
  const read = ruleValueReaders[rule] as (args: unknown, says: unknown, dryRun: DryRunResult) => DisplayedEvidenceValue | null;
  const paper = (paperRules[rule] as (...given: readonly unknown[]) => unknown)(...args);
  const value = read(args, says, dryRun);
  const check = { rule: documentedRuleId(rule), state, value };
  if (toJson(paper) === toJson(says)) return value === null ? null : check;
  return { ...check, paper: { says: typeof paper === 'boolean' ? paper : read(args, paper, dryRun) } };
}

function toJson(answer: unknown): string {
  return JSON.stringify(answer instanceof Map ? [...answer] : answer);
}

/** Builds a comparison such as `3 ≥ 3` or `0 ms < 150 ms`. */
function atLeast<Q extends number | { readonly ms: number }>(have: Q, needed: Q): ExplanationValueComparison {
  const number = (quantity: Q) => (typeof quantity === 'number' ? quantity : quantity.ms);
  return { left: have, is: number(have) >= number(needed) ? '≥' : '<', right: needed };
}

function change(from: number, to: number): ExplanationValueComparison {
  return { left: from, is: '→', right: to };
}

/** Builds a comparison of terms such as `t2 = t2` or, with an index, `18: t4 ≠ t2`. */
function sameTerm(a: number | null, b: number, at?: number): ExplanationValueComparison {
  const compared: ExplanationValueComparison = { left: a === null ? null : { term: a }, is: a === b ? '=' : '≠', right: { term: b } };
  return at === undefined ? compared : { ...compared, at };
}

function startsElection({ event }: DryRunResult): boolean {
  return event.command?.type === 'campaign' || event.message?.message.type === 'TimeoutNow';
}

function messageOf<T extends Message['type']>({ event }: DryRunResult, type: T): Extract<Message, { type: T }> | null {
  const message = event.message?.message;
  return message?.type === type ? (message as Extract<Message, { type: T }>) : null;
}

/** Returns the values of the dry run's first note of this kind, or null. */
function noteValuesOf<K extends NoteKind>({ event }: DryRunResult, what: K): NoteValuesByKind[K] | null {
  return findEventDecisionNote(event, what)?.values ?? null;
}
