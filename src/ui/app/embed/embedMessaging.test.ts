import { describe, expect, it } from 'vitest';
import { isEmbedProtocolMessage, parseEmbedCommand, encodeEmbedMessage } from './embedMessaging.ts';
import { oneMessagePerKind, type RejectionFacts, rejectionFacts, rejectionMessage } from '../../../scenarios/decode/rejection.testkit.ts';

const letters = ['a', 'b', 'c'];
const order = (said: object, of = letters) => parseEmbedCommand(structuredClone({ raftPlayground: 1, ...said }), of);

describe('parseEmbedCommand', () => {
  it.each([
    [{ type: 'play' }],
    [{ type: 'pause' }],
    [{ type: 'seek', ms: 12.5 }],
    [{ type: 'seek', event: 40 }],
    [{ type: 'chapter', chapter: 'c' }],
    [{ type: 'speed', speed: 0.05 }],
  ])('accepts %j', (said) => {
    expect(order(said)).toEqual(said);
  });

  it('accepts a 1-based chapter number', () => {
    expect(order({ type: 'chapter', chapter: 3 })).toEqual({ type: 'chapter', chapter: 'c' });
  });
});

const circle: unknown[] = [];
circle.push(circle);

const invalidMessages: readonly (readonly [message: object, facts: RejectionFacts])[] = [
  [{}, { path: 'message.type', expected: '"play" "pause" "seek" "chapter" "speed"' }],
  [{ type: 'paly' }, { path: 'message.type', expected: '"play" "pause" "seek" "chapter" "speed"', found: '"paly" "play"' }],
  [
    { type: 'play', raftPlayground: 2 },
    { path: 'message.raftPlayground', expected: '≤1', found: '2' },
  ],
  [{ type: 'seek' }, { path: 'message', expected: '"ms" "event"' }],
  [
    { type: 'seek', ms: NaN },
    { path: 'message.ms', found: 'NaN' },
  ],
  [
    { type: 'seek', ms: -1 },
    { path: 'message.ms', expected: '≥0', found: '-1' },
  ],
  [
    { type: 'seek', ms: '1; alert(1)' },
    { path: 'message.ms', found: '"1; alert(1)"' },
  ],
  [
    { type: 'seek', event: 1.5 },
    { path: 'message.event', found: '1.5' },
  ],
  [
    { type: 'chapter', chapter: 'd' },
    { path: 'message.chapter', expected: '"a" "b" "c"', found: '"d"' },
  ],
  [
    { type: 'chapter', chapter: 4 },
    { path: 'message.chapter', expected: '≤3', found: '4' },
  ],
  [
    { type: 'speed', speed: Infinity },
    { path: 'message.speed', expected: '≤100', found: 'Infinity' },
  ],
  [
    { type: 'play', then: 'crash' },
    { path: 'message.then', expected: '"raftPlayground" "type"', found: '"then"' },
  ],
];

it.each(invalidMessages)('%j is refused', (message, facts) => {
  expect(rejectionFacts(rejectionMessage(() => order(message)))).toEqual(facts);
});

it('words each kind of error as a sentence', () => {
  expect(oneMessagePerKind(invalidMessages.map(([message]) => rejectionMessage(() => order(message))))).toMatchInlineSnapshot(`
    "message.type: expected one of "play", "pause", "seek", "chapter" or "speed", found nothing
    message.type: expected one of "play", "pause", "seek", "chapter" or "speed", found "paly" (did you mean "play"?)
    message.raftPlayground: expected a version of these messages of at most 1, found 2
    message: expected one of "ms" or "event", found none
    message.ms: expected a virtual time in ms (a number), found NaN
    message.ms: expected a virtual time in ms of at least 0, found -1
    message.event: expected the number of an event (a whole number), found 1.5
    message.chapter: expected one of "a", "b" or "c", found "d"
    message.chapter: expected a chapter of at most 3, found 4
    message.speed: expected virtual seconds a second of at most 100, found Infinity
    message.then: expected no other keys than "raftPlayground" and "type", found "then""
  `);
});

it('a chapter command is refused if the run has no chapters', () => {
  expect(rejectionMessage(() => order({ type: 'chapter', chapter: 'a' }, []))).toMatchInlineSnapshot(
    `"message.chapter: expected a run that has chapters, found one without"`,
  );
});

it('non-JSON values, such as a circular array or a Map, are refused', () => {
  expect(() => order({ type: circle })).toThrow();
  expect(() => order({ type: 'chapter', chapter: new Map() })).toThrow('found {}');
});

it.each([null, undefined, 'play', 7, {}, { type: 'play' }, [{ raftPlayground: 1 }]])('%j is not an embed protocol message', (message) => {
  expect(isEmbedProtocolMessage(message)).toBe(false);
});

it('an outgoing message is recognised as an embed protocol message', () => {
  expect(isEmbedProtocolMessage(encodeEmbedMessage({ type: 'end' }))).toBe(true);
});
