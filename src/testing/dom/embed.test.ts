/** DOM tests of the embedded page (`?embed=1`) and its options. */
import { screen, within } from '@testing-library/dom';
import { expect, it, vi } from 'vitest';
import type { PageController } from '../../session/contract/page.ts';
import * as browserPage from '../../session/page/browserPage.ts';
import { startEmbed } from '../../ui/app/embed/startEmbed.tsx';
import { drawFramesUntil } from './support/time.ts';
import { textOf } from './support/queries.ts';
import { clickIn } from './support/input.ts';
import { openTab } from './support/page.tsx';

/** Reports every element as visible. happy-dom's observer never reports anything. */
class VisibleObserver {
  readonly report: (entries: { isIntersecting: boolean }[]) => void;

  constructor(report: (entries: { isIntersecting: boolean }[]) => void) {
    this.report = report;
  }

  observe(): void {
    this.report([{ isIntersecting: true }]);
  }

  disconnect(): void {}
}

async function openEmbed(address: string): Promise<PageController> {
  const { page, root } = openTab({ address });
  vi.spyOn(browserPage, 'createBrowserPage').mockReturnValue(page);
  vi.stubGlobal('IntersectionObserver', VisibleObserver);
  const started = startEmbed(root);
  await drawFramesUntil(() => document.querySelector('main:not([aria-busy])') && page.store.getState().pending === 0);
  await started;
  return page;
}

const panelNames = () => [...screen.getByRole('main').children].map((panel) => panel.getAttribute('aria-label'));

it('opens paused with the stage and the logs, and its controls move through the story', async () => {
  const page = await openEmbed('?embed=1#scenario=figure-8-overwritten&at=b');
  expect(panelNames()).toEqual(['Cluster', 'Logs']);
  expect(page.store.getState()).toMatchObject({ playing: false, theme: 'system' });
  const controls = screen.getByRole('group', { name: 'Time' });
  const chapter = () => textOf(within(controls).getByRole('button', { current: 'step' }));
  const event = () => page.first.store.getState().frame.eventCount;
  expect(chapter()).toBe('b');
  expect(within(controls).queryByRole('slider')).not.toBeNull();

  await clickIn(controls, /^\W*(Chapter )?c\b/);
  expect(chapter()).toBe('c');
  const link = within(controls).getByRole<HTMLAnchorElement>('link');
  // A click would also open the link.
  link.dispatchEvent(new PointerEvent('pointerdown', { bubbles: true }));
  expect(link.href).toBe(`${location.origin}/#scenario=figure-8-overwritten&at=c`);

  const atChapter = event();
  await clickIn(controls, 'Step back');
  const earlier = event();
  expect(earlier).toBeLessThan(atChapter);
  await clickIn(controls, 'Step forward');
  expect(event()).toBeGreaterThan(earlier);
  await clickIn(controls, 'Play');
  expect(page.store.getState().playing).toBe(true);
  await clickIn(controls, 'Pause');
  expect(page.store.getState().playing).toBe(false);
});

it('plays a story with a clock again from its start, not on past its end', async () => {
  const page = await openEmbed('?embed=1#scenario=first-election');
  const event = () => page.first.store.getState().frame.eventCount;
  const { end } = page.first.store.getState().story ?? expect.unreachable();
  page.seekEnd();
  await drawFramesUntil(() => event() === end.event && page.store.getState().pending === 0);
  await clickIn(screen.getByRole('group', { name: 'Time' }), 'Play');
  await drawFramesUntil(() => page.store.getState().playing);
  expect(event()).toBeLessThan(end.event);
});

it('takes its panels, theme and autoplay from the address, and shows one cluster of a comparison', async () => {
  const page = await openEmbed('?embed=1&show=timeline,stage&theme=dark&autoplay=1#comparison=pre-vote');
  expect(panelNames()).toEqual(['Cluster', 'Timeline']);
  expect(document.documentElement.dataset['theme']).toBe('dark');
  expect(page.store.getState()).toMatchObject({ playing: true, second: null });
  expect(within(screen.getByRole('group', { name: 'Time' })).queryByRole('slider')).toBeNull();
  expect(textOf(screen.getByRole('banner'))).toContain('PreVote, off and on, cluster A');
});

it('says why it can’t open a link', async () => {
  const page = await openEmbed('?embed=1&autoplay=1#lesson=no-such-lesson');
  expect(textOf(screen.getByRole('alert'))).toContain('This version of the page has no lesson named no-such-lesson.');
  expect(screen.getByRole<HTMLAnchorElement>('link').href).toBe(`${location.origin}/#lesson=no-such-lesson`);
  expect(page.store.getState().playing).toBe(false);
});
