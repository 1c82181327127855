import { describe, expect, test, vi } from 'vitest';
import { createSearch } from '../../base/search.ts';
import { englishWords } from '../../i18n/en/en.ts';
import { FakeBrowser } from '../../session/page/fakeBrowser.testkit.ts';
import { firstVisitSetup } from '../../session/page/initialRun.ts';
import { createPlaygroundPage } from '../../session/page/playgroundPage.ts';
import {
  defaultPaletteItems,
  type PaletteContext,
  parseTypedPaletteCommand,
  searchOnlyPaletteItems,
  toSearchablePaletteItem,
} from './paletteItems.ts';
import { libraryPaletteItems } from './paletteLibraryItems.ts';
import { allPageActions } from './actions.ts';

test.each([
  ['12.4 s', { is: 'time', time: 12_400 }],
  ['350ms', { is: 'time', time: 350 }],
  ['event 154', { is: 'event', event: 154 }],
  ['1/100', { is: 'speed', speed: 0.01 }],
  ['2x', { is: 'speed', speed: 2 }],
  ['Set x=a b', { is: 'propose', command: { set: ['x', 'a b'] } }],
  ['x = pear', { is: 'propose', command: { set: ['x', 'pear'] } }],
  ['append X = 1', { is: 'propose', command: { append: ['X', '1'] } }],
  ['delete x', { is: 'propose', command: { delete: 'x' } }],
  ['get x', { is: 'read', key: 'x' }],
])('the palette parses “%s” as a command', (typed, wish) => {
  expect(parseTypedPaletteCommand(typed)).toEqual(wish);
});

test.each(['', '8', 's2', 'figure 8', '1/0', '0x', 'set x', 'crash s2'])('the palette doesn’t parse “%s” as a command', (typed) => {
  expect(parseTypedPaletteCommand(typed)).toBeNull();
});

test('offers no disk fault that a homework task forbids', async () => {
  const page = createPlaygroundPage(new FakeBrowser());
  await page.newRun(firstVisitSetup);
  const state = page.first.store.getState();
  const offeredWithout = (forbidden: readonly string[]): string[] => {
    const cluster = { store: { getState: () => ({ ...state, story: { task: { forbidden } } }) } };
    const tools = { page, cluster, words: englishWords, asked: englishWords } as unknown as PaletteContext;
    return searchOnlyPaletteItems(tools, state.frame, () => undefined).map(({ id }) => id);
  };
  expect(offeredWithout([])).toContain('disk S1 Wipe the disk');
  expect(offeredWithout(['wipe'])).not.toContain('disk S1 Wipe the disk');
  expect(offeredWithout(['wipe'])).toContain('disk S1 Fill the disk');
});

test('Find and the T key fire the timer of a node that is being removed', async () => {
  const page = createPlaygroundPage(new FakeBrowser());
  await page.newRun(firstVisitSetup);
  page.first.select({ kind: 'node', node: 'S1' });
  const state = page.first.store.getState();
  const frame = { ...state.frame, nodes: state.frame.nodes.map((node) => ({ ...node, isBeingRemoved: true as const })) };
  const cluster = { store: { getState: () => ({ ...state, frame }) }, command: vi.fn() };
  const tools = { page, cluster, words: englishWords, asked: englishWords } as unknown as PaletteContext;
  const timer = { type: 'timer', node: 'S1', which: 'election' };
  expect.soft(searchOnlyPaletteItems(tools, frame, () => undefined).map(({ id }) => id)).toContain(JSON.stringify(timer));
  allPageActions.find(({ id }) => id === 'timeout')?.run(tools, 't');
  expect(cluster.command).toHaveBeenCalledWith(timer);
});

describe('palette search on a first visit', async () => {
  const page = createPlaygroundPage(new FakeBrowser());
  await page.newRun(firstVisitSetup);
  const tools = { page, cluster: page.first, words: englishWords, asked: englishWords } as unknown as PaletteContext;
  const items = [
    ...defaultPaletteItems(tools).flatMap(({ offers }) => offers),
    ...searchOnlyPaletteItems(tools, page.first.store.getState().frame, () => undefined),
    ...libraryPaletteItems(tools, englishWords),
  ];
  const search = createSearch(items.map(toSearchablePaletteItem), englishWords.find.vocabulary);

  const { questions: _menu, openedLogs: _onlyAfterImport, ...exploreEntries } = englishWords.explore.entries;
  test('finds the entries of Explore by their names, each once', () => {
    const isFoundOnce = (name: string): boolean => search(name).items.filter(({ label }) => label === name).length === 1;
    expect(Object.values(exploreEntries).filter((name) => !isFoundOnce(name))).toEqual([]);
  });

  test.each([
    ['example logs', ['explore exampleLogs']],
    ['6.824', ['explore mitLab']],
    ['live logs', ['explore followLogs']],
    ['consul logs', ['explore logFiles']],
    ['wipe', ['disk S1 Wipe the disk']],
    ['wipe s3', ['disk S3 Wipe the disk']],
    ['fill disk', ['disk S1 Fill the disk']],
    ['make a backup', ['disk S1 Make a backup']],
    ['disk full', ['comparison/disk-space', 'disk S1 Fill the disk']],
    ['no space left on device', ['comparison/disk-space']],
    ['backup', ['comparison/old-backup', 'disk S1 Make a backup']],
    ['machine died', ['comparison/failed-node']],
    ['server failure', ['comparison/failed-node']],
    ['replace a dead machine', ['comparison/failed-node', 'scenario/replace-node', 'scenario/replace-node-wiped']],
    ['lost quorum', ['comparison/quorum-recovery']],
    ['a majority of the nodes died', ['comparison/quorum-recovery']],
    ['upgrade', ['comparison/rolling-upgrade']],
    ['rolling upgrade', ['comparison/rolling-upgrade']],
  ])('“%s” finds %j first', (typed, first) => {
    const found = search(typed);
    expect([found.guessed, ...found.items.slice(0, first.length).map(({ id }) => id)]).toEqual([false, ...first]);
  });
});
