/** Holds the text of the spec tests of elections. */
import type { SpecTestWordsOfParts } from './specTestWords.ts';

export const electionTestWords: SpecTestWordsOfParts<'stand' | 'vote'> = {
  standsOnTimeout: [
    'An election timeout starts an election in the next term.',
    'Each election has its own term, so that its votes can’t be confused with earlier ones.',
    'S2’s election timer fires.',
  ],
  votesForItself: ['A candidate votes for itself.', 'Otherwise it could vote for another candidate as well.', 'S2 starts an election.'],
  asksEveryone: ['A candidate requests votes from all other nodes.', 'It can’t know which nodes will reply.', 'S2 starts an election.'],
  standsAgain: [
    'A candidate that times out starts a new election.',
    'After a split vote or lost messages, only a new election can produce a leader.',
    'S2 starts an election, and gets no reply.',
  ],
  staysCandidate: [
    'A vote reply from its own term doesn’t make a candidate step down.',
    'Only a higher term, or a leader of its own term, ends an election early.',
    'S2 starts an election, and gets its first vote.',
    'S2 starts an election. S1 has already voted in that term, and refuses.',
  ],
  majorityWins: [
    'A candidate with a majority of the votes becomes leader.',
    'Its own vote counts, and it can’t wait for nodes that may be down.',
    '',
  ],
  halfIsTooFew: ['Half of the votes, or fewer, aren’t a majority.', 'The other half could elect a second leader in the same term.', ''],
  refusalIsNoVote: ['A refusal isn’t a vote.', 'A node that refuses has often voted for another candidate.', 'S1 and S3 both refuse S2.'],
  voteCountsOnce: ['A vote that arrives twice counts once.', 'The network may duplicate any message.', 'The network duplicates S1’s vote.'],
  oldVoteIsVoid: [
    'A vote from an earlier term doesn’t count.',
    'In the new term the voter is free to vote for another node.',
    'S1’s vote arrives when S2 is already a candidate in the next term.',
  ],
  countsAfresh: [
    'Each election counts its votes from zero.',
    'Votes for two terms don’t add up to a majority in either.',
    'S1 votes for S2 in one term, and S3 in the next.',
    'S2’s first election gets no reply. In its second, S1 votes for it.',
    'S2 times out again, and gets S3’s pre-vote or vote. Then S1’s vote from the first election arrives.',
  ],
  tellsItsLog: [
    'A candidate keeps its log, and sends its last index and term.',
    'Its entries may be committed, and voters compare the index and term of the last one with their own.',
    'S2 starts an election, and gets S1’s vote.',
    '',
  ],

  takesHigherTerm: [
    'A higher term in any message makes a node a follower in that term.',
    'This is how a node learns that its own term is over.',
    'S1 asks for votes in a later term than S2’s.',
    'S2 is a candidate, and S1 asks for votes in a later term.',
    'S2 asks for votes, and S1 replies from a later term.',
    'S2 has won its election, and then S3’s refusal arrives from a later term.',
  ],
  firstGetsVote: [
    'The first candidate to ask in a term gets the vote.',
    'Without votes, no node can become leader.',
    'S2 hasn’t voted yet, and S1’s log is more up to date.',
  ],
  secondGetsNone: [
    'A second candidate in the same term gets no vote.',
    'If a node votes twice, two candidates can both get a majority.',
    'S2 has voted for S1, and S3 asks in the same term.',
    'S2 has voted for itself, and S3 asks in the same term.',
  ],
  mayAskAgain: [
    'A repeated request from the same candidate gets the vote again.',
    'The first reply may have been lost, and it’s still the same vote.',
    'S2’s vote for S1 is lost, and S1’s request arrives a second time.',
  ],
  newTermFreesVote: [
    'A node can vote again in a new term.',
    'Otherwise one split vote would block every later election.',
    'S2 has voted for S1, and S3 asks in the next term.',
    'S2 voted in an earlier term. In this one it has refused S1, and now S3 asks.',
  ],
  oldTermGetsNone: [
    'A request from an earlier term gets no vote.',
    'That election is over, and the node no longer knows how it voted there.',
    'S2 is in term 10, and S1 asks in term 9.',
    'S1 asks in term 9. S2’s refusal has to carry S2’s own term, 10, so that S1 learns it.',
  ],
  equalLogIsEnough: [
    'A log that is as up to date as the voter’s gets the vote.',
    'Most of the time all logs are equal, and one node still has to win.',
    '',
  ],
  shorterLogGetsNone: [
    'With equal last terms, a shorter log gets no vote.',
    'The entries that it lacks may be committed, and as leader it could delete them.',
    '',
    '',
    '',
    'S2 voted for S1 in term 1. S1 asks in term 2, and S2 crashes after saving that term, before it saves its cleared vote. S1 asks again.',
  ],
  laterTermWins: [
    'A later last term beats a longer log.',
    'A long log may be full of an old leader’s entries that were never committed.',
    '',
  ],
  voteRestartsTimer: [
    'Granting a vote resets the election timer.',
    'The candidate needs time to win before the voter starts its own election.',
    'S2 votes for S1.',
  ],
  refusalKeepsTimer: [
    'Refusing a vote doesn’t reset the election timer.',
    'Otherwise a node that can’t win can keep the others from starting an election.',
    'S2 has already voted, and refuses S1.',
    'S2 refuses S1, which asks in an earlier term.',
    'S2 refuses S1, whose log is shorter.',
    'S2 switches to S1’s term, and refuses S1, whose log is shorter.',
    'S1, whose log is shorter, asks S2 for a pre-vote.',
  ],
  voterKeepsLog: [
    'A voter keeps its log.',
    'The candidate may lose, and the voter’s entries may be committed.',
    'S1 asks S2 for its vote.',
  ],
};
