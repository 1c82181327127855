import { appendFileSync, mkdtempSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { get } from 'node:http';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { PassThrough, Readable } from 'node:stream';
import { text as readText } from 'node:stream/consumers';
import { gzipSync } from 'node:zlib';
import { afterAll, describe, expect, it, onTestFinished } from 'vitest';
import { encode, newLiveLogs, retainedTexts, sampleTexts, TWO_LEADERS } from './live.testkit.ts';
import { LIVE_LOGS_PATH } from '../../session/importedLogs/live/liveProtocol.ts';
import { checkLogsCommand } from '../../cli/commands/checkLogs.ts';
import { serveCommand } from '../../cli/commands/serve.ts';
import { runWith } from '../../cli/parser/command.testkit.ts';
import { serveSite } from '../../cli/site/siteServer.ts';
import { FileFollower } from '../../cli/live/fileFollower.ts';
import { LiveEndpoint } from '../../cli/live/liveEndpoint.ts';
import { type PipedDocument, readIfQuick, readPipedInput } from '../../cli/live/pipedInput.ts';

const folder = mkdtempSync(join(tmpdir(), 'live-'));
afterAll(() => rmSync(folder, { recursive: true }));

function fileWith(name: string, content: string | Uint8Array): string {
  writeFileSync(join(folder, name), content);
  return join(folder, name);
}

it('a followed file may be rotated, truncated, overwritten and deleted', () => {
  const logs = newLiveLogs();
  const path = fileWith('rotated.log', 'one\ntw');
  const follower = new FileFollower(path, logs.open('a'));
  const steps = [
    () => appendFileSync(path, 'o\n'),
    () => renameSync(path, `${path}.1`),
    () => writeFileSync(path, ''),
    () => [appendFileSync(`${path}.1`, 'three\nhal'), appendFileSync(path, 'four\n')],
    () => writeFileSync(path, '5\n'),
    () => writeFileSync(path, 'six\n'),
    () => writeFileSync(path, '\0\0\0\0seven\n'),
    () => rmSync(path),
    () => writeFileSync(path, 'eight\n'),
  ];
  follower.poll();
  for (const step of steps) {
    step();
    while (follower.poll());
  }
  follower.close();
  expect(retainedTexts(logs)).toEqual([['a', 'one\ntwo\nthree\nfour\n5\nsix\nseven\neight\n']]);
  expect(logs.status.unreadLines).toBe(1);
});

describe('a pipe', () => {
  it('that stays open keeps the bytes that were read ahead', async () => {
    const pipe = new PassThrough();
    pipe.write('one ');
    pipe.write('two ');
    expect(await readIfQuick(pipe)).toBeNull();
    expect(await readText(pipe.end('three'))).toBe('one two three');
  });

  it.each([
    ['a short log', encode(TWO_LEADERS), 0, true],
    ['a long log', encode(TWO_LEADERS.repeat(100)), 0, false],
    ['a scenario', encode('{ "seed": 1,\n"name": "a1 became leader at term 4" }\n'), 100_000, false],
    ['an archive', gzipSync(TWO_LEADERS), 100_000, false],
    ['a table', encode('name,answer\n'), 100_000, false],
    ['a log that grew for minutes', encode(TWO_LEADERS), 100_000, undefined],
  ])('with %s is buffered as one document unless it looks like a live log', async (_, bytes, stepMs, isFullyFollowed) => {
    let time = 0;
    const documents: PipedDocument[] = [];
    await readPipedInput(
      Readable.from([bytes]),
      newLiveLogs({ lines: 50, bytes: 1e6 }),
      () => (time += stepMs),
      (each) => documents.push(each),
    );
    expect(documents).toEqual(isFullyFollowed === undefined ? [] : [{ bytes: Buffer.from(bytes), isFullyFollowed }]);
  });
});

describe('check-logs --follow', () => {
  /** Runs the command, and presses Ctrl+C at the first line that matches. */
  async function followUntil(paths: readonly string[], last: RegExp, isInteractive: boolean): Promise<{ code: number; lines: string[] }> {
    const lines: string[] = [];
    let time = 0;
    let interrupt: () => void;
    const code = await runWith(checkLogsCommand, ['--follow', ...paths], {
      isInteractive,
      now: () => (time += 1000),
      onInterrupt(listener) {
        interrupt = listener;
        return () => undefined;
      },
      print(line) {
        lines.push(line);
        if (last.test(line)) interrupt();
      },
    });
    return { code, lines };
  }

  it('prints a line for each leader', async () => {
    const paths = sampleTexts('etcd-faults/killed').map(([name, text]) => fileWith(name, text));
    expect(await followUntil(paths, /→/, true)).toEqual({
      code: 0,
      lines: [expect.stringMatching(/n2 .*term 2/), expect.stringMatching(/^\S+ {2}n2 → n3 {2}n2’s process ended\..*\n$/)],
    });
  });

  it('reports at Ctrl+C a violation that was waiting for late lines', async () => {
    const text = '@raft {"t":1,"n":"A","role":"leader","term":1,"commit":2}\n@raft {"t":2,"n":"A","commit":1}\n';
    const { code, lines } = await followUntil([fileWith('falls.log', text)], /leader/, false);
    expect([code, JSON.parse(lines.at(-1) ?? '')]).toMatchObject([1, { type: 'violation', check: 'monotoneCommit' }]);
  });

  it('prints a violation as a line of JSON in a pipe, and fails', async () => {
    const { code, lines } = await followUntil([fileWith('two.log', TWO_LEADERS)], /violation/, false);
    expect([code, JSON.parse(lines.at(-1) ?? '')]).toMatchObject([1, { type: 'violation', check: 'electionSafety' }]);
  });
});

it.each([
  [['--host', '0.0.0.0', fileWith('a.log', '')], 'for this machine only', serveCommand],
  [[], 'Name the log files', serveCommand],
  [[join(folder, 'missing.log')], 'There is no file', serveCommand],
  [[fileWith('a.log.gz', gzipSync('a'))], 'only without --follow', checkLogsCommand],
  [['--from', '1', 'a.log'], 'can’t be combined', checkLogsCommand],
])('--follow refuses invalid input %#', async (args, message, command) => {
  const errors: string[] = [];
  expect(await runWith(command, ['--follow', ...args], { printError: (line) => errors.push(line) })).toBe(2);
  expect(errors.join()).toContain(message);
});

it('the server serves followed logs only if the Host header is local', async () => {
  const site = await serveSite(folder, { port: 0, host: '127.0.0.1' }, new LiveEndpoint(newLiveLogs()));
  onTestFinished(() => site.close());
  const statusFor = (host: string): Promise<unknown> =>
    new Promise((resolve) =>
      get({ host: '127.0.0.1', port: site.port, path: LIVE_LOGS_PATH, headers: { host } }, (response) =>
        resolve(response.resume().statusCode),
      ),
    );
  expect([await statusFor('localhost'), await statusFor('other.example')]).toEqual([200, 403]);
});
