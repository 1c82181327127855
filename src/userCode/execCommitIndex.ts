/** Handles an external program (`--exec`) that leaves `commitIndex` out of its replies. */
import type { Command, LogIndex } from '../raft/types.ts';
import { isSameCommand } from './userEntries.ts';

interface LogState {
  readonly role: unknown;
  readonly currentTerm: unknown;
  readonly commitIndex: unknown;
  readonly log: readonly unknown[];
  readonly snapshot: { readonly lastIncludedIndex: LogIndex } | null;
}

/** Returns the commit index that a node's snapshot and its newly `applied` commands imply. A skipped no-op counts once a command follows it. */
export function inferCommitIndex(node: LogState, applied: readonly Command[]): LogIndex {
  const base = node.snapshot?.lastIncludedIndex ?? 0;
  const entryAt = (index: LogIndex) => node.log[index - base - 1] as { term?: unknown; command?: unknown } | undefined;
  const before = Math.max(base, Number(node.commitIndex));
  let commitIndex = before;
  for (const command of applied) {
    let next = commitIndex + 1;
    if (command !== null) while (entryAt(next)?.command === null) next += 1;
    if (isSameCommand(entryAt(next)?.command, command)) commitIndex = next;
  }
  if (node.role !== 'leader' || commitIndex === before) return commitIndex;
  // A leader commits entries of earlier terms through its own no-op (§5.4.2).
  for (let index = commitIndex; index === commitIndex || entryAt(index)?.command === null; index += 1)
    if (entryAt(index)?.term === node.currentTerm) return index;
  return commitIndex;
}
