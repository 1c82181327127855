/** Lists the absences that the report on a cluster's leaders or a program's own lines state, so that the replay shows the same faults. */
import { faultAt } from '../../../importers/faultPeriods.ts';
import type { FaultPeriod, ImportedNodeTimeline } from '../../../importers/importedTrace.ts';
import type { LogTimeMs } from '../../../importers/timestamps.ts';
import type { LeaderChange, LeaderChangeReport, LeaderLossCause, MemberStateSpan } from '../../../importers/why/leaderReport.ts';
import { REPORT_DELAY_MS } from '../../../importers/why/stateIndex.ts';
import { type NodeAbsence, type AbsenceKind, FAULT_OF, SAME_MOMENT_MS } from './nodeAbsence.ts';

type MemberAbsence = Omit<NodeAbsence, 'node'>;

const KIND_OF_CAUSE: Partial<Record<LeaderLossCause, AbsenceKind>> = {
  ended: 'down',
  stopped: 'stopped',
  stalled: 'frozen',
  network: 'unreachable',
};

/** Returns the absences in a program's `stop` and `cut` lines between two events. A node that still has links to a majority isn't absent. */
export function loggedAbsences(
  lanes: readonly ImportedNodeTimeline[],
  node: number,
  start: number,
  end: number,
  certain: boolean,
): NodeAbsence[] {
  // A node that loses its majority through another's crash needs no cut of its own while the rest stay cut off.
  const isLeftAlone = ({ from, to }: FaultPeriod): boolean => {
    const others = lanes.flatMap((lane) => faultAt(lane, from) ?? []);
    return (
      others.some((each) => each.state === 'down' && each.from === from) &&
      others.some((each) => each.state === 'partitioned' && each.from < from && (each.to ?? Infinity) >= (to ?? Infinity))
    );
  };
  return (lanes[node]?.faults ?? [])
    .filter(({ from, to }) => from < end && (to ?? Infinity) >= start)
    .filter((fault) => fault.state === 'down' || (fault.state === 'partitioned' && !isLeftAlone(fault)))
    .map(({ state, from, to }) => ({ node, kind: state === 'down' ? 'down' : 'unreachable', certain, from, until: to ?? Infinity }));
}

/**
 * Returns one member's absences between `from` and `until`. They may overlap.
 * @param starts the time at which each of its logged processes started, or -Infinity for one that was already running
 */
export function reportedAbsences(
  report: LeaderChangeReport,
  member: string,
  starts: readonly LogTimeMs[],
  from: LogTimeMs,
  until: LogTimeMs,
): MemberAbsence[] {
  const spans = report.memberStates.filter((span) => span.member === member);
  const absences = absencesIn(spans).filter((absence) => absence.until >= from);
  for (const change of report.changes) {
    const kind = KIND_OF_CAUSE[change.cause];
    if (kind === undefined || change.until < from || change.at > until || !change.who.includes(member)) continue;
    // The line that shows a fault may come seconds after the election that the fault caused.
    const shownAt = change.missing.find((span) => span.member === member)?.from ?? lastSignOfFault(change, kind) ?? change.until;
    const index = absences.findIndex(
      (absence) => absence.from <= shownAt + (absence.kind === kind ? REPORT_DELAY_MS : 0) && absence.until >= change.at,
    );
    const known = absences[index];
    if (known === undefined) absences.push(absenceBehind(change, kind, starts));
    else absences[index] = { ...known, from: Math.min(known.from, change.at) };
  }
  const [firstStart = -Infinity] = starts;
  const ledEarlier = report.changes.some((change) => change.from === member && change.at < firstStart);
  // To the others, a new member is down until it first starts.
  const isBeforeStart = (absence: MemberAbsence): boolean =>
    absence.kind === 'down' && !ledEarlier && absence.until <= firstStart + SAME_MOMENT_MS;
  return absences
    .filter((absence) => absence.from < until)
    .map((absence) => (isBeforeStart(absence) ? { ...absence, kind: 'notStarted', from: -Infinity } : absence));
}

/** Returns the time of the last statement after the election that shows the old leader still frozen or cut off. */
function lastSignOfFault({ went, until }: LeaderChange, kind: AbsenceKind): LogTimeMs | undefined {
  return FAULT_OF[kind] === 'crash'
    ? undefined
    : went.findLast((each) => (each.kind === 'gaveUp' || each.kind === 'unreachable') && each.at > until)?.at;
}

/** An absence lasts until a line shows the member again. Consecutive states that the simulator can't tell apart count as the last one. */
function absencesIn(spans: readonly MemberStateSpan[]): MemberAbsence[] {
  const absences: MemberAbsence[] = [];
  let open: Omit<MemberAbsence, 'until'> | undefined;
  const close = (until: LogTimeMs, isEndAssumed = true): void => {
    if (open !== undefined) absences.push({ ...open, until, isEndAssumed: isEndAssumed && until < Infinity });
    open = undefined;
  };
  for (const { state, from, until, certain, end } of spans) {
    if (state === 'up' || state === 'separated') close(from);
    else if (state !== 'unknown' && state !== 'removed') {
      close(from);
      const last = absences.at(-1);
      const continued = last?.until === from && FAULT_OF[last.kind] === FAULT_OF[state] ? absences.pop() : undefined;
      open = { kind: state, certain, from: continued?.from ?? from };
    }
    if (end !== null) close(until, false);
  }
  close(Infinity);
  return absences;
}

/** Returns the absence that a change's cause implies, for a member whose states show none. */
function absenceBehind({ certain, at, until, to }: LeaderChange, kind: AbsenceKind, starts: readonly LogTimeMs[]): MemberAbsence {
  const restart = starts.find((start) => start > at);
  if (FAULT_OF[kind] === 'crash') return { kind, certain, from: at, until: restart ?? Infinity, isEndAssumed: restart === undefined };
  return { kind, certain, from: at, until: to === null ? Infinity : until + 1, isEndAssumed: true };
}
