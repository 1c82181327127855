/** Fixtures for homework tests: a sample task, and simulated students who solve it through a real engine. */
import { assertDefined } from '../../base/assert.ts';
import type { RunCommand } from '../../trace/command.ts';
import { RUN_VERSION } from '../../trace/run.ts';
import { TestPage } from '../engine/page.testkit.ts';
import { RunKeeper } from '../page/channel/engineClient.ts';
import type { EngineUpdate } from '../contract/engineProtocol.ts';
import { seenOf } from '../links/linkContents.ts';
import { endedNow, keptTask } from './beginning.ts';
import { actionKinds, type HeldRun, type HomeworkAnswer, type Task } from './task.ts';
import { writeAnswer, writeTask } from './taskLinks.ts';

/** A test page on which a teacher prepares a homework task, or a student solves one. */
export class Desk extends TestPage {
  readonly #keeper = new RunKeeper();

  override applyUpdate(update: EngineUpdate): EngineUpdate {
    const taken = super.applyUpdate(update);
    this.#keeper.take(taken, this.state.frame.branch);
    return taken;
  }

  /** The run up to the cursor, as the page would submit it. */
  get run(): HeldRun {
    const { frame, events } = this.state;
    const run = assertDefined(this.#keeper.kept({ frame, story: null }, frame.time), 'a run');
    return endedNow({ run, made: { core: RUN_VERSION, seen: seenOf(frame, events) } }, frame.moment.commands);
  }

  /** Opens the task for the student called `name`. */
  static async begin(task: Task, name: string): Promise<Desk> {
    const desk = new Desk();
    desk.applyUpdate(await desk.engine.reopen(assertDefined(keptTask(task, writeTask(task), name), 'its beginning')));
    return desk;
  }

  /** Issues a command at the current time. */
  async act(command: RunCommand): Promise<void> {
    await this.command(command, this.state.frame.time);
  }
}

/** Builds a task on a three-node cluster, whose goal is that the leader is down and another node leads. */
export async function makeTask(change: Partial<Task> = {}): Promise<Task> {
  const desk = new Desk();
  await desk.open();
  await desk.play(600);
  const { leader } = desk;
  return {
    title: 'Another leader',
    text: 'Crash the leader, and wait.',
    start: desk.run,
    allowed: actionKinds.filter((kind) => kind !== 'timeout'),
    goals: [
      { kind: 'down', node: leader.id },
      { kind: 'leaders', count: 1 },
    ],
    most: { actions: null, ms: null },
    ownSeeds: true,
    ...change,
  };
}

/** Builds the answer of a student who crashes the leader `waits` virtual ms after the task's start. */
export async function answerOf(task: Task, name: string, waits = 0): Promise<HomeworkAnswer> {
  const desk = await Desk.begin(task, name);
  if (waits > 0) await desk.play(desk.state.frame.time + waits);
  await desk.act({ type: 'crash', node: desk.leader.id });
  await desk.play(desk.state.frame.time + 1000);
  return { task, name, run: desk.run };
}

export const linkTo = (answer: HomeworkAnswer): string => `https://example.org/raft/${writeAnswer(answer)}`;
