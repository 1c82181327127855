/**
 * Divides a cluster's evidence where a member was forced into a cluster of its own while the old cluster went on. From then on, each
 * side has its own terms, voters and leaders, so the leaders of one don't succeed those of the other.
 */
import { partitionPoint } from '../../base/partitionPoint.ts';
import type { LogTimeMs } from '../timestamps.ts';
import { silenceLimitMs } from './absences.ts';
import {
  buildLeaderLossStatement,
  EvidenceIndex,
  type LossEvidenceLine,
  type MemberLogLine,
  type TimestampedLines,
} from './evidenceIndex.ts';
import type { LeaderLossFacts } from './explicitCauses.ts';
import type { ForcedCluster, LeaderLossStatement, LossDiagnosis, MemberStateSpan } from './leaderReport.ts';
import { findTenures, type LeaderTenure } from './leaderTenures.ts';
import { logIncludesStepDowns } from './logCoverage.ts';
import { trackMemberStates } from './memberStates.ts';
import { MemberStateIndex } from './stateIndex.ts';

/** The evidence of one cluster, and the states and leaders that follow from it. */
export interface ClusterHistory {
  readonly evidence: EvidenceIndex;
  readonly spans: readonly MemberStateSpan[];
  readonly states: MemberStateIndex;
  readonly tenures: readonly LeaderTenure[];
}

interface ForcedHistory extends ClusterHistory {
  readonly cluster: ForcedCluster;
  readonly twoClusters: LeaderLossStatement;
}

/** By member: when it was in the forced cluster. */
type Memberships = ReadonlyMap<string, ForcedCluster['members'][number]>;

/** Each forced restart takes a pass over the evidence. */
const MAX_EXAMINED_RESTARTS = 10;

function historyOf(evidence: EvidenceIndex): ClusterHistory {
  const spans = trackMemberStates(evidence);
  const states = MemberStateIndex.of(evidence.parts.members, spans);
  return { evidence, spans, states, tenures: findTenures(evidence, states) };
}

/** If the old cluster never led again, a forced recovery just continues it, and stays in `original`. */
export function separateForcedClusters(whole: EvidenceIndex): { original: ClusterHistory; forced: ForcedHistory[] } {
  let original = historyOf(whole);
  const forced: ForcedHistory[] = [];
  for (const restart of whole.parts.isTimed ? whole.all('forcedMembers').slice(0, MAX_EXAMINED_RESTARTS) : []) {
    const { evidence } = original;
    const members = evidence.all('forcedMembers').includes(restart) ? findMemberships(evidence, restart) : undefined;
    if (members === undefined) continue;
    const [old, own] = [historyOf(oldSide(evidence, restart, members)), historyOf(forcedSide(evidence, members))];
    const [first] = own.tenures;
    const [statement] = first?.leader === restart.by ? old.tenures.flatMap((tenure) => describeOverlap(old, tenure, restart, first)) : [];
    if (statement === undefined) continue;
    forced.push({ ...own, cluster: { founder: restart.by, members: [...members.values()] }, twoClusters: statement });
    original = old;
  }
  return { original, forced };
}

/**
 * Follows who votes for or follows whom. Only a new process can change sides, so where two sides meet, the member that started last has
 * moved. Returns undefined if neither has restarted, since the forced member is then still in the old cluster.
 */
function findMemberships(evidence: EvidenceIndex, restart: LossEvidenceLine): Memberships | undefined {
  const members = new Map([[restart.by, { member: restart.by, from: restart.at, until: Infinity }]]);
  const isForced = (member: string): boolean => members.get(member)?.until === Infinity;
  const startOf = (member: string, at: LogTimeMs): LogTimeMs | undefined =>
    (evidence.lastUpTo(['start'], at, member) ?? evidence.lineFrom(member, -Infinity))?.at;
  const won = evidence.firstFrom('won', restart.at, restart.by);
  if (won === undefined) return undefined;
  for (const { kind, by, peer = by, at, term } of evidence.parts.items) {
    // A follower's clock may be behind.
    const isAfterWin = at >= won.at || (peer === won.by && term === won.term);
    if (!isAfterWin || (kind !== 'follows' && kind !== 'votes') || isForced(by) === isForced(peer)) continue;
    const [own, theirs] = [startOf(by, at), startOf(peer, at)];
    if (own === undefined || theirs === undefined) continue;
    const isNewcomer = !members.has(by) && evidence.lastUpTo(['follows', 'won'], at - 1, by) === undefined;
    const [member, start] = isNewcomer || own > theirs ? [by, own] : [peer, theirs];
    const known = members.get(member);
    if (start <= won.at && !isNewcomer) return undefined;
    members.set(member, { member, from: known?.from ?? start, until: isForced(member) ? start : Infinity });
  }
  return members;
}

