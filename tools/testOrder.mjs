// The order of unit test files. They share their modules, so a file that calls `vi.resetModules` makes every later one load the modules
// again, and V8 optimise them again. Those files run last.

import { readFileSync } from 'node:fs';

/**
 * Returns Vitest's `sequence` option. It is empty outside Vitest, so that a build, which reads the same configuration, doesn't
 * load Vitest.
 */
export async function unitTestSequence() {
  if (process.env.VITEST === undefined) return {};
  const { BaseSequencer } = await import('vitest/node');
  class ModuleResetsLast extends BaseSequencer {
    /** @override @param {import('vitest/node').TestSpecification[]} files */
    async sort(files) {
      const sorted = await super.sort(files);
      const resetting = sorted.filter(({ moduleId }) => readFileSync(moduleId, 'utf8').includes('vi.resetModules('));
      return [...sorted.filter((file) => !resetting.includes(file)), ...resetting];
    }
  }
  return { sequencer: ModuleResetsLast };
}
