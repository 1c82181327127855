/** Checks the report on real logs whose lines mislead, because a process had just woken, was just stopping, or had just started. */
import { describe, expect, it } from 'vitest';
import { assertDefined } from '../../base/assert.ts';
import { importNamedTexts, loadExcerpts } from '../../importers/read.testkit.ts';
import type { LeaderChange, LeaderChangeReport } from '../../importers/why/leaderReport.ts';
import { lostLeaderWords as words } from './lostLeader.ts';

const recordings = loadExcerpts('freezesAndRestarts.txt');

function explain(name: string, logs = /log/, edit = (text: string): string => text): LeaderChangeReport {
  const files = assertDefined(recordings.get(name), name).filter(([file]) => logs.test(file));
  return assertDefined(importNamedTexts(files.map(([file, text]) => [file, edit(text)])).why[0], 'a report');
}

function onlyChange({ changes }: LeaderChangeReport): LeaderChange {
  expect(changes).toHaveLength(1);
  return assertDefined(changes[0], 'a change');
}

function expectOutageToInclude(report: LeaderChangeReport, trueMs: number): void {
  const [least, most] = assertDefined(onlyChange(report).withoutLeaderMs, 'a duration');
  expect(least).toBeLessThanOrEqual(trueMs);
  expect(most).toBeGreaterThanOrEqual(trueMs);
}

describe('a heartbeat that was delayed by a freeze', () => {
  // All three were frozen for 20 s. n1 read a heartbeat of n3 4 ms after n3 had stepped down.
  it('doesn’t show a leader that has just stepped down leading again', () => {
    const report = explain('nomadAllFrozen');
    expect(onlyChange(report)).toMatchObject({ from: 'n3', to: 'n1' });
    expectOutageToInclude(report, 21_033);
  });

  // n1 was stopped. 6 s later, the leader n3 was frozen for 25 s. n2 read one more heartbeat when n3 woke.
  it.each([/n2/, /n[12]/, /log/])('doesn’t divide the outage in %s', (logs) => {
    expectOutageToInclude(explain('nomadStoppedThenFrozen', logs), 26_177);
  });

  it('doesn’t date the loss', () => {
    const { withoutLeaderMs, went } = onlyChange(explain('nomadStoppedThenFrozen'));
    expect(withoutLeaderMs?.[0]).toBeGreaterThan(23_000);
    expect(went.find(({ span }) => span?.member === 'n1')?.ms).toBeLessThan(9000);
  });

  it('isn’t assumed if the follower kept its leader for longer than its timer runs', () => {
    const report = explain('nomadStoppedThenFrozen', /n2/, (text) => text.replaceAll(/T02:59:([34]\d)/g, 'T03:00:$1'));
    expect(onlyChange(report).withoutLeaderMs?.[1]).toBeLessThan(70_000);
  });

  it('isn’t assumed if the leader was running while the follower missed it', () => {
    const running = '2027-01-05T02:59:15.000Z [INFO]  nomad: serf: EventMemberFailed: n2.global 127.0.0.1\n';
    const endEarly = (text: string): string =>
      text.includes('stepping down') ? text.slice(0, text.indexOf('2027-01-05T02:59:29')) + running : text;
    const last = explain('nomadStoppedThenFrozen', /log/, endEarly).changes.at(-1);
    expect(last).toMatchObject({ from: 'n3', to: 'n2' });
    expect(last?.withoutLeaderMs?.[0]).toBeLessThan(2000);
  });
});

// The leader n2 got SIGTERM. It logged that there is no leader 0.03 ms before it logged its shutdown.
describe('a NATS leader that steps down before it logs its shutdown', () => {
  it.each([/n2/, /log/])('was told to stop in %s', (logs) => {
    expect(onlyChange(explain('natsLeaderStopped', logs))).toMatchObject({ cause: 'stopped', who: ['n2'], wanted: true });
  });

  it('wasn’t lost to a shutdown that began seconds later', () => {
    const report = explain('natsLeaderStopped', /n2/, (text) => text.replaceAll(/03:06:10(?=\.395(?!287))/g, '03:06:13'));
    expect(onlyChange(report).cause).not.toBe('stopped');
  });
});

