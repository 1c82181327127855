/** A thread that makes dots. It's ended from outside, so it never looks up from its work. */
import { answerCall, type DotCall } from '../dotCalls.ts';

/** Slow dots are sent on before their batch is whole. */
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
