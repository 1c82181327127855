/** Sizes loops over seeds, runs and content for the two test tiers: a fixed sample in `npm test`, every case with `FULL=1`. */

const isFull = process.env['FULL'] === '1';

/** `sample` in the quick tier, `full` in the full tier. */
export function sweep<T>(sample: T, full: T): T {
  return isFull ? full : sample;
}
