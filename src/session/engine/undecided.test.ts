import { expect, it } from 'vitest';
import { defaultLinearizabilityLimits } from '../../checking/linearizability/objectModel.ts';
import { minimalFailureReasonFormatter } from '../../scenarios/decodedScenario.ts';
import { openScenario } from './scenarioDocuments.ts';
import { TestPage } from './page.testkit.ts';

it('marks Linearizability as undecided from the event at which its check gives up', async () => {
  // S1 crashes with more unanswered writes than the check keeps. S2 commits them, and a read finds one that the check has dropped.
  const writes = Array.from({ length: defaultLinearizabilityLimits.unknown + 2 }, (_, i) => ({
    propose: { to: 'S1', set: ['x', `${i}`] },
  }));
  const steps = [
    { campaign: 'S1' },
    { settle: true },
    ...writes,
    { deliver: { from: 'S1' } },
    { crash: 'S1' },
    { campaign: 'S2' },
    { settle: true },
    { read: { to: 'S2', key: 'x', mode: 'readIndex' } },
    { settle: true },
  ];
  const page = new TestPage();
  const text = JSON.stringify({ version: 1, network: { mode: 'manual' }, cluster: { nodes: ['S1', 'S2', 'S3'] }, steps });
  page.applyUpdate(await openScenario(page.engine, text, minimalFailureReasonFormatter));
  const undecided = (): string[] => page.state.frame.invariants.filter((each) => each.undecided).map(({ property }) => property);
  expect(undecided()).toEqual([]);
  page.applyUpdate(await page.engine.seekEvent(Infinity));
  expect(undecided()).toEqual(['Linearizability']);
  page.applyUpdate(await page.engine.seekEvent(1));
  expect(undecided()).toEqual([]);
});
