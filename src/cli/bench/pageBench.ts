// Benchmarks the page in Chromium: processor load during playback, main-thread time per frame, and time until it is interactive.

import { type Browser, chromium, type Page } from 'playwright';
import { browserArguments, ensureBrowser } from '../../../tools/browser.mjs';
import { serveHarness } from '../../../tools/harness.mjs';
import { serveSite } from '../../../tools/serve.mjs';
import { WHOLE_RAFT } from '../../userCode/sources/wholeRaft.ts';
import { writeRunLink } from '../../session/links/link.ts';
import { LinkTestPage } from '../../session/links/runs.testkit.ts';
import { animationFramePhases } from '../../session/page/animationFrameLoop.ts';
import { defaultDiskSettings, defaultNetworkSettings, emptyClusterSetup } from '../../trace/run.ts';
import { RaftCluster } from '../playwright/raftCluster.ts';
import { showEverything } from '../playwright/showEverything.ts';
import { type BenchRow, median } from './benchTable.ts';
import { measuredLinks, RESPONSE_DELAY_MS, timeLinkLoading } from './linkLoadingBench.ts';
import { benchUiInteractionLatency } from './pageMomentsBench.ts';
import { measureAlternately, measureTogether } from './pairedRatios.ts';
import {
  type BrowserCpuLoad,
  measureBrowserCpuLoad,
  type AnimationFrameStats,
  measureAnimationFrames,
  measureMinimalAnimation,
  type MedianAndP95,
  medianAndP95,
} from './playingBench.ts';
import type { WorkerBenchResult } from './workerBench.ts';

/** The part of the test harness page's API that this file calls. */
interface BenchPage {
  benchWorkers(virtualMs: number): Promise<WorkerBenchResult>;
}

/** How long the page is observed for each measurement. A comparison has many rounds, so its rounds are shorter. */
const WATCH_MS = { playing: 10_000, paused: 3000, compared: 3000 };
/** How long to wait before measuring, so that lazily loaded scripts arrive and transitions end. */
const SETTLE_MS = 2000;

/** Launches headless Chromium with software rendering. */
export async function launchBrowser(): Promise<Browser> {
  const executablePath = await ensureBrowser(() => undefined);
  return chromium.launch({ executablePath, args: [...browserArguments(), '--disable-gpu'] });
}

export async function benchWorkersInBrowser(browser: Browser): Promise<WorkerBenchResult> {
  const site = await serveHarness();
  const page = await browser.newPage();
  await page.goto(site.url);
  await page.waitForFunction(() => 'harness' in window);
  const figures = await page.evaluate(() => (window as unknown as { harness: BenchPage }).harness.benchWorkers(100_000));
  await page.close();
  await site.close();
  return figures;
}

const NO_BASELINE = 'no baseline';

export async function benchmarkWebPage(browser: Browser): Promise<BenchRow[]> {
  const url = `http://127.0.0.1:${await serveSite({ port: 0, host: '127.0.0.1' })}/`;
  const starts = await startupRows(browser, url);
  const links = await linkRows(browser, url);
  const minimal = await measureMinimalAnimation(browser, WATCH_MS.playing);
  const plain = await benchPlaying(browser, 'default', url);
  const all = await benchPlaying(browser, 'everything', url);
  const crowd = await benchPlaying(browser, 'everything', url + (await busyClusterLink()));
  const moments = await benchUiInteractionLatency(browser, url);
  const phases = (of: keyof MedianAndP95): string[] => animationFramePhases.map((phase) => all.phaseMs[phase][of].toFixed(1));
  return [
    ...starts,
    ...links,
    loadRow('for comparison, an empty page with four moving dots', minimal, NO_BASELINE),
    loadRow('default view, five nodes at 1/20×', plain.playing, 'target: 20 %'),
    loadRow('all panels, five nodes at 1/20×', all.playing, 'target: 30 %'),
    loadRow('all panels, nine nodes at 1/20×, about 200 messages in flight', crowd.playing, NO_BASELINE),
    loadRow('all panels, paused', all.paused, 'target: no frames'),
    frameRow('default view, five nodes at 1/20×', plain.frameMs, 4),
    frameRow('all panels, five nodes at 1/20×', all.frameMs, 6),
    {
      label: 'of which in the page’s frame callbacks, in wall time: time, elements, canvases',
      result: `${phases('median').join(' + ')} ms median, ${phases('p95').join(', ')} ms at the 95th percentile`,
      baseline: NO_BASELINE,
    },
    frameRow('all panels, nine nodes at 1/20×, about 200 messages in flight', crowd.frameMs, 10),
    {
      label: 'page: from a click on a node to the frame that shows it selected',
      result: `${moments.selectMs.toFixed(0)} ms`,
      baseline: 'target: under 50 ms',
    },
    {
      label: 'page: from a link with 60 actions to its moment',
      result: `${moments.linkMs.toFixed(0)} ms`,
      baseline: 'target: under 300 ms',
    },
    {
      label: 'page: opening a lesson; revealing a prediction’s answer',
      result: `${moments.lessonMs.toFixed(0)} ms; ${moments.answerMs.toFixed(0)} ms`,
      baseline: 'target: under 200 ms; under 100 ms',
    },
  ];
}

