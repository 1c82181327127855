// Produces the text for downloading or copying the open run: a scenario, or a Playwright test.

import type { ClusterHandle } from '../../session/contract/cluster.ts';
import { scenarioToPlaywrightTest } from '../../session/driving/playwrightExport.ts';
import { hasRefusedStep } from '../../session/facts/recorder/recordingFacts.ts';
import type { ScenarioDocument } from '../../trace/scenario.ts';
import { findOwnStoryFile } from '../state/address/ownStory.ts';
import { loadWords } from '../state/language.tsx';

export async function exportRunText(cluster: ClusterHandle, form: 'scenario' | 'test'): Promise<string> {
  const state = cluster.store.getState();
  if (form === 'scenario') return findOwnStoryFile(state) ?? cluster.exportScenario();
  const hasRefusals = state.story?.recording !== undefined && hasRefusedStep(state.story.recording);
  const { condition: describe } = await loadWords('recorder');
  const document = JSON.parse(await cluster.exportScenario()) as ScenarioDocument;
  // Only a recording keeps its assertions. The title of another run may state something that the test doesn't check.
  const isReplay = document.name !== undefined && state.story?.recording === undefined;
  const name = `replaying “${document.name ?? ''}” violates none of Raft’s properties`;
  return scenarioToPlaywrightTest(isReplay ? { ...document, name } : document, { hasRefusals, describe });
}
