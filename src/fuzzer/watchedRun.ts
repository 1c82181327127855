/**
 * The harness in which every fuzz run executes. It runs a simulation on the current thread, checks every invariant after every
 * event, and records the first failure.
 */
import { type Checker, createChecker } from '../checking/checker.ts';
import { InlineHost, runOne } from '../hosts/inline/inlineHost.ts';
import { CoreProgram, type NodeProgram, programOf } from '../hosts/nodeProgram.ts';
import { paperRules, type Rules } from '../raft/rules.ts';
import type { ScenarioWorld } from '../scenarios/world.ts';
import { LimitReached } from '../simulation/limits.ts';
import { Simulation } from '../simulation/simulation.ts';
import type { RecordedCommand, RunCommand } from '../trace/command.ts';
import type { EventId, VirtualMs } from '../trace/names.ts';
import type { RunSetup } from '../trace/run.ts';
import { besideFigure2, besideTheCore, comparedRules } from './departure.ts';
import { type Departure, type FindWait, type Harm, propertyOf } from './huntFind.ts';

/**
 * A failure together with the event and the virtual time at which it was detected. `property` names the violated property, and
 * `harm` holds the details.
 */
export interface FuzzFinding {
  readonly property: string;
  readonly harm: Harm;
  readonly event: number;
  readonly time: VirtualMs;
}

/**
 * The default limit on the events of one run, which is about two seconds of work. The longest of thousands of runs with the
 * paper's rules had a sixth of this. Without a limit, a livelocked run would keep the fuzzer busy for minutes and look like a
 * hang.
 */
export const MOST_EVENTS = 200_000;

/** Controls which faults may be injected into a checked run, and which failures end it. */
export interface RunTerms {
  readonly mostEvents?: number;
  /** Returns the command to apply in place of an injected fault, or null to skip it. */
  readonly instead?: (command: RunCommand) => RunCommand | null;
  /** Returns whether a failure ends the run. If not, it is added to `ignoredFailures` and the run continues. */
  readonly counts?: (harm: Harm) => boolean;
  /** Skips the liveness checks. */
  readonly safetyOnly?: boolean;
  /** Leaves out repair commands when there is nothing to repair, to keep a run short for a human reader. */
  readonly spares?: boolean;
  /**
   * Controls the comparison with the paper. True compares every step in full and fills `divergences`. Null turns the comparison
   * off. By default, it does only as much as the fuzzer's guidance needs.
   */
  readonly compares?: true | null;
}

/**
 * The point in a run at which fault injection ended and a liveness check began. `wait` is the check's goal, and `commands` and
 * `events` count what had happened by then.
 */
export interface WaitMark {
  readonly wait: FindWait;
  readonly commands: number;
  readonly events: EventId;
  readonly time: VirtualMs;
}

/** A simulation that checks every invariant after every event and records the first failure. */
export class WatchedRun {
  readonly simulation: Simulation;
  readonly rules: Rules;
  readonly terms: RunTerms;
  /**
   * True if the run has a user's complete Raft, rather than no user code or a single rule. Only the state that Figure 2 names can
   * be read from such nodes.
   */
  readonly isForeign: boolean;
  /** True if all nodes run the built-in Raft with the paper's rules unchanged. */
  readonly isPaper: boolean;
  /** The first failure that counts, or null. The run need not continue after it. */
  finding: FuzzFinding | null = null;
  /** The earlier failures that `options.isFailure` rejected. */
  readonly passed: FuzzFinding[] = [];
  /** The events in which a node decided differently from the paper. */
  readonly infected: EventId[] = [];
  /** The details of those divergences by event, where they are known. */
  readonly departures = new Map<EventId, Departure>();
  /** The start of the most recent liveness check. Null if there hasn't been one. */
  waiting: WaitMark | null = null;
  readonly #host: InlineHost;
  readonly #checker: Checker;
  #differed: Departure | boolean = false;

