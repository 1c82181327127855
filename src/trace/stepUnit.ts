// Lists the units of the Step button. The page's first script includes this file, so the search for a stop is in stepStops.ts.

/**
 * The units by which the user can step through a run. After `auto`, they go from fine to coarse.
 *
 * - `auto`: a nearby decision, otherwise the next message delivery, otherwise any event.
 * - `event`: any event.
 * - `decision`: an event that could have gone another way.
 * - `commit`: a leader commits new entries.
 * - `election`: a node wins an election.
 * - `term`: a node starts a term higher than any before.
 * - `violation`: an invariant is violated for the first time.
 */
export const stepUnits = ['auto', 'event', 'decision', 'commit', 'election', 'term', 'violation'] as const;
export type StepUnit = (typeof stepUnits)[number];
