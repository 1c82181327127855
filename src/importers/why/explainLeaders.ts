/**
 * Answers "Why did we lose our leader?" for imported logs. It reports each leader change with its likely cause, the time without
 * a leader, and the log lines that support this.
 *
 * For each cluster:
 *
 * 1. `buildEvidenceIndexes` indexes the relevant lines, such as slow syncs, signals and connection errors.
 * 2. `findTenures` works out who led when, and `findLeaderLosses` where each tenure ended.
 * 3. Each loss is tested against the cause rules, in the order of `rules`.
 * 4. `estimateLeaderGap` bounds the time without a leader.
 *
 * For example, suppose the leader logs a 3 s disk sync that spans the time in which its followers timed out. `leaderDiskSlow`
 * then reports the cause `disk`. It is certain only if the leader logged other lines during the sync, because a frozen process
 * would also report a slow sync. See docs/lost-leader.md.
 */
import { type Chronicle, stated } from './chronicle.ts';
import { downAt } from './downMembers.ts';
import { gatherSigns, type ReadTrace, type WitnessedFile } from './gatherSigns.ts';
import { gapOf, isUnseen, type LeaderGap, votesFor } from './leaderGap.ts';
import {
  changesByCause,
  isOpeningElection,
  type LeaderChange,
  type LeaderReport,
  type LogStatement,
  type LossDiagnosis,
} from './leaderReport.ts';
import { blockingCount, logCoverage } from './logCoverage.ts';
import {
  isElected,
  isSingleServer,
  type LeaderLoss,
  leaderlessSigns,
  type LoggedTenure,
  leadershipsOf,
  lossesOf,
  shareTerm,
  voteRounds,
} from './losses.ts';
import { isNoticedAfterSkip, showsStepDown } from './lossEvidence.ts';
import { closeCalls, remarks } from './otherFindings.ts';
import * as plain from './plainCauses.ts';
import { type SkippedTerms, skippedTerms } from './skippedTerms.ts';
import * as timing from './timingCauses.ts';

/** The cause rules by priority. The first rule that is certain decides. If none is certain, the first that matches does. */
const rules: readonly plain.CauseRule[] = [
  plain.leaderStopped,
  plain.leaderMoved,
  plain.membersChanged,
  plain.writerRemoved,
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
/** A hanging connection may be reported this much later. hashicorp/raft waits 10 s. etcd waits 5 s, and probes every 5 s. */
const REPORTED_MS = 12_000;
/** A smaller difference between clocks doesn't affect any result. */
const SKEW_MS = 100;

/** Returns a report on the leader changes of each cluster for which the logs have any evidence. */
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
  const isQuiet = changes.every(isOpeningElection);
  const first = isQuiet ? leaderships.find(isElected) : leaderships[0];
  return {
    cluster,
    program: parts.program,
    members: parts.members,
    isTimed: parts.isTimed,
    isUtc: parts.isUtc,
    coverage: logCoverage(chronicle),
    from,
    until,
    electionTimeout,
    firstLeader: led(first)[0] ?? null,
    ledUntil: isQuiet && first !== undefined ? ledUntil(chronicle, first) : null,
    isSingleServer: isSingleServer(chronicle, leaderships),
    twoLeaders: leaderships.flatMap((one, i) => {
      const other = leaderships[i + 1];
      if (!shareTerm(chronicle, one, other)) return [];
      return stated('twoLeaders', [one.proof, other.proof], { who: [one.leader, other.leader], whom: [] });
    }),
    changes,
    main: main === undefined ? 0 : changes.indexOf(main),
    closeCalls: isQuiet ? closeCalls(chronicle) : [],
    remarks: isQuiet ? remarks(chronicle, leaderships[0]) : stated('full', chronicle.all('full')),
    clocksApartMs: apart < SKEW_MS ? null : apart,
    timing: timingOf(chronicle),
  };
}

/**
 * Returns the time up to which a leader certainly led, or null if that is unknown. An unfiltered log would show it stepping down,
 * so it led until its last line. A filtered log proves only the moment of the line that shows it leading.
 */
function ledUntil(chronicle: Chronicle, { leader, proof }: LoggedTenure): number | null {
  const last = chronicle.lineBefore(leader, Infinity);
  if (last === undefined || proof.by !== leader) return null;
  return chronicle.parts.unfiltered.has(leader) || last.at <= proof.latest + FINE_STAMP_MS ? Math.max(last.at, proof.at) : null;
}

/** Timestamps that are coarser than this can't measure a round trip. */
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

