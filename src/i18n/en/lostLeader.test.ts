// Tests the diagnosis of leader changes on logs that show only part of what happened (importers/samples/partial.txt). The
// expected answers are model-labelled.
import { describe, expect, it } from 'vitest';
import { assertDefined } from '../../base/assert.ts';
import {
  decode,
  loadExcerpts,
  type NamedText,
  importNamedTexts,
  importSamples,
  importTexts,
  sampleBytes,
} from '../../importers/read.testkit.ts';
import type { LeaderChangeReport } from '../../importers/why/leaderReport.ts';
import { lostLeaderWords as words } from './lostLeader.ts';

const cases = loadExcerpts('partial.txt');
const traceOf = (name: string) => importNamedTexts(assertDefined(cases.get(name), name));
const reportOf = (name: string): LeaderChangeReport => assertDefined(traceOf(name).why[0], 'a report');
const answer = (report: LeaderChangeReport): string => `${words.headline(report)} ${words.summary(report)}`;
const kindsOf = ({ changes }: LeaderChangeReport): string[] =>
  changes.flatMap(({ went, wasnt }) => [...went, ...wasnt].map(({ kind }) => kind));
const containing = (fields: object): unknown => expect.arrayContaining([expect.objectContaining(fields)]);

describe('leader change reports from partial logs', () => {
  it.each<[string, object]>([
    ['two-clocks-in-one-file', { until: Date.UTC(2026, 5, 1, 10, 0, 9, 1), changes: [{ cause: 'ended', who: ['n1'], to: null }] }],
    ['only-the-winner', { changes: [{ from: null, to: 'n2', term: 8, cause: 'unknown', withoutLeaderMs: null }] }],
    ['killed-leader-alone', { changes: [], ledUntil: Date.UTC(2026, 5, 1, 10), coverage: { lacksMajority: true } }],
    [
      'warn-level-election',
      { changes: [{ from: 'n1', cause: 'disturbed', certain: false, who: ['n2'], went: containing({ kind: 'stood' }) }] },
    ],
    [
      'asks-for-votes-only',
      { changes: [{ to: null, certain: false, leaderless: { who: 'n1' }, went: containing({ kind: 'refused', whom: ['n3'] }) }] },
    ],
    ['stopped-and-nobody-follows', { changes: [{ cause: 'stopped', wanted: false, withoutLeaderMs: [240_000, 240_000] }] }],
    [
      'hand-over-fails',
      {
        changes: [
          {
            who: ['n1', 'n2'],
            to: 'n2',
            wanted: false,
            went: containing({ kind: 'handOverFailed', lines: containing({ file: 0, line: 6 }) }),
          },
        ],
      },
    ],
    ['two-leaders', { changes: [], twoLeaders: [{ who: ['a', 'c1'], term: 4 }] }],
    [
      'dead-and-frozen',
      {
        main: 1,
        changes: [
          { cause: 'ended' },
          { who: ['n2'], isTie: true, rivals: ['stalled'], went: containing({ kind: 'missing', who: ['n1'] }) },
        ],
      },
    ],
    [
      'dead-and-frozen-then-back',
      { changes: [{ cause: 'ended' }, { cause: 'stalled', who: ['n2'], went: containing({ kind: 'missing', who: ['n1'] }) }] },
    ],
    ['follower-dead-then-leader', { changes: [{ cause: 'ended', who: ['n1'], went: containing({ kind: 'missing', who: ['n3'] }) }] }],
    ['peer-still-heard', { changes: [{ who: ['c3c3…'], went: containing({ kind: 'stillHeard', whom: ['b2b2…'] }) }] }],
    ['cut-off-leader-alone', { changes: [{ certain: false, withoutLeaderMs: [0, 61_000], leaderless: { who: 'n1', ms: 60_000 } }] }],
    ['refused-then-tls', { changes: [{ cause: 'certificate', certain: false }] }],
    ['single-server-starts', { changes: [], isSingleServer: true, firstLeader: { term: 5 } }],
    ['grep-leader', { changes: [{ cause: 'stopped', certain: false, rivals: ['moved'] }], coverage: { filtered: ['n1', 'n2'] } }],
    ['won-line-only', { changes: [{ to: 'n2', term: 5 }] }],
    ['paste-begins-mid-line', { changes: [{ from: 'a1a1…' }] }],
    ['slow-disk-no-election', { changes: [{ cause: 'disk', certain: false, loss: 'inferred' }] }],
    [
      'member-removed',
      {
        remarks: [
          { kind: 'removed', who: ['n3'] },
          { kind: 'rejectedAsRemoved', whom: ['a1a1…'] },
        ],
      },
    ],
  ])('have the expected fields for %s', (name, expected) => {
    expect(reportOf(name)).toMatchObject(expected);
  });

  it('don’t count a failed transfer as a hand-over, or rule out a failure if an outage followed', () => {
    expect(kindsOf(reportOf('hand-over-fails'))).not.toContain('handedOver');
    expect(kindsOf(reportOf('stopped-and-nobody-follows'))).not.toContain('notFailure');
  });

  it('don’t rule out the network after a single refused connection', () => {
    expect(kindsOf(reportOf('asks-for-votes-only'))).not.toContain('notNetwork');
  });

  it('count a pre-vote and its vote once', () => {
    const stood = ['pre-candidate at term 4', 'candidate at term 5'].map(
      (role) => `2026-06-01 10:00:00.000000 I | raft: a1 became ${role}\n`,
    );
    expect(importTexts(stood.join('')).why[0]?.changes[0]?.went).toEqual(containing({ kind: 'stood', count: 1 }));
  });

  it('don’t warn that a file is uninformative if it has a finding', () => {
    expect(['slow-disk-no-election', 'member-removed'].flatMap((name) => traceOf(name).warnings)).toEqual([]);
  });

  it('don’t mistake a re-created cluster for two leaders in one term', () => {
    const line = (second: number, text: string): string => `2026-06-01 10:00:${second}.000000 I | raft: ${text}\n`;
    const wiped =
      line(10, 'b2 became follower at term 2') + line(30, 'b2 became follower at term 0') + line(31, 'b2 became leader at term 2');
    expect(importTexts(line(10, 'a1 became leader at term 2'), wiped).why[0]?.twoLeaders).toEqual([]);
  });
});

