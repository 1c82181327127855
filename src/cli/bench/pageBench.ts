// What the page costs: processor time while it plays, main-thread work per frame, and time until it answers.

import { type Browser, chromium, type Page } from 'playwright';
import { browserArguments, ensureBrowser } from '../../../tools/browser.mjs';
import { serveHarness } from '../../../tools/harness.mjs';
import { serveSite } from '../../../tools/serve.mjs';
import { WHOLE_RAFT } from '../../userCode/sources/wholeRaft.ts';
import { writeRunLink } from '../../session/links/link.ts';
import { LinkTestPage } from '../../session/links/runs.testkit.ts';
import { framePhases } from '../../session/page/frameLoop.ts';
import { defaultDisk, defaultNetwork, freshCluster } from '../../trace/run.ts';
import { RaftCluster } from '../playwright/raftCluster.ts';
import { showEverything } from '../playwright/showEverything.ts';
import { type BenchRow, median } from './benchTable.ts';
import { benchMoments } from './pageMomentsBench.ts';
import { type BrowserLoad, browserLoad, type FrameFigures, frameFigures, type Spread, spread } from './playingBench.ts';
import type { WorkerFigures } from './workerBench.ts';

/** What the harness page offers. */
interface BenchPage {
  benchWorkers(virtualMs: number): Promise<WorkerFigures>;
}

/** How long a page is watched for each figure. A comparison has many rounds, so each is shorter. */
const WATCH_MS = { playing: 10_000, paused: 3000, compared: 3000 };
/** Time for fetching later scripts and for fades to end, before anything is measured. */
const SETTLE_MS = 2000;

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

const NOTHING = 'nothing to hold it against';

export async function pageRows(browser: Browser): Promise<BenchRow[]> {
  const url = `http://127.0.0.1:${await serveSite({ port: 0, host: '127.0.0.1' })}/`;
  const starts = await startRows(browser, url);
  const calm = await benchPlaying(browser, 'calm', url);
  const all = await benchPlaying(browser, 'everything', url);
  const crowd = await benchPlaying(browser, 'everything', url + (await crowded()));
  const moments = await benchMoments(browser, url);
  const phases = (of: keyof Spread): string[] => framePhases.map((phase) => all.phaseMs[phase][of].toFixed(1));
  return [
    ...starts,
    loadRow('calm page, five nodes at 1/20×', calm.playing, 'wanted: 20 %'),
    loadRow('all panels, five nodes at 1/20×', all.playing, 'wanted: 30 %'),
    loadRow('all panels, nine nodes at 1/20×, some 200 messages under way', crowd.playing, NOTHING),
    loadRow('all panels, paused', all.paused, 'wanted: no frames'),
    frameRow('calm page, five nodes at 1/20×', calm.frameMs, 4),
    frameRow('all panels, five nodes at 1/20×', all.frameMs, 6),
    {
      what: 'of it in the page’s own callbacks, in wall time: time, elements, canvases',
      figure: `${phases('median').join(' + ')} ms median, ${phases('p95').join(', ')} ms at the 95th percentile`,
      against: NOTHING,
    },
    frameRow('all panels, nine nodes at 1/20×, some 200 messages under way', crowd.frameMs, 10),
    {
      what: 'page: from a click on a node to the frame that shows it selected',
      figure: `${moments.selectMs.toFixed(0)} ms`,
      against: 'wanted: under 50 ms',
    },
    {
      what: 'page: from a link with 60 actions to its moment',
      figure: `${moments.linkMs.toFixed(0)} ms`,
      against: 'wanted: under 300 ms',
    },
    {
      what: 'page: opening a lesson; finding out a prediction’s answer',
      figure: `${moments.lessonMs.toFixed(0)} ms; ${moments.answerMs.toFixed(0)} ms`,
      against: 'wanted: under 200 ms; under 100 ms',
    },
  ];
}

export interface PageCost {
  readonly what: string;
  readonly unit: string;
  readonly value: number;
}

