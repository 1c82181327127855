import { beforeAll, describe, expect, it } from 'vitest';
import { timeoutCommand } from '../../../session/facts/members/timeoutCommand.ts';
import { playExampleCluster, ManualTestCluster } from '../../../session/facts/why/manualCluster.testkit.ts';
import { renderPlainExplanation } from './plainExplanation.testkit.ts';

describe('the what-if prediction for a crash', () => {
  let stage: ManualTestCluster;
  beforeAll(async () => {
    stage = await playExampleCluster();
  });

  it('of the leader says what it loses and who could win the next election', () => {
    const why = renderPlainExplanation(stage.whatIf('S5', 'crash'));
    expect(why.question).toMatchInlineSnapshot(`"What if S5 crashed now?"`);
    expect(why.answer).toMatchInlineSnapshot(
      `"S5 loses nothing that counts: its disk has term 4, its vote for S5 and its log up to 19. It can rebuild its data from that."`,
    );
    expect(why.facts).toMatchInlineSnapshot(`
      [
        [
          "requests that would end with “outcome unknown”",
          "1",
        ],
        [
          "would lead then",
          "none",
        ],
        [
          "role",
          "leader → down",
        ],
        [
          "commitIndex",
          "18 → 0",
        ],
      ]
    `);
    expect(why.remark).toMatchInlineSnapshot(`"S1 and S2 could win the election that follows, S3 and S4 couldn’t."`);
  });

  it('of a follower says whether the leader still reaches a majority', async () => {
    expect(renderPlainExplanation(stage.whatIf('S3', 'crash')).remark).toMatchInlineSnapshot(
      `"S5 still leads and reaches a majority. So the cluster keeps working."`,
    );
    const thin = await playExampleCluster();
    for (const node of ['S1', 'S4']) await thin.command({ type: 'crash', node });
    expect(renderPlainExplanation(thin.whatIf('S3', 'crash')).remark).toMatchInlineSnapshot(
      `"S5 still leads, but can’t get replies from a majority. So it can’t commit anything new."`,
    );
    expect(renderPlainExplanation(thin.whatIf('S5', 'crash')).remark).toMatchInlineSnapshot(
      `"No node that is left could win an election."`,
    );
  });

  it('in the leader’s minority partition says who could win on the majority side', async () => {
    const apart = await playExampleCluster();
    await apart.command({
      type: 'partition',
      groups: [
        ['S4', 'S5'],
        ['S1', 'S2', 'S3'],
      ],
    });
    expect(renderPlainExplanation(apart.whatIf('S4', 'crash')).remark).toMatchInlineSnapshot(
      `"S2 could win the election that follows, S1 and S3 couldn’t."`,
    );
  });

  it('doesn’t rule out a winner because of an ongoing election or a stale term', async () => {
    const split = await ManualTestCluster.of([{}, {}, {}]);
    await split.command({ type: 'campaign', node: 'S2' });
    expect(renderPlainExplanation(split.whatIf('S1', 'crash')).remark).toMatchInlineSnapshot(
      `"S2 and S3 could win the election that follows."`,
    );
    for (let times = 0; times < 3; times += 1) await split.command({ type: 'campaign', node: 'S3' });
    expect(renderPlainExplanation(split.whatIf('S1', 'crash')).remark).toMatchInlineSnapshot(
      `"S2 and S3 could win the election that follows."`,
    );
  });

  it('expects an election if the leader is about to learn of a higher term', async () => {
    const late = await playExampleCluster();
    await late.command({ type: 'campaign', node: 'S1' });
    expect(renderPlainExplanation(late.whatIf('S4', 'crash')).remark).toMatchInlineSnapshot(
      `"S2 and S5 could win the election that follows, S1 and S3 couldn’t."`,
    );
  });

  it('counts on a node that is being removed, whose timeout the user can trigger', async () => {
    const pair = await ManualTestCluster.of([{}, {}, {}], { membership: 'single' }, [], ['S3']);
    await pair.elect('S1', ['S2']);
    await pair.deliver('AppendEntries');
    await pair.deliver('AppendEntriesReply');
    await pair.command({ type: 'change', via: 'S1', voters: ['S2'], learners: ['S3'] });
    for (const type of ['crash', 'restart'] as const) await pair.command({ type, node: 'S1' });
    expect(renderPlainExplanation(pair.whatIf('S3', 'crash')).remark).toMatch(/^S1 could win/);
    await pair.command(timeoutCommand(pair.page.node('S1')));
    await pair.deliver('RequestVote');
    await pair.deliver('RequestVoteReply');
    expect(pair.page.node('S1').role).toBe('leader');
  });

  it('says that the disk is lost with the bug returns-with-empty-disk', async () => {
    const forgetful = await playExampleCluster({}, ['returns-with-empty-disk']);
    expect(renderPlainExplanation(forgetful.whatIf('S1', 'crash')).answer).toMatchInlineSnapshot(
      `"Its disk has term 4, its vote for S5 and its log up to 18. But with this bug it finds nothing there when it restarts."`,
    );
  });

  it('counts the entries of a snapshot that isn’t on disk yet as lost', async () => {
    const stage = await ManualTestCluster.of([{ log: [1, 1] }, { log: [1, 1, 1, 1, 1] }, { log: [1, 1, 1, 1, 1] }]);
    await stage.elect('S2', ['S3']);
    await stage.deliver('AppendEntries');
    await stage.deliver('AppendEntriesReply', { from: 'S3' });
    await stage.command({ type: 'compact', node: 'S2', upTo: 6 });
    await stage.deliver('AppendEntriesReply', { from: 'S1' });
    await stage.command({ type: 'disk', settings: { fsyncMs: [0, 0], mode: 'manual' } });
    await stage.deliver('InstallSnapshot');
    expect(renderPlainExplanation(stage.whatIf('S1', 'crash')).answer).toMatchInlineSnapshot(
      `"S1 loses entries 3–6: they are in memory only."`,
    );
  });

  it('of two nodes in four lets a survivor win only with the bug half-is-enough', async () => {
    const four = [{}, {}, {}, {}];
    const crashed = async (bugs: string[]) => {
      const stage = await ManualTestCluster.of(four, {}, bugs);
      await stage.command({ type: 'crash', node: 'S4' });
      await stage.command({ type: 'crash', node: 'S3' });
      return renderPlainExplanation(stage.whatIf('S2', 'campaign')).remark;
    };
    expect(await crashed([])).toMatchInlineSnapshot(`"S1 would vote for it, S3 and S4 can’t exchange messages with it: S2 couldn’t win."`);
    expect(await crashed(['half-is-enough'])).toMatchInlineSnapshot(
      `"S1 would vote for it, S3 and S4 can’t exchange messages with it: S2 would win."`,
    );
  });
});

