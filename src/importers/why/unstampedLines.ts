/**
 * Dates the lines that a server prints without a timestamp. A startup banner, a failed start or a stop signal takes the time of the lines
 * below it, since an idle server's previous line can be days older. Anything else, such as a panic, takes that of the lines above.
 */
import type { LeaderLossEvidence } from './evidence.ts';
import { parseLeaderLossEvidence } from './parseEvidence.ts';
import type { LogLinesOfWriter } from './evidenceCollector.ts';
import { isFailedStart } from './failedStarts.ts';

/** A startup banner has fewer lines than this. */
const MAX_BANNER_LINES = 60;

const isOfStart = (item: LeaderLossEvidence | null | undefined): boolean => item?.kind === 'start' || isFailedStart(item);

/** Returns the time of line `i`, or undefined if no line near it has a timestamp. */
export function timeOfLine({ times, slacks, evidence }: LogLinesOfWriter, i: number): number | undefined {
  const isSignal = evidence[i]?.kind === 'signal';
  if (!isSignal && !isOfStart(evidence[i]) && !Number.isNaN(times[i])) return times[i];
  for (let below = i; below < i + MAX_BANNER_LINES; below += 1) {
    if (isSignal && isOfStart(evidence[below])) return times[i];
    if (!Number.isNaN(slacks[below])) return times[below];
  }
  return undefined;
}

/** Given the lines between two timestamps, returns the first that belongs to the later one. */
export function firstLineOfNextTime<Line extends { readonly text: string }>(lines: readonly Line[]): Line | undefined {
  const evidence = lines.map(({ text }) => parseLeaderLossEvidence(text));
  return lines[evidence.findIndex(isOfStart)] ?? lines[evidence.findIndex((item) => item?.kind === 'signal')];
}