  constructor(setup: RunSetup, rules: Rules, commands: readonly RecordedCommand[] = [], terms: RunTerms = {}) {
    const { code } = setup.cluster;
    this.rules = rules;
    this.terms = terms;
    this.isForeign = code !== undefined && code.rule === undefined;
    this.isPaper = code === undefined && rules === paperRules;
    const simulation = Simulation.create(setup, commands);
    this.simulation = simulation;
    this.#host = new InlineHost(this.#program(setup));
    for (const start of simulation.boot()) simulation.booted(start.id, this.#host.start(start));
    const checker = createChecker(setup.cluster, simulation.observed);
    this.#checker = checker;
    for (const violation of checker.violations) this.report({ kind: 'violated', violation });
    simulation.onEvent((event, observed) => {
      if (this.#differed !== false) this.infected.push(event.id);
      if (typeof this.#differed === 'object') this.departures.set(event.id, this.#differed);
      this.#differed = false;
      for (const violation of checker.afterEvent(event, observed, simulation.requests)) this.report({ kind: 'violated', violation });
      if (event.error !== null)
        this.report({ kind: 'stopped', node: event.node ?? '', error: event.error, ...(event.slip && { slip: event.slip }) });
    });
  }

  #program({ cluster }: RunSetup): NodeProgram {
    const { code } = cluster;
    const { compares } = this.terms;
    const departed = (departure: Departure): void => void (this.#differed = departure);
    if (code === undefined) {
      if (compares === null || this.isPaper) return new CoreProgram(this.rules);
      const program = new CoreProgram(comparedRules(this.rules, () => (this.#differed ||= true)));
      return compares === true ? besideTheCore(program, departed) : program;
    }
    const program = programOf(cluster);
    if (compares === null) return program;
    return this.isForeign ? besideFigure2(program, code.nodes, departed) : besideTheCore(program, departed);
  }

  /** True if the linearizability check gave up, so that property is neither confirmed nor violated. */
  get isUndecided(): boolean {
    return this.#checker.linearizable === 'unknown';
  }

  /** Records a failure at the current event, unless the run has already failed. */
  report(harm: Harm): void {
    if (this.finding !== null) return;
    const { eventCount: event, now: time } = this.simulation;
    const finding = { property: propertyOf(harm), harm, event, time };
    // A run that has hit its event limit can't continue, so that failure is never ignored.
    if (harm.kind === 'overlong' || (this.terms.counts?.(harm) ?? true)) this.finding = finding;
    else this.passed.push(finding);
  }

  /** Records that fault injection ends here, and that the run only waits for `goal` from now on. */
  waitFor(wait: FindWait): void {
    const { commandsDone: commands, eventCount: events, now: time } = this.simulation;
    this.waiting = { wait, commands, events, time };
  }

  /** Runs the next event if one is due by `until`, and returns whether it did. Reports a failure if the run has reached its event limit. */
  one(until: VirtualMs): boolean {
    return this.simulation.eventCount < (this.terms.mostEvents ?? MOST_EVENTS) ? this.#next(until) : this.#giveUp();
  }

  #next(until: VirtualMs): boolean {
    try {
      return runOne(this.simulation, this.#host, until);
    } catch (error) {
      if (error instanceof LimitReached) return this.#giveUp();
      throw error;
    }
  }

  #giveUp(): false {
    this.report({ kind: 'overlong', events: this.simulation.eventCount });
    return false;
  }

  /** Runs all events up to the time `until`, or up to the first failure. */
  to(until: VirtualMs): void {
    while (this.finding === null && this.one(until));
  }

  /** Applies a fault or request, as mapped by `options.mapFault`. Returns false if it is forbidden or not applicable now. */
  try(command: RunCommand): boolean {
    const allowed = this.terms.instead === undefined ? command : this.terms.instead(command);
    return allowed !== null && this.give(allowed);
  }

  /** Applies a repair, which `options.mapFault` can't forbid. Skips it if it isn't needed and `options.skipNeedlessRepairs` is set. */
  mend(command: RunCommand, isNeeded: boolean): void {
    if (isNeeded || this.terms.spares !== true) this.give(command);
  }

  /** Applies `command` if it is applicable now, and returns whether it was. */
  give(command: RunCommand): boolean {
    if (this.simulation.whyNot(command) !== null) return false;
    this.simulation.command(command);
    this.#next(this.simulation.now);
    return true;
  }

  /** An adapter through which the steps of a scenario can drive this run. */
  get world(): ScenarioWorld {
    return {
      simulation: this.simulation,
      runOne: (until) => runOne(this.simulation, this.#host, until),
      violations: () => [...this.passed, this.finding].flatMap((each) => (each?.harm.kind === 'violated' ? [each.harm.violation] : [])),
      linearizable: () => null,
      traceHash: () => '',
    };
  }
}
