/** Compares the answers for real logs with what was done, where servers join, leave, are cut off or are recovered. */
import { expect, it } from 'vitest';
import { assertDefined } from '../../base/assert.ts';
import { importNamedTexts, loadExcerpts, type NamedText } from '../../importers/read.testkit.ts';
import { mostSevereLeaderReport } from '../../importers/why/severity.ts';
import { lostLeaderWords as words } from './lostLeader.ts';
import { otherGroupWords } from './otherGroups.ts';

const recordings = loadExcerpts('membership.txt');
const filesOf = (name: string) => assertDefined(recordings.get(name), name);
const explain = (files: readonly NamedText[]) => assertDefined(mostSevereLeaderReport(importNamedTexts(files).why), 'a report');

it('a NATS follower that is cut off doesn’t show that its stream had no leader', () => {
  expect(words.headline(explain(filesOf('natsFollowerCut')))).toContain('The exact time without a leader isn’t logged (up to 55 s).');
});

it.each([
  '2026-12-31T12:56:23.450Z [ERROR] core.raft: failed to activate TLS key: error="context canceled"',
  '2026-12-31T12:56:23.450Z [INFO]  backup.raft: uploading snapshot',
  '{"@level":"error","@message":"failed to activate TLS key","@module":"core.raft","@timestamp":"2026-12-31T12:56:23.450Z"}',
])('a program’s own logger is no second Raft group: %s', (line) => {
  const { lanes } = importNamedTexts(filesOf('vaultRecovered').map(([name, text], i) => [name, i === 1 ? `${text}${line}\n` : text]));
  expect(lanes.map(({ label, cluster }) => `${label} in ${cluster}`).toSorted()).toEqual(['n1 in 0', 'n2 in 0', 'n3 in 0']);
});

it('a vote request that finds its connection closed doesn’t date a kill, which came 9 s before the next leader', () => {
  const [least, most] = explain(filesOf('nomadRecovered')).changes[0]?.withoutLeaderMs ?? [];
  expect(least).toBeLessThan(9000);
  expect(most).toBeGreaterThan(9000);
});

it('servers that join after an outage are no voters during it', () => {
  expect(explain(filesOf('nomadGrownLater')).changes[0]?.delay).toMatchObject({ cause: 'noMajority', voters: 3, unheard: [] });
});

it('a cluster of three has three voters before a recovery, and after two new servers have replaced the lost ones', () => {
  expect(explain(filesOf('nomadRecovered')).changes.map(({ delay }) => delay?.voters)).toEqual([3, 3]);
});

it('a server that has left takes no part in a later outage', () => {
  const report = explain(filesOf('consulShrunk'));
  expect(report.changes).toMatchObject([{ cause: 'ended', delay: { voters: 3, waiting: ['n3'] } }]);
  expect(report.changes[0]?.went.flatMap(({ who }) => who)).not.toContain('n5');
});

it('two removed servers get a plural', () => {
  expect(words.summary(explain(filesOf('consulShrunk').slice(1, 2)))).toContain('were removed');
});

it('a removed NATS server is no voter, until it starts again', () => {
  const votersOf = (files: readonly NamedText[]) => explain(files).changes[0]?.delay?.voters;
  const start = '[7000] 2026/12/31 13:00:20.000000 [INF] Starting nats-server\n';
  expect(votersOf(filesOf('natsShrunk'))).toBe(3);
  expect(votersOf(filesOf('natsShrunk').map(([name, text], i) => [name, i === 3 ? text + start : text]))).toBe(4);
  // Without n1's log, two voters are known. Were they all, the dead leader alone would explain the wait.
  expect(explain(filesOf('natsShrunk').slice(1)).changes[0]?.delay).toBeNull();
});

it('a lost majority that took a recovery is reported, however soon that came', () => {
  expect(words.headline(explain(filesOf('vaultRecovered')))).toMatch(/n3 was .*down.* too few nodes were left/);
});

it('a requested step-down in NATS is offered as a cause, and the refusals at start-up aren’t', () => {
  const report = explain(filesOf('natsSteppedDown'));
  expect.soft(words.summary(report)).not.toContain('refused');
  expect(words.open(report, report.changes[0])?.text).toContain('step-down');
});

it('a new server’s wait for its cluster is reported only until a leader has reached it', () => {
  const waiting = filesOf('consulFollower').map(([name, text]): NamedText => [name, text.replace(/.*previous log.*\n/, '')]);
  expect(words.summary(explain(waiting))).toContain('list of members');
  for (const name of ['consulFollower', 'nomadGrownLater'])
    expect.soft(words.summary(explain(filesOf(name)))).not.toMatch(/list of members|bootstrap/);
});

it('the removal of a NATS leader is the cause of the change, which took 6.7 s', () => {
  expect(words.headline(explain(filesOf('natsLeaderRemoved')))).toBe('n2 was removed from the cluster. No node led for 6.7 s.');
});

it('two leaders in a term are linked to the forced recovery of one of them', () => {
  const report = explain(filesOf('vaultSplit'));
  expect.soft(words.headline(report)).toContain('had stopped leading by then');
  expect(words.summary(report)).toContain('The earlier forced recovery of n2 can explain that');
});

it('wiped followers are named although they logged no term, unless no leader had reached them', () => {
  const resetsOf = (files: readonly NamedText[]) => explain(files).remarks.find(({ kind }) => kind === 'termReset')?.who;
  expect(resetsOf(filesOf('nomadAllWiped'))).toEqual(['n3', 'n2', 'n1']);
  expect(
    resetsOf(filesOf('nomadAllWiped').map(([name, text]) => [name, text.replaceAll(/.*(?:pipelining|previous log).*\n/g, '')])),
  ).toEqual(['n3']);
});

