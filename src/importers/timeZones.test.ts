import { expect, it } from 'vitest';
import { importTexts } from './read.testkit.ts';

const won = (stamp: string): string => `{"level":"info","ts":"${stamp}","msg":"a1a1a1a1a1a1a1a1 became leader at term 2"}\n`;
const plain = (stamp: string): string => `${stamp}.000000 I | raft: b2b2b2b2b2b2b2b2 became follower at term 2\n`;
const WON = won('2026-06-01T12:00:00.000+0200');

/** From the first line to the last, in UTC. */
function span(...texts: readonly string[]): string[] {
  const [report] = importTexts(...texts).why;
  return [report?.from, report?.until].map((ms) => new Date(ms ?? NaN).toJSON().slice(0, 19));
}

it.each<[string, string, string, ...string[]]>([
  ['the line above', '10:00:00', '10:00:01', WON + plain('2026-06-01 12:00:01')],
  ['the line above, hours later', '10:00:00', '13:30:00', WON + plain('2026-06-01 15:30:00')],
  ['the line below', '09:59:00', '10:00:00', plain('2026-06-01 11:59:00') + WON],
  ['the line above, in a form that only a wrapper has', '10:00:00', '10:00:01', `${WON}2026/06/01 12:00:01 serving on :8080\n`],
  ['the line above, and its year too', '10:00:00', '10:00:02', `${WON}I0601 12:00:02.000000 1 server.go:1] serving\n`],
  ['a zone west of Greenwich', '17:00:00', '21:00:00', won('2026-06-01T12:00:00.000-05:00') + plain('2026-06-01 16:00:00')],
  ['the other files', '10:00:00', '10:00:05', WON, plain('2026-06-01 12:00:05')],
  ['no line, where it is plainly UTC', '10:00:00', '10:30:00', WON + plain('2026-06-01 10:00:01') + plain('2026-06-01 10:30:00')],
  ['no other file, where it is plainly UTC', '10:00:00', '10:00:05', WON, plain('2026-06-01 10:00:05')],
])('a timestamp without a time zone takes it from %s', (_, from, until, ...texts) => {
  expect(span(...texts)).toEqual([`2026-06-01T${from}`, `2026-06-01T${until}`]);
});

it('follows a change to summer time', () => {
  const text = won('2026-03-29T01:00:00.000+0100') + won('2026-03-29T03:10:00.000+0200') + plain('2026-03-29 03:20:00');
  expect(span(text)).toEqual(['2026-03-29T00:00:00', '2026-03-29T01:20:00']);
});
