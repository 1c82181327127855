/** Decides which of the replayed elections each absent node misses. */
import { partitionPoint } from '../../../base/partitionPoint.ts';
import { REPORT_DELAY_MS } from '../../../importers/why/stateIndex.ts';
import { BETWEEN_EVENTS, FAULT_OF, type NodeAbsence, SAME_MOMENT_MS } from './nodeAbsence.ts';

export interface ElectionTiming {
  /** The time at which the previous leader was lost, if known, and otherwise `time`. */
  readonly lostAt: number;
  /** The time at which the first of the candidates campaigned. */
  readonly campaignedAt: number;
  readonly time: number;
  /** The time of the winner's last change of voters or last replicated entry, if known. */
  readonly lastWriteAt: number | undefined;
  readonly firstWriteAt?: number;
  /** The nodes that lack an entry that a majority has. */
  readonly behind: readonly number[];
  readonly candidates: readonly number[];
  /** The time by which each candidate other than the winner had campaigned. */
  readonly lostCampaigns: ReadonlyMap<number, number>;
  readonly hasWinner: boolean;
  readonly isForced: boolean;
  readonly voters: readonly number[];
  /** The leader that handed over to the winner. */
  readonly handedOverBy: number | undefined;
  /** The absences at this election that follow from missing lines. `until` is Infinity if they last to the next election. */
  readonly inferred: readonly Pick<NodeAbsence, 'node' | 'kind' | 'until'>[];
  /** True for a server's logs, which are often cut, and for unordered ones. A win then outweighs an inferred absence. In a lab's log, it may be the bug. */
  readonly mayLackLines: boolean;
}

/** An absence that covers the elections from index `first` up to, but not including, `next`. */
export interface PlacedAbsence extends NodeAbsence {
  readonly first: number;
  readonly next: number;
}

interface IndexedElection extends ElectionTiming {
  readonly index: number;
}

export const covers = ({ first, next }: PlacedAbsence, election: number): boolean => first <= election && election < next;

/** The report's times are only those of nearby lines, so an absence is shortened where its node must have taken part in an election. */
export function placeAbsences(elections: readonly ElectionTiming[], reported: readonly NodeAbsence[]): PlacedAbsence[] {
  const ordered = withAscendingTimes(elections);
  let absences = reported.map((absence) => placeByTime(absence, ordered)).toSorted((a, b) => a.from - b.from);
  for (const election of ordered) {
    absences = absences.map((absence) => doubtHealIfForced(fitToCandidates(absence, election), election));
    if (election.hasWinner) absences = restoreMajority(absences, election);
  }
  return [...absences, ...placeInferred(absences, elections)];
}

/** Elections are sorted by term, and a node that is cut off may reach a term long before or after the others. */
function withAscendingTimes(elections: readonly ElectionTiming[]): IndexedElection[] {
  const capped = elections.map(({ time }, i) => Math.min(time, elections.slice(i).find(({ hasWinner }) => hasWinner)?.time ?? Infinity));
  return elections.map((election, index) => ({ ...election, index, time: Math.max(...capped.slice(0, index + 1)) }));
}

function placeByTime(absence: NodeAbsence, elections: readonly ElectionTiming[]): PlacedAbsence {
  const { node, kind, from, until } = absence;
  const countBefore = (end: number): number => partitionPoint(elections, ({ time }) => time < end);
  // A node that is cut off may get ahead in terms. It stays cut off until the replay has shown those campaigns.
  const lastCampaign = elections.findLastIndex(({ lostCampaigns }) => {
    const time = lostCampaigns.get(node) ?? Infinity;
    return kind === 'unreachable' && from <= time && time < until;
  });
  return { ...absence, first: countBefore(from), next: until === Infinity ? Infinity : Math.max(countBefore(until), lastCampaign + 1) };
}

const isAbsentVoter = (absence: PlacedAbsence, { index, voters }: IndexedElection): boolean =>
  covers(absence, index) && voters.includes(absence.node);

/** A program's own fault lines are exact. A win that needs a node that was absent throughout the election is the program's bug. */
const rulesOutVote = ({ from }: PlacedAbsence, { mayLackLines, campaignedAt }: IndexedElection): boolean =>
  !mayLackLines && from < campaignedAt;

/** A candidate was running. The winner could also be reached, and so could a leader that handed over to it. */
function fitToCandidates(absence: PlacedAbsence, election: IndexedElection): PlacedAbsence {
  const { index, candidates, hasWinner, handedOverBy } = election;
  const { node, kind, first } = absence;
  if (!isAbsentVoter(absence, election)) return absence;
  if (node === handedOverBy && first === index) return { ...absence, first: index + 1 };
  const tookPart =
    kind === 'unreachable' ? hasWinner && node === candidates[0] && !rulesOutVote(absence, election) : candidates.includes(node);
  return tookPart ? excludeElection(absence, election) : absence;
}

/** A win as the only voter doesn't show that a partition has healed. */
function doubtHealIfForced(absence: PlacedAbsence, { index, isForced }: IndexedElection): PlacedAbsence {
  return isForced && absence.kind === 'unreachable' && absence.next === index ? { ...absence, isEndAssumed: true } : absence;
}

