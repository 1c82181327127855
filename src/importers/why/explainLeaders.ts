/** Why did we lose our leader? Every change of leader with its cause, its length and its lines. */
import { beginOf, type Chronicle, type MemberSign, stated } from './chronicle.ts';
import { gatherSigns, type ReadTrace, type WitnessedFile } from './gatherSigns.ts';
import { changesByCause, type LeaderChange, type LeaderReport, type LogStatement, type LossDiagnosis } from './leaderReport.ts';
import { isElected, type LeaderLoss, type LoggedTenure, leadershipsOf, lossesOf } from './losses.ts';
import * as plain from './plainCauses.ts';
import * as timing from './timingCauses.ts';

/** The first rule that is certain decides. If none is, the first that fits does. */
const rules: readonly plain.CauseRule[] = [
  plain.leaderStopped,
  plain.leaderMoved,
  plain.membersChanged,
  plain.leaderGone,
  plain.majorityGone,
  timing.leaderBlocked,
  timing.leaderDisk,
  timing.movedSilently,
  timing.disturbed,
  timing.anyDisk,
  timing.leaderStalled,
  timing.othersStalled,
  timing.leaderVanished,
  timing.unreachable,
  timing.overloaded,
  plain.someGone,
  timing.clockJumped,
  timing.restless,
  timing.cutOff,
];

const UNKNOWN: LossDiagnosis = { cause: 'unknown', certain: false, who: [], went: [] };
/** A connection that hangs is reported this much later: hashicorp waits 10 s, etcd 5 s, and its prober comes every 5 s. */
const REPORTED_MS = 12_000;
/** Clocks that differ by less change no answer. */
const SKEW_MS = 100;
const CLOSE_CALLS_MAX = 5;

/** A report for each cluster of which lines tell anything. */
export function explainLeaders(trace: ReadTrace, records: readonly WitnessedFile[]): LeaderReport[] {
  const skew = trace.troubles.reduce((most, { kind, ms }) => (kind === 'clocksDiffer' ? Math.max(most, ms ?? 0) : most), 0);
  return gatherSigns(trace, records).flatMap((chronicle, cluster) =>
    chronicle.parts.signs.length === 0 ? [] : [reportOf(chronicle, cluster, skew)],
  );
}

function reportOf(chronicle: Chronicle, cluster: number, skew: number): LeaderReport {
  const { parts, from, until, electionTimeout } = chronicle;
  const leaderships = leadershipsOf(chronicle);
  const losses = lossesOf(chronicle, leaderships);
  const changes = losses.map((loss, i) => changeOf(inquiryOf(chronicle, loss, losses[i + 1])));
  const main = changesByCause(changes)[0]?.[0];
  const apart = chronicle.all('clockApart').reduce((most, { ms = 0 }) => Math.max(most, ms), skew);
  const isQuiet = main === undefined;
  return {
    cluster,
    program: parts.program,
    members: parts.members,
    isTimed: parts.isTimed,
    from,
    until,
    electionTimeout,
    firstLeader: led(isQuiet ? leaderships.find(isElected) : leaderships[0])[0] ?? null,
    changes,
    main: main === undefined ? 0 : changes.indexOf(main),
    closeCalls: isQuiet ? closeCalls(chronicle) : [],
    remarks: isQuiet ? remarks(chronicle, leaderships[0]) : stated('full', chronicle.all('full')),
    clocksApartMs: apart < SKEW_MS ? null : apart,
    timing: timingOf(chronicle),
  };
}

/** Stamps that are coarser than this say nothing about a round trip. */
const FINE_STAMP_MS = 10;

function timingOf(chronicle: Chronicle): LeaderReport['timing'] {
  const stalls = (['slowSync', 'lateHeartbeat', 'pause'] as const).flatMap((kind) => chronicle.all(kind).flatMap(({ ms }) => ms ?? []));
  const votes = (chronicle.parts.isTimed ? chronicle.all('won') : []).flatMap((won) => {
    const stood = chronicle.find('stands', won.at - chronicle.electionTimeout.ms, won.at, won.by).at(-1);
    return stood === undefined || won.latest - won.at > FINE_STAMP_MS ? [] : Math.max(1, won.latest - stood.at);
  });
  return {
    longestStallMs: stalls.length === 0 ? null : stalls.reduce((a, b) => Math.max(a, b)),
    quickestVoteMs: votes.length === 0 ? null : votes.reduce((a, b) => Math.min(a, b)),
  };
}

