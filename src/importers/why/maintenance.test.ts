/** Compares the reports on real etcd logs with what was done to each cluster. */
import { describe, expect, it } from 'vitest';
import { assertDefined } from '../../base/assert.ts';
import { findLeaderTerms } from '../leaderTerms.ts';
import { importNamedTexts, loadExcerpts, type NamedText } from '../read.testkit.ts';
import { isAboutElections, isMissing, type LeaderChange, type LeaderChangeReport } from './leaderReport.ts';

const recordings = loadExcerpts('etcdMaintenance.txt');
const filesOf = (name: string): readonly NamedText[] => assertDefined(recordings.get(name), name);
const explain = (files: readonly NamedText[]): LeaderChangeReport => assertDefined(importNamedTexts(files).why[0], 'a report');
const reportOf = (name: string): LeaderChangeReport => explain(filesOf(name));
const mainChangeOf = ({ changes, main }: LeaderChangeReport): LeaderChange => assertDefined(changes[main], 'a change');
const kindsOf = ({ went }: LeaderChange): string[] => went.map(({ kind }) => kind);
const detailsOf = ({ details }: LeaderChangeReport) => details.map(({ detail }) => detail?.kind);
const missingAt = ({ memberStates }: LeaderChangeReport, time: number): string[] =>
  memberStates.filter((span) => isMissing(span) && span.from <= time && time <= span.until).map(({ member }) => member);
const successionOf = ({ changes }: LeaderChangeReport): string[] => changes.map(({ from, to }) => `${from} → ${to}`);

describe('a cluster that is killed and restored from a snapshot', () => {
  it('can elect another leader in the same term', () => {
    const report = reportOf('restored');
    expect(report.twoLeaders).toEqual([]);
    expect(successionOf(report)).toEqual(['n1 → n3', 'n3 → n3', 'n3 → n1']);
  });

  it('lists each of its leaderships', () => {
    expect(findLeaderTerms(importNamedTexts(filesOf('restoredLater'))).map(({ term }) => term)).toEqual([2, 3, 4, 2, 2, 2]);
  });

  it('gets no vote from before the restore', () => {
    const { messages, events } = importNamedTexts(filesOf('restored'));
    const timeOf = (event: number): number => events.get(event)?.time ?? NaN;
    const delays = messages.flatMap(({ sent, received }) => (sent === null || received === null ? [] : timeOf(received) - timeOf(sent)));
    expect(delays).toEqual(Array.from({ length: 12 }, () => 0));
  });

  it('has no two leaders in a follower’s log either', () => {
    expect(explain(filesOf('restored').slice(1, 2)).twoLeaders).toEqual([]);
  });

  it('still has two leaders if its members kept their term', () => {
    const files = filesOf('restored').map(([name, text]): NamedText => [name, text.replaceAll(/(term:?) 1\b/g, '$1 2')]);
    expect(explain(files).twoLeaders).not.toEqual([]);
  });

  it('needs an election, even if the same member wins the same term', () => {
    const { changes, remarks } = reportOf('restoredLater');
    expect(
      changes.map((change) =>
        kindsOf(change)
          .filter((kind) => ['termReset', 'elected', 'ledOn'].includes(kind))
          .join(' '),
      ),
    ).toEqual(['elected', 'elected', 'termReset elected', 'termReset elected', 'termReset elected']);
    expect(remarks).toMatchObject([{ kind: 'termReset', count: 9 }]);
  });

  it('has no missing members just because its terms are lower than before', () => {
    const report = reportOf('restoredLater');
    const time = assertDefined(report.changes[2], 'the first restore').until + 1000;
    expect(missingAt(report, time)).toEqual([]);
  });

  it('becomes a second cluster with its own members if it gets a new token', () => {
    const { why } = importNamedTexts(filesOf('newToken'));
    expect(why.map(({ members, coverage }) => [members.length, coverage.missing])).toEqual([
      [3, []],
      [3, []],
    ]);
  });
});

describe('two of three voters are killed while the learner n4 runs, and n1 is restarted', () => {
  it('counts and blames only voters', () => {
    const report = reportOf('learner');
    expect(mainChangeOf(report)).toMatchObject({ missing: [{ member: 'n1' }, { member: 'n2' }], delay: { voters: 3 } });
    expect(missingAt(report, mainChangeOf(report).at + 4000)).toEqual(['n1', 'n2']);
  });

  it('doesn’t date the loss by the learner’s lines, since it never times out', () => {
    const { withoutLeaderMs } = mainChangeOf(explain(filesOf('learner').slice(3)));
    expect(withoutLeaderMs?.[1]).toBeGreaterThan(13_000);
  });

  it('sees no split vote in the old term in which n1 campaigns', () => {
    expect(kindsOf(mainChangeOf(reportOf('learner')))).not.toContain('splitVote');
  });
});

describe('n2 is added to a single server and starts 6 s later, before n3 is added', () => {
  it('leaves n3 out of the outage', () => {
    const report = reportOf('grown');
    expect(mainChangeOf(report).delay).toMatchObject({ voters: 2, unheard: [] });
    expect(missingAt(report, mainChangeOf(report).at + 2000)).toEqual(['n2']);
  });

  it('doesn’t call the first start of n2 a restart', () => {
    expect(mainChangeOf(reportOf('grown')).missing[0]).toMatchObject({ member: 'n2', end: { kind: 'startedEmpty' } });
  });
});

