// The engine's side of the recorder: turns a run or a command into steps of the recording's document, and runs that again.

import { assertDefined } from '../../base/assert.ts';
import type { Resumable } from '../../base/resumable.ts';
import type { FailureReasonFormatter, Scenario } from '../../scenarios/decodedScenario.ts';
import { formatScenarioJson, runToScenarioDocument } from '../../scenarios/export/export.ts';
import { captureRunForExport } from '../../scenarios/export/exportedRun.ts';
import { commandToScenarioStep, setupToScenarioFields } from '../../scenarios/export/writeRun.ts';
import { parseJson } from '../../scenarios/decode/json.ts';
import { addWaits, findRepairBefore, spliceSteps } from '../../scenarios/recording/editSteps.ts';
import { StepWriter } from '../../scenarios/recording/stepWriter.ts';
import { runScenarioResumable } from '../../scenarios/runner.ts';
import { EventBudget, type ResumableScenarioStep, runScenarioUntilTime } from '../../scenarios/world.ts';
import { roundToMicros } from '../../simulation/clock.ts';
import type { Simulation } from '../../simulation/simulation.ts';
import type { RecordedCommand } from '../../trace/command.ts';
import type { VirtualMs } from '../../trace/ids.ts';
import { SCENARIO_VERSION, type ScenarioDocument } from '../../trace/scenario.ts';
import type { StoryPlaybackPosition } from '../../trace/story.ts';
import type { WorkProgress } from '../../trace/workProgress.ts';
import type { CommandResultIds, EngineUpdate, IssuedCommand, RefusedCommandInBatch, SavedRun } from '../contract/engineProtocol.ts';
import type { RecordedStepResult, RecordingChange } from '../contract/recording.ts';
import { emptyStory } from '../facts/story/emptyStory.ts';
import { RequestRefusedError } from './cancellableWork.ts';
import { type Engine, findCommandRefusal } from './engine.ts';
import { createSameThreadSimulation } from './inlineWorld.ts';
import { playRecordedRun, predictCommandResultIds, startRecordedRun } from './prepareRun.ts';
import { simulationProgress } from './replay.ts';
import { decodeOrRefuse, scenarioWorld } from './scenarioDocuments.ts';

/** For this many failed assertions, the scenario is run once more to see whether waiting would help. */
const MAX_TRIED_WAITS = 3;
const START = { event: 0, time: 0 };

/** Handles one request. If it is refused or cancelled, the run and its document stay as they are. */
export class EngineRecorder {
  readonly #engine: Engine;
  readonly #wording: FailureReasonFormatter;

  constructor(engine: Engine, wording: FailureReasonFormatter) {
    this.#engine = engine;
    this.#wording = wording;
  }

