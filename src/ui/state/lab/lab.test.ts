// Does the raftos lab on a real page and engine without a browser, as it is meant to be done and in many other ways.

import { describe, expect, it } from 'vitest';
import { assertDefined } from '../../../base/assert.ts';
import { createPrng } from '../../../base/prng.ts';
import { pickRandomElement } from '../../../base/random.ts';
import { labWords } from '../../../i18n/en/labWords.ts';
import { findNode, lastLogIndex, termAt } from '../../../session/facts/clusterFacts.ts';
import { logFileLine } from '../../../session/facts/console/logFileLines.ts';
import { isLabRun } from '../../../session/facts/lab/isLabRun.ts';
import { suggestLabActions } from '../../../session/facts/lab/labActions.ts';
import { labFacts, type LabStep, labSteps } from '../../../session/facts/lab/labFacts.ts';
import { labSetup } from '../../../session/facts/lab/labSetup.ts';
import { readRunLink } from '../../../session/links/link.ts';
import { FakeBrowser, waitForEngines } from '../../../session/page/fakeBrowser.testkit.ts';
import { firstVisitSetup } from '../../../session/page/initialRun.ts';
import { createPlaygroundPage } from '../../../session/page/playgroundPage.ts';
import type { RunCommand } from '../../../trace/command.ts';
import { shareUrlHashOf } from '../address/shareLinks.ts';
import { actInLab, slowDownWhileRebuilding } from './labPlayback.ts';
import { openLab } from './openLab.ts';
import { onlyInFullTier, chooseByTestTier } from '../../../testing/sweep.ts';

class Student {
  readonly page = createPlaygroundPage(new FakeBrowser());

  static async at(step: LabStep | null): Promise<Student> {
    const student = new Student();
    await openLab(student.page);
    slowDownWhileRebuilding(student.page);
    await student.followHints(() => student.facts.step === step);
    return student;
  }

  get frame() {
    return this.page.first.store.getState().frame;
  }

  get facts() {
    return labFacts(this.frame);
  }

  get speed(): number {
    return this.page.store.getState().speed;
  }

  /** The headline, its paragraph and the hint. */
  get text(): string {
    const { title, text } = labWords.narrate(this.facts);
    return `${title} ${text} ${labWords.hint(this.facts, { playing: true, isSlowed: true })}`.trim();
  }

  get results(): string[] {
    const { step } = this.facts;
    return labSteps.slice(0, step === null ? undefined : labSteps.indexOf(step)).map((done) => labWords.result(done, this.facts));
  }

  async act(command: RunCommand): Promise<void> {
    await this.page.first.command(command);
  }

  async wait(ms: number): Promise<void> {
    await this.page.playTo(this.frame.time + ms);
  }

  /** Does what the lab asks for until `isDone`, and waits for the next event when it asks for nothing. */
  async followHints(isDone = () => this.facts.step === null): Promise<void> {
    for (const giveUp = this.frame.time + 60_000; !isDone();) {
      expect(this.frame.time, this.text).toBeLessThan(giveUp);
      const command = suggestLabActions(this.frame).find(({ isNext }) => isNext)?.command ?? null;
      if (command !== null) await actInLab(this.page, command);
      else await this.page.playTo(assertDefined(this.frame.nextEventAt, 'a next event') + 0.001);
      this.page.pause();
    }
  }

  /** Follows the hints to the end, and returns each different value of `read` on the way. */
  async collect<T>(read: () => T): Promise<T[]> {
    const seen: T[] = [];
    await this.followHints(() => {
      if (read() !== seen.at(-1)) seen.push(read());
      return this.facts.step === null;
    });
    return seen;
  }
}

const write = (to: string): RunCommand => ({ type: 'propose', to, command: { set: ['x', 'pear'] } });

