/**
 * Correct Raft implementations written differently from the built-in one, and helpers that derive such variants by editing source
 * text. The grader must pass them all: a false alarm costs more trust than a missed bug.
 */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { MANUAL_SAVE_RAFT_SOURCE, SNAPSHOT_RAFT_SOURCE } from '../../userCode/texts/variants.ts';
import { WHOLE_RAFT } from '../../userCode/texts/wholeRaft.ts';

/** A search string and its replacement. */
export type TextEdit = readonly [was: string, is: string];

/**
 * Applies the search-and-replace edits in order.
 * @throws Error unless each search string occurs exactly once
 */
export function edited(text: string, ...edits: readonly TextEdit[]): string {
  return edits.reduce((now, [was, is]) => {
    if (now.split(was).length !== 2) throw new Error(`This stands ${now.split(was).length - 1} times in the text: ${was}`);
    return now.replace(was, () => is);
  }, text);
}

export const after = (was: string, more: string): TextEdit => [was, was + more];
export const before = (was: string, more: string): TextEdit => [was, more + was];

function style(file: string): string {
  return readFileSync(join(import.meta.dirname, 'styles', `${file}.txt`), 'utf8');
}

/** Complete Rafts in different coding styles, read from the styles/ folder. */
export const styles = {
  assistant: style('assistant.js'),
  typed: style('typed.ts'),
  classes: style('classes.js'),
  literal: style('literal.js'),
  etcdLike: style('etcdLike.js'),
  closures: style('closures.js'),
};

/** Complete Rafts with different designs, written after the grader's tests. Model-written and model-labelled. */
export const laterStyles = Object.fromEntries(
  ['hashicorpLike', 'reducer', 'specActions', 'pulling', 'callbacks', 'fromCommit'].map((name) => [name, style(`${name}.js`)]),
);

const ours = (...edits: readonly TextEdit[]): string => edited(WHOLE_RAFT, ...edits);

export const noOp = (entry: string): TextEdit => after('    node.matchIndex[peer] = 0;\n  }\n', `  node.log.push(${entry});\n`);
export const batchOf = (most: number): TextEdit => ['slice(prevLogIndex + 1)', `slice(prevLogIndex + 1, prevLogIndex + 1 + ${most})`];
/** Returns an edit that sets nextIndex to the expression `next` after a rejected AppendEntries. */
export const backTo = (next: string): TextEdit => ['Math.ceil(between / 2)', next];
export const volatile = (field: string): TextEdit => after('export const volatileState = {\n', `  ${field},\n`);
export const persistent = (field: string): TextEdit => after('export const persistentState = {\n', `  ${field},\n`);
/** An edit that advances nextIndex as soon as entries are sent. */
export const optimistic = after('    leaderCommit: node.commitIndex,\n  });\n', '  node.nextIndex[peer] = node.log.length;\n');

/** Returns an edit that makes the leader commit the median matchIndex. `sorted` is the expression that picks it from the array `all`. */
export const median = (sorted: string): TextEdit =>
  after(
    'function advanceCommitIndex(node) {\n',
    `  const all = [node.log.length - 1, ...node.peers.map((peer) => node.matchIndex[peer])];
  const middle = ${sorted};
  return node.log[middle].term === node.currentTerm && commit(node, middle);
`,
  );

export const onlyOnHeartbeats: readonly TextEdit[] = [
  ['command });\n  onHeartbeatTimeout(node);', 'command });'],
  ['    sendEntries(node, from);\n', ''],
];
const byOne = backTo('Math.max(1, node.nextIndex[from] - 1)');

