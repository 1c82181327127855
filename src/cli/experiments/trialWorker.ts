/** The entry of the worker threads that trialThreads.ts starts. */
import { parentPort, workerData } from 'node:worker_threads';
import { runBatches, type SharedWork } from './trialThreads.ts';

for (const batch of runBatches(workerData as SharedWork)) parentPort?.postMessage(batch);
