/** Compares the answers for excerpts around single incidents with what was done to each cluster. */
import { describe, expect, it } from 'vitest';
import { assertDefined } from '../../base/assert.ts';
import { importNamedTexts, loadExcerpts } from '../../importers/read.testkit.ts';
import { mostSevereLeaderReport } from '../../importers/why/severity.ts';
import { lostLeaderWords as words } from './lostLeader.ts';
import { describeLeaderLossStatement } from './lostLeaderClauses.ts';
import { openQuestion } from './lostLeaderQuestions.ts';

const recordings = loadExcerpts('incidentExcerpts.txt');

function explain(name: string) {
  const report = assertDefined(mostSevereLeaderReport(importNamedTexts(assertDefined(recordings.get(name), name)).why), 'a report');
  const change = report.changes[report.main];
  return { report, change, statements: change?.went.map(describeLeaderLossStatement).join(' ') };
}

describe('an excerpt that doesn’t name the old leader', () => {
  it.each([
    ['mongodb-killed-and-wiped', 'Probably m1 was down'],
    ['rabbitmq-first-leader-killed', 'No node led for at least 0.34 s.'],
  ])('%s isn’t taken for a new cluster’s first election', (name, outage) => {
    expect(words.headline(explain(name).report)).toContain(outage);
  });

  it('blames the shutdown that came with a hand-over, and not the refused connections after it', () => {
    expect(explain('mongodb-stopped').change).toMatchObject({ cause: 'stopped', certain: false, who: ['127.0.0.1:31103'] });
  });

  it('doesn’t date a member’s absence by a loss whose time is unknown', () => {
    expect(explain('mongodb-stopped-then-killed').statements).toContain('m2 had been stopped for 14 s when the loss was noticed.');
  });
});

describe('MongoDB', () => {
  it('a takeover by priority is wanted, also if the old primary’s election isn’t logged', () => {
    expect(explain('mongodb-priority-takeover').change).toMatchObject({ cause: 'moved', from: 'm1', to: 'm2', wanted: true });
  });

  it('a removed member isn’t missed in a later outage', () => {
    const { change } = explain('mongodb-replaced');
    expect(change).toMatchObject({ from: 'm4', delay: { cause: 'noMajority', voters: 3 } });
    expect(change?.missing.map(({ member }) => member)).toEqual(['m2', 'm4']);
  });

  it('the shutdown of a member that has come back isn’t a reason for the next change', () => {
    const { change, statements } = explain('mongodb-stopped-then-frozen');
    expect(change).toMatchObject({ from: 'm1', to: 'm3' });
    expect(statements).not.toContain('shutting down');
  });
});

it('a RabbitMQ log that names its own node in a removal is still that node’s log', () => {
  const { report, change } = explain('rabbitmq-leader-removed');
  expect(report.coverage.missing).toEqual([]);
  expect(change).toMatchObject({ cause: 'members', from: 'r1', to: 'r2' });
});

it('a RabbitMQ follower that catches up isn’t a reason for the loss of its leader', () => {
  const line = (second: number, text: string) => `2027-01-05 10:00:${second}.000000+00:00 [info] <0.1.0> queue 'q' in vhost '/': ${text}\n`;
  const log =
    line(10, 'detected a new leader {q,r1@h} in term 3') +
    line(20, 'follower did not have entry at 5 in 3. Requesting {q,r1@h} from 4') +
    line(30, 'Leader monitor down with noconnection') +
    line(31, 'candidate -> leader in term: 4');
  const [change] = importNamedTexts([['r2@h.log', log]]).why[0]?.changes ?? [];
  expect(change?.from).toBe('r1@h');
  expect(change?.went.map(({ kind }) => kind)).not.toContain('missingEntries');
});

it('a Vault leader that refuses connections throughout the election was probably down, even if it is back a second later', () => {
  expect(explain('vault-killed-and-restarted').change).toMatchObject({ cause: 'ended', certain: false, to: 'v2' });
});

describe('a hand-over to a Vault server that is known only from its own loss, 43 s later', () => {
  const handOver = () => explain('vault-step-down').report.changes.find(({ cause }) => cause === 'moved');

  it('isn’t reported as failed or slow', () => {
    expect(handOver()).toMatchObject({ wanted: true, isOverlong: false, delay: null });
  });

  it('isn’t explained by the later restarts and timeouts, or by a connection that had recovered', () => {
    expect(handOver()?.went.map(({ kind }) => kind)).toEqual(['led', 'handOverBegun', 'gaveUp', 'elected']);
  });
});

describe('NATS', () => {
  it('a killed leader is dated by the routes that it had opened', () => {
    expect(words.headline(explain('nats-leader-killed').report)).toBe('n3’s process ended. No node led for 4.5 s.');
  });

  it('the wait counts from the kill, although a member reported it much later', () => {
    expect(words.headline(explain('nats-two-killed').report)).toContain('No node leads as of the last line, 24 s later.');
    const { change, statements } = explain('nats-five-stopped-frozen-killed');
    expect(change?.delay).toMatchObject({ cause: 'unknown', certain: false });
    expect(statements).toContain('n1 had been stopped for 6 s when the leader was lost.');
  });

  it('an outage of many seconds isn’t called a prompt election, or doubted', () => {
    const [frozen, steppedDown] = [explain('nats-followers-frozen'), explain('nats-stepped-down')];
    expect(frozen.change?.delay).toBeNull();
    expect(openQuestion(frozen.report, frozen.change)?.text).toMatch(/^Why the nodes didn’t hear each other/);
    expect(openQuestion(steppedDown.report, steppedDown.change)?.text).toMatch(/^Whether anything failed/);
  });

  it('a server isn’t among those to which it lost a connection', () => {
    expect(words.headline(explain('nats-followers-stopped').report)).toContain(
      'n2 lost a connection to 127.0.0.1:26221 and 127.0.0.1:26223.',
    );
  });
});
