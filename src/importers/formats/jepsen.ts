// Parses the client histories of Jepsen and Maelstrom, and pairs each invocation with its completion. A history can consist of
// text lines, or of EDN or JSON maps in any layout.

import type { ClientHistoryPosition } from '../importedTrace.ts';
import type { LogLineParser, DetectableFormat, ParsedEventCollector } from '../recorder.ts';
import { type Timestamp, parseDateTimeAt } from '../timestamps.ts';
import { type EdnValue, type EdnMap, EdnReader, formatEdn, isEdnList, isEdnMap, toEdnKeyword } from './edn.ts';
import { type JepsenEntry, type JepsenInvocationAndCompletion, decodeJepsenOperations, findMixedTypes } from './jepsenOperations.ts';

export const jepsenFormat: DetectableFormat = {
  id: 'jepsen',
  signature: new RegExp(
    [
      /(?<!\S)(?:\d+|:\w+)\s+:(?:invoke|ok|fail|info)\s+:/,
      /^\s*[[(]?(?:#[\w.]+ ?)?\{.*:type :(?:invoke|ok|fail|info)\b/,
      /:type\s+:invoke\b|^:invoke,?$|"type": ?"invoke"/,
    ]
      .map(({ source }) => source)
      .join('|'),
  ),
  reader: (record) => new JepsenReader(record),
  stampOf,
};

/** Matches a text line such as `4 :invoke :cas [1 2]`. The lookahead excludes maps without commas, which have similar words. */
const TEXT_OPERATION = /(?<!\S)(\d+|:(?!(?:type|value|f|error)\s)[\w-]+)\s+:(invoke|ok|fail|info)\s+:([\w-]+)\s*/;
/** Matches the fragments of a damaged operation in the text outside a map. */
const OPERATION_FRAGMENT = /:(?:invoke|ok|fail|info),?\s+:[a-z]|:type\s+:(?:invoke|ok|fail|info)\b|:process \d|(?:^| - )\d+\s+:(?:i|o|f)/;
/** Matches a column of several words that isn't an EDN value followed by an error, and the columns after it. */
const UNQUOTED_WORDS = /^((?!(?:nil|-?[\d.]+) )[^\s"[({#:]+ +\S[^\t]*)(.*)$/;
const BEGINS_MAP = /^[[(]?(?:#[\w.]+ ?)?\{/;
const NEXT_MAP = /\{ {0,8}(?:[:"]|$)/g;
const HAS_TYPE = /:type\s+:(?:invoke|ok|fail|info)\b|"type": ?"(?:invoke|ok|fail|info)"/;
/** Matches the start of the analysis at the end of a test's log, which quotes operations. */
const ANALYSIS = /:valid\?|Analy[sz]/;
const TEST_START = /\bjepsen\.core\b[ :-]+Running test\b/;
const TYPES: ReadonlySet<string> = new Set([':invoke', ':ok', ':fail', ':info']);
const OPERATION_KEYS: ReadonlySet<string> = new Set([':process', ':type', ':f', ':index', ':time', ':value', ':key']);

function stampOf(line: string): Timestamp | null {
  const ns = /:time (\d+)/.exec(line)?.[1];
  if (ns !== undefined) return { ms: Number(ns) / 1e6, resolution: 1e-6 };
  return parseDateTimeAt(line, line.startsWith('INFO [') ? 6 : 0);
}

/** Returns whether `head`, the start of a file, is a Jepsen history with several operations on its first line. */
export function isHistoryOnOneLine(head: string): boolean {
  const [first = ''] = head.trimStart().split('\n', 1);
  return BEGINS_MAP.test(first) && first.includes('invoke') && first.split(HAS_TYPE).length > 2;
}

/** Splits a history so that each operation is on its own line, because the page positions operations by line number. */
export function splitHistoryIntoLines(text: string): string[] {
  const stringOrGap = /"[^"\\]*(?:\\.[^"\\]*)*"?|\}[ ,]*(?=(?:#[\w.]+ ?)?\{)/g;
  return text
    .trimEnd()
    .replaceAll(stringOrGap, (found) => (found.startsWith('}') ? '}\n' : found))
    .split(/\r?\n/);
}

class JepsenReader implements LogLineParser {
  readonly #record: ParsedEventCollector;
  readonly #pairs: JepsenInvocationAndCompletion[] = [];
  readonly #open = new Map<string, JepsenInvocationAndCompletion>();
  readonly #seen = new Set<string>();
  readonly #maps = new EdnReader();
  /** The line on which the unclosed map started. */
  #mapLine = 0;
  /** True if a line of the unclosed map looks like part of an operation. */
  #mapHasType = false;
  #first: ClientHistoryPosition | null = null;
  #last: ClientHistoryPosition | null = null;
  /** True if the line that starts a test precedes the first operation. */
  #hasStartLine = false;
  #isText = false;
  #isAnalysis = false;
  #finishedTests = 0;
  #lastIndex = 0;

  constructor(record: ParsedEventCollector) {
    this.#record = record;
  }

  line(text: string): void {
    const plain = TEXT_OPERATION.exec(text);
    if (plain !== null && text.lastIndexOf('{:', plain.index) < 0) return this.#readTextLine(text, plain);
    if (TEST_START.test(text)) return this.#startTest();
    if (!this.#isText) return this.#readMaps(text);
    this.#isAnalysis ||= ANALYSIS.test(text);
    // Warnings also quote operations, but not at the start of a line.
    const isOperation = text.includes('{:') ? BEGINS_MAP.test(text) && HAS_TYPE.test(text) : OPERATION_FRAGMENT.test(text);
    if (isOperation && !this.#isAnalysis) this.#record.warnMalformed();
  }

  end(): void {
    this.#dropOpenMap();
    this.#finishTest();
  }

  #startTest(): void {
    this.#hasStartLine ||= this.#seen.size === 0;
    this.#finishTest();
  }

  /** Records the operations so far. Any later ones belong to another test. */
  #finishTest(): void {
    if (this.#pairs.length === 0) return;
    const test = this.#finishedTests;
    for (const operation of decodeJepsenOperations(this.#pairs)) this.#record.addOperation(test === 0 ? operation : { ...operation, test });
    for (const line of findMixedTypes(this.#pairs)) this.#record.warnMixedTypes(line);
    this.#finishedTests += 1;
    this.#pairs.length = 0;
    this.#open.clear();
    this.#isAnalysis = false;
    this.#record.restartClock();
  }

  #readTextLine(text: string, { 0: head, 1: process = '', 2: type = '', 3: f = '', index }: RegExpExecArray): void {
    this.#dropOpenMap();
    this.#isText = true;
    const reader = new EdnReader();
    const from = index + head.length;
    const read = from === text.length ? { value: null } : reader.read(text, from);
    const rest = from === text.length ? '' : text.slice(reader.position).trim();
    if (process !== ':nemesis' && (typeof read === 'string' || /\d\s+:(?:invoke|ok|fail|info)\s+:/.test(rest)))
      return this.#record.warnMalformed();
    // A string may be printed without quotes. Its column then ends at the next tab.
    const [, words, after = rest] = (head.endsWith('\t') && UNQUOTED_WORDS.exec(text.slice(from))) || [];
    const value = words?.trimEnd() ?? (typeof read === 'string' ? null : read.value);
    this.#add({ process, type, f, value, key: null, error: parseError(after.trim()) }, this.#record.line, this.#record.stamp, undefined);
  }

  /** Parses the maps in a line. Text between maps is skipped, so a history may be a vector, a list or a plain sequence of maps. */
  #readMaps(text: string): void {
    const maps = this.#maps;
    // If an operation starts inside another, the earlier one was truncated.
    if (this.#isInOperation && BEGINS_MAP.test(text) && HAS_TYPE.test(text) && text.includes('process')) this.#dropOpenMap();
    const isHistory = (): boolean => maps.depth === 1 && toEdnKeyword(maps.outermost?.at(-1)) === ':history';
    const hasType = HAS_TYPE.test(text);
    for (let at = 0; at <= text.length; at = maps.position) {
      if (maps.depth === 0) {
        NEXT_MAP.lastIndex = at;
        const begin = NEXT_MAP.exec(text)?.index ?? -1;
        const between = text.slice(at, begin < 0 ? text.length : begin);
        if (between.trimStart().startsWith(';')) return;
        if (OPERATION_FRAGMENT.test(between)) this.#record.warnMalformed();
        if (begin < 0) return;
        [at, this.#mapLine, this.#mapHasType] = [begin, this.#record.line, false];
      }
      this.#mapHasType ||= hasType;
      const matters = this.#mapHasType || this.#isInOperation;
      const read = maps.read(text, at, isHistory);
      if (read === 'more') return;
      if (read === 'broken' && matters) return this.#record.warnMalformed(this.#mapLine);
      if (typeof read !== 'string' && isEdnMap(read.value)) this.#addMap(read.value);
    }
  }

  get #isInOperation(): boolean {
    return this.#maps.depth > 0 && OPERATION_KEYS.has(toEdnKeyword(this.#maps.outermost?.[0]));
  }

  #dropOpenMap(): void {
    if (this.#isInOperation || (this.#maps.depth > 0 && this.#mapHasType)) this.#record.warnMalformed(this.#mapLine);
    this.#maps.reset();
  }

  #addMap(map: EdnMap): void {
    const { fields } = map;
    const [process, type, f, time, index] = [':process', ':type', ':f', ':time', ':index'].map((key) => fields.get(key));
    if (process === undefined || f === undefined || !TYPES.has(toEdnKeyword(type))) {
      const isOperation = TYPES.has(toEdnKeyword(type)) || (process !== undefined && f !== undefined);
      if (isOperation || (!fields.has(':valid?') && containsInvocation(map))) this.#record.warnMalformed(this.#mapLine);
      return;
    }
    const entry = {
      process: process === 'nemesis' ? ':nemesis' : formatEdn(process),
      type: toEdnKeyword(type).slice(1),
      f: toEdnKeyword(f).slice(1),
      value: fields.get(':value') ?? null,
      key: fields.get(':key') ?? null,
      error: fields.get(':error') ?? fields.get(':exception') ?? null,
    };
    this.#add(entry, this.#mapLine, typeof time === 'number' ? { ms: time / 1e6, resolution: 1e-6 } : this.#record.stamp, index);
  }

  #add(entry: JepsenEntry & { readonly process: string }, line: number, stamp: Timestamp | null, index: EdnValue | undefined): void {
    const record = this.#record;
    const { process, type, f } = entry;
    if (index === 0 && this.#lastIndex > 0) this.#finishTest();
    if (typeof index === 'number' && this.#seen.size > 0 && index > this.#lastIndex + 1) record.warnMissing('indexSkips');
    if (typeof index === 'number') this.#lastIndex = index;
    if (this.#seen.size === 0)
      record.beginning = typeof index === 'number' ? (index === 0 ? 'there' : 'missing') : this.#hasStartLine ? 'there' : 'unknown';
    const isNew = !this.#seen.has(process);
    this.#seen.add(process);
    const pending = this.#open.get(process);
    // Skip the nemesis (Jepsen's fault injector), and other processes that only report and aren't clients.
    if (process === ':nemesis' || (process.startsWith(':') && type === 'info' && pending === undefined)) return;
    record.setTime(stamp, process);
    record.markLineParsed();
    const now = { file: record.file, line, time: record.time, ...(this.#last?.line === line && { nth: (this.#last.nth ?? 0) + 1 }) };
    this.#last = now;
    this.#first ??= { ...now, nth: -1 };
    this.#open.delete(process);
    if (type === 'invoke') {
      // A process runs one operation at a time, so any operation that it still had open stays unanswered.
      const pair = { client: process, request: entry, asked: now, completion: null };
      this.#open.set(process, pair);
      this.#pairs.push(pair);
    } else if (isNew && this.#finishedTests === 0 && record.beginning !== 'there') {
      // The operation was invoked before the file's first line.
      record.beginning = 'missing';
      this.#pairs.push({ client: process, request: null, asked: this.#first, completion: { entry, at: now } });
    } else if (pending?.request?.f === f) pending.completion = { entry, at: now };
    else record.warnMalformed(line);
  }
}

/** Parses the text after an operation's value, which is a vector or free text. Returns null if there is none. */
function parseError(text: string): EdnValue {
  if (!text.startsWith('[')) return text === '' ? null : text;
  const read = new EdnReader().read(text, 0);
  return typeof read === 'string' ? text : read.value;
}

function containsInvocation(value: EdnValue): boolean {
  if (isEdnList(value)) return value.some(containsInvocation);
  return isEdnMap(value) && (toEdnKeyword(value.fields.get(':type')) === ':invoke' || [...value.fields.values()].some(containsInvocation));
}
