/**
 * Detects divergences: steps in which a node behaves differently from the reference, which is Raft as the paper describes it. For
 * example, a node grants a vote where the paper refuses it, which is recorded as `{ aspect: 'grants', is: true, paper: false }`.
 *
 * A run without a divergence is a run of the paper's rules, however long it is, so it can't expose the bug. The fuzzer therefore
 * branches off new runs from these steps, and uses them to point out the mistake in a counterexample. A divergence alone is never
 * a failure, because a correct implementation in another style has many.
 */
import type { NodeProgram } from '../hosts/nodeProgram.ts';
import { cloneNode } from '../raft/clone.ts';
import type { NodeInput, NodeStepEffects } from '../raft/contract.ts';
import { lastIndex, lastTerm } from '../raft/log.ts';
import type { AppendEntries, AppendEntriesReply, Message, RequestVote } from '../raft/messages.ts';
import { stepRaftNode } from '../raft/node.ts';
import { paperRules, type Rules } from '../raft/rules.ts';
import type { RaftNode } from '../raft/state.ts';
import type { LogIndex, NodeId, Term } from '../raft/types.ts';
import type { DivergenceFromPaper, ComparedOutputField } from './fuzzTypes.ts';

type AnyRule = (...facts: readonly unknown[]) => unknown;

/**
 * Wraps `rules` so that `onDivergence` is called whenever a rule returns something different from the paper's rule. This is much
 * cheaper than running each step twice.
 */
export function watchRulesForDivergence(rules: Rules, onDivergence: () => void): Rules {
  const compared: Record<string, AnyRule> = {};
  for (const name of Object.keys(paperRules) as (keyof Rules)[]) {
    if (rules[name] !== paperRules[name]) compared[name] = compareRule(rules[name] as AnyRule, paperRules[name] as AnyRule, onDivergence);
  }
  return { ...rules, ...compared };
}

function compareRule(wrong: AnyRule, right: AnyRule, onDivergence: () => void): AnyRule {
  return (...facts) => {
    const [answer, paper] = [wrong(...facts), right(...facts)];
    // Some rules return lists of small records, so compare by value too.
    if (answer !== paper && JSON.stringify(answer) !== JSON.stringify(paper)) onDivergence();
    return answer;
  };
}

/** The observable outcome of one step. On the reference's side, an aspect is absent if the paper leaves it open. */
export type StepResult = Partial<Record<ComparedOutputField, DivergenceFromPaper['is'] | undefined>>;

/**
 * The order in which aspects are compared, with causes before effects: a wrong term also makes the vote wrong, but not the other
 * way round.
 */
const ASPECTS: readonly ComparedOutputField[] = [
  'term',
  'claims',
  'grants',
  'vote',
  'accepts',
  'role',
  'lastIndex',
  'lastTerm',
  'acknowledges',
  'matchIndex',
  'commitIndex',
  'lastApplied',
  'writes',
  'replies',
  'sends',
  'timer',
];

function firstDivergence(actual: StepResult, paper: StepResult): DivergenceFromPaper | null {
  let first: DivergenceFromPaper | null = null;
  let aspect: ComparedOutputField;
  // This runs for every step, and `paper` usually has only a few of the aspects.
  for (aspect in paper) {
    const userSide = actual[aspect];
    const paperSide = paper[aspect];
    if (userSide === paperSide || userSide === undefined || paperSide === undefined) continue;
    if (first === null || ASPECTS.indexOf(aspect) < ASPECTS.indexOf(first.aspect)) first = { aspect, is: userSide, paper: paperSide };
  }
  return first;
}

function logEnd(index: LogIndex, term: Term): string {
  return `entry ${index} from term ${term}`;
}

function describeWrite({ hardState }: NodeStepEffects['persist'][number]): string {
  if (!hardState) return 'a change to its log';
  return `term ${hardState.currentTerm} with ${hardState.votedFor === null ? 'no vote' : `a vote for ${hardState.votedFor}`}`;
}

/** Returns the observable outcome of a step that `node` has just taken. */
export function resultOf(node: RaftNode, input: NodeInput, outcome: NodeStepEffects, deadlineBefore: number | null): StepResult {
  const from = input.kind === 'message' ? input.message.from : null;
  const isAnswer = ({ to, type }: Message): boolean => to === from && type.endsWith('Reply');
  const answer = outcome.sendAfterPersist.find(isAnswer) ?? outcome.sendNow.find(isAnswer);
  const acknowledgement = answer?.type === 'AppendEntriesReply' ? answer : undefined;
  const request = outcome.sendAfterPersist[0] ?? outcome.sendNow[0];
  return {
    term: node.currentTerm,
    claims: request?.type === 'RequestVote' ? logEnd(request.lastLogIndex, request.lastLogTerm) : undefined,
    grants: answer !== undefined && 'voteGranted' in answer ? answer.voteGranted : undefined,
    vote: node.votedFor,
    accepts: acknowledgement?.success,
    role: node.role,
    lastIndex: lastIndex(node.log),
    lastTerm: lastTerm(node.log),
    acknowledges: acknowledgement?.success === true ? acknowledgement.matchIndex : undefined,
    matchIndex: from === null ? undefined : node.progress[from]?.matchIndex,
    commitIndex: node.commitIndex,
    lastApplied: node.lastApplied,
    timer: node.electionDeadline !== null && node.electionDeadline !== deadlineBefore,
  };
}

