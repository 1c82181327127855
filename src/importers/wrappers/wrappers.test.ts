import { describe, expect, it } from 'vitest';
import { sampleForTestTier } from '../../testing/sweep.ts';
import { importTexts } from '../read.testkit.ts';
import { looksLikeLogExport, splitExportIntoRecords } from './storeRecords.ts';
import { logWrappers, formatSampleLog, sampleLogLines } from './wrappers.testkit.ts';

const ofVault = [
  'heartbeat timeout reached, starting election: last-leader=',
  'entering candidate state: node="Node at 10.0.0.1:8201 [Candidate]" term=2',
  'election won: term=2 tally=2',
  'entering leader state: leader="Node at 10.0.0.1:8201 [Leader]"',
  'entering follower state: follower="Node at 10.0.0.1:8201 [Follower]" leader=',
];
const programs = {
  text: sampleLogLines,
  zap: formatSampleLog((clock, msg) =>
    JSON.stringify({ level: 'info', ts: `2026-11-27T${clock}Z`, logger: 'raft', caller: 'etcdserver/zap_raft.go:77', msg }),
  ),
  console: formatSampleLog((clock, message) => `2026-11-27T${clock}Z\tinfo\traft\tetcdserver/zap_raft.go:77\t${message}`),
  hclog: formatSampleLog((clock, _, i) => `2026-11-27T${clock}Z [INFO]  storage.raft: ${ofVault[i]}`),
};

const told = (text: string): unknown[] => importTexts(text).events.map(({ time, kind, reported }) => [time, kind, reported]);

describe.each(sampleForTestTier(Object.entries(programs), 1))('a sample log in the %s format', (_, lines) => {
  const plain = told(`${lines.join('\n')}\n`);

  it('has the election at the right time, also with the newest line first', () => {
    expect(plain).toHaveLength(5);
    expect(plain[3]).toEqual([Date.parse('2026-11-27T17:44:46.335Z'), 'role', { role: 'leader', term: 2 }]);
    expect(told(`${lines.toReversed().join('\n')}\n`)).toEqual(plain);
  });

  it.each(Object.entries(logWrappers))('gives the same events when wrapped: %s', (_name, save) => {
    const text = save(lines);
    expect(told(text)).toEqual(plain);
    expect(importTexts(text).lanes.map(({ label }) => label === 'cp-0')).toEqual([text.includes('cp-0')]);
  });
});

it('rejoins hard-wrapped lines that follow a longer, unrelated line', () => {
  expect(told(`${'look here '.repeat(30)}\n${logWrappers['broken at 80 columns']?.(sampleLogLines)}`)).toEqual(
    told(sampleLogLines.join('\n')),
  );
});

const bare = formatSampleLog((_, message) => message);

it.each(['journal json', 'rsyslog', 'RFC 5424', 'Kibana’s CSV', 'CloudWatch’s CSV', 'CRI'])(
  'a line without a timestamp gets it from the %s wrapper',
  (name) => {
    expect(told(logWrappers[name]?.(bare) ?? '')).toEqual(told(sampleLogLines.join('\n')));
  },
);

const records = formatSampleLog((clock) => `2026-11-27T${clock}Z`).map((iso, i) => ({ iso, ms: Date.parse(iso), line: bare[i] }));
const pretty = (value: unknown): string => JSON.stringify(value, null, 2);

it.each(
  Object.entries({
    Grafana: JSON.stringify(records.map(({ ms, line }) => ({ line, timestamp: `${ms}000000`, fields: { pod: 'cp-0' } })).toReversed()),
    Loki: JSON.stringify({
      status: 'success',
      data: { result: [{ stream: { pod: 'cp-0' }, values: records.map(({ ms, line }) => [`${ms}000000`, line]) }] },
    }),
    Elastic: pretty({
      hits: { hits: records.map(({ iso, line }) => ({ _source: { '@timestamp': iso, host: { name: 'cp-0' }, message: line } })) },
    }),
    CloudWatch: pretty({ events: records.map(({ ms, line }) => ({ logStreamName: 'cp-0', timestamp: ms, message: line })) }),
    'journal json-pretty': records
      .map(({ ms, line }) => pretty({ __REALTIME_TIMESTAMP: `${ms}000`, _HOSTNAME: 'cp-0', MESSAGE: line }))
      .join('\n'),
    'journal export': records
      .map(({ ms, line }) => `__CURSOR=s=1\n__REALTIME_TIMESTAMP=${ms}000\nMESSAGE=${line}\n_HOSTNAME=cp-0\n`)
      .join('\n'),
    'journal verbose': formatSampleLog(
      (clock, line) => `Fri 2026-11-27 ${clock}000 UTC [s=1;i=2]\n    _HOSTNAME=cp-0\n    MESSAGE=${line}`,
    ).join('\n'),
  }),
)('splits an export from %s into log lines', (_, document) => {
  const text = splitExportIntoRecords(document).join('\n');
  expect(looksLikeLogExport(document)).toBe(true);
  expect(told(text)).toEqual(told(sampleLogLines.join('\n')));
  expect(importTexts(text).lanes[0]?.label).toBe('cp-0');
});

it('tells etcd’s levels from node names when the timestamps are gone', () => {
  const labels = (prefix: string): string[] =>
    importTexts(bare.map((line) => `${prefix} raft: ${line}\n`).join('')).lanes.map(({ label }) => label);
  for (const level of 'CEWNIDT') {
    expect(labels(`${level} |`)).toEqual(labels(''));
    expect(labels(`17:44:46.328 ${level} |`)).toEqual(labels(''));
    expect(labels(`cp-0 | ${level} |`)).toEqual(['cp-0']);
    expect(labels(`${level} | 2026-11-27 17:44:46.328000 I |`)).toEqual([level]);
  }
});
