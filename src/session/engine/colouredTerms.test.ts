import { expect, it } from 'vitest';
import { currentLeader } from '../facts/clusterFacts.ts';
import { mergeTermColorSlots } from '../facts/termColorSlots.ts';
import { initialTermColorSlots, colorTermsInOrder } from '../facts/assignTermColors.ts';
import { TestPage } from './page.testkit.ts';
import { onlyInFullTier } from '../../testing/sweep.ts';

onlyInFullTier(it)('through 30 elections, the newest seven terms with a leader have a colour each, and keep it', async () => {
  const page = new TestPage();
  await page.open();
  const coloured = () => page.state.frame.termsByColor ?? [];
  const led: number[] = [];
  const seen: { event: number; terms: readonly number[] }[] = [];
  while (led.length < 30) {
    const node = page.state.frame.nodes.find(({ role }) => role !== 'leader')?.id ?? '';
    const before = coloured();
    // Twice, so that every other term has no leader.
    await page.command({ type: 'campaign', node }, page.state.frame.time);
    await page.command({ type: 'campaign', node }, page.state.frame.time);
    expect(coloured()).toEqual(before);
    page.applyUpdate(await page.engine.stepTo('election'));
    const term = currentLeader(page.state.frame)?.currentTerm ?? 0;
    expect(coloured()).toEqual(before.with(led.length % 7, term));
    led.push(term);
    seen.push({ event: page.state.frame.eventCount, terms: coloured() });
    page.applyUpdate(await page.engine.stepTo('commit'));
  }
  expect(new Set(coloured())).toEqual(new Set(led.slice(-7)));
  for (const { event, terms } of seen.toReversed()) {
    page.applyUpdate(await page.engine.seekEvent(event));
    expect(coloured()).toEqual(terms);
  }
});

it('terms in the initial logs get the first colours, in numeric order', async () => {
  const page = new TestPage();
  await page.open();
  const { cluster } = page.state.setup;
  const nodes = cluster.nodes.map((node, i) => ({ ...node, log: [{ index: 1, term: i === 0 ? 10 : 2, command: null }] }));
  expect(initialTermColorSlots({ ...cluster, nodes })).toEqual({ terms: [2, 10, 0, 0, 0, 0, 0], next: 2 });
});

it('when merging colours, the first cluster keeps its own and the second’s newest terms get the free ones', () => {
  const both = (first: number[], second: number[]) => mergeTermColorSlots(colorTermsInOrder(first).terms, colorTermsInOrder(second).terms);
  expect(both([1, 4], [2, 4, 5])).toEqual([1, 4, 0, 0, 0, 5, 2]);
  expect(both([1, 2, 3, 4, 5, 6], [8, 9])).toEqual([1, 2, 3, 4, 5, 6, 9]);
});
