/** Compares the answers for real logs with what was done, where a member's lines mislead because it was frozen, leaving or no voter. */
import { expect, it } from 'vitest';
import { assertDefined } from '../../base/assert.ts';
import { importNamedTexts, loadExcerpts } from '../../importers/read.testkit.ts';
import { lostLeaderWords as words } from './lostLeader.ts';

const recordings = loadExcerpts('witnesses.txt');

function explain(name: string, without?: string, edit = (text: string): string => text) {
  const files = assertDefined(recordings.get(name), name).filter(([file]) => file !== `${name}/${without}.log`);
  const report = assertDefined(importNamedTexts(files.map(([file, text]) => [file, edit(text)])).why[0], 'a report');
  const change = assertDefined(report.changes.at(-1), 'a change');
  return { report, change, questions: words.questions(report, change) };
}

it('a follower that froze with its leader for 20 s doesn’t date the loss, and wasn’t cut off', () => {
  const { report } = explain('nomadTwoFrozen');
  expect(words.headline(report)).toContain('No node led for 18 to 21 s.');
  expect(words.headline(report)).toContain('n2 was not answering');
});

it('without the frozen leader’s log, the range allows for both a freeze and a partition', () => {
  const { change } = explain('nomadTwoFrozen', 'n1');
  expect(words.gap(change)).toBe('up to 21 s');
  expect(change.delay?.certain).toBe(false);
});

it('gossip names the successor of a killed leader', () => {
  expect(explain('consulKilled').change).toMatchObject({ from: 'n1', to: 'n3' });
});

it('a leader that hears of its successor on waking after 7.7 s doesn’t show a short outage', () => {
  const { change } = explain('consulLeaderFrozen');
  expect(change.to).toBe('n3');
  expect(change.withoutLeaderMs?.[1]).toBeGreaterThan(7700);
});

it('the timeout of a leaving server doesn’t date a later outage of 25 s', () => {
  const { change } = explain('consulLeftThenFrozen');
  expect(change.withoutLeaderMs?.[0]).toBeLessThan(25_000);
  expect(change.withoutLeaderMs?.[1]).toBeGreaterThan(25_000);
  expect(change.to).toBe('n2');
});

it('a non-voter isn’t among the nodes that were left for an election', () => {
  expect(explain('nomadNonVoter').questions[1]?.answer).toContain('two of three nodes. n2 was alone');
});

it('the count of voters is an assumption in NATS, where n2 was removed without a line', () => {
  expect(explain('natsReplaced').questions[1]?.answer).toContain('if the voters were n1, n2, n3 and n4. n4 was probably alone');
});

it('a follower that keeps switching between two leaders shows that both led', () => {
  const { report } = explain('natsTwoLeaders');
  expect(words.headline(report, report.changes[0])).toBe(
    'n2 and n4 probably both acted as the leader for about 3.1 s: n3 kept switching between them.',
  );
  expect(words.summary(report)).toContain('lost once');
  expect(words.summary(explain('natsTwoLeaders', 'n3').report)).not.toContain('both acted');
});

it('a server that has rejoined is no longer leaving', () => {
  expect(explain('consulRejoined').report.details.map(words.statement).join(' ')).not.toMatch(/leaving|two voters|had left/);
});

it('the lines of a later restart don’t say why the leader went', () => {
  const citesWait = (edit?: (text: string) => string): boolean[] =>
    explain('natsReplaced', undefined, edit).questions.map(({ statements }) => statements.some(({ kind }) => kind === 'noConnections'));
  expect(citesWait()).toEqual([false, false]);
  // A wait for routes that lasts beyond the first second is no routine, and may explain the delay.
  expect(citesWait((text) => text.replace('13:44:31.260243', '13:44:32.260243'))).toEqual([false, true]);
});

it('a server that died before the leader won isn’t blamed for its loss', () => {
  expect(explain('natsReplaced', 'n3').change.who).not.toContain('n1');
});

it('the timeouts that an etcd follower finds on waking aren’t the fault of the only member that ran', () => {
  const { report } = explain('etcdTwoFrozen');
  const absent = report.memberStates.filter(({ state }) => state !== 'up' && state !== 'unknown');
  // The recording ends with the kill of n1.
  expect(absent.map(({ member, state }) => `${member} ${state}`).toSorted()).toEqual(['n1 down', 'n1 frozen', 'n2 frozen']);
});
