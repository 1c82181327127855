/**
 * Tests runs with user code on a page whose engines all run on this thread. Behaviour that needs a real browser is tested in
 * e2e/sandbox.spec.ts.
 */
import { beforeAll, describe, expect, it } from 'vitest';
import { assertDefined } from '../../../base/assert.ts';
import { allowUserCode } from '../../../hosts/nodeProgram.ts';
import { createUserCodeProgram } from '../../../userCode/userCodeProgram.ts';
import { WHOLE_RAFT } from '../../../userCode/sources/wholeRaft.ts';
import type { TraceEvent } from '../../../trace/event.ts';
import type { RunSetup } from '../../../trace/run.ts';
import type { EngineReply, NumberedEngineRequest, EngineRequest } from '../../contract/engineProtocol.ts';
import { threeNodeSetup } from '../../engine/page.testkit.ts';
import type { SandboxThreadFactory } from '../../sandbox/sandboxThread.ts';
import { createPlaygroundPage } from '../playgroundPage.ts';
import { FakeBrowser, waitForEngines, FakeEngineWorker } from '../fakeBrowser.testkit.ts';
import { CodeConsent, isCodeTrusted, trustCode } from './consent.ts';

beforeAll(() => allowUserCode(createUserCodeProgram));

let texts = 0;
/** The same Raft in a text that no test has trusted yet. */
const unknownText = (): string => `${WHOLE_RAFT}// ${(texts += 1)}`;
const changed = (from: string, to: string): string => {
  expect(WHOLE_RAFT).toContain(from);
  return WHOLE_RAFT.replace(from, to);
};
const STANDS = 'export function onElectionTimeout(node) {';
const without = (id: string): string => changed(STANDS, `${STANDS} if (node.id === '${id}') return;`);
const NEVER_STANDS = changed(STANDS, `${STANDS} return;`);

const setupWith = (text: string): RunSetup => ({
  ...threeNodeSetup,
  disk: { fsyncMs: [2, 6] },
  cluster: { ...threeNodeSetup.cluster, code: { text } },
});

class CodeBench extends FakeBrowser {
  readonly sandboxed: FakeEngineWorker[] = [];
  /** Requests in which the code gets stuck. */
  sticks: (request: EngineRequest) => boolean = () => false;
  /** Simulates hostile code that tampers with a reply. */
  forges: (answer: EngineReply) => unknown = (answer) => answer;
  readonly thread: SandboxThreadFactory = (_role, { onMessage, onDeath }) => {
    const line = new FakeEngineWorker();
    this.sandboxed.push(line);
    line.onReply((answer) => {
      try {
        if (!line.closed) onMessage(this.forges(answer));
      } catch (error) {
        onDeath({ is: 'failed', error: String(error) });
      }
    });
    const send = (message: unknown): void => {
      const { request } = message as Partial<NumberedEngineRequest>;
      if (request !== undefined && this.sticks(request)) queueMicrotask(() => onDeath({ is: 'stuck' }));
      else line.send(message as NumberedEngineRequest);
    };
    return { send, terminate: () => line.close() };
  };
  readonly page = createPlaygroundPage(this);
  opened = 0;

  /** A page that has played its own code for a second. */
  static async playing(text = WHOLE_RAFT): Promise<CodeBench> {
    const bench = new CodeBench();
    trustCode(text);
    await bench.page.newRun(setupWith(text));
    await bench.page.playTo(1000);
    bench.page.watchRuns({ beforeSwitch: () => (bench.opened += 1) });
    return bench;
  }

  get shown() {
    return this.page.first.store.getState();
  }

  get leader(): string {
    return this.shown.frame.nodes.find(({ role, status }) => role === 'leader' && status === 'up')?.id ?? '';
  }

  get commands() {
    return this.page
      .toSavedRun()
      ?.branches.find(({ id }) => id === this.shown.frame.branch)
      ?.commands.map(({ command }) => command);
  }

  get notices() {
    return this.page.store.getState().notices.map(({ message }) => message);
  }

  /** How many engines run: the usual ones, and those in the sandbox. */
  get engines(): number[] {
    return [this.lines, this.sandboxed].map((lines) => lines.filter(({ closed }) => !closed).length);
  }

  async remake(text: string | null) {
    return (await this.page.code()).remake(text === null ? null : { text });
  }

  async held() {
    await this.page.code();
    await waitForEngines();
    return this.page.store.getState().codeAwaitingConsent;
  }
}

