/** Defines the ways in which a logged node can be absent from its cluster. */

/** The simulated fault for each kind of absence. The last six kinds are inferred from lines that a node's log lacks. */
export const FAULT_OF = {
  down: 'crash',
  stopped: 'crash',
  sealed: 'crash',
  frozen: 'pause',
  unreachable: 'partition',
  notStarted: 'crash',
  logEnds: 'crash',
  hearsLate: 'partition',
  neverHears: 'partition',
  missesEntries: 'partition',
  unheard: 'partition',
} as const;
export type AbsenceKind = keyof typeof FAULT_OF;

/** A period in which a node took no part in the cluster. Its bounds are times for a server's logs, and otherwise event indexes. */
export interface NodeAbsence {
  readonly node: number;
  readonly kind: AbsenceKind;
  readonly certain: boolean;
  readonly from: number;
  /** Infinity if the node doesn't return. */
  readonly until: number;
  /** True if no line shows that the node returned at that point. */
  readonly isEndAssumed?: boolean;
}

/** Added to an event's index, this gives a position before the next event. */
export const BETWEEN_EVENTS = 0.5;
/** Whole-second timestamps can't order lines that are closer than this. */
export const SAME_MOMENT_MS = 1000;
