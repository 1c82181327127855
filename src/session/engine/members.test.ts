import { describe, expect, it } from 'vitest';
import { TestPage, threeNodeSetup } from './page.testkit.ts';

async function led(options: Partial<typeof threeNodeSetup.cluster.options> = {}): Promise<TestPage> {
  const page = new TestPage();
  await page.open({
    ...threeNodeSetup,
    cluster: { ...threeNodeSetup.cluster, options: { ...threeNodeSetup.cluster.options, ...options } },
  });
  await page.play(1000);
  return page;
}

describe('a cluster that grows', () => {
  it('shows the new node, outside the configuration, and then in it', async () => {
    const page = await led();
    const via = page.leader.id;
    await page.command({ type: 'addNode', node: 'S4' }, 1000);
    expect(page.node('S4').config.voters).toEqual(['S1', 'S2', 'S3']);
    const voters = ['S1', 'S2', 'S3', 'S4'];
    await page.command({ type: 'change', via, voters, learners: [] }, 1000);
    await page.play(1500);
    expect(page.node('S4')).toMatchObject({ config: { voters, votersOutgoing: [] }, leaderId: via });
    expect(page.node(via).configIndex).toBeGreaterThan(0);
    expect(page.state.frame.requests).toMatchObject([{ op: 'change', status: 'ok' }]);
  });

  it('hides the new node when seeking to before it was added, and shows it again afterwards', async () => {
    const page = await led();
    await page.command({ type: 'addNode', node: 'S4' }, 1000);
    await page.play(1100);
    page.applyUpdate(await page.engine.seekTime(500));
    expect(page.state.frame.nodes.map(({ id }) => id)).toEqual(['S1', 'S2', 'S3']);
    page.applyUpdate(await page.engine.seekTime(1100));
    expect(page.state.frame.nodes.map(({ id }) => id)).toEqual(['S1', 'S2', 'S3', 'S4']);
  });
});

it('ends the process of a node that another branch had added', async () => {
  const page = await led();
  await page.command({ type: 'addNode', node: 'S4' }, 1000);
  await page.play(1100);
  expect(page.host.running).toContain('S4');
  page.applyUpdate(await page.engine.seekTime(500));
  await page.command({ type: 'heal', links: null }, 500);
  expect(page.host.running).toEqual(['S1', 'S2', 'S3']);
});

describe('a node’s frame', () => {
  it('has its snapshot’s index, size, key and session counts, and durability', async () => {
    const page = await led();
    const { id } = page.leader;
    const command = { set: ['x', '1'], client: 'alice', seq: 1 } as const;
    await page.command({ type: 'propose', to: id, command }, 1000);
    await page.play(1200);
    await page.command({ type: 'disk', settings: { fsyncMs: [5, 5] } }, 1200);
    await page.command({ type: 'compact', node: id, upTo: null }, 1200);
    expect(page.node(id).logBeforeSnapshot).toEqual({ snapshotIndex: 0, lastIndex: 2 });
    await page.play(1210);
    expect(page.node(id).logBeforeSnapshot).toBeUndefined();
    const node = page.node(id);
    expect(node).toMatchObject({ snapshotIndex: 2, entries: [], snapshot: { keys: 1, sessions: 1 } });
    expect(node.snapshot?.bytes).toBeGreaterThan(20);
    expect([...node.sessions.keys()]).toEqual(['alice']);
  });

  it('has the leader’s lease period only with checkQuorum', async () => {
    const page = await led({ checkQuorum: true });
    const { leaseSince, leaseUntil, quorumDeadline } = page.leader;
    expect(leaseSince).toBeLessThan(1000);
    expect(leaseUntil).toBeGreaterThan(1000);
    expect((leaseUntil ?? 0) - (leaseSince ?? 0)).toBeCloseTo(150 / 1.1, 2);
    expect(quorumDeadline).toBeGreaterThan(1000);
    expect((await led()).leader.leaseUntil).toBeNull();
  });

  it('has a lease that is renewed while a majority answers, and expires once it doesn’t', async () => {
    const page = await led({ checkQuorum: true });
    const { id } = page.leader;
    const [first = '', second = ''] = Object.keys(page.leader.progress).filter((peer) => peer !== id);
    await page.command({ type: 'crash', node: first }, 1000);
    await page.play(1200);
    expect(page.node(id).leaseUntil).toBeGreaterThan(1200);
    await page.command({ type: 'crash', node: second }, 1200);
    // The lease lasts 136 ms, so it expires before the leader steps down.
    await page.play(1340);
    expect(page.node(id).role).toBe('leader');
    expect(page.node(id).leaseUntil).toBeLessThan(1340);
  });

  it('has the time of the last contact between leader and follower', async () => {
    const page = await led();
    const follower = page.state.frame.nodes.find(({ role }) => role === 'follower');
    expect(1000 - (follower?.leaderHeardAt ?? 0)).toBeLessThan(80);
    expect(page.leader.progress[follower?.id ?? '']?.heardAt).toBeGreaterThan(900);
  });
});
