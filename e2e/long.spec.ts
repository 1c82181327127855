import { keepNotices } from './support/notices.ts';
import { expect, test, type Page } from './support/test.ts';
import { Playground } from './support/playground.ts';
import { noticeWords } from '../src/i18n/en/noticeWords.ts';

const cluster = { nodes: ['S1', 'S2', 'S3'] };
const endless = JSON.stringify({ version: 1, cluster, steps: [{ run: 1e9 }] });
const duplicates = JSON.stringify({
  version: 1,
  cluster,
  network: { mode: 'manual' },
  steps: [{ campaign: 'S1' }, ...Array.from({ length: 18 }, () => ({ duplicate: {} }))],
});
const timeless = JSON.stringify({
  version: 1,
  cluster,
  steps: [{ startClient: { client: 'c1', thinkMs: [0, 0.0001], latencyMs: [0, 0] } }, { run: 1000 }],
});

const strip = (page: Page) => page.getByRole('region', { name: 'Under way' });

/** Opens the page and commits a write, so that tests can check that the run survives. */
async function withRun(page: Page) {
  const playground = await Playground.open(page);
  const leader = await playground.elect();
  await playground.send({ key: 'kept', value: 'yes' });
  await playground.cluster.agreement();
  await playground.expectDicts([leader], 'kept', 'yes');
  return { playground, leader };
}

async function expectRunThere(playground: Playground, leader: string) {
  expect(await playground.leader()).toBe(leader);
  await playground.expectDicts([leader], 'kept', 'yes');
  await playground.send({ key: 'after', value: 'too' });
  await playground.cluster.agreement();
  await playground.expectDicts([leader], 'after', 'too');
}

test.describe('with everything shown', { tag: '@full' }, () => {
  test.use({ everything: true });

  test('an endless scenario shows its progress while opening; cancelling by button or Esc leaves the current run unchanged', async ({
    page,
  }) => {
    await keepNotices(page);
    const { playground, leader } = await withRun(page);
    for (const cancel of [
      () =>
        strip(page)
          .getByRole('button', { name: /^Cancel/ })
          .click(),
      () => page.keyboard.press('Escape'),
    ]) {
      await playground.openFile('endless.json', endless);
      await expect(strip(page)).toContainText('Opening the scenario');
      await expect(strip(page)).toContainText(/step 1 of 1, [\d,]+ events, [\d,]+ ms of virtual time/);
      await expect(strip(page).getByRole('progressbar')).toBeVisible();
      await cancel();
      await expect(strip(page)).toBeHidden();
      await expect(playground.messages).toContainText(noticeWords.text({ kind: 'cancelled' }));
      await playground.messages.getByRole('button', { name: 'Close this message' }).click();
      await playground.backToRun();
    }
    await expectRunThere(playground, leader);
  });

  test('runaway message duplication stops at the in-flight limit, and the partial run is usable', async ({ page }) => {
    const { playground } = await withRun(page);
    await playground.openFile('duplicates.json', duplicates);
    await expect(playground.messages).toContainText(
      /Step 1\d is where the run ends\. 20001 messages are in flight at 0 ms; a run has at most 20000 at once\./,
    );
    await playground.key('ArrowRight');
    await expect(playground.fact('term')).toHaveText('1');
    await playground.key('End');
    await playground.key('ArrowLeft');
    await expect(playground.messages).not.toContainText('The engine');
  });

  test('a client with near-zero delays is rejected, and the current run is kept', async ({ page }) => {
    const { playground, leader } = await withRun(page);
    await playground.openFile('timeless.json', timeless);
    await expect(playground.messages).toContainText(
      'timeless.json: steps[0].startClient: expected a client that rests, or whose messages take time, for 0.001 ms at least',
    );
    // A right-to-left override in a file name is escaped in the error message.
    await playground.backToRun();
    await playground.openFile('\u202Enosj.json', '{');
    await expect(playground.messages).toContainText('\\u202enosj.json: line 1, column 2');
    await playground.backToRun();
    await expectRunThere(playground, leader);
  });
});
