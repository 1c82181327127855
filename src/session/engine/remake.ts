/**
 * A run made again with other code. Other code makes other events, so a command can't keep its place among them. It keeps what it meant:
 * its moment, that it was for the leader, what kind of message it was about.
 */
import { present } from '../../base/assert.ts';
import { runOne } from '../../hosts/inline/inlineHost.ts';
import type { NodeId } from '../../raft/types.ts';
import { unlessAtLimit } from '../../simulation/limits.ts';
import type { Simulation } from '../../simulation/simulation.ts';
import type { RunCommand } from '../../trace/command.ts';
import type { RunSetup } from '../../trace/run.ts';
import type { EngineRequest, EngineUpdate, KeptBranch } from '../contract/engineProtocol.ts';
import { carryOver } from '../contract/likeMessage.ts';
import type { Moment } from '../contract/comparing.ts';
import type { BranchPlan, PlannedCommand } from '../contract/pageCode.ts';
import type { Refused } from '../contract/refused.ts';
import { claimedBy } from '../facts/whoLeads.ts';
import { inlineWalker } from './deriveSecondRun.ts';
import type { Engine } from './engine.ts';
import { Cancelled, type LongWork, Refusal } from './longWork.ts';
import { History } from './history.ts';
import { ledNow } from './figureCounter.ts';
import { momentOf, prepare, type Walker, walkTo } from './prepare.ts';
import { progressOf } from './replay.ts';

type RemakeRequest = Extract<EngineRequest, { op: 'remake' }>;

/** Every branch is made before anything of it is shown. @throws Refusal, Cancelled: then the engine has the run that it had */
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
  const shown = present(
    made.find(({ history }) => history.id === run.branch),
    `branch ${run.branch}`,
  );
  const update = engine.showBranches({ ...run, setup, events: shown.cursor, time: request.moment.time }, histories, shown.history);
  const branches = histories.map(({ id, commands, marker }) => ({ id, commands, marks: marker.marks }));
  return { ...update, remade: { plans: made.map(({ plan }) => plan), branches } };
}

/** Plays the branch as it was up to its last command, to see what each meant. */
async function planOf(setup: RunSetup, { commands, partedAfter, partedAt }: KeptBranch, work: LongWork): Promise<BranchPlan> {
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

/** Of the commands that people give to a node because it leads, the field that names it. */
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
  /** With what was left out this time. */
  readonly plan: BranchPlan;
  /** How many events have happened at the moment that is to be shown. */
  readonly cursor: number;
}

interface Landmarks {
  /** Its commands are counted among those that the run on show has. */
  readonly cursor: Moment | null;
  readonly inLastInstant: number | null;
}

async function carryOut(setup: RunSetup, branch: KeptBranch, plan: BranchPlan, marks: Landmarks, work: LongWork): Promise<MadeBranch> {
  const history = new History(branch.id, branch.partedAt, 0, branch.begunBy);
  const { world, host } = prepare(setup, [], history);
  const { simulation, tally } = world;
  const pausing = async (until: number): Promise<boolean> => {
    await work.pause(progressOf(simulation));
    return runOne(simulation, host, until);
  };
  const walker: Walker = { simulation, tally, runOne: (until) => (work.isDue() ? pausing(until) : runOne(simulation, host, until)) };
  const goTo = async ({ time, events }: Pick<Moment, 'time' | 'events'>): Promise<number> => {
    // Code that answers itself without end comes to a limit, and the run ends there.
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

/** The moment with its commands counted in the plan. Those that were left out last time are behind it, if their time has come. */
function inPlan(moment: Moment, { commands }: BranchPlan): Moment {
  let given = 0;
  const next = commands.findIndex(({ leftOut, time }) => (leftOut === null ? (given += 1) > moment.commands : time > moment.time));
  return { ...moment, commands: next === -1 ? commands.length : next };
}

/** Says what each planned command is in the run that is being made. */
class Aim {
  readonly #simulation: Simulation;
  /** Where only some nodes run the code, these are meant by name, whoever leads. */
  readonly #own: readonly NodeId[];
  /** Of a leader that was crashed or paused, the one that was in its place: that one comes back. */
  readonly #instead = new Map<NodeId, NodeId>();

  constructor(simulation: Simulation, { cluster }: RunSetup) {
    this.#simulation = simulation;
    this.#own = cluster.code?.nodes ?? [];
  }

  of({ command, isForLeader, among }: PlannedCommand): RunCommand | NonNullable<PlannedCommand['leftOut']> {
    // The new code is the code of the whole run, and a process that the old one lost hasn't been lost yet.
    if (command.type === 'code' || (command.type === 'crash' && command.reason !== undefined)) return { kind: 'ofOldCode' };
    const carried = carryOver(this.#renamed(command, isForLeader), among, among.length === 0 ? [] : this.#simulation.inFlight());
    const refused: Refused | null = 'refused' in carried ? carried.refused : this.#simulation.whyNot(carried.command);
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