/**
 * Wraps a node program so that each step is also run with the paper's rules, on a copy of the node, and calls `onDivergence` with
 * the first difference. Meant for the built-in Raft with a replaced rule.
 */
export function compareStepsWithReference(program: NodeProgram, onDivergence: (divergence: DivergenceFromPaper) => void): NodeProgram {
  const fullResultOf = (node: RaftNode, input: NodeInput, outcome: NodeStepEffects, deadline: number | null): StepResult =>
    Object.assign(resultOf(node, input, outcome, deadline), {
      writes: outcome.persist.map(describeWrite).join(', then ') || 'nothing',
      replies: outcome.replies.map(({ status, result }) => `${status} ${String(result)}`).join(),
      sends: outcome.sendNow.length + outcome.sendAfterPersist.length,
    });
  return {
    create: (start) => program.create(start),
    step(node, input) {
      const { electionDeadline } = node;
      const copy = cloneNode(node);
      const outcome = program.step(node, input);
      const paper = paperStep(copy, input);
      const divergence =
        paper && firstDivergence(fullResultOf(node, input, outcome, electionDeadline), fullResultOf(copy, input, paper, electionDeadline));
      // A leader appends the final configuration because it has committed the joint one, so there the commit is the cause.
      if (divergence?.aspect === 'lastIndex' && node.role === 'leader' && node.commitIndex !== copy.commitIndex)
        onDivergence({ aspect: 'commitIndex', is: node.commitIndex, paper: copy.commitIndex });
      else if (divergence !== null) onDivergence(divergence);
      return outcome;
    },
  };
}

/**
 * Runs one step with the paper's rules. Null if they throw, because the faulty rule has left the node in a state that they can't
 * handle.
 */
function paperStep(node: RaftNode, input: NodeInput): NodeStepEffects | null {
  try {
    return stepRaftNode(node, input, paperRules);
  } catch {
    return null;
  }
}

/**
 * Wraps a user's complete Raft so that each step is compared with Figure 2 of the paper, and calls `onDivergence` with the first
 * difference. The built-in Raft can't be the reference here, because it does more than the figure and waits for its own disk.
 * `userSide` lists the nodes that run the user's code; undefined means all.
 */
export function compareStepsWithFigure2(
  program: NodeProgram,
  userSide: readonly NodeId[] | undefined,
  onDivergence: (divergence: DivergenceFromPaper) => void,
): NodeProgram {
  const ballots = new Map<NodeId, VoteTally>();
  return {
    create: (start) => program.create(start),
    step(node, input) {
      if (input.kind === 'persisted' || userSide?.includes(node.id) === false) return program.step(node, input);
      const { electionDeadline, currentTerm, votedFor } = node;
      const paper = expectedByFigure2(node, input, ballots);
      const outcome = program.step(node, input);
      const expected = expectedOfPreVote(input, outcome, currentTerm, votedFor) ?? paper;
      const divergence = firstDivergence(resultOf(node, input, outcome, electionDeadline), expected);
      if (divergence !== null) onDivergence(divergence);
      return outcome;
    },
  };
}

/** The votes that a candidate has received in one term. They are counted here because user code may store them under any name. */
export interface VoteTally {
  readonly term: Term;
  readonly voters: Set<NodeId>;
}

/** Returns what Figure 2 requires of the step that `node` is about to take. Records a vote that it receives in `ballots`. */
export function expectedByFigure2(node: RaftNode, input: NodeInput, ballots: Map<NodeId, VoteTally>): StepResult {
  const { id, currentTerm, votedFor, role, electionDeadline } = node;
  if (input.kind === 'message') return onMessage(node, input.message, ballots);
  const due = input.kind === 'timer' && electionDeadline !== null && electionDeadline <= input.now;
  if (role !== 'leader' && (due || input.kind === 'campaign' || input.kind === 'election')) {
    const asCandidate = { term: currentTerm + 1, vote: id, role: 'candidate', timer: true };
    return { ...asCandidate, claims: logEnd(lastIndex(node.log), lastTerm(node.log)) };
  }
  const appends = role === 'leader' && input.kind === 'propose' ? { lastIndex: lastIndex(node.log) + 1, lastTerm: currentTerm } : {};
  const refuses = role !== 'leader' && input.kind === 'propose' ? { lastIndex: lastIndex(node.log) } : {};
  return { term: currentTerm, vote: votedFor, role, ...appends, ...refuses };
}

