/**
 * Implements `fuzz --actions`, which sends random user actions to the simulation engine behind the web page. The resulting run is
 * then encoded as a share link with all its branches, and exported as a scenario. Each time, reopening it must give the same
 * events. One seed determines the cluster and the actions.
 */
import { createPrng, nextIntBelow, type Prng } from '../../base/prng.ts';
import { pickRandomElement } from '../../base/random.ts';
import { countWithNoun, pluralize } from '../../i18n/en/nouns.ts';
import type { NodeId } from '../../raft/types.ts';
import { minimalFailureReasonFormatter } from '../../scenarios/decodedScenario.ts';
import type { ClusterState } from '../../session/contract/cluster.ts';
import { RequestRefusedError } from '../../session/engine/cancellableWork.ts';
import { openScenario, exportScenarioText } from '../../session/engine/scenarioDocuments.ts';
import type { TestPage } from '../../session/engine/page.testkit.ts';
import { findReimportDifference } from '../../session/engine/exportRoundTrip.testkit.ts';
import { findRoundTripDifference, LinkTestPage } from '../../session/links/runs.testkit.ts';
import type { RunCommand } from '../../trace/command.ts';
import type { EventId, VirtualMs } from '../../trace/ids.ts';
import type { RunSetup } from '../../trace/run.ts';
import { type SeedRange, seedsIn } from '../fuzz/seeds.ts';
import { subcommandLaunchPrefix } from '../io/invocation.ts';
import type { Terminal } from '../io/terminal.ts';
import { randomRunCommand, randomActionFuzzSetup } from './randomActions.ts';

const MAX_FAILURES = 5;

/** Performs one random sequence of user actions on the page for each seed. Returns the exit code. */
export async function fuzzUserActions(seeds: SeedRange, terminal: Terminal): Promise<number> {
  const started = Date.now();
  let [sequences, events, failures] = [0, 0, 0];
  const sum = (): string => {
    const seconds = ((Date.now() - started) / 1000).toFixed(1);
    return `${countWithNoun(sequences, 'sequence')}, ${countWithNoun(events, 'event')} exported and opened again, ${seconds} s, ${failures} failed`;
  };
  for (const seed of seedsIn(seeds)) {
    if (failures >= MAX_FAILURES) break;
    const result = await runRandomUserActions(seed);
    sequences += 1;
    events += result.events;
    if (result.difference !== null) {
      failures += 1;
      await reportFailure(result, seeds.first === seeds.last, terminal);
    }
    terminal.progress(`${seed}: ${sum()}`, 10_000);
  }
  terminal.print(`${sum()}\n`);
  return failures > 0 ? 1 : 0;
}

async function reportFailure(result: UserActionFuzzResult, shrinks: boolean, terminal: Terminal): Promise<void> {
  terminal.print(`\nseed ${result.seed}: ${result.difference ?? ''}\n  ${subcommandLaunchPrefix('fuzz')} --actions ${result.seed}\n`);
  if (!shrinks) return;
  const { actions, difference } = await shrinkActions(result);
  terminal.print(
    `\n${actions.length} of ${countWithNoun(result.actions.length, 'action')} ${pluralize(actions.length, 'is', 'are')} enough: ${difference ?? ''}\n`,
  );
  for (const action of actions) terminal.print(`  ${JSON.stringify(action)}\n`);
}

/** Shrinks a failing sequence by removing ever smaller ranges of actions, as long as it still fails without them. */
async function shrinkActions(result: UserActionFuzzResult): Promise<UserActionFuzzResult> {
  let best = result;
  for (let size = Math.ceil(best.actions.length / 2); size >= 1; size = size === 1 ? 0 : Math.ceil(size / 2)) {
    for (let from = 0; from < best.actions.length;) {
      const fewer = await runGivenActions(
        best.seed,
        best.actions.filter((_, i) => i < from || i >= from + size),
      );
      if (fewer.difference === null) from += size;
      else best = fewer;
    }
  }
  return best;
}

