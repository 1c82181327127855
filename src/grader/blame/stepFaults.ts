/**
 * Runs one step of a node with user code, and lists its faults: the ways in which it differs from what Raft requires of a node in
 * that state with that input. Each step is judged by the node's own state, so the consequences of an earlier fault aren't faults.
 *
 * A correct Raft in another style has faults too, such as appending a no-op. They therefore never fail a test, and only show where
 * to look once a test has failed.
 */
import { expectedByFigure2, expectedOfPreVote, resultOf, type StepResult, type VoteTally } from '../../fuzzer/divergence.ts';
import type { ComparedOutputField } from '../../fuzzer/fuzzTypes.ts';
import type { NodeProgram } from '../../hosts/nodeProgram.ts';
import { cloneNode } from '../../raft/clone.ts';
import type { NodeInput, NodeStepEffects } from '../../raft/contract.ts';
import { entryAt, lastIndex, lastTerm, termAt } from '../../raft/log.ts';
import type { AppendEntries, InstallSnapshot, Message } from '../../raft/messages.ts';
import type { RaftNode, UserCodeState } from '../../raft/state.ts';
import type { Entry, NodeId } from '../../raft/types.ts';
import { isSameCommand } from '../../userCode/userEntries.ts';
import type { StoredProcess } from '../../userCode/userProcess.ts';

/**
 * What a step got wrong, besides the fields that the fuzzer compares:
 * - `error`: the code threw.
 * - `silent`: a message that Raft requires wasn't sent.
 * - `message`: a message doesn't agree with the sender's state.
 * - `entries`: the log lacks entries that the node accepted, or has lost some.
 * - `applied`: the node applied something other than the commands that it committed.
 * - `unsaved`: persistent state was changed and not saved, or saved only after a message had left.
 */
export type StepFault = ComparedOutputField | 'error' | 'silent' | 'message' | 'entries' | 'nextIndex' | 'snapshot' | 'applied' | 'unsaved';

/** A node during a replay, with the votes that it has received. */
export interface ReplayedNode {
  readonly node: RaftNode;
  readonly ballots: Map<NodeId, VoteTally>;
}

export function copyReplayedNode({ node, ballots }: ReplayedNode): ReplayedNode {
  return { node: cloneNode(node), ballots: new Map([...ballots].map(([id, { term, voters }]) => [id, { term, voters: new Set(voters) }])) };
}

const storedOf = (node: RaftNode): StoredProcess => node.own as UserCodeState & StoredProcess;

/** Captures the parts of a node's state that a step is judged against. */
function captureState(node: RaftNode, message: Message | null) {
  const { log, currentTerm, votedFor, role, commitIndex, electionDeadline, heartbeatDeadline } = node;
  const next = message === null ? undefined : node.progress[message.from]?.nextIndex;
  return {
    currentTerm,
    votedFor,
    role,
    commitIndex,
    electionDeadline,
    heartbeatDeadline,
    last: lastIndex(log),
    lastTerm: lastTerm(log),
    snapshotIndex: log.snapshotIndex,
    next,
  };
}

interface Step {
  readonly was: ReturnType<typeof captureState>;
  readonly node: RaftNode;
  readonly input: NodeInput;
  readonly message: Message | null;
  readonly outcome: NodeStepEffects;
  readonly sent: readonly Message[];
  /** The commands that the code passed to `node.apply`, or null if it restored a snapshot. */
  readonly applied: readonly unknown[] | null;
}

/** Returns what Figure 13 requires of a node that receives a snapshot. */
function expectedAfterSnapshot(node: RaftNode, { term, lastIncludedIndex, lastIncludedTerm, done, offset }: InstallSnapshot): StepResult {
  const unchanged = { commitIndex: node.commitIndex, lastIndex: lastIndex(node.log) };
  if (term < node.currentTerm) return { ...unchanged, timer: false };
  if (lastIncludedIndex <= node.commitIndex || !done || offset > 0) return { ...(done && offset === 0 && unchanged), timer: true };
  const keepsTail = termAt(node.log, lastIncludedIndex) === lastIncludedTerm;
  return { commitIndex: lastIncludedIndex, lastIndex: keepsTail ? unchanged.lastIndex : lastIncludedIndex, timer: true };
}

