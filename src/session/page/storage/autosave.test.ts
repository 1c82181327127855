import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { assertDefined } from '../../../base/assert.ts';
import { courseLessons } from '../../../scenarios/course.ts';
import { lessonStepToSavedRun, simulateLessonSegment } from '../../lessons/lessonRun.ts';
import type { SavedRun } from '../../contract/engineProtocol.ts';
import { threeNodeSetup } from '../../engine/page.testkit.ts';
import type { PageController } from '../../contract/page.ts';
import { firstVisitSetup } from '../initialRun.ts';
import { waitForEngines } from '../fakeBrowser.testkit.ts';
import { MAX_SAVED_RUNS_SIZE, type SavedRunMetadata } from './savedRunRow.ts';
import { AutosaveBrowser } from './autosave.testkit.ts';

let browser: AutosaveBrowser;
const names = () => [...browser.rows.values()].map(({ title, copy }) => `${title ?? ''}${copy}`);
const shown = ({ first, clock }: PageController) => ({
  frame: first.store.getState().frame,
  selection: first.store.getState().selection,
  now: clock.now(),
});

async function pass(ms: number): Promise<void> {
  await waitForEngines();
  vi.advanceTimersByTime(ms);
  await waitForEngines();
}

async function act(page: PageController): Promise<void> {
  page.stepForward();
  await waitForEngines();
  await page.first.command({ type: 'crash', node: 'S1' });
}

beforeEach(() => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
  browser = new AutosaveBrowser();
});
afterEach(() => vi.useRealTimers());

it('reopening a closed page restores its branches, cursor, selection, speed and comparison', async () => {
  const { page, close } = browser.tab();
  await page.newRun(threeNodeSetup);
  await act(page);
  page.first.seekEvent(1);
  await waitForEngines();
  await page.first.command({ type: 'crash', node: 'S2' });
  await page.compare({ options: { preVote: true } });
  page.first.select({ kind: 'node', node: 'S3' });
  page.setSpeed(Infinity);
  await pass(10);
  close();
  const again = browser.tab();
  expect(await again.keeping.openLast(browser.last ?? '')).toBe(true);
  expect(shown(again.page)).toEqual(shown(page));
  expect(again.page.store.getState()).toMatchObject({ speed: Infinity, playing: false, phase: 'ready' });
  expect(again.page.store.getState().second?.store.getState().derived?.change).toEqual({ options: { preVote: true } });
  const told = () => again.page.store.getState().notices.map(({ message: fact }) => (typeof fact === 'string' ? fact : fact.kind));
  expect(told()).toContain('whereYouWere');
  again.page.stepForward();
  await pass(1000);
  expect(told()).not.toContain('whereYouWere');
  expect(browser.rows.size).toBe(1);
});

it('saves the time of a seek that the second cluster of a comparison is slow to follow', async () => {
  const { bench, page, close } = browser.tab();
  await page.newRun(threeNodeSetup);
  await act(page);
  await page.playTo(500);
  await page.compare({ options: { preVote: true } });
  page.seekTime(0);
  await pass(1000);
  const second = assertDefined(bench.others[0], 'the second engine');
  second.busy = true;
  page.seekTime(444);
  await pass(1000);
  second.busy = false;
  second.send(assertDefined(second.calls.at(-1), 'the unanswered call'));
  await pass(1000);
  close();
  const again = browser.tab();
  await again.keeping.openLast(browser.last ?? '');
  expect(again.page.clock.now()).toBe(444);
});

it('closing the page during playback saves the time that has passed since the last event', async () => {
  const { bench, page, close } = browser.tab();
  await page.newRun(threeNodeSetup);
  page.play();
  await bench.frame();
  await bench.frame();
  await pass(2000);
  const savedAt = page.clock.now();
  await bench.frame(50);
  expect(page.clock.now()).toBeGreaterThan(savedAt);
  close();
  const again = browser.tab();
  await again.keeping.openLast(browser.last ?? '');
  expect(again.page.clock.now()).toBe(page.clock.now());
});

