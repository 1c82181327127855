/**
 * Threads that die: each way to lose a node's worker or the engine's, in the built page. Nobody tells the page; it has to notice.
 * A watchdog takes its seconds, so each test has one page and as few of them as there are ends.
 */
import { readFile } from 'node:fs/promises';
import { expect, test, type Locator, type Page, type Worker } from './support/test.ts';
import { Playground } from './support/playground.ts';

test.use({ everything: true });

/** Done in the thread itself, in a task of its own: the browser ends no thread while a debugger's command runs in it. */
const waysToDie = {
  'loops without end': () => {
    setTimeout(() => {
      for (;;);
    });
  },
  'closes itself': () => {
    self.close();
  },
  throws: () => {
    setTimeout(() => {
      throw new Error('cosmic ray');
    });
  },
  rejects: () => {
    void Promise.reject(new Error('cosmic ray'));
  },
} as const;

/** Watchdogs need some seconds, and two slow cores may be shared. */
const inTime = { timeout: 30_000 };
const seen = { timeout: 12_000 };

async function workerOf(page: Page, name: string): Promise<Worker> {
  for (const worker of page.workers()) {
    if ((await worker.evaluate(() => self.name)) === name) return worker;
  }
  throw new Error(`no worker ${name}`);
}

/** Has the thread do `deed`; it may not live to answer. */
function does(worker: Worker, deed: () => void): void {
  worker.evaluate(deed).catch(() => undefined);
}

const card = (page: Page): Locator => page.getByRole('alert', { name: 'Engine' });

/** One more for the engine, which carries the messages and draws the events. */
async function expectWorkers(page: Page, nodes: number): Promise<void> {
  await expect.poll(() => page.workers().length).toBe(nodes + 1);
}

async function exported(page: Page): Promise<string> {
  await page.getByRole('button', { name: 'Export' }).click();
  const download = page.waitForEvent('download');
  await page.getByRole('menuitem', { name: 'Download the scenario' }).click();
  return readFile(await (await download).path(), 'utf8');
}

/** All that can be read of the moment at hand. */
async function look(playground: Playground, nodes: readonly string[]): Promise<unknown> {
  const { page, facts } = playground;
  return {
    clock: await page.getByTestId('clock').innerText(),
    facts: await facts.textContent(),
    rows: await Promise.all(nodes.map((node) => playground.row(node).getAttribute('aria-label'))),
    logs: await Promise.all(nodes.map((node) => playground.log(node).allInnerTexts())),
  };
}

const reasons = {
  'loops without end': 'its worker gave no answer for 4 seconds',
  'closes itself': 'its worker gave no answer for 4 seconds',
  throws: 'an error in its worker: Error: cosmic ray',
  rejects: 'an error in its worker: Error: cosmic ray',
} as const;
const ways = Object.keys(waysToDie) as (keyof typeof waysToDie)[];

test('every node runs in a worker of its own; a crash ends it, a restart starts one', async ({ page }) => {
  const playground = await Playground.open(page);
  const leader = await playground.elect();
  await expectWorkers(page, 5);
  await playground.crash(leader);
  await expectWorkers(page, 4);
  await playground.restart(leader);
  await expectWorkers(page, 5);
  await playground.newRun({ size: 7 });
  await playground.elect();
  await expectWorkers(page, 7);
  // With nothing asked of it, and nothing playing.
  does(await workerOf(page, 'node S7'), waysToDie.throws);
  await expect(playground.messages).toContainText(`S7 stopped: ${reasons.throws}`);
  await playground.idle();
  await expect(playground.row('S7')).toHaveAccessibleName(/^S7, stopped, /);
  await expect(card(page)).toBeHidden();
});

