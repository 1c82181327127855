/** Browser tests of Explore: every entry opens its destination, and the text column reflects the user's progress. */
import { readFileSync } from 'node:fs';
import { exploreWords } from '../src/i18n/en/exploreWords.ts';
import { accessibilityViolationsInBothThemes } from './support/axe.ts';
import { expect, type Locator, type Page, test } from './support/test.ts';
import { Visitor } from './support/visitor.ts';

type EntryId = keyof typeof exploreWords.entries;

const fileOf = (path: string): string => new URL(`../${path}`, import.meta.url).pathname;
const logFile = fileOf('src/importers/samples/etcd-text/n2.log');

const heading = (page: Page, name: string): Locator => page.getByRole('heading', { name, exact: true });
const region = (page: Page, name: string): Locator => page.getByRole('region', { name, exact: true });
const entry = (page: Page, id: EntryId): Locator => page.locator('[data-overview]').getByRole('button', { name: exploreWords.entries[id] });
const logVerdict = (page: Page): Locator => page.locator('[data-outcome]').first();

/** Clicks an entry, does whatever else it takes, and returns an element that shows that the user has arrived. */
type Journey = (page: Page, entry: Locator) => Promise<Locator>;

const leadsTo =
  (place: (page: Page) => Locator): Journey =>
  (page, entry) =>
    entry.click().then(() => place(page));

const withFile =
  (file: string, place: (page: Page) => Locator): Journey =>
  async (page, entry) => {
    const [chooser] = await Promise.all([page.waitForEvent('filechooser'), entry.click()]);
    await chooser.setFiles(file);
    return place(page);
  };

const journeys: Record<EntryId, Journey> = {
  lessons: leadsTo((page) => heading(page, 'Lessons')),
  challenges: leadsTo((page) => region(page, 'Challenges').getByRole('button').last()),
  findTheBug: leadsTo((page) => heading(page, 'Find the bug')),
  rules: leadsTo((page) => page.getByRole('tab', { name: 'Figure 2', selected: true })),
  oneRule: leadsTo((page) => region(page, 'Start with one rule').getByRole('button').last()),
  parts: leadsTo((page) => heading(page, 'Write it step by step')),
  editor: leadsTo((page) => page.locator('.cm-editor')),
  async mitLab(page, entry) {
    await entry.click();
    await expect(page.getByRole('dialog')).toContainText('raft-playground lab 3B');
    await page.getByRole('button', { name: 'See a failed run' }).click();
    return heading(page, 'S0 became leader although it lacks a committed entry.');
  },
  lectures: leadsTo((page) => page.getByRole('button', { name: /^50 minutes First election/ })),
  // The editor's run is still open here, and a task can't start from that.
  setHomework: leadsTo((page) => page.getByRole('form', { name: 'Task' })),
  checkHomework: leadsTo((page) => page.locator('[data-part=answers] textarea:focus')),
  documents: leadsTo((page) => region(page, 'Quiz and teaching notes').locator(':focus')),
  stories: leadsTo((page) => page.locator('[data-card^="scenario/"]').first()),
  comparisons: leadsTo((page) => page.locator('[data-card^="comparison/"]').first()),
  knownBugs: leadsTo((page) => page.locator('[data-card^="bug/"]').first()),
  scenarioFile: withFile(fileOf('src/scenarios/library/first-election.json'), (page) => region(page, 'Story')),
  record: leadsTo((page) => page.getByRole('button', { name: 'Add assertion' })),
  electionTimeout: leadsTo((page) => heading(page, 'Which election timeout?')),
  async questions(page, entry) {
    await entry.click();
    const name = (await page.getByRole('menuitem').last().innerText()).trim();
    await page.getByRole('menuitem').last().click();
    return heading(page, name);
  },
  fuzz: leadsTo((page) => page.getByRole('button', { name: 'Start the fuzz test' })),
  logFiles: withFile(logFile, logVerdict),
  async pasteLogs(page, entry) {
    await entry.click();
    await page.getByRole('textbox', { name: 'Log lines' }).fill(readFileSync(logFile, 'utf8'));
    await page.getByRole('dialog').getByRole('button', { name: 'Open' }).click();
    return logVerdict(page);
  },
  async followLogs(page, entry) {
    await entry.click();
    await expect(page.getByRole('dialog')).toContainText('raft-playground --follow');
    await page.keyboard.press('Escape');
    await page.getByRole('button', { name: 'Back to your run' }).click();
    return page.getByRole('banner');
  },
  exampleLogs: leadsTo((page) => page.getByText('n3.log').first()),
  openedLogs: leadsTo((page) => page.getByText('n3.log').first()),
};