it('the leader of new consumers counts in the summary of other groups', () => {
  expect(otherGroupWords.summary(importNamedTexts(filesOf('natsHealthy')).why)).toBe(
    'Of 3 other Raft groups, n2 led in 2 and n3 led in 1.',
  );
});

it('the successor that a removed NATS leader names hasn’t been elected yet', () => {
  expect(explain(filesOf('natsLeaderRemoved').slice(1, 2)).changes).toMatchObject([{ cause: 'members', to: null }]);
});

it('a NATS server that shares its host doesn’t lose a connection to itself', () => {
  const text = [
    '00.000000 [INF]   Name:     n2',
    '00.100000 [INF] Listening for route connections on 127.0.0.1:6222',
    '01.000000 [INF] JetStream cluster new metadata leader: n3/C',
    '20.000000 [INF] 127.0.0.1:33994 - rid:7 - Router connection closed: Client Closed',
    '26.000000 [INF] Self is new JetStream cluster metadata leader',
  ].map((line) => `[1] 2026/12/31 13:00:${line}\n`);
  expect(words.headline(explain([['n2.log', text.join('')]]))).toContain('n2 lost a connection to 127.0.0.1.');
});

it.each([0, 1])('a NATS leader that is cut off doesn’t report the loss of its successor, with %i logs missing', (missing) => {
  const { why } = importNamedTexts(filesOf('natsLeaderCut').slice(missing));
  expect(why.map(({ changes }) => changes.map(({ from }) => from))).toEqual([['n3'], ['n3']]);
});

it.each(['natsFollowerStillCut', 'nomadFollowerCut'])('a leader that only a cut-off follower has lost may still lead: %s', (name) => {
  expect(words.headline(explain(filesOf(name)))).toContain('may have kept leading the others.');
});

it('NATS servers that first start after an outage are no voters during it, unless they had data', () => {
  expect(explain(filesOf('natsGrownLater')).changes[0]?.delay).toMatchObject({ cause: 'noMajority', voters: 3 });
  const restarted = filesOf('natsGrownLater').map(([name, text]): NamedText => [name, text.replace('bootstrapping', 'recovering state')]);
  expect(explain(restarted).changes[0]?.delay?.voters).toBe(5);
});

it('a Kafka node that is broker and controller doesn’t lose a connection to itself', () => {
  const text = ['Completed transition to Unattached(epoch=3, voters=[1, 2, 3], electionTimeoutMs=1000) from null', 'Node 1 disconnected.']
    .map((message, i) => `[2026-01-01 10:00:0${i},000] INFO [RaftManager id=1] ${message} (org.apache.kafka.raft.QuorumState)\n`)
    .join('');
  expect(words.headline(explain([['server.log', text]]))).toContain('1 lost a connection to a node on its own host.');
});

const QUEUE = "queue 'q' in vhost '/'";
const FOLLOWS = `${QUEUE}: detected a new leader {q,r1@h} in term 1`;
const REMOVING = `${QUEUE}: removing member (replica) on node r4@h`;

it.each([
  [3, [REMOVING], []],
  [3, [`Deleted a replica of quorum ${QUEUE} on node r4@h`], []],
  [4, [REMOVING, `${QUEUE}: failed to remove member (replica) on node r4@h, error: timeout`], []],
  [4, [REMOVING], [FOLLOWS]],
])('a RabbitMQ queue of four has %i voters after %j, if the follower then logs %j', (voters, ofLeader, ofFollower) => {
  const at = (second: number, ...lines: string[]) =>
    lines.map((line) => `2026-12-31 10:00:${second}.000000+00:00 [info] <0.1.0> ${line}\n`).join('');
  const logs = [
    at(10, `${QUEUE}: candidate -> leader in term: 1`) + at(20, ...ofLeader),
    at(11, FOLLOWS) + at(50, `${QUEUE}: Leader monitor down with noconnection`) + at(51, `${QUEUE}: candidate -> leader in term: 2`),
    at(11, FOLLOWS),
    at(11, FOLLOWS) + at(30, ...ofFollower),
  ];
  expect(explain(logs.map((text, i) => [`r${i + 1}@h.log`, text])).changes).toMatchObject([{ delay: { voters } }]);
});

it('logs that begin during an outage don’t prove that the election was quick', () => {
  const tails = filesOf('nomadGrownLater').map(([name, text]): NamedText => [
    name,
    text.replaceAll(/^(?!\S+T13:00:(?:0[7-9]|[1-5])).*\n/gm, ''),
  ]);
  expect(explain(tails).changes[0]).toMatchObject({ from: null, delay: { certain: false } });
});

it('a leader whose connections are reset in both directions doesn’t show that the server without a log is down', () => {
  const { changes, memberStates } = explain(filesOf('nomadLeaderReset'));
  expect(changes).toMatchObject([{ cause: 'network' }]);
  expect(memberStates.map(({ state }) => state)).not.toContain('down');
});

it('a refusal that etcd’s prober repeats after a reconnection doesn’t show that the member without a log is down', () => {
  const files = loadExcerpts('etcdLostMajority.txt').get('two-killed-after-freeze')?.toSpliced(1, 1) ?? [];
  const time = Date.parse('2026-12-31T17:12:40Z');
  expect(explain(files).memberStates.filter(({ state, from, until }) => state === 'down' && from < time && time < until)).toEqual([]);
});
