import { readFile } from 'node:fs/promises';
import { FreePlayPage } from './support/freePlayPage.ts';
import { keepNotices } from './support/notices.ts';
import { expect, type Page, test } from './support/test.ts';
import { Playground } from './support/playground.ts';

async function exported(page: Page, how = 'Download the scenario'): Promise<{ name: string; text: string }> {
  await page.getByRole('button', { name: 'More', exact: true }).click();
  const download = page.waitForEvent('download');
  await page.getByRole('menuitem', { name: how }).click();
  const file = await download;
  return { name: file.suggestedFilename(), text: await readFile(await file.path(), 'utf8') };
}

test('a run is downloaded, and its file opens as the same run', async ({ page }) => {
  const playground = await FreePlayPage.open(page);
  await playground.newRun({ size: 3, seed: 7 });
  await playground.cluster.write('x', '1');
  const there = await playground.cluster.crash(await playground.leader());
  const download = page.waitForEvent('download');
  await playground.choose('Download this run');
  const text = await readFile(await (await download).path(), 'utf8');
  expect(JSON.parse(text)).toMatchObject({ version: 1, seed: 7 });
  await playground.cluster.open({ nodes: 1 });
  await playground.openFile('mine.json', text);
  await expect(playground.node('S3')).toBeVisible();
  await playground.idle();
  await playground.key('End');
  expect(await playground.cluster.now()).toEqual(there);
});

test('a download says when it leaves out the rest of the run', { tag: '@full' }, async ({ page }) => {
  await keepNotices(page);
  const playground = await FreePlayPage.open(page);
  const notice = page.getByText('only up to the moment shown').first();
  await playground.openFile('mine.json', JSON.stringify({ version: 1, cluster: { nodes: ['A'] }, steps: [{ run: 500 }, { crash: 'A' }] }));
  await expect(playground.node('A')).toBeVisible();
  for (const key of ['End', 'Home']) {
    await playground.idle();
    await playground.key(key);
    const download = page.waitForEvent('download');
    await playground.choose('Download this run');
    const isWhole = (await readFile(await (await download).path(), 'utf8')).includes('crash');
    expect(isWhole).toBe(key === 'End');
    await expect(notice).toHaveCount(isWhole ? 0 : 1);
  }
});

test('a file with until, let and repeat shows its failed assertion, and its link is the same run', { tag: '@full' }, async ({ page }) => {
  const playground = await FreePlayPage.open(page);
  const { cluster } = playground;
  const steps = [
    { until: { leader: { not: null } } },
    { let: { old: { who: 'leader' } } },
    { repeat: 3, steps: [{ propose: { to: { who: 'old' }, set: ['k{i}', 'v'] } }, { until: { agree: [] } }] },
    { crash: { who: 'old' } },
    { until: { leader: { not: null } }, within: 10 },
  ];
  await playground.openFile('mine.json', JSON.stringify({ version: 1, cluster: { nodes: ['A', 'B', 'C'] }, steps }));
  await expect(playground.node('C')).toBeVisible();
  await expect(cluster.playToEnd()).rejects.toThrow('step 5 of 5 (steps[4]): leader: expected {"not":null} within 10 ms, got null');
  await expect(playground.headline).toContainText('The assertion in step 5 fails.');
  const there = await cluster.step({ until: { agree: [] } });
  expect(there.nodes[there.leader ?? '']?.state).toEqual({ k1: 'v', k2: 'v', k3: 'v' });
  const link = await cluster.link();
  await cluster.open({ nodes: 1 });
  expect(await cluster.open({ link })).toEqual(there);
});

