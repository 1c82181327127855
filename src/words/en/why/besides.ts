/** What follows from something foreseen, besides its own sentence. */
import type { NoteKind } from '../../../raft/notes.ts';
import type { Remark } from '../../../session/facts/why/why.ts';
import type { Foresight } from '../../../session/contract/foresight.ts';
import { joined, say, type Text } from '../../text.ts';
import { happened } from '../happened/happened.ts';
import { counted, node } from '../nouns.ts';

export function besides({ foresight, spared }: Extract<Remark, { kind: 'foreseen' }>): Text {
  const { event, paper, waits, before } = foresight;
  const byTerm = event.notes.some(({ what, rule }) => what === 'appendRefused' && rule === 'isStale');
  return joined([
    waits ? say`${node(before.node)} is paused: the message waits in its inbox until it resumes.` : [],
    spared === 0
      ? ofMessage(foresight)
      : say`${byTerm ? 'The term alone' : 'This check'} keeps ${counted(spared, 'committed entry', 'committed entries')} safe here.`,
    paper === null ? [] : say`By the paper’s rules: ${happened(paper)}`,
  ]);
}

/** What the kind of message means, whatever becomes of this one. */
function ofMessage({ event, after }: Foresight): Text {
  const message = event.kind === 'deliver' ? event.message?.message : undefined;
  const has = (what: NoteKind): boolean => event.notes.some((note) => note.what === what);
  switch (message?.type) {
    case 'RequestVote':
      return message.transfer ? say`The leader itself asked for this election, so no node ignores the request.` : [];
    case 'PreVote':
      return say`A pre-vote is only a question, so terms and votes stay as they are.`;
    case 'PreVoteReply':
      return has('preVoteCounted') && !has('electionStarted')
        ? say`Until then its term stays ${after.term}, so it disturbs no leader.`
        : [];
    case 'TimeoutNow':
      return has('timeoutNowTaken') ? say`It skips the pre-vote, and its requests say that the leader wants this election.` : [];
    case 'InstallSnapshot':
      return has('snapshotInstalled') ? say`It takes its dictionary, its client sessions and its configuration from the snapshot.` : [];
    case 'InstallSnapshotReply':
      return message.installed && after.role === 'leader' ? say`From now on ${node(message.from)} gets entries again.` : [];
    default:
      return [];
  }
}
