/** `fuzz --actions`: gives the page's engine random user actions. Each run is then exported, opened again and compared. */
import { createPrng, nextIntBelow, type Prng } from '../../base/prng.ts';
import type { NodeId } from '../../raft/types.ts';
import { kindOnlyFormatter } from '../../scenarios/decodedScenario.ts';
import type { ClusterState } from '../../session/contract/cluster.ts';
import { RequestRefusedError } from '../../session/engine/cancellableWork.ts';
import { openScenario, exportScenarioText } from '../../session/engine/scenarioDocuments.ts';
import type { TestPage } from '../../session/engine/page.testkit.ts';
import { findReimportDifference } from '../../session/engine/exportRoundTrip.testkit.ts';
import { findRoundTripDifference, LinkTestPage } from '../../session/links/runs.testkit.ts';
import type { RunCommand } from '../../trace/command.ts';
import type { EventId, VirtualMs } from '../../trace/ids.ts';
import type { RunSetup } from '../../trace/run.ts';
import type { SeedRange } from '../fuzz/seeds.ts';
import { commandPrefix } from '../io/invocation.ts';
import type { Terminal } from '../io/terminal.ts';
import { pick, randomCommand, randomSetup } from './randomActions.ts';

const MAX_FAILURES = 5;

/** Runs one sequence of actions for each seed. Returns the exit code. */
export async function fuzzActions({ first, last, shard, shards }: SeedRange, terminal: Terminal): Promise<number> {
  const started = Date.now();
  let [sequences, events, failures] = [0, 0, 0];
  const sum = (): string => {
    const seconds = ((Date.now() - started) / 1000).toFixed(1);
    return `${sequences} sequences, ${events} events exported and opened again, ${seconds} s, ${failures} failed`;
  };
  for (let seed = first; seed <= last && failures < MAX_FAILURES; seed += 1) {
    if (seed % shards !== shard) continue;
    const result = await runActions(seed);
    sequences += 1;
    events += result.events;
    if (result.difference !== null) {
      failures += 1;
      await reportFailure(result, first === last, terminal);
    }
    terminal.progress(`${seed}: ${sum()}`, 10_000);
  }
  terminal.print(`${sum()}\n`);
  return failures > 0 ? 1 : 0;
}

async function reportFailure(result: ActionsResult, shrinks: boolean, terminal: Terminal): Promise<void> {
  terminal.print(`\nseed ${result.seed}: ${result.difference ?? ''}\n  ${commandPrefix('fuzz')} --acts ${result.seed}\n`);
  if (!shrinks) return;
  const { acts, difference } = await shrinkActions(result);
  terminal.print(`\n${acts.length} of ${result.acts.length} acts are enough: ${difference ?? ''}\n`);
  for (const act of acts) terminal.print(`  ${JSON.stringify(act)}\n`);
}

// Fewer acts that still make a run that isn't the same when it is opened again.

/** Leaves out ever smaller stretches of the acts, as long as something is wrong without them. */
async function shrinkActions(result: ActionsResult): Promise<ActionsResult> {
  let best = result;
  for (let size = Math.ceil(best.acts.length / 2); size >= 1; size = size === 1 ? 0 : Math.ceil(size / 2)) {
    for (let from = 0; from < best.acts.length;) {
      const fewer = await runGivenActions(
        best.seed,
        best.acts.filter((_, i) => i < from || i >= from + size),
      );
      if (fewer.difference === null) from += size;
      else best = fewer;
    }
  }
  return best;
}

// One random sequence of acts, given to the page's own engine; then the run goes through a link with its branches, is exported and opened
// again, and has to be the same run, event by event. All from one seed.

export interface ActionsResult {
  readonly seed: number;
  /** What was done, in order; those that were refused too. */
  readonly acts: readonly UserAction[];
  /** Of the run as it was exported. */
  readonly events: EventId;
  /** What was wrong, in a sentence; null: nothing. */
  readonly difference: string | null;
}

const ACTS = 40;
/** A run that has become long is long enough. */
const MOST_EVENTS = 1200;

/** The sequence of `seed`. */
export async function runActions(seed: number): Promise<ActionsResult> {
  const prng = createPrng(seed, 0x61637473);
  const setup = randomSetup(prng, seed);
  return run(setup, (page, done) => {
    if (done === 0) return firstAction(prng);
    // Half of the runs are exported at their end, the others where the last act has left the cursor.
    if (done === ACTS && seed % 2 === 0) return toTheEnd;
    return done < ACTS && page.state.frame.endEvents < MOST_EVENTS ? randomAction(prng, page.state) : null;
  });
}

/** These acts on the cluster of `seed`. */
function runGivenActions(seed: number, acts: readonly UserAction[]): Promise<ActionsResult> {
  return run(randomSetup(createPrng(seed, 0x61637473), seed), (_page, done) => acts[done] ?? null);
}

async function run(setup: RunSetup, next: (page: TestPage, done: number) => UserAction | null): Promise<ActionsResult> {
  const page = new LinkTestPage();
  await page.open(setup);
  const acts: UserAction[] = [];
  let difference: string | null = null;
  for (let act = next(page, 0); act !== null && difference === null; act = next(page, acts.length)) {
    acts.push(act);
    difference = await perform(page, act);
  }
  const events = page.state.frame.eventCount;
  return {
    seed: setup.seed,
    acts,
    events,
    difference: difference ?? (await findRoundTripDifference(page)) ?? (await findReimportDifference(page)),
  };
}

