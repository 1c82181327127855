/** Generates the source of a Playwright test that does and checks what a scenario does (see docs/implement/playwright.md). */
import { allWrittenSteps, expectationOf } from '../../scenarios/writtenSteps.ts';
import type { ExpectationDocument, ScenarioDocument, StepDocument } from '../../trace/scenario.ts';
import { isAssertionStep } from '../facts/recorder/recordingFacts.ts';
import { formatLiteral, indent, isReference } from './javascriptSource.ts';
import { type ExpectationFormatter, formatSteps } from './playwrightSteps.ts';

interface PlaywrightTestOptions {
  /** Whether a step has nothing to do. A scenario then goes on, but a call of the fixture would throw. */
  readonly hasRefusals?: boolean;
  /** Words the comments, and the title of a scenario that has no name. */
  readonly describe?: ExpectationFormatter;
}

/** Generates a test from a valid scenario. */
export function scenarioToPlaywrightTest(
  document: ScenarioDocument,
  { hasRefusals = false, describe }: PlaywrightTestOptions = {},
): string {
  const expectations = allWrittenSteps(document.steps ?? []).flatMap((step) => expectationOf(step) ?? []);
  const name = document.name || titleOf(document, describe);
  return [
    "import { expect, test } from 'raft-playground/playwright';",
    '',
    `test(${formatLiteral(name)}, async ({ cluster }) => {`,
    ...indent([
      ...(hasRefusals || needsScenarioRunner(document) ? formatAsScenario(document) : formatAsCalls(document, describe)),
      formatPropertyCheck(expectations),
    ]),
    '});',
    '',
  ].join('\n');
}

/** Returns the lines of the generated test for the step at `index`, counted from 0. */
export function stepToPlaywrightLines(document: ScenarioDocument, index: number): string[] {
  const step = document.steps?.[index];
  if (step === undefined) return [];
  if (needsScenarioRunner(document)) return [`${formatLiteral(step)},`];
  const { linesByStep } = formatSteps(document);
  const lines = linesByStep[index] ?? [];
  return 'let' in step && lines.every((line) => line.startsWith('//')) ? (linesByStep[index - 1] ?? []) : lines;
}

/** The last assertion is what the steps lead up to. */
function titleOf({ steps = [] }: ScenarioDocument, describe: ExpectationFormatter | undefined): string {
  const last = allWrittenSteps(steps)
    .filter(isAssertionStep)
    .flatMap((step) => expectationOf(step) ?? [])
    .at(-1);
  if (last === undefined) return 'the run violates none of Raft’s properties';
  return describe?.(last).replaceAll('\n', ' ') ?? 'the scenario passes';
}

function formatPropertyCheck(expectations: readonly ExpectationDocument[]): string {
  if (expectations.some(({ violated }) => violated !== undefined)) return 'await expect(cluster).not.toHoldEveryProperty();';
  if (expectations.some(({ linearizable }) => linearizable === null)) return 'expect((await cluster.now()).violations).toEqual([]);';
  return 'await expect(cluster).toHoldEveryProperty();';
}

/**
 * Returns true if separate calls can't do what the steps do. A call plays the events that are due after it, unlike an `exact` step,
 * and throws if it is refused. Loops, variables and `expect` have no time, and variables have fixed names and are assigned in turn.
 */
function needsScenarioRunner({ exact = false, steps = [] }: ScenarioDocument): boolean {
  const isUntranslatable = (step: StepDocument): boolean => {
    const names = 'let' in step ? step.let : {};
    return (
      JSON.stringify(expectationOf(step)?.refusals ?? []) !== '[]' ||
      (step.at !== undefined && ('let' in step || 'repeat' in step || 'expect' in step)) ||
      Object.entries(names).some(([name, node]) => name.includes('{i}') || (isReference(node) && Object.hasOwn(names, node.who)))
    );
  };
  return exact || allWrittenSteps(steps).some(isUntranslatable) || /"who":"(?:[^"\\]|\\.)*\{i\}/.test(JSON.stringify(steps));
}

function formatAsScenario({ version, seed, cluster, network, disk, exact, steps = [] }: ScenarioDocument): string[] {
  const head = Object.entries({ version, seed, cluster, network, disk, exact }).filter(([, value]) => value !== undefined);
  const fields = [
    ...head.map(([key, value]) => `${key}: ${formatLiteral(value)},`),
    'steps: [',
    ...indent(steps.map((step) => `${formatLiteral(step)},`)),
    '],',
  ];
  return ['await cluster.open({', ...indent(['scenario: {', ...indent(fields), '},']), '});', 'await cluster.playToEnd();'];
}

function formatAsCalls(document: ScenarioDocument, describe: ExpectationFormatter | undefined): string[] {
  const { seed, network, disk } = document;
  const { nodes, ...cluster } = document.cluster;
  const isPlain = nodes.every((node, i) => node === `S${i + 1}`);
  const source = { nodes: isPlain ? nodes.length : nodes, seed, ...cluster, network, disk };
  const { declarations, linesByStep } = formatSteps(document, describe);
  return [`await cluster.open(${formatLiteral(source)});`, ...declarations, ...linesByStep.flat()];
}
