// Gives the unit tests a temporary folder of their own, and removes it after the run. Some of the tested commands leave files for
// their user there, such as a failed run. Windows ignores TMPDIR, so its tests use the usual folder.

import { mkdtempDisposableSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

/** Vitest calls this before it starts its workers, and calls the result when they have ended. */
export function setup() {
  const parent = tmpdir();
  const folder = mkdtempDisposableSync(join(parent, 'unit-'));
  process.env.TMPDIR = folder.path;
  return () => {
    process.env.TMPDIR = parent;
    folder.remove();
  };
}
