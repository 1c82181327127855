import { assertDefined } from '../src/base/assert.ts';
import { FrameClock } from './support/frameClock.ts';
import { FreePlayPage } from './support/freePlayPage.ts';
import { keepNotices } from './support/notices.ts';
import { expect, test, type Page } from './support/test.ts';
import { Fingers } from './support/fingers.ts';
import { centerOf, Playground } from './support/playground.ts';

const time = (page: Page) => page.getByRole('region', { name: 'Time' });
const button = (page: Page, name: string) => time(page).getByRole('button', { name, exact: true });

/** Returns the displayed cluster state, without the clock: facts, roles, terms and logs. */
async function pictureOf({ page, facts }: Playground): Promise<string> {
  const logs = page.getByRole('region', { name: 'Logs', exact: true });
  return `${await facts.textContent()}\n${await logs.ariaSnapshot()}`;
}

const clock = async (playground: Playground): Promise<number> => Number.parseFloat(await playground.page.getByTestId('clock').innerText());

test('a step back shows the earlier state; acting there starts a branch, and the old future stays', async ({ page }) => {
  const playground = await FreePlayPage.open(page, { nodes: 3 });
  const leader = await playground.leader();
  await playground.cluster.write('x', '1');
  const future = await playground.cluster.now();
  await button(page, 'Step back').click();
  await expect(page.getByRole('group', { name: 'Timeline' })).toBeVisible();
  await playground.idle();
  const past = await playground.cluster.now();
  expect(past.event).toBeLessThan(future.event);
  expect(past.nodes[leader]?.state).toEqual({});

  await playground.takeSuggestedAction(`Crash ${leader}`);
  const branches = time(page).getByRole('button', { name: /^Branch: / });
  await expect(branches).toHaveAccessibleName(`Branch: crash ${leader}, one of 2`);
  await branches.click();
  await page.getByRole('menuitem', { name: /^main/ }).click();
  await playground.idle();
  await playground.key('End');
  expect(await playground.cluster.now()).toEqual(future);

  for (const visible of [false, true]) {
    await button(page, 'Timeline').click();
    await expect(page.getByRole('group', { name: 'Timeline' })).toBeVisible({ visible });
  }
});