describe('the engine', () => {
  it('is sandboxed for a run with user code and for its comparison, but not for other runs', async () => {
    const bench = await CodeBench.playing();
    expect([bench.leader !== '', bench.line.calls, bench.engines]).toEqual([true, [], [0, 1]]);
    expect(await bench.page.compare({ options: { heartbeatMs: 20 } })).toBe(true);
    expect(bench.engines).toEqual([0, 2]);
    await bench.page.newRun(threeNodeSetup);
    expect(bench.engines).toEqual([1, 0]);
    bench.page.undo();
    await waitForEngines();
    expect([bench.shown.frame.time, bench.engines]).toEqual([1000, [0, 2]]);
  });

  it('moves to the sandbox when code is added to a run, without opening a new run', async () => {
    const bench = new CodeBench();
    const { page } = bench;
    await page.newRun(threeNodeSetup);
    await page.playTo(1000);
    await page.compare({ options: { heartbeatMs: 20 } });
    page.watchRuns({ beforeSwitch: () => (bench.opened += 1) });
    const { eventCount } = bench.shown.frame;
    const code = await page.code();
    const [, given] = await Promise.all([
      code.remake({ text: WHOLE_RAFT, nodes: [] }),
      page.first.command({ type: 'code', text: WHOLE_RAFT, nodes: ['S2'] }),
      page.playTo(1500),
    ]);
    expect([given?.event, bench.opened, bench.engines]).toEqual([eventCount + 1, 0, [0, 2]]);
    expect([bench.shown.frame.time, page.store.getState().second?.store.getState().frame.time]).toEqual([1500, 1500]);
  });
});

describe('consent', () => {
  it('is required for untrusted code in the setup or in a step, and is remembered', async () => {
    const bench = new CodeBench();
    const [first, later] = [unknownText(), unknownText()];
    const document = { version: 1, cluster: { nodes: ['S1'], code: { text: first } }, steps: [{ code: { text: later } }] };
    const text = JSON.stringify(document).replaceAll('"code"', '"c\\u006fde"');
    const opening = bench.page.openScenario(text, 'file');
    const held = await bench.held();
    expect([held?.codes.map((code) => code.text), bench.sandboxed, bench.line.calls]).toEqual([[first, later], [], []]);
    held?.run();
    expect([await opening, await bench.page.openScenario(text, 'again'), await bench.held()]).toEqual([true, true, null]);
  });

  it('that is declined, or superseded by opening another run, leaves the code unexecuted', async () => {
    const bench = await CodeBench.playing();
    const text = unknownText();
    const run = { ...assertDefined(bench.page.toSavedRun(), 'a run'), setup: setupWith(text) };
    const declined = bench.page.openSavedRun(run);
    (await bench.held())?.drop();
    expect([await declined, bench.opened]).toEqual([{ kind: 'codeNotRun' }, 0]);
    const left = bench.page.first.command({ type: 'code', text });
    const held = await bench.held();
    await bench.page.newRun(threeNodeSetup);
    held?.run();
    expect([await left, await bench.held(), isCodeTrusted(text), bench.commands]).toEqual([null, null, false, []]);
  });

  it('is required again in all tabs if a tab dies with code on probation, but not if it is open or closed cleanly', () => {
    const storage = (text: string | null = null) => ({ read: () => text, write: (now: string) => ((text = now), true) });
    const [device, trials, open] = [storage(), storage(), new Set<string>()];
    const tab = (own: string): CodeConsent => (open.add(own), new CodeConsent(device, trials, { own, isOpen: (name) => open.has(name) }));
    tab('crashes').trust('bomb');
    const beside = tab('beside');
    expect(beside.holdReason('bomb')).toBeNull();
    open.delete('crashes');
    expect(beside.holdReason('bomb')).toBe('stopped');
    beside.trust('bomb');
    beside.trust('mine');
    beside.endAllProbations();
    beside.startProbation('mine');
    open.delete('beside');
    const again = tab('again');
    expect(['bomb', 'mine', 'theirs'].map((text) => again.holdReason(text))).toEqual(['stopped', null, 'foreign']);
    again.allow('bomb');
    expect(again.holdReason('bomb')).toBeNull();
  });
});

