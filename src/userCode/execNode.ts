/**
 * Runs an external program, written in any language, as a Raft node (`--exec`). The program reads one line of JSON per input and
 * writes one line in reply; docs/own-node.md specifies the protocol.
 *
 * The program's state can't be copied, but the simulation needs copies of nodes for checkpoints. So each node state is linked to
 * the list of all exchanges since the node started. When the simulation steps a node from any state but the program's latest,
 * that list is replayed first. For example, if the program has read `start, a, b, c` and the simulation goes back to the state
 * after `a` to deliver `d`, the program reads `start, a, d`. A replayed line must get the same reply as before; otherwise the
 * program is reported as non-deterministic.
 */
import { beginInline, runEvents } from '../hosts/inline/inlineHost.ts';
import type { NodeProgram } from '../hosts/nodeProgram.ts';
import type { Rules } from '../raft/rules.ts';
import type { OwnPart, RaftNode } from '../raft/state.ts';
import type { Command, LocalMs, NodeId, Snapshot } from '../raft/types.ts';
import type { CodeSlip } from '../trace/code.ts';
import type { EventId } from '../trace/names.ts';
import type { ClusterCode, Run } from '../trace/run.ts';
import { cut, described, Slipped, type UnplacedSlip } from './guards.ts';
import type { OwnFields, RaftModule } from './loadCode.ts';
import { commandIn, isRecord, isWhole } from './ownEntries.ts';
import { NO_CONSTANTS, pack } from './packedValue.ts';
import { CodeProgram } from './runCode.ts';

/**
 * Writes a line to the process that runs `node`, and returns the line that it replies with. `input` names the kind of input for
 * error messages.
 * @throws UserCodeError
 */
export type AskProgram = (node: NodeId, line: string, input: string) => string;

/** One input line and its reply. `before` links to the previous exchange, back to the node's start. */
interface Exchange {
  readonly before: Exchange | null;
  readonly input: string;
  readonly line: string;
  readonly answer: string;
}

/** One line that an external program read or wrote. */
export interface ProgramLine {
  readonly is: 'read' | 'written';
  readonly text: string;
}

