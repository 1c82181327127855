import { expect, test } from 'vitest';
import { browserWorkerCount } from './browserWorkers.mjs';

test.each([
  { cores: 1, gigabytes: 4, workers: 2 },
  { cores: 2, gigabytes: 24, workers: 2 },
  { cores: 8, gigabytes: 64, workers: 8 },
  { cores: 16, gigabytes: 16, workers: 4 },
])('$cores cores and $gigabytes GB run $workers browsers', ({ cores, gigabytes, workers }) => {
  expect(browserWorkerCount(cores, gigabytes * 1e9)).toBe(workers);
});
