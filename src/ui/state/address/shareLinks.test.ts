import { expect, it } from 'vitest';
import { formatShortUrlHash, parseShortUrlHash } from './shareLinks.ts';

it.each([
  ['#scenario=figure-7', { offered: { scenario: 'figure-7' }, at: null }],
  ['#scenario=figure-8-overwritten&at=c', { offered: { scenario: 'figure-8-overwritten' }, at: 'c' }],
  ['#bug=forgets-its-vote&at=148', { offered: { bug: 'forgets-its-vote' }, at: '148' }],
  ['#comparison=pre-vote', { offered: { comparison: 'pre-vote' }, at: null }],
  ['#lesson=figure-8&at=3', { offered: { lesson: 'figure-8' }, at: '3' }],
])('parses and formats the short link %s', (address, named) => {
  expect(parseShortUrlHash(address)).toEqual(named);
  expect(formatShortUrlHash(named)).toBe(address);
});

it.each(['', '#', '#scenario=', '#top', '#at=c', '#v1.r.AAAA'])('%j is not a short link', (address) => {
  expect(parseShortUrlHash(address)).toBeNull();
});
