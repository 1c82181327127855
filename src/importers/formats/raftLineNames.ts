/** The fields of an `@raft` line, by the names that the paper and most implementations give to the same state. */
export const FIELDS_BY_PAPER_NAME: ReadonlyMap<string, string> = new Map([
  ['state', 'role'],
  ['currentTerm', 'term'],
  ['current_term', 'term'],
  ['votedFor', 'vote'],
  ['voted_for', 'vote'],
  ['commitIndex', 'commit'],
  ['commit_index', 'commit'],
]);