/** The fields and methods of the `node` argument (see userNode.ts) that this adapter uses. */
interface HandledNode {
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

const PERSISTENT = { currentTerm: 0, votedFor: null, log: [], snapshot: null };
const INITIAL = pack({ ...PERSISTENT, role: 'follower', commitIndex: 0 }, NO_CONSTANTS);
const ANSWER_FIELDS = ['role', 'commitIndex', 'save', 'restore', 'apply', 'send', 'resetElectionTimer', 'snapshots'];
/** The runner gives up after the program has exited this many times, because every exit costs a new process. */
const EXITS_MAX = 10;

function fail(what: UnplacedSlip): never {
  throw new Slipped({ ...what, line: null });
}

const badReply = (field: string, value: unknown): never => fail({ kind: 'badReply', field, value: described(value) });

/** Reads an array from a reply. Null counts as empty, because Go encodes a nil slice as null. */
function listOf(field: string, value: unknown): unknown[] {
  return Array.isArray(value) ? value : value === null || value === undefined ? [] : badReply(field, value);
}

/** Encodes a command as an opaque string, so that the program needn't know the shapes of commands or preserve the order of their keys. */
const textOf = (command: unknown): string | null => (command === null ? null : JSON.stringify(command));

function commandOf(text: unknown): Command {
  try {
    return typeof text === 'string' ? commandIn(JSON.parse(text)) : null;
  } catch {
    return null;
  }
}

const toldEntry = (entry: unknown): object => ({ ...(entry as object), command: textOf((entry as OwnFields)['command']) });
const heardEntry = (entry: unknown): unknown => (isRecord(entry) ? { ...entry, command: commandOf(entry['command']) } : entry);

/** Parses and validates a reply. Its messages are sorted by receiver, because a program may iterate over its peers in any order. */
function readAnswer(line: string): OwnFields {
  let answer: unknown;
  try {
    answer = JSON.parse(line);
  } catch {
    answer = null;
  }
  if (!isRecord(answer) || Array.isArray(answer)) fail({ kind: 'garbage', text: cut(line, 200) });
  for (const field in answer) if (!ANSWER_FIELDS.includes(field)) badReply(field, answer[field]);
  const send = listOf('send', answer['send']).map((message) => (isRecord(message) ? message : badReply('send', answer['send'])));
  return { ...answer, send: send.sort((a, b) => Number(String(a['to']) > String(b['to'])) - Number(String(a['to']) < String(b['to']))) };
}

function saveTo(node: HandledNode, save: unknown): void {
  if (save === undefined || save === null) return;
  if (!isRecord(save)) badReply('save', save);
  const { currentTerm, votedFor, snapshot, logFrom, entries } = save as OwnFields;
  if (currentTerm !== undefined) node.currentTerm = currentTerm;
  if (votedFor !== undefined) node.votedFor = votedFor;
  if (isRecord(snapshot)) {
    const gone = Number(snapshot['lastIncludedIndex']) - (node.snapshot?.lastIncludedIndex ?? 0);
    node.log = node.log.slice(gone >= 0 ? gone : Infinity);
    node.snapshot = snapshot as unknown as Snapshot;
  }
  const added = listOf('save.entries', entries);
  if (!logFrom && added.length === 0) return;
  const kept = isWhole(logFrom) ? logFrom - 1 - (node.snapshot?.lastIncludedIndex ?? 0) : -1;
  if (kept < 0 || kept > node.log.length) badReply('save.logFrom', logFrom);
  node.log.length = kept;
  for (const entry of added) node.log.push(heardEntry(entry));
}

function carryOut(node: HandledNode, answer: OwnFields): void {
  const { role, commitIndex, save, restore, apply, send, resetElectionTimer } = answer;
  saveTo(node, save);
  node.role = role ?? node.role;
  node.commitIndex = commitIndex ?? node.commitIndex;
  if (restore === true) node.restore(node.snapshot);
  for (const command of listOf('apply', apply)) node.apply(commandOf(command));
  if (resetElectionTimer === true) node.resetElectionTimer();
  for (const { to, ...message } of send as OwnFields[]) {
    if (message['type'] === 'AppendEntries') message['entries'] = listOf('entries', message['entries']).map(heardEntry);
    node.send(to, message);
  }
}

/** Adapts an external program to the handlers of a user Raft, so that it can be simulated and graded like JavaScript code. */
export class ExecRunner {
  readonly takesSnapshots: boolean;
  /** The error after which further tests are pointless, such as a program that hangs or keeps exiting. Null while the program is usable. */
  gaveUp: CodeSlip | null = null;
  readonly #ask: AskProgram;
  readonly #module: RaftModule;
  /** The latest exchange of each node state. The key is `RaftNode.own`, which copies of a node share. */
  readonly #pasts = new WeakMap<OwnPart, Exchange>();
  /** The latest exchange of each node's operating system process. */
  readonly #heard = new Map<NodeId, Exchange>();
  /** The latest exchange of the node that is being stepped. */
  #past: Exchange | null = null;
  #now: LocalMs = 0;
  #exits = 0;
  #listener: { readonly node: NodeId; readonly lines: ProgramLine[] } | null = null;

