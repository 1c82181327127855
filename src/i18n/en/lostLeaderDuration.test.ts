/** Checks the time without a leader in real logs that show little or nothing of a freeze. */
import { expect, it } from 'vitest';
import { assertDefined } from '../../base/assert.ts';
import { importNamedTexts, loadExcerpts } from '../../importers/read.testkit.ts';
import { lostLeaderWords as words } from './lostLeader.ts';

function explain(collection: string, name: string, logs: RegExp, edit = (text: string) => text) {
  const files = assertDefined(loadExcerpts(collection).get(name), name).filter(([file]) => logs.test(file));
  return assertDefined(importNamedTexts(files.map(([file, text]) => [file, edit(text)])).why[0], 'a report');
}

const withoutSigns = (text: string): string => text.replaceAll(/^.*(heartbeat on time|i\/o timeout|took too long|ignored Msg).*\n/gm, '');

it.each([
  ['two-frozen', /n2/, 11, 'etcdLostMajority.txt'],
  ['etcdTwoFrozen', /n[12]/, 17, 'witnesses.txt'],
  ['followersFrozen', /n[12]/, 5, 'etcdIncidents.txt'],
  ['freeze-leader-then-freeze-leader', /n1/, 10, 'etcdFaultPairs.txt'],
  ['freeze-follower-then-partition-leader', /n1/, 3, 'etcdFaultPairs.txt'],
])('%s may have lasted longer than %s shows without signs of the freeze', (name, logs, term, collection) => {
  const report = explain(collection, name, logs, withoutSigns);
  expect(
    words.headline(
      report,
      report.changes.find((change) => change.term === term),
    ),
  ).toContain('or longer if');
});

it.each([
  ['all logs are there', 'two-frozen', /log/, 'etcdLostMajority.txt'],
  ['the leader measured its freeze', 'etcdTwoFrozen', /n[13]/, 'witnesses.txt'],
  ['closed connections date the loss', 'freeze-follower-then-kill-leader', /n2/, 'etcdFaultPairs.txt'],
])('gives a plain range if %s', (_, name, logs, collection) => {
  expect(words.headline(explain(collection, name, logs))).not.toContain('or longer');
});

it('doesn’t date the loss by a frozen leader that steps down on waking', () => {
  const [change] = explain('witnesses.txt', 'nomadTwoFrozen', /n1/).changes;
  expect(change?.withoutLeaderMs?.[1]).toBeGreaterThan(18_000);
});

it('doesn’t blame the followers of such a leader', () => {
  expect(explain('restarts.txt', 'leaderFrozen', /n1/).changes[0]?.missing).toEqual([]);
});

it('isn’t certain that a member came back if the leader may have been frozen', () => {
  const { changes } = explain('etcdLostMajority.txt', 'two-frozen', /n2/, withoutSigns);
  expect(changes).toMatchObject([{ certain: false, rivals: ['stalled', 'network'] }]);
});

it('doesn’t limit the outage by an election that a member read on waking', () => {
  expect(words.headline(explain('etcdFaultPairs.txt', 'freeze-follower-then-stop-leader', /n1/))).toContain('or longer if');
});

it.each(['partition-follower-then-freeze-leader', 'partition-follower-then-stop-follower'])('counts %s from the second fault', (name) => {
  const [least] = explain('etcdFaultPairs.txt', name, /n[12]/).changes[0]?.withoutLeaderMs ?? [];
  expect(least).toBeGreaterThan(7000);
  expect(least).toBeLessThan(11_000);
});

it('labels an upper bound with its condition', () => {
  const { changes } = explain('etcdFaultPairs.txt', 'freeze-follower-then-partition-leader', /n1/);
  expect(changes.map(words.gap)).toEqual(['up to 5.8 s unless noticed late']);
});
