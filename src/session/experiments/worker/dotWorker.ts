/**
 * The entry point of the Web Worker that runs an experiment's trials. The page cancels work by terminating the worker, so the
 * worker never pauses to check for messages.
 */
import { answerCall, type DotCall } from '../dotCalls.ts';

/** Finished trials are sent at this interval, so that the page shows progress during a slow batch. */
const TOLD_EVERY_MS = 100;

self.onmessage = ({ data }: MessageEvent<DotCall>) => {
  let last = performance.now();
  const isDue = (): boolean => {
    if (performance.now() - last < TOLD_EVERY_MS) return false;
    last = performance.now();
    return true;
  };
  for (const answer of answerCall(data, isDue)) self.postMessage(answer);
};
