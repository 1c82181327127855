import { describe, expect, it } from 'vitest';
import { courseLessons } from '../../scenarios/course.ts';
import type { ConditionValuePattern } from '../../scenarios/lesson/lessonDocument.ts';
import { readLessonCondition, readConstantOrMeasurement } from '../../scenarios/lesson/readCondition.ts';
import { matchesExpectedPattern, conditionHolds, evaluateNumericExpression } from './conditions.ts';
import { simulateLessonSegment } from './lessonRun.ts';

describe('matching a value pattern', () => {
  it.each<[ConditionValuePattern, unknown, boolean]>([
    [2, 2, true],
    [2, '2', false],
    [null, null, true],
    [[1, 1], [1, 1], true],
    [[1], [1, 1], false],
    [{ least: 2 }, 2, true],
    [{ least: 2 }, 1, false],
    [{ least: 2 }, undefined, false],
    [{ least: 2, most: 3 }, 4, false],
    [{ not: 1 }, undefined, true],
    [{ not: 1 }, 1, false],
    [{ in: ['S1', 'S2'] }, 'S2', true],
    [{ in: ['S1', 'S2'] }, 'S3', false],
    [{ 2: 1 }, { 1: 1, 2: 1 }, true],
    [{ 3: 1 }, { 1: 1, 2: 1 }, false],
  ])('%j against %j: %s', (wanted, actual, expected) => {
    expect(matchesExpectedPattern(wanted, actual)).toBe(expected);
  });
});

describe('evaluating a lesson segment', () => {
  // Two candidates: S2 votes for S3, refuses S1, and S3 leads.
  const step = courseLessons.find(({ id }) => id === 'first-election')?.steps[1];
  if (step?.kind !== 'predict') throw new Error('the lesson has changed');
  const seen = simulateLessonSegment(step.run, step.at, step.until);
  const ids = seen.nodes.map(({ id }) => id);
  const at = (value: ConditionValuePattern) => ({ path: 'when', value });

  it.each<[ConditionValuePattern, boolean]>([
    [{ S3: { role: 'leader' }, S1: { role: 'follower' } }, true],
    [{ S3: { role: 'leader' }, S1: { role: 'leader' } }, false],
    [{ some: { role: 'leader' } }, true],
    [{ none: { role: 'leader' } }, false],
    [{ every: { term: 2 } }, true],
    [{ every: { role: 'follower' } }, false],
    [{ count: { nodes: 2, of: { role: 'follower' } } }, true],
    [{ did: { note: 'voteRefused', node: 'S2', with: { candidate: 'S1' } } }, true],
    [{ did: { note: 'voteRefused', node: 'S2', with: { candidate: 'S3' } } }, false],
    [{ did: { note: 'voteRefused', times: 3 } }, true],
    [{ did: { note: 'becameLeader', with: { time: { least: 30, most: 60 } } } }, true],
    [{ did: { note: 'becameLeader', with: { time: { least: 60 } } } }, false],
    [{ never: { note: 'voteRefused' } }, false],
    [{ never: [{ note: 'truncated' }, { command: 'crash' }] }, true],
    [{ request: { status: 'ok' } }, false],
    [{ not: { broken: 'Election Safety' } }, true],
    [{ any: [{ S1: { role: 'leader' } }, { S3: { role: 'leader' } }] }, true],
    [{ not: { S1: { role: 'leader' } } }, true],
  ])('%j: %s', (condition, expected) => {
    expect(conditionHolds(readLessonCondition(at(condition), ids), seen)).toBe(expected);
  });

  it.each<[ConditionValuePattern, number]>([
    [7, 7],
    [{ S3: 'votes' }, 2],
    [{ S3: 'nextIndex.S1' }, 3],
    [{ S3: 'entries.9' }, 0],
    [{ nodes: { role: 'follower' } }, 2],
    [{ requests: { status: 'ok' } }, 0],
    [{ times: { note: 'voteRefused' } }, 3],
  ])('%j evaluates to %d', (reading, expected) => {
    expect(evaluateNumericExpression(readConstantOrMeasurement(at(reading), ids), seen)).toBe(expected);
  });

  it('excludes events before its start, and commands at exactly its end time', () => {
    expect(seen.events.every(({ time }) => time > step.at)).toBe(true);
    const commands = (from: number, until: number) =>
      simulateLessonSegment(step.run, from, until).events.flatMap(({ command }) => command?.type ?? []);
    expect([commands(0, 2), commands(0, 2.001), commands(2, 2.001), commands(2.001, 50)]).toEqual([
      ['campaign'],
      ['campaign', 'campaign'],
      ['campaign'],
      [],
    ]);
  });
});