  /**
   * Starts the program once, to check that it replies and to learn whether it supports snapshots.
   * @throws UserCodeError
   */
  constructor(ask: AskProgram) {
    this.#ask = ask;
    const start = { input: 'start', id: 'S1', peers: ['S2', 'S3'], ...PERSISTENT, commitIndex: 0 };
    this.takesSnapshots = readAnswer(ask('S1', JSON.stringify(start), 'start'))['snapshots'] === true;
    const handlers = {
      onElectionTimeout: (node: HandledNode) => this.#handle(node, 'electionTimeout', {}),
      onHeartbeatTimeout: (node: HandledNode) => this.#handle(node, 'heartbeatTimeout', {}),
      onCommand: (node: HandledNode, command: Command) => this.#handle(node, 'command', { command: textOf(command) }),
      onMessage: (node: HandledNode, message: OwnFields) => {
        const told =
          message['type'] === 'AppendEntries' ? { ...message, entries: (message['entries'] as unknown[]).map(toldEntry) } : message;
        this.#handle(node, 'message', { message: told }, String(message['type']));
      },
      ...(this.takesSnapshots && { onSnapshot: (node: HandledNode, snapshot: Snapshot) => this.#handle(node, 'snapshot', { snapshot }) }),
    };
    const noText = { sites: [], constants: NO_CONSTANTS, lines: new Map<string, number>() };
    const persistent = Object.keys(PERSISTENT);
    this.#module = { handlers, initial: INITIAL, persistent, base: 0, savesByHand: false, snapshots: this.takesSnapshots, ...noText };
  }

  /** Creates the node program; pass this function to `allowCode`. The source in `code` is ignored. */
  readonly run = (code: ClusterCode, rules: Rules): NodeProgram => {
    const program = new CodeProgram(code, rules, { raft: () => this.#module, rule: (_, rule) => fail({ kind: 'noRule', rule }) });
    return {
      create: (start) => program.create(start),
      step: (node, input) => {
        const before = (node.own && this.#pasts.get(node.own)) ?? null;
        this.#past = before;
        this.#now = input.now;
        const outcome = program.step(node, input);
        this.#keepPast(node);
        return outcome;
      },
    };
  };

  /**
   * Replays `run` up to `event`, and returns the lines that the program of `node` read and wrote since it last started. The
   * thread must have passed `createProgram` to `allowCode`.
   */
  linesOf(run: Run, event: EventId, node: NodeId): readonly ProgramLine[] {
    const lines: ProgramLine[] = [];
    this.#listener = { node, lines };
    try {
      const { simulation, host } = beginInline(run, run.commands);
      runEvents(simulation, host, event);
    } finally {
      this.#listener = null;
    }
    return lines;
  }

  #keepPast(node: RaftNode): void {
    if (node.own === undefined || this.#past === null) return;
    node.own = { ...node.own };
    this.#pasts.set(node.own, this.#past);
  }

  #handle(node: HandledNode, input: string, given: object, name = input): void {
    if (this.gaveUp !== null) throw new Slipped(this.gaveUp);
    try {
      const { id, peers, currentTerm, votedFor, snapshot, commitIndex } = node;
      if (this.#past !== null) this.#bringBack(id, this.#past);
      else
        this.#exchange(id, 'start', {
          input: 'start',
          id,
          peers,
          currentTerm,
          votedFor,
          snapshot,
          log: node.log.map(toldEntry),
          commitIndex,
        });
      carryOut(node, this.#exchange(id, name, { input, now: this.#now, ...given }));
    } catch (error) {
      this.#heard.delete(node.id);
      const slip = error instanceof Slipped ? error.slip : null;
      const isBroken = slip?.kind === 'exited' ? (this.#exits += 1) >= EXITS_MAX : /^(silent|garbage|differs)$/.test(slip?.kind ?? '');
      if (isBroken) this.gaveUp = slip;
      throw error;
    }
  }

  #exchange(id: NodeId, input: string, told: object): OwnFields {
    const line = JSON.stringify(told);
    const lines = this.#listener?.node === id ? this.#listener.lines : null;
    if (lines !== null && input === 'start') lines.length = 0;
    lines?.push({ is: 'read', text: line });
    const answer = this.#ask(id, line, input);
    lines?.push({ is: 'written', text: answer });
    this.#past = { before: this.#past, input, line, answer };
    this.#heard.set(id, this.#past);
    return readAnswer(answer);
  }

  #bringBack(id: NodeId, past: Exchange): void {
    if (this.#heard.get(id) === past) return;
    const all: Exchange[] = [];
    for (let one: Exchange | null = past; one !== null; one = one.before) all.push(one);
    for (const { input, line, answer } of all.reverse()) {
      const again = this.#ask(id, line, input);
      if (again !== answer && JSON.stringify(readAnswer(again)) !== JSON.stringify(readAnswer(answer))) fail({ kind: 'differs', input });
    }
  }
}