it('a save that stopped halfway when the page was left is completed by the second call', async () => {
  const { page, close } = browser.tab();
  await page.newRun(threeNodeSetup);
  await act(page);
  await pass(10);
  vi.spyOn(page, 'toSavedRun').mockImplementationOnce(() => {
    throw new Error('aborted');
  });
  expect(close).toThrow('aborted');
  close();
  const again = browser.tab();
  expect(await again.keeping.openLast(browser.last ?? '')).toBe(true);
  expect(shown(again.page)).toEqual(shown(page));
});

it.each([
  ['when the page unloads', 10],
  ['just before the page unloads', 1000],
])('a reload restores a save that the browser aborted, made %s', async (_when, restMs) => {
  const { page, close } = browser.tab();
  await page.newRun(threeNodeSetup);
  await act(page);
  await pass(1000);
  browser.dropsWrites = true;
  await page.first.command({ type: 'crash', node: 'S2' });
  await pass(restMs);
  close();
  browser.dropsWrites = false;
  const again = browser.tab();
  expect(await again.keeping.openLast(browser.last ?? '')).toBe(true);
  expect(shown(again.page)).toEqual(shown(page));
  expect(browser.rows.size).toBe(1);
  expect(browser.backup).toBe('');
});

it('the backup of an aborted save doesn’t replace a newer save of another tab', async () => {
  const first = browser.tab();
  await first.page.newRun(threeNodeSetup);
  await act(first.page);
  await pass(1000);
  browser.dropsWrites = true;
  await first.page.first.command({ type: 'crash', node: 'S2' });
  first.close();
  const { backup } = browser;
  expect(backup).not.toBe('');
  browser.dropsWrites = false;
  browser.backup = '';
  const other = browser.tab();
  await other.keeping.openLast(browser.last ?? '');
  await other.page.first.command({ type: 'crash', node: 'S3' });
  await pass(1000);
  other.close();
  browser.backup = backup;
  const again = browser.tab();
  await again.keeping.openLast(browser.last ?? '');
  expect(shown(again.page)).toEqual(shown(other.page));
});

it('debounces saves, and still saves during playback', async () => {
  const { page, bench } = browser.tab();
  await page.newRun(threeNodeSetup);
  await pass(1000);
  const before = browser.writes;
  for (let i = 0; i < 5; i += 1) {
    page.stepForward();
    await pass(100);
  }
  expect(browser.writes).toBe(before);
  await pass(1000);
  expect(browser.writes).toBe(before + 1);
  page.play();
  for (let i = 0; i < 39; i += 1) {
    await bench.frame();
    vi.advanceTimersByTime(100);
  }
  expect(browser.writes).toBe(before + 2);
});

it('each run has one row, and is saved in its latest state when another run is opened', async () => {
  const { page, keeping } = browser.tab();
  await page.newRun(threeNodeSetup);
  await pass(1000);
  await act(page);
  const left = shown(page);
  const id = keeping.runs.store.getState().currentRunId ?? '';
  await page.newRun({ ...threeNodeSetup, seed: 4 });
  await pass(1000);
  expect(browser.rows.size).toBe(2);
  expect(await keeping.open(id)).toBeNull();
  expect(shown(page)).toEqual(left);
  await pass(1000);
  expect([browser.rows.size, keeping.runs.store.getState().currentRunId]).toEqual([2, id]);
});

it('a second tab that opens the same run saves to a copy', async () => {
  const first = browser.tab();
  await first.page.newRun(threeNodeSetup);
  await pass(1000);
  const second = browser.tab();
  await second.keeping.openLast(browser.last ?? '');
  await act(second.page);
  await pass(1000);
  expect(names()).toEqual(['1', '2']);
  await act(first.page);
  await pass(1000);
  expect(names()).toEqual(['1', '2']);
});

