// Tests with made-up lines. src/testing/recordedSystems.test.ts has the tests with logs of real servers.
import { describe, expect, it } from 'vitest';
import { checkResults, importNamedTexts, importTexts, leadersAndViolations, loadExcerpts, verdictOf } from '../read.testkit.ts';

const excerpts = new Map(loadExcerpts('otherLoggers.txt').get('other-systems'));
const excerptOf = (format: string): string => excerpts.get(`other-systems/${format}.log`) ?? '';
const found = (...texts: string[]): string[] => leadersAndViolations(importTexts(...texts));

it.each([
  ['kafka', ['1 leads 4', '2 leads 5']],
  ['keeper', ['2 leads 5']],
  ['mongodb', ['n2 leads 5']],
  ['nats', ['n2 leads null']],
  ['rabbitmq', ['rabbit@n1 leads 4', 'n2 leads 5']],
])('reads an election of %s, plain and wrapped', (format, leaders) => {
  const wrappers = [
    (line: string) => line,
    (line: string) => `n2  | ${line}`,
    (line: string) => `n2 server ${line}`,
    (line: string) => `[pod/n2/server] 2026-06-01T12:00:00.000Z ${line}`,
    (line: string) => `Jun  1 12:00:00 n2 server[7]: ${line}`,
    (line: string) => JSON.stringify({ log: `${line}\n` }),
  ];
  for (const wrap of wrappers) {
    const trace = importNamedTexts([['n2.log', excerptOf(format).replaceAll(/.+/g, wrap)]]);
    expect([trace.files[0]?.format, trace.warnings, leadersAndViolations(trace)]).toEqual([format, [], leaders]);
    expect(new Date(trace.files[0]?.last ?? 0).toJSON()).toContain('2026-06-01T12:00:12');
  }
});

it('withholds the verdicts that a system’s logs can’t support', () => {
  expect(checkResults(importTexts(excerptOf('nats')))).toEqual({});
  const fallen = excerptOf('mongodb').replace('"newTerm":5', '"newTerm":6');
  expect(verdictOf(importTexts(fallen), 'monotoneTerm')).toMatchObject({ result: 'unasked', why: 'notForSystem' });
  expect(found(fallen, excerptOf('kafka'))).not.toContain('termFell');
});

it('leaves the term of an election win unknown if its line was filtered out, instead of using an earlier term', () => {
  expect(found(excerptOf('keeper').replace(/.*VOTE INIT.*\n/, ''))).toEqual(['n1 leads null']);
});

it.each([
  ['keeper', (text: string) => text.replace('my id 2', 'my id 3')],
  ['mongodb', (text: string) => text],
])('finds two leaders of one term in %s, but not in a copy of one log', (format, asOther) => {
  const text = excerptOf(format);
  expect(found(text, asOther(text).replaceAll(':12.', ':13.'))).toContain('twoLeaders');
  expect(found(text, text)).not.toContain('twoLeaders');
});

describe('RabbitMQ', () => {
  const line = (seconds: number, text: string): string => `2026-06-01 12:00:${seconds}.000000+00:00 [info] <0.6.0> ${text}\n`;
  const queue = (seconds: number, text: string, name = 'q'): string => line(seconds, `queue '${name}' in vhost '/': ${text}`);
  const wins = (seconds: number, term: number, name = 'q'): string =>
    queue(seconds, `candidate -> leader in term: ${term} machine version: 5`, name);
  const follows = (seconds: number, host: string, term: number): string =>
    queue(seconds, `detected a new leader {'%2F_q','rabbit@${host}'} in term ${term}`);

  it('checks each queue on its own', () => {
    expect(found(wins(10, 4), wins(11, 4))).toContain('twoLeaders');
    expect(found(wins(10, 4), wins(11, 4, 'other'))).not.toContain('twoLeaders');
  });

  it('starts the terms over for a queue that is declared again', () => {
    expect(found(wins(10, 1), wins(11, 1))).not.toContain('twoLeaders');
    expect(found(wins(10, 2) + wins(20, 1), wins(30, 2))).not.toContain('twoLeaders');
  });

  it('reports no lost leader for a deleted queue', () => {
    const text = wins(10, 1) + queue(11, 'leader -> terminating_leader in term: 1') + line(30, 'SIGTERM received - shutting down');
    expect(importTexts(text).why[0]?.changes).toEqual([]);
  });

  it('doesn’t report a dead leader as the leader of the next term', () => {
    const lost = queue(20, 'Leader monitor down with noconnection, setting election timeout');
    expect(found(follows(10, 'a', 4) + lost + follows(20, 'a', 5))).toEqual(['rabbit@a leads 4']);
  });

  it('trusts the winner’s log over a follower that names another leader', () => {
    expect(found(line(10, ' node           : rabbit@a') + wins(11, 5), follows(11, 'b', 5))).toEqual(['rabbit@a leads 5']);
  });

  it('infers a log’s node from the election that it won, with a warning', () => {
    const trace = importTexts(wins(10, 4), follows(10, 'mq-a.local', 4));
    expect([leadersAndViolations(trace), trace.warnings]).toMatchObject([
      ['rabbit@mq-a.local leads 4'],
      [{ kind: 'writerInferred', file: 0 }],
    ]);
    expect(verdictOf(trace, 'electionSafety')).toMatchObject({ result: 'holds', isPartial: true });
  });

  it('identifies a log by the name of its host', () => {
    const trace = importTexts(wins(10, 4), follows(40, 'n1.local', 4));
    expect([leadersAndViolations(trace), trace.warnings]).toEqual([['rabbit@n1.local leads 4'], []]);
  });
});

it('reports a lost leader when a NATS stream has no quorum', () => {
  const { why } = importTexts(
    "[7] 2026/06/01 12:00:00.000000 [INF] JetStream cluster new stream leader for 'A > orders'\n" +
      "[7] 2026/06/01 12:09:00.000000 [WRN] JetStream cluster stream 'A > orders' has NO quorum, stalled\n",
  );
  expect(why[0]?.changes).toMatchObject([{ from: expect.any(String) as string, to: null }]);
});
