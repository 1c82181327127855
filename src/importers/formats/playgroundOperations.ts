// Extracts the client operations from one of the playground's own full traces, so that they can be checked for linearizability.

import {
  type OperationReturnValue,
  type KeyValueOperation,
  dictSequentialSpec,
  encodeKeyState,
} from '../../checking/linearizability/objectModel.ts';
import type { ImportedOperation, ClientHistoryPosition } from '../importedTrace.ts';
import { asWholeNumber, asObject, type UnvalidatedJsonObject, asArray, asNonEmptyString } from '../jsonFields.ts';
import type { ParsedEventCollector } from '../recorder.ts';

type OpenDictCall = Pick<ImportedOperation, 'client' | 'key' | 'asked'> & { readonly call: KeyValueOperation };

/**
 * Collects the client operations from a trace file that this simulator wrote. Call `begin` with the first line, `add` with every
 * line in order, and then `end`.
 */
export class TraceClientOperationReader {
  readonly #record: ParsedEventCollector;
  readonly #open = new Map<string, OpenDictCall>();
  readonly #done = new Set<string>();
  readonly #closed: ImportedOperation[] = [];
  /** The keys that clients have accessed. The run's initial entries matter only for these keys. */
  readonly #keys = new Set<string>();

  constructor(record: ParsedEventCollector) {
    this.#record = record;
  }

  /**
   * Turns the log entries that the run starts with into earlier operations, whose responses no client sees. The committed ones
   * have taken effect in log order, and the others may take effect later.
   */
  begin(first: UnvalidatedJsonObject): void {
    if (first['kind'] !== 'start') {
      this.#record.beginning = first['nodes'] === undefined ? 'there' : 'missing';
      return;
    }
    const nodes = Object.values(asObject(first['nodes']) ?? {}).map((node) => asObject(node) ?? {});
    const commitOf = (node: UnvalidatedJsonObject): number => asWholeNumber(node['commitIndex']) ?? 0;
    const seen = new Set<string>();
    const states = new Map<string, string | null>();
    const committed = Math.max(0, ...nodes.map(commitOf));
    for (const node of nodes.toSorted((a, b) => commitOf(b) - commitOf(a))) {
      for (const { index, term, command } of asArray(node['log']).map((entry) => asObject(entry) ?? {})) {
        const at = asWholeNumber(index) ?? 0;
        const id = at <= committed ? `entry ${at}` : `entry ${at} ${asWholeNumber(term)}`;
        const asked = seen.has(id) ? null : callOf({ op: 'propose', command });
        const nth = 2 * seen.add(id).size;
        if (asked === null) continue;
        const session = sessionOf(asObject(command));
        if (session !== undefined && (this.#done.has(session) || this.#open.has(session))) continue;
        const open = { ...asked, client: id, asked: { ...this.#now, nth } };
        if (at > committed) this.#open.set(session ?? id, open);
        else {
          const { next, answer } = dictSequentialSpec.apply(states.get(asked.key) ?? null, asked.call);
          states.set(asked.key, next);
          this.#close(session ?? id, open, { ...this.#now, nth: nth + 1 }, 'ok', answer);
        }
      }
    }
  }

  add(line: UnvalidatedJsonObject): void {
    for (const value of asArray(line['requests'])) {
      const request = asObject(value);
      const call = request === undefined ? null : callOf(request);
      if (request !== undefined && call !== null) this.#add(request, call);
    }
  }

  end(): void {
    for (const [id, open] of this.#open) this.#close(id, open, null, 'unknown', null);
    for (const operation of this.#closed) if (this.#keys.has(operation.key)) this.#record.addOperation(operation);
  }

  #add(request: UnvalidatedJsonObject, { call, key }: { readonly call: KeyValueOperation; readonly key: string }): void {
    const command = asObject(request['command']);
    const client = asNonEmptyString(command?.['client']);
    // All retries of a session's command are one operation, which ends with the first `ok`.
    const id = sessionOf(command) ?? `#${asWholeNumber(request['id'])}`;
    if (this.#done.has(id)) return;
    this.#keys.add(key);
    const open = this.#open.get(id) ?? { client: client ?? `request ${asWholeNumber(request['id'])}`, key, asked: this.#now, call };
    this.#open.set(id, open);
    const { status } = request;
    if (status === 'ok') this.#close(id, open, this.#now, 'ok', answerOf(call, request['result']));
    // A failure ends the operation only without a session. With one, an earlier or later retry may still take effect.
    else if (status === 'refused' && client === undefined) this.#close(id, open, this.#now, 'refused', null);
    else if (status === 'unknown' && client === undefined) this.#close(id, open, this.#now, 'unknown', null);
  }

  get #now(): ClientHistoryPosition {
    const { file, line, time } = this.#record;
    return { file, line, time };
  }

  #close(
    id: string,
    { client, key, asked, call }: OpenDictCall,
    answered: ClientHistoryPosition | null,
    outcome: ImportedOperation['outcome'],
    answer: OperationReturnValue,
  ): void {
    this.#open.delete(id);
    this.#done.add(id);
    this.#closed.push({ client, key, asked, what: { of: 'dict', call }, answered, outcome, answer });
  }
}

/** Returns an id made of the command's client and sequence number, or undefined if the command has no session. */
function sessionOf(command: UnvalidatedJsonObject | undefined): string | undefined {
  const client = asNonEmptyString(command?.['client']);
  return client === undefined ? undefined : `${client} ${asWholeNumber(command?.['seq'])}`;
}

/** Converts a request to a dictionary call. Returns null if the request is unknown or needn't be linearizable, like a local read. */
function callOf(request: UnvalidatedJsonObject): { readonly call: KeyValueOperation; readonly key: string } | null {
  const read = asNonEmptyString(request['key']);
  if (request['op'] === 'read') return read === undefined || request['mode'] === 'local' ? null : { call: { read }, key: read };
  const command = asObject(request['command']);
  if (request['op'] !== 'propose' || command === undefined) return null;
  const [key, value, next] = asArray(command['set'] ?? command['cas'] ?? command['append']);
  if (typeof command['delete'] === 'string') return { call: { delete: command['delete'] }, key: command['delete'] };
  if (typeof key !== 'string') return null;
  if (typeof next === 'string') return { call: { cas: [key, typeof value === 'string' ? value : null, next] }, key };
  if (typeof value !== 'string') return null;
  return { call: 'set' in command ? { set: [key, value] } : { append: [key, value] }, key };
}

function answerOf(call: KeyValueOperation, result: unknown): OperationReturnValue {
  if ('read' in call)
    return Array.isArray(result) ? encodeKeyState(result.map(String)) : typeof result === 'string' ? encodeKeyState(result) : null;
  return typeof result === 'string' || typeof result === 'number' || typeof result === 'boolean' ? result : null;
}
