import { expect, it } from 'vitest';
import { assertDefined } from '../../base/assert.ts';
import { importNamedTexts, importTexts, loadExcerpts } from '../read.testkit.ts';
import { isMissing, type LeaderChangeReport } from './leaderReport.ts';

const START = Date.UTC(2026, 5, 1, 10);

/** Builds an etcd log from lines of the form `SECONDS text`, in which A to E stand for the members' ids. */
const etcd = (...lines: readonly string[]): string =>
  lines
    .map((line) => {
      const time = new Date(START + 1000 * parseFloat(line)).toJSON().replace('T', ' ').replace('Z', '000');
      return `${time} I | ${line.replace(/^\S+ /, '').replace(/\b[A-E]\b/g, (id) => `${id.toLowerCase()}1`.repeat(8))}\n`;
    })
    .join('');

const ORDINARY = '0 embed: ready to serve client requests';
const LEADS = [ORDINARY, '0 raft: A became leader at term 5'];
const follows = (id: string): string[] => [ORDINARY, `0.01 raft: raft.node: ${id} elected leader A at term 5`];
const fails = (seconds: number, peer: string, error: string): string =>
  `${seconds} rafthttp: health check for peer ${peer} could not connect: ${error}`;
const later = (seconds: number): string => `${seconds} mvcc: store.index: compact 5`;

const reportOf = (...logs: readonly (readonly string[])[]): LeaderChangeReport =>
  assertDefined(importTexts(...logs.map((lines) => etcd(...lines))).why[0], 'a report');
const absencesOf = ({ memberStates }: LeaderChangeReport): string[] =>
  memberStates
    .filter(isMissing)
    .map(
      ({ member, state, certain, from, until }) =>
        `${member} ${state}${certain ? '' : '?'} ${(from - START) / 1000}-${(until - START) / 1000}`,
    );

it.each<[string, string[], ...string[][]]>([
  ['closed and then refused', ['b1b1… down 10-60'], [...LEADS, fails(10, 'B', 'EOF'), fails(12, 'B', 'connection refused'), later(60)]],
  ['refused once', ['b1b1… down? 10-60'], [...LEADS, fails(10, 'B', 'connection refused'), later(60)]],
  ['closed and reopened', [], [...LEADS, fails(10, 'B', 'EOF'), '10.1 rafthttp: peer B became active', later(60)]],
  ['closed and never refused', [], [...LEADS, fails(10, 'B', 'EOF'), later(60)]],
  [
    'timing out until the errors stop',
    ['b1b1… unreachable? 10-15'],
    [...LEADS, fails(10, 'B', 'i/o timeout'), fails(15, 'B', 'i/o timeout'), later(600)],
  ],
  [
    'hanging, and killed later',
    ['b1b1… unreachable? 10-20', 'b1b1… down 20-25'],
    [...LEADS, fails(10, 'B', 'i/o timeout'), fails(20, 'B', 'connection refused'), fails(25, 'B', 'connection refused')],
  ],
  [
    'stopped and restarted, while a prober repeats its last error',
    ['n2 stopped 10-30'],
    [...LEADS, fails(10.1, 'B', 'EOF'), fails(32, 'B', 'connection refused'), later(60)],
    [...follows('B'), '10 pkg/osutil: received terminated signal, shutting down...', '30 etcdmain: etcd Version: 3.4.23'],
  ],
  [
    'silent although its leader misses it',
    ['n2 frozen? 10-30'],
    [...LEADS, fails(10, 'B', 'i/o timeout')],
    [...follows('B'), '30 rafthttp: peer A became active'],
  ],
  ['removed', ['n2 removed 10-60'], [...LEADS, '10 etcdserver/membership: removed member B from cluster 1', later(60)], follows('B')],
])('infers the absences of a member that is %s', (_, expected, ...logs) => {
  expect(absencesOf(reportOf(...logs))).toEqual(expected);
});

