/** Checks the reports on etcd 3.5, which reports a hanging connection late or never. Each recording is named after its faults. */
import { expect, it } from 'vitest';
import { importNamedTexts, loadExcerpts } from '../../importers/read.testkit.ts';
import { lostLeaderWords } from './lostLeader.ts';

const recordings = loadExcerpts('etcdSilentConnections.txt');
const changesOf = (name: string) => importNamedTexts(recordings.get(name) ?? []).why[0]?.changes;

it('blames a lost majority on the crash just before it, and not on an earlier freeze', () => {
  expect(changesOf('freeze-follower-then-kill-follower')).toMatchObject([{ cause: 'ended', who: ['n3'] }]);
});

it('finds a partition although old heartbeats arrive when it heals', () => {
  expect(changesOf('kill-leader-then-partition-follower')).toMatchObject([{ cause: 'ended' }, { cause: 'network', certain: false }]);
});

it('doesn’t blame the timeout for elections that a stop caused', () => {
  expect(changesOf('freeze-leader-then-stop-leader')?.[0]?.cause).toBe('unknown');
});

it('dates a follower’s partition by its first timeout, long before any connection error', () => {
  const { why } = importNamedTexts(recordings.get('partition-follower') ?? []);
  expect(why.map((report) => lostLeaderWords.summary(report)).join()).toContain('n1 kept running, but was cut off.');
  const cut = why[0]?.memberStates.filter(({ state }) => state === 'unreachable');
  expect(cut?.map(lostLeaderWords.absence)).toEqual(['n1 was cut off for at least 42 s']);
});