it('a third tab doesn’t overwrite the second tab’s copy', async () => {
  await browser.tab().page.newRun(threeNodeSetup);
  await pass(1000);
  for (const node of ['S2', 'S3']) {
    const { keeping, page } = browser.tab();
    await keeping.openLast(browser.last ?? '');
    await page.first.command({ type: 'crash', node });
    await pass(1000);
  }
  expect(names()).toEqual(['1', '2', '3']);
});

it('both runs survive if a tab saves once more after another has taken its lock', async () => {
  const [late, second] = [browser.tab(), browser.tab()];
  await late.page.newRun(threeNodeSetup);
  await pass(1000);
  browser.claimed.clear();
  await second.keeping.openLast(browser.last ?? '');
  await second.page.first.command({ type: 'crash', node: 'S2' });
  await pass(1000);
  await late.page.first.command({ type: 'crash', node: 'S3' });
  await pass(1000);
  late.lockHandlers()?.onLost();
  second.lockHandlers()?.onOverlap();
  await pass(1000);
  expect(names()).toEqual(['1', '2']);
  const runs = [...browser.texts.values()].map((text) => (JSON.parse(text) as { run: SavedRun }).run);
  expect(runs).toEqual([second.page.toSavedRun(), late.page.toSavedRun()]);
});

it('the run of a first visit isn’t saved until something happens', async () => {
  const { page } = browser.tab();
  await page.newRun(firstVisitSetup);
  await pass(1000);
  expect([browser.rows.size, browser.last]).toEqual([0, null]);
  page.stepForward();
  await pass(1000);
  expect(browser.rows.size).toBe(1);
});

it('a saved run that fails to open is reported and not deleted', async () => {
  const { page } = browser.tab();
  await page.newRun(threeNodeSetup);
  await pass(1000);
  const id = browser.last ?? '';
  browser.texts.set(id, (browser.texts.get(id) ?? '').replace('"branch":0', '"branch":7'));
  const again = browser.tab();
  expect(await again.keeping.openLast(id)).toBe(false);
  expect(again.page.store.getState().notices[0]?.message).toMatchObject({ kind: 'keptNotOpened' });
  expect(browser.rows.size).toBe(1);
  expect(await again.keeping.openLast('unheard of')).toBe(false);
});

it('a run’s name and pin survive later saves, and a deleted run can be restored', async () => {
  const { page, keeping } = browser.tab();
  await page.newRun(threeNodeSetup);
  await pass(1000);
  const id = browser.last ?? '';
  await keeping.edit(id, { name: 'for Tuesday', pinned: true });
  await act(page);
  await pass(1000);
  expect(browser.rows.get(id)).toMatchObject({ name: 'for Tuesday', pinned: true, facts: { events: page.toSavedRun()?.events } });
  const removed = await keeping.runs.remove(id);
  expect(browser.rows.size).toBe(0);
  if (removed !== null) await keeping.runs.restore(removed);
  expect(browser.rows.get(id)?.name).toBe('for Tuesday');
  expect(browser.texts.has(id)).toBe(true);
});

it('blocked storage is recorded in the saved runs’ state, without a notice', async () => {
  browser.refuses = new DOMException('no', 'SecurityError');
  const { page, keeping } = browser.tab();
  await page.newRun(threeNodeSetup);
  await pass(1000);
  await act(page);
  await pass(1000);
  expect(keeping.runs.store.getState()).toMatchObject({ refused: 'noPlace' });
  expect(page.store.getState().notices).toEqual([]);
});

/** Opens a tab with `others` saved runs that together reach the size limit. */
async function filled(others: number) {
  const tab = browser.tab();
  for (let seed = 1; seed <= others; seed += 1) {
    await tab.page.newRun({ ...threeNodeSetup, seed });
    await pass(1000);
  }
  const size = MAX_SAVED_RUNS_SIZE / others;
  for (const [id, row] of browser.rows) browser.rows.set(id, { ...row, size });
  return tab;
}

