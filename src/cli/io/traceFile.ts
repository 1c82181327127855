// Writes a run's trace to a file: one JSON event per line, optionally with the full cluster state after each.

import { closeSync, openSync } from 'node:fs';
import type { Message } from '../../raft/messages.ts';
import type { LogIndex, NodeId, Term } from '../../raft/types.ts';
import { toScenarioNodeStates } from '../../scenarios/scenarioState.ts';
import type { Simulation } from '../../simulation/simulation.ts';
import type { Envelope, EventKind, ReadonlyNodeView, RequestRecord, TraceEvent } from '../../trace/event.ts';
import type { MessageId } from '../../trace/ids.ts';
import { RUN_VERSION, type RunSetup } from '../../trace/run.ts';
import type { ScenarioNodeState, ScenarioState } from '../../trace/scenario.ts';
import type { Violation } from '../../trace/verdict.ts';
import { writeAll } from './files.ts';

export interface TraceFileWriter {
  /** Starts the trace. Call it once, before the first event. `violations` must return all violations found so far. */
  begin(simulation: Simulation, violations: () => readonly Violation[]): void;
  add(event: TraceEvent): void;
  /** Flushes the buffer and closes the file. */
  close(): void;
}

const FLUSH_THRESHOLD = 1 << 20;

/**
 * Creates or truncates a trace file. Its first line gives the format version. With `withStates`, that line describes the initial state,
 * and every line has `nodes` and `inFlight`.
 * @throws if the file can't be written
 */
export function openTraceFileWriter(file: string, withStates: boolean): TraceFileWriter {
  const handle = openSync(file, 'w');
  let full: { readonly lines: TraceLineBuilder; readonly simulation: Simulation } | null = null;
  let buffer = '';
  const flush = (): void => {
    writeAll(handle, file, buffer);
    buffer = '';
  };
  let violationsSoFar = (): readonly Violation[] => [];
  let written: number | null = null;
  const write = (event: object): void => {
    // The first line has `violations` even if it's empty, so that a consumer knows that a line without the field has no violation.
    const all = violationsSoFar();
    const violations = all.slice(written ?? 0).map(({ property, nodes, index }) => ({ property, nodes, index }));
    const line = written === all.length ? event : { ...event, violations };
    written = all.length;
    const ids = full === null ? [] : full.simulation.observed.map(({ id }) => id);
    buffer += `${formatJsonInNodeOrder(line, ids)}\n`;
    if (buffer.length > FLUSH_THRESHOLD) flush();
  };
  return {
    begin(simulation, violations) {
      violationsSoFar = violations;
      if (!withStates) return;
      full = { lines: new TraceLineBuilder(simulation), simulation };
      write(full.lines.start());
    },
    add(event) {
      if (full !== null) write(full.lines.lineFor(event));
      else write(event.id === 1 ? { ...event, format: TRACE_FORMAT } : event);
    },
    close() {
      flush();
      closeSync(handle);
    },
  };
}

// The lines of a full trace. Each has an event and all the state that an external checker needs. docs/reference/trace-format.md
// specifies them.

/** The format version. Increase it when a field is removed or changes its meaning, but not when one is added. */
const TRACE_FORMAT = 2;

/** The state of a node's process, disk and queues after an event. */
export interface NodeProcessTraceState {
  readonly status: ReadonlyNodeView['status'];
  /**
   * The durable state, which would survive a crash. Entries are given by their terms only; the writes that stored them have their
   * contents.
   */
  readonly disk: {
    readonly term: Term;
    readonly votedFor: NodeId | null;
    readonly logTerms: readonly Term[];
    readonly snapshotIndex: LogIndex;
    readonly snapshotTerm: Term;
  };
  /** Ids of the writes handed to the disk that are not durable yet, oldest first. */
  readonly pendingWrites: readonly number[];
  /** Messages that have arrived and are queued for this process, because it is or was paused. */
  readonly inbox: readonly MessageId[];
}

/** A Raft message merged with the fields of its envelope, the simulated network's record of it, as written to a trace file. */
export type MessageWithEnvelopeFields = Message & Omit<Envelope, 'message'>;

/** One line of an exported trace file, which lists every event of a run. The line with `id` 0 is the start, before any event. */
export interface TraceLine extends Omit<TraceEvent, 'kind'> {
  readonly kind: EventKind | 'start';
  /** The message that `node` handled in this event, or null. */
  readonly consumed: MessageId | null;
  /** Messages that were lost in this event and will never be handled. */
  readonly lost: readonly MessageId[];
  /** Client requests that this event opened or answered, in their state after it. */
  readonly requests: readonly RequestRecord[];
  /** Each node's state, in the same form as the final state that the command `scenario` prints. */
  readonly nodes: Readonly<Record<NodeId, ScenarioNodeState>>;
  readonly processes: Readonly<Record<NodeId, NodeProcessTraceState>>;
  readonly inFlight: readonly MessageWithEnvelopeFields[];
}

