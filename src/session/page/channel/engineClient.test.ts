import { expect, it } from 'vitest';
import type { SlowRequestProgress } from '../../contract/pageState.ts';
import { threeNodeSetup } from '../../engine/page.testkit.ts';
import { createPlaygroundPage } from '../playgroundPage.ts';
import { FakeBrowser } from '../fakeBrowser.testkit.ts';
import { LatestOnlyQueue } from './latestOnlyQueue.ts';

function asking() {
  const asked: number[] = [];
  const answers: [number, string][] = [];
  let answer: (text: string | Error) => void = () => undefined;
  const latest = new LatestOnlyQueue<number, string>(
    (question) =>
      new Promise((resolve, reject) => {
        asked.push(question);
        answer = (text) => (typeof text === 'string' ? resolve(text) : reject(text));
      }),
    (question, text) => answers.push([question, text]),
  );
  const reply = async (text: string | Error): Promise<void> => {
    answer(text);
    for (let i = 0; i < 5; i += 1) await Promise.resolve();
  };
  return { latest, asked, answers, reply };
}

it('LatestOnlyQueue sends one request at a time, and keeps only the newest waiting one', async () => {
  const { latest, asked, answers, reply } = asking();
  for (const question of [1, 2, 3]) latest.submit(question);
  expect(asked).toEqual([1]);
  await reply('one');
  expect(asked).toEqual([1, 3]);
  await reply('three');
  expect(answers).toEqual([
    [1, 'one'],
    [3, 'three'],
  ]);
  latest.submit(4);
  expect(asked).toEqual([1, 3, 4]);
});

it('LatestOnlyQueue continues after a failed request', async () => {
  const { latest, asked, answers, reply } = asking();
  latest.submit(1);
  latest.submit(2);
  await reply(new Error('gone'));
  expect(asked).toEqual([1, 2]);
  await reply('two');
  expect(answers).toEqual([[2, 'two']]);
});

const endless = JSON.stringify({ version: 1, cluster: { nodes: ['S1', 'S2', 'S3'] }, steps: [{ run: 1e9 }] });

it('a slow request is shown until it is cancelled, which changes nothing but a notice', async () => {
  const bench = new FakeBrowser();
  // Each read of the engine's clock advances it by more than one time slice.
  bench.line.tickMs = 60;
  const page = createPlaygroundPage(bench);
  await page.newRun(threeNodeSetup);
  page.stepForward();
  await bench.frame();
  const before = page.first.store.getState();
  const seen: (SlowRequestProgress | null)[] = [];
  page.store.subscribe(({ work }, { work: last }) => {
    if (work === last) return;
    seen.push(work);
    if (work !== null && !work.cancelling) page.cancelWork();
  });
  expect(await page.openScenario(endless, 'endless.json')).toBe(false);
  expect(seen.map((work) => work?.op ?? null)).toEqual(['scenario', 'scenario', null]);
  expect(seen[0]).toMatchObject({ cancelling: false, progress: { step: { number: 1, of: 1 } } });
  expect(seen[1]?.cancelling).toBe(true);
  const { frame, setup } = page.first.store.getState();
  const { notices, phase, pending, work } = page.store.getState();
  expect({ frame, setup, phase }).toEqual({ frame: before.frame, setup: before.setup, phase: 'ready' });
  expect([pending, work]).toEqual([0, null]);
  expect(notices.map(({ message }) => message)).toEqual([{ kind: 'cancelled' }]);
  page.stepForward();
  await bench.frame();
  expect(page.first.store.getState().frame.eventCount).toBe(before.frame.eventCount + 1);
});
