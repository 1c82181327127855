/**
 * The entry point of the Web Worker that runs an experiment's trials (its individual simulations). The page cancels work by
 * terminating the worker, so the worker never pauses to check for messages.
 */
import { handleTrialRequest, type TrialRequest } from '../trialProtocol.ts';

/** Finished trials are sent at this interval, so that the page shows progress during a slow batch. */
const FLUSH_INTERVAL_MS = 100;

self.onmessage = ({ data }: MessageEvent<TrialRequest>) => {
  let last = performance.now();
  const shouldFlush = (): boolean => {
    if (performance.now() - last < FLUSH_INTERVAL_MS) return false;
    last = performance.now();
    return true;
  };
  for (const response of handleTrialRequest(data, shouldFlush)) self.postMessage(response);
};