export const rightRafts: Readonly<Record<string, string>> = {
  ours: WHOLE_RAFT,
  'ours, saving by hand': MANUAL_SAVE_RAFT_SOURCE,
  'ours, with snapshots': SNAPSHOT_RAFT_SOURCE,
  'as an assistant writes it, with snapshots': styles.assistant,
  'TypeScript, Maps, other messages': styles.typed,
  'classes, lists, etcd’s names': styles.classes,
  'Figure 2 word for word': styles.literal,
  'an empty entry on election': ours(noOp('{ term: node.currentTerm }')),
  'an empty entry that isn’t applied': ours(noOp("{ term: node.currentTerm, command: 'no-op' }"), [
    '    node.apply(',
    "    if (node.log[node.lastApplied].command !== 'no-op') node.apply(",
  ]),
  'back by one': ours(byOne),
  'back by a term': ours(
    [
      'prevLogTerm) return reply({ success: false })',
      `prevLogTerm) {
    const conflictTerm = node.log[prevLogIndex]?.term;
    const first = node.log.findIndex((entry) => entry.term === conflictTerm);
    return reply({ success: false, conflictTerm, conflictIndex: first < 0 ? node.log.length : first });
  }`,
    ],
    ['success, matchIndex }) {', 'success, matchIndex, conflictTerm, conflictIndex = 1 }) {'],
    backTo('Math.min(node.log.length, node.log.findLastIndex((entry) => entry.term === conflictTerm) + 1 || conflictIndex)'),
  ),
  'from the beginning of the log': ours(['node.nextIndex[peer] = node.log.length', 'node.nextIndex[peer] = 1']),
  'one entry to a message': ours(batchOf(1)),
  'only with heartbeats': ours(...onlyOnHeartbeats),
  'only with heartbeats, three entries, back by one': ours(...onlyOnHeartbeats, batchOf(3), byOne),
  'takes commands and counts copies with its heartbeats': ours(
    volatile('queue: []'),
    ['  node.log.push({ term: node.currentTerm, command });\n  onHeartbeatTimeout(node);\n', '  node.queue.push(command);\n'],
    after("  node.role = 'leader';\n", '  node.queue = [];\n'),
    ['    advanceCommitIndex(node);\n', ''],
    after(
      'export function onHeartbeatTimeout(node) {\n',
      '  for (const command of node.queue.splice(0)) node.log.push({ term: node.currentTerm, command });\n  advanceCommitIndex(node);\n',
    ),
  ),
  'an optimistic nextIndex': ours(
    optimistic,
    ['node.nextIndex[from] = node.matchIndex[from] + 1;', ''],
    backTo('node.matchIndex[from] + 1'),
  ),
  'tells of each commit at once': ours([
    '    advanceCommitIndex(node);\n  } else',
    '    const known = node.commitIndex;\n    advanceCommitIndex(node);\n    if (node.commitIndex > known) onHeartbeatTimeout(node);\n  } else',
  ]),
  'the term of its vote on disk': ours(
    persistent('votedIn: 0'),
    after('  node.votedFor = node.id;\n', '  node.votedIn = node.currentTerm;\n'),
    after('    node.votedFor = from;\n', '    node.votedIn = term;\n'),
    ['node.votedFor === null ||', '(node.votedFor === null && node.votedIn < term) ||'],
  ),
  'its last term on disk': ours(
    persistent('lastTerm: 0'),
    after('command });\n', '  node.lastTerm = node.currentTerm;\n'),
    after('Infinity, entry);\n  });\n', '  node.lastTerm = node.log.at(-1).term;\n'),
    ['lastLogTerm: node.log.at(-1).term', 'lastLogTerm: node.lastTerm'],
    ['myLastTerm = node.log.at(-1).term', 'myLastTerm = node.lastTerm'],
  ),
  'commitIndex on disk': ours(['  commitIndex: 0,\n', ''], persistent('commitIndex: 0')),
  'the median is committed': ours(median('all.sort((a, b) => a - b)[Math.floor((all.length - 1) / 2)]')),
  'copies every entry': ours(
    ['node.log.slice(prevLogIndex + 1)', 'structuredClone(node.log.slice(prevLogIndex + 1))'],
    ['Infinity, entry)', 'Infinity, { ...entry })'],
    ['currentTerm, command }', 'currentTerm, command: { ...command }, index: node.log.length }'],
  ),
  'stays with a leader that it hears': ours(
    [
      'onMessage(node, { term }) {\n',
      "onMessage(node, { type, term }) {\n  if (type === 'RequestVote' && node.leaderId !== null) return;\n",
    ],
    before('  const myLastIndex', '  if (node.leaderId !== null) return;\n'),
  ),
  'notes a heartbeat, and looks when the timer runs out': ours(
    volatile('heard: false'),
    ['  node.leaderId = from;\n  node.resetElectionTimer();', '  node.leaderId = from;\n  node.heard = true;'],
    after('onElectionTimeout(node) {\n', '  if (node.heard) {\n    node.heard = false;\n    return node.resetElectionTimer();\n  }\n'),
  ),
  'steps down when no majority answers': ours(
    volatile('beats: 0'),
    volatile('answered: new Set()'),
    ['  }\n  onHeartbeatTimeout(node);', '  }\n  node.beats = 0;\n  broadcast(node);'],
    ['command });\n  onHeartbeatTimeout(node);', 'command });\n  broadcast(node);'],
    before('  if (success) {', '  node.answered.add(from);\n'),
    after(
      'export function onHeartbeatTimeout(node) {\n',
      `  if (++node.beats % 6 === 0) {
    if (!isMajority(node, node.answered.size + 1)) return void (node.role = 'follower');
    node.answered.clear();
  }
  broadcast(node);
}

function broadcast(node) {
`,
    ),
  ),
  'asks before it stands': ours(
    volatile('willing: new Set()'),
    ['onMessage(node, { term }) {\n', "onMessage(node, { type, term }) {\n  if (type === 'PreVote') return;\n"],
    after(
      'export function onElectionTimeout(node) {\n',
      `  node.resetElectionTimer();
  node.leaderId = null;
  node.willing = new Set([node.id]);
  const last = { lastLogIndex: node.log.length - 1, lastLogTerm: node.log.at(-1).term };
  for (const peer of node.peers) node.send(peer, { type: 'PreVote', term: node.currentTerm + 1, ...last });
}

export function onPreVote(node, { from, term, lastLogIndex, lastLogTerm }) {
  const isAhead = (lastLogTerm - node.log.at(-1).term || lastLogIndex - (node.log.length - 1)) >= 0;
  const voteGranted = term > node.currentTerm && isAhead && node.role !== 'leader';
  node.send(from, { type: 'PreVoteReply', term: node.currentTerm, asked: term, voteGranted });
}

export function onPreVoteReply(node, { from, asked, voteGranted }) {
  if (!voteGranted || asked !== node.currentTerm + 1 || node.willing.size === 0 || node.role === 'leader') return;
  if (isMajority(node, node.willing.add(from).size)) stand(node);
}

function stand(node) {
  node.willing = new Set();
`,
    ),
  ),
  'saves only before it sends': edited(
    MANUAL_SAVE_RAFT_SOURCE.replaceAll(/^ +node\.save\(\);\n/gm, '').replaceAll(/node\.send\((?=peer|from)/g, 'post(node, '),
    before('// ── Elections', 'function post(node, to, message) {\n  node.save();\n  node.send(to, message);\n}\n\n'),
  ),
};
