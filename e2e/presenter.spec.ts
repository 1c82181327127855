/**
 * Browser tests of presenter mode on a 1280 × 720 projector: a lesson is driven by a clicker and the keyboard, with speaker notes
 * in a second window.
 */
import { expect, type Page, test } from './support/test.ts';
import { accessibilityViolations } from './support/axe.ts';
import { visibleControls } from './support/controls.ts';
import { Playground } from './support/playground.ts';

test.beforeEach(({ page }) => page.setViewportSize({ width: 1280, height: 720 }));

/** Returns the visible texts that are rendered smaller than 16 px. */
const smallTexts = (page: Page): Promise<string[]> =>
  page.evaluate(() => {
    const small: string[] = [];
    const texts = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
    while (texts.nextNode() !== null) {
      const element = texts.currentNode.parentElement;
      const text = texts.currentNode.textContent?.trim() ?? '';
      if (
        element === null ||
        text === '' ||
        !element.checkVisibility({ opacityProperty: true, visibilityProperty: true }) ||
        element.closest('.spoken, style, script, title') !== null
      )
        continue;
      const zoom = (element as Element & { currentCSSZoom: number }).currentCSSZoom;
      const size = parseFloat(getComputedStyle(element).fontSize) * zoom;
      if (size < 16) small.push(`${text.slice(0, 40)}: ${size}`);
    }
    return small;
  });

test('a presented lesson has large text, advances with PageDown, and records a show of hands', async ({ page }) => {
  const playground = await Playground.openDefault(page, './#lesson=figure-8&at=1');
  await expect(page.getByRole('region', { name: 'Lesson' })).toBeVisible();
  await page.getByRole('banner').getByRole('button', { name: 'More' }).click();
  await page.getByRole('menuitem', { name: /^Present/ }).click();
  const slide = page.getByRole('region', { name: 'Slide' });
  for (const says of ['Three leaders, one after the other', 'S1 leads again, in term 4.']) {
    await expect(slide).toContainText(says);
    await playground.idle();
    await page.keyboard.press('PageDown');
  }
  await expect(slide).toContainText('Can entry 2 still disappear?');
  await playground.idle();
  expect(await smallTexts(page)).toEqual([]);
  await expect(page.getByRole('region', { name: 'Logs' })).toBeVisible();
  await page.keyboard.type('417');
  await expect(slide).toContainText('17 hands');
  await page.keyboard.type('b3a2');
  await expect(slide.getByRole('listitem')).toHaveText([/^A.*2$/, /^B.*3$/, /^C\D*/, /^D.*17$/]);
  expect((await visibleControls(page)).slice(14)).toEqual([]);
  const blank = page.getByRole('button', { name: 'The screen is blank.' });
  await page.keyboard.type('bb');
  await expect(blank).toBeVisible();
  await page.keyboard.press('b');
  await expect(blank).toBeHidden();
  await expect(slide).toContainText('22 hands');
  await page.getByRole('button', { name: 'Back', exact: true }).click();
  await expect(slide).toContainText('S1 leads again, in term 4.');
});

test('numeric answer options are labelled, and the logs stay closed until L is pressed', { tag: '@full' }, async ({ page }) => {
  const playground = await Playground.openDefault(page, './#lesson=first-election&at=4');
  await expect(page.getByRole('region', { name: 'Lesson' })).toBeVisible();
  await page.keyboard.press('Shift+P');
  const slide = page.getByRole('region', { name: 'Slide' });
  await expect(slide).toBeVisible();
  await playground.idle();
  await page.getByRole('button', { name: 'Next' }).click();
  await expect(slide.getByRole('button', { name: /^[A-D], S1: 1, S2: 3/ })).toBeVisible();
  await expect(page.getByRole('button', { name: 'Find out' })).toBeVisible();
  await expect(page.getByRole('banner').getByRole('navigation').getByRole('button')).toHaveText(['Notes', 'Help']);
  const logs = page.getByRole('region', { name: 'Logs' });
  await expect(logs).toBeHidden();
  await page.keyboard.press('l');
  await expect(logs).toBeVisible();
});

