import { expect, test } from '../support/cluster.ts';

test('a leader with the majority keeps committing, and the minority elects no leader', { tag: '@full' }, async ({ cluster }) => {
  const leader = await cluster.leader();
  await cluster.agreement();
  const [a = '', b = '', ...minority] = Object.keys((await cluster.now()).nodes).filter((node) => node !== leader);
  await cluster.partition([leader, a, b], minority);
  expect((await cluster.write('x', '1')).status).toBe('ok');
  const { nodes, leaders } = await cluster.run(2000);
  expect(leaders).toEqual([leader]);
  for (const node of minority) expect(nodes[node]).toMatchObject({ commitIndex: 1, state: {} });
});

test('an isolated follower serves a stale local read, but refuses a default read', { tag: '@full' }, async ({ cluster }) => {
  await cluster.write('x', 'old');
  const leader = await cluster.leader();
  await cluster.agreement();
  const alone = leader === 'S1' ? 'S2' : 'S1';
  await cluster.cutOff(alone);
  await cluster.write('x', 'new');
  expect(await cluster.read('x', { from: alone, mode: 'local' })).toMatchObject({ status: 'ok', result: 'old' });
  expect((await cluster.read('x', { from: alone })).status).toBe('refused');
  expect((await cluster.read('x')).result).toBe('new');
});
