/** Configures Oxlint. Besides general rules, it bans real time and unseeded randomness from the deterministic core. */
import { defineConfig } from 'oxlint';

// The folders below session/ must be deterministic: they take time and randomness as arguments. Each ban's message says what to
// use instead.
const pureCore = [
  'base',
  'raft',
  'bugs',
  'model',
  'trace',
  'checking',
  'simulation',
  'hosts',
  'scenarios',
  'importers',
  'experiments',
  'fuzzer',
  'userCode',
  'grader',
].map((folder) => `src/${folder}/**/*.ts`);
const takeTime = 'Time is an argument below session/: take a VirtualMs.';
const useTimer = 'Below session/ a node names its next deadline and the simulation owns the queue.';
const impureGlobals = [
  ...['Date', 'performance'].map((name) => ({ name, message: takeTime })),
  ...['setTimeout', 'setInterval', 'setImmediate', 'requestAnimationFrame', 'queueMicrotask'].map((name) => ({
    name,
    message: useTimer,
  })),
  { name: 'crypto', message: 'Randomness comes from the seeded PRNG in base/.' },
];

// Only animationFrameLoop.ts requests animation frames, so that the phases of a frame run in a fixed order and their cost is known.
const frames = ['requestAnimationFrame', 'cancelAnimationFrame'].map((name) => ({
  name,
  message: 'Frames are asked of session/page/animationFrameLoop.ts, in a phase.',
}));

const asProperties = (globals: readonly { readonly name: string; readonly message: string }[]) =>
  globals.flatMap(({ name, message }) => ['globalThis', 'self', 'window'].map((object) => ({ object, property: name, message })));

export default defineConfig({
  plugins: ['typescript', 'import', 'react'],
  categories: { correctness: 'error' },
  options: { typeAware: true, reportUnusedDisableDirectives: 'error' },
  ignorePatterns: ['dist/', 'lib/', 'node_modules/', 'coverage/', 'test-results/', 'playwright-report/', '.cache/'],
  rules: {
    eqeqeq: 'error',
    'no-console': 'error',
    'no-debugger': 'error',
    'no-var': 'error',
    'prefer-const': 'error',
    // Named exports keep the same name everywhere.
    'import/no-default-export': 'error',
    'max-lines': ['error', { max: 500 }],
    'no-unused-vars': ['error', { argsIgnorePattern: '^_', varsIgnorePattern: '^_' }],
    'typescript/no-explicit-any': 'error',
    'typescript/no-non-null-assertion': 'error',
    'typescript/ban-ts-comment': 'error',
    'typescript/consistent-type-imports': ['error', { disallowTypeAnnotations: false }],
    'typescript/switch-exhaustiveness-check': ['error', { considerDefaultExhaustiveForUnions: true, requireDefaultForNonUnion: false }],
    'typescript/no-floating-promises': 'error',
    'typescript/no-misused-promises': ['error', { checksVoidReturn: { attributes: false } }],
    'typescript/await-thenable': 'error',
    'typescript/no-unnecessary-type-assertion': 'error',
    'typescript/only-throw-error': 'error',
    // These rules report what React Compiler can't optimise. The page isn't built with it, and memoises by hand.
    'react/immutability': 'off',
    'react/incompatible-library': 'off',
    'react/preserve-manual-memoization': 'off',
    'react/purity': 'off',
    'react/refs': 'off',
    'react/set-state-in-effect': 'off',
    'react/static-components': 'off',
  },
  overrides: [
    {
      files: ['**/*.ts'],
      excludeFiles: ['**/*.test.ts', '**/*.spec.ts', 'e2e/**'],
      rules: { 'max-lines-per-function': ['error', { max: 70 }] },
    },
    {
      files: ['**/*.tsx', 'src/session/**/*.ts', 'src/ui/**/*.ts'],
      rules: { 'react/rules-of-hooks': 'error', 'react/exhaustive-deps': 'error' },
    },
    {
      files: ['src/**/*.{ts,tsx}'],
      excludeFiles: ['src/session/page/animationFrameLoop.ts'],
      rules: {
        'no-restricted-globals': ['error', ...frames],
        'no-restricted-properties': [
          'error',
          ...asProperties(frames),
          { object: 'navigator', property: 'clipboard', message: 'ui/state/files.ts copies in every browser.' },
        ],
      },
    },
    {
      files: pureCore,
      excludeFiles: ['**/*.test.ts'],
      rules: {
        'no-restricted-globals': ['error', ...impureGlobals],
        'no-restricted-properties': [
          'error',
          { object: 'Math', property: 'random', message: 'Randomness comes from the seeded PRNG in base/.' },
          ...asProperties(impureGlobals),
        ],
      },
    },
    {
      // Workers die in real time, so their watchdog needs real timers. It is outside the run, and what it detects is recorded in the run.
      files: ['src/hosts/worker/workerHost.ts', 'src/hosts/worker/probe.ts'],
      rules: { 'no-restricted-globals': 'off' },
    },
    {
      // The command line, tests and tools print to a terminal.
      files: ['src/cli/**', 'src/testing/**', 'tools/**', 'e2e/**', '**/*.test.ts'],
      rules: { 'no-console': 'off' },
    },
    {
      // Playwright reads a fixture's dependencies from its first parameter, which must be an object pattern even if it is empty.
      files: ['e2e/**'],
      rules: { 'no-empty-pattern': ['error', { allowObjectPatternsAsParameters: true }] },
    },
    {
      // These tools read their configuration from a default export.
      files: ['*.config.{ts,js,mjs}', 'e2e/*.config.ts'],
      rules: { 'import/no-default-export': 'off' },
    },
  ],
});
