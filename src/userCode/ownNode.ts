/** Somebody's whole Raft as a node: an input comes in, its handlers run, and an outcome goes out. */
import { nextUnit } from '../base/prng.ts';
import type { NodeInput, Outcome } from '../raft/contract.ts';
import { entryAt, lastIndex, lastTerm, termAt } from '../raft/log.ts';
import type { InstallSnapshot, Message, PreVote } from '../raft/messages.ts';
import type { NodeStart } from '../raft/node.ts';
import { note } from '../raft/notes.ts';
import { replayState } from '../raft/replicatedState.ts';
import { becomeFollower } from '../raft/roles.ts';
import { paperRules } from '../raft/rules.ts';
import { encodeState } from '../raft/snapshotState.ts';
import type { RaftNode } from '../raft/state.ts';
import { addNote, beginStep, nextDeadline } from '../raft/step.ts';
import type { Command, LocalMs, LogIndex, NodeId, RequestId, RequestOp, SessionStamp } from '../raft/types.ts';
import { beginGuarding, described, guard, guarded, slip } from './guards.ts';
import { BUDGET, type OwnFields, type RaftModule } from './loadCode.ts';
import { commandIn, sameCommand, snapshotIn } from './ownEntries.ts';
import { isFromOwnCode, posted, received } from './ownMessages.ts';
import { notesOf, stateBefore } from './ownNotes.ts';
import { beginProcess, keepProcess, resumeProcess, type DictOrder, type OwnProcess, type OwnStep } from './ownProcess.ts';
import { save, show, showPersistent, startTimer } from './shownState.ts';

/** Hears what the code does, while a step is traced. */
export interface StepWatcher {
  calls(handler: string, node: OwnFields): void;
  sends(message: Message): void;
  does(what: 'resetElectionTimer' | 'apply' | 'save' | 'restore' | 'random', value?: unknown): void;
}

export const watching = { by: null as StepWatcher | null };

/** No right Raft sends this many more messages than it gets, within so many ms, apart from what its log's length explains. */
const BURST_MAX = 1000;
const BURST_MS = 100;

let current: OwnStep;
/** Of the step at hand; kept here until its handlers have returned. */
let orders: DictOrder[] = [];

const methods = {
  send(to: unknown, said: unknown): void {
    const { process, sendNow, sendAfterPersist, persist, now } = current;
    const { memory } = process;
    const isKnown = process.peers.includes(to as NodeId) || (to !== memory.id && memory.config.learners.includes(to as NodeId));
    if (!isKnown) slip({ kind: 'unknownReceiver', value: described(to), self: to === memory.id });
    const message = posted(current, to as NodeId, said);
    if (
      current.heard !== null
        ? sendNow.length + sendAfterPersist.length > 0
        : sendNow.length + sendAfterPersist.length >= process.peers.length
    ) {
      const [since, count] = now - process.burst[0] > BURST_MS ? [now, 0] : process.burst;
      const most = BURST_MAX + 2 * process.peers.length * lastIndex(memory.log);
      if (count >= most) slip({ kind: 'flood', messages: most });
      process.burst = [since, count + 1];
    }
    // What was not saved before holds nothing back.
    const isFree = process.module.savesByHand && persist.length === 0 && memory.writes.length === 0;
    (isFree ? sendNow : sendAfterPersist).push(message);
    watching.by?.sends(message);
  },
  resetElectionTimer(): void {
    startTimer(current.process.memory, current.now);
    current.timerReset = true;
    watching.by?.does('resetElectionTimer');
  },
  apply(command: unknown): void {
    orders.push({ apply: commandIn(command) });
    watching.by?.does('apply', command);
  },
  restore(given: unknown): void {
    const snapshot = snapshotIn(given, current.process.memory.snapshot);
    if (!snapshot) slip({ kind: 'badArgument', call: 'restore', value: described(given), wanted: 'snapshot' });
    orders.push({ restore: snapshot });
    watching.by?.does('restore', snapshot.lastIncludedIndex);
  },
  save(): void {
    if (current.process.module.savesByHand) {
      showPersistent(current);
      save(current);
    }
    watching.by?.does('save');
  },
  random(): number {
    const value = nextUnit(current.process.memory.prng);
    watching.by?.does('random', value);
    return value;
  },
};

