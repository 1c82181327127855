/** Browser tests that play lessons and stories by touch on a phone-sized screen. */
import { expect, test } from './support/test.ts';
import { courseLessons } from '../src/scenarios/course.ts';
import { accessibilityViolations } from './support/axe.ts';
import { touchInput, openLesson, playLesson, scrollToEndOfText } from './support/lessons.ts';
import { Playground } from './support/playground.ts';
import { Visitor } from './support/visitor.ts';

test.use({ contextOptions: { reducedMotion: 'reduce' } });

/** Together, these lessons cover every kind of question. */
for (const id of ['first-election', 'old-leader-returns', 'figure-8']) {
  test(`the lesson ${id} by touch`, { tag: id === 'first-election' ? [] : '@full' }, async ({ page }) => {
    test.slow();
    const lesson = courseLessons.find((each) => each.id === id);
    if (lesson === undefined) throw new Error(`no lesson ${id}`);
    const visitor = await Visitor.arrive(page, touchInput);
    await openLesson(visitor, lesson);
    await playLesson(visitor, lesson);
  });
}

test('a story’s text is below the stage, and Next appears after scrolling to the chapter’s end', { tag: '@full' }, async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 664 });
  const playground = await Playground.openDefault(page, './#scenario=old-leader-returns&at=b');
  const story = page.getByRole('region', { name: 'Story' });
  const button = (name: string) => page.getByRole('button', { name, exact: true });
  await expect(page.getByRole('banner')).toContainText('2 of 4');
  const [stage, text] = [await page.getByRole('region', { name: 'Cluster' }).boundingBox(), await story.boundingBox()];
  expect((stage?.y ?? NaN) + (stage?.height ?? NaN)).toBeLessThanOrEqual(text?.y ?? NaN);
  expect(await accessibilityViolations(page)).toEqual([]);

  await expect(button('Read on')).toBeVisible();
  await scrollToEndOfText(story, touchInput);
  await expect(story.getByRole('listitem').last()).toBeInViewport();
  await button('Next').tap();
  await expect(page.getByRole('banner')).toContainText('3 of 4');
  await expect(story.getByRole('heading', { level: 2 })).toBeInViewport();

  await button('Logs').tap();
  await expect(playground.cell('S1', 3)).toBeVisible();
  await button('Close the side panel').tap();
  await story.getByRole('listitem').getByRole('button').first().tap();
  await expect(playground.inspector).toBeVisible();
  await expect(playground.node('S1')).toBeInViewport();
  await page.getByRole('button', { name: /^Back: / }).tap();
  await button('More').tap();
  await page
    .getByRole('menu')
    .getByText(/^\(a\)/)
    .tap();
  await expect(page.getByRole('banner')).toContainText('1 of 4');
});

test('the lesson on Figure 7 shows the logs that its text describes', { tag: '@full' }, async ({ page }) => {
  await page.goto('./#lesson=figure-7');
  await expect(page.getByRole('tabpanel', { name: 'Logs' })).toBeVisible();
});

test('Why? in a task brings the answer into view', { tag: '@full' }, async ({ page }) => {
  const playground = await Playground.openDefault(page, './#lesson=reads&at=3');
  const { x, y } = await playground.positionOf('S1');
  await page.touchscreen.tap(x, y);
  await page.getByRole('group', { name: 'What you can do' }).getByRole('button', { name: 'Why?' }).tap();
  await expect(page.locator('aside header:has(button) + *')).toBeInViewport({ ratio: 0.9 });
});
