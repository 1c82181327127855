// Explains why something was refused or failed: a run command, a client's request, or a run that reached a limit.

import { formatWithCommas } from '../../base/numberFormat.ts';
import type { RequestFailureReason } from '../../raft/failureReasons.ts';
import type { RefusalOrErrorMessage, EngineRefusalReason, ClientRequestRefusal } from '../../session/contract/refusalReason.ts';
import type { InvalidSettingName } from '../../trace/command.ts';
import type { StepUnit } from '../../trace/stepUnit.ts';
import { plainText, say, type SentenceBuildersByKind, type RichText, buildSentenceForKind } from '../text.ts';
import { capitalize, entry, node, formatTimelinePosition, nodeCommaList, term } from './nouns.ts';
import { fatalErrorWords } from './failure.ts';

const settings: Record<InvalidSettingName, string> = {
  delay: 'a delay',
  pauses: 'the time of pauses',
  busy: 'the share of other programs',
  clockRate: 'a clock rate',
  advance: 'an advance',
  fsync: 'the fsync delay',
  latency: 'the latency',
  loss: 'loss',
  duplicate: 'duplication',
  apply: 'the time to apply an entry',
  clientRest: 'the client’s rest',
  clientLatency: 'the client’s latency',
  clientTimeout: 'a client’s time-out',
  clientLoss: 'a client’s loss',
};

const features = {
  members: 'change the members',
  replace: 'change the members, so no node can be replaced. For an empty disk, wipe the node and restart it',
  recover: 'change the members, and recovery forces a new list of members',
  transfer: 'hand over leadership',
  reads: 'read that way. Read through the log',
  slowApply: 'be made to apply slowly. It applies its entries itself',
  snapshots: 'use snapshots. It has no onSnapshot',
};

const statuses = { paused: 'frozen', down: 'down' };

const parts = { key: 'key', value: 'value', expectedValue: 'expected value', newValue: 'new value' };

/** The start of the message for a step forward that found nothing, for each step unit. */
const noneAhead: Record<StepUnit, string> = {
  auto: 'Nothing happens',
  event: 'Nothing happens',
  decision: 'Nothing is decided',
  commit: 'Nothing is committed',
  election: 'No leader is elected',
  term: 'No term begins',
  violation: 'No property is violated',
};

