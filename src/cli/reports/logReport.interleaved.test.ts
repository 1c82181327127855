import { expect, it } from 'vitest';
import { LiveFindingTracker } from '../../importers/live/findingTracker.ts';
import { decode, importNamedTexts, loadExcerpts, sampleBytes } from '../../importers/read.testkit.ts';
import { buildLogCheckJson, formatLogCheckFindings } from './logReport.ts';

/** @param name a folder of samples, or `collection:case` */
function logsOf(name: string): string[] {
  const [collection, key] = name.split(':');
  if (key !== undefined) return (loadExcerpts(`${collection}.txt`).get(key) ?? []).map(([, text]) => text);
  return ['n1', 'n2', 'n3'].map((node) => decode(sampleBytes(`${name}/${node}.log`), 'utf-8'));
}

function interleave(name: string): string[] {
  const timed = logsOf(name).flatMap((text) => {
    let time = '';
    return text
      .trimEnd()
      .split('\n')
      .map((line) => {
        const own = /\d\d:\d\d:\d\d[.\d]*/.exec(line)?.[0] ?? '';
        if (own > time) time = own;
        return { line, time };
      });
  });
  return timed.toSorted((a, b) => a.time.localeCompare(b.time)).map(({ line }) => `${line}\n`);
}

function importInterleaved(name: string, skippedShare = 0) {
  const lines = interleave(name);
  return importNamedTexts([['all.log', lines.slice(skippedShare * lines.length).join('')]]);
}

it.each([
  ['etcd-faults/all-stopped', 0],
  ['incidents/etcd-hiccups', 0],
  ['etcdIncidents:warn', 0],
  ['vaultAndNomad:nomadStopped', 0],
  ['vaultAndNomad:vaultLeftSealed', 0.5],
  ['restarts:followersFrozen', 0],
  ['systems/mongodb', 0],
])('is certain of nothing in the interleaved logs of %s', (name, skippedShare) => {
  const json = buildLogCheckJson(importInterleaved(name, skippedShare), []);
  expect(json).toMatchObject({ why: { interleaved: true, says: expect.stringContaining('This may be wrong') as string } });
  expect(JSON.stringify(json)).not.toContain('"certain":true');
});

it.each([
  ['incidents/etcd-hiccups', 'A node sent no heartbeat'],
  ['etcdIncidents:warn', 'aed5… couldn’t reach dd2f…'],
  ['etcdMaintenance:forcedBeside', 'members on 5e9d… was replaced by force'],
  ['membership:nomadRecovered', 'members on a node was replaced by force'],
  ['vaultAndNomad:nomadFollowerKilled', 'A node had no reply'],
  ['systems/mongodb', 'A node started no election'],
])('names a writer in the interleaved logs of %s only if a line does', (name, sentence) => {
  expect(formatLogCheckFindings(importInterleaved(name), []).join('\n')).toContain(sentence);
});

it.each(['etcd-faults/follower-cut-off', 'vaultAndNomad:consulCutOff'])('keeps the leader in the interleaved logs of %s', (name) => {
  expect(importInterleaved(name).why).toMatchObject([{ changes: [] }]);
});

it('updates a followed change once its log turns out to be interleaved', () => {
  const trace = importInterleaved('etcd-faults/frozen');
  const why = trace.why.map((report) => ({ ...report, coverage: { ...report.coverage, isInterleaved: false } }));
  const tracker = new LiveFindingTracker();
  for (const now of [0, 5000]) tracker.confirmed({ trace: { ...trace, why }, verdicts: [] }, now);
  expect(tracker.flush({ trace, verdicts: [] })).toMatchObject([{ kind: 'update' }]);
});

function linesOf(collection: string, file: string): string[] {
  const [, text = ''] = [...loadExcerpts(`${collection}.txt`).values()].flat().find(([name]) => name === file) ?? [];
  return text.trimEnd().split('\n');
}

function explainAsOneNode(lines: readonly string[]): string {
  const trace = importNamedTexts([['node.log', `${lines.join('\n')}\n`]]);
  expect(trace.why.length).toBeGreaterThan(0);
  expect(buildLogCheckJson(trace, [])).not.toHaveProperty('why.interleaved');
  return formatLogCheckFindings(trace, []).join('\n');
}

function restartedAt(address: string): string[] {
  const lines = linesOf('restarts', 'stopped/n2.log');
  const restart = lines.findLastIndex((line) => line.includes('initial configuration'));
  return lines.map((line, i) => (i > restart ? line.replaceAll('127.0.0.1:21021', address) : line));
}

