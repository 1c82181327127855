/** Derives variants of a Raft by editing its source text. Contains the edits that both correct and buggy variants use. */
import { WHOLE_RAFT } from '../../userCode/sources/wholeRaft.ts';

/** A search string and its replacement. */
export type SourceReplacement = readonly [was: string, is: string];

/**
 * Applies the search-and-replace edits in order.
 * @throws Error unless each search string occurs exactly once
 */
export function applyReplacements(source: string, ...edits: readonly SourceReplacement[]): string {
  return edits.reduce((now, [was, is]) => {
    if (now.split(was).length !== 2) throw new Error(`This stands ${now.split(was).length - 1} times in the text: ${was}`);
    return now.replace(was, () => is);
  }, source);
}

export const insertAfter = (was: string, more: string): SourceReplacement => [was, was + more];
export const insertBefore = (was: string, more: string): SourceReplacement => [was, more + was];

/** Returns the source of the built-in Raft with these edits applied. */
export const editBuiltIn = (...edits: readonly SourceReplacement[]): string => applyReplacements(WHOLE_RAFT, ...edits);

export const appendNoOpOnElection = (entry: string): SourceReplacement =>
  insertAfter('    node.matchIndex[peer] = 0;\n  }\n', `  node.log.push(${entry});\n`);
export const limitBatchSize = (maxEntries: number): SourceReplacement => [
  'slice(prevLogIndex + 1)',
  `slice(prevLogIndex + 1, prevLogIndex + 1 + ${maxEntries})`,
];
/** Returns an edit that sets nextIndex to the expression `next` after a rejected AppendEntries. */
export const backtrackTo = (next: string): SourceReplacement => ['Math.ceil(between / 2)', next];
export const addVolatileField = (field: string): SourceReplacement => insertAfter('export const volatileState = {\n', `  ${field},\n`);
export const addPersistentField = (field: string): SourceReplacement => insertAfter('export const persistentState = {\n', `  ${field},\n`);
/** An edit that advances nextIndex as soon as entries are sent. */
export const optimisticNextIndex = insertAfter(
  '    leaderCommit: node.commitIndex,\n  });\n',
  '  node.nextIndex[peer] = node.log.length;\n',
);

/** Returns an edit that makes the leader commit the median matchIndex. `sorted` is the expression that picks it from the array `all`. */
export const commitMedianMatchIndex = (sorted: string): SourceReplacement =>
  insertAfter(
    'function advanceCommitIndex(node) {\n',
    `  const all = [node.log.length - 1, ...node.peers.map((peer) => node.matchIndex[peer])];
  const middle = ${sorted};
  return node.log[middle].term === node.currentTerm && commit(node, middle);
`,
  );

export const sendOnlyOnHeartbeats: readonly SourceReplacement[] = [
  ['command });\n  onHeartbeatTimeout(node);', 'command });'],
  ['    sendEntries(node, from);\n', ''],
];
