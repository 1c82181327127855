/** Looks up what the explanation of a server's logs says about a node at one time. */
import { partitionPoint } from '../../base/partitionPoint.ts';
import type { ImportedTrace } from '../../importers/importedTrace.ts';
import type { MemberStateSpan } from '../../importers/why/leaderReport.ts';
import { isNotRunning, MemberStateIndex } from '../../importers/why/stateIndex.ts';

/** Returns the span in which a lane's node was down, frozen or otherwise missing at `time`, if it was. */
export function absenceOfLane({ lanes, why }: ImportedTrace, lane: number, time: number | null): MemberStateSpan | undefined {
  const { cluster, node = '' } = lanes[lane] ?? {};
  const { members = [], memberStates = [] } = why.find((report) => report.cluster === cluster) ?? {};
  const member = members.find(({ ids }) => ids.includes(node));
  if (member === undefined || time === null) return undefined;
  // The states are sorted by member and time. Only those around `time` are indexed, since there may be very many.
  const rankOf = (span: MemberStateSpan): number => members.findIndex(({ name }) => name === span.member) - members.indexOf(member);
  const around = memberStates.slice(
    partitionPoint(memberStates, (span) => (rankOf(span) || span.until - time) < 0),
    partitionPoint(memberStates, (span) => (rankOf(span) || span.from - time) <= 0),
  );
  return MemberStateIndex.of(members, around).absenceAt(member.name, time);
}

/** Returns whether a node that was told to stop changes its role or term at `time` or later, before its process ends. */
function isStillStopping({ lanes, events }: ImportedTrace, lane: number, absence: MemberStateSpan, time: number): boolean {
  if (absence.state !== 'stopped') return false;
  const { spans = [], lives = [] } = lanes[lane] ?? {};
  const timeOf = ({ from }: { from: number }): number => events.get(from)?.time ?? -Infinity;
  const restart = lives[partitionPoint(lives, (life) => timeOf(life) <= absence.from)]?.from ?? Infinity;
  const next = spans[partitionPoint(spans, (span) => timeOf(span) < time)];
  return next !== undefined && next.from < restart && timeOf(next) < absence.until;
}

/** Returns whether a lane's node no longer acts in its last logged role. A removed node may run on, so it does until its log ends. */
export function isLaneInactive(trace: ImportedTrace, lane: number, time: number | null): boolean {
  if (time === null) return false;
  const replacement = trace.termResets.find(({ replacedLane }) => replacedLane === lane);
  if (time >= (trace.events.get(replacement?.at ?? -1)?.time ?? Infinity)) return true;
  const absence = absenceOfLane(trace, lane, time);
  if (absence === undefined || isStillStopping(trace, lane, absence, time)) return false;
  return isNotRunning(absence) || (absence.state === 'removed' && time > (trace.lanes[lane]?.lives.at(-1)?.until.time ?? Infinity));
}
