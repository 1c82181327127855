/** Works out which messages in flight will still arrive, and whether a follower will get back the entries that it has lost. */
import type { Message } from '../../raft/messages.ts';
import type { LogIndex, Term } from '../../raft/types.ts';
import type { Envelope } from '../../trace/event.ts';
import type { Frame, NodeFrame } from '../contract/frame.ts';
import { findNode, isLinkCut, lastDiscardedIndex, lastLogIndex, termAt } from './clusterFacts.ts';

/**
 * Returns the messages in flight that match `predicate` and can still arrive, earliest first. A message cannot arrive if it is
 * lost, its link is cut or its receiver is down.
 */
export function deliverableMessages(frame: Frame, predicate: (message: Message) => boolean): Envelope[] {
  return frame.inFlight
    .filter(
      ({ message, lost }) =>
        lost === null &&
        predicate(message) &&
        !isLinkCut(frame, message.from, message.to) &&
        findNode(frame, message.to)?.status !== 'down',
    )
    .sort((a, b) => (a.deliverAt ?? Infinity) - (b.deliverAt ?? Infinity));
}

/**
 * Returns whether `peer` has lost entries that it had confirmed to `leader`, and nothing is going to bring them back. A leader never goes
 * back behind matchIndex, so the peer refuses every later entry. A leader in user code may do otherwise.
 */
export function isStuckOnLostEntries(frame: Frame, leader: NodeFrame, peer: NodeFrame): boolean {
  const match = leader.progress[peer.id]?.matchIndex ?? 0;
  // The bug is named here, because looking at its rules would load the core's rules with the Logs panel.
  const mayHaveLost = peer.lastDiskChange !== undefined || (peer.bugs ?? frame.bugs ?? []).includes('returns-with-empty-disk');
  if (!mayHaveLost || frame.hasCode || peer.currentTerm > leader.currentTerm) return false;
  // A snapshot would repair the log.
  if (match < lastDiscardedIndex(leader)) return false;
  const has = (index: LogIndex, term: Term | null) =>
    index <= peer.snapshotIndex || (index <= lastLogIndex(peer) && (term === null || termAt(peer, index) === term));
  const repairs = (message: Message) =>
    message.type === 'InstallSnapshot' ||
    (message.type === 'AppendEntries' && message.entries.length > 0 && has(message.prevLogIndex, message.prevLogTerm));
  return (
    !has(match, termAt(leader, match)) &&
    deliverableMessages(frame, (message) => message.from === leader.id && message.to === peer.id && repairs(message)).length === 0
  );
}
