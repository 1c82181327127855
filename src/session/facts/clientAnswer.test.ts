import { expect, it } from 'vitest';
import { TestPage } from '../engine/testPage.ts';
import { answerAhead, askersOf } from './requestAttempts.ts';

it('a client that waits hears what the run has for it; where that is open, what it hangs on', async () => {
  const page = new TestPage();
  await page.open();
  await page.play(1000);
  const { id, entries } = page.leader;
  const index = entries.length + 1;
  await page.command({ type: 'propose', to: id, command: { set: ['x', '1'] } }, 1000);
  const [request] = askersOf(id, index, page.state);
  if (request === undefined) throw new Error('nobody waits');
  const asked = page.state.frame.eventCount;
  expect(answerAhead(request, page.state)).toEqual({ kind: 'open', node: id, index });

  // It crashes before a majority can answer, and the page goes back.
  await page.command({ type: 'crash', node: id }, 1001);
  const crash = page.state.frame.eventCount;
  const now = page.state.frame.requests.find((each) => each.id === request.id);
  expect(now?.status).toBe('unknown');
  page.take(await page.engine.seekEvent(asked));
  const [before] = askersOf(id, index, page.state);
  expect(before && answerAhead(before, page.state)).toEqual({ kind: 'comes', status: 'unknown', event: crash });
});

it('the client of an entry that will be replaced has no OK to hope for', async () => {
  const page = new TestPage();
  await page.open();
  await page.play(1000);
  const { id } = page.leader;
  const others = page.state.frame.nodes.map((node) => node.id).filter((other) => other !== id);
  await page.command({ type: 'partition', groups: [[id], others] }, 1000);
  await page.command({ type: 'propose', to: id, command: { set: ['x', '9'] } }, 1000);
  const ahead = () => page.state.frame.requests.map((request) => answerAhead(request, page.state)?.kind ?? request.status);
  expect(ahead()).toEqual(['open']);
  await page.play(3000);
  expect(ahead()).toEqual(['doomed']);
  await page.command({ type: 'heal', links: null }, 3000);
  await page.play(4000);
  expect(ahead()).toEqual(['unknown']);
});
