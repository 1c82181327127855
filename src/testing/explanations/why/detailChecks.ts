/** Verifies the details shown beside a "Why?" explanation: its named values, its remarks and its chain of causes. */
import { paperRules, type Rules } from '../../../raft/rules.ts';
import type {
  ExplanationEvidenceLine,
  ExplanationValueComparison,
  SupportingEvidenceLine,
  SupportingEvidenceKind,
  SingleEvidenceValue,
} from '../../../session/facts/why/check.ts';
import type { CauseChainStep, ExplanationRemark, Explanation, WhyQuestion } from '../../../session/facts/why/whyQuestions.ts';
import type { Configuration, NodeId } from '../../../raft/types.ts';
import type { DryRunResult, DryRunNodeState } from '../../../session/contract/dryRun.ts';
import type { RequestRecord } from '../../../trace/event.ts';
import type { VoteCount } from '../../../session/facts/entryCopies.ts';
import type { TruthByClaim } from './claims.ts';
import { matchesWhatIfPrediction, isSameJson, actualNodeState } from './whatIfChecks.ts';
import { knownMatchIndex } from './memberChecks.ts';
import type { SimulationGroundTruth } from './simulationGroundTruth.ts';
import { hasOmitted } from './omissionChecks.ts';

type FactVerifier = (fact: SupportingEvidenceLine, now: SimulationGroundTruth, about: WhyQuestion) => boolean;

/** Returns the left side of a comparison, or the value itself if it isn't one. */
function leftOperand({ value }: SupportingEvidenceLine): SingleEvidenceValue {
  return typeof value === 'object' && value !== null && 'left' in value ? value.left : (value as SingleEvidenceValue);
}

function rightOperand({ value }: SupportingEvidenceLine): SingleEvidenceValue {
  return (value as ExplanationValueComparison).right;
}

function nodeOf(about: WhyQuestion): NodeId {
  return 'dryRun' in about ? about.dryRun.before.node : (about as { readonly node: NodeId }).node;
}

/** Checks a tally: in each voter set, the stated number of voters must satisfy `is`, and the stated majority must be that of `rules`. */
function isTallyCorrect({ value }: SupportingEvidenceLine, rules: Rules, is: (id: NodeId) => boolean): boolean {
  return (value as VoteCount).halves.every(
    ({ voters, have, majority }) => have === voters.filter(is).length && majority === rules.quorumSize(voters.length),
  );
}

/** Builds the check for a before-and-after value of a what-if. `checkWhatIfPrediction` verifies that the predicted state really results. */
const checkBeforeAndAfter =
  (of: (state: DryRunNodeState) => SingleEvidenceValue): FactVerifier =>
  (fact, now, about) =>
    'dryRun' in about &&
    isSameJson(leftOperand(fact), of(actualNodeState(now, nodeOf(about)))) &&
    isSameJson(rightOperand(fact), of(about.dryRun.after));

const ofLeader = (about: WhyQuestion): NodeId => ('leader' in about && typeof about.leader === 'string' ? about.leader : nodeOf(about));