describe('the raftos lab', () => {
  it('narrates each step and its result', async () => {
    const student = await Student.at('start');
    expect(await student.collect(() => student.text)).toMatchInlineSnapshot(`
      [
        "Three nodes, no leader. This playground grew from a student’s lab with raftos, a Raft library for Python. Repeat it here, in real time. Wait for the first timeout.",
        "S1 is asking for votes. It takes two votes of three to win. Wait until a leader is elected.",
        "S1 is the leader. Only the leader accepts writes. Give it one, and watch the .log files. Send it to S1, the leader.",
        "S1 is copying your value. It is committed once two of the three logs have it. Wait until it is committed.",
        "Your value is committed. Each node applies it to its .state_machine when it learns that. Will it survive without the leader? Crash S1, and watch the terminals.",
        "The leader is down. A node that hears no heartbeat for a few seconds times out and asks for votes. Wait until a leader is elected.",
        "S2 is asking for votes. It takes two votes of three to win. Wait until a leader is elected.",
        "S2 has taken over. Two of three nodes are a majority, so they can commit without S1. Send it to S2, the leader.",
        "S2 is copying your value. It is committed once two of the three logs have it. Wait until it is committed.",
        "S1 has missed a value. The second value is committed, but S1.log doesn’t have it. Restart S1, and watch S1.log.",
        "S1 is back. S1 lacks two entries. It will hear from S2 with the next heartbeat. Slowed down, so that you can follow it.",
        "S2 is rebuilding S1’s log. S1 lacks two entries. S2 assumes that their logs match up to entry 4, and asks. Slowed down, so that you can follow it.",
        "S2 is rebuilding S1’s log. S1 lacks two entries. It refuses the message, because it doesn’t have S2’s entry 4. Slowed down, so that you can follow it.",
        "S2 is rebuilding S1’s log. S1 lacks two entries. S2 has lowered nextIndex once, and is sending everything after entry 3. Slowed down, so that you can follow it.",
        "S2 is rebuilding S1’s log. S1 lacks two entries. It refuses the message, because it doesn’t have S2’s entry 3. Slowed down, so that you can follow it.",
        "S2 is rebuilding S1’s log. S1 lacks two entries. S2 has lowered nextIndex twice, and is sending everything after entry 2. Slowed down, so that you can follow it.",
        "S1’s log is rebuilt. S2 lowered nextIndex twice and sent entries 3 and 4. That’s the whole lab: a leader crashed, and no committed value was lost.",
      ]
    `);
    expect(student.results).toMatchInlineSnapshot(`
      [
        "S1 became the leader.",
        "It reached all three logs.",
        "S2 took over after 3.4 s.",
        "It was committed without S1.",
        "S1 saw term 2 and followed S2.",
        "S1 got the second value from S2.",
      ]
    `);
    expect(findNode(student.frame, 'S1')?.dict).toEqual(new Map([['BEST_HACKATHON', 'HashCode 11.0; Go register!']]));
  });

  it('shows the same nextIndex probes whenever the old leader is restarted', async () => {
    // The leader's resending of its whole log repeats every five heartbeats.
    for (let ms = 20; ms < 1900; ms += chooseByTestTier(580, 145)) {
      const student = await Student.at('restart');
      await student.wait(ms);
      await student.followHints();
      expect(student.facts.progress.search?.probes.map(Object.values), `after ${ms} ms`).toEqual([
        [5, false],
        [4, false],
        [3, true],
      ]);
    }
  });

  onlyInFullTier(it)('shows the search also if the engine is still advancing when the restart is chosen', async () => {
    for (let ms = 0; ms < 1500; ms += 100) {
      const student = await Student.at('restart');
      await student.wait(ms);
      const advancing = student.wait(250);
      await student.followHints();
      await advancing;
      expect(student.facts.progress.search?.stepsBack, `after ${ms} ms`).toBe(2);
    }
  });

  it('shows entries as on their way only if the node will accept them', async () => {
    const student = await Student.at('restart');
    const states = () => [3, 4].map((index) => logFileLine(student.frame, 'S1', index).state).join();
    expect(await student.collect(states)).toEqual(['absent,absent', 'incoming,incoming', 'committed,committed']);
  });

  it('unticks steps when the user rewinds', async () => {
    const student = await Student.at('start');
    const moments = new Map<number, unknown>();
    await student.followHints(() => moments.set(student.frame.eventCount, student.facts) && student.facts.step === null);
    for (const [event, facts] of [...moments].reverse()) {
      student.page.first.seekEvent(event);
      await waitForEngines();
      expect(student.facts).toEqual(facts);
    }
  });

  onlyInFullTier(it)('remembers steps whose events the page no longer holds, also in a shared link', async () => {
    const student = await Student.at('restart');
    await student.wait(900_000);
    expect(student.page.first.store.getState().events[0]?.time).toBeGreaterThan(60_000);
    const { run } = readRunLink(shareUrlHashOf(student.page, { branches: true, moment: true, view: false }));
    const friend = new Student();
    await friend.page.openSavedRun(run);
    expect(isLabRun(friend.page.first.store.getState())).toBe(true);
    expect(friend.results).toHaveLength(4);
    expect(friend.facts).toEqual(student.facts);
  });

  it('is not mistaken for other runs', () => {
    const isLab = (setup: typeof labSetup) => isLabRun({ setup, story: null });
    const withBug = { ...labSetup, cluster: { ...labSetup.cluster, bugs: ['forgets-its-vote'] } };
    expect([labSetup, firstVisitSetup, { ...labSetup, seed: 7 }, withBug].map(isLab)).toEqual([true, false, false, false]);
  });
});

