/**
 * Checks invariant 11, Persist Before Send: a node may send a vote or acknowledge entries only after they are on its disk (paper
 * §5.1, Figure 2).
 */
import type { AppendEntriesReply, InstallSnapshotReply, RequestVote } from '../../raft/messages.ts';
import type { NodeId, Term } from '../../raft/types.ts';
import type { UnpersistedAckDetail } from '../../trace/verdict.ts';
import type { ReadonlyNodeView, TraceEvent } from '../../trace/event.ts';
import { entryAt, lastIndexOf, termAt } from '../logView.ts';
import { recordDurableVote, isSelfVoteWithdrawn, recordPreVoteRound } from './electionSafety.ts';
import type { InvariantCheckContext } from '../checkContext.ts';

/** Checks each message that a node sent in `event` against the node's disk, and records the votes that the messages reveal. */
export function checkPersistBeforeSend(context: InvariantCheckContext, at: number, sender: ReadonlyNodeView, event: TraceEvent): void {
  const { sent } = event;
  for (let i = 0; i < sent.length; i += 1) {
    const envelope = sent[i];
    // A duplicate made by the network was already checked when the original was sent.
    if (envelope === undefined || envelope.copyOf !== null) continue;
    const { message } = envelope;
    if (message.from !== sender.id) continue;
    switch (message.type) {
      case 'AppendEntriesReply':
        if (message.success) checkAcknowledged(context, sender, message);
        break;
      case 'InstallSnapshotReply':
        if (message.installed) checkInstalled(context, sender, message);
        break;
      case 'RequestVoteReply':
        if (!message.voteGranted) break;
        recordDurableVote(context, at, message.term, message.to, 'reply');
        checkVoteDurable(context, sender, message.term, message.to, 'grants', message.to);
        break;
      case 'RequestVote': {
        // The request was waiting for a disk write, and the candidate has withdrawn in the meantime.
        if (sender.disk.currentTerm >= message.term && isSelfVoteWithdrawn(context, at, message.term, message.from)) break;
        // A vote that is still being saved becomes binding only when the write completes. A crash before that undoes it.
        const isSaving = context.previousStates[at]?.runsUserCode === true && isSavingOwnVote(sender, event, message);
        if (!isSaving) recordDurableVote(context, at, message.term, message.from, 'request');
        checkVoteDurable(context, sender, message.term, message.from, 'asks', message.to, isSaving);
        break;
      }
      case 'PreVote':
        recordPreVoteRound(context.previousStates[at], message.round);
        break;
      default:
        break;
    }
  }
}

/**
 * Returns true if the step that sends the RequestVote also writes the candidate's vote, and the disk holds the log that the
 * request describes.
 */
function isSavingOwnVote(
  { id, disk }: ReadonlyNodeView,
  { persist }: TraceEvent,
  { term, lastLogIndex, lastLogTerm }: RequestVote,
): boolean {
  const writesVote = persist.some(({ hardState }) => hardState?.currentTerm === term && hardState.votedFor === id);
  return writesVote && termAt(disk.log, lastLogIndex) === lastLogTerm;
}

function checkVoteDurable(
  context: InvariantCheckContext,
  sender: ReadonlyNodeView,
  term: Term,
  candidate: NodeId,
  did: 'grants' | 'asks',
  peer: NodeId,
  isSaving = false,
): void {
  const { currentTerm, votedFor } = sender.disk;
  if (currentTerm > term || (currentTerm === term && votedFor === candidate)) return;
  context.report(
    'Persist Before Send',
    { kind: 'voteNotDurable', node: sender.id, did, peer, term, disk: { term: currentTerm, votedFor }, ...(isSaving && { isSaving }) },
    [...new Set([sender.id, candidate])],
    null,
  );
}

/**
 * Checks a reply with `installed` set: the disk must cover the log up to the snapshot's last index, through this snapshot or
 * earlier data.
 */
function checkInstalled(context: InvariantCheckContext, sender: ReadonlyNodeView, message: InstallSnapshotReply): void {
  const { disk } = sender;
  const { lastIncludedIndex: index, term } = message;
  if (disk.currentTerm > term) return;
  const last = lastIndexOf(disk.log);
  const durable = termAt(disk.log, index);
  const committed = context.ghost.committed.get(index)?.entry.term;
  let lack: UnpersistedAckDetail | null = null;
  if (disk.currentTerm < term) lack = { is: 'earlier', term: disk.currentTerm };
  else if (index > last) lack = { is: 'shorter', lastIndex: last };
  else if (durable !== null && committed !== undefined && durable !== committed) {
    lack = { is: 'other', term: durable, committedTerm: committed };
  }
  if (lack === null) return;
  context.report(
    'Persist Before Send',
    { kind: 'installedNotDurable', node: sender.id, term, index, disk: lack },
    [sender.id, message.to],
    index,
  );
}

/**
 * Checks that the entries acknowledged by a successful AppendEntries reply are on disk. Skipped if the disk is in a later term,
 * since a newer leader may have overwritten them.
 */
function checkAcknowledged(context: InvariantCheckContext, sender: ReadonlyNodeView, message: AppendEntriesReply): void {
  const { disk, node } = sender;
  const { matchIndex, term } = message;
  if (disk.currentTerm > term) return;
  if (disk.currentTerm < term) {
    context.report(
      'Persist Before Send',
      { kind: 'acknowledgedNotDurable', node: sender.id, term, index: matchIndex, disk: { is: 'earlier', term: disk.currentTerm } },
      [sender.id, message.to],
      matchIndex,
    );
    return;
  }
  const last = lastIndexOf(disk.log);
  if (matchIndex > last) {
    context.report(
      'Persist Before Send',
      { kind: 'acknowledgedNotDurable', node: sender.id, term, index: matchIndex, disk: { is: 'shorter', lastIndex: last } },
      [sender.id, message.to],
      matchIndex,
    );
    return;
  }
  if (node === null || node.currentTerm !== term) return;
  if (context.thorough) checkWholePrefix(context, sender, message);
  if (matchIndex < disk.log.snapshotIndex || matchIndex < node.log.snapshotIndex) return;
  const memoryTerm = termAt(node.log, matchIndex);
  const durable = termAt(disk.log, matchIndex);
  if (memoryTerm === durable) return;
  context.report(
    'Persist Before Send',
    { kind: 'acknowledgedOther', node: sender.id, index: matchIndex, term: memoryTerm, diskTerm: durable },
    [sender.id, message.to],
    matchIndex,
  );
}

function checkWholePrefix(context: InvariantCheckContext, sender: ReadonlyNodeView, message: AppendEntriesReply): void {
  if (sender.node === null) return;
  for (let index = 1; index < message.matchIndex; index += 1) {
    const memoryTerm = entryAt(sender.node.log, index)?.term;
    const durable = entryAt(sender.disk.log, index)?.term;
    if (memoryTerm === undefined || durable === undefined || memoryTerm === durable) continue;
    context.report(
      'Persist Before Send',
      { kind: 'acknowledgedAfterOther', node: sender.id, matchIndex: message.matchIndex, index, term: memoryTerm, diskTerm: durable },
      [sender.id, message.to],
      index,
    );
    return;
  }
}
