/** Browser tests of a comparison on a phone. */
import { expect, test } from './support/test.ts';
import { visibleControls } from './support/controls.ts';
import { FrameClock } from './support/frameClock.ts';
import { Fingers } from './support/fingers.ts';
import { centerOf, Playground } from './support/playground.ts';

test('on a phone the two clusters are stacked, with one metric each', { tag: '@full' }, async ({ page }) => {
  const playground = await Playground.openDefault(page, './#comparison=pre-vote');
  const a = page.getByRole('region', { name: 'Cluster A, PreVote off' });
  const b = page.getByRole('region', { name: 'Cluster B, PreVote on' });
  await expect(b).toBeVisible();
  await playground.idle();
  await playground.key('End');
  await playground.idle();
  await expect(a.getByRole('heading', { name: /^S5 leads term \d\.$/ })).toBeInViewport();
  await expect(b.getByRole('heading', { name: 'S1 leads term 1.' })).toBeInViewport();
  await expect(page.locator('[data-metric]')).toHaveText(['Leaders elected 2', 'Leaders elected 1']);
  expect((await b.boundingBox())?.x).toBe((await a.boundingBox())?.x);
  expect((await visibleControls(page)).slice(10)).toEqual([]);

  await playground.chooseFromMore('All metrics and the timeline');
  await expect(page.getByRole('row', { name: 'Leaders elected' }).getByRole('cell')).toHaveText(['2', '1']);
  await page.getByRole('slider', { name: 'Playhead' }).press('Home');
  await expect(page.getByRole('row', { name: 'Leaders elected' }).getByRole('cell')).toHaveText(['0', '0']);
  const [content, window] = await page.evaluate(() => [document.documentElement.scrollWidth, innerWidth]);
  expect(content).toBeLessThanOrEqual(window ?? 0);
  await page.getByRole('button', { name: 'Back to the clusters' }).tap();
  await expect(b).toBeVisible();
});

test('on a phone the stage shows what the story of two clusters says', { tag: '@full' }, async ({ page }) => {
  const playground = await Playground.openDefault(page, './#scenario=lost-quorum-split&at=c');
  await expect(page.locator('[data-headline]')).toHaveText(/^State Machine Safety was violated at event \d+\.$/);
  await expect(page.locator('[data-mark=squares]')).toHaveText(['x = 1', 'x = 1', 'x = 2']);
  await expect(playground.node('S2')).toContainText('thinks it’s a member');
  const blame = page.getByRole('region', { name: 'Story' }).getByText('starting S1 and S2 from their old disks');
  await expect(blame).toHaveCount(1);
  await page.reload();
  await expect(blame).toHaveCount(1);
  await playground.idle();
  await playground.key('ArrowLeft');
  await expect(page.getByText('By the end of this chapter:')).toBeVisible();
  await page.getByRole('button', { name: 'Logs' }).tap();
  await expect(page.getByRole('list', { name: 'Key' })).toContainText('cfg 1v: a change to 1 voter');
});

for (const [when, keys] of [
  ['before', ['End', 'ArrowLeft']],
  ['after', ['End']],
] as const) {
  test(`a crash ${when} the end of a comparison brings up Play and the suggested actions`, { tag: '@full' }, async ({ page }) => {
    const playground = await Playground.openDefault(page, './#comparison=pipelining');
    const title = page.getByRole('heading', { name: 'Messages in flight: no limit' });
    expect(
      await title.evaluate((each) => Math.max(each.scrollWidth - each.clientWidth, each.scrollHeight - each.clientHeight)),
    ).toBeLessThan(3);
    for (const key of keys) {
      await playground.idle();
      await playground.key(key);
    }
    await playground.idle();
    const column = page.getByRole('region', { name: 'Comparison' });
    await expect(column.getByRole('group', { name: 'Your turn' })).toBeHidden();
    await playground.cluster.crash('S2');
    const crashed = page.getByRole('button', { name: /^S2, down/ });
    await expect(crashed).toHaveCount(2);
    await expect(column.getByRole('button', { name: 'Play', exact: true })).toBeInViewport({ ratio: 1 });
    const restart = column.getByRole('button', { name: 'Restart S2' });
    await playground.waitUntilClickable(restart);
    await restart.tap();
    await expect(crashed).toHaveCount(0);
  });
}

test.describe('with motion', { tag: '@full' }, () => {
  test.use({ reducedMotion: 'no-preference' });

  test('a chapter of a comparison can be paused and resumed', async ({ page }) => {
    const playground = await Playground.openDefault(page, './#comparison=pre-vote');
    const column = page.getByRole('region', { name: 'Comparison' });
    const button = (name: string) => column.getByRole('button', { name, exact: true });
    await expect(button('Start')).toBeVisible();
    await playground.idle();
    const frames = await FrameClock.hold(page);
    await button('Start').tap();
    await frames.runUntil(() => column.getByText('Still playing').isVisible());
    await expect(button('Pause')).toBeInViewport({ ratio: 1 });
    expect((await visibleControls(page)).slice(10)).toEqual([]);
    await button('Pause').tap();
    await expect(column).toContainText('Paused partway');
    await playground.chooseFromMore('All metrics and the timeline');
    await expect(page.getByRole('slider', { name: 'Playhead' })).toBeVisible();
    await expect(page.getByRole('button', { name: 'Play', exact: true })).toHaveCount(1);
    await page.getByRole('button', { name: 'Back to the clusters' }).tap();
    await button('Play').tap();
    await expect(column).toContainText('Still playing');
    await frames.runUntil(() => button('Next').isVisible());
    await expect(column.getByRole('heading', { name: 'S5 is cut off' })).toBeVisible();
    await expect(column.getByRole('progressbar')).toBeHidden();
  });
});

test('two fingers zoom the timeline, and leave the playhead where it was', { tag: '@full' }, async ({ page }) => {
  const playground = await Playground.openDefault(page, './#comparison=pre-vote');
  await expect(page.getByRole('region', { name: 'Cluster B, PreVote on' })).toBeVisible();
  await playground.idle();
  await playground.key('End');
  await playground.chooseFromMore('All metrics and the timeline');
  const slider = page.getByRole('slider', { name: 'Playhead' });
  const time = async () => Number(await slider.getAttribute('aria-valuenow'));
  await expect.poll(time).toBe(2250);
  const fingers = await Fingers.on(page);
  await fingers.pinch(await centerOf(slider), 5);
  await playground.idle();
  await expect.poll(time).toBe(2250);
  await slider.tap();
  await expect.poll(time).toBeLessThan(2250);
  expect(await time()).toBeGreaterThan(1800);
});