describe('the leader n2 is killed, removed and replaced, with the same name and log file', () => {
  it('ends the old member’s lifetime before it was killed', () => {
    const { lanes, why } = importNamedTexts(filesOf('replaced'));
    expect(lanes.find(({ label }) => label === 'n2 (fce1)')?.lives[0]?.until.time).toBeLessThan(why[0]?.changes[0]?.at ?? NaN);
  });

  it.each([
    ['files', filesOf('replaced')],
    [
      'one joined file',
      [
        [
          'all.log',
          filesOf('replaced')
            .map(([, text]) => text)
            .join(''),
        ] as const,
      ],
    ],
  ])('keeps the cause and tells the two members apart in %s', (_, files) => {
    const report = explain(files);
    expect(successionOf(report)).toEqual(['n2 (fce1) → n1', 'n1 → n2 (8f80)']);
    expect(report.changes[0]).toMatchObject({ cause: 'ended', certain: true, delay: { voters: 3 } });
  });
});

it('explains an outage that --force-new-cluster ended, after two members were killed', () => {
  const report = reportOf('forced');
  expect(mainChangeOf(report)).toMatchObject({ from: 'n2 (b9ca)', certain: true, delay: { cause: 'noMajority', voters: 3, unheard: [] } });
  expect(report.remarks).toMatchObject([{ kind: 'forcedMembers' }]);
});

describe('n2 and n3 are removed, and n1 is killed and restarts with the second removal uncommitted', () => {
  it('needs two voters', () => {
    expect(mainChangeOf(reportOf('shrunk')).delay).toMatchObject({ cause: 'noMajority', voters: 2 });
  });

  it('has no details about the election that n1 had won', () => {
    const { details, from } = reportOf('shrunk');
    expect(details.filter(({ at }) => at < from + 3000)).toEqual([]);
  });
});

it('doesn’t trust a list of voters that an excerpt has cut off during the replay', () => {
  const files = filesOf('learner').map(([name, text]): NamedText => [name, text.replaceAll(/^.*voters=\(\d+ .*\n/gm, '')]);
  expect(mainChangeOf(explain(files)).missing).toMatchObject([{ member: 'n1' }, { member: 'n2' }]);
});

it('names no member as alone while all were stopped', () => {
  expect(mainChangeOf(reportOf('allStopped')).delay).toMatchObject({ cause: 'noMajority', waiting: [] });
});

it('reports the fatal error of a member that restarted without its data', () => {
  const report = reportOf('wiped');
  expect(mainChangeOf(report).missing[0]).toMatchObject({ member: 'n1', evidence: [{ kind: 'crashed' }] });
  expect(detailsOf(report)).toEqual(['alreadyBootstrapped']);
});

it('blames a second voter that connects 2 ms before the leader steps down', () => {
  expect(reportOf('lateVoter').changes.find(({ term }) => term === 4)).toMatchObject({ cause: 'members', certain: true });
});

it('blames an old member that returns to a restored cluster with a later term, which a third member then wins', () => {
  expect(reportOf('oldMemberReturns').changes.at(-1)).toMatchObject({ from: 'n1', to: 'n2', cause: 'disturbed', certain: false });
});

describe('n1 is restarted with --force-new-cluster while the others run', () => {
  it('forms a second cluster if they can’t reach it', () => {
    const { changes, remarks } = reportOf('forcedBeside');
    expect(changes).toEqual([]);
    expect(remarks.slice(0, 2)).toMatchObject([{ kind: 'twoClusters', who: ['n3'], whom: ['n1'] }, { kind: 'forcedMembers' }]);
    expect(remarks.filter(isAboutElections)).toEqual([]);
  });

  it('is no second cluster if their leader has stepped down', () => {
    const stepDown = 'raft2026/12/29 07:02:50 INFO: $2 became follower at term 2';
    const files = filesOf('forcedBeside').map(([name, text]): NamedText => [
      name,
      text.replace(/((\w+) became leader at term 2[^]*?\n)(?=.*cannot get)/, `$1${stepDown}\n`),
    ]);
    expect(explain(files).remarks.map(({ kind }) => kind)).not.toContain('twoClusters');
  });

  it('shuts them down if they can reach it, which is no planned change', () => {
    const report = reportOf('forcedOut');
    expect(mainChangeOf(report)).toMatchObject({ cause: 'members', wanted: false });
    expect(report.remarks).toMatchObject([{ kind: 'forcedMembers' }]);
  });
});

describe('all members are killed for 10 s', () => {
  it('explains the wait, during which none was running', () => {
    expect(mainChangeOf(reportOf('allKilled')).delay).toMatchObject({ cause: 'noMajority', waiting: [] });
  });

  it('doesn’t call a peer unknown that connects while a member replays its log', () => {
    expect(detailsOf(explain(filesOf('allKilled').slice(0, 2)))).not.toContain('unknownSender');
  });
});

describe('the leader is killed, and n2 starts 4 s later and wins in the second in which its timer fires', () => {
  it('allows for the 6 s that the outage took', () => {
    expect(mainChangeOf(reportOf('lateStart')).withoutLeaderMs?.[1]).toBeGreaterThan(6000);
  });

  it('doesn’t mention the timers that the first start shortened', () => {
    expect(detailsOf(reportOf('lateStart'))).not.toContain('fastForwarded');
  });
});

describe('n1, n2 and then the last leader n3 are killed 4 s apart, and the log of n2 is missing', () => {
  it('blames n2, whose connections closed just before n3 stepped down', () => {
    const report = reportOf('killedInTurn');
    expect(mainChangeOf(report)).toMatchObject({ cause: 'ended', certain: false, who: report.coverage.missing });
  });

  it('doesn’t say that n3 was waiting after its campaigns had stopped', () => {
    const { delay, missing } = mainChangeOf(reportOf('killedInTurn'));
    expect([delay?.waiting, missing.at(-1)]).toMatchObject([[], { member: 'n3', state: 'down', certain: false }]);
  });
});
