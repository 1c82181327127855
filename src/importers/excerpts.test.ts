// Tests realistic log excerpts (cut, filtered or pasted together). An excerpt from a correct cluster must pass every check, and a
// similar one from a broken cluster must fail.
import { describe, expect, it } from 'vitest';
import { chooseByTestTier } from '../testing/sweep.ts';
import {
  nodeStatesAfter,
  leadersAndViolations,
  decode,
  loadExcerpts,
  checkResults,
  describeMessages,
  importNamedTexts,
  importTexts,
  sampleBytes,
  describeSpans,
} from './read.testkit.ts';
import type { ImportedTrace } from './importedTrace.ts';

const cases = loadExcerpts();
const read = (name: string): ImportedTrace => importNamedTexts(cases.get(name) ?? []);
const answer = (...texts: readonly string[]): string[] => leadersAndViolations(importTexts(...texts));

/** Builds a log with one line per second. */
function linesOf(line: (second: string, message: string) => string): (...messages: readonly string[]) => string {
  return (...messages) => messages.map((message, i) => `${line(String(10 + i), message)}\n`).join('');
}

describe('an excerpt', () => {
  it.each<[name: string, nodes: number, answer: string[], notes: string[]]>([
    ['etcd33-systemd-no-prefix', 3, ['2e7f90a4c5d1b836 leads 12254', '91c4d7e02f6b8a35 leads 12277'], []],
    ['etcd-goreman', 3, ['8f5e2b70c91d4a36 leads 2'], []],
    ['consul112-compose', 2, ['192.0.2.2:8300 leads null'], []],
    ['nomad-test-locations', 2, [], []],
    ['etcd-raft-unit-tests', 1, ['1 leads 1', '1 leads 1', '2 leads 2'], []],
    ['jepsen-numbered', 0, [], []],
    ['jepsen-edn', 0, [], ['noBeginning']],
    ['belief', 2, ['a1 leads 4', 'c1 leads 4', 'twoLeaders'], []],
    ['consul-one-file', 2, ['192.0.2.5:8300 leads 3'], []],
    ['same-address', 2, ['vault-1 leads 5'], []],
    ['one-file-tie', 2, [], []],
    ['newest-first', 1, ['a1 leads 4'], ['newestFirst']],
    ['rotated', 1, [], []],
    ['twice', 1, ['a1 leads 2'], ['repeated']],
    ['two-clusters', 2, ['a1 leads 2', 'b1 leads 2'], ['otherCluster']],
    ['restart', 1, [], []],
    ['trailing-spaces', 1, ['a1 leads 4'], []],
    ['cut-history', 0, [], ['noBeginning', 'indexSkips']],
    ['cut-last-line', 2, [], ['halfLine']],
  ])('%s gives the expected nodes, leaders, violations and warnings, in either file order', (name, nodes, wanted, notes) => {
    const files = cases.get(name) ?? [];
    expect(files).not.toEqual([]);
    for (const trace of [importNamedTexts(files), importNamedTexts(files.toReversed())])
      expect([trace.lanes.length, leadersAndViolations(trace).toSorted(), trace.warnings.map(({ kind }) => kind)]).toEqual([
        nodes,
        wanted,
        notes,
      ]);
  });

  it('has each line assigned to its node, deduplicated and in order', () => {
    expect(describeSpans(read('consul112-compose'), 'consul-node0-1').slice(2)).toEqual(['candidate 3 @4', 'candidate 4 @6']);
    expect(describeSpans(read('nomad-test-locations'), 'nomad-002').at(-1)).toBe('follower null @2');
    expect(describeSpans(read('nomad-test-locations'), 'nomad-001').at(-1)).toBe('candidate 5 @7');
    expect(describeSpans(read('rotated'), 'a1')).toEqual(['follower 3 @1', 'candidate 4 @1']);
    expect(read('twice').events).toHaveLength(5);
    expect(read('restart').events.map(({ kind }) => kind)).toEqual(['role', 'start', 'log']);
    expect(describeMessages(read('one-file-tie'), 'RequestVote')).toEqual(['compose.log:3 → compose.log:2']);
    expect(checkResults(read('jepsen-numbered'))).toEqual({ linearizability: 20 });
  });

  it.each(['pre-vote', 'vault119-prevote'])('%s has a refused pre-vote, and neither a term nor a vote', (name) => {
    const trace = read(name);
    expect(trace.lanes[0]?.spans[0]).toMatchObject({ role: 'preCandidate', term: null });
    expect(trace.messages.filter(({ type }) => type === 'PreVoteReply')).toMatchObject([{ granted: false }]);
    expect(checkResults(trace)).toEqual({});
  });

  it.each(['etcd-text/n', 'etcd-zap/n', 'hashicorp/server'])('of %s has no violations when cut, duplicated or concatenated', (name) => {
    const files = [1, 2, 3].map((n) => decode(sampleBytes(`${name}${n}.log`), 'utf-8').split(/(?<=\n)/));
    const wrong = (texts: readonly string[]): string[] => answer(...texts).filter((said) => !said.includes(' leads '));
    for (let step = 2; step < chooseByTestTier(3, 12); step += 1) {
      const thinned = files.map((lines) => lines.filter((_, i) => i % step !== 0).join(''));
      const ends = files.map((lines, n) => lines.slice(step * (n + 3)).join(''));
      for (const texts of [thinned, ends, [...ends, ...thinned], [ends.join('')], ends.map((text) => text + text)])
        expect(wrong(texts), `step ${step}`).toEqual([]);
    }
    expect(answer(...files.map((lines) => lines.toReversed().join('')))).toEqual(answer(...files.map((lines) => lines.join(''))));
  });
});