/** Gathers the facts about one loss that all cause rules need. */
function inquiryOf(chronicle: Chronicle, loss: LeaderLoss, following: LeaderLoss | undefined): plain.LossInquiry {
  const { old, next, noticed, from, until } = loss;
  const timeout = chronicle.electionTimeout.ms;
  const to =
    old === undefined && next === undefined ? until : Math.min(noticed.latest + REPORTED_MS + timeout, following?.noticed.at ?? Infinity);
  const mended = chronicle.find('linkUp', from, noticed.at - timeout);
  const signals = chronicle.find('signal', noticed.latest + 1, to);
  // Ignore errors on connections that recovered before the loss, and errors that a later shutdown caused.
  const links = chronicle
    .find('link', from, to)
    .filter((link) => !mended.some(({ by, peer, at }) => by === link.by && peer === link.peer && at >= link.at))
    .filter((link) => !signals.some(({ by, at }) => (by === link.by || by === link.peer) && at <= link.at));
  const isPrompt = old?.end?.kind === 'quorumLost' && old.end.at <= noticed.latest + (chronicle.parts.isHashicorp ? 0.5 : 2) * timeout;
  // Include only members that were down before the search window. One that went down within it may be the cause of this loss, and
  // the rules find it through `links`.
  const down = plain
    .membersAt({ chronicle, noticed })
    .flatMap((name) => (name === old?.leader || old === undefined ? [] : (downAt(chronicle, name, noticed.at) ?? [])))
    .filter(({ signs }) => signs[0].at < from);
  const skipped = skippedTerms(chronicle, loss);
  return { ...loss, chronicle, leader: old?.leader, timeout, quorumLost: isPrompt ? old.end : undefined, links, down, skipped };
}

function diagnose(inquiry: plain.LossInquiry): LossDiagnosis {
  const { written, isTimed, program, isHashicorp } = inquiry.chronicle.parts;
  // The rules compare times, and know only how etcd's Raft and hashicorp/raft behave.
  if (!isTimed || (written.size === 0 && program === 'other' && !isHashicorp)) return UNKNOWN;
  if (isUnseen(inquiry) || (inquiry.old === undefined && inquiry.noticed === inquiry.next?.proof)) return UNKNOWN;
  if (isNoticedAfterSkip(inquiry) && inquiry.noticed === inquiry.old?.end && !showsStepDown(inquiry)) return UNKNOWN;
  let likeliest: LossDiagnosis | undefined;
  for (const rule of rules) {
    const found = rule(inquiry);
    if (found?.certain === true && inquiry.isInferred === true) return { ...found, certain: false };
    if (found?.certain === true) return plain.stoppedInstead(inquiry, found) ?? { ...found, rivals: undefined, isTie: false };
    likeliest ??= found;
  }
  return likeliest === undefined ? UNKNOWN : (plain.stoppedInstead(inquiry, likeliest) ?? likeliest);
}

function changeOf(given: plain.LossInquiry): LeaderChange {
  const { old, next, until, leader } = given;
  const diagnosis = diagnose(given);
  const { cause, certain, rivals, isTie, who } = diagnosis;
  // A disruptive member raised its term on its own while the old leader still led, so the skipped terms had no leader.
  const inquiry = cause === 'disturbed' && isTie !== true ? { ...given, skipped: [] } : given;
  const gap = gapOf(inquiry, diagnosis);
  const isAskedFor =
    isTie !== true && (cause === 'moved' || (leader !== undefined && who.includes(leader) && (cause === 'stopped' || cause === 'members')));
  const isOverlong = isAskedFor && lastsTooLong(inquiry, gap);
  const wanted = isAskedFor && !isOverlong;
  const isReported = next === undefined && old?.end === undefined && !certain && !isAskedFor && gap.leaderlessUntil === null;
  const wasnt = (diagnosis.wasnt ?? []).filter(({ kind }) => wanted || kind !== 'notFailure');
  const went = [...alreadyDown(inquiry, diagnosis), ...diagnosis.went, ...skips(inquiry, gap), ...election(inquiry, diagnosis)];
  return {
    ...gap,
    cause,
    certain,
    rivals,
    isTie,
    who,
    from: leader ?? null,
    to: next?.leader ?? null,
    term: next?.term ?? null,
    until,
    wanted,
    isOverlong,
    loss: inquiry.isInferred === true ? 'inferred' : old !== undefined && isReported ? 'reported' : 'shown',
    went: [...led(old), ...went.toSorted((a, b) => a.at - b.at)],
    wasnt: [...wasnt, ...(isAskedFor ? [] : excluded(inquiry, diagnosis))],
  };
}

/**
 * Returns whether an intended leader change caused an outage. A stop or a transfer justifies an election or two. Shutting down
 * the whole cluster isn't an outage, since no member is left waiting for a leader.
 */
