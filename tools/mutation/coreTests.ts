// The entry of the bundle with all tests of src/raft. In that bundle, `vitest` is an alias for testApi.ts (see coreRunner.mjs).

import.meta.glob('../../src/raft/**/*.test.ts', { eager: true });

export { coreTests } from './testApi.ts';
