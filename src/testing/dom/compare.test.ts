/** DOM tests of comparing two clusters. */
import { screen, within } from '@testing-library/dom';
import { describe, expect, it } from 'vitest';
import type { PageController } from '../../session/contract/page.ts';
import { isPartShown } from '../../ui/state/frameParts.ts';
import { downloadFrom } from './support/fileTransfers.ts';
import { findDialog, rowsIn, textOf, topBar } from './support/queries.ts';
import { chooseFromFind, clickIn, user } from './support/input.ts';
import { openPage, settleAfter } from './support/page.tsx';
import { passTimeUntil } from './support/time.ts';

const DIALOG = 'Compare with a second cluster';

it('compares the run with a cluster that differs in the chosen option', async () => {
  const { cluster, page } = await openPage();
  await cluster.open({ nodes: 2, seed: 42 });
  // S2 has no peer left, so with PreVote it never raises its term.
  await cluster.step({ crash: 'S1' });
  const { term } = await cluster.step({ run: 700 });
  expect(term).toBeGreaterThan(1);
  await user.keyboard('v');
  const dialog = await findDialog(DIALOG);
  expect(textOf(dialog)).toContain('The same so far.');
  expect(within(dialog).getByText('Compare').closest('button')?.getAttribute('aria-disabled')).toBe('true');
  await clickIn(dialog, /^CheckQuorum/, 'switch');
  expect(textOf(dialog)).toContain('This cluster: off.');
  await user.click(within(dialog).getByText('Leave it as it is'));
  await clickIn(dialog, /^PreVote/, 'switch');
  expect(textOf(dialog)).toContain('Differs in PreVote.');
  await user.click(within(dialog).getByText('Compare'));

  const column = screen.getByRole('region', { name: 'Comparison' });
  expect(textOf(within(column).getByRole('heading', { level: 2 }))).toBe('What differs: PreVote');
  const [a, b] = [screen.getByLabelText('Cluster A, PreVote off'), screen.getByLabelText('Cluster B, PreVote on')];
  expect(within(a).queryByLabelText(new RegExp(`^S2, candidate, term ${term},`))).not.toBeNull();
  expect(within(b).queryByLabelText(/^S2, .*, term 0,/)).not.toBeNull();
  expect(textOf(screen.getByLabelText('Playhead of both clusters'))).toBe('APreVote offBPreVote on');
  const metrics = () => rowsIn(screen.getByLabelText('Metrics of both clusters'));
  expect(metrics()[0]).toEqual([`${term}`, 'Highest term', '0']);
  await user.click(screen.getByText('All metrics'));
  expect(metrics().slice(0, 5)).toEqual([
    [`${term}`, 'Highest term', '0'],
    ['none', 'Leader', 'none'],
    [`${term}`, 'Elections held', '0'],
    ['0', 'Leaders elected', '0'],
    ['700 ms', 'Time without a working leader', '700 ms'],
  ]);

  const { text } = await downloadFrom(() => clickIn(column, 'Download B'));
  expect(JSON.parse(text)).toHaveProperty('cluster.options', { preVote: true });
  await clickIn(column, 'Change the comparison…');
  expect(textOf(await findDialog(DIALOG))).toContain('Differs in PreVote.');
  await user.click(screen.getByText('Cancel'));
  await user.click(within(b).getByLabelText(/^S1, down/));
  expect(textOf(screen.getByRole('complementary'))).toContain('BPreVote on');
  await clickIn(topBar(), 'Leave');
  expect(page.store.getState().second).toBeNull();
  expect(await cluster.now()).toMatchObject({ time: 700, term });
});

it('gives each side of a built-in comparison its verdict, and opens one alone at the same moment', async () => {
  const { cluster, page } = await openPage();
  await user.keyboard('v');
  await user.click(within(await findDialog(DIALOG)).getByText('Replacing a failed node'));
  await user.keyboard('{End}');
  const verdict = (letter: string) => screen.getByLabelText(`Verdict for ${letter}`);
  const sentences = (letter: string) => within(verdict(letter)).getAllByRole('paragraph').map(textOf);
  expect(sentences('A')).toEqual([
    'Applied: x = 1 on S2, S3',
    'A: The operator broke an assumption of Raft. After that, Leader Completeness was violated.',
  ]);
  expect(sentences('B')).toEqual(['Applied: x = 2 on S2, S3', 'B: No property is violated so far.']);

  const { time } = await cluster.now();
  await clickIn(verdict('B'), 'Open B alone');
  expect(page.store.getState().second).toBeNull();
  expect(textOf(topBar())).toContain('Replacing a failed node: the right way');
  expect(await cluster.now()).toMatchObject({ time, violations: [], nodes: { S2: { state: { x: '2' } } } });
});

