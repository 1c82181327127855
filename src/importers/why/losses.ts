/**
 * Reconstructs the sequence of leaders from one cluster's evidence, and finds where each of them was lost.
 *
 * Often only some members' logs are present, so a tenure can be proved by the leader's own line ("became leader"), by a
 * follower's line ("elected leader n2"), by a gossip announcement, or by a line that only a leader writes. Evidence for the same
 * leader and term is merged into one tenure. A loss is then dated by the first line that shows it: the leader stepping down or
 * being told to stop, or a follower reporting that it lost the leader.
 */
import type { LogMs } from '../stamps.ts';
import { beginOf, type Chronicle, FLOOD, type MemberLine, type MemberSign, writersOf } from './chronicle.ts';
import type { SignKind } from './signs.ts';

/** One member's period as leader, as far as the logs show it. */
export interface LoggedTenure {
  readonly leader: string;
  term: number | undefined;
  /** The leader's own line about winning the election, or else the first line that shows it leading. */
  proof: MemberSign;
  /** The leader's first own line that shows it no longer leading. */
  end?: MemberSign;
  /** By member: the line in which it reported losing this leader. A member that found the leader again is removed. */
  readonly missedBy: Map<string, MemberSign>;
}

/** The period between one leader's tenure and the next. `old` or `next` is undefined if the logs show no such leader. */
export interface LeaderLoss {
  readonly old: LoggedTenure | undefined;
  readonly next: LoggedTenure | undefined;
  /** The first line that shows the loss. */
  readonly noticed: MemberLine & { readonly kind?: SignKind };
  /** The lines in which other members report losing the leader. */
  readonly missed: readonly MemberSign[];
  /** The start of the window in which lines may explain the loss. `until` is when the next leader is known, or the end of the logs. */
  readonly from: LogMs;
  readonly until: LogMs;
  /** True if no line shows the loss, but a very late heartbeat (`noticed`) makes it likely. */
  readonly isInferred?: boolean;
}

const ENDS: ReadonlySet<SignKind> = new Set(['quorumLost', 'follower', 'stands', 'start', 'crash', 'deposed']);
/** Gossip announces an election within this time. */
const GOSSIP_MS = 10_000;

/** Returns whether a line shows this leader's election, and not just its later work or its end. */
export const isElected = ({ proof }: LoggedTenure): boolean => ['won', 'follows', 'announced', 'laterRequest'].includes(proof.kind);

/** Returns the tenures of all leaders that the evidence shows, in order. */
export function leadershipsOf(chronicle: Chronicle): LoggedTenure[] {
  const succession = new Succession(chronicle);
  for (const sign of chronicle.parts.signs) succession.add(sign);
  return succession.all;
}

/** Builds the list of tenures from evidence that is added in time order. */
class Succession {
  readonly all: LoggedTenure[] = [];
  readonly #chronicle: Chronicle;
  readonly #lastOf = new Map<string, LoggedTenure>();
  /** The members that have logged their role. */
  readonly #hasRole = new Set<string>();
  /** By member: the term of its last candidacy. hashicorp/raft doesn't repeat the term when it wins. */
  readonly #stoodIn = new Map<string, number | undefined>();

  constructor(chronicle: Chronicle) {
    this.#chronicle = chronicle;
  }

