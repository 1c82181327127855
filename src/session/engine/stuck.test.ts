import { describe, expect, it } from 'vitest';
import { bugZoo } from '../../bugs/zoo.ts';
import { minimalFailureReasonFormatter } from '../../scenarios/decodedScenario.ts';
import { knownBugScenarios } from '../../scenarios/scenarioZoo.ts';
import { detectStuckElection } from '../facts/stuckElection.ts';
import { openScenario } from './scenarioDocuments.ts';
import { TestPage } from './page.testkit.ts';

/** Opens a known bug's scenario with these bugs on, and seeks to its end. */
async function atEnd(name: string, bugs: readonly string[]): Promise<{ page: TestPage; told: readonly string[] }> {
  const page = new TestPage();
  const document = JSON.parse(knownBugScenarios.find(({ id }) => id === name)?.text ?? '{}') as { cluster: object };
  // The scenario's ending refers to the bug, which may be off here.
  const text = JSON.stringify({ ...document, ...(bugs.length === 0 && { ending: undefined }), cluster: { ...document.cluster, bugs } });
  const update = page.applyUpdate(await openScenario(page.engine, text, minimalFailureReasonFormatter));
  page.applyUpdate(await page.engine.seekEvent(Infinity, Infinity));
  return { page, told: (update.remarks ?? []).map(({ tone }) => tone) };
}

/** In the first, leaders come and go. In the second, no node could win any more. */
const otherwiseStalled = ['keeps-timer-on-refusal', 'new-voters-count-at-once'];

it.each(otherwiseStalled)('%s isn’t reported as a stuck election', async (name) => {
  const { page } = await atEnd(name, [name]);
  expect(detectStuckElection(page.state.frame, page.state.setup.cluster.options)).toBeNull();
});

describe.each(bugZoo.filter(({ name, breaks }) => breaks === 'Liveness' && !otherwiseStalled.includes(name)).map(({ name }) => [name]))(
  '%s',
  (name) => {
    it('ends in a stuck election that a node could win, reported only after 8 timeouts, and opens without notices', async () => {
      const { page, told } = await atEnd(name, [name]);
      const { frame, setup } = page.state;
      const { options } = setup.cluster;
      const found = detectStuckElection(frame, options);
      expect(found?.could).not.toEqual([]);
      expect(found?.timeouts).toBeGreaterThanOrEqual(8);
      const due = (frame.leaderlessSince ?? NaN) + 8 * options.electionTimeoutMs[1];
      expect(detectStuckElection({ ...frame, time: due - 1 }, options)).toBeNull();
      expect(detectStuckElection({ ...frame, time: due + 1 }, options)).toMatchObject({ timeouts: 8 });
      expect(told).toEqual([]);
    });

    it('is not stuck with the bug switched off', async () => {
      const { page } = await atEnd(name, []);
      expect(detectStuckElection(page.state.frame, page.state.setup.cluster.options)).toBeNull();
    });
  },
);
