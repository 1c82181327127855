/**
 * Describes how an invariant was violated, in one sentence that includes the values compared.
 *
 * There are two wordings. `describeViolationExactly` is exact and prints entries and data as JSON, and scenario results use
 * it. `explainInvariantViolation` is for the page, the grader and the fuzzer, and replaces the most common of those sentences with plainer ones.
 */
import { truncateText } from '../../base/truncateText.ts';
import { unreachable } from '../../base/assert.ts';
import type { Command, Configuration, DictCommand, DictValue, Entry, NodeId } from '../../raft/types.ts';
import type {
  KeyOperationWithOrigin,
  TermAndVote,
  Violation,
  ViolationDetail,
  UnpersistedAckDetail,
  KeyContentSummary,
  LinearizabilityEvidence,
  StoredValueSummary,
  WhereVoteWasSeen,
} from '../../trace/verdict.ts';
import { joinTexts, say, type SentenceBuildersByKind, type RichText, buildSentenceForKind } from '../text.ts';
import { formatLogEntryCommand } from './entryCommandWords.ts';
import { entry, node, nodes, nodeCommaList, term } from './nouns.ts';
import { describeBrokenAssumptions } from './brokenAssumptions.ts';

const sentences: SentenceBuildersByKind<ViolationDetail> = {
  leadsWithoutOwnVote: (of) =>
    say`${node(of.node)} leads ${term(of.term)}, but its vote in that term is for ${of.votedFor === null ? 'nobody' : node(of.votedFor)}, not for ${node(of.node)}.`,
  electedWithoutQuorum: (of) =>
    say`${node(of.node)} became leader of ${term(of.term)} with the votes of ${orNobody(of.voters)}, which are no quorum of ${members(of.config)}.`,
  secondLeader: (of) => say`${node(of.node)} became leader of ${term(of.term)}, which ${node(of.first)} was already elected to lead.`,
  wonAndDoesNotLead: (of) =>
    say`${node(of.node)} was given the votes of ${nodeCommaList(of.voters)} for ${term(of.term)}, a quorum of ${members(of.config)}, and doesn’t lead.`,
  voteTakenBack: (of) => say`${node(of.node)} voted for ${node(of.votedFor)} in ${term(of.term)} and has taken that back in the same term.`,
  savesOldVote: (of) =>
    say`${node(of.node)} saved ${term(of.term)} while votedFor still held its vote for ${node(of.votedFor)} from ${term(of.earlierTerm)}.`,
  secondVote: (of) =>
    say`${node(of.node)} voted for ${node(of.first)} in ${term(of.term)} and now, ${shown[of.shown]}, for ${node(of.second)} in the same term.`,
  campaignsUnasked: (of) =>
    say`${node(of.node)} campaigns in ${term(of.term)} with PreVote on, but only ${orNobody(of.voters)} would have voted for it.`,
  preVoteBinds: (of) =>
    say`${node(of.node)} ${of.did === 'answers' ? 'answered a PreVote' : 'heard a reply to its pre-vote'} and went from ${ballot(of.before)} to ${ballot(of.after)}.`,

  entriesDiffer: (of) =>
    say`${node(of.node)} holds ${formatEntry(of.entry)}, but in ${node(of.other)}’s log index ${of.entry.index} of ${term(of.entry.term)} was ${formatEntry(of.otherEntry)}.`,
  entriesBeforeDiffer: (of) =>
    say`Entry ${of.index} of ${term(of.term)} follows an entry of ${term(of.prevTerm)} in ${node(of.node)}’s log, but followed one of ${term(of.otherPrevTerm)} ${elsewhere(of)}.`,
  entryMisplaced: (of) => say`The entry at place ${of.index} of ${node(of.node)}’s log calls itself entry ${of.itsIndex}.`,
  termFallsInLog: (of) =>
    say`In ${node(of.node)}’s log, ${entry(of.index)} has ${term(of.term)}, lower than ${term(of.prevTerm)} of the entry before it.`,
  leaderOverwrites: (of) =>
    say`${node(of.node)} leads ${term(of.term)} and removed or overwrote ${entry(of.index)} of its own log, which reached to ${of.lastIndex}.`,
  cutIntoSnapshot: (of) =>
    say`${describeTruncation(of)}: that reaches into its snapshot, which ends at ${of.snapshotIndex} and holds only committed entries.`,
  cutCommitted: (of) =>
    say`${describeTruncation(of)}: it held ${entry(of.index)} of ${term(of.term)}, which ${node(of.other)} had committed in ${term(of.commitTerm)}.`,
  cutBelowCommitIndex: (of) => say`${describeTruncation(of)}, although its own commitIndex was ${of.commitIndex}.`,
  nextNotAfterMatch: (of) =>
    say`${node(of.node)} would send ${node(of.peer)} ${entry(of.nextIndex)} next, although its matchIndex for it is ${of.matchIndex} already.`,
  matchBeyondDisk: (of) =>
    say`${node(of.node)}, leader of ${term(of.term)}, has matchIndex ${of.matchIndex} for ${node(of.peer)}, but ${node(of.peer)}’s disk holds entries only up to ${of.lastIndex}.`,
  matchOfOtherTerm: (of) =>
    say`${node(of.node)}, leader of ${term(of.term)}, has matchIndex ${of.matchIndex} for ${node(of.peer)}, but ${entry(of.matchIndex)} is of ${termOrNone(of.ownTerm)} in its own log and of ${termOrNone(of.peerTerm)} on ${node(of.peer)}’s disk.`,

  commitsOfOldTerm: (of) =>
    say`${node(of.node)} leads ${term(of.currentTerm)} and advanced its commitIndex from ${of.from} to ${of.index}, but ${entry(of.index)} is of ${term(of.term)}.`,
  commitsWithoutQuorum: ({ node: id, index, term: its, voters, votersOutgoing, holders }) => {
    const outgoing = votersOutgoing.length === 0 ? '' : say`, and ${shortfall(votersOutgoing, 'outgoing voters', holders)}`;
    return say`${node(id)} committed ${entry(index)} of ${term(its)}, but ${shortfall(voters, 'voters', holders)}${outgoing}.`;
  },
  leaderLacks: (of) =>
    say`${node(of.node)} ${of.past ? 'led' : 'leads'} ${term(of.term)} without ${entry(of.index)} of ${term(of.entryTerm)}, which ${node(of.committedBy)} committed in ${term(of.commitTerm)}; it ${of.past ? 'had' : 'has'} ${of.has === null ? 'nothing' : say`an entry of ${term(of.has)}`} there.`,
  commitsOther: (of) =>
    say`${node(of.node)} commits ${formatEntry(of.entry)}, but ${node(of.other)} had committed ${formatEntry(of.otherEntry)} in ${term(of.commitTerm)}.`,
  appliesOther: (of) =>
    say`${node(of.node)} has applied ${formatEntry(of.entry)}, but ${node(of.other)} had committed ${formatEntry(of.otherEntry)}.`,
  appliesOutOfOrder: (of) =>
    say`${node(of.node)} applied entries from ${of.from} on, but its lastApplied was ${of.lastApplied}, so ${of.lastApplied + 1} was next.`,
  committedTwoWays: (of) =>
    say`The run begins with ${formatEntry(of.entry)} committed on ${node(of.node)} and ${formatEntry(of.otherEntry)} on ${node(of.other)}.`,
  dictsDiffer: (of) =>
    say`With everything up to ${of.lastApplied} applied, ${node(of.node)} has ${of.dict}, but ${node(of.other)} had ${of.otherDict}.`,
  otherEffect: (of) =>
    say`With everything up to ${of.index} applied, ${of.key} is ${json(of.has)} on ${node(of.node)}, but the committed entries make it ${formatValueMark(of.wanted)}.`,
  effectTwice: (of) =>
    say`${node(of.node)} has applied ${entry(of.index)}, a command that came again, and ${of.key} is ${json(of.has)} now: it took effect twice.`,

  fell: (of) => say`${node(of.node)}’s ${of.what} fell from ${of.from} to ${of.to}.`,
  matchFell: (of) => say`${node(of.node)}’s matchIndex for ${node(of.peer)} fell from ${of.from} to ${of.to} within ${term(of.term)}.`,
  memoryBehindDisk: (of) => say`${node(of.node)} is in ${term(of.term)} in memory, but its disk already holds ${term(of.diskTerm)}.`,
  indexesOutOfOrder: (of) =>
    say`${node(of.node)} breaks snapshotIndex ${of.snapshotIndex} ≤ lastApplied ${of.lastApplied} ≤ commitIndex ${of.commitIndex} ≤ last index ${of.lastIndex}.`,
  lastTermAboveOwn: (of) =>
    say`${node(of.node)}’s last entry ${of.lastIndex} has ${term(of.lastTerm)}, above its currentTerm ${of.currentTerm}.`,
  voteNotDurable: (of) => {
    const did = of.did === 'grants' ? say`granted ${node(of.peer)} its vote` : say`asked ${node(of.peer)} for its vote`;
    return say`${node(of.node)} ${did} in ${term(of.term)}, but its disk holds ${ballot(of.disk)}.`;
  },
  installedNotDurable: (of) =>
    say`${node(of.node)} said in ${term(of.term)} that it has everything up to ${of.index}, but ${describeDiskLack(of.disk, 'entries')}.`,
  acknowledgedNotDurable: (of) =>
    say`${node(of.node)} acknowledged entries up to ${of.index} in ${term(of.term)}, but ${describeDiskLack(of.disk, 'them')}.`,
  acknowledgedOther: (of) =>
    say`${node(of.node)} acknowledged ${entry(of.index)} of ${termOrNone(of.term)}, but its disk holds one of ${termOrNone(of.diskTerm)} there.`,
  acknowledgedAfterOther: (of) =>
    say`${node(of.node)} acknowledged entries up to ${of.matchIndex}, but ${entry(of.index)} is of ${term(of.term)} in memory and of ${term(of.diskTerm)} on its disk.`,

  snapshotMissing: (of) =>
    say`${node(of.node)}’s log begins after ${entry(of.index)} (${term(of.term)}), but it has ${of.has === null ? 'no snapshot' : say`a snapshot of ${of.has.index} (${term(of.has.term)})`}.`,
  snapshotOfUncommitted: (of) =>
    say`${node(of.node)}’s snapshot ends with ${entry(of.index)} of ${term(of.term)}, which ${of.committed === null ? 'nobody has committed' : say`${node(of.committed.node)} committed with ${term(of.committed.term)}`}.`,
  snapshotFollowedByOther: (of) =>
    say`Entry ${of.index} of ${term(of.term)} follows a snapshot that ends in ${term(of.snapshotTerm)} in ${node(of.node)}’s log, but followed an entry of ${term(of.otherPrevTerm)} ${elsewhere(of)}.`,
  snapshotsDiffer: (of) =>
    say`${node(of.node)}’s snapshot through ${of.index} holds something else than ${node(of.other)}’s (${of.hash} and ${of.otherHash}).`,
  snapshotHoldsOther: (of) =>
    say`${node(of.node)}’s snapshot through ${of.index} holds ${of.data}, but what is committed up to there makes ${of.wanted}.`,
  restoredOther: (of) => say`${node(of.node)} restored its snapshot through ${of.index}, but its ${of.key} is not as in the snapshot.`,

  twoChanges: (of) =>
    say`${node(of.node)}’s log holds configuration ${members(of.config)} at ${of.index} of ${term(of.term)}, while the one before, ${members(of.before.config)} at ${of.before.index}, is not committed.`,
  changedTooSoon: (of) =>
    say`${node(of.node)} appended configuration ${members(of.config)} at ${of.index} as leader of ${term(of.term)}, having committed nothing of that term: its last committed entry ${of.commitIndex} is of ${term(of.commitTerm)}.`,
  noVoter: (of) => say`${node(of.node)} appended a configuration without a voter at ${of.index}.`,
  quorumsApart: (of) =>
    say`${node(of.node)} appended configuration ${members(of.config)} at ${of.index} after ${members(of.before)}: a quorum of one need not meet a quorum of the other.`,
  goesByOther: (of) =>
    say`${node(of.node)} goes by configuration ${members(of.goesBy.config)} of ${entry(of.goesBy.index)}, but the latest in its log up to ${of.lastIndex} is ${members(of.latest.config)} of ${entry(of.latest.index)}.`,

  noOrder: describeNonLinearizable,
  answeredTwoWays: (of) =>
    say`Command ${of.seq} of ${of.client} was answered ${String(of.first)} first and ${String(of.then)} when it came again: it took effect twice.`,
};