export interface ComparedPageMetric {
  readonly label: string;
  readonly unit: string;
  /** Each round's values for the two builds. */
  readonly pairs: readonly (readonly [number, number])[];
}

/** Compares two builds of the page for `--against`. Every measurement has a fresh browser. */
export async function compareWebPages(urls: readonly [string, string], rounds: number): Promise<ComparedPageMetric[]> {
  // Loading keeps the cores busy and is measured in wall time, so the builds take turns.
  const starts = await measureAlternately(urls, rounds, (url) => inFreshBrowser((browser) => timeSecondStart(browser, url)));
  const metrics: ComparedPageMetric[] = [{ label: 'default view: until Start responds, in wall time', unit: 'ms', pairs: starts }];
  for (const link of measuredLinks) {
    const pairs = await measureAlternately(urls, rounds, (url) => inFreshBrowser((browser) => timeLinkLoading(browser, url, link)));
    metrics.push({ label: linkLabel(link.name), unit: 'ms', pairs });
  }
  for (const [label, layout, link] of [
    ['default view', 'default', ''],
    ['all panels', 'everything', ''],
    ['nine nodes, about 200 messages', 'everything', await busyClusterLink()],
  ] as const) {
    const costs = await measureTogether(urls, rounds, (url) => inFreshBrowser((browser) => playingCosts(browser, layout, url + link)));
    const pairsOf = (figure: keyof PlayingCosts) => costs.map(([a, b]) => [a[figure], b[figure]] as const);
    metrics.push({ label: `${label}: share of a core`, unit: '%', pairs: pairsOf('corePercent') });
    metrics.push({ label: `${label}: main-thread time per frame, 95th percentile`, unit: 'ms', pairs: pairsOf('frameMs') });
  }
  return metrics;
}

async function inFreshBrowser<T>(work: (browser: Browser) => Promise<T>): Promise<T> {
  const browser = await launchBrowser();
  return work(browser).finally(() => browser.close());
}

/** Discards the first load, which also starts the browser's helper processes. */
async function timeSecondStart(browser: Browser, url: string): Promise<number> {
  await timeFromNavigation(await newPage(browser, 'default'), url, probePlayButton);
  return timeFromNavigation(await newPage(browser, 'default'), url, probePlayButton);
}

interface PlayingCosts {
  readonly corePercent: number;
  /** The 95th percentile. */
  readonly frameMs: number;
}

async function playingCosts(browser: Browser, layout: PageLayout, url: string): Promise<PlayingCosts> {
  const page = await openPlayingPage(browser, layout, url);
  const { coreShare } = await measureBrowserCpuLoad(browser, page, WATCH_MS.compared);
  const { frameMs } = await measureAnimationFrames(browser, page, WATCH_MS.compared);
  return { corePercent: 100 * coreShare, frameMs: frameMs.p95 };
}

function loadRow(label: string, { coreShare, framesPerSecond }: BrowserCpuLoad, baseline: string): BenchRow {
  return {
    label: `${label}: share of a core, all browser processes`,
    result: `${(100 * coreShare).toFixed(0)} %, ${framesPerSecond.toFixed(0)} frames per second`,
    baseline,
  };
}

function frameRow(label: string, frameMs: MedianAndP95, targetMs: number): BenchRow {
  return {
    label: `${label}: main-thread time per frame`,
    result: `${frameMs.median.toFixed(1)} ms median, ${frameMs.p95.toFixed(1)} ms at the 95th percentile`,
    baseline: `target: ${targetMs} ms at the 95th percentile`,
  };
}

/** Measures start-up in wall-clock time, since that is what a visitor waits for. These two rows therefore need an idle machine. */
async function startupRows(browser: Browser, url: string): Promise<BenchRow[]> {
  const ms: Record<PageLayout, number[]> = { default: [], everything: [] };
  for (let i = 0; i < 5; i += 1) {
    for (const layout of ['everything', 'default'] as const)
      ms[layout].push(await timeFromNavigation(await newPage(browser, layout), url, probePlayButton));
  }
  return [
    {
      label: 'default view: from the start of loading to five nodes up, drawn, and Start responding',
      result: `${(median(ms.default) / 1000).toFixed(2)} s`,
      baseline: 'target: 0.5 s',
    },
    {
      label: 'all panels: from the start of loading to five nodes up, drawn, and ▶ responding',
      result: `${(median(ms.everything) / 1000).toFixed(2)} s`,
      baseline: 'target: 1.0 s',
    },
  ];
}