describe('the story of a built-in comparison is never shown beside one cluster', () => {
  async function openBuiltIn() {
    const { page } = await openPage({ address: '#comparison=failed-node' });
    const shown = () => ({ story: page.first.store.getState().story?.name, isComparing: page.store.getState().second !== null });
    return { page, shown };
  }

  it('after Leave, also if the user has changed the second cluster', async () => {
    const { shown } = await openBuiltIn();
    await user.keyboard('v');
    const dialog = await findDialog(DIALOG);
    await clickIn(dialog, /^PreVote/, 'switch');
    await user.click(within(dialog).getByText('Compare'));
    await clickIn(topBar(), 'Leave');
    expect(shown()).toEqual({ story: undefined, isComparing: false });
  });

  it('after Leave is undone', async () => {
    const { shown } = await openBuiltIn();
    await clickIn(topBar(), 'Leave');
    await user.keyboard('{Control>}z{/Control}');
    expect(shown()).toEqual({ story: 'Replacing a failed node', isComparing: true });
  });

  it('after the comparison is closed, which keeps cluster A', async () => {
    const { page, shown } = await openBuiltIn();
    const { setup } = page.first.store.getState();
    await chooseFromFind('Close the comparison');
    expect(shown()).toEqual({ story: undefined, isComparing: false });
    expect(page.first.store.getState().setup).toBe(setup);
  });
});

it('keeps the story of one cluster when a comparison that was started from it is closed', async () => {
  const { page } = await openPage({ address: '#scenario=figure-8-overwritten' });
  const { story } = page.first.store.getState();
  await settleAfter(page.compare({ options: { preVote: true } }));
  await clickIn(topBar(), 'Leave');
  expect([page.store.getState().second, page.first.store.getState().story]).toEqual([null, story]);
});

it('starts a recording from a built-in comparison', async () => {
  await openPage({ address: '#comparison=failed-node' });
  await chooseFromFind('Record a test');
  expect(screen.queryByLabelText('Recorder')).not.toBeNull();
});

it('says which sections of its options are the dissertation’s', async () => {
  await openPage();
  await user.keyboard('v');
  const text = textOf(await findDialog(DIALOG));
  expect(text).toContain('. dissertation §9.6');
  expect(text).toContain('. §5.3');
});

/** Opens the story of a known bug, and compares it with a cluster that lacks the bug. */
async function compareWithoutBug() {
  const opened = await openPage({ address: '#bug=keeps-old-keys' });
  await user.keyboard('v');
  const dialog = await findDialog(DIALOG);
  await clickIn(dialog, /^Bug: keeps-old-keys/, 'switch');
  await user.click(within(dialog).getByText('Compare'));
  return opened;
}

describe('playback stops at the end of a chapter only if the story is shown', () => {
  /** Plays from just before the end of the first chapter, and returns how many events after it playback stops. */
  async function playOverChapterEnd(page: PageController): Promise<number> {
    const end = page.first.store.getState().story?.chapters[0]?.until ?? { event: 0, time: 0 };
    page.first.seekEvent(end.event - 1);
    page.setSpeed(1);
    await settleAfter(Promise.resolve());
    page.play();
    await passTimeUntil(() => !page.store.getState().playing);
    return page.first.store.getState().frame.eventCount - end.event;
  }

  it('not in a comparison that the user has started, but again after it', async () => {
    const { page } = await compareWithoutBug();
    await user.keyboard('{PageDown}');
    expect(page.store.getState().playing).toBe(false);
    expect(await playOverChapterEnd(page)).toBeGreaterThan(0);
    expect(textOf(screen.getByRole('region', { name: 'Comparison' }))).toContain('State Machine Safety');
    await clickIn(topBar(), 'Leave');
    expect(await playOverChapterEnd(page)).toBe(0);
  });

  it('in the presenter, which shows the story beside any comparison', async () => {
    const { page } = await compareWithoutBug();
    await user.keyboard('{Shift>}P{/Shift}');
    expect(await playOverChapterEnd(page)).toBe(0);
  });

  it('in a built-in comparison', async () => {
    const { page } = await openPage({ address: '#comparison=pre-vote' });
    expect(await playOverChapterEnd(page)).toBe(0);
  });
});

it('describes each bug that only one cluster has', async () => {
  const { page } = await compareWithoutBug();
  const column = () => textOf(screen.getByRole('region', { name: 'Comparison' }));
  expect(column()).toContain('Only A starts with the bug keeps-old-keys: a node keeps keys that a snapshot no longer has.');
  await settleAfter(page.compare({ bugs: ['keeps-old-keys', 'votes-blindly'] }));
  expect(column()).toContain('Only B starts with the bug votes-blindly: a node ');
  expect(column()).not.toContain('the bug keeps-old-keys');
});

it('shows that only one cluster has refused a write', async () => {
  const { cluster, page } = await openPage();
  await cluster.open({ nodes: 3, seed: 42 });
  // PreVote takes one more round trip, so B has no leader yet when the write arrives.
  await settleAfter(page.stepTo('election'));
  await cluster.step({ propose: { to: (await cluster.now()).leader ?? '', set: ['x', 'apple'] } });
  await cluster.step({ run: 300 });
  await settleAfter(page.compare({ options: { preVote: true } }));
  expect(page.store.getState().second?.store.getState().frame.requests).toMatchObject([{ status: 'refused', leader: null }]);
  expect(rowsIn(screen.getByLabelText('Metrics of both clusters'))).toContainEqual(['0', 'Writes refused', '1']);
});

it.each([
  ['L', 'side', 'A comparison has no room for this view.'],
  ['T', 'timeline', 'A comparison has its own timeline.'],
] as const)('says why Shift %s does nothing, and keeps the layout', async (key, part, reason) => {
  const { page } = await openPage();
  await settleAfter(page.compare({ options: { preVote: true } }));
  await user.keyboard(`{Shift>}${key}{/Shift}`);
  expect(textOf(document.body)).toContain(reason);
  expect(isPartShown(part)).toBe(false);
});