/** Describes a violation exactly, with entries and data as JSON. Scenario files can compare this text in `expect`. */
export function describeViolationExactly(of: ViolationDetail): RichText {
  return buildSentenceForKind(sentences, of);
}

const shown: Record<WhereVoteWasSeen, string> = {
  memory: 'in memory',
  disk: 'on its disk',
  reply: 'in its reply',
  request: 'in its request',
};

/** Says where an entry was first seen: `in S2’s` log, or `there before` if it was in the same log. */
function elsewhere(of: { readonly node: NodeId; readonly other: NodeId }): RichText {
  return of.other === of.node ? ['there before'] : say`in ${node(of.other)}’s`;
}

function orNobody(ids: readonly NodeId[]): RichText {
  return ids.length === 0 ? ['nobody'] : nodeCommaList(ids);
}

/** Lists a configuration's voters: `S1, S2, S3`, or `S1, S2 with S2, S3` if it is joint. */
function members({ voters, votersOutgoing }: Pick<Configuration, 'voters' | 'votersOutgoing'>): RichText {
  const halves = joinTexts([nodeCommaList(votersOutgoing), nodeCommaList(voters)], ' with ');
  return halves.length === 0 ? ['nobody'] : halves;
}

/** Formats a term and a vote: `term 3 and a vote for S1`. */
function ballot({ term: its, votedFor }: TermAndVote): RichText {
  return say`${term(its)} and ${votedFor === null ? 'no vote' : say`a vote for ${node(votedFor)}`}`;
}

