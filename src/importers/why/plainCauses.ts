/**
 * Defines the rules for causes of a lost leader that log lines state explicitly: a stop signal, a leadership transfer, a dead
 * process, a wrong address or certificate, and a membership change.
 */
import type { LogMs } from '../stamps.ts';
import { type Chronicle, type MemberSign, stated } from './chronicle.ts';
import type { DownMember } from './downMembers.ts';
import type { LogStatement, LossDiagnosis } from './leaderReport.ts';
import { blockingCount, clusterSize, showsStepDowns } from './logCoverage.ts';
import type { LeaderLoss } from './losses.ts';
import type { LinkError, SignKind } from './signs.ts';
import type { SkippedTerms } from './skippedTerms.ts';

/** One loss of a leader, together with the facts about it that all cause rules need. */
export interface LossInquiry extends LeaderLoss {
  readonly chronicle: Chronicle;
  readonly leader: string | undefined;
  /** The election timeout in ms. */
  readonly timeout: number;
  /** The leader's line about losing its quorum, if that was logged at about the time of the loss. */
  readonly quorumLost: MemberSign | undefined;
  /** The connection errors that may have started before the loss. */
  readonly links: readonly MemberSign[];
  /** The other members that were already down before `from`. */
  readonly down: readonly DownMember[];
  readonly skipped: readonly SkippedTerms[];
}

/** A rule that tests a lost leader for one cause. It returns undefined if the logs don't fit that cause. */
export type CauseRule = (inquiry: LossInquiry) => LossDiagnosis | undefined;

/** The kinds of line that prove that their author's process is running. Any other line may come from its supervisor. */
export const OF_RUNNING: readonly SignKind[] = [
  'stands',
  'follower',
  'follows',
  'quorumLost',
  'link',
  'lateHeartbeat',
  'slowSync',
  'noContact',
];
/** The longest time that a shutdown, or a new voter that doesn't answer, can take to cause the loss of the leader. */
const AFTERMATH_MS = 60_000;
/** The time without a leader that an intended change may cause, in election timeouts. It is enough for two elections. */
export const EXCUSED_TIMEOUTS = 5;

/** Returns the connection errors of these kinds that others logged about `member` around the loss. */
export const linksTo = ({ links }: LossInquiry, member: string | undefined, ...errors: readonly LinkError[]): MemberSign[] =>
  links.filter(({ peer, error }) => peer === member && errors.some((each) => each === error));

/** Returns the stop signal that a member received between two times, ignoring any from before its last start. */
function signalOf(chronicle: Chronicle, member: string, from: LogMs, to: LogMs): MemberSign | undefined {
  const started = chronicle.find('start', from, to - 1, member).at(-1);
  return chronicle.find('signal', started?.at ?? from, to, member)[0];
}

function handOverOf({ chronicle, leader, next, noticed, from, timeout }: LossInquiry): MemberSign[] {
  const [since, to] = [Math.max(from, noticed.at - 2 * timeout), noticed.latest + (chronicle.parts.isHashicorp ? 1000 : 0)];
  const taken = chronicle.find('takesOver', since, noticed.latest + 100).filter(({ peer = leader }) => peer === leader);
  const isOff = leader === undefined || chronicle.find(['handOverFailed', 'quorumLost'], since, noticed.latest, leader).length > 0;
  const given = isOff ? [] : chronicle.find('handsOver', since, to, leader);
  return [...given.filter(({ peer }) => taken.length > 0 || peer === undefined || next === undefined || peer === next.leader), ...taken];
}

