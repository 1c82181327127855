/**
 * Lists the API that user code can call and the handlers that it should define, for the editor's autocompletion and the lint
 * warnings. docs/implement/node-interface.md is the full reference.
 */

/** A field, method or handler of the API for user code, with its description for autocompletion. */
export interface NodeApiMember {
  readonly name: string;
  /** The parameter list as it is written in source, or null for a member that isn't a function. */
  readonly parameters: string | null;
  readonly description: string;
}

/** The properties and methods that the playground provides on `node`, in addition to the state that user code declares. */
export const NODE_API_MEMBERS: readonly NodeApiMember[] = [
  { name: 'id', parameters: null, description: 'This node’s name, such as S1.' },
  { name: 'peers', parameters: null, description: 'The names of all other nodes.' },
  {
    name: 'send',
    parameters: 'to, message',
    description: 'Sends a copy of the message once the persistent state is on disk. It may come late, twice, or never.',
  },
  { name: 'resetElectionTimer', parameters: '', description: 'Starts a new, random election timeout. A leader has no such timer.' },
  { name: 'apply', parameters: 'command', description: 'Does what a committed entry says, and answers the client that waits for it.' },
  { name: 'save', parameters: '', description: 'Writes the persistent state to disk. You need it only with savesByHand.' },
  { name: 'restore', parameters: 'snapshot', description: 'Replaces this node’s data with the snapshot’s.' },
  { name: 'random', parameters: '', description: 'A number from 0 to 1. It’s the same number when the run is made again.' },
];

/** The state fields from Figure 2 of the paper. User code must give the first five exactly these names. */
export const NODE_STATE_FIELD_DOCS: readonly NodeApiMember[] = [
  { name: 'currentTerm', parameters: null, description: 'The latest term that this node has seen.' },
  { name: 'votedFor', parameters: null, description: 'Whom this node has voted for in its current term, or null.' },
  { name: 'log', parameters: null, description: 'The entries, each with term and command. The first one is log[1].' },
  { name: 'role', parameters: null, description: "'follower', 'candidate' or 'leader'." },
  { name: 'commitIndex', parameters: null, description: 'The last entry that this node knows to be committed.' },
  { name: 'lastApplied', parameters: null, description: 'The last entry that this node has applied.' },
  { name: 'leaderId', parameters: null, description: 'The leader, if this node knows it. Clients are sent there.' },
  { name: 'votes', parameters: null, description: 'Who has voted for this candidate.' },
  { name: 'nextIndex', parameters: null, description: 'For each peer: the entry that the leader sends next.' },
  { name: 'matchIndex', parameters: null, description: 'For each peer: up to which entry the leader knows that their logs match.' },
  { name: 'snapshot', parameters: null, description: 'What stands for the dropped entries: lastIncludedIndex, lastIncludedTerm and data.' },
];

/** The handlers that user code can define. A handler that is missing is simply not called. */
export const NODE_HANDLER_DOCS: readonly NodeApiMember[] = [
  { name: 'onMessage', parameters: 'node, message', description: 'Runs first, for every message.' },
  { name: 'onElectionTimeout', parameters: 'node', description: 'The election timer has run out.' },
  { name: 'onHeartbeatTimeout', parameters: 'node', description: 'It’s time for the leader’s next heartbeat.' },
  { name: 'onCommand', parameters: 'node, command', description: 'A client asks for something. A leader puts the command into its log.' },
  { name: 'onRequestVote', parameters: 'node, message', description: 'A candidate asks for this node’s vote.' },
  { name: 'onRequestVoteReply', parameters: 'node, message', description: 'A peer answers a request for its vote.' },
  { name: 'onAppendEntries', parameters: 'node, message', description: 'A leader sends entries, or a heartbeat.' },
  { name: 'onAppendEntriesReply', parameters: 'node, message', description: 'A peer answers an AppendEntries.' },
  {
    name: 'onSnapshot',
    parameters: 'node, snapshot',
    description: 'A snapshot of this node’s data is ready, so the log can be shortened.',
  },
  { name: 'onInstallSnapshot', parameters: 'node, message', description: 'A leader sends its snapshot.' },
  { name: 'onInstallSnapshotReply', parameters: 'node, message', description: 'A peer answers an InstallSnapshot.' },
];

/** The standard fields of each message type, besides `type` and `term`. The receiver also gets `from`. */
export const STANDARD_MESSAGE_FIELDS = {
  RequestVote: ['lastLogIndex', 'lastLogTerm'],
  RequestVoteReply: ['voteGranted'],
  AppendEntries: ['prevLogIndex', 'prevLogTerm', 'entries', 'leaderCommit'],
  AppendEntriesReply: ['success', 'matchIndex'],
  InstallSnapshot: ['lastIncludedIndex', 'lastIncludedTerm', 'data'],
  InstallSnapshotReply: ['installed', 'lastIncludedIndex'],
} as const;