describe('a log filtered with grep -v', () => {
  const etcd = (time: string, text: string): string =>
    `2026-06-01 10:${time}000 I | ${text.replace(/\b(?:a1|b2|d4)\b/g, (id) => id.repeat(8))}\n`;
  const changeOf = (...files: readonly NamedText[]) => importNamedTexts(files).why[0]?.changes.at(-1);
  const without = (pattern: RegExp, files: readonly NamedText[]): NamedText[] =>
    files.map(([name, text]) => [name, text.replace(/.*\n/g, (line) => (pattern.test(line) ? '' : line))]);
  const recording = (folder: string): NamedText[] =>
    [1, 2, 3].map((n) => [`n${n}.log`, decode(sampleBytes(`etcd-faults/${folder}/n${n}.log`), 'utf-8')]);

  // A firewall rejects connections to a1, which runs on.
  const rejected = [
    etcd('00:00.000', 'etcdserver: published the member'),
    etcd('00:00.000', 'raft: raft.node: b2 elected leader a1 at term 2'),
    etcd('00:30.000', 'raft: raft.node: b2 lost leader a1 at term 2'),
    etcd('00:30.000', 'raft: b2 became candidate at term 3'),
    etcd('00:30.010', 'raft: b2 became leader at term 3'),
    etcd('00:30.100', 'rafthttp: failed to dial a1 on stream Message (dial tcp 10.0.0.1:2380: connect: connection refused)'),
  ].join('');
  const led = etcd('00:00.000', 'etcdserver: published the member') + etcd('00:00.000', 'raft: a1 became leader at term 2');
  const followed = etcd('00:00.000', 'raft: a1 became follower at term 1');
  const restarted = etcd('05:00.000', 'etcdmain: etcd Version: 3.4.23');

  it.each([
    ['stops', ''],
    ['goes on with a start', restarted],
  ])('that %s proves a process exit only if it has the kind of lines that a running leader writes', (_, end) => {
    const follower = end === '' ? rejected : rejected.replace(/.*refused\n/, '');
    expect(changeOf(['a1.log', led + end], ['b2.log', follower])).toMatchObject({ cause: 'ended', certain: false });
    expect(changeOf(['a1.log', followed + led + end], ['b2.log', follower])).toMatchObject({ cause: 'ended', certain: true });
  });

  it('doesn’t make a partitioned leader count as certainly stalled', () => {
    const change = changeOf(...without(/quorum|follower|[Vv]ote|candidate|new election|lost leader/, recording('cut-off')));
    expect(change).toMatchObject({ cause: 'stalled', certain: false, rivals: ['network'] });
  });

  it('proves that a leader was frozen only if it has lines about stepping down', () => {
    expect(changeOf(...recording('frozen'))).toMatchObject({ cause: 'stalled', certain: true });
    expect(changeOf(...without(/became follower/, recording('frozen')))).toMatchObject({ cause: 'stalled', certain: false });
  });

  it('gives no certain cause for a loss that is only inferred from a late heartbeat', () => {
    const log = [
      etcd('00:00.000', 'raft: a1 became leader at term 2'),
      etcd('00:28.000', 'mvcc: store.index: compact 100'),
      etcd('00:30.000', 'wal: sync duration of 5s, expected less than 1s'),
      etcd('00:30.001', 'etcdserver: failed to send out heartbeat on time (exceeded the 100ms timeout for 4.9s, to b2)'),
    ].join('');
    expect(changeOf(['a1.log', log])).toMatchObject({ cause: 'disk', loss: 'inferred', certain: false });
  });

  it('gives a tie between exit, stall and network for a partitioned leader if elections and warnings are missing', () => {
    const change = changeOf(...without(/quorum|follower|[Vv]ote|candidate|new election|lost leader|"warn"| W \| .*/, recording('cut-off')));
    expect(change).toMatchObject({ cause: 'ended', certain: false, isTie: true, rivals: ['stalled', 'network'] });
  });

  it('gives only an uncertain hand-over if the shutdown signal is missing', () => {
    expect(changeOf(...without(/signal/, recording('stopped')))).toMatchObject({ cause: 'moved', certain: false, rivals: ['stopped'] });
  });

  it('proves that a new voter was unreachable only if it has lines about connections', () => {
    const added = [
      etcd('00:00.000', 'etcdserver: published the member'),
      etcd('00:00.000', 'raft: a1 became leader at term 2'),
      etcd('00:30.000', 'etcdserver/membership: added member d4 [http://10.0.0.4:2380] to cluster f0'),
    ].join('');
    const lost = etcd('00:32.000', 'raft: a1 stepped down to follower since quorum is not active');
    const connected = etcd('00:30.100', 'rafthttp: peer b2 became active');
    expect(changeOf(['a1.log', added + lost])).toMatchObject({ cause: 'members', certain: false });
    expect(changeOf(['a1.log', added + connected + lost])).toMatchObject({ cause: 'members', certain: true });
  });
});