describe('etcd', () => {
  const log = linesOf((second, message) => `2024-05-02 09:00:${second}.000000 I | raft: ${message}`);
  const starts = (node: string, term: number): string[] => [
    `${node} became follower at term ${term}`,
    `newRaft ${node} [peers: [a1,b1,c1], term: ${term}, commit: 3, applied: 0, lastindex: 3, lastterm: 1]`,
  ];
  const votes = 'a1 [logterm: 1, index: 3, vote: 0] cast MsgVote for b1 [logterm: 1, index: 3] at term 5';

  it('reports two leaders if two followers name different ones in a term, unless their cluster IDs differ', () => {
    const follows = (n: number, cluster: string): string =>
      `{"level":"info","ts":1714640400.5,"msg":"published","local-member-id":"a${n}","cluster-id":"${cluster}"}\n${log(`raft.node: a${n} elected leader b${n} at term 4`)}`;
    expect(answer(follows(1, 'c1'), follows(2, 'c1'))).toContain('twoLeaders');
    expect(answer(follows(1, 'c1'), follows(2, 'c2'))).toEqual(['b1 leads 4', 'b2 leads 4']);
  });

  it('reports a term lost in a restart only if another node saw it or it had been loaded from disk', () => {
    const heard = log('b1 received MsgVoteResp from a1 at term 5');
    expect(answer(log(votes, ...starts('a1', 4)))).toEqual([]);
    expect(answer(log(votes, ...starts('a1', 4)), heard)).toEqual(['termForgotten']);
    expect(answer(log(votes, ...starts('a1', 5)), heard)).toEqual([]);
    expect(answer(log(...starts('a1', 5), ...starts('a1', 4)))).toEqual(['termForgotten']);
  });

  it('allows a term to be reused after a node starts again from term 0', () => {
    expect(answer(log('a1 became leader at term 2', ...starts('a1', 0), 'b1 became leader at term 2'))).toEqual([
      'a1 leads 2',
      'b1 leads 2',
    ]);
  });

  it('reports a decreasing term only if the timestamps differ', () => {
    const text = log('a1 became follower at term 5', 'a1 became follower at term 3');
    expect(answer(text)).toEqual(['termFell']);
    expect(answer(text.replace(':11.', ':10.'))).toEqual([]);
  });

  it('reports a vote request as never sent only if the sender’s log rules it out', () => {
    const sender = (line: string): string => log(...starts('b1', 4), line, 'b1 became follower at term 5');
    const voter = log(...starts('a1', 4), votes);
    expect(answer(voter, sender('b1 became candidate at term 5'))).toEqual([]);
    expect(answer(voter, sender('b1 [term: 4] received a MsgVote message with higher term from c1 [term: 5]'))).toEqual(['noSend']);
  });

  it('parses a leadership transfer, an ignored vote request, a membership change and a snapshot', () => {
    const trace = importTexts(
      log(
        'a1 [term 2] starts to transfer leadership to b1',
        'a1 sent MsgTimeoutNow to b1 after received MsgAppResp',
        'a1 switched to configuration voters=(161 177)&&(161 193) learners=(5)',
        'a1 no leader at term 3; dropping proposal',
        'found conflict at index 4 [existing term: 2, conflicting term: 3]',
        'a1 [commit: 9] restored snapshot [index: 9, term: 3]',
      ),
      log(
        'b1 [logterm: 2, index: 3, vote: a1] ignored MsgVote from c1 [logterm: 2, index: 3] at term 2: lease is not expired (remaining ticks: 7)',
        'b1 [term 2] received MsgTimeoutNow from a1 and starts an election to get leadership.',
      ),
    );
    expect(describeMessages(trace, 'TimeoutNow')).toEqual(['n1.log:2 → n2.log:2']);
    expect(trace.messages[0]).toMatchObject({ type: 'RequestVote', term: null });
    expect(nodeStatesAfter(trace, 8)[0]).toMatchObject({ term: 3, voters: ['a1', 'b1', 'c1'], log: { last: 9 } });
    expect(trace.files[0]?.told).toBe(6);
  });
});

