/** Browser tests of the frame on a phone: the first minute, the order of the parts, and the budget of controls. */
import { crowdedStates } from './support/crowdedStates.ts';
import { controlNames, expectWithinBudget, frameParts } from './support/frame.ts';
import { ModeNavigator } from './support/modes.ts';
import { Playground } from './support/playground.ts';
import { expect, test } from './support/test.ts';

const BUDGET = 10;

test('free play on a phone stays within the control budget, and the nodes and play button don’t move', async ({ page }) => {
  const playground = await Playground.openDefault(page);
  expect(await controlNames(page)).toEqual(['Explore', 'Help', 'Start']);
  const places = async () => {
    const { x, y } = (await page.getByRole('button', { name: /^(Start|Play)$/ }).boundingBox()) ?? {};
    return [x, y, await playground.positionOf('S1'), await playground.positionOf('S3')];
  };
  const before = await places();
  await playground.elect();
  await playground.takeSuggestedAction('Write x = apple');
  await playground.cluster.agreement();
  await expect(page.getByRole('heading', { name: /^x\s=\sapple is committed\.$/ })).toBeInViewport();
  await expect(page.getByRole('button', { name: /^Why / })).toBeInViewport({ ratio: 0.9 });
  expect(await places()).toEqual(before);
  expect(await frameParts(page)).toEqual(['bar', 'column', 'stage', 'time']);
  await expectWithinBudget(page, BUDGET);

  const actions = page.getByRole('group', { name: 'Your turn' });
  await actions.getByRole('button', { name: 'Write something else' }).tap();
  await expect(actions).toBeHidden();
  await page
    .locator('[data-region=client]')
    .getByRole('button', { name: /^Close/ })
    .tap();
  await expect(actions).toBeInViewport({ ratio: 1 });

  await page.getByRole('button', { name: 'Logs', exact: true }).tap();
  await expect(playground.cell('S1', 2)).toBeInViewport();
  expect(await frameParts(page)).toEqual(['bar', 'column', 'side', 'time']);
  await expect(page.getByRole('tab')).toHaveCount(0);
});

for (const address of ['#scenario=figure-8-overwritten&at=c', '#lesson=a-write', '#comparison=pre-vote&at=b']) {
  test(`${address} stays within the budget, with the stage above the text`, { tag: '@full' }, async ({ page }) => {
    await Playground.openDefault(page, `./${address}`);
    await expectWithinBudget(page, BUDGET);
    const [stage, column] = [await page.locator('[data-part=stage]').boundingBox(), await page.locator('[data-part=column]').boundingBox()];
    expect((stage?.y ?? NaN) + (stage?.height ?? NaN)).toBeLessThanOrEqual(column?.y ?? NaN);
  });
}

for (const mode of ['homework', 'editor', 'lab', 'presenter', 'experiments', 'importedLogs'] as const) {
  test(`${mode} opens within the control budget`, { tag: '@full' }, async ({ page }) => {
    const modes = await ModeNavigator.open(page, mode === 'presenter' ? './#lesson=first-election&at=4' : './');
    await modes.playground.idle();
    await modes.enter(mode, 'freePlay');
    // A phone starts the editor with its task, and not with the code by which `arriveAt` recognises it.
    if (mode === 'editor') await expect(page.getByRole('button', { name: 'Hint' })).toBeVisible();
    else await modes.arriveAt({ mode });
    await expectWithinBudget(page, BUDGET);
  });
}

for (const { name, visit } of crowdedStates) {
  test(`${name}: the controls stay within the budget`, { tag: '@full' }, ({ page }) =>
    visit({ page, phone: true, check: () => expectWithinBudget(page, BUDGET) }),
  );
}

test('a step of Write Raft with a failed test stays within the budget', { tag: '@full' }, async ({ page }) => {
  await page.goto('./#write=repair');
  await expect(page.getByRole('button', { name: 'Replay test' })).toBeVisible({ timeout: 60_000 });
  const controls = await controlNames(page);
  expect(controls.length, controls.join(', ')).toBeLessThanOrEqual(BUDGET);
});
