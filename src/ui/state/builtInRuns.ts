// Names and opens the runs that ship with the page: library scenarios, known bugs and comparisons. Their documents are loaded
// when the first one is opened. Also reruns the current run without its bugs.

import type { ComparisonPreset } from '../../scenarios/comparisons.ts';
import type { ClusterHandle } from '../../session/contract/cluster.ts';
import type { PageController } from '../../session/contract/page.ts';
import type { FirstRenderWords, CoreUiWords } from '../../i18n/catalogue.ts';
import { translateToPageLanguage } from './language.tsx';
import { beginTrackingStoryProgress } from './storyNavigation.ts';
import { bugsOfNodes } from '../../trace/nodeOverrides.ts';
import { navigateAfter } from './navigation.ts';

/**
 * Identifies, by its file name, a run that ships with the page: an example scenario, a scenario that demonstrates a known bug, or
 * a side-by-side comparison of two clusters.
 */
export type BuiltInRunId = { readonly scenario: string } | { readonly bug: string } | { readonly comparison: string };

/** Returns a key such as `scenario/figure-7`. It includes the kind because names are unique only within a kind. */
export function builtInRunKey(runId: BuiltInRunId): string {
  if ('scenario' in runId) return `scenario/${runId.scenario}`;
  return 'bug' in runId ? `bug/${runId.bug}` : `comparison/${runId.comparison}`;
}

/** Parses a key made by `builtInRunKey`. Returns null if its kind is unknown. */
export function parseBuiltInRunKey(key: string): BuiltInRunId | null {
  const [kind, name = ''] = key.split('/');
  if (kind === 'scenario') return { scenario: name };
  if (kind === 'bug') return { bug: name };
  return kind === 'comparison' ? { comparison: name } : null;
}

/**
 * Opens a built-in example run, paused at its start or, with `resume`, where the user left it. Returns false and shows a notice
 * if it can't be opened.
 */
export function navigateToBuiltInRun(page: PageController, words: FirstRenderWords, runId: BuiltInRunId, resume = false): Promise<boolean> {
  return navigateAfter(page, downloadBuiltInRun(runId), () => openBuiltInRun(page, words, runId, resume));
}

function downloadBuiltInRun(runId: BuiltInRunId) {
  return Promise.all([loadBuiltInRun(runId), import('../../scenarios/translation.ts')]);
}

/** Like `navigateToBuiltInRun`, but can't be cancelled. Use it as one step of opening an address. */
export async function openBuiltInRun(page: PageController, words: FirstRenderWords, runId: BuiltInRunId, resume = false): Promise<boolean> {
  const [{ name, text: english, options, steps }, { translateStory }] = await downloadBuiltInRun(runId);
  if (english === undefined) {
    page.notify('bad', words.story.notFound(name));
    return false;
  }
  const text = translateStory(english, translateToPageLanguage);
  const bookmark = beginTrackingStoryProgress(builtInRunKey(runId), text);
  if (!(await page.openScenario(text, name))) return false;
  if (options !== undefined) await page.compare({ options, ...(steps && { steps }) });
  // The user may have opened another run while the comparison was starting.
  if (page.first.store.getState().story?.document !== text) return false;
  if (resume && bookmark?.seen === false) page.first.seekEvent(bookmark.from.event, bookmark.from.time);
  return true;
}

interface BuiltInRun {
  readonly name: string;
  readonly text?: string;
  readonly options?: ComparisonPreset['options'];
  readonly steps?: ComparisonPreset['steps'];
}

async function loadBuiltInRun(runId: BuiltInRunId): Promise<BuiltInRun> {
  if ('scenario' in runId) {
    const { libraryScenarios } = await import('../../scenarios/library.ts');
    return { name: runId.scenario, ...libraryScenarios.find(({ id }) => id === runId.scenario) };
  }
  if ('bug' in runId) {
    const { knownBugScenarios } = await import('../../scenarios/scenarioZoo.ts');
    return { name: runId.bug, ...knownBugScenarios.find(({ id }) => id === runId.bug) };
  }
  const { comparisonPresets } = await import('../../scenarios/comparisons.ts');
  return { name: runId.comparison, ...comparisonPresets.find(({ id }) => id === runId.comparison) };
}

/** Plays the same seed and commands again with all bugs disabled, and shows a notice with a button that re-enables them. */
export async function rerunWithoutBugs(page: PageController, cluster: ClusterHandle, words: CoreUiWords['zoo']): Promise<void> {
  const { setup, title, frame } = cluster.store.getState();
  const bugs = bugsOfNodes(setup.cluster, frame.nodes);
  const opened = await page.rerun({ bugs: [] }, title === null ? null : words.titleWithout(title));
  if (!opened) return;
  // The button would give the bugs to every node.
  if (frame.nodes.some((node) => node.bugs)) page.notify('info', words.isWithout(bugs));
  else
    page.notify('info', words.isWithout(bugs), {
      label: words.putBack(bugs.length),
      run: () => void page.rerun({ bugs }, title).then(() => page.play()),
    });
  page.play();
}

/** Plays the run from the start on two clusters side by side: with its enabled Raft bugs on the left, and without them on the right. */
export async function compareWithoutBugs(page: PageController): Promise<void> {
  page.seekStart();
  if (await page.compare({ bugs: [] })) page.play();
}