async function follow(visitor: Visitor, ids: readonly EntryId[]): Promise<void> {
  for (const id of ids) {
    await test.step(id, async () => {
      await visitor.open('Explore');
      await expect(await journeys[id](visitor.page, entry(visitor.page, id))).toBeInViewport();
    });
  }
  visitor.expectNoErrors();
}

test.use({ viewport: { width: 1440, height: 900 } });

test('Explore leads to the lessons and to the known bugs, and back to the run', async ({ page }) => {
  const visitor = await Visitor.arrive(page);
  await follow(visitor, ['lessons', 'knownBugs']);
  await visitor.press('All sections');
  await expect(entry(page, 'lessons')).toBeVisible();
  await visitor.press('Back to your run');
  await expect(visitor.button('Start')).toBeVisible();
});

test.describe('Explore', { tag: '@full' }, () => {
  test('every entry opens its destination', async ({ page }) => {
    test.slow();
    await follow(await Visitor.arrive(page, undefined, 'sparse'), Object.keys(journeys) as EntryId[]);
  });

  test('the cards under Play open their dialogs and the raftos lab', async ({ page }) => {
    const visitor = await Visitor.arrive(page);
    await visitor.open('Explore');
    for (const [card, dialog] of [
      [/^New run /, 'New run'],
      [/^Compare two clusters /, 'Compare with a second cluster'],
    ] as const) {
      await visitor.press(card, region(page, 'Play'));
      await expect(page.getByRole('dialog', { name: dialog })).toBeVisible();
      await page.keyboard.press('Escape');
    }
    await visitor.press(/^The raftos lab/);
    await expect(visitor.playground.node('S3')).toBeVisible();
    await expect(visitor.playground.node('S4')).toBeHidden();
  });

  test('the text gets larger, and a phone finds a lesson', async ({ page }) => {
    const visitor = await Visitor.arrive(page);
    await visitor.open('Explore');
    const height = async () => (await visitor.button('Text size').boundingBox())?.height ?? 0;
    const before = await height();
    await visitor.press('Text size');
    await page.getByRole('menu').getByText('150 %').click();
    await expect.poll(height).toBeGreaterThan(1.4 * before);

    await page.setViewportSize({ width: 390, height: 844 });
    await visitor.press('Find anything', page.getByRole('main'));
    await page.getByRole('combobox').fill('lesson a write');
    await page
      .getByRole('option', { name: /lesson.*A write/i })
      .first()
      .click();
    await expect(page).toHaveURL(/#lesson=a-write/);
  });

  test('a paused run and Continue are mentioned only when there is one, and at most 40 controls are visible', async ({ page }) => {
    const visitor = await Visitor.arrive(page);
    await visitor.open('Explore');
    await expect(region(page, 'Play')).toBeVisible();
    await expect(region(page, 'Continue')).toBeHidden();
    await expect(page.getByText(exploreWords.paused)).toBeHidden();
    await expect(entry(page, 'openedLogs')).toBeHidden();

    await follow(visitor, ['exampleLogs']);
    for (const hash of ['write=rule/stepsDown', 'scenario=figure-8-overwritten&at=b', 'lesson=a-write&at=2']) {
      await page.evaluate((to) => void (location.hash = to), hash);
      await expect(heading(page, exploreWords.title)).toBeHidden();
      await visitor.playground.idle();
      await visitor.open('Explore');
    }
    await expect(page.getByText(exploreWords.paused)).toBeVisible();
    const cards = region(page, 'Continue').getByRole('button');
    await expect(cards).toHaveText([/^Lesson 4: A write step 2 of/, /^Write Raft: .* exercise 2 of 20/, /^Figure 8.* chapter 3 of 5/]);
    await expect(entry(page, 'openedLogs')).toBeVisible();
    expect(await page.locator('button, a, input, [role=tab]').filter({ visible: true }).count()).toBeLessThanOrEqual(40);
    expect(await accessibilityViolationsInBothThemes(page)).toEqual([]);

    for (const [i, address] of [/#lesson=a-write&at=2/, /#write=rule\/stepsDown/, /#scenario=figure-8-overwritten/].entries()) {
      await cards.nth(i).click();
      await expect(cards).toHaveCount(0);
      await expect(page).toHaveURL(address);
      await visitor.open('Explore');
    }
  });

  test('the expanded sections are accessible, and a teacher downloads the quiz', async ({ page }) => {
    const visitor = await Visitor.arrive(page);
    for (const id of ['lessons', 'parts', 'setHomework', 'documents'] as const) {
      await follow(visitor, [id]);
      expect(await accessibilityViolationsInBothThemes(page), id).toEqual([]);
    }
    const [download] = await Promise.all([page.waitForEvent('download'), visitor.press(/^Quiz Questions/)]);
    expect(readFileSync(await download.path(), 'utf8')).toBe(readFileSync(fileOf('docs/teach/quiz.md'), 'utf8'));
  });
});
