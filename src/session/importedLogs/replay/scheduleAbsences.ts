/** Decides which nodes fail or return before and after each replayed election. */
import { partitionPoint } from '../../../base/partitionPoint.ts';
import { REPORT_DELAY_MS } from '../../../importers/why/stateIndex.ts';

/** The simulated fault for each kind of absence. The last four kinds are inferred from lines that a node's log lacks. */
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
} as const;
export type AbsenceKind = keyof typeof FAULT_OF;

/** A period in which a node took no part in the cluster. In logs without times, event indexes stand in for them. */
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

/** The start or the end of an absence. A start replaces the node's earlier absence. */
export interface AbsenceChange extends Pick<NodeAbsence, 'node' | 'kind' | 'certain'> {
  readonly isReturn: boolean;
  /** True for a return, unless the node misses all the rest of the term. */
  readonly catchesUp: boolean;
}

export interface ElectionAbsences {
  /** The changes that lead up to the election, in order. */
  readonly before: readonly AbsenceChange[];
  /** The changes in its term: before and after the winner changes the voters, if it does. */
  readonly after: readonly AbsenceChange[];
  readonly afterVoters: readonly AbsenceChange[];
  /** The number of absences that began and ended since the election, and are left out. */
  readonly omittedAbsences: number;
}

export interface ElectionTiming {
  /** The time at which the previous leader was lost, if known, and otherwise `time`. */
  readonly lostAt: number;
  readonly time: number;
  /** The time of the winner's last change of voters. */
  readonly votersChangedAt: number | undefined;
  readonly candidates: readonly number[];
  readonly hasWinner: boolean;
  readonly isForced: boolean;
  readonly voters: readonly number[];
  /** The leader that handed over to the winner. */
  readonly handedOverBy: number | undefined;
  /** The absences at this election that follow from missing lines. `until` is Infinity if they last to the next election. */
  readonly inferred: readonly Pick<NodeAbsence, 'node' | 'kind' | 'until'>[];
  /** True for a server's logs, which are often cut. A win then outweighs an inferred absence. In a lab's log, it may be the bug. */
  readonly mayLackLines: boolean;
}

/** An absence that covers the elections from index `first` up to, but not including, `next`. */
interface PlacedAbsence extends NodeAbsence {
  first: number;
  next: number;
  until: number;
  isEndAssumed?: boolean;
}

/** Between two elections, the replay shows this many of the absences that cover neither. A flapping link can have thousands. */
const MAX_ABSENCES_PER_TERM = 4;
/** Whole-second timestamps can't order lines that are closer than this. */
export const SAME_MOMENT_MS = 1000;

const covers = ({ first, next }: PlacedAbsence, election: number): boolean => first <= election && election < next;

export function scheduleAbsences(elections: readonly ElectionTiming[], reported: readonly NodeAbsence[]): ElectionAbsences[] {
  // Elections are sorted by term, and a node that is cut off may reach a term long before or after the others.
  const capped = elections.map(({ time }, i) => Math.min(time, elections.slice(i).find(({ hasWinner }) => hasWinner)?.time ?? Infinity));
  const times = capped.map((_, i) => Math.max(...capped.slice(0, i + 1)));
  const absences = reported
    .map((absence): PlacedAbsence => ({
      ...absence,
      first: partitionPoint(times, (time) => time < absence.from),
      next: absence.until === Infinity ? Infinity : partitionPoint(times, (time) => time < absence.until),
    }))
    .toSorted((a, b) => a.from - b.from);
  elections.forEach((election, i) => fitToElection(absences, { ...election, time: times[i] ?? 0 }, i));
  absences.push(...placeInferred(absences, elections));
  // The last ones are kept, since they lead up to the next election.
  const omitted = elections.map((_, i) =>
    absences.filter(({ first, next }) => first === i + 1 && next === first).slice(0, -MAX_ABSENCES_PER_TERM),
  );
  const allOmitted = new Set(omitted.flat());
  const shown = absences.filter((absence) => absence.next > 0 && !allOmitted.has(absence));
  let before = changesBefore(shown, 0);
  return elections.map(({ votersChangedAt = -Infinity, candidates }, i) => {
    const changes = changesBefore(shown, i + 1);
    const lostAt = elections[i + 1]?.lostAt;
    // A leader that is told to leave removes itself before it stops.
    const latest = Math.min(votersChangedAt, changes.find(({ node }) => node === candidates[0])?.time ?? Infinity);
    const beforeVoters = changes.filter(({ time }) => time < latest).length;
    const cause = changes.findIndex(
      ({ catchesUp, until }, k) => k >= beforeVoters && !catchesUp && lostAt !== undefined && until >= lostAt,
    );
    const ownChanges = cause < 0 ? changes : changes.slice(0, cause);
    const result = { before, after: ownChanges.slice(0, beforeVoters), afterVoters: ownChanges.slice(beforeVoters) };
    before = changes.slice(ownChanges.length);
    return { ...result, omittedAbsences: omitted[i]?.length ?? 0 };
  });
}

