import { expect, it } from 'vitest';
import { parseDateTimeAt, parseTimestamp } from '../../importers/timestamps.ts';
import type { TextEncoding } from '../../importers/importedTrace.ts';
import {
  type SeekableLogFile,
  type LogSelectionRange,
  selectFileByteRanges,
  parseLogRange,
  formatLogTime,
  findFullLogRange,
} from './fileRanges.ts';
import { inspectLogFile } from './sources.ts';

/** Records the largest slice, because a file of gigabytes must never be loaded whole. */
class Watched extends Blob {
  static most = 0;
  override slice(from?: number, to?: number): Blob {
    const part = super.slice(from, to);
    Watched.most = Math.max(Watched.most, part.size);
    return part;
  }
  override arrayBuffer(): Promise<ArrayBuffer> {
    throw new Error('the whole file was read');
  }
}

const LINES = 30_000;
const second = (line: number): string => new Date(line * 1000 + Date.UTC(2026, 10, 27)).toISOString().slice(0, 19).replace('T', ' ');
/** One line per second. Every third line has no timestamp. */
const lines = Array.from({ length: LINES }, (_, i) => (i % 3 === 2 ? `   at ${'é'.repeat(i % 50)}` : `${second(i + 1)} line ${i + 1}`));

function file(text: string, encoding: TextEncoding = 'utf-8'): SeekableLogFile & { readonly blob: Blob } {
  const blob = new Watched([encoding === 'utf-8' ? text : Uint8Array.from(Buffer.from(text, 'utf16le'))]);
  return { blob, encoding, stampOf: (line) => parseDateTimeAt(line) };
}

const limits = { bytes: 1e6, lines: 10_000 };

async function chosen(from: ReturnType<typeof file>, range: LogSelectionRange): Promise<unknown> {
  const parts = await selectFileByteRanges([from], range, limits);
  if (!Array.isArray(parts)) return parts;
  const text = new TextDecoder(from.encoding)
    .decode(await new Blob([from.blob]).slice(parts[0].from, parts[0].to).arrayBuffer())
    .split('\n');
  return [parts[0].firstLine, parts[0].lines, text[0], text.at(-2)];
}

it('a small file is read whole, and a large one gets a suggested range within the limits', async () => {
  expect(await selectFileByteRanges([file('a\nb')], null, limits)).toBeNull();
  const large = file(`${lines.join('\n')}\n`);
  const asked = await selectFileByteRanges([large], null, limits);
  expect(asked).toMatchObject({
    lines: LINES,
    whole: { of: 'time', from: Date.parse(`${second(1)}Z`), to: Date.parse(`${second(LINES - 1)}Z`) },
  });
  const offered = asked !== null && 'offered' in asked ? await selectFileByteRanges([large], asked.offered, limits) : null;
  expect(offered).toMatchObject([{ to: large.blob.size }]);
});

it('a file of 5 MiB is read at most 4 MiB at a time, and its lines are counted across chunks', async () => {
  const large = file(`${'x'.repeat(1023)}\n`.repeat(5 * 1024));
  Watched.most = 0;
  expect(await selectFileByteRanges([large], { of: 'line', from: 4001, to: 4200 }, limits)).toEqual([
    { from: 4000 * 1024, to: 4200 * 1024, firstLine: 4001, lines: 200 },
  ]);
  expect(Watched.most).toBeLessThanOrEqual(1 << 22);
});

it.each(['utf-8', 'utf-16le'] as const)('a time range and a line range select the same lines (%s)', async (encoding) => {
  const large = file(lines.join('\n'), encoding);
  const [from, to] = [1000, 1999].map((line) => Date.parse(`${second(line)}Z`)) as [number, number];
  const same = [1000, 1000, lines[999], lines[1998]];
  expect(await chosen(large, { of: 'time', from, to })).toEqual(same);
  expect(await chosen(large, { of: 'line', from: 1000, to: 1999 })).toEqual(same);
  // A range beyond the end of the file is empty, and a range that is too large prompts again.
  expect(await selectFileByteRanges([large], { of: 'time', from: to * 2, to: to * 3 }, limits)).toMatchObject([{ lines: 0 }]);
  expect(await selectFileByteRanges([large], { of: 'line', from: 1, to: LINES }, limits)).toMatchObject({ lines: LINES });
});

