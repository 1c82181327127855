// Builds the fields that describe a saved run's branches (alternative histories) for a run that has only one, such as a lesson's
// step or a counterexample.

import type { SavedBranch, SavedRun } from './engineProtocol.ts';

/**
 * Returns the `branches` and `branch` fields of a saved run that consists of this branch (one history of commands) alone, with no
 * alternatives.
 */
export function buildSingleBranchFields(
  branch: Pick<SavedBranch, 'commands' | 'endTime' | 'endEvents'>,
): Pick<SavedRun, 'branches' | 'branch'> {
  return { branches: [{ ...branch, id: 0, partedAt: 0, partedAfter: 0, begunBy: null }], branch: 0 };
}