describe('playback in the lab', () => {
  it('slows down for the rebuilding, and returns to the earlier speed', async () => {
    const student = await Student.at('restart');
    student.page.setSpeed(2);
    expect(await student.collect(() => student.speed)).toEqual([2, 1 / 10, 1 / 200, 2]);
  });

  it('keeps a speed that the user picks meanwhile', async () => {
    const student = await Student.at('rebuild');
    student.page.setSpeed(1 / 2);
    expect(await student.collect(() => student.speed)).toEqual([1 / 2]);
  });

  it('returns to normal speed in a run that was saved while it was slow', async () => {
    const student = await Student.at('rebuild');
    await student.followHints(() => student.speed === 1 / 200);
    await student.page.openSavedRun(assertDefined(student.page.toSavedRun(), 'the run'));
    student.page.setSpeed(1 / 200);
    expect((await student.collect(() => student.speed)).at(-1)).toBe(1);
  });
});

describe('a user who strays from the lab', () => {
  const crash = (node: string): RunCommand => ({ type: 'crash', node });
  const isolate = (node: string): RunCommand => ({ type: 'partition', groups: [['S1', 'S2', 'S3'].filter((id) => id !== node), [node]] });
  const cases: [does: string, at: LabStep, commands: RunCommand[], step: LabStep, says: RegExp][] = [
    ['crashes a follower', 'crash', [crash('S2')], 'crash', /^S2 is down\..* both other nodes .* First restart S2\.$/],
    [
      'fills a disk',
      'crash',
      [{ type: 'nodeDisk', node: 'S2', mode: 'full' }, crash('S1'), crash('S2')],
      'secondWrite',
      /First free up space on S2\.$/,
    ],
    ['fills the old leader’s disk', 'restart', [{ type: 'nodeDisk', node: 'S1', mode: 'full' }], 'restart', /First free up space on S1\.$/],
    ['crashes two nodes', 'crash', [crash('S1'), crash('S3')], 'secondWrite', /^There is no majority\..* First restart S3\.$/],
    ['crashes the leader before writing', 'write', [crash('S1')], 'write', /^There is no leader\./],
    ['isolates the leader', 'write', [isolate('S1'), write('S1')], 'write', /^The network is partitioned\..* First heal/],
    ['isolates the old leader', 'rebuild', [isolate('S1')], 'rebuild', /^The network is partitioned\./],
    ['freezes the leader', 'write', [{ type: 'pause', node: 'S1' }], 'write', /^S1 is frozen\..* First resume S1\.$/],
    ['writes without a leader', 'secondWrite', [write('S2')], 'secondWrite', /^The leader is down\. Your write failed/],
    ['restarts too early', 'secondWrite', [{ type: 'restart', node: 'S1' }], 'crash', /^There is no leader\./],
    ['crashes the old leader again', 'rebuild', [crash('S1')], 'restart', /^S1 has missed a value\./],
  ];
  it.each(cases)('%s, and is led to the end', async (_does, at, commands, step, says) => {
    const student = await Student.at(at);
    for (const command of commands) await student.act(command);
    expect(student.facts.step).toBe(step);
    expect(student.text).toMatch(says);
    await student.followHints();
  });

  it('learns why the leader has to crash again', async () => {
    const student = await Student.at('secondWrite');
    await student.act({ type: 'restart', node: 'S1' });
    await student.followHints(() => student.facts.situation.kind === 'mayCrash');
    expect(student.text).toMatch(/^S1 came back too early\./);
  });

  it('is told of the entry that the old leader had to delete', async () => {
    const student = await Student.at('crash');
    for (const command of [isolate('S1'), write('S1')]) await student.act(command);
    await student.wait(1);
    await student.act(crash('S1'));
    await student.followHints();
    expect(student.text).toContain('S1 deleted 1 uncommitted entry.');
  });

  it('reads only true statements after random actions, and can still finish', async () => {
    for (let seed = 1; seed <= chooseByTestTier(5, 20); seed += 1) {
      const random = createPrng(seed);
      const pick = <T>(items: readonly T[]): T => pickRandomElement(random, items);
      const student = await Student.at(pick(labSteps));
      for (let i = 0; i < 12; i += 1) {
        const { id: node, status } = pick(student.frame.nodes);
        const whileUp: RunCommand[] = [crash(node), write(node), { type: 'pause', node }, { type: 'campaign', node }];
        const own = status === 'up' ? pick(whileUp) : ({ type: status === 'down' ? 'restart' : 'resume', node } as const);
        const next = suggestLabActions(student.frame).find(({ isNext }) => isNext)?.command ?? own;
        await student.act(pick([own, own, next, next, isolate(node), { type: 'heal', links: null }]));
        expectTrueStatements(student);
        await student.wait(pick([1, 12, 30, 400, 5000]));
        expectTrueStatements(student);
      }
      await student.followHints(() => (expectTrueStatements(student), student.facts.step === null));
    }
  });
});