  add(sign: MemberSign): void {
    const { kind, by, peer } = sign;
    if (kind === 'stands') this.#stoodIn.set(by, sign.term);
    if (kind === 'won') this.#leads(by, sign.term ?? this.#stoodIn.get(by), sign);
    else if (kind === 'follows' && peer !== undefined) this.#leads(peer, sign.term, sign);
    else if (kind === 'announced' && peer !== undefined) this.#announced(peer, sign);
    else if ((kind === 'missed' || kind === 'takesOver') && peer !== undefined) this.#missed(peer, sign);
    else if (kind === 'laterRequest' && peer !== undefined && this.#isHeir(sign)) this.#leads(peer, sign.term, sign);
    else if (this.#showsNewLeader(sign)) this.#begin(by, undefined, sign);
    if (kind === 'timerFired') this.#timerFired(sign);
    if (ENDS.has(kind) || (kind === 'removed' && (peer ?? by) === by) || this.#endsWithoutRoles(sign)) this.#ends(sign);
  }

  /**
   * Detects the end of a tenure in a log at level warn, which has no lines about roles. The leader must have stepped down if it
   * saw a later term, or if its election timer fired.
   */
  #endsWithoutRoles({ kind, by, at, latest, detail }: MemberSign): boolean {
    if (kind === 'timerFired') return at > (this.#lastOf.get(by)?.proof.latest ?? Infinity);
    return (
      kind === 'laterAnswer' && detail !== undefined && this.#chronicle.find('follower', at - GOSSIP_MS, latest + 1000, by).length === 0
    );
  }

  /**
   * Returns whether this request comes from the target of a leadership transfer. raft-rs never logs that the target won, so its
   * request is the last evidence.
   */
  #isHeir({ by, peer, at }: MemberSign): boolean {
    const { parts, electionTimeout } = this.#chronicle;
    return (
      parts.program === 'tikv' && this.#chronicle.find('handsOver', at - electionTimeout.ms, at, by).some((sign) => sign.peer === peer)
    );
  }

  /**
   * Returns whether a line that only leaders write proves a new tenure. Most such lines can appear after the leader has stepped
   * down, so they count only if the member's role is unknown.
   */
  #showsNewLeader(sign: MemberSign): boolean {
    const { kind, by, detail, at } = sign;
    const last = this.#lastOf.get(by);
    if (kind === 'quorumLost') return last === undefined || (last.end !== undefined && last.end.latest < at);
    if (last !== undefined) return false;
    if (kind === 'deposed') return true;
    const isOfLeader = detail === 'asLeader' || detail === 'nonVoter' || kind === 'noContact' || kind === 'handsOver';
    return isOfLeader && !this.#hasRole.has(by) && !this.#mayBeKnownLeader(sign);
  }

  /**
   * Returns whether this line's author may be a leader that others already know by id or address. A log without any line about
   * roles may not identify its own member.
   */
  #mayBeKnownLeader({ by, at }: MemberSign): boolean {
    const { members } = this.#chronicle.parts;
    if (members.find(({ name }) => name === by)?.ids.length !== 1) return false;
    const announced = this.#chronicle.find('announced', -Infinity, at).at(-1);
    if (announced !== undefined && !members.some(({ name, hasLog }) => name === announced.peer && hasLog)) return true;
    const named = [...this.#chronicle.all('follows').slice(-FLOOD), ...this.#chronicle.find('missed', at - 6 * GOSSIP_MS, at + GOSSIP_MS)];
    return named.some((sign) => sign.by !== by && members.some(({ name, hasLog }) => name === sign.peer && !hasLog));
  }

  #leads(leader: string, term: number | undefined, sign: MemberSign): void {
    const last = this.#lastOf.get(leader);
    if (last === undefined || !this.#isSame(last, term, sign)) return void this.#begin(leader, term, sign);
    last.term ??= term;
    last.missedBy.delete(sign.by);
    if (sign.kind !== 'won' || last.proof.kind === 'won') return;
    last.proof = sign;
    delete last.end;
  }

  #isSame(last: LoggedTenure, term: number | undefined, sign: MemberSign): boolean {
    if (term !== undefined && last.term !== undefined) return term === last.term || (term < last.term && sign.kind !== 'won');
    if (sign.kind === 'won')
      return last.proof.by === sign.by ? last.end === undefined : last.missedBy.size === 0 && sign.at - last.proof.at < GOSSIP_MS;
    // A member that has voted for this leader since then has seen a new election.
    if (this.#chronicle.find('votes', last.proof.at, sign.at, sign.by).some((vote) => vote.term === term && vote.peer === last.leader))
      return false;
    return this.#logCovers(last.leader, sign.at) || (last === this.all.at(-1) && last.end === undefined);
  }

  #logCovers(member: string, time: LogMs): boolean {
    return this.#chronicle.lineBefore(member, time) !== undefined && this.#chronicle.lineFrom(member, time) !== undefined;
  }

