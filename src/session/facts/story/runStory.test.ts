import { beforeEach, describe, expect, it } from 'vitest';
import { libraryScenarios } from '../../../scenarios/library.ts';
import { knownBugScenarios } from '../../../scenarios/scenarioZoo.ts';
import { createPlaygroundPage } from '../../page/playgroundPage.ts';
import type { PageController } from '../../contract/page.ts';
import { threeNodeSetup } from '../../engine/page.testkit.ts';
import { FakeBrowser, waitForEngines } from '../../page/fakeBrowser.testkit.ts';
import { chapterProgress, storyPosition } from './storyFacts.ts';
import { defaultPlaybackSpeed } from './playbackSpeed.ts';

let bench: FakeBrowser;
let page: PageController;
const state = () => ({ ...page.first.store.getState(), ...page.store.getState() });
const at = () => ({ event: state().frame.eventCount, time: state().frame.time });

/** Returns the position in the story, such as `b`, `over` or `off (c)`. */
function place(): string {
  const { story, frame } = state();
  if (story === null) return 'none';
  const found = storyPosition(story, frame);
  const row = found.is === 'in' ? found.row : found.is === 'off' ? found.left : null;
  const letter = row?.kind === 'chapter' ? row.letter : (row?.violation.property ?? '');
  return found.is === 'in' ? letter : found.is === 'off' ? `off (${letter})` : found.is;
}

/** Plays until it stops by itself. */
async function playOn(): Promise<void> {
  page.play();
  expect(state().playing).toBe(true);
  for (let i = 0; i < 5000 && state().playing; i += 1) await bench.frame(100);
  await waitForEngines();
  expect(state().playing).toBe(false);
}

async function open(text: string): Promise<void> {
  expect(await page.openScenario(text, 'told.json')).toBe(true);
}

const chapter = (until: object) => ({ name: 'x', text: 'y', until });
const timed = JSON.stringify({
  version: 1,
  cluster: { nodes: ['S1', 'S2', 'S3'] },
  steps: [{ campaign: 'S1' }, { settle: true }, { run: 400 }],
  chapters: [chapter({ step: 1 }), chapter({ step: 2 }), chapter({ time: 130.5 })],
});

beforeEach(async () => {
  bench = new FakeBrowser();
  page = createPlaygroundPage(bench);
  await page.newRun(threeNodeSetup);
});

describe('a run that tells a story', () => {
  it('opens paused at the start, at the default speed or the scenario’s own', async () => {
    await open(libraryScenarios.find(({ id }) => id === 'figure-8-overwritten')?.text ?? '');
    expect(state()).toMatchObject({ playing: false, speed: 1 / 10, frame: { eventCount: 0 } });
    expect(place()).toBe('begin');
    await open(JSON.stringify({ ...(JSON.parse(timed) as object), speed: 0.5 }));
    expect(state().speed).toBe(0.5);
  });

  it.each([1, Infinity])('stops at each chapter’s end at %d×, at the end of the story, and then goes on', async (speed) => {
    await open(timed);
    page.setSpeed(speed);
    const { story } = state();
    const stops = [...(story?.chapters.map(({ until }) => until) ?? []), story?.end];
    // Two of them are in one instant, and the third has no event at its end.
    expect(stops.map((stop) => stop?.time)).toEqual([0, 0, 130.5, 400]);
    const places = [];
    for (const stop of stops) {
      await playOn();
      expect(at()).toEqual(stop);
      places.push(place());
    }
    expect(places).toEqual(['a', 'b', 'c', 'over']);
    page.play();
    for (let i = 0; i < 20; i += 1) await bench.frame(100);
    expect(state().playing).toBe(true);
    expect(state().frame.time).toBeGreaterThan(400);
  });

  it('stops at each chapter’s end in manual mode too', async () => {
    await open(libraryScenarios.find(({ id }) => id === 'figure-8-overwritten')?.text ?? '');
    page.setSpeed(100);
    for (const [i, letter] of ['a', 'b', 'c', 'd'].entries()) {
      await playOn();
      expect([at(), place()]).toEqual([state().story?.chapters[i]?.until, letter]);
    }
  });

  it('is exported with the run, as far as it was played', async () => {
    const chapters = () => state().story?.chapters ?? [];
    for (const text of [timed, libraryScenarios.find(({ id }) => id === 'figure-8-overwritten')?.text ?? '']) {
      await open(text);
      const [whole, { until: second }] = [state().story, chapters()[1] ?? { until: { event: 0, time: 0 } }];
      page.seekEnd();
      await waitForEngines();
      const all = await page.first.exportScenario();
      page.first.seekEvent(second.event, second.time);
      await waitForEngines();
      const some = await page.first.exportScenario();
      await open(all);
      expect(state().story).toEqual({ ...whole, document: all });
      await open(some);
      expect(chapters()).toEqual(whole?.chapters.slice(0, 2));
      expect(state().story?.ending).toBeNull();
    }
  });

  it('leaves the story after a user command, and rejoins it on the original branch', async () => {
    await open(libraryScenarios.find(({ id }) => id === 'figure-8-overwritten')?.text ?? '');
    const end = state().story?.chapters[2]?.until ?? { event: 0, time: 0 };
    page.first.seekEvent(end.event, end.time);
    await waitForEngines();
    expect(place()).toBe('c');
    await page.first.command({ type: 'crash', node: 'S2' });
    await waitForEngines();
    expect(place()).toBe('off (c)');
    page.switchBranch(0);
    page.first.seekEvent(end.event, end.time);
    await waitForEngines();
    expect([at(), place()]).toEqual([end, 'c']);
  });

  it('marks the story as changed after a rerun without its bug, and plays to the end without stopping', async () => {
    await open(knownBugScenarios[0]?.text ?? '');
    await page.rerun({ bugs: [] }, null);
    expect(place()).toBe('changed');
    page.setSpeed(100);
    await playOn();
    expect(state().frame.eventCount).toBe(state().frame.endEvents);
  });
});

describe('the default playback speed', () => {
  it.each([
    [[150, 300], 1 / 20],
    [[4000, 6000], 1],
    [[10, 20], 1 / 300],
  ] as const)('for timeouts of %j ms is %d', async (electionTimeoutMs, speed) => {
    await open(JSON.stringify({ version: 1, cluster: { nodes: ['S1'], options: { electionTimeoutMs } }, steps: [{ run: 1 }] }));
    expect(defaultPlaybackSpeed(state().setup)).toBe(speed);
  });
});

it('reports a chapter’s progress during the chapter, and null at its end', async () => {
  await open(timed);
  const progress = () => chapterProgress(state().story, state().frame);
  expect(progress()).toBeNull();
  await playOn();
  await playOn();
  expect([place(), progress()]).toEqual(['b', null]);
  page.seekTime((at().time + 130.5) / 2 + 0.01);
  await waitForEngines();
  expect([place(), progress()]).toEqual(['c', 0.5]);
  await playOn();
  expect([place(), progress()]).toEqual(['c', null]);
});
