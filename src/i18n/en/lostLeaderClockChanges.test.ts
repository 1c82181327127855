import { expect, it } from 'vitest';
import { lostLeaderWords } from './lostLeader.ts';
import { importTexts } from '../../importers/read.testkit.ts';

const [A, B] = ['a1a1a1a1a1a1a1a1', 'b2b2b2b2b2b2b2b2'];
type Logger = (iso: string, message: string) => string;
const plain: Logger = (iso, message) => `${iso.slice(0, 23).replace('T', ' ')}000 I | raft: ${message}\n`;
const journal: Logger = (iso, message) => `Mar ${iso.slice(8, 19).replace('T', ' ')} h${message[1]} etcd[5]: ${message}\n`;

/** A steps down a second before `hour`, and B wins a second after its end. */
function isDoubted(hour: string, log = plain, more = ''): boolean {
  const at = (seconds: number): string => new Date(Date.parse(`${hour}:00:00Z`) + 1000 * seconds).toJSON();
  const [headline = ''] = importTexts(
    log(at(-9), `${A} became leader at term 2`) + log(at(-1), `${A} became follower at term 2`) + more,
    log(at(3601), `${B} became candidate at term 3`) + log(at(3601), `${B} became leader at term 3`),
  ).why.map((report) => lostLeaderWords.headline(report));
  expect(headline).toContain('60 minutes');
  return headline.includes('daylight saving');
}

it.each(['2026-03-08T02', '2026-03-27T02', '2026-03-29T01', '2024-03-31T02', '2027-04-30T00', '2026-09-27T02', '2026-10-04T02'])(
  'doubts an outage that spans the skipped hour %s',
  (hour) => expect(isDoubted(hour)).toBe(true),
);

it.each(['2026-03-08T03', '2026-03-22T02', '2026-03-30T02', '2026-03-29T14', '2026-04-05T02', '2026-10-25T02'])(
  'believes an outage that spans the ordinary hour %s',
  (hour) => expect(isDoubted(hour)).toBe(false),
);

it('believes an outage if the times have a zone, or any line is from the hour', () => {
  expect(isDoubted('2026-03-29T02', (ts, msg) => `${JSON.stringify({ level: 'info', ts, msg })}\n`)).toBe(false);
  expect(isDoubted('2026-03-29T02', plain, '2026-03-29 02:30:00.000000 I | mvcc: compacted\n')).toBe(false);
});

it('doubts an outage in a journal, without a year or with systemd’s lines', () => {
  expect(['2026-03-30T02', '2026-03-18T02'].map((hour) => isDoubted(hour, journal))).toEqual([true, false]);
  const both: Logger = (iso, message) => journal(iso, message).replace(`${message}\n`, plain(iso, message));
  expect(isDoubted('2026-03-29T02', both, 'Mar 29 01:59:59 h1 systemd[1]: Reloading.\n')).toBe(true);
});