  async change(change: RecordingChange): Promise<EngineUpdate> {
    if (change.kind === 'start') return this.#start(change.base, change.untilCursor);
    if (change.kind === 'extend') return this.#extend();
    if (change.kind === 'edit') return { ...(await this.#show(change.text, change.show)), isSameRun: true };
    const { writer, finish } = await this.#writeAtCursor(change.time, false);
    writer.steps.push(change.step);
    return finish();
  }

  async applyCommands(given: readonly IssuedCommand[]): Promise<EngineUpdate> {
    const { writer, simulation, finish } = await this.#writeAtCursor(given[0]?.time ?? 0, true);
    const results: (CommandResultIds | null)[] = [];
    const refusals: RefusedCommandInBatch[] = [];
    for (const [at, { command }] of given.entries()) {
      const reason = await findCommandRefusal(simulation, command);
      results.push(reason === null ? predictCommandResultIds(simulation, command) : null);
      if (reason === null) await this.#complete(writer.act(command), simulation);
      else refusals.push({ at, reason });
    }
    return { ...(await (refusals.length < given.length ? finish() : this.#engine.applyCommands([]))), results, refusals };
  }

  /** Results aren't trusted from storage, so a saved recording is run again from its document. */
  reopen({ story, events, time }: SavedRun): Promise<EngineUpdate> {
    return this.#show(story?.document ?? '', Infinity, { event: events, time });
  }

  async #start(base: string | null, untilCursor = false): Promise<EngineUpdate> {
    const { setup, title, commands } = this.#engine.playedRun();
    const { now, eventCount } = this.#engine.simulation;
    const head =
      base === null
        ? ({ version: SCENARIO_VERSION, ...(title !== null && { name: title }), ...setupToScenarioFields(setup) } as const)
        : toDocument(base);
    const fork = await this.#findFork(head, commands);
    const { writer, simulation } = await this.#writeAfter(head, fork?.index ?? Infinity);
    let isSameRun = true;
    for (const { command, time, afterEvents } of commands.slice(simulation.commandsDone)) {
      await this.#complete(writer.waitUntil(time, false), simulation);
      isSameRun = simulation.eventCount === afterEvents && simulation.now === time;
      if (!isSameRun) break;
      await this.#complete(writer.act(command), simulation);
    }
    const show = (document: ScenarioDocument, step = Infinity) =>
      this.#show(formatScenarioJson(document), step, { event: eventCount, time: now });
    if (!isSameRun) return show(await this.#exportExactly());
    // A story's remaining steps follow the moment that is shown, so the run stays the same up to there.
    if (untilCursor || fork !== null) await this.#complete(writer.waitUntil(now, false, untilCursor), simulation);
    if (fork === null) return show(spliceSteps(head, Infinity, 0, writer.steps));
    const { index, step, endTime } = fork;
    const rest = 'run' in step ? [{ ...step, run: roundToMicros(endTime - simulation.now) }].filter(({ run }) => run > 0) : [step];
    const whole = spliceSteps(head, index, 1, [...writer.steps, ...rest]);
    // They can contradict the branch, as when both add the same node.
    return show(isValid(whole) ? whole : spliceSteps(head, index, Infinity, writer.steps), index + writer.steps.length - 1);
  }

  async #extend(): Promise<EngineUpdate> {
    const { now: time, eventCount: event } = this.#engine.simulation;
    const document = toDocument(this.#engine.story?.document ?? '');
    const { writer, simulation } = await this.#writeAfter(document, Infinity);
    await this.#complete(writer.waitUntil(time, true, true), simulation);
    const text = formatScenarioJson(spliceSteps(document, Infinity, 0, writer.steps));
    return { ...(await this.#show(text, Infinity, { event, time })), isSameRun: true };
  }

  /** Returns the first step of a document that a run with these commands hasn't followed to its end, or null if there is none. */
  async #findFork(document: ScenarioDocument, commands: readonly RecordedCommand[]) {
    const scenario = decodeRecording(JSON.stringify(document));
    const world = createSameThreadSimulation(scenario.setup);
    const { simulation } = world;
    const ends: (StoryPlaybackPosition & { readonly done: number })[] = [];
    const { run } = await this.#engine.work.runToEnd(
      runScenarioResumable(scenario, world, this.#wording, () =>
        ends.push({ event: simulation.eventCount, time: simulation.now, done: simulation.commandsDone }),
      ),
    );
    const keyOf = (each?: RecordedCommand) => each && JSON.stringify([each.time, each.afterEvents, commandToScenarioStep(each.command)]);
    const shared = commands.findIndex((each, i) => keyOf(each) !== keyOf(run.commands[i]));
    const own = commands[shared];
    const index = ends.findIndex(({ event, time, done }) =>
      own === undefined ? done > commands.length : done > shared || event > own.afterEvents || time > own.time,
    );
    const [step, end] = [document.steps?.[index], ends[index]];
    return step === undefined || end === undefined ? null : { index, step, endTime: end.time };
  }

  /** Only an export can place a command between two events of one instant. */
  async #exportExactly(): Promise<ScenarioDocument> {
    const { setup, title, commands, endTime, endEvents } = this.#engine.playedRun();
    const copy = startRecordedRun(setup, commands);
    await this.#engine.work.runToEnd(playRecordedRun(copy, { time: endTime, events: endEvents }));
    return runToScenarioDocument(captureRunForExport(copy.world.simulation, title));
  }

  /**
   * Returns a writer that has reached the cursor, and a function that inserts its steps. A wait that is in progress continues after
   * them, and so does a `deliver`, `settle` or `quiesce` if the user `acts`. Any other step in progress is completed first.
   */
  async #writeAtCursor(clock: VirtualMs, acts: boolean) {
    const { story, simulation: shown, history } = this.#engine;
    const { steps: results } = assertDefined(story?.recording, 'a recording');
    const document = toDocument(story?.document ?? '');
    const time = Math.max(shown.now, roundToMicros(clock));
    const done = results.filter(({ at }) => at.time <= time && (time > shown.now || at.event <= shown.eventCount)).length;
    const next = document.steps?.[done];
    const from = results[done - 1]?.at ?? START;
    const divisible = acts ? ['run', 'until', 'settle', 'quiesce'] : ['run', 'until'];
    const isInProgress = next !== undefined && (shown.eventCount > from.event || time > from.time);
    const isDivisible = next !== undefined && !('runEvents' in next) && divisible.some((key) => key in next);
    // Deliveries that have begun are written one by one, because their filter would also match the replies.
    const unrolls = isInProgress && acts && 'deliver' in next;
    const completes = isInProgress && !isDivisible && !unrolls;
    const index = completes ? done + 1 : done;
    const { writer, simulation } = await this.#writeAfter(document, index);
    for (const each of history.commands.slice(simulation.commandsDone, shown.commandsDone)) {
      await this.#complete(writer.waitUntil(each.time, false), simulation);
      await this.#complete(writer.act(each.command), simulation);
    }
    await this.#complete(writer.waitUntil(time, true), simulation);
    const finish = async (): Promise<EngineUpdate> => {
      const changed = index + writer.steps.length - 1;
      const remaining = unrolls
        ? history.commands.slice(shown.commandsDone).filter(({ afterEvents }) => afterEvents < (results[done]?.at.event ?? 0))
        : [];
      for (const { command } of remaining)
        if (simulation.checkCommand(command) === null) await this.#complete(writer.act(command), simulation);
      const split = next !== undefined && 'run' in next ? [{ ...next, run: roundToMicros(next.run - (simulation.now - from.time)) }] : [];
      const edited = spliceSteps(document, index, unrolls ? 1 : split.length, [...writer.steps, ...split.filter(({ run }) => run > 0)]);
      return { ...(await this.#show(formatScenarioJson(edited), changed)), isSameRun: true };
    };
    return { writer, simulation, finish };
  }

  async #writeAfter(document: ScenarioDocument, count: number) {
    const { world, names } = await this.#runCopy(document, count);
    return { writer: new StepWriter(document, world, names), simulation: world.simulation };
  }

  /** Runs the first `count` steps on a simulation that is never shown. */
  async #runCopy(document: ScenarioDocument, count: number) {
    const scenario = decodeRecording(JSON.stringify(document));
    const world = createSameThreadSimulation(scenario.setup);
    const work = runScenarioResumable({ ...scenario, steps: scenario.steps.slice(0, count) }, world, this.#wording);
    return { world, ...(await this.#engine.work.runToEnd(work)) };
  }

  /** Runs a document and makes it the open run, at `cursor` or else after the step with the index `changed`. */
  async #show(text: string, changed: number, cursor?: StoryPlaybackPosition): Promise<EngineUpdate> {
    const scenario = decodeRecording(text);
    const prepared = startRecordedRun(scenario.setup, []);
    const world = scenarioWorld(prepared);
    const { simulation } = world;
    const now = (): StoryPlaybackPosition => ({ event: simulation.eventCount, time: simulation.now });
    const ends: Omit<RecordedStepResult, 'problem'>[] = [];
    const { reports, run, state, expectedViolations, unchecked } = await this.#engine.work.runToEnd(
      runScenarioResumable(scenario, world, this.#wording, (_, names) => ends.push({ at: now(), names: [...names] })),
    );
    const end = now();
    const isComplete = ends.length === scenario.steps.length;
    if (!isComplete) ends.push({ at: end, names: [] });
    // A `repeat` can have several reports, and one without effect must not hide a failure.
    const problems = new Map([...reports, ...reports.filter(({ kind }) => kind !== 'idle').reverse()].map((each) => [each.step, each]));
    const steps = ends.map((each, i): RecordedStepResult => {
      const vacuous = unchecked.find(({ step }) => step === i + 1);
      return { ...each, problem: problems.get(i + 1) ?? null, ...(vacuous && { vacuous }) };
    });
    if (scenario.setup.network.mode === 'timed') {
      await this.#tryWaiting(toDocument(text), steps);
      if (isComplete && cursor !== undefined && cursor.time > end.time)
        await this.#complete(runScenarioUntilTime(world, cursor.time, new EventBudget()), simulation);
    }
    const { history } = prepared;
    history.commands = run.commands;
    history.endTime = Math.max(history.endTime, simulation.now);
    const changedStep = Math.min(changed, steps.length - 1);
    const violated = expectedViolations.length > 0 ? [] : [...new Set(state.violations.map(({ property }) => property))];
    const story = {
      ...emptyStory(scenario.name ?? '', end, scenario.story.speed),
      document: text,
      recording: { steps, nodes: Object.keys(state.nodes), violated, changedStep },
    };
    const { event, time } = cursor ?? steps[changedStep]?.at ?? START;
    const events = Math.min(event, history.endEvents);
    return this.#engine.showBranches({ setup: scenario.setup, title: scenario.name, story, events, time }, [history], history);
  }

  /** Finds out for the first failed assertions which waits would let them pass. */
  async #tryWaiting(document: ScenarioDocument, results: RecordedStepResult[]): Promise<void> {
    let tried = 0;
    for (const [i, result] of results.entries()) {
      const step = document.steps?.[i];
      if (step === undefined || !('expect' in step) || result.problem?.kind !== 'mismatch') continue;
      if ((tried += 1) > MAX_TRIED_WAITS) return;
      const passesAt = async (repair?: number): Promise<VirtualMs | null> => {
        const count = repair === undefined ? i + 1 : i + 2;
        const { reports, state } = await this.#runCopy(addWaits(document, i, repair), count);
        return reports.some((each) => each.step > (repair ?? i) && each.kind !== 'idle') ? null : state.time;
      };
      const time = await passesAt();
      // A fault that is repaired before the other nodes have noticed it is the usual mistake in a first recording.
      const repair = findRepairBefore(document, i);
      const needsElection = time === null && repair >= 0 && (await passesAt(repair)) !== null;
      results[i] = {
        ...result,
        passesAfterMs: time === null ? null : time - result.at.time,
        ...(needsElection && { electionBefore: repair }),
      };
    }
  }

  #complete(work: ResumableScenarioStep, simulation: Simulation): Promise<void> {
    return this.#engine.work.runToEnd(withProgress(work, simulation));
  }
}

function* withProgress(work: ResumableScenarioStep, simulation: Simulation): Resumable<WorkProgress, void> {
  while (work.next().done !== true) yield simulationProgress(simulation);
}

function toDocument(validText: string): ScenarioDocument {
  return parseJson(validText) as unknown as ScenarioDocument;
}

function isValid(document: ScenarioDocument): boolean {
  try {
    decodeOrRefuse(JSON.stringify(document));
    return true;
  } catch (error) {
    if (error instanceof RequestRefusedError) return false;
    throw error;
  }
}

/** User code needs consent and a sandbox, and its runs belong to the editor. */
function decodeRecording(text: string): Scenario {
  const scenario = decodeOrRefuse(text);
  if (scenario.setup.cluster.code === undefined) return scenario;
  throw new RequestRefusedError({ kind: 'document', defect: 'cluster.code: expected no user code in the recorder, found some' });
}
