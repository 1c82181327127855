// Tests that importing any input, however damaged, finishes quickly and reports problems as warnings instead of throwing.
import { describe, expect, it } from 'vitest';
import { runToCompletion } from '../base/resumable.ts';
import { createPrng, nextIntBelow, type Prng } from '../base/prng.ts';
import { sampleForTestTier, chooseByTestTier } from '../testing/sweep.ts';
import { importLogs } from './read.ts';
import { detectFormat } from './sniff.ts';
import {
  leadersAndViolations,
  decode,
  loadExcerpts,
  checkResults,
  importNamedTexts,
  importSamples,
  importTexts,
  sampleBytes,
} from './read.testkit.ts';
import { logWrappers, sampleLogLines } from './wrappers/wrappers.testkit.ts';

const etcd = new TextDecoder().decode(sampleBytes('etcd-text/n1.log'));

function warningsOf(...texts: readonly string[]): unknown[] {
  return importTexts(...texts).warnings.map(({ kind, file, line, count }) => [kind, file, line, count]);
}

describe('a log file', () => {
  it('gives the same check results with CRLF, and in UTF-8 or UTF-16 with or without a byte order mark', () => {
    const same = checkResults(importTexts(etcd));
    const utf16 = Uint8Array.from(etcd, (character) => character.charCodeAt(0)).reduce(
      (bytes, byte, i) => ((bytes[2 * i] = byte), bytes),
      new Uint8Array(2 * etcd.length),
    );
    const wide = [utf16, Uint8Array.from([0xff, 0xfe, ...utf16])].map((bytes) =>
      runToCompletion(importLogs([{ name: 'n1.log', bytes }], decode)),
    );
    expect(checkResults(importTexts(etcd.replaceAll('\n', '\r\n')))).toEqual(same);
    expect(checkResults(importTexts(`\uFEFF${etcd}`))).toEqual(same);
    expect(wide.map(checkResults)).toEqual([same, same]);
    expect(wide.map(({ files }) => files[0]?.lineStarts.length)).toEqual([221, 221]);
  });

  it('gets a warning if it is empty or has an unknown format', () => {
    expect(warningsOf(etcd, '# Notes\nnothing here\n', '')).toEqual([
      ['unknownFormat', 1, 1, 1],
      ['empty', 2, 1, 1],
    ]);
  });

  it('is still read if the files before it are empty or have an unknown format', () => {
    const { events } = importTexts('# Notes\nnothing here\n', '', etcd);
    expect(events).not.toEqual([]);
    expect(events.map(({ file, line }) => [file, line])).toEqual(importTexts(etcd).events.map(({ line }) => [2, line]));
  });

  it('gets a warning with the line number for a truncated line, binary data, mixed formats or a clock that goes back', () => {
    expect(warningsOf('@raft {"n":"S1","term":1}\n@raft {"n":"S1","te\n')).toEqual([['halfLine', 0, 2, 1]]);
    expect(warningsOf(`${etcd}{"log":"a1 became leader at term 9\n`)).toEqual([['halfLine', 0, 221, 1]]);
    expect(warningsOf(`${etcd}\0\0\0\n`)).toEqual([['nulBytes', 0, 221, 1]]);
    expect(warningsOf(`${etcd}@raft {"n":"S1","term":1}\n`)).toEqual([['mixed', 0, 221, 1]]);
    expect(warningsOf('@raft {"n":"S1","t":5}\n@raft {"n":"S1","t":2}\n')).toEqual([['clockBack', 0, 2, 1]]);
  });

  it('gets one warning wherever its last line of JSON is cut, also if an editor has added a line break', () => {
    const lines = new TextDecoder().decode(sampleBytes('etcd-faults/cut-off/n3.log')).split('\n');
    const last = lines.findIndex((line) => line.includes('became leader'));
    const [before, whole] = [lines.slice(0, last).join('\n'), lines[last] ?? ''];
    expect(warningsOf(`${before}\n${whole}`)).toEqual([]);
    for (let length = 1; length < whole.length; length += 1)
      expect(warningsOf(`${before}\n${whole.slice(0, length)}${length % 2 === 0 ? '\n' : ''}`), whole.slice(0, length)).toEqual([
        ['halfLine', 0, last + 1, 1],
      ]);
  });

  it('keeps its times if the first line is cut between its date and its time', () => {
    const [n1 = '', n2 = ''] = ['n1', 'n2'].map((node) => decode(sampleBytes(`systems/nuraft/${node}.log`), 'utf-8'));
    const cut = n1.slice(n1.search(/[\d:.]+ \[ \d+ \] \{\} <Warning> RaftInstance: Election timeout/));
    expect(cut).toMatch(/^\d\d:\d\d:\d\d\./);
    expect(importTexts(cut, n2).files.map(({ clock }) => clock)).toEqual(['date', 'date']);
  });

  it('with a receive timestamped before its send gets a clock skew warning, and keeps causal order', () => {
    const trace = importTexts(
      '@raft {"n":"S1","t":900,"send":{"type":"RequestVote","to":"S2"}}\n',
      '@raft {"n":"S2","t":100,"recv":{"type":"RequestVote","from":"S1"}}\n',
    );
    expect(trace.events.map(({ file }) => file)).toEqual([0, 1]);
    expect(trace.warnings).toEqual([{ kind: 'clocksDiffer', file: 1, line: 1, count: 1, ms: 800 }]);
  });

  it('has its format detected', () => {
    const found = detectFormat(sampleBytes('etcd-text/n1.log'), decode);
    expect(found).toMatchObject({ format: 'etcd', line: 2 });
    expect(found?.text.slice(found.from, found.to)).toBe('I | etcdmain:');
    expect(
      ['etcdTla.ndjson', 'hashicorp/server1.log', 'lab.log', 'jepsen.log', 'etcd-zap/n1.log'].map(
        (name) => detectFormat(sampleBytes(name), decode)?.format,
      ),
    ).toEqual(['etcdTla', 'hashicorp', 'lab', 'jepsen', 'etcd']);
  });
});

