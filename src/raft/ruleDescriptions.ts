/**
 * A one-sentence description and a source for each rule, as shown to users.
 *
 * In `section`, P is the Raft paper (extended version) and T is Ongaro's thesis. `raft-dev 2015` is his correction of thesis §4.1
 * on that mailing list (10 July 2015), and `hashicorp/raft` marks rules that apply only with the `hashicorpTimers` option.
 * `our own rule` marks those that neither publication states.
 */
import type { Rules } from './rules.ts';

export interface RuleDescription {
  readonly section: string;
  readonly sentence: string;
}

export const ruleDescriptions = {
  stepsDown: {
    section: 'P5.1',
    sentence: 'A node that sees a higher term switches to it and becomes a follower.',
  },
  isStale: { section: 'P5.1', sentence: 'A node refuses or ignores a message from an earlier term.' },
  voteAfterTermChange: {
    section: 'P5.2',
    sentence: 'A node keeps its vote for the whole term, and has a new one in the next.',
  },
  startElection: {
    section: 'P5.2',
    sentence: 'A follower that hears from no leader for an election timeout starts an election.',
  },
  mayCampaign: { section: 'P5.2', sentence: 'Only a voter that isn’t leading may start an election.' },
  mayVoteFor: { section: 'P5.2', sentence: 'A node votes for at most one candidate in a term.' },
  logIsUpToDate: {
    section: 'P5.4.1',
    sentence: 'A vote goes only to a candidate whose log is at least as up to date.',
  },
  countsVote: {
    section: 'P5.2',
    sentence: 'A candidate counts one vote per voter, and only for its current election.',
  },
  quorumSize: { section: 'P5.2', sentence: 'A majority is more than half of all voters, including those out of reach.' },
  recognisesLeader: {
    section: 'P5.2',
    sentence: 'An AppendEntries with the current term comes from the one leader of that term.',
  },
  resetsElectionTimer: {
    section: 'P5.2',
    sentence: 'A node restarts its election timer when it hears the current leader or gives its vote.',
  },
  noOpOnElection: {
    section: 'P8',
    sentence: 'A new leader appends a no-op, so that entries before it can commit.',
  },
  sendsHeartbeats: {
    section: 'P5.2',
    sentence: 'A leader sends heartbeats, so that no follower times out.',
  },
  leaderAppends: {
    section: 'P5.3',
    sentence: 'The leader appends a client’s command to its log and sends it to the others.',
  },
  onlyLeaderAccepts: { section: 'P8', sentence: 'Only the leader takes commands. The other nodes say who leads.' },
  leaderLost: {
    section: 'P8',
    sentence: 'When a leader steps down, its unfinished commands may still be committed, or may be lost.',
  },
  commitAtStart: {
    section: 'P Fig. 2',
    sentence: 'A node that restarts doesn’t know which entries of its log are committed. The leader tells it.',
  },
  matchesPrevious: {
    section: 'P5.3',
    sentence: 'A follower takes entries only after an entry that both logs share.',
  },
  truncationPoint: {
    section: 'P5.3',
    sentence: 'A follower deletes only an entry that conflicts (same index, different term), and all after it.',
  },
  ackedIndex: {
    section: 'P Fig. 2',
    sentence: 'A follower acknowledges only the entries that the message covers, even if its log is longer.',
  },
  countsAck: {
    section: 'P5.1',
    sentence:
      'Only a leader counts replies, and only those from its own term, because a follower may have deleted entries since an earlier one.',
  },
  countsAckAfterRejoin: {
    section: 'raft-rs #571',
    sentence: 'When a removed node is added again, replies to messages from before its removal don’t count.',
  },
  matchAfterAck: {
    section: 'P Fig. 2',
    sentence: 'matchIndex never moves back: a late reply changes nothing.',
  },
  backtrack: {
    section: 'P5.3',
    sentence:
      'After a refusal the leader moves nextIndex back and tries an earlier entry. It ignores a refusal that it’s no longer waiting for.',
  },
  sendsAgain: {
    section: 'P5.3, T10.2.2',
    sentence: 'If a follower is silent for an election timeout, the leader sends the unacknowledged entries again.',
  },
  followerCommit: {
    section: 'P Fig. 2',
    sentence: 'commitIndex = min(leaderCommit, index of the last entry this message covers).',
  },
  mayCommit: {
    section: 'P5.4.2',
    sentence: 'Only an entry from the leader’s own term is committed by counting copies.',
  },
  copiesThatCount: {
    section: 'P6, T4.2.2',
    sentence: 'Only the copies of voters count. A leader that removes itself doesn’t count its own.',
  },
  appliesInOrder: {
    section: 'P5.3',
    sentence: 'Committed entries are applied to the data in log order.',
  },
  persistsFirst: {
    section: 'P Fig. 2',
    sentence: 'Term, vote and log are on disk before any reply that relies on them.',
  },
  ignoresVoteRequest: {
    section: 'P6, T4.2.3',
    sentence: 'A node that heard a leader within the shortest election timeout takes no part in an election.',
  },
  checksLastContact: {
    section: 'hashicorp/raft',
    sentence: 'A follower’s timer runs freely, and starts an election only if it finds the leader silent for the shortest timeout.',
  },
  keepsKnownLeader: {
    section: 'hashicorp/raft',
    sentence: 'A follower takes no part in an election until its own timer has given up its leader.',
  },
  heartbeatSkipsDisk: {
    section: 'hashicorp/raft',
    sentence: 'A follower replies to a heartbeat without waiting for its disk, and acknowledges only what is durable.',
  },
  mayGrantVotes: {
    section: 'T4.1',
    sentence: 'A node gives its vote even if it hasn’t heard yet that it’s a voter.',
  },
  preVote: {
    section: 'T9.6',
    sentence: 'A node raises the term only after a majority has said that it could win.',
  },
  answersStalePreVote: {
    section: 'P5.1, etcd #8501',
    sentence: 'A node replies to a pre-vote from an earlier term, so that the sender learns the current term.',
  },
  answersPreVote: {
    section: 'T9.6',
    sentence: 'A node replies to a pre-vote even while it’s asking for votes itself.',
  },
  checkQuorum: {
    section: 'T6.2',
    sentence: 'A leader that hears no majority for an election timeout steps down.',
  },
  transfersLeadership: {
    section: 'T3.10',
    sentence: 'A leader that hands over takes no commands, brings its successor up to date and tells it to start an election.',
  },
  givesUpTransfer: {
    section: 'T3.10',
    sentence: 'A leader gives up handing over after an election timeout, or when its successor is no longer a voter.',
  },
  changeRests: {
    section: 'T3.10, P6',
    sentence: 'A change of members waits while the leader hands over, because the successor needs the whole log.',
  },
  mayCompact: {
    section: 'P7',
    sentence: 'A snapshot covers only applied entries, and more of them than the last one.',
  },
  sendsSnapshot: {
    section: 'P7',
    sentence: 'If the leader no longer has the entries that a follower needs, it sends its snapshot, chunk by chunk.',
  },
  keepsLog: {
    section: 'our own rule',
    sentence: 'A leader keeps the entries that a follower needs after a snapshot, unless it’s silent or falls further behind.',
  },
  installsSnapshot: {
    section: 'P7',
    sentence: 'A follower installs a snapshot only if it covers something new.',
  },
  keepsTail: {
    section: 'P7, Fig. 13',
    sentence: 'Entries after the snapshot stay only if the log holds the snapshot’s last entry. Otherwise the whole log is deleted.',
  },
  restoredDict: {
    section: 'P7, Fig. 13',
    sentence: 'A snapshot replaces all of the data. A key that the snapshot lacks is deleted.',
  },
  restoredConfig: {
    section: 'P7, Fig. 13',
    sentence: 'A node that installs a snapshot takes the configuration from it, too.',
  },
  configTakesEffect: {
    section: 'P6',
    sentence: 'A node uses the latest configuration in its log, committed or not.',
  },
  mayChangeMembers: {
    section: 'raft-dev 2015',
    sentence: 'Members change only after the leader has committed an entry from its own term.',
  },
  oneChangeAtATime: {
    section: 'P6, T4.1',
    sentence: 'One configuration at a time: the next waits until the last is committed.',
  },
  singleStep: {
    section: 'T4.1',
    sentence: 'Without a joint configuration, voters are added or removed one at a time, so that majorities overlap.',
  },
  needsVoter: { section: 'our own rule', sentence: 'A configuration has at least one voter, and names each node once.' },
  isCaughtUp: {
    section: 'T4.2.1',
    sentence: 'A new voter catches up first, so that it doesn’t hold up commits.',
  },
  leavesJoint: {
    section: 'P6',
    sentence: 'When the joint configuration is committed, the leader appends one with only the new voters.',
  },
  removedLeader: {
    section: 'P6, T4.2.2',
    sentence: 'A leader that is not in the new configuration steps down when that is committed.',
  },
  mayServeReads: {
    section: 'T6.4',
    sentence: 'A leader answers reads only when it has committed an entry from its own term.',
  },
  confirmsLeadership: {
    section: 'T6.4',
    sentence: 'A read is answered once a majority has confirmed that its leader still leads.',
  },
  keepsLease: {
    section: 'T6.4.1',
    sentence: 'Once a leader has told a successor to start an election, it uses no lease for the rest of its term.',
  },
  leaseMs: {
    section: 'T6.4.1',
    sentence:
      'A leader answers reads on its own while no other node can be elected. It stops early, because clocks drift. If they drift more than it allows for, a read can be stale.',
  },
  readsAtFollower: {
    section: 'T6.4',
    sentence: 'A follower asks the leader for its read index, and answers the read once it has applied that index.',
  },
  readsLocally: {
    section: 'T6.4',
    sentence: 'A local read asks no other node, so it may be stale and isn’t linearizable.',
  },
  isRepeated: {
    section: 'T6.3',
    sentence: 'If a client repeats a command, it gets the same reply, and nothing is applied twice.',
  },
  sessionExpired: {
    section: 'T6.3',
    sentence: 'Nodes refuse a command from an expired session, because they can’t tell whether it’s a retry.',
  },
} as const satisfies Record<string, RuleDescription>;

/**
 * The name of a Raft rule that an event can cite as the reason for a decision (`Note`). Includes fixed rules that have no
 * replaceable function in `Rules`.
 */
export type RuleId = keyof typeof ruleDescriptions;

/**
 * Maps a Raft rule function to the id under which it is documented. Two functions share the id `persistsFirst`; all others keep
 * their name.
 */
export function documentedRuleId(rule: keyof Rules): RuleId {
  return rule === 'hardStateWrites' || rule === 'recover' ? 'persistsFirst' : rule;
}
