// Explains what would happen if a node crashed, restarted, timed out or received a message now. The simulation worker tries the
// step on a copy of the run, and this module turns the result into an `Explanation`.

import type { Note } from '../../../raft/notes.ts';
import type { RuleId } from '../../../raft/ruleDescriptions.ts';
import type { NodeId } from '../../../raft/types.ts';
import type { HypotheticalInput } from '../../../simulation/hypothetical.ts';
import type { Envelope, TraceEvent } from '../../../trace/event.ts';
import { mostImportantNote } from '../../../trace/noteRanking.ts';
import type { DryRunResult, CrashImpact } from '../../contract/dryRun.ts';
import type { Frame, NodeFrame } from '../../contract/frame.ts';
import { entryCommitStatus, findNode, termAt } from '../clusterFacts.ts';
import { citedRuleOf } from '../../../trace/citedRule.ts';
import { ruleCallToEvidence } from './ruleCallChecks.ts';
import {
  type ExplanationEvidenceLine,
  buildSupportingFactEvidence,
  type SupportingEvidenceKind,
  type SingleEvidenceValue,
  buildRaftRuleEvidence,
} from './check.ts';
import { makeExplanation } from './makeExplanation.ts';
import type { ExplanationRemark, WhatIfStep, Explanation } from './whyQuestions.ts';

/** Returns the hypothetical ("what if…?") actions that make sense for a node, given its status and role. */
export function availableWhatIfSteps({ status, role, isBeingRemoved }: NodeFrame): readonly WhatIfStep[] {
  if (status === 'down') return ['restart'];
  // The step `campaign` is tried as a command, which a node that is being removed ignores although its timer would start an election.
  if (status === 'paused' || role === 'learner' || (isBeingRemoved && role !== 'leader')) return ['crash', 'hear'];
  return ['crash', role === 'leader' ? 'heartbeat' : 'campaign', 'hear'];
}

/** Returns the messages in flight to a node, earliest arrival first. Messages that wait for manual delivery come last. */
export function messagesInFlightTo({ inFlight }: Frame, id: NodeId): readonly Envelope[] {
  return inFlight
    .filter(({ message }) => message.to === id)
    .sort((a, b) => (a.deliverAt ?? Infinity) - (b.deliverAt ?? Infinity) || a.id - b.id);
}

/**
 * Builds the input for a "What if" preview, which tries a step on a copy of a node. For the step `hear`, `message` is the message
 * to deliver, and the result is null without one.
 */
export function toHypotheticalInput(node: NodeId, step: WhatIfStep, message: Envelope | null): HypotheticalInput | null {
  if (step !== 'hear') return { kind: 'command', command: { type: step, node } };
  return message === null ? null : { kind: 'message', envelope: message, from: 'network' };
}

/** Turns the result of a dry run (a hypothetical event, simulated on a copy of the cluster) into the answer to a "What if?" question. */
export function explainWhatIf(frame: Frame, dryRun: DryRunResult): Explanation {
  const { event, paper, loss } = dryRun;
  const step = event.command === null ? 'hear' : (event.command.type as Exclude<WhatIfStep, 'hear'>);
  const displayed = { ...dryRun, event: asTimerEvent(event), paper: paper === null ? null : asTimerEvent(paper) };
  const checks = [...(loss === null ? buildDryRunEvidence(dryRun) : crashImpactChecks(dryRun, loss)), ...dryRunStateChanges(dryRun)];
  return makeExplanation(frame, { kind: 'whatIf', step, dryRun: displayed }, checks, [], [dryRunClosingRemark(frame, displayed)]);
}

/** Presents a forced election or heartbeat as an ordinary timer event. */
function asTimerEvent(event: TraceEvent): TraceEvent {
  const fires = event.command?.type === 'campaign' || event.command?.type === 'heartbeat';
  return fires ? { ...event, kind: 'timer', command: null } : event;
}

/** Returns the checks that list what a crash would lose, apart from the changes to the node's own fields (paper, Figure 2). */
function crashImpactChecks({ event }: DryRunResult, { entries, unsent, leader }: CrashImpact): ExplanationEvidenceLine[] {
  const unknown = event.replies.filter(({ status }) => status === 'unknown').length;
  const some = (name: SupportingEvidenceKind, count: number): ExplanationEvidenceLine[] =>
    count === 0 ? [] : [buildSupportingFactEvidence(name, count)];
  return [
    buildRaftRuleEvidence('persistsFirst', entries === null ? 'passes' : 'decides'),
    ...some('unsent', unsent),
    ...some('unknown', unknown),
    ...some('unread', event.replies.length - unknown),
    buildSupportingFactEvidence('leadsThen', { nodes: leader === null ? [] : [leader] }),
  ];
}