const facts: { readonly [F in SupportingEvidenceKind]: FactVerifier } = {
  role: checkBeforeAndAfter(({ status, role }) => ({ role: status === 'down' ? 'down' : role })),
  currentTerm: checkBeforeAndAfter(({ term }) => term),
  votedFor: checkBeforeAndAfter(({ votedFor }) => (votedFor === null ? null : { nodes: [votedFor] })),
  logEnd: checkBeforeAndAfter(({ lastIndex }) => lastIndex),
  commitIndex: checkBeforeAndAfter(({ commitIndex }) => commitIndex),
  reached: (fact, now) => isTallyCorrect(fact, now.rulesOf(fact.of as NodeId), (id) => now.canTalk(fact.of as NodeId, id)),
  notBeyond: (fact, now, about) =>
    isTallyCorrect(
      fact,
      now.rulesOf(nodeOf(about)),
      (id) => now.slots.some((slot) => slot.id === id) && now.term(id) <= now.term(nodeOf(about)),
    ),
  wouldVote: (fact, now) => {
    const id = fact.of as NodeId;
    const end = (of: NodeId) => (now.termAt(of, now.last(of)) ?? 0) * 1e6 + now.last(of);
    return isTallyCorrect(fact, now.rulesOf(id), (voter) => now.canTalk(id, voter) && end(voter) <= end(id));
  },
  commitIndexes: (fact, now, about) =>
    leftOperand(fact) === now.memory(nodeOf(about)).commitIndex && rightOperand(fact) === now.memory(ofLeader(about)).commitIndex,
  nextIndex: (fact, now, about) => fact.value === now.memory(ofLeader(about)).progress?.[fact.of as NodeId]?.nextIndex,
  matchIndex: (fact, now, about) => fact.value === now.memory(ofLeader(about)).progress?.[fact.of as NodeId]?.matchIndex,
  copies: (fact, now, about) => {
    const index = fact.of as number;
    const term = now.termAt(nodeOf(about), index);
    // A compacted entry was committed and this one isn't, so a snapshot doesn't count as a copy.
    const held = (id: NodeId): boolean => index > now.log(id).snapshotIndex && now.termAt(id, index) === term;
    if (about.kind === 'waits' || about.kind === 'joint')
      return isTallyCorrect(fact, now.rulesOf(ofLeader(about)), (id) => knownMatchIndex(now, ofLeader(about), id) >= index);
    if (about.kind !== 'unsure') return isTallyCorrect(fact, paperRules, held);
    const holders = now.slots.filter(({ id }) => now.has(id, index, term));
    return leftOperand(fact) === holders.length;
  },
  copiesThen: (fact, now, about) =>
    Number(leftOperand(fact)) >= Number(rightOperand(fact)) &&
    now.run.hasNote(
      now.at,
      'commitAdvanced',
      ({ from, to, copies }) =>
        'index' in about && about.index !== null && from < about.index && about.index <= to && copies === leftOperand(fact),
    ),
  entryTerm: (fact, now, about) =>
    JSON.stringify([leftOperand(fact), rightOperand(fact)]) ===
    JSON.stringify([now.termAt(ofLeader(about), fact.of as number), now.term(ofLeader(about))]),
  members: (fact, now) => now.slots.some(({ node }) => node === null || sameMembers(node.config, fact)),
  requestedMembers: (fact, now) =>
    now.slots.some(
      ({ node }) => node?.change && sameMembers({ voters: node.change.voters, votersOutgoing: [], learners: node.change.learners }, fact),
    ),
  goesBy: (fact, now, about) => sameMembers(now.memory(nodeOf(about)).config, fact),
  inForceOn: ({ value }, now, about) => {
    const at = 'index' in about ? about.index : null;
    const { nodes } = value as { readonly nodes: readonly NodeId[] };
    return now.slots.every(
      ({ id, node }) => nodes.includes(id) === (node?.configIndex === at && now.termAt(id, at ?? 0) === now.termAt(nodeOf(about), at ?? 0)),
    );
  },
  unsent: (fact, now, about) => fact.value === now.slot(nodeOf(about)).writes.reduce((sum, { gated }) => sum + gated.length, 0),
  unknown: (fact, now, about) => fact.value === unanswered(now, nodeOf(about)).filter(({ op }) => op !== 'read').length,
  unread: (fact, now, about) => fact.value === unanswered(now, nodeOf(about)).filter(({ op }) => op === 'read').length,
  leadsThen: ({ value }, now, about) =>
    (value as { readonly nodes: readonly NodeId[] }).nodes.every(
      (id) => id !== nodeOf(about) && now.isUp(id) && now.memory(id).role === 'leader',
    ),
};

/** Returns the pending client requests that were sent to this node. */
function unanswered({ simulation }: SimulationGroundTruth, node: NodeId): readonly RequestRecord[] {
  return simulation.requests.filter(({ to, status }) => to === node && status === 'pending');
}

function sameMembers(config: Configuration | undefined, { value }: SupportingEvidenceLine): boolean {
  return JSON.stringify(config) === JSON.stringify((value as { readonly config: Configuration }).config);
}

/** Checks whether a displayed comparison is true for its operator. */
function isComparisonTrue({ left, is, right }: ExplanationValueComparison): boolean {
  const order = is === '→' || is === '=' || is === '≠' ? 0 : compareOperands(left, right);
  return {
    '<': order < 0,
    '=': isSameJson(left, right),
    '>': order > 0,
    '≤': order <= 0,
    '≥': order >= 0,
    '≠': !isSameJson(left, right),
    '→': !isSameJson(left, right),
  }[is];
}

/** Orders two operands. Log positions compare by term first and then by index (paper §5.4.1). */
function compareOperands(left: SingleEvidenceValue, right: SingleEvidenceValue): number {
  const [[a, lower = 0], [b, upper = 0]] = [numbersOf(left), numbersOf(right)];
  return a === b ? lower - upper : a - b;
}

