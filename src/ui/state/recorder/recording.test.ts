// Tests the recorder on a page with a real engine.

import { describe, expect, it } from 'vitest';
import { assertDefined } from '../../../base/assert.ts';
import { editableToPlainText } from '../../../i18n/editableText.ts';
import { recorderWords as words } from '../../../i18n/en/recorder/recorderWords.ts';
import { decodeScenario } from '../../../scenarios/decode/decode.ts';
import { minimalFailureReasonFormatter } from '../../../scenarios/decodedScenario.ts';
import { addWaits, moveStep, spliceSteps } from '../../../scenarios/recording/editSteps.ts';
import { runScenario } from '../../../scenarios/runner.ts';
import { offerAssertions } from '../../../session/facts/recorder/assertionOffers.ts';
import { findNodeObstacle } from '../../../session/facts/recorder/failingNodes.ts';
import { judgeRecording, statusOfStep } from '../../../session/facts/recorder/recordingFacts.ts';
import { createSameThreadSimulation } from '../../../session/engine/inlineWorld.ts';
import { latestViolation } from '../../../session/facts/brokenInvariants.ts';
import { currentLeader } from '../../../session/facts/clusterFacts.ts';
import { FakeBrowser, waitForEngines } from '../../../session/page/fakeBrowser.testkit.ts';
import { firstVisitSetup } from '../../../session/page/initialRun.ts';
import { createPlaygroundPage } from '../../../session/page/playgroundPage.ts';
import { captureRunWithView } from '../../../session/page/savedView.ts';
import { parseSavedRun } from '../../../session/page/storage/parseSavedRun.ts';
import type { ScenarioDocument } from '../../../trace/scenario.ts';
import { editRecording, insertStep, moveInUndoHistory, parseRecording, recorderStore, setPicking, startRecording } from './recording.ts';
import { onlyInFullTier } from '../../../testing/sweep.ts';

const ids = ['S1', 'S2', 'S3', 'S4', 'S5'];

async function open(fields?: Partial<ScenarioDocument>) {
  const page = createPlaygroundPage(new FakeBrowser());
  if (fields === undefined) await page.newRun(firstVisitSetup);
  else {
    await page.openScenario(JSON.stringify({ version: 1, cluster: { nodes: ids }, ...fields }), '');
    await startRecording(page);
  }
  const state = () => page.first.store.getState();
  const scenario = () => parseRecording(assertDefined(state().story, 'the story').document);
  const results = () => assertDefined(state().story?.recording, 'the recording');
  const sentences = () => assertDefined(scenario().steps, 'the steps').map((step) => editableToPlainText(words.step(step)));
  const loseWrite = async () => {
    await page.playTo(400.25);
    const old = assertDefined(currentLeader(state().frame), 'the frame').id;
    await page.first.command({ type: 'partition', groups: [[old], ids.filter((id) => id !== old)] });
    await page.first.command({ type: 'propose', to: old, command: { set: ['x', 'apple'] } });
    await page.playTo(1400);
    await page.first.command({ type: 'heal', links: null });
  };
  return { page, state, scenario, results, sentences, loseWrite, verdict: () => words.verdict(judgeRecording(scenario(), results())) };
}