test('Figure 8 is presented to the end, and the notes window follows and controls it', { tag: '@full' }, async ({ page }) => {
  test.slow();
  const playground = new Playground(page);
  await page.goto('./#lesson=figure-8&at=1');
  await expect(page.getByRole('region', { name: 'Lesson' })).toContainText('Three leaders, one after the other');
  await page.keyboard.press('Shift+P');
  const slide = page.getByRole('region', { name: 'Slide' });
  const on = async (says: string): Promise<void> => {
    await page.keyboard.press('PageDown');
    await expect(slide).toContainText(says);
    await playground.idle();
    expect(await smallTexts(page), says).toEqual([]);
  };
  await expect(slide).toContainText('Three leaders, one after the other');
  const opened = page.waitForEvent('popup');
  await page.keyboard.press('n');
  const notes = await opened;
  await expect(notes.getByRole('main')).toContainText('Three leaders, one after the other');
  expect(notes.workers()).toEqual([]);

  await on('S1 leads again, in term 4.');
  await on('Can entry 2 still disappear?');
  await expect(notes.getByRole('row', { name: /^D, right/ })).toContainText('S5 replaces it.');
  await page.keyboard.press('d');
  await page.keyboard.type('17');
  await expect(slide).toContainText('17 hands');
  await expect(notes.getByRole('main')).toContainText('Hands 0, 0, 0, 17.');
  expect(await accessibilityViolations(page)).toEqual([]);
  await on('Gone, with every disk intact.');
  await expect(slide).toContainText('Answer D · Yes, with every disk intact.');
  await expect(notes.getByRole('rowheader', { name: 'right', exact: true })).toBeVisible();
  await on('Now save entry 2.');
  await page.keyboard.press('PageDown');
  await expect(slide.getByRole('checkbox', { name: 'The leader commits entry 2 with it' })).toBeChecked();
  await on('This time S1, S2 and S3 also have an entry 3');

  // Control the presentation from the notes window.
  await notes.keyboard.press('PageDown');
  await expect(slide).toContainText('What will S2 and S3 say this time?');
  await notes.getByRole('button', { name: 'Blank' }).click();
  await expect(page.getByRole('button', { name: 'The screen is blank.' })).toBeVisible();
  await notes.getByRole('button', { name: 'Light' }).click();
  await on('two of five isn’t a majority');
  await on('A majority isn’t enough.');
  await expect(slide).toContainText('Next: Late messages.');

  await page.keyboard.press('Escape');
  await expect(page.getByRole('region', { name: 'Lesson' })).toBeVisible();
  await expect(notes.locator('[aria-live]')).toContainText('The presentation has ended');
});

test('a presented comparison shows both clusters’ headlines and one slide', { tag: '@full' }, async ({ page }) => {
  await page.goto('./#comparison=pre-vote');
  await expect(page.getByRole('region', { name: /^Cluster B/ })).toBeVisible();
  await page.keyboard.press('Shift+P');
  await expect(page.getByRole('region', { name: 'Slide' })).toBeVisible();
  await page.keyboard.press('PageDown');
  for (const name of [/^Cluster A/, /^Cluster B/]) await expect(page.getByRole('region', { name })).toContainText('S1 leads term 1.');
  await expect(page.getByRole('region', { name: 'Slide' })).toBeVisible();
  expect(await smallTexts(page)).toEqual([]);
});

