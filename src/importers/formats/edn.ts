// Parses the subset of EDN (Clojure's data notation) that Jepsen histories use: maps, vectors, lists, sets, tags, keywords,
// strings, numbers and nil. A colon after a string is skipped, so the parser also accepts JSON.

/** A parsed EDN value. Keywords are strings that start with a colon, and vectors, lists and sets are arrays. */
export type EdnValue = null | boolean | number | string | readonly EdnValue[] | EdnMap;

/** A parsed EDN map. String keys are stored as keywords, so `"type"` and `:type` both become `:type`. */
export interface EdnMap {
  readonly fields: ReadonlyMap<string, EdnValue>;
}

export function isEdnList(value: EdnValue | undefined): value is readonly EdnValue[] {
  return Array.isArray(value);
}

export function isEdnMap(value: EdnValue | undefined): value is EdnMap {
  return typeof value === 'object' && value !== null && 'fields' in value;
}

/** Matches one token. The groups are a string's content, its closing quote, a bracket and a word. A tag or a comment sets no group. */
const TOKEN = /[\s,]*(?:"([^"\\]*(?:\\.?[^"\\]*)*)(")?(?:\s*:(?![a-z]))?|(#\{|[{}[\]()])|#[\w:][\w./$-]*|;.*|(\\.[a-z]*|[^\s,{}[\]()"]+))/y;
/** Matches a JSON colon that is directly followed by `null`, `true` or `false`, which would otherwise be read as a keyword. */
const JSON_WORD = /:(?:null|true|false)\b/y;
/** No real history is nested more deeply than this. */
const MAX_DEPTH = 60;

interface OpenForm {
  readonly bracket: string;
  readonly items: EdnValue[];
}

/** An incremental parser for one EDN value, which may span several lines. */
export class EdnReader {
  readonly #open: OpenForm[] = [];
  /** The text so far of a string that continues on the next line. */
  #string: string | null = null;
  /** The offset in the text at which the last `read` stopped. */
  position = 0;

  /** The items so far of the outermost unclosed collection. Undefined if none is open. */
  get outermost(): readonly EdnValue[] | undefined {
    return this.#open[0]?.items;
  }

  get depth(): number {
    return this.#open.length;
  }

  reset(): void {
    this.#open.length = 0;
    this.#string = null;
  }

  /**
   * Continues parsing at offset `from`. Returns the value once it is complete, `more` if the text ends inside it, and `broken` if
   * the text isn't EDN.
   * @param shouldLeave is called at each `[`. If it returns true, the enclosing value is abandoned and `read` returns `left`, so
   * that the caller can read the vector's items one by one.
   */
  read(text: string, from: number, shouldLeave: () => boolean = () => false): { readonly value: EdnValue } | 'more' | 'broken' | 'left' {
    const resumed = this.#string === null ? 0 : 1;
    const source = resumed === 0 ? text : `"${text.slice(from)}`;
    for (let at = resumed === 0 ? from : 0; ;) {
      TOKEN.lastIndex = at;
      const token = TOKEN.exec(source);
      if (token === null) return 'more';
      at = JSON_WORD.lastIndex = TOKEN.lastIndex;
      if (token[2] !== undefined && JSON_WORD.test(source)) at += 1;
      this.position = at + resumed * (from - 1);
      const value = token[3] === '[' && shouldLeave() ? 'left' : this.#consume(token);
      if (value === undefined) continue;
      if (typeof value === 'string') this.reset();
      if (typeof value === 'string' || this.#open.at(-1)?.items.push(value.value) === undefined) return value;
    }
  }

  /** Consumes a token, and returns the value that it completes, if any. */
  #consume([, string, quote, bracket, word]: RegExpExecArray): { readonly value: EdnValue } | 'broken' | undefined {
    if (string !== undefined) {
      const whole = (this.#string ?? '') + string.replaceAll(/\\(.)/g, '$1');
      this.#string = quote === undefined ? `${whole}\n` : null;
      return quote === undefined ? undefined : { value: whole };
    }
    if (word !== undefined) return word === ':' ? undefined : { value: parseAtom(word) };
    if (bracket === undefined) return undefined;
    if (!'}])'.includes(bracket)) return this.#open.push({ bracket, items: [] }) > MAX_DEPTH ? 'broken' : undefined;
    const form = this.#open.pop();
    if (form === undefined || !['{}', '#{}', '[]', '()'].includes(form.bracket + bracket)) return 'broken';
    if (form.bracket === '{') return form.items.length % 2 === 0 ? { value: mapOf(form.items) } : 'broken';
    return { value: form.bracket === '#{' ? form.items.toSorted((a, b) => (formatEdn(a) < formatEdn(b) ? -1 : 1)) : form.items };
  }
}

function parseAtom(word: string): EdnValue {
  if (word === 'nil' || word === 'null') return null;
  if (word === 'true' || word === 'false') return word === 'true';
  if (!/^[-+]?\d+(?:\.\d+)?N?$/.test(word)) return word;
  const digits = word.replace('N', '');
  // Keep long integers as strings, since two different ones could round to the same floating-point number.
  return digits.length > 15 && !digits.includes('.') ? digits : Number(digits);
}

/** Converts a value to a keyword, so that both `:type` and `"type"` give `:type`. */
export function toEdnKeyword(value: EdnValue | undefined): string {
  return typeof value !== 'string' ? formatEdn(value ?? null) : value.startsWith(':') ? value : `:${value}`;
}

function mapOf(items: readonly EdnValue[]): EdnMap {
  const fields = new Map<string, EdnValue>();
  for (let i = 0; i < items.length; i += 2) fields.set(toEdnKeyword(items[i]), items[i + 1] ?? null);
  return { fields };
}

/** Formats a value as canonical text, which the linearizability models use to compare values. */
export function formatEdn(value: EdnValue): string {
  if (value === null) return 'nil';
  if (typeof value !== 'object') return String(value);
  if (isEdnList(value)) return `[${value.map(formatEdn).join(' ')}]`;
  const fields = Array.from(value.fields, ([key, each]) => `${key} ${formatEdn(each)}`);
  return `{${fields.toSorted().join(', ')}}`;
}
