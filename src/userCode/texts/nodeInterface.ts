/**
 * Lists the API that user code can call and the handlers that it should define, for the editor's autocompletion and the lint
 * warnings. docs/own-node.md is the full reference.
 */

/** A field, method or handler of the API for user code, with its description for autocompletion. */
export interface InterfaceMember {
  readonly name: string;
  /** The parameter list as it is written in source, or null for a member that isn't a function. */
  readonly takes: string | null;
  readonly says: string;
}

/** The properties and methods that the playground provides on `node`, in addition to the state that user code declares. */
export const NODE_MEMBERS: readonly InterfaceMember[] = [
  { name: 'id', takes: null, says: 'This node’s name, such as S1.' },
  { name: 'peers', takes: null, says: 'The names of all other nodes.' },
  {
    name: 'send',
    takes: 'to, message',
    says: 'Sends a copy of the message once the persistent state is on disk. It may come late, twice, or never.',
  },
  { name: 'resetElectionTimer', takes: '', says: 'Starts a new, random election timeout. A leader has no such timer.' },
  { name: 'apply', takes: 'command', says: 'Does what a committed entry says, and answers the client that waits for it.' },
  { name: 'save', takes: '', says: 'Writes the persistent state to disk. You need it only with savesByHand.' },
  { name: 'restore', takes: 'snapshot', says: 'Replaces this node’s data with the snapshot’s.' },
  { name: 'random', takes: '', says: 'A number from 0 to 1. It’s the same number when the run is made again.' },
];

/** The state fields from Figure 2 of the paper. User code must give the first five exactly these names. */
export const NODE_FIELDS: readonly InterfaceMember[] = [
  { name: 'currentTerm', takes: null, says: 'The latest term that this node has seen.' },
  { name: 'votedFor', takes: null, says: 'Whom this node has voted for in its current term, or null.' },
  { name: 'log', takes: null, says: 'The entries, each with term and command. The first one is log[1].' },
  { name: 'role', takes: null, says: "'follower', 'candidate' or 'leader'." },
  { name: 'commitIndex', takes: null, says: 'The last entry that this node knows to be committed.' },
  { name: 'lastApplied', takes: null, says: 'The last entry that this node has applied.' },
  { name: 'leaderId', takes: null, says: 'The leader, if this node knows it. Clients are sent there.' },
  { name: 'votes', takes: null, says: 'Who has voted for this candidate.' },
  { name: 'nextIndex', takes: null, says: 'For each peer: the entry that the leader sends next.' },
  { name: 'matchIndex', takes: null, says: 'For each peer: up to which entry the leader knows that their logs match.' },
  { name: 'snapshot', takes: null, says: 'What stands for the dropped entries: lastIncludedIndex, lastIncludedTerm and data.' },
];

/** The handlers that user code can define. A handler that is missing is simply not called. */
export const HANDLERS: readonly InterfaceMember[] = [
  { name: 'onMessage', takes: 'node, message', says: 'Runs first, for every message.' },
  { name: 'onElectionTimeout', takes: 'node', says: 'The election timer has run out.' },
  { name: 'onHeartbeatTimeout', takes: 'node', says: 'It’s time for the leader’s next heartbeat.' },
  { name: 'onCommand', takes: 'node, command', says: 'A client asks for something. A leader puts the command into its log.' },
  { name: 'onRequestVote', takes: 'node, message', says: 'A candidate asks for this node’s vote.' },
  { name: 'onRequestVoteReply', takes: 'node, message', says: 'A peer answers a request for its vote.' },
  { name: 'onAppendEntries', takes: 'node, message', says: 'A leader sends entries, or a heartbeat.' },
  { name: 'onAppendEntriesReply', takes: 'node, message', says: 'A peer answers an AppendEntries.' },
  { name: 'onSnapshot', takes: 'node, snapshot', says: 'A snapshot of this node’s data is ready, so the log can be shortened.' },
  { name: 'onInstallSnapshot', takes: 'node, message', says: 'A leader sends its snapshot.' },
  { name: 'onInstallSnapshotReply', takes: 'node, message', says: 'A peer answers an InstallSnapshot.' },
];

/** The standard fields of each message type, besides `type` and `term`. The receiver also gets `from`. */
export const MESSAGE_FIELDS = {
  RequestVote: ['lastLogIndex', 'lastLogTerm'],
  RequestVoteReply: ['voteGranted'],
  AppendEntries: ['prevLogIndex', 'prevLogTerm', 'entries', 'leaderCommit'],
  AppendEntriesReply: ['success', 'matchIndex'],
  InstallSnapshot: ['lastIncludedIndex', 'lastIncludedTerm', 'data'],
  InstallSnapshotReply: ['installed', 'lastIncludedIndex'],
} as const;
