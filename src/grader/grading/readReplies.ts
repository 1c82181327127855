/**
 * Parses the lines produced by writeReplies.ts, treating them as untrusted input.
 *
 * A line may only describe what a node controls: its own Raft state, disk writes and messages. It can't change the cluster's
 * members or options, or send a message in another node's name. Every value that the checkers compare is type-checked, because a
 * comparison with a value of another type is always false and would hide a violation.
 */
import type { NodeMemoryPatch } from '../../hosts/worker/memoryPatch.ts';
import { extractClientCommand } from '../../userCode/userEntries.ts';
import { isRecord, isString, isWholeNumber } from '../../base/typeGuards.ts';
import { standardMessageFieldNames } from '../../userCode/userMessages.ts';
import type { NodeStepEffects } from '../../raft/contract.ts';
import type { RaftNode } from '../../raft/state.ts';
import type { Entry } from '../../raft/types.ts';
import type { Diagnostic } from '../../trace/userCodeReport.ts';
import type { SubmittedCodeCapabilities } from './gradingProtocol.ts';

/** Thrown when the thread that runs a student's code sends the grader a line that no real node could have produced. */
export class InvalidSubmissionReplyError extends Error {
  override readonly name = 'BadReplyError';
}

/** The validated reply of a node that runs a student's code to one input: either an error, or its state changes and outcome. */
export type UserNodeReply =
  | { readonly error: string; readonly slip: Diagnostic | undefined }
  /** `runs` is true if the user code has loaded. `outcome` is null for the reply to a start. */
  | { readonly runs: boolean; readonly patch: NodeMemoryPatch; readonly outcome: NodeStepEffects | null };

type Fields = Record<string, unknown>;
type Check = (value: unknown) => boolean;

const isBoolean: Check = (value) => typeof value === 'boolean';
const orNull =
  (check: Check): Check =>
  (value) =>
    value === null || check(value);
const optional =
  (check: Check): Check =>
  (value) =>
    value === undefined || check(value);
const oneOf =
  (...values: unknown[]): Check =>
  (value) =>
    values.includes(value);
const listOf =
  (check: Check): Check =>
  (value) =>
    Array.isArray(value) && value.every(check);
const pairOf =
  (first: Check, second: Check): Check =>
  (value) =>
    Array.isArray(value) && first(value[0]) && second(value[1]);
const recordOf =
  (check: Check): Check =>
  (value) =>
    isRecord(value) && Object.values(value).every(check);

function shape(fields: Readonly<Record<string, Check>>): Check {
  const checks = Object.entries(fields);
  return (value) => isRecord(value) && checks.every(([name, check]) => check(value[name]));
}

const isTime = orNull(Number.isFinite);
const isPacked = listOf((item) => !isRecord(item));
const isSnapshot = shape({ lastIncludedIndex: isWholeNumber, lastIncludedTerm: isWholeNumber, data: isString });
const isEntry = shape({ index: isWholeNumber, term: isWholeNumber, written: optional(isPacked) });
const isTraits = shape({
  snapshots: isBoolean,
  savesByHand: isBoolean,
  keepsMore: isBoolean,
  loadError: optional(shape({ line: orNull(isWholeNumber), slip: optional(shape({ kind: isString })) })),
});

/** The scalar fields of a `RaftNode` that user code may set. */
const SCALARS: Readonly<Record<string, Check>> = {
  currentTerm: isWholeNumber,
  votedFor: orNull(isString),
  role: oneOf('follower', 'candidate', 'preCandidate', 'leader', 'learner'),
  leaderId: orNull(isString),
  commitIndex: isWholeNumber,
  lastApplied: isWholeNumber,
  electionDeadline: isTime,
  electionTimeoutMs: Number.isFinite,
  heartbeatDeadline: isTime,
  leaderHeardAt: isTime,
  durableIndex: isWholeNumber,
  nextWriteId: isWholeNumber,
};

const PATCH_PARTS: Readonly<Record<string, Check>> = {
  votes: recordOf(isBoolean),
  progress: recordOf(shape({ nextIndex: isWholeNumber, matchIndex: isWholeNumber, inflight: listOf(isWholeNumber) })),
  heard: recordOf(pairOf(Number.isFinite, isWholeNumber)),
  progressReset: oneOf(true),
  proposals: listOf(shape({ index: isWholeNumber, term: isWholeNumber })),
  writes: listOf(shape({ id: isWholeNumber, lastIndex: isWholeNumber, selfVoteTerm: orNull(isWholeNumber) })),
  incoming: shape({ kept: isWholeNumber, now: orNull(isSnapshot) }),
  log: shape({ kept: isWholeNumber, snapshotIndex: isWholeNumber, snapshotTerm: isWholeNumber, snapshot: optional(orNull(isSnapshot)) }),
  machine: pairOf(
    listOf(pairOf(isString, (value) => isString(value) || listOf(isString)(value))),
    listOf(pairOf(isString, shape({ seq: isWholeNumber }))),
  ),
};

/** The message fields with a type other than a whole number. */
const MESSAGE_FIELDS: Readonly<Record<string, Check>> = {
  entries: Array.isArray,
  data: isString,
  conflictTerm: orNull(isWholeNumber),
  ...Object.fromEntries(['voteGranted', 'success', 'installed', 'done', 'transfer'].map((name) => [name, isBoolean])),
};