it('suggests a line range for a file without timestamps', async () => {
  expect(await selectFileByteRanges([file('line\n'.repeat(LINES))], null, limits)).toMatchObject({
    offered: { of: 'line', from: LINES - 9000 + 1, to: LINES },
  });
});

it.each(['2026-11-27 17:44:19.074', '17:44:19.074', '1234'])('a timestamp round-trips through parsing and formatting: %s', (text) => {
  expect(formatLogTime(parseTimestamp(text)?.ms ?? NaN)).toBe(text);
});

it('parseLogRange accepts timestamps, times of day or line numbers to match the log, and rejects other input', async () => {
  const day = await findFullLogRange([file(lines.slice(0, 9).join('\n'))]);
  expect(day).toEqual({ of: 'time', from: Date.parse(`${second(1)}Z`), to: Date.parse(`${second(8)}Z`) });
  // An end given in whole seconds includes that entire second.
  const range = { of: 'time', from: Date.parse(`${second(2)}Z`), to: Date.parse(`${second(4)}Z`) + 999 };
  expect([parseLogRange(day, second(2), second(4)), parseLogRange(day, '00:00:02', '00:00:04')]).toEqual([range, range]);
  expect([parseLogRange(day, '00:00:04', '00:00:02'), parseLogRange(day, '3', '4'), parseLogRange(day, 'noon', second(4))]).toEqual([
    null,
    null,
    null,
  ]);
  for (const impossible of ['24:00:04', '00:60:04', '00:00:99']) expect(parseLogRange(day, '00:00:02', impossible), impossible).toBeNull();
  // The date is required if the logs span several days.
  expect(parseLogRange({ ...day, to: day.to + 86_400_000 }, '00:00:02', '00:00:04')).toBeNull();
  const numbered = await findFullLogRange([file('line\n'.repeat(5))]);
  expect([parseLogRange(numbered, '2', ' 4 '), parseLogRange(numbered, '0', '4'), parseLogRange(numbered, '00:00:02', '4')]).toEqual([
    { of: 'line', from: 2, to: 4 },
    null,
    null,
  ]);
});

it.each([
  [['panic: oops'], 2],
  [['==> Caught signal: terminated'], 1],
  [['==> Starting Nomad agent...', 'Server: true'], 1],
  [['==> Caught signal: terminated', '==> Starting Nomad agent...'], 2],
])('with %j between two timestamps, the earlier range has %i lines and the later one the rest', async (between, count) => {
  const log = file([`${second(1)} before`, ...between, `${second(9)} after`].join('\n'));
  const time = Date.parse(`${second(5)}Z`);
  expect(await selectFileByteRanges([log], { of: 'time', from: 0, to: time })).toMatchObject([{ lines: count }]);
  expect(await selectFileByteRanges([log], { of: 'time', from: time, to: 2 * time })).toMatchObject([{ firstLine: count + 1 }]);
});

it('a range of times applies to a rotated file that has no Raft line', async () => {
  const quiet = await inspectLogFile('n1.log', new Blob(['2026-12-31T09:40:00.000Z [INFO]  agent: requesting shutdown\n']), {});
  expect(await findFullLogRange([quiet])).toMatchObject({ of: 'time' });
});

it('NUL bytes before or after the last line don’t hide its time', async () => {
  const zeros = '\0'.repeat(200_000);
  const clean = await findFullLogRange([file(`${second(1)} a\n${second(2)} b\n`)]);
  expect(await findFullLogRange([file(`${second(1)} a\n${zeros}${second(2)} b\n${zeros}`)])).toEqual(clean);
});

it('a line with only the journal’s time takes its year from the program’s lines', async () => {
  const text = [
    'Dec 31 23:59:58 n1 etcd[7]: 2026-12-31 23:59:58.000000 I | raft: a1 became leader at term 2',
    'Jan 01 00:00:02 n1 systemd[1]: etcd.service: Main process exited, code=killed, status=9/KILL',
  ].join('\n');
  expect((await findFullLogRange([await inspectLogFile('n1.log', new Blob([text]), {})])).to).toBe(Date.parse('2027-01-01T00:00:02Z'));
});
