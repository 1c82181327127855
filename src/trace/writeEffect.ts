import type { DictCommand, RequestResult } from '../raft/types.ts';

/** Returns whether the result of an applied command shows that its condition failed: a compare-and-set, or an append to a plain value. */
export function hasFailedCondition(command: DictCommand | null, result: RequestResult): boolean {
  return command !== null && ('cas' in command ? result === false : 'append' in command && result === null);
}
