/**
 * Follows each member of a cluster through imported logs: up, stopped, down, frozen, unreachable, removed or unknown.
 *
 * `MemberStateTracker` takes the evidence one line at a time, oldest first, and can be asked for its spans at any point. It keeps
 * one open `Absence` per member. Later lines may reclassify that absence, but never a span that has ended. This file decides when an
 * absence begins and ends, and whose it is; absences.ts decides what it was.
 */
import type { LogTimeMs } from '../timestamps.ts';
import { type Absence, classifyAbsence, isDown, keepEnds, newAbsence, reportsLeaderLoss, showsStarts, silenceLimitMs } from './absences.ts';
import {
  hasLapsed,
  isClosedByNetwork,
  isTimeoutHealedAtOnce,
  isTimeoutOnWaking,
  isWriterCutOff,
  ORDER_MS,
  REPEAT_MS,
  repeatsOldRefusal,
  STALE_ERROR_MS,
  staysClosed,
} from './connectionErrors.ts';
import type { LeaderLossEvidenceKind } from './evidence.ts';
import { buildLeaderLossStatement, type EvidenceIndex, type LossEvidenceLine, type MemberLogLine } from './evidenceIndex.ts';
import { isRemovalWithoutEffect } from './forcedRemovals.ts';
import { lineBeforeLateStepDown } from './lateReports.ts';
import type { MemberStateSpan } from './leaderReport.ts';
import { estimateClusterSize } from './logCoverage.ts';
import { findUnnoticedStall } from './silentMembers.ts';
import { isNotRunning, MAX_MEMBERS, WAKING_MS } from './stateIndex.ts';
import { isOverdue, type TrackedMember } from './trackedMember.ts';

const kinds = (...all: readonly LeaderLossEvidenceKind[]): ReadonlySet<LeaderLossEvidenceKind> => new Set(all);
/** A member logs these only while its Raft is running. */
const RAFT_KINDS = kinds('stands', 'won', 'follower', 'follows', 'votes', 'missed', 'timerFired', 'quorumLost', 'heard');
/** These also come from the member's process. Any other line may come from its supervisor. */
const PROCESS_KINDS = kinds(...RAFT_KINDS, 'link', 'linkUp', 'lateHeartbeat', 'slowSync', 'noContact', 'pause', 'content', 'leaderless');
const LEADERLESS_KINDS = kinds('stands', 'missed', 'timerFired', 'quorumLost');
/** These show that the writer and `peer` exchanged a message. */
const CONTACT_KINDS = kinds('heard', 'linkUp', 'follows', 'votes');

/** An upper bound on the length of a shutdown. etcd tries for 7 s to transfer leadership before it exits. */
const SHUTDOWN_MS = 15_000;

/** Returns the spans of all members, member by member and in time order. Empty unless the logs are server logs with times. */
export function trackMemberStates(evidence: EvidenceIndex): MemberStateSpan[] {
  if (!evidence.parts.isTimed || evidence.isProgramLog) return [];
  const tracker = new MemberStateTracker(evidence);
  for (const item of evidence.parts.items) if (!isRemovalWithoutEffect(evidence, item)) tracker.add(item);
  return tracker.spansUntil(evidence.until);
}

class MemberStateTracker {
  readonly #evidence: EvidenceIndex;
  readonly #members = new Map<string, TrackedMember>();
  readonly #size: number;
  /** The highest term that is known to have had a leader, since terms last started again. -1 until any line shows a leader. */
  #ledTerm = -1;

  constructor(evidence: EvidenceIndex) {
    this.#evidence = evidence;
    this.#size = estimateClusterSize(evidence);
    for (const { name } of evidence.parts.members.slice(0, MAX_MEMBERS))
      this.#members.set(name, { name, spans: [], startedAt: -Infinity, resumedAt: -Infinity });
  }

