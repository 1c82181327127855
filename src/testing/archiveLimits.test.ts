// Checks that an archive which exceeds a size limit is reported with that limit, and that a damaged archive is reported as damaged instead.
import { mkdtempSync, readFileSync, rmSync, truncateSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { zipSync } from 'fflate';
import { afterAll, expect, it } from 'vitest';
import { runToCompletion } from '../base/resumable.ts';
import { checkLogsCommand } from '../cli/commands/checkLogs.ts';
import { runWith } from '../cli/parser/command.testkit.ts';
import { importLogs } from '../importers/read.ts';
import { type NamedFile, unpackArchives } from '../session/importedLogs/archives.ts';
import { decodeBytes } from '../session/importedLogs/decodeBytes.ts';
import { inspectLogFile, loadLogSources } from '../session/importedLogs/sources.ts';
import { logImporterWords } from '../i18n/en/importerWords.ts';
import { chooseByTestTier, sampleForTestTier } from './sweep.ts';

const folder = mkdtempSync(join(tmpdir(), 'limits-'));
afterAll(() => rmSync(folder, { recursive: true }));

const logPath = join(import.meta.dirname, '../importers/samples/etcd-text/n1.log');
const log = readFileSync(logPath);

type Entries = readonly (readonly [name: string, bytes: Uint8Array])[];

const zip = (entries: Entries): Uint8Array => zipSync(Object.fromEntries(entries), { level: 0, mtime: '2026-01-01' });

function tar(entries: Entries): Buffer {
  return Buffer.concat(
    entries.flatMap(([name, bytes]) => {
      const head = Buffer.alloc(512);
      head.write(name);
      head.write(bytes.length.toString(8).padStart(11, '0'), 124);
      head.write('ustar\0', 257);
      return [head, bytes, Buffer.alloc((512 - (bytes.length % 512)) % 512)];
    }),
  );
}

const entries = (count: number): Entries => Array.from({ length: count }, (_, i) => [`n${i}.log`, i === 0 ? log : new Uint8Array()]);
const wrapped = (times: number, pack: (bytes: Uint8Array) => Uint8Array): Uint8Array =>
  times === 0 ? log : pack(wrapped(times - 1, pack));

function judge(bytes: Uint8Array, ...before: string[]): Promise<{ code: number; notes: string }> {
  writeFileSync(join(folder, 'logs'), bytes);
  return judgeSaved(...before);
}

async function judgeSaved(...before: string[]): Promise<{ code: number; notes: string }> {
  const said: string[] = [];
  const code = await runWith(checkLogsCommand, [...before, join(folder, 'logs')], {
    print: () => undefined,
    printError: (line) => said.push(line),
  });
  return { code, notes: said.filter((line) => line.includes('archive')).join('\n') };
}

it.each(
  sampleForTestTier(
    [
      ['zip', zip],
      ['tar', tar],
      ['tar.gz', (all: Entries) => gzipSync(tar(all))],
    ],
    1,
  ),
)('check-logs opens a %s with 5,000 entries, and reports the limit at 5,001', async (_, pack) => {
  expect(await judge(pack(entries(5000)))).toEqual({ code: 0, notes: '' });
  expect((await judge(pack(entries(5001)))).notes).toContain('5,000 entries');
});

it.each([
  ['gzip', (bytes: Uint8Array) => gzipSync(bytes)],
  ['zip', (bytes: Uint8Array) => zip([['inner', bytes]])],
  ['tar', (bytes: Uint8Array) => tar([['inner', bytes]])],
])('check-logs opens 4 nested levels of %s, and reports the limit at 5', async (_, pack) => {
  expect(await judge(wrapped(4, pack))).toEqual({ code: 0, notes: '' });
  expect(await judge(wrapped(5, pack))).toEqual({ code: 2, notes: expect.stringContaining('4 levels') as string });
});

it('check-logs reports the size limit for a 3 GB entry, or damage if the archive is shorter than that', async () => {
  const head = tar([['n1.log', log]]);
  head.write((3e9).toString(8), 124);
  expect((await judge(head)).notes).toContain('damaged');
  // A sparse file, which uses no disk space.
  truncateSync(join(folder, 'logs'), 3e9 + 512);
  expect(await judgeSaved()).toEqual({ code: 2, notes: expect.stringContaining('2 GB') as string });
});

it('check-logs also reports the entry limit with --from', async () => {
  expect((await judge(zip(entries(5001)), '--from', '2026-11-27 17:44:20', logPath)).notes).toContain('5,000 entries');
});

it('a non-numeric size in a tar header is reported as damage', async () => {
  const damaged = tar([['n1.log', log]]);
  damaged.write('garbage', 124);
  expect((await judge(damaged)).notes).toContain('damaged');
});

/** Returns the import warnings. Unpacks twice, as the page does when more files are added. */
async function troublesOf(files: readonly NamedFile[], mostBytes: number): Promise<string[]> {
  const unpacked = await unpackArchives(await unpackArchives(files, mostBytes), mostBytes);
  const taken = await loadLogSources(await Promise.all(unpacked.map(({ name, blob }) => inspectLogFile(name, blob, {}))), null);
  const trace = runToCompletion(importLogs('sources' in taken ? taken.sources : [], decodeBytes));
  return trace.warnings.map((trouble) => logImporterWords.trouble(trace, trouble));
}

const twoLogs: Entries = [
  ['n1.log', log],
  ['n2.log', log],
];

it.each([
  ['gzip', gzipSync(Buffer.concat([log, log]))],
  ['zip', zip(twoLogs)],
  ['tar', tar(twoLogs)],
])('a %s that exceeds the unpacked size limit is skipped with a warning', async (name, bytes) => {
  const files = [{ name, blob: new Blob([new Uint8Array(bytes)]) }];
  expect(await unpackArchives(files, 1.5 * log.length)).toHaveLength(1);
  expect(await troublesOf(files, 1.5 * log.length)).toEqual([expect.stringContaining('2 GB')]);
});

/** Returns the names that unpacking gives. A damaged archive stays in the list. */
async function unpackedNames(...parts: Uint8Array[]): Promise<string[]> {
  return (await unpackArchives([{ name: 'n1.log.gz', blob: new Blob(parts.map((part) => Uint8Array.from(part))) }])).map(
    ({ name }) => name,
  );
}

it('reports a gzip file as damaged wherever it is cut', async () => {
  const packed = gzipSync(log);
  const unnoticed: number[] = [];
  for (let size = 20; size < packed.length; size += chooseByTestTier(13, 1))
    if (!(await unpackedNames(packed.subarray(0, size))).includes('n1.log.gz')) unnoticed.push(size);
  expect(unnoticed).toEqual([]);
});

it.each([
  ['a second member', gzipSync('more\n')],
  ['an empty member', gzipSync('')],
  ['a line break', Buffer.from('\r\n')],
])('doesn’t report a gzip file as damaged that is followed by %s', async (_, tail) => {
  expect(await unpackedNames(gzipSync(log), tail)).toEqual(['n1.log']);
});
