/**
 * Kills node workers and the engine worker in every possible way, and checks that the built page detects the loss by itself. The
 * tests control the watchdogs' clock, so no result depends on the machine's speed.
 */
import { readFile } from 'node:fs/promises';
import { expect, test, type Locator, type Page, type Worker } from './support/test.ts';
import { paceFrames } from './support/pace.ts';
import { Playground } from './support/playground.ts';
import { WatchdogClock } from './support/watchdogClock.ts';

test.use({ everything: true });

/** These run in the worker. The loop has its own task, because the browser can't terminate a worker during a debugger command. */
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

test.beforeEach(({ page }) => paceFrames(page, 'sparse'));

/** Ticks the watchdog until `element` has the text. */
async function beatUntil(beat: () => Promise<void>, element: Locator, text: string | RegExp): Promise<void> {
  await expect(async () => {
    await beat();
    expect((await element.allTextContents()).join()).toMatch(text);
  }).toPass({ intervals: [100], timeout: 30_000 });
}

/**
 * Engines that a test has killed. Chromium sometimes keeps listing a terminated worker that had workers of its own, although its script
 * has stopped. So the tests check that the engine's node workers have ended, which happens only when the engine does.
 */
const killedEngines = new WeakSet<Worker>();

const liveWorkers = (page: Page): Worker[] => page.workers().filter((worker) => !killedEngines.has(worker));

async function workerOf(page: Page, name: string): Promise<Worker> {
  for (const worker of liveWorkers(page)) {
    if ((await worker.evaluate(() => self.name)) === name) return worker;
  }
  throw new Error(`no worker ${name}`);
}

/** Runs `deed` in the worker without waiting, because the worker may die before it replies. */
function does(worker: Worker, deed: () => void): void {
  worker.evaluate(deed).catch(() => undefined);
}

const card = (page: Page): Locator => page.getByRole('alert', { name: 'Engine' });

/** Expects one worker per node, plus one for the engine. */
async function expectWorkers(page: Page, nodes: number): Promise<void> {
  await expect.poll(() => liveWorkers(page).length).toBe(nodes + 1);
}

async function exported(page: Page): Promise<string> {
  await page.getByRole('button', { name: 'More', exact: true }).click();
  const download = page.waitForEvent('download');
  await page.getByRole('menuitem', { name: 'Download the scenario' }).click();
  return readFile(await (await download).path(), 'utf8');
}

/** Returns the displayed state: clock, facts, node rows and logs. */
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
  'loops without end': 'its worker gave no reply for 4 seconds',
  'closes itself': 'its worker gave no reply for 4 seconds',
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
  const earlier = page.workers();
  await playground.newRun({ size: 7 });
  await playground.elect();
  await expectWorkers(page, 7);
  expect(
    page.workers().filter((worker) => earlier.includes(worker)),
    'a new run reuses the workers',
  ).toHaveLength(earlier.length);
  // A worker's error is detected even while playback is paused and the worker is idle.
  does(await workerOf(page, 'node S7'), waysToDie.throws);
  await expect(playground.messages).toContainText(`S7 stopped: ${reasons.throws}`);
  await playground.idle();
  await expect(playground.row('S7')).toHaveAccessibleName(/^S7, stopped, /);
  await expect(card(page)).toBeHidden();
});

