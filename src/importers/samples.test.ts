import { describe, expect, it } from 'vitest';
import { nodeStatesAfter, checkResults, describeMessages, importSamples, describeSpans, verdictOf } from './read.testkit.ts';

const etcdText = importSamples('etcd-text/n1.log', 'etcd-text/n2.log', 'etcd-text/n3.log');

describe('three members of an etcd cluster, as text', () => {
  it('have lanes with roles and terms, and process lifetimes that end at the last line logged', () => {
    expect(etcdText.files.map(({ format, lineStarts, told }) => [format, lineStarts.length - 1, told])).toEqual([
      ['etcd', 220, 58],
      ['etcd', 129, 24],
      ['etcd', 156, 31],
    ]);
    expect(describeSpans(etcdText, 'n1')).toEqual([
      'null null @16',
      'follower 0 @17',
      'follower 1 @19',
      'candidate 2 @63',
      'leader 2 @69',
      'null 2 @101',
      'follower 2 @102',
      'follower 3 @127',
      'candidate 4 @158',
      'leader 4 @165',
      'follower 4 @185',
      'candidate 5 @189',
      'candidate 6 @194',
      'candidate 7 @199',
    ]);
    const lives = etcdText.lanes.find(({ label }) => label === 'n1')?.lives ?? [];
    expect(lives.map(({ until, end }) => [until.line, new Date(until.time ?? 0).toISOString(), end])).toEqual([
      [82, '2026-11-27T17:44:23.032Z', 'restart'],
      [220, '2026-11-27T17:44:43.627Z', 'file'],
    ]);
    expect(etcdText.warnings).toEqual([]);
  });

  it('have sent votes paired with their receipt, or left unpaired if none was logged', () => {
    expect(describeMessages(etcdText, 'RequestVoteReply')).toEqual([
      'n3.log:64 → n1.log:67',
      'n2.log:64 → –',
      'n2.log:80 → n3.log:84',
      'n3.log:120 → n1.log:163',
      'n2.log:97 → –',
    ]);
    // A receive is ordered after its send, even though whole-second timestamps can't show that.
    for (const { sent, received } of etcdText.messages) if (sent !== null && received !== null) expect(received).toBeGreaterThan(sent);
  });

  it('pass the five checks that their logs have data for', () => {
    expect(checkResults(etcdText)).toEqual({
      electionSafety: 3,
      oneVote: 11,
      monotoneTerm: 82,
      commitWithinLog: 4,
      receiveHasSend: 9,
    });
  });

  it('have a reconstructed state with only the entry terms that were logged', () => {
    const at = etcdText.events.findIndex(({ file, line }) => file === 0 && line === 163);
    const n1 = nodeStatesAfter(etcdText, at + 1)[etcdText.events.get(at)?.lane ?? -1];
    expect([n1?.role, n1?.term, n1?.vote, n1?.commit, n1?.log.last]).toEqual(['candidate', 4, 'bdae9bbc11dd390d', 8, 12]);
    expect([...(n1?.log.terms ?? [])]).toEqual([
      [3, 1],
      [9, 2],
      [12, 3],
    ]);
  });
});

it('reads etcd logs in zap’s JSON format', () => {
  const trace = importSamples('etcd-zap/n1.log', 'etcd-zap/n2.log', 'etcd-zap/n3.log');
  expect(trace.lanes.map(({ label }) => label).toSorted()).toEqual(['n1', 'n2', 'n3']);
  expect(checkResults(trace)).toEqual({
    electionSafety: 3,
    oneVote: 14,
    monotoneTerm: 95,
    commitWithinLog: 4,
    receiveHasSend: 11,
  });
  expect(trace.files.map(({ resolution }) => resolution)).toEqual([1, 1, 1]);
});

it('reads etcd’s TLA+ trace, including the terms of log entries', () => {
  const trace = importSamples('etcdTla.ndjson');
  expect(describeSpans(trace, '2')).toEqual(['follower 0 @10', 'follower 1 @13', 'candidate 2 @76', 'leader 2 @102']);
  const known = nodeStatesAfter(trace, trace.events.length);
  const leader = known[trace.lanes.findIndex(({ node }) => node === '2')]?.log;
  const follower = known[trace.lanes.findIndex(({ node }) => node === '3')]?.log;
  expect([leader?.terms.get(6), follower?.terms.get(6), follower?.terms.get(1)]).toEqual([2, 2, undefined]);
  expect(checkResults(trace)).toMatchObject({ electionSafety: 1, oneVote: 5, commitWithinLog: 300 });
  expect(trace.messages.filter(({ sent }) => sent === null)).toEqual([]);
});

it('reads hashicorp/raft logs with one file per node', () => {
  const trace = importSamples('hashicorp/server1.log', 'hashicorp/server2.log', 'hashicorp/server3.log');
  expect(describeSpans(trace, 'server3')).toEqual(['null null @1', 'follower null @2', 'candidate 3 @6', 'follower null @11']);
  expect(describeSpans(trace, 'server1').slice(2, 5)).toEqual(['candidate 2 @4', 'leader 2 @9', 'follower null @38']);
  expect(checkResults(trace)).toEqual({ electionSafety: 3, oneVote: 13, monotoneTerm: 27 });
});

it('reads the lab’s pretty-printed log, with each test as a separate cluster', () => {
  const trace = importSamples('lab.log');
  expect(trace.clusters.map(({ title, passed }) => [title, passed])).toEqual([
    ['1. election after network failure', true],
    ['2. basic agreement', false],
  ]);
  expect(describeSpans(trace, 'S0').slice(0, 4)).toEqual(['null null @2', 'candidate 1 @5', 'leader 1 @12', 'follower 2 @19']);
  expect(checkResults(trace)).toEqual({ electionSafety: 3, oneVote: 4, monotoneTerm: 12 });
});

it('finds the smallest non-linearizable part of a Jepsen history', () => {
  const trace = importSamples('jepsen.log');
  expect(trace.operations).toHaveLength(79);
  const verdict = verdictOf(trace, 'linearizability');
  const found = verdict?.result === 'violated' ? verdict.found[0] : undefined;
  const history = found?.kind === 'notLinearizable' ? found.history : undefined;
  expect(history).toMatchObject({ line: 44, of: 22, isSmallest: true });
  expect(history?.part.map((id) => [trace.operations[id]?.asked.line, trace.operations[id]?.answered?.line])).toEqual([
    [32, 34],
    [39, 41],
    [42, 44],
  ]);
  expect(history?.held.at(-1)).toEqual({ line: 43, values: ['1'] });
});
