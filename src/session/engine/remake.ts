/**
 * Remakes a run: simulates it again from the start with different user code, keeping the user's commands.
 *
 * Different code produces different events, so a command can't keep its position among them. Each branch therefore goes through
 * two passes. The first replays the old run and records what each command meant: its moment, whether it addressed the leader, and
 * which kind of message it referred to. The second applies this plan to the new run. For example, "crash S2", given while S2 was
 * leader, crashes whichever node leads at that time in the new run, and a later "restart S2" restarts that node. Commands that no
 * longer apply are left out and reported.
 */
import { assertDefined } from '../../base/assert.ts';
import { runOneEvent } from '../../hosts/inline/inlineHost.ts';
import type { NodeId } from '../../raft/types.ts';
import { unlessAtLimit } from '../../simulation/limits.ts';
import type { Simulation } from '../../simulation/simulation.ts';
import type { RunCommand } from '../../trace/command.ts';
import type { RunSetup } from '../../trace/run.ts';
import type { EngineRequest, EngineUpdate, SavedBranch } from '../contract/engineProtocol.ts';
import { translateCommand } from '../contract/likeMessage.ts';
import type { Moment } from '../contract/comparing.ts';
import type { BranchPlan, PlannedCommand } from '../contract/pageCode.ts';
import type { RefusalReason } from '../contract/refused.ts';
import { claimedBy } from '../facts/whoLeads.ts';
import { inlineWalker } from './deriveSecondRun.ts';
import type { Engine } from './engine.ts';
import { Cancelled, type LongWork, Refusal } from './longWork.ts';
import { History } from './history.ts';
import { ledNow } from './figureCounter.ts';
import { momentOf, prepare, type Walker, walkTo } from './prepare.ts';
import { progressOf } from './replay.ts';

type RemakeRequest = Extract<EngineRequest, { op: 'remake' }>;

/**
 * Remakes every branch of the run with the setup in `request`, and only then shows the result.
 * @throws RequestRefusedError or WorkCancelledError, in which case the engine keeps its previous run
 */
export async function remake(engine: Engine, request: RemakeRequest): Promise<EngineUpdate> {
  const { run, setup } = request;
  const made: MadeBranch[] = [];
  try {
    for (const [at, branch] of run.branches.entries()) {
      const plan = request.plans?.[at] ?? (await planOf(run.setup, branch, engine.work));
      const isShown = branch.id === run.branch;
      const cursor = isShown ? request.moment : null;
      made.push(await carryOut(setup, branch, plan, { cursor, inLastInstant: isShown ? request.endInInstant : null }, engine.work));
    }
  } catch (error) {
    if (error instanceof Cancelled) throw error;
    throw new Refusal({ kind: 'notMade', error: error instanceof Error ? error.message : String(error) });
  }
  const histories = made.map(({ history }) => history);
  const shown = assertDefined(
    made.find(({ history }) => history.id === run.branch),
    `branch ${run.branch}`,
  );
  const update = engine.showBranches({ ...run, setup, events: shown.cursor, time: request.moment.time }, histories, shown.history);
  const branches = histories.map(({ id, commands, marker }) => ({ id, commands, marks: marker.marks }));
  return { ...update, remade: { plans: made.map(({ plan }) => plan), branches } };
}

/** Replays a branch with its old code up to its last command, and records what each command meant. */
async function planOf(setup: RunSetup, { commands, partedAfter, partedAt }: SavedBranch, work: LongWork): Promise<BranchPlan> {
  const walker = inlineWalker(setup, work);
  const { simulation } = walker;
  const goTo = async (events: number, time: number): Promise<Moment> => {
    while (simulation.eventCount < events && (await walker.runOne(Infinity)));
    if (simulation.now < time) await walker.runOne(time);
    return momentOf(walker);
  };
  const planned: PlannedCommand[] = [];
  let parts: Moment | null = null;
  const part = async (): Promise<Moment> => ({ ...(await goTo(partedAfter, partedAt)), commands: planned.length });
  for (const { time, afterEvents, command } of commands) {
    if (afterEvents >= partedAfter) parts ??= await part();
    const { events } = await goTo(afterEvents, time);
    const among = 'message' in command ? onSameLink(simulation, command.message) : [];
    const isForLeader = setup.network.mode === 'timed' && addresseeOf(command) === leaderOf(simulation);
    planned.push({ time, events, command, isForLeader, among, leftOut: null });
    if (simulation.whyNot(command) !== null) continue;
    simulation.command(command);
    await walker.runOne(simulation.now);
  }
  return { commands: planned, parts: parts ?? (await part()) };
}

function onSameLink(simulation: Simulation, id: number): PlannedCommand['among'] {
  const inFlight = simulation.inFlight();
  const meant = inFlight.find((envelope) => envelope.id === id)?.message;
  return inFlight.filter(({ message }) => message.from === meant?.from && message.to === meant.to && message.type === meant.type);
}

function leaderOf(simulation: Simulation): NodeId | null {
  return claimedBy(ledNow(simulation)).leader?.id ?? null;
}

/** For each type of command that users typically aim at the leader, the field that names the target node. */
const leaderFields: Partial<Record<RunCommand['type'], string>> = {
  propose: 'to',
  read: 'to',
  change: 'via',
  transfer: 'from',
  heartbeat: 'node',
  crash: 'node',
  pause: 'node',
};