const linkLabel = (name: string): string => `a first visit to ${name}, with responses delayed by ${RESPONSE_DELAY_MS} ms, in wall time`;

async function linkRows(browser: Browser, url: string): Promise<BenchRow[]> {
  const rows: BenchRow[] = [];
  for (const link of measuredLinks) {
    const ms: number[] = [];
    for (let i = 0; i < 5; i += 1) ms.push(await timeLinkLoading(browser, url, link));
    rows.push({ label: linkLabel(link.name), result: `${(median(ms) / 1000).toFixed(2)} s`, baseline: NO_BASELINE });
  }
  return rows;
}

interface PlayingFigures extends AnimationFrameStats {
  readonly playing: BrowserCpuLoad;
  readonly paused: BrowserCpuLoad;
}

async function benchPlaying(browser: Browser, layout: PageLayout, url: string): Promise<PlayingFigures> {
  const page = await openPlayingPage(browser, layout, url);
  const playing = await measureBrowserCpuLoad(browser, page, WATCH_MS.playing);
  const frames = await measureAnimationFrames(browser, page, WATCH_MS.playing);
  await page.getByRole('button', { name: 'Pause', exact: true }).click();
  await page.waitForTimeout(SETTLE_MS);
  const paused = await measureBrowserCpuLoad(browser, page, WATCH_MS.paused);
  await page.close();
  return { ...frames, playing, paused };
}

/** Opens a page, starts playback, and waits until a leader is elected. */
async function openPlayingPage(browser: Browser, layout: PageLayout, url: string): Promise<Page> {
  const page = await newPage(browser, layout);
  await page.goto(url);
  // The editor's page starts playback automatically. The button ignores a click just after it appears, but not a key.
  if (!url.endsWith('#write')) await page.getByRole('button', { name: /^(Play|Start)$/ }).press('Enter');
  await page.getByRole('button', { name: 'Pause', exact: true }).waitFor();
  await page.waitForFunction(() => /^S\d+ leads term/.test(document.title));
  await page.waitForTimeout(SETTLE_MS);
  return page;
}

export interface UserCodeBenchResult {
  /** The time from submitting new source code until the 10 s run has been replayed and is displayed. */
  readonly replayMs: MedianAndP95;
  /** The frame rate of the stage beside the editor while the fuzzer runs. */
  readonly framesPerSecond: number;
  readonly frameMs: MedianAndP95;
}

export async function benchUserCode(browser: Browser): Promise<UserCodeBenchResult> {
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
  const writing = await openPlayingPage(browser, 'everything', `${url}#write`);
  const { frameMs, framesPerSecond } = await measureAnimationFrames(browser, writing, WATCH_MS.playing);
  await writing.close();
  return { replayMs: medianAndP95(times), framesPerSecond, frameMs };
}

/** Returns a link to a run of nine nodes with a leader, whose slow network keeps about 200 messages in flight. */
async function busyClusterLink(): Promise<string> {
  const page = new LinkTestPage();
  await page.open({
    seed: 1,
    cluster: emptyClusterSetup(9, { electionTimeoutMs: [2000, 4000], heartbeatMs: 40 }),
    network: { ...defaultNetworkSettings, latencyMs: [400, 600] },
    disk: defaultDiskSettings,
  });
  await page.play(8000);
  return writeRunLink(page.link);
}

/** Runs in the page on every frame. Clicks ▶ once five nodes are up, and returns the time once the button has changed to Pause. */
function probePlayButton(): number | false {
  const button = (name: string): HTMLElement | undefined =>
    [...document.querySelectorAll('button')].find((each) => (each.ariaLabel ?? each.textContent) === name);
  if (button('Pause') !== undefined) return performance.now();
  if (document.querySelectorAll('[data-testid^="node-"][data-status="up"]').length === 5) (button('Play') ?? button('Start'))?.click();
  return false;
}

type PageLayout = 'default' | 'everything';

async function newPage(browser: Browser, layout: PageLayout): Promise<Page> {
  const page = await browser.newPage({ viewport: { width: 1440, height: 900 }, serviceWorkers: 'block' });
  if (layout === 'everything') await showEverything(page);
  return page;
}

/** Loads `url`, polls `probe` in the page until it returns a time, and closes the page. Returns that time, in ms since navigation began. */
async function timeFromNavigation(page: Page, url: string, probe: () => number | false): Promise<number> {
  await page.goto(url, { waitUntil: 'commit' });
  const handle = await page.waitForFunction(probe, undefined, { polling: 'raf' });
  const ms = Number(await handle.jsonValue());
  await page.close();
  return ms;
}