test.describe('with everything shown', { tag: '@full' }, () => {
  test.use({ everything: true });

  test('a run that is exported and opened again is the same run', async ({ page }) => {
    await keepNotices(page);
    const playground = await Playground.open(page);
    const leader = await playground.elect();
    await playground.send({ key: 'x', value: '1' });
    await playground.cluster.agreement();
    await playground.expectDicts([leader], 'x', '1');
    await playground.crashLeader.click();
    await playground.cluster.leader();
    const nodes = await playground.nodes();
    const state = async () => ({
      events: await playground.newestEvents(6),
      facts: await playground.facts.textContent(),
      rows: await Promise.all(nodes.map((node) => playground.row(node).getAttribute('aria-label'))),
      logs: await Promise.all(nodes.map((node) => playground.log(node).allInnerTexts())),
    });
    // Step once more, so that no render is still pending.
    await playground.key('ArrowRight');
    const before = await state();
    const { name, text } = await exported(page);
    expect(name).toMatch(/\.json$/);
    expect(JSON.parse(text)).toMatchObject({ version: 1, seed: 103 });

    await page.reload();
    const again = await Playground.open(page);
    await again.newRun({ seed: 99, size: 3 });
    await again.openFile(name, text);
    await expect(again.messages).toContainText(/Opened .* events/);
    await again.idle();
    await again.key('End');
    await expect(again.facts).toHaveText(before.facts ?? '');
    expect(await state()).toEqual(before);
  });

  test('an exported event schedule, whole or reduced to one event’s causes, replays to the same leader', async ({ page }) => {
    const playground = await Playground.open(page);
    const leader = await playground.elect();
    await playground.key('ArrowRight');
    const term = await playground.term();
    const byHand = await exported(page, 'Download the event schedule');
    const document = JSON.parse(byHand.text) as { network: unknown; steps: object[] };
    expect(byHand.name).toMatch(/by-hand.*\.json$/);
    expect(document.network).toEqual({ mode: 'manual' });

    await playground.tab('Events').click();
    await page.getByRole('button', { name: 'Only decisions' }).click();
    await page
      .getByTestId(/^event-\d+$/)
      .filter({ hasText: /leader/i })
      .filter({ hasText: /votes/ })
      .first()
      .click();
    await playground.idle();
    const saved = page.waitForEvent('download');
    await page.getByRole('button', { name: 'Only what led to this' }).click();
    const cone = await readFile(await (await saved).path(), 'utf8');
    expect((JSON.parse(cone) as typeof document).steps.length).toBeLessThanOrEqual(document.steps.length);

    for (const text of [byHand.text, cone]) {
      await playground.openFile('by-hand.json', text);
      const { description } = JSON.parse(text) as { description: string };
      await expect(page.getByRole('region', { name: 'Story' })).toContainText(description);
      await playground.idle();
      await playground.key('End');
      await expect(playground.fact('leader')).toHaveText(leader);
      expect(await playground.term()).toBe(term);
    }
  });

  test('a scenario opens at its beginning, with its name, and tells which expectation failed', async ({ page }) => {
    const playground = await Playground.open(page);
    const document = {
      version: 1,
      name: 'A <b>prepared</b> start',
      cluster: { nodes: [{ id: 'S1', term: 3, log: [1, 1, { term: 3, set: ['x', '7'] }], commitIndex: 2 }, 'S2', 'S3'] },
      network: { mode: 'manual' },
      steps: [{ campaign: 'S1' }, { settle: true }, { expect: { nodes: { S1: { role: 'leader', term: 99 } } } }],
    };
    await playground.openFile('prepared.json', JSON.stringify(document));
    await expect(playground.messages).toContainText('Step 3 expected nodes.S1.term to be 99, but it is 4.');
    await expect(page.getByRole('banner')).toContainText('A <b>prepared</b> start');
    expect(await playground.nodes()).toEqual(['S1', 'S2', 'S3']);
    await expect(playground.fact('leader')).toHaveText('none');
    await expect(playground.cell('S1', 3)).toHaveText(/x = 7/);
    await expect(playground.cell('S2', 1)).toHaveCount(0);
    await playground.key('End');
    await expect(playground.fact('leader')).toHaveText('S1');
    await expect(playground.cell('S2', 3)).toHaveText(/x = 7/);
    await expect(page.getByRole('heading', { name: 'The assertion in step 3 fails.' }).first()).toBeVisible();
  });

  test('a scenario file can be dropped on the page', async ({ page }) => {
    const playground = await Playground.open(page);
    const text = JSON.stringify({ version: 1, name: 'dropped', cluster: { nodes: ['A', 'B', 'C'] }, steps: [{ run: 500 }] });
    const files = await page.evaluateHandle((content) => {
      const transfer = new DataTransfer();
      transfer.items.add(new File([content], 'dropped.json', { type: 'application/json' }));
      return transfer;
    }, text);
    const main = page.getByRole('main');
    await main.dispatchEvent('dragenter', { dataTransfer: files });
    await expect(page.getByText('Drop a scenario, a picture of a run, or the logs of a real cluster.')).toBeVisible();
    await main.dispatchEvent('drop', { dataTransfer: files });
    await expect(page.getByRole('banner')).toContainText('dropped');
    await expect(playground.row('A')).toBeVisible();
    await expect(page.getByText('Drop a scenario, a picture of a run, or the logs of a real cluster.')).toBeHidden();
  });

  test('a pasted scenario opens unless a text field has the focus; invalid or oversized pasted text shows an error message', async ({
    page,
    context,
  }) => {
    await context.grantPermissions(['clipboard-read', 'clipboard-write']);
    const playground = await Playground.open(page);
    const dispatch = (text: string, times: number) =>
      page.evaluate(
        ([piece, count]) => {
          const clipboardData = new DataTransfer();
          if (count > 0) clipboardData.setData('text/plain', piece.repeat(count));
          document.body.dispatchEvent(new ClipboardEvent('paste', { clipboardData, bubbles: true }));
        },
        [text, times] as const,
      );
    await dispatch('nothing', 0);
    await expect(playground.messages).toBeEmpty();

    const paste = async (text: string) => {
      await page.evaluate((copied) => navigator.clipboard.writeText(copied), text);
      await page.keyboard.press('ControlOrMeta+v');
    };
    const text = JSON.stringify({ version: 1, name: 'pasted', cluster: { nodes: ['A', 'B', 'C'] }, steps: [{ run: 500 }] });
    const key = page.getByRole('form', { name: 'Client request' }).getByRole('textbox', { name: 'key' });
    await key.focus();
    await paste(text);
    await expect(key).toHaveValue(text);
    await expect(playground.node('S1')).toBeVisible();
    await key.press('Escape');
    await paste(text);
    await expect(page.getByRole('banner')).toContainText('pasted');
    await expect(playground.row('A')).toBeVisible();
    // Pasting also works while the library is open, and closes it.
    await playground.key('Home');
    const library = await playground.openLibrary();
    await paste(text.replaceAll('pasted', 'pasted again'));
    await expect(page.getByRole('banner')).toContainText('pasted again');
    await expect(library.getByRole('heading', { name: 'Library' })).toBeHidden();

    const leader = await playground.elect();
    await dispatch('just some words', 1);
    await expect(playground.messages).toContainText('Pasted text: line 1, column 1 (not valid JSON): expected a value, found "just"');
    await dispatch('0123456789', 600_000);
    await expect(playground.messages).toContainText('Pasted text: document: expected at most 5000000 characters, found 6000000');
    await dispatch('0123456789', 2_100_000);
    await expect(playground.messages).toContainText('Pasted text: expected a scenario of at most 5 MB, found 21 MB.');
    expect(await playground.leader()).toBe(leader);
  });
});
