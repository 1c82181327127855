// A trace as a file: one event a line, and on request the whole state after each.

import { closeSync, openSync, writeSync } from 'node:fs';
import type { Message } from '../../raft/messages.ts';
import type { LogIndex, NodeId, Term } from '../../raft/types.ts';
import { nodeStatesOf } from '../../scenarios/scenarioState.ts';
import type { Simulation } from '../../simulation/simulation.ts';
import type { Envelope, EventKind, ObservedNode, RequestRecord, TraceEvent } from '../../trace/event.ts';
import type { MessageId } from '../../trace/ids.ts';
import { RUN_VERSION, type RunSetup } from '../../trace/run.ts';
import type { ScenarioNodeState } from '../../trace/scenario.ts';
import type { Violation } from '../../trace/verdict.ts';

export interface TraceFile {
  /** Says what the run begins with. To be called once, before its first event. `violations`: all that its checkers have found so far. */
  begin(simulation: Simulation, violations: () => readonly Violation[]): void;
  add(event: TraceEvent): void;
  /** Writes what is left. */
  close(): void;
}

const BUFFERED = 1 << 20;

/** Starts `file` anew. Its first line says the format. With `withStates`, that is a line for the start, and all have `nodes` and `inFlight`. @throws when it can't be written */
export function openTrace(file: string, withStates: boolean): TraceFile {
  const handle = openSync(file, 'w');
  let full: { readonly lines: TraceLines; readonly simulation: Simulation } | null = null;
  let buffer = '';
  const flush = (): void => {
    const bytes = Buffer.from(buffer);
    for (let at = 0; at < bytes.length;) at += writeSync(handle, bytes, at);
    buffer = '';
  };
  let violationsSoFar = (): readonly Violation[] => [];
  let written: number | null = null;
  const write = (event: object): void => {
    // The first line has the list even if it's empty, so that a reader knows that no list means no violation.
    const all = violationsSoFar();
    const violations = all.slice(written ?? 0).map(({ property, nodes, index }) => ({ property, nodes, index }));
    const line = written === all.length ? event : { ...event, violations };
    written = all.length;
    const ids = full === null ? [] : full.simulation.observed.map(({ id }) => id);
    buffer += `${printJson(line, ids)}\n`;
    if (buffer.length > BUFFERED) flush();
  };
  return {
    begin(simulation, violations) {
      violationsSoFar = violations;
      if (!withStates) return;
      full = { lines: new TraceLines(simulation), simulation };
      write(full.lines.start());
    },
    add(event) {
      if (full !== null) write(full.lines.of(event));
      else write(event.id === 1 ? { ...event, format: TRACE_FORMAT } : event);
    },
    close() {
      flush();
      closeSync(handle);
    },
  };
}

// What one line of a full trace says: the event, and everything that somebody who has only the text needs to check it.
// docs/reference/trace-format.md is its contract.

/** Raised when a field changes its meaning or goes; a new field doesn't raise it. */
const TRACE_FORMAT = 2;

/** What lies around one node after an event: its process, its disk, and what waits between them. */
export interface TracedProcess {
  readonly status: ObservedNode['status'];
  /** What a crash now would leave. Entries are known by index and term; whole ones are in the writes that brought them. */
  readonly disk: {
    readonly term: Term;
    readonly votedFor: NodeId | null;
    readonly logTerms: readonly Term[];
    readonly snapshotIndex: LogIndex;
    readonly snapshotTerm: Term;
  };
  /** Ids of the writes handed to the disk that are not durable yet, oldest first. */
  readonly pendingWrites: readonly number[];
  /** Messages that have left the network and wait for this process, which is or was paused. */
  readonly inbox: readonly MessageId[];
}

/** A message with its envelope, in one object. */
export type FlatMessage = Message & Omit<Envelope, 'message'>;

/** One line. `id` 0 is the start, before any event. */
export interface TraceLine extends Omit<TraceEvent, 'kind'> {
  readonly kind: EventKind | 'start';
  /** The message that `node` handled in this event; null: none. */
  readonly consumed: MessageId | null;
  /** Messages that are gone with this event and that nobody will ever handle. */
  readonly lost: readonly MessageId[];
  /** Client requests that this event opened or answered, as they stand after it. */
  readonly requests: readonly RequestRecord[];
  /** As in the final state that the command prints. */
  readonly nodes: Readonly<Record<NodeId, ScenarioNodeState>>;
  readonly processes: Readonly<Record<NodeId, TracedProcess>>;
  readonly inFlight: readonly FlatMessage[];
}

/** The first line: what the run begins with. */
export interface StartLine extends TraceLine {
  readonly kind: 'start';
  readonly format: typeof TRACE_FORMAT;
  readonly run: RunSetup & { readonly version: typeof RUN_VERSION };
}

/** Makes the lines of one run; they have to be asked for in order, each right after its event. */
export class TraceLines {
  readonly #simulation: Simulation;
  #processes: Readonly<Record<NodeId, TracedProcess>> = {};
  #requests = 0;

  constructor(simulation: Simulation) {
    this.#simulation = simulation;
  }