  #announced(leader: string, sign: MemberSign): void {
    const last = this.all.at(-1);
    // Ignore gossip if the leader's own log reports these elections, since that uses the leader's own clock.
    const told = this.#chronicle.find('announced', -Infinity, Infinity, sign.by).filter(({ peer }) => peer === leader);
    if (this.#chronicle.all('won', leader).length >= Math.max(1, told.length)) return;
    const isOver = last !== undefined && (last.end !== undefined || last.missedBy.has(sign.by));
    const wins = this.#chronicle.find('won', isOver ? last.proof.latest + 1 : sign.at - GOSSIP_MS, sign.latest + 1000);
    if (wins.length > 0 || (last?.leader === leader && !isOver)) return;
    // Gossip uses the leader's node name, which the logs may never link to its id or address.
    const isJustElected = last?.proof.kind === 'follows' && !isOver && sign.at - last.proof.at < GOSSIP_MS;
    if (isJustElected && !this.#chronicle.parts.members.some(({ name }) => name === leader)) return;
    // Gossip also announces old elections to a member that joins or wakes up.
    if (last !== undefined && last.end === undefined && this.#logCovers(last.leader, sign.at + GOSSIP_MS)) return;
    this.#begin(leader, undefined, sign);
  }

  #missed(leader: string, sign: MemberSign): void {
    let last = this.#lastOf.get(leader);
    // A hashicorp/raft follower names a leader only when it loses it, so a second such line means a new tenure.
    const before = last?.missedBy.get(sign.by);
    const isAgain = this.#chronicle.parts.isHashicorp && before?.kind === 'missed' && !this.#logCovers(leader, before.at);
    if (last === undefined || isAgain) last = this.#begin(leader, undefined, sign);
    if (leader === sign.by) last.end ??= sign;
    else if (!last.missedBy.has(sign.by) || this.#chronicle.parts.isHashicorp) last.missedBy.set(sign.by, sign);
  }

  /** Treats a timeout as the loss of the current leader. raft-rs and most other formats don't log which leader a member lost. */
  #timerFired(sign: MemberSign): void {
    const last = this.all.at(-1);
    if (last?.end !== undefined || this.#chronicle.all('missed').length > 0) return;
    // The previous leader may still be partitioned, and may never have heard of this one.
    const before = this.all.at(-2);
    if (before?.leader === sign.by && before.end?.kind === 'quorumLost') return;
    if (last === undefined || last.leader === sign.by || last.missedBy.has(sign.by) || sign.at <= last.proof.latest) return;
    last.missedBy.set(sign.by, sign);
  }

  #ends(sign: MemberSign): void {
    this.#hasRole.add(sign.by);
    const own = this.#lastOf.get(sign.by);
    if (own === undefined) return;
    if (own.end?.kind === 'quorumLost' && sign.kind === 'follower' && sign.at - own.end.latest < 100) own.term ??= sign.term;
    // Others can report its election before its own lines do, and `deposed` can be logged after it has won again.
    const isStale =
      sign.kind === 'deposed' ? own.proof.kind === 'won' : sign.kind === 'stands' && (sign.term ?? Infinity) <= (own.term ?? 0);
    if (!isStale) own.end ??= sign;
  }

  /**
   * Adds a new tenure. Terms decide the order where the clocks disagree with them. A leader that is known only from its end is
   * placed before one that still leads.
   */
  #begin(leader: string, term: number | undefined, proof: MemberSign): LoggedTenure {
    const begun: LoggedTenure = { leader, term, proof, missedBy: new Map() };
    const last = this.all.at(-1);
    const isByItsEnd = !isElected(begun);
    const isOfPast = isByItsEnd && this.all.length === 1 && last?.end === undefined && last?.missedBy.size === 0 && last.term !== undefined;
    const isEarlier = (term ?? Infinity) < (last?.term ?? 0) && (proof.kind !== 'won' || proof.at - (last?.proof.at ?? 0) < GOSSIP_MS);
    this.all.splice(this.all.length - (isOfPast || isEarlier ? 1 : 0), 0, begun);
    this.#lastOf.set(leader, begun);
    return begun;
  }
}

/**
 * Returns whether two different members led the same term. It doesn't count if the cluster was recreated in between, since its
 * terms then start again.
 */