/** Shortens doubtful absences until a majority can vote, beginning with the one that changes least. */
function restoreMajority(absences: readonly PlacedAbsence[], election: IndexedElection): PlacedAbsence[] {
  const shift = (absence: PlacedAbsence): number => Math.min(startShift(absence, election), absence.until - election.time);
  const isDoubtful = (absence: PlacedAbsence): boolean =>
    election.mayLackLines
      ? !absence.certain || absence.isEndAssumed === true || absence.kind === 'unreachable' || shift(absence) <= REPORT_DELAY_MS
      : !rulesOutVote(absence, election);
  const current = absences.filter((absence) => isAbsentVoter(absence, election));
  const shortened = new Set<PlacedAbsence>();
  for (const absence of current.filter(isDoubtful).toSorted((a, b) => shift(a) - shift(b) || b.from - a.from)) {
    const absentNodes = new Set(current.filter((each) => !shortened.has(each)).map(({ node }) => node));
    if (2 * absentNodes.size >= election.voters.length) shortened.add(absence);
  }
  return absences.map((absence) => (shortened.has(absence) ? excludeElection(absence, election) : absence));
}

/** Returns how much later an absence would have to start to follow the election, or Infinity if it can't have. */
function startShift({ node, first, from }: PlacedAbsence, { index, time, candidates }: IndexedElection): number {
  return first === index && (time - from <= SAME_MOMENT_MS || candidates.includes(node)) ? time - from : Infinity;
}

/** Makes an absence start after the election or end before it, whichever is the smaller change. */
function excludeElection(absence: PlacedAbsence, election: IndexedElection): PlacedAbsence {
  const { index, time } = election;
  const endShift = absence.until - time;
  if (startShift(absence, election) < endShift) return { ...absence, first: index + 1 };
  return { ...absence, next: index, until: time, isEndAssumed: absence.isEndAssumed === true || endShift > REPORT_DELAY_MS };
}

/** Places the inferred absences, except where a reported one already explains the missing lines. */
function placeInferred(reported: readonly PlacedAbsence[], elections: readonly ElectionTiming[]): PlacedAbsence[] {
  const placed: PlacedAbsence[] = [];
  elections.forEach((election, i) => {
    const { time, candidates, voters, hasWinner, mayLackLines } = election;
    const openAbsence = (node: number): PlacedAbsence | undefined =>
      placed.find((each) => each.node === node && each.next === i && each.until === Infinity);
    const isAbsent = (node: number): boolean => reported.some((absence) => absence.node === node && covers(absence, i));
    let spareVoters = voters.filter((node) => !isAbsent(node)).length - Math.floor(voters.length / 2) - 1;
    for (const { node, kind, until } of hasWinner ? election.inferred : chooseCutSide(election, isAbsent, openAbsence)) {
      if (isAbsent(node) || (kind !== 'notStarted' && candidates.every(isAbsent))) continue;
      if (kind === 'logEnds' && elections.slice(i).some((later) => later.candidates.includes(node))) continue;
      if (mayLackLines && hasWinner && voters.includes(node) && (spareVoters -= 1) < 0) continue;
      const end = {
        until,
        isEndAssumed: until === Infinity && FAULT_OF[kind] === 'partition',
        next: until === Infinity && i === elections.length - 1 ? Infinity : i + 1,
      };
      const open = openAbsence(node);
      const missedAt = FAULT_OF[kind] === 'partition' && election.behind.includes(node) ? elections[i - 1]?.lastWriteAt : undefined;
      if (open !== undefined && FAULT_OF[open.kind] === FAULT_OF[kind]) placed[placed.indexOf(open)] = { ...open, ...end };
      else if (missedAt !== undefined)
        placed.push({ node, kind: 'missesEntries', certain: true, from: Math.min(time, missedAt - BETWEEN_EVENTS), first: i, ...end });
      else placed.push({ node, kind, certain: true, from: time, first: i, ...end });
    }
  });
  return placed;
}

/** If running nodes miss an election that nobody wins, either they or the candidates are cut off. Returns the absences with fewer new faults. */
function chooseCutSide(
  { candidates, inferred, voters }: ElectionTiming,
  isAbsent: (node: number) => boolean,
  openAbsence: (node: number) => PlacedAbsence | undefined,
): ElectionTiming['inferred'] {
  const silent = inferred.filter(
    ({ node, kind }) => !isAbsent(node) && openAbsence(node) === undefined && ['logEnds', 'hearsLate', 'neverHears'].includes(kind),
  );
  const informed = voters.filter((node) => !isAbsent(node) && !inferred.some((each) => each.node === node));
  const isCutAlready = candidates.every((node) => FAULT_OF[openAbsence(node)?.kind ?? 'down'] === 'partition');
  const isCutNow = silent.some(({ kind }) => kind !== 'logEnds') && 2 * informed.length <= voters.length;
  if (silent.length === 0 || !(isCutAlready || isCutNow)) return inferred;
  const until = Math.min(...silent.map((each) => each.until));
  return [...inferred.filter((each) => !silent.includes(each)), ...candidates.map((node) => ({ node, kind: 'unheard' as const, until }))];
}