test(
  'a node worker that hangs, closes or throws counts as a crash; the run continues, and its export replays identically',
  { tag: '@full' },
  async ({ page }) => {
    test.setTimeout(180_000);
    // Nine nodes tolerate four failures, one for each way to die.
    const playground = await Playground.open(page);
    const clock = await WatchdogClock.ofEngine(await workerOf(page, 'network'), playground.cluster);
    await playground.cluster.open({ nodes: 9 });
    const leader = await playground.elect();
    const nodes = await playground.nodes();
    const victims = [leader, ...(await playground.others(leader))].slice(0, ways.length);
    const doomed = new Set<Worker>();
    // Every healthy worker responds between two watchdog ticks. The victim is looked for each time, because the engine replaces
    // busy workers when it recovers from a crash.
    const killAndBeat = async (victim: string, way: keyof typeof waysToDie): Promise<void> => {
      const healthy = page.workers().filter((worker) => !doomed.has(worker));
      await Promise.allSettled(
        healthy.map(async (worker) => {
          if ((await worker.evaluate(() => self.name)) !== `node ${victim}`) return;
          doomed.add(worker);
          does(worker, waysToDie[way]);
        }),
      );
      await clock.beat();
    };
    await playground.play();
    for (const [i, way] of ways.entries()) {
      const victim = victims[i] ?? '';
      await beatUntil(
        () => killAndBeat(victim, way),
        playground.messages,
        `${victim} stopped: ${reasons[way]}. The run goes on without it.`,
      );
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
  },
);

test(
  'an engine worker that hangs, closes or throws is reported; its run can be restored, or exported and replaced',
  { tag: '@full' },
  async ({ page }) => {
    test.slow();
    const clock = await WatchdogClock.ofPage(page);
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
      const engine = await workerOf(page, 'network');
      killedEngines.add(engine);
      does(engine, waysToDie[way]);
      if (reasons[way].includes('cosmic ray')) await expect(card(page)).toContainText(/The engine stopped\..*cosmic ray/);
      else await beatUntil(() => clock.beat(), card(page), 'The engine hasn’t responded for 5 seconds.');
    };
    await write('x');
    for (const way of ['throws', 'rejects', 'loops without end'] as const) {
      await lose(way);
      const before = await look(playground, nodes);
      await card(page).getByRole('button', { name: 'Go back to the last moment' }).click();
      await expect(card(page)).toBeHidden();
      await playground.idle();
      // All old workers are terminated. Node workers start again when the run continues.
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
  },
);

/** Blocks a worker at its next reply. Resolves once it is blocked, with a function that releases it. */
async function holdNextAnswer(page: Page, worker: Worker): Promise<() => Promise<void>> {
  const asked = page.waitForRequest('**/held');
  const { promise: released, resolve: release } = Promise.withResolvers<void>();
  await page.route('**/held', (route) => released.then(() => route.fulfill({ body: '' })), { times: 1 });
  await worker.evaluate(() => {
    // A node replies through a MessagePort, and the engine through `self.postMessage`.
    const sender = self.name === 'network' ? self : MessagePort.prototype;
    const postMessage = Reflect.get(sender, 'postMessage') as (...all: unknown[]) => void;
    Reflect.set(sender, 'postMessage', function (this: unknown, ...all: unknown[]) {
      Object.assign(sender, { postMessage });
      const request = new XMLHttpRequest();
      request.open('GET', '/held', false);
      request.send();
      postMessage.apply(this, all);
    });
  });
  await asked;
  return async () => {
    release();
    await worker.evaluate(() => null);
  };
}

/** A watchdog tick this late means that the watchdog's own thread was blocked for longer than any worker's timeout. */
const BLOCKED_MS = 6000;

test(
  'watchdogs don’t treat a slow node or a blocked page as a crash, and Keep waiting lets a slow engine recover',
  { tag: '@full' },
  async ({ page }) => {
    const pageClock = await WatchdogClock.ofPage(page);
    const playground = await Playground.open(page);
    const engine = await workerOf(page, 'network');
    const engineClock = await WatchdogClock.ofEngine(engine, playground.cluster);
    await playground.cluster.open({ nodes: 5 });
    const leader = await playground.elect();
    await playground.play();

    // The node is silent for three seconds, then the engine's thread is blocked, then the node is silent for three more.
    const releaseNode = await holdNextAnswer(page, await workerOf(page, `node ${leader}`));
    await engineClock.beat(6);
    await engineClock.beat(1, BLOCKED_MS);
    await engineClock.beat(6);
    await releaseNode();
    await playground.pause();
    await expect(card(page)).toBeHidden();

    await playground.play();
    const releaseEngine = await holdNextAnswer(page, engine);
    await pageClock.beat(12, BLOCKED_MS);
    await expect(card(page)).toBeHidden();
    await beatUntil(() => pageClock.beat(), card(page), 'hasn’t responded');
    await card(page).getByRole('button', { name: 'Keep waiting' }).click();
    await expect(card(page)).toBeHidden();
    await releaseEngine();
    await playground.pause();
    await expect(card(page)).toBeHidden();
    await expect(playground.messages).not.toContainText('stopped');
    expect(await playground.leader()).toBe(leader);
  },
);

test('the page reports its own uncaught errors, but not those of a browser extension', { tag: '@full' }, async ({ page }) => {
  const playground = await Playground.open(page);
  await page.evaluate(() => {
    const extension = 'chrome-extension://wallet/inpage.js';
    const own = `${location.origin}/assets/main.js`;
    const report = (message: string, ...files: string[]) => {
      const error = Object.assign(new Error(message), { stack: [message, ...files].join('\n    at ') });
      window.dispatchEvent(new ErrorEvent('error', { error }));
    };
    report('No wallet at https://wallet.example', `${extension}:1:2`);
    window.dispatchEvent(new ErrorEvent('error', { message: 'Script error.' }));
    // An extension that wraps timers appears further down in the page's own stacks.
    report('cosmic ray', `${own}:1:2`, `${extension}:1:2`);
  });
  await expect(playground.messages).toHaveText('Something in this page failed: cosmic rayCopy details');
});