export function shareTerm(chronicle: Chronicle, one: LoggedTenure, other: LoggedTenure | undefined): other is LoggedTenure {
  if (other === undefined || one.proof.term === undefined || one.proof.term !== other.proof.term || one.leader === other.leader)
    return false;
  if ([one, other].some(({ proof }) => proof.kind !== 'won' && proof.kind !== 'follows')) return false;
  const isServerLog = chronicle.parts.written.size > 0;
  return (
    !isServerLog ||
    !chronicle
      .find('start', one.proof.latest + 1, other.proof.at)
      .some(({ detail, by }) => detail === 'empty' && chronicle.lineBefore(by, one.proof.latest + 1) !== undefined)
  );
}

/** Returns every loss of a leader in order, including a period without a leader at the start of the logs. */
export function lossesOf(chronicle: Chronicle, leaderships: readonly LoggedTenure[]): LeaderLoss[] {
  const later = leaderships.flatMap((old, i) =>
    shareTerm(chronicle, old, leaderships[i + 1]) ? [] : (lossOf(chronicle, old, leaderships[i + 1]) ?? []),
  );
  const first = lossBefore(chronicle, leaderships[0], later.length === 0 && leaderships.length === 1);
  return first === undefined ? later : [first, ...later];
}

/** Returns the lines that show members without a leader. At level warn, a failed vote request may be the only such line. */
export function leaderlessSigns(chronicle: Chronicle, from: LogMs, to: LogMs, by?: string): MemberSign[] {
  const signs = chronicle.find(['stands', 'timerFired', 'leaderless'], from, to, by);
  // A vote request can fail long after its election was won, so it counts only if there is no other evidence.
  return signs.length > 0 ? signs : chronicle.find('link', from, to, by).filter(({ detail }) => detail === 'asCandidate');
}

/** Returns one candidacy per election attempt, counting a pre-vote and the real vote that follows it as one. */
export function voteRounds(stands: readonly MemberSign[]): MemberSign[] {
  const lastOf = new Map<string, MemberSign>();
  return stands.filter((sign) => {
    const follows = sign.detail !== 'preVote' && lastOf.get(sign.by)?.detail === 'preVote';
    lastOf.set(sign.by, sign);
    return !follows;
  });
}

/** Returns whether the cluster is a single server, which elects itself immediately at each start. */
export function isSingleServer(chronicle: Chronicle, leaderships: readonly LoggedTenure[]): boolean {
  const [{ proof, leader } = { proof: undefined, leader: '' }] = leaderships;
  if (proof?.kind !== 'won' || chronicle.parts.members.length > 1) return false;
  const hasOwnVote = chronicle.find('votes', proof.at - 100, proof.latest, leader).length > 0;
  return chronicle.parts.listedVoters === 1 || (hasOwnVote && chronicle.all('heard').length === 0);
}

/**
 * Returns the first item of the last unbroken sequence in this evidence. A leaderless member retries within two election
 * timeouts, so a longer pause may hide a leader whose lines were filtered out.
 */
function lastRun({ electionTimeout, parts }: Chronicle, signs: readonly MemberSign[]): MemberSign | undefined {
  const pause = 2.2 * electionTimeout.ms;
  const isBreak = (sign: MemberSign, i: number): boolean => sign.at - (signs[i - 1]?.latest ?? -Infinity) > pause;
  // Of a flood, only the two ends are returned, and the gap between them isn't a real pause.
  return parts.isTimed && signs.length < FLOOD ? signs.findLast(isBreak) : signs[0];
}

/** Members that start one after another may need this many election timeouts to elect their first leader. */
const STARTING_TIMEOUTS = 30;

/**
 * Returns the period without a leader at the start of the logs, if there is one. The first election of newly started members
 * doesn't count.
 * @param isOnly true if the logs show no other change, in which case even a lone line about a win is reported
 */
