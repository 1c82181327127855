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

it.each([
  [
    'etcd-slow-disk/m1.log',
    'disk',
    'm1 stepped down, as it no longer heard a majority. No node led for 5.3 to 7 s. Probably the disks were slow.',
  ],
  [
    'etcd-upgrade/node1.log',
    'stopped',
    'node1 was told to stop and handed over to 4c90… first. No node led for 3 ms. This change of leader was wanted.',
  ],
  [
    'consul-two-servers/srv-42.log',
    'ended',
    'srv-43’s process ended, so srv-42 lost its majority. No node leads when the logs end, 38 s later.',
  ],
  ['consul-removed-server/compose.log', 'disturbed', 'consul-node0-1 came back with a later term, so consul-node2-1 stepped down.'],
  ['etcd-filled/n1.log', 'none', 'n1 reported that space has run out.'],
])('check-logs ends with the answer for %s', async (file, cause, words) => {
  expect(await judged(file)).toMatchObject({ why: { cause }, answer: expect.stringContaining(words) });
});

it('check-logs gives each change its time, its members in full, and its lines', async () => {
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