function termOrNone(number: number | null): RichText {
  return number === null ? ['no term'] : [term(number)];
}

/** Formats a whole entry: `3 (term 2, {"set":["x","7"]})`. */
function formatEntry({ index, term: its, command }: Pick<Entry, 'index' | 'term' | 'command'>): RichText {
  return say`${index} (${term(its)}, ${command === null ? 'no-op' : JSON.stringify(command)})`;
}

/** Describes a truncation: `S1’s log was cut at 3, having reached to 5`. */
function describeTruncation(of: {
  readonly node: NodeId;
  readonly where: 'log' | 'disk';
  readonly index: number;
  readonly lastIndex: number;
}): RichText {
  return say`${node(of.node)}’s ${of.where} was cut at ${of.index}, having reached to ${of.lastIndex}`;
}

/** Compares an entry's copies with a majority: `of 3 voters only 1 (S1) hold it on disk and 2 are needed`. */
function shortfall(voters: readonly NodeId[], called: string, holders: readonly NodeId[]): RichText {
  const needed = Math.floor(voters.length / 2) + 1;
  const held = voters.filter((id) => holders.includes(id));
  const only = held.length < needed ? 'only ' : '';
  return say`of ${voters.length} ${called} ${only}${held.length} (${held.length === 0 ? 'none' : nodeCommaList(held)}) hold it on disk and ${needed} are needed`;
}