/** Checks what the lab says against the state of the nodes. */
function expectTrueStatements({ frame, facts, text, results }: Student): void {
  const { firstWrite, secondWrite, crash } = facts.progress;
  const node = (id = '') => assertDefined(findNode(frame, id), id);
  const all = [text, ...results].join(' ');
  const claims: [RegExp, (id: string) => boolean][] = [
    [/(S\d) is down/g, (id) => node(id).status === 'down'],
    [/(S\d) is frozen/g, (id) => node(id).status === 'paused'],
    [/(S\d) (?:is the leader|has taken over|is copying|is rebuilding)/g, (id) => node(id).role === 'leader' && node(id).status === 'up'],
    [/(S\d) (?:is|are) asking for votes/g, (id) => node(id).role === 'candidate'],
    [/(S\d) (?:has missed|lacks)/g, (id) => termAt(node(id), secondWrite?.index ?? 0) !== secondWrite?.term],
    [/(S\d)’s log is rebuilt/g, (id) => lastLogIndex(node(id)) >= (secondWrite?.index ?? Infinity)],
    [/The network is partitioned/g, () => frame.cuts.length > 0],
    [/The leader is down/g, () => node(crash?.node).status === 'down'],
    [/all three logs/g, () => frame.nodes.every((each) => termAt(each, firstWrite?.index ?? 0) === firstWrite?.term)],
    [/undefined|nobody|none entries|NaN| {2}| \.(?!\w)/g, () => false],
  ];
  const wrong = claims.flatMap(([pattern, holds]) => [...all.matchAll(pattern)].filter(([, id = '']) => !holds(id)).map(([said]) => said));
  expect(wrong, all).toEqual([]);
  expect(frame.committedEver?.index ?? 0).toBeGreaterThanOrEqual((secondWrite ?? firstWrite)?.index ?? 0);
}
