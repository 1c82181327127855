// Ends a comparison. The story of a built-in comparison describes both clusters, so it must not stay open beside only one.

import { useEffect } from 'react';
import type { PageController } from '../../../session/contract/page.ts';
import { findPresetOfStory } from '../../features/compare/useComparison.ts';
import { usePage } from '../../state/PageProvider.tsx';
import { navigateToOwnRun } from '../../state/runPreview.ts';

function hasStoryOfTwoClusters({ first }: PageController): boolean {
  const { story } = first.store.getState();
  // A recording keeps the name of the run that it was started from.
  return !story?.recording && findPresetOfStory(story?.name) !== undefined;
}

/** Returns to the first cluster's run or, from a built-in comparison, to the user's own run. */
export function leaveComparison(page: PageController): void {
  // Opening a run ends the comparison too, after undo and Back have remembered it.
  if (hasStoryOfTwoClusters(page)) void navigateToOwnRun(page);
  else page.endComparison();
}

/** Removes a built-in comparison's story if its second cluster is closed or lost while the first stays. */
export function useStoryRemovalOnClose(): void {
  const page = usePage();
  useEffect(() => {
    const removeStory = (): void => {
      if (page.store.getState().compared === null && hasStoryOfTwoClusters(page)) page.first.store.setState({ story: null });
    };
    return page.store.subscribe(({ compared, openingRuns }, before) => {
      // Changing the second cluster ends the comparison and starts another one at once.
      if (compared === null && before.compared !== null && openingRuns === 0) queueMicrotask(removeStory);
    });
  }, [page]);
}