/** One round of `--against` for one site, in a fresh browser. */
export async function pageCosts(url: string): Promise<PageCost[]> {
  const browser = await launch();
  // The first load also starts the browser's own processes.
  await since(await newPage(browser, 'calm'), url, answersPlay);
  const startMs = await since(await newPage(browser, 'calm'), url, answersPlay);
  const costs = [{ what: 'calm page: until Start answers, in wall time', unit: 'ms', value: startMs }];
  for (const [what, shows, link] of [
    ['calm page', 'calm', ''],
    ['all panels', 'everything', ''],
    ['nine nodes, some 200 messages', 'everything', await crowded()],
  ] as const) {
    const page = await playingPage(browser, shows, url + link);
    const { coreShare } = await browserLoad(browser, page, WATCH_MS.compared);
    const { frameMs } = await frameFigures(browser, page, WATCH_MS.compared);
    costs.push({ what: `${what}: share of a core`, unit: '%', value: 100 * coreShare });
    costs.push({ what: `${what}: main-thread time per frame, 95th percentile`, unit: 'ms', value: frameMs.p95 });
    await page.close();
  }
  await browser.close();
  return costs;
}

function loadRow(what: string, { coreShare, framesPerSecond }: BrowserLoad, against: string): BenchRow {
  return {
    what: `${what}: share of a core, all browser processes`,
    figure: `${(100 * coreShare).toFixed(0)} %, ${framesPerSecond.toFixed(0)} frames a second`,
    against,
  };
}

function frameRow(what: string, frameMs: Spread, wantedMs: number): BenchRow {
  return {
    what: `${what}: main-thread time per frame`,
    figure: `${frameMs.median.toFixed(1)} ms median, ${frameMs.p95.toFixed(1)} ms at the 95th percentile`,
    against: `wanted: ${wantedMs} ms at the 95th percentile`,
  };
}

/** Wall time, since that is what a visitor waits: these two rows need a quiet machine. */
async function startRows(browser: Browser, url: string): Promise<BenchRow[]> {
  const ms: Record<BenchedPage, number[]> = { calm: [], everything: [] };
  for (let i = 0; i < 5; i += 1) {
    for (const shows of ['everything', 'calm'] as const) ms[shows].push(await since(await newPage(browser, shows), url, answersPlay));
  }
  return [
    {
      what: 'calm page: from the start of loading to five nodes up, drawn, and Start answering',
      figure: `${(median(ms.calm) / 1000).toFixed(2)} s`,
      against: 'wanted: 0.5 s',
    },
    {
      what: 'all panels: from the start of loading to five nodes up, drawn, and ▶ answering',
      figure: `${(median(ms.everything) / 1000).toFixed(2)} s`,
      against: 'wanted: 1.0 s',
    },
  ];
}

interface PlayingFigures extends FrameFigures {
  readonly playing: BrowserLoad;
  readonly paused: BrowserLoad;
}

async function benchPlaying(browser: Browser, shows: BenchedPage, url: string): Promise<PlayingFigures> {
  const page = await playingPage(browser, shows, url);
  const playing = await browserLoad(browser, page, WATCH_MS.playing);
  const frames = await frameFigures(browser, page, WATCH_MS.playing);
  await page.getByRole('button', { name: 'Pause', exact: true }).click();
  await page.waitForTimeout(SETTLE_MS);
  const paused = await browserLoad(browser, page, WATCH_MS.paused);
  await page.close();
  return { ...frames, playing, paused };
}

/** A page that plays, with a leader. */
async function playingPage(browser: Browser, shows: BenchedPage, url: string): Promise<Page> {
  const page = await newPage(browser, shows);
  await page.goto(url);
  // The editor's page plays on its own.
  if (!url.endsWith('#write')) await page.getByRole('button', { name: /^(Play|Start)$/ }).click();
  await page.waitForFunction(() => /^S\d+ leads term/.test(document.title));
  await page.waitForTimeout(SETTLE_MS);
  return page;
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
  const writing = await playingPage(browser, 'everything', `${url}#write`);
  const { frameMs, framesPerSecond } = await frameFigures(browser, writing, WATCH_MS.playing);
  await writing.close();
  return { remakeMs: spread(times), framesPerSecond, frameMs };
}

/** The address of nine nodes with slow links, so that some 200 messages are under way, once somebody leads. */
async function crowded(): Promise<string> {
  const page = new LinkTestPage();
  await page.open({
    seed: 1,
    cluster: freshCluster(9, { electionTimeoutMs: [2000, 4000], heartbeatMs: 40 }),
    network: { ...defaultNetwork, latencyMs: [400, 600] },
    disk: defaultDisk,
  });
  await page.play(8000);
  return writeRunLink(page.link);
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
