/**
 * Remakes a run: simulates it again from the start with different user code, keeping the user's commands.
 *
 * Different code produces different events, so a command can't keep its position among them. Each branch of the run's history
 * therefore goes through two passes. The first replays the old run and records what each command meant: when it was given,
 * whether it addressed the leader, and which kind of message it referred to. The second applies this plan to the new run. For
 * example, "crash S2", given while S2 was leader, crashes whichever node leads at that time in the new run, and a later "restart
 * S2" restarts that node. Commands that no longer apply are left out and reported.
 */
import { assertDefined } from '../../base/assert.ts';
import { runOneEvent } from '../../hosts/inline/sameThreadHost.ts';
import type { NodeId } from '../../raft/types.ts';
import { catchRunLimit } from '../../simulation/limits.ts';
import type { Simulation } from '../../simulation/simulation.ts';
import type { RunCommand } from '../../trace/command.ts';
import type { RunSetup } from '../../trace/run.ts';
import type { EngineRequest, EngineUpdate, SavedBranch } from '../contract/engineProtocol.ts';
import { translateCommandBetweenRuns } from '../contract/translateCommand.ts';
import type { RunIndependentPosition } from '../contract/comparison.ts';
import type { BranchReplayPlan, CommandReplayPlan } from '../contract/pageCode.ts';
import type { EngineRefusalReason } from '../contract/refusalReason.ts';
import { findSelfDeclaredLeadership } from '../../trace/whoLeads.ts';
import { createSteppableRun, replayUntil } from './deriveSecondRun.ts';
import type { Engine } from './engine.ts';
import { WorkCancelledError, type CancellableWork, RequestRefusedError } from './cancellableWork.ts';
import { BranchHistory } from './history.ts';
import { leaderDetectionInputOf } from '../../simulation/leadershipInput.ts';
import { startRecordedRun } from './prepareRun.ts';
import { type SteppableRun, advanceToMoment } from './moments.ts';
import { simulationProgress } from './replay.ts';

type RemakeRequest = Extract<EngineRequest, { op: 'remake' }>;

/**
 * Rebuilds every branch (alternative history) of the run with the starting configuration in `request`, which holds the new user
 * code, and only then shows the result.
 * @throws RequestRefusedError or WorkCancelledError, in which case the previous run is kept
 */
export async function rebuildRunWithCode(engine: Engine, request: RemakeRequest): Promise<EngineUpdate> {
  const { run, setup } = request;
  const remade: RemadeBranch[] = [];
  try {
    for (const [at, branch] of run.branches.entries()) {
      const plan = request.plans?.[at] ?? (await planBranch(run.setup, branch, engine.work));
      const isShown = branch.id === run.branch;
      const cursor = isShown ? request.moment : null;
      remade.push(await remakeBranch(setup, branch, plan, { cursor, inLastInstant: isShown ? request.endInInstant : null }, engine.work));
    }
  } catch (error) {
    if (error instanceof WorkCancelledError) throw error;
    throw new RequestRefusedError({ kind: 'notMade', error: error instanceof Error ? error.message : String(error) });
  }
  const histories = remade.map(({ history }) => history);
  const shown = assertDefined(
    remade.find(({ history }) => history.id === run.branch),
    `branch ${run.branch}`,
  );
  const update = engine.showBranches({ ...run, setup, events: shown.cursor, time: request.moment.time }, histories, shown.history);
  const branches = histories.map(({ id, commands, marker }) => ({ id, commands, marks: marker.checksums }));
  return { ...update, remade: { plans: remade.map(({ plan }) => plan), branches } };
}

/** Replays a branch with its old code up to its last command, and records what each command meant. */
async function planBranch(
  setup: RunSetup,
  { commands, partedAfter, partedAt }: SavedBranch,
  work: CancellableWork,
): Promise<BranchReplayPlan> {
  const steppable = createSteppableRun(setup, work);
  const { simulation } = steppable;
  const planned: CommandReplayPlan[] = [];
  let branchPoint: RunIndependentPosition | null = null;
  const goToBranchPoint = async (): Promise<RunIndependentPosition> => ({
    ...(await replayUntil(steppable, partedAfter, partedAt)),
    commands: planned.length,
  });
  for (const { time, afterEvents, command } of commands) {
    if (afterEvents >= partedAfter) branchPoint ??= await goToBranchPoint();
    const { events } = await replayUntil(steppable, afterEvents, time);
    const among = 'message' in command ? similarMessagesInFlight(simulation, command.message) : [];
    const isForLeader = setup.network.mode === 'timed' && targetNodeOf(command) === leaderOf(simulation);
    planned.push({ time, events, command, isForLeader, among, leftOut: null });
    if (simulation.checkCommand(command) !== null) continue;
    simulation.recordCommand(command);
    await steppable.runOne(simulation.now);
  }
  return { commands: planned, parts: branchPoint ?? (await goToBranchPoint()) };
}

function similarMessagesInFlight(simulation: Simulation, id: number): CommandReplayPlan['among'] {
  const inFlight = simulation.inFlight();
  const meant = inFlight.find((envelope) => envelope.id === id)?.message;
  return inFlight.filter(({ message }) => message.from === meant?.from && message.to === meant.to && message.type === meant.type);
}