// All three were frozen for 20 s. In Consul, a follower timed out 1 ms before the leader stepped down.
describe('a cluster that wakes from a freeze', () => {
  it.each([/n[12]/, /log/])('may have had no leader since its last lines in %s', (logs) => {
    expectOutageToInclude(explain('consulAllFrozen', logs), 20_005);
  });

  it('had a leader while the follower kept logging without a timeout', () => {
    const running = '2027-01-05T03:07:20.000Z [INFO]  agent: Synced node info\n';
    const later = (text: string): string => text.replaceAll(/T03:07:(?=\d)/g, 'T03:17:');
    const addLine = (text: string): string =>
      later(text).replace(/^(?=.*heartbeat timeout.*last-leader=127)/m, running.replace('07:20', '16:00'));
    expect(onlyChange(explain('consulAllFrozen', /log/, addLine)).withoutLeaderMs?.[1]).toBeLessThan(150_000);
  });

  it('isn’t more likely to have been partitioned', () => {
    expect(words.headline(explain('nomadAllFrozen'))).toContain('fits a network failure or a frozen machine');
  });
});

// n2 was stopped. 6 s later, the leader n1 was frozen for 25 s. n3 timed out 8 s into the freeze, and n1 won again 8 s after it.
describe('a frozen leader that is elected again', () => {
  it.each([/n[13]/, /log/])('may have been lost since its last line in %s', (logs) => {
    expectOutageToInclude(explain('consulFrozenAndReelected', logs), 33_030);
  });
});

// The leader n2 was stopped for 2 s. n3 was stopped 10 s after n2's return. Only n1's log shows that n1 took over.
it('doesn’t blame a stop that followed the old leader’s return', () => {
  expect(onlyChange(explain('nomadRollingRestart'))).toMatchObject({ cause: 'stopped', who: ['n2'] });
});

// n1 was stopped. 6 s later, the leader n2 was frozen for 25 s, and stepped down on waking. n3's log is missing.
describe('one missing follower of three', () => {
  it.each([/n2/, /log/])('isn’t why a frozen leader stepped down in %s', (logs) => {
    expect(onlyChange(explain('consulStoppedThenFrozen', logs))).toMatchObject({ cause: 'unknown', who: [] });
  });
});

// The follower was stopped 6 s before the freeze, whose start no line shows.
it.each(['consulStoppedThenFrozen', 'consulFrozenAndReelected'])('counts an absence up to when the freeze was noticed in %s', (name) => {
  const stopped = onlyChange(explain(name)).went.find(({ span }) => span?.state === 'stopped');
  expect(words.statement(assertDefined(stopped, 'a statement'))).toContain('when the loss was noticed');
});

describe('a NATS leader that starts again without a shutdown', () => {
  // The leader n1 was killed, and started 11 s later.
  it('may have ended, whatever its new process logs at first', () => {
    const report = explain('natsLeaderKilled');
    expect(onlyChange(report)).toMatchObject({ cause: 'ended', certain: false, who: ['n1'] });
    expect(onlyChange(report).went.map(({ kind }) => kind)).toContain('restarted');
    expect(words.summary(report)).not.toContain('no connection');
  });

  // All three were killed, and started together 15 s later. They refused each other for a moment.
  it('wasn’t unreachable because its new process refused a connection', () => {
    const change = onlyChange(explain('natsAllKilled'));
    expect(change).toMatchObject({ cause: 'ended', who: ['n3'] });
    expect(change.went.filter(({ kind }) => kind === 'unreachable' || kind === 'noConnections')).toEqual([]);
  });
});

// n2's first attempt to join failed, because it had started before the others. 16 s later, the leader n1 was frozen.
describe('a failed attempt to join', () => {
  it('isn’t cited if the server joined and had a leader before the loss', () => {
    const summary = words.summary(explain('nomadLeaderFrozen'));
    expect(summary).not.toMatch(/refused\.|list of members|just started/);
    expect(summary).toContain('i/o timeout');
  });

  it('isn’t cited if the server joined, even if it never names a leader', () => {
    const report = explain('nomadLeaderFrozen', /log/, (text) => text.replace(/last-leader-addr=127.*/, ''));
    expect(report.details.map(words.statement).join(' ')).not.toContain('connection refused');
  });

  it('is cited if no line shows that the server joined', () => {
    const report = explain('nomadLeaderFrozen', /log/, (text) => text.replace(/^.*join completed.*\n/m, ''));
    expect(words.summary(report)).toContain('127.0.0.1:5372 failed: connection refused');
  });
});

// The follower n1 was frozen for 20 s. The leader n3 removed it, and added it as a non-voter when it woke.
describe('a removed member', () => {
  it('is reported as added again', () => {
    const report = explain('consulFollowerFrozen');
    expect(words.summary(report)).toMatch(/removed from the cluster\. \S+ was later added again, as a non-voter\./);
    expect(report.memberStates.filter(({ state }) => state === 'removed').map(({ from, until }) => until - from)).toEqual([12_153]);
  });

  it('isn’t called a non-voter if it was added as a voter', () => {
    const report = explain('consulFollowerFrozen', /log/, (text) => text.replace('AddNonvoter', 'AddVoter'));
    expect(words.summary(report)).toContain('was later added again.');
  });
});
