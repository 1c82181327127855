// What the page costs: main-thread work per frame, and time until it answers.

import { type Browser, chromium, type Page } from 'playwright';
import { browserArguments, ensureBrowser } from '../../../tools/browser.mjs';
import { serveHarness } from '../../../tools/harness.mjs';
import { serveSite } from '../../../tools/serve.mjs';
import { WHOLE_RAFT } from '../../own/texts/wholeRaft.ts';
import { writeLink } from '../../session/links/link.ts';
import { KeepingPage, linkOfLesson } from '../../session/links/testRuns.ts';
import { type FramePhase, framePhases, type FrameTiming } from '../../session/page/frameLoop.ts';
import { defaultDisk, defaultNetwork, freshCluster } from '../../trace/run.ts';
import { RaftCluster } from '../playwright/raftCluster.ts';
import { showEverything } from '../playwright/showEverything.ts';
import { median } from './benchTable.ts';
import type { WorkerFigures } from './workerBench.ts';

interface Spread {
  readonly median: number;
  readonly p95: number;
}

export interface PageFigures {
  /** Main-thread milliseconds per frame, five nodes at 1/20×. */
  readonly frameMs: Spread;
  readonly frames: number;
  /** Of these, in callbacks of the page's frame loop: median and 95th percentile of each phase. */
  readonly phaseMs: Readonly<Record<FramePhase, Spread>>;
  /** From the start of the navigation until five nodes are up and drawn, and ▶ answers a click. */
  readonly answersMs: number;
  /** Main-thread milliseconds per frame, nine nodes at 1/20× with some 200 messages under way. */
  readonly crowdedMs: Spread;
  /** The same two figures for a newcomer's page. */
  readonly calm: { readonly answersMs: number; readonly frameMs: Spread };
  readonly moments: MomentFigures;
}

/** What the harness page offers. */
interface BenchPage {
  benchWorkers(virtualMs: number): Promise<WorkerFigures>;
}

/** What main.tsx offers. */
interface TimedPage {
  frameTimings(): readonly FrameTiming[];
}

const WATCH_MS = 15_000;

/** Headless Chromium, drawing in software. */
export async function launch(): Promise<Browser> {
  const executablePath = await ensureBrowser(() => undefined);
  return chromium.launch({ executablePath, args: [...browserArguments(), '--disable-gpu'] });
}

export async function benchWorkerHost(browser: Browser): Promise<WorkerFigures> {
  const site = await serveHarness();
  const page = await browser.newPage();
  await page.goto(site.url);
  await page.waitForFunction(() => 'harness' in window);
  const figures = await page.evaluate(() => (window as unknown as { harness: BenchPage }).harness.benchWorkers(100_000));
  await page.close();
  await site.close();
  return figures;
}

export async function benchPage(browser: Browser): Promise<PageFigures> {
  const port = await serveSite({ port: 0, host: '127.0.0.1' });
  const url = `http://127.0.0.1:${port}/`;
  const answers: number[] = [];
  const calmAnswers: number[] = [];
  for (let i = 0; i < 5; i += 1) {
    answers.push(await since(await newPage(browser, 'everything'), url, answersPlay));
    calmAnswers.push(await since(await newPage(browser, 'calm'), url, answersPlay));
  }
  const { frameMs: crowdedMs } = await frameWork(browser, 'everything', url + (await crowded()));
  const calm = { answersMs: median(calmAnswers), frameMs: (await frameWork(browser, 'calm', url)).frameMs };
  return {
    ...(await frameWork(browser, 'everything', url)),
    calm,
    answersMs: median(answers),
    crowdedMs,
    moments: await benchMoments(browser, url),
  };
}

export interface CodeFigures {
  /** From handing in a text to the run of 10 s being on show again. */
  readonly remakeMs: Spread;
  /** Of the stage beside the editor, while the hunt runs. */
  readonly framesPerSecond: number;
  readonly frameMs: Spread;
}

export async function benchCode(browser: Browser): Promise<CodeFigures> {
  const url = `http://127.0.0.1:${await serveSite({ port: 0, host: '127.0.0.1' })}/`;
  const page = await newPage(browser, 'everything');
  const cluster = new RaftCluster(page, url);
  await cluster.open({ code: { text: WHOLE_RAFT } });
  await cluster.leader();
  await cluster.write('x', '1');
  await cluster.run(10_000 - (await cluster.now()).time);
  const times = await page.evaluate(async (text) => {
    const playground = await window.playground;
    const taken: number[] = [];
    for (let i = 0; i < 21; i += 1) {
      await playground.now();
      const began = performance.now();
      await playground.changeCode(`${text}// ${i}`);
      taken.push(performance.now() - began);
    }
    return taken;
  }, WHOLE_RAFT);
  await page.close();
  const { frames, frameMs } = await frameWork(browser, 'everything', `${url}#write`);
  return { remakeMs: spread(times), framesPerSecond: (1000 * frames) / WATCH_MS, frameMs };
}

/** The address of nine nodes with slow links, so that some 200 messages are under way, once somebody leads. */
async function crowded(): Promise<string> {
  const page = new KeepingPage();
  await page.open({
    seed: 1,
    cluster: freshCluster(9, { electionTimeoutMs: [2000, 4000], heartbeatMs: 40 }),
    network: { ...defaultNetwork, latencyMs: [400, 600] },
    disk: defaultDisk,
  });
  await page.play(8000);
  return writeLink(page.link);
}

