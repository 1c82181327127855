import { describe, expect, it } from 'vitest';
import { linesToInspect } from '../../importers/checks/coverage.ts';
import { overallLogOutcome } from '../../importers/checks/coverage.ts';
import { sourceLineOf } from '../../importers/lines.ts';
import { importNamedTexts } from '../../importers/read.testkit.ts';
import { LiveFindingTracker } from '../../importers/live/findingTracker.ts';
import { MAX_LIVE_LINE_BYTES } from '../../importers/live/growingFile.ts';
import {
  encode,
  etcdLine,
  explainedChanges,
  linesOf,
  newLiveLogs,
  retainedTexts,
  sampleTexts,
  START_MS,
  TWO_LEADERS,
  violationKinds,
} from './live.testkit.ts';
import { onlyInFullTier } from '../sweep.ts';

const routineLine = (ms: number): string => etcdLine(ms, `served request ${ms}`, 'v3rpc/interceptor.go:1');

describe('live log lines', () => {
  it('lose the NUL bytes that a truncation left before them', () => {
    const logs = newLiveLogs();
    logs.open('stdin').write(encode(`==> a <==\none\n${'\0'.repeat(2 * MAX_LIVE_LINE_BYTES)}two\n`));
    expect(retainedTexts(logs)).toEqual([['a', 'one\ntwo\n']]);
  });

  it('are reassembled across tail’s file headers when fed byte by byte', () => {
    const logs = newLiveLogs();
    const input = logs.open('stdin');
    for (const byte of encode('==> a <==\none\ntw\n==> b <==\n= é\n\n==> a <==\no\nthr')) input.write(Uint8Array.of(byte));
    expect(Object.fromEntries(retainedTexts(logs))).toEqual({ a: 'one\ntwo\n', b: '= é\n' });
    input.end();
    expect(retainedTexts(logs)[0]).toEqual(['a', 'one\ntwo\nthr']);
  });

  it('are skipped and counted if they are too long or truncated', () => {
    const logs = newLiveLogs();
    const input = logs.open('a');
    input.write(encode(`${'x'.repeat(MAX_LIVE_LINE_BYTES)}\none\ntw`));
    input.restart();
    input.write(encode('three\n'));
    expect(retainedTexts(logs)).toEqual([['a', 'one\nthree\n']]);
    expect(logs.status).toMatchObject({ receivedLines: 4, unreadLines: 2 });
  });

  it('cause no noSend violation if a truncated line could be the missing send', () => {
    const logs = newLiveLogs();
    const input = logs.open('a');
    const send = (t: number): string => `@raft {"t":${t},"n":"a","send":{"id":${t},"to":"b","type":"AppendEntries","term":1}}\n`;
    const receive = (t: number): string => `@raft {"t":${t},"n":"b","recv":{"id":${t},"from":"a","type":"AppendEntries","term":1}}\n`;
    const start = '@raft {"t":0,"n":"a","term":0}\n';
    input.write(encode(start + send(1) + receive(1) + send(2).slice(0, 20)));
    input.restart();
    input.write(encode(receive(2) + send(9000)));
    input.end();
    expect(violationKinds(logs.check())).toEqual([]);
    const whole = newLiveLogs();
    const uncut = whole.open('a');
    uncut.write(encode(start + send(1) + receive(1) + receive(2) + send(9000)));
    uncut.end();
    expect(violationKinds(whole.check())).toEqual(['noSend']);
  });
});