test('a node’s worker that is lost, in whatever way, is that node’s crash; the run goes on, and is the same when it is opened again', async ({
  page,
}) => {
  test.setTimeout(180_000);
  // Of nine, four may be lost.
  const playground = await Playground.open(page, { nodes: 9 });
  const leader = await playground.elect();
  const nodes = await playground.nodes();
  const victims = [leader, ...(await playground.others(leader))].slice(0, ways.length);
  await playground.play();
  for (const [i, way] of ways.entries()) {
    // A node may have been given another thread just then, and the old one is nobody's.
    await expect(async () => {
      const isLost = (await playground.messages.innerText()).includes(`${victims[i]} stopped`);
      if (!isLost) does(await workerOf(page, `node ${victims[i]}`), waysToDie[way]);
      await expect(playground.messages).toContainText(`${victims[i]} stopped: ${reasons[way]}. The run goes on without it.`, seen);
    }).toPass({ timeout: 60_000 });
  }
  await expect(card(page)).toBeHidden();
  await expect(playground.playButton('Pause')).toBeVisible();
  await playground.pause();
  const next = await playground.leader();
  expect(victims).not.toContain(next);
  for (const victim of victims) await expect(playground.row(victim)).toHaveAccessibleName(new RegExp(`^${victim}, stopped, `));
  await playground.select(leader);
  await expect(playground.inspector).toContainText(reasons['loops without end']);
  const before = await look(playground, nodes);
  const text = await exported(page);
  expect(text).toContain(`{"crash":{"node":"${leader}","reason":"${reasons['loops without end']}"}}`);

  await playground.send({ key: 'x', value: '1' });
  await playground.cluster.agreement();
  await playground.expectDicts([next], 'x', '1');
  for (const victim of victims) await page.getByRole('button', { name: `Restart ${victim}` }).click();
  await playground.idle();
  await playground.cluster.agreement();
  await playground.expectDicts(victims, 'x', '1');
  await expectWorkers(page, 9);

  await playground.openFile('again.json', text);
  await expect(playground.messages).toContainText('Opened');
  await playground.key('End');
  expect(await look(playground, nodes)).toEqual(before);
});

test('an engine whose worker is lost, in whatever way, is told; its run opens in another as it was, or is saved and left', async ({
  page,
}) => {
  const playground = await Playground.open(page);
  const leader = await playground.elect();
  const nodes = await playground.nodes();
  const write = async (key: string): Promise<void> => {
    await playground.send({ key, value: 'kept' });
    await playground.cluster.agreement();
    await playground.expectDicts([leader], key, 'kept');
  };
  const lose = async (way: keyof typeof waysToDie): Promise<void> => {
    await playground.play();
    does(await workerOf(page, 'network'), waysToDie[way]);
    const words = reasons[way].includes('cosmic ray') ? /The engine stopped\..*cosmic ray/ : 'The engine hasn’t answered for 5 seconds.';
    await expect(card(page)).toContainText(words, inTime);
  };
  await write('x');
  for (const way of ['throws', 'rejects', 'loops without end'] as const) {
    await lose(way);
    const before = await look(playground, nodes);
    await card(page).getByRole('button', { name: 'Go back to the last moment' }).click();
    await expect(card(page)).toBeHidden();
    await playground.idle();
    // Whatever the old threads were at, they are gone; those of nodes come up when the run goes on.
    await expectWorkers(page, 0);
    expect(await look(playground, nodes)).toEqual(before);
    await write(way.slice(0, 5));
    await expectWorkers(page, 5);
  }

  await lose('closes itself');
  expect(await exported(page)).toContain('"kept"');
  await card(page).getByRole('button', { name: 'New run' }).click();
  const dialog = page.getByRole('dialog', { name: 'New run' });
  await dialog.getByRole('radiogroup', { name: 'Nodes' }).getByRole('radio', { name: '3' }).click();
  await dialog.getByRole('button', { name: 'Start' }).click();
  await expect(dialog).toBeHidden();
  await expect(card(page)).toBeHidden();
  await playground.idle();
  await playground.elect();
  await expectWorkers(page, 3);
});

const blockFor = (ms: number): void => {
  const end = performance.now() + ms;
  while (performance.now() < end);
};

test('what takes its time is taken for no death: the page, a node, and an engine that is waited for', async ({ page }) => {
  const playground = await Playground.open(page);
  const leader = await playground.elect();
  await playground.play();
  // Longer than an engine may be silent.
  await page.evaluate(blockFor, 6000);
  await (await workerOf(page, `node ${leader}`)).evaluate(blockFor, 2000);
  await playground.pause();
  await expect(card(page)).toBeHidden();

  let release = (): void => undefined;
  const held = new Promise<void>((resolve) => (release = resolve));
  await page.route('**/held', async (route) => {
    await held;
    await route.fulfill({ body: '' });
  });
  await playground.play();
  const busy = (await workerOf(page, 'network')).evaluate(() => {
    const request = new XMLHttpRequest();
    request.open('GET', '/held', false);
    request.send();
  });
  await expect(card(page)).toContainText('hasn’t answered', inTime);
  await card(page).getByRole('button', { name: 'Keep waiting' }).click();
  await expect(card(page)).toBeHidden();
  release();
  await busy;
  await playground.pause();
  await expect(card(page)).toBeHidden();
  // Meanwhile nobody heard the nodes' answers; none of them is taken for dead.
  await expect(playground.messages).not.toContainText('stopped');
  expect(await playground.leader()).toBe(leader);
});
