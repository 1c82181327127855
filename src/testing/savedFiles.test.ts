// Checks that input files are read in the forms in which shells, archivers and spreadsheets save them, and that damaged ones are handled.
import { execFileSync } from 'node:child_process';
import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Readable } from 'node:stream';
import { gzipSync } from 'node:zlib';
import { zipSync } from 'fflate';
import { afterAll, describe, expect, it, vi } from 'vitest';
import { runToCompletion } from '../base/resumable.ts';
import { createPrng, nextIntBelow } from '../base/prng.ts';
import { checkLogsCommand } from '../cli/commands/checkLogs.ts';
import { runWith } from '../cli/parser/command.testkit.ts';
import { decodeScenario } from '../scenarios/decode/decode.ts';
import { unpackArchives } from '../session/importedLogs/archives.ts';
import { decodeFileBytes } from '../session/importedLogs/decodeBytes.ts';
import { gradeClassSubmissions } from '../session/homework/batch.ts';
import { findSubmissions } from '../session/homework/submissions.ts';
import { makeAnswer, answerUrl, makeTask } from '../session/homework/class.testkit.ts';
import { chooseByTestTier } from './sweep.ts';

const folder = mkdtempSync(join(tmpdir(), 'saved-'));
afterAll(() => rmSync(folder, { recursive: true }));

const deep = 'a-long-name-'.repeat(10);
const logs = join(folder, deep);
cpSync(join(import.meta.dirname, '..', 'importers', 'samples', 'etcd-text'), logs, { recursive: true });
const log = (n: number): Buffer => readFileSync(join(logs, `n${n}.log`));
const tar = execFileSync('tar', ['-cf', '-', '-C', folder, deep]);
const zip = zipSync(
  { 'n1/etcd.log': log(1), 'n2/etcd.log.gz': gzipSync(log(2)), 'n3/etcd.log': log(3), '__MACOSX/._n1': log(1) },
  { mtime: '2026-01-01' },
);

function saved(name: string, bytes: Uint8Array | string): string {
  writeFileSync(join(folder, name), bytes);
  return join(folder, name);
}

async function judge(...args: readonly string[]): Promise<{ code: number; terms: unknown[]; err: string }> {
  let [out, err] = ['', ''];
  const code = await runWith(checkLogsCommand, args, { print: (text) => (out += text), printError: (line) => (err += `${line}\n`) });
  return { code, terms: out === '' ? [] : (JSON.parse(out) as { terms: unknown[] }).terms, err };
}

describe('check-logs', () => {
  const terms = [
    { term: 2, leader: 'bdae9bbc11dd390d', name: 'n1', from: '2026-11-27T17:44:19.000Z', until: '2026-11-27T17:44:23.049Z' },
    { term: 3, name: 'n3' },
    { term: 4, name: 'n1' },
  ];

  it('says who led which term, from a folder or any archive', async () => {
    const inTwoParts = (n: number): Buffer => Buffer.concat([gzipSync(log(n).subarray(0, 999)), gzipSync(log(n).subarray(999))]);
    for (const files of [
      [logs],
      [saved('all.tgz', gzipSync(tar))],
      [saved('all.zip', zip)],
      [1, 2, 3].map((n) => saved(`n${n}.log.gz`, inTwoParts(n))),
    ]) {
      const result = await judge(...files);
      expect(result).toMatchObject({ code: 0, terms });
      expect(result.err).not.toContain('note:');
    }
  });

  it('reports an unsupported archive, and reads a truncated one as far as possible', async () => {
    expect((await judge(saved('n1.xz', Buffer.from('\u00FD7zXZ\0', 'latin1')))).err).toContain('n1.xz is an archive (xz)');
    const cut = await judge(saved('cut.gz', gzipSync(log(1)).subarray(0, -100)));
    expect(cut.err).toContain('cut.gz is a gzip archive that couldn’t be opened in full');
    expect(cut.terms).toHaveLength(3);
  });

  it('reads standard input, accepts --format, and abbreviates a long path', async () => {
    const input = vi.spyOn(process, 'stdin', 'get').mockReturnValue(Readable.from([log(1)]) as typeof process.stdin);
    const piped = await judge('--format', 'etcd', '-').finally(() => input.mockRestore());
    expect(piped.terms).toHaveLength(3);
    expect((await judge('--format', 'jepsen', logs)).err).toContain('…/n2.log:1: no line');
    expect((await judge('--format', 'paxos', logs)).err).toContain('not "paxos"');
  });

  it('reads a time range of a newest-first file, and finds Raft lines after a megabyte of other lines', async () => {
    const lines = [5, 4, 3, 2].map((term) => `May 12 10:17:0${term} cp-0 etcd[1]: a1 became leader at term ${term}\n`).join('');
    expect((await judge('--from', '10:17:03', '--to', '10:17:04', saved('newest.log', lines))).terms).toMatchObject([
      { term: 3, from: 'May 12 10:17:03.000' },
      { term: 4 },
    ]);
    expect((await judge(saved('late.log', `${'quiet '.repeat(50)}\n`.repeat(4000) + log(1).toString()))).terms).toHaveLength(3);
  });
});