function expectedOf({ node, ballots }: ReplayedNode, input: NodeInput): StepResult {
  const expected = expectedByFigure2(node, input, ballots);
  const message = input.kind === 'message' ? input.message : null;
  if (message?.type === 'InstallSnapshot') return Object.assign(expected, expectedAfterSnapshot(node, message));
  // Many correct implementations restart the timer whenever they adopt a higher term.
  if (expected.timer === false && message !== null && message.term > node.currentTerm) expected.timer = undefined;
  const isLeading = node.role === 'leader' || expected.role === 'leader';
  if (!isLeading && message?.type !== 'AppendEntries') expected.commitIndex = node.commitIndex;
  return expected;
}

const holds = ({ log }: RaftNode, { index, term, command }: Entry): boolean => {
  const own = entryAt(log, index);
  return index <= log.snapshotIndex || (own?.term === term && isSameCommand(own.command, command));
};

function agreesWithLog({ prevLogIndex, prevLogTerm, entries, leaderCommit }: AppendEntries, { was, node }: Step): boolean {
  if (leaderCommit > node.commitIndex || (leaderCommit < was.commitIndex && leaderCommit < prevLogIndex)) return false;
  if (prevLogIndex < node.log.snapshotIndex) return true;
  if (termAt(node.log, prevLogIndex) !== prevLogTerm || (entries.length === 0 && prevLogIndex < was.last)) return false;
  return entries.every((entry) => holds(node, entry));
}

function isSilent({ was, node, input, message, sent }: Step): boolean {
  if (message !== null && !message.type.endsWith('Reply')) return message.term >= was.currentTerm && sent.length === 0;
  const hasStood = message === null && node.currentTerm > was.currentTerm;
  const isBeat = input.kind === 'heartbeat' || (input.kind === 'timer' && node.heartbeatDeadline !== was.heartbeatDeadline);
  const mustTellAll = hasStood || (node.role === 'leader' && isBeat);
  return mustTellAll && node.config.voters.some((id) => id !== node.id && !sent.some(({ to }) => to === id));
}

function resetsTimerOnRefusedPreVote({ was, node, sent }: Step): boolean {
  const refuses = sent.some((each) => each.type === 'PreVoteReply' && !each.voteGranted);
  return refuses && node.currentTerm === was.currentTerm && node.electionDeadline !== was.electionDeadline;
}

function hasWrongEntries({ was, node, input, message, sent }: Step): boolean {
  const accepts = sent.some((each) => each.type === 'AppendEntriesReply' && each.success);
  if (message?.type === 'AppendEntries' && accepts) return !message.entries.every((entry) => holds(node, entry));
  if (message?.type === 'InstallSnapshot') return false;
  if (lastIndex(node.log) === was.last) return lastTerm(node.log) !== was.lastTerm;
  const mayAppend = input.kind === 'propose' || input.kind === 'read' || (node.role === 'leader' && was.role !== 'leader');
  return !mayAppend || termAt(node.log, was.last) !== was.lastTerm;
}

function hasWrongNextIndex({ was, node, message }: Step): boolean {
  const progress = message === null || node.role !== 'leader' ? undefined : node.progress[message.from];
  if (progress === undefined || message === null) return false;
  const { nextIndex, matchIndex } = progress;
  if (nextIndex < 1 || nextIndex > lastIndex(node.log) + 1) return true;
  if (message.type !== 'AppendEntriesReply' || message.term !== node.currentTerm || was.next === undefined) return false;
  if (message.success) return nextIndex <= message.matchIndex && nextIndex <= matchIndex;
  return nextIndex >= was.next && was.next > matchIndex + 1 && message.prevLogIndex === was.next - 1;
}

