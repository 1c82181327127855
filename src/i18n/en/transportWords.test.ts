import { expect, test } from 'vitest';
import { formatWallClockDuration, playbackWords } from './transportWords.ts';

const { speedText, speedSentence, branchLine } = playbackWords;

test('formats playback speeds', () => {
  expect([1 / 20, 1 / 1000, 0.5, 1, 2.5, 100, Infinity].map(speedText)).toEqual(['1/20×', '1/1000×', '1/2×', '1×', '2.5×', '100×', 'max']);
});

test('explains playback speeds in a sentence and formats wall-clock durations', () => {
  expect(speedSentence(1 / 20, 30)).toMatchInlineSnapshot(`"1/20×: one virtual second takes 20 seconds; a 30 ms message flies for 0.6 s."`);
  expect(speedSentence(10, 30)).toMatchInlineSnapshot(`"10×: each second shows 10 virtual seconds; a 30 ms message flies for 3 ms."`);
  expect(speedSentence(1, 30)).toMatchInlineSnapshot(`"1×: virtual time runs like real time; a 30 ms message flies for 30 ms."`);
  expect(speedSentence(Infinity, 30)).toMatchInlineSnapshot(`"As fast as it can: no waiting between events."`);
  expect([3, 600, 20_000, 1_000_000].map(formatWallClockDuration)).toEqual(['3 ms', '0.6 s', '20 seconds', '17 minutes']);
});

test('a branch’s label gives its first command, its fork time and its end time', () => {
  const main = { begunBy: null, id: 0, partedAt: 0, partedAfter: 0, endTime: 12_480, endEvents: 9 };
  expect(branchLine(main, 1, true)).toMatchInlineSnapshot(`"main, until 12.480 s"`);
  const crash = { ...main, begunBy: { type: 'crash', node: 'S1' }, id: 1, partedAt: 11_200, endTime: 13_000 } as const;
  expect(branchLine(crash, 1, true)).toMatchInlineSnapshot(`"crash S1 at 11.200 s, until 13.000 s"`);
  expect(branchLine(crash, 2, true)).toMatchInlineSnapshot(`"crash S1 at 11.200 s, until 13.000 s (2)"`);
  expect(playbackWords.branch({ begunBy: { type: 'crash', node: 'S1', reason: 'gone' }, id: 1 })).toBe('S1 stops');
});