/** The prototype of every `node`. There is only one, so that the engine sees all nodes as one shape. */
export const abilities = {};
const members: Record<string, () => unknown> = { id: () => current.process.memory.id, peers: () => current.process.peers.slice() };
for (const [name, method] of Object.entries(methods))
  members[name] = (
    (frozen) => () =>
      frozen
  )(Object.freeze(method));
for (const [field, get] of Object.entries(members)) {
  Object.defineProperty(abilities, field, { get, set: () => slip({ kind: 'fieldTaken', field, by: 'node' }) });
}
Object.freeze(abilities);

const processes = new WeakMap<RaftNode, OwnProcess>();

function stepOf(process: OwnProcess, now: LocalMs, heard: Message | null): OwnStep {
  return {
    process,
    now,
    heard,
    sendNow: [],
    sendAfterPersist: [],
    persist: [],
    replies: [],
    notes: null,
    changed: null,
    timerReset: false,
  };
}

/** `memory`, which the core has made from `start` or has run until now, is `module`'s from here on. @throws Slipped */
export function takeOver(memory: RaftNode, module: RaftModule, start: NodeStart | null, now: LocalMs): OwnStep {
  beginGuarding(module.sites, BUDGET);
  // The code knows nothing of what the core had begun as a leader or a candidate.
  const handover = beginStep(memory, paperRules, now);
  if (start === null) becomeFollower(handover, memory.currentTerm);
  // Whether it asks before it stands, and whether it steps down when it's alone, is up to the code.
  Object.assign(memory, {
    options: { ...memory.options, preVote: false, checkQuorum: false, hashicorpTimers: false },
    transfer: null,
    leaderHeardAt: null,
  });
  const step = stepOf(beginProcess(memory, module, abilities, start), now, null);
  step.replies.push(...(handover.replies ?? []));
  show(step);
  keepProcess(step.process);
  processes.set(memory, step.process);
  return step;
}

/** `isNew`: the node has run another text until now. @throws Slipped */
export function stepOwn(memory: RaftNode, input: NodeInput, module: RaftModule, isNew: boolean): Outcome {
  const replies = memory.own === undefined ? takeOver(memory, module, null, input.now).replies : null;
  const heard = input.kind === 'message' ? input.message : null;
  const size = lastIndex(memory.log) - memory.log.snapshotIndex + (heard?.type === 'AppendEntries' ? heard.entries.length : 0);
  beginGuarding(module.sites, BUDGET + 500 * size, size);
  let process = processes.get(memory);
  if (process?.module !== module) processes.set(memory, (process = resumeProcess(memory, module, abilities, isNew)));
  const step = (current = stepOf(process, input.now, heard));
  if (replies !== null) step.replies.push(...replies);
  const before = stateBefore(memory, heard);
  if (orders.length > 0) orders = [];
  handle(step, input);
  settle(step);
  const { snapshotThreshold } = memory.options;
  if (snapshotThreshold !== null && process.applied - memory.log.snapshotIndex >= snapshotThreshold) offerSnapshot(step, process.applied);
  keepProcess(process);
  const { sendNow, persist, sendAfterPersist } = step;
  return { sendNow, persist, sendAfterPersist, replies: step.replies, notes: notesOf(step, before, input), deadline: nextDeadline(memory) };
}

function call({ process }: OwnStep, name: string, given?: unknown): void {
  const handler = process.module.handlers[name];
  if (handler === undefined) return;
  watching.by?.calls(name, process.node);
  // What goes wrong in its parameters has this line.
  guard.line = process.module.lines.get(name) ?? 0;
  guarded(handler, process.node, given);
  guard.line = 0;
}

function settle(step: OwnStep): void {
  if (orders.length > 0) {
    step.process.orders = [...step.process.orders, ...orders];
    orders = [];
  }
  show(step);
}