it('on a full disk everything saved earlier remains', async () => {
  const { page, keeping } = await filled(3);
  const before = [...browser.rows.keys()];
  browser.refuses = new DOMException('full', 'QuotaExceededError');
  await page.newRun({ ...threeNodeSetup, seed: 9 });
  await pass(1000);
  expect([...browser.rows.keys()]).toEqual(before);
  expect([...browser.texts.keys()]).toEqual(before);
  expect(keeping.runs.store.getState()).toMatchObject({ refused: 'full' });
  browser.refuses = null;
  await act(page);
  await pass(1000);
  expect(keeping.runs.store.getState().refused).toBeNull();
});

it('evicting a run shows a notice, and Undo restores and pins it, also after another run has opened', async () => {
  const { page } = await filled(3);
  const [oldest = ''] = browser.rows.keys();
  const text = browser.texts.get(oldest);
  await page.newRun({ ...threeNodeSetup, seed: 9 });
  await pass(1000);
  expect([browser.rows.size, browser.rows.has(oldest)]).toEqual([3, false]);
  await page.newRun({ ...threeNodeSetup, seed: 10 });
  const notice = assertDefined(page.store.getState().notices.at(0), 'notice');
  expect(notice).toMatchObject({ message: { kind: 'runsLetGo' }, action: { kind: 'undo' } });
  page.runNoticeAction(notice.id);
  await pass(0);
  expect([browser.rows.get(oldest)?.pinned, browser.texts.get(oldest)]).toEqual([true, text]);
  await act(page);
  await pass(1000);
  expect(browser.rows.has(oldest)).toBe(true);
});

it('a name and pin set in another tab appear in this tab’s list, and survive later saves', async () => {
  const first = browser.tab();
  await first.page.newRun(threeNodeSetup);
  await pass(1000);
  const second = browser.tab();
  await second.keeping.runs.refresh();
  const id = browser.last ?? '';
  await second.keeping.edit(id, { name: 'for Tuesday', pinned: true });
  await pass(0);
  expect(first.keeping.runs.store.getState().rows).toMatchObject([{ name: 'for Tuesday' }]);
  await act(first.page);
  await pass(1000);
  expect(browser.rows.get(id)).toMatchObject({ name: 'for Tuesday', pinned: true, facts: { events: first.page.toSavedRun()?.events } });
  // The second tab's list predates the latest save.
  await second.keeping.edit(id, { pinned: false });
  expect(browser.rows.get(id)).toMatchObject({ name: 'for Tuesday', pinned: false, facts: { events: first.page.toSavedRun()?.events } });
});

it('runs saved by another version are listed separately, and can be exported, deleted and restored', async () => {
  const { page, keeping } = browser.tab();
  await page.newRun(threeNodeSetup);
  await pass(1000);
  const id = browser.last ?? '';
  const later = { id: 'z', title: 'later', usedAt: 1, size: 10, contents: 'x' };
  browser.rows.set('z', later as unknown as SavedRunMetadata);
  browser.rows.set('y', { ...assertDefined(browser.rows.get(id), 'row'), version: 2 } as SavedRunMetadata);
  browser.texts.set('y', '{"version":2,"runs":[]}');
  await keeping.runs.refresh();
  expect(keeping.runs.store.getState()).toMatchObject({
    rows: [{ id }],
    unread: [
      { id: 'z', title: 'later', newer: false },
      { id: 'y', newer: true },
    ],
  });
  expect(await keeping.runs.exportText('z')).toBe(JSON.stringify(later));
  expect(await keeping.runs.exportText('y')).toBe('{"version":2,"runs":[]}');
  expect(await keeping.open('y')).toEqual({ kind: 'keptByNewer' });
  const removed = assertDefined(await keeping.runs.remove('z'), 'removed');
  expect(keeping.runs.store.getState().unread).toHaveLength(1);
  await keeping.runs.restore(removed);
  expect(browser.rows.get('z')).toEqual(later);
});

