import { renderToStaticMarkup } from 'react-dom/server';
import { afterEach, beforeAll, beforeEach, describe, expect, it, vi } from 'vitest';
import { threeNodeSetup } from '../../session/engine/page.testkit.ts';
import type { PageController } from '../../session/contract/page.ts';
import { createPlaygroundPage } from '../../session/page/playgroundPage.ts';
import { FakeBrowser } from '../../session/page/fakeBrowser.testkit.ts';
import { englishWords } from '../../i18n/en/en.ts';
import { PageProvider } from '../state/PageProvider.tsx';
import { WordsProvider } from '../state/language.tsx';
import { showTab } from '../state/uiStore.ts';
import { MobileLayout } from './MobileLayout.tsx';
import { WideLayout } from './WideLayout.tsx';
import { phoneTabPanels } from './phonePanels.ts';
import { type PanelDefinition } from './panel.ts';
import { panelDefinitions } from './panels.ts';

// Test files share loaded modules, and one that an earlier file has loaded would not get the mock below.
vi.hoisted(() => vi.resetModules());

// Without a browser stores are read as they are now, not as a server would have them: here, and in packages.
vi.mock('react', async (original) => {
  const react = await original<typeof import('react') & { default: object }>();
  const useSyncExternalStore = <T,>(_: unknown, read: () => T): T => read();
  Object.assign(react.default, { useSyncExternalStore });
  return { ...react, useSyncExternalStore };
});

let page: PageController;

it('links and the browser know panels by their ids, which stay', () => {
  const first = [
    'stage',
    'story',
    'lesson',
    'task',
    'logs',
    'events',
    'console',
    'clients',
    'figure2',
    'hunt',
    'timeline',
    'inspector',
    'figures',
    'bothTimes',
  ];
  expect(panelDefinitions.map(({ id }) => id)).toEqual(expect.arrayContaining(first));
});

// What is drawn asks for them, and nobody waits for the answer.
beforeAll(async () => {
  await Promise.all(panelDefinitions.flatMap(({ content }) => ('load' in content ? [content.load()] : [])));
});

beforeEach(async () => {
  vi.stubGlobal('matchMedia', () => ({ matches: false, addEventListener: () => undefined, removeEventListener: () => undefined }));
  page = createPlaygroundPage(new FakeBrowser());
  await page.newRun(threeNodeSetup);
});

afterEach(() => {
  vi.unstubAllGlobals();
  for (const place of ['left', 'right', 'phone'] as const) showTab(place, '');
});

const planted = (dock: PanelDefinition['dock'], more: Partial<PanelDefinition> = {}): PanelDefinition => ({
  id: `planted-${dock}`,
  words: () => ({ label: `Planted ${dock}`, part: 'The planted one' }),
  of: 'cluster',
  dock,
  phone: null,
  scrolls: true,
  content: { View: () => <p>{`planted at ${dock}`}</p> },
  ...more,
});

const called = (label: string) => () => ({ label, part: 'The planted one' });

/** What stands in the page, region by region: their names, and `=` before the words of a planted panel. */
function drawn(layout: 'wide' | 'phone', all: readonly PanelDefinition[]): string {
  const drawing = layout === 'wide' ? <WideLayout layout="desktop" panels={all} /> : <MobileLayout panels={all} />;
  const markup = renderToStaticMarkup(
    <WordsProvider words={englishWords}>
      <PageProvider page={page}>{drawing}</PageProvider>
    </WordsProvider>,
  );
  const parts = markup.matchAll(/<(main|section|aside|nav)[^>]*?(?:data-region="(\w[\w-]*)"|aria-label="([^"]*)"|>)|<p>(planted[^<]*)</g);
  return [...parts].map(([, tag, region, label, words]) => (words === undefined ? (region ?? label ?? tag) : `= ${words}`)).join(' | ');
}

describe('a panel is one entry', () => {
  it('at the left it stands before the clusters, at the right with the client bar, below under the transport', () => {
    const all = (['left', 'right', 'time', 'stage'] as const).map((dock) => planted(dock));
    expect(drawn('wide', all)).toBe(
      'Run and page | left | = planted at left | main | Planted stage | = planted at stage | right | = planted at right | Time | Three ways in | = planted at time',
    );
  });

  it('with none at the left there is no column', () => {
    expect(drawn('wide', [planted('right')])).not.toContain('left');
  });

  it('over the others it is there while it says so', async () => {
    const over = planted('over', { when: ({ selection }) => selection !== null });
    expect(drawn('wide', [over])).not.toContain('planted');
    page.first.select({ kind: 'node', node: 'S1' });
    // Its place comes in a file of its own.
    await expect.poll(() => drawn('wide', [over])).toContain('planted-over | = planted at over');
  });

  it('each of a side has a tab, and the one that is chosen is on show', () => {
    const two = [planted('left'), planted('left', { id: 'second', content: { View: () => <p>planted second</p> } })];
    expect(drawn('wide', two)).toContain('left | = planted at left |');
    showTab('left', 'second');
    expect(drawn('wide', two)).toContain('left | = planted second |');
  });

  it('on a phone it is a tab, or stands under another’s while it says so', () => {
    const tab = planted('right', { words: called('First'), phone: { Icon: null } });
    const second = planted('left', { words: called('Second'), phone: { Icon: null } });
    const under = planted('time', { phone: { under: second.id, when: ({ selection }) => selection !== null } });
    expect(drawn('phone', [tab, second, under])).toContain('First | = planted at right | Time');
    showTab('phone', second.id);
    expect(drawn('phone', [tab, second, under])).toContain('Second | = planted at left | Time');
    page.first.select({ kind: 'node', node: 'S1' });
    expect(drawn('phone', [tab, second, under])).toContain('Second | = planted at left | Planted time | = planted at time | Time');
  });

  it('only one cluster’s panels stand where one cluster is', () => {
    const both = planted('right', { of: 'comparison' });
    expect(drawn('wide', [both])).not.toContain('planted');
    expect(drawn('phone', [{ ...both, phone: { Icon: null } }])).not.toContain('planted');
  });
});

describe('the page’s panels', () => {
  it('have ids of their own, and stand under tabs that are there', () => {
    expect(new Set(panelDefinitions.map(({ id }) => id)).size).toBe(panelDefinitions.length);
    const tabs = phoneTabPanels(panelDefinitions)
      .filter(({ phone }) => phone.inMenu !== true)
      .map(({ id }) => id);
    expect(tabs).toEqual(['stage', 'logs', 'timeline', 'inspector']);
    for (const { phone } of panelDefinitions) if (phone !== null && 'under' in phone) expect(tabs).toContain(phone.under);
  });
});
