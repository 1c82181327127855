import { describe, expect, it } from 'vitest';
import { decodeScenario } from '../scenarios/decode/decode.ts';
import { runToScenarioDocument, formatScenarioJson } from '../scenarios/export/export.ts';
import { captureRunForExport } from '../scenarios/export/exportedRun.ts';
import { libraryScenarios } from '../scenarios/library.ts';
import { runScenario, type ScenarioOutcome } from '../scenarios/runner.ts';
import { createSameThreadSimulation } from '../session/engine/inlineWorld.ts';
import { englishScenarioReasonFormatter } from '../i18n/en/scenarioReasons.ts';
import { sampleForTestTier } from './sweep.ts';

function play(text: string): ScenarioOutcome {
  const scenario = decodeScenario(text);
  return runScenario(scenario, createSameThreadSimulation(scenario.setup, { thorough: true }), englishScenarioReasonFormatter);
}

it('library scenarios have unique ids and names', () => {
  expect(new Set(libraryScenarios.map(({ id }) => id)).size).toBe(libraryScenarios.length);
  expect(new Set(libraryScenarios.map(({ name }) => name)).size).toBe(libraryScenarios.length);
});

/** How often a story violates each property in its `breaks`, if not once. A wrong entry is reported by each node that commits or applies it. */
const violationCounts: Readonly<Record<string, readonly number[]>> = {
  'replace-node-wiped': [1, 8],
  'restore-backup-stale': [1, 8],
  'full-disk-deleted': [1, 8],
  'lost-quorum-split': [2, 4],
};

describe.each(sampleForTestTier(libraryScenarios, 12).map((each) => [each.id, each] as const))(
  '%s',
  (id, { text, name, description, breaks }) => {
    it('meets its expectations, and violates exactly the properties that it declares', () => {
      const outcome = play(text);
      expect(outcome).toMatchObject({ reports: [], ok: breaks.length === 0 || outcome.expectedViolations.length > 0 });
      const violations = breaks.flatMap((property, i) => Array<string>(violationCounts[id]?.[i] ?? 1).fill(property));
      expect(outcome.state.violations.map(({ property }) => property)).toEqual(violations);
      expect(decodeScenario(text).steps.some(({ kind }) => kind === 'expect')).toBe(true);
    });

    it('has a short name and a description', () => {
      expect(name.length).toBeLessThan(60);
      expect(description).toMatch(/[.)]$|\d$/);
    });

    it('replays with the same trace after an export', () => {
      const scenario = decodeScenario(text);
      const world = createSameThreadSimulation(scenario.setup, { thorough: true });
      const { state } = runScenario(scenario, world, englishScenarioReasonFormatter);
      const again = play(formatScenarioJson(runToScenarioDocument(captureRunForExport(world.simulation, name))));
      expect(again).toMatchObject({ reports: [], ok: breaks.length === 0 });
      expect(again.state).toEqual(state);
    });
  },
);
