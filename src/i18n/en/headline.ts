/** Builds the headline above the cluster diagram: a title that states what the cluster is doing, and a detail line that explains it. */
import type { NodeId, Term } from '../../raft/types.ts';
import type {
  UnavailableNodes,
  CandidateFacts,
  HigherTermRivals,
  PredictedStepDown,
  ElectionTally,
} from '../../session/facts/headline/electionFacts.ts';
import type {
  ElectionHeadlineDetail,
  ClusterHeadlineFacts,
  SelfDeclaredLeader,
  NoLeaderHeadlineDetail,
} from '../../session/facts/headline/headlineFacts.ts';
import type {
  LeaderHeadlineDetail,
  OngoingLeaderOperation,
  ReplicationStatus,
  StaleLeaderFacts,
  SnapshotTransferStatus,
} from '../../session/facts/headline/leaderFacts.ts';
import type { RunFailure } from '../../session/contract/runStory.ts';
import type { Violation } from '../../trace/verdict.ts';
import { joinTexts, say, type RichText } from '../text.ts';
import { describeExpectedJson } from './expectedValues.ts';
import {
  pluralize,
  capitalize,
  describeClusterConfig,
  countWithNoun,
  entry,
  index,
  spellNumber,
  joinWithAnd,
  node,
  nodes,
  formatTimelinePosition,
  describeQuorumTally,
  term,
} from './nouns.ts';
import { describeBrokenAssumptions } from './brokenAssumptions.ts';

/** One sentence of the title of the status summary above the cluster diagram. */
export interface HeadlineTitleSentence {
  readonly text: RichText;
  /** The term in whose colour the sentence is shown, or null for the default text colour. */
  readonly term: Term | null;
  readonly tone: 'strong' | 'plain' | 'bad';
}

export interface ClusterStatusHeadline {
  readonly title: readonly HeadlineTitleSentence[];
  readonly detail: RichText;
  /** Set if the headline is about a failed test or assertion, which outranks the outcomes of the user's actions. */
  readonly isFailure?: true;
}

/** If there are more candidates than this, the headline counts them instead of naming them. */
const MAX_NAMED_CANDIDATES = 3;

/**
 * Builds the headline that summarises the cluster's state at the current playback position.
 * @param broken the latest invariant violation before this position, which is appended to the title
 * @param waits whether playback is waiting for the user to press play
 * @param failure a failed test or assertion, which replaces the summary. A test does so only if no property is broken
 */
export function buildClusterStatusHeadline(
  facts: ClusterHeadlineFacts,
  broken: Violation | null = null,
  waits = false,
  failure: RunFailure | null = null,
): ClusterStatusHeadline {
  if (broken === null && failure !== null) return describeFailure(failure);
  const { title, detail } = failure?.kind === 'assertion' ? describeFailure(failure) : describeMoment(facts, waits);
  if (broken === null) return { title, detail };
  return {
    title: [...title, sentence(say`${broken.property} was violated at event ${broken.event}.`, null, 'bad')],
    detail: broken.brokenAssumptions && failure === null ? say`${describeBrokenAssumptions(broken.brokenAssumptions).trim()}` : detail,
  };
}

function describeFailure(of: RunFailure): ClusterStatusHeadline {
  const [title, detail] =
    of.kind === 'test'
      ? [say`${of.sentence}`, []]
      : [
          say`The assertion in step ${of.step} fails.`,
          say`It expected ${of.path} to be ${describeExpectedJson(of.expected)}, but got ${of.got}.`,
        ];
  return { title: [sentence(title, null, 'bad')], detail, isFailure: true };
}

