/**
 * Lesson files of earlier versions are still read, and have the same answers. `lessons.ndjson` has every lesson and challenge of two
 * commits, each with the lines of right answers and reached goals that the `lesson` command of that commit printed. It never changes.
 */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { formatLessonLines } from '../../cli/reports/lessonReport.ts';
import { readLesson } from '../../scenarios/lesson/readLesson.ts';
import { lessonStepToSavedRun, simulateLessonSegment } from '../../session/lessons/lessonRun.ts';
import type { Json } from '../../trace/scenario.ts';
import { sampleForTestTier } from '../sweep.ts';

interface EarlierLesson {
  readonly commit: string;
  readonly file: string;
  readonly results: readonly string[];
  readonly document: Json & { readonly steps: readonly { readonly speed?: number }[] };
}

const lessons = readFileSync(join(import.meta.dirname, 'lessons.ndjson'), 'utf8')
  .trimEnd()
  .split('\n')
  .map((line) => JSON.parse(line) as EarlierLesson);

const isResult = (line: string): boolean => /^ {2}(x |answer: )|: (not )?done$/.test(line);

it.each(sampleForTestTier(lessons, 6))('$file from commit $commit still has the same answers and speeds', ({ document, results }) => {
  const lesson = { id: 'earlier', ...readLesson(document) };
  expect(formatLessonLines(lesson).filter(isResult)).toEqual(results);
  for (const [at, step] of lesson.steps.entries()) {
    const speed = document.steps[at]?.speed;
    if (speed === undefined) continue;
    const segment = simulateLessonSegment(step.run, step.at, step.at);
    expect(lessonStepToSavedRun({ lesson, at, segment, shown: 'outcome' }).story?.speed).toBe(speed);
  }
});