it('names all three missing members of five, and blames the last', () => {
  const report = reportOf(
    [
      ...LEADS,
      ...[fails(10, 'B', 'EOF'), fails(12, 'B', 'connection refused'), fails(25, 'C', 'i/o timeout'), fails(39, 'C', 'i/o timeout')],
      '41 raft: A stepped down to follower since quorum is not active',
      '50 raft: A became pre-candidate at term 5',
    ],
    [...follows('D'), '40 pkg/osutil: received terminated signal, shutting down...'],
    [...follows('E'), '43 raft: E became pre-candidate at term 5'],
  );
  expect(report.changes).toMatchObject([
    {
      cause: 'stopped',
      who: ['n2'],
      missing: [{ state: 'down' }, { state: 'unreachable' }, { state: 'stopped' }],
      delay: { cause: 'noMajority', certain: false, voters: 5, waiting: ['n3', 'n1'] },
    },
  ]);
});

it('ignores a clock drift warning that follows a member’s freeze', () => {
  const drift = '31 rafthttp: the clock difference against peer B is too high [20s > 1s]';
  const woke = [...follows('B'), '30 rafthttp: peer A became active'];
  expect(reportOf([...LEADS, fails(10, 'B', 'i/o timeout'), drift], woke).clocksApartMs).toBeNull();
  expect(reportOf([...LEADS, drift], woke).clocksApartMs).toBe(20_000);
});

it('changes no span that has ended when more lines arrive', () => {
  const files = assertDefined(loadExcerpts('partial.txt').get('dead-and-frozen-then-back'), 'the logs');
  const upTo = (second: number): string[] => {
    const cut = files.map(
      ([name, text]) => [name, text.replace(/.*T10:00:(\d\d).*\n/g, (line, at: string) => (Number(at) > second ? '' : line))] as const,
    );
    return absencesOf(assertDefined(importNamedTexts(cut).why[0], 'a report'));
  };
  expect([8, 35, 41, 50].map(upTo)).toEqual([
    ['n1 down 5-8'],
    ['n1 down 5-35', 'n2 unreachable? 30-35'],
    ['n1 down 5-40', 'n2 unreachable? 30-41.002'],
    ['n1 down 5-40', 'n2 frozen? 30-50'],
  ]);
});

it.each([
  [24, 'unreachable'],
  [25.6, 'frozen'],
  [30, 'frozen'],
])('doesn’t blame the leader for the errors of a follower that wakes at %d s, while the third member is dead', (woke, state) => {
  const leader = [
    '0 embed: election = 2000ms',
    ...LEADS,
    fails(10, 'C', 'EOF'),
    fails(12, 'C', 'connection refused'),
    '20 raft: A stepped down to follower since quorum is not active',
    fails(22, 'B', 'i/o timeout'),
    '23 raft: A became pre-candidate at term 5',
    `${woke + 0.1} rafthttp: peer B became active`,
    `${woke + 2} raft: A became leader at term 6`,
  ];
  const follower = [...follows('B'), fails(woke, 'A', 'i/o timeout'), `${woke + 0.01} rafthttp: peer A became active`];
  const report = reportOf(leader, follower);
  expect(absencesOf(report).filter((each) => each.startsWith('n'))).toEqual([expect.stringContaining(`n2 ${state}? 20-`)]);
  expect(report.changes[0]?.who).toEqual(['n2']);
});

it.each([
  [30.01, ['b1b1… removed 20-60']],
  [40, ['b1b1… removed 20-30', 'b1b1… removed 40-60']],
])('tells a replayed removal from a new one, with an addition at 30 s and a removal at %f s', (seconds, absences) => {
  const removed = 'etcdserver/membership: removed member B from cluster 1';
  const added = 'etcdserver/membership: added member B [http://b:2380] to cluster 1';
  const report = reportOf([...LEADS, `20 ${removed}`, later(60)], [...follows('C'), `30 ${added}`, `${seconds} ${removed}`]);
  expect(absencesOf(report)).toEqual(absences);
});
