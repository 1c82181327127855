/** Defines the title and description of every test that grades user code. */
import type { GraderTestId, SpecTestId } from '../../grader/testList.ts';

type SpecTestWords = readonly [title: string, why: string, ...scenes: string[]];

/**
 * The text of each of the grader's tests against Raft's specification: its title, the reason for the rule that it tests, and then
 * a description of each test case. The last description also applies to all further cases.
 */
export const specTestWords: Readonly<Record<SpecTestId, SpecTestWords>> = {
  standsOnTimeout: [
    'A node that hears no leader stands in the next term.',
    'Every election has a term of its own, so that its votes can’t be mixed up with earlier ones.',
    'S2’s election timer runs out.',
  ],
  votesForItself: ['A candidate votes for itself.', 'Otherwise it could give its vote to a rival as well.', 'S2 stands for election.'],
  asksEveryone: ['A candidate asks every other node.', 'It can’t know which nodes will answer.', 'S2 stands for election.'],
  standsAgain: [
    'A candidate that doesn’t win stands again.',
    'Votes get split, and messages get lost. Only a new election helps then.',
    'S2 stands for election, and no answer comes.',
  ],
  staysCandidate: [
    'A message from its own term doesn’t make it step down.',
    'Only a higher term, or a leader of its own term, ends an election early.',
    'S2 stands for election, and gets its first vote.',
    'S2 stands for election. S1 has already voted in that term, and says no.',
  ],
  majorityWins: ['With the votes of a majority, it leads.', 'Its own vote counts, and it can’t wait for nodes that may be down.', ''],
  halfIsTooFew: ['Half of the votes, or fewer, aren’t a majority.', 'The other half could elect a second leader in the same term.', ''],
  refusalIsNoVote: ['A refusal isn’t a vote.', 'A node that says no has often voted for a rival.', 'S1 and S3 both refuse S2.'],
  voteCountsOnce: ['A vote that arrives twice counts once.', 'The network may copy any message.', 'The network copies S1’s vote.'],
  oldVoteIsVoid: [
    'A vote from an earlier term doesn’t count.',
    'In the new term the voter is free to vote for another node.',
    'S1’s vote arrives when S2 already stands in the next term.',
  ],
  countsAfresh: [
    'Each election starts with a new count.',
    'Votes from two terms don’t add up to a majority in either.',
    'S1 votes for S2 in one term, and S3 in the next.',
    'S2’s first election gets no answer. In its second, S1 votes for it.',
  ],
  tellsItsLog: [
    'A candidate keeps its log, and says where it ends.',
    'Its entries may be committed, and voters compare the index and term of the last one with their own.',
    'S2 stands for election, and gets S1’s vote.',
    '',
  ],

  takesHigherTerm: [
    'A higher term in any message makes a node a follower in that term.',
    'That’s how a node learns that its own term is over.',
    'S1 asks for votes in a later term than S2’s.',
    'S2 is a candidate, and S1 asks for votes in a later term.',
    'S2 asks for votes, and S1 answers from a later term.',
  ],
  firstGetsVote: [
    'The first to ask in a term gets the vote.',
    'Without votes no node ever leads.',
    'S2 hasn’t voted yet, and S1’s log is better.',
  ],
  secondGetsNone: [
    'The second to ask in that term doesn’t.',
    'With two votes from one node, two candidates can both have a majority.',
    'S2 has voted for S1, and S3 asks in the same term.',
    'S2 has voted for itself, and S3 asks in the same term.',
  ],
  mayAskAgain: [
    'The same candidate may ask again.',
    'The first answer may have been lost, and it’s still the same vote.',
    'S2’s vote for S1 is lost, and S1’s request arrives a second time.',
  ],
  newTermFreesVote: [
    'In the next term the vote is free again.',
    'Otherwise one split vote would block every later election.',
    'S2 has voted for S1, and S3 asks in the next term.',
    'S2 voted in an earlier term. In this one it has refused S1, and now S3 asks.',
  ],
  oldTermGetsNone: [
    'A request from an earlier term gets no vote.',
    'That election is over, and the node no longer knows how it voted there.',
    'S2 is in term 10, and S1 asks in term 9.',
  ],
  equalLogIsEnough: [
    'A log that is as long as the voter’s is enough.',
    'Most of the time all logs are equal, and one node still has to win.',
    '',
  ],
  shorterLogGetsNone: [
    'With equal last terms, a shorter log gets no vote.',
    'The entries that it lacks may be committed, and as leader it could delete them.',
    '',
  ],
  laterTermWins: [
    'A later last term beats a longer log.',
    'A long log may be full of an old leader’s entries that were never committed.',
    '',
  ],
  voteRestartsTimer: [
    'A vote restarts the voter’s own timer.',
    'The candidate needs time to win before the voter stands too.',
    'S2 votes for S1.',
  ],
  refusalKeepsTimer: [
    'A refusal doesn’t restart the timer.',
    'Otherwise a node that can’t win can keep the others from standing.',
    'S2 has already voted, and refuses S1.',
    'S2 refuses S1, which asks in an earlier term.',
    'S2 refuses S1, whose log is shorter.',
    'S2 switches to S1’s term, and refuses S1, whose log is shorter.',
  ],
  voterKeepsLog: [
    'A voter keeps its log.',
    'The candidate may lose, and the voter’s entries may be committed.',
    'S1 asks S2 for its vote.',
  ],

  announcesItself: [
    'A new leader sends AppendEntries at once, naming its last entry.',
    'Until the others hear from it, their timers run on, and one may start a needless election.',
    'S2 wins the election.',
  ],
  sendsHeartbeats: [
    'A leader sends heartbeats to every node.',
    'A node that hears nothing starts an election.',
    'S2 leads, and its heartbeat timer runs out.',
  ],
  leaderRestartsTimer: [
    'Hearing the leader restarts the timer.',
    'Otherwise followers start elections against a leader that works.',
    'S2 gets a heartbeat from S1.',
    'S2 gets a heartbeat from S1. Their logs differ, but S1 is the leader all the same.',
  ],
  candidateFollows: [
    'A candidate follows the leader of its own term.',
    'A term has one leader, so this election is lost.',
    'S2 stands in the term that S1 has won, and gets S1’s heartbeat.',
  ],
  leaderStepsDown: [
    'A leader that hears of a higher term steps down.',
    'Another node may lead by now.',
    'S2 leads, and gets a heartbeat from the leader of a later term.',
    'S2 leads, and S3 answers its heartbeat from a later term.',
  ],
  oldLeaderIsRefused: [
    'A leader from an earlier term is refused.',
    'It may lack entries that were committed since, and could overwrite them.',
    'S1 leads term 1, and sends x to S2, which is in term 2.',
    'S1 leads term 1, and sends a heartbeat to S2, which stands in term 3.',
    'S1 leads term 1, and S2’s refusal has to tell it about term 2.',
  ],
  oldLeaderKeepsTimer: [
    'A leader from an earlier term doesn’t restart the timer.',
    'An old leader could put off an election that the cluster needs.',
    'S1 leads term 1, and sends a heartbeat to S2, which is in term 2.',
  ],
  onlyLeaderTakes: [
    'Only the leader takes commands.',
    'Two nodes that add entries would put different commands at one index.',
    'S2 doesn’t lead, and a client sends it a command.',
    'S2 leads, and a client sends it x.',
  ],
  copiesCommands: [
    'The leader’s entries reach every log.',
    'An entry on one disk is lost when that disk is.',
    'S1 leads, takes x, and sends it out.',
    'S2 leads, takes x, and sends it out.',
  ],
  appliesInOrder: [
    'Every node applies each committed command once, in order.',
    'The same commands in the same order give every node the same data.',
    'S1 leads and takes commands. Every message arrives.',
    'S2 leads and takes commands. Every message arrives.',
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
    'S2 leads, and the network copies S1’s answers.',
    'S2 leads.',
  ],

  checksEntryBefore: [
    'A follower takes entries only if it has the entry before them.',
    'This check is what makes two logs equal up to any entry that they share.',
    'S1 sends x, but S2 lacks the two entries before it.',
    'S1 sends x, but S2’s entry before it is from another term.',
  ],
  backsUp: [
    'After a refusal the leader tries earlier entries.',
    'It has to find the last entry that both logs share, even if there is none.',
    'S2 leads, and S1’s log is too short for what S2 sends first.',
  ],
  deletesConflicts: [
    'A conflicting entry is deleted, with all that follow it.',
    'What follows it came from the same old leader.',
    'S2’s log ends with entries that the new leader, S1, doesn’t have.',
  ],
  lateMessageDeletesNothing: [
    'An AppendEntries that comes late deletes nothing.',
    'The leader may already have counted the entries that came after it.',
    'S2 has v to z. Then copies of the messages with v, w and x arrive.',
    'S2 has y and z. Then a copy of an earlier heartbeat arrives.',
  ],
  storesOnce: [
    'An entry that comes twice is stored once.',
    'Leaders send entries again until they hear an answer.',
    'The network copies the message with x.',
    'S2’s answers are late, so S1 sends its entries again along with new ones.',
  ],
  sendsAgain: [
    'What gets lost is sent again, until it’s confirmed.',
    'No client should have to write again to get an earlier command through.',
    'S2 leads. Its first messages with x and y are lost.',
    'S2 leads. S1 has x, and its answer is lost.',
    'S2 leads, and S1 has confirmed x.',
  ],
  confirmsOnlyChecked: [
    'An answer confirms only what its message carried or checked.',
    'Beyond that, the two logs may differ.',
    'S2 confirms a heartbeat, and has an old entry where S1 now puts x.',
    'S2 leads. S1’s answer to x arrives after S2 has taken y.',
    'S2 leads. A copy of S1’s answer to x arrives after S2 has taken y.',
  ],
  commitsOnlyChecked: [
    'A follower commits no further than the message has checked.',
    'leaderCommit is about the leader’s log. After the message’s last entry, the follower’s may differ.',
    'S1 has committed x. S2’s log ends with entries from an old leader.',
    'S1 has committed x. S2’s log ends with entries from an old leader.',
    'S1 runs our code, and sends a high leaderCommit without entries, as Figure 2 allows. S2’s log ends with entries from an old leader.',
  ],
  lateAnswerTakesNothingBack: [
    'An answer that comes late doesn’t lower matchIndex.',
    'The follower still has what it confirmed later.',
    'S2 leads. S1 has confirmed y, and then a copy of its earlier answer arrives.',
  ],
  lateRefusalDoesNoHarm: [
    'Refusals that come late or twice don’t stop the copying.',
    'However many there are, nextIndex can’t go below 1.',
    'S2 has repaired S1’s log. Then copies of S1’s earlier answers arrive.',
  ],
  figure7: [
    'Figure 7: the new leader makes six different logs equal to its own.',
    'Followers can lack entries, have too many, or both.',
    'S2 leads term 8, and takes x.',
    'S1 leads term 8, and takes x.',
  ],

  oldEntryIsNotCounted: [
    'An entry from an earlier term isn’t committed by counting its copies.',
    'Even on a majority, a later leader can still replace it. Figure 8 shows how.',
    'S2 wins with an entry from term 2 in its log, and copies it to S1.',
    'S2 and S1 have an entry from term 2. S2 wins and takes x, which S1 hasn’t got yet.',
    'S2 wins with 70 entries from term 1 in its log, and copies them to S1.',
  ],
  newEntryCommitsOld: [
    'An entry from the leader’s own term commits all before it.',
    'That’s the only way in which old entries get committed.',
    'S2 leads with two entries from earlier terms, and takes x.',
  ],
  keepsUncommitted: [
    'A node keeps its uncommitted entries when it steps down or wins.',
    'They may be committed without its knowing.',
    'S2 leads and takes y, which isn’t committed yet. It hears of a later term, and then wins again.',
  ],
  oldAnswerIsVoid: [
    'An answer from an earlier term doesn’t count.',
    'It’s about entries that may have been replaced since.',
    'S2 leads for the second time. S1’s answers from the first time arrive only now.',
  ],
  leadsAfresh: [
    'A new leader knows nothing about the other logs, even if it has led before.',
    'Another leader may have changed them in between.',
    'S2 leads for the second time. What S1 confirmed the first time has been replaced in S2’s log.',
  ],
  commitNeverFalls: [
    'A late message doesn’t lower commitIndex.',
    'What is committed stays committed, and is applied only once.',
    'S2 has applied x and y. Then a copy of an earlier AppendEntries arrives.',
  ],
  followingKeepsVote: [
    'Following a leader doesn’t free the vote in that term.',
    'A late request could get a second vote, and make a second leader.',
    'S2 stands in the term that S1 has won, and gets S1’s heartbeat.',
    'S2 has voted for S1, and gets S1’s heartbeat.',
  ],
  lateVoteChangesNothing: [
    'A vote that arrives after the election changes nothing.',
    'A follower could lead a term that it never won.',
    'S2 already leads, and S1 has confirmed x. Then S5’s vote arrives.',
    'S2 already leads, and S1 has confirmed x. Then S5’s vote arrives.',
    'S2 has switched to a later term. Then the votes from its old election arrive.',
  ],
  figure8: [
    'Figure 8: an old entry on a majority is safe only once a new one is there too.',
    'Until then, a node whose last entry is newer can still win and replace it.',
    'S2’s entry from term 2 reaches a majority. S2 crashes, and S5 wins with its entry from term 3.',
    'S2’s entry from term 2 reaches a majority, and so does its new entry x. Then S5 stands.',
  ],

  keepsTerm: [
    'After a crash a node knows its term.',
    'Otherwise it could vote a second time in an old term, or obey an old leader.',
    'S2 stands for election, crashes and comes back.',
    'S2 confirms an entry from term 1, crashes and comes back.',
  ],
  keepsVote: [
    'After a crash a node knows who it voted for.',
    'Otherwise it can vote twice in one term.',
    'S2 votes for S1, crashes and comes back. S3 asks in the same term.',
  ],
  keepsOwnVote: [
    'That includes its vote for itself.',
    'It may have won, and sent entries, before it crashed.',
    'S2 stands for election, crashes and comes back. S3 asks in the same term.',
  ],
  keepsLog: [
    'After a crash a follower has the entries that it confirmed.',
    'The leader has counted them.',
    'S2 confirms S1’s entries, crashes and comes back.',
  ],
  leaderKeepsLog: [
    'After a crash a leader has the entries that it committed.',
    'It has counted its own copy.',
    'S2 commits x with one other node, crashes and comes back.',
  ],
  keepsRepair: [
    'Deleted entries don’t come back after a crash.',
    'The disk has to change even when the log doesn’t get longer.',
    'S1 replaces S2’s entries with z. S2 crashes and comes back.',
  ],
  returnsAsFollower: [
    'A node comes back as a follower.',
    'What it knew as leader is gone, and another node may lead by now.',
    'S2 leads, crashes and comes back.',
  ],
  appliesAgain: [
    'After a crash a node applies its log again.',
    'Its data was in memory, so lastApplied starts over too.',
    'S2 has applied x and y, crashes and comes back.',
  ],
  allCrash: [
    'What is committed survives a crash of all nodes.',
    'That’s what a client was promised.',
    'x and y are committed. All nodes crash and come back, and S2 takes z.',
  ],

  compacts: [
    'A snapshot replaces the entries that it covers, and no others.',
    'Later entries aren’t in the snapshot, and the leader may have counted them.',
    'S2 takes a snapshot while its last entry isn’t committed yet.',
  ],
  leadsAfterSnapshot: [
    'After a snapshot, new entries get the next indexes.',
    'An entry’s index is no longer its place in the list.',
    'S2 leads, takes a snapshot, and then takes z.',
    'S2 takes a snapshot, and then S1 sends it z.',
  ],
  votesAfterSnapshot: [
    'In elections, a snapshot counts as the entries that it covers.',
    'A log that is all in its snapshot isn’t empty.',
    'All of S2’s log is in its snapshot.',
  ],
  sendsSnapshot: [
    'A leader sends its snapshot when the entries are gone.',
    'Nothing else can bring that follower up to date.',
    'S2 leads, and has x and y only in its snapshot. S1 lacks them.',
    'S2 leads, and has x and y only in its snapshot. S1 lacks y.',
  ],
  installsSnapshot: [
    'A follower takes its data from the leader’s snapshot.',
    'It will never get those entries one by one.',
    'S1 leads, and has x and y only in its snapshot. S2 lacks them.',
    'S1 leads, and has x and y only in its snapshot. S2 lacks y.',
  ],
  snapshotIsHeartbeat: [
    'A snapshot from the leader counts as a heartbeat.',
    'A node that is far behind may get nothing else.',
    'S2 gets S1’s snapshot.',
    'S2 stands in the term that S1 has won, and gets S1’s snapshot.',
  ],
  oldLeadersSnapshotIsRefused: [
    'A snapshot from an earlier term is refused.',
    'Its sender is no longer the leader.',
    'S1’s snapshot arrives when S2 already stands in a later term.',
  ],
  snapshotKeepsTail: [
    'Entries after a snapshot stay if the log agrees with it.',
    'The follower may have confirmed them.',
    'S2 has x and z, and gets a snapshot that ends with x.',
  ],
  snapshotDeletesConflicts: [
    'A log that disagrees with the snapshot is deleted.',
    'Its entries came from an old leader.',
    'S2’s long log is from term 1, and it gets a snapshot that ends in a later term.',
  ],
  oldSnapshotChangesNothing: [
    'A snapshot that comes late changes nothing.',
    'It would take the node’s data back in time.',
    'S2 has applied z. Then a copy of the snapshot of x and y arrives.',
  ],
  lateEntriesAfterSnapshot: [
    'Late entries that the snapshot covers change nothing.',
    'The entry before them is no longer in the log, and that is no conflict.',
    'S2 has x and y in its snapshot. Then copies of the messages with x and y arrive.',
  ],
  restartsFromSnapshot: [
    'After a crash a node starts from its snapshot.',
    'The entries that it covers can’t be applied again.',
    'S2 takes a snapshot, crashes and comes back.',
    'S2 gets S1’s snapshot, crashes and comes back.',
  ],

  leaderStays: [
    'Left alone, the nodes elect a leader and keep it.',
    'Every election is a time without service.',
    'The timers run, and nothing fails.',
  ],
  everySize: [
    'Clusters of four, six and seven work with a bare majority.',
    'A count that is right for three and five nodes can be wrong for others.',
    'A bare majority is up, and then one node fewer.',
  ],
  largeNumbers: [
    'Terms and indexes may have two or three digits.',
    'JavaScript’s sort() compares numbers as texts, unless it’s told how.',
    'S2 leads, and its log grows past 9 entries.',
    'S2 leads, and its log grows past 99 entries.',
  ],
  manyAtOnce: [
    'Many commands at once all arrive, equal ones too.',
    'Clients don’t wait for each other.',
    'S1 takes 24 commands at once, and S2 hears of them last.',
    'S2 takes the same command four times.',
  ],
  twiceAndBackwards: [
    'Every message may come again, in any order.',
    'The network promises nothing.',
    'S1 leads, then S2. Copies of all that S1 sent to S2 arrive, the newest first.',
    'S1 leads, then S2. Copies of all that S2 sent to S1 arrive, the newest first.',
  ],
  cutIntoGroups: [
    'In a split network only the majority commits.',
    'The old leader doesn’t know that it has been replaced.',
    'Seven nodes are split into three and four. Each side has a leader that takes a command, and then the network heals.',
  ],
  catchesUpUnasked: [
    'After a repair every node catches up, with no new command.',
    'The next command may be hours away.',
    'Some nodes have missed commands, and one has crashed. Now everything works again.',
  ],
};

