// What the page costs while it plays and while it is paused, in processor time, which other programs on the machine hardly change.

import type { Browser, Page } from 'playwright';
import { type FramePhase, framePhases, type FrameTiming } from '../../session/page/frameLoop.ts';
import { median } from './benchTable.ts';
import { type TraceRecord, workPerFrame } from './frameWork.ts';

export interface Spread {
  readonly median: number;
  readonly p95: number;
}

export function spread(values: readonly number[]): Spread {
  const sorted = values.toSorted((a, b) => a - b);
  return { median: median(sorted), p95: sorted[Math.floor(sorted.length * 0.95)] ?? NaN };
}

/** What main.tsx offers. */
interface TimedPage {
  frameTimings(): readonly FrameTiming[];
}

function framesSince(page: Page, since: number): Promise<FrameTiming[]> {
  return page.evaluate((from) => (window as unknown as TimedPage).frameTimings().filter(({ at }) => at >= from), since);
}

export interface BrowserLoad {
  /** Processor time of all the browser's processes per second; 1 is a whole core. */
  readonly coreShare: number;
  readonly framesPerSecond: number;
}

/** Watches without a trace, which would cost processor time itself. `page` has to be the browser's only page. */
export async function browserLoad(browser: Browser, page: Page, watchMs: number): Promise<BrowserLoad> {
  const session = await browser.newBrowserCDPSession();
  const processes = async () => (await session.send('SystemInfo.getProcessInfo')).processInfo;
  const since = await page.evaluate(() => performance.now());
  const before = new Map((await processes()).map(({ id, cpuTime }) => [id, cpuTime]));
  await page.waitForTimeout(watchMs);
  const used = (await processes()).reduce((sum, { id, cpuTime }) => sum + cpuTime - (before.get(id) ?? 0), 0);
  const until = await page.evaluate(() => performance.now());
  const frames = (await framesSince(page, since)).filter(({ at }) => at < until);
  await session.detach();
  const seconds = (until - since) / 1000;
  return { coreShare: used / seconds, framesPerSecond: frames.length / seconds };
}

export interface FrameFigures {
  /** Thread time of the page's main thread from one frame to the next. */
  readonly frameMs: Spread;
  readonly framesPerSecond: number;
  /** Wall time in the callbacks of each phase of the page's frame loop. */
  readonly phaseMs: Readonly<Record<FramePhase, Spread>>;
}

export async function frameFigures(browser: Browser, page: Page, watchMs: number): Promise<FrameFigures> {
  // The fewest categories that have the tasks and the time stamp: each further record costs the thread that is measured.
  await browser.startTracing(page, { categories: ['devtools.timeline', 'disabled-by-default-devtools.timeline'] });
  const since = await page.evaluate(() => {
    console.timeStamp('frames');
    return performance.now();
  });
  await page.waitForTimeout(watchMs);
  const timings = await framesSince(page, since);
  const { traceEvents } = JSON.parse((await browser.stopTracing()).toString()) as { traceEvents: TraceRecord[] };
  const starts = timings.map(({ at }) => at);
  const phaseMs = Object.fromEntries(framePhases.map((phase) => [phase, spread(timings.map((each) => each[phase]))]));
  const framesPerSecond = (1000 * (starts.length - 1)) / ((starts.at(-1) ?? NaN) - (starts[0] ?? NaN));
  return { frameMs: spread(workPerFrame(traceEvents, starts, since)), framesPerSecond, phaseMs: phaseMs as Record<FramePhase, Spread> };
}
