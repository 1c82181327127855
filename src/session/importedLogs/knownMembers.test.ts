import { expect, it } from 'vitest';
import { runToCompletion } from '../../base/resumable.ts';
import { decode, loadExcerpts } from '../../importers/read.testkit.ts';
import { importLogs } from '../../importers/read.ts';
import { findFullLogRange, parseLogRange } from './fileRanges.ts';
import { inspectLogFile, type LoadedLogSources, loadLogSources } from './sources.ts';

it.each([0, 8000])('names the members of a range from the rest of their logs, with %i routine lines between', async (count) => {
  const routine = '2026-12-31 17:13:00.000000 I | etcdserver/api/etcdhttp: /health OK (status code 200)\n'.repeat(count);
  const texts = loadExcerpts('etcdLostMajority.txt').get('two-killed-after-freeze') ?? [];
  const files = await Promise.all(
    texts.map(([name, text]) => inspectLogFile(name, new Blob([text.replace(/^(?=.* 17:13:0)/m, routine)]), {})),
  );
  const range = parseLogRange(await findFullLogRange(files), '17:13:05', '17:13:15');
  const { sources } = (await loadLogSources(files, range)) as LoadedLogSources;
  const [report] = runToCompletion(importLogs(sources, decode)).why;
  expect(report?.members.map(({ name }) => name).toSorted()).toEqual(['n1', 'n2', 'n3']);
  expect(report?.coverage).toEqual({ missing: [], filtered: [], hasUnnamed: false, lacksMajority: false });
});