/** Describes a leadership transfer. It counts as successful only if its target became leader at once, and no line reports a failure. */
function handOverTold(inquiry: LossInquiry, lines: readonly MemberSign[]): LogStatement[] {
  const { chronicle, leader, old, next, noticed, until, timeout } = inquiry;
  const who = leader === undefined ? [] : [leader];
  const heir = lines.find(({ kind }) => kind === 'takesOver')?.by ?? lines.find(({ peer }) => peer !== undefined)?.peer ?? next?.leader;
  const whom = heir === undefined ? [] : [heir];
  const since = Math.max(old?.proof.at ?? -Infinity, noticed.at - 2 * timeout);
  const failed = leader === undefined ? [] : chronicle.find('handOverFailed', since, until, leader).slice(0, 1);
  const isPrompt = next !== undefined && (next.proof.at - noticed.latest < timeout || next.term === (old?.term ?? NaN) + 1);
  if (failed.length === 0 && isPrompt && next.leader === heir) return stated('handedOver', lines, { who, whom });
  return [...stated('handOverBegun', lines, { who, whom }), ...stated('handOverFailed', failed, { who })];
}

/** Cause rule: the leader was told to stop, for example by a signal. */
export const leaderStopped: CauseRule = (inquiry) => {
  const { chronicle, leader, noticed, next, old, until, timeout } = inquiry;
  const signal = leader === undefined ? undefined : signalOf(chronicle, leader, noticed.at - AFTERMATH_MS, noticed.latest);
  if (signal === undefined) return undefined;
  // Other members' stops are part of the explanation if they delayed the election.
  const isHeldUp = next === undefined || until - noticed.at > EXCUSED_TIMEOUTS * timeout;
  const others = (isHeldUp ? chronicle.find('signal', noticed.at - AFTERMATH_MS, Math.min(until, noticed.at + AFTERMATH_MS)) : []).filter(
    ({ by, at }) => by !== leader && chronicle.find('start', at, noticed.at, by).length === 0,
  );
  const signals = stated('signal', [signal, ...others]);
  return {
    cause: 'stopped',
    certain: true,
    who: signals[0]?.who ?? [],
    went: [
      ...signals,
      ...handOverTold(inquiry, handOverOf(inquiry)),
      ...stated('restarted', [old?.end?.kind === 'start' ? old.end : undefined]),
    ],
    wasnt: stated('notFailure', [signal]),
  };
};

/** Cause rule: the leader transferred its leadership to another member. */
export const leaderMoved: CauseRule = (inquiry) => {
  const { leader, next } = inquiry;
  const lines = handOverOf(inquiry);
  const who = leader === undefined ? [] : [leader];
  const went = handOverTold(inquiry, lines);
  // A leader that is told to stop also transfers leadership. Without its log, only its closing connections reveal the stop.
  const closed = linksTo(inquiry, leader, 'closed', 'refused').filter(({ at }) => at >= inquiry.noticed.at && at < inquiry.until + 3000);
  const { chronicle, noticed, timeout } = inquiry;
  // A log that is filtered, or that ends before the loss, wouldn't have the line about the signal either.
  const isAbsent =
    leader !== undefined && (!chronicle.parts.unfiltered.has(leader) || chronicle.lineFrom(leader, noticed.at - timeout) === undefined);
  const isSudden =
    next !== undefined &&
    (closed[0]?.at ?? 0) >= next.proof.at &&
    linksTo(inquiry, leader, 'closed')[0] === closed[0] &&
    chronicle.find('timerFired', inquiry.from, inquiry.until).length === 0;
  if (closed.length > 0 && isAbsent && (lines.length > 0 || isSudden))
    return { cause: 'stopped', certain: false, rivals: ['moved'], who, went: [...went, ...stated('closed', closed)] };
  if (lines.length === 0) return undefined;
  // Even a log that looks unfiltered can lack that line, as after `grep -v signal`. Only a log with another such line would have shown it.
  if (closed.length > 0 && leader !== undefined && chronicle.all('signal', leader).length === 0)
    return { cause: 'moved', certain: false, rivals: ['stopped'], who, went: [...went, ...stated('closed', closed)] };
  return { cause: 'moved', certain: true, who, went, wasnt: stated('notFailure', lines.slice(0, 1)) };
};

