/** A scenario as a Playwright test that does the same: what *Copy as Playwright test* gives. docs/playwright.md */
import type { HuntFind } from '../../fuzzer/huntFind.ts';
import type { ScenarioDocument, StepDocument } from '../../trace/scenario.ts';

/** Steps that the fixture has a word for; all others are handed to it as they are. */
const words: readonly [step: string, call: (value: never) => string][] = [
  ['run', (ms: number) => `run(${ms})`],
  ['crash', (node: unknown) => (typeof node === 'string' ? `crash(${text(node)})` : '')],
  ['restart', (node: string) => `restart(${text(node)})`],
  ['pause', (node: string) => `pause(${text(node)})`],
  ['resume', (node: string) => `resume(${text(node)})`],
  ['campaign', (node: string) => `timeout(${text(node)})`],
  ['heal', (links: unknown) => (links === true ? 'heal()' : '')],
  ['partition', (groups: readonly unknown[]) => `partition(${groups.map(code).join(', ')})`],
];

/** The steps that a hunt has found, and then what didn't come about. It fails for as long as the mistake is there. */
export function playwrightTestOfFind({ scenario: { cluster }, kept: { scenario, wait } }: HuntFind, name: string): string {
  const steps = { ...scenario, cluster, name };
  if (wait === null) return playwrightTest(steps);
  return playwrightTest(steps, wait.for === 'leader' ? ['leader()'] : ['leader()', `write('x', 'last')`, 'agreement()']);
}

/** `calls`: of the fixture, after the steps. */
export function playwrightTest(document: ScenarioDocument, calls: readonly string[] = []): string {
  return [
    "import { expect, test } from 'raft-playground/playwright';",
    '',
    `test(${text(document.name ?? 'every property holds')}, async ({ cluster }) => {`,
    ...[...(document.exact === true ? asScenario(document) : asCalls(document)), ...calls].map((call) => `  await cluster.${call};`),
    '  await expect(cluster).toHoldEveryProperty();',
    '});',
    '',
  ].join('\n');
}

/** A call of the fixture also plays what is due after it. Steps with `exact` act before that, so they stay a scenario. */
function asScenario({ version, seed, cluster, network, disk, exact, steps = [] }: ScenarioDocument): string[] {
  const head = Object.entries({ version, seed, cluster, network, disk, exact }).filter(([, value]) => value !== undefined);
  const lines = [...head.map(([key, value]) => `${key}: ${code(value)},`), 'steps: [', ...steps.map((step) => `  ${code(step)},`), '],'];
  return [`open({\n    scenario: {\n${lines.map((line) => `      ${line}\n`).join('')}    },\n  })`, 'playToEnd()'];
}

function asCalls({ seed, cluster, network, disk, steps = [] }: ScenarioDocument): string[] {
  const { nodes, ...rest } = cluster;
  const isPlain = nodes.every((node, i) => node === `S${i + 1}`);
  const source = {
    nodes: isPlain ? nodes.length : nodes,
    ...(seed === undefined ? {} : { seed }),
    ...rest,
    ...(network === undefined ? {} : { network }),
    ...(disk === undefined ? {} : { disk }),
  };
  return [`open(${code(source)})`, ...steps.map(callOf)];
}

function callOf(step: StepDocument): string {
  const keys = Object.keys(step).filter((key) => key !== 'note');
  const [key = ''] = keys;
  const call = keys.length === 1 ? words.find(([each]) => each === key)?.[1]((step as Record<string, unknown>)[key] as never) : undefined;
  return call === undefined || call === '' ? `step(${code(step)})` : call;
}

/** As people write it: names without quotes, strings with single ones. */
function code(value: unknown): string {
  if (typeof value === 'string') return text(value);
  if (Array.isArray(value)) return `[${value.map(code).join(', ')}]`;
  if (typeof value !== 'object' || value === null) return String(value);
  const fields = Object.entries(value).map(([key, of]) => `${/^[A-Za-z_]\w*$/.test(key) ? key : text(key)}: ${code(of)}`);
  return fields.length === 0 ? '{}' : `{ ${fields.join(', ')} }`;
}

function text(value: string): string {
  const inside = JSON.stringify(value).slice(1, -1).replaceAll('\\"', '"').replaceAll("'", "\\'");
  return `'${inside}'`;
}
