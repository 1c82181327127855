/** Compares the answers for real logs of six systems with what was done, where processes start, freeze and end. */
import { describe, expect, it } from 'vitest';
import { assertDefined } from '../../base/assert.ts';
import { importNamedTexts, leadersAndViolations, loadExcerpts, type NamedText } from '../../importers/read.testkit.ts';
import { isMissing } from '../../importers/why/leaderReport.ts';
import { lostLeaderWords as words } from './lostLeader.ts';
import { describeTermResets } from './termResetWords.ts';

const recordings = loadExcerpts('restarts.txt');
const filesOf = (name: string) => assertDefined(recordings.get(name), name);
const textOf = (name: string, i = 0) => assertDefined(filesOf(name)[i], name)[1];
const explain = (files: readonly NamedText[]) => assertDefined(importNamedTexts(files).why[0], 'a report');
const causesOf = (files: readonly NamedText[]) => explain(files).changes.map(({ cause }) => cause);
const absencesOf = (files: readonly NamedText[]) =>
  explain(files)
    .memberStates.filter(isMissing)
    .map((span) => words.absence(span));

describe('a second copy of a running server', () => {
  it.each(['nomadCopy', 'consulCopy', 'vaultCopy', 'natsCopy', 'mongoCopy'])('doesn’t end the leadership in %s', (name) => {
    expect(words.headline(explain(filesOf(name)))).toMatch(/^\S+ led /);
    expect(absencesOf(filesOf(name))).toEqual([]);
  });

  it('is no crash of a follower', () => {
    expect(absencesOf([['n1.log', textOf('nomadCopy').replaceAll(/.*T09:37:10\..*\n/g, '')]])).toEqual([]);
  });

  it('is taken for a failed restart if its error is another one', () => {
    expect(absencesOf([['n1.log', textOf('vaultCopy').replace('file: timeout', 'file: permission denied')]])).toEqual(['n1 was down']);
  });
});

describe('a whole cluster that was killed', () => {
  it('has the restarts of its followers in the answer, and no certain account of the wait', () => {
    const report = explain(filesOf('allKilled'));
    expect(words.headline(report)).toContain('n1 and n2 restarted during the outage');
    expect(report.changes[0]?.delay?.certain).toBe(false);
  });

  it('gets a cause in NATS, whose members aren’t down just because they first start a moment apart', () => {
    expect(explain(filesOf('natsAllKilled')).changes).toMatchObject([{ cause: 'ended', certain: false }]);
    expect(absencesOf(filesOf('natsAllKilled').map(([name, text]) => [name, text.split(/(?<=leader.*\n)/)[0] ?? '']))).toEqual([]);
  });
});

it('a killed leader isn’t thought alive because a candidate finds an idle connection closed', () => {
  expect(causesOf(filesOf('idleConnection'))).toEqual(['ended']);
});

it.each(['127.0.0.1', '10.0.0.1'])('a cluster that was rebuilt on the same ports of %s stays one, without a violation', (host) => {
  const files = [...filesOf('killed'), ...filesOf('stopped')].map(([name, text]): NamedText => [name, text.replaceAll('127.0.0.1', host)]);
  const trace = importNamedTexts(files);
  expect(trace.lanes.map(({ label, cluster }) => `${label} in ${cluster}`).toSorted()).toEqual(['n1 in 0', 'n2 in 0', 'n3 in 0']);
  expect(leadersAndViolations(trace)).not.toContain('twoLeaders');
});

it('a leader that removes itself isn’t counted as two members, and its removal has no length', () => {
  expect(explain(filesOf('left')).members).toHaveLength(3);
  expect(absencesOf(filesOf('left'))).toEqual(['n1 was stopped', 'n1 was removed']);
});

it('a new server without peers has no outage once a leader has reached it', () => {
  expect(causesOf(filesOf('joined'))).toEqual([]);
  expect(causesOf([['n3.log', textOf('joined').replace(/.*previous log.*\n/, '')]])).toHaveLength(1);
});

it.each(['/dev/fd/6#', `${'ab'.repeat(31)}c#-json.log`])('the path %s doesn’t name a member', (path) => {
  const files = filesOf('killed').map(([, text], i): NamedText => [path.replace('#', String(i)), text]);
  expect(words.headline(explain(files))).toMatch(/^n1’s process ended/);
});

it.each([
  ['n1.log', 'hashicorp'],
  ['n1.json', null],
  ['n2.log', null],
])('beside n1.log.1, %s without a Raft line has the format %s', (name, format) => {
  const { files } = importNamedTexts([
    ['n1.log.1', textOf('killed')],
    [name, '2026-12-31T09:40:00.000Z [INFO]  agent: requesting shutdown\n'],
  ]);
  expect(files[1]?.format).toBe(format);
});

it.each(['leaderFrozen', 'followersFrozen'])('in %s, one side reacts too late for the network to be the likelier cause', (name) => {
  expect(words.headline(explain(filesOf(name)))).toContain('a network failure or a frozen machine');
});

it('a wiped RabbitMQ node is reported once, however many groups it has', () => {
  expect(describeTermResets(importNamedTexts(filesOf('rabbitWiped').slice(0, 1)))).toMatchObject([
    { says: expect.stringMatching(/^r1@localhost restarted without data.* that restart /) as string, lines: [{ file: 0 }] },
  ]);
});

it('a queue that is left without a majority comes before its earlier short loss', () => {
  expect(words.headline(explain(filesOf('rabbitStillDown')))).toMatch(/^r2@localhost /);
});

it('both members whose absence cost a NATS leader its majority are named', () => {
  expect(words.headline(explain(filesOf('natsMajority')))).toMatch(/n1 was .*stopped.* n3/);
});

it('MongoDB’s election of term 2 isn’t taken for the first of a new cluster', () => {
  expect(causesOf(filesOf('mongoExcerpt'))).toHaveLength(1);
});

it('a killed Nomad server doesn’t live on into the banner of its next start', () => {
  const [first] = importNamedTexts(filesOf('jsonRestart')).lanes[0]?.lives ?? [];
  expect(first?.until.time).toBeLessThan(Date.parse('2026-12-31T09:36:40Z'));
});

it('a second Nomad that prints another error twice is ignored once the first process campaigns', () => {
  const later =
    '2026-12-31T09:37:30.000Z [INFO]  nomad.raft: entering candidate state: node="Node at 127.0.0.1:21011 [Candidate]" term=3\n';
  expect(absencesOf([['n1.log', textOf('nomadCopy').replaceAll('address already in use', 'permission denied') + later]])).toEqual([]);
});

it('an earlier removal of a peer isn’t taken for the leader’s own, whose line was filtered out', () => {
  const text = textOf('left')
    .replace(/server-id=9cd1\S+/, 'server-id=n4')
    .replace(/removed ourself[^]*/, 'x\n');
  const own = '2026-12-31T09:45:00.000Z [INFO]  nomad.raft: removed ourself, transitioning to follower\n';
  expect(absencesOf([['n1.log', text + own]])).toContain('n4 was removed');
});
