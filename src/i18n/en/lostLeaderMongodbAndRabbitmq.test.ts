/** Compares the reports on real MongoDB and RabbitMQ logs with what was done to each cluster. */
import { describe, expect, it } from 'vitest';
import { assertDefined } from '../../base/assert.ts';
import type { ImportedTrace } from '../../importers/importedTrace.ts';
import { importNamedTexts, importSamples, loadExcerpts } from '../../importers/read.testkit.ts';
import { isMissing, type LeaderChangeReport } from '../../importers/why/leaderReport.ts';
import { lostLeaderWords as words } from './lostLeader.ts';

const recordings = loadExcerpts('mongodbAndRabbitmq.txt');

/** Returns a file's new text. A file whose text is empty is left out. */
type Edit = (text: string, file: string) => string;
const only =
  (name: string): Edit =>
  (text, file) =>
    file.endsWith(name) ? text : '';

function traceOf(name: string, edit: Edit = (text) => text): ImportedTrace {
  const files = assertDefined(recordings.get(name), name).map(([file, text]) => [file, edit(text, file)] as const);
  return importNamedTexts(files.filter(([, text]) => text !== ''));
}

/** @param name a recording, and after a space a part of the title of a Raft group */
function reportOf(name: string, edit?: Edit): LeaderChangeReport {
  const [recording = '', group = ''] = name.split(' ');
  const { why, clusters } = traceOf(recording, edit);
  return assertDefined(
    why.find(({ cluster }) => clusters[cluster]?.title?.includes(group) === true),
    name,
  );
}

it.each([
  ['mongodb-primary-partitioned', 'network n1', 'n1 unreachable'],
  ['mongodb-secondary-partitioned', '', 'n3 unreachable'],
  ['mongodb-forced-reconfig', 'ended n1', 'n1 down, n2 down'],
  ['mongodb-stepdown-term-m42', 'moved n1', 'n1 stopped'],
  ['rabbitmq-follower-partitioned-r41 orders', 'disturbed n3', 'n3 unreachable'],
  ['rabbitmq-frozen90-r313 orders', 'tie n1', 'n1 unreachable'],
  ['rabbitmq-frozen90-r313 audit', 'disturbed n1', 'n1 unreachable'],
  ['rabbitmq-replaced-r41 orders', 'members n1', 'n1 stopped, n3 down'],
  ['rabbitmq-frozen90 audit', '', 'n1 unreachable'],
  ['rabbitmq-healthy store', '', ''],
  ['rabbitmq-drain-revive store', 'moved n1', ''],
  ['rabbitmq-drain-revive orders', 'moved n1', ''],
  ['rabbitmq-json-leader-killed orders', 'ended n1', 'n1 down'],
  ['rabbitmq-leader-partitioned orders', 'network n1', 'n1 unreachable'],
  ['rabbitmq-leader-partitioned audit', 'disturbed n1', 'n1 unreachable'],
])('%s has the right causes and missing members', (name, causes, absences) => {
  const { changes, memberStates, coverage } = reportOf(name);
  expect(changes.map(({ cause, who, isTie }) => `${isTie === true ? 'tie' : cause} ${who.join()}`).join(', ')).toBe(causes);
  expect(
    memberStates
      .filter(isMissing)
      .map(({ member, state }) => `${member} ${state}`)
      .join(', '),
  ).toBe(absences);
  expect(coverage.missing).toEqual([]);
});

it('doesn’t take a connection that is closed and reopened at once for the end of a process', () => {
  const report = reportOf('rabbitmq-frozen90-r313 audit', (text) => (/node +: n1/.test(text) ? text : ''));
  expect(report.changes).toMatchObject([{ cause: 'unknown' }]);
  expect(report.memberStates.filter(({ state }) => state === 'down')).toEqual([]);
});