describe('raft-rs', () => {
  const log = (id: number) =>
    linesOf(
      (second, rest) => `[2024/07/09 16:25:${second}.108 +08:00] [INFO] [raft.rs:1362] ${rest} [term=6] [raft_id=${id}] [region_id=2]`,
    );
  const casts = (to: number, type: string): string =>
    `["[logterm: 5, index: 7, vote: 0] cast vote for ${to} [logterm: 5, index: 7] at term 6"] ["msg type"=${type}]`;

  it('doesn’t count a pre-vote that is logged as “cast vote” as a vote', () => {
    expect(answer(log(10)(casts(11, 'MsgRequestVote'), casts(12, 'MsgRequestPreVote')))).toEqual([]);
    expect(answer(log(10)(casts(11, 'MsgRequestVote'), casts(12, 'MsgRequestVote')))).toEqual(['twoVotes']);
  });

  it('expands a broadcast vote request into one message per voter', () => {
    const trace = importTexts(
      log(11)(
        '["broadcasting vote request"] [to="[10, 12]"] [log_index=7] [log_term=5] [type=MsgRequestVote]',
        '["received votes response"] [type=MsgRequestVoteResponse] [approvals=2] [rejections=0] [from=10] [vote=true]',
      ),
      log(10)(casts(11, 'MsgRequestVote')),
    );
    expect(describeMessages(trace, 'RequestVote')).toEqual(['n1.log:1 → n2.log:1', 'n1.log:1 → –']);
    expect(describeMessages(trace, 'RequestVoteReply')).toEqual(['n2.log:1 → n1.log:2']);
  });
});

it.each([
  'May 02 09:00:00.123 INFO became leader at term 2, term: 2, raft_id: 1',
  '2024-05-02T09:00:00.123456Z  INFO raft::raft: became leader at term 2 term=2 raft_id=1',
  '{"level":"INFO","caller":"raft.rs:1228","message":"became leader at term 2","time":"2024/05/02 09:00:00.123 +08:00","term":2,"raft_id":1}',
  'time="2024-05-02T09:00:00Z" level=info msg="1 became leader at term 2" module=raft',
  'I0502 09:00:00.123456      17 log.go:34] 1 became leader at term 2',
  'I240502 09:00:00.123456 123 vendor/go.etcd.io/etcd/raft/raft.go:785  [n1,s1,r7/1:/Table] 1 became leader at term 2',
])('finds leader and time in %s', (line) => {
  expect(answer(line)).toEqual(['1 leads 2']);
  expect(importTexts(line).events.get(0)?.time).toBeGreaterThan(1e11);
});

