/** A restart shows that a process ended, but not when. Checks that it makes `ended` certain only if a line dates the end to the loss. */
import { describe, expect, it } from 'vitest';
import { assertDefined } from '../../base/assert.ts';
import { importNamedTexts, loadExcerpts } from '../../importers/read.testkit.ts';
import { lostLeaderWords as words } from './lostLeader.ts';
import { openQuestion } from './lostLeaderQuestions.ts';

function explain(name: string, logs = /log/, collection = 'etcdLateRestarts.txt') {
  const files = assertDefined(loadExcerpts(collection).get(name), name).filter(([file]) => logs.test(file));
  return assertDefined(importNamedTexts(files).why[0], 'a report');
}

// n1 was frozen, killed 20 s after n2 had replaced it, and restarted.
describe('a frozen leader that is killed later', () => {
  it('stopped answering', () => {
    const report = explain('leaderFrozen');
    expect(report.changes).toMatchObject([{ cause: 'stalled', certain: false, rivals: ['network', 'ended'], who: ['n1'] }]);
    expect(words.headline(report)).toContain(
      'n1 stopped answering and restarted later, which fits a frozen machine, a network failure or a loss of power.',
    );
    expect(openQuestion(report, report.changes[0])?.command).toBe('vmstat 1');
  });

  it('can’t be told from a killed one by its own log', () => {
    expect(explain('leaderFrozen', /n1/).changes).toMatchObject([{ cause: 'ended', certain: false, rivals: ['stalled', 'network'] }]);
  });
});

// n1 and n2 were frozen, killed 0.5 s after n3 had stepped down, and restarted.
it('doesn’t blame a lost majority on processes that ended after it', () => {
  expect(explain('followersFrozen').changes).toMatchObject([{ cause: 'stalled', certain: false, rivals: ['network'] }]);
});

// n3 was killed, and restarted 5 s later.
it.each([/log/, /n[13]/, /n[23]/])('is certain of a kill whose closed connections are in %s', (logs) => {
  expect(explain('leaderKilled', logs).changes).toMatchObject([{ cause: 'ended', certain: true, who: ['n3'] }]);
});

it('is certain of a restart that came before a running follower missed the leader', () => {
  expect(explain('termWonTwice', /log/, 'etcdMaintenance.txt').changes[0]).toMatchObject({ cause: 'ended', certain: true, who: ['n2'] });
});

it('isn’t certain when the processes ended if all of them restarted without a witness', () => {
  expect(explain('allKilled', /log/, 'restarts.txt').changes).toMatchObject([{ cause: 'ended', certain: false, isTie: false }]);
});
