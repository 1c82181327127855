/** Holds the text of the spec tests of log replication and commitment. */
import type { SpecTestWordsOfParts } from './specTestWords.ts';

export const replicationTestWords: SpecTestWordsOfParts<'copy' | 'repair' | 'forgotten'> = {
  announcesItself: [
    'A new leader sends AppendEntries at once, with the index and term of its last entry.',
    'Until it arrives, the other nodes’ timers keep running, and one may start a needless election.',
    'S2 wins the election.',
  ],
  sendsHeartbeats: [
    'A leader sends heartbeats to every node.',
    'A node that gets no heartbeats starts an election.',
    'S2 leads, and its heartbeat timer fires.',
  ],
  leaderRestartsTimer: [
    'A message from the leader resets the election timer.',
    'Otherwise followers start elections although the leader is healthy.',
    'S2 gets a heartbeat from S1.',
    'S2 gets a heartbeat from S1. Their logs differ, but S1 is still the leader.',
  ],
  candidateFollows: [
    'A candidate follows the leader of its own term.',
    'A term has one leader, so this election is lost.',
    'S2 is a candidate in the term that S1 has won, and gets S1’s heartbeat.',
  ],
  leaderStepsDown: [
    'A leader that sees a higher term steps down.',
    'Another node may be leader by now.',
    'S2 leads, and gets a heartbeat from the leader of a later term.',
    'S2 leads, and S3 replies to its heartbeat from a later term.',
  ],
  oldLeaderIsRefused: [
    'A leader from an earlier term is refused.',
    'It may lack entries that were committed since, and could overwrite them.',
    'S1 leads term 1, and sends x to S2, which is in term 2.',
    'S1 leads term 1, and sends a heartbeat to S2, a candidate in term 3.',
    'S1 leads term 1, and S2’s refusal has to tell it about term 2.',
  ],
  oldLeaderKeepsTimer: [
    'A leader from an earlier term doesn’t reset the election timer.',
    'An old leader could postpone an election that the cluster needs.',
    'S1 leads term 1, and sends a heartbeat to S2, which is in term 2.',
  ],
  onlyLeaderTakes: [
    'The leader accepts commands, and no other node does.',
    'Two nodes that append entries would put different commands at the same index.',
    'S2 isn’t the leader, and a client sends it a command.',
    'S2 leads, and a client sends it x.',
  ],
  copiesCommands: [
    'The leader’s entries reach every log.',
    'An entry on one disk is lost when that disk is.',
    'S1 leads, appends x, and replicates it.',
    'S2 leads, appends x, and replicates it.',
  ],
  appliesInOrder: [
    'Every node applies each committed command once, in order.',
    'The same commands in the same order give every node the same data.',
    'S1 leads and receives commands. Every message arrives.',
    'S2 leads and receives commands. Every message arrives.',
  ],
  majorityCommits: [
    'An entry on a majority is committed, counting the leader’s own copy.',
    'Waiting for more would let a minority of failed nodes stop the cluster.',
    'S2 leads.',
  ],
  minorityCommitsNothing: [
    'An entry on half of the nodes, or fewer, isn’t committed.',
    'The other nodes could elect a leader that doesn’t have it.',
    'S1 leads, and hasn’t committed x.',
    'S2 leads, and the network duplicates S1’s replies.',
    'S2 leads.',
  ],

  checksEntryBefore: [
    'A follower accepts entries only if it has the preceding entry.',
    'This check makes two logs identical up to any entry that they share.',
    'S1 sends x, but S2 lacks the two entries before it.',
    'S1 sends x, but the preceding entry on S2 is from another term.',
  ],
  backsUp: [
    'After a refusal, the leader retries with earlier entries.',
    'It has to find the last entry that both logs share, even if there is none.',
    'S2 leads, and S1’s log is too short for what S2 sends first.',
  ],
  deletesConflicts: [
    'A conflicting entry is deleted, with all that follow it.',
    'The entries after it aren’t in the leader’s log either.',
    'S2’s log ends with entries that the new leader, S1, doesn’t have.',
  ],
  lateMessageDeletesNothing: [
    'A late AppendEntries deletes nothing.',
    'The leader may already have counted the entries that came after it.',
    'S2 has v to z. Then duplicates of the messages with v, w and x arrive.',
    'S2 has y and z. Then a duplicate of an earlier heartbeat arrives.',
  ],
  storesOnce: [
    'An entry that arrives twice is stored once.',
    'Leaders send entries again until they get a reply.',
    'The network duplicates the message with x.',
    'S2’s replies are late, so S1 sends its entries again along with new ones.',
  ],
  sendsAgain: [
    'Lost entries are sent again until they are acknowledged.',
    'No client should have to write again to get an earlier command through.',
    'S2 leads. Its first messages with x and y are lost.',
    'S2 leads. S1 has x, and its reply is lost.',
    'S2 leads, and S1 has acknowledged x.',
  ],
  confirmsOnlyChecked: [
    'A reply acknowledges only the entries that its request carried or checked.',
    'Beyond that, the two logs may differ.',
    'S2 acknowledges a heartbeat, and has an old entry where S1 now puts x.',
    'S2 leads. S1’s reply to x arrives after S2 has appended y.',
    'S2 leads. A duplicate of S1’s reply to x arrives after S2 has appended y.',
    'S1 repairs S2’s long log, which has an old entry where S1 has x.',
    'S1 runs the built-in Raft, without a no-op. S2 acknowledges a heartbeat, and has an old entry where S1 now puts x.',
  ],
  commitsOnlyChecked: [
    'A follower commits only entries that the message has checked.',
    'leaderCommit is about the leader’s log. After the message’s last entry, the follower’s may differ.',
    'S1 has committed x. S2’s log ends with entries from an old leader.',
    'S1 has committed x. S2’s log ends with entries from an old leader.',
    'S1 runs the built-in Raft, and sends a high leaderCommit without entries, as Figure 2 allows. S2’s log ends with entries from an old leader.',
    'S1 has committed x. S2’s long log ends with entries from an old leader.',
  ],
  lateAnswerTakesNothingBack: [
    'A late reply doesn’t lower matchIndex.',
    'The follower still has what it acknowledged later.',
    'S2 leads. S1 has acknowledged y, and then a duplicate of its earlier reply arrives.',
  ],
  lateRefusalDoesNoHarm: [
    'Late or duplicated refusals don’t stop replication.',
    'However many there are, nextIndex can’t go below 1.',
    'S2 has repaired S1’s log. Then duplicates of S1’s earlier replies arrive.',
  ],
  figure7: [
    'Figure 7: the new leader makes six different logs equal to its own.',
    'Followers can lack entries, have too many, or both.',
    'S2 leads term 8, and appends x.',
    'S1 leads term 8, and appends x.',
  ],

  oldEntryIsNotCounted: [
    'An entry from an earlier term isn’t committed by counting its copies.',
    'Even on a majority, a later leader can still replace it. Figure 8 shows how.',
    'S2 wins with an entry from term 2 in its log, and replicates it to S1.',
    'S2 and S1 have an entry from term 2. S2 wins and appends x, which S1 doesn’t have yet.',
    'S2 wins with 70 entries from term 1 in its log, and replicates them to S1.',
  ],
  newEntryCommitsOld: [
    'An entry from the leader’s own term commits all entries before it.',
    'This is the only way to commit entries from earlier terms.',
    'S2 leads with two entries from earlier terms, and appends x.',
  ],
  keepsUncommitted: [
    'A node keeps its uncommitted entries when it steps down or wins.',
    'They may be committed without the node knowing it.',
    'S2 leads and appends y, which isn’t committed yet. It sees a later term, and then wins again.',
  ],
  oldAnswerIsVoid: [
    'A reply from an earlier term doesn’t count.',
    'It’s about entries that may have been replaced since.',
    'S2 leads for the second time. S1’s replies from the first time arrive only now.',
  ],
  leadsAfresh: [
    'A new leader resets nextIndex and matchIndex, even if it has led before.',
    'Another leader may have changed the followers’ logs in between.',
    'S2 leads for the second time. What S1 acknowledged the first time has been replaced in S2’s log.',
  ],
  commitNeverFalls: [
    'A late message doesn’t lower commitIndex.',
    'What is committed stays committed, and is applied only once.',
    'S2 has applied x and y. Then a duplicate of an earlier AppendEntries arrives.',
  ],
  followingKeepsVote: [
    'Following a leader doesn’t clear the vote in that term.',
    'A late request could get a second vote, and elect a second leader.',
    'S2 is a candidate in the term that S1 has won, and gets S1’s heartbeat.',
    'S2 has voted for S1, and gets S1’s heartbeat.',
  ],
  lateVoteChangesNothing: [
    'A vote that arrives after the election changes nothing.',
    'A follower could lead a term that it never won.',
    'S2 already leads, and S1 has acknowledged x. Then S5’s vote arrives.',
    'S2 already leads, and S1 has acknowledged x. Then S5’s vote arrives.',
    'S2 has switched to a later term. Then the votes from its old election arrive.',
  ],
  figure8: [
    'Figure 8: an old entry on a majority is safe only once a new one is there too.',
    'Until then, a node whose last entry is newer can still win and replace it.',
    'S2’s entry from term 2 reaches a majority. S2 crashes, and S5 wins with its entry from term 3.',
    'S2’s entry from term 2 reaches a majority, and so does its new entry x. Then S5 starts an election.',
  ],
};
