/** DOM tests of what screen readers announce in lessons, free play, the inspector and replays of logs. */
import { screen, within } from '@testing-library/dom';
import { describe, expect, it } from 'vitest';
import { onlyInFullTier } from '../sweep.ts';
import { listen } from './support/announcements.ts';
import { dropFiles } from './support/fileTransfers.ts';
import { chooseFromFind, clickIn, replaceText, user } from './support/input.ts';
import { openPage } from './support/page.tsx';
import { labelled, textOf, textsIn } from './support/queries.ts';
import { drawFramesUntil, passTimeUntil } from './support/time.ts';
import { provideWebWorkers } from './support/webWorkers.ts';

const count = (text: string, part: string) => text.split(part).length - 1;

describe('a lesson', () => {
  const press = (name: string | RegExp) => clickIn(labelled('Lesson'), name);

  it('announces a task’s help, advice and result', async () => {
    const { cluster } = await openPage({ address: '#lesson=why-agree-at-all&at=4' });
    const heard = listen();
    await press('Hint');
    expect(await heard()).toBe('How many copies of x = 2 are there, and how many does it need?');
    await press('Show me where');
    expect(count(await heard(), 'Choose a node that is down, then Restart.')).toBe(1);
    await cluster.step({ restart: 'S3' });
    expect(count(await heard(), 'Not there yet: “Its client gets OK”.')).toBe(1);
    await cluster.step({ run: 200 });
    expect(await heard()).toMatch(/Done in one action\..* One more node was enough/);
  });

  it('announces each goal once, when it is met', async () => {
    const { cluster } = await openPage({ address: '#lesson=why-agree-at-all&at=4' });
    const heard = listen();
    await cluster.step({ restart: 'S3' });
    expect(await heard()).toMatch(/Goal met: “Three of four are up”\. Your actions: 1\. .*Not there yet/);
    await cluster.step({ run: 200 });
    expect((await heard()).match(/Goal met: “.*?”/g)).toEqual(['Goal met: “Three of four have x = 2”', 'Goal met: “Its client gets OK”']);
  });

  it('takes an observation from a button, and announces the whole feedback each time', async () => {
    await openPage({ address: '#lesson=why-agree-at-all&at=3' });
    await passTimeUntil(() => within(labelled('Lesson')).queryByText('Next'));
    await press('Next');
    expect(within(labelled('Lesson')).queryAllByRole('radio')).toEqual([]);
    const heard = listen();
    for (const wrong of ['The second write was refused.', 'S1 stopped leading when S3 crashed.']) {
      await press(wrong);
      expect(count(await heard(), 'Look again.')).toBe(1);
    }
    await user.keyboard('2');
    expect(await heard()).toContain('Right. The second write hasn’t failed.');
    expect(textsIn(labelled('Lesson'), '[aria-pressed=true]')).toEqual(['2 S1 and S2 have the second write, and S1 waits.']);
    await user.keyboard('{Enter}');
    expect(textsIn(labelled('Lesson'), 'h2')).toEqual(['Get the second client its reply.']);
  });

  it('leaves the verdict on a prediction to the heading that takes the focus', async () => {
    await openPage({ address: '#lesson=first-election&at=2' });
    await clickIn(labelled('Lesson'), 'S3', 'radio');
    await press('Find out');
    await press('Skip ahead');
    expect(document.activeElement?.textContent).toMatch(/^S3 is right/);
    expect(document.activeElement?.closest('[role=status], [aria-live]')).toBeNull();
  });
});

describe('the narration', () => {
  it('invites a write only after it has named the leader', async () => {
    const { page } = await openPage();
    const heard = listen();
    page.setSpeed(1);
    page.toggle();
    await passTimeUntil(() => textsIn(labelled('Now'), '[aria-live]').join().includes('S2 leads term 1.'));
    expect(await heard()).toMatch(/S2 leads term 1\..* You can write now\.$/);
  });

  it('announces only the sentences that have changed', async () => {
    const { cluster } = await openPage();
    await cluster.leader();
    await cluster.agreement();
    const heard = listen();
    await clickIn(labelled('Your turn'), 'Partition the network');
    expect(await heard()).toContain('so it can’t commit anything new.');
    await cluster.until(({ nodes }) => Object.values(nodes).some(({ role }) => role === 'candidate'));
    expect(textOf(labelled('Now'))).toContain('so it can’t commit anything new.');
    expect(await heard()).toMatch(/^S\d [^.]* needs three\.$/);
  });
});