/** The first line of a full trace, with the run's starting configuration and initial state. */
export interface TraceHeaderLine extends TraceLine {
  readonly kind: 'start';
  readonly format: typeof TRACE_FORMAT;
  readonly run: RunSetup & { readonly version: typeof RUN_VERSION };
}

/** Builds the lines of one run's full trace. Lines must be requested in order, each immediately after its event. */
export class TraceLineBuilder {
  readonly #simulation: Simulation;
  #processes: Readonly<Record<NodeId, NodeProcessTraceState>> = {};
  #requests = 0;

  constructor(simulation: Simulation) {
    this.#simulation = simulation;
  }

  start(): TraceHeaderLine {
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

  lineFor(event: TraceEvent): TraceLine {
    const before = this.#processes;
    const after = this.#after();
    return {
      ...event,
      consumed: event.kind === 'deliver' && event.message !== null ? event.message.id : null,
      lost: messagesLostIn(event, before, after.processes),
      requests: this.#requestsOf(event),
      ...after,
    };
  }

  #after(): Pick<TraceLine, 'nodes' | 'processes' | 'inFlight'> {
    const simulation = this.#simulation;
    const { observed } = simulation;
    this.#processes = Object.fromEntries(observed.map((each) => [each.id, processOf(each, simulation)]));
    return {
      nodes: withoutTrailingEntries(toScenarioNodeStates(simulation.setup.cluster, observed)),
      processes: this.#processes,
      inFlight: simulation.inFlight().map(flattenEnvelope),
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

function processOf({ id, status, disk }: ReadonlyNodeView, simulation: Simulation): NodeProcessTraceState {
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

function flattenEnvelope({ id, message, ...envelope }: Envelope): MessageWithEnvelopeFields {
  return { id, ...message, ...envelope };
}

type Processes = TraceLine['processes'];

/**
 * Returns the messages lost in an event. They are derived from the event rather than from what is missing afterwards, so that a checker
 * can detect a message that vanishes through a bug.
 */
function messagesLostIn(event: TraceEvent, before: Processes, after: Processes): MessageId[] {
  const { kind, node, message, sent, removed } = event;
  const lost = sent.filter((envelope) => envelope.lost !== null).map(({ id }) => id);
  if (kind === 'lost' && message !== null) lost.push(message.id);
  for (const id of removed) if (!sent.some((again) => again.id === id)) lost.push(id);
  const died = node !== null && after[node]?.status === 'down' && before[node]?.status !== 'down';
  if (died) lost.push(...(before[node]?.inbox ?? []).filter((id) => kind !== 'deliver' || id !== message?.id));
  return lost;
}

// JSON formatting that keeps objects keyed by node id in cluster order.

/** The fields, at any depth, whose values are keyed by node id. */
const FIELDS_KEYED_BY_NODE: readonly string[] = ['nodes', 'processes', 'nextIndex', 'matchIndex'];

/**
 * Formats `value` as JSON with `indent` spaces per level, or on one line for 0. JavaScript lists integer keys such as "2" and "10" first
 * and in numeric order, so `JSON.stringify` is bypassed if a node has such an id.
 */
export function formatJsonInNodeOrder(value: unknown, ids: readonly NodeId[], indent = 0): string {
  if (!ids.some((id) => /^\d+$/.test(id))) return JSON.stringify(value, null, indent);
  return write(value, { ids, indent }, '', '\n');
}

interface JsonStyle {
  readonly ids: readonly NodeId[];
  readonly indent: number;
}

/** Formats one value. `name` is its key in the parent object, and `line` is a line break with the current indentation. */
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
  const ordered = FIELDS_KEYED_BY_NODE.includes(name) ? inOrder(keys, style.ids) : keys;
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

/** In a trace, every log starts right after its snapshot, so the entries that `keepEntries` leaves before that are left out. */
function withoutTrailingEntries(nodes: ScenarioState['nodes']): ScenarioState['nodes'] {
  return Object.fromEntries(
    Object.entries(nodes).map(([id, node]) => {
      const firstIndex = node.snapshotIndex + 1;
      const kept = firstIndex - node.firstIndex;
      return [id, kept === 0 ? node : { ...node, log: node.log.slice(kept), logTerms: node.logTerms.slice(kept), firstIndex }];
    }),
  );
}
