/**
 * Raft implementations with one mistake each, and the grader test that must catch it. All were written and labelled by a language
 * model.
 */
import type { GraderTestId } from '../../grader/testList.ts';
import { MANUAL_SAVE_RAFT_SOURCE, SNAPSHOT_RAFT_SOURCE } from '../../userCode/sources/variants.ts';
import { WHOLE_RAFT } from '../../userCode/sources/wholeRaft.ts';
import { raftsByCodingStyle } from './correctRafts.ts';
import {
  insertAfterEdit,
  nextIndexBacktrackEdit,
  batchSizeLimitEdit,
  insertBeforeEdit,
  applySourceReplacements,
  medianMatchCommitEdit,
  noOpOnElectionEdit,
  optimisticNextIndexEdit,
  addPersistentFieldEdit,
  type SourceReplacement,
  addVolatileFieldEdit,
} from './sourceEdits.ts';

export interface BuggyRaft {
  readonly does: string;
  /** The first spec test that must fail. */
  readonly firstFailingTest: GraderTestId;
  readonly text: string;
  /** Set if one of the grader's runs also violates a safety property. */
  readonly breaks?: true;
}

const variantsOf =
  (text: string) =>
  (does: string, firstFailingTest: GraderTestId, ...edits: readonly SourceReplacement[]): BuggyRaft => ({
    does,
    firstFailingTest,
    text: applySourceReplacements(text, ...edits),
  });
const wrong = variantsOf(WHOLE_RAFT);
const breaks = (...given: Parameters<typeof wrong>): BuggyRaft => ({ ...wrong(...given), breaks: true });
const without = (was: string): SourceReplacement => [was, ''];

const MAJORITY = 'count > (node.peers.length + 1) / 2';
const HIGHER_TERM = 'if (term <= node.currentTerm) return;';
const COMPARISON = 'lastLogTerm > myLastTerm ||\n    (lastLogTerm === myLastTerm && lastLogIndex >= myLastIndex)';
const COUNTS_VOTES = "node.role !== 'candidate' || term !== node.currentTerm";
const ENTRY_BEFORE = 'node.log[prevLogIndex]?.term !== prevLogTerm';
const CONFLICT = 'node.log[index]?.term !== entry.term';
const FOLLOWS = "  node.role = 'follower';\n  node.leaderId = from;\n";
const LOG = '  log: [{ term: 0 }], // A placeholder, so that the first entry is log[1].\n';