it('reads the output of tail for several files as it reads the files', () => {
  const files = assertDefined(cases.get('tail-of-three'), 'the files').map(([name, text]): NamedText => [name.replace(/.*\//, ''), text]);
  const stream = files.map(([name, text]) => `==> /var/log/${name} <==\n${text}`).join('\n');
  const [apart, together] = [importNamedTexts(files), importTexts(stream)].map(({ why }) => assertDefined(why[0], 'a report'));
  expect(together).toMatchObject({ changes: [{ from: 'n1', to: 'n2', cause: 'stalled' }] });
  expect(together && answer(together)).toBe(apart && answer(apart));
});

describe('the answers to why the leader was lost and why recovery took so long', () => {
  const questionsOf = (name: string): string[] => {
    const report = reportOf(name);
    return words
      .questions(report, assertDefined(report.changes[report.main], 'a change'))
      .flatMap((each) => [
        `${each.title} ${each.answer}`,
        ...each.statements.filter(({ span }) => span !== undefined).map(words.statement),
      ]);
  };

  it('name a dead and a frozen member, each with its own cause', () => {
    expect(questionsOf('dead-and-frozen-then-back')).toEqual([
      'Why did the leader go? n3 lost its majority, so it stepped down. Probably n2 froze.',
      'n1 had been down for 25 s when the leader was lost. Its process had ended.',
      'Why did it take this long? An election needs two of three nodes. n3 was probably alone for 10 s.',
      'n2 was probably frozen. It didn’t time out meanwhile, as it would have in a partition, and it came back without a restart.',
    ]);
  });

  it.each<[string, RegExp]>([
    ['dead-and-frozen', /n1 had been down for 25 s.*n3 was probably alone.*n2 was not answering. That fits a network failure or a frozen/],
    ['follower-dead-then-leader', /Probably n1’s process ended.*no leader follow.*n2 was probably alone.*n3 had been down for 25 s/],
    ['hand-over-fails', /Too few were up and in touch with each other for 40 s.*n1 was stopped.*n2 was stopped/],
    ['stopped-and-nobody-follows', /no leader follow\? No line says why. None shows what c3c3… did/],
    ['cut-off-leader-alone', /n1 was probably alone for 60 s.*may have elected a leader/],
    ['grep-leader', /^Why did the leader go\? $/],
  ])('have the expected text for %s', (name, expected) => {
    expect(questionsOf(name).join(' ')).toMatch(expected);
  });
});

describe('the text of a leader change report', () => {
  it.each<[string, says: RegExp, never: RegExp]>([
    ['killed-leader-alone', /as of its last line, at 10:00:00.*other nodes’ logs/, /leads|never/],
    ['only-the-winner', /n2 became leader in term 8/, /was lost|never/],
    ['warn-level-election', /later term/, /No line (?:shows an election|says which)/],
    ['asks-for-votes-only', /asked for votes/, /No line (?:shows an election|says which)|process ended/],
    ['stopped-and-nobody-follows', /4 minutes later.*went wrong/, /wanted/],
    ['hand-over-fails', /hand-over failed/, /wanted|handed over/],
    ['two-leaders', /both led in term 4/, /lost|[Pp]robably|No line shows/],
    ['cut-off-leader-alone', /b2b2… and c3c3…, whose logs are missing, may have elected/, /No node le/],
    ['single-server-starts', /elected alone/, /lost/],
    ['grep-leader', /probably wanted/, /froze/],
    ['won-line-only', /No node led for/, /No line shows a new leader/],
    ['slow-disk-no-election', /took 8.2 s.*probably lost/, /later change|was lost once/],
    ['member-removed', /n3 was removed/, /lost connection/],
    ['dead-and-frozen', /n1 was already down.*n2 didn’t answer/, /cut n3 off/],
    ['follower-dead-then-leader', /n3 was already down/, /cut/],
    ['peer-still-heard', /c3c3… didn’t answer/, /cut n1 off/],
  ])('for %s says no more than the lines show', (name, says, never) => {
    const text = answer(reportOf(name));
    expect(text).toMatch(says);
    expect(text).not.toMatch(never);
  });

  it('never says that nothing was lost, also where the leader stayed or was asked to go', () => {
    const quiet = ['etcd-hiccups', 'etcd-moved', 'etcd-stopped'].flatMap(
      (name) => importSamples(...[1, 2, 3].map((n) => `incidents/${name}/n${n}.log`)).why,
    );
    for (const report of [...quiet, ...Array.from(cases.keys(), reportOf)])
      expect(answer(report)).not.toMatch(/nothing was lost|undefined|NaN/i);
  });

  it('names the terms between two excerpts, and neither counts nor times what happened in them', () => {
    const report = assertDefined(
      importNamedTexts(assertDefined(loadExcerpts().get('etcd33-systemd-no-prefix'), 'the logs')).why[0],
      'a report',
    );
    const change = assertDefined(report.changes[1], 'a change');
    expect(change).toMatchObject({ isDated: false, withoutLeaderMs: [0, 16_499_000], wasnt: [] });
    expect(change.went.map(({ kind }) => kind)).toEqual(['led', 'termsSkipped', 'elected']);
    expect(`${words.headline(report, change)} ${words.summary(report)}`).toMatch(
      /exact time without a leader isn’t logged.*at least once.*12255 to 12275/,
    );
  });

  it('doesn’t call missing lines “no evidence” for a cause that is inferred from them', () => {
    const report = reportOf('dead-and-frozen-then-back');
    expect(kindsOf(report)).toContain('lossUnreported');
    expect(words.absent(report)).not.toMatch(/no evidence/);
    expect(words.absent(report, report.changes[0])).toMatch(/no evidence/);
  });

  it('mentions an election whose outcome the log doesn’t have', () => {
    const lines = ['raft.node: b2 elected leader a1 at term 2', 'b2 became follower at term 3'];
    const text = lines.map((line, i) => `2026-06-01 10:0${i}:00.000000 I | raft: ${line}\n`).join('');
    expect(answer(assertDefined(importTexts(text).why[0], 'a report'))).toContain('saw an election in term 3');
  });

  it('names the missing and the filtered logs, and what they leave open', () => {
    expect(words.absent(reportOf('cut-off-leader-alone'))).toMatch(/b2b2… and c3c3… are missing.*can be a majority/);
    expect(words.absent(reportOf('won-line-only'))).toMatch(/Only n1’s own log/);
    expect(words.absent(reportOf('grep-leader'))).toMatch(/n1 and n2 have no ordinary lines/);
    expect(words.absent(assertDefined(importSamples(...[1, 2, 3].map((n) => `etcd-faults/killed/n${n}.log`)).why[0], 'a report'))).toBe('');
  });

  it('guesses no cause and gives no advice for two leaders, or for a single server', () => {
    for (const report of ['two-leaders', 'single-server-starts'].map(reportOf)) expect(words.open(report, report.changes[0])).toBeNull();
  });

  it('shows the time without a leader as unknown if only the partitioned leader’s log is given', () => {
    const change = assertDefined(reportOf('cut-off-leader-alone').changes[0], 'a change');
    expect([words.gap(change), words.band(reportOf('cut-off-leader-alone'), change), words.fromTo(change)]).toMatchInlineSnapshot(`
      [
        "unknown",
        "no leader shown",
        "n1 → ?",
      ]
    `);
  });

  it('remarks on the absence of slow writes only for logs that would report them', () => {
    expect(reportOf('killed-leader-alone').remarks).toEqual([]);
    expect(importSamples('incidents/etcd-hiccups/n1.log').why[0]?.remarks).toEqual(containing({ kind: 'noSlowSync' }));
  });
});

it('negates a cause that was ruled out in its own sentence, which the stage shows without a heading', () => {
  const { changes } = assertDefined(importSamples('etcd-text/n1.log', 'etcd-text/n2.log', 'etcd-text/n3.log').why[0], 'a report');
  const openings = changes.flatMap(({ wasnt }) => wasnt.map((each) => words.statement(each).split('.')[0]));
  expect(new Set(openings)).toEqual(new Set(['Not the network', 'Not a failure']));
});
