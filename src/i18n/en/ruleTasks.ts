/**
 * Defines the text of the twenty "One rule" exercises, in each of which the student implements a single rule of Raft as a small
 * function.
 */
import type { ExerciseRuleName } from '../../grader/rules/ruleExercises.ts';
import type { Json } from '../../trace/scenario.ts';

/** The text of one exercise: its instructions, parameter descriptions, hints and common mistakes. */
export interface RuleExerciseText {
  /** A name of two or three words, for lists. */
  readonly name: string;
  readonly question: string;
  readonly section: string;
  /** The instructions. Their last sentence says what the function has to return. */
  readonly text: string;
  /** A description of each parameter, by parameter name. */
  readonly numbers: Readonly<Record<string, string>>;
  /** Describes a test case, given its arguments and the name of the node that applies the rule. */
  readonly situation: (numbers: Readonly<Record<string, Json>>, who: string) => string;
  readonly hints: readonly [string, string];
  /** The effect of each common mistake, by the mistake's id. */
  readonly mistakes: Readonly<Record<string, string>>;
  /** The guarantee that the rule provides. */
  readonly protects: string;
}

/** Formats a number or a node's name for a sentence. Any other value is formatted as `none`. */
const n = (value: Json | undefined): string => (typeof value === 'number' || typeof value === 'string' ? String(value) : 'none');
const logEnd = (term: Json | undefined, index: Json | undefined): string =>
  index === 0 ? 'is empty' : `ends with entry ${n(index)} from term ${n(term)}`;
const vote = (votedFor: Json | undefined): string => (votedFor === null ? 'hasn’t voted' : `has voted for ${n(votedFor)}`);
const lastCommitted = ({ commitTerm, currentTerm }: Readonly<Record<string, Json>>, who: string): string =>
  `${who} leads term ${n(currentTerm)}. ${commitTerm === 0 ? 'It knows of no committed entry.' : `Its last committed entry is from term ${n(commitTerm)}.`}`;

function hardState(state: Json | undefined): string {
  const { currentTerm, votedFor } = state as Readonly<Record<string, Json>>;
  return `term ${n(currentTerm)} and ${votedFor === null ? 'no vote' : `a vote for ${n(votedFor)}`}`;
}

const occasions: Readonly<Record<string, string>> = {
  leaderHeard: 'has just heard from the leader',
  voteGranted: 'has just given its vote',
  voteRefused: 'has just refused a candidate',
};