function inquiryOf(chronicle: Chronicle, loss: LeaderLoss, following: LeaderLoss | undefined): plain.LossInquiry {
  const { old, next, noticed, from, until } = loss;
  const timeout = chronicle.electionTimeout.ms;
  const to =
    old === undefined && next === undefined ? until : Math.min(noticed.latest + REPORTED_MS + timeout, following?.noticed.at ?? Infinity);
  const mended = chronicle.find('linkUp', from, noticed.at - timeout);
  const signals = chronicle.find('signal', noticed.latest + 1, to);
  // Left out: what was mended before the loss, and what a later shutdown broke.
  const links = chronicle
    .find('link', from, to)
    .filter((link) => !mended.some(({ by, peer, at }) => by === link.by && peer === link.peer && at >= link.at))
    .filter((link) => !signals.some(({ by, at }) => (by === link.by || by === link.peer) && at <= link.at));
  const isPrompt = old?.end?.kind === 'quorumLost' && old.end.at <= noticed.latest + (chronicle.parts.isHashicorp ? 0.5 : 2) * timeout;
  return { ...loss, chronicle, leader: old?.leader, timeout, quorumLost: isPrompt ? old.end : undefined, links };
}

/** No line shows the change. Another member just turns out to lead. */
const isUnseen = ({ next, noticed }: LeaderLoss): boolean => next?.proof === noticed && !isElected(next);

function diagnose(inquiry: plain.LossInquiry): LossDiagnosis {
  const { written, isTimed, program, isHashicorp } = inquiry.chronicle.parts;
  // The rules know how etcd's Raft and hashicorp's behave, and they compare times.
  if (!isTimed || (written.size === 0 && program === 'other' && !isHashicorp)) return UNKNOWN;
  if (isUnseen(inquiry)) return UNKNOWN;
  let likeliest: LossDiagnosis | undefined;
  for (const rule of rules) {
    const found = rule(inquiry);
    if (found?.certain === true) return plain.stoppedInstead(inquiry, found) ?? { ...found, rival: undefined };
    likeliest ??= found;
  }
  return likeliest ?? UNKNOWN;
}

function changeOf(inquiry: plain.LossInquiry): LeaderChange {
  const { chronicle, old, next, noticed, until, missed, leader } = inquiry;
  const diagnosis = diagnose(inquiry);
  const { cause, who } = diagnosis;
  const isOfLeader = leader !== undefined && who.includes(leader);
  const wanted = cause === 'moved' || (isOfLeader && (cause === 'stopped' || cause === 'members'));
  const [earliest, latest] = isUnseen(inquiry) ? [old?.proof.at ?? 0, noticed.latest] : lostBetween(inquiry, diagnosis);
  const isOneSided =
    next === undefined &&
    old !== undefined &&
    old.end === undefined &&
    !wanted &&
    missed.length <= Math.max(3, chronicle.parts.members.length) / 2;
  // One member that asks again and again may be the only one without a leader.
  const isAlone =
    old?.end === undefined && !diagnosis.certain && missed.length === 1 && chronicle.find('timerFired', noticed.at - 10, until).length > 2;
  const least = isOneSided || isAlone ? 0 : Math.max(0, leaderlessUntil(inquiry) - latest);
  const exact = (ms: number): number => Math.round(ms * 10) / 10;
  return {
    cause,
    certain: diagnosis.certain,
    rival: diagnosis.rival,
    who,
    at: earliest === latest ? latest : cause === 'disturbed' ? earliest : noticed.at,
    from: leader ?? null,
    to: next?.leader ?? null,
    term: next?.term ?? null,
    until,
    withoutLeaderMs: chronicle.parts.isTimed ? [exact(least), exact(Math.max(least, until - earliest))] : null,
    wanted,
    isOneSided,
    went: [...led(old), ...[...diagnosis.went, ...election(inquiry, diagnosis)].toSorted((a, b) => a.at - b.at)],
    wasnt: [...(diagnosis.wasnt ?? []), ...(wanted ? [] : excluded(inquiry, diagnosis))],
  };
}