it('keeps the stop of a node that restarts at a new address', () => {
  expect(explainAsOneNode(restartedAt('127.0.0.9:21021'))).toContain('was told to stop');
});

it('takes a start at another member’s address for a sign of interleaving', () => {
  const trace = importNamedTexts([['all.log', restartedAt('127.0.0.1:21031').join('\n')]]);
  expect(buildLogCheckJson(trace, [])).toHaveProperty('why.interleaved');
});

it('accepts a skipped role if all roles have one address', () => {
  const lines = linesOf('witnesses', 'nomadNonVoter/n2.log');
  const stepDown = lines.findLastIndex((line) => line.includes('entering follower'));
  expect(explainAsOneNode(lines.toSpliced(stepDown, 1))).not.toContain('may be wrong');
});

it('accepts a skipped role between rotated files that are out of order', () => {
  const lines = linesOf('vaultAndNomad', 'nomadFollowersKilled/host2.log');
  const rotation = lines.findIndex((line) => line.includes('entering candidate'));
  const older = lines.slice(rotation);
  const cut = older.findIndex((line) => line.includes('entering follower'));
  expect(explainAsOneNode([...older.slice(cut), ...older.slice(0, cut)])).not.toContain('may be wrong');
});

it('accepts the filtered log of an etcd node that rejoined with a new id', () => {
  const lines = linesOf('etcdMaintenance', 'replaced/n2.log').filter((line) => line.includes('raft'));
  expect(explainAsOneNode(lines)).toContain('f492… lost the lead');
});

it.each([
  ['a connection to itself', 'etcdIncidents:shutDown', 90, 12],
  ['itself as an inactive peer', 'etcdMaintenance:allStopped', 108, 12],
  ['a line by a peer', 'etcdMaintenance:forcedRestarted', 30, 12],
  ['a restart under a peer’s id', 'etcdMaintenance:forcedOut', 36, 25],
  ['a leader without data', 'witnesses:nomadNonVoter', 12, 12],
  ['a leader that has just started', 'restarts:followersFrozen', 12, 12],
])('doubts a short excerpt that shows %s', (_, name, from, count) => {
  const json = buildLogCheckJson(
    importNamedTexts([
      [
        'all.log',
        interleave(name)
          .slice(from, from + count)
          .join(''),
      ],
    ]),
    [],
  );
  expect(json).toHaveProperty('why.says', expect.stringContaining('This may be wrong'));
  expect(JSON.stringify(json)).not.toContain('"certain":true');
});

it('doubts interleaved warnings in a file that is named after one of the nodes', () => {
  const lines = interleave('membership:vaultSplit').filter((line) => /WARN|ERROR/.test(line));
  expect(buildLogCheckJson(importNamedTexts([['n2.log', lines.join('')]]), [])).toHaveProperty('why.interleaved', true);
});

it('keeps the name of a node that later gets the address of a peer that was down', () => {
  const start = (own: number, peer: number): string =>
    `initial configuration: index=9 servers="[{Suffrage:Voter ID:n1 Address:10.0.0.${own}:8300} {Suffrage:Voter ID:n2 Address:10.0.0.${peer}:8300}]"`;
  const lines = [
    start(1, 2),
    'entering leader state: leader="Node at 10.0.0.1:8300 [Leader]"',
    'failed to heartbeat to: peer=10.0.0.2:8300 error="dial tcp 10.0.0.2:8300: connect: connection refused"',
    'failed to contact quorum of nodes, stepping down',
    start(2, 1),
  ].map((message, i) => `2026-12-25T01:00:0${2 * i}.000Z [INFO]  agent.server.raft: ${message}\n`);
  const json = buildLogCheckJson(importNamedTexts([['n1.log', lines.join('')]]), []);
  expect(json).toHaveProperty('why.says', expect.stringMatching(/^n1 stepped down/));
});

it.each([1, 2])('doesn’t blame a RabbitMQ node whose log was rotated while it joined (%i)', (node) => {
  const lines = (logsOf('systems/khepri')[node] ?? '').trimEnd().split('\n');
  const json = buildLogCheckJson(importNamedTexts([['node.log', `${[...lines.slice(7), ...lines.slice(0, 7)].join('\n')}\n`]]), []);
  expect(json).toHaveProperty('why.says', expect.not.stringContaining('was no longer heard'));
});

it('doesn’t claim that a log is interleaved if a filter has removed the start under a new id', () => {
  const lines = linesOf('etcdMaintenance', 'replaced/n2.log').filter((line) => /leader|elect/.test(line));
  const findings = formatLogCheckFindings(importNamedTexts([['n2.log', lines.join('\n')]]), []);
  expect(findings.join('\n')).toContain('one node’s log can look the same');
});
