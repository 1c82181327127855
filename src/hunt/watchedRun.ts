/** A simulation on this thread with every invariant checked after every event. */
import { createChecker } from '../checking/checker.ts';
import { beginInline, commandNow, type InlineHost, runOne } from '../hosts/inline/inlineHost.ts';
import { type Rules, paperRules } from '../raft/rules.ts';
import type { Simulation } from '../simulation/simulation.ts';
import type { RecordedCommand, RunCommand } from '../trace/command.ts';
import type { EventId, VirtualMs } from '../trace/names.ts';
import type { RunSetup } from '../trace/run.ts';
import { type Harm, propertyOf } from './huntFind.ts';

/** Something that must not be, and when; `property` tells failures of one kind. */
export interface FuzzFinding {
  readonly property: string;
  readonly harm: Harm;
  readonly event: number;
  readonly time: VirtualMs;
}

/**
 * A run has at most so many events in all, about two seconds of work: the longest of thousands by the paper's rules has
 * a sixth. One that goes round in circles would otherwise be busy for minutes and look like a fuzz that hangs.
 */
export const MOST_EVENTS = 200_000;

export class WatchedRun {
  readonly simulation: Simulation;
  readonly rules: Rules;
  /** The first thing found; the run need not go on after it. */
  finding: FuzzFinding | null = null;
  /** The events in which a rule answered otherwise than the paper's would have. */
  readonly infected: EventId[] = [];
  readonly #host: InlineHost;
  readonly #mostEvents: number;

  constructor(setup: RunSetup, rules: Rules, commands: readonly RecordedCommand[] = [], mostEvents = MOST_EVENTS) {
    this.rules = rules;
    this.#mostEvents = mostEvents;
    let differed = false;
    ({ simulation: this.simulation, host: this.#host } = beginInline(
      setup,
      commands,
      comparedRules(rules, () => (differed = true)),
    ));
    const checker = createChecker(setup.cluster, this.simulation.observed);
    this.simulation.onEvent((event, observed) => {
      if (differed) this.infected.push(event.id);
      differed = false;
      const [violation] = checker.afterEvent(event, observed, this.simulation.requests);
      if (violation !== undefined) this.report({ kind: 'violated', violation });
      if (event.error !== null) this.report({ kind: 'stopped', node: event.node ?? '', error: event.error });
    });
  }

  /** Keeps the first finding. */
  report(harm: Harm): void {
    const { eventCount: event, now: time } = this.simulation;
    this.finding ??= { property: propertyOf(harm), harm, event, time };
  }

  /** The next event, if one is due by `until`. */
  one(until: VirtualMs): boolean {
    if (this.simulation.eventCount >= this.#mostEvents) {
      this.report({ kind: 'endless', events: this.#mostEvents });
      return false;
    }
    return runOne(this.simulation, this.#host, until);
  }

  /** Events up to `until`, or the first finding. */
  to(until: VirtualMs): void {
    while (this.finding === null && this.one(until));
  }

  /** Carries out `command` if that is possible now; says whether it was. */
  try(command: RunCommand): boolean {
    if (this.simulation.whyNot(command) !== null) return false;
    commandNow(this.simulation, this.#host, command);
    return true;
  }
}

// Where a wrong rule has mattered. It is asked side by side with the paper's: a run in which both have always answered
// alike is a run of the paper's rules, however long. From the event where they first differ a mistake can show.

type AnyRule = (...facts: readonly unknown[]) => unknown;

/** `rules`, which call `differed` whenever one of them answers otherwise than the paper's; the paper's own as they are. */
function comparedRules(rules: Rules, differed: () => void): Rules {
  const compared: Record<string, AnyRule> = {};
  for (const name of Object.keys(paperRules) as (keyof Rules)[]) {
    if (rules[name] !== paperRules[name]) compared[name] = comparedRule(rules[name] as AnyRule, paperRules[name] as AnyRule, differed);
  }
  return { ...rules, ...compared };
}

function comparedRule(wrong: AnyRule, right: AnyRule, differed: () => void): AnyRule {
  return (...facts) => {
    const answer = wrong(...facts);
    // Some answers are lists of small records.
    if (JSON.stringify(answer) !== JSON.stringify(right(...facts))) differed();
    return answer;
  };
}
