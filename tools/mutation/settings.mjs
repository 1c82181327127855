// Configures mutation testing: the files to mutate, Stryker's options and the minimum score.

import { join } from 'node:path';
import { root } from '../bootstrap.mjs';

/** The percentage of mutants that the tests must detect. */
export const minMutationScore = 85;

/** The files to mutate: src/raft without its tests, its test helpers, and the files that contain only types or text. */
const core = [
  'src/raft/**/*.ts',
  '!src/raft/**/*.test.ts',
  '!src/raft/*.testkit.ts',
  '!src/raft/{types,messages,state,contract}.ts',
  '!src/raft/ruleDescriptions.ts',
];

/**
 * Returns Stryker's options for one mutation run.
 * @param {readonly string[] | null} files the files to mutate, or null for the whole core
 * @param {number} concurrency the number of parallel processes
 * @returns {ConstructorParameters<typeof import('@stryker-mutator/core').Stryker>[0]}
 */
export function strykerOptions(files, concurrency) {
  return {
    mutate: files === null ? core : [...files],
    // Don't mutate strings: most are messages for people. Where a string affects behaviour, it does so through a comparison, and
    // comparisons are mutated.
    mutator: { excludedMutations: ['StringLiteral'] },
    plugins: [join(root, 'tools/mutation/coreRunner.mjs')],
    testRunner: 'core',
    coverageAnalysis: 'perTest',
    concurrency,
    // Infinite loops are stopped by a hit count. The timeout is only a fallback, and is generous so that a busy machine doesn't
    // turn a survivor into a timeout.
    timeoutMS: 20_000,
    timeoutFactor: 4,
    dryRunTimeoutMinutes: 10,
    disableTypeChecks: false,
    // Stryker works in a copy of the files that it needs, inside node_modules, where no other tool looks.
    ignorePatterns: ['dist', 'docs', 'e2e', 'public', 'src/ui', '*.md', '*.png'],
    tempDirName: 'node_modules/.cache/raft-playground/mutation',
    cleanTempDir: 'always',
    reporters: ['progress-append-only'],
    allowConsoleColors: false,
    allowEmpty: false,
    thresholds: { high: minMutationScore, low: minMutationScore, break: null },
  };
}
