/**
 * Raft implementations that deviate from Figure 2 of the paper but are still safe and live, so the grader must accept them. Each
 * was written to stress some test or check, and has its safety argument beside it where that isn't obvious. A language model
 * wrote them and labelled them as correct.
 */
import { MANUAL_SAVE_RAFT_SOURCE, SNAPSHOT_RAFT_SOURCE } from '../../userCode/sources/variants.ts';
import { raftsByCodingStyle } from './correctRafts.ts';
import {
  editBuiltInRaft,
  insertAfterEdit,
  nextIndexBacktrackEdit,
  batchSizeLimitEdit,
  insertBeforeEdit,
  applySourceReplacements,
  noOpOnElectionEdit,
  heartbeatOnlySendingEdits,
  addPersistentFieldEdit,
  type SourceReplacement,
  addVolatileFieldEdit,
} from './sourceEdits.ts';

const ON_MESSAGE = 'onMessage(node, { term }) {\n';
const ON_TIMEOUT = 'export function onElectionTimeout(node) {\n';
const ON_HEARTBEAT = 'export function onHeartbeatTimeout(node) {\n';
const FOLLOWS = "  node.role = 'follower';\n  node.leaderId = from;\n";
const WINS = "  node.role = 'leader';\n";
const COUNTS_VOTE = '  if (voteGranted) node.votes.add';
const TAKES_COMMAND = '  node.log.push({ term: node.currentTerm, command });\n  onHeartbeatTimeout(node);\n';
const EMPTY_ENTRY = noOpOnElectionEdit('{ term: node.currentTerm }');

const firstInOnMessage = (code: string): SourceReplacement => [
  ON_MESSAGE,
  `onMessage(node, message) {\n  const { type, term } = message;\n${code}`,
];

/**
 * Returns edits that run `code` only when the heartbeat timer fires. A new leader still sends to all peers; add
 * `commandsBroadcast` for a new command to do so too.
 */
const onTick = (code: string): readonly SourceReplacement[] => [
  ['  }\n  onHeartbeatTimeout(node);', '  }\n  broadcast(node);'],
  insertAfterEdit(ON_HEARTBEAT, `${code}\n}\n\nfunction broadcast(node) {\n`),
];
const commandsBroadcast: SourceReplacement = ['command });\n  onHeartbeatTimeout(node);', 'command });\n  broadcast(node);'];

const checkQuorum = (beats: number): readonly SourceReplacement[] => [
  addVolatileFieldEdit('silence: {}'),
  insertAfterEdit(WINS, '  node.silence = {};\n'),
  insertBeforeEdit('  if (success) {', '  node.silence[from] = 0;\n'),
  ...onTick(`  for (const peer of node.peers) node.silence[peer] = (node.silence[peer] ?? 0) + 1;
  if (isMajority(node, 1 + node.peers.filter((peer) => node.silence[peer] <= ${beats}).length)) broadcast(node);
  else node.role = 'follower';`),
];

/** Returns edits that queue commands while the expression `isBusy` is true. The expression `drained` takes them out of the queue. */
const queued = (isBusy: string, drained = 'node.queue.splice(0)'): readonly SourceReplacement[] => [
  addVolatileFieldEdit('queue: []'),
  insertAfterEdit(WINS, '  node.queue = [];\n'),
  [TAKES_COMMAND, '  node.queue.push(command);\n  flush(node);\n'],
  insertAfterEdit('    advanceCommitIndex(node);\n', '    flush(node);\n'),
  insertBeforeEdit(
    '// ── Commitment',
    `function flush(node) {
  if (node.queue.length === 0 || (${isBusy})) return;
  for (const command of ${drained}) node.log.push({ term: node.currentTerm, command });
  onHeartbeatTimeout(node);
}

`,
  ),
];