function leaderOf(simulation: Simulation): NodeId | null {
  return findSelfDeclaredLeadership(leaderDetectionInputOf(simulation)).leader?.id ?? null;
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

function targetNodeOf(command: RunCommand): unknown {
  return (command as Readonly<Record<string, unknown>>)[leaderFields[command.type] ?? ''];
}

interface RemadeBranch {
  readonly history: BranchHistory;
  /** The plan, with the commands that this remake left out marked as such. */
  readonly plan: BranchReplayPlan;
  /** The number of events at the moment that will be shown. */
  readonly cursor: number;
}

interface TargetMoments {
  /** The moment to show, or null if this branch isn't shown. Its command count refers to the run being shown, not to the plan. */
  readonly cursor: RunIndependentPosition | null;
  readonly inLastInstant: number | null;
}

/** Simulates one branch with the new setup, applying the planned commands. */
async function remakeBranch(
  setup: RunSetup,
  branch: SavedBranch,
  plan: BranchReplayPlan,
  targets: TargetMoments,
  work: CancellableWork,
): Promise<RemadeBranch> {
  const history = new BranchHistory(branch.id, branch.partedAt, 0, branch.begunBy);
  const { world, host } = startRecordedRun(setup, [], history);
  const { simulation, tally } = world;
  const pausing = async (until: number): Promise<boolean> => {
    await work.pause(simulationProgress(simulation));
    return runOneEvent(simulation, host, until);
  };
  const steppable: SteppableRun = {
    simulation,
    tally,
    runOne: (until) => (work.isPauseDue() ? pausing(until) : runOneEvent(simulation, host, until)),
  };
  const goTo = async ({ time, events }: Pick<RunIndependentPosition, 'time' | 'events'>): Promise<number> => {
    // Code that keeps sending messages to itself reaches a simulation limit, and the run ends there.
    await catchRunLimit(() => advanceToMoment(steppable, { time, events, commands: simulation.commandsDone }, []));
    return simulation.eventCount;
  };
  let cursor = 0;
  const stops = [{ at: plan.parts, found: (events: number) => (history.partedAfter = events) }];
  if (targets.cursor !== null) stops.push({ at: momentInPlan(targets.cursor, plan), found: (events) => (cursor = events) });
  stops.sort((a, b) => a.at.time - b.at.time || (a.at.events ?? Infinity) - (b.at.events ?? Infinity));
  const passStops = async (commands: number): Promise<void> => {
    for (const { at, found } of stops) if (at.commands === commands) found(await goTo(at));
  };
  const retargeter = new CommandRetargeter(simulation, setup);
  const planned: CommandReplayPlan[] = [];
  for (const each of plan.commands) {
    await passStops(planned.length);
    await goTo(each);
    const command = retargeter.retarget(each);
    planned.push({ ...each, leftOut: 'kind' in command ? command : null });
    if ('kind' in command) continue;
    history.recordCommand(simulation, command);
    await catchRunLimit(async () => steppable.runOne(simulation.now));
  }
  await passStops(planned.length);
  await goTo({ time: branch.endTime, events: targets.inLastInstant });
  history.endTime = Math.max(history.endTime, simulation.now);
  return { history, plan: { ...plan, commands: planned }, cursor };
}

/**
 * Converts the command count of `moment` into an index into the plan. Commands that the previous remake left out count as passed
 * if their time has been reached.
 */
function momentInPlan(moment: RunIndependentPosition, { commands }: BranchReplayPlan): RunIndependentPosition {
  let given = 0;
  const next = commands.findIndex(({ leftOut, time }) => (leftOut === null ? (given += 1) > moment.commands : time > moment.time));
  return { ...moment, commands: next === -1 ? commands.length : next };
}

/** Translates each planned command into the equivalent command for the new run. */
class CommandRetargeter {
  readonly #simulation: Simulation;
  /** If only some nodes run the user's code, their ids. A crash or pause of one of these keeps its target, whoever leads. */
  readonly #userCodeNodes: readonly NodeId[];
  /**
   * Maps the original target of a crash or pause to the node that took its place, so that the matching restart or resume goes to
   * that node.
   */
  readonly #substitutes = new Map<NodeId, NodeId>();

  constructor(simulation: Simulation, { cluster }: RunSetup) {
    this.#simulation = simulation;
    this.#userCodeNodes = cluster.code?.nodes ?? [];
  }

  retarget({ command, isForLeader, among }: CommandReplayPlan): RunCommand | NonNullable<CommandReplayPlan['leftOut']> {
    // The new code applies to the whole run, so drop changes of code, and also crashes recorded because a worker died under the old code.
    if (command.type === 'code' || (command.type === 'crash' && command.reason !== undefined)) return { kind: 'ofOldCode' };
    const translated = translateCommandBetweenRuns(
      this.#withNewTarget(command, isForLeader),
      among,
      among.length === 0 ? [] : this.#simulation.inFlight(),
    );
    const refused: EngineRefusalReason | null =
      'refused' in translated ? translated.refused : this.#simulation.checkCommand(translated.command);
    return refused ?? (translated as { readonly command: RunCommand }).command;
  }

  #withNewTarget(command: RunCommand, isForLeader: boolean): RunCommand {
    if (command.type === 'restart' || command.type === 'resume') {
      const node = this.#substitutes.get(command.node) ?? command.node;
      this.#substitutes.delete(command.node);
      return { ...command, node };
    }
    const leader = isForLeader ? leaderOf(this.#simulation) : null;
    if (leader === null) return command;
    if (command.type === 'crash' || command.type === 'pause') {
      if (this.#userCodeNodes.includes(command.node)) return command;
      this.#substitutes.set(command.node, leader);
    }
    return { ...command, [leaderFields[command.type] ?? '']: leader };
  }
}
