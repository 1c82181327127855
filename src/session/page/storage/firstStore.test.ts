/** Tests backward compatibility: every run that the first version of the page saved in a browser must still open as it was left. */
import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { createPlaygroundPage } from '../playgroundPage.ts';
import { FakeBrowser } from '../fakeBrowser.testkit.ts';
import { hashRunContents, type SavedRunMetadata, parseSavedRunMetadata } from './savedRunRow.ts';
import { parseSavedRun } from './parseSavedRun.ts';

interface Store {
  readonly runs: readonly (readonly [key: readonly [part: 'row' | 'text', id: string], value: unknown])[];
}

const { runs } = JSON.parse(readFileSync(new URL('testFirstStore.json', import.meta.url), 'utf8')) as Store;
const rows = runs.flatMap(([[part, id], value]) => (part === 'row' ? [value as SavedRunMetadata] : []).map((row) => ({ id, row })));
const textOf = (id: string): string => String(runs.find(([[part, of]]) => part === 'text' && of === id)?.[1]);

describe('a store of the first version', () => {
  it('has readable metadata for all its runs', () => {
    expect(rows).toHaveLength(11);
    for (const { id, row } of rows) expect(parseSavedRunMetadata(id, row)).toEqual(row);
  });

  it.each(rows.map(({ id, row }) => [row.name ?? row.title, id, row] as const))('opens %s as it was left', async (_, id, row) => {
    const kept = parseSavedRun(textOf(id));
    // Options that were added later default to off.
    expect(kept).toEqual(JSON.parse(textOf(id).replace(/"maxSessions":\w+/, '$&,"hashicorpTimers":false,"keepEntries":0')));
    if (!('run' in kept)) return;
    expect(hashRunContents(kept.run)).toBe(row.contents);
    const page = createPlaygroundPage(new FakeBrowser());
    expect(await page.openSavedRun(kept.run)).toBeNull();
    const { frame, story } = page.first.store.getState();
    expect(frame).toMatchObject({ eventCount: kept.run.events, endEvents: row.facts.events, branch: kept.run.branch });
    expect(frame.branches).toHaveLength(row.facts.branches);
    expect(story).toEqual(kept.run.story);
    // There is no notice that the replay diverges.
    expect(page.store.getState().notices).toEqual([]);
  });
});