// The result of one sequence of user actions.

export interface UserActionFuzzResult {
  readonly seed: number;
  /** The actions in order, including those that were refused. */
  readonly actions: readonly UserAction[];
  /** The number of events in the exported run. */
  readonly events: EventId;
  /** A sentence that describes the failure, or null if there was none. */
  readonly difference: string | null;
}

const MAX_ACTIONS = 40;
/** No more actions are generated once a run has this many events. */
const MAX_EVENTS = 1200;

/** Generates a random sequence of user actions on the page from `seed`, performs it, and checks the results. */
export async function runRandomUserActions(seed: number): Promise<UserActionFuzzResult> {
  const prng = createPrng(seed, 0x61637473);
  const setup = randomActionFuzzSetup(prng, seed);
  return run(setup, (page, done) => {
    if (done === 0) return firstAction(prng);
    // Half of the runs are exported at their end, and the others wherever the last action left the cursor.
    if (done === MAX_ACTIONS && seed % 2 === 0) return SEEK_TO_END;
    return done < MAX_ACTIONS && page.state.frame.endEvents < MAX_EVENTS ? randomAction(prng, page.state) : null;
  });
}

/** Checks the given actions on the cluster that `seed` generates. */
function runGivenActions(seed: number, actions: readonly UserAction[]): Promise<UserActionFuzzResult> {
  return run(randomActionFuzzSetup(createPrng(seed, 0x61637473), seed), (_page, done) => actions[done] ?? null);
}

async function run(setup: RunSetup, next: (page: TestPage, done: number) => UserAction | null): Promise<UserActionFuzzResult> {
  const page = new LinkTestPage();
  await page.open(setup);
  const actions: UserAction[] = [];
  let difference: string | null = null;
  for (let action = next(page, 0); action !== null && difference === null; action = next(page, actions.length)) {
    actions.push(action);
    difference = await perform(page, action);
  }
  const events = page.state.frame.eventCount;
  return {
    seed: setup.seed,
    actions,
    events,
    difference: difference ?? (await findRoundTripDifference(page)) ?? (await findReimportDifference(page)),
  };
}

/** Performs one action. Returns a description of any immediate failure, or null. */
async function perform(page: TestPage, action: UserAction): Promise<string | null> {
  const { engine } = page;
  const before = engine.playedRun();
  try {
    switch (action.act) {
      case 'advance':
        page.applyUpdate(await engine.advance(action.until, action.budgetMs));
        return null;
      case 'step':
        page.applyUpdate(await engine.step(action.node));
        return null;
      case 'command':
        if ((await page.command(action.command, action.time)).refusals === undefined) return null;
        break;
      case 'reopen':
        return reopenHere(page);
      case 'seekEvent':
        page.applyUpdate(await engine.seekEvent(action.event, action.time ?? undefined));
        break;
      case 'seekTime':
        page.applyUpdate(await engine.seekTime(action.time));
        break;
      case 'branch':
        page.applyUpdate(await engine.switchBranch(action.branch));
        return null;
    }
  } catch (error) {
    if (error instanceof RequestRefusedError) return null;
    throw error;
  }
  // Neither seeking nor a refused command may extend the run.
  const after = engine.playedRun();
  if (after.endEvents === before.endEvents && after.endTime === before.endTime) return null;
  return `${JSON.stringify(action)} played on: ${countWithNoun(before.endEvents, 'event')} until ${before.endTime} ms became ${after.endEvents} until ${after.endTime} ms`;
}

/** Exports the run, opens the export, and seeks to its end, so that later actions continue there. */
async function reopenHere(page: TestPage): Promise<string | null> {
  const { eventCount, time } = page.state.frame;
  page.applyUpdate(await openScenario(page.engine, exportScenarioText(page.engine), minimalFailureReasonFormatter));
  page.applyUpdate(await page.engine.seekEvent(Infinity, Infinity));
  const { frame } = page.state;
  if (frame.eventCount === eventCount && frame.time === time) return null;
  return `exported after ${countWithNoun(eventCount, 'event')} at ${time} ms, it ends after ${frame.eventCount} at ${frame.time} ms`;
}