test('hands are counted with mouse and keyboard together, and stay while the answer plays', { tag: '@full' }, async ({ page }) => {
  const playground = await Playground.openDefault(page, './#lesson=first-election&at=1');
  await expect(page.getByRole('region', { name: 'Lesson' })).toBeVisible();
  await page.keyboard.press('Shift+P');
  const slide = page.getByRole('region', { name: 'Slide' });
  await expect(slide).toContainText('so S3 leads term 1');
  await playground.idle();
  await page.getByRole('slider').click({ position: { x: 20, y: 20 } });
  await expect(slide).not.toContainText('so S3 leads term 1');

  await page.getByRole('button', { name: 'Next' }).click();
  await expect(slide).toContainText('Here is a later election');
  await playground.idle();
  await page.getByRole('button', { name: 'Next' }).click();
  await expect(slide).toContainText('Who will lead term 2?');
  await page.keyboard.type('a12\n');
  await slide.getByRole('button', { name: /^D, no node/ }).click();
  await page.keyboard.type('15\n');
  const counts = [/^AS112$/, /^BS2$/, /^CS3$/, /^Dno node15$/];
  await expect(slide.getByRole('listitem')).toHaveText(counts);

  // Without animation frames, the answer starts to play and never ends.
  await page.emulateMedia({ reducedMotion: 'no-preference' });
  await page.evaluate(() => void (window.requestAnimationFrame = () => 0));
  await page.keyboard.press('PageDown');
  await expect(page.getByRole('banner')).toContainText('3 of 5');
  await expect(slide.getByRole('listitem')).toHaveText(counts);
});

test('the answer’s slide compares the second vote with the first', { tag: '@full' }, async ({ page }) => {
  const playground = await Playground.openDefault(page, './#lesson=figure-8&at=2');
  await expect(page.getByRole('region', { name: 'Lesson' })).toBeVisible();
  await page.keyboard.press('Shift+P');
  const slide = page.getByRole('region', { name: 'Slide' });
  await expect(slide).toContainText('S1 leads again');
  await playground.idle();
  await page.keyboard.press('PageDown');
  await expect(slide).toContainText('Can entry 2 still disappear?');
  await page.keyboard.type('a12d8va3d18');
  await page.keyboard.press('PageDown');
  await expect(slide.getByText('18 of 21 got it right. In the vote before, 8 of 20 did.')).toBeInViewport({ ratio: 1 });
  await expect(page.getByText('was entry 2 until')).toHaveCount(2);
  expect(await smallTexts(page)).toEqual([]);
});

test('a reload keeps the open question, and then its answer', { tag: '@full' }, async ({ page }) => {
  const playground = await Playground.openDefault(page, './#lesson=cut-in-two&at=4');
  await playground.chooseFromMore('Present to a room');
  const slide = page.getByRole('region', { name: 'Slide' });
  await expect(slide).toContainText('Nine nodes');
  for (const text of ['Which group can finish a write?', 'No group has five nodes.']) {
    await playground.key('PageDown');
    await expect(slide).toContainText(text);
    await page.reload();
    await expect(slide).toBeVisible();
    await playground.idle();
    await expect(slide).toContainText(text);
  }
  expect(await page.getByRole('button', { name: 'Start afresh' }).count()).toBe(0);
});

test('a presented failure fits a small projector, and the code doesn’t repeat it', { tag: '@full' }, async ({ page }) => {
  await page.setViewportSize({ width: 1024, height: 768 });
  const playground = new Playground(page);
  await page.goto('./#write=forgotten');
  await expect(page.locator('.cm-content')).toBeFocused();
  await expect(page.getByRole('banner')).toContainText('Part 5');
  await playground.chooseFromMore('Present to a room');
  await expect(page.getByRole('region', { name: 'Slide' })).toContainText('tests pass');
  await playground.key('PageDown');
  const headline = page.locator('[data-headline]:has([data-tone=bad])');
  await expect(headline).toBeInViewport({ ratio: 0.99 });
  await expect.soft(page.getByRole('definition').last()).toBeInViewport({ ratio: 0.99 });
  const code = page.locator('section:has(.cm-content)').last();
  await expect(code).toContainText('Commit Rule');
  await expect(code).not.toContainText('by counting its copies');
});

test('the screen is kept on while presenting, also after the tab was hidden', { tag: '@full' }, async ({ page }) => {
  await Playground.openDefault(page, './#lesson=first-election');
  // A headless browser has no screen to keep on.
  const locks = await page.evaluateHandle(() => {
    const held = new Set<object>();
    const request = () => {
      const lock: object = { release: () => held.delete(lock) };
      held.add(lock);
      return Promise.resolve(lock);
    };
    Object.assign(navigator.wakeLock, { request });
    return held;
  });
  const countLocks = () => locks.evaluate((held) => held.size);
  const hideAndShow = () =>
    locks.evaluate((held) => {
      held.clear();
      document.dispatchEvent(new Event('visibilitychange'));
    });
  await page.keyboard.press('Shift+P');
  await expect.poll(countLocks).toBe(1);
  await hideAndShow();
  expect(await countLocks()).toBe(1);
  await page.keyboard.press('Escape');
  await expect.poll(countLocks).toBe(0);
  await hideAndShow();
  expect(await countLocks()).toBe(0);
});

