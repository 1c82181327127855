/**
 * Checks that all UI text comes from the message modules in src/i18n/, by switching to a pseudo-language that puts every message
 * in brackets, and that the page works while the browser translates it.
 */
import { timelineLegendWords } from '../src/i18n/en/timelineLegendWords.ts';
import { courseLessons } from '../src/scenarios/course.ts';
import { imitateBrowserTranslation } from './support/browserTranslation.ts';
import { mouseInput, openLesson, playLesson } from './support/lessons.ts';
import { Playground } from './support/playground.ts';
import { expect, type Page, test } from './support/test.ts';
import { findUntranslatedTexts } from './support/untranslatedTexts.ts';
import { Visitor } from './support/visitor.ts';

/** Text that needs no translation: a shortcut, a key from the run, and units. */
const data = /^(\(Ctrl\+K\)|[\d–]+ ms|x|ms|s|kB)$/;

/** The number of hard-coded strings allowed on the first screen. Never raise it. */
const STILL_OUTSIDE = 1;

test.describe('with everything shown', { tag: '@full' }, () => {
  test.use({ everything: true });

  test('the pseudo-locale covers the first screen (within an allowance), properties, lessons and stories', async ({ page }) => {
    await page.goto('./?lang=en-XA');
    // Wait for the lazy-loaded parts of the first screen.
    await page.waitForLoadState('networkidle');
    await expect(page.getByRole('heading', { level: 2 }).first()).toContainText('⟦');
    await expect(page.locator('html')).toHaveAttribute('data-idle', 'true');
    await expect(page.getByRole('grid')).toBeVisible();
    const outside = await findUntranslatedTexts(page, data);
    expect(outside.length, `outside of src/i18n:\n${outside.join('\n')}`).toBeLessThanOrEqual(STILL_OUTSIDE);

    // The invariants' sentences come from the checkers, and are translated where they are shown.
    await page.getByTestId('invariants-pill').press('Enter');
    await expect(page.locator('body')).toContainText('⟦Á térm háš át móšt óñé léádér');

    // Lessons and stories come in the page's language too.
    await page.goto('./?lang=en-XA#lesson=handing-over');
    await expect(page.locator('body')).toContainText('⟦S1 léádš térm 1, áñd áll lógš');
    await page.goto('./?lang=en-XA#scenario=first-election&at=a');
    await expect(page.locator('body')).toContainText('⟦S3 štártš térm 1');
  });
});

/**
 * Returns the page's text, except for announcements and drawings, which depend on real time. So does the timeline's key, which lists
 * the marks in view: how far the timeline has panned depends on which frames were painted.
 */
function settledText(page: Page): Promise<string> {
  return page.locator('#root').evaluate((root, key) => {
    const copy = root.cloneNode(true) as Element;
    copy.querySelectorAll(`.spoken, svg, [aria-label="${key}"]`).forEach((element) => element.remove());
    return copy.textContent;
  }, timelineLegendWords.markKey);
}

test.describe('translated by the browser', { tag: '@full' }, () => {
  test.use({ fresh: true });

  test('a lesson can be played to its end', async ({ page }) => {
    await imitateBrowserTranslation(page);
    const visitor = await Visitor.arrive(page, mouseInput);
    for (const lesson of courseLessons.slice(0, 1)) {
      await openLesson(visitor, lesson);
      await playLesson(visitor, lesson);
    }
    await expect(page.locator('h2 font').first()).toBeVisible();
  });

  test('the panels keep saying what they say without translation', async ({ page, browser }) => {
    await imitateBrowserTranslation(page);
    const plain = await browser.newPage();
    const playgrounds = [await Playground.open(page), await Playground.open(plain)];
    for (const step of [{ campaign: 'S1' }, { propose: { to: 'S1', set: ['x', 'apple'] } }, { crash: 'S1' }] as const) {
      for (const playground of playgrounds) {
        await playground.cluster.step(step);
        await playground.cluster.run(600);
      }
      await expect(async () => expect(await settledText(page)).toBe(await settledText(plain))).toPass({ timeout: 60_000 });
    }
    await expect(page.locator('h2 font').first()).toBeVisible();

    await test.step('Firefox instead reuses the nodes, and may reorder or drop them', async () => {
      const restored = await plain.getByRole('region', { name: 'Now' }).evaluate((column) =>
        [...column.querySelectorAll('p, div')].map((element) => {
          const before = element.innerHTML;
          const children = [...element.childNodes];
          children.forEach((child) => child.remove());
          for (const child of children) if (child instanceof Text) child.data = 'translated';
          element.append(...children.slice(1).reverse());
          element.appendChild(new Text());
          return { before, after: element.innerHTML };
        }),
      );
      expect(restored.length).toBeGreaterThan(3);
      expect(restored.filter(({ before, after }) => before !== after)).toEqual([]);
    });

    await test.step('text stays removed outside React, as in the editor’s line numbers', async () => {
      const text = await plain.evaluate(() => {
        const element = document.body.appendChild(document.createElement('div'));
        element.appendChild(new Text('1')).remove();
        element.appendChild(new Text('2'));
        return element.textContent;
      });
      expect(text).toBe('2');
    });
    await plain.close();
  });
});
