/** Writes the sentences of a lost leader's headline that are about the other members: who was missing, and who had formed another cluster. */
import {
  type ElectionDelay,
  isAboutSecondCluster,
  type LeaderChange,
  type LeaderChangeReport,
  type MemberStateSpan,
} from '../../importers/why/leaderReport.ts';
import { isNotRunning, MemberStateIndex, MIN_CLUSTER_SIZE } from '../../importers/why/stateIndex.ts';
import { plainText } from '../text.ts';
import {
  describeLeaderLossStatement,
  formatDuration,
  formatMemberNames,
  formatMemberState,
  isCausedBySeal,
  RECENT_MS,
} from './lostLeaderClauses.ts';
import { joinWithAnd, pluralize, spellNumber } from './nouns.ts';

/** Returns the start of every headline if there were two clusters, which matters more than any change of leader. */
export function twoClustersOf({ remarks: [first], changes, main }: LeaderChangeReport, change = changes[main]): string {
  if (first === undefined || !isAboutSecondCluster(first)) return '';
  const side = change?.forcedBy === undefined ? 'the old' : `${formatMemberNames([change.forcedBy])}’s new`;
  return `${describeLeaderLossStatement(first)} In ${side} cluster: `;
}

/** Says that a change of leader may really be a second cluster or a second leader. Empty if nothing suggests that. */
export const possibleSecondLeader = ({ went }: LeaderChange): string =>
  went.flatMap((each) => (each.kind === 'mayStillLead' || each.kind === 'rivalLeaders' ? describeLeaderLossStatement(each) : [])).join('');

/** Names the missing members that the cause doesn't: `n1 was already down.` */
export function otherMissingMembers({ went, cause, who, from, to, delay, leaderlessUntil, at }: LeaderChange): string {
  // These causes are about members that were running, so going down afterwards is a second fault.
  const isSecondFault = (span: MemberStateSpan | undefined): boolean =>
    span !== undefined && isNotRunning(span) && span.from > at && ['disturbed', 'stalled', 'disk', 'cpu', 'blocked'].includes(cause);
  const clauses = went.flatMap(({ span, ms }) => {
    if (span === undefined || ((who.includes(span.member) || span.member === from) && !isSecondFault(span))) return [];
    // The member at the other end of a partition isn't a second fault.
    if (cause === 'network' && span.state === 'unreachable' && (ms ?? 0) < RECENT_MS) return [];
    if (span.evidence[0]?.kind === 'added') return `${formatMemberNames([span.member])} hadn’t answered since it was added as a voter`;
    return `${formatMemberNames([span.member])} was ${formatMemberState(span).replace(/^(probably )?/, (ms ?? 0) < RECENT_MS ? '$1' : '$1already ')}`;
  });
  const isAboutWait = who.includes(from ?? '') || went.some(({ span }) => isSecondFault(span));
  const isTooFew = delay?.cause === 'noMajority' && isAboutWait && (to !== null || leaderlessUntil !== null);
  const listed = plainText(joinWithAnd([...new Set(clauses)].slice(0, 4)));
  return clauses.length === 0 ? '' : `${listed}${isTooFew ? ', so too few nodes were left for an election' : ''}.`;
}

/** Names the members that restarted during the outage without having been seen to go down. */
export function otherRestarts({ went }: LeaderChange): string {
  const names = new Set(went.flatMap(({ kind, who }) => (kind === 'alsoRestarted' ? who : [])));
  return names.size === 0 ? '' : `${formatMemberNames([...names])} restarted during the outage.`;
}

/** Names the Vault servers that waited for their keys during an outage that something else had caused. */
export function sealedMembers(change: LeaderChange): string {
  const spans = change.missing.filter(({ member, evidence }) => evidence[0]?.kind === 'startedSealed' && change.who.includes(member));
  if (spans.length === 0 || isCausedBySeal(change)) return '';
  const names = formatMemberNames([...new Set(spans.map(({ member }) => member))]);
  return `${names} started again, but ${spans.every(({ certain }) => certain) ? '' : 'probably '}had to wait to be unsealed.`;
}

