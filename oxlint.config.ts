import { defineConfig } from 'oxlint';

// The ranks below session take time and randomness as arguments; each entry says what to use instead.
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

// One owner: phases have an order, and what each costs is known.
const frames = ['requestAnimationFrame', 'cancelAnimationFrame'].map((name) => ({
  name,
  message: 'Frames are asked of session/page/frameLoop.ts, in a phase.',
}));

const asProperties = (globals: readonly { readonly name: string; readonly message: string }[]) =>
  globals.flatMap(({ name, message }) => ['globalThis', 'self', 'window'].map((object) => ({ object, property: name, message })));

export default defineConfig({
  plugins: ['typescript', 'import', 'react'],
  categories: { correctness: 'off' },
  options: { typeAware: true, reportUnusedDisableDirectives: 'error' },
  ignorePatterns: ['dist/', 'lib/', 'node_modules/', 'coverage/', 'test-results/', 'playwright-report/', '.cache/'],
  rules: {
    eqeqeq: 'error',
    'no-console': 'error',
    'no-debugger': 'error',
    'no-var': 'error',
    'prefer-const': 'error',
    // Name what you export, so that it has one name everywhere.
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
      excludeFiles: ['src/session/page/frameLoop.ts'],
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
      // Threads die in real time: the watch over them is outside of the run, and what it sees is recorded in it.
      files: ['src/hosts/worker/workerHost.ts', 'src/hosts/worker/probe.ts'],
      rules: { 'no-restricted-globals': 'off' },
    },
    {
      // The command line and the tools speak to a terminal.
      files: ['src/cli/**', 'src/testing/**', 'tools/**', 'e2e/**', '**/*.test.ts'],
      rules: { 'no-console': 'off' },
    },
    {
      // These tools read their configuration from a default export.
      files: ['*.config.{ts,js,mjs}', 'e2e/*.config.ts'],
      rules: { 'import/no-default-export': 'off' },
    },
  ],
});
