/** A sentence as parts: what a part names can be coloured, pointed at and clicked; all else is plain text. */
import type { LogIndex, NodeId, Term } from '../raft/types.ts';
import type { EventId } from '../trace/names.ts';

/** What a part of a sentence names. */
export type Named =
  | { readonly term: Term }
  | { readonly node: NodeId }
  /** `of`: whose copy is meant; absent: the newest leader’s, or whoever has one. */
  | { readonly entry: LogIndex; readonly of?: NodeId }
  | { readonly event: EventId }
  | { readonly message: number };

export interface NamedPart {
  readonly text: string;
  readonly names: Named;
}

export type TextPart = string | NamedPart;

/** Parts that stand one after another, with nothing between them. */
export type Text = readonly TextPart[];

/** What may stand in a sentence's gaps. */
export type Piece = string | number | NamedPart | Text;

/** A sentence from a template: say`${node('S1')} leads ${term(3)}.` */
export function say(strings: TemplateStringsArray, ...pieces: readonly Piece[]): Text {
  const parts: TextPart[] = [];
  strings.forEach((string, i) => {
    add(parts, string);
    const piece = pieces[i];
    if (piece !== undefined) add(parts, piece);
  });
  return parts;
}

/** Texts one after another, with `between` between those that say something. */
export function joined(texts: readonly Text[], between = ' '): Text {
  const parts: TextPart[] = [];
  for (const text of texts) {
    if (text.length === 0) continue;
    if (parts.length > 0) add(parts, between);
    add(parts, text);
  }
  return parts;
}

/** A sentence for each kind of a union: one that is missing doesn't compile. */
export type Sentences<Of extends { readonly kind: string }> = {
  readonly [K in Of['kind']]: (of: Extract<Of, { readonly kind: K }>) => Text;
};

/** The sentence that `sentences` has for `of`. */
export function told<Of extends { readonly kind: string }>(sentences: Sentences<Of>, of: Of): Text {
  const sentence = sentences[of.kind as Of['kind']] as (of: Of) => Text;
  return sentence(of);
}

/** What a text reads as: for a screen reader, a title, a terminal, a test. */
export function plain(text: Text): string {
  return text.map((part) => (typeof part === 'string' ? part : part.text)).join('');
}

/** Neighbouring strings become one part, so that equal sentences are equal texts. */
function add(parts: TextPart[], piece: Piece): void {
  if (typeof piece === 'object' && 'names' in piece) parts.push(piece);
  else if (typeof piece === 'object') for (const part of piece) add(parts, part);
  else {
    const string = String(piece);
    const last = parts.at(-1);
    if (string === '') return;
    if (typeof last === 'string') parts[parts.length - 1] = last + string;
    else parts.push(string);
  }
}
