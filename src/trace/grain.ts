/** How far a step through a run goes: to the next event of a kind. */
import type { Term } from '../raft/types.ts';
import type { TraceEvent } from './event.ts';
import { interestOf } from './interest.ts';

/**
 * `auto`: a decision if one is near, else a message that arrives, else any event. The others go from fine to coarse.
 * `decision`: something could have gone otherwise. `commit`: a leader knows of newly committed
 * entries. `election`: somebody wins one. `term`: one begins that nobody was in. `violation`: a property is found broken
 * that held until then.
 */
export const grains = ['auto', 'event', 'decision', 'commit', 'election', 'term', 'violation'] as const;
export type Grain = (typeof grains)[number];

/** What only those know who have seen what came before an event. */
export interface BeforeEvent {
  /** The highest term of any node until then. */
  readonly highestTerm: Term;
  /** The event breaks a property that held until then. */
  readonly breaks: boolean;
}

/** Does a step of this grain stop at `event`? */
export function stopsAt(grain: Exclude<Grain, 'auto'>, event: TraceEvent, { highestTerm, breaks }: BeforeEvent): boolean {
  switch (grain) {
    case 'event':
      return true;
    case 'decision':
      return interestOf(event) === 'decision';
    case 'commit':
      return event.notes.some((note) => note.what === 'commitAdvanced' && note.values.copies !== null);
    case 'election':
      return event.notes.some(({ what }) => what === 'becameLeader');
    case 'term':
      return termBegun(event) > highestTerm;
    case 'violation':
      return breaks;
  }
}

/** How many heartbeats away a decision is still near. */
export const NEAR_HEARTBEATS = 2;

/** Where an `auto` step stops among the events that are near, given in the step's direction. */
export function autoStop(near: readonly TraceEvent[]): TraceEvent | undefined {
  return near.find((event) => interestOf(event) === 'decision') ?? near.find(({ kind }) => kind === 'deliver') ?? near[0];
}

/** The term in which `event` has a node campaign; 0: in none. */
export function termBegun({ notes }: TraceEvent): Term {
  return Math.max(0, ...notes.map((note) => (note.what === 'electionStarted' ? note.values.term : 0)));
}
