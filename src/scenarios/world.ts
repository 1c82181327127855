// Defines the environment ("world") that a scenario runs in, and the building blocks of its steps: applying commands, running
// events and filtering messages.

import type { Resumable } from '../base/resumable.ts';
import type { Message } from '../raft/messages.ts';
import type { Simulation } from '../simulation/simulation.ts';
import type { CommandRefusal, RunCommand } from '../trace/command.ts';
import type { Envelope } from '../trace/event.ts';
import { EVENTS_MAX } from '../trace/inputLimits.ts';
import type { VirtualMs } from '../trace/ids.ts';
import type { Violation } from '../trace/verdict.ts';
import type { MessageFilter, StepFailureReason } from './decodedScenario.ts';

/** A simulation and a function that runs its next event. This is all that a scenario's steps need, apart from `expect` steps. */
export interface SteppableSimulation {
  readonly simulation: Simulation;
  /** Runs the next event if it is due by virtual time `until`. Returns false if none is due. */
  readonly runOne: (until: VirtualMs) => boolean;
}

/** The environment that a scenario runs in: a simulation, a way to advance it, and the results of the invariant checks. */
export interface ScenarioRunEnvironment extends SteppableSimulation {
  /** Returns the violations found so far. */
  readonly violations: () => readonly Violation[];
  /** Returns whether the clients' history so far is linearizable, or null if the check reached a cost limit. */
  readonly linearizable: () => boolean | null;
  /** Returns the hash of the trace so far. */
  readonly traceHash: () => string;
}

/** Thrown when a scenario step can't be completed. The runner turns it into a `ScenarioStepProblem`. */
export class StepFailure extends Error {
  override readonly name = 'StepFailure';
  readonly fault: StepFailureReason;

  constructor(fault: StepFailureReason) {
    super(fault.kind);
    this.fault = fault;
  }
}

/** The number of events between two yields, where the caller can check the time. An event takes a few microseconds. */
const EVENTS_PER_YIELD = 64;

/** Counts the events of a scenario, enforces the limit on their total, and signals when a long step should yield. */
export class EventBudget {
  #spent = 0;

  /**
   * Counts one event, and returns true if it is time to yield.
   * @throws StepFailure if the scenario has exceeded `EVENTS_MAX` events
   */
  spend(): boolean {
    this.#spent += 1;
    if (this.#spent > EVENTS_MAX) throw new StepFailure({ kind: 'tooManyEvents', most: EVENTS_MAX });
    return this.#spent % EVENTS_PER_YIELD === 0;
  }
}

/** Part of a scenario step, written as a generator that yields wherever the caller may pause or cancel it. */
export type ResumableScenarioStep<T = void> = Resumable<undefined, T>;

/** Executes `command` without running the events that follow from it. Returns the reason if the command is refused, otherwise null. */
export function* applyScenarioCommand(
  world: SteppableSimulation,
  command: RunCommand,
  budget: EventBudget,
): ResumableScenarioStep<CommandRefusal | null> {
  const { simulation } = world;
  const reason = simulation.checkCommand(command);
  if (reason !== null) return reason;
  simulation.recordCommand(command);
  world.runOne(simulation.now);
  if (budget.spend()) yield;
  return null;
}

/** Runs all events that are due by virtual time `until`. */
export function* runScenarioUntilTime(world: SteppableSimulation, until: VirtualMs, budget: EventBudget): ResumableScenarioStep {
  while (world.runOne(until)) if (budget.spend()) yield;
}

/**
 * Runs all events that are due at the current virtual time. In manual mode, where messages and timers wait for an explicit step,
 * these are mainly completed disk writes.
 */
export function runDueEvents(world: SteppableSimulation, budget: EventBudget): ResumableScenarioStep {
  return runScenarioUntilTime(world, world.simulation.now, budget);
}

// Selecting the messages in flight that a step acts on.

/** Returns the messages that `filter` selects, in the order in which a step handles them. `inFlight` must be in sending order. */
export function filterMessages<T extends Pick<Envelope, 'id' | 'message'>>(inFlight: readonly T[], filter: MessageFilter): T[] {
  const matches = inFlight.filter((envelope) => messageMatchesFilter(envelope, filter));
  if (filter.newest) matches.reverse();
  if (filter.nth !== null) return matches.slice(filter.nth - 1, filter.nth);
  return filter.count === null ? matches : matches.slice(0, filter.count);
}

/** Returns true if a message satisfies the filter's conditions. Ignores `nth`, `count` and `newest`, which apply to the list of matches. */
export function messageMatchesFilter({ id, message }: Pick<Envelope, 'id' | 'message'>, filter: MessageFilter): boolean {
  const carriesEntries = message.type === 'AppendEntries' && message.entries.length > 0;
  return (
    (filter.id === null || filter.id === id) &&
    (filter.from === null || filter.from.includes(message.from)) &&
    (filter.to === null || filter.to.includes(message.to)) &&
    (filter.types === null || filter.types.includes(message.type)) &&
    (filter.term === null || filter.term === message.term) &&
    (filter.entries === null || filter.entries === carriesEntries) &&
    fieldMatches(message, 'prevLogIndex', filter.prevLogIndex) &&
    fieldMatches(message, 'round', filter.round) &&
    fieldMatches(message, 'offset', filter.offset)
  );
}

/** Returns true if `wanted` is null or equals the message's `field`. A message without that field doesn't match. */
function fieldMatches(message: Message, field: 'prevLogIndex' | 'round' | 'offset', wanted: number | null): boolean {
  return wanted === null || (message as Partial<Record<typeof field, number>>)[field] === wanted;
}
