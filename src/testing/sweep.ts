/**
 * Sizes loops over seeds, runs and content for the quick and the full test suite: a fixed sample in `npm test`, every case with
 * `FULL=1`.
 */

const isFull = process.env['FULL'] === '1';

/** Returns `sample` when the quick test suite is running, and `full` when the full one is. */
export function chooseByTestTier<T>(sample: T, full: T): T {
  return isFull ? full : sample;
}

/**
 * Returns the whole list when the full test suite runs, and a fixed sample in the quick one. `which` is either a number of evenly
 * spaced items, starting with the first, or a filter.
 * @throws if the sample is empty, for example after the items that the filter names were renamed
 */
export function sampleForTestTier<T>(list: readonly T[], which: number | ((item: T) => boolean)): readonly T[] {
  const sample = list.filter(typeof which === 'number' ? (_, i) => (i * which) % list.length < which : which);
  if (sample.length === 0) throw new Error('The sample for the quick tier is empty.');
  return chooseByTestTier(sample, list);
}

/**
 * Registers a test or a group only in the full test suite (`FULL=1`), so that the quick suite has no skipped test:
 * `onlyInFullTier(it)('name', body)`.
 */
export function onlyInFullTier<Register extends (...args: never[]) => unknown>(register: Register): Register {
  return isFull ? register : ((() => undefined) as unknown as Register);
}