function addresseeOf(command: RunCommand): unknown {
  return (command as Readonly<Record<string, unknown>>)[leaderFields[command.type] ?? ''];
}

interface MadeBranch {
  readonly history: History;
  /** The plan, with the commands that this remake left out marked as such. */
  readonly plan: BranchPlan;
  /** The number of events at the moment that will be shown. */
  readonly cursor: number;
}

interface Landmarks {
  /** The moment to show, or null if this branch isn't shown. Its command count refers to the run being shown, not to the plan. */
  readonly cursor: Moment | null;
  readonly inLastInstant: number | null;
}

/** Simulates one branch with the new setup, applying the planned commands. */
async function carryOut(setup: RunSetup, branch: SavedBranch, plan: BranchPlan, marks: Landmarks, work: LongWork): Promise<MadeBranch> {
  const history = new History(branch.id, branch.partedAt, 0, branch.begunBy);
  const { world, host } = prepare(setup, [], history);
  const { simulation, tally } = world;
  const pausing = async (until: number): Promise<boolean> => {
    await work.pause(progressOf(simulation));
    return runOneEvent(simulation, host, until);
  };
  const walker: Walker = { simulation, tally, runOne: (until) => (work.isDue() ? pausing(until) : runOneEvent(simulation, host, until)) };
  const goTo = async ({ time, events }: Pick<Moment, 'time' | 'events'>): Promise<number> => {
    // Code that keeps sending messages to itself reaches a simulation limit, and the run ends there.
    await unlessAtLimit(() => walkTo(walker, { time, events, commands: simulation.commandsDone }, []));
    return simulation.eventCount;
  };
  let cursor = 0;
  const stops = [{ at: plan.parts, found: (events: number) => (history.partedAfter = events) }];
  if (marks.cursor !== null) stops.push({ at: inPlan(marks.cursor, plan), found: (events) => (cursor = events) });
  stops.sort((a, b) => a.at.time - b.at.time || (a.at.events ?? Infinity) - (b.at.events ?? Infinity));
  const passStops = async (commands: number): Promise<void> => {
    for (const { at, found } of stops) if (at.commands === commands) found(await goTo(at));
  };
  const aim = new Aim(simulation, setup);
  const planned: PlannedCommand[] = [];
  for (const each of plan.commands) {
    await passStops(planned.length);
    await goTo(each);
    const command = aim.of(each);
    planned.push({ ...each, leftOut: 'kind' in command ? command : null });
    if ('kind' in command) continue;
    history.record(simulation, command);
    await unlessAtLimit(async () => walker.runOne(simulation.now));
  }
  await passStops(planned.length);
  await goTo({ time: branch.endTime, events: marks.inLastInstant });
  history.endTime = Math.max(history.endTime, simulation.now);
  return { history, plan: { ...plan, commands: planned }, cursor };
}

/**
 * Converts the command count of `moment` into an index into the plan. Commands that the previous remake left out count as passed
 * if their time has been reached.
 */
function inPlan(moment: Moment, { commands }: BranchPlan): Moment {
  let given = 0;
  const next = commands.findIndex(({ leftOut, time }) => (leftOut === null ? (given += 1) > moment.commands : time > moment.time));
  return { ...moment, commands: next === -1 ? commands.length : next };
}

/** Translates each planned command into the equivalent command for the new run. */
class Aim {
  readonly #simulation: Simulation;
  /** If only some nodes run the user's code, their ids. A crash or pause of one of these keeps its target, whoever leads. */
  readonly #own: readonly NodeId[];
  /**
   * Maps the original target of a crash or pause to the node that took its place, so that the matching restart or resume goes to
   * that node.
   */
  readonly #instead = new Map<NodeId, NodeId>();

  constructor(simulation: Simulation, { cluster }: RunSetup) {
    this.#simulation = simulation;
    this.#own = cluster.code?.nodes ?? [];
  }

  of({ command, isForLeader, among }: PlannedCommand): RunCommand | NonNullable<PlannedCommand['leftOut']> {
    // The new code applies to the whole run, so drop changes of code, and also crashes recorded because a worker died under the old code.
    if (command.type === 'code' || (command.type === 'crash' && command.reason !== undefined)) return { kind: 'ofOldCode' };
    const carried = translateCommand(this.#renamed(command, isForLeader), among, among.length === 0 ? [] : this.#simulation.inFlight());
    const refused: RefusalReason | null = 'refused' in carried ? carried.refused : this.#simulation.whyNot(carried.command);
    return refused ?? (carried as { readonly command: RunCommand }).command;
  }

  #renamed(command: RunCommand, isForLeader: boolean): RunCommand {
    if (command.type === 'restart' || command.type === 'resume') {
      const node = this.#instead.get(command.node) ?? command.node;
      this.#instead.delete(command.node);
      return { ...command, node };
    }
    const leader = isForLeader ? leaderOf(this.#simulation) : null;
    if (leader === null) return command;
    if (command.type === 'crash' || command.type === 'pause') {
      if (this.#own.includes(command.node)) return command;
      this.#instead.set(command.node, leader);
    }
    return { ...command, [leaderFields[command.type] ?? '']: leader };
  }
}