function lossBefore(chronicle: Chronicle, next: LoggedTenure | undefined, isOnly: boolean): LeaderLoss | undefined {
  if (next !== undefined && (!isElected(next) || isSingleServer(chronicle, [next]))) return undefined;
  const until = next?.proof.latest ?? chronicle.until;
  const signs = leaderlessSigns(chronicle, -Infinity, until);
  const noticed = lastRun(chronicle, signs) ?? (isOnly && next?.proof.kind === 'won' ? next.proof : undefined);
  if (noticed === undefined) return undefined;
  const isFirst = (next?.term ?? Infinity) <= 2 || chronicle.find('start', -Infinity, noticed.latest).length > 0;
  if (next !== undefined && isFirst && until - noticed.at < STARTING_TIMEOUTS * chronicle.electionTimeout.ms) return undefined;
  // Earlier problems belong to this period without a leader, unless members answered each other in between.
  const first = chronicle.find('heard', -Infinity, noticed.at - 1).length > 0 ? noticed : (signs[0] ?? noticed);
  return { old: undefined, next, noticed, missed: [], from: first.at - lookBack(chronicle), until };
}

/**
 * Infers a loss from a very late heartbeat. Every follower's timer fires within two election timeouts, so a longer silence must
 * have cost the leadership, unless an unfiltered log continues without mentioning it.
 */
function inferredLoss(chronicle: Chronicle, old: LoggedTenure): LeaderLoss | undefined {
  const timeout = chronicle.electionTimeout.ms;
  const late = chronicle.all('lateHeartbeat', old.leader).find(({ ms = 0, at }) => ms >= 2 * timeout && at >= old.proof.at);
  if (late === undefined) return undefined;
  if ([...chronicle.parts.unfiltered].some((name) => chronicle.lineFrom(name, late.latest + timeout) !== undefined)) return undefined;
  const at = beginOf(late) + timeout;
  const noticed = { file: late.file, line: late.line, by: late.by, at, latest: at };
  return { old, next: undefined, noticed, missed: [], from: at - lookBack(chronicle), until: chronicle.until, isInferred: true };
}

function lookBack({ electionTimeout }: Chronicle): number {
  return Math.max(10_000, 4 * electionTimeout.ms);
}

function lossOf(chronicle: Chronicle, old: LoggedTenure, next: LoggedTenure | undefined): LeaderLoss | undefined {
  const timeout = chronicle.electionTimeout.ms;
  const until = next?.proof.latest ?? chronicle.until;
  const end = old.end !== undefined && old.end.at <= until ? old.end : undefined;
  const [signal] = chronicle.find('signal', old.proof.at, end?.at ?? until, old.leader);
  const gaveUp = end?.kind === 'start' ? undefined : end;
  const all = [...old.missedBy.values()].filter(({ at }) => at <= until).toSorted((a, b) => a.at - b.at);
  if (next === undefined && end === undefined && signal === undefined && !isDeserted(chronicle, old, all))
    return inferredLoss(chronicle, old);
  // A member that lost contact long before, while the others kept their leader, doesn't determine the time of the loss.
  const anchor = gaveUp ?? all.at(-1);
  const missed = all.filter(({ at }) => at >= (anchor?.at ?? 0) - 3 * timeout);
  const shown = [gaveUp, missed[0], gaveUp === undefined ? signal : undefined].filter((sign) => sign !== undefined);
  const [first] = shown.toSorted((a, b) => a.at - b.at);
  const restart = end?.kind === 'start' && end.at < (first?.at ?? Infinity) ? end : undefined;
  const noticed = restart ?? first ?? chronicle.find('stands', old.proof.at, until, next?.leader).at(-1) ?? next?.proof ?? old.proof;
  const since = old.proof.kind === 'won' || old.proof.kind === 'follows' ? old.proof.at : -Infinity;
  return {
    old,
    next,
    noticed,
    missed,
    from: Math.max(Math.min(since, noticed.at), noticed.at - lookBack(chronicle)),
    until: Math.max(until, noticed.at),
  };
}

/**
 * Returns whether the last leader was lost although it never says so. Unless a majority reports the loss, it wasn't lost if it
 * keeps logging or a member still hears it.
 */
function isDeserted(chronicle: Chronicle, old: LoggedTenure, missed: readonly MemberSign[]): boolean {
  const last = missed.at(-1);
  if (last === undefined) return false;
  const { members } = chronicle.parts;
  if (writersOf(missed).length > Math.max(3, members.length) / 2) return true;
  const later = last.latest + 2 * chronicle.electionTimeout.ms;
  if (chronicle.find('content', later, Infinity).length > 0 || chronicle.find('content', last.at, Infinity, old.leader).length > 0)
    return false;
  return chronicle.lineFrom(old.leader, later) === undefined;
}