function describeDiskLack(disk: UnpersistedAckDetail, entries: 'entries' | 'them'): RichText {
  switch (disk.is) {
    case 'earlier':
      return say`its disk is still in ${term(disk.term)}`;
    case 'shorter':
      return say`its disk holds ${entries} only up to ${disk.lastIndex}`;
    case 'other':
      return say`its disk holds an entry of ${term(disk.term)} there, and one of ${term(disk.committedTerm)} is committed`;
    default:
      return unreachable(disk);
  }
}

function json(value: DictValue | null): string {
  return JSON.stringify(value);
}

function formatValueMark(value: StoredValueSummary | null): string {
  if (value === null || typeof value === 'string') return json(value);
  return `a list of ${value.length} that ends with ${JSON.stringify(value.last)}`;
}

/**
 * Describes a linearizability violation: the result that no order explains, the values that the key could have had, and the
 * concurrent operations.
 */
function describeNonLinearizable({ key, operation, answer, operations, states, open }: LinearizabilityEvidence): RichText {
  const prefix = operations === 1 ? `the only operation on ${key}` : `the first ${operations} operations on ${key}`;
  const meanwhile = open.length === 0 ? '' : say`, even with ${listFew(open.map(describeOperation), 'and')} still open`;
  if (answer === null) {
    return say`${describeOperation(operation)} was refused, but without it no order of ${prefix} gives the replies that clients have had${meanwhile}.`;
  }
  const held = [...new Set(states.map(formatKeyState))].sort().map((text) => [text]);
  const gave = 'found' in answer ? formatKeyState(answer.found) : returned(operation.call, answer.returned);
  const reason = operations === 1 ? '' : `no order of ${prefix} gives that: `;
  return say`${describeOperation(operation)} answered ${gave}, but ${reason}${key} could only be ${listFew(held, 'or')}${meanwhile}.`;
}

