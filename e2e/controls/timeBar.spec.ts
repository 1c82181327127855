/** Browser tests of the timeline's gestures, the playback controls and the frame around them. In the default run, S2 leads term 1. */
import { FreePlayPage } from '../support/freePlayPage.ts';
import { keepNotices } from '../support/notices.ts';
import { centerOf, Playground, SPEED_BUTTON } from '../support/playground.ts';
import { expect, type Locator, type Page, test } from '../support/test.ts';

const button = (within: Page | Locator, name: string | RegExp) => within.getByRole('button', { name, exact: true });
const timelineOf = (page: Page) => page.getByRole('group', { name: 'Timeline', exact: true });

/** Returns the timeline's scale in px per ms, and the viewport x of time 0. */
function viewOf(page: Page): Promise<{ scale: number; origin: number }> {
  return timelineOf(page).evaluate((element) => ({
    scale: Number(element.style.getPropertyValue('--k')),
    origin: Number(element.style.getPropertyValue('--x')) + element.getBoundingClientRect().x,
  }));
}

async function drag(page: Page, from: Locator, dx: number, dy = 0): Promise<void> {
  const { x, y } = await centerOf(from);
  await page.mouse.move(x, y);
  await page.mouse.down();
  await page.mouse.move(x + dx, y + dy, { steps: 2 });
  await page.mouse.up();
}

test.describe('with everything shown', { tag: '@full' }, () => {
  test.use({ everything: true });

  test('the timeline selects what is clicked, zooms and pans', async ({ page }) => {
    const playground = await Playground.open(page);
    const timeline = timelineOf(page);
    const title = playground.inspector.getByRole('heading', { level: 2 });
    await playground.elect();
    const crash = await playground.cluster.crash('S5');
    await playground.cluster.run(300);
    const { scale, origin } = await viewOf(page);
    const { y } = await centerOf(button(timeline, /^S5, /));
    const zoom = async () => (await viewOf(page)).scale / scale;
    const position = async () => (await viewOf(page)).origin;
    await test.step('a lane’s label, a mark, a message and an empty place', async () => {
      await button(timeline, /^S3, /).click();
      await expect(title).toHaveText('S3, follower in term 1');
      await page.mouse.move(origin + crash.time * scale, y);
      await expect(timeline.getByText(/S5 crashes/).last()).toBeVisible();
      await page.mouse.click(origin + crash.time * scale, y);
      await expect(title).toContainText('S5 crashes');
      // S2's vote request passes between the last two lanes at 210 ms.
      await page.mouse.click(origin + 210 * scale, y - 8);
      await expect(title).toContainText('RequestVote');
      await page.mouse.click(origin + 100 * scale, y);
      await expect(page.getByTestId('clock')).toContainText(/0\.(099|100)/);
    });
    await test.step('the keys of the playhead', async () => {
      for (const [key, event] of [
        ['ArrowRight', 1],
        ['ArrowUp', 2],
        ['ArrowLeft', 1],
        ['ArrowUp', 2],
        ['ArrowDown', 1],
        ['Home', 0],
      ] as const) {
        await timeline.getByRole('slider').press(key);
        await playground.idle();
        expect((await playground.cluster.now()).event, key).toBe(event);
      }
    });
    await test.step('zoom buttons', async () => {
      await button(timeline, 'Zoom in').click();
      await expect.poll(zoom).toBeCloseTo(1.5);
      await button(timeline, 'Zoom out').click();
      await expect.poll(zoom).toBeCloseTo(1);
    });
    await test.step('a drag beyond the start doesn’t affect the next drag', async () => {
      await drag(page, timeline, 300);
      await drag(page, timeline, -150);
      await expect.poll(position).toBeLessThan(origin - 50);
    });
    await test.step('the wheel pans and zooms', async () => {
      const before = await position();
      await page.mouse.wheel(40, 0);
      await expect.poll(position).toBeCloseTo(before - 40);
      await page.mouse.wheel(0, -500);
      await expect.poll(zoom).toBeCloseTo(2);
    });
  });

  test('dividers are dragged and reset, and the time bar’s notices act', async ({ page }) => {
    await keepNotices(page);
    const playground = await Playground.open(page);
    await playground.elect();
    await playground.select('S1');
    for (const [name, dx, dy] of [
      ['Width of the text column', 60, 0],
      ['Width of the stage', -60, 0],
      ['Height of the timeline', 0, -60],
    ] as const) {
      await test.step(name, async () => {
        const divider = page.getByRole('separator', { name });
        const from = await centerOf(divider);
        const moved = () => centerOf(divider).then(({ x, y }) => x - from.x + y - from.y);
        await drag(page, divider, dx, dy);
        await expect.poll(moved).toBeCloseTo(dx + dy, -1);
        await divider.dblclick();
        await expect.poll(moved).toBe(0);
      });
    }
    await test.step('with no election ahead, the notice crashes the leader', async () => {
      await playground.stepBy('election');
      await button(page, 'Next election').click();
      await button(page.getByRole('alert'), 'Crash S2').click();
      await playground.expectRole('S2', 'down');
    });
    await test.step('Undo after a change of branch', async () => {
      await playground.key('Home');
      await playground.crash('S3');
      const before = await playground.cluster.run(300);
      await button(page, /^Branch: /).click();
      await page.getByRole('menuitem', { name: /^main/ }).click();
      await expect(button(page, /^Branch: main/)).toBeVisible();
      await button(playground.messages.getByRole('listitem').filter({ hasText: 'main' }), 'Undo').click();
      await expect.poll(() => playground.cluster.now()).toEqual(before);
    });
  });
});

test('slow playback skips a wait, and the leader’s knowledge and the help open and close', { tag: '@full' }, async ({ page }) => {
  const playground = await FreePlayPage.open(page);
  await playground.elect();
  await test.step('the slowest speed offers to skip to the next event', async () => {
    await button(page, SPEED_BUTTON).click();
    await page.getByRole('slider', { name: 'Speed' }).press('Home');
    await expect(button(page, SPEED_BUTTON)).toHaveAccessibleName('1/1000 speed');
    await page.keyboard.press('Escape');
    const skip = button(page, 'Skip to the next event');
    await playground.playUntil(
      () => skip.isVisible(),
      undefined,
      async () => {
        await skip.click();
        await playground.playButton('Pause').click();
      },
    );
    await expect(playground.node('S2')).toContainText('heartbeat now');
  });
  await test.step('what the leader knows', async () => {
    await button(page, 'Logs').click();
    for (const visible of [true, false]) {
      await button(page, 'More views').click();
      await page.getByRole('menuitem', { name: 'What the leader knows' }).click();
      await expect(page.getByText('copies S2 knows')).toBeVisible({ visible });
    }
  });
  await test.step('the help on the marks', async () => {
    const help = page.getByRole('dialog', { name: 'What the marks mean' });
    for (const target of [button(help, /^Close/), help.getByRole('listitem').first(), button(help, /^More help/)]) {
      await page.keyboard.press('?');
      await target.click();
      await expect(help).toBeHidden();
    }
    await expect(page.getByRole('dialog')).toHaveAccessibleName('How this page works');
  });
});