/** Does one act; says what was wrong at once, or null. */
async function perform(page: TestPage, act: UserAction): Promise<string | null> {
  const { engine } = page;
  const before = engine.playedRun();
  try {
    switch (act.act) {
      case 'advance':
        page.applyUpdate(await engine.advance(act.until, act.budgetMs));
        return null;
      case 'step':
        page.applyUpdate(await engine.step(act.node));
        return null;
      case 'command':
        if ((await page.command(act.command, act.time)).refusals === undefined) return null;
        break;
      case 'reopen':
        return reopenHere(page);
      case 'seekEvent':
        page.applyUpdate(await engine.seekEvent(act.event, act.time ?? undefined));
        break;
      case 'seekTime':
        page.applyUpdate(await engine.seekTime(act.time));
        break;
      case 'branch':
        page.applyUpdate(await engine.switchBranch(act.branch));
        return null;
    }
  } catch (error) {
    if (error instanceof RequestRefusedError) return null;
    throw error;
  }
  // Looking at a moment plays nothing, nor does what is refused.
  const after = engine.playedRun();
  if (after.endEvents === before.endEvents && after.endTime === before.endTime) return null;
  return `${JSON.stringify(act)} played on: ${before.endEvents} events until ${before.endTime} ms became ${after.endEvents} until ${after.endTime} ms`;
}

/** Goes on in the exported run, at its end. */
async function reopenHere(page: TestPage): Promise<string | null> {
  const { eventCount, time } = page.state.frame;
  page.applyUpdate(await openScenario(page.engine, exportScenarioText(page.engine), kindOnlyFormatter));
  page.applyUpdate(await page.engine.seekEvent(Infinity, Infinity));
  const { frame } = page.state;
  if (frame.eventCount === eventCount && frame.time === time) return null;
  return `exported after ${eventCount} events at ${time} ms, it ends after ${frame.eventCount} at ${frame.time} ms`;
}

// What a person does next, at the worst times: just before, at and just after events, in the middle of an instant, in the past.

type UserAction =
  | { readonly act: 'advance'; readonly until: VirtualMs; readonly budgetMs: number }
  | { readonly act: 'step'; readonly node: NodeId | null }
  | { readonly act: 'seekEvent'; readonly event: EventId; readonly time: VirtualMs | null }
  | { readonly act: 'seekTime'; readonly time: VirtualMs }
  | { readonly act: 'branch'; readonly branch: number }
  | { readonly act: 'command'; readonly command: RunCommand; readonly time: VirtualMs }
  /** Exported, and gone on with as a scenario that was opened. */
  | { readonly act: 'reopen' };

/** A run isn't played further than this by one act. */
const ENGINE_BUDGET_MS = 10;

const toTheEnd: UserAction = { act: 'seekEvent', event: Infinity, time: Infinity };

/** Some runs are met with a leader, some before anything has happened. */
function firstAction(prng: Prng): UserAction {
  return { act: 'advance', until: pick(prng, [0, 120, 400, 900]), budgetMs: 5 * ENGINE_BUDGET_MS };
}

function randomAction(prng: Prng, state: ClusterState): UserAction {
  const { frame } = state;
  const draw = nextIntBelow(prng, 100);
  if (draw < 38) return { act: 'command', command: randomCommand(prng, frame), time: hostileTime(prng, state) };
  if (draw < 58) return { act: 'advance', until: hostileTime(prng, state), budgetMs: ENGINE_BUDGET_MS };
  if (draw < 64) return { act: 'advance', until: frame.time + nextIntBelow(prng, 100_000) / 1003, budgetMs: ENGINE_BUDGET_MS };
  if (draw < 66) return { act: 'advance', until: Infinity, budgetMs: pick(prng, [0.15, 0.35, 2]) };
  if (draw < 80) return { act: 'step', node: null };
  if (draw < 82) return { act: 'step', node: pick(prng, [null, ...awake(state)]) };
  if (draw < 87)
    return { act: 'seekEvent', event: nextIntBelow(prng, frame.endEvents + 2), time: pick(prng, [null, hostileTime(prng, state)]) };
  if (draw < 92) return { act: 'seekTime', time: hostileTime(prng, state) };
  if (draw < 95) return toTheEnd;
  if (draw < 96) return { act: 'seekEvent', event: 0, time: null };
  if (draw < 99) return { act: 'branch', branch: pick(prng, frame.branches).id };
  return { act: 'reopen' };
}

/** Close to a moment at which something happens. */
function hostileTime(prng: Prng, { frame, events }: ClusterState): VirtualMs {
  const shown = pick(prng, [frame.time, frame.time, frame.nextEventAt ?? frame.time, frame.nextEventAt ?? frame.time]);
  const known = events.length === 0 ? 0 : pick(prng, events).time;
  const near = pick(prng, [shown, shown, shown, shown, shown, shown, frame.endTime, known]);
  return (
    near + pick(prng, [0, 0, 0, -1e-10, -1e-10, 1e-10, -0.0004999, 0.0004999, -0.0005, 0.0005, -0.001, 0.001, -0.0015, 0.0015, -10, 3.7])
  );
}

/** Nodes that something will happen to: the engine needn't look far for it. */
function awake({ frame }: ClusterState): NodeId[] {
  return frame.nodes.filter(({ electionAt, heartbeatAt }) => electionAt !== null || heartbeatAt !== null).map(({ id }) => id);
}