/** Formats an operation and its origin: `set “7” (request 3 to S1)`. */
function describeOperation({ call, by }: KeyOperationWithOrigin): RichText {
  const who = 'request' in by ? say`request ${by.request} to ${node(by.to)}` : say`${entry(by.entry)} of ${term(by.term)}`;
  return say`${formatCall(call)} (${who})`;
}

function formatCall(call: KeyOperationWithOrigin['call']): string {
  if ('read' in call) return 'read';
  if ('set' in call) return `set ${quoted(call.set[1])}`;
  if ('delete' in call) return 'delete';
  if ('append' in call) return `append ${quoted(call.append[1])}`;
  const [, expected, next] = call.cas;
  return `compare-and-set ${expected === null ? 'absent' : quoted(expected)} → ${quoted(next)}`;
}

function returned(call: DictCommand | { readonly read: string }, answer: string | number | boolean | null): string {
  return answer === null && 'set' in call ? 'done' : String(answer);
}

function formatKeyState(state: KeyContentSummary): string {
  if ('absent' in state) return 'absent';
  if ('text' in state) return quoted(state.text);
  return state.items === 1 ? 'a list of 1 item' : `a list of ${state.items} items`;
}

const MAX_LISTED_ITEMS = 4;
const MAX_QUOTED_LENGTH = 24;

/** Lists items with a conjunction, as in `a, b or c`. Of more than four items, three are named and the rest are counted. */
function listFew(items: readonly RichText[], link: string): RichText {
  const shown =
    items.length > MAX_LISTED_ITEMS ? [...items.slice(0, MAX_LISTED_ITEMS - 1), [`${items.length - MAX_LISTED_ITEMS + 1} others`]] : items;
  const last = shown.at(-1) ?? ['nothing'];
  return shown.length < 2 ? last : say`${joinTexts(shown.slice(0, -1), ', ')} ${link} ${last}`;
}

/** Quotes a text, truncating it so that the sentence stays readable. */
function quoted(text: string): string {
  return `“${text.length > MAX_QUOTED_LENGTH ? `${text.slice(0, MAX_QUOTED_LENGTH - 1)}…` : text}”`;
}

// Explains a violation in plain words for the page, showing entries and data as `x = 1` instead of JSON. Falls back to
// `describeViolationExactly` for the kinds that have no plainer wording.