/** Rafts with the mistakes that implementers commonly make. */
export const raftsWithCommonMistakes: readonly BuggyRaft[] = [
  breaks('takes half of the nodes for a majority', 'halfIsTooFew', [MAJORITY, 'count > node.peers.length / 2']),
  wrong('never switches to a higher term', 'takesHigherTerm', [HIGHER_TERM, 'return;']),
  breaks('steps down and votes again at an equal term', 'staysCandidate', [HIGHER_TERM, 'if (term < node.currentTerm) return;']),
  wrong('keeps its vote in a new term', 'newTermFreesVote', without('  node.votedFor = null;\n')),
  breaks('votes without comparing logs', 'shorterLogGetsNone', ['isFree && isUpToDate', 'isFree']),
  breaks('compares only lengths', 'laterTermWins', [COMPARISON, 'lastLogIndex >= myLastIndex']),
  wrong('wants a longer log', 'equalLogIsEnough', ['lastLogIndex >= myLastIndex', 'lastLogIndex > myLastIndex']),
  breaks('votes for all who ask', 'secondGetsNone', ['node.votedFor === null || node.votedFor === from', 'true']),
  breaks('counts votes from earlier terms', 'oldVoteIsVoid', [COUNTS_VOTES, "node.role !== 'candidate'"]),
  breaks('counts refusals', 'refusalIsNoVote', ['if (voteGranted) node.votes.add', 'node.votes.add']),
  breaks('keeps the last election’s votes', 'countsAfresh', ['node.votes = new Set([node.id])', 'node.votes.add(node.id)']),
  breaks('obeys old leaders', 'oldLeaderIsRefused', without('  if (term < node.currentTerm) return reply({ success: false });\n')),
  breaks('doesn’t look at the entry before', 'checksEntryBefore', without(`  if (${ENTRY_BEFORE}) return reply({ success: false });\n`)),
  breaks('truncates always', 'lateMessageDeletesNothing', [
    `if (${CONFLICT}) node.log.splice(index, Infinity, entry)`,
    'if (i === 0) node.log.splice(index, Infinity, ...entries)',
  ]),
  breaks(
    'truncates on heartbeats as well',
    'lateMessageDeletesNothing',
    insertBeforeEdit('  entries.forEach(', '  node.log.length = prevLogIndex + 1;\n'),
  ),
  breaks('overwrites, and keeps what follows', 'deletesConflicts', ['node.log.splice(index, Infinity, entry)', 'node.log[index] = entry']),
  breaks('commits old terms by counting', 'oldEntryIsNotCounted', without('isOfMyTerm && ')),
  wrong('commits up to its own last entry', 'commitsOnlyChecked', ['(leaderCommit, matchIndex)', '(leaderCommit, node.log.length - 1)']),
  wrong('commits leaderCommit as told', 'commitsOnlyChecked', ['Math.min(leaderCommit, matchIndex)', 'leaderCommit']),
  breaks('counts answers from earlier terms', 'oldAnswerIsVoid', ["'leader' || term !== node.currentTerm", "'leader'"]),
  breaks('confirms all of its log', 'confirmsOnlyChecked', ['prevLogIndex + entries.length', 'node.log.length - 1']),
  breaks('believes its old matchIndex', 'leadsAfresh', ['node.matchIndex[peer] = 0', 'node.matchIndex[peer] ??= 0']),
  breaks('has votedFor in memory', 'keepsVote', without('  votedFor: null,\n'), addVolatileFieldEdit('votedFor: null')),
  breaks('has currentTerm in memory', 'keepsTerm', without('  currentTerm: 0,\n'), addVolatileFieldEdit('currentTerm: 0')),
  breaks('has the log in memory', 'keepsLog', without(LOG), addVolatileFieldEdit('log: [{ term: 0 }]')),
  wrong(
    'restarts the timer on any request',
    'refusalKeepsTimer',
    without('    node.resetElectionTimer();\n'),
    insertBeforeEdit('  if (voteGranted) {', '  node.resetElectionTimer();\n'),
  ),
  wrong('keeps the timer when it hears the leader', 'leaderRestartsTimer', [`${FOLLOWS}  node.resetElectionTimer();\n`, FOLLOWS]),
  wrong('lets a candidate’s timer run once', 'standsAgain', ['[node.id]);\n  node.resetElectionTimer();', '[node.id]);']),
  wrong('restarts the timer for an old leader', 'oldLeaderKeepsTimer', insertBeforeEdit('  // 1. ', '  node.resetElectionTimer();\n')),
  wrong(
    'erases its log when it stands',
    'tellsItsLog',
    insertBeforeEdit('  becomeLeaderIfElected(node); // In', '  node.log.length = 1;\n'),
  ),
  wrong(
    'drops its last entry when it wins',
    'tellsItsLog',
    insertAfterEdit("  node.role = 'leader';\n", '  if (node.log.length > 2) node.log.pop();\n'),
  ),
  wrong('erases its log when it votes', 'voterKeepsLog', insertAfterEdit('  if (voteGranted) {\n', '    node.log.length = 1;\n')),
  wrong('stays a candidate under a leader', 'candidateFollows', [FOLLOWS, '  node.leaderId = from;\n']),
  wrong('sends the same after a refusal', 'backsUp', without('    node.nextIndex[from] = Math.ceil(between / 2);\n')),
  wrong('takes nextIndex for prevLogIndex', 'announcesItself', ['node.nextIndex[peer] - 1', 'node.nextIndex[peer]']),
  breaks(
    'applies the entry before',
    'appliesInOrder',
    without('    node.lastApplied += 1;\n'),
    insertAfterEdit('lastApplied].command);\n', '    node.lastApplied += 1;\n'),
  ),
  wrong('doesn’t count its own copy', 'majorityCommits', ['holders.length + 1', 'holders.length']),
];