describe('MongoDB', () => {
  it.each(['mongodb-force-partitioned-m42', 'mongodb-force-partitioned-heal-m6'])(
    'doesn’t take the two primaries of %s for an outage',
    (name) => {
      const report = reportOf(name);
      expect(words.headline(report)).toMatch(/^There may have been two clusters/);
      expect(report.changes[0]?.withoutLeaderMs?.[0]).toBe(0);
    },
  );

  it('sees a member abort', () => {
    const { memberStates } = reportOf('mongodb-force-partitioned-heal-m6');
    expect(memberStates.filter(({ evidence }) => evidence[0]?.kind === 'crashed').map(({ member }) => member)).toEqual(['n1']);
  });

  it('doesn’t take a restart before the replica set exists for a loss of data', () => {
    expect(traceOf('mongodb-rolling-restart', (text) => text.replace(/^.*MongoDB starting.*\n/m, '$&$&')).termResets).toEqual([]);
  });

  it('reports a forced reconfiguration, but no ordinary one', () => {
    expect(words.summary(reportOf('mongodb-forced-reconfig'))).toContain('on n3 was replaced by force');
    expect(words.summary(reportOf('mongodb-forced-reconfig', (text) => text.replace('67335', '2')))).not.toContain('force');
  });

  it('doesn’t report a forced reconfiguration that keeps the voters', () => {
    const others = '{"host":"127.0.0.1:28101","votes":1},{"host":"127.0.0.1:28102","votes":1},';
    const report = reportOf('mongodb-forced-reconfig', (text) => text.replace('67335,"members":[', `$&${others}`));
    expect(words.summary(report)).not.toContain('force');
  });

  it('names a member that died with the primary, without calling it already down', () => {
    expect(words.headline(reportOf('mongodb-forced-reconfig'))).toContain('n2 was down, so too few nodes were left');
  });

  it('finds a wiped member, but doesn’t take a first start or a restart for one', () => {
    expect(traceOf('mongodb-wiped-member').termResets.map(({ lane }) => lane)).toEqual([2]);
    expect(traceOf('mongodb-rolling-restart').termResets).toEqual([]);
  });

  it('asks about the member that was cut off, and not about one that was only restarted', () => {
    expect(words.open(reportOf('mongodb-secondary-partitioned'), undefined)?.text).toContain(
      'from n3 to another node. 27017 is the default port.',
    );
    expect(words.open(reportOf('mongodb-wiped-member'), undefined)).toBeNull();
  });

  it('is certain of a requested step-down, although a stop follows', () => {
    expect(words.headline(reportOf('mongodb-rolling-restart'))).toBe('n1 handed over to n2, as asked. No node led for 11 ms.');
  });

  it('measures a takeover by priority from the step-down', () => {
    const report = assertDefined(importSamples(...[1, 2, 3].map((i) => `systems/mongodb4/n${i}.log`)).why[0], 'a report');
    expect(words.headline(report, report.changes[4])).toBe('n2 took over from n1, having a higher priority. No node led for 1 ms.');
  });

  it('doesn’t date a loss by the timer of a member that has just started', () => {
    expect(reportOf('mongodb-whole-restart', only('n2.log')).changes[0]?.withoutLeaderMs?.[1]).toBeGreaterThan(33_000);
  });
});

describe('RabbitMQ', () => {
  it('leaves out the unused metadata stores of a cluster on Mnesia', () => {
    expect(traceOf('rabbitmq-replaced-r41').clusters.map(({ title }) => title?.split(' ')[0])).toEqual(['queue', 'queue']);
  });

  it('doesn’t say that a node that paused itself was told to stop', () => {
    const kinds = reportOf('rabbitmq-pause-partition-r313 audit').remarks.map(({ kind }) => kind);
    expect(kinds.filter((kind) => kind === 'signal' || kind === 'shutDown')).toEqual(['shutDown']);
  });

  it('doesn’t blame a returning node if a third one had lost the leader too', () => {
    const lost = "2026-12-29 23:41:00.600000+00:00 [info] <0.1.0> queue 'orders' in vhost '/': Leader monitor down with noconnection\n";
    const edit: Edit = (text, file) => (file.endsWith('n2.log') ? text.replace(/^.* 23:41:00/m, (line) => lost + line) : text);
    expect(reportOf('rabbitmq-follower-partitioned-r41 orders', edit).changes[0]?.cause).not.toBe('disturbed');
  });

  it('keeps a freeze in question if the leader reports its timeouts only as it steps down', () => {
    const edit: Edit = (text, file) => (file.endsWith('n1.log') ? text.replaceAll('23:06:28', '23:06:45') : text);
    expect(reportOf('rabbitmq-leader-partitioned store', edit).changes[0]?.isTie).toBe(true);
  });

  it('reports the forming of a cluster as one leader and no problem', () => {
    const report = reportOf('rabbitmq-healthy store');
    expect([words.headline(report), report.remarks]).toEqual(['n1 led term 1 at 23:03:39 UTC.', []]);
  });

  it('doesn’t take a joining node’s own elections for later ones of the cluster', () => {
    expect(traceOf('rabbitmq-drain-revive').clusters).toHaveLength(3);
  });

  it('measures a drain', () => {
    expect(words.headline(reportOf('rabbitmq-drain-revive orders'))).toBe('n1 was asked to give up the lead. No node led for 90 ms.');
  });

  it('doesn’t take a leader’s long wait for a handover', () => {
    const earlier: Edit = (text) => text.replace(/23:08:50(?=.*await_condition)/, '23:08:45');
    expect(reportOf('rabbitmq-drain-revive store', earlier).changes[0]?.cause).not.toBe('moved');
  });

  it('links a timeout a minute later to the loss, and ends the absence when the node is back', () => {
    expect(reportOf('rabbitmq-leader-partitioned orders', only('n3.log')).changes[0]?.cause).toBe('network');
    const span = reportOf('rabbitmq-leader-partitioned audit').memberStates.find(isMissing);
    expect(new Date(span?.until ?? 0).toJSON()).toContain('23:06:46');
  });

  it('doesn’t give catching up with the new leader as a reason', () => {
    expect(words.headline(reportOf('rabbitmq-json-leader-killed orders', only('n1.log')))).not.toContain('lacked entries');
  });

  it('says that a leader had no majority, however long its log goes on', () => {
    const later = '2026-12-29 23:30:00.000000+00:00 [info] <0.1.0> accepting AMQP connection\n';
    const report = reportOf('rabbitmq-two-killed audit', (text, file) => (file.endsWith('n2.log') ? text + later : text));
    expect(words.headline(report)).toContain('n1 and n3 were probably down at the same time');
    expect(words.headline(reportOf('rabbitmq-json-leader-killed audit'))).not.toContain('majority');
  });
});
