import { narrationWords } from '../src/i18n/en/narration.ts';
import { FreePlayPage } from './support/freePlayPage.ts';
import { keepNotices } from './support/notices.ts';
import { expect, test } from './support/test.ts';
import { Playground } from './support/playground.ts';

test('after Start a leader appears by itself, and another one when it is crashed', async ({ page }) => {
  const playground = await FreePlayPage.open(page);
  const pause = () => playground.playButton('Pause').press('Enter');
  const hasLeader = async () => /^S\d leads term \d+\.$/.test(await playground.headline.innerText());
  const start = async () => {
    await playground.button('Start').click();
    await page.keyboard.type(']]]]');
  };
  await playground.playUntil(hasLeader, start, pause);
  const first = await playground.leader();
  await expect(playground.headline).toHaveText(`${first} leads term 1.`);
  await expect(page).toHaveTitle(new RegExp(first));
  await playground.expectRole(first, 'leader');

  await playground.takeSuggestedAction(`Crash ${first}`);
  await playground.expectRole(first, 'down');
  await expect(playground.headline).toHaveText('The leader is down.');
  await expect(playground.narration).not.toContainText(narrationWords.canWrite);
  const second = await playground.leader();
  await expect(playground.headline).toHaveText(`${second} took over from ${first}.`);
  // The votes can be split, so the new term isn't always 2.
  await expect(playground.narration).toContainText(`${second} leads term ${await playground.term()}.`);
  await expect(playground.narration).toContainText(narrationWords.canWrite);
  await playground.expectRole(second, 'leader');
});

test.describe('with everything shown', { tag: '@full' }, () => {
  test.use({ everything: true });

  test('a leader is elected during playback', async ({ page }) => {
    const playground = new Playground(page);
    await playground.load();
    await expect(playground.headline).toContainText('No node leads');
    await playground.setSpeed();
    await playground.playUntil(async () => (await playground.fact('commit index').innerText()) !== '0');
    await expect(playground.fact('leader')).toHaveText(/^S[1-5]$/);
    const leader = await playground.leader();
    await playground.expectRole(leader, 'leader');
    for (const other of await playground.others(leader)) await playground.expectRole(other, 'follower');
    await expect(page).toHaveTitle(new RegExp(leader));
    await expect(playground.headline).toHaveText(`${leader} leads term ${await playground.term()}.`);
    await expect(playground.node(leader)).toHaveAccessibleName(new RegExp(`^${leader}, leader, term`));
  });

  test('the leader is crashed by the button below the stage, its own menu, the inspector, and a key', async ({ page }) => {
    const playground = await Playground.open(page);
    const ways: readonly ((leader: string) => Promise<void>)[] = [
      () => playground.crashLeader.click(),
      (leader) => playground.chooseFromNodeMenu(leader, 'Crash'),
      (leader) => playground.crash(leader),
      // With nothing selected, C crashes the leader.
      () => playground.key('Escape').then(() => playground.key('c')),
    ];
    for (const crash of ways) {
      const leader = await playground.elect();
      await crash(leader);
      await playground.expectRole(leader, 'down');
      await expect(playground.fact('leader')).toHaveText('none');
      await playground.cluster.restart(leader);
    }
  });

  test('crashing without a leader says that there is none', async ({ page }) => {
    await keepNotices(page);
    const playground = await Playground.open(page);
    await playground.key('Home');
    await playground.key('c');
    await expect(playground.messages).toContainText('No node leads right now');
    const button = playground.crashLeader;
    await expect(button).toHaveAttribute('aria-disabled', 'true');
    await expect(button).toHaveAttribute('title', /no leader to crash/);
  });
});
