// Finds what a node with user code hasn't done although Figure 2 asks for it. These are observations, not errors: a correct Raft may
// do the same thing later.

import type { Frame, NodeFrame } from '../../contract/frame.ts';
import { lastLogIndex, termAt } from '../clusterFacts.ts';
import type { EventWindow } from '../eventWindow.ts';
import { findEventBackward, findEventDecisionNote } from '../findEvents.ts';
import type { ExplanationRemark, UserCodeOmission } from './whyQuestions.ts';

/** Times are rounded to microseconds. */
const ROUNDING_MS = 0.01;

export function omissionRemarks(frame: Frame, events: EventWindow, node: NodeFrame): ExplanationRemark[] {
  if (!frame.hasCode || node.status !== 'up') return [];
  const found = (node.role === 'leader' ? leaderOmissions : followerOmissions)(frame, events, node);
  if (node.lastApplied < node.commitIndex) found.push('apply');
  return found.map((omission) => ({ kind: 'omission', node: node.id, omission }));
}

/** Until everything is saved, the node's messages may be waiting for its disk. */
function hasSavedAll(node: NodeFrame): boolean {
  return node.durableIndex >= lastLogIndex(node) && node.diskTerm === node.currentTerm;
}

function leaderOmissions(frame: Frame, events: EventWindow, node: NodeFrame): UserCodeOmission[] {
  const latest = findEventBackward(
    events,
    frame.eventCount,
    (event) => event.node === node.id && (event.kind === 'timer' || findEventDecisionNote(event, 'becameLeader') !== null),
  );
  return latest?.notes.length === 0 && latest.sent.length === 0 && node.config.voters.length > 1 && node.quorumDeadline === null
    ? ['heartbeat']
    : [];
}

function followerOmissions(frame: Frame, events: EventWindow, node: NodeFrame): UserCodeOmission[] {
  const { id, electionAt, commitIndex } = node;
  const latest = findEventBackward(
    events,
    frame.eventCount,
    (event) =>
      event.node === id &&
      (event.command?.type === 'restart' || (event.kind === 'deliver' && event.message?.message.type === 'AppendEntries')),
  );
  const message = latest?.message?.message;
  if (latest === null || message?.type !== 'AppendEntries' || message.term !== node.currentTerm) return [];
  const found: UserCodeOmission[] = [];
  // After a change of the clock's rate, the timer's start can't be computed, but the note still shows a restart.
  const isExcused = node.timerRunsFreely === true || findEventDecisionNote(latest, 'heartbeatAccepted') !== null;
  if (electionAt !== null && !isExcused && electionAt - node.electionTimeoutMs < latest.time - ROUNDING_MS) found.push('timer');
  const reply = findEventBackward(
    events,
    frame.eventCount,
    (event) => event.id >= latest.id && event.node === id && event.sent.some((each) => each.message.to === message.from),
    latest.time,
  );
  if (reply === null && hasSavedAll(node)) found.push('reply');
  const { prevLogIndex, prevLogTerm, entries, leaderCommit } = message;
  if (termAt(node, prevLogIndex) === prevLogTerm && Math.min(leaderCommit, prevLogIndex + entries.length) > commitIndex)
    found.push('commit');
  return found;
}