function describeMoment(facts: ClusterHeadlineFacts, waits: boolean): ClusterStatusHeadline {
  switch (facts.kind) {
    case 'starting':
      return { title: [sentence(say`Starting the nodes.`)], detail: [] };
    case 'asked':
      return {
        title:
          facts.leaders.length === 0
            ? [sentence(say`No node leads.`)]
            : facts.leaders.map((led) => sentence(say`${node(led.node)} leads ${term(led.term)}.`, led.term)),
        // During playback the clock already shows the time.
        detail: joinTexts([
          describeUnavailable(facts.absent),
          waits ? say`Playback is paused at ${formatTimelinePosition(facts.axis, facts.at)}.` : [],
        ]),
      };
    case 'stuck':
      return {
        title: [
          sentence(say`No working leader for ${facts.timeouts} election timeouts, though ${nodes(facts.could)} could lead.`, null, 'bad'),
        ],
        detail: say`${nodes(facts.could)} ${pluralize(facts.could.length, 'is', 'are')} up and ${pluralize(facts.could.length, 'reaches', 'reach')} a majority whose logs are no newer. ${facts.violated ? 'The cluster' : 'No property is violated, but the cluster'} makes no progress.`,
      };
    case 'everybodyDown':
      return {
        title: [sentence(say`Every node is down.`)],
        detail: say`${facts.sound ? 'What was committed is safe on the disks of a majority.' : 'Only what they saved on disk is left.'} Restart a majority to go on.${adviseOnFullDisks(facts.fullDisks)}`,
      };
    case 'leads':
      return { title: leaderTitle(facts), detail: leaderDetail(facts) };
    case 'election':
      return {
        title: [
          sentence(say`No node leads ${term(facts.term)}${facts.wasLed ? ' now' : facts.split ? '' : ' yet'}.`, facts.term),
          sentence(election(facts), facts.term, 'plain'),
        ],
        detail: electionDetail(facts.detail, facts.split ? facts.needed : null),
      };
    case 'tooFewUp':
      return {
        title: [sentence(say`No node can lead: ${fewUp(facts)} up.`)],
        detail: say`An election needs ${votes(facts.needed)}, and nothing more can commit. ${facts.isAnyDown ? 'Restart' : 'Resume'} a node.${adviseOnFullDisks(facts.fullDisks)}`,
      };
    case 'asking':
      return {
        title: [noLeaderTitle(facts.term), ...facts.replaced.map(staleLeaderTitle), sentence(preVoteTitle(facts), facts.term, 'plain')],
        detail: say`A pre-vote doesn’t raise the term. A node that a majority would vote for starts an election${facts.nextTerm === null ? '' : say` for ${term(facts.nextTerm)}`}.`,
      };
    case 'beginning':
      return {
        title: [
          noLeaderTitle(facts.term - 1),
          sentence(say`${node(facts.node)}’s timer runs out first, at ${formatTimelinePosition('time', facts.at)}.`, null, 'plain'),
        ],
        detail: say`${firstCampaign(facts)}${waits ? ' Press play and watch.' : ''}`,
      };
    case 'quiet':
      return { title: [noLeaderTitle(facts.term), ...facts.replaced.map(staleLeaderTitle)], detail: noElectionDetail(facts.detail) };
  }
}

function adviseOnFullDisks(full: readonly NodeId[]): RichText {
  return full.length === 0 ? [] : say` A full disk stops a node at its next write, so free up space on ${nodes(full)}.`;
}

/** Says what will happen when the first election timer fires, if nothing happens earlier. */
function firstCampaign({ node: first, term: next, voters, preVote }: HeadlineOf<'beginning'>): RichText {
  if (voters === 0) return say`Then ${node(first)} votes for itself and leads ${term(next)}.`;
  if (preVote) return say`Then ${node(first)} asks whether it could win ${term(next)}.`;
  return say`Then ${node(first)} asks for votes in ${term(next)}.`;
}

type HeadlineOf<K extends ClusterHeadlineFacts['kind']> = Extract<ClusterHeadlineFacts, { kind: K }>;

function sentence(text: RichText, inTerm: Term | null = null, tone: HeadlineTitleSentence['tone'] = 'strong'): HeadlineTitleSentence {
  return { text, term: inTerm === 0 ? null : inTerm, tone };
}

function noLeaderTitle(inTerm: Term): HeadlineTitleSentence {
  return inTerm === 0 ? sentence(say`No node leads yet.`) : sentence(say`No node leads ${term(inTerm)}.`, inTerm);
}

/** Across a one-way cut, a node's messages may arrive although no reply does. */
const cannotReach = (hasOneWayCut: boolean): string => `can’t ${hasOneWayCut ? 'get replies from' : 'reach'}`;

function leaderTitle({
  leader,
  rivals,
  term: own,
  hindrance,
  followed,
  replaced,
  challenge,
  task,
  hasOneWayCut,
}: HeadlineOf<'leads'>): HeadlineTitleSentence[] {
  const several = say`${nodes([leader, ...rivals])} ${rivals.length > 1 ? 'all' : 'both'} lead ${term(own)}.`;
  const rest =
    hindrance !== null
      ? `, but ${{ paused: 'is frozen', reach: `${cannotReach(hasOneWayCut)} a majority`, terms: 'can’t commit' }[hindrance]}`
      : followed !== null
        ? `, with ${spellNumber(followed.by)} of ${spellNumber(followed.of)}`
        : '';
  const title = [
    sentence(rivals.length > 0 ? several : say`${node(leader)} leads ${term(own)}${rest}.`, own),
    ...replaced.map(staleLeaderTitle),
  ];
  if (replaced.length > 0) return title;
  if (challenge !== null) title.push(challengeTitle(challenge));
  else if (task !== null) title.push(sentence(taskTitle(task), own, 'plain'));
  return title;
}

