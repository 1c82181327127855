/** The entry of the worker threads that trialThreads.ts starts. */
import { parentPort, workerData } from 'node:worker_threads';
import { runQueuedTrialBatches, type SharedTrialQueue } from './trialThreads.ts';

for (const batch of runQueuedTrialBatches(workerData as SharedTrialQueue)) parentPort?.postMessage(batch);
