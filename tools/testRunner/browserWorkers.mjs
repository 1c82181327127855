// Decides how many browser tests the full tier runs at a time.

import { availableParallelism, totalmem } from 'node:os';

/** A Playwright worker with its browser takes about 2 GB. The tests leave half of the memory to other programs. */
const BYTES_PER_WORKER = 4e9;

/** A container's limit counts if there is one. Node reports none as 0, or as a huge number. */
const usableMemory = () => Math.min(totalmem(), process.constrainedMemory() || Infinity);

/** A worker keeps nearly one core busy, so more workers than cores gain nothing. */
export function browserWorkerCount(cores = availableParallelism(), memoryBytes = usableMemory()) {
  return Math.max(2, Math.min(cores, Math.floor(memoryBytes / BYTES_PER_WORKER)));
}