const sentences: SentenceBuildersByKind<EngineRefusalReason> = {
  unknownNode: (of) => say`There is no node ${of.node} here; the nodes are ${nodeCommaList(of.known)}.`,
  isAlready: (of) => say`${node(of.node)} is ${statuses[of.status]} already.`,
  isNot: (of) => say`${node(of.node)} is not ${statuses[of.status]}.`,
  notUp: (of) => say`${node(of.node)} is ${statuses[of.status]}; it has to be up for that.`,
  unknownBackup: (of) => say`There is no backup named “${of.name}”.`,
  tooFewWrites: (of) => say`${node(of.node)} can lose ${of.most === 0 ? 'none' : `at most ${of.most}`} of its writes.`,
  writesNothing: (of) => say`${node(of.node)} is writing nothing.`,
  nothingWaits: (of) =>
    of.length === 0
      ? say`Nothing waits in ${node(of.node)}’s inbox.`
      : say`${node(of.node)}’s inbox holds no more than ${of.length}, so nothing is at ${of.nth}.`,
  notApplied: (of) =>
    say`${node(of.node)} has applied entries up to ${of.lastApplied} only; a snapshot can’t reach ${of.index}, as what isn’t committed may still change (P7).`,
  nothingToCompact: (of) =>
    of.snapshotIndex === 0
      ? say`${node(of.node)} has applied nothing yet, so there is nothing to snapshot (P7).`
      : say`${node(of.node)}’s snapshot reaches ${of.snapshotIndex} already; one through ${of.index} would save nothing more (P7).`,
  noCode: () => say`This run has no code of its own to change.`,
  notInCode: (of) => say`${node(of.node)} runs code that can’t ${features[of.feature]}.`,
  nodeExists: (of) => say`There is a node ${node(of.node)} already; a new one needs another name.`,
  clusterFull: (of) => say`A cluster has at most ${of.most} nodes, and all of them are there.`,
  nameLength: (of) => say`A ${of.of}’s name has 1 to ${of.most} characters, not ${of.length}.`,

  manualMode: () => say`In manual mode nothing happens on its own, so there are no automatic clients or slow nodes.`,
  clientsFull: (of) => say`${of.most} automatic clients is the most that a run can have.`,
  unknownClient: (of) => say`There is no client ${of.client} here.`,
  clientStopped: (of) => say`${of.client} has stopped already.`,
  clientWithoutTime: () =>
    say`A client has to rest, or its messages have to take time, for a microsecond at least: otherwise time would never advance.`,

  inTwoGroups: (of) => say`${node(of.node)} is in two groups; a node can be in one.`,
  linkToItself: (of) => say`${node(of.node)} has no link to itself.`,
  notInFlight: (of) => say`Message ${of.message} is not in flight any more.`,

  belowLeast: (of) => say`${capitalize(settings[of.setting])} has to be a number of at least ${of.least}, not ${of.value}.`,
  noRange: (of) => say`${capitalize(settings[of.setting])} has to be a range from low to high in ms, not ${of.low} to ${of.high}.`,
  noProbability: (of) => say`${capitalize(settings[of.setting])} has to be a probability from 0 to 1, not ${of.value}.`,

  emptyKey: () => say`The key is empty; give it a name, such as x.`,
  tooLong: (of) =>
    say`The ${parts[of.part]} is ${formatWithCommas(of.length)} characters long; at most ${formatWithCommas(of.most)} are allowed.`,

  timeStandsStill: (of) => say`Virtual time is stuck at ${of.now} ms: ${of.events} events have followed one another in that one moment.`,
  tooManyRequests: (of) => say`Clients have sent more than ${of.most} requests by ${of.now} ms, and a run can’t hold more.`,
  tooManyInFlight: (of) => say`${of.inFlight} messages are in flight at ${of.now} ms; a run has at most ${of.most} at once.`,

  document: (of) => [of.defect],
  keptByNewer: () => say`A newer version of this page saved this run. Reload the page to open it.`,
  notMade: (of) => say`This run can’t be replayed: ${of.error}.`,
  codeStuck: () =>
    say`The code didn’t come back for a second, so the page ended it. Look for a regular expression or a list that grows without end.`,
  codeNotRun: () => say`This run has code of its own, and you chose not to run that.`,
  sandboxFailed: (of) => [describeSandboxError(of.error)],
  downloadFailed: () => [fatalErrorWords.missing],
  atRest: () => say`Nothing more will happen on its own. Restart a node or send a command.`,
  noneAhead: (of) =>
    say`${noneAhead[of.grain]} ${of.until === null ? 'before the run comes to rest' : `before ${formatTimelinePosition('time', of.until)}, where the search stopped`}. You haven’t moved.`,
  unknownBranch: (of) => say`There is no branch ${of.branch}.`,
  notYet: (of) => say`Event ${of.event} hasn’t happened yet.`,
  longSchedule: (of) => say`The run has ${of.events} events up to here, and a schedule can hold at most ${of.most}. Go back in time first.`,
  noSuchMessage: (of) => say`No ${of.type} of ${term(of.term)} is on its way from ${node(of.from)} to ${node(of.to)}.`,
  messageGone: (of) => say`Message ${of.message} is not in flight.`,
};

/**
 * Explains why a node refuses a request, citing the rule's source: `S1 refuses (paper §6, dissertation §4.1): S1 has another
 * change under way; one at a time.`
 */
export function describeRequestRefusal({ node: id, reason, section }: ClientRequestRefusal): RichText {
  const why = reason === null ? 'it doesn’t say why' : describeRequestFailure(reason);
  const hadStarted = ['targetTooSlow', 'targetLeft', 'tooFarBehind', 'silent'].includes(reason?.kind ?? '');
  return say`${node(id)} ${hadStarted ? 'gives up' : 'refuses'}${section === null ? '' : ` (${section.replaceAll(/P(?=\d)/g, 'paper §').replaceAll(/T(?=\d)/g, 'dissertation §')})`}: ${why}.`;
}

/** Explains in full sentences why a command or operation was refused. */
export function describeCommandRefusal(of: EngineRefusalReason): RichText {
  return buildSentenceForKind(sentences, of);
}

