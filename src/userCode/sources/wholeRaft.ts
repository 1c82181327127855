/**
 * The source of the complete reference Raft, which the editor starts with. It must never change, because shared links store user
 * code as a diff against it.
 */
export const WHOLE_RAFT = `// A whole Raft, as one node sees it.
//
// Names and rules are from Figure 2 of the paper. § names the paper's section.
// Every node runs this code on its own. Nodes share nothing but messages, and a
// message may come late, twice, or never.
//
//   node.id, node.peers        my name, and the names of all the others
//   node.send(to, message)     leaves once my persistent state is on disk
//   node.resetElectionTimer()  starts a new, random election timeout
//   node.apply(command)        does what a client asked for, and answers the client

// ── State ───────────────────────────────────────────────────────────────────

/** On disk: I still have this after a crash. */
export const persistentState = {
  currentTerm: 0,
  votedFor: null,
  log: [{ term: 0 }], // A placeholder, so that the first entry is log[1].
};

/** In memory: every start begins like this. */
export const volatileState = {
  role: 'follower', // or 'candidate', or 'leader'
  leaderId: null, // Where I send clients.
  commitIndex: 0,
  lastApplied: 0,
  votes: new Set(), // As a candidate: who has voted for me.
  nextIndex: {}, // As the leader: which entry I send each peer next,
  matchIndex: {}, // and up to which entry I know that the peer has my log.
};

// ── Elections ───────────────────────────────────────────────────────────────

/** Runs first, for every message: a higher term makes me a follower. §5.1 */
export function onMessage(node, { term }) {
  if (term <= node.currentTerm) return;
  node.currentTerm = term;
  node.votedFor = null;
  node.role = 'follower';
  node.leaderId = null;
}

/** I haven't heard from a leader for too long, so I stand for election. §5.2 */
export function onElectionTimeout(node) {
  node.currentTerm += 1;
  node.role = 'candidate';
  node.leaderId = null;
  node.votedFor = node.id;
  node.votes = new Set([node.id]);
  node.resetElectionTimer();
  for (const peer of node.peers) {
    node.send(peer, {
      type: 'RequestVote',
      term: node.currentTerm,
      lastLogIndex: node.log.length - 1,
      lastLogTerm: node.log.at(-1).term,
    });
  }
  becomeLeaderIfElected(node); // In a cluster of one, my own vote is enough.
}

/** I vote once a term, and only for a log as up to date as mine. §5.4.1 */
export function onRequestVote(node, message) {
  const { from, term, lastLogIndex, lastLogTerm } = message;
  const myLastIndex = node.log.length - 1;
  const myLastTerm = node.log.at(-1).term;
  const isUpToDate =
    lastLogTerm > myLastTerm ||
    (lastLogTerm === myLastTerm && lastLogIndex >= myLastIndex);
  const isFree = node.votedFor === null || node.votedFor === from;
  const voteGranted = term === node.currentTerm && isFree && isUpToDate;
  if (voteGranted) {
    node.votedFor = from;
    node.resetElectionTimer();
  }
  node.send(from, { type: 'RequestVoteReply', term: node.currentTerm, voteGranted });
}

/** I count the votes that I get in this election. §5.2 */
export function onRequestVoteReply(node, { from, term, voteGranted }) {
  if (node.role !== 'candidate' || term !== node.currentTerm) return;
  if (voteGranted) node.votes.add(from);
  becomeLeaderIfElected(node);
}

/** With the votes of a majority I lead, and I say so at once. §5.2 */
function becomeLeaderIfElected(node) {
  if (!isMajority(node, node.votes.size)) return;
  node.role = 'leader';
  for (const peer of node.peers) {
    node.nextIndex[peer] = node.log.length;
    node.matchIndex[peer] = 0;
  }
  onHeartbeatTimeout(node);
}

function isMajority(node, count) {
  return count > (node.peers.length + 1) / 2;
}

// ── Replication ─────────────────────────────────────────────────────────────

/** A client asks for something. If I don't lead, it's sent to the leader. §5.3, §8 */
export function onCommand(node, command) {
  if (node.role !== 'leader') return;
  node.log.push({ term: node.currentTerm, command });
  onHeartbeatTimeout(node);
  advanceCommitIndex(node); // In a cluster of one, my own copy is enough.
}

/** While I lead, all peers hear from me, so they start no election. §5.2 */
export function onHeartbeatTimeout(node) {
  for (const peer of node.peers) sendEntries(node, peer);
}

/** I send the entries that a peer may lack, and name the one before them. §5.3 */
function sendEntries(node, peer) {
  const prevLogIndex = node.nextIndex[peer] - 1;
  node.send(peer, {
    type: 'AppendEntries',
    term: node.currentTerm,
    prevLogIndex,
    prevLogTerm: node.log[prevLogIndex].term,
    entries: node.log.slice(prevLogIndex + 1),
    leaderCommit: node.commitIndex,
  });
}

/** My log becomes the leader's. The five steps are from Figure 2. §5.3 */
export function onAppendEntries(node, message) {
  const { from, term, prevLogIndex, prevLogTerm, entries, leaderCommit } = message;
  const reply = (answer) =>
    node.send(from, {
      type: 'AppendEntriesReply',
      term: node.currentTerm,
      ...answer,
    });

  // 1. The sender led an earlier term, and hasn't heard of mine.
  if (term < node.currentTerm) return reply({ success: false });
  node.role = 'follower';
  node.leaderId = from;
  node.resetElectionTimer();

  // 2. Our logs differ before these entries, so I need earlier ones.
  if (node.log[prevLogIndex]?.term !== prevLogTerm) return reply({ success: false });

  // 3. and 4. Entries that match stay. From the first conflict on, I replace mine.
  entries.forEach((entry, i) => {
    const index = prevLogIndex + 1 + i;
    if (node.log[index]?.term !== entry.term) node.log.splice(index, Infinity, entry);
  });

  // 5. Our logs are the same up to here. I know nothing about later entries.
  const matchIndex = prevLogIndex + entries.length;
  commit(node, Math.min(leaderCommit, matchIndex));
  reply({ success: true, matchIndex });
}

/** A peer has what I sent, or needs earlier entries. §5.3 */
export function onAppendEntriesReply(node, { from, term, success, matchIndex }) {
  if (node.role !== 'leader' || term !== node.currentTerm) return;
  if (success) {
    node.matchIndex[from] = Math.max(node.matchIndex[from], matchIndex);
    node.nextIndex[from] = node.matchIndex[from] + 1;
    advanceCommitIndex(node);
  } else {
    // I go half way back to matchIndex. That soon finds where our logs differ.
    const between = node.matchIndex[from] + node.nextIndex[from];
    node.nextIndex[from] = Math.ceil(between / 2);
    sendEntries(node, from);
  }
}

// ── Commitment ──────────────────────────────────────────────────────────────

/** An entry from my own term is committed once a majority has it. §5.4.2 */
function advanceCommitIndex(node) {
  for (let index = node.log.length - 1; index > node.commitIndex; index -= 1) {
    const holders = node.peers.filter((peer) => node.matchIndex[peer] >= index);
    const isOfMyTerm = node.log[index].term === node.currentTerm;
    if (isOfMyTerm && isMajority(node, holders.length + 1)) commit(node, index);
  }
}

/** Committed entries are never lost, so I apply them now, in order. §5.3 */
function commit(node, index) {
  node.commitIndex = Math.max(node.commitIndex, index);
  while (node.lastApplied < node.commitIndex) {
    node.lastApplied += 1;
    node.apply(node.log[node.lastApplied].command);
  }
}
`;
