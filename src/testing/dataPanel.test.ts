// Checks the verdict of the Data panel at every event of the library's runs.

import { expect, it } from 'vitest';
import { minimalFailureReasonFormatter } from '../scenarios/decodedScenario.ts';
import { libraryScenarios } from '../scenarios/library.ts';
import { TestPage } from '../session/engine/page.testkit.ts';
import { openScenario } from '../session/engine/scenarioDocuments.ts';
import { raftGuaranteesApply } from '../session/facts/clusterFacts.ts';
import { buildKeyValueTable, summarizeKeyValueAgreement } from '../session/facts/dictTable.ts';
import { sampleForTestTier } from './sweep.ts';

async function open(text: string): Promise<TestPage> {
  const page = new TestPage();
  page.applyUpdate(await openScenario(page.engine, text, minimalFailureReasonFormatter));
  return page;
}

it.each(sampleForTestTier(libraryScenarios, 3))(
  '$id: finds no conflict while Raft’s guarantees apply, and no false agreement',
  async ({ text }) => {
    const page = await open(text);
    for (let event = 1; event <= page.state.frame.endEvents; event += 1) {
      page.applyUpdate(await page.engine.seekEvent(event));
      const table = buildKeyValueTable(page.state.frame.nodes);
      if (raftGuaranteesApply(page.state.frame)) expect(table.conflicts.size, `event ${event}`).toBe(0);
      if (summarizeKeyValueAgreement(table).kind === 'agree')
        for (const { dict } of table.columns.filter(({ down }) => !down)) expect(dict).toEqual(table.newest?.dict);
    }
    expect(page.state.frame.eventCount).toBeGreaterThan(0);
  },
);

it('says that the two halves of a split cluster have diverged', async () => {
  const page = await open(libraryScenarios.find(({ id }) => id === 'lost-quorum-split')?.text ?? '');
  page.applyUpdate(await page.engine.seekEvent(Infinity, Infinity));
  expect(summarizeKeyValueAgreement(buildKeyValueTable(page.state.frame.nodes)).kind).toBe('diverged');
});
