// Builds the updates that the simulation worker sends to the page. It tracks what the page already has (node states, commands and
// a range of recent events), so that each update contains only the changes.

import { lastIndex, termAt } from '../../raft/log.ts';
import type { Mutable } from '../../base/typeLevel.ts';
import { propertyBrokenByBug } from '../../bugs/brokenProperties.ts';
import { invariants } from '../../checking/invariants.ts';
import type { RecordedCommand } from '../../trace/command.ts';
import type { TraceEvent } from '../../trace/event.ts';
import type { EventId } from '../../trace/ids.ts';
import type { TraceChecksums } from '../../trace/traceChecksums.ts';
import type { CommandsDelta, EngineUpdate } from '../contract/engineProtocol.ts';
import type { RunBranchInfo, Frame, InvariantStatus, NodeFrame } from '../contract/frame.ts';
import {
  toDisplayedClientState,
  newestClientOperations,
  emptyClientOperations,
  diffClientOperations,
  type ClientOperationsDelta,
  type RecentClientOperations,
} from '../contract/clientOperations.ts';
import {
  trimNodeRoleChanges,
  type EventWindowDelta,
  diffNodeFrames,
  type NodeDelta,
  eventMemoryWeight,
  MAX_EVENT_WINDOW_WEIGHT,
} from '../contract/runUpdates.ts';
import type { BranchHistory } from './history.ts';
import { buildNodeFrame } from './nodeFrame.ts';
import { quorumSizesOfCluster } from './quorumSizes.ts';
import { currentMoment } from './moments.ts';
import { type ReplayedEvents, loadEventRange, type MonitoredSimulation } from './replay.ts';
import { bugsInRun } from '../../trace/run.ts';

/** How many events before and after the cursor a rebuilt window includes, as far as the memory limit allows. */
const EVENTS_BEFORE_CURSOR = 4000;
const EVENTS_AFTER_CURSOR = 1500;
/**
 * The window is moved or rebuilt when fewer than this many events remain between the cursor and an edge that has more events
 * beyond it. A short window uses an eighth of its length instead.
 */
const WINDOW_MARGIN = 400;

/**
 * Tracks the contiguous range of events that the page holds around the cursor, and moves it while sending as few events as
 * possible.
 *
 * The window is limited by weight, an estimate of memory use: a typical event weighs 1, and one that carries a long log weighs
 * more. While the run plays, new events are appended and the oldest are dropped. After a jump outside the window it is rebuilt: a
 * seek to event 50,000 sends events 46,000 to 51,500, unless they are too heavy.
 */
class EventWindow {
  #first: EventId = 1;
  /** The weight of each event in the window, oldest first. Null if the page holds no events of this run. */
  #weights: number[] | null = null;
  #weight = 0;
  /** True if the window ends early because the following events were too heavy. */
  #endsEarly = false;

