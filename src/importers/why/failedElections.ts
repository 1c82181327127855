/** Summarises elections whose winner no line shows: who asked for votes and how often, who refused and why, and who didn't answer. */
import type { LogTimeMs } from '../timestamps.ts';
import { buildLeaderLossStatement, type EvidenceIndex, type LossEvidenceLine } from './evidenceIndex.ts';
import { electionAttempts } from './leaderLosses.ts';
import { type LeaderLossStatement, VOTE_REFUSAL_REASONS, type VoteRefusalReason } from './leaderReport.ts';

/** One request for votes, as the candidate or one of the voters logged it. */
interface Candidacy {
  readonly candidate: string;
  readonly line: LossEvidenceLine;
}

interface Refusal extends Candidacy {
  readonly voter: string;
  readonly reason: VoteRefusalReason | undefined;
}

const MAX_REFUSAL_STATEMENTS = 3;
const distinct = <T>(all: readonly T[]): T[] => [...new Set(all)];
const linesOf = (all: readonly Candidacy[]): LossEvidenceLine[] => all.map(({ line }) => line);
const candidatesOf = (all: readonly Candidacy[]): string[] => distinct(all.map(({ candidate }) => candidate));

/**
 * Returns the statements about the elections between two times. The first is about the candidacies, if the lines show any.
 * @param hasWinner true if a leader followed, so that single votes and missing replies don't matter
 * @param ledTerm the old leader's term. In whole seconds, the lines of its own election can have the same time as its loss
 */
export function summarizeElections(
  evidence: EvidenceIndex,
  from: LogTimeMs,
  to: LogTimeMs,
  hasWinner = false,
  ledTerm?: number,
): LeaderLossStatement[] {
  const elected = evidence.find(['won', 'follows'], from - 1000, from + 1000).filter(({ term = NaN }) => term === ledTerm);
  const isCurrent = ({ line }: Candidacy): boolean =>
    line.latest === line.at ||
    !elected.some((each) => each.by === line.by && each.file === line.file && each.line > line.line && each.at >= line.at);
  const candidacies = findCandidacies(evidence, from, to).filter(isCurrent);
  const lines = linesOf(candidacies);
  const split = splitVoteStatement(evidence, candidacies);
  const refusals = findRefusals(evidence, from, to)
    .filter(isCurrent)
    .filter(({ voter, reason = 'alreadyVoted' }) => reason !== 'alreadyVoted' || split[0]?.who.includes(voter) !== true);
  // Rivals in one term take part in the same election.
  const count = Math.max(
    ...Array.from(Map.groupBy(candidacies, ({ candidate }) => candidate).values(), (own) => own.length),
    distinct(lines.flatMap(({ term }) => term ?? [])).length,
  );
  return [
    ...buildLeaderLossStatement(lines.every(({ detail }) => detail === 'preVote') ? 'preVoted' : 'stood', lines, {
      who: candidatesOf(candidacies),
      whom: [],
      attempts: count,
      ...extentOf(evidence, lines),
      ...(lines.some(({ term }) => term === undefined) && { term: null }),
    }),
    ...split,
    ...refusalStatements(refusals),
    ...(hasWinner ? [] : [...grantStatement(evidence, from, to), ...noReplyStatement(evidence, candidacies, from, to)]),
    ...buildLeaderLossStatement('tooFewReplies', evidence.find('tooFewReplies', from, to)),
  ];
}

/** Returns the terms and the time that these lines cover. */
export function extentOf({ parts }: EvidenceIndex, lines: readonly LossEvidenceLine[]): Partial<LeaderLossStatement> {
  const terms = lines.flatMap(({ term }) => term ?? []).sort((a, b) => a - b);
  const [term = null, lastTerm] = [terms[0], terms.at(-1)];
  const ms = parts.isTimed ? (lines.at(-1)?.at ?? 0) - (lines[0]?.at ?? 0) : 0;
  return { term, ...(lastTerm !== undefined && { lastTerm }), ms: ms > 0 ? ms : null };
}

/** Each candidate's attempts are counted from one kind of line, the most direct that it has, so that none counts twice. */
function findCandidacies(evidence: EvidenceIndex, from: LogTimeMs, to: LogTimeMs): Candidacy[] {
  const own = (lines: readonly LossEvidenceLine[]): Candidacy[] => lines.map((line) => ({ candidate: line.by, line }));
  const seen = (lines: readonly LossEvidenceLine[]): Candidacy[] =>
    lines.flatMap((line) => (line.peer === undefined ? [] : { candidate: line.peer, line }));
  const sources = [
    own(electionAttempts(evidence.find('stands', from, to))),
    oncePerAttempt(evidence, own(evidence.find('asks', from, to))),
    own(evidence.find('timerFired', from, to)),
    oncePerAttempt(evidence, seen(evidence.find(['askedBy', 'votes'], from, to))),
    oncePerAttempt(evidence, seen(evidence.find(['denies', 'content'], from, to))),
    // One attempt's requests can fail many seconds apart.
    own(evidence.find('link', from, to).filter(({ detail }) => detail === 'asCandidate')).slice(0, 1),
  ];
  const found: Candidacy[] = [];
  for (const source of sources) {
    const known = new Set(candidatesOf(found));
    found.push(...source.filter(({ candidate }) => !known.has(candidate)));
  }
  return found.sort((a, b) => a.line.at - b.line.at);
}