function numbersOf(of: SingleEvidenceValue): readonly [number, number?] {
  if (typeof of === 'number') return [of];
  if (of !== null && 'term' in of) return [of.term, of.at ?? 0];
  return of !== null && 'ms' in of ? [of.ms] : [NaN];
}

function checkHolds(check: ExplanationEvidenceLine, now: SimulationGroundTruth, about: WhyQuestion): boolean {
  const { value } = check;
  if (typeof value === 'object' && value !== null && 'left' in value && !isComparisonTrue(value)) return false;
  return !('fact' in check) || facts[check.fact](check, now, about);
}

const remarks: {
  readonly [K in ExplanationRemark['kind']]: (
    remark: Extract<ExplanationRemark, { kind: K }>,
    now: SimulationGroundTruth,
    about: WhyQuestion,
  ) => boolean;
} = {
  inForce: ({ nodes }, now, about) => nodes.every((id) => 'index' in about && now.memory(id).configIndex === about.index),
  omission: ({ node, omission }, now) => hasOmitted(now, node, omission),
  otherLeaders: ({ nodes, term }, now) => nodes.every((id) => now.leads(id, term)),
  splitVote: ({ term, nodes }, now) =>
    nodes.every((id) => now.memory(id).role === 'candidate' && now.term(id) === term) &&
    now.run.after(0, (_, state) => state?.role === 'leader' && state.term === term, now.run.lastEventBeforeRepair(now.at)) === null,
  slowDisks: ({ nodes, timeoutMs }, now) =>
    nodes.every((id) => (now.slot(id).slow?.settings.fsyncMs ?? now.simulation.conditions.disk.fsyncMs)[0] > timeoutMs),
  followOldLeader: ({ nodes, leader, term }, now) =>
    now.leads(leader, term) && nodes.every((id) => now.memory(id).leaderId === leader && now.canSend(leader, id)),
  earlierVoters: ({ decision, config }, now) =>
    now.run.hasNote(now.at, decision, ({ needed }) => needed === Math.floor(config.voters.length / 2) + 1),
  uncountedCopies: ({ nodes }, now, about) =>
    about.kind === 'waits' &&
    nodes.every((id) => !about.copies.states.has(id) && now.termAt(id, about.index) === now.termAt(about.leader, about.index)),
  stalled: ({ nodes }, now) => nodes.every((id) => now.slot(id).status === 'paused' && now.slot(id).slow?.stall),
  changedRule: (_, now) => now.slots.some(({ bugs = now.simulation.setup.cluster.bugs }) => bugs.length > 0),
  otherChangedRule: (remark, now) =>
    remark.bugs.every((bug) => now.slots.some(({ bugs = now.simulation.setup.cluster.bugs }) => bugs.includes(bug))),
  blockedDisks: ({ mode, nodes }, now) => nodes.every((id) => now.slot(id).diskMode === mode),
  lostEntries: ({ leader, nodes }, now) => nodes.every((id) => now.staysBehind(leader, id)),
  needsSpace: ({ nodes }, now) => nodes.every((id) => now.slot(id).status === 'down' && now.slot(id).diskMode === 'full'),
  read: (_, __, about) => 'command' in about && about.command !== null && 'read' in about.command,
  repeats: ({ index, later, again, client, isCommitted }, now, about) => {
    if (!('command' in about)) return false;
    // Once the entry is applied, the run's notes show whether it was treated as a repeat.
    const applied = now.run.after(
      0,
      ({ notes, node }) =>
        node === about.node &&
        notes.some(
          ({ what, values }) =>
            ['commandRepeated', 'sessionRefused', 'applied'].includes(what) &&
            (('index' in values && values.index === about.index) ||
              (what === 'applied' && values.from <= about.index && about.index <= values.to)),
        ),
    );
    const said = applied?.notes.find(
      ({ what, values }) => (what === 'commandRepeated' || what === 'sessionRefused') && values.index === about.index,
    );
    const earlier = now
      .log(about.node)
      .entries.some(({ index: at, command }) => at === index && command !== null && 'client' in command && command.client === client);
    return (
      earlier &&
      (applied === null ||
        // The remark says "if this entry commits", and it never does.
        (!isCommitted && now.run.commitsOf(about.index)[0]?.term !== now.termAt(about.node, about.index)) ||
        (again ? said === undefined : said !== undefined && (later === null || said.what === 'sessionRefused')))
    );
  },
  foreseen: ({ dryRun, spared }, now, about) =>
    // The dry run for a past refusal goes straight to the node, so it doesn't wait even if the node is frozen.
    (about.kind === 'event' || dryRun.waits === (now.slot(dryRun.before.node).status === 'paused' && dryRun.event.kind === 'deliver')) &&
    isSameJson(actualNodeState(now, dryRun.before.node), dryRun.before) &&
    spared === committedEntriesSaved(dryRun, now) &&
    isMessageTypeClaimTrue(dryRun),
};