export function explainInvariantViolation(of: ViolationDetail): RichText {
  switch (of.kind) {
    case 'commitsOther':
    case 'appliesOther':
      return say`${capitalEntry(of.entry.index)} is ${contrast(of.entry, of.otherEntry)} on ${node(of.node)} and ${contrast(of.otherEntry, of.entry)} on ${node(of.other)}, and both have committed it.`;
    case 'committedTwoWays':
      return say`The run begins with ${entry(of.entry.index)} committed as ${contrast(of.entry, of.otherEntry)} on ${node(of.node)} and as ${contrast(of.otherEntry, of.entry)} on ${node(of.other)}.`;
    case 'entriesDiffer':
      return say`${capitalEntry(of.entry.index)} from ${term(of.entry.term)} is ${plainCommand(of.entry.command)} on ${node(of.node)} and ${plainCommand(of.otherEntry.command)} on ${node(of.other)}.`;
    case 'dictsDiffer':
      return say`${node(of.node)} and ${node(of.other)} have applied the same entries, up to ${of.lastApplied}. But ${describeFirstDifference(of.dict, of.otherDict, of.node, of.other)}`;
    case 'otherEffect':
      return say`${node(of.node)} has applied up to ${entry(of.index)}, so the key “${of.key}” should hold ${wanted(of.wanted)}. It holds ${held(of.has)}.`;
    case 'effectTwice':
      return say`The command in ${entry(of.index)} arrived twice, and ${node(of.node)} applied it twice: the key “${of.key}” now holds ${held(of.has)}.`;
    case 'snapshotHoldsOther':
      return say`${node(of.node)}’s snapshot up to ${entry(of.index)} doesn’t match the committed entries.`;
    case 'electedWithoutQuorum':
      return say`${node(of.node)} became leader of ${term(of.term)} without a majority: ${of.voters.length === 0 ? 'no node' : say`only ${nodes(of.voters)}`} voted for it.`;
    case 'secondLeader':
      return say`${node(of.first)} and ${node(of.node)} were both elected leader of ${term(of.term)}.`;
    case 'secondVote':
      if (of.shown === 'disk')
        return say`${node(of.node)} voted for ${node(of.first)} in ${term(of.term)}, but its disk now records a vote for ${node(of.second)} in that term.`;
      return say`${node(of.node)} voted twice in ${term(of.term)}: first for ${node(of.first)}, and now for ${node(of.second)}.`;
    case 'commitsOfOldTerm':
      return say`${node(of.node)} leads ${term(of.currentTerm)}, but committed ${entry(of.index)} from ${term(of.term)} by counting its copies.`;
    case 'leaderLacks':
      return say`${node(of.node)} ${of.past ? 'led' : 'leads'} ${term(of.term)} without ${entry(of.index)} from ${term(of.entryTerm)}, which ${node(of.committedBy)} committed in ${term(of.commitTerm)}.`;
    case 'cutCommitted':
      return explainDeletedCommit(of);
    case 'cutBelowCommitIndex':
      return say`${node(of.node)} deleted ${entry(of.index)} from its ${of.where}, though it had committed entries up to ${of.commitIndex}.`;
    case 'changedTooSoon':
      return say`${node(of.node)} changed the members with ${entry(of.index)}, before it had committed an entry from its own ${term(of.term)}.`;
    default:
      return explainReplicationViolation(of);
  }
}

