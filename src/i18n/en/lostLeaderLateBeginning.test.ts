/** Checks faults that follow each other within seconds, in logs that begin while the cluster is running. */
import { describe, expect, it } from 'vitest';
import { assertDefined } from '../../base/assert.ts';
import { lostLeaderWords as words } from './lostLeader.ts';
import { importNamedTexts, loadExcerpts } from '../../importers/read.testkit.ts';

/** Explains the lines from the time of day `from`, and before `until`. */
function explain(name: string, { from = '', until = '24', collection = 'etcdShortTimeout.txt' } = {}) {
  const files = assertDefined(loadExcerpts(collection).get(name), name);
  const isInRange = (line: string): boolean => {
    const time = /[ T](\d\d:\d\d:\d\d)/.exec(line)?.[1] ?? '';
    return time >= from && time < until;
  };
  const trace = importNamedTexts(files.map(([file, text]) => [file, `${text.split('\n').filter(isInRange).join('\n')}\n`]));
  return assertDefined(trace.why[0], 'a report');
}

// n2 had just been restarted. n1, whose election is before the first line, was frozen at 11:00:50. Its successor n2 was killed and restarted.
it('tells a leader’s second tenure from its first, whose term isn’t logged', () => {
  expect(explain('tailOfRunningCluster').changes).toMatchObject([
    { from: 'n1', to: 'n2' },
    { from: 'n2', to: 'n1', cause: 'ended' },
  ]);
});

it('doesn’t report the refusals that etcd’s prober repeats after a restart', () => {
  expect(words.headline(explain('tailOfRunningCluster', { until: '11:00:50' }))).not.toContain('refused');
  expect(words.headline(explain('tailOfRunningCluster'))).not.toContain('connection refused');
});

// n1 was restarted at 11:01:09. Both followers, n1 and n3, were frozen at 11:01:12.
it('doesn’t take a member for down that froze while the prober was repeating a refusal', () => {
  const statesOfN1 = explain('frozenAfterRestart', { until: '11:01:20' }).memberStates.filter(({ member }) => member === 'n1');
  expect(statesOfN1.at(-1)?.state).not.toBe('down');
  expect(explain('frozenAfterRestart').changes.at(-1)).toMatchObject({ cause: 'stalled', who: ['n1', 'n3'] });
});

// n1 was frozen, n2 handed over to n3 at 00:44:33, and n3 was elected again once n2 was back. n1 woke up last.
it('makes no new leader of the one that a waking member reports losing', () => {
  const { changes } = explain('freeze-follower-then-stop-leader', { from: '00:44:34', collection: 'etcdFaultPairs.txt' });
  expect(changes).toMatchObject([{ from: 'n3', to: 'n3' }]);
});

describe('a frozen leader that wakes up', () => {
  const changesOf = (name: string) => explain(name, { collection: 'wokenLeaders.txt' }).changes;

  // n3 had replaced n2 just before the first line. n3 was killed 15 s later, and n2 won 7 s after that.
  it('isn’t the successor of the leader that it goes on to follow', () => {
    expect(changesOf('consulStepsDown')).toMatchObject([
      { from: 'n2', to: 'n3' },
      { from: 'n3', to: 'n2', cause: 'ended' },
    ]);
  });

  // n3 was frozen for 20 s. n1 replaced it, and was lost too before n3 woke up.
  it('isn’t the successor of a leader that won during its freeze', () => {
    expect(changesOf('etcdLateHeartbeat')).toMatchObject([
      { from: 'n3', to: 'n1' },
      { from: 'n1', to: 'n2' },
    ]);
  });

  // n3 was frozen, and n1 had replaced it before the first line. n2 then replaced n1.
  it('isn’t the successor of that leader either if it first hears of a later term', () => {
    expect(changesOf('vaultSeesLaterTerm').map(({ to }) => to)).not.toContain('n3');
  });

  // The outage had lasted 7 s when the frozen members woke up.
  it('may have been lost before the logs begin', () => {
    expect(changesOf('consulBeginsInFreeze').at(-1)).toMatchObject({ mayBeLonger: true });
  });

  // The leader n1 and n3 were frozen for 2.5 s. n2 campaigned meanwhile, and won 3.1 s after the freeze began.
  it('wasn’t disturbed by the follower that campaigned meanwhile', () => {
    const change = changesOf('consulBriefFreeze').at(-1);
    expect(change).toMatchObject({ from: 'n1', to: 'n2' });
    expect(change?.cause).not.toBe('disturbed');
    expect(change?.withoutLeaderMs?.[1]).toBeGreaterThan(3100);
  });

  // n2 was frozen for 19 s, and was replaced within 1.4 s.
  it('doesn’t date the election by its own late vote', () => {
    expect(changesOf('etcdLateVote')[0]?.withoutLeaderMs?.[0]).toBeLessThan(1400);
  });

  it('wasn’t told to stop, although it closes its connections', () => {
    expect(changesOf('etcdClosesConnections')[0]).toMatchObject({ from: 'n1', cause: 'stalled' });
  });

  // n2 was frozen at 11:13:38.9, woke at 11:13:51.5 and was killed 2 s later. n1 won at 11:14:03.2.
  it('may have been lost long before its last line', () => {
    expect(changesOf('vaultKilledLater').at(-1)?.withoutLeaderMs?.[1]).toBeGreaterThan(24_300);
  });
});