function staleLeaderTitle({ node: old, term: led, commits = false }: SelfDeclaredLeader): HeadlineTitleSentence {
  return sentence(commits ? say`${node(old)} leads ${term(led)}.` : say`${node(old)} still thinks it leads ${term(led)}.`, led);
}

function challengeTitle(challenge: HigherTermRivals): HeadlineTitleSentence {
  switch (challenge.kind) {
    case 'hopeless': {
      const { candidates } = challenge;
      return sentence(
        say`${nodes(candidates)} ${pluralize(candidates.length, 'asks', 'ask')} for votes and can’t win.`,
        challenge.term,
        'plain',
      );
    }
    case 'vote':
      return sentence(election(challenge.vote), challenge.vote.term, 'plain');
    case 'ahead':
      return sentence(
        say`${nodes(challenge.nodes)} ${pluralize(challenge.nodes.length, 'is', 'are')} in ${term(challenge.term)} already.`,
        challenge.term,
        'plain',
      );
  }
}

function election({ candidates, needed, split, joint }: ElectionTally): RichText {
  const [first] = candidates;
  if (first === undefined) return [];
  if (joint !== null && !first.isOwnVoteUnsaved) return say`${node(first.node)} has ${describeQuorumTally(joint, 'votes')}.`;
  if (needed === null) return say`${tally(candidates)}.`;
  const need = spellNumber(needed);
  if (candidates.length === 1)
    return say`${tally(candidates)} ${first.votes === 0 && !first.isOwnVoteUnsaved ? 'yet ' : ''}and needs ${need}.`;
  if (candidates.length > MAX_NAMED_CANDIDATES) {
    const count = capitalize(spellNumber(candidates.length));
    if (candidates.every((each) => each.isOwnVoteUnsaved)) return say`${count} nodes are candidates. None has saved its own vote yet.`;
    const best = spellNumber(Math.max(...candidates.map((each) => each.votes)));
    return say`${count} nodes ask for votes. The one in front has ${best} and needs ${need}.`;
  }
  return split ? say`The vote is split: ${tally(candidates)}.` : say`${tally(candidates)}. It takes ${need} to win.`;
}

function tally(candidates: readonly CandidateFacts[]): RichText {
  return joinTexts(
    candidates.map((each, i) =>
      each.isOwnVoteUnsaved
        ? say`${node(each.node)} hasn’t saved its own vote yet`
        : say`${node(each.node)} has ${i === 0 ? votes(each.votes) : spellNumber(each.votes)}`,
    ),
    ', ',
  );
}

function votes(count: number): string {
  if (count === 0) return 'no vote';
  return count === 1 ? 'one vote' : `${spellNumber(count)} votes`;
}

function fewUp({ up, voters, hasNonVoters }: HeadlineOf<'tooFewUp'>): string {
  const noun = hasNonVoters ? 'voter' : 'node';
  return up === 0 ? `no ${noun} is` : `only ${spellNumber(up)} of ${spellNumber(voters)} ${noun}s ${pluralize(up, 'is', 'are')}`;
}

function preVoteTitle({ askers, promised }: HeadlineOf<'asking'>): RichText {
  if (askers.length > 1) return say`${nodes(askers)} ask whether they could win.`;
  return say`${nodes(askers)} asks whether it could win. So far it would get ${describeQuorumTally(promised, 'votes')}.`;
}

function taskTitle(task: OngoingLeaderOperation): RichText {
  switch (task.kind) {
    case 'transfer':
      return say`It hands over to ${node(task.target)}.`;
    case 'joint':
      return say`Two majorities have to agree.`;
    case 'catchUp': {
      const joining = task.joining.map((each) => each.node);
      return say`${nodes(joining)} ${pluralize(joining.length, 'has', 'have')} to catch up to become ${pluralize(joining.length, 'a voter', 'voters')}.`;
    }
    case 'asked':
      return say`${nodes(task.askers)} ${pluralize(task.askers.length, 'asks', 'ask')} whether ${pluralize(task.askers.length, 'it', 'they')} could win.`;
  }
}