const elections: Readonly<Record<string, string>> = {
  'PreVote as in etcd': raftsByCodingStyle.etcdLike,
  'PreVote and CheckQuorum as in etcd': applySourceReplacements(raftsByCodingStyle.etcdLike, [
    'CHECK_QUORUM = false',
    'CHECK_QUORUM = true',
  ]),
  'takes the term that a pre-candidate is in, with one handler for all messages': applySourceReplacements(
    raftsByCodingStyle.etcdLike.replace(
      /(export const on\w+ = \(r, m\) => step\(r, m\);\n)+/,
      'export const onMessage = (r, m) => step(r, m);\n',
    ),
    insertBeforeEdit(
      '  if (m.term > r.currentTerm) {\n',
      "  if (m.type === 'PreVote' && m.term - 1 > r.currentTerm) follow(r, m.term - 1, null);\n",
    ),
  ),
  'answers a repeated request for its vote with no': editBuiltInRaft([' || node.votedFor === from', '']),
  'asks for votes three times before the next term': editBuiltInRaft(
    addVolatileFieldEdit('tries: 0'),
    [
      '  node.currentTerm += 1;\n',
      "  const isAgain = node.role === 'candidate' && node.tries < 3;\n  node.tries = isAgain ? node.tries + 1 : 0;\n  if (!isAgain) node.currentTerm += 1;\n",
    ],
    ['  node.votes = new Set([node.id]);', '  if (!isAgain) node.votes = new Set([node.id]);'],
  ),
  // The next two are safe because no other node has counted the candidate's vote for itself.
  'gives way to a rival with a later name': editBuiltInRaft(
    insertBeforeEdit(
      '  const isFree',
      `  const yields = node.role === 'candidate' && term === node.currentTerm && from > node.id && isUpToDate;
  if (yields) Object.assign(node, { role: 'follower', votedFor: null });\n`,
    ),
  ),
  'frees the vote for itself when it has lost': editBuiltInRaft(
    insertBeforeEdit(FOLLOWS, "  if (node.role === 'candidate') node.votedFor = null;\n"),
  ),
  // Safe because the leader has already won, and any recorded vote stops the node from voting for a rival.
  'notes the leader as its vote': editBuiltInRaft(insertAfterEdit(FOLLOWS, '  node.votedFor = from;\n')),
  'skips a term when an election has failed': editBuiltInRaft([
    'node.currentTerm += 1',
    "node.currentTerm += node.role === 'candidate' ? 2 : 1",
  ]),
  'has terms of its own, like ballots in Paxos': editBuiltInRaft([
    '  node.currentTerm += 1;\n',
    '  do node.currentTerm += 1;\n  while ((node.currentTerm - Number(node.id.slice(1))) % (node.peers.length + 1) !== 0);\n',
  ]),
  'restarts its timer in a new term, at each vote that it gets, and when it wins': editBuiltInRaft(
    insertBeforeEdit('  node.currentTerm = term;\n', '  node.resetElectionTimer();\n'),
    insertBeforeEdit(COUNTS_VOTE, '  if (voteGranted) node.resetElectionTimer();\n'),
    insertAfterEdit(WINS, '  node.resetElectionTimer();\n'),
  ),
  'keeps the timer when it votes': editBuiltInRaft(['    node.resetElectionTimer();\n', '']),
  'waits for its first heartbeat': editBuiltInRaft(['  }\n  onHeartbeatTimeout(node);', '  }']),
  'counts votes as leader too': editBuiltInRaft(["node.role !== 'candidate' || term", "node.role === 'follower' || term"]),
  'stays with its leader, and steps down without a quorum': editBuiltInRaft(
    firstInOnMessage("  if (type === 'RequestVote' && (node.leaderId !== null || node.role === 'leader')) return;\n"),
    ...checkQuorum(3),
    commandsBroadcast,
  ),
  'sends only with heartbeats, and steps down after two without a quorum': editBuiltInRaft(...heartbeatOnlySendingEdits, ...checkQuorum(2)),
};