/** Cause rule: the leader was removed from the cluster, or it lost its majority because a new voter never answered. */
export const membersChanged: CauseRule = ({ chronicle, leader, noticed, quorumLost, old, until }) => {
  const near = (kind: SignKind, to: LogMs): MemberSign[] =>
    chronicle
      .find(kind, noticed.at - AFTERMATH_MS, to)
      // Ignore the membership changes that a member replays from its log at startup.
      .filter(
        ({ by, at }) =>
          chronicle.find('start', Math.max(at - 10_000, old !== undefined && old.proof.latest < at ? old.proof.latest + 1 : 0), at, by)
            .length === 0,
      );
  const removed = near('removed', noticed.latest + 100).filter(({ by, peer = by }) => peer === leader);
  if (leader !== undefined && removed.length > 0)
    return { cause: 'members', certain: true, who: [leader], went: stated('removed', removed, { who: [leader] }) };
  if (quorumLost === undefined && old !== undefined) return undefined;
  const unheard = near('added', noticed.latest).filter(
    (added) =>
      added.peer !== leader &&
      !chronicle
        .find(['linkUp', 'heard'], added.at - AFTERMATH_MS, Math.min(until, noticed.at - 1))
        .some(({ peer }) => peer === added.peer),
  );
  const went = stated('added', unheard);
  const isPrompt = noticed.at - (unheard.at(-1)?.at ?? 0) < 5 * chronicle.electionTimeout.ms;
  // The lack of a logged connection to the new voter counts only if other connections are logged, or this one is logged as failing.
  const isShown =
    chronicle.all('linkUp').length > 0 ||
    chronicle.find(['link', 'noContact'], unheard[0]?.at ?? until, until).some(({ peer }) => unheard.some((added) => added.peer === peer));
  return went[0] && { cause: 'members', certain: quorumLost !== undefined && isPrompt && isShown, who: went[0].whom, went };
};

/** Cause rule: the member that reports the loss was itself removed from the cluster, so the others may still have their leader. */
export const writerRemoved: CauseRule = ({ chronicle, noticed, next, links, from, until }) => {
  const rejected = links.filter(({ by, error }) => by === noticed.by && error === 'removed');
  const removed = chronicle.find('removed', from, until, noticed.by).filter(({ peer }) => peer === undefined);
  if (next !== undefined || rejected.length + removed.length === 0) return undefined;
  const went = [...stated('removed', [...removed, ...rejected].slice(0, 1)), ...stated('rejectedAsRemoved', rejected)];
  return { cause: 'members', certain: true, who: [noticed.by], went };
};

/**
 * Changes a diagnosis of `ended` or `moved` to `stopped` if the leader's own log has a stop signal before its end. Clock skew can
 * make the signal appear later than the other members' lines. Returns undefined if the diagnosis should stay.
 */
export function stoppedInstead({ chronicle, old }: LossInquiry, found: LossDiagnosis): LossDiagnosis | undefined {
  if (old === undefined || (found.cause !== 'ended' && found.cause !== 'moved') || !found.who.includes(old.leader)) return undefined;
  const [signal] = chronicle.find('signal', old.proof.at, old.end?.at ?? Infinity, old.leader);
  return (
    signal && {
      cause: 'stopped',
      certain: false,
      rivals: [found.cause],
      who: found.who,
      went: [...stated('signal', [signal]), ...found.went],
    }
  );
}

/** etcd's two probers report the same failure twice, well within this time. */
const REPEAT_MS = 100;