function explainReplicationViolation(of: ViolationDetail): RichText {
  switch (of.kind) {
    case 'commitsWithoutQuorum': {
      if (of.votersOutgoing.length > 0) break;
      const copies = of.voters.filter((id) => of.holders.includes(id));
      const among = copies.length < of.holders.length ? 'of the voters, ' : '';
      return say`${node(of.node)} committed ${entry(of.index)} without a majority: ${among}${copies.length === 0 ? 'no node' : say`only ${nodes(copies)}`} had it on disk at that moment.`;
    }
    case 'entriesBeforeDiffer':
      if (of.other === of.node) break;
      return say`${node(of.node)} and ${node(of.other)} share ${entry(of.index)} from ${term(of.term)}, but the entry before it is from ${term(of.prevTerm)} on ${node(of.node)} and from ${term(of.otherPrevTerm)} on ${node(of.other)}.`;
    case 'matchBeyondDisk':
    case 'matchOfOtherTerm':
      return say`${node(of.node)}’s matchIndex for ${node(of.peer)} reached ${of.matchIndex}, but ${lacksEntry(of)}.`;
    case 'voteNotDurable':
      return of.did === 'grants'
        ? say`${node(of.node)} voted for ${node(of.peer)} in ${term(of.term)} without having saved that vote.`
        : say`${node(of.node)} asked for votes in ${term(of.term)} without having saved ${of.disk.term < of.term ? 'that term or ' : ''}a vote for itself.`;
    case 'acknowledgedNotDurable':
    case 'installedNotDurable':
      if (of.disk.is !== 'shorter') break;
      return say`${node(of.node)} acknowledged ${entry(of.index)}, but ${logOnDisk('its', of.disk.lastIndex)}.`;
    case 'acknowledgedOther':
      if (of.term !== null) break;
      return say`${node(of.node)} acknowledged ${entry(of.index)}, but its own log has no ${entry(of.index)}.`;
    case 'cutIntoSnapshot':
      return say`${node(of.node)} deleted ${entry(of.index)}, which is committed and part of its snapshot.`;
    case 'leadsWithoutOwnVote':
      return say`${node(of.node)} leads ${term(of.term)}, but ${of.votedFor === null ? 'has no vote' : say`voted for ${node(of.votedFor)}`} in that term.`;
    case 'wonAndDoesNotLead':
      return say`${node(of.node)} got the votes of a majority in ${term(of.term)}, but didn’t become leader.`;
    default:
  }
  return explainStateViolation(of);
}

function explainStateViolation(of: ViolationDetail): RichText {
  switch (of.kind) {
    case 'indexesOutOfOrder':
      return explainIndexOrder(of);
    case 'goesByOther':
      return say`${node(of.node)} uses the voters ${members(of.goesBy.config)} from ${configOrigin(of.goesBy.index)}, but should use ${members(of.latest.config)} from ${configOrigin(of.latest.index)}.`;
    case 'restoredOther':
      return say`${node(of.node)} loaded its snapshot up to ${entry(of.index)}, but its data differs from the snapshot in the key “${of.key}”.`;
    case 'noOrder':
      return explainWrongRead(of) ?? describeViolationExactly(of);
    default:
      return describeViolationExactly(of);
  }
}

function explainDeletedCommit(of: Extract<ViolationDetail, { kind: 'cutCommitted' }>): RichText {
  const { index, other, commitTerm } = of.rewrite?.lost ?? of;
  const again = of.rewrite?.lost === null ? ' before writing it again' : '';
  return say`${node(of.node)} deleted ${entry(index)} from its ${of.where}${again}, but ${node(other)} had committed that entry in ${term(commitTerm)}.`;
}

function explainIndexOrder(of: Extract<ViolationDetail, { kind: 'indexesOutOfOrder' }>): RichText {
  const who = node(of.node);
  if (of.isUncommitted) return say`${who} applied ${entry(of.lastApplied)}, which isn’t committed: its commitIndex is ${of.commitIndex}.`;
  if (of.commitIndex > of.lastIndex)
    return say`${who}’s commitIndex is ${of.commitIndex}, but its log ${of.lastIndex === 0 ? 'is empty' : say`ends with ${entry(of.lastIndex)}`}.`;
  if (of.lastApplied > of.commitIndex)
    return say`${who}’s lastApplied is ${of.lastApplied}, but its commitIndex is only ${of.commitIndex}.`;
  return say`${who}’s snapshot ends at index ${of.snapshotIndex}, but its lastApplied is only ${of.lastApplied}.`;
}

