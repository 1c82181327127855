import { expect, it } from 'vitest';
import { loadExcerpts } from '../../importers/read.testkit.ts';
import { unpackArchives } from './archives.ts';
import { findFullLogRange, parseLogRange, type SliceableFile } from './fileRanges.ts';
import { inspectLogFile, loadLogSources } from './sources.ts';

const text = loadExcerpts('etcdLostMajority.txt').get('two-killed-after-freeze')?.[0]?.[1] ?? '';

async function load(blob: SliceableFile) {
  const unpacked = await unpackArchives([{ name: 'n1.log', blob }]);
  const files = await Promise.all(unpacked.map((file) => inspectLogFile(file.name, file.blob, {})));
  expect(files[0]?.detected?.format).toBe('etcd');
  const range = parseLogRange(await findFullLogRange(files), '17:13:05', '17:13:15');
  return [await loadLogSources(files, null), await loadLogSources(files, range)];
}

it.each([2, 4097, 1 << 16, 9_000_001])('reads a log behind %i NUL bytes like a clean one, whole and in a range', async (count) => {
  const blob = new Blob([new Uint8Array(count), text]);
  const clean = await load(new Blob([text]));
  expect(await load(blob)).toEqual(clean);
  expect(await load({ size: blob.size, slice: (from, to) => blob.slice(from, to) })).toEqual(clean);
});

it.each([
  ['UTF-16', text.replaceAll(/[^]/g, '\0$&')],
  ['a video', '\0\0\0 ftypisom\0\0\x02\0'],
  ['a disk image', `${'\0'.repeat(32_768)}\x01CD001\x01`],
  ['only NUL bytes', '\0'.repeat(100_000)],
])('leaves %s unchanged', async (_, content) => {
  const blob = new Blob([content]);
  expect((await unpackArchives([{ name: 'n1.log', blob }]))[0]?.blob).toBe(blob);
});
