/**
 * Plays steps of the scenario format on the page for the automation API, one step per call.
 *
 * A step that expands to many commands (`settle`, `deliver`, …) is first run by the scenario runner on a copy of the simulation,
 * in the simulation worker. The commands that it produced there are then sent to the page as if the user had given them. The step
 * therefore means the same as in a scenario file, while the node workers, undo and a side-by-side comparison all work as usual.
 */
import { assertDefined } from '../../../base/assert.ts';
import type { NodeId } from '../../../raft/types.ts';
import { readStepNode } from '../../../scenarios/decode/readNodeReference.ts';
import { readScenarioSteps } from '../../../scenarios/decode/readSteps.ts';
import { type Expectation, type ScenarioAction, type SingleStep, unrolled, type UntilAction } from '../../../scenarios/decodedScenario.ts';
import { findReferencedNode, type NodeNames, resolveStep } from '../../../scenarios/nodeReferences.ts';
import type { CommandResultIds } from '../../../session/contract/engineProtocol.ts';
import type { EngineQueryTable } from '../../../session/contract/inspection.ts';
import type { PageController } from '../../../session/contract/page.ts';
import { queryEngine, branchAtCursor } from '../../../session/driving/engineAccess.ts';
import type { RecordedCommand, RunCommand } from '../../../trace/command.ts';
import type { EventId } from '../../../trace/ids.ts';
import type { Json, NodeReference, ScenarioState, StepDocument } from '../../../trace/scenario.ts';
import { describeScenarioStepFailure } from '../../../i18n/en/stepFailures.ts';
import { englishScenarioReasonFormatter } from '../../../i18n/en/scenarioReasons.ts';
import { describeVacuousPart, formatMismatch, formatRepetition } from '../../../i18n/en/scenarioReport.ts';
import { plainText } from '../../../i18n/text.ts';
import { getDisplayedFrame, toDriverRequestOutcome } from './driverState.ts';
import { withConsentPromptAnswered, runThrowingIfRefused, waitUntilIdle, withoutRendering } from './pageCalls.ts';

/**
 * The number of scenario steps played so far, and the steps that were refused. A scenario's `expect` step needs these to check
 * `refusals`.
 */
export interface PlayedScenarioSteps extends Pick<ScenarioState, 'refusals'> {
  readonly count: number;
  readonly names: NodeNames;
}

/** Reports that a call which succeeded may not have done or checked what the test's author meant. */
export type Warn = (warning: string) => void;

export class ScenarioStepPlayer {
  readonly #page: PageController;
  readonly #warn: Warn;
  #played: PlayedScenarioSteps = { count: 0, refusals: [], names: new Map() };
  /** The event of the latest step, if that step was a single command. Null otherwise. */
  #commandEvent: EventId | null = null;

  constructor(page: PageController, warn: Warn) {
    this.#page = page;
    this.#warn = warn;
  }