  start(): StartLine {
    const { setup } = this.#simulation;
    return {
      id: 0,
      time: this.#simulation.now,
      kind: 'start',
      node: null,
      cause: null,
      message: null,
      command: null,
      sent: [],
      removed: [],
      persist: [],
      replies: [],
      notes: [],
      error: null,
      consumed: null,
      lost: [],
      requests: [],
      format: TRACE_FORMAT,
      run: { version: RUN_VERSION, ...setup },
      ...this.#after(),
    };
  }

  of(event: TraceEvent): TraceLine {
    const before = this.#processes;
    const after = this.#after();
    return {
      ...event,
      consumed: event.kind === 'deliver' && event.message !== null ? event.message.id : null,
      lost: lostIn(event, before, after.processes),
      requests: this.#requestsOf(event),
      ...after,
    };
  }

  #after(): Pick<TraceLine, 'nodes' | 'processes' | 'inFlight'> {
    const simulation = this.#simulation;
    const { observed } = simulation;
    this.#processes = Object.fromEntries(observed.map((each) => [each.id, processOf(each, simulation)]));
    return {
      nodes: nodeStatesOf(simulation.setup.cluster, observed),
      processes: this.#processes,
      inFlight: simulation.inFlight().map(flat),
    };
  }

  #requestsOf(event: TraceEvent): RequestRecord[] {
    const { requests } = this.#simulation;
    const ids = new Set(event.replies.map(({ request }) => request));
    for (let id = this.#requests + 1; id <= requests.length; id += 1) ids.add(id);
    this.#requests = requests.length;
    return requests.filter(({ id }) => ids.has(id));
  }
}

function processOf({ id, status, disk }: ObservedNode, simulation: Simulation): TracedProcess {
  const { writes, inbox } = simulation.pendingWorkOf(id);
  const { entries, snapshotIndex, snapshotTerm } = disk.log;
  return {
    status,
    disk: {
      term: disk.currentTerm,
      votedFor: disk.votedFor,
      logTerms: entries.map(({ term }) => term),
      snapshotIndex,
      snapshotTerm,
    },
    pendingWrites: writes.map((write) => write.id),
    inbox,
  };
}

function flat({ id, message, ...envelope }: Envelope): FlatMessage {
  return { id, ...message, ...envelope };
}

type Processes = TraceLine['processes'];

/** Follows from the event, not from what is missing after it: so a message that vanishes by mistake is seen. */
function lostIn(event: TraceEvent, before: Processes, after: Processes): MessageId[] {
  const { kind, node, message, sent, removed } = event;
  const lost = sent.filter((envelope) => envelope.lost !== null).map(({ id }) => id);
  if (kind === 'lost' && message !== null) lost.push(message.id);
  for (const id of removed) if (!sent.some((again) => again.id === id)) lost.push(id);
  const died = node !== null && after[node]?.status === 'down' && before[node]?.status !== 'down';
  if (died) lost.push(...(before[node]?.inbox ?? []).filter((id) => kind !== 'deliver' || id !== message?.id));
  return lost;
}

// JSON whose tables by node are in cluster order.

/** What is kept by node id, wherever it stands. */
const TABLES: readonly string[] = ['nodes', 'processes', 'nextIndex', 'matchIndex'];

/**
 * `value` as JSON, with `indent` spaces a level (0: on one line). JavaScript's
 * objects put keys such as "2" and "10" before all others and in numeric order,
 * so where a node is called so, its tables are written here and not by
 * JSON.stringify.
 */
export function printJson(value: unknown, ids: readonly NodeId[], indent = 0): string {
  if (!ids.some((id) => /^\d+$/.test(id))) return JSON.stringify(value, null, indent);
  return write(value, { ids, indent }, '', '\n');
}

interface JsonStyle {
  readonly ids: readonly NodeId[];
  readonly indent: number;
}

/** `name`: the key that `value` stands under; `line`: a line break with the spaces of this level. */
function write(value: unknown, style: JsonStyle, name: string, line: string): string {
  if (typeof value !== 'object' || value === null) return JSON.stringify(value) ?? 'null';
  const inner = line + ' '.repeat(style.indent);
  if (Array.isArray(value))
    return enclosed(
      '[]',
      value.map((each) => write(each, style, '', inner)),
      style,
      line,
    );
  const object = value as Readonly<Record<string, unknown>>;
  const keys = Object.keys(object).filter((key) => object[key] !== undefined);
  const ordered = TABLES.includes(name) ? inOrder(keys, style.ids) : keys;
  const colon = style.indent === 0 ? ':' : ': ';
  const members = ordered.map((key) => JSON.stringify(key) + colon + write(object[key], style, key, inner));
  return enclosed('{}', members, style, line);
}

function enclosed(brackets: string, parts: readonly string[], { indent }: JsonStyle, line: string): string {
  const [open = '', close = ''] = brackets;
  if (parts.length === 0) return brackets;
  if (indent === 0) return open + parts.join(',') + close;
  const inner = line + ' '.repeat(indent);
  return open + inner + parts.join(`,${inner}`) + line + close;
}

function inOrder(keys: readonly string[], ids: readonly NodeId[]): string[] {
  return [...ids.filter((id) => keys.includes(id)), ...keys.filter((key) => !ids.includes(key))];
}
