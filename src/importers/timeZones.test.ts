import { expect, it } from 'vitest';
import { importTexts } from './read.testkit.ts';
import { parseWrapperTimestamp, timestampFromParts } from './timestamps.ts';
import { stripLogLineWrappers } from './wrappers/unwrap.ts';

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

// Each time would fit the other files exactly if it were read in the zone of one of them.
it.each(['12:00:05', '15:00:05'])('a file without a time zone stays in UTC if the other files’ zones differ: %s', (time) => {
  const texts = [WON, won('2026-06-01T15:00:01.000+0500'), plain(`2026-06-01 ${time}`)];
  for (const files of [texts, texts.toReversed()]) expect(span(...files)).toEqual(['2026-06-01T10:00:00', `2026-06-01T${time}`]);
});

it('follows a change to summer time', () => {
  const text = won('2026-03-29T01:00:00.000+0100') + won('2026-03-29T03:10:00.000+0200') + plain('2026-03-29 03:20:00');
  expect(span(text)).toEqual(['2026-03-29T00:00:00', '2026-03-29T01:20:00']);
});

const KILLED = 'h1 systemd[1]: etcd.service: Main process exited, code=killed, status=9/KILL\n';

it.each([
  ['summer', '2026-03-08', 'Mar 08 00:00:00', 'Mar 08 05:00'],
  ['winter', '2026-11-01', 'Nov 01 01:00:00', 'Nov 01 04:00'],
])('systemd’s lines stay on the program’s clock after the journal changes to %s time', (_, day, before, after) => {
  const lines = [
    `${before} h1 systemd[1]: Started etcd.\n`,
    `${before} h1 etcd[5]: ${won(`${day}T08:00:00.000Z`)}`,
    `${after}:00 h1 etcd[5]: ${won(`${day}T12:00:00.000Z`)}`,
    `${after}:09 ${KILLED}`,
  ];
  expect(span(lines.join(''))).toEqual([`${day}T08:00:00`, `${day}T12:00:09`]);
});

it.each([
  'Jän Feb Mär Apr Mai Jun Jul Aug Sep Okt Nov Dez',
  'jan feb mar apr maj jun jul aug sep okt nov dec',
  'jan feb mrt apr mei jun jul aug sep okt nov dec',
  'janv. févr. mars avril mai juin juil. août sept. oct. nov. déc.',
  'Oca Şub Mar Nis May Haz Tem Ağu Eyl Eki Kas Ara',
  'янв фев мар апр мая июн июл авг сен окт ноя дек',
  '1月 2月 3月 4月 5月 6月 7月 8月 9月 10月 11月 12月',
])('reads the journal’s months %s', (names) => {
  for (const [i, name] of names.split(' ').entries())
    expect(parseWrapperTimestamp(stripLogLineWrappers(`${name} 02 12:00:09 ${KILLED}`).time)).toEqual(
      timestampFromParts(i + 1, 2, '12:00:09'),
    );
});

it('reads the journal’s host after a month in any other language', () => {
  expect(stripLogLineWrappers(`ينا 02 12:00:09 ${KILLED}`).writer).toBe('h1');
});

it.each([
  ['after summer time begins', '2026-03-08', 'Mar 08 01:59:50', 'Mar 08 03:00:05', 'Mar 08 03:00:10', '07:00:05'],
  ['before summer time begins', '2026-03-08', 'Mar 08 01:59:50', 'Mar 08 01:59:55', 'Mar 08 03:00:10', '06:59:55'],
  ['after summer time ends', '2026-11-01', 'Nov 01 01:59:50', 'Nov 01 01:00:05', 'Nov 01 01:00:10', '07:00:05'],
  ['before summer time ends', '2026-11-01', 'Nov 01 01:59:50', 'Nov 01 01:59:55', 'Nov 01 01:00:10', '06:59:55'],
])('dates a line of systemd just %s', (_, day, above, killed, below, expected) => {
  const next = won(`${day}T07:00:10.000Z`).replace('leader at term 2', 'follower at term 3');
  const [report] = importTexts(`${above} h1 etcd[5]: ${won(`${day}T06:59:50.000Z`)}${killed} ${KILLED}${below} h1 etcd[6]: ${next}`).why;
  const cited = report?.changes[0]?.went.flatMap(({ lines }) => lines).find(({ line }) => line === 2);
  expect(cited?.at).toBe(Date.parse(`${day}T${expected}Z`));
});
