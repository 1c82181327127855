/**
 * Reconstructs the sequence of leaders from one cluster's evidence.
 *
 * Often only some members' logs are present, so a tenure can be proved by the leader's own line ("became leader"), by a
 * follower's line ("elected leader n2"), by a gossip announcement, or by a line that only a leader writes. Evidence for the same
 * leader and term is merged into one tenure.
 */
import { type LogTimeMs, MAX_CLOCK_SKEW_MS } from '../timestamps.ts';
import type { LeaderLossEvidenceKind } from './evidence.ts';
import { type EvidenceIndex, type LossEvidenceLine, MAX_EVIDENCE_PER_KIND } from './evidenceIndex.ts';
import { UNKNOWN_WRITER } from './leaderReport.ts';
import { findSuccessorOfWokenLeader } from './wokenLeaders.ts';
import { isStaleHeartbeat } from './staleHeartbeats.ts';
import type { MemberStateIndex } from './stateIndex.ts';

/** One member's period as leader, as far as the logs show it. */
export interface LeaderTenure {
  readonly leader: string;
  term: number | undefined;
  /** The leader's own line about winning the election, or else the first line that shows it leading. */
  proof: LossEvidenceLine;
  /** The leader's first own line that shows it no longer leading. */
  end?: LossEvidenceLine;
  /** True if the leader went on in its old term after an outage, without an election. */
  isResumed?: boolean;
  /** By member: the line in which it reported losing this leader. A member that found the leader again is removed. */
  readonly missedBy: Map<string, LossEvidenceLine>;
}

const TENURE_END_KINDS: ReadonlySet<LeaderLossEvidenceKind> = new Set(['quorumLost', 'follower', 'stands', 'start', 'crash', 'deposed']);
/** Gossip announces an election within this time. */
const GOSSIP_MS = 10_000;

/** Returns whether an imported log line shows this leader's election, and not just its later work or its end. */
export const isElectionLogged = ({ proof }: LeaderTenure): boolean =>
  ['won', 'acquired', 'follows', 'announced', 'laterRequest'].includes(proof.kind);

/** Returns each leader's period in office, as far as the evidence in the imported logs shows it, in order. */
export function findTenures(evidence: EvidenceIndex, states: MemberStateIndex): LeaderTenure[] {
  const builder = new TenureBuilder(evidence, states);
  for (const item of evidence.parts.items) builder.add(item);
  return builder.all;
}

export const termResetsBetween = (evidence: EvidenceIndex, first: LossEvidenceLine, second: LossEvidenceLine): LossEvidenceLine[] =>
  evidence.find('termReset', first.latest + 1, second.at);

/** A pre-vote has the member's old term, and not one that it could win. */
const candidacyTerm = ({ term, detail }: LossEvidenceLine): number | undefined => (detail === 'preVote' ? undefined : term);

/** Returns whether a line may have been logged before one with an earlier time. Clocks agree if they dated an earlier election alike. */
function mayPrecede(evidence: EvidenceIndex, line: LossEvidenceLine, other: LossEvidenceLine): boolean {
  const known = evidence.lastUpTo(['follows', 'won'], other.at, line.by);
  const clocksAgree =
    known?.term !== undefined &&
    evidence
      .find(['follows', 'won'], known.at - MAX_CLOCK_SKEW_MS, known.at + MAX_CLOCK_SKEW_MS, other.by)
      .some(({ term }) => term === known.term);
  return line.at - other.at < (clocksAgree ? 3 * MAX_CLOCK_SKEW_MS : GOSSIP_MS);
}