it('reports the range of events in which a replay diverges from the saved run', async () => {
  const { page, close } = browser.tab();
  await page.newRun(threeNodeSetup);
  for (let steps = 0; steps < 100; steps += 1) {
    page.stepForward();
    await waitForEngines();
  }
  await pass(10);
  close();
  const id = browser.last ?? '';
  const text = browser.texts.get(id) ?? '';
  const told = async (kept: string) => {
    browser.texts.set(id, kept);
    const tab = browser.tab();
    await tab.keeping.openLast(id);
    tab.close();
    return tab.page.store
      .getState()
      .notices.map(({ message: fact }) => fact)
      .filter((fact) => typeof fact === 'object' && fact.kind === 'playsDifferently');
  };
  expect(await told(text)).toEqual([]);
  // As if another core had drawn another number between events 48 and 64.
  const { every, marks } = assertDefined((JSON.parse(text) as { run: SavedRun }).run.branches[0]?.marks, 'marks');
  expect([every, marks.length]).toEqual([16, 6]);
  const others = marks.map((mark, i) => (i < 3 ? mark : mark + 1));
  expect(await told(text.replace(JSON.stringify(marks), JSON.stringify(others)))).toEqual([
    { kind: 'playsDifferently', after: 48, by: 64 },
  ]);
});

it('a page restored from the back/forward cache doesn’t overwrite a run that another tab has taken over', async () => {
  const first = browser.tab();
  await first.page.newRun(threeNodeSetup);
  await act(first.page);
  await pass(1000);
  const id = assertDefined(browser.last, 'the run is kept');
  first.close();

  const second = browser.tab();
  expect(await second.keeping.openLast(id)).toBe(true);
  await pass(1000);
  await second.page.first.command({ type: 'crash', node: 'S2' });
  await pass(1000);
  const theirs = browser.texts.get(id);

  first.comeBack();
  await pass(1000);
  await first.page.first.command({ type: 'crash', node: 'S3' });
  await pass(1000);
  expect(browser.texts.get(id)).toBe(theirs);
  expect(browser.rows.size).toBe(2);
});

it('keeps a run that was opened just before the page is closed, and makes no copy of one that is saved already', async () => {
  const scenario = (name: string) => JSON.stringify({ version: 1, name, cluster: { nodes: ['S1'] }, steps: [{ crash: 'S1' }] });
  for (let visit = 1; visit <= 2; visit += 1) {
    const { page, close } = browser.tab();
    await page.openScenario(scenario('old'), '');
    await pass(300);
    const lookup = vi.spyOn(browser.storage, 'rows').mockReturnValue(new Promise(() => undefined));
    await page.openScenario(scenario('new'), '');
    close();
    lookup.mockRestore();
    expect([browser.rows.get(browser.last ?? '')?.title, names()]).toEqual(['new', ['old1', 'new1']]);
  }
});

it('reopens the lesson’s step that was opened just before a reload, without offering to start afresh', async () => {
  const lesson = assertDefined(courseLessons[0], 'a lesson');
  const segment = simulateLessonSegment(assertDefined(lesson.steps[0], 'a step').run, 0, 0);
  const { page, close } = browser.tab();
  await page.openSavedRun(lessonStepToSavedRun({ lesson, at: 0, segment, shown: 'asks' }));
  await pass(300);
  const lookup = vi.spyOn(browser.storage, 'rows').mockReturnValue(new Promise(() => undefined));
  await page.openSavedRun(lessonStepToSavedRun({ lesson, at: 0, segment, shown: 'outcome' }));
  close();
  lookup.mockRestore();
  const next = browser.tab();
  await next.keeping.openLast(browser.last ?? '');
  expect([next.page.toSavedRun()?.story?.lesson?.asks, next.page.store.getState().notices, browser.rows.size]).toEqual([false, [], 1]);
});