function oncePerAttempt({ electionTimeout }: EvidenceIndex, all: readonly Candidacy[]): Candidacy[] {
  return [...Map.groupBy(all, ({ candidate }) => candidate).values()].flatMap((own) =>
    own.filter(({ line }, i) => {
      const next = own[i + 1]?.line;
      if (next === undefined) return true;
      return line.term !== undefined && next.term !== undefined ? line.term !== next.term : next.at - line.at > electionTimeout.ms / 10;
    }),
  );
}

/** Reports the last term with several candidates and no known winner. */
function splitVoteStatement(evidence: EvidenceIndex, candidacies: readonly Candidacy[]): LeaderLossStatement[] {
  const real = candidacies.filter(({ line }) => line.term !== undefined && line.detail !== 'preVote');
  const rivals = [...Map.groupBy(real, ({ line }) => line.term).values()].findLast((all) => candidatesOf(all).length > 1) ?? [];
  const first = rivals[0]?.line;
  if (first === undefined) return [];
  // Candidates that don't hear each other pass through the same terms, but that isn't why they lose.
  const who = candidatesOf(rivals);
  const haveMet = evidence
    .find(['askedBy', 'refuses'], first.at, (rivals.at(-1)?.line.latest ?? 0) + evidence.electionTimeout.ms)
    .some(({ by, peer = by }) => peer !== by && who.includes(peer));
  const showsWinner = (kind: 'won' | 'follows'): boolean => evidence.find(kind, first.at, Infinity).some(({ term }) => term === first.term);
  // A restarted member may campaign in a term that its rival left long ago.
  const hasMovedOn = (name: string): boolean =>
    real.some(
      ({ candidate, line }) => candidate === name && (line.term ?? 0) > (first.term ?? 0) && line.latest < (rivals[1]?.line.at ?? 0),
    );
  if (evidence.parts.isTimed && who.some(hasMovedOn)) return [];
  if (!haveMet || showsWinner('won') || showsWinner('follows')) return [];
  return buildLeaderLossStatement('splitVote', linesOf(rivals), { who, whom: [] });
}

/** A refusal without a reason is left out if another line gives that voter's reason. */
function findRefusals(evidence: EvidenceIndex, from: LogTimeMs, to: LogTimeMs): Refusal[] {
  const all = evidence.find(['refuses', 'denies', 'content'], from, to).flatMap((line): Refusal[] => {
    const { kind, by, peer = by, detail } = line;
    const reason = kind === 'content' ? 'hasLeader' : VOTE_REFUSAL_REASONS.find((each) => each === detail);
    const [voter, candidate] = kind === 'refuses' ? [peer, by] : [by, peer];
    return peer === by ? [] : [{ line, reason, voter, candidate }];
  });
  const explained = new Set(all.flatMap(({ voter, candidate, reason }) => (reason === undefined ? [] : `${voter} ${candidate}`)));
  return all.filter(({ voter, candidate, reason }) => reason !== undefined || !explained.has(`${voter} ${candidate}`));
}

/** Returns one statement for each candidate and reason, the most frequent first. */
function refusalStatements(refusals: readonly Refusal[]): LeaderLossStatement[] {
  return [...Map.groupBy(refusals, ({ candidate, reason }) => `${candidate} ${reason}`).values()]
    .sort((a, b) => b.length - a.length)
    .slice(0, MAX_REFUSAL_STATEMENTS)
    .flatMap((alike) =>
      buildLeaderLossStatement('voteRefused', linesOf(alike), {
        who: candidatesOf(alike),
        whom: distinct(alike.map(({ voter }) => voter)),
        reason: alike[0]?.reason,
      }),
    );
}

/** Reports the last vote that a member gave to another, which may have decided that election. */
function grantStatement(evidence: EvidenceIndex, from: LogTimeMs, to: LogTimeMs): LeaderLossStatement[] {
  return buildLeaderLossStatement('votedFor', [evidence.find('votes', from, to).findLast(({ by, peer = by }) => peer !== by)]);
}

/** Names the members that the most frequent candidate never heard from. An excerpt may end before the replies to its last request. */
function noReplyStatement(
  evidence: EvidenceIndex,
  candidacies: readonly Candidacy[],
  from: LogTimeMs,
  to: LogTimeMs,
): LeaderLossStatement[] {
  const own = linesOf(candidacies.filter(({ candidate, line }) => candidate === line.by));
  const [[first] = []] = [...Map.groupBy(own, ({ by }) => by).values()].sort((a, b) => b.length - a.length);
  if (first === undefined) return [];
  const answered = new Set(evidence.find(['heard', 'refuses'], first.at, to, first.by).map(({ peer }) => peer));
  const last = evidence.lineBefore(first.by, to + 1)?.at ?? -Infinity;
  const retry = evidence.find(['timerFired', 'stands'], from, to, first.by).at(-1)?.at ?? -Infinity;
  const lines = evidence
    .find(['asks', 'link'], from, to, first.by)
    .filter(({ kind, at, detail }) => (kind === 'link' ? detail !== 'anyPeer' : at < Math.max(retry, last - evidence.electionTimeout.ms)))
    .filter(({ peer }) => peer !== undefined && peer !== first.by && !answered.has(peer));
  return buildLeaderLossStatement('noReply', lines, { at: Math.max(first.at, lines.at(-1)?.at ?? 0) });
}