function leaderDetail(facts: HeadlineOf<'leads'>): RichText {
  const { detail, leader, hasOneWayCut } = facts;
  switch (detail.kind) {
    case 'deposed':
      return deposed(detail, facts);
    case 'paused': {
      const others = say`The others hear no heartbeat from ${node(detail.leader)}`;
      return detail.next === null ? say`${others}.` : say`${others}. ${node(detail.next)} will time out first.`;
    }
    case 'noMajority':
      return noMajority(detail, facts);
    case 'olds':
      return say`${detail.olds.length > 1 ? 'Several' : 'Two'} nodes think they lead, ${oldLeader(detail.olds, facts)}`;
    case 'task':
      return taskDetail(detail.task, detail.leader);
    case 'log':
      return joinTexts([
        describeUnavailable(detail.absent),
        detail.cutOff.length === 0 ? [] : say`${node(leader)} ${cannotReach(hasOneWayCut)} ${nodes(detail.cutOff)}.`,
        detail.snapshot !== null ? snapshotState(detail.snapshot) : logState(detail.log),
      ]);
  }
}

/** Explains that a node in a later term will depose a leader that still has its majority. */
function deposed({ leader, by, behindCut }: PredictedStepDown, network: ReachWording): RichText {
  const end = say`${node(by)}’s higher term will make ${node(leader)} step down`;
  return behindCut === null
    ? say`${end} once ${node(leader)} hears of it.`
    : say`${node(by)} ${reachesOnly(behindCut, network)}. When the network heals, ${end}.`;
}

function noMajority(
  { leader, peers, short, checkQuorum, next }: Extract<LeaderHeadlineDetail, { kind: 'noMajority' }>,
  network: ReachWording,
): RichText {
  const halves = joinTexts(
    short.map(({ name, voters }) => say`the ${name} ${nodes(voters)}`),
    ' nor of ',
  );
  const reach = say`${node(leader)} ${reachesOnly(peers, network)}${short.length === 0 ? '' : say`, no majority of ${halves}`}, so it can’t commit anything new.`;
  if (checkQuorum) return say`${reach} With CheckQuorum it steps down within an election timeout.`;
  return next === null ? reach : say`${reach} ${node(next)} will try to lead next.`;
}

/** The facts that decide how a list of reachable peers is worded. */
type ReachWording = Pick<HeadlineOf<'leads'>, 'hasOneWayCut' | 'hasOutsiders'>;

function reachesOnly(peers: readonly NodeId[], { hasOneWayCut, hasOutsiders }: ReachWording): RichText {
  const whom =
    peers.length === 0
      ? `no other ${hasOutsiders ? 'voter' : 'node'}`
      : say`only ${nodes(peers)}${hasOutsiders ? ' among the members' : ''}`;
  return say`${hasOneWayCut ? 'gets replies from' : 'reaches'} ${whom}`;
}

/** Describes one stale leader. Prefers one that can still commit, then one that has just learnt of the newer term, then the first. */
function oldLeader(olds: readonly StaleLeaderFacts[], network: ReachWording): RichText {
  const old = olds.find(({ because }) => because === 'commits') ?? olds.find(({ because }) => because === 'told') ?? olds[0];
  if (old === undefined) return [];
  if (old.because === 'commits') return say`and ${node(old.node)} can commit too.`;
  return say`but only one has a majority. ${whyStaleLeaderIsHarmless(old, network)}`;
}

function whyStaleLeaderIsHarmless(old: Exclude<StaleLeaderFacts, { readonly because: 'commits' }>, network: ReachWording): RichText {
  switch (old.because) {
    case 'told':
      return say`${node(old.by)} has just told ${node(old.node)} that its term is over.`;
    case 'paused':
      return say`${node(old.node)} is frozen and can’t know yet.`;
    case 'reachesMajority':
      return say`${node(old.node)} will step down as soon as it hears of the newer term.`;
    case 'reachesFew':
      return say`${node(old.node)} ${reachesOnly(old.peers, network)}, so it can’t commit anything.`;
  }
}

function taskDetail(task: OngoingLeaderOperation, leader: NodeId): RichText {
  switch (task.kind) {
    case 'transfer': {
      const state = task.told ? 'has everything and was told to start an election' : 'first has to confirm that it has saved every entry';
      return say`${node(task.target)} ${task.isReachable ? state : say`can’t reply, so ${node(leader)} waits for up to an election timeout`}. ${node(leader)} takes no commands meanwhile.`;
    }
    case 'joint': {
      const until = task.until === null ? say`Until the new configuration is appended` : say`Until ${entry(task.until)} is committed`;
      return say`${until}, ${describeClusterConfig(task.config)}.`;
    }
    case 'catchUp': {
      const matches = task.joining.map((each) => say`${node(each.node)} has confirmed ${each.matchIndex} of ${index(task.target)}`);
      return say`New voters get the log before they count: ${joinWithAnd(matches)}.`;
    }
    case 'asked':
      return say`A pre-vote doesn’t raise the term, and nodes that hear ${node(leader)} would say no to ${node(task.askers[0] ?? '')}.`;
  }
}

