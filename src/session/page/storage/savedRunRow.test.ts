import { expect, it } from 'vitest';
import { courseLessons } from '../../../scenarios/course.ts';
import type { SavedRun } from '../../contract/engineProtocol.ts';
import { lessonStepToSavedRun, simulateLessonSegment } from '../../lessons/lessonRun.ts';
import { hashRunContents, type SavedRunMetadata, nextRunCopyName, selectRunsToEvict } from './savedRunRow.ts';

const row = (id: string, usedAt: number, more: Partial<SavedRunMetadata> = {}): SavedRunMetadata => ({
  id,
  usedAt,
  name: null,
  title: id,
  copy: 1,
  pinned: false,
  size: 10,
  core: 1,
  contents: id,
  picture: null,
  facts: { nodes: 3, branches: 1, events: 0, at: { time: 0 }, atEnd: true, compared: false },
  ...more,
});

it('evicts the least recently used runs, but never a pinned or open one', () => {
  const rows = [row('new', 9), row('old', 1), row('pinned', 0, { pinned: true }), row('open', 0), row('older', 0)];
  const ids = (most: number) => selectRunsToEvict(rows, 'open', most).map(({ id }) => id);
  expect(ids(50)).toEqual([]);
  expect(ids(49)).toEqual(['older']);
  expect(ids(30)).toEqual(['older', 'old']);
  expect(ids(0)).toEqual(['older', 'old', 'new']);
});

it('a run larger than the size limit evicts no others, and is evicted once it isn’t open', () => {
  const rows = [row('huge', 9, { size: 1000 }), row('old', 1), row('older', 0)];
  const ids = (own: string) => selectRunsToEvict(rows, own, 20).map(({ id }) => id);
  expect(ids('huge')).toEqual([]);
  expect(ids('old')).toEqual(['huge']);
});

it('a copy gets the next number among runs with the same name', () => {
  const rows = [row('a', 0), row('b', 0, { title: 'a', copy: 3 }), row('c', 0, { copy: 7 })];
  expect(nextRunCopyName(rows, { name: null, title: 'a', copy: 1 })).toEqual({ name: null, title: 'a', copy: 4 });
  expect(nextRunCopyName(rows, { name: 'x', title: 'a', copy: 1 }).copy).toBe(2);
});

it('the steps of a lesson share a content hash until the user changes the run', () => {
  const [first, second] = courseLessons
    .slice(0, 1)
    .flatMap((lesson) =>
      lesson.steps.map((step, at) =>
        lessonStepToSavedRun({ lesson, at, segment: simulateLessonSegment(step.run, step.at, step.at), shown: 'plain' }),
      ),
    ) as [SavedRun, SavedRun];
  expect(hashRunContents(second)).toBe(hashRunContents(first));
  const acted = { ...first, branches: first.branches.map((branch) => ({ ...branch, endEvents: branch.endEvents + 1 })) };
  expect(hashRunContents(acted)).not.toBe(hashRunContents(first));
});
