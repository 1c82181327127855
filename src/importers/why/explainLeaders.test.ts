import { readdirSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { importNamedTexts, importSamples, importTexts, leadersAndViolations, loadExcerpts } from '../read.testkit.ts';
import type { ImportedTrace } from '../importedTrace.ts';
import { groupChangesByCause, mostSevereLeaderReport } from './severity.ts';

const filesOf = (name: string): string[] =>
  readdirSync(new URL(`../samples/incidents/${name}`, import.meta.url))
    .toSorted()
    .map((file) => `incidents/${name}/${file}`);
const changesOf = ({ why }: ImportedTrace) => why.flatMap(({ changes }) => changes);
/** `disk`, or `disk?` where it isn't certain. */
const causesOf = (trace: ImportedTrace): string =>
  changesOf(trace)
    .map(({ cause, certain }) => (certain ? cause : `${cause}?`))
    .join(' ');

describe('incidents', () => {
  it.each([
    [
      'etcd-slow-disk',
      { from: 'm1', to: '6d42…', term: 154, cause: 'disk', certain: false, withoutLeaderMs: [5350, 7028] },
      [1, 3, 10, 13],
    ],
    ['etcd-upgrade', { from: 'node1', to: '4c90…', cause: 'stopped', certain: true, wanted: true, withoutLeaderMs: [0, 3.3] }, [4, 8, 14]],
    [
      'consul-two-servers',
      { from: 'srv-42', to: null, who: ['srv-43'], cause: 'ended', certain: true, withoutLeaderMs: [38_221, 40_721] },
      [3, 7, 8, 14],
    ],
    ['consul-removed-server', { from: 'consul-node2-1', to: null, who: ['consul-node0-1'], cause: 'disturbed', certain: true }, [2, 3, 7]],
  ])('%s', (name, change, lines) => {
    const changes = changesOf(importSamples(...filesOf(name)));
    expect(changes).toMatchObject([change]);
    expect(changes[0]?.went.flatMap((statement) => statement.lines.map(({ line }) => line))).toEqual(expect.arrayContaining(lines));
  });
});

const ids: Readonly<Record<string, string>> = { A: 'a1a1a1a1a1a1a1a1', B: 'b2b2b2b2b2b2b2b2', C: 'c3c3c3c3c3c3c3c3' };

/** Lines as `SECONDS text`. */
function stamped(lines: readonly string[], form: (time: string, text: string) => string): string {
  const timed = lines.map((line) => [parseFloat(line), line.slice(line.indexOf(' ') + 1)] as const).toSorted(([a], [b]) => a - b);
  return timed.map(([seconds, text]) => `${form(new Date(1.7e12 + seconds * 1000).toISOString(), text)}\n`).join('');
}

const etcd = (...lines: readonly string[]): string =>
  stamped(lines, (time, text) => `${time.replace('T', ' ').replace('Z', '000')} I | ${text.replace(/\b[ABC]\b/g, (id) => ids[id] ?? '')}`);

const LEADS = '0 raft: A became leader at term 5';
const STEPS_DOWN = [LEADS, '100 raft: A stepped down to follower since quorum is not active', '100 raft: A became follower at term 5'];
const WAKES = [LEADS, '103 raft: A became follower at term 6', '103 raft: raft.node: A changed leader from A to B at term 6'];
const LATE = '103 etcdserver: failed to send out heartbeat on time (exceeded the 100ms timeout for 4s)';
const SYNC = '103 wal: sync duration of 4.2s, expected less than 1s';
const MEANWHILE = '101 etcdserver: timed out waiting for read index response';
const ORDINARY = '1 embed: ready to serve client requests';
const WINS = [
  '100 raft: B is starting a new election at term 5',
  '100 raft: B became candidate at term 6',
  '100 raft: raft.node: B lost leader A at term 6',
  '100.01 raft: B became leader at term 6',
];
const fails = (seconds: number, peer: string, error: string): string =>
  `${seconds} rafthttp: health check for peer ${peer} could not connect: ${error}`;
const stands = (...terms: readonly number[]): string[] =>
  terms.flatMap((term) => [
    `${term} raft: A became candidate at term ${term}`,
    `${term} raft: A [logterm: 1, index: 3] sent MsgVote request to B at term ${term}`,
  ]);

describe('ruling out a cause', () => {
  const isRuledOut = (kind: string, ...logs: readonly (readonly string[])[]): boolean => {
    const [change] = changesOf(importTexts(...logs.map((lines) => etcd(...lines))));
    return change?.wasnt.some((each) => each.kind === kind) ?? expect.unreachable();
  };
  const FOLLOWS = '130 raft: A became follower at term 5';

  it.each<[string, boolean, string[]]>([
    ['wakes as a follower', true, [...WAKES, ORDINARY]],
    ['steps down, in a filtered log', true, STEPS_DOWN],
    ['starts again', false, [LEADS, ORDINARY, '129 etcdmain: etcd Version: 3.3.10', FOLLOWS]],
    ['follows, in a log from which a filter may have removed its start', false, [LEADS, FOLLOWS]],
    ['writes nothing more', false, [LEADS, ORDINARY]],
  ])('a crash, if the leader %s: %s', (_, expected, lines) => {
    expect(isRuledOut('notEnded', lines, WINS)).toBe(expected);
  });

  const STANDS = [...STEPS_DOWN, '101.5 raft: A became candidate at term 6'];
  it.each<[string, boolean, string[], string[]]>([
    ['writes during a long sync', true, [...WAKES, SYNC, MEANWHILE], WINS],
    ['is silent during a long sync', false, [...WAKES, SYNC], WINS],
    [
      'and the others fail to reach each other',
      true,
      [...STANDS, fails(100.5, 'B', 'i/o timeout')],
      [...WINS, fails(100.5, 'A', 'i/o timeout')],
    ],
    ['steps down and campaigns, as it also does after a stall', false, STANDS, WINS],
  ])('a stall, if the leader %s: %s', (_, expected, ...logs) => {
    expect(isRuledOut('notStalled', ...logs)).toBe(expected);
  });
});

describe('incomplete logs', () => {
  const changeOf = (...logs: readonly (readonly string[])[]) => changesOf(importTexts(...logs.map((lines) => etcd(...lines)))).at(-1);
  const kindsOf = (...logs: readonly (readonly string[])[]): string[] => {
    const { went = [], wasnt = [] } = changeOf(...logs) ?? {};
    return [...went, ...wasnt].map(({ kind }) => kind);
  };
  const FOLLOWS = '0 raft: raft.node: B elected leader A at term 5';
  const LEARNS = ['100 raft: B became follower at term 6', '100 raft: raft.node: B changed leader from A to C at term 6'];

  it.each<[string, [number, number] | null, ...string[][]]>([
    ['a member whose timer fires', [10, 2010], [FOLLOWS, ...WINS]],
    ['a member that only hears of the new leader', [0, 100_000], [FOLLOWS, ...LEARNS]],
    ['such a member that ran shortly before', [0, 12_000], [FOLLOWS, ORDINARY.replace('1', '90'), ...LEARNS]],
    ['such a member that sees a closed connection as it wakes', [0, 100_000], [FOLLOWS, fails(99.9, 'A', 'EOF'), ...LEARNS]],
    ['such a member whose log begins there', null, LEARNS],
    [
      'a member whose timer fires while the majority depends on it',
      [10, 100_010],
      [FOLLOWS, fails(0, 'C', 'EOF'), fails(0.5, 'C', 'connection refused'), ...WINS],
    ],
    [
      'a leader that starts again, in a filtered log',
      [1000, 101_000],
      [
        LEADS,
        '100 raft: newRaft A [peers: [], term: 5, commit: 3, applied: 0, lastindex: 3, lastterm: 5]',
        '101 raft: A became leader at term 6',
      ],
    ],
    [
      'a loss, and an election in a much later term',
      [0, 9_002_000],
      [FOLLOWS, ...WINS.slice(0, 3), '9100 raft: B became candidate at term 30', '9100 raft: B became leader at term 30'],
      STEPS_DOWN.map((line) => line.replace(/^100/, '100.5')),
    ],
  ])('bounds the time without a leader for %s', (_, expected, ...logs) => {
    expect(changeOf(...logs)?.withoutLeaderMs).toEqual(expected);
  });

  it('reports no step-down and doesn’t rule out a crash if the old leader’s log begins after the loss', () => {
    const late = ['100.5 embed: ready to serve client requests', '101 raft: A became follower at term 6'];
    expect(kindsOf(late, [FOLLOWS, ...WINS])).toEqual(['led', 'missed', 'elected']);
    expect(kindsOf([ORDINARY, ...late], [FOLLOWS, ...WINS])).toEqual(expect.arrayContaining(['gaveUp', 'notEnded']));
  });
});

describe('the cause of a leader loss', () => {
  it.each<[string, string, ...string[][]]>([
    ['a long sync during which the process wrote', 'disk', [...WAKES, SYNC, LATE, MEANWHILE], WINS],
    ['a long sync in silence', 'disk?', [...WAKES, SYNC, LATE], WINS],
    ['a sync that is reported minutes later', 'disk', [LEADS, MEANWHILE, '229 wal: sync duration of 2m10s, expected less than 1s'], WINS],
    ['a sync that began after the loss', 'stalled?', [...WAKES, '110 wal: sync duration of 2s, expected less than 1s'], WINS],
    ['a late heartbeat, which is no proof of a slow disk', 'stalled?', [...WAKES, LATE], WINS],
    ['a late heartbeat of a process that wrote', 'cpu?', [...WAKES, LATE, MEANWHILE], WINS],
    [
      'a defragmentation',
      'blocked',
      [
        ...WAKES,
        LATE,
        '98.8 v3rpc: starting to defragment the storage backend...',
        '102.99 v3rpc: finished defragmenting the storage backend',
      ],
      WINS,
    ],
    ['a log that just ends', 'ended?', [LEADS, ORDINARY], WINS],
    ['a filtered log that just ends', 'unknown?', [LEADS], WINS],
    [
      'a start long after the loss',
      'ended?',
      [LEADS, '130 etcdmain: etcd Version: 3.3.10', '130.1 raft: A became follower at term 5'],
      WINS,
    ],
    ['a full disk', 'ended', [LEADS, '99 etcdserver: raft save state and entries error: no space left on device'], WINS],
    [
      'a leader that was killed after it hung',
      'stalled?',
      [LEADS, '130 etcdmain: etcd Version: 3.3.10'],
      [...WINS, fails(105, 'A', 'EOF')],
    ],
    [
      'a signal by a clock that is ahead',
      'stopped?',
      [LEADS, '104 pkg/osutil: received terminated signal, shutting down...'],
      [...WINS, fails(99.5, 'A', 'connection refused')],
    ],
    ['all connections closing at once', 'network?', [...STEPS_DOWN, fails(99, 'B', 'EOF'), fails(99, 'C', 'EOF')]],
    ['a timeout alone', 'network?', [...WINS, fails(103, 'A', 'i/o timeout')]],
    ['a firewall that refuses', 'network?', STEPS_DOWN, [...WINS, fails(99.5, 'A', 'connection refused')]],
    ['a signal after the loss', 'stalled?', [...WAKES, '105 pkg/osutil: received terminated signal, shutting down...'], WINS],
    [
      'both others gone',
      'ended',
      [...STEPS_DOWN, ...[99, 104].flatMap((at) => ['B', 'C'].map((peer) => fails(at, peer, 'connection refused')))],
    ],
    [
      'one refused connection to each',
      'ended?',
      [...STEPS_DOWN, fails(99, 'B', 'connection refused'), fails(99, 'C', 'connection refused')],
    ],
    ['one refused connection to the leader', 'ended?', [...WINS, fails(100.5, 'A', 'connection refused')]],
    [
      'a member that may never have started',
      'ended?',
      [...stands(2, 3), fails(2, 'B', 'connection refused'), fails(3, 'B', 'connection refused')],
    ],
    [
      'one member gone, and a log that names no third',
      'ended?',
      [...STEPS_DOWN, '101 raft: A became candidate at term 6', fails(99, 'B', 'EOF'), fails(99.5, 'B', 'connection refused')],
    ],
    [
      'a follower that was removed',
      'members',
      [...WINS.slice(0, 3), '99 rafthttp: failed to dial A on stream Message (the member has been permanently removed from the cluster)'],
    ],
    [
      'one of three gone, and a slow disk',
      'disk?',
      [...STEPS_DOWN, fails(99, 'B', 'connection refused'), '98 wal: sync duration of 2s, expected less than 1s'],
    ],
    [
      'a new voter that never runs',
      'members',
      [...STEPS_DOWN, '98.5 etcdserver/membership: added member B [http://10.0.0.2:2380] to cluster 1', fails(99, 'B', 'i/o timeout')],
    ],
    ['a leader that is removed', 'members', [LEADS, '99 etcdserver/membership: removed member A from cluster 1'], WINS],
    ['a name that is gone', 'address', [...stands(2, 3), fails(3, 'B', 'dial tcp: lookup etcd-1 on 10.0.0.10:53: no such host')]],
    [
      'a name server that refuses',
      'network?',
      [...stands(2, 3), fails(3, 'B', 'dial tcp: lookup etcd-1 on 10.0.0.10:53: connection refused')],
    ],
    ['a member’s certificate', 'certificate', [...stands(2, 3), fails(3, 'B', 'x509: certificate has expired')]],
    [
      'a certificate that may be a client’s',
      'certificate?',
      [...stands(2, 3), '3 embed: rejected connection from "10.9.9.9:4000" (error "remote error: tls: bad certificate")'],
    ],
    [
      'elections although the others answer',
      'timeouts?',
      [...stands(2, 3, 4), ...[2, 3, 4].map((term) => `${term}.5 raft: A received MsgVoteResp rejection from B at term ${term}`)],
    ],
    [
      'a member that comes back after the leader turned it down',
      'disturbed',
      [
        LEADS,
        '98 raft: A [logterm: 5, index: 8, vote: A] ignored MsgVote from C [logterm: 5, index: 8] at term 5: lease is not expired',
        '100 raft: A [term: 5] received a MsgAppResp message with higher term from C [term: 9]',
        '100 raft: A became follower at term 9',
        '101 raft: A became leader at term 10',
      ],
    ],
    [
      'a member that comes back, or a leader that wakes up',
      'disturbed?',
      [
        LEADS,
        '100 raft: A [term: 5] received a MsgAppResp message with higher term from C [term: 9]',
        '100 raft: A became follower at term 9',
        '101 raft: A became leader at term 10',
      ],
    ],
    ['clocks that differ', 'unknown?', [...WINS, '95 rafthttp: the clock difference against peer A is too high [3.1s > 1s]']],
    [
      'a follower that finds its leader again',
      '',
      [
        '1 raft: B became pre-candidate at term 5',
        '1 raft: raft.node: B lost leader A at term 5',
        '2 raft: raft.node: B elected leader A at term 5',
      ],
    ],
  ])('%s: %s', (_, expected, ...logs) => {
    expect(causesOf(importTexts(...logs.map((lines) => etcd(...lines))))).toBe(expected);
  });

  it('measures the time without a leader from a stalled leader’s last heartbeat', () => {
    expect(changesOf(importTexts(etcd(...WAKES, LATE), etcd(...WINS)))[0]?.withoutLeaderMs).toEqual([1110, 1210]);
    expect(changesOf(importTexts(etcd(...WAKES, LATE)))[0]?.withoutLeaderMs).toEqual([0, 4200]);
  });

  it('allows for a leader that a partitioned member never saw when bounding the time without one', () => {
    const back = ['160 raft: A became candidate at term 40', '160.01 raft: A became leader at term 40'];
    const alone = etcd(...STEPS_DOWN, fails(104, 'B', 'i/o timeout'), fails(104, 'C', 'i/o timeout'), ...back);
    expect(changesOf(importTexts(alone))).toMatchObject([{ to: 'n1', withoutLeaderMs: [0, 61_010] }]);
  });

  it('counts a file that is given twice once', () => {
    const text = etcd(...STEPS_DOWN, SYNC);
    expect(importTexts(text, text).why).toMatchObject([{ members: [{ hasLog: true }], changes: [{ cause: 'disk' }] }]);
  });

  it('reports a late heartbeat as a close call, even in a log without roles', () => {
    const [report] = importTexts(etcd(LATE.replace('4s', '450ms'), '104 etcdserver: leaderelection lost')).why;
    expect(report).toMatchObject({ changes: [], closeCalls: [{ ms: 650 }], firstLeader: null });
    expect(report?.remarks.map(({ kind }) => kind)).toEqual(['led', 'notRaft']);
  });

  it('lists an unplanned leader loss before intentional changes', () => {
    const changes = changesOf(importSamples('etcd-text/n1.log', 'etcd-text/n2.log', 'etcd-text/n3.log'));
    expect(groupChangesByCause(changes.toReversed()).map(([first]) => first?.cause)).toEqual(['ended', 'moved', 'stopped']);
  });

  it('reports leader changes for each TiKV region', () => {
    const region = (id: number, ...lines: readonly string[]): string =>
      stamped(
        lines,
        (time, text) =>
          `[${time.replaceAll('-', '/').replace('T', ' ').replace('Z', ' +00:00')}] [INFO] [raft.rs:1] ${text} [raft_id=${id}1] [region_id=${id}]`,
      );
    const trace = importTexts(
      region(
        7,
        '1 ["[term 6] starts to transfer leadership to 72"]',
        '1.002 ["received a message with higher term from 72"] ["msg type"=MsgRequestVote] [message_term=7] [term=6] [from=72]',
        '1.002 ["became follower at term 7"] [term=7]',
      ) +
        region(
          8,
          '5 ["became leader at term 3"] [term=3]',
          '60 ["stepped down to follower since quorum is not active"]',
          '70 ["received a message with higher term from 82"] ["msg type"=MsgHeartbeat] [message_term=4] [term=3] [from=82]',
        ),
    );
    expect(changesOf(trace)).toMatchObject([
      { cause: 'moved', to: '72' },
      { cause: 'unknown', to: '82' },
    ]);
    expect(mostSevereLeaderReport(trace.why)?.cluster).toBe(1);
  });
});

describe('after a restart without data', () => {
  const starts = (id: string): string => `50 raft: newRaft ${id} [peers: [], term: 0, commit: 0, applied: 0, lastindex: 0, lastterm: 0]`;
  const follows = (seconds: number, term: number): string => `${seconds} raft: raft.node: B elected leader A at term ${term}`;
  const leadsAgain = (term: number): string => etcd(LEADS, ORDINARY, starts('A'), `52 raft: A became leader at term ${term}`);
  const followsAgain = (seconds: number, term: number): string => etcd(follows(0.1, 5), ORDINARY, starts('B'), follows(seconds, term));

  it.each([
    ['in the same term', 5, [leadsAgain(5), followsAgain(52.1, 5)]],
    ['in an earlier term, which a follower logs first', 2, [leadsAgain(2), followsAgain(51.9, 2)]],
    ['in an earlier term, which only a follower logs', 2, [followsAgain(52, 2)]],
  ])('the old leader of a recreated cluster can be elected again %s', (_, term, files) => {
    const changes = changesOf(importTexts(...files));
    expect(changes).toMatchObject([{ to: changes[0]?.from, term }]);
  });

  it('a win in the next whole second is a new election', () => {
    expect(changesOf(importNamedTexts(loadExcerpts().get('etcd-raft-unit-tests') ?? []))).toMatchObject([{ from: '1', to: '1' }]);
  });

  it('a member that ran all the time is a second leader of the same term', () => {
    const rival = etcd(starts('C').replace('50', '-5'), '52 raft: C became leader at term 5');
    const trace = importTexts(etcd(LEADS), etcd(follows(0.1, 5), starts('B')), rival);
    expect(leadersAndViolations(trace)).toContain('twoLeaders');
    expect(trace.why[0]?.twoLeaders).toHaveLength(1);
  });

  it('a follower that rejoins its leader adds nothing to the first election', () => {
    expect(changesOf(importTexts(etcd(LEADS, ORDINARY), followsAgain(52, 5)))).toMatchObject([{ from: null, term: 5 }]);
  });
});

describe('the longest possible outage in a follower’s log', () => {
  const longestMs = (...lines: readonly string[]) =>
    changesOf(importTexts(etcd('0 raft: raft.node: B elected leader A at term 5', ORDINARY, ...lines)))[0]?.withoutLeaderMs?.[1];

  it('includes the time for which it was down itself', () => {
    expect(longestMs('98.5 etcdmain: etcd Version: 3.4.23', ...WINS.filter((line) => !line.includes('lost leader')))).toBe(100_010);
  });

  it('includes its election timeout after the leader was removed', () => {
    expect(longestMs('98.5 etcdserver/membership: removed member A from cluster 1f', ...WINS)).toBe(2010);
  });
});