/** Says what state a member was in, and for how long: `n1 was down for 12 s`. */
export function describeAbsence(span: MemberStateSpan): string {
  const [state, ms] = [`${formatMemberNames([span.member])} was ${formatMemberState(span)}`, span.until - span.from];
  if (span.end === null && (span.state === 'removed' || ms < 1)) return state;
  // A connection is refused only when someone tries it, which may be long after the process ended.
  const isDated = span.evidence.some(({ kind, at }) => kind !== 'refused' && at === span.from);
  const isSeenLate = span.state === 'down' && span.evidence.some(({ kind, at }) => kind === 'refused' && (at <= span.from || !isDated));
  return `${state} for ${span.end === null || span.state === 'frozen' || isSeenLate ? 'at least ' : ''}${formatDuration(ms)}`;
}

/** Gives the longest freeze of each member. */
export function frozenMembers({ memberStates }: LeaderChangeReport): string {
  const freezes = memberStates.filter(({ state }) => state === 'frozen').sort((a, b) => b.until - b.from - (a.until - a.from));
  const longest = [...Map.groupBy(freezes, ({ member }) => member).values()].flatMap((spans) => spans.slice(0, 1));
  return longest.map((span) => `${describeAbsence(span)}.`).join(' ');
}

/** Names the members that were cut off while the leader went on. */
export function cutOffFollowers({ memberStates }: LeaderChangeReport): string {
  const names = [...new Set(memberStates.filter(({ state, certain }) => state === 'unreachable' && certain).map(({ member }) => member))];
  return names.length === 0 ? '' : `${formatMemberNames(names)} kept running, but ${pluralize(names.length, 'was', 'were')} cut off.`;
}

/** Says that a RabbitMQ leader had no majority. It doesn't step down then, so the outage is no change of leader. */
export function leaderWithoutMajority({ program, members, memberStates, changes }: LeaderChangeReport): string {
  if (program !== 'rabbitmq') return '';
  const states = MemberStateIndex.of(members, memberStates);
  for (const { from } of memberStates.filter(isNotRunning)) {
    const down = states.absencesBetween(from, from).filter(isNotRunning);
    // Exactly half isn't enough, because one of four members may have been replaced by another.
    const until = Math.min(...down.map((span) => span.until));
    if (
      2 * down.length <= Math.max(MIN_CLUSTER_SIZE, states.membersAt(from).length) ||
      changes.some((change) => change.at <= until && change.until >= from)
    )
      continue;
    return `${formatMemberNames(down.map(({ member }) => member))} were probably down at the same time, so the leader had no majority for writes.`;
  }
  return '';
}

/** Returns the clause that says what the number of voters assumes. Empty if a line gives them. */
export function assumptionAboutVoters({ voters, assumedVoters }: ElectionDelay): string {
  if (assumedVoters === undefined) return '';
  return assumedVoters.length === voters
    ? `, if the voters were ${formatMemberNames(assumedVoters)}`
    : `, if there were ${spellNumber(voters)} voters`;
}

/** Says that a wait has no known cause. If enough members to block an election are listed as missing, they may be a part of it. */
export function unexplainedWait({ went }: LeaderChange, { voters }: ElectionDelay): string {
  // Connections also close for a moment when a partition heals.
  const spans = went.flatMap(({ span }) => span ?? []).filter(({ from, until }) => until - from >= 1000);
  const names = [...new Set(spans.map(({ member }) => member))];
  if (names.length < Math.max(2, voters / 2)) return 'No line says why.';
  const probably = spans.every(({ certain }) => certain) ? '' : 'probably ';
  return `${formatMemberNames(names)} were ${probably}missing for some of that time, but no line explains the whole wait.`;
}