const table = 'name,email,answer\nJürgen Müller,j@example.org,#v1.a.one\nZoë O’Neil,z@example.org,#v1.a.two\n';
const ansi = (text: string): Buffer => Buffer.from(text.replace('’', '\u0092'), 'latin1');

describe('a table of answers', () => {
  it.each(
    Object.entries({
      'in Windows-1252': ansi(table),
      'as Unicode Text': Buffer.from(`\uFEFF${table.replaceAll(',', '\t')}`, 'utf16le'),
      'with Excel’s first line': Buffer.from(`sep=;\n${table.replaceAll(',', ';')}`),
      'below a title': Buffer.from(`Homework 3, spring, group B\n;;\n${table.replaceAll(',', ';')}`),
    }),
  )('is parsed correctly when saved %s', (_, bytes) => {
    expect(findSubmissions(decodeFileBytes(bytes)).submissions.map(({ name, link }) => `${name} ${link}`)).toEqual([
      'Jürgen Müller #v1.a.one',
      'Zoë O’Neil #v1.a.two',
    ]);
  });

  it('keeps all of 6,002 rows', () => {
    expect(findSubmissions(table + 'Ada,,#v1.a.three\n'.repeat(6000)).submissions).toHaveLength(6002);
  });
});

it('parses the manual’s example scenario saved as Windows-1252, with // inside a string', () => {
  const manual = readFileSync(join(import.meta.dirname, '..', '..', 'docs', 'reference', 'scenario-format.md'), 'utf8');
  const example = /```jsonc\n(.*?)```/s.exec(manual)?.[1] ?? '';
  expect(JSON.stringify(decodeScenario(decodeFileBytes(ansi(example.replace('old leader returns', 'Zürich // West')))))).toContain(
    '"name":"Zürich // West"',
  );
});

it.each(['utf8', 'utf16le'] as const)('reads lines that end with CR alone, in %s', async (encoding) => {
  const text = decodeFileBytes(log(1));
  const files = await unpackArchives([{ name: 'n1.log', blob: new Blob([Buffer.from(text.replaceAll('\n', '\r'), encoding)]) }]);
  expect(await files[0]?.blob.text()).toBe(text);
});

const RUNS = chooseByTestTier(30, 200);

describe('randomly corrupted', () => {
  function* damaged(originals: readonly Uint8Array[]): Generator<Uint8Array<ArrayBuffer>> {
    const prng = createPrng(3, 0x666f72);
    for (let run = 0; run < RUNS; run += 1) {
      const bytes = new Uint8Array(originals[run % originals.length] ?? []);
      // Headers and archive directories are at the start and end of a file.
      for (let i = nextIntBelow(prng, 6); i >= 0; i -= 1)
        bytes[(bytes.length * 300 - 300 + nextIntBelow(prng, 900)) % bytes.length] = nextIntBelow(prng, 256);
      yield nextIntBelow(prng, 4) === 0 ? bytes.slice(0, nextIntBelow(prng, bytes.length)) : bytes;
    }
  }

  it('archives unpack to at least one file, within the size limit', async () => {
    const room = 200_000;
    const records = Buffer.from(JSON.stringify({ events: [{ message: 'a1 became leader at term 2', timestamp: 1 }] }));
    for (const bytes of damaged([tar, zip, gzipSync(log(1)), gzipSync(Buffer.alloc(2 * room)), records])) {
      const files = await unpackArchives([{ name: 'logs', blob: new Blob([bytes]) }], room);
      expect(files.length).toBeGreaterThan(0);
      expect(files.reduce((sum, { blob }) => sum + blob.size, 0)).toBeLessThanOrEqual(room + bytes.length);
    }
  });

  it('tables and links give a verdict for each row', async () => {
    const text = `sep=;\nname;answer\n"Jürgen";${answerUrl(await makeAnswer(await makeTask(), 'Jürgen'))}\nZoë;\n`;
    for (const bytes of damaged([ansi(text), Buffer.from(text, 'utf16le')]))
      expect(runToCompletion(gradeClassSubmissions(decodeFileBytes(bytes), null)).rows).toHaveLength(
        findSubmissions(decodeFileBytes(bytes)).submissions.length,
      );
  });
});
