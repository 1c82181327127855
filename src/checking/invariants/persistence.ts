/**
 * Checks invariant 11, Persist Before Send: a node may send a vote or acknowledge entries only after they are on its disk (paper
 * §5.1, Figure 2).
 */
import type { AppendEntriesReply, InstallSnapshotReply, RequestVote } from '../../raft/messages.ts';
import type { NodeId, Term } from '../../raft/types.ts';
import type { DiskLack } from '../../trace/verdict.ts';
import type { ObservedNode, TraceEvent } from '../../trace/event.ts';
import { entryAt, lastIndexOf, termAt } from '../logView.ts';
import { bindVote, isWithdrawn, notePreVoteRound } from './electionSafety.ts';
import type { Scene } from '../shadow.ts';

/** Checks each message that a node sent in `event` against the node's disk, and records the votes that the messages reveal. */
export function checkSent(scene: Scene, at: number, o: ObservedNode, event: TraceEvent): void {
  const { sent } = event;
  for (let i = 0; i < sent.length; i += 1) {
    const envelope = sent[i];
    // A duplicate made by the network was already checked when the original was sent.
    if (envelope === undefined || envelope.copyOf !== null) continue;
    const { message } = envelope;
    if (message.from !== o.id) continue;
    switch (message.type) {
      case 'AppendEntriesReply':
        if (message.success) checkAcknowledged(scene, o, message);
        break;
      case 'InstallSnapshotReply':
        if (message.installed) checkInstalled(scene, o, message);
        break;
      case 'RequestVoteReply':
        if (!message.voteGranted) break;
        bindVote(scene, at, message.term, message.to, 'reply');
        checkVoteDurable(scene, o, message.term, message.to, 'grants', message.to);
        break;
      case 'RequestVote': {
        // The request was waiting for a disk write, and the candidate has withdrawn in the meantime.
        if (o.disk.currentTerm >= message.term && isWithdrawn(scene, at, message.term, message.from)) break;
        // A vote that is still being saved becomes binding only when the write completes. A crash before that undoes it.
        const isSaving = scene.shadows[at]?.isOwn === true && savesVoteNext(o, event, message);
        if (!isSaving) bindVote(scene, at, message.term, message.from, 'request');
        checkVoteDurable(scene, o, message.term, message.from, 'asks', message.to, isSaving);
        break;
      }
      case 'PreVote':
        notePreVoteRound(scene.shadows[at], message.round);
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
function savesVoteNext({ id, disk }: ObservedNode, { persist }: TraceEvent, { term, lastLogIndex, lastLogTerm }: RequestVote): boolean {
  const writesVote = persist.some(({ hardState }) => hardState?.currentTerm === term && hardState.votedFor === id);
  return writesVote && termAt(disk.log, lastLogIndex) === lastLogTerm;
}

function checkVoteDurable(
  scene: Scene,
  o: ObservedNode,
  term: Term,
  candidate: NodeId,
  did: 'grants' | 'asks',
  peer: NodeId,
  isSaving = false,
): void {
  const { currentTerm, votedFor } = o.disk;
  if (currentTerm > term || (currentTerm === term && votedFor === candidate)) return;
  scene.report(
    'Persist Before Send',
    { kind: 'voteNotDurable', node: o.id, did, peer, term, disk: { term: currentTerm, votedFor }, ...(isSaving && { isSaving }) },
    [...new Set([o.id, candidate])],
    null,
  );
}

/**
 * Checks a reply with `installed` set: the disk must cover the log up to the snapshot's last index, through this snapshot or
 * earlier data.
 */
function checkInstalled(scene: Scene, o: ObservedNode, message: InstallSnapshotReply): void {
  const { disk } = o;
  const { lastIncludedIndex: index, term } = message;
  if (disk.currentTerm > term) return;
  const last = lastIndexOf(disk.log);
  const durable = termAt(disk.log, index);
  const committed = scene.ghost.committed.get(index)?.entry.term;
  let lack: DiskLack | null = null;
  if (disk.currentTerm < term) lack = { is: 'earlier', term: disk.currentTerm };
  else if (index > last) lack = { is: 'shorter', lastIndex: last };
  else if (durable !== null && committed !== undefined && durable !== committed) {
    lack = { is: 'other', term: durable, committedTerm: committed };
  }
  if (lack === null) return;
  scene.report('Persist Before Send', { kind: 'installedNotDurable', node: o.id, term, index, disk: lack }, [o.id, message.to], index);
}

/**
 * Checks that the entries acknowledged by a successful AppendEntries reply are on disk. Skipped if the disk is in a later term,
 * since a newer leader may have overwritten them.
 */
function checkAcknowledged(scene: Scene, o: ObservedNode, message: AppendEntriesReply): void {
  const { disk, node } = o;
  const { matchIndex, term } = message;
  if (disk.currentTerm > term) return;
  if (disk.currentTerm < term) {
    scene.report(
      'Persist Before Send',
      { kind: 'acknowledgedNotDurable', node: o.id, term, index: matchIndex, disk: { is: 'earlier', term: disk.currentTerm } },
      [o.id, message.to],
      matchIndex,
    );
    return;
  }
  const last = lastIndexOf(disk.log);
  if (matchIndex > last) {
    scene.report(
      'Persist Before Send',
      { kind: 'acknowledgedNotDurable', node: o.id, term, index: matchIndex, disk: { is: 'shorter', lastIndex: last } },
      [o.id, message.to],
      matchIndex,
    );
    return;
  }
  if (node === null || node.currentTerm !== term) return;
  if (scene.thorough) checkWholePrefix(scene, o, message);
  if (matchIndex < disk.log.snapshotIndex || matchIndex < node.log.snapshotIndex) return;
  const meant = termAt(node.log, matchIndex);
  const durable = termAt(disk.log, matchIndex);
  if (meant === durable) return;
  scene.report(
    'Persist Before Send',
    { kind: 'acknowledgedOther', node: o.id, index: matchIndex, term: meant, diskTerm: durable },
    [o.id, message.to],
    matchIndex,
  );
}

function checkWholePrefix(scene: Scene, o: ObservedNode, message: AppendEntriesReply): void {
  if (o.node === null) return;
  for (let index = 1; index < message.matchIndex; index += 1) {
    const meant = entryAt(o.node.log, index)?.term;
    const durable = entryAt(o.disk.log, index)?.term;
    if (meant === undefined || durable === undefined || meant === durable) continue;
    scene.report(
      'Persist Before Send',
      { kind: 'acknowledgedAfterOther', node: o.id, matchIndex: message.matchIndex, index, term: meant, diskTerm: durable },
      [o.id, message.to],
      index,
    );
    return;
  }
}
