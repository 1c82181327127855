// Main-thread work per frame, from the records of a Chromium trace.

export interface TraceRecord {
  readonly name: string;
  readonly pid: number;
  readonly tid: number;
  /** Start, in µs of the trace's clock. */
  readonly ts: number;
  /** Wall time, in µs. It includes the time in which other programs had the processor. */
  readonly dur?: number;
  /** The thread's own processor time, in µs. */
  readonly tdur?: number;
}

/**
 * Thread time in ms from each frame that the page drew to the next one. `frameStarts` and `stampedAt` are `performance.now()` values,
 * and the trace must have the record of one `console.timeStamp()` call at `stampedAt`: it links the two clocks and names the page's thread.
 * A screen refresh that the page skipped is no frame, so what it cost is added to the frame before it.
 */
export function workPerFrame(records: readonly TraceRecord[], frameStarts: readonly number[], stampedAt: number): number[] {
  const stamp = records.find(({ name }) => name === 'TimeStamp');
  if (stamp === undefined) throw new Error('the trace has no time stamp of the page');
  const tasks = records.filter(({ name, pid, tid }) => name === 'RunTask' && pid === stamp.pid && tid === stamp.tid);
  if (!tasks.some(({ tdur }) => tdur !== undefined)) throw new Error('the trace has no thread times');
  const starts = frameStarts.map((at) => stamp.ts + 1000 * (at - stampedAt));
  const work = starts.slice(1).map(() => 0);
  for (const { ts, dur = 0, tdur = 0 } of tasks) {
    // The task that draws a frame begins a little before the frame does.
    const frame = starts.findLastIndex((start) => start <= ts + dur);
    if (frame >= 0 && frame < work.length) work[frame] = (work[frame] ?? 0) + tdur / 1000;
  }
  return work;
}
