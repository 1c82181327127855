// How long somebody waits in the page for what was asked for: from the act to the frame that shows it.

import type { Browser, Page } from 'playwright';
import { writeRunLink } from '../../session/links/link.ts';
import { linkOfLongLecture } from '../../session/links/runs.testkit.ts';
import { showEverything } from '../playwright/showEverything.ts';
import { median } from './benchTable.ts';

interface MomentFigures {
  readonly selectMs: number;
  readonly linkMs: number;
  readonly lessonMs: number;
  readonly answerMs: number;
}

interface MeasuredClick {
  /** What is clicked, or an address to go to, from its `#` on. */
  readonly click?: string;
  readonly hash?: string;
  /** What is on the screen then: an element, and how its text has to be. */
  readonly element: string;
  readonly text: string;
}

const TIMES = 7;
/** Lessons whose second step asks with choices. An answer that was found out is known from then on. */
const ASKED = ['first-election', 'what-the-client-sees', 'figure-8'];
const LESSON = 'section[aria-label=Lesson]';

export async function benchMoments(browser: Browser, url: string): Promise<MomentFigures> {
  const page = await browser.newPage({ viewport: { width: 1440, height: 900 }, reducedMotion: 'reduce', serviceWorkers: 'block' });
  await showEverything(page);
  await page.goto(url);
  await page.locator('html[data-idle=true]').waitFor();
  const row = (node: string): string => `button[aria-pressed][aria-label^="${node}, "]`;
  const selectMs = await repeated(TIMES, (i) => {
    const node = `S${2 + (i % 3)}`;
    return took(page, { click: row(node), element: '[data-testid=inspector] h2', text: `^${node}` });
  });
  const link = await linkOfLongLecture();
  const clock = { element: '[data-testid=clock]', text: `^${(link.run.time / 1000).toFixed(3)}` };
  const linkMs = await repeated(TIMES, async () => {
    await took(page, { hash: '#scenario=first-election', element: '[data-testid=clock]', text: '^0.000' });
    return took(page, { hash: writeRunLink(link), ...clock });
  });
  const lessonMs = await repeated(TIMES, async (i) =>
    took(page, {
      hash: `#lesson=${i % 2 === 0 ? 'first-election' : 'figure-8'}&at=1`,
      element: LESSON,
      text: i % 2 === 0 ? 'First election.*Step 1' : 'Figure 8.*Step 1',
    }),
  );
  const answerMs = await repeated(ASKED.length, async (i) => {
    await took(page, { hash: `#lesson=${ASKED[i]}&at=2`, element: LESSON, text: 'Step 2' });
    await page.locator(`${LESSON} input[type=radio]`).first().press('Space');
    return took(page, { click: `${LESSON} [data-ink]`, element: LESSON, text: 'is right\\.|It’s \\S+\\.' });
  });
  await page.close();
  return { selectMs, linkMs, lessonMs, answerMs };
}

async function repeated(times: number, measure: (i: number) => Promise<number>): Promise<number> {
  const all: number[] = [];
  for (let i = 0; i < times; i += 1) all.push(await measure(i));
  return median(all);
}

/** Milliseconds until the first frame that has it; a round trip to the browser is in them. */
async function took(page: Page, { click, hash, element, text }: MeasuredClick): Promise<number> {
  const began = await page.evaluate(
    ([selector, address]) => {
      const now = performance.now();
      if (address !== undefined) location.hash = address;
      if (selector !== undefined) document.querySelector<HTMLElement>(selector)?.click();
      return now;
    },
    [click, hash] as const,
  );
  const shown = await page.waitForFunction(
    (of) => new RegExp(of.text, 's').test(document.querySelector(of.element)?.textContent ?? '') && performance.now() - of.began,
    { element, text, began },
    { polling: 'raf' },
  );
  const ms = Number(await shown.jsonValue());
  await page.locator('html[data-idle=true]').waitFor();
  return ms;
}