function snapshotState(snapshot: SnapshotTransferStatus): RichText {
  if (snapshot.kind === 'several') return say`${nodes(snapshot.nodes)} get a snapshot.`;
  const { node: receiver, through, bytes, total } = snapshot;
  return say`${node(receiver)} gets the snapshot through ${index(through)}${total === null ? '' : `: ${bytes} of ${total} characters`}.`;
}

function logState(log: ReplicationStatus): RichText {
  switch (log.kind) {
    case 'ownTerm':
      return say`Entries from older terms are committed together with the first one from ${term(log.term)}.`;
    case 'copies': {
      if (log.missing === 0 && log.isLeadersCount)
        return say`The leader counts a majority for ${entry(log.of ?? log.last - log.waiting + 1)}, but hasn’t committed it.`;
      if (log.missing === 0) return say`Enough disks have the next entry, but the leader hasn’t heard yet.`;
      const what =
        log.of || log.waiting === 1
          ? say`Entry ${index(log.of ?? log.last)} needs`
          : say`${countWithNoun(log.waiting, 'entry', 'entries')} need`;
      const more = log.isLeadersCount ? 'more confirmed' : 'more';
      return say`${what} ${countWithNoun(log.missing, `${more} copy`, `${more} copies`)} to commit.${log.of ? ' Older entries wait.' : ''}`;
    }
    case 'empty':
      return say`The log is empty until the leader accepts a write.`;
    case 'believed':
      if (log.by.length === 0) return say`Everything up to ${entry(log.commit)} was thought to be committed.`;
      return log.everybody
        ? say`All nodes that are up think the log is committed up to ${entry(log.commit)}.`
        : say`${nodes(log.by)} ${pluralize(log.by.length, 'thinks', 'think')} everything up to ${entry(log.commit)} is committed.`;
    case 'behind':
      return say`The log is committed up to ${entry(log.commit)}. ${nodes(log.nodes)} ${pluralize(log.nodes.length, 'is', 'are')} behind.`;
    case 'whole':
      return say`All ${log.outsiders ? 'members' : 'nodes'} that are up have the committed log, up to ${entry(log.commit)}.`;
  }
}

/** @param outOfReach the number of votes needed, if the vote is split */
function electionDetail({ next, absent, hopeless, replaced, hasOneWayCut }: ElectionHeadlineDetail, outOfReach: number | null): RichText {
  if (outOfReach !== null) {
    const again = say`No candidate can get ${votes(outOfReach)}.`;
    return next === null ? again : say`${again} ${node(next)} will time out first and try again.`;
  }
  const odd = hopeless === null ? [] : [say`${node(hopeless)} ${cannotReach(hasOneWayCut)} a majority, so it can’t win.`];
  for (const old of replaced) odd.push(say`${node(old.node)} still thinks it leads ${term(old.term)}.`);
  const sentences = joinTexts([odd.length < 2 ? describeUnavailable(absent) : [], ...odd]);
  return sentences.length > 0
    ? sentences
    : say`A node may vote once a term, and only if the candidate’s log is at least as new as its own.`;
}

function noElectionDetail(detail: NoLeaderHeadlineDetail): RichText {
  if (detail.kind === 'manual') {
    const { inFlight, recorded } = detail;
    if (recorded) return say`The rest of this run is recorded.`;
    if (inFlight === 0) return say`Nothing happens on its own here. Trigger a timeout to start.`;
    return say`${countWithNoun(inFlight, 'message')} ${pluralize(inFlight, 'waits', 'wait')} until you deliver ${pluralize(inFlight, 'it', 'them')}.`;
  }
  const { next } = detail;
  const timer =
    next === null
      ? say`No election timer is running.`
      : !next.first
        ? say`The followers hear no leader.`
        : say`The followers hear no leader. ${node(next.node)} will time out first and ask for votes in ${term(next.term)}.`;
  return joinTexts([describeUnavailable(detail.absent), timer]);
}

/** Lists the unavailable nodes: `S1 is down.` or `S1 is down, S2 is paused.` */
function describeUnavailable({ down, paused }: UnavailableNodes): RichText {
  const clause = (ids: readonly NodeId[], word: string) =>
    ids.length === 0 ? [] : say`${nodes(ids)} ${pluralize(ids.length, 'is', 'are')} ${word}`;
  const clauses = joinTexts([clause(down, 'down'), clause(paused, 'frozen')], ', ');
  return clauses.length === 0 ? [] : say`${clauses}.`;
}
