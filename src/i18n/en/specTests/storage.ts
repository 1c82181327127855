/** Holds the text of the spec tests of persistence and snapshots. */
import type { SpecTestWordsOfParts } from './specTestWords.ts';

export const storageTestWords: SpecTestWordsOfParts<'disk' | 'snapshots'> = {
  keepsTerm: [
    'A node’s term survives a crash.',
    'Otherwise it could vote a second time in an old term, or obey an old leader.',
    'S2 starts an election, crashes and restarts.',
    'S2 acknowledges an entry from term 1, crashes and restarts.',
  ],
  keepsVote: [
    'A node’s vote survives a crash.',
    'Otherwise it can vote twice in one term.',
    'S2 votes for S1, crashes and restarts. S3 asks in the same term.',
  ],
  keepsOwnVote: [
    'A candidate’s vote for itself survives a crash.',
    'It may have won, and sent entries, before it crashed.',
    'S2 starts an election, crashes and restarts. S3 asks in the same term.',
  ],
  keepsLog: [
    'The entries that a follower has acknowledged survive a crash.',
    'The leader has counted them towards a majority.',
    'S2 acknowledges S1’s entries, crashes and restarts.',
  ],
  leaderKeepsLog: [
    'The entries that a leader has committed survive a crash.',
    'The leader has counted its own copy towards a majority.',
    'S2 commits x with one other node, crashes and restarts.',
  ],
  keepsRepair: [
    'Deleted entries don’t come back after a crash.',
    'The disk has to change even when the log doesn’t get longer.',
    'S1 replaces S2’s entries with z. S2 crashes and restarts.',
  ],
  returnsAsFollower: [
    'A node restarts as a follower.',
    'What it knew as leader is gone, and another node may be leader by now.',
    'S2 leads, crashes and restarts.',
  ],
  appliesAgain: [
    'After a crash, a node applies its log again.',
    'Its data was in memory, so lastApplied starts over too.',
    'S2 has applied x and y, crashes and restarts.',
  ],
  allCrash: [
    'Committed entries survive a crash of all nodes.',
    'Their clients may already have got OK.',
    'x and y are committed. All nodes crash and restart, and S2 appends z.',
  ],

  compacts: [
    'A snapshot replaces the entries that it covers, and no others.',
    'Later entries aren’t in the snapshot, and the leader may have counted them.',
    'S2 takes a snapshot while its last entry isn’t committed yet.',
  ],
  leadsAfterSnapshot: [
    'After a snapshot, new entries get the next indexes.',
    'An entry’s index is no longer its position in the array.',
    'S2 leads, takes a snapshot, and then appends z.',
    'S2 takes a snapshot, and then S1 sends it z.',
  ],
  votesAfterSnapshot: [
    'In elections, a snapshot counts as the entries that it covers.',
    'A log that has been compacted into a snapshot isn’t empty.',
    'All of S2’s log is in its snapshot.',
  ],
  sendsSnapshot: [
    'A leader sends its snapshot when the entries have been compacted.',
    'Nothing else can bring that follower up to date.',
    'S2 leads, and has x and y only in its snapshot. S1 lacks them.',
    'S2 leads, and has x and y only in its snapshot. S1 lacks y.',
    'S2 leads, and takes a second snapshot. Then a duplicate of S1’s reply to the first arrives.',
  ],
  installsSnapshot: [
    'A follower restores its data from the leader’s snapshot.',
    'It will never get those entries one by one.',
    'S1 leads, and has x and y only in its snapshot. S2 lacks them.',
    'S1 leads, and has x and y only in its snapshot. S2 lacks y.',
    'S2 gets S1’s snapshot, and its reply is lost. Then S1 appends z.',
    'S1 takes a snapshot of x and y, restarts, and leads a later term. S2 lacks all entries.',
  ],
  snapshotIsHeartbeat: [
    'A snapshot from the leader counts as a heartbeat.',
    'A node that is far behind may get nothing else.',
    'S2 gets S1’s snapshot.',
    'S2 is a candidate in the term that S1 has won, and gets S1’s snapshot.',
  ],
  oldLeadersSnapshotIsRefused: [
    'A snapshot from an earlier term is refused.',
    'Its sender is no longer the leader.',
    'S1’s snapshot arrives when S2 is already a candidate in a later term.',
  ],
  snapshotKeepsTail: [
    'Entries after a snapshot stay if the log agrees with it.',
    'The follower may have acknowledged them.',
    'S2 has x and z, and gets a snapshot that ends with x.',
  ],
  snapshotDeletesConflicts: [
    'A log that disagrees with the snapshot is deleted.',
    'Its entries came from an old leader.',
    'S2’s long log is from term 1, and it gets a snapshot that ends in a later term.',
  ],
  oldSnapshotChangesNothing: [
    'A late snapshot changes nothing.',
    'It would roll the node’s data back.',
    'S2 has applied z. Then a late snapshot of x and y arrives.',
    'S2 has z in its own snapshot. Then a late snapshot of x and y arrives.',
    'S2 has applied x and z from its log. Then a late snapshot of x arrives.',
  ],
  lateEntriesAfterSnapshot: [
    'Late entries that the snapshot covers change nothing.',
    'The entry before them is no longer in the log, and that is no conflict.',
    'S2 has x and y in its snapshot. Then duplicates of the messages with x and y arrive.',
  ],
  restartsFromSnapshot: [
    'After a crash, a node starts from its snapshot.',
    'The entries that it covers can’t be applied again.',
    'S2 takes a snapshot, crashes and restarts.',
    'S2 gets S1’s snapshot, crashes and restarts.',
  ],
};
