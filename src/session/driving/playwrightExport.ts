/**
 * Generates the source of a Playwright test that reproduces a scenario, for the *Copy as Playwright test* action (see
 * docs/implement/playwright.md).
 */
import type { FuzzCounterexample } from '../../fuzzer/fuzzTypes.ts';
import type { ScenarioDocument, StepDocument } from '../../trace/scenario.ts';

/**
 * The scenario steps for which the fixture has its own method. Other steps, and those for which `call` returns '', are passed to
 * `step()`.
 */
const fixtureCalls: readonly [step: string, call: (value: never) => string][] = [
  ['run', (ms: number) => `run(${ms})`],
  ['crash', (node: unknown) => (typeof node === 'string' ? `crash(${quote(node)})` : '')],
  ['restart', (node: string) => `restart(${quote(node)})`],
  ['pause', (node: string) => `pause(${quote(node)})`],
  ['resume', (node: string) => `resume(${quote(node)})`],
  ['campaign', (node: string) => `timeout(${quote(node)})`],
  ['heal', (links: unknown) => (links === true ? 'heal()' : '')],
  ['partition', (groups: readonly unknown[]) => `partition(${groups.map(formatLiteral).join(', ')})`],
];

/**
 * Generates a regression test from a fuzzer's counterexample. The test replays its steps and, for a liveness failure, then waits
 * for the progress that was missing. It fails until the bug is fixed.
 */
export function counterexampleToPlaywrightTest(
  { scenario: { cluster }, kept: { scenario, wait } }: FuzzCounterexample,
  name: string,
): string {
  const steps = { ...scenario, cluster, name };
  if (wait === null) return scenarioToPlaywrightTest(steps);
  return scenarioToPlaywrightTest(steps, wait.for === 'leader' ? ['leader()'] : ['leader()', `write('x', 'last')`, 'agreement()']);
}

/**
 * Generates a Playwright test that plays the scenario and asserts that every property holds. `calls` are extra fixture calls to
 * add after the steps.
 */
export function scenarioToPlaywrightTest(document: ScenarioDocument, calls: readonly string[] = []): string {
  return [
    "import { expect, test } from 'raft-playground/playwright';",
    '',
    `test(${quote(document.name ?? 'every property holds')}, async ({ cluster }) => {`,
    ...[...(document.exact === true ? formatAsScenario(document) : formatAsCalls(document)), ...calls].map(
      (call) => `  await cluster.${call};`,
    ),
    '  await expect(cluster).toHoldEveryProperty();',
    '});',
    '',
  ].join('\n');
}

/**
 * Emits the document as one inline scenario. This is needed for `exact` scenarios: a fixture call also plays the events that are
 * due right after it, whereas their steps must come before those events.
 */
function formatAsScenario({ version, seed, cluster, network, disk, exact, steps = [] }: ScenarioDocument): string[] {
  const head = Object.entries({ version, seed, cluster, network, disk, exact }).filter(([, value]) => value !== undefined);
  const lines = [
    ...head.map(([key, value]) => `${key}: ${formatLiteral(value)},`),
    'steps: [',
    ...steps.map((step) => `  ${formatLiteral(step)},`),
    '],',
  ];
  return [`open({\n    scenario: {\n${lines.map((line) => `      ${line}\n`).join('')}    },\n  })`, 'playToEnd()'];
}

function formatAsCalls({ seed, cluster, network, disk, steps = [] }: ScenarioDocument): string[] {
  const { nodes, ...rest } = cluster;
  const isPlain = nodes.every((node, i) => node === `S${i + 1}`);
  const source = {
    nodes: isPlain ? nodes.length : nodes,
    ...(seed === undefined ? {} : { seed }),
    ...rest,
    ...(network === undefined ? {} : { network }),
    ...(disk === undefined ? {} : { disk }),
  };
  return [`open(${formatLiteral(source)})`, ...steps.map(formatStepCall)];
}

function formatStepCall(step: StepDocument): string {
  const keys = Object.keys(step).filter((key) => key !== 'note');
  const [key = ''] = keys;
  const call =
    keys.length === 1 ? fixtureCalls.find(([each]) => each === key)?.[1]((step as Record<string, unknown>)[key] as never) : undefined;
  return call === undefined || call === '' ? `step(${formatLiteral(step)})` : call;
}

/** Formats a value as a JavaScript literal in the usual style, with unquoted keys and single-quoted strings. */
function formatLiteral(value: unknown): string {
  if (typeof value === 'string') return quote(value);
  if (Array.isArray(value)) return `[${value.map(formatLiteral).join(', ')}]`;
  if (typeof value !== 'object' || value === null) return String(value);
  const fields = Object.entries(value).map(([key, of]) => `${/^[A-Za-z_]\w*$/.test(key) ? key : quote(key)}: ${formatLiteral(of)}`);
  return fields.length === 0 ? '{}' : `{ ${fields.join(', ')} }`;
}

function quote(value: string): string {
  const inside = JSON.stringify(value).slice(1, -1).replaceAll('\\"', '"').replaceAll("'", "\\'");
  return `'${inside}'`;
}