  /** Drops the events after `event`, because a new branch has replaced them. */
  forgetAfter(event: EventId): void {
    if (this.#weights === null || event >= this.#last) return;
    this.#first = Math.min(this.#first, event + 1);
    this.#weights.length = event + 1 - this.#first;
    this.#weight = sum(this.#weights);
  }

  /**
   * Returns the change that gives the page the events around `cursor`, or null if it already has them. `replayed` holds the
   * events of the current replay, which need not be simulated again.
   */
  moveTo(history: BranchHistory, cursor: EventId, replayed: ReplayedEvents | null): EventWindowDelta | null {
    const { endEvents } = history;
    if (this.#weights === null || !this.#covers(cursor, endEvents)) return this.#rebuild(history, cursor, replayed);
    const before = this.#last;
    const last = Math.min(endEvents, Math.max(before, cursor + EVENTS_AFTER_CURSOR));
    if (last === before || (this.#endsEarly && before - cursor > this.#margin)) return null;
    const { events, changes } = loadEventRange(history, before + 1, last, replayed);
    this.#add(events, cursor);
    this.#dropOldest(cursor);
    return this.#delta({ keepTo: before, events, changes: changes.filter(({ event }) => event > before) });
  }

  /** Trims newly loaded events to the window's bounds. */
  #delta({ keepTo, events, changes }: Omit<EventWindowDelta, 'keepFrom'>): EventWindowDelta {
    const isHeld = (event: EventId): boolean => event >= this.#first && event <= this.#last;
    return {
      keepFrom: this.#first,
      keepTo,
      events: events.filter(({ id }) => isHeld(id)),
      changes: changes.filter(({ event }) => event <= this.#last),
    };
  }

  get #margin(): number {
    return Math.min(WINDOW_MARGIN, (this.#weights?.length ?? 0) / 8);
  }

  get #last(): EventId {
    return this.#first + (this.#weights?.length ?? 0) - 1;
  }

  #covers(cursor: EventId, endEvents: EventId): boolean {
    const before = this.#first <= Math.max(1, cursor - this.#margin);
    const joined = cursor <= this.#last + 1 || endEvents <= this.#last + MAX_EVENT_WINDOW_WEIGHT;
    return before && joined && cursor >= this.#first - 1;
  }

  #rebuild(history: BranchHistory, cursor: EventId, replayed: ReplayedEvents | null): EventWindowDelta {
    const first = Math.max(1, cursor - EVENTS_BEFORE_CURSOR);
    const { events, changes } = loadEventRange(history, first, Math.min(history.endEvents, cursor + EVENTS_AFTER_CURSOR), replayed);
    this.#first = first;
    this.#weights = [];
    this.#weight = 0;
    this.#add(events, cursor);
    this.#dropOldest(cursor);
    return this.#delta({ keepTo: null, events, changes: trimNodeRoleChanges(changes, this.#first) });
  }

  /** Appends all events up to `cursor`, and later ones until those fill a quarter of the weight limit. */
  #add(events: readonly TraceEvent[], cursor: EventId): void {
    const weights = this.#weights ?? [];
    let ahead = sum(weights.slice(cursor + 1 - this.#first));
    this.#endsEarly = false;
    for (const event of events) {
      const weight = eventMemoryWeight(event);
      if (event.id > cursor) ahead += weight;
      this.#endsEarly = event.id > cursor && ahead > MAX_EVENT_WINDOW_WEIGHT / 4;
      if (this.#endsEarly) return;
      weights.push(weight);
      this.#weight += weight;
    }
  }

  /** Drops the oldest events until the window is within its weight limit. Never drops the event at the cursor. */
  #dropOldest(cursor: EventId): void {
    const weights = this.#weights ?? [];
    let dropped = 0;
    for (; this.#weight > MAX_EVENT_WINDOW_WEIGHT && this.#first + dropped < cursor; dropped += 1) this.#weight -= weights[dropped] ?? 0;
    weights.splice(0, dropped);
    this.#first += dropped;
  }
}

function sum(numbers: readonly number[]): number {
  return numbers.reduce((all, each) => all + each, 0);
}

/** Maximum number of in-flight messages in a frame. Any beyond that are only counted. */
const MAX_IN_FLIGHT = 1500;
const MAX_REQUESTS = 200;

/** Computes each `EngineUpdate` as the difference between the current state and what was last sent to the page. */
export class EngineUpdateBuilder {
  #nodes: (NodeFrame | null)[] = [];
  #window = new EventWindow();
  #eventCount = -1;
  #violations = -1;
  #hadQuorumSizes = false;
  #undecided = false;
  #conditionsChanged = true;
  #requestsChanged = true;
  #clientsChanged = true;
  #operations: RecentClientOperations = emptyClientOperations;
  /** The commands that the page already has. Null if it has none for this branch. */
  #commands: readonly RecordedCommand[] | null = null;
  #marks: TraceChecksums | null = null;
  #userActions: Frame['userActions'];

  /**
   * Makes the next update a full one, after a jump to another moment or run. Pass `keepEvents` if the branch is the same, so that
   * the page's events remain valid.
   */
  reset(keepEvents: boolean): void {
    this.#eventCount = -1;
    this.#violations = -1;
    this.#userActions = undefined;
    this.#conditionsChanged = true;
    this.#requestsChanged = true;
    this.#clientsChanged = true;
    if (keepEvents) return;
    this.#nodes = [];
    this.#window = new EventWindow();
    this.#operations = emptyClientOperations;
    this.#commands = null;
    this.#marks = null;
  }

  /** Drops the page's events after `event`, because a new branch has replaced them. */
  forgetAfter(event: number): void {
    this.#window.forgetAfter(event);
  }

  /** Notes which parts of the frame `event` may have changed, so that the next update includes them. */
  noteEvent(event: TraceEvent): void {
    if (event.kind === 'command') this.#conditionsChanged = true;
    if (event.replies.length > 0 || event.kind === 'command') this.#requestsChanged = true;
    if (event.replies.length > 0 || event.kind === 'command' || event.kind === 'client') this.#clientsChanged = true;
  }

  /** Returns everything that has changed since the previous update. */
  buildUpdate(world: MonitoredSimulation, history: BranchHistory, branches: readonly BranchHistory[]): EngineUpdate {
    const { simulation } = world;
    const nodes = this.#nodeDeltas(world);
    const frame: Partial<Mutable<Omit<Frame, 'nodes' | 'operations'>>> = {
      time: simulation.now,
      eventCount: simulation.eventCount,
      nextEventAt: simulation.nextEventAt(),
      endTime: Math.max(history.endTime, simulation.now),
      endEvents: history.endEvents,
      branches: branches.map(branchInfo),
      branch: history.id,
      committedEver: world.checker.committed,
      brokenAssumption: world.checker.brokenAssumptions.at(-1)?.command,
      metrics: world.tally.metricsAt(simulation.now),
      ledTerm: world.tally.highestLeaderTerm,
      leaderlessSince: world.tally.leaderlessSince,
      moment: currentMoment(world),
    };
    if (simulation.eventCount !== this.#eventCount) {
      const inFlight = simulation.inFlight();
      frame.inFlightCount = inFlight.length;
      frame.inFlight = inFlight.slice(0, MAX_IN_FLIGHT);
      frame.termsByColor = world.tally.coloredTerms(simulation).terms;
      frame.committedPrefixes = committedPrefixesOf(world);
      frame.firings = world.tally.firings;
      this.#eventCount = simulation.eventCount;
    }
    if (world.tally.userActions !== this.#userActions) frame.userActions = this.#userActions = world.tally.userActions;
    if (this.#conditionsChanged) {
      const { network, disk, cuts, deadLinks } = simulation.conditions;
      Object.assign(frame, { network, cuts, deadLinks, customLinks: simulation.customLinks, fsyncMs: disk.fsyncMs, diskMode: disk.mode });
      this.#conditionsChanged = false;
    }
    if (this.#requestsChanged) {
      frame.requests = simulation.requests.slice(-MAX_REQUESTS);
      this.#requestsChanged = false;
    }
    const undecided = world.checker.linearizable === 'unknown';
    if (world.checker.violations.length !== this.#violations || undecided !== this.#undecided) {
      this.#undecided = undecided;
      frame.invariants = invariantStatuses(world);
      frame.expectedViolations = expectedViolations(
        bugsInRun(simulation.setup.cluster, history.commands.slice(0, simulation.commandsDone)),
      );
      this.#violations = world.checker.violations.length;
    }
    const quorumSizes = quorumSizesOfCluster(simulation);
    if (quorumSizes !== null || this.#hadQuorumSizes) frame.enough = quorumSizes ?? [];
    this.#hadQuorumSizes = quorumSizes !== null;
    const operations = this.#operationsDelta(world, frame);
    const events = this.#window.moveTo(history, simulation.eventCount, world.replayed);
    const commands = this.#commandsDelta(history);
    const { checksums } = history.marker;
    const isMarked = checksums !== this.#marks;
    this.#marks = checksums;
    return {
      frame,
      nodes,
      events,
      ...(operations === null ? null : { operations }),
      ...(commands === null ? null : { commands }),
      ...(isMarked ? { marks: checksums } : null),
    };
  }

  #commandsDelta({ commands }: BranchHistory): CommandsDelta | null {
    const before = this.#commands;
    if (before === commands) return null;
    this.#commands = commands;
    let kept = 0;
    while (before !== null && kept < commands.length && before[kept] === commands[kept]) kept += 1;
    return before?.length === kept && commands.length === kept ? null : { kept, then: commands.slice(kept) };
  }

  /** Writes the clients into `frame` and returns the change in their operations. Null if nothing changed. */
  #operationsDelta({ simulation }: MonitoredSimulation, frame: Partial<Mutable<Pick<Frame, 'clients'>>>): ClientOperationsDelta | null {
    if (!this.#clientsChanged) return null;
    this.#clientsChanged = false;
    frame.clients = simulation.clients.map(toDisplayedClientState);
    const before = this.#operations;
    this.#operations = newestClientOperations(simulation.operations);
    return diffClientOperations(before, this.#operations);
  }

  #nodeDeltas({ simulation }: MonitoredSimulation): (NodeDelta | null)[] {
    // After a seek to before a node was added, there are fewer nodes.
    this.#nodes.length = Math.min(this.#nodes.length, simulation.observed.length);
    return simulation.observed.map((observed, i) => {
      const before = this.#nodes[i] ?? null;
      const after = buildNodeFrame(simulation, observed, before);
      const delta = diffNodeFrames(before, after);
      if (delta !== null) this.#nodes[i] = after;
      return delta;
    });
  }
}

function branchInfo(history: BranchHistory): RunBranchInfo {
  const { id, partedAt, partedAfter, endTime, endEvents, begunBy } = history;
  return { id, partedAt, partedAfter, endTime, endEvents, begunBy };
}

/** Returns the properties that these bugs are expected to violate. */
function expectedViolations(bugs: readonly string[]): string[] {
  const broken = Object.entries(propertyBrokenByBug).flatMap(([name, property]) => (bugs.includes(name) ? [property] : []));
  return invariants.map(({ property }) => property).filter((property) => broken.includes(property));
}

function invariantStatuses({ checker }: MonitoredSimulation): InvariantStatus[] {
  return invariants.map((invariant) => ({
    ...invariant,
    violation: checker.violations.find((violation) => violation.property === invariant.property) ?? null,
    ...(invariant.property === 'Linearizability' && checker.linearizable === 'unknown' && { undecided: true as const }),
  }));
}

function committedPrefixesOf({ simulation, checker }: MonitoredSimulation): Frame['committedPrefixes'] {
  const logs = simulation.observed.map(({ node, disk }) => (node ?? disk).log);
  if (logs.every(({ snapshotIndex }) => snapshotIndex === 0)) return undefined;
  return logs.map((log) => {
    let index = Math.min(lastIndex(log), checker.committed?.index ?? 0);
    while (index > log.snapshotIndex && termAt(log, index) !== checker.committedTermAt(index)) index -= 1;
    return index;
  });
}