  add(item: LossEvidenceLine): void {
    const { kind } = item;
    if (kind === 'link' && isWriterCutOff(this.#evidence, item)) return;
    const writer = this.#members.get(item.by);
    const peer = item.peer === item.by ? undefined : this.#members.get(item.peer ?? '');
    if (writer !== undefined) this.#onOwnLine(writer, item);
    const subject = item.peer === undefined ? writer : this.#members.get(item.peer);
    if (kind === 'removed' && subject !== undefined) this.#declare(subject, item);
    else if ((kind === 'added' || kind === 'addedNonVoter') && subject?.absence?.declared?.kind === 'removed')
      this.#onAddedAgain(subject, item);
    else if (kind === 'link' && item.error === 'removed') this.#declare(writer, item);
    else if ((kind === 'link' || kind === 'noContact') && peer !== undefined) this.#onError(writer, peer, item);
    else if (CONTACT_KINDS.has(kind) && peer !== undefined) this.#onContact(writer, peer, item);
    else if (kind === 'quorumLost' && lineBeforeLateStepDown(this.#evidence, item) === undefined) this.#onQuorumLost(writer, item);
    if (kind === 'stands')
      for (const { absence } of this.#members.values()) if (absence?.errors.at(-1)?.by === item.by) absence.shownAt = item.at;
    if (RAFT_KINDS.has(kind) || kind === 'link') this.#markOverdue(item);
  }

  /** Returns every member's spans from the start of the logs to `until`, without gaps. */
  spansUntil(until: LogTimeMs): MemberStateSpan[] {
    return [...this.#members.values()].flatMap((member) => {
      const spans = [...member.spans];
      const open = member.absence && this.#classify(member, member.absence, until, undefined);
      if (open !== undefined) this.#append(member, spans, open);
      this.#fill(member, spans, until);
      return spans;
    });
  }

  /** A member that catches up logs all past membership changes again, so an addition counts only if no removal follows at once. */
  #onAddedAgain(member: TrackedMember, item: LossEvidenceLine): void {
    const isReplayed = this.#evidence.find('removed', item.at, item.at + 1000, item.by).some(({ peer }) => peer === item.peer);
    if (!isReplayed) this.#end(member, item);
  }

  #onOwnLine(member: TrackedMember, item: LossEvidenceLine): void {
    const { kind } = item;
    if (kind === 'signal' || kind === 'crash' || kind === 'separated' || kind === 'startedSealed') return this.#declare(member, item);
    if (kind === 'start') return this.#onStart(member, item);
    if (kind === 'termReset') [this.#ledTerm, member.lastLedTerm] = [Math.min(this.#ledTerm, 0), undefined];
    if (!PROCESS_KINDS.has(kind)) return;
    const wasCandidate = member.leaderless !== undefined && member.leaderless.at < item.at - ORDER_MS;
    this.#noteUnnoticedStall(member, item);
    if (member.absence !== undefined) this.#onLineWhileAbsent(member, member.absence, item);
    if (kind === 'lateHeartbeat' || kind === 'pause') this.#onStallReported(member, item);
    if (kind === 'won' || kind === 'follows' || kind === 'quorumLost') this.#ledTerm = Math.max(this.#ledTerm, item.term ?? 0);
    if (kind === 'won' || (kind === 'follows' && item.peer !== undefined)) [member.follows, member.leaderless] = [item, undefined];
    // A hashicorp/raft follower doesn't log that it has found a leader. etcd's "changed leader" reports a loss and a leader at once.
    else if (kind === 'follower' && this.#evidence.parts.profile.followerNamesLeader === 'whenLost')
      [member.follows, member.leaderless] = [undefined, undefined];
    else if (LEADERLESS_KINDS.has(kind)) [member.follows, member.leaderless] = [undefined, member.leaderless ?? item];
    if (kind === 'won') member.lastLedTerm = item.term;
    if (kind === 'won' || (kind === 'follower' && wasCandidate && member.leaderless === undefined)) this.#onReached(member, item);
    if (member.absence === undefined) this.#sign(member, item);
  }

  /** A follower that didn't time out while its leader sent no heartbeats was held up too. `item` shows that it is running again. */
  #noteUnnoticedStall(member: TrackedMember, item: LossEvidenceLine): void {
    const { follows, absence: known } = member;
    if (follows === undefined || (known !== undefined && (known.declared !== undefined || isDown(known)))) return;
    const stall = findUnnoticedStall(this.#evidence, follows, item.at);
    if (stall === undefined || member.resumedAt > stall.from) return;
    const absence = (member.absence ??= newAbsence(item));
    if (stall.dueAt < absence.since.at) absence.since = item.with({ at: stall.dueAt });
    absence.overdueSince = Math.min(absence.overdueSince ?? Infinity, stall.from);
  }

  /** A leader of up to three voters that loses its quorum hears none of the others. */
  #onQuorumLost(leader: TrackedMember | undefined, item: LossEvidenceLine): void {
    const { voterLists, profile } = this.#evidence.parts;
    const voters = voterLists.knownTo(item.by, item.at);
    if ((voters?.length ?? this.#size) > 3 || profile.logsSparsely === true) return;
    for (const other of this.#members.values())
      if (other !== leader && voters?.includes(other.name) !== false) this.#onError(leader, other, item);
  }

  #onStart(member: TrackedMember, item: LossEvidenceLine): void {
    // A removed NATS server joins again when it starts.
    if (member.absence?.declared?.kind === 'removed' && this.#evidence.parts.profile.product !== 'nats') return;
    // One start logs several lines.
    const isQuietFollower = this.#evidence.parts.profile.followerNamesLeader === 'whenLost' && (member.lastSign ?? item).kind !== 'start';
    const hadRun = member.follows !== undefined || member.leaderless !== undefined || isQuietFollower;
    if (member.absence === undefined && hadRun)
      member.absence = { ...newAbsence(member.lastSign ?? item), overdueSince: this.#signBeforeSilence(member, item.at)?.at };
    else if (member.absence !== undefined && member.firstSign !== undefined && member.absence.closed.length === 0)
      member.absence.silentSince = this.#signBeforeSilence(member, member.absence.since.at)?.at;
    this.#end(member, item);
    [member.follows, member.leaderless, member.startedAt] = [undefined, undefined, item.at];
    this.#sign(member, item);
  }

  /**
   * A member without a leader or a majority logs every attempt to get one. Returns the last sign of such a member, if it then fell
   * silent well before `time`.
   */
  #signBeforeSilence({ name, leaderless, lastSign }: TrackedMember, time: LogTimeMs): LossEvidenceLine | undefined {
    const { unfiltered, profile } = this.#evidence.parts;
    if (lastSign === undefined || !unfiltered.has(name) || profile.followerNamesLeader !== 'always') return undefined;
    const isOverdue = reportsLeaderLoss(this.#evidence, name, lastSign.at) && time - lastSign.latest > silenceLimitMs(this.#evidence);
    return isOverdue && (leaderless !== undefined || this.#lacksMajority(name, lastSign.latest)) ? lastSign : undefined;
  }

  /** Returns whether too many of the others were down from `time` on, for so long that the member had to notice. */
  #lacksMajority(member: string, time: LogTimeMs): boolean {
    const voters = this.#evidence.parts.voterLists.knownTo(member, time);
    const down = [...this.#members.values()].filter(({ name, absence, spans }) => {
      if (name === member || voters?.includes(name) === false) return false;
      if (absence !== undefined && absence.since.at <= time + ORDER_MS) return isDown(absence);
      const span = spans.findLast(({ from }) => from <= time + ORDER_MS);
      return span !== undefined && isNotRunning(span) && span.until - time > silenceLimitMs(this.#evidence);
    });
    return down.length >= (voters?.length ?? this.#size) / 2;
  }

  #onLineWhileAbsent(member: TrackedMember, absence: Absence, item: LossEvidenceLine): void {
    const { declared, since } = absence;
    const isReportedOnce = this.#evidence.parts.profile.reportsErrorsOnce === true;
    if (declared !== undefined || isDown(absence)) {
      if (this.#isGoneAt(absence, item) || (declared !== undefined && !RAFT_KINDS.has(item.kind))) return;
      const { name } = member;
      // An unfiltered log would show the start of a new process. Without one, the member ran on and something else refused.
      const ranOn =
        declared === undefined && this.#evidence.parts.unfiltered.has(name) && this.#evidence.lineBefore(name, since.at) !== undefined;
      if (!ranOn) return this.#end(member, item);
      absence.errors.push(...absence.refused.splice(0));
      absence.closed.length = 0;
    }
    if (isTimeoutOnWaking(this.#evidence, absence, item)) absence.overdueSince ??= since.at;
    if (member.leaderless !== undefined && absence.errors.length > 0) absence.lastOwn = item;
    else if (absence.overdueSince !== undefined && item.at - absence.overdueSince > silenceLimitMs(this.#evidence, absence.wasLeader))
      this.#end(member, item);
    else if (LEADERLESS_KINDS.has(item.kind) && absence.errors.length > 0) [absence.lastOwn, absence.overdueSince] = [item, undefined];
    // Its log may begin only now, or it may have been silent while a working member kept failing to reach it.
    else if (this.#evidence.lineBefore(member.name, since.at) === undefined) this.#end(member, item);
    else if (absence.isConfirmed && (isReportedOnce || absence.shownAt - since.at > STALE_ERROR_MS)) this.#end(member, item);
    // The member is running and has its leader, so the errors were the fault of those who reported them. That doesn't follow if
    // its leader is gone, and it just hasn't noticed.
    else if (!absence.isOverdueByRaft || absence.errors.length === 0) member.absence = undefined;
  }

  /** Returns whether a line that seems to show the member running may just as well be one of its last before it went. */
  #isGoneAt({ declared, closed, refused }: Absence, { at, kind }: LossEvidenceLine): boolean {
    if (declared === undefined) return at <= ((closed[0] ?? refused[0])?.latest ?? -Infinity) + ORDER_MS && refused.length < 2;
    // If a filter has removed the lines of a start, any line after a quick shutdown may come from a new process.
    if (declared.kind === 'signal')
      return at <= declared.latest + (showsStarts(this.#evidence, declared.by) ? SHUTDOWN_MS : SHUTDOWN_MS / 2);
    // A replica that takes part in its queue again has been added back.
    if (declared.kind === 'removed' && this.#evidence.parts.profile.product === 'rabbitmq')
      return !['won', 'follows', 'votes'].includes(kind) || at <= declared.latest + this.#evidence.electionTimeout.ms;
    return (declared.kind !== 'crash' && declared.kind !== 'startedSealed') || at <= declared.latest;
  }

  /** Handles a member's own report that it made no progress for a while. */
  #onStallReported(member: TrackedMember, item: LossEvidenceLine): void {
    const { at, ms = 0 } = item;
    const isCovered = (member.spans.at(-1)?.until ?? -Infinity) > at - ms;
    if (ms < this.#evidence.electionTimeout.ms || isCovered || member.absence !== undefined) return;
    member.absence = { ...newAbsence(item.with({ at: at - ms })), overdueSince: at - ms, stall: item };
    this.#end(member, item);
  }

  /** Opens an absence that a line states outright: a stop signal, a crash or a removal. */
  #declare(member: TrackedMember | undefined, item: LossEvidenceLine): void {
    if (member === undefined) return;
    const { absence } = member;
    // A sealed process can still be stopped, crash or be removed.
    const known = absence?.declared?.detail === 'sealed' ? undefined : absence?.declared?.kind;
    if (known !== undefined && (item.kind === 'signal' || item.kind === 'crash' || (known !== 'signal' && known !== 'crash'))) return;
    if (absence !== undefined && absence.declared === undefined && isDown(absence)) {
      // A supervisor reports a crash after the others have seen the connections close. A later removal isn't why they closed.
      const isCause = item.kind === 'signal' || item.kind === 'crash' || item.at - absence.since.latest < this.#evidence.electionTimeout.ms;
      if (isCause) return void (absence.declared = item);
    }
    this.#end(member, item, false);
    member.absence = { ...newAbsence(item), declared: item };
  }

  #onContact(writer: TrackedMember | undefined, peer: TrackedMember, item: LossEvidenceLine): void {
    // A RabbitMQ node connects to its peers some seconds before it logs its start.
    const mayBeEarly = item.kind === 'linkUp' && this.#evidence.parts.profile.product === 'rabbitmq';
    if (mayBeEarly && this.#evidence.find('start', item.at, item.at + REPEAT_MS, peer.name).length > 0) return;
    if (writer !== undefined) this.#onReached(writer, item);
    // A member that wakes up first reads the messages that have been waiting for it.
    const woke = writer?.resumedAt ?? -Infinity;
    const mayBeOld = item.at - woke < WAKING_MS && (peer.absence?.since.at ?? woke) < woke - WAKING_MS;
    if (mayBeOld) return;
    this.#noteUnnoticedStall(peer, item);
    this.#onReached(peer, item);
  }

  #onReached(member: TrackedMember, item: LossEvidenceLine): void {
    const { absence } = member;
    // A connection to a member shows that it has started again, however soon after its stop.
    const isBack = item.kind === 'linkUp' && item.by !== member.name && absence?.declared?.kind === 'signal' && absence.refused.length > 0;
    if (absence !== undefined && !isBack && (absence.declared !== undefined || isDown(absence)) && this.#isGoneAt(absence, item))
      if (absence.declared !== undefined || item.kind !== 'linkUp') return;
    if (this.#wasFaultOfOldLeader(member, item)) member.absence = undefined;
    this.#end(member, item);
    this.#sign(member, item);
  }

  /** Returns whether only a deposed leader failed to reach a member, which then found the others as soon as it looked for them. */
  #wasFaultOfOldLeader({ name, absence }: TrackedMember, { by, peer, at }: LossEvidenceLine): boolean {
    const reporter = this.#members.get(absence?.errors[0]?.by ?? '');
    if (absence?.lastOwn === undefined || absence.declared !== undefined || isDown(absence)) return false;
    if (reporter === undefined || reporter.follows !== undefined) return false;
    if (
      this.#evidence.find('quorumLost', absence.since.at, at, reporter.name).length === 0 ||
      reporter.name === by ||
      reporter.name === peer
    )
      return false;
    return (
      absence.errors.every((error) => error.by === reporter.name) &&
      this.#evidence.find('timerFired', absence.since.at - ORDER_MS, at, name).length <= 2
    );
  }

  /** Handles `reporter`'s line about a failed connection to `target`. */
  #onError(reporter: TrackedMember | undefined, target: TrackedMember, item: LossEvidenceLine): void {
    const { error, at } = item;
    if (reporter?.absence?.declared !== undefined || (item.detail === 'anyPeer' && error !== 'certificate')) return;
    if (reporter !== undefined && item.kind !== 'quorumLost' && this.#isEffectOfHanging(reporter, item)) return;
    const isCutOff = reporter?.absence?.isConfirmed === true && reporter.leaderless !== undefined;
    // A proxy or a firewall can close connections too. etcd's members also close their own, so there it shows nothing.
    const isByNetwork = (): boolean =>
      this.#evidence.parts.profile.hasLeaderLease === true && (isCutOff || isClosedByNetwork(this.#evidence, item));
    if (error === 'refused' || (error === 'closed' && !isByNetwork())) return this.#onClosed(target, item);
    if (at - target.resumedAt < STALE_ERROR_MS && item.kind !== 'quorumLost') return;
    // An unknown writer may itself have been the one that was cut off or frozen.
    if (target.absence?.declared !== undefined || reporter === undefined) return;
    if (target.absence !== undefined && target.absence.refused.length > 0) {
      // Something must be running there if it presents a certificate.
      if (error !== 'certificate') return;
      this.#end(target, item);
    }
    // A member that is known to be cut off reports errors about everyone.
    if (isCutOff) return;
    // A follower that hasn't noticed that its leader stepped down may just have woken, to find that its connections timed out.
    if (reporter.follows?.peer === target.name && target.leaderless !== undefined && this.#isOverdue(reporter, at)) return;
    if (target.leaderless !== undefined && isTimeoutHealedAtOnce(this.#evidence, item)) return;
    const isWorking = target.follows !== undefined && target.absence === undefined && !this.#isOverdue(target, at);
    const isSeenSince =
      reportsLeaderLoss(this.#evidence, target.name, at) && (target.lastSign?.at ?? -Infinity) > (reporter.leaderless?.latest ?? Infinity);
    const hasMovedOn = (target.follows?.term ?? 0) > (reporter.lastLedTerm ?? Infinity) && item.kind === 'quorumLost';
    if (isWorking && (isSeenSince || hasMovedOn)) this.#blame(reporter, item, true);
    else this.#blame(target, item, reporter.leaderless === undefined);
  }

  /** Returns whether an error may be left over from the time in which the member at one of its ends hung. */
  #isEffectOfHanging({ resumedAt }: TrackedMember, item: LossEvidenceLine): boolean {
    const ms = item.at - resumedAt;
    return ms < WAKING_MS || (ms < STALE_ERROR_MS && item.error !== 'refused' && !staysClosed(this.#evidence, item));
  }

  #onClosed(member: TrackedMember, item: LossEvidenceLine): void {
    const isRefused = item.error === 'refused';
    const { absence } = member;
    if (isRefused && (absence?.closed.length ?? 0) === 0 && item.at - member.startedAt < STALE_ERROR_MS) return;
    if ((absence === undefined || !isDown(absence)) && repeatsOldRefusal(this.#evidence, item)) return;
    // A member that is back closes the connections that timed out meanwhile.
    if (!isRefused && this.#isEffectOfHanging(member, item)) return;
    if (absence !== undefined && absence.declared === undefined && !isDown(absence)) {
      // A member that is cut off closes the connections on which it hears nothing.
      if (!isRefused && absence.errors.some(({ kind }) => kind !== 'quorumLost')) return;
      // The others may have missed the member a moment before any of them logged a refusal.
      const isOlder = item.at - absence.since.at > silenceLimitMs(this.#evidence) || absence.lastOwn !== undefined;
      if (isOlder || absence.errors.some(({ error }) => error === 'timeout')) this.#end(member, item, false);
      else absence.errors.length = 0;
    }
    member.absence ??= newAbsence(item);
    member.absence.hadLeader ||= this.#ledTerm >= 0;
    keepEnds(isRefused ? member.absence.refused : member.absence.closed, item);
  }

  /** @param isConfirmed true if the other end of the failed connection is working with a leader, so that the fault is at this end */
  #blame(member: TrackedMember, item: LossEvidenceLine, isConfirmed: boolean): void {
    if (member.absence !== undefined && hasLapsed(this.#evidence, member.absence, item.at)) this.#end(member, item, false);
    const absence = (member.absence ??= newAbsence(item));
    if (absence.declared !== undefined || absence.refused.length > 0) return;
    // A dead process doesn't make connections time out.
    if (item.error === 'timeout') absence.closed.length = 0;
    keepEnds(absence.errors, item);
    absence.shownAt = item.at;
    const { leaderless, follows } = member;
    if (leaderless !== undefined) {
      absence.lastOwn ??= leaderless;
      // In etcd 3.5, only the prober reports a silent connection.
      const delay = isConfirmed && this.#evidence.parts.profile.product === 'etcd' ? REPEAT_MS : 2 * STALE_ERROR_MS;
      if (leaderless.at < absence.since.at && absence.since.at - leaderless.at < delay) absence.since = leaderless;
    } else if (follows === undefined ? item.kind !== 'link' || item.detail === 'asLeader' : item.by === follows.peer)
      absence.overdueSince ??= this.#silentSince(item);
    if (!isConfirmed || absence.isConfirmed) return;
    absence.isConfirmed = true;
    if (leaderless === undefined) return;
    for (const other of this.#members.values()) {
      const theirs = other === member ? undefined : other.absence;
      const isOnlyByMember = theirs?.errors.every(({ by }) => by === member.name) === true && !theirs.isOverdueByRaft;
      if (isOnlyByMember && theirs.declared === undefined && !isDown(theirs)) other.absence = undefined;
    }
  }

  /**
   * A leader gives up only after a whole period without replies. Most of that period counts as the follower's silence. The rest is
   * the margin for a follower that still heard the leader.
   */
  #silentSince({ kind, at, latest }: LossEvidenceLine): LogTimeMs {
    const { electionTimeout, parts } = this.#evidence;
    if (kind !== 'quorumLost' || !electionTimeout.isLogged) return at;
    return Math.min(at, latest - 0.8 * parts.profile.reactions.quorumWindow * electionTimeout.ms);
  }

  /** Notes since when each member should have reported losing its leader, had it been running. */
  #markOverdue(item: LossEvidenceLine): void {
    for (const member of this.#members.values()) {
      const { absence } = member;
      if (this.#isOverdue(member, item.at) && reportsLeaderLoss(this.#evidence, member.name, item.at)) {
        member.absence ??= newAbsence(item);
        member.absence.overdueSince ??= item.at;
        member.absence.isOverdueByRaft = true;
        member.absence.wasLeader = member.follows?.kind === 'won' || member.follows?.peer === member.name;
      } else if (absence?.isOverdueByRaft === true && absence.errors.length === 0 && absence.declared === undefined && !isDown(absence))
        if (item.at - absence.since.at < silenceLimitMs(this.#evidence)) member.absence = undefined;
    }
  }

  #isOverdue(member: TrackedMember, time: LogTimeMs): boolean {
    return isOverdue({ evidence: this.#evidence, members: this.#members, ledTerm: this.#ledTerm, size: this.#size }, member, time);
  }

  #sign(member: TrackedMember, item: LossEvidenceLine): void {
    member.firstSign ??= item;
    member.lastSign = item;
  }

  /** @param isBack false if `item` shows a different fault rather than the member's return */
  #end(member: TrackedMember, item: LossEvidenceLine, isBack = true): void {
    const { absence } = member;
    if (absence === undefined) return;
    member.absence = undefined;
    const span = this.#classify(member, absence, item.at, isBack ? item : undefined);
    if (span === undefined) return;
    this.#append(member, member.spans, span);
    member.firstSign = undefined;
    if (!isBack) return;
    if (span.state === 'frozen' || span.state === 'unreachable') member.resumedAt = item.at;
    else if (span.state !== 'unknown') [member.follows, member.leaderless, member.startedAt] = [undefined, undefined, item.at];
  }

  #classify({ name }: TrackedMember, absence: Absence, time: LogTimeMs, back: LossEvidenceLine | undefined): MemberStateSpan | undefined {
    return hasLapsed(this.#evidence, absence, time)
      ? classifyAbsence(this.#evidence, name, absence, absence.shownAt, undefined)
      : classifyAbsence(this.#evidence, name, absence, time, back);
  }

  #append(member: TrackedMember, spans: MemberStateSpan[], span: MemberStateSpan): void {
    this.#fill(member, spans, span.from);
    const from = Math.max(span.from, spans.at(-1)?.until ?? span.from);
    spans.push({ ...span, from, until: Math.max(from, span.until) });
  }

  /** Covers the time up to `until`, in which no line shows a fault. The member counts as up only if some log would have shown one. */
  #fill({ name, firstSign }: TrackedMember, spans: MemberStateSpan[], until: LogTimeMs): void {
    const add = (state: 'up' | 'unknown', end: LogTimeMs, sign?: MemberLogLine): void => {
      const from = spans.at(-1)?.until ?? this.#evidence.from;
      const evidence = buildLeaderLossStatement('running', [sign], { who: [name], whom: [] });
      if (end > from) spans.push({ member: name, state, from, until: end, certain: false, alternatives: [], evidence, end: null });
    };
    if (firstSign === undefined || firstSign.at >= until || this.#evidence.parts.unfiltered.size === 0) return add('unknown', until);
    if ((spans.at(-1)?.end ?? null) === null) add('unknown', firstSign.at);
    add('up', until, firstSign);
  }
}
