import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, it } from 'vitest';
import { checkLogsCommand } from './checkLogs.ts';
import { runWith } from '../parser/command.testkit.ts';

async function judged(file: string): Promise<{ why: unknown; answer: string | undefined }> {
  const [printed, said]: [string[], string[]] = [[], []];
  const path = fileURLToPath(new URL(`../../importers/samples/incidents/${file}`, import.meta.url));
  expect(
    await runWith(checkLogsCommand, [path], { print: (text) => void printed.push(text), printError: (line) => void said.push(line) }),
  ).toBe(0);
  return { why: (JSON.parse(printed.join('')) as { why: unknown }).why, answer: said.at(-1) };
}

it('check-logs ends with the answer for etcd-slow-disk/m1.log', async () => {
  const { why, answer } = await judged('etcd-slow-disk/m1.log');
  expect(why).toMatchObject({ cause: 'disk' });
  expect(answer).toMatchInlineSnapshot(
    `"m1 stepped down, as it no longer heard a majority. No node led for 5.3 to 7 s. Probably the disks were slow. One write to m1’s disk took 1.3 s. 6d42… took over in term 154. The leader was lost once in these logs. m1 sent no heartbeat for 0.26 s. A request for votes from 6d42… moved m1 from term 153 to 154."`,
  );
});

it('check-logs ends with the answer for etcd-upgrade/node1.log', async () => {
  const { why, answer } = await judged('etcd-upgrade/node1.log');
  expect(why).toMatchObject({ cause: 'stopped' });
  expect(answer).toMatchInlineSnapshot(
    `"node1 was told to stop and handed over to 4c90… first. No node led for 3 ms. This change of leader was wanted."`,
  );
});

it('check-logs ends with the answer for consul-two-servers/srv-42.log', async () => {
  const { why, answer } = await judged('consul-two-servers/srv-42.log');
  expect(why).toMatchObject({ cause: 'ended' });
  expect(answer).toMatchInlineSnapshot(
    `"srv-43’s process ended, so srv-42 lost its majority. No node leads as of the last line, 38 s later. srv-42 had no reply from srv-43 for at least 2.5 s. srv-42 asked for votes three times in 14 s, in terms 3 to 5. The leader was lost once in these logs. srv-42 knew no current address for the member srv-43, and fell back on 192.0.2.43:8300. Connections from srv-42 to srv-43 (192.0.2.43:8300) failed: connection refused. srv-43 didn’t answer srv-42’s gossip pings."`,
  );
});

it('check-logs ends with the answer for consul-removed-server/compose.log', async () => {
  const { why, answer } = await judged('consul-removed-server/compose.log');
  expect(why).toMatchObject({ cause: 'disturbed' });
  expect(answer).toMatchInlineSnapshot(
    `"consul-node0-1 came back with a later term, so consul-node2-1 stepped down. No line shows a new leader. consul-node0-1 asked for votes in term 7. The leader was lost once in these logs. consul-node0-1’s election timed out without a majority. Requests on consul-node2-1 failed: “leadership lost while committing log”."`,
  );
});

it('check-logs ends with the answer for etcd-filled/n1.log', async () => {
  const { why, answer } = await judged('etcd-filled/n1.log');
  expect(why).toMatchObject({ cause: 'none' });
  expect(answer).toMatchInlineSnapshot(
    `"n1 led term 2 from 01:40:48 to its last line, 2.5 s later. No line shows a later change of leader. The other nodes’ logs may show one. n1 reported that space has run out. Writes fail then, even with a leader. n1 also logged “etcdserver: failed to apply request "header:<ID:7218041682503782920 > put:<key:\\"a\\" value_size:60000 >" with response "size:4" took (89.127µs) to execute, err is etcdserver: no space”. n1 last counted 2 votes and 1 refusal."`,
  );
});

it('check-logs reports a leader change with its time, full member ids and log lines', async () => {
  const change = {
    at: '2026-06-15T14:19:19.245Z',
    from: '1f0a7c5e93b2d864',
    to: '6d42be8107fa935c',
    withoutLeaderMs: [5350, 7028],
    certain: false,
    alternatives: [],
  };
  const evidence: unknown = expect.arrayContaining([expect.stringMatching(/m1\.log:1$/)]);
  expect((await judged('etcd-slow-disk/m1.log')).why).toMatchObject({
    missingLogs: ['6d42be8107fa935c'],
    changes: [{ ...change, evidence }],
  });
});

it('check-logs gives the members’ states, and who was missing in each outage', async () => {
  const down = {
    member: expect.any(String) as unknown,
    state: 'down',
    certain: true,
    evidence: expect.arrayContaining([expect.stringMatching(/srv-42\.log:\d+$/)]) as unknown,
  };
  expect((await judged('consul-two-servers/srv-42.log')).why).toMatchObject({
    changes: [{ missing: [down], delay: { cause: 'noMajority', certain: true } }],
    memberStates: expect.arrayContaining([expect.objectContaining(down)]) as unknown,
  });
});

it('check-logs names a missing member even if the leader stayed', async () => {
  const said: string[] = [];
  const path = join(import.meta.dirname, '..', '..', 'importers', 'samples', 'etcd-faults', 'follower-frozen');
  await runWith(checkLogsCommand, [path], { print: () => undefined, printError: (line) => void said.push(line) });
  expect(said.join('\n')).toMatch(/Missing nodes\n.* n2 was probably frozen for/);
});