function commitsTooSoon({ was, node }: Step): boolean {
  const { id, role, commitIndex, config, progress, log, currentTerm } = node;
  if (role !== 'leader' || commitIndex <= was.commitIndex) return false;
  const holders = config.voters.filter((voter) => voter === id || (progress[voter]?.matchIndex ?? 0) >= commitIndex);
  return 2 * holders.length <= config.voters.length || termAt(log, commitIndex) !== currentTerm;
}

function hasAppliedWrongly({ was, node, applied }: Step): boolean {
  if (applied === null) return node.lastApplied !== node.commitIndex;
  if (node.commitIndex <= was.commitIndex) return applied.length > 0;
  const due = Array.from({ length: Math.min(node.commitIndex, lastIndex(node.log)) - was.commitIndex }, (_, i) => was.commitIndex + 1 + i)
    .map((index) => entryAt(node.log, index)?.command)
    .filter((command) => command !== null);
  // A compaction at the end of the step may have dropped the entries.
  return due.length !== applied.length || due.some((command, i) => command !== undefined && !isSameCommand(command, applied[i]));
}

function hasUnsavedChange({ was, node, outcome }: Step): boolean {
  const { saved } = storedOf(node);
  const hasLogChanged = lastIndex(node.log) !== was.last || lastTerm(node.log) !== was.lastTerm;
  return (
    (node.currentTerm !== was.currentTerm && saved.currentTerm !== node.currentTerm) ||
    (node.votedFor !== was.votedFor && saved.votedFor !== node.votedFor) ||
    (hasLogChanged && saved.changedFrom !== null) ||
    (node.log.snapshotIndex !== was.snapshotIndex && saved.snapshotIndex !== node.log.snapshotIndex) ||
    (outcome.persist.length > 0 && outcome.sendNow.some(({ type }) => type !== 'AppendEntries'))
  );
}

const furtherChecks: readonly (readonly [StepFault, (step: Step) => boolean])[] = [
  ['silent', isSilent],
  [
    'message',
    (step) =>
      step.sent.some(
        (each) =>
          (each.term !== step.node.currentTerm && !each.type.startsWith('PreVote')) ||
          (each.type === 'AppendEntries' && !agreesWithLog(each, step)),
      ),
  ],
  ['role', ({ was, node, message }) => message?.type === 'PreVoteReply' && was.role !== 'leader' && node.role === 'leader'],
  ['timer', resetsTimerOnRefusedPreVote],
  ['commitIndex', commitsTooSoon],
  ['entries', hasWrongEntries],
  ['nextIndex', hasWrongNextIndex],
  ['snapshot', ({ was, node }) => node.log.snapshotIndex < was.snapshotIndex],
  ['applied', hasAppliedWrongly],
  ['unsaved', hasUnsavedChange],
];

/**
 * Runs one step on `replayed`, and returns its faults. After an `error`, the node must not be used again. `takeApplied` returns
 * the commands that the code applied in the step, or null if it restored a snapshot.
 */
export function findStepFaults(
  program: NodeProgram,
  replayed: ReplayedNode,
  input: NodeInput,
  takeApplied: () => Step['applied'],
): StepFault[] {
  const { node } = replayed;
  const message = input.kind === 'message' ? input.message : null;
  const was = captureState(node, message);
  const byFigure2 = expectedOf(replayed, input);
  let outcome: NodeStepEffects;
  try {
    outcome = program.step(node, input);
  } catch {
    // As in a run, any error stops the node.
    return ['error'];
  }
  if (input.kind === 'persisted') return [];
  const expected = expectedOfPreVote(input, outcome, was.currentTerm, was.votedFor) ?? byFigure2;
  const actual = resultOf(node, input, outcome, was.electionDeadline);
  const faults: StepFault[] = (Object.keys(expected) as ComparedOutputField[]).filter(
    (field) => expected[field] !== undefined && actual[field] !== undefined && expected[field] !== actual[field],
  );
  const step = { was, node, input, message, outcome, sent: [...outcome.sendNow, ...outcome.sendAfterPersist], applied: takeApplied() };
  for (const [fault, isWrong] of furtherChecks) if (!faults.includes(fault) && isWrong(step)) faults.push(fault);
  return faults;
}
