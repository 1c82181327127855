// Tries the recording with many seeds in a worker. The work and its result belong to the steps, and outlast a change of tab.

import { createStore } from 'zustand/vanilla';
import { addWaits } from '../../../scenarios/recording/editSteps.ts';
import type { SuggestedWaits } from '../../../scenarios/recording/suggestWaits.ts';
import type { SeedSweepResult } from '../../../scenarios/seedSweep.ts';
import type { PageController } from '../../../session/contract/page.ts';
import { type JobOutcome, startJob } from '../../../session/sandbox/jobs.ts';
import { editRecording, parseRecording } from './recording.ts';

export const SEED_COUNT = 200;

interface SeedSweepState {
  readonly job: AbortController | null;
  readonly status: JobOutcome<unknown>['is'] | 'running' | null;
  /** Why the job failed, if that is known. */
  readonly error: string | null;
  readonly result: SeedSweepResult | null;
  readonly waits: SuggestedWaits | null;
}

const notStarted: SeedSweepState = { job: null, status: null, error: null, result: null, waits: null };

export const seedSweepStore = createStore(() => notStarted);

let stopWatching: (() => void) | undefined;

/** A recording has no user code, which would run without consent. */
function recordingWithoutSeed(page: PageController): string | null {
  const { story } = page.first.store.getState();
  return story?.recording ? JSON.stringify({ ...parseRecording(story.document), seed: undefined }) : null;
}

export async function startSeedSweep(page: PageController): Promise<void> {
  discardSeedSweep();
  const text = recordingWithoutSeed(page);
  if (text === null) return;
  // An edit discards the result and cancels the work. Opening one of the seeds doesn't.
  stopWatching = page.first.store.subscribe((now, before) => {
    if (now.story !== before.story && recordingWithoutSeed(page) !== text) discardSeedSweep();
  });
  const job = new AbortController();
  const update = (change: Partial<SeedSweepState>): void => seedSweepStore.setState((state) => (state.job === job ? change : state));
  seedSweepStore.setState({ job, status: 'running' });
  const outcome = await startJob('seeds', { text, count: SEED_COUNT }, { signal: job.signal, onProgress: (result) => update({ result }) });
  update({
    status: outcome.is,
    error: outcome.is === 'failed' ? outcome.error : null,
    waits: outcome.is === 'done' ? outcome.result : null,
  });
}

function discardSeedSweep(): void {
  stopWatching?.();
  seedSweepStore.getState().job?.abort();
  seedSweepStore.setState(notStarted);
}

/** Edits the recording, and tries the seeds again. */
export async function applySuggestedWaits(page: PageController, { index, electionBefore }: SuggestedWaits): Promise<void> {
  // This removes the button at once, so that a double click can't add the waits twice.
  discardSeedSweep();
  if (await editRecording(page, (document) => addWaits(document, index, electionBefore), index, Infinity)) await startSeedSweep(page);
}
