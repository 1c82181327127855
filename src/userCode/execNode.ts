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
import { startSameThreadRun, runToEventCount } from '../hosts/inline/sameThreadHost.ts';
import type { NodeProgram } from '../hosts/nodeProgram.ts';
import type { Rules } from '../raft/rules.ts';
import type { UserCodeState, RaftNode } from '../raft/state.ts';
import type { Command, LocalMs, NodeId, Snapshot } from '../raft/types.ts';
import type { Diagnostic } from '../trace/userCodeReport.ts';
import type { EventId } from '../trace/ids.ts';
import type { ClusterUserCode, Run } from '../trace/run.ts';
import { UserCodeError, type DiagnosticWithoutLine } from './runtimeChecks.ts';
import { truncateText, formatAsJsLiteral } from './describeValue.ts';
import type { UnvalidatedUserObject } from './loadCode.ts';
import type { UserRaftModule } from './raftModule.ts';
import { extractClientCommand } from './userEntries.ts';
import { isRecord, isWholeNumber } from '../base/typeGuards.ts';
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
}

/** One line that an external program read or wrote. */
export interface ExternalProgramIoLine {
  readonly is: 'read' | 'written';
  readonly text: string;
}

/** The fields and methods of the `node` argument (see userNode.ts) that this adapter uses. */
interface HandlerNode {
  readonly id: NodeId;
  readonly peers: NodeId[];
  currentTerm: unknown;
  votedFor: unknown;
  log: unknown[];
  snapshot: Snapshot | null;
  role: unknown;
  commitIndex: unknown;
  send(to: unknown, message: unknown): void;
  resetElectionTimer(): void;
  apply(command: unknown): void;
  restore(snapshot: unknown): void;
}

const PERSISTENT_STATE = { currentTerm: 0, votedFor: null, log: [], snapshot: null };
const INITIAL_STATE = packUserValue({ ...PERSISTENT_STATE, role: 'follower', commitIndex: 0 }, NO_TOP_LEVEL_CONSTANTS);
const REPLY_FIELDS = ['role', 'commitIndex', 'save', 'restore', 'apply', 'send', 'resetElectionTimer', 'snapshots'];
/** The runner gives up after the program has exited this many times, because every exit costs a new process. */
const MAX_EXITS = 10;

function fail(diagnostic: DiagnosticWithoutLine): never {
  throw new UserCodeError({ ...diagnostic, line: null });
}

const badReply = (field: string, value: unknown): never => fail({ kind: 'badReply', field, value: formatAsJsLiteral(value) });

/** Reads an array from a reply. Null counts as empty, because Go encodes a nil slice as null. */
function listOf(field: string, value: unknown): unknown[] {
  return Array.isArray(value) ? value : value === null || value === undefined ? [] : badReply(field, value);
}

/** Encodes a command as an opaque string, so that the program needn't know the shapes of commands or preserve the order of their keys. */
const encodeCommand = (command: unknown): string | null => (command === null ? null : JSON.stringify(command));

function decodeCommand(text: unknown): Command {
  try {
    return typeof text === 'string' ? extractClientCommand(JSON.parse(text)) : null;
  } catch {
    return null;
  }
}

const encodeEntry = (entry: unknown): object => ({
  ...(entry as object),
  command: encodeCommand((entry as UnvalidatedUserObject)['command']),
});
const decodeEntry = (entry: unknown): unknown => (isRecord(entry) ? { ...entry, command: decodeCommand(entry['command']) } : entry);

/** Parses and validates a reply. Its messages are sorted by receiver, because a program may iterate over its peers in any order. */
function parseReply(line: string): UnvalidatedUserObject {
  let answer: unknown;
  try {
    answer = JSON.parse(line);
  } catch {
    answer = null;
  }
  if (!isRecord(answer) || Array.isArray(answer)) fail({ kind: 'garbage', text: truncateText(line, 200) });
  for (const field in answer) if (!REPLY_FIELDS.includes(field)) badReply(field, answer[field]);
  const send = listOf('send', answer['send']).map((message) => (isRecord(message) ? message : badReply('send', answer['send'])));
  return { ...answer, send: send.sort((a, b) => Number(String(a['to']) > String(b['to'])) - Number(String(a['to']) < String(b['to']))) };
}