describe('rebuilding a run with new code', () => {
  it('keeps the events, branches, cursor and selection if the code behaves the same', async () => {
    const bench = await CodeBench.playing();
    const { page } = bench;
    await page.first.command({ type: 'propose', to: bench.leader, command: { set: ['x', '1'] } });
    await page.playTo(1005);
    await page.first.command({ type: 'drop', message: bench.shown.frame.inFlight.at(-1)?.id ?? 0 });
    await page.playTo(1500);
    page.first.seekEvent(bench.shown.frame.eventCount - 7);
    await waitForEngines();
    await page.first.command({ type: 'crash', node: bench.leader });
    await page.playTo(2500);
    page.first.seekEvent(bench.shown.frame.eventCount - 5);
    await waitForEngines();
    page.first.select({ kind: 'event', event: bench.shown.frame.eventCount - 1 });
    const [run, { frame, selection, openedAs }, text] = [page.toSavedRun(), bench.shown, unknownText()];
    expect(await bench.remake(text)).toBe('done');
    expect(page.toSavedRun()).toEqual({ ...run, setup: setupWith(text) });
    expect([bench.shown.frame.inFlight, bench.shown.selection, bench.shown.openedAs]).toEqual([frame.inFlight, selection, openedAs]);
    expect([run?.branches.length, bench.opened, bench.sandboxed.length]).toEqual([2, 0, 1]);
  });

  it('retargets the old leader’s proposal, crash and restart to the new leader', async () => {
    const bench = await CodeBench.playing();
    const { page, leader: old } = bench;
    const write = { set: ['x', '1'] } as const;
    await page.first.command({ type: 'propose', to: old, command: write });
    await page.first.command({ type: 'crash', node: old });
    await page.playTo(2000);
    await page.first.command({ type: 'restart', node: old });
    await bench.remake(without(old));
    const { to } = (bench.commands ?? [])[0] as { to: string };
    expect(to).not.toBe(old);
    expect(bench.commands).toEqual([
      { type: 'propose', to, command: write },
      { type: 'crash', node: to },
      { type: 'restart', node: to },
    ]);
  });

  it('omits inapplicable commands with a notice, and restores them and the selection when the code is reverted', async () => {
    const bench = await CodeBench.playing();
    const { page } = bench;
    while (bench.shown.frame.inFlight.length === 0) await page.stepTo('event');
    const message = bench.shown.frame.inFlight[0]?.id ?? 0;
    page.first.select({ kind: 'message', message });
    await page.first.command({ type: 'duplicate', message });
    const run = page.toSavedRun();
    await bench.remake(NEVER_STANDS);
    expect([bench.commands, bench.shown.selection, bench.shown.frame.time]).toEqual([[], null, run?.time]);
    expect(bench.notices).toMatchObject([{ kind: 'leftOut', count: 1, reason: { kind: 'noSuchMessage' } }]);
    await bench.remake(WHOLE_RAFT);
    expect([page.toSavedRun(), bench.shown.selection, bench.notices]).toEqual([run, { kind: 'message', message }, []]);
  });

  it.each([
    ['no code', undefined],
    ['other code', { text: WHOLE_RAFT }],
  ])('doesn’t apply an edit to a run with %s that was already opening', async (_, code) => {
    const bench = await CodeBench.playing();
    const { setup } = bench.shown;
    const { code: _edited, ...cluster } = setup.cluster;
    const opened = bench.page.newRun({ ...setup, cluster: { ...cluster, ...(code && { code }) } });
    expect(await Promise.all([opened, bench.remake(NEVER_STANDS)])).toEqual([true, 'overtaken']);
    expect(bench.shown.setup.cluster.code).toEqual(code);
  });

  it('applies only the newest of several edits, keeps playing, and updates the comparison', async () => {
    const bench = await CodeBench.playing();
    await bench.page.compare({ options: { heartbeatMs: 20 } });
    bench.page.play();
    expect(await Promise.all([unknownText(), unknownText(), NEVER_STANDS].map((text) => bench.remake(text)))).toEqual([
      'overtaken',
      'overtaken',
      'done',
    ]);
    const { playing, second } = bench.page.store.getState();
    expect([playing, second?.store.getState().setup.cluster.code?.text]).toEqual([true, NEVER_STANDS]);
  });
});

