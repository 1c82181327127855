import { expect, test } from '../support/cluster.ts';

test('the same seed elects the same leader in the same event', { tag: '@full' }, async ({ cluster }) => {
  const elected = async (seed: number): Promise<unknown> => {
    await cluster.open({ seed });
    const leader = await cluster.leader();
    const { event, time } = await cluster.now();
    return { leader, event, time };
  };
  const first = await elected(12);
  expect(await elected(13)).not.toEqual(first);
  expect(await elected(12)).toEqual(first);
});

test('a crashed leader is replaced in a higher term', { tag: '@full' }, async ({ cluster }) => {
  const old = await cluster.leader();
  const { term } = await cluster.now();
  expect((await cluster.crash(old)).leader).toBeNull();
  expect(await cluster.leader()).not.toBe(old);
  expect((await cluster.now()).term).toBeGreaterThan(term);
});

test('one node elects itself and commits alone', { tag: '@full' }, async ({ cluster }) => {
  await cluster.open({ nodes: 1 });
  expect(await cluster.write('x', '1')).toMatchObject({ to: 'S1', status: 'ok' });
});

test('nine nodes commit with four down, but not with five', { tag: '@full' }, async ({ cluster }) => {
  await cluster.open({ nodes: 9 });
  const leader = await cluster.leader();
  const [fifth = '', ...others] = Object.keys((await cluster.now()).nodes).filter((node) => node !== leader);
  for (const node of others.slice(0, 4)) await cluster.crash(node);
  expect((await cluster.write('x', '1')).status).toBe('ok');
  await cluster.crash(fifth);
  await cluster.step({ propose: { to: leader, set: ['x', '2'] } });
  const { requests } = await cluster.run(1000);
  expect(requests.at(-1)?.status).toBe('pending');
  await cluster.restart(fifth);
  expect((await cluster.answer()).status).toBe('ok');
});

for (const preVote of [false, true]) {
  test(
    `a follower that was cut off ${preVote ? 'rejoins without disrupting the leader, with PreVote' : 'raises the term when it rejoins'}`,
    { tag: '@full' },
    async ({ cluster }) => {
      await cluster.open({ options: { preVote } });
      const leader = await cluster.leader();
      const { term, nodes } = await cluster.now();
      await cluster.cutOff(Object.keys(nodes).find((node) => node !== leader) ?? '');
      await cluster.run(2000);
      await cluster.heal();
      const after = await cluster.run(1000);
      if (preVote) expect(after).toMatchObject({ term, leader });
      else expect(after.term).toBeGreaterThan(term + 1);
    },
  );
}