// Turning a dry run into checks.

/**
 * Returns one line of evidence for each Raft rule that the node evaluated in a hypothetical step (a dry run), in order. If the
 * node rejected the input, the rules that it therefore skipped follow, with the state `moot`.
 */
export function buildDryRunEvidence(dryRun: DryRunResult): ExplanationEvidenceLine[] {
  const { event, ruleCalls, otherwise } = dryRun;
  const note = decidingNote(event);
  const decider = note === null ? null : decidingRuleOf(note, event);
  const read = new Map<string, ExplanationEvidenceLine>();
  for (const each of ruleCalls) {
    const check = read.has(each.rule) ? null : ruleCallToEvidence(each, each.rule === decider ? 'decides' : 'passes', dryRun);
    if (check !== null) read.set(each.rule, check);
  }
  if (note !== null && decider !== null && !read.has(decider))
    read.set(decider, buildRaftRuleEvidence(note.what === 'voteCounted' ? note.rule : decider, 'decides', { note, event }));
  const last = [...read].at(-1);
  // The node recorded no deciding note, so the last rule that it evaluated counts as the deciding one.
  if (note === null && last !== undefined) read.set(last[0], { ...last[1], state: 'decides' });
  for (const each of otherwise?.ruleCalls ?? []) {
    const check = read.has(each.rule) || each.rule === 'resetsElectionTimer' ? null : ruleCallToEvidence(each, 'moot', dryRun);
    if (check !== null) read.set(each.rule, check);
  }
  return [...read.values()];
}

/**
 * Returns the note whose rule decided the outcome. An election that TimeoutNow or a pre-vote triggers is attributed to that rule,
 * not to the timer.
 */
function decidingNote({ notes }: TraceEvent): Note | null {
  return (
    notes.find(({ what }) => what === 'timeoutNowTaken') ?? notes.find(({ what }) => what === 'preVoteCounted') ?? mostImportantNote(notes)
  );
}

function decidingRuleOf(note: Note, event: TraceEvent): RuleId {
  // One rule counts a vote, but the quorum rule decides the outcome.
  return note.what === 'voteCounted' ? 'quorumSize' : citedRuleOf(note, event);
}

/** Returns one row for the "Why?" panel for each field of the node that a hypothetical step would change, such as `currentTerm 2 → 4`. */
export function dryRunStateChanges({ before, after }: DryRunResult): ExplanationEvidenceLine[] {
  const change = (name: SupportingEvidenceKind, of: (node: typeof before) => SingleEvidenceValue): ExplanationEvidenceLine[] => {
    const [left, right] = [of(before), of(after)];
    return JSON.stringify(left) === JSON.stringify(right) ? [] : [buildSupportingFactEvidence(name, { left, is: '→', right })];
  };
  return [
    ...change('role', ({ status, role }) => ({ role: status === 'down' ? 'down' : role })),
    ...change('currentTerm', ({ term }) => term),
    ...change('votedFor', ({ votedFor }) => (votedFor === null ? null : { nodes: [votedFor] })),
    ...change('logEnd', ({ lastIndex }) => lastIndex),
    ...change('commitIndex', ({ commitIndex }) => commitIndex),
  ];
}

/**
 * Builds the closing remark for the explanation of a "What if" preview, which tries an input on a copy of a node. The remark
 * counts the committed entries that would have been truncated if the node had not rejected the input.
 */
export function dryRunClosingRemark(frame: Frame, dryRun: DryRunResult): ExplanationRemark {
  const { event, otherwise } = dryRun;
  const cut = otherwise?.notes.find((note) => note.what === 'truncated');
  const node = event.node === null ? null : findNode(frame, event.node);
  let spared = 0;
  if (cut?.what === 'truncated' && node !== null && !isRefusedTwice(node, event)) {
    for (let index = cut.values.from; index <= cut.values.to; index += 1)
      if (['committed', 'believed'].includes(entryCommitStatus(frame, node, index))) spared += 1;
  }
  return { kind: 'foreseen', dryRun, spared };
}

/** Returns true for a stale AppendEntries that would fail the consistency check too, so that the term isn't the log's only protection. */
function isRefusedTwice(node: NodeFrame, event: TraceEvent): boolean {
  const message = event.message?.message;
  if (message?.type !== 'AppendEntries' || message.term >= node.currentTerm) return false;
  return message.prevLogIndex >= node.snapshotIndex && termAt(node, message.prevLogIndex) !== message.prevLogTerm;
}
