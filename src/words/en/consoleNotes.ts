/** The console's line for each note that has one. */
import type { Note } from '../../raft/notes.ts';
import { say, type Text } from '../text.ts';
import {
  characters,
  clip,
  configClause,
  configNodes,
  counted,
  entry,
  index,
  indexRange,
  node,
  nodes,
  readModeWord,
  requestNouns,
  term,
} from './nouns.ts';
import { replyReason } from './reasons.ts';

/** The line for a note that has one. */
export function noteLine(note: Note): Text {
  return voteLine(note) ?? logLine(note) ?? electionLine(note) ?? snapshotLine(note) ?? membersLine(note) ?? clientLine(note) ?? [];
}

function voteLine(note: Note): Text | null {
  switch (note.what) {
    case 'becameLeader':
      return say`Leader of ${term(note.values.term)}, with ${counted(note.values.votes, 'vote')}`;
    case 'steppedDown': {
      const { from, currentTerm, messageTerm } = note.values;
      if (note.rule === 'removedLeader') return say`Follower in ${term(currentTerm)}: removed from the members`;
      if (from !== 'leader' && from !== 'candidate') return say`Term is now ${messageTerm}`;
      return say`Follower in ${term(messageTerm)}, was ${from} in ${term(currentTerm)}`;
    }
    case 'voteGranted':
      return say`Vote for ${node(note.values.candidate)} in ${term(note.values.messageTerm)}`;
    case 'voteRefused':
      return say`No vote for ${node(note.values.candidate)} in ${term(note.values.messageTerm)}`;
    default:
      return null;
  }
}

function logLine(note: Note): Text | null {
  switch (note.what) {
    case 'appendRefused': {
      const { leader, messageTerm, prevLogIndex } = note.values;
      return note.rule === 'isStale'
        ? say`Refused ${node(leader)}: ${term(messageTerm)} is over`
        : say`Refused ${node(leader)}: no match at ${index(prevLogIndex)}`;
    }
    case 'rolledBack':
      return say`Rebuilding ${node(note.values.peer)}’s log: nextIndex ${note.values.from} → ${note.values.to}, step ${note.values.rollbacks}`;
    case 'truncated':
      return say`Deleted ${indexRange(note.values.from, note.values.to)}`;
    case 'commitAdvanced':
      return say`Committed ${indexRange(note.values.from + 1, note.values.to)}`;
    case 'proposalRefused':
      return say`Not a leader: ${note.values.leader === null ? 'no leader known' : say`client sent to ${node(note.values.leader)}`}`;
    case 'proposalLost':
      return say`Lost the client of ${entry(note.values.index)}`;
    default:
      return null;
  }
}

function electionLine(note: Note): Text | null {
  switch (note.what) {
    case 'preVoteStarted':
      return say`Election timeout: pre-vote for ${term(note.values.proposedTerm)}, still in ${term(note.values.term)}`;
    case 'preVoteGranted':
      return say`Would vote for ${node(note.values.candidate)} in ${term(note.values.proposedTerm)}`;
    case 'preVoteRefused':
      return say`Would not vote for ${node(note.values.candidate)} in ${term(note.values.proposedTerm)}`;
    case 'preVoteDropped':
      return say`Dropped ${node(note.values.candidate)}’s pre-vote for ${term(note.values.proposedTerm)}`;
    case 'voteIgnored':
      return say`Ignored ${node(note.values.candidate)} in ${term(note.values.messageTerm)}: a leader may still be active`;
    case 'quorumLost':
      return say`Follower in ${term(note.values.term)}: heard no majority for ${note.values.timeoutMs} ms`;
    case 'transferStarted':
      return say`Handing over to ${node(note.values.target)}`;
    case 'timeoutNowSent':
      return say`Told ${node(note.values.target)} to take over`;
    case 'timeoutNowTaken':
      return say`${node(note.values.leader)} hands over`;
    case 'timeoutNowIgnored':
      return say`Ignored ${node(note.values.leader)}’s TimeoutNow`;
    case 'transferDone':
      return say`Handed over to ${node(note.values.target)}`;
    case 'transferGivenUp':
    case 'transferTargetLeft':
      return say`Gave up handing over to ${node(note.values.target)}`;
    case 'changeRests':
      return say`Change of members put on hold`;
    default:
      return null;
  }
}

function snapshotLine(note: Note): Text | null {
  switch (note.what) {
    case 'snapshotTaken':
      return say`Snapshot up to ${note.values.to}, ${note.values.bytes} characters`;
    case 'compactRefused':
      return say`No snapshot up to ${note.values.upTo}`;
    case 'snapshotSent': {
      const { peer, lastIncludedIndex, offset, bytes, total } = note.values;
      return say`Sent ${node(peer)} the snapshot up to ${lastIncludedIndex}${bytes < total ? `, ${characters(offset, bytes)} of ${total}` : ''}`;
    }
    case 'chunkTaken':
      return say`Got ${characters(note.values.offset, note.values.bytes)} of ${node(note.values.leader)}’s snapshot`;
    case 'chunkRefused':
      return say`Refused ${node(note.values.leader)}’s snapshot`;
    case 'snapshotInstalled': {
      const { lastIncludedIndex, kept, dropped } = note.values;
      const tail = kept > 0 ? `, kept ${kept} after it` : dropped > 0 ? `, dropped ${dropped} after it` : '';
      return say`Installed the snapshot up to ${lastIncludedIndex}${tail}`;
    }
    default:
      return null;
  }
}

function membersLine(note: Note): Text | null {
  switch (note.what) {
    case 'configInForce':
      return say`Members now: ${configNodes(note.values.config)}`;
    case 'configReverted':
      return say`Members again: ${configNodes(note.values.config)}`;
    case 'catchUpStarted':
      return say`${nodes(note.values.peers)} to catch up to ${note.values.target}, round ${note.values.round}`;
    case 'catchUpGivenUp':
      return say`Gave up on ${node(note.values.peer)}: the members stay`;
    case 'changeDone':
      return say`Members changed: ${configClause(note.values.config)}`;
    default:
      return null;
  }
}

function clientLine(note: Note): Text | null {
  switch (note.what) {
    case 'readServed':
      return say`Read ${clip(note.values.key, 40)} (${readModeWord(note.values.mode)}${note.values.mode === 'local' ? ', perhaps stale' : ''})`;
    case 'leaseMissing':
      return ['No lease: asking a majority'];
    case 'sessionExpired':
      return say`Session of ${clip(note.values.client, 40)} expired`;
    case 'commandRepeated':
      return say`Not applied again: command ${note.values.seq} of ${clip(note.values.client, 40)}`;
    case 'sessionRefused':
      return say`Refused ${entry(note.values.index)}: ${replyReason(note.values.reason)}`;
    case 'requestRefused':
      return say`Refused the ${requestNouns[note.values.op]}: ${replyReason(note.values.reason)}`;
    case 'requestLost':
      return say`Lost the client of a ${requestNouns[note.values.op]}`;
    default:
      return null;
  }
}
