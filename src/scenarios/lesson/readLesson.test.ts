import { expect, it } from 'vitest';
import type { Json } from '../../trace/scenario.ts';
import firstElection from '../lessons/02-first-election.json' with { type: 'json' };
import { readLesson } from './readLesson.ts';
import { oneMessagePerKind, type RejectionFacts, rejectionFacts, rejectionMessage } from '../decode/rejection.testkit.ts';

/** The lesson with the value at `path` replaced, or deleted if `value` is undefined. */
function with_(path: readonly (string | number)[], value: Json | undefined): Json {
  const document: unknown = structuredClone(firstElection);
  let at = document as Record<string | number, unknown>;
  for (const key of path.slice(0, -1)) at = at[key] as Record<string | number, unknown>;
  const last = path.at(-1) ?? '';
  if (value === undefined) delete at[last];
  else at[last] = value;
  return document as Json;
}

const invalidChanges: readonly (readonly [path: readonly (string | number)[], value: Json | undefined, facts: RejectionFacts])[] = [
  [['steps', 0, 'kind'], 'watch', { path: 'steps[0].kind', expected: '"show" "predict" "reveal" "do" "play"', found: '"watch"' }],
  [['steps', 0, 'words'], 'word '.repeat(61), { path: 'steps[0].words', expected: '≤60', found: '61' }],
  [['steps', 1, 'until'], 3, { path: 'steps[1].until', expected: '18', found: '3' }],
  [['steps', 1, 'reasons', 'S2'], undefined, { path: 'steps[1].reasons.S2' }],
  [['steps', 1, 'run'], 'two asks', { path: 'steps[1].run', expected: '"first" "two ask" "split"', found: '"two asks" "two ask"' }],
  [['steps', 2, 'saw', 0, 'when'], { S9: {} }, { path: 'steps[2].saw[0].when.S9' }],
  [['steps', 2, 'saw', 0, 'when'], { S1: { rol: 'leader' } }, { path: 'steps[2].saw[0].when.S1.rol' }],
  [['steps', 2, 'saw', 0, 'when'], { never: { note: 'voteGrantet' } }, { path: 'steps[2].saw[0].when.never.note' }],
  [['steps', 4, 'solve', 0], { campain: 'S4' }, { path: 'steps[4].solve[0]' }],
  [['runs', 'first'], { cluster: { nodes: ['S1'] }, network: { mode: 'manual' } }, { path: 'runs.first' }],
];

it.each(invalidChanges)('readLesson reports the path of an invalid value at %j', (path, value, facts) => {
  expect(rejectionFacts(rejectionMessage(() => readLesson(with_(path, value))))).toMatchObject(facts);
});

it('words each kind of error as a sentence', () => {
  expect(oneMessagePerKind(invalidChanges.map(([path, value]) => rejectionMessage(() => readLesson(with_(path, value))))))
    .toMatchInlineSnapshot(`
    "steps[0].kind: expected one of "show", "predict", "reveal", "do" or "play", found "watch"
    steps[0].words: expected the words of a step of at most 60 words, found 61 words
    steps[1].until: expected a time not before 18, where the step begins, found 3
    steps[1].reasons.S2: expected what this choice hears (text), found nothing
    steps[1].run: expected one of "first", "two ask" or "split", found "two asks" (did you mean "two ask"?)
    steps[2].saw[0].when.S9: expected no other keys than "some", "every", "none", "count", "did", "never", "request", "broken", "any", "not", "S1", "S2" and "S3", found "S9"
    steps[2].saw[0].when.S1.rol: expected no other keys than "up", "paused", "role", "term", "votedFor", "leader", "votes", "log", "entries", "lastIndex", "lastTerm" and 11 more, found "rol" (did you mean "role"?)
    steps[2].saw[0].when.never.note: expected one of "electionStarted", "campaignIgnored", "becameLeader", "steppedDown", "voteVoid", "leaderKnown" or 72 more, found "voteGrantet" (did you mean "voteGranted"?)
    steps[4].solve[0]: expected one of the actions "campaign", "heartbeat", "crash", "restart", "pause", "resume", "timer", "write", "take", "advance" or 36 more, found "campain" (did you mean "campaign"?)
    runs.first: expected a timed run (a manual one has nothing to play), found an object with "cluster" and "network""
  `);
});

it('refuses a reveal without its prediction', () => {
  expect(rejectionFacts(rejectionMessage(() => readLesson(with_(['steps', 1, 'kind'], 'play'))))).toMatchObject({
    path: 'steps[1].until',
    found: '"until"',
  });
  expect(rejectionMessage(() => readLesson(with_(['steps', 1], { kind: 'play', run: 'first' })))).toMatchInlineSnapshot(
    `"steps[2]: expected a step of kind "predict" before one of kind "reveal", found play"`,
  );
});