/** Returns a diagnosis if a member's process had ended by the time the loss was noticed, else undefined. */
function ended(inquiry: LossInquiry, member: string): LossDiagnosis | undefined {
  const { chronicle, noticed, from, timeout } = inquiry;
  const crash = chronicle.find('crash', from, noticed.latest, member)[0];
  const start = chronicle.firstFrom('start', crash?.at ?? Math.max(from + 1000, noticed.at - 2 * timeout), member);
  const running = chronicle.find(OF_RUNNING, noticed.at, start?.at ?? Infinity, member).filter(({ at }) => at < (start?.at ?? Infinity));
  if (running.some(({ at }) => at > (crash?.at ?? noticed.at - timeout / 2))) return undefined;
  // A later connection from that address shows that a process runs there, even if its certificate was rejected.
  const reached = inquiry.old === undefined ? (linksTo(inquiry, member, 'certificate').at(-1)?.at ?? -Infinity) : -Infinity;
  const refused = linksTo(inquiry, member, 'refused').filter(({ at }) => at > reached);
  const allClosed = linksTo(inquiry, member, 'closed');
  const closed = allClosed.filter(({ at }) => at <= noticed.latest && at >= noticed.at - 4 * timeout);
  const last = chronicle.lineBefore(member, start?.at ?? Infinity);
  // One start logs several lines, so an earlier line alone doesn't prove an earlier process.
  const hadRun =
    member === inquiry.leader || chronicle.lastUpTo(['won', 'follows', 'votes', 'stands'], (start?.at ?? 0) - 1, member) !== undefined;
  const isRestarted = start !== undefined && last !== undefined && last.at <= noticed.latest && hadRun;
  // Connections that closed only after the loss were open during it, so the process was still running.
  const isLater = closed.length === 0 && allClosed.some(({ at }) => at > noticed.latest) && !refused.some(({ at }) => at <= noticed.latest);
  if (crash === undefined && (isLater || (!isRestarted && refused.length + closed.length === 0))) return undefined;
  const isRefusedAtOnce = refused.some(({ at }) => closed.length > 0 || at <= noticed.latest + timeout);
  // A refused connection only shows that nothing was listening. The member may not have started yet, a firewall may have refused
  // it, and a sealed Vault runs without listening. So further evidence is needed: closed connections, an unfiltered log that
  // ends, or repeated refusals by a member that the leader had been reaching.
  const hasLogStopped = last !== undefined && last.at <= noticed.latest && chronicle.parts.unfiltered.has(member);
  const isRepeated = inquiry.old !== undefined && (refused.at(-1)?.at ?? 0) - (refused[0]?.at ?? 0) > REPEAT_MS;
  // A member that kept running would have logged that it lost its leader, or that it stepped down.
  const isSilenceProof = showsStepDowns(chronicle, member);
  const isConfirmed = (hasLogStopped && isSilenceProof) || (chronicle.parts.program !== 'vault' && (closed.length > 0 || isRepeated));
  const hung = linksTo(inquiry, member, 'timeout', 'noRoute').filter(({ at }) => at < (refused[0]?.at ?? Infinity));
  const how = crash?.detail === 'memory' ? 'outOfMemory' : crash?.detail === 'space' ? 'outOfSpace' : 'crashed';
  return {
    cause: 'ended',
    certain: crash !== undefined || (isRefusedAtOnce && isConfirmed) || (isRestarted && isSilenceProof),
    rivals: ['network'],
    who: [member],
    went: [
      ...(crash === undefined ? stated('logStops', [hasLogStopped ? last : undefined]) : stated(how, [crash])),
      ...stated('closed', closed),
      ...stated('unreachable', hung),
      ...stated('refused', refused),
      ...stated('restarted', [start]),
    ],
    wasnt: stated('notNetwork', isRefusedAtOnce && isConfirmed ? refused.slice(0, 1) : []),
  };
}

/** Returns a diagnosis if connections to a member failed because of a wrong certificate or address, else undefined. */
function misconfigured(inquiry: LossInquiry, member: string | undefined): LossDiagnosis | undefined {
  const { noticed, timeout, old } = inquiry;
  for (const cause of ['certificate', 'address'] as const) {
    const lines = linksTo(inquiry, member, cause);
    if (lines[0] === undefined) continue;
    // A client on a member's machine has the same address, and a leader's DNS name can disappear because the leader did.
    const isOfMember = member !== undefined && (old === undefined || lines.some(({ detail }) => detail !== 'anyPeer'));
    const isNamed =
      lines.some(({ detail }) => detail !== 'anyPeer') || (lines.length > 1 && linksTo(inquiry, member, 'refused').length === 0);
    const certain = isOfMember && isNamed && (old === undefined || lines[0].at <= noticed.latest + timeout);
    if (!isOfMember && old !== undefined) continue;
    return {
      cause,
      certain,
      who: member === undefined ? [] : [member],
      went: stated(cause === 'address' ? 'badAddress' : 'badCertificate', lines),
    };
  }
  return undefined;
}

