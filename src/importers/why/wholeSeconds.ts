/** etcd 3.4 logs Raft's lines in whole seconds, but other lines more precisely. This file narrows the former with the help of the latter. */
import type { LogLinesOfWriter } from './evidenceCollector.ts';

/** Narrows the times in one member's logs, which are given oldest first. */
export function narrowWholeSeconds(logs: readonly LogLinesOfWriter[]): void {
  const precise = logs.length === 1 ? [] : logs.map(({ times, slacks }) => times.filter((_, i) => slacks[i] === 0));
  logs.forEach((log, i) => {
    const [first = Infinity, last = -Infinity] = [precise[i]?.[0], precise[i]?.at(-1)];
    // Files may overlap, so the neighbouring lines needn't be at their ends.
    narrowLog(
      log,
      precise[i - 1]?.findLast((time) => time < first),
      precise[i + 1]?.find((time) => time > last),
    );
  });
}

/** `previous` and `following` are the times of the precise lines around the log. */
function narrowLog({ times, slacks }: LogLinesOfWriter, previous = -Infinity, following = Infinity): void {
  for (let i = 0; i < times.length; i += 1) {
    if (slacks[i] === 0) continue;
    const time = times[i] ?? 0;
    const slack = slacks[i] ?? 0;
    const before = times[i - 1] ?? previous;
    if (Number.isNaN(slack) && before > time) times[i] = before;
    else if (before > time && before < time + slack) [times[i], slacks[i]] = [before, time + slack - before];
  }
  let latest = following;
  for (let i = times.length - 1; i >= 0; i -= 1) {
    // Look past lines without a timestamp, such as blank ones and grep's separators.
    if (Number.isNaN(slacks[i])) continue;
    const left = latest - (times[i] ?? 0);
    if (left >= 0 && left < (slacks[i] ?? 0)) slacks[i] = left;
    latest = (times[i] ?? 0) + (slacks[i] ?? 0);
  }
}