const RUNS = chooseByTestTier(100, 2000);
const names = ['etcd-text/n1.log', 'etcd-zap/n2.log', 'etcdTla.ndjson', 'hashicorp/server2.log', 'lab.log', 'jepsen.log'];
const insane = [
  '99999999999999999999',
  '-1',
  '1e308',
  '4294967296',
  'null',
  '[]',
  '{}',
  '{{{{',
  '[[[[',
  '"',
  '\\',
  '\n',
  '\r',
  '\0',
  '\uFFFF',
  '@raft {',
  'term',
  'NaN',
  ' ',
];

/** Returns some lines of a sample with bytes changed, duplicated or removed, and numbers replaced by extreme values. */
function mutated(lines: readonly string[], prng: Prng): Uint8Array {
  const from = nextIntBelow(prng, lines.length);
  let text = lines.slice(from, from + 1 + nextIntBelow(prng, 20)).join('\n');
  for (let i = nextIntBelow(prng, 8); i >= 0; i -= 1) {
    const at = nextIntBelow(prng, text.length + 1);
    const end = at + nextIntBelow(prng, 12);
    const number = text.slice(at).search(/\d/);
    const put = insane[nextIntBelow(prng, insane.length)] ?? '';
    if (nextIntBelow(prng, 2) === 0 && number >= 0) text = text.slice(0, at + number) + put + text.slice(at + number).replace(/^\d+/, '');
    else text = nextIntBelow(prng, 3) === 0 ? text.slice(0, end) + text.slice(at) : text.slice(0, at) + put + text.slice(end);
  }
  const bytes = new TextEncoder().encode(text);
  if (bytes.length > 0 && nextIntBelow(prng, 4) === 0) bytes[nextIntBelow(prng, bytes.length)] = nextIntBelow(prng, 256);
  return bytes;
}

it(`imports and checks ${RUNS} mutated logs without throwing, and creates at most one record per input byte`, () => {
  const prng = createPrng(1, 0x666f72);
  const samples = names.map((name) => new TextDecoder().decode(sampleBytes(name)).split('\n'));
  for (const files of loadExcerpts().values()) samples.push(files.flatMap(([, text]) => text.split('\n')));
  for (const save of Object.values(logWrappers)) samples.push(save(sampleLogLines).split('\n'));
  const read = new Set<string>();
  for (let run = 0; run < RUNS; run += 1) {
    const files = Array.from({ length: 1 + nextIntBelow(prng, 2) }, (_, i) => ({
      name: `${i}.log`,
      bytes: mutated(samples[nextIntBelow(prng, samples.length)] ?? [], prng),
    }));
    const trace = runToCompletion(importLogs(files, decode));
    leadersAndViolations(trace);
    const size = files.reduce((sum, { bytes }) => sum + bytes.length, 0);
    expect(trace.events.length + trace.messages.length + trace.operations.length).toBeLessThanOrEqual(size);
    for (const { format } of trace.files) if (format !== null) read.add(format);
  }
  expect(read.size).toBeGreaterThanOrEqual(6);
});

const sayNothing = [
  '',
  '   ',
  '...',
  '[snip]',
  '--',
  '```',
  '-- Reboot --',
  '$ kubectl logs etcd-0',
  'here the leader was lost:',
  '{}',
  '\tmain.go:12 +0x1d',
];