it('announces the answer to a Why button, and again whenever W is pressed', async () => {
  const { cluster } = await openPage();
  await cluster.leader();
  await cluster.agreement();
  const heard = listen();
  await clickIn(labelled('Now'), 'Why did S2 win?');
  const answer = textsIn(screen.getByTestId('why'), 'h3, :scope > p').slice(0, 2).join(' ');
  expect(count(await heard(), answer)).toBe(1);
  await user.keyboard('w');
  expect(count(await heard(), answer)).toBe(1);
  await user.keyboard('3');
  expect(await heard()).toBe('S3 is selected.');
});

it('announces the answer to each “What if” choice', async () => {
  const { cluster } = await openPage();
  await cluster.leader();
  await cluster.agreement();
  await user.keyboard('2');
  const heard = listen();
  await heard();
  const whatIf = screen.getByTestId('what-if');
  await clickIn(whatIf, 'crashed', 'radio');
  expect(await heard()).toMatch(/^What if S2 crashed now\? .*could win the election that follows/);
  await clickIn(whatIf, 'sent heartbeats', 'radio');
  expect(await heard()).toMatch(/^What if S2’s heartbeat timer fired now\? /);
});

onlyInFullTier(it)('announces the replay of logged elections when it opens, and when the user departs from it', async () => {
  await provideWebWorkers('logs');
  const { cluster } = await openPage();
  const lines = ['A', 'B', 'C'].map((n, t) => `@raft ${JSON.stringify({ t, n, role: t === 0 ? 'leader' : 'follower', term: 1 })}\n`);
  await dropFiles({ 'test.log': lines.join('') });
  await drawFramesUntil(() => screen.queryByText('Simulate these elections'));
  const heard = listen();
  await clickIn(document.body, 'Simulate these elections');
  await drawFramesUntil(() => screen.queryByText('Start the replay'));
  expect(count(await heard(), 'A campaigns in term 1 and wins.')).toBe(1);
  await cluster.step({ crash: 'A' });
  expect(count(await heard(), 'this run no longer follows the logs.')).toBe(1);
});

it('announces a speed only if a shortcut or Find has set it', async () => {
  const { page } = await openPage();
  const heard = listen();
  page.setSpeed(1 / 10);
  expect(await heard()).toBe('');
  await user.keyboard(']');
  expect(await heard()).toBe('Speed, 1/5×');
  for (const speed of [1 / 10, 1 / 5]) {
    page.setSpeed(speed);
    expect(await heard()).toBe('');
  }
  await chooseFromFind('Speed, 1/100×');
  expect(await heard()).toContain('Speed, 1/100×');
});

it('announces the hint of the tool that cuts links', async () => {
  const { cluster, page } = await openPage();
  await cluster.leader();
  const heard = listen();
  page.setTool('slice');
  expect(await heard()).toContain('Drag a line across the links');
});

it('announces a deleted run and an empty search in the library', async () => {
  const { cluster } = await openPage({ address: '#bug=forgets-its-vote' });
  await cluster.playToEnd();
  await cluster.open({ nodes: 2 });
  await user.keyboard('o');
  const heard = listen();
  await clickIn(labelled('Recent'), /^Delete Forgets/);
  expect(await heard()).toContain('Deleted “Forgets its vote');
  await replaceText(within(screen.getByRole('search')).getByRole('textbox'), '§5.4.2');
  await clickIn(screen.getByRole('radiogroup', { name: 'Level' }), 'first steps', 'radio');
  expect(await heard()).toBe('No run matches these filters.');
});
