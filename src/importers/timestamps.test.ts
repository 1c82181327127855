import { expect, it } from 'vitest';
import { moveToNearestYear, parseTimestamp, parseWrapperTimestamp, timestampCompletenessOf } from './timestamps.ts';

const msOf = (text: string): number => parseTimestamp(text)?.ms ?? NaN;

it.each([
  ['2026-11-27T17:44:19Z', 0, '2026-11-27T17:44:19Z'],
  ['2026-11-27 17:44:19 UTC', 0, '2026-11-27T17:44:19Z'],
  ['2026/11/27 17:44:19', null, '2026-11-27T17:44:19Z'],
  ['2026-11-27T17:44:19+08:00', 480, '2026-11-27T09:44:19Z'],
  ['2026-11-27T17:44:19+05:30', 330, '2026-11-27T12:14:19Z'],
  ['2026.11.27 17:44:19 +0545', 345, '2026-11-27T11:59:19Z'],
  ['2028-02-29T22:44:19-03:30', -210, '2028-03-01T02:14:19Z'],
  ['Nov 27, 2026 @ 17:44:19', null, '2026-11-27T17:44:19Z'],
])('parses %s, whose zone is %s minutes east of UTC', (text, zone, utc) => {
  expect(parseTimestamp(text)).toEqual({ ms: Date.parse(utc), resolution: 1000, zone });
});

it.each([
  ['.5', 500],
  [',074', 74],
  ['.074250', 74.25],
  ['.074250000999', 74.25],
])('parses the fraction %s of a second', (fraction, ms) => {
  expect(parseTimestamp(`2026-11-27T17:44:19${fraction}+01:00`)).toEqual({
    ms: Date.parse('2026-11-27T16:44:19Z') + ms,
    resolution: 1,
    zone: 60,
  });
});

it.each([
  ['1795801459', 1_795_801_459_000, 1000],
  ['1795801459.25', 1_795_801_459_250, 1],
  ['1795801459250', 1_795_801_459_250, 1],
  ['1795801459250500', 1_795_801_459_250.5, 1],
  ['1795801459250500000', 1_795_801_459_250.5, 1],
  ['[   12.500000]', 12_500, 1],
])('tells the unit of a wrapper’s time %s', (text, ms, resolution) => {
  expect(parseWrapperTimestamp(text)).toEqual({ ms, resolution });
});

it.each([
  'Jan Feb Mar Apr May Jun Jul Aug Sep Oct Nov Dec',
  'Jän Feb Mär Apr Mai Jun Jul Aug Sep Okt Nov Dez',
  'janv. févr. mars avril mai juin juil. août sept. oct. nov. déc.',
  'янв фев мар апр мая июн июл авг сен окт ноя дек',
  '1月 2月 3月 4月 5月 6月 7月 8月 9月 10月 11月 12月',
])('knows the months %s', (names) => {
  const months = names.split(' ').map((name) => new Date(msOf(`${name} 12 10:17:50`)).getUTCMonth());
  expect(months).toEqual([0, 1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11]);
});

it('tells which parts a timestamp lacked', () => {
  const texts = ['2026-11-27 17:44:19', 'Nov 27 17:44:19', '7:44:19.074', '1250.5'];
  expect(texts.map((text) => timestampCompletenessOf(msOf(text)))).toEqual(['date', 'year', 'day', 'run']);
  expect(parseTimestamp('yesterday')).toBeNull();
});

it.each([
  ['Dec 31 23:59:00', '2027-01-01T00:05:00Z', '2026-12-31T23:59:00Z'],
  ['Jan 1 00:05:00', '2026-12-31T23:59:00Z', '2027-01-01T00:05:00Z'],
  ['Mar 1 08:00:00', '2027-02-27T00:00:00Z', '2027-03-01T08:00:00Z'],
])('gives %s the year that is nearest to %s', (text, near, expected) => {
  expect(moveToNearestYear(Date.parse(near), msOf(text))).toBe(Date.parse(expected));
});