it.each([
  ['newRaft a1 [peers: [], term: 6, commit: 3, applied: 0, lastindex: 3, lastterm: 2]', []],
  ['a1 is starting a new election at term 6', ['termFell']],
])('a lower term is undecided until the next line: %s', (next, violations) => {
  const logs = newLiveLogs();
  const input = logs.open('n1.log');
  input.write(encode(etcdLine(START_MS, 'a1 became candidate at term 7') + etcdLine(START_MS + 9000, 'a1 became follower at term 6')));
  const { trace, verdicts } = logs.check();
  expect(verdicts).toContainEqual(expect.objectContaining({ check: 'monotoneTerm', result: 'undecided' }));
  expect(verdicts.flatMap((verdict) => linesToInspect(trace, verdict)).map(({ line }) => line)).toEqual([1, 2]);
  input.write(encode(etcdLine(START_MS + 9001, next)));
  expect(violationKinds(logs.check())).toEqual(violations);
});

describe('@raft lines of one node', () => {
  const line = (t: number, fields: object, n = 'a'): string => `@raft ${JSON.stringify({ t, n, ...fields })}\n`;
  const fall = line(1, { commit: 5 }) + line(3, { commit: 0 });
  const otherLeader = line(1, { role: 'leader', term: 1 }, 'b');
  const later = line(9000, {});

  it.each([
    ['a restart', fall, line(2, { start: true }), 'commitFell'],
    ['a new term', otherLeader + line(1, { term: 1 }) + line(3, { role: 'leader' }), line(2, { term: 2 }), 'twoLeaders'],
    ['the term of a vote', line(1, { term: 1, vote: 'a' }) + line(3, { vote: 'b' }), line(2, { term: 2 }), 'twoVotes'],
  ])('violate a rule only if %s never arrives', (_, early, late, kind) => {
    const violationsAfter = (text: string, ends: boolean): string[] => {
      const logs = newLiveLogs();
      const input = logs.open('a');
      input.write(encode(early + text));
      if (ends) input.end();
      return violationKinds(logs.check());
    };
    expect([violationsAfter('', false), violationsAfter(late + later, false), violationsAfter(late, true)]).toEqual([[], [], []]);
    expect([violationsAfter('', true), violationsAfter(later, false), violationsAfter(later + late, true)]).toEqual([[kind], [], []]);
  });

  it.each([1, undefined])('wait for the end of the input if every t is %s', (t) => {
    const logs = newLiveLogs();
    const input = logs.open('a');
    input.write(encode(line(0, { t, commit: 5 }) + line(0, { t, commit: 0 }) + later));
    expect(violationKinds(logs.check())).toEqual([]);
    input.end();
    expect(violationKinds(logs.check())).toEqual(['commitFell']);
  });

  it.each([
    ['twoLeaders', otherLeader + line(2, { role: 'leader', term: 1 }), false],
    ['commitFell', fall + later, true],
  ])('show %s although unrelated lines are out of order', (kind, text, ends) => {
    const logs = newLiveLogs();
    const input = logs.open('a');
    input.write(encode(line(0.5, {}) + line(0, {}) + text));
    if (ends) input.end();
    expect(violationKinds(logs.check())).toEqual([kind]);
  });

  it('keep a violation that is discarded while it waits for late lines', () => {
    const logs = newLiveLogs({ lines: 50, bytes: 1e6 });
    logs.open('a').write(encode(fall + line(4, {}, 'b').repeat(60)));
    expect(logs.status.discardedViolations).toEqual(['monotoneCommit']);
  });
});

