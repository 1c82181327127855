/** Compares the reports on real Vault, Nomad and Consul logs with what was done to each cluster. The file `hostK.log` is that of the node `nK`. */
import { describe, expect, it } from 'vitest';
import { assertDefined } from '../../base/assert.ts';
import { importNamedTexts, loadExcerpts, type NamedText } from '../../importers/read.testkit.ts';
import { isMissing, type LeaderChangeReport } from '../../importers/why/leaderReport.ts';
import { lostLeaderWords as words } from './lostLeader.ts';

const recordings = loadExcerpts('vaultAndNomad.txt');
const filesOf = (name: string): readonly NamedText[] => assertDefined(recordings.get(name), name);
const explain = (files: readonly NamedText[]): LeaderChangeReport => assertDefined(importNamedTexts(files).why[0], 'a report');
const reportOf = (name: string): LeaderChangeReport => explain(filesOf(name));
const absencesOf = ({ memberStates }: LeaderChangeReport): string[] =>
  memberStates.filter(isMissing).map(({ member, state }) => `${member} ${state}`);
const changesOf = ({ changes }: LeaderChangeReport): string[] => changes.map(({ from, cause }) => `${from} ${cause}`);
const warningsOf = (files: readonly NamedText[]): string[] => importNamedTexts(files).warnings.map(({ kind }) => kind);
const concatenated = (name: string): NamedText[] => [
  [
    'stdin',
    filesOf(name)
      .map(([, text]) => text)
      .join(''),
  ],
];

/** Keeps the lines from a time of day on, and drops those without a time, as a rotated `log_file` would. */
const since = (name: string, time: string): NamedText[] =>
  filesOf(name).map(([file, text]) => [
    file,
    text
      .split(/(?<=\n)/)
      .filter((line) => (/\dT([\d:.]+)Z/.exec(line)?.[1] ?? '') >= time)
      .join(''),
  ]);

describe.each([
  ['vaultHealthy', [], []],
  ['vaultLeftSealed', ['host1 stopped'], ['host2 stopped', 'host2 sealed', 'host3 stopped', 'host3 sealed']],
  ['vaultSealed', ['host1 stopped'], ['host1 sealed']],
  ['vaultStopped', ['host1 stopped'], ['host1 stopped']],
  ['vaultCutOff', ['host1 network'], ['host1 unreachable']],
  ['vaultBrieflyCutOff', ['host1 network'], ['host1 unreachable']],
  ['nomadFrozen', ['host3 stalled'], ['host3 frozen']],
  ['nomadStopped', ['host1 stopped'], ['host1 stopped']],
  ['nomadFollowersKilled', ['host2 ended'], ['host1 down', 'host3 down']],
  ['nomadRemoved', [], ['host1 down', 'host1 removed']],
])('%s', (name, changes, absences) => {
  it.each([
    ['standard output', filesOf(name)],
    ['log_file', since(name, '00')],
  ])('has three members, and only the faults that were injected, in %s', (_, files) => {
    const report = explain(files);
    expect(report.members.map((member) => member.name)).toEqual(['host1', 'host2', 'host3']);
    expect([changesOf(report), absencesOf(report), warningsOf(files)]).toEqual([changes, absences, []]);
  });
});

describe('a sealed Vault', () => {
  it('is named as the reason for a lost majority, with the remedy', () => {
    const report = reportOf('vaultLeftSealed');
    expect(words.headline(report)).toContain('No node leads as of the last line, 21 s later. Probably host2 and host3 were sealed.');
    expect(words.open(report, report.changes[0])?.text).toContain('vault operator unseal');
    expect(report.details).toEqual([]);
    expect(words.summary(explain(filesOf('vaultLeftSealed').slice(0, 2)))).not.toMatch(/TLS error|layer closed|transport shutdown/);
  });

  it('makes a planned restart of all servers an outage', () => {
    const report = reportOf('vaultAllSealed');
    expect(words.headline(report)).toContain('host1, host2 and host3 started again, but probably had to wait to be unsealed.');
    expect(report.changes[0]?.wanted).toBe(false);
  });

  it.each([
    ['a shutdown', /(?<=vault is sealed.*\n)[^]*/],
    ['a first start', /(?<=not initialized.*\n)[^]*/],
    ['a start in a filtered log', /^(?!==>|.*entering follower).*\n/gm],
  ])('isn’t reported after %s', (_, removed) => {
    const files = filesOf('vaultLeftSealed').map(([name, text], i): NamedText => [
      name,
      i === 1 ? text.replace(removed, '') : text.replace(/(?<=entering standby.*\n)[^]*/, ''),
    ]);
    const report = explain(files);
    expect(JSON.stringify([report.remarks, report.memberStates])).not.toMatch(/sealed/i);
  });

  it('isn’t reported while a new server waits to be initialised', () => {
    const files = filesOf('vaultHealthy').map(([name, text]): NamedText => [name, text.replace(/T18(?=.*proxy environment)/, 'T17')]);
    expect(absencesOf(explain(files))).toEqual([]);
  });

  it('is recognised in a log without any line of Raft', () => {
    expect(absencesOf(explain(since('vaultLeftSealed', '17:47:49')))).toContain('host3 sealed');
  });

  it('is offered as an alternative if its own log is missing', () => {
    const report = explain(filesOf('vaultLeftSealed').slice(0, 1));
    expect(words.open(report, report.changes[0])?.text).toContain('or was only sealed');
  });

  it('is known to have kept running once it is unsealed, but not to have been sealed on purpose', () => {
    const report = reportOf('vaultSealed');
    expect(words.headline(report)).toMatch(/^host1 was sealed\./);
    expect(report.memberStates.find(isMissing)).toMatchObject({ certain: true, end: { kind: 'unsealed' } });
    expect(report.changes[0]?.wanted).toBe(false);
  });

  it('was stopped if a signal came first, even if it never starts again', () => {
    const files = filesOf('vaultStopped').map(([name, text]): NamedText => [name, text.replace(/(?<=vault is sealed\n).*/s, '')]);
    expect(words.headline(explain(files))).toMatch(/^host1 was told to stop/);
  });
});

