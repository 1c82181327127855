/**
 * A held-out set of correct and incorrect Rafts, written after the grader's tests to measure how it does on code that it wasn't
 * designed for. Model-written and model-labelled.
 */
import { MANUAL_SAVE_RAFT_SOURCE, SNAPSHOT_RAFT_SOURCE } from '../../userCode/sources/variants.ts';
import { WHOLE_RAFT } from '../../userCode/sources/wholeRaft.ts';
import { heldOutRaftsByStyle, raftsByCodingStyle } from './correctRafts.ts';
import {
  editBuiltInRaft,
  insertAfterEdit,
  nextIndexBacktrackEdit,
  batchSizeLimitEdit,
  insertBeforeEdit,
  applySourceReplacements,
  noOpOnElectionEdit,
  optimisticNextIndexEdit,
  addPersistentFieldEdit,
  addVolatileFieldEdit,
} from './sourceEdits.ts';

const STORES = 'if (node.log[index]?.term !== entry.term) node.log.splice(index, Infinity, entry);';

export const heldOutCorrectRafts: Readonly<Record<string, string>> = {
  ...heldOutRaftsByStyle,
  'no placeholder in the log': applySourceReplacements(
    WHOLE_RAFT.replaceAll('node.log.length - 1', 'node.log.length').replaceAll('node.log.at(-1).term', '(node.log.at(-1)?.term ?? 0)'),
    ['log: [{ term: 0 }]', 'log: []'],
    ['node.nextIndex[peer] = node.log.length', 'node.nextIndex[peer] = node.log.length + 1'],
    ['node.log[prevLogIndex].term', 'node.log[prevLogIndex - 1]?.term ?? 0'],
    ['slice(prevLogIndex + 1)', 'slice(prevLogIndex)'],
    ['node.log[prevLogIndex]?.term !== prevLogTerm', 'prevLogIndex > 0 && node.log[prevLogIndex - 1]?.term !== prevLogTerm'],
    ['prevLogIndex + 1 + i', 'prevLogIndex + i'],
    ['node.log[index].term', 'node.log[index - 1].term'],
    ['node.log[node.lastApplied]', 'node.log[node.lastApplied - 1]'],
  ),
  'one message under way to each peer': editBuiltInRaft(
    addVolatileFieldEdit('busy: {}'),
    [
      'command });\n  onHeartbeatTimeout(node);',
      'command });\n  for (const peer of node.peers) if (!node.busy[peer]) sendEntries(node, peer);',
    ],
    insertAfterEdit('function sendEntries(node, peer) {\n', '  node.busy[peer] = true;\n'),
    insertBeforeEdit('  if (success) {', '  node.busy[from] = false;\n'),
    insertAfterEdit('    advanceCommitIndex(node);\n', '    if (node.nextIndex[from] < node.log.length) sendEntries(node, from);\n'),
  ),
  'deletes the conflict when it refuses': editBuiltInRaft([
    'prevLogTerm) return reply({ success: false });',
    'prevLogTerm) {\n    node.log.splice(prevLogIndex);\n    return reply({ success: false });\n  }',
  ]),
  'gives up when a majority refuses': editBuiltInRaft(
    addVolatileFieldEdit('refusals: new Set()'),
    insertAfterEdit('  node.votes = new Set([node.id]);\n', '  node.refusals = new Set();\n'),
    insertBeforeEdit(
      '  if (voteGranted) node.votes.add',
      "  if (!voteGranted && isMajority(node, node.refusals.add(from).size)) return void (node.role = 'follower');\n",
    ),
  ),
  'ignores whatever comes from an earlier term': editBuiltInRaft(
    ['if (term < node.currentTerm) return reply({ success: false });', 'if (term < node.currentTerm) return;'],
    insertBeforeEdit('  const myLastIndex', '  if (term < node.currentTerm) return;\n'),
  ),
  'answers only when it votes': editBuiltInRaft([
    "  node.send(from, { type: 'RequestVoteReply'",
    "  if (voteGranted) node.send(from, { type: 'RequestVoteReply'",
  ]),
  'applies when the next message or heartbeat comes': editBuiltInRaft(
    ['index);\n  while (', 'index);\n}\n\nfunction applyAll(node) {\n  while ('],
    insertAfterEdit('onMessage(node, { term }) {\n', '  applyAll(node);\n'),
    insertAfterEdit('export function onHeartbeatTimeout(node) {\n', '  applyAll(node);\n'),
  ),
  'counts its restarts on disk, with an empty entry and batches': editBuiltInRaft(
    addPersistentFieldEdit('elections: 0'),
    insertAfterEdit('  node.currentTerm += 1;\n', '  node.elections += 1;\n'),
    noOpOnElectionEdit('{ term: node.currentTerm, command: {} }'),
    batchSizeLimitEdit(5),
  ),
  'backs up by chance': editBuiltInRaft(
    nextIndexBacktrackEdit('node.matchIndex[from] + 1 + Math.floor(node.random() * (node.nextIndex[from] - node.matchIndex[from] - 1))'),
  ),
  'has itself in matchIndex': editBuiltInRaft(
    [
      'const holders = node.peers.filter((peer) => node.matchIndex[peer] >= index);',
      'const holders = Object.values(node.matchIndex).filter((match) => match >= index);',
    ],
    ['holders.length + 1', 'holders.length'],
    insertAfterEdit('function advanceCommitIndex(node) {\n', '  node.matchIndex[node.id] = node.log.length - 1;\n'),
  ),
};