/**
 * Descriptions of the grader's tests other than the short ones against the Raft specification. For a test of the MIT lab, the
 * description is shown after the test's name.
 */
export const longRunningTestWords: Readonly<Record<Exclude<GraderTestId, SpecTestId>, string>> = {
  InitialElection: 'one leader, and it stays',
  ReElection: 'a leader is cut off, and another leads',
  ManyElections: 'four of seven are enough, nine times over',
  BasicAgree: 'three commands, one after the other',
  RPCBytes: 'each command travels to each node once',
  FollowerFailure: 'followers fail, one after the other',
  LeaderFailure: 'leaders fail, one after the other',
  FailAgree: 'a follower comes back and catches up',
  FailNoAgree: 'two of five commit nothing',
  ConcurrentStarts: 'six commands at once',
  Rejoin: 'an old leader comes back with entries of its own',
  Backup: 'fifty wrong entries are replaced',
  Count: 'not too many messages',
  Persist1: 'nodes crash and come back',
  Persist2: 'crashes and cuts, five times over',
  Persist3: 'the only nodes with an entry crash',
  Figure8: 'leaders crash in the middle of copying',
  UnreliableAgree: 'five clients, and lost messages',
  Figure8Unreliable: 'leaders are cut off, and answers come seconds late',
  ReliableChurn: 'clients write while nodes come and go',
  UnreliableChurn: 'the same, with lost messages',
  SnapshotBasic: 'logs stay short',
  SnapshotInstall: 'a node is cut off, and catches up from a snapshot',
  SnapshotInstallUnreliable: 'the same, with lost messages',
  SnapshotInstallCrash: 'a node crashes, and catches up from a snapshot',
  SnapshotInstallUnCrash: 'the same, with lost messages',
  SnapshotAllCrash: 'all nodes come back from their snapshots',
  SnapshotInit: 'a snapshot survives two crashes',
  sameAgain: 'A run comes out the same when it’s made again.',
  randomFaults: 'No property breaks under random faults.',
  kept: 'A run that once went wrong is right now.',
};