it('gives the same result when irrelevant lines are inserted', () => {
  const prng = createPrng(2, 0x666f72);
  const whole = Object.entries(logWrappers).filter(([name]) => !name.startsWith('broken'));
  const cases = [...loadExcerpts().values(), ...whole.map(([name, save]) => [[name, save(sampleLogLines)] as const])];
  const told = (files: (typeof cases)[number]): unknown => {
    const trace = importNamedTexts(files);
    return [
      leadersAndViolations(trace),
      trace.lanes.map(({ label }) => label),
      trace.events.map(({ time, reported }) => [time, reported]),
      trace.operations.length,
    ];
  };
  const wanted = cases.map(told);
  for (let run = 0; run < RUNS / 4; run += 1) {
    const noisy = (cases[run % cases.length] ?? []).map(([name, text]) => {
      const lines = text.split('\n');
      for (let i = nextIntBelow(prng, 4); i >= 0; i -= 1)
        lines.splice(nextIntBelow(prng, lines.length), 0, sayNothing[nextIntBelow(prng, sayNothing.length)] ?? '');
      return [name, lines.join('\n')] as const;
    });
    expect(told(noisy), noisy.join('\n')).toEqual(wanted[run % cases.length]);
  }
});

// A regular expression that backtracks would take hours here.
it.each(
  sampleForTestTier(
    [
      ['a', 'raft2026/11/27 17:44:19 INFO: a1 [', '] became follower'],
      ['[', 'I181218 18:38:55.202325 123 raft/raft.go:785 ', ''],
      ['[a/', 'I181218 18:38:55.202325 123 raft/raft.go:785 ', ''],
      ['timeout from ', '2026-12-18T04:03:21.165Z [WARN]  agent.server.raft: ', ''],
      ['a.', '2026-12-18T04:03:21.165Z [WARN]  ', ''],
      ['> ', '', ''],
      ['""', 'Time,Line\n1,"', ''],
      ['[a ', 'INFO raft_id: 1 ', ''],
      ['1', '0 :invoke :read nil\n', ' :ok'],
      [' ', '0 :invoke :write [', '"'],
      ['jepsen.', '', ' - 1 :invoke :read nil'],
      ['[', 'INFO  jepsen.util - 0 :invoke :write ', ''],
      ['\t1 ', 'INFO  jepsen.util - 0 :invoke :write 1', ''],
      ['S1 to T1 ', '000012 VOTE S1 ', ''],
      ['\\"', '[2021/06/01 10:40:13.123 +08:00] [INFO] [raft.go:923] ["', ''],
    ],
    4,
  ),
)('finishes importing a line of a million characters that repeats %j', (many, before, after) => {
  const line = `${before}${many.repeat(1_000_000 / many.length)}${after}\n`;
  const trace = importTexts(`${before}\n${line}`, line + etcd);
  expect(trace.files).toHaveLength(2);
});

it('creates at most a million log entries for a trace that reports huge log lengths', () => {
  const state = (log: number): string =>
    `{"event":{"name":"Ready","nid":"1","state":{"term":1,"vote":"0","commit":0},"role":"StateLeader","log":${log}}}\n`;
  const trace = importTexts(Array.from({ length: 500 }, (_, i) => state(i % 2 === 0 ? 2 ** 50 : 1_000_000)).join(''));
  expect([...trace.events].reduce((sum, { reported }) => sum + (reported.log?.terms.length ?? 0), 0)).toBeLessThanOrEqual(1_000_000);
  expect(importSamples('jepsen.log').events).toHaveLength(0);
});

describe.each(['constructor', '__proto__', 'toString'])('the name %s, which every JavaScript object has,', (name) => {
  const tlaLine = (event: object): string =>
    `${JSON.stringify({ ts: 1, event: { name: 'Ready', nid: '1', state: { term: 1 }, ...event } })}\n`;

  it.each([
    ['@raft', `@raft {"n":"a","send":{"type":"${name}","to":"b","ok":false}}\n`],
    ['etcd', `raft2026/11/27 17:44:46 INFO: a1 [logterm: 1, index: 3] sent ${name} request to b1 at term 2\n`],
    ['TLA+', tlaLine({ name: 'SendRequestVoteRequest', msg: { type: name, from: '1', to: '2' } })],
  ])('is an unknown message type in the %s format', (_, text) => {
    expect(importTexts(text).messages.map(({ type }) => type)).toEqual(['other']);
  });

  it('is an unknown role and an unknown event in the TLA+ format', () => {
    const [event] = importTexts(tlaLine({ name, role: name })).events;
    expect([event?.kind, event?.reported.role]).toEqual(['note', undefined]);
  });

  it('may be a key of a malformed message field in the TLA+ format', () => {
    const msg = { type: 'MsgApp', from: '1', to: '2', index: { [name]: 1 } };
    expect(importTexts(tlaLine({ name: 'SendAppendEntriesRequest', msg })).messages).toHaveLength(1);
  });
});