export const heldOutBuggyRafts: Readonly<Record<string, string>> = {
  'counts voters by the first letter and a digit below 6': editBuiltInRaft([
    'node.matchIndex[peer] >= index',
    "node.matchIndex[peer > 'S5' ? 'S5' : peer] >= index",
  ]),
  'raises its term by one for a higher term': editBuiltInRaft(['  node.currentTerm = term;', '  node.currentTerm += 1;']),
  'steps down for a higher term only if it is two ahead, as leader': editBuiltInRaft(
    insertAfterEdit('onMessage(node, { term }) {\n', "  if (node.role === 'leader' && term === node.currentTerm + 1) return;\n"),
  ),
  'frees its vote when its timer was restarted by a second request': editBuiltInRaft([
    '    node.votedFor = from;',
    '    node.votedFor = node.votedFor === from ? null : from;',
  ]),
  'takes the first entry’s term for the last': editBuiltInRaft([
    'myLastTerm = node.log.at(-1).term',
    'myLastTerm = (node.log[1] ?? node.log[0]).term',
  ]),
  'votes for any log after a restart': editBuiltInRaft(
    addVolatileFieldEdit('hasHeard: false'),
    insertAfterEdit('  node.leaderId = from;\n', '  node.hasHeard = true;\n'),
    ['isFree && isUpToDate', 'isFree && (isUpToDate || !node.hasHeard)'],
  ),
  'votes for any log of its former leader': editBuiltInRaft(
    addVolatileFieldEdit('former: null'),
    insertAfterEdit('  node.leaderId = from;\n', '  node.former = from;\n'),
    ['isFree && isUpToDate', 'isFree && (isUpToDate || node.former === from)'],
  ),
  'begins matchIndex at its commitIndex': editBuiltInRaft(['node.matchIndex[peer] = 0', 'node.matchIndex[peer] = node.commitIndex']),
  'begins matchIndex at its last index': editBuiltInRaft(['node.matchIndex[peer] = 0', 'node.matchIndex[peer] = node.log.length - 1']),
  'keeps nextIndex from its last term': editBuiltInRaft([
    'node.nextIndex[peer] = node.log.length',
    'node.nextIndex[peer] ??= node.log.length',
  ]),
  'adds up what is confirmed': editBuiltInRaft(
    ['reply({ success: true, matchIndex })', 'reply({ success: true, matchIndex: entries.length })'],
    ['Math.max(node.matchIndex[from], matchIndex)', 'Math.min(node.log.length - 1, node.matchIndex[from] + matchIndex)'],
  ),
  'looks for a conflict in the first entry only': editBuiltInRaft([
    STORES,
    'if (node.log[index] === undefined || (i === 0 && node.log[index].term !== entry.term)) node.log.splice(index, Infinity, entry);',
  ]),
  'cuts its log after the last entry of a message with several': editBuiltInRaft(
    insertBeforeEdit('  // 5. ', '  if (entries.length > 2) node.log.length = prevLogIndex + entries.length + 1;\n'),
  ),
  'accepts a later term at the entry before': editBuiltInRaft([
    'node.log[prevLogIndex]?.term !== prevLogTerm',
    '!(node.log[prevLogIndex]?.term >= prevLogTerm)',
  ]),
  'commits before it checks': editBuiltInRaft(
    insertBeforeEdit('  // 2. ', '  commit(node, Math.min(leaderCommit, prevLogIndex, node.log.length - 1));\n'),
  ),
  'commits entries from the term before its own': editBuiltInRaft([
    'node.log[index].term === node.currentTerm',
    'node.log[index].term >= node.currentTerm - 1',
  ]),
  'deletes what isn’t committed when it steps down': editBuiltInRaft(
    insertBeforeEdit('  node.votedFor = null;\n  node.role', "  if (node.role === 'leader') node.log.length = node.commitIndex + 1;\n"),
  ),
  'deletes what isn’t committed when it wins': editBuiltInRaft(
    insertAfterEdit("  node.role = 'leader';\n", '  if (node.commitIndex > 0) node.log.length = node.commitIndex + 1;\n'),
  ),
  'gives old entries its own term when it wins': editBuiltInRaft(
    insertAfterEdit(
      "  node.role = 'leader';\n",
      '  node.log = node.log.map((entry, i) => (i > node.commitIndex ? { ...entry, term: node.currentTerm } : entry));\n',
    ),
  ),
  'sends no heartbeat to a peer that has everything': editBuiltInRaft([
    'node.peers) sendEntries(node, peer);',
    'node.peers) if (node.matchIndex[peer] === 0 || node.matchIndex[peer] < node.log.length - 1) sendEntries(node, peer);',
  ]),
  'gives a peer up after twenty unanswered messages': editBuiltInRaft(
    addVolatileFieldEdit('unanswered: {}'),
    insertAfterEdit(
      'function sendEntries(node, peer) {\n',
      '  node.unanswered[peer] = (node.unanswered[peer] ?? 0) + 1;\n  if (node.unanswered[peer] > 20) return;\n',
    ),
    insertBeforeEdit('  if (success) {', '  node.unanswered[from] = 0;\n'),
  ),
  'is optimistic, and never takes nextIndex back': editBuiltInRaft(optimisticNextIndexEdit, nextIndexBacktrackEdit('node.nextIndex[from]')),
  'keeps indexes in a byte': editBuiltInRaft([
    'reply({ success: true, matchIndex })',
    'reply({ success: true, matchIndex: matchIndex & 255 })',
  ]),
  'applies at most eight commands and skips the rest': editBuiltInRaft(
    insertAfterEdit('Math.max(node.commitIndex, index);\n', '  node.lastApplied = Math.max(node.lastApplied, node.commitIndex - 8);\n'),
  ),
  'saves its vote after it has answered': applySourceReplacements(
    MANUAL_SAVE_RAFT_SOURCE,
    ['    node.votedFor = from;\n    node.save();\n', '    node.votedFor = from;\n'],
    insertAfterEdit('voteGranted });\n', '  node.save();\n'),
  ),
  'saves entries after it has confirmed them': applySourceReplacements(
    MANUAL_SAVE_RAFT_SOURCE,
    ['entry);\n  });\n  node.save();', 'entry);\n  });'],
    insertAfterEdit('  reply({ success: true, matchIndex });\n', '  node.save();\n'),
  ),
  'keeps lastApplied when it installs a snapshot': applySourceReplacements(SNAPSHOT_RAFT_SOURCE, [
    '  node.lastApplied = lastIncludedIndex;\n',
    '',
  ]),
  'gives its snapshot’s last entry its own term': applySourceReplacements(SNAPSHOT_RAFT_SOURCE, [
    '[{ term: lastIncludedTerm }, ...later]',
    '[{ term: node.currentTerm }, ...later]',
  ]),
  'an assistant’s, which takes a snapshot’s answer for its whole log': applySourceReplacements(raftsByCodingStyle.assistant, [
    'recordMatch(node, msg.from, msg.upTo)',
    'recordMatch(node, msg.from, getLastLogIndex(node))',
  ]),
  'with classes, which keeps its votes for the next election': applySourceReplacements(raftsByCodingStyle.classes, [
    'node.peers.map(() => false)',
    'node.peers.map((_, place) => node.granted[place] === true)',
  ]),
};
