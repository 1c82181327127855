/** Browser tests of the frame: every mode fills the same parts within its budget of controls, and *Show everything* renames nothing. */
import { crowdedStates } from './support/crowdedStates.ts';
import { controlNames, expectWithinBudget, frameParts, visibleTexts } from './support/frame.ts';
import { type Mode, ModeNavigator } from './support/modes.ts';
import { Playground } from './support/playground.ts';
import { expect, test } from './support/test.ts';

/** The most controls that each mode may show. */
const budgets: Partial<Record<Mode, number>> = {
  lesson: 22,
  story: 22,
  homework: 22,
  comparison: 18,
  editor: 28,
  presenter: 14,
  experiments: 28,
  importedLogs: 28,
  lab: 28,
  course: 40,
};
const FREE_PLAY_BUDGET = 28;
const EVERYTHING_BUDGET = 60;
/** These buttons open a part of the side panel, which replaces them under *Show everything*. */
const OPENERS = ['More views', 'Write or read'];

test('free play stays within its control budget, and Show everything keeps its controls and texts', async ({ page }) => {
  const playground = await Playground.openDefault(page);
  expect(await controlNames(page)).toEqual([
    'Learn',
    'Write Raft',
    'Explore',
    expect.stringMatching(/^Find (Ctrl|Cmd) K$/),
    'Help',
    'Show everything',
    'Start',
  ]);
  await playground.elect();
  await playground.takeSuggestedAction('Write x = apple');
  await playground.cluster.agreement();
  await expect(playground.dict('S1', 'x')).toBeVisible();
  expect(await frameParts(page)).toEqual(['bar', 'column', 'stage', 'side', 'time']);
  const controls = await expectWithinBudget(page, FREE_PLAY_BUDGET);
  const texts = await visibleTexts(page);

  await playground.key('Shift+E');
  await expect(page.getByRole('group', { name: 'Timeline' })).toBeVisible();
  const all = await expectWithinBudget(page, EVERYTHING_BUDGET);
  const kept = controls.filter((name) => !OPENERS.includes(name));
  expect(all.filter((name, i) => kept.includes(name) && all.indexOf(name) === i)).toEqual(kept);
  expect(await visibleTexts(page)).toEqual(expect.arrayContaining(texts.filter((text) => text !== 'More views')));
});

for (const [mode, budget] of Object.entries(budgets) as [Mode, number][]) {
  test(`${mode} has the standard layout and stays within its control budget`, { tag: '@full' }, async ({ page }) => {
    const modes = await ModeNavigator.open(page, mode === 'presenter' ? './#lesson=first-election&at=4' : './');
    await modes.playground.idle();
    await modes.enter(mode, 'freePlay');
    await modes.arriveAt({ mode });
    expect(await frameParts(page)).toEqual(expect.arrayContaining(['bar', 'column', 'stage']));
    const controls = await expectWithinBudget(page, budget);
    if (!(await page.getByRole('switch', { name: 'Show everything' }).isVisible())) return;

    await modes.press('Shift+E');
    await expect(page.getByRole('switch', { name: 'Show everything' })).toBeChecked();
    await modes.playground.idle();
    const all = await expectWithinBudget(page, EVERYTHING_BUDGET);
    expect(all).toEqual(expect.arrayContaining(controls.filter((name) => !OPENERS.includes(name))));
  });
}

for (const { name, budget, visit } of crowdedStates) {
  test(`${name}: the controls stay within the budget`, { tag: '@full' }, ({ page }) =>
    visit({ page, phone: false, check: () => expectWithinBudget(page, budget) }),
  );
}
