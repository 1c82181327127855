/** Derives variants of a Raft by editing its source text. Contains the edits that both correct and buggy variants use. */
import { WHOLE_RAFT } from '../../userCode/sources/wholeRaft.ts';

/** A search string and its replacement. */
export type SourceReplacement = readonly [was: string, is: string];

/**
 * Applies the search-and-replace edits in order.
 * @throws Error unless each search string occurs exactly once
 */
export function applySourceReplacements(source: string, ...edits: readonly SourceReplacement[]): string {
  return edits.reduce((now, [was, is]) => {
    if (now.split(was).length !== 2) throw new Error(`This stands ${now.split(was).length - 1} times in the text: ${was}`);
    return now.replace(was, () => is);
  }, source);
}

export const insertAfterEdit = (was: string, more: string): SourceReplacement => [was, was + more];
export const insertBeforeEdit = (was: string, more: string): SourceReplacement => [was, more + was];

/** Returns the source of the built-in Raft with these edits applied. */
export const editBuiltInRaft = (...edits: readonly SourceReplacement[]): string => applySourceReplacements(WHOLE_RAFT, ...edits);

export const noOpOnElectionEdit = (entry: string): SourceReplacement =>
  insertAfterEdit('    node.matchIndex[peer] = 0;\n  }\n', `  node.log.push(${entry});\n`);
export const batchSizeLimitEdit = (maxEntries: number): SourceReplacement => [
  'slice(prevLogIndex + 1)',
  `slice(prevLogIndex + 1, prevLogIndex + 1 + ${maxEntries})`,
];
/** Returns an edit to the source of a Raft implementation that sets nextIndex to the expression `next` after a rejected AppendEntries. */
export const nextIndexBacktrackEdit = (next: string): SourceReplacement => ['Math.ceil(between / 2)', next];
export const addVolatileFieldEdit = (field: string): SourceReplacement =>
  insertAfterEdit('export const volatileState = {\n', `  ${field},\n`);
export const addPersistentFieldEdit = (field: string): SourceReplacement =>
  insertAfterEdit('export const persistentState = {\n', `  ${field},\n`);
/** An edit to a test implementation's source code that makes it advance nextIndex as soon as entries are sent. */
export const optimisticNextIndexEdit = insertAfterEdit(
  '    leaderCommit: node.commitIndex,\n  });\n',
  '  node.nextIndex[peer] = node.log.length;\n',
);

/**
 * Returns a text replacement for a test's Raft source that makes the leader commit the median matchIndex. `sorted` is the
 * expression that picks the median from that source's array `all`.
 */
export const medianMatchCommitEdit = (sorted: string): SourceReplacement =>
  insertAfterEdit(
    'function advanceCommitIndex(node) {\n',
    `  const all = [node.log.length - 1, ...node.peers.map((peer) => node.matchIndex[peer])];
  const middle = ${sorted};
  return node.log[middle].term === node.currentTerm && commit(node, middle);
`,
  );

export const heartbeatOnlySendingEdits: readonly SourceReplacement[] = [
  ['command });\n  onHeartbeatTimeout(node);', 'command });'],
  ['    sendEntries(node, from);\n', ''],
];