function applySave(node: HandlerNode, save: unknown): void {
  if (save === undefined || save === null) return;
  if (!isRecord(save)) badReply('save', save);
  const { currentTerm, votedFor, snapshot, logFrom, entries } = save as UnvalidatedUserObject;
  if (currentTerm !== undefined) node.currentTerm = currentTerm;
  if (votedFor !== undefined) node.votedFor = votedFor;
  if (isRecord(snapshot)) {
    const gone = Number(snapshot['lastIncludedIndex']) - (node.snapshot?.lastIncludedIndex ?? 0);
    node.log = node.log.slice(gone >= 0 ? gone : Infinity);
    node.snapshot = snapshot as unknown as Snapshot;
  }
  const added = listOf('save.entries', entries);
  if (!logFrom && added.length === 0) return;
  const kept = isWholeNumber(logFrom) ? logFrom - 1 - (node.snapshot?.lastIncludedIndex ?? 0) : -1;
  if (kept < 0 || kept > node.log.length) badReply('save.logFrom', logFrom);
  node.log.length = kept;
  for (const entry of added) node.log.push(decodeEntry(entry));
}

function applyReply(node: HandlerNode, answer: UnvalidatedUserObject): void {
  const { role, commitIndex, save, restore, apply, send, resetElectionTimer } = answer;
  applySave(node, save);
  node.role = role ?? node.role;
  node.commitIndex = commitIndex ?? node.commitIndex;
  if (restore === true) node.restore(node.snapshot);
  for (const command of listOf('apply', apply)) node.apply(decodeCommand(command));
  if (resetElectionTimer === true) node.resetElectionTimer();
  for (const { to, ...message } of send as UnvalidatedUserObject[]) {
    if (message['type'] === 'AppendEntries') message['entries'] = listOf('entries', message['entries']).map(decodeEntry);
    node.send(to, message);
  }
}

/** Adapts an external program to the handlers of a user Raft, so that it can be simulated and graded like JavaScript code. */
export class ExternalProgramAdapter {
  readonly takesSnapshots: boolean;
  /** The error after which further tests are pointless, such as a program that hangs or keeps exiting. Null while the program is usable. */
  fatalError: Diagnostic | null = null;
  readonly #transport: ExternalProgramTransport;
  readonly #module: UserRaftModule;
  /** The latest exchange of each node state. The key is `RaftNode.own`, which copies of a node share. */
  readonly #historyByState = new WeakMap<UserCodeState, Exchange>();
  /** The latest exchange of each node's operating system process. */
  readonly #historyByProcess = new Map<NodeId, Exchange>();
  /** The latest exchange of the node that is being stepped. */
  #history: Exchange | null = null;
  #now: LocalMs = 0;
  #exits = 0;
  #transcript: { readonly node: NodeId; readonly lines: ExternalProgramIoLine[] } | null = null;