// An action of a simulated user. Times are chosen to be awkward: just before, at or just after an event, or in the past.

type UserAction =
  | { readonly act: 'advance'; readonly until: VirtualMs; readonly budgetMs: number }
  | { readonly act: 'step'; readonly node: NodeId | null }
  | { readonly act: 'seekEvent'; readonly event: EventId; readonly time: VirtualMs | null }
  | { readonly act: 'seekTime'; readonly time: VirtualMs }
  | { readonly act: 'branch'; readonly branch: number }
  | { readonly act: 'command'; readonly command: RunCommand; readonly time: VirtualMs }
  /** Exports the run, and continues in the reopened scenario. */
  | { readonly act: 'reopen' };

/** The time budget of one `advance` action, in ms of the engine's clock. */
const ENGINE_BUDGET_MS = 10;

const SEEK_TO_END: UserAction = { act: 'seekEvent', event: Infinity, time: Infinity };

/** Returns the first action, which lets some runs elect a leader and leaves others at their start. */
function firstAction(prng: Prng): UserAction {
  return { act: 'advance', until: pickRandomElement(prng, [0, 120, 400, 900]), budgetMs: 5 * ENGINE_BUDGET_MS };
}

function randomAction(prng: Prng, state: ClusterState): UserAction {
  const { frame } = state;
  const draw = nextIntBelow(prng, 100);
  if (draw < 38) return { act: 'command', command: randomRunCommand(prng, frame), time: awkwardTime(prng, state) };
  if (draw < 58) return { act: 'advance', until: awkwardTime(prng, state), budgetMs: ENGINE_BUDGET_MS };
  if (draw < 64) return { act: 'advance', until: frame.time + nextIntBelow(prng, 100_000) / 1003, budgetMs: ENGINE_BUDGET_MS };
  if (draw < 66) return { act: 'advance', until: Infinity, budgetMs: pickRandomElement(prng, [0.15, 0.35, 2]) };
  if (draw < 80) return { act: 'step', node: null };
  if (draw < 82) return { act: 'step', node: pickRandomElement(prng, [null, ...nodesWithTimers(state)]) };
  if (draw < 87)
    return {
      act: 'seekEvent',
      event: nextIntBelow(prng, frame.endEvents + 2),
      time: pickRandomElement(prng, [null, awkwardTime(prng, state)]),
    };
  if (draw < 92) return { act: 'seekTime', time: awkwardTime(prng, state) };
  if (draw < 95) return SEEK_TO_END;
  if (draw < 96) return { act: 'seekEvent', event: 0, time: null };
  if (draw < 99) return { act: 'branch', branch: pickRandomElement(prng, frame.branches).id };
  return { act: 'reopen' };
}

/** Returns a time at or very close to that of an event. */
function awkwardTime(prng: Prng, { frame, events }: ClusterState): VirtualMs {
  const shown = pickRandomElement(prng, [frame.time, frame.time, frame.nextEventAt ?? frame.time, frame.nextEventAt ?? frame.time]);
  const known = events.length === 0 ? 0 : pickRandomElement(prng, events).time;
  const near = pickRandomElement(prng, [shown, shown, shown, shown, shown, shown, frame.endTime, known]);
  return (
    near +
    pickRandomElement(
      prng,
      [0, 0, 0, -1e-10, -1e-10, 1e-10, -0.0004999, 0.0004999, -0.0005, 0.0005, -0.001, 0.001, -0.0015, 0.0015, -10, 3.7],
    )
  );
}

/** Returns the nodes with a running timer, whose next event the engine can find quickly. */
function nodesWithTimers({ frame }: ClusterState): NodeId[] {
  return frame.nodes.filter(({ electionAt, heartbeatAt }) => electionAt !== null || heartbeatAt !== null).map(({ id }) => id);
}