  /** Continues the step numbering and refusals of a scenario that was played to its end, unless this player has already played steps. */
  continueAfter(scenario: PlayedScenarioSteps | null): void {
    if (scenario !== null && this.#played.count === 0) this.#played = scenario;
  }

  /**
   * Plays one step. Returns the command's result if the step is a single command, or else null. Throws wherever a scenario file
   * would fail, or would report that the step had nothing to do.
   */
  async play(document: StepDocument): Promise<CommandResultIds | null> {
    const { nodes, network, time } = getDisplayedFrame(this.#page);
    const steps = readScenarioSteps([{ path: 'step', value: document as Json }], {
      ids: nodes.map(({ id }) => id),
      mode: network.mode,
      time,
      names: new Set(this.#played.names.keys()),
    });
    this.#played = { ...this.#played, count: this.#played.count + 1 };
    for (const step of steps.flatMap(unrolled)) {
      const { repetition } = step;
      if (repetition === undefined) return this.#playSingle(step);
      await this.#playSingle(step).catch((error: Error) => {
        error.message = `${formatRepetition(repetition)}: ${error.message}`;
        throw error;
      });
    }
    return null;
  }

  resolve(reference: NodeReference): NodeId {
    // Reading the reference rejects a misspelt name. The fixture sends `nth` with every role.
    readStepNode({ path: 'who()', value: { who: reference.who } }, { ids: [], names: new Set(this.#played.names.keys()) });
    const id = findReferencedNode(reference, getDisplayedFrame(this.#page).nodes, this.#played.names);
    if (id === null) throw new Error(englishScenarioReasonFormatter.idle({ kind: 'noNodeMatches', reference }));
    return id;
  }

  async #playSingle(written: SingleStep): Promise<CommandResultIds | null> {
    const { nodes, network, time } = getDisplayedFrame(this.#page);
    if (written.at !== undefined && written.at > time) await branchAtCursor(this.#page, written.at);
    const step = resolveStep(written, nodes, network.mode, this.#played.names);
    if (step.kind === 'unresolved') this.#refuse(englishScenarioReasonFormatter.idle(step.reason));
    const result = await this.#perform(step);
    this.#commandEvent = result?.event ?? null;
    if (step.kind === 'command' && (step.command.type === 'change' || step.command.type === 'transfer')) this.#warnIfRefused(result);
    return result;
  }

  /** A `change` or `transfer` step doesn't return its reply, so a test could overlook that the node refused it. */
  #warnIfRefused(result: CommandResultIds | null): void {
    const request = getDisplayedFrame(this.#page).requests.findLast(({ id }) => id === result?.request);
    if (request?.status === 'refused') this.#warn(`the request was refused: ${toDriverRequestOutcome(request).reason}`);
  }

  async #perform(step: ScenarioAction): Promise<CommandResultIds | null> {
    const page = this.#page;
    switch (step.kind) {
      case 'command':
        return this.#command(step.command);
      case 'run':
        await runThrowingIfRefused(page, () => page.playTo(getDisplayedFrame(page).time + step.byMs));
        return null;
      case 'runEvents':
        await this.#runEvents(step);
        return null;
      case 'expect':
        await this.#expect(step);
        return null;
      case 'until':
        await this.#until(step);
        return null;
      case 'let':
        return null;
      case 'messages':
      case 'settle':
      case 'quiesce':
        await this.#planAndPlay(step);
        return null;
    }
  }

  async #command(command: RunCommand): Promise<CommandResultIds | null> {
    const page = this.#page;
    let result: CommandResultIds | null = null;
    const give = async (): Promise<CommandResultIds | null> => (result = await page.first.command(command));
    await runThrowingIfRefused(page, () => withConsentPromptAnswered(page, true, give)).catch((error: Error) =>
      this.#refuse(error.message),
    );
    return result;
  }

  #refuse(reason: string): never {
    const { count, refusals } = this.#played;
    this.#played = { ...this.#played, refusals: [...refusals, { step: count, reason }] };
    throw new Error(reason);
  }

  async #expect(expectation: Expectation): Promise<void> {
    const { differences, unchecked } = await queryEngine(this.#page, 'expect', { ...expectation, refusals: this.#played.refusals });
    for (const part of unchecked) this.#warn(describeVacuousPart(part, 'the expectation'));
    if (differences.length > 0) throw new Error(differences.map((each) => formatMismatch(each)).join('\n'));
  }

  async #until(step: UntilAction): Promise<void> {
    const page = this.#page;
    page.pause();
    await waitUntilIdle(page);
    const { endTime, report, unchecked } = await queryEngine(page, 'until', { ...step, refusals: this.#played.refusals });
    for (const part of unchecked) this.#warn(describeVacuousPart(part, 'the expectation'));
    if (report?.kind === 'failed') throw new Error(`The step ${plainText(describeScenarioStepFailure(report.reason))}`);
    await runThrowingIfRefused(page, () => page.playTo(endTime));
    if (report?.kind === 'mismatch') throw new Error(report.differences.map((each) => formatMismatch(each, report.waitedMs)).join('\n'));
  }

  /**
   * Plays `count` events. On the page, a command also plays the events that it causes immediately. Steps exported from a run with
   * `exact` ask for those events afterwards, so a shortfall of that many events is not a failure.
   */
  async #runEvents({ count, until }: Extract<ScenarioAction, { kind: 'runEvents' }>): Promise<void> {
    const page = this.#page;
    const from = getDisplayedFrame(page).eventCount;
    await this.#playToEvent(from + count);
    const done = getDisplayedFrame(page).eventCount - from;
    if (done + from - (this.#commandEvent ?? from) < count)
      throw new Error(`The step ${plainText(describeScenarioStepFailure({ kind: 'fewerEvents', done, count }))}`);
    if (until !== null) await runThrowingIfRefused(page, () => page.playTo(until));
  }

  async #planAndPlay(step: EngineQueryTable['plan']['given']): Promise<void> {
    const page = this.#page;
    const { commands, endEvent, report } = await queryEngine(page, 'plan', step);
    if (report?.kind === 'idle') this.#refuse(englishScenarioReasonFormatter.idle(report.reason));
    if (report?.kind === 'failed') throw new Error(`The step ${plainText(describeScenarioStepFailure(report.reason))}`);
    const { eventCount, endEvents } = getDisplayedFrame(page);
    // If the step begins with events instead of a command, leave the recorded future first, so that those events are simulated afresh.
    if (eventCount < Math.min(endEvents, commands[0]?.afterEvents ?? endEvent)) await branchAtCursor(page);
    for (const batch of groupByTime(commands)) {
      await this.#playToEvent(assertDefined(batch[0], 'a command').afterEvents);
      await runThrowingIfRefused(
        page,
        async () => !(await Promise.all(batch.map(({ command }) => page.first.command(command)))).includes(null),
      );
    }
    await this.#playToEvent(endEvent);
  }

  /** Plays up to `event`, or until no events are left. */
  async #playToEvent(event: EventId): Promise<void> {
    const page = this.#page;
    const hasNext = (): boolean => {
      const { eventCount, endEvents, nextEventAt } = getDisplayedFrame(page);
      return eventCount < event && (nextEventAt !== null || eventCount < endEvents);
    };
    const play = async (): Promise<boolean> => {
      while (hasNext()) if (!(await page.stepTo('event'))) return false;
      return true;
    };
    if (hasNext()) await runThrowingIfRefused(page, () => withoutRendering(page, play));
  }
}

/** Groups commands by virtual time, so that each group goes to the engine together. Between two groups the step waits for a disk write. */
function groupByTime(commands: readonly RecordedCommand[]): RecordedCommand[][] {
  const batches: RecordedCommand[][] = [];
  for (const command of commands) {
    const batch = batches.at(-1);
    if (batch?.[0]?.time === command.time) batch.push(command);
    else batches.push([command]);
  }
  return batches;
}