/** Builds the list of tenures from evidence that is added in time order. */
class TenureBuilder {
  readonly all: LeaderTenure[] = [];
  readonly #evidence: EvidenceIndex;
  readonly #states: MemberStateIndex;
  readonly #lastOf = new Map<string, LeaderTenure>();
  /** The members that have logged their role. */
  readonly #hasRole = new Set<string>();
  /** By member: the term of its last candidacy. hashicorp/raft doesn't repeat the term when it wins. */
  readonly #candidacyTerms = new Map<string, number | undefined>();
  /** By member: the leader, term and time of its last line that showed a leader, since the cluster was last recreated. */
  readonly #lastShownBy = new Map<string, { readonly leader: string; readonly term: number; readonly at: LogTimeMs }>();
  /** The tenures since the cluster was last recreated. The terms of earlier ones can't be compared with a new line's. */
  readonly #sinceRecreation = new Set<LeaderTenure>();
  /** By member: the tenure whose delayed heartbeat it has read. Its next report of losing that leader is no new loss. */
  readonly #misledBy = new Map<string, LeaderTenure>();

  constructor(evidence: EvidenceIndex, states: MemberStateIndex) {
    this.#states = states;
    this.#evidence = evidence;
  }

  add(item: LossEvidenceLine): void {
    const { kind, by, peer } = item;
    if (by === UNKNOWN_WRITER) return;
    if (kind === 'stands') this.#candidacyTerms.set(by, candidacyTerm(item));
    if (kind === 'won') this.#onLeaderShown(by, item.term ?? this.#candidacyTerms.get(by), item);
    else if (kind === 'follows' && peer !== undefined) this.#onLeaderShown(peer, item.term, item);
    else if (kind === 'acquired') this.#onAcquired(item);
    else if (kind === 'announced' && peer !== undefined) this.#onAnnounced(peer, item);
    else if ((kind === 'missed' || kind === 'takesOver') && peer !== undefined) this.#onLeaderLost(peer, item);
    else if (kind === 'laterRequest' && peer !== undefined && this.#isTransferTarget(item)) this.#onLeaderShown(peer, item.term, item);
    else if (this.#showsNewLeader(item)) this.#addTenure(by, undefined, item);
    if (kind === 'timerFired' || (kind === 'leaderless' && this.#evidence.parts.profile.logsSparsely === true)) this.#onTimerFired(item);
    if (TENURE_END_KINDS.has(kind) || (kind === 'removed' && (peer ?? by) === by) || this.#endsWithoutRoles(item)) this.#onTenureEnd(item);
  }

  /**
   * Detects the end of a tenure in a log at level warn, which has no lines about roles. The leader must have stepped down if it
   * saw a later term, if its election timer fired, or if it reports that there is no leader.
   */
  #endsWithoutRoles({ kind, by, at, latest, detail }: LossEvidenceLine): boolean {
    const knowsNoLeader = kind === 'leaderless' && this.#evidence.parts.profile.logsSparsely === true;
    if (kind === 'timerFired' || knowsNoLeader) return at > (this.#lastOf.get(by)?.proof.latest ?? Infinity);
    return (
      kind === 'laterAnswer' && detail !== undefined && this.#evidence.find('follower', at - GOSSIP_MS, latest + 1000, by).length === 0
    );
  }

  /**
   * Returns whether this request comes from the target of a leadership transfer. raft-rs never logs that the target won, so its
   * request is the last evidence.
   */
  #isTransferTarget({ by, peer, at }: LossEvidenceLine): boolean {
    const { parts, electionTimeout } = this.#evidence;
    return (
      parts.profile.transferOmits === 'win' &&
      this.#evidence.find('handsOver', at - electionTimeout.ms, at, by).some((item) => item.peer === peer)
    );
  }

  /**
   * Returns whether a line that only leaders write proves a new tenure. Most such lines can appear after the leader has stepped
   * down, so they count only if the member's role is unknown.
   */
  #showsNewLeader(item: LossEvidenceLine): boolean {
    const { kind, by, detail, at } = item;
    const last = this.#lastOf.get(by);
    if (kind === 'quorumLost') return last === undefined || (last.end !== undefined && last.end.latest < at);
    if (last !== undefined) return false;
    if (kind === 'deposed') return true;
    const isOfLeader = detail === 'asLeader' || detail === 'nonVoter' || kind === 'noContact' || kind === 'handsOver';
    return isOfLeader && !this.#hasRole.has(by) && !this.#mayBeKnownLeader(item);
  }

  /**
   * Returns whether this line's author may be a leader that others already know by id or address. A log without any line about
   * roles may not identify its own member.
   */
  #mayBeKnownLeader({ by, at }: LossEvidenceLine): boolean {
    const { members } = this.#evidence.parts;
    if (members.find(({ name }) => name === by)?.ids.length !== 1) return false;
    const announced = this.#evidence.find('announced', -Infinity, at).at(-1);
    if (announced !== undefined && !members.some(({ name, hasLog }) => name === announced.peer && hasLog)) return true;
    const named = [
      ...this.#evidence.all('follows').slice(-MAX_EVIDENCE_PER_KIND),
      ...this.#evidence.find('missed', at - 6 * GOSSIP_MS, at + GOSSIP_MS),
    ];
    return named.some((item) => item.by !== by && members.some(({ name, hasLog }) => name === item.peer && !hasLog));
  }

  /** Starts afresh with the order of tenures if this line shows that terms are being used again. */
  #detectRecreation(leader: string, term: number, item: LossEvidenceLine): void {
    if (this.#repeatsOwnTerm(leader, term, item) || this.#winsForgottenTerm(leader, term, item) || this.#winsUsedTerm(leader, term, item)) {
      this.#lastShownBy.clear();
      this.#sinceRecreation.clear();
    }
    this.#lastShownBy.set(item.by, { leader, term, at: item.latest });
  }

  /**
   * Returns whether a restarted server shows a leader in an earlier term than before, or wins a term that already had one, or follows
   * a leader that has lost its own term since. This also finds a restore in a log that lacks the line with the initial term.
   */
  #repeatsOwnTerm(leader: string, term: number, { kind, by, at }: LossEvidenceLine): boolean {
    const before = this.#lastShownBy.get(by);
    if (before === undefined || term > before.term) return false;
    // A user's program that repeats the newest term has two leaders in it, which the report must go on to say.
    if (this.#evidence.parts.logs.length === 0 && (kind !== 'won' || term >= (this.all.at(-1)?.term ?? 0))) return false;
    const isLoggedSince = (logged: LeaderLossEvidenceKind, member: string): boolean =>
      (this.#evidence.lastUpTo([logged], at, member)?.latest ?? -Infinity) > before.at;
    const isNewElection = term < before.term || kind === 'won' || isLoggedSince('termReset', leader === before.leader ? leader : by);
    return isNewElection && isLoggedSince('start', by);
  }

  /** A member that missed some terms can win one of them with the vote of a server that has lost its data since. */
  #winsForgottenTerm(leader: string, term: number, item: LossEvidenceLine): boolean {
    const last = this.all.at(-1);
    if (item.kind !== 'won' || last === undefined || last.leader === leader || term > (last.term ?? 0)) return false;
    return termResetsBetween(this.#evidence, last.proof, item).length > 0;
  }

  /** A wrong clock can't explain a second winner of an earlier term, but a restore that the logs don't show can. */
  #winsUsedTerm(leader: string, term: number, item: LossEvidenceLine): boolean {
    if (item.kind !== 'won' || term >= (this.all.at(-1)?.term ?? 0)) return false;
    const first = this.all.findLast((tenure) => tenure.term === term);
    return first !== undefined && first.leader !== leader && this.#evidence.parts.restores.maySeparateLines([first.proof, item]);
  }

  #onLeaderShown(leader: string, term: number | undefined, item: LossEvidenceLine): void {
    if (term !== undefined) this.#detectRecreation(leader, term, item);
    const last = this.#lastOf.get(leader);
    if (last !== undefined && isStaleHeartbeat(this.#evidence, item, last.missedBy.get(item.by), last.end))
      return void this.#misledBy.set(item.by, last);
    this.#misledBy.delete(item.by);
    if (last === undefined || !this.#isSameTenure(last, term, item)) return void this.#addTenure(leader, term, item);
    last.term ??= term;
    // If no majority could replace a frozen leader, it goes on in its old term. The time in between was an outage all the same.
    const missed = last === this.all.at(-1) && last.end === undefined ? last.missedBy.get(item.by) : undefined;
    if (missed !== undefined && this.#states.freezeBetween(leader, missed.at, item.at) !== undefined) {
      this.#addTenure(leader, last.term, item).isResumed = true;
      return;
    }
    // When a partition heals, TCP can still deliver the heartbeats of a leader that has stepped down since.
    if (last.end?.kind !== 'quorumLost') last.missedBy.delete(item.by);
    if (item.kind !== 'won' || last.proof.kind === 'won') return;
    last.proof = item;
    delete last.end;
  }

  #isSameTenure(last: LeaderTenure, term: number | undefined, item: LossEvidenceLine): boolean {
    if (!this.#sinceRecreation.has(last)) return false;
    if (term !== undefined && last.term !== undefined) return term === last.term || (term < last.term && item.kind !== 'won');
    if (term !== undefined && this.#wasSucceededBefore(last, term)) return false;
    if (item.kind === 'won')
      return last.proof.by === item.by
        ? last.end === undefined && last === this.all.at(-1) && last.missedBy.size === 0
        : last.missedBy.size === 0 && item.at - last.proof.at < GOSSIP_MS;
    // A member that has voted for this leader since then has seen a new election.
    if (this.#evidence.find('votes', last.proof.at, item.at, item.by).some((vote) => vote.term === term && vote.peer === last.leader))
      return false;
    return this.#logCovers(last.leader, item.at) || (last === this.all.at(-1) && last.end === undefined);
  }

  /** Returns whether a tenure whose term isn't logged was lost, and had a successor in a term before `term`. */
  #wasSucceededBefore(tenure: LeaderTenure, term: number): boolean {
    const isLost = tenure.end !== undefined || tenure.missedBy.size > 0;
    return isLost && this.all.slice(this.all.lastIndexOf(tenure) + 1).some((later) => (later.term ?? Infinity) < term);
  }

  #logCovers(member: string, time: LogTimeMs): boolean {
    return this.#evidence.lineBefore(member, time) !== undefined && this.#evidence.lineFrom(member, time) !== undefined;
  }

  /** The application's line comes late, so it counts only in a log that lacks the library's. */
  #onAcquired(item: LossEvidenceLine): void {
    const last = this.#lastOf.get(item.by);
    if (this.#evidence.all('won', item.by).length > 0 || (last === undefined ? this.#mayBeKnownLeader(item) : last.end === undefined))
      return;
    this.#addTenure(item.by, undefined, item);
  }

  #onAnnounced(leader: string, item: LossEvidenceLine): void {
    const last = this.all.at(-1);
    // Ignore gossip if the leader's own log reports these elections, since that uses the leader's own clock.
    const announcements = this.#evidence.find('announced', -Infinity, Infinity, item.by).filter(({ peer }) => peer === leader);
    if (this.#evidence.all('won', leader).length >= Math.max(1, announcements.length)) return;
    if (last?.leader === leader) this.#restoreLossBeforeReelection(last, item);
    const isOver = last !== undefined && (last.end !== undefined || last.missedBy.has(item.by));
    const wins = this.#evidence.find(['won', 'acquired'], isOver ? last.proof.latest + 1 : item.at - GOSSIP_MS, item.latest + 1000);
    // The application repeats the old leader's win a moment later, which is no second election.
    const isRepeat = ({ kind, by }: LossEvidenceLine): boolean =>
      isOver && kind === 'acquired' && by !== leader && by === last.leader && last.proof.kind === 'won';
    if (!wins.every(isRepeat) || (last?.leader === leader && !isOver)) return;
    // Gossip uses the leader's node name, which the logs may never link to its id or address.
    const isJustElected = last?.proof.kind === 'follows' && !isOver && item.at - last.proof.at < GOSSIP_MS;
    if (isJustElected && !this.#evidence.parts.members.some(({ name }) => name === leader)) return;
    // Gossip also announces old elections to a member that joins or wakes up.
    if (last !== undefined && last.end === undefined && this.#logCovers(last.leader, item.at + GOSSIP_MS)) return;
    this.#addTenure(leader, undefined, item);
  }

  /** A process hears each announcement once. A second one shows that the leader that it has just found again had to win a new election. */
  #restoreLossBeforeReelection(last: LeaderTenure, { by, at }: LossEvidenceLine): void {
    const before = this.#evidence.lastUpTo(['announced', 'start'], at - 1, by);
    if (before?.peer !== last.leader || last.proof.at > before.latest) return;
    const missed = this.#evidence.find('missed', before.latest, at, by).at(-1);
    const found = missed && this.#evidence.firstFrom('follows', missed.at, by);
    if (missed !== undefined && found !== undefined && at - found.at < GOSSIP_MS) last.missedBy.set(by, missed);
  }

  #onLeaderLost(leader: string, item: LossEvidenceLine): void {
    let last = this.#lastOf.get(leader);
    const before = last?.missedBy.get(item.by);
    const isRepeated = before !== undefined && this.#misledBy.get(item.by) === last;
    this.#misledBy.delete(item.by);
    if (isRepeated || (last === undefined && this.#isFromBeforeKnownChanges(item))) return;
    // A hashicorp/raft follower names a leader only when it loses it, so a second such line means a new tenure.
    const isOnlyMention = this.#evidence.parts.profile.followerNamesLeader === 'whenLost';
    const isAgain = isOnlyMention && before?.kind === 'missed' && !this.#logCovers(leader, before.at);
    // Only a leader hands over, so one that does so after its successor did has been elected again.
    const isBack = item.kind === 'takesOver' && this.all.at(-1)?.missedBy.get(leader)?.kind === 'takesOver';
    if (last === undefined || isAgain || isBack) last = this.#addTenure(leader, undefined, item);
    if (leader === item.by) last.end ??= item;
    else if (!last.missedBy.has(item.by) || isOnlyMention) last.missedBy.set(item.by, item);
  }

  /** A member that wakes up reports losing a leader that was replaced long ago, perhaps before the logs begin. */
  #isFromBeforeKnownChanges({ by, at, peer }: LossEvidenceLine): boolean {
    const next = this.#evidence.firstFrom('follows', at, by);
    return this.all.length > 1 && next?.peer !== peer && (next?.term ?? Infinity) <= (this.all.at(-1)?.term ?? 0);
  }

  /** Treats a timeout as the loss of the current leader. raft-rs and most other formats don't log which leader a member lost. */
  #onTimerFired(item: LossEvidenceLine): void {
    const last = this.all.at(-1);
    if (last?.end !== undefined || this.#evidence.all('missed').length > 0) return;
    // After a transfer, a timeout is about the successor.
    if ([...(last?.missedBy.values() ?? [])].some(({ kind }) => kind === 'takesOver')) return;
    // A member can learn of a term before it learns who won it.
    if (item.kind === 'leaderless' && (item.term ?? Infinity) <= (last?.term ?? 0)) return;
    if (this.#isFromCutOffPredecessor(item)) return;
    if (last === undefined || last.leader === item.by || last.missedBy.has(item.by) || item.at <= last.proof.latest) return;
    // A forced member isn't waiting for the old cluster's leader.
    if (this.#evidence.find('forcedMembers', last.proof.latest, item.at, item.by).length > 0) return;
    last.missedBy.set(item.by, item);
  }

  /** Returns whether a line is from the previous leader, which may still be partitioned, and may never have heard of its successor. */
  #isFromCutOffPredecessor(item: LossEvidenceLine): boolean {
    const [before, last] = this.all.slice(-2);
    if (last === undefined || before?.leader !== item.by) return false;
    const { kind, at } = before.end ?? item;
    if (kind === 'quorumLost') return true;
    // A NATS leader that has lost its majority only reports that there is no leader.
    const { parts, electionTimeout } = this.#evidence;
    return (
      parts.profile.product === 'nats' &&
      kind !== 'start' &&
      at - last.proof.at <= parts.profile.reactions.quorumWindow * electionTimeout.ms &&
      this.#evidence.find(['follows', 'start'], Math.min(at, last.proof.at - 1000), item.at, item.by).length === 0
    );
  }

  #onTenureEnd(item: LossEvidenceLine): void {
    this.#hasRole.add(item.by);
    const own = this.#lastOf.get(item.by);
    if (own === undefined) return;
    if (own.end?.kind === 'quorumLost' && item.kind === 'follower' && item.at - own.end.latest < 100) own.term ??= item.term;
    // Others can report its election before its own lines do, and `deposed` can be logged after it has won again.
    const isStale =
      item.kind === 'deposed' ? own.proof.kind === 'won' : item.kind === 'stands' && (candidacyTerm(item) ?? Infinity) <= (own.term ?? 0);
    if (!isStale) own.end ??= item;
  }

  /**
   * Adds a new tenure. Terms decide the order where the clocks disagree with them. A leader that is known only from its end is
   * placed before one that still leads.
   */
  #addTenure(leader: string, term: number | undefined, proof: LossEvidenceLine): LeaderTenure {
    const tenure: LeaderTenure = { leader, term, proof, missedBy: new Map() };
    const last = this.all.at(-1);
    const isByItsEnd = !isElectionLogged(tenure);
    const isOfPast =
      isByItsEnd &&
      this.all.length === 1 &&
      last?.end === undefined &&
      last?.missedBy.size === 0 &&
      (last.term !== undefined || (proof.kind === 'deposed' && this.#evidence.parts.profile.logsSparsely === true));
    const isEarlier =
      last !== undefined &&
      (term ?? Infinity) < (last.term ?? 0) &&
      (proof.kind !== 'won' || mayPrecede(this.#evidence, proof, last.proof));
    const mayHaveWoken = isByItsEnd && proof.by === leader && !this.#lastOf.has(leader);
    const successor = mayHaveWoken ? findSuccessorOfWokenLeader(this.#evidence, proof, this.all) : -1;
    const isBeforeLast = isOfPast || (isEarlier && this.#sinceRecreation.size > 0);
    this.all.splice(successor >= 0 ? successor : this.all.length - (isBeforeLast ? 1 : 0), 0, tenure);
    this.#sinceRecreation.add(tenure);
    this.#lastOf.set(leader, tenure);
    return tenure;
  }
}

/**
 * Returns whether two different members led the same term. It doesn't count if the cluster was recreated in between, since its
 * terms then start again.
 */
export function twoLeadersShareTerm(evidence: EvidenceIndex, one: LeaderTenure, other: LeaderTenure | undefined): other is LeaderTenure {
  if (other === undefined || one.proof.term === undefined || one.proof.term !== other.proof.term || one.leader === other.leader)
    return false;
  if ([one, other].some(({ proof }) => proof.kind !== 'won' && proof.kind !== 'follows')) return false;
  if (evidence.parts.restores.maySeparateLines([one.proof, other.proof])) return false;
  // A process that has run since before the first election is still in the same cluster.
  if ((evidence.lastUpTo(['start'], other.proof.latest, other.proof.by)?.latest ?? Infinity) < one.proof.at) return true;
  const resets = termResetsBetween(evidence, one.proof, other.proof);
  if (resets.length > 0) return resets.every(({ detail }) => detail === 'rejoined');
  return !evidence
    .find('start', one.proof.latest + 1, other.proof.at)
    .some(({ detail, by }) => detail === 'empty' && evidence.lineBefore(by, one.proof.latest + 1) !== undefined);
}
