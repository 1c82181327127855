/**
 * A second implementation of the replicated state machine (dictionary, client sessions and configuration). The invariant checks
 * apply the committed entries to it and compare nodes with the result, because the nodes' own implementation may have bugs (paper
 * §5.3, dissertation §6.3).
 */
import type { ClientId, Configuration, DictCommand, DictValue, LogIndex } from '../raft/types.ts';
import type { StoredValueSummary } from '../trace/verdict.ts';
import { CopyOnWriteMap } from './copyOnWrite.ts';
import type { ObservedEntryCommand, ObservedConfig, ObservedEntry } from './logView.ts';

/** The result of applying a log entry, as it is returned to the client. */
export type AppliedEntryResult = DictValue | number | boolean | null;

/** The effect that applying one committed entry had on the key-value store. */
export interface AppliedEntryEffect {
  /** The key that the entry writes; null if it writes none. */
  readonly key: string | null;
  /** The key's value after the entry (for a list, its length and last item); null if the key is absent. */
  readonly value: StoredValueSummary | null;
  /**
   * Set if the entry was skipped because its session has already applied the command or has expired (dissertation §6.3). Holds
   * the value that the key would have if the entry were applied anyway. Null for all other entries.
   */
  readonly ifReapplied: { readonly value: StoredValueSummary | null } | null;
}

/** One client's session: its latest sequence number, that command's result, and the log index at which it was last used. */
export interface ExpectedClientSession {
  readonly seq: number;
  readonly result: AppliedEntryResult;
  readonly usedAt: LogIndex;
  readonly expired: boolean;
}

/** A client command that writes to the dictionary, as opposed to a no-op, a read or a configuration. */
type WriteCommand = Exclude<ObservedEntryCommand, null | { readonly read: string } | { readonly config: Configuration }>;

const NO_EFFECT: AppliedEntryEffect = { key: null, value: null, ifReapplied: null };

/** The state that a correct node has after applying the committed entries up to `index`. */
export class ReferenceStateMachine {
  /** The index of the last applied entry. */
  index: LogIndex = 0;
  dict = new CopyOnWriteMap<string, DictValue>();
  sessions = new CopyOnWriteMap<ClientId, ExpectedClientSession>();
  config: ObservedConfig;
  configIndex: LogIndex = 0;
  readonly #maxSessions: number | null;

  constructor(config: ObservedConfig, maxSessions: number | null) {
    this.config = config;
    this.#maxSessions = maxSessions;
  }

  /** Applies the next entry and returns its effect. Entries must be applied in index order. */
  apply({ command, index }: Pick<ObservedEntry, 'command' | 'index'>): AppliedEntryEffect {
    this.index = index;
    if (command === null || 'read' in command) return NO_EFFECT;
    if ('config' in command) {
      this.config = command.config;
      this.configIndex = index;
      return NO_EFFECT;
    }
    const key = keyWrittenBy(command);
    const value = this.dict.get(key);
    if (!this.#takesEffect(command, index))
      return { key, value: summarizeStoredValue(value), ifReapplied: { value: summarizeStoredValue(applyWrite(command, value)[0]) } };
    const [next, result] = applyWrite(command, value);
    if (next === undefined) this.dict.delete(key);
    else if (next !== value) this.dict.set(key, next);
    if (command.client !== undefined) this.#updateSession(command.client, command.seq ?? 0, result, index);
    return { key, value: summarizeStoredValue(next), ifReapplied: null };
  }

  /** Returns this state as snapshot data, in the same JSON format that the nodes write. */
  toSnapshotData(): string {
    return JSON.stringify({
      config: this.config,
      configIndex: this.configIndex,
      dict: [...this.dict.entries()],
      sessions: [...this.sessions.entries()],
    });
  }

  /** Returns an independent copy. */
  clone(): ReferenceStateMachine {
    const copy = new ReferenceStateMachine(this.config, this.#maxSessions);
    copy.index = this.index;
    copy.dict = this.dict.clone();
    copy.sessions = this.sessions.clone();
    copy.configIndex = this.configIndex;
    return copy;
  }

  #takesEffect({ client, seq = 0 }: WriteCommand, index: LogIndex): boolean {
    const session = client === undefined ? undefined : this.sessions.get(client);
    if (client === undefined || session === undefined) return true;
    if (session.expired) return false;
    if (seq === session.seq) this.sessions.set(client, { ...session, usedAt: index });
    return seq > session.seq;
  }

  #updateSession(client: ClientId, seq: number, result: AppliedEntryResult, index: LogIndex): void {
    const isNew = this.sessions.get(client) === undefined;
    this.sessions.set(client, { seq, result, usedAt: index, expired: false });
    if (!isNew || this.#maxSessions === null) return;
    let open = 0;
    let oldest: readonly [ClientId, ExpectedClientSession] | null = null;
    for (const each of this.sessions.entries()) {
      if (each[1].expired) continue;
      open += 1;
      if (oldest === null || each[1].usedAt < oldest[1].usedAt) oldest = each;
    }
    if (open > this.#maxSessions && oldest !== null) {
      this.sessions.set(oldest[0], { ...oldest[1], result: null, expired: true });
    }
  }
}

/** Returns the key's new value and the client's result when `command` is applied to a key that holds `value`. */
function applyWrite(command: WriteCommand, value: DictValue | undefined): [next: DictValue | undefined, result: AppliedEntryResult] {
  if ('set' in command) return [command.set[1], null];
  if ('delete' in command) return [undefined, value !== undefined];
  if ('cas' in command) {
    const [, expected, next] = command.cas;
    const swaps = (value ?? null) === expected;
    return [swaps ? next : value, swaps];
  }
  const before = value ?? [];
  return typeof before === 'string' ? [value, null] : [[...before, command.append[1]], before.length + 1];
}

/** Returns the dictionary key that a command writes. */
export function keyWrittenBy(command: DictCommand | WriteCommand): string {
  if ('set' in command) return command.set[0];
  if ('delete' in command) return command.delete;
  return 'cas' in command ? command.cas[0] : command.append[0];
}

/** Returns a constant-size summary of a dictionary value: a string itself, a list's length and last item, or null for an absent key. */
export function summarizeStoredValue(value: DictValue | undefined): StoredValueSummary | null {
  if (value === undefined) return null;
  return typeof value === 'string' ? value : { length: value.length, last: value[value.length - 1] };
}

/** Returns true if `value` matches a summary made by `summarizeStoredValue`. O(1). */
export function matchesValueSummary(value: DictValue | undefined, summary: StoredValueSummary | null): boolean {
  if (summary === null || typeof summary === 'string') return (value ?? null) === summary;
  if (value === undefined || typeof value === 'string') return false;
  return value.length === summary.length && value[value.length - 1] === summary.last;
}