/**
 * Returns how many committed entries the node would lose if it accepted the AppendEntries that it refuses. Zero if the
 * consistency check fails, because it then refuses for that reason.
 */
function committedEntriesSaved({ before: { node, role }, event }: DryRunResult, now: SimulationGroundTruth): number {
  // A leader wouldn't take the entries even without the term check.
  if (role === 'leader') return 0;
  const message = event.message?.message;
  if (message?.type !== 'AppendEntries' || !event.notes.some(({ what }) => what === 'appendRefused')) return 0;
  const { prevLogIndex, prevLogTerm, entries } = message;
  const conflict = entries.find(({ index, term }) => index <= now.last(node) && !now.has(node, index, term));
  if (!now.has(node, prevLogIndex, prevLogTerm) || conflict === undefined) return 0;
  return Array.from({ length: now.last(node) - conflict.index + 1 }, (_, i) => conflict.index + i).filter(
    (index) => now.committed(index)?.term === now.termAt(node, index),
  ).length;
}

/**
 * Checks the general statements about a message type: a transfer's RequestVote is never ignored, and a PreVote changes neither
 * term nor vote.
 */
function isMessageTypeClaimTrue({ event, before, after }: DryRunResult): boolean {
  const message = event.kind === 'deliver' ? event.message?.message : undefined;
  if (message?.type === 'RequestVote') return !message.transfer || event.notes.every(({ what }) => what !== 'voteIgnored');
  return message?.type !== 'PreVote' || (after.term === before.term && after.votedFor === before.votedFor);
}

const links: {
  readonly [K in CauseChainStep['kind']]: (
    link: Extract<CauseChainStep, { kind: K }>,
    now: SimulationGroundTruth,
    about: WhyQuestion,
  ) => boolean;
} = {
  event: ({ event, state }, now) => now.run.events[event.id - 1]?.notes === event.notes && event.id > now.at === (state === 'expected'),
  sent: ({ envelope }, now) => envelope.sentBy <= now.at || envelope.deliverAt !== null,
  arrives: ({ envelope: { id, message } }, now) =>
    now.simulation.inFlight(id).length === 1 && now.isLinkOpen(message.from, message.to) && now.slot(message.to).status !== 'down',
  foreseen: ({ event }, now) => matchesWhatIfPrediction('hear', event, now),
  lostOnItsWay: (_, __, about) => about.kind === 'lost' && about.event === null && about.envelope.lost !== null,
  campaigns: ({ node, time }, now) => now.simulation.timersOf(node).electionAt === time && now.isUp(node),
};

/** Checks all values, remarks and causes that a "why?" explanation states, and that the causes are in time order. */
export function checkExplanationDetails({ about, checks, remarks: told, chain }: Explanation, now: SimulationGroundTruth): TruthByClaim {
  const named = checks.map(
    (check) => ['fact' in check ? `value of ${check.fact}` : `numbers of ${check.rule}`, checkHolds(check, now, about)] as const,
  );
  const said = told.map(
    (remark) =>
      [
        `remark ${remark.kind}`,
        (remarks[remark.kind] as (remark: ExplanationRemark, now: SimulationGroundTruth, about: WhyQuestion) => boolean)(
          remark,
          now,
          about,
        ),
      ] as const,
  );
  const came = chain.map(
    (link) =>
      [
        `link ${link.kind}`,
        (links[link.kind] as (link: CauseChainStep, now: SimulationGroundTruth, about: WhyQuestion) => boolean)(link, now, about),
      ] as const,
  );
  const times = chain.map(({ time }) => time).filter((time) => time !== null);
  const all = [
    ...named,
    ...said,
    ...came,
    ['the chain is in order of time', times.every((time, i) => time >= (times[i - 1] ?? 0))] as const,
  ];
  // Put false claims last, so that a true claim with the same key can't overwrite them.
  return Object.fromEntries(all.sort(([, a], [, b]) => Number(b) - Number(a)));
}