/** A timeout may start a pre-vote instead of an election, and must then keep the term and the vote (thesis §9.6). Null for other steps. */
export function expectedOfPreVote(input: NodeInput, outcome: NodeStepEffects, term: Term, vote: NodeId | null): StepResult | null {
  return input.kind !== 'message' && (outcome.sendAfterPersist[0] ?? outcome.sendNow[0])?.type === 'PreVote' ? { term, vote } : null;
}

function onMessage(node: RaftNode, message: Message, ballots: Map<NodeId, VoteTally>): StepResult {
  const later = message.term > node.currentTerm;
  const stale = message.term < node.currentTerm;
  // The cases below extend this object in place, which is several times faster than spreading it.
  const expected: StepResult = {
    term: later ? message.term : node.currentTerm,
    vote: later ? null : node.votedFor,
    role: later ? 'follower' : node.role,
  };
  switch (message.type) {
    case 'RequestVote':
      return Object.assign(expected, onRequestVote(node, message, stale, later));
    case 'RequestVoteReply':
      if (later || stale || node.role !== 'candidate' || !message.voteGranted) return expected;
      return wins(node, message.from, ballots) ? Object.assign(expected, { role: 'leader', matchIndex: 0 }) : expected;
    case 'AppendEntries':
      if (stale) return Object.assign(expected, { accepts: false, lastIndex: lastIndex(node.log), timer: false });
      return Object.assign(expected, { role: 'follower', timer: true }, onEntries(node, message));
    case 'AppendEntriesReply':
      return later || node.role !== 'leader' ? expected : Object.assign(expected, onAcknowledgement(node, message, stale));
    case 'InstallSnapshot':
      return stale ? expected : Object.assign(expected, { role: 'follower' });
    case 'InstallSnapshotReply':
    case 'PreVote':
    case 'PreVoteReply':
    case 'TimeoutNow':
    case 'ReadIndex':
    case 'ReadIndexReply':
      return {};
  }
}

function onRequestVote(node: RaftNode, { from, lastLogIndex, lastLogTerm }: RequestVote, stale: boolean, later: boolean): StepResult {
  const free = later || paperRules.mayVoteFor(node.votedFor, from);
  if (!stale && free && paperRules.logIsUpToDate(lastLogTerm, lastLogIndex, lastTerm(node.log), lastIndex(node.log))) {
    return { grants: true, vote: from, timer: true };
  }
  // A leader that steps down has to start an election timer, so the timer isn't compared in that case.
  return { grants: false, timer: node.role === 'leader' ? undefined : false };
}

function wins({ id, currentTerm, config }: RaftNode, voter: NodeId, ballots: Map<NodeId, VoteTally>): boolean {
  const known = ballots.get(id);
  const tally = known?.term === currentTerm ? known : { term: currentTerm, voters: new Set([id]) };
  ballots.set(id, tally);
  return tally.voters.add(voter).size > config.voters.length / 2;
}

function termAt({ log }: RaftNode, index: LogIndex): Term | undefined {
  return index === log.snapshotIndex ? log.snapshotTerm : log.entries[index - log.snapshotIndex - 1]?.term;
}

function onEntries(node: RaftNode, { prevLogIndex, prevLogTerm, entries, leaderCommit }: AppendEntries): StepResult {
  // Figure 2 doesn't cover snapshots.
  if (prevLogIndex < node.log.snapshotIndex) return {};
  if (termAt(node, prevLogIndex) !== prevLogTerm) return { accepts: false, commitIndex: node.commitIndex };
  const proven = prevLogIndex + entries.length;
  const changes = entries.some(({ term }, i) => termAt(node, prevLogIndex + 1 + i) !== term);
  const commitIndex = Math.max(node.commitIndex, Math.min(leaderCommit, proven));
  return {
    accepts: true,
    lastIndex: changes ? proven : lastIndex(node.log),
    lastTerm: changes ? entries.at(-1)?.term : lastTerm(node.log),
    acknowledges: proven,
    commitIndex,
    lastApplied: commitIndex,
  };
}

function onAcknowledgement(node: RaftNode, { from, success, matchIndex }: AppendEntriesReply, stale: boolean): StepResult {
  const known = node.progress[from]?.matchIndex;
  if (known === undefined) return {};
  if (stale || !success) return { matchIndex: known };
  const now = Math.max(known, matchIndex);
  const copies = node.config.voters.map((id) => (id === node.id ? lastIndex(node.log) : id === from ? now : node.progress[id]?.matchIndex));
  const held = copies.map((index) => index ?? 0).sort((a, b) => b - a)[Math.floor(copies.length / 2)] ?? 0;
  return { matchIndex: now, commitIndex: held > node.commitIndex && termAt(node, held) === node.currentTerm ? held : node.commitIndex };
}