const saving = variantsOf(MANUAL_SAVE_RAFT_SOURCE);
const snapshots = variantsOf(SNAPSHOT_RAFT_SOURCE);
const assistant = variantsOf(raftsByCodingStyle.assistant);
const typed = variantsOf(raftsByCodingStyle.typed);
const classes = variantsOf(raftsByCodingStyle.classes);
const literal = variantsOf(raftsByCodingStyle.literal);
const unsaved = (line: string): SourceReplacement => [`${line}\n${/^ */.exec(line)?.[0]}node.save();`, line];

/** Rafts whose mistake only shows with certain cluster sizes, values or message orders, and mistakes in Rafts of other coding styles. */
export const raftsWithSubtleMistakes: readonly BuggyRaft[] = [
  wrong('has a majority that is right for odd sizes', 'halfIsTooFew', [MAJORITY, 'count >= Math.ceil((node.peers.length + 1) / 2)']),
  wrong('takes three for a majority of seven', 'halfIsTooFew', [MAJORITY, `count >= 3 || ${MAJORITY}`]),
  wrong('wants a majority of its peers too', 'majorityWins', [MAJORITY, 'count - 1 > node.peers.length / 2']),
  wrong('asks four peers at most', 'asksEveryone', ['of node.peers) {\n    node.send', 'of node.peers.slice(0, 4)) {\n    node.send']),
  wrong('counts a vote that comes twice', 'voteCountsOnce', ['node.votes.add(from)', 'node.votes.add(from + node.votes.size)']),
  wrong('counts votes from its old election as a follower', 'lateVoteChangesNothing', [
    COUNTS_VOTES,
    "!voteGranted || node.role === 'leader' || (node.role === 'candidate' && term !== node.currentTerm)",
  ]),
  wrong('doesn’t vote for itself', 'votesForItself', ['node.votedFor = node.id', 'node.votedFor = null']),
  wrong('stands again in the same term', 'standsAgain', ['node.currentTerm += 1', "if (node.role !== 'candidate') node.currentTerm += 1"]),
  wrong('gives its own term as that of its log', 'tellsItsLog', ['lastLogTerm: node.log.at(-1).term', 'lastLogTerm: node.currentTerm']),
  wrong('claims one entry more', 'tellsItsLog', ['lastLogIndex: node.log.length - 1', 'lastLogIndex: node.log.length']),
  wrong('compares terms as texts', 'takesHigherTerm', [HIGHER_TERM, 'if (`${term}` <= `${node.currentTerm}`) return;']),
  wrong('compares logs as texts', 'equalLogIsEnough', [COMPARISON, '[lastLogTerm, lastLogIndex] >= [myLastTerm, myLastIndex]']),
  wrong('packs term and index into one number', 'laterTermWins', [
    COMPARISON,
    'lastLogTerm * 10 + lastLogIndex >= myLastTerm * 10 + myLastIndex',
  ]),
  wrong('wants term and length both', 'laterTermWins', [COMPARISON, 'lastLogTerm >= myLastTerm && lastLogIndex >= myLastIndex']),
  wrong('takes either term or length', 'laterTermWins', [COMPARISON, 'lastLogTerm > myLastTerm || lastLogIndex >= myLastIndex']),
  wrong('compares with what it has committed', 'shorterLogGetsNone', [
    'myLastIndex = node.log.length - 1',
    'myLastIndex = node.commitIndex',
  ]),
  wrong('doesn’t note its vote', 'secondGetsNone', without('    node.votedFor = from;\n')),
  wrong('votes in earlier terms', 'oldTermGetsNone', without('term === node.currentTerm && ')),
  wrong('frees its vote when it follows', 'followingKeepsVote', insertAfterEdit(FOLLOWS, '  node.votedFor = null;\n')),
  wrong('ignores the term of answers', 'takesHigherTerm', ['{ term }) {\n', "{ term, type }) {\n  if (type.endsWith('Reply')) return;\n"]),
  wrong('ignores the term of a candidate whose log is shorter', 'takesHigherTerm', [
    '{ term }) {\n',
    '{ term, lastLogIndex }) {\n  if (lastLogIndex < node.log.length - 1) return;\n',
  ]),
  wrong('ignores the term of replication messages while it leads', 'leaderStepsDown', [
    '{ term }) {\n',
    "{ term, type }) {\n  if (node.role === 'leader' && type.startsWith('AppendEntries')) return;\n",
  ]),
  wrong('stays leader in a higher term', 'takesHigherTerm', [
    "null;\n  node.role = 'follower';",
    "null;\n  if (node.role !== 'leader') node.role = 'follower';",
  ]),
  wrong(
    'takes commands as a candidate',
    'onlyLeaderTakes',
    ["'leader') return;\n  node.log.push", "'leader' && node.role !== 'candidate') return;\n  node.log.push"],
    ['command });\n  on', "command });\n  if (node.role !== 'leader') return;\n  on"],
  ),
  wrong('never commits', 'appliesInOrder', without('    advanceCommitIndex(node);\n')),
  wrong(
    'commits only with the next command',
    'appliesInOrder',
    without('    advanceCommitIndex(node);\n  } else {\n    // I'),
    insertBeforeEdit(' go half way', '  } else {\n    // I'),
    ['let index = node.log.length - 1', 'let index = node.log.length - 2'],
  ),
  wrong('commits as a follower only with entries', 'appliesInOrder', [
    '  commit(node, Math.min',
    '  if (entries.length > 0) commit(node, Math.min',
  ]),
  wrong('applies only the last of several', 'appliesInOrder', ['node.lastApplied += 1', 'node.lastApplied = node.commitIndex']),
  wrong('applies before it commits', 'minorityCommitsNothing', ['Math.min(leaderCommit, matchIndex)', 'matchIndex']),
  wrong('waits for all nodes', 'majorityCommits', ['isMajority(node, holders.length + 1)', 'holders.length === node.peers.length']),
  wrong(
    'commits the upper median',
    'minorityCommitsNothing',
    medianMatchCommitEdit('all.sort((a, b) => a - b)[Math.floor(all.length / 2)]'),
  ),
  wrong('sorts matchIndex as texts', 'largeNumbers', medianMatchCommitEdit('all.sort()[Math.floor((all.length - 1) / 2)]')),
  wrong('looks at the term of its last entry', 'oldEntryIsNotCounted', [
    'node.log[index].term === node.currentTerm',
    'node.log.at(-1).term === node.currentTerm',
  ]),
  wrong(
    'counts old entries, after an empty one, in batches',
    'oldEntryIsNotCounted',
    noOpOnElectionEdit('{ term: node.currentTerm }'),
    batchSizeLimitEdit(16),
    without('isOfMyTerm && '),
  ),
  wrong('takes an answer for all that it has', 'confirmsOnlyChecked', [
    'Math.max(node.matchIndex[from], matchIndex)',
    'node.log.length - 1',
  ]),
  wrong(
    'takes an answer for all that it has sent',
    'confirmsOnlyChecked',
    optimisticNextIndexEdit,
    nextIndexBacktrackEdit('node.matchIndex[from] + 1'),
    ['[from], matchIndex)', '[from], node.nextIndex[from] - 1)'],
  ),
  wrong('checks only that the entry before exists', 'checksEntryBefore', [ENTRY_BEFORE, 'node.log[prevLogIndex] === undefined']),
  wrong('doesn’t check heartbeats', 'commitsOnlyChecked', [
    ENTRY_BEFORE,
    `(entries.length > 0 || prevLogIndex >= node.log.length) && ${ENTRY_BEFORE}`,
  ]),
  wrong('never replaces an entry', 'deletesConflicts', [CONFLICT, 'node.log[index] === undefined']),
  wrong('replaces only by later terms', 'deletesConflicts', [CONFLICT, '!(node.log[index]?.term >= entry.term)']),
  wrong('gives entries its own term', 'deletesConflicts', ['Infinity, entry)', 'Infinity, { ...entry, term })']),
  wrong('stores ten entries of a message, and confirms all', 'manyAtOnce', ['entries.forEach', 'entries.slice(0, 10).forEach']),
  wrong('can’t back up to the beginning', 'backsUp', nextIndexBacktrackEdit('Math.max(2, node.nextIndex[from] - 1)')),
  wrong('backs up below the beginning', 'lateRefusalDoesNoHarm', nextIndexBacktrackEdit('node.nextIndex[from] - 1')),
  wrong(
    'restarts the timer only if logs match',
    'leaderRestartsTimer',
    [`${FOLLOWS}  node.resetElectionTimer();\n`, FOLLOWS],
    insertBeforeEdit('  // 3. and 4.', '  node.resetElectionTimer();\n'),
  ),
  wrong(
    'sends entries only with a command',
    'backsUp',
    addVolatileFieldEdit('fresh: false'),
    ['command });\n  onHeartbeatTimeout(node);', 'command });\n  node.fresh = true;\n  onHeartbeatTimeout(node);\n  node.fresh = false;'],
    ['entries: node.log', 'entries: !node.fresh ? [] : node.log'],
  ),
  wrong('lets commitIndex fall, and applies again', 'commitNeverFalls', [
    'Math.max(node.commitIndex, index);',
    "node.role === 'leader' ? Math.max(node.commitIndex, index) : index;\n  node.lastApplied = Math.min(node.lastApplied, node.commitIndex);",
  ]),
  wrong(
    'drops a command equal to the last',
    'manyAtOnce',
    insertBeforeEdit('  node.log.push(', '  if (JSON.stringify(node.log.at(-1).command) === JSON.stringify(command)) return;\n'),
  ),
  wrong('has lastApplied on disk', 'appliesAgain', without('  lastApplied: 0,\n'), addPersistentFieldEdit('lastApplied: 0')),
  wrong(
    'has its role on disk',
    'returnsAsFollower',
    without("  role: 'follower', // or 'candidate', or 'leader'\n"),
    addPersistentFieldEdit("role: 'follower'"),
  ),
  saving('doesn’t save its vote', 'keepsVote', unsaved('    node.votedFor = from;')),
  saving('doesn’t save its own vote', 'keepsTerm', unsaved('  node.votedFor = node.id;')),
  saving('doesn’t save as leader', 'leaderKeepsLog', unsaved('  node.log.push({ term: node.currentTerm, command });')),
  saving('doesn’t save as follower', 'keepsLog', ['entry);\n  });\n  node.save();', 'entry);\n  });']),
  saving('saves only a log that has grown', 'keepsRepair', insertBeforeEdit('  entries.forEach', '  const { length } = node.log;\n'), [
    'entry);\n  });\n  node.save();',
    'entry);\n  });\n  if (node.log.length > length) node.save();',
  ]),
  snapshots('drops its whole log for a snapshot', 'compacts', ['const later = fits ?', 'const later = false ?']),
  snapshots('keeps conflicts after a snapshot', 'snapshotDeletesConflicts', ['const later = fits ?', 'const later = true ?']),
  snapshots(
    'drops its log for a leader’s snapshot',
    'snapshotKeepsTail',
    insertBeforeEdit('  onSnapshot(node, { last', '  node.log.length = 1;\n'),
  ),
  snapshots(
    'installs old snapshots',
    'oldSnapshotChangesNothing',
    without('  if (lastIncludedIndex <= node.commitIndex) return reply(true);\n'),
  ),
  snapshots('doesn’t restore its data', 'installsSnapshot', without('  node.restore(node.snapshot);\n')),
  snapshots('forgets the snapshot when it votes', 'votesAfterSnapshot', [
    'myLastIndex = lastIndex(node)',
    'myLastIndex = node.log.length - 1',
  ]),
  snapshots(
    'takes an old leader’s snapshot',
    'oldLeadersSnapshotIsRefused',
    without('  if (term < node.currentTerm) return reply(false);\n'),
  ),
  snapshots('keeps the timer for a snapshot', 'snapshotIsHeartbeat', ['  node.resetElectionTimer();\n\n  if (last', '  if (last']),
  assistant('an assistant’s, which takes snapshots only from a later term', 'sendsSnapshot', [
    'msg.term >= node.currentTerm',
    'msg.term > node.currentTerm',
  ]),
  snapshots('compares a snapshot only with its own snapshot', 'oldSnapshotChangesNothing', [
    'lastIncludedIndex <= node.commitIndex',
    'placeOf(node, lastIncludedIndex) <= 0',
  ]),
  snapshots('doesn’t answer a repeated snapshot', 'installsSnapshot', [
    'node.commitIndex) return reply(true);',
    'node.commitIndex) return;',
  ]),
  snapshots('gives a snapshot the leader’s term', 'installsSnapshot', ['lastIncludedTerm, data });', 'lastIncludedTerm: term, data });']),
  snapshots('takes a reply as confirming its latest snapshot', 'sendsSnapshot', [
    '[from], lastIncludedIndex)',
    '[from], node.snapshot.lastIncludedIndex)',
  ]),
  snapshots('never sends its snapshot', 'sendsSnapshot', ['return sendSnapshot(node, peer)', 'return']),
  snapshots('stores entries that its snapshot covers', 'lateEntriesAfterSnapshot', without('    if (place <= 0) return;\n')),
  assistant(
    'an assistant’s, which frees its vote whenever it steps down',
    'followingKeepsVote',
    insertBeforeEdit('  node.role = FOLLOWER;', '  node.votedFor = null;\n'),
  ),
  assistant('an assistant’s, which commits up to its own last entry', 'commitsOnlyChecked', [
    'leaderCommit, lastNewIndex',
    'leaderCommit, getLastLogIndex(node)',
  ]),
  assistant(
    'an assistant’s, which counts old entries',
    'oldEntryIsNotCounted',
    without('    if (getTermAt(node, n) !== node.currentTerm) break;\n'),
  ),
  typed('in TypeScript, which sorts as texts', 'largeNumbers', ['.sort((a, b) => b - a)', '.sort().reverse()']),
  typed('in TypeScript, which counts answers from earlier terms', 'oldAnswerIsVoid', without(' || m.request.term !== node.currentTerm')),
  wrong(
    'counts answers from earlier terms, two entries at a time',
    'oldAnswerIsVoid',
    noOpOnElectionEdit('{ term: node.currentTerm }'),
    batchSizeLimitEdit(2),
    ["'leader' || term !== node.currentTerm", "'leader'"],
  ),
  wrong(
    'counts a vote twice, with a field of its own on disk',
    'voteCountsOnce',
    addPersistentFieldEdit('elections: 0'),
    insertAfterEdit('  node.currentTerm += 1;\n', '  node.elections += 1;\n'),
    ['node.votes.add(from)', 'node.votes.add(from + node.votes.size)'],
  ),
  classes('with classes, and a majority for odd sizes', 'halfIsTooFew', ['Math.ceil(this', 'Math.floor(this']),
  classes(
    'with classes, which truncates always',
    'lateMessageDeletesNothing',
    without('      if (this.termAt(index) === term) continue;\n'),
  ),
  literal('word for word, which commits up to its own last entry', 'commitsOnlyChecked', [
    'leaderCommit, index)',
    'leaderCommit, n.log.length - 1)',
  ]),
];