function handle(step: OwnStep, input: NodeInput): void {
  const { memory } = step.process;
  const isDue = (deadline: LocalMs | null): boolean => input.kind !== 'timer' || (deadline !== null && deadline <= input.now);
  switch (input.kind) {
    case 'message':
      return hear(step, input.message);
    case 'timer':
    case 'heartbeat':
    case 'campaign':
    case 'election':
      if (memory.role !== 'leader') return input.kind !== 'heartbeat' && isDue(memory.electionDeadline) ? expire(step) : undefined;
      if (input.kind === 'campaign' || input.kind === 'election' || !isDue(memory.heartbeatDeadline)) return undefined;
      memory.heartbeatDeadline = input.now + memory.options.heartbeatMs;
      return call(step, 'onHeartbeatTimeout');
    case 'persisted':
      while ((memory.writes[0]?.id ?? Infinity) <= input.write) memory.durableIndex = memory.writes.shift()?.lastIndex ?? 0;
      return undefined;
    case 'propose':
      return offer(step, input.request, 'propose', input.command);
    case 'read':
      // The simulation refuses other ways to read, and what follows. An automatic client's read goes through the log.
      return input.mode === 'local' ? readLocally(step, input.request, input.key) : offer(step, input.request, 'read', { read: input.key });
    case 'change':
    case 'transfer':
      // It has waited in the inbox while the node was given the code, and became a follower.
      return sendOn(step, input.request, input.kind);
    case 'compact':
      return offerSnapshot(step, input.upTo ?? step.process.applied);
    case 'clock':
      return undefined;
  }
}

function expire(step: OwnStep): void {
  const { memory, node } = step.process;
  if (!memory.config.voters.includes(memory.id) || node['role'] === 'leader') return;
  memory.electionDeadline = null;
  call(step, 'onElectionTimeout');
}

/** The core's nodes may use more of Raft than the code knows. What the paper leaves no choice about is done for it. */
function hear(step: OwnStep, heard: Message): void {
  const { process } = step;
  const { handlers, snapshots } = process.module;
  if (heard.type === 'PreVote' && !answersPreVote(handlers, heard)) return answerPreVote(step, heard);
  if (heard.type === 'InstallSnapshot' && !snapshots) slip({ kind: 'noSnapshots' }, null);
  const message = heard.type === 'InstallSnapshot' ? joinChunks(step, heard) : heard;
  if (message === null) return undefined;
  const given = received(process, message);
  call(step, 'onMessage', given);
  return call(step, HANDLER_OF[message.type], given);
}

const HANDLER_OF = {
  RequestVote: 'onRequestVote',
  RequestVoteReply: 'onRequestVoteReply',
  PreVote: 'onPreVote',
  PreVoteReply: 'onPreVoteReply',
  AppendEntries: 'onAppendEntries',
  AppendEntriesReply: 'onAppendEntriesReply',
  InstallSnapshot: 'onInstallSnapshot',
  InstallSnapshotReply: 'onInstallSnapshotReply',
  TimeoutNow: 'onTimeoutNow',
} as const;

/** Code that sends pre-votes and has no handler for either type deals with both in `onMessage`, as a program behind --exec does. */
function answersPreVote(handlers: RaftModule['handlers'], heard: PreVote): boolean {
  return handlers['onPreVote'] !== undefined || (handlers['onPreVoteReply'] === undefined && isFromOwnCode(heard));
}

function answerPreVote({ process: { memory }, sendNow }: OwnStep, { from, term, round, lastLogTerm, lastLogIndex }: PreVote): void {
  const { id, currentTerm, log, role } = memory;
  const isFit = term > currentTerm && paperRules.logIsUpToDate(lastLogTerm, lastLogIndex, lastTerm(log), lastIndex(log));
  sendNow.push({
    type: 'PreVoteReply',
    from: id,
    to: from,
    term: currentTerm,
    forTerm: term,
    round,
    voteGranted: isFit && role !== 'leader',
  });
}

/** The core sends a snapshot in chunks, and the code gets it whole; null: more has to come. */
function joinChunks(step: OwnStep, chunk: InstallSnapshot): InstallSnapshot | null {
  const { memory } = step.process;
  const { from: leader, term, lastIncludedIndex, lastIncludedTerm, offset, done, round } = chunk;
  if (offset === 0 && done) return chunk;
  const { incoming, id, currentTerm } = memory;
  const isSame = incoming?.leader === leader && incoming.term === term && incoming.lastIncludedIndex === lastIncludedIndex;
  let data = isSame ? incoming.data : '';
  const isNext = term >= currentTerm && offset === data.length;
  if (term >= currentTerm && memory.role !== 'leader') startTimer(memory, step.now);
  if (isNext) {
    data += chunk.data;
    memory.incoming = done ? null : { leader, term, lastIncludedIndex, lastIncludedTerm, data };
    addNote(step, note('chunkTaken', 'sendsSnapshot', { leader, lastIncludedIndex, offset, bytes: chunk.data.length, done }));
    if (done) return { ...chunk, offset: 0, data };
  }
  const answer = { term: currentTerm, forTerm: term, lastIncludedIndex, installed: false, nextOffset: data.length, round };
  step.sendAfterPersist.push({ type: 'InstallSnapshotReply', from: id, to: leader, ...answer });
  return null;
}

