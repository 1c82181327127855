/** A simulation on this thread with every invariant checked after every event. */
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

/** Something that must not be, and when; `property` tells failures of one kind. */
export interface FuzzFinding {
  readonly property: string;
  readonly harm: Harm;
  readonly event: number;
  readonly time: VirtualMs;
}

/**
 * A run has at most this many events in all, about two seconds of work: the longest of thousands by the paper's rules has
 * a sixth. One that goes round in circles would otherwise be busy for minutes and look like a fuzz that hangs.
 */
export const MOST_EVENTS = 200_000;

/** What may be done to a run, and what counts in it. */
export interface RunTerms {
  readonly mostEvents?: number;
  /** What is done in place of a command of trouble; null: nothing. */
  readonly instead?: (command: RunCommand) => RunCommand | null;
  /** The run goes on past a harm that doesn't count. */
  readonly counts?: (harm: Harm) => boolean;
  /** Nobody waits for a leader or for agreement. */
  readonly safetyOnly?: boolean;
  /** Repairs that nothing needs are left out, for a run that somebody will read. */
  readonly spares?: boolean;
  /** Each step is held against the paper's, for `departures`; null: none is. Left out: as far as guidance needs it. */
  readonly compares?: true | null;
}

/** Where the trouble ended and the waiting began. */
export interface WaitMark {
  readonly wait: FindWait;
  readonly commands: number;
  readonly events: EventId;
  readonly time: VirtualMs;
}

export class WatchedRun {
  readonly simulation: Simulation;
  readonly rules: Rules;
  readonly terms: RunTerms;
  /** Somebody's whole Raft runs here: only what Figure 2 names can be read from its nodes. */
  readonly isForeign: boolean;
  /** The core, with no rule changed. */
  readonly isPaper: boolean;
  /** The first thing found; the run need not go on after it. */
  finding: FuzzFinding | null = null;
  /** What came before it and didn't count. */
  readonly passed: FuzzFinding[] = [];
  /** The events in which a node decided otherwise than the paper's would have. */
  readonly infected: EventId[] = [];
  /** How, where that is known. */
  readonly departures = new Map<EventId, Departure>();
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

  /** The search for a linearization gave up, so that property is neither violated nor checked. */
  get isUndecided(): boolean {
    return this.#checker.linearizable === 'unknown';
  }

  /** Keeps the first finding. */
  report(harm: Harm): void {
    if (this.finding !== null) return;
    const { eventCount: event, now: time } = this.simulation;
    const finding = { property: propertyOf(harm), harm, event, time };
    // Nothing can follow a run that is over.
    if (harm.kind === 'overlong' || (this.terms.counts?.(harm) ?? true)) this.finding = finding;
    else this.passed.push(finding);
  }

  /** From here on the run only waits for this. */
  waitFor(wait: FindWait): void {
    const { commandsDone: commands, eventCount: events, now: time } = this.simulation;
    this.waiting = { wait, commands, events, time };
  }

  /** The next event, if one is due by `until`. */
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

  /** Events up to `until`, or the first finding. */
  to(until: VirtualMs): void {
    while (this.finding === null && this.one(until));
  }

  /** Makes trouble by `command`, if the terms allow it and it's possible now; says whether it was. */
  try(command: RunCommand): boolean {
    const allowed = this.terms.instead === undefined ? command : this.terms.instead(command);
    return allowed !== null && this.give(allowed);
  }

  /** A repair, which no terms forbid. */
  mend(command: RunCommand, isNeeded: boolean): void {
    if (isNeeded || this.terms.spares !== true) this.give(command);
  }

  /** Carries out `command` if that is possible now; says whether it was. */
  give(command: RunCommand): boolean {
    if (this.simulation.whyNot(command) !== null) return false;
    this.simulation.command(command);
    this.#next(this.simulation.now);
    return true;
  }

  /** This run for the steps of a scenario. */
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