test.describe('with motion', { tag: '@full' }, () => {
  test.use({ reducedMotion: 'no-preference' });

  test('a message’s label isn’t cut off by the edge of a narrow stage', async ({ page }) => {
    const playground = await Playground.openDefault(page, './#lesson=who-may-win');
    await expect(page.getByRole('region', { name: 'Lesson' })).toBeVisible();
    await playground.key('Shift+P');
    const slide = page.getByRole('region', { name: 'Slide' });
    await expect(slide).toBeVisible();
    await playground.idle();
    while (!(await slide.innerText()).includes('S2 says no, S3 says yes')) await playground.key('PageDown');
    const overhang = (label: SVGElement): number =>
      label.getBoundingClientRect().right - (label.ownerSVGElement?.getBoundingClientRect().right ?? 0);
    expect(await page.getByText('no match at 3').evaluate(overhang)).toBeLessThanOrEqual(0);
  });
});

test.describe('on a touch screen', { tag: '@full' }, () => {
  test.use({ hasTouch: true });

  test('a finger takes back a hand from any answer', async ({ page }) => {
    const playground = await Playground.openDefault(page, './#lesson=first-election&at=2');
    await expect(page.getByRole('region', { name: 'Lesson' })).toBeVisible();
    await playground.key('Shift+P');
    const slide = page.getByRole('region', { name: 'Slide' });
    await expect(slide).toContainText('Here is a later election');
    await playground.idle();
    await page.getByRole('button', { name: 'Next' }).tap();
    const answers = slide.getByRole('listitem');
    for (const i of [0, 1]) await answers.nth(i).getByRole('button').tap();
    await expect(answers.getByRole('button')).toHaveCount(6);
    await answers.first().getByRole('button').last().tap();
    await expect(answers).toHaveText([/^AS10?$/, 'BS21', 'CS3', 'Dno node']);
  });
});

test('a question keeps its introduction only while the answers fit too', { tag: '@full' }, async ({ page }) => {
  const playground = await Playground.openDefault(page, './#lesson=who-may-win&at=1');
  await expect(page.getByRole('region', { name: 'Lesson' })).toBeVisible();
  await page.keyboard.press('Shift+P');
  const slide = page.getByRole('region', { name: 'Slide' });
  const introduction = slide.getByText(await slide.getByRole('paragraph').innerText());
  await playground.idle();
  await page.keyboard.press('PageDown');
  await expect(slide.getByText('Press a letter')).toBeInViewport({ ratio: 1 });
  await expect(introduction).toBeHidden();
  await page.setViewportSize({ width: 1280, height: 1024 });
  await expect(introduction).toBeInViewport({ ratio: 1 });
  await expect(slide.getByText('Press a letter')).toBeInViewport({ ratio: 1 });
  expect(await smallTexts(page)).toEqual([]);
});

test('Figure 8’s slide shows the first entry and the replaced ones together', { tag: '@full' }, async ({ page }) => {
  await Playground.openDefault(page, './#lesson=figure-8&at=3');
  await expect(page.getByRole('region', { name: 'Lesson' })).toBeVisible();
  await page.keyboard.press('Shift+P');
  await expect(page.getByRole('region', { name: 'Slide' })).toBeVisible();
  const logs = page.getByRole('grid');
  await expect(logs.getByText('was entry 2 until').first()).toBeInViewport({ ratio: 1 });
  await expect(logs.getByRole('columnheader')).toHaveText([/^index/, /1$/, /2$/]);
  await expect(logs).toHaveJSProperty('scrollLeft', 0);
});
