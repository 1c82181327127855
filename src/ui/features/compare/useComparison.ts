// Hooks that describe the open comparison: the names of its two clusters, and whether it is a built-in one.

import { isSameJson } from '../../../base/sameJson.ts';
import { type ComparisonPreset, comparisonPresets, scenarioOfSide } from '../../../scenarios/comparisons.ts';
import type { ClusterHandle } from '../../../session/contract/cluster.ts';
import { diffSetups } from '../../../session/facts/comparedMetrics.ts';
import { isRunFollowingStory } from '../../../session/facts/story/storyMoments.ts';
import { translateToPageLanguage, useLazyDialogWords } from '../../state/language.tsx';
import { useGivenClusterState, usePage } from '../../state/PageProvider.tsx';

function useSetups(second: ClusterHandle) {
  const a = useGivenClusterState(usePage().first, (state) => state.setup);
  const b = useGivenClusterState(second, (state) => state.setup);
  return { a, b, differences: diffSetups(a, b) };
}

/** Returns true if the two clusters differ in their steps. */
export function useHasOwnSteps(second: ClusterHandle): boolean {
  return useGivenClusterState(second, ({ derived }) => derived?.change.steps !== undefined);
}

/** Returns the names of the settings that differ (`subject`), and a title for each cluster that gives its values of them. */
export function useComparisonLabels(second: ClusterHandle): { readonly subject: string; readonly a: string; readonly b: string } {
  const words = useLazyDialogWords().compare;
  const { a, b, differences } = useSetups(second);
  const hasOwnSteps = useHasOwnSteps(second);
  if (useIsBuiltInComparison(second) && hasOwnSteps) return words.steps.labels;
  return {
    subject: hasOwnSteps ? words.steps.labels.subject : words.subject(differences),
    a: words.side(differences, a, 0),
    b: words.side(differences, b, 1),
  };
}

/**
 * Returns true if the open story describes these two clusters. It doesn't if the user has started a comparison from the story of
 * one cluster, or has changed the settings of a built-in comparison.
 */
export function useIsBuiltInComparison(second: ClusterHandle): boolean {
  return usePreset(second) !== null;
}

/** Returns the built-in comparison whose story has this name, if there is one. */
export function findPresetOfStory(storyName: string | null | undefined): ComparisonPreset | undefined {
  return comparisonPresets.find(({ name }) => translateToPageLanguage(name) === storyName);
}

function usePreset(second: ClusterHandle): ComparisonPreset | null {
  const steps = useGivenClusterState(second, ({ derived }) => derived?.change.steps);
  const storyName = useGivenClusterState(usePage().first, ({ story }) => story?.name);
  const { b, differences } = useSetups(second);
  const preset = findPresetOfStory(storyName);
  const matches =
    preset !== undefined &&
    isSameJson(preset.steps, steps) &&
    differences.options.length === Object.keys(preset.options).length &&
    differences.options.every(({ key }) => preset.options[key] === b.cluster.options[key]);
  return matches ? preset : null;
}

/**
 * Returns the actions that open A and B as ordinary scenarios, at the current moment and with their assertions. Empty unless the
 * clusters are following the separate steps of a built-in comparison.
 */
export function useOpenAloneActions(second: ClusterHandle): readonly { readonly label: string; readonly run: () => void }[] {
  const page = usePage();
  const words = useLazyDialogWords().compare.steps;
  const preset = usePreset(second);
  const isUnchanged = useGivenClusterState(
    page.first,
    ({ story, frame }) => story !== null && isRunFollowingStory(story, frame) && frame.eventCount <= story.end.event,
  );
  if (preset?.steps === undefined || !isUnchanged) return [];
  const open = async (side: 'a' | 'b', cluster: ClusterHandle): Promise<void> => {
    const { eventCount, time } = cluster.store.getState().frame;
    const name = words.nameAlone(translateToPageLanguage(preset.name), words.labels[side]);
    const text = scenarioOfSide(preset, side, { name, description: words.descriptionAlone });
    if (await page.openScenario(text, name)) page.first.seekEvent(eventCount, time);
  };
  return [
    { label: words.openAlone('A'), run: () => void open('a', page.first) },
    { label: words.openAlone('B'), run: () => void open('b', second) },
  ];
}