it('the what-if prediction for a crash lists unsaved entries, an unsaved term and messages that wait for the disk', async () => {
  const stage = new ManualTestCluster();
  const { page } = stage;
  await page.open({ ...page.state.setup, disk: { fsyncMs: [40, 40] } });
  await page.play(2000);
  const { id } = page.leader;
  await page.command({ type: 'propose', to: id, command: { set: ['x', '1'] } }, 2000);
  const leader = renderPlainExplanation(stage.whatIf(id, 'crash'));
  expect(leader.answer).toBe(`${id} loses entry ${page.node(id).entries.length}: it is in memory only.`);
  expect(leader.checks[0]).toMatchObject({ section: 'P Fig. 2', state: 'decides' });
  const other = page.state.frame.nodes.find((node) => node.id !== id)?.id ?? '';
  await page.command({ type: 'campaign', node: other }, 2000);
  const candidate = renderPlainExplanation(stage.whatIf(other, 'crash'));
  expect(candidate.answer).toMatch(/It forgets term \d+: its disk says term \d+\.$/);
  expect(candidate.facts).toContainEqual(['messages that wait for its disk, never sent', '2']);
});

it('the what-if prediction for a crash names an unsaved vote in a term that is already saved', async () => {
  const stage = await ManualTestCluster.of([{}, { term: 1 }, {}]);
  const { page } = stage;
  const { setup } = page.state;
  await page.open({ ...setup, network: { ...setup.network, mode: 'timed', latencyMs: [10, 10] }, disk: { fsyncMs: [40, 40] } });
  await stage.command({ type: 'campaign', node: 'S1' });
  // S2 votes at 50 ms, and its disk has the vote at 90 ms.
  await page.play(70);
  expect(renderPlainExplanation(stage.whatIf('S2', 'crash')).answer).toBe('It forgets its vote for S1: its disk says none.');
});

describe('the what-if prediction for a timeout or restart', () => {
  it('a follower campaigns: who would vote for it, and whether that is enough', async () => {
    const stage = await playExampleCluster();
    const able = renderPlainExplanation(stage.whatIf('S2', 'campaign'));
    expect(able.answer).toMatchInlineSnapshot(`"S2’s election timer fires: it becomes a candidate for term 5 and votes for itself."`);
    expect(able.remark).toMatchInlineSnapshot(`"S1, S3, S4 and S5 would vote for it: S2 would win."`);
    expect(able.facts).toEqual([
      ['role', 'follower → candidate'],
      ['currentTerm', '4 → 5'],
      ['votedFor', 'S5 → S2'],
    ]);
    expect(renderPlainExplanation(stage.whatIf('S3', 'campaign')).remark).toMatchInlineSnapshot(
      `"S4 would vote for it, S1, S2 and S5 would name a later term: S3 would lose, or step down as soon as it heard of that term."`,
    );
    await stage.command({
      type: 'cut',
      links: [
        { from: 'S2', to: 'S5' },
        { from: 'S4', to: 'S2' },
      ],
    });
    expect(renderPlainExplanation(stage.whatIf('S2', 'campaign')).remark).toMatchInlineSnapshot(
      `"S1 and S3 would vote for it, S4 and S5 can’t exchange messages with it: S2 would win."`,
    );
  });

  it('a leader sends heartbeats', async () => {
    const stage = await playExampleCluster();
    expect(renderPlainExplanation(stage.whatIf('S5', 'heartbeat')).answer).toMatchInlineSnapshot(
      `"S5’s heartbeat timer fires: it sends AppendEntries to S1, S2, S3 and S4."`,
    );
  });

  it('a node that is down comes back with what is on its disk, or with nothing under the bug', async () => {
    const back = async (bugs: string[]) => {
      const stage = await playExampleCluster({}, bugs);
      await stage.command({ type: 'crash', node: 'S2' });
      return renderPlainExplanation(stage.whatIf('S2', 'restart')).answer;
    };
    expect(await back([])).toMatchInlineSnapshot(
      `"S2 comes back as a follower in term 4 with its log up to 19. Its data is empty until a leader says what is committed. Then the node applies the log again."`,
    );
    expect(await back(['returns-with-empty-disk'])).toMatch(/^S2 comes back as a follower in term 0 with an empty log\./);
  });
});
