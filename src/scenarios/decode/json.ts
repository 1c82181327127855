/**
 * A JSON parser (RFC 8259, plus comments) that reports errors with line and column. `JSON.parse` isn't used because its messages
 * differ between engines and sometimes lack a position, and because it silently accepts duplicate keys.
 */
import { quoteForMessage } from '../../base/quote.ts';
import { escapeAndTruncate } from '../../base/escapeText.ts';
import type { Json } from '../../trace/scenario.ts';
import { describeJsonValue, ScenarioError } from './reader.ts';

const DEPTH_MAX = 64;
const NUMBER_SHOWN = 40;
// Detects UTF-16 that was decoded as UTF-8: every other character at the start is a NUL.
// oxlint-disable-next-line no-control-regex -- NUL is what this looks for
const UTF16 = /^(?:\uFFFD\uFFFD|\uFEFF|\uFFFE)?(?:(?:[\t-~]\u0000){2}|(?:\u0000[\t-~]){2})/;
const NUMBER = /-?(?:0|[1-9]\d*)(?:\.\d+)?(?:[eE][+-]?\d+)?/y;
// The characters that need no escape in a string: all except quote, backslash and control characters.
// oxlint-disable-next-line no-control-regex -- JSON forbids these characters in strings
const PLAIN_TEXT = /[^"\\\u0000-\u001f]*/y;
const ESCAPES: Readonly<Record<string, string>> = {
  '"': '"',
  '\\': '\\',
  '/': '/',
  b: '\b',
  f: '\f',
  n: '\n',
  r: '\r',
  t: '\t',
};

interface Cursor {
  readonly text: string;
  at: number;
}

/**
 * Parses JSON text, skipping comments and a leading byte order mark.
 * @throws ScenarioError with the line and column of the error, both counted from 1
 */
export function parseJson(text: string): Json {
  if (UTF16.test(text)) throw new ScenarioError('document', 'a document in UTF-8', 'UTF-16; save it as UTF-8');
  const cursor: Cursor = { text, at: text.startsWith('\uFEFF') ? 1 : 0 };
  const value = readValue(cursor, 0);
  skipSpace(cursor);
  if (cursor.at < text.length) fail(cursor, 'the end of the document');
  return value;
}

function readValue(cursor: Cursor, depth: number): Json {
  skipSpace(cursor);
  if (depth > DEPTH_MAX) fail(cursor, `at most ${DEPTH_MAX} levels of brackets`);
  switch (cursor.text[cursor.at]) {
    case '{':
      return readObject(cursor, depth);
    case '[':
      return readList(cursor, depth);
    case '"':
      return readString(cursor);
    case 't':
      return readLiteral(cursor, 'true', true);
    case 'f':
      return readLiteral(cursor, 'false', false);
    case 'n':
      return readLiteral(cursor, 'null', null);
    default:
      return readNumber(cursor);
  }
}

function readObject(cursor: Cursor, depth: number): Json {
  // Without a prototype, "__proto__" is an ordinary key.
  const value = Object.create(null) as Record<string, Json>;
  cursor.at += 1;
  if (consume(cursor, '}')) return value;
  do {
    skipSpace(cursor);
    const start = cursor.at;
    if (cursor.text[start] !== '"') fail(cursor, 'a key in double quotes');
    const key = readString(cursor);
    if (key in value) fail({ ...cursor, at: start }, 'each key once', `${describeJsonValue(key)} a second time`);
    if (!consume(cursor, ':')) fail(cursor, '":"');
    value[key] = readValue(cursor, depth + 1);
  } while (consumeSeparator(cursor));
  if (!consume(cursor, '}')) fail(cursor, '"," or "}"');
  return value;
}

function readList(cursor: Cursor, depth: number): Json {
  const value: Json[] = [];
  cursor.at += 1;
  if (consume(cursor, ']')) return value;
  do value.push(readValue(cursor, depth + 1));
  while (consumeSeparator(cursor));
  if (!consume(cursor, ']')) fail(cursor, '"," or "]"');
  return value;
}

function readString(cursor: Cursor): string {
  let value = '';
  cursor.at += 1;
  for (;;) {
    PLAIN_TEXT.lastIndex = cursor.at;
    const plain = PLAIN_TEXT.exec(cursor.text)?.[0] ?? '';
    value += plain;
    cursor.at += plain.length;
    const stop = cursor.text[cursor.at];
    if (stop === '"') break;
    if (stop !== '\\') fail(cursor, 'a closing double quote');
    value += readEscape(cursor);
  }
  cursor.at += 1;
  return value;
}

function readEscape(cursor: Cursor): string {
  const letter = cursor.text[cursor.at + 1] ?? '';
  if (letter === 'u') {
    const digits = cursor.text.slice(cursor.at + 2, cursor.at + 6);
    if (!/^[0-9a-fA-F]{4}$/.test(digits)) fail(cursor, 'four hexadecimal digits after "\\u"');
    cursor.at += 6;
    return String.fromCharCode(Number.parseInt(digits, 16));
  }
  const meaning = Object.hasOwn(ESCAPES, letter) ? ESCAPES[letter] : undefined;
  if (meaning === undefined) return fail(cursor, 'one of \\" \\\\ \\/ \\b \\f \\n \\r \\t \\u');
  cursor.at += 2;
  return meaning;
}

function readNumber(cursor: Cursor): number {
  NUMBER.lastIndex = cursor.at;
  const digits = NUMBER.exec(cursor.text)?.[0];
  if (digits === undefined) return fail(cursor, 'a value');
  const value = Number(digits);
  if (!Number.isFinite(value)) fail(cursor, 'a number that fits', escapeAndTruncate(digits, NUMBER_SHOWN));
  cursor.at += digits.length;
  return value;
}

function readLiteral<T extends Json>(cursor: Cursor, word: string, value: T): T {
  if (!cursor.text.startsWith(word, cursor.at)) fail(cursor, 'a value');
  cursor.at += word.length;
  return value;
}

/** Skips white space, then consumes `token` if it comes next. Returns whether it did. */
function consume(cursor: Cursor, token: string): boolean {
  skipSpace(cursor);
  if (cursor.text[cursor.at] !== token) return false;
  cursor.at += 1;
  return true;
}

/** Consumes a comma if one comes next, and rejects one before a closing bracket. Returns whether there was one. */
function consumeSeparator(cursor: Cursor): boolean {
  if (!consume(cursor, ',')) return false;
  const comma = { ...cursor, at: cursor.at - 1 };
  if (consume(cursor, ']') || consume(cursor, '}')) fail(comma, 'no comma after the last item');
  return true;
}

const COMMENT = /\/\/[^\r\n]*|\/\*[^]*?\*\//y;

/** Skips white space and comments. Comments are allowed because the example in the documentation has some, and people copy it. */
function skipSpace(cursor: Cursor): void {
  for (;;) {
    const unit = cursor.text.charCodeAt(cursor.at);
    COMMENT.lastIndex = cursor.at;
    if (unit === 0x20 || unit === 0x0a || unit === 0x0d || unit === 0x09) cursor.at += 1;
    else if (unit === 0x2f && COMMENT.test(cursor.text)) cursor.at = COMMENT.lastIndex;
    else return;
  }
}

function fail(cursor: Cursor, expected: string, found?: string): never {
  const before = cursor.text.slice(0, cursor.at).split(/\r\n?|\n/);
  const column = (before.at(-1)?.length ?? 0) + 1;
  const here = cursor.at >= cursor.text.length ? 'the end of the document' : nextWord(cursor);
  throw new ScenarioError(`line ${before.length}, column ${column} (not valid JSON)`, expected, found ?? here);
}

function nextWord(cursor: Cursor): string {
  const rest = cursor.text.slice(cursor.at, cursor.at + 24);
  return quoteForMessage(/^[\w.+-]+/.exec(rest)?.[0] ?? String.fromCodePoint(rest.codePointAt(0) ?? 0));
}
