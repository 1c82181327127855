/**
 * Runs an external program, written in any language, as a Raft node (`--exec`). The program reads one line of JSON per input and
 * writes one line in reply; docs/implement/node-interface.md specifies the protocol.
 *
 * The program's state can't be copied, but the simulation needs copies of nodes for checkpoints. So each node state is linked to
 * the list of all exchanges since the node started. When the simulation steps a node from any state but the program's latest,
 * that list is replayed first. For example, if the program has read `start, a, b, c` and the simulation goes back to the state
 * after `a` to deliver `d`, the program reads `start, a, d`. A replayed line must get the same reply as before; otherwise the
 * program is reported as non-deterministic.
 */
import { clonePrng, nextUint32 } from '../base/prng.ts';
import type { NodeProgram } from '../hosts/nodeProgram.ts';
import type { Rules } from '../raft/rules.ts';
import type { UserCodeState, RaftNode } from '../raft/state.ts';
import { nextDeadline } from '../raft/step.ts';
import type { Command, LocalMs, NodeId, RaftOptions, Snapshot } from '../raft/types.ts';
import type { Diagnostic } from '../trace/userCodeReport.ts';
import { type ClusterUserCode, defaultRaftOptions } from '../trace/run.ts';
import { UserCodeError } from './runtimeChecks.ts';
import {
  applyReply,
  applyStartReply,
  badReply,
  declaresFeature,
  encodeCommand,
  encodeEntry,
  fail,
  type HandlerNode,
  nextWakeAt,
  parseReply,
  type ReportedReplyFields,
} from './execReply.ts';
import type { UnvalidatedUserObject } from './loadCode.ts';
import type { UserRaftModule } from './raftModule.ts';
import { NO_TOP_LEVEL_CONSTANTS, packUserValue } from './packedValue.ts';
import { UserCodeProgram } from './userCodeProgram.ts';

/**
 * Writes a line to the process that runs `node`, and returns the line that it replies with. `input` names the kind of input for
 * error messages.
 * @throws UserCodeError
 */
export type ExternalProgramTransport = (node: NodeId, line: string, input: string) => string;

/** One input line and its reply. `before` links to the previous exchange, back to the node's start. */
interface Exchange {
  readonly before: Exchange | null;
  readonly input: string;
  readonly line: string;
  readonly answer: string;
  /** The total length of this and all earlier lines and replies. */
  readonly length: number;
}

/** What the adapter knows about one state of a node. */
interface ProgramState extends ReportedReplyFields {
  /** The latest exchange. Null until the program has read `start`. */
  history: Exchange | null;
  wakeAt: LocalMs | null;
  /** The number of consecutive wake-up calls after which the program asked for the next within `MIN_SLEEP_MS`. */
  shortSleeps: number;
  readonly seed: number;
  readonly options: RaftOptions;
}

/** The parts of a Raft that an external program hides from the tests. */
export interface ExternalProgramTraits {
  /** Its messages have its own types and contents. */
  readonly opaqueMessages: boolean;
  /** It runs its election and heartbeat timers itself, on wake-up calls. */
  readonly ownTimers: boolean;
}

/** One line that an external program read or wrote. */
export interface ExternalProgramIoLine {
  readonly is: 'read' | 'written';
  readonly text: string;
}

const PERSISTENT_STATE = { currentTerm: 0, votedFor: null, log: [], snapshot: null };
const INITIAL_STATE = packUserValue({ ...PERSISTENT_STATE, role: 'follower', commitIndex: 0 }, NO_TOP_LEVEL_CONSTANTS);
/** After this many exits the long tests aren't worth running, because every exit costs a new process. */
const MAX_EXITS = 10;
/** Two timers of a program may be due within this time, but one that keeps waking so soon would keep virtual time from passing. */
const MIN_SLEEP_MS = 1;
const MAX_SHORT_SLEEPS = 100;
/** Every exchange is kept for replays, so large opaque values in each would exhaust the memory. */
const MAX_OPAQUE_HISTORY_LENGTH = 200_000_000;

const UNSTARTED = { history: null, wakeAt: null, shortSleeps: 0, hasRole: false, hasCommitIndex: false };

function initialProgramState({ prng, options }: RaftNode): ProgramState {
  // The seed has 31 bits, so that it fits every language's integers.
  return { ...UNSTARTED, seed: nextUint32(clonePrng(prng)) >>> 1, options };
}