function isInside(members: Memberships, { by, at }: LossEvidenceLine): boolean {
  const { from = Infinity, until = Infinity } = members.get(by) ?? {};
  return from <= at && at < until;
}

function linesBetween(all: readonly TimestampedLines[], from: LogTimeMs, until: LogTimeMs): TimestampedLines[] {
  return all.map(({ file, lines, times, slacks }) => {
    const [low, high] = [from, until].map((limit) => partitionPoint(times, (at) => at < limit));
    return { file, lines: lines.subarray(low, high), times: times.subarray(low, high), slacks: slacks.subarray(low, high) };
  });
}

function oldSide({ parts }: EvidenceIndex, restart: LossEvidenceLine, members: Memberships): EvidenceIndex {
  const items = parts.items.flatMap((item) => (item === restart ? item.with({ kind: 'separated' }) : isInside(members, item) ? [] : item));
  const named = new Set(items.flatMap(({ kind, by, peer }) => (kind === 'start' || kind === 'electionTimeout' ? [] : [by, peer])));
  const lines = Array.from(parts.linesByMember, ([member, all]) => {
    const { from = Infinity, until = Infinity } = members.get(member) ?? {};
    return [member, [...linesBetween(all, -Infinity, from), ...linesBetween(all, until, Infinity)]] as const;
  });
  return new EvidenceIndex({
    ...parts,
    items,
    linesByMember: new Map(lines),
    members: parts.members.filter(({ name }) => named.has(name)),
  });
}

function forcedSide({ parts }: EvidenceIndex, members: Memberships): EvidenceIndex {
  const items = parts.items.filter((item) => item.kind === 'electionTimeout' || isInside(members, item));
  const removed = new Set(items.flatMap(({ kind, peer }) => (kind === 'removed' ? peer : [])));
  const lines = Array.from(
    members,
    ([member, { from, until }]) => [member, linesBetween(parts.linesByMember.get(member) ?? [], from, until)] as const,
  );
  const own = parts.members.filter(({ name, hasLog }) => members.has(name) || (!hasLog && !removed.has(name)));
  return new EvidenceIndex({ ...parts, items, linesByMember: new Map(lines), members: own, listedVoters: own.length });
}

/** Returns a statement if a leader of the old cluster had a majority after the forced member's election. */
function describeOverlap(
  { evidence }: ClusterHistory,
  old: LeaderTenure,
  restart: LossEvidenceLine,
  { leader, proof }: LeaderTenure,
): LeaderLossStatement[] {
  if (old.leader === leader) return [];
  const sign = old.proof.at > restart.at ? laterElection(evidence, old, restart) : signOfLeading(evidence, old, proof.latest);
  const isAlsoForced = evidence.find('forcedMembers', restart.at, old.proof.latest, old.leader).length > 0;
  return sign === undefined
    ? []
    : buildLeaderLossStatement(isAlsoForced ? 'bothForced' : 'twoClusters', [proof, sign], { who: [old.leader], whom: [leader] });
}

/** etcd removes all others from a forced member's cluster, so an old member that kept its data can take part only in the old one's elections. */
function laterElection(evidence: EvidenceIndex, { proof }: LeaderTenure, restart: LossEvidenceLine): MemberLogLine | undefined {
  const isOldMember = evidence.lineBefore(proof.by, restart.at) !== undefined;
  const keptData = evidence.find('termReset', restart.at, proof.at).length === 0;
  return evidence.parts.profile.product === 'etcd' && isOldMember && keptData ? proof : undefined;
}

