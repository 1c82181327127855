/** Decides which nodes fail or return before and after each replayed election. */
import { FAULT_OF, type NodeAbsence } from './nodeAbsence.ts';
import { covers, type ElectionTiming, placeAbsences, type PlacedAbsence } from './placeAbsences.ts';

/** The start or the end of an absence. A start replaces the node's earlier absence. */
export interface AbsenceChange extends Pick<NodeAbsence, 'node' | 'kind' | 'certain'> {
  readonly isReturn: boolean;
  /** True for a return, unless the node misses all the rest of the term. */
  readonly catchesUp: boolean;
}

export interface ElectionAbsences {
  /** The changes that lead up to the election, in order. */
  readonly before: readonly AbsenceChange[];
  /** The changes in its term: before and after the winner writes its entries and changes the voters. */
  readonly beforeWrites: readonly AbsenceChange[];
  readonly afterWrites: readonly AbsenceChange[];
  /** True if some entries come before the term's first change all the same. */
  readonly hasEarlyWrites: boolean;
  /** The number of absences that began and ended since the election, and are left out. */
  readonly omittedAbsences: number;
}

/** Between two elections, the replay shows this many of the absences that cover neither. A flapping link can have thousands. */
const MAX_ABSENCES_PER_TERM = 4;

export function scheduleAbsences(elections: readonly ElectionTiming[], reported: readonly NodeAbsence[]): ElectionAbsences[] {
  const absences = placeAbsences(elections, reported);
  // The last ones are kept, since they lead up to the next election.
  const omitted = elections.map((_, i) =>
    absences.filter(({ first, next }) => first === i + 1 && next === first).slice(0, -MAX_ABSENCES_PER_TERM),
  );
  const allOmitted = new Set(omitted.flat());
  const shown = absences.filter((absence) => absence.next > 0 && !allOmitted.has(absence));
  let before = changesBefore(shown, 0);
  return elections.map(({ firstWriteAt = Infinity, lastWriteAt = -Infinity, candidates }, i) => {
    const changes = changesBefore(shown, i + 1);
    const lostAt = elections[i + 1]?.lostAt;
    // A leader that is told to leave removes itself before it stops.
    const latest = Math.min(
      lastWriteAt,
      elections[i + 1]?.time ?? Infinity,
      changes.find(({ node }) => node === candidates[0])?.time ?? Infinity,
    );
    const firstAfterWrites = changes.filter(({ time }) => time < latest).length;
    const cause = changes.findIndex(
      ({ catchesUp, until }, k) => k >= firstAfterWrites && !catchesUp && lostAt !== undefined && until >= lostAt,
    );
    const ownChanges = cause < 0 ? changes : changes.slice(0, cause);
    const result = { before, beforeWrites: ownChanges.slice(0, firstAfterWrites), afterWrites: ownChanges.slice(firstAfterWrites) };
    before = changes.slice(ownChanges.length);
    return { ...result, hasEarlyWrites: firstWriteAt < (changes[0]?.time ?? -Infinity), omittedAbsences: omitted[i]?.length ?? 0 };
  });
}

/** Returns the changes between the election at `index` and the one before it. Of overlapping absences, the newest counts. */
function changesBefore(absences: readonly PlacedAbsence[], index: number): (AbsenceChange & { time: number; until: number })[] {
  const edges = [
    ...absences.filter(({ first }) => first === index).map((absence) => ({ absence, time: absence.from, isEnd: false })),
    ...absences
      .filter(({ next }) => next === index)
      .map((absence) => ({ absence, time: Math.max(absence.from, absence.until), isEnd: true })),
  ].toSorted((a, b) => a.time - b.time || 0);
  let active = absences.filter((absence) => covers(absence, index - 1)).toSorted((a, b) => a.first - b.first);
  return edges.flatMap(({ absence, time, isEnd }) => {
    const old = active.findLast(({ node }) => node === absence.node);
    active = isEnd ? active.filter((each) => each !== absence) : [...active, absence];
    const now = active.findLast(({ node }) => node === absence.node);
    if (old !== undefined && now !== undefined && FAULT_OF[old.kind] === FAULT_OF[now.kind]) return [];
    const { node, kind, until } = now ?? absence;
    return [
      {
        node,
        kind,
        time,
        until,
        isReturn: now === undefined,
        catchesUp: now === undefined && until < Infinity,
        certain: now?.certain ?? absence.isEndAssumed !== true,
      },
    ];
  });
}