describe('hashicorp/raft', () => {
  const log = linesOf((second, message) => `2025-03-06T05:26:${second}.718Z [INFO]  agent.server.raft: ${message}`);
  const stands = (address: string, term = 2): string => `entering candidate state: node="Node at ${address} [Candidate]" term=${term}`;
  const wins = (address: string): string[] => [stands(address), `entering leader state: leader="Node at ${address} [Leader]"`];

  it('is found after more than 64 KB of other lines', () => {
    expect(answer('2025-03-06T05:00:00.000Z [INFO]  agent: Synced check\n'.repeat(2000) + log(...wins('10.0.0.1:8300')))).toEqual([
      '10.0.0.1:8300 leads 2',
    ]);
  });

  it('reports two leaders only within one cluster and product, and not for a duplicated log', () => {
    const [one, two] = [log(...wins('a:1')), log(...wins('b:1'))];
    expect(answer(one, two)).toContain('twoLeaders');
    expect(answer(one, log(...wins('a:2')))).toContain('twoLeaders');
    expect(answer(one, log(stands('b:1')), log(...wins('a:2')), log(stands('b:2')))).toEqual(['a:1 leads 2', 'a:2 leads 2']);
    expect(answer(one, two.replaceAll('agent.server', 'nomad'))).toEqual(['a:1 leads 2', 'b:1 leads 2']);
    expect(answer(log(...wins('[::]:1')), log(...wins('[::]:1')))).toEqual(['n1 leads 2']);
  });

  it('resolves server IDs to node addresses', () => {
    const trace = importTexts(
      log(
        stands('a:1'),
        'asking for vote: term=2 from=id-b address=b:1',
        'voting for self: term=2 id=id-a',
        'vote granted: from=id-a term=2 tally=1',
        'vote granted: from=id-b term=2 tally=2',
      ),
    );
    expect(trace.messages.map(({ from, to }) => `${from} ${to}`)).toEqual(['a:1 b:1', 'b:1 a:1']);
  });

  it('assigns a candidate its term only after it wins the pre-vote', () => {
    const trace = importTexts(log(stands('a:1', 7), stands('a:1', 7), 'pre-vote successful, starting election: term=7 tally=2'));
    expect(describeSpans(trace, 'a:1')).toEqual(['preCandidate null @1', 'candidate 7 @3']);
  });

  it('names a node after its file if its JSON log has no address', () => {
    const json = linesOf(
      (second, rest) => `{"@level":"info","@module":"storage.raft","@timestamp":"2025-03-06T05:26:${second}.718000Z","@message":${rest}}`,
    );
    expect(answer(json('"entering candidate state","node":{},"term":4', '"entering leader state","leader":{}'))).toEqual(['n1 leads 4']);
  });
});

describe.each(
  Object.entries({
    'history.txt': linesOf((_, operation) => operation),
    'jepsen.log': linesOf((second, operation) => `2024-05-02 09:00:${second},123{GMT}\tINFO\t[jepsen worker 0] jepsen.print: ${operation}`),
    'the console': linesOf((second, operation) => `INFO [2024-05-02 09:00:${second},123] jepsen worker 0 - jepsen.util ${operation}`),
  }),
)('a history from %s', (_, log) => {
  const writes = ['0\t:invoke\t:write\t1', '0\t:ok\t:write\t1'];
  const reads = (value: number): string[] => ['1\t:invoke\t:read\tnil', `1\t:ok\t:read\t${value}`];

  it('ignores a compare-and-set that failed with an error', () => {
    const fails = (error: string): string => log(...writes, '0\t:invoke\t:cas\t[1 2]', `0\t:fail\t:cas\t[1 2]${error}`);
    expect(answer(fails('\t[:no-leader "no leader"]'))).toEqual([]);
    expect(answer(fails(''))).toEqual(['notLinearizable']);
  });

  it('may start with one unknown initial value, and with writes in progress', () => {
    expect(answer(log(...reads(3), ...reads(4), '2\t:ok\t:write\t4'))).toEqual([]);
    expect(answer(log(...reads(3), ...reads(4)))).toEqual(['notLinearizable']);
    expect(answer(log(...writes, ...reads(3)))).toEqual(['notLinearizable']);
  });
});

it('parses a TiKV line whose source location was turned into a Markdown link', () => {
  const source = '[[raft.rs:12](http://raft.rs:12/)]';
  const line = `[2024/05/02 09:00:00.000 +00:00] [INFO] ${source} ["became leader at term 7"] [term=7] [raft_id=5] [region_id=2]\n`;
  expect(leadersAndViolations(importTexts(line))).toEqual(['5 leads 7']);
});