/** Adapts an external program to the handlers of a user Raft, so that it can be simulated and graded like JavaScript code. */
export class ExternalProgramAdapter {
  readonly takesSnapshots: boolean;
  readonly traits: ExternalProgramTraits;
  /** The error after which further tests are pointless, such as a program that hangs. Null while the program is usable. */
  fatalError: Diagnostic | null = null;
  /** The line that was last written to any node's program. */
  lastInput: { readonly node: NodeId; readonly text: string } | null = null;
  /** True once a node's commit index has advanced without being reported. */
  hasInferredCommits = false;
  /** True once a reply has had `restore`. */
  hasRestored = false;
  /** True once a node has saved a snapshot in reply to a message. */
  hasReceivedSnapshot = false;
  readonly #transport: ExternalProgramTransport;
  readonly #module: UserRaftModule;
  /** True if the reply to `start` may ask for a wake-up call, so that `start` can't wait for the node's first input. */
  readonly #startsAtOnce: boolean;
  /** The key is `RaftNode.own`, which copies of a node share. */
  readonly #states = new WeakMap<UserCodeState, Readonly<ProgramState>>();
  /** The latest exchange of each node's operating system process. */
  readonly #historyByProcess = new Map<NodeId, Exchange>();
  /** The state of the node that is being stepped. */
  #state: ProgramState = { ...UNSTARTED, seed: 1, options: defaultRaftOptions };
  #now: LocalMs = 0;
  #exits = 0;
  #transcripts: Map<NodeId, ExternalProgramIoLine[]> | null = null;

