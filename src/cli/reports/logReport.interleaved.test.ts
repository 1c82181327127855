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

function importInterleaved(name: string, skippedShare = 0) {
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
  const lines = timed.toSorted((a, b) => a.time.localeCompare(b.time)).map(({ line }) => `${line}\n`);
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