describe('code that gets stuck', () => {
  it('is terminated, and the run is restored and accepts the next edit', async () => {
    const bench = await CodeBench.playing();
    const run = bench.page.toSavedRun();
    bench.sticks = ({ op }) => op === 'remake';
    expect(await bench.remake(unknownText())).toBe('stopped');
    await waitForEngines();
    expect([bench.page.toSavedRun(), bench.notices, bench.opened]).toEqual([run, [], 0]);
    bench.sticks = ({ op }) => op === 'seekTime';
    bench.page.seekTime(500);
    await waitForEngines();
    expect([bench.page.toSavedRun(), bench.notices]).toEqual([run, [{ kind: 'refused', reason: { kind: 'codeStuck' } }]]);
    expect([await bench.remake(unknownText()), bench.notices, bench.engines]).toEqual(['done', [], [0, 1]]);
  });

  it('restarts the engine only once for repeated dry runs, and gives up if the replacement gets stuck too', async () => {
    const bench = await CodeBench.playing();
    bench.sticks = ({ op }) => op === 'foresee';
    for (let i = 0; i < 3; i += 1) {
      await expect(bench.page.first.dryRun([])).rejects.toThrow('codeStuck');
      await waitForEngines();
    }
    expect(bench.sandboxed).toHaveLength(2);
    bench.sticks = () => true;
    await bench.page.playTo(2000);
    await waitForEngines();
    expect([bench.sandboxed.length, bench.page.store.getState().trouble?.is]).toEqual([3, 'died']);
    bench.sticks = () => false;
    expect([await bench.remake(unknownText()), bench.page.store.getState().trouble]).toEqual(['done', null]);
  });
});

describe('a reply from the sandbox', () => {
  it('can’t open another run, set a homework task or show notices', async () => {
    const bench = await CodeBench.playing();
    const forged = { setup: threeNodeSetup, story: { task: {} }, remarks: [{ tone: 'good', fact: { kind: 'newerVersion' } }] };
    bench.forges = (answer) => ('update' in answer ? { ...answer, update: { ...answer.update, ...forged } } : answer);
    await bench.page.playTo(1100);
    expect([bench.opened, bench.shown.story, bench.notices, bench.shown.frame.time]).toEqual([0, null, [], 1100]);
  });

  it('is rejected if malformed, and the page keeps its run', async () => {
    const bench = await CodeBench.playing();
    const run = bench.page.toSavedRun();
    bench.forges = (answer) => (bench.sandboxed.length === 1 ? { ...answer, update: { nodes: 7 } } : answer);
    expect(await bench.page.playTo(1100)).toBe(false);
    await waitForEngines();
    expect([bench.page.toSavedRun(), bench.notices]).toMatchObject([run, [{ reason: { kind: 'sandboxFailed' } }]]);
  });
});

describe('a message’s handler trace', () => {
  it('comes from the event that created it, even if it was sent later, and links to the previous and next call', async () => {
    const bench = await CodeBench.playing();
    const { events } = bench.shown;
    const { first } = bench.page;
    const asked = events.find(({ message }) => message?.message.type === 'RequestVote');
    const vote = events
      .flatMap(({ sent }) => sent)
      .find(({ message }) => message.type === 'RequestVoteReply' && message.from === asked?.node);
    expect(vote?.sentBy).toBeGreaterThan(asked?.id ?? Infinity);
    const ran = await first.handlerRun({ message: assertDefined(vote, 'a vote') });
    expect([ran?.event, ran?.trace.handlers.at(-1), ran?.earlier, ran?.later]).toEqual([asked?.id, 'onRequestVote', null, null]);
    expect(await first.handlerRun({ event: vote?.sentBy ?? 0 })).toBeNull();

    const isBeat = ({ node, message }: TraceEvent): boolean => node === asked?.node && message?.message.type === 'AppendEntries';
    const [earlier, event = 0, later] = events.filter(isBeat).map(({ id }) => id);
    expect(await first.handlerRun({ event })).toMatchObject({ event, earlier, later });
  });
});

it('new code keeps the times of a manual run’s steps', async () => {
  const bench = new CodeBench();
  const steps = [
    { campaign: 'S1', at: 40 },
    { crash: 'S2', at: 70 },
  ];
  await bench.page.openScenario(JSON.stringify({ version: 1, cluster: { nodes: ['S1', 'S2'] }, network: { mode: 'manual' }, steps }), '');
  await bench.remake(WHOLE_RAFT);
  expect(bench.shown.setup.cluster.code?.text).toBe(WHOLE_RAFT);
  expect(bench.page.toSavedRun()?.branches[0]?.commands.map(({ time }) => time)).toEqual([40, 70]);
});
