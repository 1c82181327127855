import { expect, it } from 'vitest';
import { TestPage } from '../../session/engine/page.testkit.ts';
import { clusterHeadlineFacts } from '../../session/facts/headline/headlineFacts.ts';
import { lastWriteStatus } from '../../session/facts/headline/leaderFacts.ts';
import { explainEntry } from '../../session/facts/why/whyEntry.ts';
import { whyQuestionKeyOf, explainNode } from '../../session/facts/why/whyNode.ts';
import { suggestWhyQuestion, suggestActions } from '../../session/facts/suggestions.ts';
import { chooseByTestTier } from '../../testing/sweep.ts';
import { defaultDiskSettings, defaultNetworkSettings, defaultRaftOptions, emptyClusterSetup } from '../../trace/run.ts';
import { plainText } from '../text.ts';
import { buildClusterStatusHeadline } from './headline.ts';
import { keyValuePanelWords, suggestedActionWords } from './sidePanelWords.ts';

it('says over the dicts who is behind, or that something is wrong', () => {
  const said = (fact: Parameters<typeof keyValuePanelWords.summary>[0]) => plainText(keyValuePanelWords.summary(fact));
  expect(said({ kind: 'behind', nodes: ['S3', 'S4'] })).toMatchInlineSnapshot(`"S3 and S4 are behind"`);
  expect(said({ kind: 'wrong', nodes: ['S2', 'S3'] })).toMatchInlineSnapshot(
    `"S2 and S3 applied as many entries, but their data differs: State Machine Safety is broken"`,
  );
  expect(said({ kind: 'agree', all: true })).toMatchInlineSnapshot(`"all nodes agree"`);
  expect(said({ kind: 'agree', all: false })).toMatchInlineSnapshot(`"all running nodes agree"`);
  expect(said({ kind: 'nothing' })).toBe('');
});

it('says under a dict how it stands', () => {
  const column = { down: false, wrong: false, behind: 0 };
  expect(keyValuePanelWords.foot(column, null)).toBe('');
  expect(keyValuePanelWords.foot({ ...column, behind: 3 }, null)).toBe('3 behind');
  expect(keyValuePanelWords.foot({ ...column, behind: 3 }, 12)).toBe('restored ≤12, 3 behind');
  expect(keyValuePanelWords.foot({ ...column, down: true }, 12)).toBe('memory lost');
  expect(keyValuePanelWords.foot({ ...column, wrong: true }, 12)).toBe('differs');
});

// What the calm page's column says and offers, in real runs.

const spaced = (text: string) => text.replaceAll('\u00a0', ' ');

class Reader {
  readonly page = new TestPage();
  time = 0;

  static async afterElection(size = 5, seed = 1): Promise<Reader> {
    const reader = new Reader();
    await reader.page.open({ seed, cluster: emptyClusterSetup(size), network: defaultNetworkSettings, disk: defaultDiskSettings });
    await reader.waits(2000);
    return reader;
  }

  async waits(ms: number): Promise<void> {
    await this.page.play((this.time += ms));
  }

  async clicks(row: number): Promise<void> {
    const command = suggestActions(this.page.state.frame)[row]?.command ?? null;
    if (command !== null) await this.page.command(command, this.time);
  }

  get buttons(): string[] {
    return suggestActions(this.page.state.frame).map((offer) => spaced(suggestedActionWords.offer(offer)));
  }

  get words(): string {
    const { frame } = this.page.state;
    const { title, detail } = buildClusterStatusHeadline(
      clusterHeadlineFacts(frame, defaultRaftOptions),
      null,
      false,
      lastWriteStatus(frame),
    );
    const question = suggestWhyQuestion(frame);
    return spaced(
      [
        ...title.map(({ text }) => plainText(text)),
        plainText(detail),
        question === null ? '' : suggestedActionWords.question(question),
      ].join(' '),
    );
  }
}

it('follows a value from its write to the next leader, and undoes each fault in its place', async () => {
  const reader = await Reader.afterElection();
  const { id } = reader.page.leader;
  expect(reader.buttons).toEqual(['Write x = 1', `Crash ${id}`, 'Cut the network']);
  expect(reader.words).toContain(`none of them asks for votes. Why did ${id} win?`);
  await reader.clicks(0);
  expect(reader.words).toContain('three of the five have saved it, x = 1 is committed. Why isn’t x = 1 committed yet?');
  await reader.waits(200);
  expect(reader.words).toContain('every later leader will have it too. Why is x = 1 committed?');
  await reader.clicks(1);
  expect(suggestActions(reader.page.state.frame)[0]?.command).toBeNull();
  await reader.waits(2000);
  expect(reader.words).toContain(`${id} is down. x = 1 is still there.`);
  await reader.clicks(2);
  expect(reader.buttons).toEqual(['Write x = 2', `Restart ${id}`, 'Heal the cut']);
  await reader.clicks(1);
  await reader.clicks(2);
  expect(reader.buttons).toEqual(['Write x = 2', `Crash ${reader.page.leader.id}`, 'Cut the network']);
});

it('goes on with the reader’s own key, and has no network to cut around one node', async () => {
  const reader = await Reader.afterElection(1);
  await reader.page.command({ type: 'propose', to: 'S1', command: { set: ['k', '41'] } }, reader.time);
  expect(reader.buttons).toEqual(['Write k = 42', 'Crash S1']);
  expect(reader.words).not.toContain('the others');
});

it('calls a leader with three of five the leader, for ten seconds in which the other two ask for votes', async () => {
  const reader = await Reader.afterElection();
  const { id, currentTerm, config } = reader.page.leader;
  const others = config.voters.filter((voter) => voter !== id);
  await reader.page.command({ type: 'partition', groups: [[id, ...others.slice(2)], others.slice(0, 2)] }, reader.time);
  const stepMs = chooseByTestTier(250, 10);
  for (let ms = 0; ms < 10_000; ms += stepMs) {
    await reader.waits(stepMs);
    expect(reader.words).toMatch(new RegExp(`^${id} leads term ${currentTerm}(, with three of five)?\\. `));
  }
  expect(reader.words).toMatch(/for votes and can’t win\..* Why can’t S\d win\?$/);
});

it('offers only questions that the inspector answers', async () => {
  const seen = new Set<string>();
  for (const seed of chooseByTestTier([1], [1, 2, 3])) {
    const reader = await Reader.afterElection(5, seed);
    for (const row of [0, 2, 0, 1, 2, 1, 1, 0, 2, 1, 2]) {
      await reader.clicks(row);
      for (let ms = 0; ms < 300 * seed; ms += 15) {
        await reader.waits(15);
        const { frame, events } = reader.page.state;
        const question = suggestWhyQuestion(frame);
        if (question === null) continue;
        const { about, kind } = question;
        const node = reader.page.node(about.node);
        const answers = about.kind === 'node' ? explainNode(frame, events, node) : [explainEntry(frame, events, node, about.index)];
        expect(answers.map((why) => (why === null ? null : whyQuestionKeyOf(why)))).toContain(kind);
        seen.add(kind);
      }
    }
  }
  expect([...seen].sort()).toEqual(['committed', 'down', 'leads', 'notElected', 'thinksItLeads', 'waits']);
});
