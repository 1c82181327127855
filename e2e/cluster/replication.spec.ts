import { expect, test } from '../support/cluster.ts';

test('a restarted node catches up on the entries that it missed', { tag: '@full' }, async ({ cluster }) => {
  const leader = await cluster.leader();
  const away = leader === 'S1' ? 'S2' : 'S1';
  await cluster.crash(away);
  for (const [key, value] of [
    ['x', '1'],
    ['y', '2'],
    ['x', '3'],
  ] as const)
    await cluster.write(key, value);
  expect((await cluster.restart(away)).nodes[away]?.state).toEqual({});
  const { nodes } = await cluster.agreement();
  expect(nodes[away]?.state).toEqual({ x: '3', y: '2' });
  expect(nodes[away]?.log).toEqual(nodes[leader]?.log);
});

test('a command that is sent again in its session takes effect once', { tag: '@full' }, async ({ cluster }) => {
  const to = await cluster.leader();
  for (const seq of [1, 1, 2]) await cluster.step({ propose: { to, append: ['list', `${seq}`], client: 'Ann', seq } });
  await cluster.answer();
  const { requests, nodes } = await cluster.agreement();
  expect(requests.map(({ result }) => result)).toEqual([1, 1, 2]);
  expect(nodes[to]?.state).toEqual({ list: ['1', '2'] });
});

test('a follower gets compacted entries as a snapshot, which survives its crash', { tag: '@full' }, async ({ cluster }) => {
  await cluster.open({ nodes: 3 });
  const leader = await cluster.leader();
  const [behind = ''] = ['S1', 'S2'].filter((node) => node !== leader);
  await cluster.crash(behind);
  await cluster.write('x', '1');
  await cluster.step({ compact: { node: leader } });
  await cluster.restart(behind);
  await cluster.until(({ nodes }) => nodes[behind]?.snapshotIndex === 2);
  await cluster.agreement();
  await cluster.crash(behind);
  expect((await cluster.restart(behind)).nodes[behind]).toMatchObject({ snapshotIndex: 2, state: { x: '1' } });
});