export const ruleExerciseTexts: Readonly<Record<ExerciseRuleName, RuleExerciseText>> = {
  quorumSize: {
    name: 'Majority',
    question: 'How many nodes are a majority?',
    section: '§5.2',
    text: 'A candidate needs a majority to lead, and an entry needs one to be committed. Any two majorities have to share a node. Return the smallest number that is enough.',
    numbers: { voters: 'nodes that may vote, up or down' },
    situation: ({ voters }) => `The cluster has ${n(voters)} ${voters === 1 ? 'node' : 'nodes'}.`,
    hints: ['Try four nodes. Can two pairs each elect a leader?', 'It’s more than half, and a whole number. Math.floor rounds down.'],
    mistakes: { half: 'Half of the nodes aren’t a majority.', all: 'If every node has to agree, no node may fail.' },
    protects: 'Two majorities always share a node, and that node votes only once. So a term has at most one leader.',
  },
  stepsDown: {
    name: 'Higher term',
    question: 'When does a node step down?',
    section: '§5.1',
    text: 'Every message carries its sender’s term. From that number a node learns that it has missed an election. Return whether it switches to the message’s term and becomes a follower.',
    numbers: { messageTerm: 'the sender’s term', currentTerm: 'the node’s own term' },
    situation: ({ messageTerm, currentTerm }, who) =>
      `${who} is in term ${n(currentTerm)}, and gets a message from term ${n(messageTerm)}.`,
    hints: [
      'Terms only grow. Which of the two nodes knows more?',
      'The votes for a candidate carry its own term. They mustn’t make it step down.',
    ],
    mistakes: {
      never: 'A node that never switches terms misses every election.',
      equal: 'A candidate steps down as soon as its own votes arrive.',
    },
    protects: 'An old leader stops leading at the first message from a later term.',
  },
  isStale: {
    name: 'Old message',
    question: 'Which messages are too old?',
    section: '§5.1',
    text: 'A message can be on its way for a long time, and an old leader may not know that it was replaced. Return whether the node refuses this request.',
    numbers: { messageTerm: 'the sender’s term', currentTerm: 'the node’s own term' },
    situation: ({ messageTerm, currentTerm }, who) =>
      `${who} is in term ${n(currentTerm)}, and gets a request from term ${n(messageTerm)}.`,
    hints: ['Age is counted in terms.', 'The current leader’s messages have the same term as its followers.'],
    mistakes: { never: 'Nodes still obey a leader that was replaced.', always: 'Nodes refuse the requests of their own term.' },
    protects: 'A leader that was replaced can’t change the log of a node that has heard of a later term.',
  },
  mayVoteFor: {
    name: 'One vote',
    question: 'Is the vote still free?',
    section: '§5.2',
    text: 'A node has one vote in each term. The network may copy a request, so the same candidate can ask twice. Return whether this candidate may have the vote.',
    numbers: { votedFor: 'who got the vote in this term, or null', candidate: 'who is asking' },
    situation: ({ votedFor, candidate }, who) => `${who} ${vote(votedFor)} in this term, and ${n(candidate)} asks.`,
    hints: ['There are two cases in which the reply is yes.', 'Saying yes twice to the same candidate is still one vote.'],
    mistakes: {
      always: 'A node votes for every candidate that asks.',
      once: 'A candidate that asks again hears no, though it has the vote.',
    },
    protects: 'With one vote for each node, only one candidate can get a majority in a term.',
  },
  voteAfterTermChange: {
    name: 'Vote and term',
    question: 'When is a vote free again?',
    section: '§5.2',
    text: 'A node becomes a follower when it sees a higher term. A candidate also does when it hears the leader of its own term. Return what votedFor is afterwards: a name, or null.',
    numbers: { oldTerm: 'the node’s term until now', newTerm: 'its term from now on', votedFor: 'who got its vote in oldTerm, or null' },
    situation: ({ oldTerm, newTerm, votedFor }, who) =>
      `${who} ${vote(votedFor)} in term ${n(oldTerm)}, and becomes a follower in term ${n(newTerm)}.`,
    hints: ['A vote belongs to a term, whatever the node’s role is.', 'The two terms can be equal.'],
    mistakes: {
      clears: 'A node that steps down within its term can vote a second time.',
      keeps: 'A node that has voted once can never vote for another.',
    },
    protects: 'A vote lasts exactly as long as its term: never two in one term, and a new one in the next.',
  },
  logIsUpToDate: {
    name: 'Up-to-date log',
    question: 'Whose log is good enough to lead?',
    section: '§5.4.1',
    text: 'A new leader must have every committed entry. Voters see to that, and all they learn of a candidate’s log is how it ends. Return whether it’s at least as up to date as the voter’s.',
    numbers: {
      lastTerm: 'term of the candidate’s last entry',
      lastIndex: 'the candidate’s log ends here',
      myTerm: 'term of the voter’s last entry',
      myIndex: 'the voter’s log ends here',
    },
    situation: ({ lastTerm, lastIndex, myTerm, myIndex }, who) =>
      `${who} has a log that ${logEnd(myTerm, myIndex)}. The candidate’s ${logEnd(lastTerm, lastIndex)}.`,
    hints: [
      'A leader that was cut off can have a long log of entries that were never committed.',
      'Compare the terms first. The lengths matter only if the terms are equal.',
    ],
    mistakes: {
      blind: 'Voters don’t look at the logs.',
      length: 'A long log from an old term beats a newer one.',
      term: 'Within a term, a shorter log gets the vote.',
      both: 'A log with a later last term is refused for being shorter.',
      strict: 'A candidate with the very same log is refused.',
    },
    protects: 'A committed entry is on a majority, so one of every leader’s voters has it. That voter accepts only a log that has it too.',
  },
  countsVote: {
    name: 'Counting votes',
    question: 'Which replies does a candidate count?',
    section: '§5.2',
    text: 'A reply to a vote request may come late, or twice. By then the node may have won, lost or asked again. Return whether it counts this reply.',
    numbers: {
      askedTerm: 'the term in which the node asked',
      currentTerm: 'its term now',
      isCandidate: 'it’s still a candidate',
      saysNothingNew: 'this voter has replied before',
    },
    situation: ({ askedTerm, currentTerm, isCandidate, saysNothingNew }, who) =>
      `${who} is ${isCandidate === true ? 'a' : 'no longer a'} candidate in term ${n(currentTerm)}. A reply to its request from term ${n(askedTerm)} arrives${saysNothingNew === true ? ' for the second time' : ''}.`,
    hints: [
      'All four values matter.',
      'A vote from an earlier term says nothing about this one: the voter may have chosen another node since.',
    ],
    mistakes: {
      any: 'A candidate counts old replies, and copies too.',
      earlier: 'A candidate counts votes from an earlier election.',
      twice: 'A candidate counts the same voter’s reply again.',
    },
    protects: 'A leader’s majority is made of different nodes, and all of them voted in the term that it leads.',
  },
  resetsElectionTimer: {
    name: 'Election timer',
    question: 'What restarts the election timer?',
    section: '§5.2',
    text: 'A node asks for votes when its timer runs out. It should wait while there is a leader, or may soon be one. Return whether this restarts the timer.',
    numbers: { occasion: "'leaderHeard', 'voteGranted' or 'voteRefused'" },
    situation: ({ occasion }, who) => `${who} ${occasions[n(occasion)] ?? ''}.`,
    hints: ['Two of the three restart it.', 'A candidate that can’t win may ask again and again.'],
    mistakes: {
      always: 'A candidate that can’t win keeps the others from asking.',
      notOnVote: 'A voter soon asks for votes itself, and deposes the leader that it has just elected.',
    },
    protects: 'A new leader gets time to announce itself, and a node that could win gets its turn.',
  },
  hardStateWrites: {
    name: 'Term and vote on disk',
    question: 'How do term and vote get to disk?',
    section: 'Figure 2',
    text: 'The disk holds one record, { currentTerm, votedFor }. Each write replaces it, and the node may crash between two writes. Return the list of records to write, in order.',
    numbers: { state: 'term and vote in memory', before: 'what the disk has now' },
    situation: ({ state, before }, who) => `${who} has ${hardState(before)} on disk, and ${hardState(state)} in memory.`,
    hints: ['After a crash, the disk mustn’t pair a term with a vote from another term.', 'A list may have just one element.'],
    mistakes: {
      noVote: 'The vote never gets to disk.',
      termFirst: 'A crash between your two writes leaves the old vote in the new term.',
      voteFirst: 'A crash between your two writes leaves the new vote in the old term.',
    },
    protects: 'Whenever a node crashes, it comes back with a term and the vote that it gave in that term.',
  },
  matchesPrevious: {
    name: 'The entry before',
    question: 'May a follower take these entries?',
    section: '§5.3',
    text: 'With new entries, the leader names the entry just before them: its index and its term. The follower looks at that index in its own log. Return whether it takes the new entries.',
    numbers: { haveTerm: 'term of the follower’s entry there, or null', prevLogTerm: 'term of the leader’s entry there' },
    situation: ({ haveTerm, prevLogTerm }, who) =>
      prevLogTerm === 0
        ? `${who} is sent the leader’s log from its first entry on, so both terms are 0.`
        : `${who} has ${haveTerm === null ? 'no entry' : `an entry from term ${n(haveTerm)}`} where the leader has one from term ${n(prevLogTerm)}.`,
    hints: ['Having an entry there isn’t enough.', 'Two entries with the same index and the same term are the same entry.'],
    mistakes: {
      anyEntry: 'A follower appends after an entry that the leader doesn’t have.',
      always: 'A follower appends without looking at the entry before.',
    },
    protects: 'If two logs share an entry, they share every entry before it.',
  },
  truncationPoint: {
    name: 'Deleting entries',
    question: 'Which entries does a follower delete?',
    section: '§5.3',
    text: 'A follower has accepted a message with entries. It may be a late copy of an old one. Return the index from which the follower deletes its log, or null to delete nothing.',
    numbers: {
      firstConflict: 'first entry with another term than the message’s, or null',
      prevLogIndex: 'the message’s entries come after this one',
      lastLogIndex: 'the follower’s log ends here',
      snapshotIndex: 'entries up to here are in its snapshot',
    },
    situation: ({ firstConflict, prevLogIndex, lastLogIndex, snapshotIndex }, who) =>
      `${who} has entries up to ${n(lastLogIndex)}${snapshotIndex === 0 ? '' : `, with a snapshot up to ${n(snapshotIndex)}`}. The message’s come after ${n(prevLogIndex)}, and ${firstConflict === null ? 'none' : `entry ${n(firstConflict)}`} conflicts.`,
    hints: ['The follower may have confirmed later entries already. The leader counts on them.', 'You need only one of the four values.'],
    mistakes: {
      always: 'A late message deletes entries that the follower has confirmed.',
      never: 'Entries that follow a conflict stay in the log.',
      compacted: 'An entry in the snapshot is taken for a conflict.',
    },
    protects: 'A follower deletes only what differs from the leader’s log, so a committed entry is never deleted.',
  },
  ackedIndex: {
    name: 'Confirming entries',
    question: 'How far does a follower confirm?',
    section: 'Figure 2',
    text: 'A follower has accepted a message, and tells the leader up to which entry their logs are the same. Its own log may be longer than the message reaches. Return that index.',
    numbers: { lastNew: 'the message reaches up to here', lastIndex: 'the follower’s log ends here' },
    situation: ({ lastNew, lastIndex }, who) => `${who} has entries up to ${n(lastIndex)}, and the message reaches up to ${n(lastNew)}.`,
    hints: ['Has the follower compared the entries after lastNew with the leader’s?', 'They may be left over from another leader.'],
    mistakes: {
      wholeLog: 'A follower confirms entries that it never compared.',
      tooFew: 'The last entry of a message is never confirmed.',
    },
    protects: 'The leader counts only true copies of its entries when it commits them.',
  },
  countsAck: {
    name: 'Old replies',
    question: 'Which replies does a leader count?',
    section: '§5.1',
    text: 'A node can lead, step down, and lead again in a later term. A reply to its first time may arrive only then. Return whether the leader counts this reply.',
    numbers: { replyTerm: 'the term of the message that this replies to', currentTerm: 'the leader’s term now' },
    situation: ({ replyTerm, currentTerm }, who) =>
      `${who} leads term ${n(currentTerm)}, and gets a reply to its message from term ${n(replyTerm)}.`,
    hints: [
      'What may have happened to the follower’s log in the terms between?',
      'Another leader may have replaced the entries that it confirmed.',
    ],
    mistakes: { always: 'A leader believes replies from an earlier term.', never: 'A leader counts no reply, so it commits nothing.' },
    protects: 'What a leader knows of its followers comes from its own term, in which no other node changes their logs.',
  },
  matchAfterAck: {
    name: 'Late replies',
    question: 'What does a leader know after a reply?',
    section: 'Figure 2',
    text: 'For each follower, the leader keeps the highest entry that it surely has: matchIndex. Replies can overtake each other. Return matchIndex after this reply.',
    numbers: { matchIndex: 'what the leader knew until now', acked: 'the reply confirms up to here' },
    situation: ({ matchIndex, acked }, who) =>
      `${who} has matchIndex ${n(matchIndex)} for a follower, and a reply confirms up to ${n(acked)}.`,
    hints: ['This reply may be older than the last one.', 'Within a term, a follower never loses what it has confirmed.'],
    mistakes: { believes: 'A late reply sets matchIndex back.', adds: 'A reply names an index, and you add it like a count.' },
    protects: 'matchIndex only grows, so the leader’s count of copies is true in whatever order the replies come.',
  },
  followerCommit: {
    name: 'A follower commits',
    question: 'How far may a follower commit?',
    section: 'Figure 2',
    text: 'Each message says how far the leader has committed. But after what the message confirms, the follower may hold old entries that no other node has. Return its new commitIndex.',
    numbers: {
      leaderCommit: 'the leader has committed up to here',
      lastNew: 'this message confirms up to here',
      lastIndex: 'the follower’s log ends here',
    },
    situation: ({ leaderCommit, lastNew, lastIndex }, who) =>
      `${who} has entries up to ${n(lastIndex)}. The leader has committed up to ${n(leaderCommit)}, and its message confirms up to ${n(lastNew)}.`,
    hints: ['An entry has to be committed, and it has to be the leader’s.', 'One of the three values doesn’t matter.'],
    mistakes: {
      ownLast: 'A follower commits entries that the message doesn’t confirm.',
      asTold: 'A follower commits entries that it hasn’t compared, or doesn’t have.',
      allNew: 'A follower commits entries before the leader has.',
    },
    protects: 'A follower applies only entries that are the leader’s. So all nodes apply the same commands in the same order.',
  },
  mayCommit: {
    name: 'A leader commits',
    question: 'Is a majority of copies enough?',
    section: '§5.4.2',
    text: 'A leader sees that a majority has an entry. The entry may be its own, or one that an earlier leader left behind. Return whether counting copies commits it.',
    numbers: { entryTerm: 'the term in which the entry was made', currentTerm: 'the leader’s term' },
    situation: ({ entryTerm, currentTerm }, who) =>
      `${who} leads term ${n(currentTerm)}, and a majority has an entry from term ${n(entryTerm)}.`,
    hints: [
      'Could a node without this entry still be elected? Voters compare the terms of last entries.',
      'An old entry is committed together with a later one. This is Figure 8 of the paper.',
    ],
    mistakes: { always: 'A leader commits an old entry that can still be replaced.', never: 'A leader never commits.' },
    protects: 'Once a majority has an entry from the current term, no node without it can be elected. So it stays, and all before it.',
  },
  isRepeated: {
    name: 'Exactly once',
    question: 'Has this command been applied before?',
    section: '§8',
    text: 'A client that hears no reply sends its command again, so the log may hold it twice. Each client numbers its commands. Return whether this one is skipped.',
    numbers: { seq: 'the number of this command', lastSeq: 'the client’s last one that was applied' },
    situation: ({ seq, lastSeq }, who) => `${who} has applied a client’s command ${n(lastSeq)}, and now comes to its command ${n(seq)}.`,
    hints: ['A client goes on to the next number only after a reply.', 'A slow copy can arrive after the client’s next command.'],
    mistakes: {
      never: 'A command that is sent again takes effect again.',
      lastOnly: 'A slow copy of an older command takes effect again.',
      next: 'The client’s next command is skipped as if it were a copy.',
    },
    protects: 'A client can send a command as often as it likes, and it takes effect once.',
  },
  keepsTail: {
    name: 'After a snapshot',
    question: 'What stays when a snapshot arrives?',
    section: '§7',
    text: 'A follower gets the leader’s snapshot, and its own log reaches further than that. Return whether it keeps its entries after the snapshot.',
    numbers: { haveTerm: 'term of its entry where the snapshot ends', lastIncludedTerm: 'term of the snapshot’s last entry' },
    situation: ({ haveTerm, lastIncludedTerm }, who) =>
      `${who} has an entry from term ${n(haveTerm)} where the snapshot ends with one from term ${n(lastIncludedTerm)}.`,
    hints: [
      'It may have confirmed those entries, or they may follow a wrong one.',
      'It’s the same check as for the entry before new ones.',
    ],
    mistakes: {
      always: 'A follower keeps entries that follow a wrong one.',
      never: 'A follower deletes entries that it has confirmed.',
    },
    protects: 'A snapshot takes no confirmed entry away, and leaves no entry of another history behind.',
  },
  mayServeReads: {
    name: 'Reading',
    question: 'When may a new leader answer reads?',
    section: '§8',
    text: 'A new leader has every committed entry, but may not know yet which of its entries those are. Return whether it may answer a read from what it has applied.',
    numbers: { commitTerm: 'term of its last committed entry', currentTerm: 'the leader’s term' },
    situation: lastCommitted,
    hints: [
      'The old leader may have committed more than it told this node.',
      'Every new leader writes an empty entry. What does it know once that is committed?',
    ],
    mistakes: { always: 'A new leader replies before it knows what is committed.', never: 'A leader never answers a read.' },
    protects: 'A read sees every write that a client got OK for, even right after an election.',
  },
  mayChangeMembers: {
    name: 'Changing members',
    question: 'When may a new leader change the members?',
    section: 'raft-dev 2015',
    text: 'An earlier leader may have begun another change, which only a few nodes have in their logs. Return whether this leader may begin its own.',
    numbers: { commitTerm: 'term of its last committed entry', currentTerm: 'the leader’s term' },
    situation: lastCommitted,
    hints: [
      'The nodes with that other change must have no chance left to be elected.',
      'They have none once a majority holds an entry from a later term.',
    ],
    mistakes: { always: 'Two changes can compete, with majorities that share no node.', never: 'The members can never change.' },
    protects: 'An unfinished change from an earlier term can’t come back, so any two majorities still share a node.',
  },
};
