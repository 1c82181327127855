/** The part of EDN that Jepsen's histories have: maps, vectors, keywords, strings, numbers, nil. */

export type Edn = null | boolean | number | string | readonly Edn[] | EdnMap;
export interface EdnMap {
  readonly fields: ReadonlyMap<string, Edn>;
}

const TOKEN = /[\s,]*(?:#[\w./-]+\s*|#(?=\{))?(?:("(?:[^"\\]|\\.)*")|([{}[\]()])|([^\s,{}[\]()"]+))/y;
/** Deeper ones are no history's. */
const DEPTH_MAX = 40;

/** The value that `text` begins with; undefined: none. Keywords are text with their colon. */
export function parseEdn(text: string): Edn | undefined {
  TOKEN.lastIndex = 0;
  return read(text, 0);
}

/** What stands after the value that `text` begins with. */
export function restAfterEdn(text: string): string {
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
export function ednText(value: Edn): string {
  if (value === null) return 'nil';
  if (typeof value !== 'object') return String(value);
  if ('fields' in value) return `{${[...value.fields].map(([key, each]) => `${key} ${ednText(each)}`).join(', ')}}`;
  return `[${value.map(ednText).join(' ')}]`;
}