/** Formats the reason for a failure, for use after a colon. A reason that is already a string is returned unchanged. */
export function formatFailureReason(why: RefusalOrErrorMessage): string {
  return typeof why === 'string' ? why : plainText(describeCommandRefusal(why));
}

// Reasons why a client's request failed, each as a clause: `S2 is not the leader; ask S5` (paper §8).

const clauses: SentenceBuildersByKind<RequestFailureReason> = {
  notLeader: (of) => say`${node(of.node)} is not the leader; ${of.leader === null ? 'it knows of none' : say`ask ${node(of.leader)}`}`,
  handsOver: (of) => say`${node(of.node)} is handing over leadership to ${node(of.target)}`,

  leadsAlready: (of) => say`${node(of.node)} leads already; a transfer goes to another voter`,
  targetLearns: (of) => say`${node(of.target)} is a learner and can’t lead; a transfer goes to a voter`,
  targetHasNoVote: (of) => say`${node(of.target)} is no voter of ${node(of.node)}’s configuration; a transfer goes to a voter`,
  handsOverAlready: (of) => say`${node(of.node)} is handing over to ${node(of.target)} already`,
  targetLeft: (of) => say`${node(of.target)} is no voter of ${node(of.node)}’s configuration any more`,
  targetTooSlow: (of) => say`${node(of.target)} did not lead within ${of.timeoutMs} ms, as far as ${node(of.node)} knows`,
  noLeaderSince: (of) => say`${node(of.node)} stopped leading and has heard of no leader since; ${node(of.target)} may lead`,
  anotherLeads: (of) =>
    say`${node(of.leader)} leads ${term(of.term)}, not ${node(of.target)}${of.between ? ', which may have led before it' : ''}`,

  needsVoter: () => say`a configuration needs at least one voter`,
  namedTwice: (of) => say`${node(of.member)} is named twice; a member votes or learns, once`,
  ownTermUncommitted: (of) =>
    say`${node(of.node)} has committed nothing of its ${term(of.currentTerm)} yet (its last committed entry is of ${term(of.commitTerm)})`,
  changeUnderWay: (of) => say`${node(of.node)} has another change under way; one at a time`,
  severalVoters: (of) =>
    say`this changes ${of.moved.length} voters (${nodeCommaList(of.moved)}); without joint consensus it is one at a time`,
  tooFarBehind: (of) => say`${nodeCommaList(of.joining)} did not come near enough in ${of.rounds} rounds; the cluster stays as it is`,
  silent: (of) =>
    say`${node(of.peer)} has not answered for ${of.timeoutMs} ms and is at ${entry(of.matchIndex)} of ${of.lastIndex}; the cluster stays as it is`,

  sessionExpired: (of) => say`the session of ${of.client} has expired; nobody can tell whether this is a retry`,
  sequencePassed: (of) => say`command ${of.seq} of ${of.client} came after its command ${of.lastSeq}; what it returned is not kept`,

  leadLostBeforeApplied: (of) => say`${node(of.node)} stopped leading before ${entry(of.index)} was applied; it may still commit`,
  leadLostBeforeChange: (of) => say`${node(of.node)} stopped leading before the change was committed; it may still commit`,
  readIndexRefused: (of) => say`${node(of.node)} asked ${node(of.asked)} for the read index, but that node no longer leads`,
  readIndexTimedOut: (of) => say`${node(of.node)} asked ${node(of.asked)} for the read index, and got no reply in time`,
  leadLostBeforeRead: (of) => say`${node(of.node)} stopped leading before the read was confirmed`,
  down: (of) => say`${node(of.node)} is down`,
  crashed: (of) => say`${node(of.node)} crashed before it could answer; the command may still commit`,
  stopped: (of) => say`${node(of.node)} stopped: ${of.error}`,
};

/** Explains in a clause why a client's request failed. */
export function describeRequestFailure(reason: RequestFailureReason): RichText {
  return buildSentenceForKind(clauses, reason);
}

/** Reports a failure of the sandbox itself. A stack trace after the error's first line is left out. */
export function describeSandboxError(error: string): string {
  return `The sandbox that runs the code failed: ${error.replace(/\.?(\n.*)?$/s, '')}.`;
}