/** Cause rule: the leader's process ended, or it couldn't be reached because of a wrong address or certificate. */
export const leaderGone: CauseRule = (inquiry) => {
  const { leader } = inquiry;
  return leader === undefined ? undefined : (ended(inquiry, leader) ?? misconfigured(inquiry, leader));
};

/** No real cluster has more members than this. */
const MEMBERS_MAX = 50;

/** Returns the names of the members that hadn't been removed from the cluster when the loss was noticed. */
export function membersAt({ chronicle, noticed }: Pick<LossInquiry, 'chronicle' | 'noticed'>): string[] {
  const changes = chronicle.find(['added', 'removed'], -Infinity, noticed.at);
  const names = chronicle.parts.members.slice(0, MEMBERS_MAX).map(({ name }) => name);
  return names.filter((name) => changes.findLast(({ by, peer = by }) => peer === name)?.kind !== 'removed');
}

/** Diagnoses why each other member was unavailable to the leader or candidate. The newest fault comes first, since it cost the majority. */
function absences(inquiry: LossInquiry): LossDiagnosis[] {
  const { chronicle, leader, noticed } = inquiry;
  const others = membersAt(inquiry).filter((name) => name !== (leader ?? noticed.by) && !inquiry.down.some((down) => down.name === name));
  const found = others.flatMap((name): LossDiagnosis | [] => {
    const signal = signalOf(chronicle, name, -Infinity, noticed.latest);
    if (signal !== undefined) return { cause: 'stopped', certain: true, who: [name], went: stated('signal', [signal]) };
    const wrong = misconfigured(inquiry, name);
    return wrong?.certain === true ? wrong : (ended(inquiry, name) ?? wrong ?? []);
  });
  return found.toSorted((a, b) => (b.went[0]?.at ?? 0) - (a.went[0]?.at ?? 0));
}

/**
 * Cause rule: so many other members were stopped, dead or misconfigured that no majority was left. Losing one member of three
 * doesn't cost the leader, so fewer don't count.
 */
export const majorityGone: CauseRule = (inquiry) => {
  const { chronicle, quorumLost, old, next } = inquiry;
  if (quorumLost === undefined && old !== undefined) return undefined;
  const found = absences(inquiry);
  const [newest] = found;
  if (newest === undefined) return next === undefined ? misconfigured(inquiry, undefined) : undefined;
  // If connections to several members merely closed, one network fault is more likely than several crashes.
  if (found.length > 1 && found.every(({ went }) => went.every(({ kind }) => kind === 'closed'))) return undefined;
  // A hashicorp/raft leader names the voters that it can't reach.
  const missing = new Set(
    quorumLost && chronicle.find('noContact', quorumLost.at - 10, quorumLost.latest, quorumLost.by).map(({ peer }) => peer),
  );
  const isExplained = missing.size > 0 && [...missing].every((name) => found.some(({ who }) => who[0] === name));
  const removed = chronicle.parts.members.length - membersAt(inquiry).length;
  const blocking = removed > 0 ? Math.ceil((clusterSize(chronicle) - removed) / 2) : blockingCount(chronicle);
  const needed = isExplained ? missing.size : blocking - inquiry.down.length;
  const isEnough = found.length >= needed;
  if (!isEnough && old !== undefined) return undefined;
  return {
    ...newest,
    certain: found.filter(({ certain }) => certain).length >= needed && newest.certain && (old !== undefined || next === undefined),
    who: found.filter(({ cause }) => cause === newest.cause).flatMap(({ who }) => who),
    went: [
      ...found.flatMap(({ went }) => went),
      ...stated('twoVoters', clusterSize(chronicle) - removed === 2 ? [quorumLost] : [], { at: inquiry.until + 1 }),
    ],
  };
};

/** Cause rule: a weaker form of `majorityMissing`, for when the logs explain only some of the missing members. It is never certain. */
export const someGone: CauseRule = (inquiry) => {
  const [newest] = inquiry.quorumLost === undefined ? [] : absences(inquiry);
  return newest && { ...newest, certain: false, wasnt: [] };
};
