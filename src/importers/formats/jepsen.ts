// Histories of Jepsen and Maelstrom: one invocation or completion a line, as text or as an EDN map.

import type { ClientCall, ForeignOperation, Instant } from '../foreignTrace.ts';
import type { LineReader, LogFormat, Recorder } from '../recorder.ts';
import { type Stamp, stampAt } from '../stamps.ts';

export const jepsen: LogFormat = {
  id: 'jepsen',
  sign: /(?<!\S)(?:\d+|:\w+)\s+:(?:invoke|ok|fail|info)\s+:|^\s*[[(]?(?:#[\w.]+)?\{.*:type :(?:invoke|ok|fail|info)\b/,
  reader: (record) => new JepsenReader(record),
  stampOf,
};

/** `4 :invoke :cas [1 2]` */
const TEXT = /(?<!\S)(\d+|:\w+)\s+:(invoke|ok|fail|info)\s+:([\w-]+)\s*(.*)$/;

function stampOf(line: string): Stamp | null {
  const ns = /:time (\d+)/.exec(line)?.[1];
  if (ns !== undefined) return { ms: Number(ns) / 1e6, resolution: 1e-6 };
  return stampAt(line, line.startsWith('INFO [') ? 6 : 0);
}

interface JepsenLine {
  readonly process: string;
  readonly type: string;
  readonly f: string;
  readonly value: Edn;
  /** It says why it failed, and so nothing of what was held. */
  readonly hasError: boolean;
}

type OpenOperation = Pick<ForeignOperation, 'client' | 'key' | 'what' | 'asked'>;

class JepsenReader implements LineReader {
  readonly #record: Recorder;
  readonly #open = new Map<string, OpenOperation>();
  readonly #seen = new Set<string>();
  #first: Instant | null = null;
  #isText = false;

  constructor(record: Recorder) {
    this.#record = record;
  }

  line(text: string): void {
    if (text.trim() === '' || !/:(?:invoke|ok|fail|info)\b/.test(text)) return;
    const plain = TEXT.exec(text);
    // A test's log ends with its analysis, which quotes operations as maps.
    if (plain === null && (this.#isText || !text.includes(':type '))) return;
    const line = plain === null ? ofMap(text) : ofText(plain);
    if (line === null) return this.#record.half();
    this.#isText = plain !== null;
    if (this.#seen.size === 0) {
      const index = /:index (\d+)/.exec(text)?.[1];
      this.#record.beginning = index === undefined ? 'unknown' : index === '0' ? 'there' : 'missing';
    }
    const isNew = !this.#seen.has(line.process);
    this.#seen.add(line.process);
    // The nemesis and others that aren't clients.
    if (line.process.startsWith(':')) return;
    this.#record.at(this.#record.stamp, line.process);
    this.#first ??= this.#now;
    this.#record.tellsSomething();
    const asked = this.#open.get(line.process);
    if (line.type === 'invoke') {
      // A process does one thing at a time: what was open got no answer.
      if (asked !== undefined) this.#close(asked, null, 'unknown', null);
      const [key, value] = keyed(line.f, line.value);
      this.#open.set(line.process, { client: line.process, key, what: callOf(line.f, value), asked: this.#now });
    } else if (isNew && this.#record.beginning !== 'there') {
      // It was asked before the first line.
      this.#record.beginning = 'missing';
      const [key, value] = keyed(line.f, line.value);
      if (!hasReason(value)) this.#end({ client: line.process, key, what: callOf(line.f, value), asked: this.#first }, line);
    } else if (asked === undefined) this.#record.half();
    else {
      this.#open.delete(line.process);
      this.#end(asked, line);
    }
  }

  end(): void {
    for (const asked of this.#open.values()) this.#close(asked, null, 'unknown', null);
  }

  get #now(): Instant {
    const { file, line, time } = this.#record;
    return { file, line, time };
  }

  #end(asked: OpenOperation, { type, value, hasError }: JepsenLine): void {
    const { what } = asked;
    const isCas = what.of === 'register' && what.call.op === 'cas';
    if (type === 'ok') {
      const read = asked.key === '' ? value : keyed('read', value)[1];
      const isRead = what.of === 'register' && what.call.op === 'read';
      this.#close(asked, this.#now, 'ok', isRead ? (read === null ? null : ednText(read)) : isCas ? true : null);
    } else if (type === 'fail' && isCas && !hasError) this.#close(asked, this.#now, 'ok', false);
    else this.#close(asked, this.#now, type === 'fail' ? 'refused' : 'unknown', null);
  }

  #close(asked: OpenOperation, answered: Instant | null, outcome: ForeignOperation['outcome'], answer: ForeignOperation['answer']): void {
    this.#record.operation({ ...asked, answered, outcome, answer });
  }
}

/** `:timed-out` in the place of a value says why it failed: then it says nothing of what was held. */
function hasReason(value: Edn): boolean {
  return typeof value === 'string' && value.startsWith(':');
}

function ofText([, process = '', type = '', f = '', rest = '']: RegExpExecArray): JepsenLine | null {
  const value = rest === '' ? null : parseEdn(rest);
  return value === undefined ? null : { process, type, f, value, hasError: hasReason(value) || restAfterEdn(rest) !== '' };
}

function ofMap(text: string): JepsenLine | null {
  const from = text.indexOf('{');
  const value = from < 0 ? undefined : parseEdn(text.slice(from));
  if (!isMap(value)) return null;
  const { fields } = value;
  const [process, type, f] = [':process', ':type', ':f'].map((key) => fields.get(key));
  if (process === undefined || typeof type !== 'string' || typeof f !== 'string') return null;
  const held = fields.get(':value') ?? null;
  const hasError = hasReason(held) || fields.has(':error') || fields.has(':exception');
  return { process: ednText(process), type: type.slice(1), f: f.slice(1), value: held, hasError };
}

function isMap(value: Edn | undefined): value is EdnMap {
  return typeof value === 'object' && value !== null && 'fields' in value;
}

/** Tests of many keys write `[key value]`, and `[key [old new]]` where those of one write `[old new]`. */
function keyed(f: string, value: Edn): [key: string, value: Edn] {
  if (!isList(value) || value.length !== 2) return ['', value];
  const [key = null, held = null] = value;
  return f === 'cas' && !isList(held) ? ['', value] : [ednText(key), held];
}

function isList(value: Edn): value is readonly Edn[] {
  return Array.isArray(value);
}

function callOf(f: string, value: Edn): ClientCall {
  if (f === 'read') return { of: 'register', call: { op: 'read' } };
  if (f === 'write') return { of: 'register', call: { op: 'write', value: ednText(value) } };
  if (f === 'cas' && isList(value) && value.length === 2) {
    const [expected = null, next = null] = value;
    return { of: 'register', call: { op: 'cas', expected: ednText(expected), next: ednText(next) } };
  }
  return { of: 'unread', words: value === null ? f : `${f} ${ednText(value)}` };
}

// The part of EDN that Jepsen's histories have: maps, vectors, keywords, strings, numbers, nil.

export type Edn = null | boolean | number | string | readonly Edn[] | EdnMap;
export interface EdnMap {
  readonly fields: ReadonlyMap<string, Edn>;
}

const TOKEN = /[\s,]*(?:#[\w./-]+\s*|#(?=\{))?(?:("(?:[^"\\]|\\.)*")|([{}[\]()])|([^\s,{}[\]()"]+))/y;
/** Deeper ones are no history's. */
const DEPTH_MAX = 40;

/** The value that `text` begins with; undefined: none. Keywords are text with their colon. */
function parseEdn(text: string): Edn | undefined {
  TOKEN.lastIndex = 0;
  return read(text, 0);
}

/** What stands after the value that `text` begins with. */
function restAfterEdn(text: string): string {
  return parseEdn(text) === undefined ? '' : text.slice(TOKEN.lastIndex).trim();
}

function read(text: string, depth: number): Edn | undefined {
  const token = TOKEN.exec(text);
  if (token === null || depth > DEPTH_MAX) return undefined;
  const [, string, bracket, word] = token;
  if (string !== undefined) return string.slice(1, -1).replaceAll(/\\(.)/g, '$1');
  if (word !== undefined) return atom(word);
  if (bracket === undefined || /[}\])]/.test(bracket)) return undefined;
  const items: Edn[] = [];
  for (;;) {
    const from = TOKEN.lastIndex;
    const close = /[\s,]*([}\])])/y;
    close.lastIndex = from;
    if (close.exec(text) !== null) {
      TOKEN.lastIndex = close.lastIndex;
      return bracket === '{' ? mapOf(items) : items;
    }
    const item = read(text, depth + 1);
    if (item === undefined) return undefined;
    items.push(item);
  }
}

function atom(word: string): Edn {
  if (word === 'nil') return null;
  if (word === 'true' || word === 'false') return word === 'true';
  return /^[-+]?\d+(?:\.\d+)?N?$/.test(word) ? Number(word.replace('N', '')) : word;
}

function mapOf(items: readonly Edn[]): EdnMap {
  const fields = new Map<string, Edn>();
  for (let i = 0; i + 1 < items.length; i += 2) fields.set(String(items[i]), items[i + 1] ?? null);
  return { fields };
}

/** A value as a history's models compare it. */
function ednText(value: Edn): string {
  if (value === null) return 'nil';
  if (typeof value !== 'object') return String(value);
  if ('fields' in value) return `{${[...value.fields].map(([key, each]) => `${key} ${ednText(each)}`).join(', ')}}`;
  return `[${value.map(ednText).join(' ')}]`;
}