/** A command is taken when the node puts it into its log, or leads and may do so later. Else the client is sent on. P8 */
function offer(step: OwnStep, request: RequestId, op: RequestOp, given: Command): void {
  const { process } = step;
  const { memory, node } = process;
  const command = commandIn(given);
  const waiting = { request, command };
  if (memory.role === 'leader' || node['role'] !== 'leader') {
    process.unplaced = [...process.unplaced, waiting];
    call(step, 'onCommand', JSON.parse(JSON.stringify(command)));
    settle(step);
    if (!process.unplaced.includes(waiting) || (memory.role === 'leader' && !answersAgain(step, request, command))) return;
    process.unplaced = process.unplaced.filter((one) => one !== waiting);
    if (memory.role === 'leader') return;
  }
  sendOn(step, request, op);
}

function sendOn(step: OwnStep, request: RequestId, op: RequestOp): void {
  const { process } = step;
  const { memory, node } = process;
  const { id, role } = memory;
  const named = node['leaderId'];
  const leader = process.peers.includes(named as NodeId) ? (named as NodeId) : memory.leaderId;
  const reason = { kind: 'notLeader', node: id, leader } as const;
  if (op === 'propose') addNote(step, note('proposalRefused', 'onlyLeaderAccepts', { request, leader, role }));
  else addNote(step, note('requestRefused', 'onlyLeaderAccepts', { request, op, leader, role, reason }));
  step.replies.push({ request, status: 'refused', result: null, reason, leader });
}

/** A leader may leave out a command that its client has sent before: the client then waits for the first one. T6.3 */
function answersAgain({ process, replies }: OwnStep, request: RequestId, command: Command): boolean {
  const { memory } = process;
  const { client, seq } = (command ?? {}) as SessionStamp;
  if (client === undefined) return false;
  const session = memory.sessions.get(client);
  if (session?.expired === false && session.seq === seq) {
    replies.push({ request, status: 'ok', result: session.result, reason: null, leader: memory.id });
    return true;
  }
  for (let index = process.applied + 1; index <= lastIndex(memory.log); index += 1) {
    const entry = entryAt(memory.log, index);
    if (entry === undefined || !sameCommand(entry.command, command)) continue;
    memory.proposals.push({ request, index, term: entry.term });
    return true;
  }
  return false;
}

function readLocally(step: OwnStep, request: RequestId, key: string): void {
  const { dict, lastApplied, leaderId: leader } = step.process.memory;
  const unasked = { confirmed: null, needed: null, sinceMs: null, leaseMs: null };
  addNote(step, note('readServed', 'readsLocally', { request, key, mode: 'local', lastApplied, ...unasked }));
  step.replies.push({ request, status: 'ok', result: dict.get(key) ?? null, reason: null, leader });
}

/** The dictionary takes a snapshot through `upTo`, and hands it to the code. P7 */
function offerSnapshot(step: OwnStep, upTo: LogIndex): void {
  const { memory, module, applied } = step.process;
  const lastIncludedTerm = termAt(memory.log, upTo);
  const isApplied = paperRules.mayCompact(upTo, Math.min(applied, memory.lastApplied), memory.log.snapshotIndex);
  if (module.handlers['onSnapshot'] === undefined || lastIncludedTerm === null || !isApplied) return;
  const { dict, sessions } = upTo === applied ? memory : replayState(beginStep(memory, paperRules, step.now), upTo);
  const data = encodeState({ dict, sessions, config: memory.config, configIndex: 0 });
  call(step, 'onSnapshot', { lastIncludedIndex: upTo, lastIncludedTerm, data });
  settle(step);
}