/** When the cluster stopped having a leader that works. That is before any member notices. */
function lostBetween(
  { chronicle, noticed, old, leader, timeout, missed }: plain.LossInquiry,
  { cause, went, who }: LossDiagnosis,
): [number, number] {
  const said = (...kinds: readonly LogStatement['kind'][]): LogStatement | undefined => went.find(({ kind }) => kinds.includes(kind));
  const slack = noticed.latest - noticed.at;
  if (cause === 'disturbed' && old?.end !== undefined) return [old.end.at, old.end.latest];
  const handOver = said('handedOver', 'stoodUnprompted');
  if (handOver !== undefined) return [Math.min(noticed.at, handOver.lines.at(-1)?.at ?? Infinity), noticed.latest];
  const isOfLeader = leader !== undefined && who.includes(leader);
  const gone = isOfLeader && cause === 'ended' ? said('crashed', 'outOfMemory', 'outOfSpace', 'closed') : undefined;
  if (gone !== undefined) return [gone.at, gone.at + (gone.at % 1000 === 0 ? slack : 0)];
  if (isOfLeader && (cause === 'stopped' || cause === 'members') && noticed.kind !== 'quorumLost') return [noticed.at, noticed.latest];
  const held = went.find(
    ({ kind, who: [by], at, ms }) =>
      (kind === 'lateHeartbeat' || kind === 'slowSync') && by === leader && at + (ms ?? 0) >= noticed.at - 200,
  );
  if (held !== undefined) return [held.at, Math.min(noticed.latest, held.at + 100 + slack)];
  const lastLine = said('logStops', 'silent');
  const alive = Math.max(old?.proof.kind === 'won' ? old.proof.at : -Infinity, isOfLeader ? (lastLine?.at ?? -Infinity) : -Infinity);
  // A leader that was away doesn't know for how long.
  if (noticed.kind === 'start' || (cause === 'stalled' && isOfLeader && missed.length === 0 && lastLine !== undefined))
    return [Math.min(lastLine?.at ?? Infinity, noticed.at), noticed.latest];
  const { isHashicorp, program } = chronicle.parts;
  if (program === 'other' && !isHashicorp) return [noticed.at, noticed.latest];
  // A leader looks back one timeout (hashicorp: half of one). A follower waits for one or two (hashicorp: up to three).
  const waited = noticed.kind === 'quorumLost' ? (isHashicorp ? 0.5 : 1) : isHashicorp ? 3 : 2;
  const isByTimer =
    chronicle.find('timerFired', noticed.at - 10, noticed.at, noticed.by).length > 0 &&
    chronicle.electionTimeout.isLogged &&
    cause !== 'unknown';
  const earliest = Math.min(noticed.at, Math.max(alive, noticed.at - waited * timeout));
  return [earliest, Math.max(earliest, noticed.latest - (isByTimer ? 0.8 * timeout : 0))];
}

/** Up to when it is sure that the next leader didn't lead yet. */
function leaderlessUntil({ chronicle, next, noticed, until }: plain.LossInquiry): number {
  if (next === undefined) return until;
  if (next.proof.kind === 'won') return next.proof.at;
  return votesFor(chronicle, next, noticed.at)[0]?.at ?? -Infinity;
}

function votesFor(chronicle: Chronicle, { leader, term, proof }: LoggedTenure, from: number): MemberSign[] {
  return chronicle.find('votes', from, proof.latest).filter((vote) => vote.peer === leader && vote.by !== leader && vote.term === term);
}

function led(leadership: LoggedTenure | undefined): LogStatement[] {
  if (leadership === undefined) return [];
  const { leader, proof, term = null } = leadership;
  return stated('led', [proof], { who: [leader], term, at: proof.at });
}

