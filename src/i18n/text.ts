/**
 * Defines rich text, the type of a sentence in which node names, terms and entries can be coloured, hovered over and clicked.
 *
 * A sentence is a list of parts. Each part is either a plain string or a string with a reference to something in the run.
 * Sentences are built with the `say` template tag, and can be nested. The page renders references as interactive elements, while
 * terminals and tests call `plainText`:
 *
 *   say`${node('S1')} leads.`
 *   // → [{ text: 'S1', names: { node: 'S1' } }, ' leads.']
 */
import type { LogIndex, NodeId, Term } from '../raft/types.ts';
import type { EventId } from '../trace/ids.ts';

/** The node, term, log entry, event or message that a part of a sentence refers to. */
export type RichTextLinkTarget =
  | { readonly term: Term }
  | { readonly node: NodeId }
  /** `of` is the node whose copy of the entry is meant. Without it, the newest leader's copy is meant, or else that of any node. */
  | { readonly entry: LogIndex; readonly of?: NodeId }
  | { readonly event: EventId }
  | { readonly message: number };

/** A part of a sentence that refers to something in the run. `text` is displayed, and `names` is the reference. */
export interface RichTextLink {
  readonly text: string;
  readonly names: RichTextLinkTarget;
}

export type RichTextPart = string | RichTextLink;

/** A sentence or phrase as a list of parts, which are displayed in order with no separator. */
export type RichText = readonly RichTextPart[];

/** A value that can be interpolated into a `say` tagged template, which builds a sentence with links. */
export type RichTextTemplateArgument = string | number | RichTextLink | RichText;

/** Template tag that builds rich text, flattening any nested texts: say`${node('S1')} leads ${term(3)}.` */
export function say(strings: TemplateStringsArray, ...pieces: readonly RichTextTemplateArgument[]): RichText {
  const parts: RichTextPart[] = [];
  strings.forEach((string, i) => {
    appendToParts(parts, string);
    const piece = pieces[i];
    if (piece !== undefined) appendToParts(parts, piece);
  });
  return parts;
}

/** Joins texts with the separator `between`, skipping empty texts. */
export function joinTexts(texts: readonly RichText[], between = ' '): RichText {
  const parts: RichTextPart[] = [];
  for (const text of texts) {
    if (text.length === 0) continue;
    if (parts.length > 0) appendToParts(parts, between);
    appendToParts(parts, text);
  }
  return parts;
}

/** A table with one sentence builder for each `kind` of a discriminated union. A missing kind is a compile error. */
export type SentenceBuildersByKind<Of extends { readonly kind: string }> = {
  readonly [K in Of['kind']]: (of: Extract<Of, { readonly kind: K }>) => RichText;
};

/** Builds the sentence that describes the object `of`, by calling the function that `sentences` has for its `kind`. */
export function buildSentenceForKind<Of extends { readonly kind: string }>(sentences: SentenceBuildersByKind<Of>, of: Of): RichText {
  const sentence = sentences[of.kind as Of['kind']] as (of: Of) => RichText;
  return sentence(of);
}

/** Converts rich text to a plain string, for screen readers, titles, terminals and tests. */
export function plainText(text: RichText): string {
  return text.map((part) => (typeof part === 'string' ? part : part.text)).join('');
}

/** Appends a value to `parts`. Adjacent strings are merged, so that equal sentences are deeply equal. */
function appendToParts(parts: RichTextPart[], piece: RichTextTemplateArgument): void {
  if (typeof piece === 'object' && 'names' in piece) parts.push(piece);
  else if (typeof piece === 'object') for (const part of piece) appendToParts(parts, part);
  else {
    const string = String(piece);
    const last = parts.at(-1);
    if (string === '') return;
    if (typeof last === 'string') parts[parts.length - 1] = last + string;
    else parts.push(string);
  }
}
