/** Checks faults that follow each other within seconds, in logs that begin while the cluster is running. */
import { expect, it } from 'vitest';
import { assertDefined } from '../../base/assert.ts';
import { lostLeaderWords as words } from '../../i18n/en/lostLeader.ts';
import { importNamedTexts, loadExcerpts } from '../read.testkit.ts';

/** @param until the time of day before which lines are read */
function explain(name: string, until = '24') {
  const files = assertDefined(loadExcerpts('etcdShortTimeout.txt').get(name), name);
  const isEarlier = (line: string): boolean => (/ (\d\d:\d\d:\d\d)/.exec(line)?.[1] ?? '') < until;
  const trace = importNamedTexts(files.map(([file, text]) => [file, `${text.split('\n').filter(isEarlier).join('\n')}\n`]));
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
  expect(words.headline(explain('tailOfRunningCluster', '11:00:50'))).not.toContain('refused');
  expect(words.headline(explain('tailOfRunningCluster'))).not.toContain('connection refused');
});

// n1 was restarted at 11:01:09. Both followers, n1 and n3, were frozen at 11:01:12.
it('doesn’t take a member for down that froze while the prober was repeating a refusal', () => {
  const statesOfN1 = explain('frozenAfterRestart', '11:01:20').memberStates.filter(({ member }) => member === 'n1');
  expect(statesOfN1.at(-1)?.state).not.toBe('down');
  expect(explain('frozenAfterRestart').changes.at(-1)).toMatchObject({ cause: 'stalled', who: ['n1', 'n3'] });
});