test.describe('with everything shown', { tag: '@full' }, () => {
  test.use({ everything: true });

  test('the clock stops while paused and advances on Play, and Space toggles playback', async ({ page }) => {
    const playground = await Playground.open(page);
    await playground.key('ArrowRight');
    const still = await clock(playground);
    await page.evaluate(() => new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done))));
    expect(await clock(playground)).toBe(still);
    await playground.play();
    await expect.poll(() => clock(playground)).toBeGreaterThan(still);
    await page.keyboard.press('Space');
    await expect(playground.playButton('Play')).toBeVisible();
    await page.keyboard.press('Space');
    await expect(playground.playButton('Pause')).toBeVisible();
  });

  test('at 1×, ten frames of FrameClock play exactly one second, even if the engine is slow', async ({ page }) => {
    const playground = await Playground.open(page);
    await playground.setSpeed('1×');
    const engine = page.workers().find((worker) => worker.url().includes('engineWorker'));
    await assertDefined(engine, 'the engine’s worker').evaluate(() => {
      // A clock that jumps makes the engine use up its real-time budget at once.
      let now = performance.now();
      performance.now = () => (now += 20);
    });
    const frames = await FrameClock.hold(page);
    await playground.play();
    // The first frame only starts the clock.
    await frames.run(1 + 10);
    expect(await playground.cluster.now()).toMatchObject({ time: 1000 });
  });

  test('stepping back shows the earlier state, stepping forward the same later one', async ({ page }) => {
    const playground = await Playground.open(page);
    await playground.elect();
    await playground.send({ key: 'x', value: '1' });
    await playground.idle();
    const pictures: string[] = [];
    const times: number[] = [];
    for (let step = 0; step < 12; step += 1) {
      await button(page, 'Next event').click();
      await playground.idle();
      pictures.push(await pictureOf(playground));
      times.push(await clock(playground));
    }
    expect(new Set(pictures).size).toBeGreaterThan(3);
    for (let step = 10; step >= 0; step -= 1) {
      await button(page, 'Previous event').click();
      await playground.idle();
      expect(await pictureOf(playground)).toBe(pictures[step]);
      expect(await clock(playground)).toBe(times[step]);
    }
    for (let step = 1; step < 12; step += 1) await playground.key('ArrowRight');
    expect(await pictureOf(playground)).toBe(pictures[11]);
    expect(await clock(playground)).toBe(times[11]);
  });

  test('seeking works by Home and End, clicking the time axis, dragging the playhead, and clicking an event in the event list', async ({
    page,
  }) => {
    const playground = await Playground.open(page);
    await playground.elect();
    await playground.key('ArrowRight');
    const end = await pictureOf(playground);
    await playground.key('Home');
    expect(await clock(playground)).toBe(0);
    await expect(playground.fact('term')).toHaveText('0');
    await expect(button(page, 'Previous event')).toHaveAttribute('aria-disabled', 'true');
    await button(page, 'Back to now').click();
    await playground.idle();
    expect(await pictureOf(playground)).toBe(end);
    await expect(button(page, 'Back to now')).toBeHidden();

    const now = await clock(playground);
    const box = await page.getByRole('group', { name: 'Timeline' }).boundingBox();
    const handle = page.getByRole('slider', { name: 'Playhead' });
    const at = await handle.boundingBox();
    if (box === null || at === null) throw new Error('The timeline has no place.');
    const axisY = at.y + at.height / 2;
    await page.mouse.click((box.x + 64 + at.x) / 2, axisY);
    // Scrubbing seeks once per animation frame, so the page may still look idle here.
    await expect.poll(() => clock(playground)).toBeLessThan(now);
    await playground.idle();
    const half = await clock(playground);
    expect(half).toBeGreaterThan(0);
    await expect(handle).toHaveAttribute('aria-valuetext', new RegExp(half.toFixed(3).replace('.', '\\.')));

    await handle.hover();
    await page.mouse.down();
    await page.mouse.move(box.x + 66, axisY, { steps: 4 });
    await page.mouse.up();
    await expect.poll(() => clock(playground)).toBeLessThan(half);
    await expect(playground.fact('leader')).toHaveText('none');
    await playground.key('End');
    expect(await clock(playground)).toBe(now);
    await expect(playground.fact('leader')).toHaveText(/^S\d$/);

    await playground.tab('Events').click();
    await page.getByRole('button', { name: 'Only decisions' }).click();
    const wins = page
      .getByTestId(/^event-\d+$/)
      .filter({ hasText: /leader/i })
      .filter({ hasText: /votes/ })
      .first();
    const when = Number.parseFloat(await wins.innerText());
    await wins.click();
    await playground.idle();
    expect(await clock(playground)).toBe(when);
    await expect(playground.fact('leader')).toHaveText(/^S\d$/);
    await playground.key('ArrowLeft');
    await expect(playground.fact('leader')).toHaveText('none');
  });

  test('acting in the past starts a branch; Undo goes back, and the branch can be chosen again', async ({ page }) => {
    await keepNotices(page);
    const playground = await Playground.open(page);
    const leader = await playground.elect();
    await playground.send({ key: 'x', value: 'first' });
    await playground.cluster.agreement();
    await playground.expectDicts(await playground.nodes(), 'x', 'first');
    await playground.key('ArrowRight');
    const future = await pictureOf(playground);
    await playground.key('Home');
    await playground.cluster.leader();
    await playground.idle();
    const there = await pictureOf(playground);

    await playground.key('c');
    await playground.expectRole(leader, 'down');
    await expect(playground.messages).toContainText('new branch. The old future is still there');
    const branches = time(page).getByRole('button', { name: /^Branch: / });
    await expect(branches).toHaveAccessibleName(`Branch: crash ${leader}, one of 2`);
    await playground.messages.getByRole('button', { name: 'Undo' }).click();
    await expect(branches).toHaveAccessibleName('Branch: main, one of 2');
    await playground.idle();
    expect(await pictureOf(playground)).toBe(there);
    await playground.key('End');
    expect(await pictureOf(playground)).toBe(future);

    await branches.click();
    await page.getByRole('menuitem', { name: new RegExp(`^crash ${leader} at`) }).click();
    await playground.expectRole(leader, 'down');
    await expect(branches).toHaveAccessibleName(`Branch: crash ${leader}, one of 2`);
  });

  test('with a manual network, a branch from the past omits the scenario’s later steps', async ({ page }) => {
    await keepNotices(page);
    const playground = await Playground.open(page);
    const steps = [{ campaign: 'S1' }, { settle: true }, { propose: { to: 'S1', set: ['x', '1'] } }, { settle: true }];
    await playground.openFile(
      'manual.json',
      JSON.stringify({ version: 1, cluster: { nodes: ['S1', 'S2', 'S3'] }, network: { mode: 'manual' }, steps }),
    );
    await playground.idle();
    await playground.cluster.leader();
    await expect(playground.dict('S1', 'x')).toHaveCount(0);
    await playground.crash('S1');
    await expect(playground.messages).toContainText('new branch');
    await expect(playground.cell('S1', 2)).toHaveCount(0);
    await expect(playground.fact('leader')).toHaveText('none');
  });

  test('while paused, the stage and the inspector show the same election countdown for each follower', async ({ page }) => {
    const playground = await Playground.open(page);
    const leader = await playground.elect();
    await playground.idle();
    const followers = (await playground.nodes()).filter((node) => node !== leader);
    for (const node of followers) {
      await playground.select(node);
      const head = playground.inspector.getByText(/^times out in \d+ ms/);
      const told = /in \d+ ms/.exec(await head.innerText())?.[0];
      await expect(page.getByTestId(`node-${node}`)).toContainText(`times out ${told}`);
    }
  });

  test('rendering a step takes fewer than 80,000 function calls on average', async ({ page }) => {
    const playground = await Playground.open(page);
    const steps = 10;
    // Warm up, so that lazy-loaded parts aren't counted.
    for (let step = 0; step < steps; step += 1) await playground.key('ArrowRight');
    const browser = await page.context().newCDPSession(page);
    await browser.send('Profiler.enable');
    await browser.send('Profiler.startPreciseCoverage', { callCount: true });
    for (let step = 0; step < steps; step += 1) await playground.key('ArrowRight');
    const { result } = await browser.send('Profiler.takePreciseCoverage');
    const calls = result
      .filter(({ url }) => url.startsWith('http'))
      .flatMap(({ functions }) => functions.map(({ ranges }) => ranges[0]?.count ?? 0));
    // A step takes about 30,000 calls, or 165,000 if the layout components re-render too.
    expect(calls.reduce((sum, count) => sum + count, 0) / steps).toBeLessThan(80_000);
  });
});