  /**
   * Starts the program once, to check that it replies and to learn whether it supports snapshots.
   * @throws UserCodeError
   */
  constructor(transport: ExternalProgramTransport) {
    this.#transport = transport;
    const start = { input: 'start', id: 'S1', peers: ['S2', 'S3'], ...PERSISTENT_STATE, commitIndex: 0 };
    this.takesSnapshots = parseReply(transport('S1', JSON.stringify(start), 'start'))['snapshots'] === true;
    const handlers = {
      onElectionTimeout: (node: HandlerNode) => this.#handle(node, 'electionTimeout', {}),
      onHeartbeatTimeout: (node: HandlerNode) => this.#handle(node, 'heartbeatTimeout', {}),
      onCommand: (node: HandlerNode, command: Command) => this.#handle(node, 'command', { command: encodeCommand(command) }),
      onMessage: (node: HandlerNode, message: UnvalidatedUserObject) => {
        const payload =
          message['type'] === 'AppendEntries' ? { ...message, entries: (message['entries'] as unknown[]).map(encodeEntry) } : message;
        this.#handle(node, 'message', { message: payload }, String(message['type']));
      },
      ...(this.takesSnapshots && { onSnapshot: (node: HandlerNode, snapshot: Snapshot) => this.#handle(node, 'snapshot', { snapshot }) }),
    };
    const sourceless = { sites: [], constants: NO_TOP_LEVEL_CONSTANTS, lines: new Map<string, number>() };
    const persistent = Object.keys(PERSISTENT_STATE);
    this.#module = {
      handlers,
      initialState: INITIAL_STATE,
      persistentFields: persistent,
      placeholderCount: 0,
      savesByHand: false,
      snapshots: this.takesSnapshots,
      ...sourceless,
    };
  }

  /** Creates the node program; pass this function to `allowUserCode`. The source in `code` is ignored. */
  readonly createProgram = (code: ClusterUserCode, rules: Rules): NodeProgram => {
    const program = new UserCodeProgram(code, rules, { raft: () => this.#module, rule: (_, rule) => fail({ kind: 'noRule', rule }) });
    return {
      create: (start) => program.create(start),
      step: (node, input) => {
        const before = (node.own && this.#historyByState.get(node.own)) ?? null;
        this.#history = before;
        this.#now = input.now;
        const outcome = program.step(node, input);
        this.#storeHistory(node);
        return outcome;
      },
    };
  };

  /**
   * Replays `run` up to `event`, and returns the lines that the program of `node` read and wrote since it last started. The
   * thread must have passed `createProgram` to `allowUserCode`.
   */
  transcriptOf(run: Run, event: EventId, node: NodeId): readonly ExternalProgramIoLine[] {
    const lines: ExternalProgramIoLine[] = [];
    this.#transcript = { node, lines };
    try {
      const { simulation, host } = startSameThreadRun(run, run.commands);
      runToEventCount(simulation, host, event);
    } finally {
      this.#transcript = null;
    }
    return lines;
  }

  #storeHistory(node: RaftNode): void {
    if (node.own === undefined || this.#history === null) return;
    node.own = { ...node.own };
    this.#historyByState.set(node.own, this.#history);
  }

  #handle(node: HandlerNode, input: string, given: object, name = input): void {
    if (this.fatalError !== null) throw new UserCodeError(this.fatalError);
    try {
      const { id, peers, currentTerm, votedFor, snapshot, commitIndex } = node;
      if (this.#history !== null) this.#replayHistory(id, this.#history);
      else
        this.#exchange(id, 'start', {
          input: 'start',
          id,
          peers,
          currentTerm,
          votedFor,
          snapshot,
          log: node.log.map(encodeEntry),
          commitIndex,
        });
      applyReply(node, this.#exchange(id, name, { input, now: this.#now, ...given }));
    } catch (error) {
      this.#historyByProcess.delete(node.id);
      const diagnostic = error instanceof UserCodeError ? error.slip : null;
      const isBroken =
        diagnostic?.kind === 'exited' ? (this.#exits += 1) >= MAX_EXITS : /^(silent|garbage|differs)$/.test(diagnostic?.kind ?? '');
      if (isBroken) this.fatalError = diagnostic;
      throw error;
    }
  }

  #exchange(id: NodeId, input: string, payload: object): UnvalidatedUserObject {
    const line = JSON.stringify(payload);
    const lines = this.#transcript?.node === id ? this.#transcript.lines : null;
    if (lines !== null && input === 'start') lines.length = 0;
    lines?.push({ is: 'read', text: line });
    const answer = this.#transport(id, line, input);
    lines?.push({ is: 'written', text: answer });
    this.#history = { before: this.#history, input, line, answer };
    this.#historyByProcess.set(id, this.#history);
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