/** Shortens the absences of nodes that must have taken part in an election. The report's times are only those of nearby lines. */
function fitToElection(absences: readonly PlacedAbsence[], election: ElectionTiming, index: number): void {
  const { time, candidates, hasWinner, voters, handedOverBy } = election;
  const current = (): PlacedAbsence[] => absences.filter((absence) => covers(absence, index) && voters.includes(absence.node));
  const sinceStart = ({ node, first, from }: PlacedAbsence): number =>
    first === index && (time - from <= SAME_MOMENT_MS || candidates.includes(node)) ? time - from : Infinity;
  const distance = (absence: PlacedAbsence): number => Math.min(sinceStart(absence), absence.until - time);
  const uncover = (absence: PlacedAbsence): void => {
    if (sinceStart(absence) < absence.until - time) absence.first = index + 1;
    else
      Object.assign(absence, {
        next: index,
        until: time,
        isEndAssumed: absence.isEndAssumed === true || absence.until - time > REPORT_DELAY_MS,
      });
  };
  for (const absence of current()) {
    const { node, kind } = absence;
    if (node === handedOverBy && absence.first === index) absence.first = index + 1;
    else if (candidates.includes(node) && (kind !== 'unreachable' || (hasWinner && node === candidates[0]))) uncover(absence);
  }
  // A win as the only voter doesn't show that a partition has healed.
  for (const absence of election.isForced ? absences : [])
    if (absence.kind === 'unreachable' && absence.next === index) absence.isEndAssumed = true;
  if (!hasWinner) return;
  const doubtful = current().filter(
    (absence) =>
      !absence.certain || absence.isEndAssumed === true || absence.kind === 'unreachable' || distance(absence) <= REPORT_DELAY_MS,
  );
  for (const absence of doubtful.toSorted((a, b) => distance(a) - distance(b) || b.from - a.from))
    if (2 * new Set(current().map(({ node }) => node)).size >= voters.length) uncover(absence);
}

/** Places the inferred absences, except where a reported one already explains the missing lines. */
function placeInferred(reported: readonly PlacedAbsence[], elections: readonly ElectionTiming[]): PlacedAbsence[] {
  const placed: PlacedAbsence[] = [];
  elections.forEach(({ time, candidates, inferred, voters, hasWinner, mayLackLines }, i) => {
    const isAbsent = (node: number): boolean => reported.some((absence) => absence.node === node && covers(absence, i));
    let spareVoters = voters.filter((node) => !isAbsent(node)).length - Math.floor(voters.length / 2) - 1;
    for (const { node, kind, until } of inferred) {
      if (isAbsent(node) || (kind !== 'notStarted' && candidates.every(isAbsent))) continue;
      if (kind === 'logEnds' && elections.slice(i).some((later) => later.candidates.includes(node))) continue;
      if (mayLackLines && hasWinner && voters.includes(node) && (spareVoters -= 1) < 0) continue;
      const end = { until, next: until === Infinity && i === elections.length - 1 ? Infinity : i + 1 };
      const open = placed.find((each) => each.node === node && each.next === i && each.until === Infinity);
      if (open !== undefined && FAULT_OF[open.kind] === FAULT_OF[kind]) Object.assign(open, end);
      else placed.push({ node, kind, certain: true, from: time, first: i, ...end });
    }
  });
  return placed;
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