describe('the live log buffer', () => {
  it('stays bounded over a quiet day, and keeps the explanation of an earlier outage', () => {
    const files = sampleTexts('etcd-faults/frozen');
    const logs = newLiveLogs({ lines: 4000, bytes: 1e6 });
    const inputs = files.map(([name]) => logs.open(name));
    files.forEach(([, text], i) => inputs[i]?.write(encode(text)));
    for (let ms = 0; ms < 86_400_000; ms += 30_000) for (const input of inputs) input.write(encode(routineLine(START_MS + ms)));
    expect(retainedTexts(logs).flatMap(([, text]) => linesOf(text)).length).toBeLessThanOrEqual(4000);
    expect(logs.status.discardedLines).toBe(0);
    const { trace, verdicts } = logs.check();
    expect(explainedChanges({ trace })).toEqual(explainedChanges({ trace: importNamedTexts(files) }));
    expect(overallLogOutcome(trace, verdicts)).toBe('partial');
  });

  onlyInFullTier(it)('keeps enough connection errors to show one long absence', () => {
    const files = sampleTexts('etcd-faults/frozen').map(([name, text], i, all) => {
      const peer = /(\w+) became/.exec(all[2]?.[1] ?? '')?.[1];
      const error = (ms: number): string => etcdLine(ms, `failed to dial ${peer} on stream Message (i/o timeout)`, 'rafthttp/stream.go:1');
      const later = Array.from({ length: 1800 }, (_, second) => (i === 2 ? routineLine : error)(START_MS + 1000 * second));
      return [name, text + later.join('')] as const;
    });
    const logs = newLiveLogs({ lines: 5000, bytes: 1e7 });
    for (const [name, text] of files) logs.open(name).write(encode(text));
    const [followed, atOnce] = [logs.check().trace, importNamedTexts(files)].map(({ why }) =>
      why[0]?.memberStates.map(({ state }) => state),
    );
    expect(logs.status.summarisedLines).toBeGreaterThan(0);
    expect(followed).toEqual(atOnce);
  });

  it('preserves the original line numbers', () => {
    const logs = newLiveLogs({ lines: 200, bytes: 1e6 });
    const input = logs.open('n1.log');
    input.write(encode(etcdLine(START_MS, 'a1 became follower at term 1')));
    for (let i = 1; i < 500; i += 1) input.write(encode(routineLine(START_MS + i)));
    input.write(encode(etcdLine(START_MS + 500, 'a1 became leader at term 2')));
    const { events, files } = logs.check().trace;
    expect(events.map((event) => sourceLineOf(files, event))).toEqual([1, 501]);
  });

  it.each([
    { lines: 100, bytes: 1e6 },
    { lines: 1e6, bytes: 10_000 },
  ])('stays within %o in endless elections, and no finding is lost or repeated', (limits) => {
    const logs = newLiveLogs(limits);
    const tracker = new LiveFindingTracker();
    const reported: unknown[] = [];
    logs.onDiscard = (checked) => reported.push(...tracker.flush(checked).map((each) => ('change' in each ? each.change.term : each.kind)));
    const input = logs.open('stdin');
    input.write(encode(TWO_LEADERS));
    const terms = Array.from({ length: 300 }, (_, i) => i + 5);
    for (const term of terms)
      input.write(encode(etcdLine(START_MS + 5000 * term, `${term % 2 ? 'a1' : 'b2'} became leader at term ${term}`)));
    logs.onDiscard(logs.check());
    expect(logs.check().trace.events.length).toBeLessThanOrEqual(100);
    expect(logs.status.discardedChanges + explainedChanges(logs.check()).length).toBe(terms.length);
    expect(logs.status.discardedViolations).toEqual(['electionSafety']);
    expect(reported.filter((each) => typeof each === 'number' && each > 4)).toEqual(terms);
    expect(reported.filter((each) => each === 'violation')).toHaveLength(1);
  });
});

it('a leader change is reported once stable for 500 ms, and again only if its explanation changes', () => {
  const logs = newLiveLogs();
  const tracker = new LiveFindingTracker();
  const kindsAt = (now: number): string[] => tracker.confirmed(logs.check(), now).map(({ kind }) => kind);
  const files = sampleTexts('etcd-faults/frozen');
  const frozen = `${importNamedTexts(files).why[0]?.changes[0]?.from}.log`;
  for (const [name, text] of files) if (name !== frozen) logs.open(name).write(encode(text));
  expect([0, 499, 500, 5000].map(kindsAt)).toEqual([[], [], ['leader', 'change'], []]);
  for (const [name, text] of files) if (name === frozen) logs.open(name).write(encode(text));
  expect([6000, 6500, 9000].map(kindsAt)).toEqual([[], ['update'], []]);
});
