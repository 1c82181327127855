/** Checks that healthy logs are neither repaired nor called damaged. */
import { expect, it } from 'vitest';
import { checkResults, importTexts } from './read.testkit.ts';

const read = (lines: readonly string[]) => importTexts(`${lines.join('\n')}\n`);
const labels = (lines: readonly string[]): string[] => read(lines).lanes.map(({ label }) => label);
const etcd = (message: string): string => `2026-11-27 17:44:46.328000 I | ${message}`;
const wins = [2, 3, 4, 5, 6, 7, 8].map((term) => etcd(`raft: a1a1a1a1a1a1a1a1 became leader at term ${term}`));
const withEach = (extra: string): string[] => wins.flatMap((line) => [line, extra]);

it.each([
  ['&lt;', '<'],
  ['a\u00A0b', 'a b'],
])('keeps the values %s and %s apart', (written, seen) => {
  expect(labels([written, seen].map((n) => `@raft {"n":"${n}"}`)).toSorted()).toEqual([written, seen].toSorted());
  const history = Object.entries({ write: written, read: seen }).flatMap(([f, value]) =>
    ['invoke', 'ok'].map((type) => `{:process 0, :type :${type}, :f :${f}, :value "${value}"}`),
  );
  expect(checkResults(read(history))).toMatchObject({ linearizability: [{ kind: 'notLinearizable' }] });
});

it('repairs an @raft line whose syntax was converted', () => {
  expect(labels(['@raft {“n”:“a”}', '@raft\u00A0{"n":"b"}', '@raft {&quot;n&quot;:&quot;c&quot;}'])).toEqual(['a', 'b', 'c']);
});

it.each(
  Object.entries({
    banners: withEach('='.repeat(75)),
    'empty last fields': withEach(`${etcd('auth: ').padEnd(70, 'x')} id=`),
    'Erlang binaries': withEach(etcd(`auth: ${'x'.repeat(80)} <<"q">>`)),
    'objects in angle brackets': withEach(etcd(`auth: ${'x'.repeat(80)} <Peer at 0x1>`)),
    arrows: withEach(etcd(`auth: ${'x'.repeat(80)} =>`)),
    'a very long line that quotes others': [etcd('auth: said ').repeat(2000), ...wins],
    'a progress display': wins.map((line) => `${line}\r\u001B[K50%`),
  }),
)('reads a log with %s', (_, lines) => {
  const { events, warnings } = read(lines);
  expect([events.length, warnings]).toEqual([wins.length, []]);
});

it('keeps a node name that looks like etcd’s level', () => {
  expect(labels(wins.map((line) => `E | app: ${line}`))).toEqual(['E']);
});

it('doesn’t apply a ticket’s table to the log below it', () => {
  const ticket = ['Some prose.\n'.repeat(7), '| when | message |', '| --- | --- |', '| today | down |'];
  expect(labels([...ticket, ...wins.map((line) => `cp-0 | ${line}`)])).toEqual(['cp-0']);
});

it('doesn’t name a node after labels that have no host', () => {
  expect(labels(['labels,message', ...wins.map((line) => `production,${line}`)])).toEqual(labels(wins));
});

it('doesn’t take an operation’s result for Splunk’s record', () => {
  const history = ['invoke', 'ok'].map((type) => JSON.stringify({ process: 0, type, f: 'write', value: 1, result: { message: 'done' } }));
  expect(read(history).files).toMatchObject([{ format: 'jepsen', told: 2 }]);
});