const isOutcome = shape({
  sendNow: listOf(isRecord),
  sendAfterPersist: listOf(isRecord),
  persist: listOf(
    shape({
      id: isWholeNumber,
      hardState: orNull(shape({ currentTerm: isWholeNumber, votedFor: orNull(isString) })),
      truncateFrom: orNull(isWholeNumber),
      snapshot: orNull(isSnapshot),
      fields: optional(isPacked),
    }),
  ),
  replies: listOf(shape({ status: oneOf('ok', 'refused', 'unknown') })),
  notes: listOf(shape({ what: isString, values: isRecord })),
  deadline: isTime,
});

function requireValid(holds: boolean, what: string): void {
  if (!holds) throw new InvalidSubmissionReplyError(`The code’s thread sent ${what}.`);
}

/** Validates and returns the fields of `given` that `checks` lists. All other fields are dropped. */
function pickValidFields(given: Fields, checks: Readonly<Record<string, Check>>): Fields {
  const fields: Fields = {};
  for (const name in given) {
    if (!Object.hasOwn(checks, name)) continue;
    requireValid(checks[name]?.(given[name]) === true, `a malformed ${name}`);
    fields[name] = given[name];
  }
  return fields;
}

/**
 * Reads and validates one batch of node replies from the thread that runs the student's code. Every method throws `BadReplyError`
 * for a line that is malformed or unexpected.
 */
export class SubmissionReplyReader {
  readonly #lines: readonly string[];
  readonly #entries: Entry[] = [];
  #at = 0;

  constructor(batch: string) {
    this.#lines = batch.split('\n').slice(0, -1);
  }

  get hasMore(): boolean {
    return this.#at < this.#lines.length;
  }

  readTraits(): SubmittedCodeCapabilities {
    const traits = this.#readLine();
    requireValid(isTraits(traits), 'no description of the code');
    return traits as unknown as SubmittedCodeCapabilities;
  }

  readYieldMarker(): void {
    requireValid(this.#lines[this.#at] === '', 'a reply that no node owed');
    this.#at += 1;
  }

  /** Reads the next line, which must be the reply of `node` to the input identified by `label`. */
  readReply(node: RaftNode, label: string): UserNodeReply {
    const { to, error, slip, runs, patch, outcome } = this.#readLine();
    requireValid(to === label, 'a reply to another input');
    if (typeof error === 'string') return { error, slip: isRecord(slip) && isString(slip['kind']) ? (slip as Diagnostic) : undefined };
    requireValid(isRecord(patch), 'a reply without the node’s state');
    return {
      runs: runs === true,
      patch: this.#parsePatch(node, patch as Fields),
      outcome: outcome === undefined ? null : this.#parseOutcome(node, outcome),
    };
  }

  #readLine(): Fields {
    let value: unknown = null;
    try {
      value = JSON.parse(this.#lines[this.#at] ?? '');
    } catch {
      // Invalid JSON leaves `value` null, which is rejected below.
    }
    this.#at += 1;
    requireValid(isRecord(value), 'no line of JSON where one was due');
    return value as Fields;
  }

  #parsePatch(node: RaftNode, given: Fields): NodeMemoryPatch {
    const patch = pickValidFields(given, PATCH_PARTS) as NodeMemoryPatch;
    if (isRecord(given['scalars'])) patch.scalars = pickValidFields(given['scalars'], SCALARS);
    if (patch.log === undefined) return patch;
    const { kept, snapshotIndex, snapshotTerm, snapshot = node.snapshot, entries } = patch.log;
    requireValid(kept === 0 || node.log.entries[kept - 1]?.index === snapshotIndex + kept, 'a log with a gap');
    return {
      ...patch,
      log: { kept, snapshotIndex, snapshotTerm, snapshot, entries: this.#parseEntries(entries, snapshotIndex + kept + 1) },
    };
  }

  #parseOutcome(node: RaftNode, given: unknown): NodeStepEffects {
    requireValid(isOutcome(given), 'a malformed outcome');
    const outcome = given as Record<'persist' | 'sendNow' | 'sendAfterPersist', Fields[]>;
    for (const write of outcome.persist) write['append'] = this.#parseEntries(write['append'], null);
    for (const message of [...outcome.sendNow, ...outcome.sendAfterPersist]) this.#validateMessage(node, message);
    return given as NodeStepEffects;
  }

  #validateMessage({ id, config }: RaftNode, message: Fields): void {
    const { type, from, to, prevLogIndex } = message;
    requireValid(from === id, 'a message in another node’s name');
    requireValid(to !== id && [...config.voters, ...config.learners].includes(to as string), 'a message to no other node');
    const names = standardMessageFieldNames(type);
    requireValid(names?.every((name) => (MESSAGE_FIELDS[name] ?? isWholeNumber)(message[name])) === true, 'a malformed message');
    if (type === 'AppendEntries') message['entries'] = this.#parseEntries(message['entries'], (prevLogIndex as number) + 1);
  }

  /** Reads a list of entries. Their indexes must be consecutive, and start at `first` if that is given. */
  #parseEntries(given: unknown, first: number | null): Entry[] {
    requireValid(Array.isArray(given), 'no list of entries');
    const entries = (given as unknown[]).map((item) => (typeof item === 'number' ? this.#entries[item] : this.#parseEntry(item)));
    const start = first ?? entries[0]?.index ?? 0;
    requireValid(
      entries.every((entry, at) => entry?.index === start + at),
      'entries with a gap',
    );
    return entries as Entry[];
  }

  #parseEntry(given: unknown): Entry {
    requireValid(isEntry(given), 'a malformed entry');
    const entry = { ...(given as Entry), command: extractClientCommand((given as Entry).command) };
    this.#entries.push(entry);
    return entry;
  }
}