function lastsTooLong({ chronicle, next, noticed, until, timeout }: plain.LossInquiry, { withoutLeaderMs }: LeaderGap): boolean {
  const limit = plain.EXCUSED_TIMEOUTS * timeout;
  if (next !== undefined && (withoutLeaderMs?.[0] ?? 0) > limit) return true;
  return leaderlessSigns(chronicle, noticed.latest + limit, until).some(({ by, at }) => downAt(chronicle, by, at)?.signs[0].by !== by);
}

/** Reports the members that were already down before the loss. They matter if the leader lost its majority or the election was slow. */
function alreadyDown(
  { chronicle, down, quorumLost, next, noticed, until, timeout }: plain.LossInquiry,
  { who }: LossDiagnosis,
): LogStatement[] {
  const isSlow = next === undefined || until - noticed.at > plain.EXCUSED_TIMEOUTS * timeout;
  if ((quorumLost === undefined && !isSlow) || down.length + 1 < blockingCount(chronicle)) return [];
  return down
    .filter(({ name }) => !who.includes(name))
    .flatMap(({ name, signs, certain }) =>
      certain
        ? stated('alreadyDown', signs, { who: [name], whom: [], at: signs[0].at, ms: noticed.at - signs[0].at })
        : stated('refused', signs),
    );
}

/** Reports the longest range of terms that no line mentions, on behalf of all such ranges. */
function skips({ skipped }: plain.LossInquiry, { withoutLeaderMs }: LeaderGap): LogStatement[] {
  // A member that jumps several terms in one line has missed only failed elections, if the logs show that no leader had a majority then.
  const isCovered = ({ before, after }: SkippedTerms): boolean =>
    before.file === after.file && before.line === after.line && (withoutLeaderMs?.[0] ?? 0) > 0;
  const [skip] = skipped.filter((each) => !isCovered(each)).toSorted((a, b) => b.last - b.first - (a.last - a.first));
  if (skip === undefined) return [];
  const { first, last, before, after } = skip;
  return stated('termsSkipped', before.at === after.at ? [after] : [before, after], {
    whom: [],
    term: first,
    lastTerm: last,
    at: after.at,
    ms: after.at - before.at,
  });
}

function led(leadership: LoggedTenure | undefined): LogStatement[] {
  if (leadership === undefined) return [];
  const { leader, proof, term = null } = leadership;
  return stated('led', [proof], { who: [leader], term, at: proof.at });
}

/** Describes what Raft did during the change, whatever the cause: timeouts, candidacies, votes and the result. */
function election(inquiry: plain.LossInquiry, { went, cause }: LossDiagnosis): LogStatement[] {
  const { chronicle, old, next, noticed, until, missed, leader, from } = inquiry;
  const end = old?.end;
  const since = cause === 'disturbed' ? (end?.at ?? 0) : noticed.at;
  const rounds = voteRounds(chronicle.find('stands', since, until));
  // A log at level warn has no line for becoming a candidate, only lines for the timeout or for failed requests.
  const stands =
    rounds.length > 0
      ? rounds
      : leaderlessSigns(chronicle, since, until)
          .filter(({ kind }) => kind !== 'leaderless')
          .slice(0, 1);
  const outcome =
    next === undefined
      ? stated('notElected', [leaderlessSigns(chronicle, noticed.at, until).at(-1)], { at: until })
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
  const isTold = byTimer.length > 0 && stands.length <= byTimer.length + 1;
  const isGivingUp = end?.kind === 'follower' || end?.kind === 'missed' || end?.kind === 'deposed';
  const gaveUp = isGivingUp && showsStepDown(inquiry) ? end : undefined;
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

/** Returns statements about the causes that the logs rule out. */
function excluded(inquiry: plain.LossInquiry, { cause, who, rivals = [], wasnt = [] }: LossDiagnosis): LogStatement[] {
  const { chronicle, old, from, until } = inquiry;
  const end = old?.end;
  const ranOn =
    end !== undefined &&
    end.kind !== 'start' &&
    end.kind !== 'crash' &&
    // A new process also logs that it is a follower, and a filter may have removed its start. But only a leader steps down.
    (chronicle.parts.unfiltered.has(end.by) || end.kind === 'quorumLost' || end.kind === 'deposed') &&
    cause !== 'ended' &&
    !(rivals.includes('ended') && who.includes(end.by)) &&
    wasnt.length === 0 &&
    showsStepDown(inquiry) &&
    chronicle.parts.written.size > 0;
  return [
    ...stated('notEnded', ranOn ? [end] : []),
    ...stated('notClock', cause === 'clock' ? [] : chronicle.find('clockApart', from - 60_000, until + 60_000)),
    ...stated('notRaft', chronicle.find('lock', from, until + 60_000)),
  ];
}