describe('a stop signal without a timestamp', () => {
  it('is dated by the line below it', () => {
    const report = reportOf('nomadStopped');
    expect(words.headline(report)).toBe('host1 was told to stop. No node led for 2.2 s.');
    expect(report.changes[0]?.wanted).toBe(true);
  });

  it('isn’t dated by the next process', () => {
    const files = filesOf('nomadStopped').map(([name, text]): NamedText => [name, text.replace(/(?<=terminated\n).*?(?===> )/s, '')]);
    expect(explain(files).changes).toMatchObject([{ cause: 'stopped', certain: true }]);
  });
});

describe('logs that begin long after the start', () => {
  it('are matched to addresses by the peers that they name, with a warning', () => {
    const files = since('nomadFrozen', '17:48:25');
    expect(importNamedTexts(files).lanes.map(({ label, node }) => `${label} ${node}`)).toEqual(
      [1, 2, 3].map((i) => `host${i} 127.0.0.1${i}:4647`),
    );
    expect(warningsOf(files)).toContain('writerInferred');
  });

  it('are matched by the configuration of a restarted server', () => {
    expect(explain(since('nomadFollowersKilled', '18:08:29')).members).toHaveLength(3);
  });

  it('aren’t matched if two could be swapped, and the report says so', () => {
    expect(words.absent(explain(since('nomadRestored', '17:51:44')))).toMatch(
      /may be missing\. No line says which node wrote host1 and host3/,
    );
  });

  it('don’t count a server twice towards the majority', () => {
    // The first line shows that the leader wasn't frozen.
    const stepDown =
      '2026-12-29T17:51:59.500Z [INFO] nomad: blocked evals status modified: paused=false\n' +
      '2026-12-29T17:52:00.000Z [WARN] nomad.raft: failed to contact quorum of nodes, stepping down\n';
    const files = since('nomadRestored', '17:51:44').map(([name, text], i): NamedText => [name, i === 1 ? text + stepDown : text]);
    expect(explain(files).changes[0]?.delay?.voters).toBe(3);
  });

  it('don’t take the first peer that rejoins for their writer', () => {
    const { members } = explain(since('nomadFollowersKilled', '18:08:29').slice(2));
    expect(members[0]?.ids.filter((id) => id.includes(':'))).toEqual(['127.0.0.13:4647']);
  });
});

describe('cat of all logs', () => {
  it('doesn’t take the next log’s banner for a restart', () => {
    expect(explain(concatenated('nomadRestored')).changes).toEqual([]);
  });

  it.each(['vaultSealed', 'nomadFrozen'])('gives a warning and no answer if they are JSON: %s', (name) => {
    expect(importNamedTexts(concatenated(name)).why).toEqual([]);
    expect(warningsOf(concatenated(name))).toContain('writerUnknown');
  });
});

it('a leader that wakes from a freeze doesn’t blame its followers', () => {
  expect(absencesOf(explain(filesOf('nomadFrozen').slice(2)))).toEqual([]);
});

it('a restored snapshot is reported', () => {
  expect(words.summary(reportOf('nomadRestored'))).toContain('host2 restored a snapshot');
});

it('a dead follower is reported, and a late answer in the first election isn’t', () => {
  const summary = words.summary(reportOf('nomadFollowerKilled'));
  expect(summary).toContain('host1 had no reply from host2 for at least 1.5 s');
  expect(summary).not.toContain('behind');
});

it('a promoted server isn’t called a non-voter, although its leader’s lines still do', () => {
  expect(reportOf('vaultForced').changes[0]?.went.map(({ kind }) => kind)).not.toContain('laterTermOfNonVoter');
});

it('a follower that is cut off together with its leader is named', () => {
  expect(words.headline(reportOf('nomadTwoCutOff'))).toMatch(/network cut host1 and host5 off/);
});

it('a Consul server that removes itself is known by the id in its banner', () => {
  expect(reportOf('consulLeft').coverage.missing).toEqual([]);
});

it('a suspicion that gossip passed on isn’t a failed connection', () => {
  const failed = reportOf('consulCutOff').remarks.filter(({ kind, whom }) => kind === 'unreachable' && whom.includes('host1'));
  expect(failed.flatMap(({ who }) => who)).toEqual(['host2']);
});

it('a candidate that becomes a follower wasn’t cut off, even if its new leader’s log is missing', () => {
  const { memberStates } = explain(filesOf('vaultCutOff').slice(0, 2));
  expect(memberStates.filter(({ member, certain }) => member === 'host2' && certain)).toEqual([]);
});
