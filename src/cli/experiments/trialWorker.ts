/** The entry point of the worker threads that run an experiment's simulations for the command line. trialThreads.ts starts them. */
import { parentPort, workerData } from 'node:worker_threads';
import { runQueuedTrialBatches, type SharedTrialQueue } from './trialThreads.ts';

for (const batch of runQueuedTrialBatches(workerData as SharedTrialQueue)) parentPort?.postMessage(batch);