test.describe('on a touch screen', { tag: '@full' }, () => {
  test.use({ everything: true, hasTouch: true });

  for (const [control, role, name] of [
    ['the timeline’s axis', 'slider', 'Playhead'],
    ['the closed time bar', 'slider', 'Playhead'],
    ['a divider', 'separator', 'Width of the stage'],
  ] as const)
    test(`a second finger doesn’t take over ${control}`, async ({ page }) => {
      const playground = await Playground.open(page);
      await playground.elect();
      if (control === 'the closed time bar') await button(page, 'Timeline').tap();
      const fingers = await Fingers.on(page);
      const target = page.getByRole(role, { name });
      const { x, y } = await centerOf(target);
      await fingers.press({ x, y });
      await fingers.moveBy(-30, 0);
      await playground.idle();
      const value = await target.getAttribute('aria-valuenow');
      await fingers.press(role === 'slider' ? { x: x - 60, y } : { x: x - 30, y: y + 60 }, 1);
      await fingers.moveBy(-400, 0, 1);
      await fingers.liftAll();
      await playground.idle();
      expect(await target.getAttribute('aria-valuenow')).toBe(value);
    });

  test('a finger that lands 10 px beside a divider drags it', async ({ page }) => {
    await Playground.open(page);
    const fingers = await Fingers.on(page);
    const divider = page.getByRole('separator', { name: 'Width of the stage' });
    const { x, y } = await centerOf(divider);
    await fingers.drag({ x: x - 10, y }, -50, 0);
    await expect.poll(async () => (await centerOf(divider)).x).toBeLessThan(x - 30);
  });

  test('the timeline still follows the playhead after a touch with a hand resting elsewhere', async ({ page }) => {
    const playground = await Playground.open(page);
    await playground.cluster.run(5000);
    const fingers = await Fingers.on(page);
    const playhead = page.getByRole('slider', { name: 'Playhead' });
    const middle = await centerOf(page.getByRole('group', { name: 'Timeline', exact: true }));
    await fingers.press({ x: 150, y: 450 }, 1);
    await fingers.press(middle);
    await fingers.liftAll();
    await playground.key('Home');
    // The axis is back at the start only if a tap on it seeks to an early time.
    await page.touchscreen.tap(middle.x, (await centerOf(playhead)).y);
    await expect(playhead).not.toHaveAttribute('aria-valuenow', '0');
    expect(Number(await playhead.getAttribute('aria-valuenow'))).toBeLessThan(2000);
  });
});