/** In the page, every frame: clicks ▶ once five nodes are there, and gives the time when the button has changed. */
function answersPlay(): number | false {
  const button = (name: string): HTMLElement | undefined =>
    [...document.querySelectorAll('button')].find((each) => (each.ariaLabel ?? each.textContent) === name);
  if (button('Pause') !== undefined) return performance.now();
  if (document.querySelectorAll('[data-testid^="node-"][data-status="up"]').length === 5) (button('Play') ?? button('Start'))?.click();
  return false;
}

type BenchedPage = 'calm' | 'everything';

async function newPage(browser: Browser, shows: BenchedPage): Promise<Page> {
  const page = await browser.newPage({ viewport: { width: 1440, height: 900 }, serviceWorkers: 'block' });
  if (shows === 'everything') await showEverything(page);
  return page;
}

/** Milliseconds from the start of the navigation, as `happened` tells them in a page of its own. */
async function since(page: Page, url: string, happened: () => number | false): Promise<number> {
  await page.goto(url, { waitUntil: 'commit' });
  const said = await page.waitForFunction(happened, undefined, { polling: 'raf' });
  const ms = Number(await said.jsonValue());
  await page.close();
  return ms;
}

interface TraceRecord {
  readonly name: string;
  readonly ph: string;
  readonly tid: number;
  readonly pid: number;
  readonly ts: number;
  readonly dur?: number;
  readonly args?: { readonly name?: string };
}

/** Sums the renderer's main-thread tasks between one frame and the next, from a browser trace. */
async function frameWork(browser: Browser, shows: BenchedPage, url: string): Promise<Pick<PageFigures, 'frameMs' | 'frames' | 'phaseMs'>> {
  const page = await newPage(browser, shows);
  await page.goto(url);
  // The editor's page plays on its own.
  if (!url.endsWith('#write')) await page.getByRole('button', { name: /^(Play|Start)$/ }).click();
  await page.waitForFunction(() => /^S\d+ leads term/.test(document.title));
  await page.waitForTimeout(2000);
  const categories = ['toplevel', 'devtools.timeline', 'disabled-by-default-devtools.timeline', '__metadata'];
  const since = await page.evaluate(() => performance.now());
  await browser.startTracing(page, { categories });
  await page.waitForTimeout(WATCH_MS);
  const trace = await browser.stopTracing();
  const timings = await page.evaluate(() => (window as unknown as TimedPage).frameTimings());
  await page.close();
  const { traceEvents } = JSON.parse(trace.toString()) as { traceEvents: TraceRecord[] };
  const work = workPerFrame(traceEvents);
  const timed = timings.filter(({ at }) => at >= since);
  const phaseMs = Object.fromEntries(framePhases.map((phase) => [phase, spread(timed.map((each) => each[phase]))]));
  return { frameMs: spread(work), frames: work.length, phaseMs: phaseMs as Record<FramePhase, Spread> };
}

function spread(values: readonly number[]): Spread {
  const sorted = values.toSorted((a, b) => a - b);
  return { median: median(sorted), p95: sorted[Math.floor(sorted.length * 0.95)] ?? NaN };
}

function workPerFrame(records: readonly TraceRecord[]): number[] {
  const frames = records.filter(({ name }) => name === 'FireAnimationFrame');
  const [any] = frames;
  if (any === undefined) throw new Error('the trace has no frames');
  const ours = (record: TraceRecord): boolean => record.tid === any.tid && record.pid === any.pid;
  const tasks = records.filter((record) => record.name === 'RunTask' && record.ph === 'X' && ours(record));
  const starts = frames
    .filter(ours)
    .map(({ ts }) => ts)
    .toSorted((a, b) => a - b);
  const work = new Array<number>(Math.max(0, starts.length - 1)).fill(0);
  let at = 0;
  for (const { ts, dur = 0 } of tasks.toSorted((a, b) => a.ts - b.ts)) {
    const middle = ts + dur / 2;
    while (at + 1 < starts.length && (starts[at + 1] ?? Infinity) <= middle) at += 1;
    if (at < work.length && middle >= (starts[0] ?? 0)) work[at] = (work[at] ?? 0) + dur / 1000;
  }
  return work;
}

// How long somebody waits in the page for what was asked for: from the act to the frame that shows it.

export interface MomentFigures {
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

async function benchMoments(browser: Browser, url: string): Promise<MomentFigures> {
  const page = await browser.newPage({ viewport: { width: 1440, height: 900 }, reducedMotion: 'reduce', serviceWorkers: 'block' });
  await showEverything(page);
  await page.goto(url);
  await page.locator('html[data-idle=true]').waitFor();
  const row = (node: string): string => `button[aria-pressed][aria-label^="${node}, "]`;
  const selectMs = await repeated(TIMES, (i) => {
    const node = `S${2 + (i % 3)}`;
    return took(page, { click: row(node), element: '[data-testid=inspector] h2', text: `^${node}` });
  });
  const link = await linkOfLesson();
  const clock = { element: '[data-testid=clock]', text: `^${(link.run.time / 1000).toFixed(3)}` };
  const linkMs = await repeated(TIMES, async () => {
    await took(page, { hash: '#scenario=first-election', element: '[data-testid=clock]', text: '^0.000' });
    return took(page, { hash: writeLink(link), ...clock });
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
