/** Reads what `go/watch` has recorded of one run: the raw values of the student's fields, messages and calls. */
import { parseJsonObject } from '../../importers/jsonFields.ts';

type RawValue = number | string | boolean | null;

/** A message's numbers and booleans by the student's names, and the length of each slice. */
export type MessageBody = Readonly<Record<string, RawValue>>;

interface RawScalars {
  term?: RawValue;
  vote?: RawValue;
  role?: RawValue;
  commit?: RawValue;
  snapshot?: RawValue;
  end?: RawValue;
}

/** A change to the slice that holds the log: its first `kept` slots stay, and `terms` follows. `lastIndex` is the last entry's own field. */
interface RawLogChange {
  readonly kept: number;
  readonly terms: readonly number[];
  readonly lastIndex: number | null;
  /** The highest key, if the log is a map. */
  readonly lastKey?: number;
}

export type StateRecord = Readonly<RawScalars> & {
  readonly is: 'state';
  readonly start?: true;
  readonly log?: RawLogChange;
  readonly at?: Readonly<Record<string, string>>;
};

/** `at` is a call stack, as in an `@raft` line. `slot` is the position in the slice of the entry with that `index`, if it is certain. */
export type ServerRecord = { readonly t: number; readonly n: number } & (
  | StateRecord
  /** `unsaved` has the call stacks of the assignments after the server's last save, if those are known. */
  | { readonly is: 'crash'; readonly unsaved?: readonly string[] }
  /** `unread` means that the server's state has changed, but couldn't be read any more. */
  | { readonly is: 'snapshot' | 'unread' }
  /** The log is a map that is written without the lock, so it isn't read from here on. */
  | { readonly is: 'unguardedMap' }
  | {
      readonly is: 'call';
      readonly id: number;
      readonly to: number;
      readonly method: string;
      readonly body: MessageBody;
      readonly at: string;
    }
  | { readonly is: 'handle' | 'returned'; readonly id: number }
  | { readonly is: 'reply'; readonly id: number; readonly body: MessageBody; readonly at: string }
  | { readonly is: 'getState'; readonly term: number; readonly isLeader: boolean }
  | { readonly is: 'accepted'; readonly index: number; readonly term: number; readonly slot?: number }
  | { readonly is: 'apply'; readonly index: number; readonly isSnapshot?: true; readonly slot?: number; readonly at: string }
);

interface NetworkRecord {
  readonly is: 'network';
  readonly t: number;
  readonly cut: readonly (readonly [from: number, to: number])[];
}

export interface HeldLock {
  readonly n: number;
  /** Where it was taken. */
  readonly at: string;
  readonly since: number;
  readonly waiting: readonly string[];
  /** The position of a send on `applyCh` that is blocked. */
  readonly applying?: string;
}

export interface EndRecord {
  readonly is: 'end';
  readonly t: number;
  /**
   * `flood`: the recording grew too long, and ends here. If the test passes all the same, a second record says so.
   * `frozen`: virtual time stood still.
   */
  readonly result: 'passed' | 'skipped' | 'failed' | 'timeout' | 'flood' | 'frozen';
  readonly locks: readonly HeldLock[];
}

export interface Recording {
  readonly records: readonly (ServerRecord | NetworkRecord)[];
  /** Undefined if the process died, as in a panic. */
  readonly end: EndRecord | undefined;
}

export function parseRecording(text: string): Recording {
  const all = text.split('\n').flatMap((line) => (parseJsonObject(line) as ServerRecord | NetworkRecord | EndRecord | null) ?? []);
  return { records: all.filter((record) => record.is !== 'end'), end: all.findLast((record) => record.is === 'end') };
}

/** The raw state of one server since its latest start. */
export interface RawState extends RawScalars {
  /** The terms in the slice that holds the log. */
  readonly slots: number[];
  lastIndex: number | null;
  lastKey?: number | undefined;
}

/** Yields each record of a server with the server's state after it, and skips those whose state is unknown. The state is reused. */
export function* withRawStates({ records }: Recording): Generator<readonly [ServerRecord, RawState]> {
  const states = new Map<number, RawState>();
  for (const record of records) {
    if (record.is === 'network') continue;
    if (record.is === 'unread') states.delete(record.n);
    if (record.is === 'state' && record.start) states.set(record.n, { slots: [], lastIndex: null });
    const state = states.get(record.n);
    if (state === undefined) continue;
    if (record.is === 'state') applyStateRecord(state, record);
    yield [record, state];
  }
}

export function applyStateRecord(state: RawState, record: StateRecord): void {
  for (const name of ['term', 'vote', 'role', 'commit', 'snapshot', 'end'] as const)
    if (record[name] !== undefined) state[name] = record[name];
  if (record.log === undefined) return;
  state.slots.length = record.log.kept;
  for (const term of record.log.terms) state.slots.push(term);
  state.lastIndex = record.log.lastIndex;
  state.lastKey = record.log.lastKey;
}

/** What a run shows about one field: its `meaning` if it is confirmed, a `conflict` if it is contradicted, and otherwise neither. */
export interface Confirmation<Meaning> {
  readonly meaning?: Meaning;
  readonly conflict?: string;
}

export const serverName = (n: number): string => `S${n}`;