/** Returns a leader's own line that shows it still leading after `time`. */
function signOfLeading(evidence: EvidenceIndex, { leader, end }: LeaderTenure, time: LogTimeMs): MemberLogLine | undefined {
  // A leader without a majority steps down within this time, also after a freeze. So it takes two lines to show that it had one.
  const limit = silenceLimitMs(evidence, true);
  const first = logIncludesStepDowns(evidence, leader) ? evidence.lineFrom(leader, time) : undefined;
  const later = first && evidence.lineFrom(leader, first.latest + limit);
  return later !== undefined && later.latest + limit <= (end?.at ?? Infinity) ? later : undefined;
}

/**
 * Returns a statement if the only sign of a loss is a leader whose cluster has dropped the old one. Without the logs of both leaders, that
 * may be a recovery or a second cluster.
 */
function findPossibleSecondCluster({ evidence, old, next, missed }: LeaderLossFacts): LeaderLossStatement[] {
  if (old === undefined || next === undefined || old.leader === next.leader) return [];
  const { proof } = next;
  // A member that was cut off has lost the leader before it is forced, while the others haven't.
  const ranOn =
    evidence.lineFrom(old.leader, proof.latest) !== undefined &&
    old.end?.kind !== 'start' &&
    (old.end?.at ?? Infinity) > proof.latest + evidence.electionTimeout.ms;
  if (missed.some(({ by }) => by !== next.leader) || (!ranOn && (old.end !== undefined || missed.length > 0))) return [];
  const [forced] = evidence.find('forcedMembers', old.proof.at, proof.latest, next.leader);
  // A new member replays the removal of the old ones as soon as it hears its leader.
  const removal = evidence.find('removed', proof.at, proof.latest + 1000, proof.by).find(({ peer }) => peer === old.leader);
  const sign = forced ?? (removal && signOfLeading(evidence, old, proof.latest));
  return sign === undefined ? [] : buildLeaderLossStatement('mayStillLead', [proof, sign], { who: [old.leader], whom: [next.leader] });
}

/** A forced member removes the old leader and drops its connections, so neither shows that the old cluster lost that leader. */
export function allowForSecondCluster(loss: LeaderLossFacts, diagnosis: LossDiagnosis): LossDiagnosis {
  const went = ['unknown', 'network', 'members'].includes(diagnosis.cause) ? findPossibleSecondCluster(loss) : [];
  return went.length === 0 ? diagnosis : { cause: 'unknown', certain: false, who: [], went };
}

/** Returns each member's states over the whole logs, as the cluster that it was in at the time saw them. */
export function mergeMemberStates(
  whole: EvidenceIndex,
  original: ClusterHistory,
  forced: readonly ForcedHistory[],
): readonly MemberStateSpan[] {
  if (forced.length === 0) return original.spans;
  return whole.parts.members.flatMap(({ name }) => {
    const between = ({ states }: ClusterHistory, from: LogTimeMs, until: LogTimeMs): MemberStateSpan[] => {
      const known = states.spansOf(name, from, until);
      const unknown: MemberStateSpan = {
        member: name,
        state: 'unknown',
        from,
        until,
        certain: false,
        alternatives: [],
        evidence: [],
        end: null,
      };
      return [{ ...unknown, until: known[0]?.from ?? until }, ...known, { ...unknown, from: known.at(-1)?.until ?? until }]
        .map((span) => ({ ...span, from: Math.max(span.from, from), until: Math.min(span.until, until) }))
        .filter((span) => span.from < span.until);
    };
    const spans: MemberStateSpan[] = [];
    const end = (): LogTimeMs => spans.at(-1)?.until ?? whole.from;
    for (const history of forced) {
      const period = history.cluster.members.find(({ member }) => member === name);
      if (period === undefined) continue;
      spans.push(...between(original, end(), period.from));
      spans.push(...between(history, end(), Math.min(period.until, whole.until)));
    }
    return [...spans, ...between(original, end(), whole.until)];
  });
}