/** What Raft did, whatever the cause. */
function election(
  { chronicle, old, next, noticed, until, missed, leader, from }: plain.LossInquiry,
  { went, cause }: LossDiagnosis,
): LogStatement[] {
  const end = old?.end;
  const stands = chronicle.find('stands', cause === 'disturbed' ? (end?.at ?? 0) : noticed.at, until);
  const outcome =
    next === undefined
      ? stated('notElected', [chronicle.find(['stands', 'timerFired', 'leaderless'], noticed.at, until).at(-1)], { at: until })
      : stated(
          next.proof.kind === 'laterRequest' ? 'stoodUnprompted' : 'elected',
          [...votesFor(chronicle, next, noticed.at).slice(0, 2), next.proof],
          {
            who: [next.leader],
            term: next.term ?? null,
            at: until,
          },
        );
  if (went.some(({ kind }) => kind === 'handedOver' || kind === 'stoodUnprompted')) return outcome;
  const byTimer = missed.filter((sign) => stands.some(({ by, at }) => by === sign.by && Math.abs(at - sign.at) < 100));
  const isTold = byTimer.length > 0 && stands.length <= 2 * byTimer.length;
  const gaveUp = end?.kind === 'follower' || end?.kind === 'missed' || end?.kind === 'deposed' ? end : undefined;
  return [
    ...stated('noContact', leader === undefined ? [] : chronicle.find('noContact', from, end?.latest ?? until, leader)),
    ...stated('quorumLost', [end?.kind === 'quorumLost' ? end : undefined]),
    ...stated('missed', byTimer, { whom: leader === undefined ? [] : [leader] }),
    ...stated('stood', isTold ? [] : stands),
    ...stated('voteRefused', next === undefined ? chronicle.find('refuses', noticed.at, until) : []),
    ...outcome,
    ...stated('gaveUp', [gaveUp], { at: (cause === 'stalled' ? gaveUp?.latest : gaveUp?.at) ?? 0 }),
  ];
}

function excluded({ chronicle, old, from, until }: plain.LossInquiry, { cause, wasnt = [] }: LossDiagnosis): LogStatement[] {
  const end = old?.end;
  const ranOn =
    end !== undefined &&
    end.kind !== 'start' &&
    end.kind !== 'crash' &&
    cause !== 'ended' &&
    wasnt.length === 0 &&
    chronicle.parts.written.size > 0;
  return [
    ...stated('notEnded', ranOn ? [end] : []),
    ...stated('notClock', cause === 'clock' ? [] : chronicle.find('clockApart', from - 60_000, until + 60_000)),
    ...stated('notRaft', chronicle.find('lock', from, until + 60_000)),
  ];
}

/** etcd writes one late heartbeat once for each follower. */
function closeCalls(chronicle: Chronicle): LogStatement[] {
  const calls: MemberSign[][] = [];
  for (const sign of chronicle.all('lateHeartbeat')) {
    const call = calls.at(-1);
    if (call?.[0] !== undefined && Math.abs(beginOf(sign) - beginOf(call[0])) < 50) call.push(sign);
    else calls.push([sign]);
  }
  return calls
    .toSorted((a, b) => (b[0]?.ms ?? 0) - (a[0]?.ms ?? 0))
    .slice(0, CLOSE_CALLS_MAX)
    .flatMap((call) => stated('lateHeartbeat', call))
    .toSorted((a, b) => a.at - b.at);
}

/** What went wrong without costing the leader, and what didn't. */
function remarks(chronicle: Chronicle, leadership: LoggedTenure | undefined): LogStatement[] {
  const { program, written } = chronicle.parts;
  const since = leadership?.proof.kind === 'won' || leadership?.proof.kind === 'follows' ? leadership.proof.latest : -Infinity;
  const later = (kind: MemberSign['kind']): MemberSign[] => chronicle.all(kind).filter(({ at }) => at > since);
  const none = (kind: LogStatement['kind']): LogStatement[] => [
    { kind, who: [], whom: [], at: 0, ms: null, term: null, lines: [], count: 0 },
  ];
  const links = later('link').filter(({ peer }) => peer !== undefined);
  const syncs = chronicle.all('slowSync');
  return [
    ...stated('full', chronicle.all('full')),
    ...stated('notRaft', chronicle.all('lock')),
    ...stated(
      'badCertificate',
      chronicle.all('link').filter(({ error }) => error === 'certificate'),
    ),
    ...stated('signal', later('signal')),
    ...stated('crashed', later('crash')),
    ...stated('stood', later('stands')),
    ...stated('noContact', later('noContact')),
    ...(links.length === 0 && written.size > 0 ? none('noLinkLost') : []),
    ...chronicle.parts.members.slice(0, 9).flatMap(({ name }) =>
      stated(
        'unreachable',
        links.filter(({ peer }) => peer === name),
      ),
    ),
    ...(syncs.length === 0 && program === 'etcd' ? none('noSlowSync') : stated('slowSync', syncs)),
    ...stated('slowRequest', chronicle.all('slowRequest')),
    ...stated('paused', chronicle.all('pause')),
    ...stated('clockJump', chronicle.all('clockJump')),
  ];
}
