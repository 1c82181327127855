/** Compares the answers for a range of real logs, or for a damaged copy, with those for the whole logs. */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join, sep } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { assertDefined } from '../../base/assert.ts';
import { loadExcerpts, type NamedText } from '../../importers/read.testkit.ts';
import { runWith } from '../parser/command.testkit.ts';
import { checkLogsCommand } from './checkLogs.ts';

interface CheckedLogs {
  readonly files: readonly { readonly firstLine: number; readonly lines: number }[];
  readonly why: { readonly says: string; readonly changes: readonly object[] };
}

async function check(files: readonly NamedText[], ...args: string[]) {
  const folder = mkdtempSync(join(tmpdir(), 'ranges-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  for (const [name, text] of files) writeFileSync(join(folder, basename(name)), text);
  let [out, notes] = ['', ''];
  await runWith(checkLogsCommand, [folder, ...args], { print: (text) => void (out += text), printError: (text) => void (notes += text) });
  return { ...(JSON.parse(out.replaceAll(JSON.stringify(folder + sep).slice(1, -1), '') || '{}') as CheckedLogs), notes };
}

const recording = (collection: string, name: string) => assertDefined(loadExcerpts(collection).get(name), name);

it.each([
  ['witnesses.txt', 'nomadTwoFrozen', '--from 13:47:39'],
  ['witnesses.txt', 'etcdTwoFrozen', '--from 13:53:46 --to 13:53:50'],
  ['etcdIncidents.txt', 'lateTransfer', '--from 06:54:40'],
  ['etcdLateEvidence.txt', 'two-frozen-then-killed', '--from 17:48:16'],
  ['vaultAndNomad.txt', 'nomadTwoCutOff', '--to 18:11:47'],
])('%s: %s is explained in full with %s', async (collection, name, range) => {
  const files = recording(collection, name);
  const [whole, part] = [await check(files), await check(files, ...range.split(' '))];
  expect(whole.why.changes).toContainEqual(part.why.changes[0]);
  expect(part.files).not.toEqual(whole.files);
  expect(part.notes).toContain('outside the range');
});

it('a leader that wakes in the range was replaced before it', async () => {
  const { why, notes } = await check(recording('vaultAndNomad.txt', 'nomadFrozen'), '--from', '17:48:28');
  expect(why.changes).toEqual([]);
  expect(notes).toMatch(/host3 was (?:probably )?frozen/);
});

it('a range before the incident says nothing of it', async () => {
  const { why, notes } = await check(recording('vaultAndNomad.txt', 'nomadTwoCutOff'), '--to', '18:11:45');
  expect(why.changes).toEqual([]);
  expect(notes).not.toMatch(/cut off|no reply|term 3/);
});

it('an empty range is answered with the times of the logs', async () => {
  const { notes } = await check(recording('vaultAndNomad.txt', 'nomadFrozen'), '--from', '19:48:28', '--to', '19:49:00');
  expect(notes).toMatch(/^No line is in this range\. The logs go from 2026-12-29 17:48.* UTC/);
});

const edited = (files: readonly NamedText[], edit: (text: string) => string) => files.map(([name, text]): NamedText => [name, edit(text)]);

/** Moves a recording so that its outage of 1.8 s spans New Year. */
function atNewYear(write: (iso: string) => string): NamedText[] {
  const shift = Date.parse('2027-01-01T00:00:00Z') - Date.parse('2026-12-29T18:11:48Z');
  return edited(recording('vaultAndNomad.txt', 'nomadTwoCutOff'), (text) =>
    text.replaceAll(/^2026\S+/gm, (time) => write(new Date(Date.parse(time) + shift).toJSON())),
  );
}

const syslog = (iso: string): string => `${iso.startsWith('2026') ? 'Dec 31' : 'Jan  1'} ${iso.slice(11, 23)} host nomad[7]:`;

it.each([
  ['dates', ['--from', '23:59:59', '--to', '00:00:02'], String],
  ['dates', ['--from', 'Jan 1 00:00:00'], String],
  ['no years', [], syslog],
  ['no years', ['--from', 'Dec 31 23:59:59', '--to', 'Jan 1 00:00:02'], syslog],
  ['no years', ['--from', '00:00:00'], syslog],
  ['no years', ['--to', '23:59:59'], syslog],
])('logs with %s cross New Year: %j', async (_, range, write) => {
  expect(await check(atNewYear(write), ...range)).toMatchObject({
    why: { changes: [{ cause: 'network', withoutLeaderMs: [1846, 2346] }] },
  });
});

it('a range crosses midnight in logs without dates, one of which begins after it', async () => {
  const log = (...times: string[]): string => times.map((time) => `${time} follower\n`).join('');
  const logs: NamedText[] = [
    ['a.log', log('00:00:01', '00:00:09')],
    ['b.log', log('23:59:50', '23:59:58', '00:00:01', '00:00:09')],
  ];
  const { files } = await check(logs, '--expression', String.raw`(?<time>\S+) (?<role>\w+)`, '--from', '23:59:55', '--to', '00:00:05');
  expect(files).toMatchObject([
    { firstLine: 1, lines: 1 },
    { firstLine: 2, lines: 2 },
  ]);
});

it('says that only the range lacks the name of a log’s writer', async () => {
  const read = (node: string) => readFileSync(new URL(`../../importers/samples/systems/rabbitmq4/${node}.log`, import.meta.url), 'utf8');
  const files = ['n1', 'n2', 'n3'].map((node): NamedText => [`server-${node}.txt`, read(node)]);
  const { notes } = await check(files, '--from', '05:21:00', '--to', '05:21:45');
  expect(notes).toMatch(/no line in the range names the node that wrote this log.* Start the range/);
  expect(notes).toContain('No violation, if each log is from the node that was inferred.');
});

it('a range that ends after the leader’s death has the outage, also if no line dates it', async () => {
  const files = edited(recording('incidentExcerpts.txt', 'nats-leader-killed'), (text) => text.replaceAll(/^.*Client Closed\n/gm, ''));
  expect((await check(files, '--from', '05:37:02', '--to', '05:37:06')).why.changes).toMatchObject([{ cause: 'ended' }]);
});
