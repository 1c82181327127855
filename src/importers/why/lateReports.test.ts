/** Compares the outages that some logs of a real etcd cluster show with those in all of its logs. */
import { expect, it } from 'vitest';
import { assertDefined } from '../../base/assert.ts';
import { importNamedTexts, loadExcerpts } from '../read.testkit.ts';

it.each([
  ['followersFrozen', 'n3', 5, 'etcdIncidents.txt'],
  ['lateTransfer', 'n2', 6, 'etcdIncidents.txt'],
  ['killed-without-leader', 'n2', 13, 'etcdLostMajority.txt'],
  ['freeze-follower-then-kill-follower', 'n2', 3, 'etcdSilentConnections.txt'],
  ['kill-leader-then-partition-follower', 'n1', 4, 'etcdSilentConnections.txt'],
  ['etcdTwoFrozen', 'n[13]', 17, 'witnesses.txt'],
  ['earlierTermWon', 'n3', 3, 'etcdMaintenance.txt'],
  ['earlierTermWon', 'n3', 4, 'etcdMaintenance.txt'],
])('%s without %s has a true range for the outage before term %i', (name, missing, term, collection) => {
  const all = assertDefined(loadExcerpts(collection).get(name), name);
  const [whole, part] = [all, all.filter(([file]) => !new RegExp(`/${missing}`).test(file))].map((files) =>
    importNamedTexts(files).why[0]?.changes.find((change) => change.term === term),
  );
  const [least, most] = assertDefined(whole?.withoutLeaderMs, 'a range');
  expect(part?.withoutLeaderMs?.[0]).toBeLessThanOrEqual(most);
  expect(part?.withoutLeaderMs?.[1]).toBeGreaterThanOrEqual(least);
  expect(part?.wanted).toBe(false);
});

it('keeps the exact time if a killed leader restarts and asks for votes at once', () => {
  const [report] = importNamedTexts(loadExcerpts('etcdMaintenance.txt').get('earlierTermWon') ?? []).why;
  expect(report?.changes[0]?.withoutLeaderMs).toEqual([2221, 2221]);
});
