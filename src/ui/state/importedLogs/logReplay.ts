// Replays the elections of the open imported logs in the simulator.

import { describeError } from '../../../base/downloadError.ts';
import { escapeAndTruncate } from '../../../base/escapeText.ts';
import type { Resumable } from '../../../base/resumable.ts';
import type { ImportedLogWords } from '../../../i18n/catalogue.ts';
import type { PageController } from '../../../session/contract/page.ts';
import { replayElectionsInWorker } from '../../../session/importedLogs/logReader.ts';
import { type LoggedElectionHistory, extractElectionHistory } from '../../../session/importedLogs/replay/electionsFromLogs.ts';
import type { ElectionReplay } from '../../../session/importedLogs/replay/replayElections.ts';
import { PARAGRAPHS_MAX } from '../../../trace/inputLimits.ts';
import type { ScenarioDocument } from '../../../trace/scenario.ts';
import { importedLogsStore, type LogsWithSimulatedRun, showSimulationBesideLogs } from './importedLogsStore.ts';
import { selectedMoment } from './selectedMoment.ts';

const TASK_MS = 20;

async function runInShortTasks<T>(work: Resumable<null, T>): Promise<T> {
  for (let begun = performance.now(); ;) {
    const next = work.next();
    if (next.done === true) return next.value;
    if (performance.now() - begun < TASK_MS) continue;
    await new Promise((resolve) => setTimeout(resolve));
    begun = performance.now();
  }
}

/** Playback speed in virtual seconds per real second, slow enough to watch the votes travel. */
const REPLAY_SPEED = 0.05;

/**
 * Builds a scenario that reproduces the elections in the open imported logs, and opens it beside them. The previous run remains
 * available in the "Recent" list.
 */
export async function replayLogsInSimulator(page: PageController, words: ImportedLogWords): Promise<void> {
  const { logs, request } = importedLogsStore.getState();
  if (logs === null) return;
  const moment = selectedMoment(importedLogsStore.getState());
  const cluster = logs.read.trace.lanes[logs.event(moment)?.lane ?? 0]?.cluster ?? 0;
  const story = await runInShortTasks(extractElectionHistory(logs.read, cluster, moment));
  if (importedLogsStore.getState().request !== request) return;
  if (story === null) return page.notify('info', words.played.noElection);
  let followed: ElectionReplay;
  try {
    followed = await replayElectionsInWorker(story);
  } catch (error) {
    return page.notify('bad', words.played.failed(describeError(error)));
  }
  // Other logs were opened in the meantime.
  if (importedLogsStore.getState().logs !== logs) return;
  const stopped = explainReplayDivergence({ logs, story, followed }, words);
  if (followed.ends.length === 0) return page.notify('info', stopped ?? words.played.noElection);
  const { clusters, files } = logs.read.trace;
  const group = clusters.length > 1 ? clusters[cluster]?.title : null;
  const title = words.played.name(typeof group === 'string' ? escapeAndTruncate(group, 60) : words.title(files));
  const document = JSON.stringify(buildReplayScenario(story, followed, title, stopped, words));
  showSimulationBesideLogs();
  if (await page.openScenario(document, title)) importedLogsStore.setState({ replay: { logs, story, followed, document } });
}

/** Says from which line of the imported logs their replay in the simulator stops matching them, and why. Null if it matches to the end. */
export function explainReplayDivergence(
  { logs, story, followed }: Omit<LogsWithSimulatedRun, 'document'>,
  words: ImportedLogWords,
): string | null {
  const where = (event: number): string => {
    const at = logs.event(event);
    return at === null ? '' : words.place(logs.read.trace, at);
  };
  const next = story.elections[followed.followedCount];
  if (followed.stopped !== null && next !== undefined) return words.played.stopped(story, next, followed.stopped, where(next.at));
  if (story.termsRestartAt !== null) return words.played.termsRestart(where(story.termsRestartAt));
  return story.twoLeaders === null ? null : words.played.twoLeaders(story.twoLeaders.term, where(story.twoLeaders.at));
}

function buildReplayScenario(
  story: LoggedElectionHistory,
  followed: ElectionReplay,
  name: string,
  stopped: string | null,
  { played: words }: ImportedLogWords,
): ScenarioDocument {
  return {
    ...followed.document,
    name,
    description: words.description,
    speed: REPLAY_SPEED,
    chapters: followed.ends.map((step, i) => ({
      name: words.chapter(story, i, followed),
      until: { step },
      text: words.text(story, i, followed).slice(0, PARAGRAPHS_MAX),
    })),
    ending: { saw: stopped ?? words.ending },
  };
}