const replication: Readonly<Record<string, string>> = {
  // In a cluster of three, the follower and the leader are a majority.
  'commits on a follower before the leader': editBuiltInRaft(
    insertBeforeEdit(
      '  reply({ success: true',
      '  if (isMajority(node, 2) && node.log[matchIndex].term === term) commit(node, matchIndex);\n',
    ),
  ),
  'closures, and lengths in place of indexes': raftsByCodingStyle.closures,
  'leaves out a heartbeat to a peer that has just had entries': editBuiltInRaft(
    addVolatileFieldEdit('served: {}'),
    ...onTick(`  for (const peer of node.peers) if (!node.served[peer]) sendEntries(node, peer);
  node.served = {};`),
    commandsBroadcast,
    insertAfterEdit('function sendEntries(node, peer) {\n', '  node.served[peer] = true;\n'),
  ),
  'pipelines two entries to a message': editBuiltInRaft(
    batchSizeLimitEdit(2),
    insertAfterEdit(
      '    leaderCommit: node.commitIndex,\n  });\n',
      '  node.nextIndex[peer] = Math.min(node.log.length, prevLogIndex + 3);\n',
    ),
    ['prevLogTerm) return reply({ success: false })', 'prevLogTerm) return reply({ success: false, retry: node.commitIndex + 1 })'],
    ['success, matchIndex }) {', 'success, matchIndex, retry = 1 }) {'],
    ['node.nextIndex[from] = node.matchIndex[from] + 1;', ''],
    nextIndexBacktrackEdit('Math.max(node.matchIndex[from] + 1, Math.min(retry, node.log.length))'),
    ['    sendEntries(node, from);\n', ''],
  ),
  'forgets matchIndex at a refusal': editBuiltInRaft(insertBeforeEdit('    const between', '    node.matchIndex[from] = 0;\n')),
  // As the dissertation's TLA+ specification does.
  'lets a late answer set matchIndex back': editBuiltInRaft(['Math.max(node.matchIndex[from], matchIndex)', 'matchIndex']),
  'confirms its whole log if that ends in the leader’s term': editBuiltInRaft([
    'const matchIndex = prevLogIndex + entries.length;',
    'const matchIndex = node.log.at(-1).term === term ? node.log.length - 1 : prevLogIndex + entries.length;',
  ]),
  'stores four entries of a message, and says how far it got': editBuiltInRaft(
    ['entries.forEach', 'entries.slice(0, 4).forEach'],
    ['prevLogIndex + entries.length', 'prevLogIndex + Math.min(4, entries.length)'],
    ['reply({ success: true, matchIndex })', 'reply({ success: true, upTo: matchIndex })'],
    ['success, matchIndex }) {', 'success, upTo: matchIndex }) {'],
  ),
  'confirms entries only with the message after them': editBuiltInRaft(
    insertBeforeEdit(
      '  // 3. and 4.',
      '  const had = entries.filter((entry, i) => node.log[prevLogIndex + 1 + i]?.term === entry.term).length;\n',
    ),
    ['reply({ success: true, matchIndex })', 'reply({ success: true, matchIndex: prevLogIndex + had })'],
  ),
  'holds commands until its empty entry is committed': editBuiltInRaft(
    EMPTY_ENTRY,
    ...queued('node.log[node.commitIndex].term < node.currentTerm'),
  ),
  // Commands that are queued together are concurrent, so any order is linearizable.
  'has one batch under way, the newest command first': editBuiltInRaft(
    EMPTY_ENTRY,
    ...queued(
      'node.commitIndex < node.log.length - 1',
      'node.queue.splice(0).sort((a, b) => Number(b.append?.[1]) - Number(a.append?.[1]) || 0)',
    ),
  ),
};

const commitment: Readonly<Record<string, string>> = {
  // Safe because every possible future leader has the entry too (paper §5.4.2).
  'commits an old entry that all nodes have': editBuiltInRaft([
    'isOfMyTerm && isMajority(node, holders.length + 1)',
    'holders.length === node.peers.length || (isOfMyTerm && isMajority(node, holders.length + 1))',
  ]),
  'learns from its followers what is committed': editBuiltInRaft(
    ['reply({ success: true, matchIndex })', 'reply({ success: true, matchIndex, known: Math.min(node.commitIndex, matchIndex) })'],
    ['success, matchIndex }) {', 'success, matchIndex, known = 0 }) {'],
    insertBeforeEdit('    advanceCommitIndex(node);\n', '    commit(node, known);\n'),
  ),
  // As the dissertation's TLA+ specification does.
  'lets commitIndex fall': editBuiltInRaft([
    'Math.max(node.commitIndex, index)',
    "node.role === 'leader' ? Math.max(node.commitIndex, index) : index",
  ]),
  'as a follower, commits one message late': editBuiltInRaft(addVolatileFieldEdit('due: 0'), [
    '  commit(node, Math.min(leaderCommit, matchIndex));',
    '  commit(node, node.due);\n  node.due = Math.min(leaderCommit, matchIndex);',
  ]),
  'counts copies at every second heartbeat': editBuiltInRaft(
    addVolatileFieldEdit('beats: 0'),
    ['    advanceCommitIndex(node);\n', ''],
    ...onTick('  if (++node.beats % 2 === 0) advanceCommitIndex(node);\n  broadcast(node);'),
    commandsBroadcast,
  ),
  'applies three entries at a time': editBuiltInRaft(
    ['while (node.lastApplied < node.commitIndex) {', 'for (let i = 0; i < 3 && node.lastApplied < node.commitIndex; i += 1) {'],
    insertAfterEdit(ON_HEARTBEAT, '  commit(node, 0);\n'),
  ),
};

