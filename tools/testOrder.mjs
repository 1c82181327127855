// The order of unit test files. They share their modules, so a file that calls `vi.resetModules` makes every later one load the modules
// again, and V8 optimise them again. Those files run last. The longest simulations run first, because the core becomes slower once
// other tests have shown it nodes and messages of many more shapes. The DOM tests need a process of their own, so they run together at the end.

import { readFileSync } from 'node:fs';

const LONG_SIMULATIONS = /\/(fuzz\/fuzz|fuzz\/power|experimentResult)\.test\.ts$/;

/**
 * Returns Vitest's `sequence` option. It is empty outside Vitest, so that a build, which reads the same configuration, doesn't
 * load Vitest.
 */
export async function unitTestSequence() {
  if (process.env.VITEST === undefined) return {};
  const { BaseSequencer } = await import('vitest/node');
  class SharedModulesSequencer extends BaseSequencer {
    /** @override @param {import('vitest/node').TestSpecification[]} files */
    async sort(files) {
      const sorted = await super.sort(files);
      const resetting = sorted.filter(({ moduleId }) => readFileSync(moduleId, 'utf8').includes('vi.resetModules('));
      const first = sorted.filter(({ moduleId }) => LONG_SIMULATIONS.test(moduleId));
      const last = [...resetting, ...sorted.filter(({ project }) => project.name === 'dom')];
      return [...new Set([...first, ...sorted.filter((file) => !last.includes(file)), ...last])];
    }
  }
  return { sequencer: SharedModulesSequencer };
}
