import { describe, expect, it } from 'vitest';
import { comparisonPresets } from '../../../scenarios/comparisons.ts';
import { highestCommittedIndex, highestTerm, currentLeader } from '../../facts/clusterFacts.ts';
import { compareMetrics, pickKeyMetrics } from '../../facts/comparedMetrics.ts';
import { createPlaygroundPage } from '../playgroundPage.ts';
import { FakeBrowser, waitForEngines } from '../fakeBrowser.testkit.ts';

/** Returns both clusters' frames at the end of a comparison preset or of the given chapter, and that chapter's text. */
async function ends(id: string, chapterIndex?: number) {
  const found = comparisonPresets.find((each) => each.id === id);
  if (found === undefined) throw new Error(`no comparison ${id}`);
  const page = createPlaygroundPage(new FakeBrowser());
  expect(await page.openScenario(found.text, id)).toBe(true);
  expect(page.store.getState().notices.filter(({ tone }) => tone === 'bad')).toEqual([]);
  expect(await page.compare({ options: found.options })).toBe(true);
  const chapter = page.first.store.getState().story?.chapters[chapterIndex ?? -1];
  if (chapter === undefined) page.seekEnd();
  else page.first.seekEvent(chapter.until.event, chapter.until.time);
  await waitForEngines();
  const { frame: a } = page.first.store.getState();
  const { frame: b = a, derived } = page.store.getState().second?.store.getState() ?? {};
  expect(b.time).toBe(a.time);
  for (const { invariants } of [a, b]) {
    expect(invariants.filter(({ violation }) => violation !== null)).toEqual([]);
  }
  expect(derived?.refused).toEqual([]);
  return { a, b, text: chapter?.text.join(' ') };
}

describe('the comparison presets', () => {
  it('fast backtracking: needs one rollback per term instead of one per entry', async () => {
    const { a, b, text } = await ends('backtracking', 2);
    expect(text).toContain(`${a.metrics.refusals} refusals`);
    expect(a.metrics.rollbacks).toBe(24);
    expect(b.metrics.rollbacks).toBeLessThanOrEqual(3);
  });

  it('no-op: entries of an earlier term commit without a client request', async () => {
    const { a, b } = await ends('no-op');
    expect(highestCommittedIndex(a)).toBe(4);
    expect(highestCommittedIndex(b)).toBe(5);
  });

  it('PreVote: a rejoining node doesn’t depose the leader', async () => {
    const { a, b } = await ends('pre-vote');
    expect(a.metrics.leaders).toBeGreaterThan(1);
    expect(b.metrics.leaders).toBe(1);
    expect(b.metrics.leaderlessMs).toBeLessThan(a.metrics.leaderlessMs);
    expect(highestTerm(b)).toBe(1);
  });

  it('PreVote: the first chapter’s text gives the differences in messages and leaderless time', async () => {
    const { a, b, text } = await ends('pre-vote', 0);
    expect(pickKeyMetrics(compareMetrics(a, b), 9).map(({ id }) => id)).toEqual(['leaderless', 'messages']);
    expect(b.metrics.messages - a.metrics.messages).toBe(8);
    expect(text).toContain(`eight more messages and ${Math.round(b.metrics.leaderlessMs) - Math.round(a.metrics.leaderlessMs)} ms`);
  });

  it('CheckQuorum: a node that receives no messages doesn’t depose the leader', async () => {
    const { a, b } = await ends('check-quorum');
    expect(a.metrics.leaders).toBeGreaterThan(2);
    expect(b.metrics.leaders).toBe(1);
  });

  it('membership: adding two voters at once requires joint consensus', async () => {
    const { a, b } = await ends('membership');
    expect(currentLeader(a)?.config.voters).toEqual(['S1', 'S2', 'S3']);
    expect(currentLeader(b)?.config.voters).toEqual(['S1', 'S2', 'S3', 'S4', 'S5']);
    expect(highestCommittedIndex(b)).toBeGreaterThan(highestCommittedIndex(a));
    expect(a.requests.map(({ status }) => status)).toEqual(['refused', 'pending']);
    expect(b.requests.map(({ status }) => status)).toEqual(['ok', 'ok']);
  });

  it('pipelining: commits about twice as many entries or more, and the text gives both counts', async () => {
    const { a, b, text } = await ends('pipelining', 1);
    expect(text).toContain(`${highestCommittedIndex(a)} and ${highestCommittedIndex(b)} entries`);
    expect(highestCommittedIndex(b)).toBe(13);
    expect(highestCommittedIndex(a)).toBeGreaterThan(1);
    expect(highestCommittedIndex(a)).toBeLessThan(highestCommittedIndex(b) / 2 + 1);
  });

  it('every preset that compares options has a test here', () => {
    expect(comparisonPresets.filter(({ steps }) => steps === undefined).map(({ id }) => id)).toEqual([
      'pre-vote',
      'check-quorum',
      'no-op',
      'backtracking',
      'pipelining',
      'membership',
    ]);
  });
});