describe('recording', () => {
  it('includes a violation that came after the last command', async () => {
    const { page, verdict } = await open();
    const cluster = { nodes: ids.slice(0, 4), bugs: ['half-is-enough'] };
    await page.openScenario(
      JSON.stringify({
        version: 1,
        cluster,
        steps: [
          {
            partition: [
              ['S1', 'S2'],
              ['S3', 'S4'],
            ],
          },
        ],
      }),
      '',
    );
    await page.playTo(1000);
    await startRecording(page);
    expect(verdict()).toMatch(/^The run violates Election Safety/);
  });

  it('adds the time up to a violation after the last step, as one change to undo', async () => {
    const cluster = { nodes: ids.slice(0, 4), bugs: ['half-is-enough'] };
    const { page, state, verdict, sentences } = await open({ cluster, steps: [{ partition: [ids.slice(0, 2), ids.slice(2, 4)] }] });
    await page.playTo(1000);
    await waitForEngines();
    expect(verdict()).toMatch(/^The run violates Election Safety/);
    expect(latestViolation(state().frame)).not.toBeNull();
    // A wait for a leader would fail once the bug is fixed.
    expect(sentences().slice(1)).toEqual([expect.stringMatching(/^Run for/)]);
    await moveInUndoHistory(page, -1);
    await waitForEngines();
    expect(sentences()).toHaveLength(1);
  });

  it('removes a notice about the change that is undone, but not an error', async () => {
    const { page } = await open({ steps: [{ crash: 'S1' }] });
    await page.first.command({ type: 'crash', node: 'S2' });
    page.notify('info', 'About the change');
    page.notify('bad', 'An error');
    await moveInUndoHistory(page, -1);
    expect(page.store.getState().notices.map(({ message }) => message)).toEqual(['An error']);
  });

  it('names the time of a manual step', async () => {
    const { sentences } = await open({ network: { mode: 'manual' }, steps: [{ crash: 'S1', at: 200 }] });
    expect(sentences()).toEqual(['Crash S1, at 200 ms']);
  });

  it('keeps the list of assertions open when an earlier action is recorded late', async () => {
    const { page } = await open({});
    const crashed = page.first.command({ type: 'crash', node: 'S1' });
    setPicking(page, true);
    await crashed;
    expect(recorderStore.getState().isPicking).toBe(true);
    await insertStep(page, { expect: { nodes: { S2: { term: 0 } } } });
    expect(recorderStore.getState().isPicking).toBe(false);
  });

  onlyInFullTier(it)('records a lost write so that it is lost with other seeds too', async () => {
    const { page, state, scenario, results, sentences, loseWrite, verdict } = await open();
    await startRecording(page);
    await loseWrite();
    const gone = assertDefined(
      offerAssertions(state().frame, [], { kind: 'cluster' }).find((each) => words.condition(each.expect).includes('absent')),
      'the element',
    );
    await insertStep(page, { expect: gone.expect });
    expect(verdict()).toBe('The assertion fails.');
    expect(words.problem(assertDefined(results().steps[8]?.problem, 'the problem'))).toMatch(
      /^Expected x = apple to be absent from S\d’s log/,
    );
    expect(results().steps[8]?.passesAfterMs).toBeGreaterThan(0);
    await editRecording(page, (document) => addWaits(document, 8), 8);
    expect(sentences().filter((each) => !/^Run for \d+ ms$/.test(each))).toEqual([
      'Wait until a leader exists that can commit',
      'Call the leader “old”',
      'Partition “old” from the rest',
      'Write x = apple to “old”',
      'Wait until a leader exists that can commit',
      'Heal the network',
      'Wait until x = apple is absent from the log of every node that is up',
    ]);
    for (let seed = 1; seed <= 10; seed += 1) {
      const other = decodeScenario(JSON.stringify({ ...scenario(), seed }));
      expect(runScenario(other, createSameThreadSimulation(other.setup), minimalFailureReasonFormatter).reports).toEqual([]);
    }
  });

  it('keeps earlier commands and the playback position when it starts', async () => {
    const { page, loseWrite, sentences } = await open();
    await loseWrite();
    await page.playTo(1600);
    const { branches, time, events } = assertDefined(page.toSavedRun(), 'the run');
    await startRecording(page);
    expect(page.toSavedRun()).toMatchObject({ branches, time, events });
    expect(sentences()).toContain('Write x = apple to “old”');
  });

  it('inserts an action in the past, and keeps later steps and chapters', async () => {
    const { page, scenario, state } = await open({
      steps: [{ run: 100 }, { restart: 'S1' }],
      chapters: [{ name: 'A', text: 'B', until: { step: 1 } }],
    });
    page.seekTime(30);
    await waitForEngines();
    await page.first.command({ type: 'crash', node: 'S1' });
    expect(await page.first.command({ type: 'crash', node: 'S1' })).toBeNull();
    expect(scenario()).toMatchObject({
      steps: [{ run: 30 }, { crash: 'S1' }, { run: 70 }, { restart: 'S1' }],
      chapters: [{ until: { step: 3 } }],
    });
    expect(state().frame).toMatchObject({ time: 30, endTime: 100 });
    expect(moveStep(scenario(), 2, 0).chapters).toMatchObject([{ until: { step: 1 } }]);
    expect(spliceSteps(scenario(), 2, 1, []).chapters).toMatchObject([{ until: { step: 2 } }]);
  });

  it.each([{ settle: true }, { deliver: {} }, { settle: true, at: 40 }, { deliver: {}, at: 40 }] as const)(
    'drops a message in the middle of %j',
    async (step) => {
      const { page, state, results, sentences } = await open({ network: { mode: 'manual' }, steps: [{ campaign: 'S1' }, step] });
      page.first.seekEvent(assertDefined(results().steps[0], 'the steps').at.event + 2);
      await waitForEngines();
      await page.first.command({
        type: 'drop',
        message: assertDefined(
          state().frame.inFlight.find(({ message }) => message.to === 'S5'),
          'the element',
        ).id,
      });
      expect(sentences()).toContain('Drop the first RequestVote from S1 to S5');
      expect(state().frame.time).toBe(step.at ?? 0);
      expect(results().steps.filter(({ problem }) => problem !== null)).toEqual([]);
    },
  );

  it.each<[string, (document: ScenarioDocument) => ScenarioDocument, number]>([
    ['deletion', (document) => spliceSteps(document, 1, 1, []), 1],
    ['change', (document) => spliceSteps(document, 1, 1, [{ run: 9 }]), 1],
    ['move', (document) => moveStep(document, 1, 2), 2],
  ])('selects a step when its %s is undone', async (_, edit, shown) => {
    const { page } = await open({ steps: [1, 2, 3, 4].map((run) => ({ run })) });
    await editRecording(page, edit, 1, shown);
    await moveInUndoHistory(page, -1);
    expect(recorderStore.getState().selected).toBe(1);
  });

  it('refuses an invalid edit, undoes and redoes valid ones, and survives being saved', async () => {
    const { page, sentences, results } = await open({ steps: [{ run: 100 }] });
    for (const run of [200, -1]) await editRecording(page, (document) => spliceSteps(document, 0, 1, [{ run }]), 0);
    expect(words.refused(assertDefined(recorderStore.getState().refused, 'the refused').reason)).toMatch(/Step 1: expected .* found -1/);
    await moveInUndoHistory(page, -1);
    expect(sentences()).toEqual(['Run for 100 ms']);
    await moveInUndoHistory(page, 1);
    const saved = parseSavedRun(JSON.stringify(captureRunWithView(page)));
    const other = await open();
    if ('run' in saved) await other.page.openSavedRun(saved.run);
    expect([other.sentences(), other.results()]).toEqual([['Run for 200 ms'], results()]);
  });

  it('takes changed settings into the document', async () => {
    const { page, scenario } = await open({ steps: [{ run: 100 }] });
    await page.rerun({ options: { preVote: true } }, null);
    await waitForEngines();
    await page.first.command({ type: 'crash', node: 'S1' });
    expect(scenario()).toMatchObject({ cluster: { options: { preVote: true } }, steps: [{ run: 100 }, { crash: 'S1' }] });
    await moveInUndoHistory(page, -1);
    await moveInUndoHistory(page, -1);
    expect(scenario().cluster.options).toBeUndefined();
  });

  it('marks exactly those suggested assertions as unmet that fail', async () => {
    const { page, state, results, loseWrite } = await open();
    await startRecording(page);
    await loseWrite();
    const subjects = ids.flatMap(
      (node) =>
        [
          { kind: 'node', node },
          { kind: 'entry', node, index: 2 },
          { kind: 'value', node, key: 'x' },
        ] as const,
    );
    const offers = [{ kind: 'cluster' } as const, ...subjects].flatMap((subject) =>
      offerAssertions(state().frame, assertDefined(results().steps.at(-1), 'the element').names, subject),
    );
    await editRecording(
      page,
      (document) =>
        spliceSteps(
          document,
          Infinity,
          0,
          offers.map((each) => ({ expect: each.expect })),
        ),
      0,
    );
    expect(
      results()
        .steps.slice(8)
        .map(({ problem }) => problem !== null),
    ).toEqual(offers.map(({ kind }) => kind === 'unmet'));
  });

  it('finds that the network was healed before an election', async () => {
    const to = { who: 'leader' };
    const gone = { everyNode: { log: { not: { contains: { command: { set: ['x', '1'] } } } } } };
    const { page, results, verdict } = await open({
      steps: [{ run: 600 }, { partition: [[to], 'rest'] }, { propose: { to, set: ['x', '1'] } }, { heal: true }, { expect: gone }],
    });
    expect(results().steps[4]).toMatchObject({ passesAfterMs: null, electionBefore: 3 });
    await editRecording(page, (document) => addWaits(document, 4, 3), 4);
    expect(verdict()).toBe('The assertion passes in this run.');
  });

  it('says that an assertion can’t fail once the write that it is about has been edited', async () => {
    const write = (value: string) => ({ propose: { to: 'S1', set: ['x', value] } }) as const;
    const isAbsent = { everyNode: { log: { not: { contains: { command: { set: ['x', 'apple'] } } } } } };
    const { page, verdict, results } = await open({ steps: [write('apple'), { expect: isAbsent }] });
    expect(verdict()).toBe('The assertion passes in this run.');
    await editRecording(page, (document) => spliceSteps(document, 0, 1, [write('plum')]), 0);
    expect(verdict()).toBe('The assertion passes in this run, but step 2 has a check that can’t fail.');
    expect(words.vacuous(assertDefined(results().steps[1]?.vacuous, 'the note'))).toMatch(/^No earlier step writes that/);
    expect(statusOfStep({ expect: isAbsent }, results().steps[1])).toBe('vacuous');
  });

  it('refuses to move a step before the one that names its node, without a step number', async () => {
    const { page } = await open({ steps: [{ let: { old: 'S1' } }, { crash: { who: 'old' } }] });
    expect(await editRecording(page, (document) => moveStep(document, 1, 0), 1)).toBe(false);
    expect(words.refused(assertDefined(recorderStore.getState().refused, 'the refusal').reason)).toBe(
      'Nothing was changed. A step would use the name “old” before another step has given it to a node.',
    );
  });

  it('suggests an unmet assertion that the latest write is gone, even if it was committed', async () => {
    const { page, state } = await open({ steps: [{ run: 600 }, { propose: { to: { who: 'leader' }, set: ['x', '1'] } }] });
    await page.playTo(800);
    const unmet = offerAssertions(state().frame, [], { kind: 'cluster' }).filter(({ kind }) => kind === 'unmet');
    expect(unmet.map((each) => words.condition(each.expect))).toEqual(['x = 1 is absent from the log of every node that is up']);
  });

  it('crashes whoever leads, even if that node has a name from earlier', async () => {
    const { page, sentences } = await open({ steps: [{ let: { first: 'S1' } }, { campaign: 'S1' }] });
    await page.playTo(100);
    await page.first.command({ type: 'crash', node: 'S1' });
    await page.first.command({ type: 'restart', node: 'S1' });
    expect(sentences().slice(-3)).toEqual(['Call the leader “old”', 'Crash “old”', 'Restart “old”']);
  });

  it.each([
    [{ type: 'crash', node: 'S1' }, [{ crash: 'S1' }, { run: 10 }, { run: 60 }, { addNode: 'S6' }, { expect: { time: 100 } }]],
    [{ type: 'addNode', node: 'S6' }, [{ addNode: 'S6' }, { run: 10 }]],
  ] as const)('keeps the steps of a story that fit a branch with %j', async (command, later) => {
    const { page, scenario } = await open();
    const steps = [{ expect: { time: 0 } }, { run: 100 }, { addNode: 'S6' }, { expect: { time: 100 } }];
    await page.openScenario(JSON.stringify({ version: 1, cluster: { nodes: ids }, steps }), '');
    await page.playTo(30);
    await page.first.command(command);
    await page.playTo(40);
    await startRecording(page);
    expect(scenario().steps).toEqual([steps[0], { run: 30 }, ...later]);
    expect(JSON.stringify(page.store.getState()).includes('assertionsLeftOut')).toBe(command.type === 'addNode');
  });

  onlyInFullTier(it)('blames an edit only for assertions that passed before it, and a step only if nothing else has changed', async () => {
    const { page } = await open({ steps: [{ run: 200 }, { expect: { time: 200 } }, { expect: { time: 1 } }] });
    const blameAfter = async (change: (document: ScenarioDocument) => ScenarioDocument) => {
      await editRecording(page, change, 0);
      const edit = assertDefined(recorderStore.getState().edit, 'the edit');
      await moveInUndoHistory(page, -1);
      return edit.passedBefore.map((index) => words.passedBefore(index + 1, edit));
    };
    const shorten = (document: ScenarioDocument) => spliceSteps(document, 0, 1, [{ run: 5 }]);
    expect(await blameAfter(shorten)).toEqual(['Step 2 passed until you changed step 1 from 200 ms to 5 ms.']);
    expect(await blameAfter((document) => ({ ...shorten(document), seed: 9 }))).toEqual(['Step 2 passed before your last change.']);
    expect(await blameAfter((document) => spliceSteps(document, 0, 1, []))).toEqual(['Step 1 passed before your last change.']);
    expect(await blameAfter((document) => spliceSteps(document, 1, 1, [{ expect: { time: 7 } }]))).toEqual([]);
  });

  it('names what keeps a node from following the leader, and nothing for a healthy one', async () => {
    const { page, state } = await open({
      steps: [
        { campaign: 'S1' },
        { run: 100 },
        { crash: 'S2' },
        { restart: 'S2' },
        { pause: 'S3' },
        {
          cut: [
            { from: 'S1', to: 'S4' },
            { from: 'S5', to: 'S1' },
          ],
        },
      ],
    });
    page.seekEnd();
    await waitForEngines();
    expect(ids.map((id) => findNodeObstacle(state().frame, id)?.kind)).toEqual([undefined, 'unheard', 'paused', 'cutOff', undefined]);
  });

  it('reports the failed step, not a pass, if an assertion was never reached', async () => {
    const { verdict } = await open({ network: { mode: 'manual' }, steps: [{ runEvents: 1 }, { expect: { leader: null } }] });
    expect(verdict()).toBe('Step 1 fails.');
  });

  it('mentions steps that have no effect beside a passing assertion', async () => {
    const { verdict } = await open({ steps: [{ restart: 'S1' }, { restart: 'S2' }, { expect: { leader: null } }] });
    expect(verdict()).toBe('The assertion passes in this run, but step 1 and one more have no effect.');
  });
});