const storage: Readonly<Record<string, string>> = {
  'saves before and after everything': applySourceReplacements(
    MANUAL_SAVE_RAFT_SOURCE,
    insertAfterEdit(ON_MESSAGE, '  node.save();\n'),
    insertAfterEdit(ON_TIMEOUT, '  node.save();\n'),
    insertAfterEdit(ON_HEARTBEAT, '  node.save();\n'),
    insertAfterEdit('node.lastApplied].command);\n', '    node.save();\n'),
  ),
  // See §10.2.1 of the dissertation.
  'as the leader, sends first and saves then': applySourceReplacements(MANUAL_SAVE_RAFT_SOURCE, [
    'command });\n  node.save();\n  onHeartbeatTimeout(node);\n',
    'command });\n  onHeartbeatTimeout(node);\n  node.save();\n',
  ]),
  // Safe because everything that it sends later waits for that write.
  'asks for votes first and saves then': applySourceReplacements(
    MANUAL_SAVE_RAFT_SOURCE,
    ['  node.votedFor = node.id;\n  node.save();\n', '  node.votedFor = node.id;\n'],
    insertBeforeEdit('  becomeLeaderIfElected(node); // In', '  node.save();\n'),
  ),
  'marks the entries that hold a command': editBuiltInRaft(
    ['currentTerm, command }', "currentTerm, type: 'command', command }"],
    ['    node.apply(', "    if (node.log[node.lastApplied].type === 'command') node.apply("],
  ),
  'keeps the command inside a payload': editBuiltInRaft(
    ['currentTerm, command }', 'currentTerm, payload: { command } }'],
    ['node.lastApplied].command', 'node.lastApplied].payload.command'],
  ),
  'has its leader and commitIndex on disk, with an empty entry': editBuiltInRaft(
    ['  commitIndex: 0,\n', ''],
    ['  leaderId: null, // Where I send clients.\n', ''],
    addPersistentFieldEdit('commitIndex: 0'),
    addPersistentFieldEdit('leaderId: null'),
    EMPTY_ENTRY,
  ),
  'keeps eight entries behind its snapshot for slow peers': applySourceReplacements(
    SNAPSHOT_RAFT_SOURCE,
    addVolatileFieldEdit('trail: []'),
    insertBeforeEdit(
      '  node.log = [{ term: lastIncludedTerm }',
      '  node.trail = fits ? [...(node.trail.length > 0 ? node.trail : [node.log[0]]), ...node.log.slice(1, placeOf(node, lastIncludedIndex) + 1)].slice(-9) : [];\n',
    ),
    [
      '  if (placeOf(node, prevLogIndex) < 0) return sendSnapshot(node, peer);\n',
      `  const known = [...(node.trail.length > 0 ? node.trail : [node.log[0]]), ...node.log.slice(1)];
  const at = known.length - 1 - (lastIndex(node) - prevLogIndex);
  if (at < 0) return sendSnapshot(node, peer);\n`,
    ],
    ['entryAt(node, prevLogIndex).term', 'known[at].term'],
    ['node.log.slice(placeOf(node, prevLogIndex) + 1)', 'known.slice(at + 1)'],
  ),
  'takes a snapshot only if it saves five entries': applySourceReplacements(
    SNAPSHOT_RAFT_SOURCE,
    insertAfterEdit(
      'export function onSnapshot(node, snapshot) {\n',
      '  if (placeOf(node, snapshot.lastIncludedIndex) >= 5) compact(node, snapshot);\n}\n\nfunction compact(node, snapshot) {\n',
    ),
    ['  onSnapshot(node, { last', '  compact(node, { last'],
  ),
  // Safe because a snapshot contains only committed entries, whoever sends it.
  'takes the data of an old leader’s snapshot, and nothing else': applySourceReplacements(SNAPSHOT_RAFT_SOURCE, [
    "  if (term < node.currentTerm) return reply(false);\n  node.role = 'follower';\n  node.leaderId = from;\n  node.resetElectionTimer();\n",
    `  if (term < node.currentTerm && node.role === 'leader') return reply(false);
  if (term === node.currentTerm) {
    Object.assign(node, { role: 'follower', leaderId: from });
    node.resetElectionTimer();
  }\n`,
  ]),
};

export const legalRaftVariants: Readonly<Record<string, string>> = { ...elections, ...replication, ...commitment, ...storage };