  /**
   * Starts the program once, to check that it replies and to learn its features.
   * @throws UserCodeError
   */
  constructor(transport: ExternalProgramTransport) {
    this.#transport = (node, text, input) => {
      this.lastInput = { node, text };
      return transport(node, text, input);
    };
    const answer = parseReply(
      transport('S1', JSON.stringify(this.#startInput({ id: 'S1', peers: ['S2', 'S3'], ...PERSISTENT_STATE, commitIndex: 0 })), 'start'),
    );
    this.takesSnapshots = answer['snapshots'] === true;
    const opaqueMessages = declaresFeature(answer, 'opaqueMessages');
    this.traits = { opaqueMessages, ownTimers: declaresFeature(answer, 'ownTimers') };
    this.#startsAtOnce = nextWakeAt(answer, 0, null) !== null;
    if (this.traits.ownTimers && !this.#startsAtOnce) badReply('wakeAt', answer['wakeAt'], 'firstWake');
    const handlers = {
      onElectionTimeout: (node: HandlerNode) => this.#handle(node, 'electionTimeout', {}),
      onHeartbeatTimeout: (node: HandlerNode) => this.#handle(node, 'heartbeatTimeout', {}),
      onWake: (node: HandlerNode) => this.#handle(node, 'wake', {}),
      onCommand: (node: HandlerNode, command: Command) => this.#handle(node, 'command', { command: encodeCommand(command) }),
      onMessage: (node: HandlerNode, message: UnvalidatedUserObject) => {
        const payload =
          message['type'] === 'AppendEntries' && !opaqueMessages
            ? { ...message, entries: (message['entries'] as unknown[]).map(encodeEntry) }
            : message;
        this.#handle(node, 'message', { message: payload }, String(message['type']));
      },
      ...(this.takesSnapshots && { onSnapshot: (node: HandlerNode, snapshot: Snapshot) => this.#handle(node, 'snapshot', { snapshot }) }),
    };
    const sourceless = { sites: [], constants: NO_TOP_LEVEL_CONSTANTS, lines: new Map<string, number>() };
    this.#module = {
      handlers,
      initialState: INITIAL_STATE,
      persistentFields: [...Object.keys(PERSISTENT_STATE), 'extra'],
      placeholderCount: 0,
      savesByHand: false,
      snapshots: this.takesSnapshots,
      opaqueMessages,
      ...sourceless,
    };
  }

  get keepsExiting(): boolean {
    return this.#exits >= MAX_EXITS;
  }

  /** Creates the node program; pass this function to `allowUserCode`. The source in `code` is ignored. */
  readonly createProgram = (code: ClusterUserCode, rules: Rules): NodeProgram => {
    const program = new UserCodeProgram(code, rules, { raft: () => this.#module, rule: (_, rule) => fail({ kind: 'noRule', rule }) });
    return {
      create: (start) => {
        const node = program.create(start);
        this.#storeState(node, { ...initialProgramState(node), wakeAt: this.#startsAtOnce ? start.now : null });
        return node;
      },
      step: (node, input) => {
        this.#state = { ...((node.own && this.#states.get(node.own)) ?? initialProgramState(node)) };
        this.#now = input.now;
        try {
          const outcome = program.step(node, input);
          this.#storeState(node, this.#state);
          return { ...outcome, deadline: nextDeadline(node) };
        } catch (error) {
          if (error instanceof UserCodeError && error.slip.kind === 'noSnapshots') fail({ kind: 'undeclaredSnapshots' });
          throw error;
        }
      },
    };
  };

  /** Calls `replay`, and also returns the lines that each node's program read and wrote in it since that node last started. */
  withTranscripts<T>(replay: () => T): { result: T; transcripts: ReadonlyMap<NodeId, readonly ExternalProgramIoLine[]> } {
    const transcripts = new Map<NodeId, ExternalProgramIoLine[]>();
    this.#transcripts = transcripts;
    try {
      return { result: replay(), transcripts };
    } finally {
      this.#transcripts = null;
    }
  }

  #storeState(node: RaftNode, state: ProgramState): void {
    if (node.own === undefined) return;
    node.own = { ...node.own, wakeAt: state.wakeAt };
    this.#states.set(node.own, state);
    if (this.traits.ownTimers) node.electionDeadline = node.heartbeatDeadline = null;
  }

  #startInput(node: Pick<HandlerNode, 'id' | 'peers' | 'commitIndex' | 'extra' | keyof typeof PERSISTENT_STATE>): object {
    const { id, peers, currentTerm, votedFor, snapshot, commitIndex } = node;
    const { seed, options } = this.#state;
    const disk = {
      currentTerm,
      votedFor,
      snapshot,
      log: node.log.map(encodeEntry),
      commitIndex,
      extra: JSON.parse(node.extra ?? 'null') as unknown,
    };
    const { electionTimeoutMs, heartbeatMs } = options;
    return { input: 'start', id, peers, ...disk, now: this.#now, seed, electionTimeoutMs, heartbeatMs };
  }

  #deliver(node: HandlerNode, input: string, given: object, name: string): void {
    const state = this.#state;
    const now = this.#now;
    if (state.history !== null) this.#replayHistory(node.id, state.history);
    else {
      const started = this.#exchange(node.id, 'start', this.#startInput(node));
      state.wakeAt = nextWakeAt(started, now, null);
      applyStartReply(node, started);
      // This wake-up call is the adapter's own, which only starts the program.
      if (input === 'wake') return;
    }
    const answer = this.#exchange(node.id, name, { input, now, ...given });
    state.wakeAt = nextWakeAt(answer, now, input === 'wake' ? null : state.wakeAt);
    if (input === 'wake' && this.traits.ownTimers && node.peers.length > 0 && answer['wakeAt'] === undefined)
      badReply('wakeAt', undefined, 'nextWake');
    if (input === 'wake') state.shortSleeps = (state.wakeAt ?? Infinity) < now + MIN_SLEEP_MS ? state.shortSleeps + 1 : 0;
    if (state.shortSleeps > MAX_SHORT_SLEEPS) fail({ kind: 'restless', wakes: MAX_SHORT_SLEEPS });
    const { opaqueMessages } = this.traits;
    if ((opaqueMessages || node.extra !== undefined) && (state.history?.length ?? 0) > MAX_OPAQUE_HISTORY_LENGTH)
      fail({ kind: 'tooMuchData', megabytes: MAX_OPAQUE_HISTORY_LENGTH / 1e6 });
    state.hasRole ||= (answer['role'] ?? null) !== null;
    state.hasCommitIndex ||= (answer['commitIndex'] ?? null) !== null;
    const { commitIndex, snapshot } = node;
    applyReply(node, answer, opaqueMessages, state);
    this.hasRestored ||= answer['restore'] === true;
    this.hasReceivedSnapshot ||= input === 'message' && node.snapshot !== snapshot;
    this.hasInferredCommits ||= !state.hasCommitIndex && node.commitIndex !== commitIndex;
  }

  #handle(node: HandlerNode, input: string, given: object, name = input): void {
    if (this.fatalError !== null) throw new UserCodeError(this.fatalError);
    try {
      this.#deliver(node, input, given, name);
    } catch (error) {
      this.#historyByProcess.delete(node.id);
      const diagnostic = error instanceof UserCodeError ? error.slip : null;
      if (diagnostic?.kind === 'exited') this.#exits += 1;
      const isBroken = /^(silent|garbage|differs|restless|tooMuchData)$/.test(diagnostic?.kind ?? '');
      if (isBroken) this.fatalError = diagnostic;
      throw error;
    }
  }

  #exchange(id: NodeId, input: string, payload: object): UnvalidatedUserObject {
    const line = JSON.stringify(payload);
    if (input === 'start') this.#transcripts?.set(id, []);
    const lines = this.#transcripts?.get(id);
    lines?.push({ is: 'read', text: line });
    const answer = this.#transport(id, line, input);
    lines?.push({ is: 'written', text: answer });
    const before = this.#state.history;
    this.#state.history = { before, input, line, answer, length: (before?.length ?? 0) + line.length + answer.length };
    this.#historyByProcess.set(id, this.#state.history);
    return parseReply(answer);
  }

  #replayHistory(id: NodeId, past: Exchange): void {
    if (this.#historyByProcess.get(id) === past) return;
    const all: Exchange[] = [];
    for (let one: Exchange | null = past; one !== null; one = one.before) all.push(one);
    for (const { input, line, answer } of all.reverse()) {
      const again = this.#transport(id, line, input);
      if (again !== answer && JSON.stringify(parseReply(again)) !== JSON.stringify(parseReply(answer))) fail({ kind: 'differs', input });
    }
  }
}