function configOrigin(index: number): RichText {
  return [index === 0 ? 'the start of the run' : entry(index)];
}

/** Returns null unless the operation is a read with no other operation open, and its result can be told from the possible ones. */
function explainWrongRead({ key, operation: { by }, answer, states, open }: LinearizabilityEvidence): RichText | null {
  if (answer === null || !('found' in answer) || !('request' in by) || open.length > 0) return null;
  const format = (state: KeyContentSummary) => ('absent' in state ? 'no value' : formatKeyState(state));
  const possible = [...new Set(states.map(format))].sort();
  if (possible.includes(format(answer.found))) return null;
  const wanted = listFew(
    possible.map((text) => [text]),
    'or',
  );
  return say`A read of ${key} from ${node(by.to)} (request ${by.request}) returned ${format(answer.found)}, but should have returned ${wanted}.`;
}

function lacksEntry(of: Extract<ViolationDetail, { kind: 'matchBeyondDisk' | 'matchOfOtherTerm' }>): RichText {
  if (of.kind === 'matchBeyondDisk') return logOnDisk(say`${node(of.peer)}’s`, of.lastIndex);
  if (of.ownTerm === null) return say`its own log has no ${entry(of.matchIndex)}`;
  return say`${node(of.peer)} has ${of.peerTerm === null ? 'no' : 'a different'} ${entry(of.matchIndex)} on disk`;
}

function logOnDisk(whose: RichText | string, lastIndex: number): RichText {
  return say`${whose} log on disk ${lastIndex === 0 ? 'is empty' : say`ends with ${entry(lastIndex)}`}`;
}

function capitalEntry(index: number): ReturnType<typeof entry> {
  return { ...entry(index), text: `Entry ${index}` };
}

/** Describes an entry by its command, or by its term if the other entry's command reads the same. */
function contrast(own: Entry, other: Entry): RichText {
  const command = plainCommand(own.command);
  return command === plainCommand(other.command) && own.term !== other.term ? say`from ${term(own.term)}` : [command];
}

/** Formats a command plainly: `x = 1`, `“delete x”`, `an empty entry`. */
function plainCommand(command: Command): string {
  if (command === null) return 'an empty entry';
  return 'set' in command ? formatLogEntryCommand({ set: command.set }) : `“${truncateText(formatLogEntryCommand(command))}”`;
}

function held(value: DictValue | null | undefined): string {
  if (value === null || value === undefined) return 'nothing';
  if (typeof value === 'string') return value;
  return value.length > MAX_LISTED_ITEMS ? wanted({ length: value.length, last: value.at(-1) }) : truncateText(value.join(', '));
}

function wanted(mark: Extract<ViolationDetail, { kind: 'otherEffect' }>['wanted']): string {
  if (mark === null || typeof mark === 'string') return held(mark);
  const last = truncateText(mark.last ?? 'nothing');
  return mark.length < 2 ? last : `${mark.length} items, ending with ${last}`;
}

/** Describes the first key whose value differs between two nodes. Each dictionary is a JSON list of key-value pairs. */
function describeFirstDifference(dict: string, otherDict: string, id: string, other: string): RichText {
  const read = (text: string) => new Map(JSON.parse(text) as [string, DictValue][]);
  const [mine, theirs] = [read(dict), read(otherDict)];
  const key = [...mine.keys(), ...theirs.keys()].find((each) => json(mine.get(each) ?? null) !== json(theirs.get(each) ?? null));
  return key === undefined
    ? ['their data differs.']
    : say`${key} holds ${held(mine.get(key))} on ${node(id)} and ${held(theirs.get(key))} on ${node(other)}.`;
}

/** Explains a violation, and names any earlier steps that Raft isn't meant to survive. */
export function explainViolationInRun({ detail, brokenAssumptions }: Pick<Violation, 'detail' | 'brokenAssumptions'>): RichText {
  const text = explainInvariantViolation(detail);
  return brokenAssumptions ? say`${text}${describeBrokenAssumptions(brokenAssumptions)}` : text;
}
