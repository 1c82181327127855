/**
 * The replicated state as the committed entries make it, worked out here a
 * second time and not by the nodes' own code, in which there may be a mistake.
 * P5.3, T6.3
 */
import type { ClientId, Configuration, DictCommand, DictValue, LogIndex } from '../raft/types.ts';
import type { ValueMark } from '../trace/verdict.ts';
import { CowMap } from './cow.ts';
import type { SeenCommand, SeenConfig, SeenEntry } from './logView.ts';

/** What an entry returned, as a client is told. */
export type EntryResult = DictValue | number | boolean | null;

/** What an entry has done. */
export interface Effect {
  /** The key that it is about; null: none. */
  readonly key: string | null;
  /** What the key holds after it; of a list its length and last item. */
  readonly value: ValueMark | null;
  /**
   * The session had this command before (T6.3), or has expired: the entry changes nothing. What the key would hold if it
   * did; null: it isn't one of those.
   */
  readonly again: { readonly value: ValueMark | null } | null;
}

export interface ReplicaSession {
  readonly seq: number;
  readonly result: EntryResult;
  readonly usedAt: LogIndex;
  readonly expired: boolean;
}

/** A command of a client, without a reading or a configuration. */
type Writing = Exclude<SeenCommand, null | { readonly read: string } | { readonly config: Configuration }>;

const NO_EFFECT: Effect = { key: null, value: null, again: null };

export class Replica {
  /** The last entry that was applied. */
  index: LogIndex = 0;
  dict = new CowMap<string, DictValue>();
  sessions = new CowMap<ClientId, ReplicaSession>();
  config: SeenConfig;
  configIndex: LogIndex = 0;
  readonly #maxSessions: number | null;

  constructor(config: SeenConfig, maxSessions: number | null) {
    this.config = config;
    this.#maxSessions = maxSessions;
  }

  /** Applies the entry after the last one. */
  apply({ command, index }: Pick<SeenEntry, 'command' | 'index'>): Effect {
    this.index = index;
    if (command === null || 'read' in command) return NO_EFFECT;
    if ('config' in command) {
      this.config = command.config;
      this.configIndex = index;
      return NO_EFFECT;
    }
    const key = keyOfWriting(command);
    const value = this.dict.get(key);
    if (!this.#takesEffect(command, index)) return { key, value: markOf(value), again: { value: markOf(changed(command, value)[0]) } };
    const [next, result] = changed(command, value);
    if (next === undefined) this.dict.delete(key);
    else if (next !== value) this.dict.set(key, next);
    if (command.client !== undefined) this.#use(command.client, command.seq ?? 0, result, index);
    return { key, value: markOf(next), again: null };
  }

  /** The text of a snapshot of this state, as snapshotState.ts writes it. */
  text(): string {
    return JSON.stringify({
      config: this.config,
      configIndex: this.configIndex,
      dict: [...this.dict.entries()],
      sessions: [...this.sessions.entries()],
    });
  }

  /** A copy that goes on by itself. */
  clone(): Replica {
    const copy = new Replica(this.config, this.#maxSessions);
    copy.index = this.index;
    copy.dict = this.dict.clone();
    copy.sessions = this.sessions.clone();
    copy.configIndex = this.configIndex;
    return copy;
  }

  #takesEffect({ client, seq = 0 }: Writing, index: LogIndex): boolean {
    const session = client === undefined ? undefined : this.sessions.get(client);
    if (client === undefined || session === undefined) return true;
    if (session.expired) return false;
    if (seq === session.seq) this.sessions.set(client, { ...session, usedAt: index });
    return seq > session.seq;
  }

  #use(client: ClientId, seq: number, result: EntryResult, index: LogIndex): void {
    const isNew = this.sessions.get(client) === undefined;
    this.sessions.set(client, { seq, result, usedAt: index, expired: false });
    if (!isNew || this.#maxSessions === null) return;
    let open = 0;
    let oldest: readonly [ClientId, ReplicaSession] | null = null;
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

/** What a command makes of its key, which held `value`, and what it returns. */
function changed(command: Writing, value: DictValue | undefined): [next: DictValue | undefined, result: EntryResult] {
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

/** The key that a command writes. */
export function keyOfWriting(command: DictCommand | Writing): string {
  if ('set' in command) return command.set[0];
  if ('delete' in command) return command.delete;
  return 'cas' in command ? command.cas[0] : command.append[0];
}

export function markOf(value: DictValue | undefined): ValueMark | null {
  if (value === undefined) return null;
  return typeof value === 'string' ? value : { length: value.length, last: value[value.length - 1] };
}

/** Does `value` look as `mark` says? O(1) */
export function fits(value: DictValue | undefined, mark: ValueMark | null): boolean {
  if (mark === null || typeof mark === 'string') return (value ?? null) === mark;
  if (value === undefined || typeof value === 'string') return false;
  return value.length === mark.length && value[value.length - 1] === mark.last;
}
