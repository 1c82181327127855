/** CodeMirror as this page has it: JavaScript and TypeScript without hues, completion, search and folding. */
import {
  acceptCompletion,
  autocompletion,
  closeBrackets,
  closeBracketsKeymap,
  type Completion,
  type CompletionSource,
} from '@codemirror/autocomplete';
import { defaultKeymap, history, historyKeymap, indentLess, indentMore } from '@codemirror/commands';
import { localCompletionSource, typescriptLanguage } from '@codemirror/lang-javascript';
import {
  bracketMatching,
  codeFolding,
  ensureSyntaxTree,
  foldedRanges,
  foldEffect,
  foldGutter,
  foldKeymap,
  HighlightStyle,
  indentOnInput,
  syntaxHighlighting,
  syntaxTree,
  unfoldEffect,
} from '@codemirror/language';
import { search, searchKeymap } from '@codemirror/search';
import { Annotation, EditorState, type Extension, type StateEffect, type Text } from '@codemirror/state';
import { Decoration, EditorView, highlightSpecialChars, type KeyBinding, keymap, lineNumbers, tooltips } from '@codemirror/view';
import { highlightCode, tags } from '@lezer/highlight';
import { HANDLERS, type InterfaceMember, NODE_FIELDS, NODE_MEMBERS } from '../../../userCode/texts/nodeInterface.ts';
import type { WordsOf } from '../../../i18n/catalogue.ts';
import { plainCode } from '../../../session/importedLogs/decodeBytes.ts';
import { lineMarks } from './editorMarks.ts';

type EditorWords = WordsOf<'editor'>;

/** Of a change that the page made, and nobody typed. */
export const fromOutside = Annotation.define<true>();

/** Hues are terms, so the text has only weights and greys. */
const weights = HighlightStyle.define([
  { tag: [tags.keyword, tags.bool, tags.null, tags.typeName], class: 'cm-keyword' },
  { tag: tags.comment, class: 'cm-comment' },
  { tag: tags.function(tags.definition(tags.variableName)), class: 'cm-function' },
]);

/** A line by itself, in pieces with the classes that they have in the editor. */
export function piecesOf(line: string): { readonly text: string; readonly look: string }[] {
  const pieces: { text: string; look: string }[] = [];
  highlightCode(
    line,
    typescriptLanguage.parser.parse(line),
    weights,
    (text, look) => void pieces.push({ text, look }),
    () => undefined,
  );
  return pieces;
}

function offered({ name, takes, says }: InterfaceMember): Completion {
  return { label: name, displayLabel: takes === null ? name : `${name}(${takes})`, info: says };
}

/** After `node.` what a node has, and after `function` the handlers that the text still lacks. */
const ownNames: CompletionSource = (context) => {
  const typed = context.matchBefore(/(\bnode\??\.|\bfunction +)\w*/);
  if (typed === null || /Comment|String/.test(syntaxTree(context.state).resolveInner(context.pos, -1).name)) return null;
  const from = typed.from + typed.text.search(/\w*$/);
  const text = context.state.sliceDoc(0, typed.from) + context.state.sliceDoc(context.pos);
  const known = [...NODE_MEMBERS, ...NODE_FIELDS].map(offered);
  const options = typed.text.startsWith('function')
    ? HANDLERS.filter(({ name }) => !text.includes(`function ${name}(`)).map(offered)
    : fieldsOfNode(text).map((label) => known.find((each) => each.label === label) ?? { label });
  return { from, options, validFor: /^\w*$/ };
};

/** What the text declares as its state or sets, and what every node has. */
export function fieldsOfNode(text: string): string[] {
  const declared = [...text.matchAll(/\b(?:persistent|volatile)State\b[^=\n]*=\s*\{([^]*?)\n\}/g)].flatMap(([, body = '']) => [
    ...body.matchAll(/^ {1,4}(\w+):/gm),
  ]);
  const own = [...declared, ...text.matchAll(/\bnode\.(\w+)\s*=[^=]/g)].map(([, name = '']) => name);
  return [...new Set([...own, ...NODE_MEMBERS.map(({ name }) => name)])];
}

/** The first and last lines are given, and only what is between them can be written. */
function fixedLines([head, tail]: readonly [number, number]): Extension {
  const body = (doc: Text): [number, number] => {
    const from = doc.line(Math.min(doc.lines, head + 1)).from;
    const lines = doc.lines - (doc.line(doc.lines).length === 0 ? 1 : 0);
    return [from, Math.max(from, doc.line(Math.max(1, lines - tail)).to)];
  };
  const given = Decoration.mark({ class: 'cm-given' });
  return [
    EditorState.transactionFilter.of((transaction) => {
      if (transaction.annotation(fromOutside) === true) return transaction;
      const [from, to] = body(transaction.startState.doc);
      const within = (at: number): number => Math.max(from, Math.min(to, at));
      if (!transaction.docChanged) {
        const { main } = transaction.newSelection;
        const isInside = within(main.anchor) === main.anchor && within(main.head) === main.head;
        return isInside ? transaction : [transaction, { selection: { anchor: within(main.anchor), head: within(main.head) } }];
      }
      let isInside = true;
      transaction.changes.iterChangedRanges((begin, end) => void (isInside &&= begin >= from && end <= to));
      return isInside ? transaction : [];
    }),
    EditorView.decorations.compute(['doc'], ({ doc }) => {
      const [from, to] = body(doc);
      const parts = [[0, from - 1] as const, [to + 1, doc.length] as const];
      return Decoration.set(parts.filter(([begin, end]) => begin < end).map(([begin, end]) => given.range(begin, end)));
    }),
  ];
}

/** Esc leaves the editor, for the element around it: the page's keys work again, and Tab goes on. */
function leave(view: EditorView): boolean {
  view.dom.closest<HTMLElement>('[data-editor]')?.focus();
  return true;
}

/**
 * Dictation and a phone's clipboard bring several lines in one input. If the browser inserts them, CodeMirror reads all that it has drawn
 * back into the text, and loses a line break where that begins.
 */
function insertLines({ inputType, data, cancelable }: InputEvent, view: EditorView): boolean {
  if (inputType !== 'insertText' || data?.includes('\n') !== true || !cancelable || view.state.readOnly) return false;
  view.dispatch(view.state.replaceSelection(plainCode(data)), { scrollIntoView: true, userEvent: 'input.paste' });
  return true;
}

const writing: readonly KeyBinding[] = [
  { key: 'Tab', run: (view) => acceptCompletion(view) || indentMore(view), shift: indentLess },
  { key: 'Escape', run: leave },
];

interface EditorSetup {
  readonly words: EditorWords;
  readonly label: string;
  readonly numbered: boolean;
  readonly readOnly: boolean;
  readonly fixed: readonly [number, number] | undefined;
}

export function editorSetup({ words, label, numbered, readOnly, fixed }: EditorSetup): Extension {
  // The page has its own use for these.
  const pageKeys = new Set(['Alt-ArrowUp', 'Alt-ArrowDown', 'Mod-Enter', 'Escape']);
  return [
    typescriptLanguage,
    syntaxHighlighting(weights),
    numbered ? [lineNumbers(), foldGutter({ openText: '⌄', closedText: '›' }), search({ top: true })] : [],
    codeFolding({ placeholderText: '⋯' }),
    fixed === undefined ? [] : fixedLines(fixed),
    lineMarks,
    EditorState.readOnly.of(readOnly),
    history(),
    indentOnInput(),
    bracketMatching(),
    closeBrackets(),
    highlightSpecialChars(),
    autocompletion({ override: [ownNames, (context) => (context.explicit ? localCompletionSource(context) : null)], icons: false }),
    // Fixed places would be wrong on a page with larger type, which is zoomed.
    tooltips({ position: 'absolute', ...(numbered && { tooltipSpace: ({ dom }) => dom.getBoundingClientRect() }) }),
    EditorView.lineWrapping,
    EditorView.clipboardInputFilter.of(plainCode),
    EditorState.tabSize.of(2),
    EditorState.phrases.of(words.phrases),
    EditorView.contentAttributes.of({ 'aria-label': label, 'aria-description': words.keys, tabindex: '0' }),
    // The page opens a file that is dropped, wherever it lands.
    EditorView.domEventHandlers({ drop: ({ dataTransfer }) => (dataTransfer?.files.length ?? 0) > 0 }),
    EditorView.domEventHandlers({ beforeinput: insertLines }),
    keymap.of([
      ...closeBracketsKeymap,
      ...(numbered ? [...searchKeymap, ...foldKeymap] : []),
      ...defaultKeymap.filter(({ key = '' }) => !pageKeys.has(key)),
      ...historyKeymap,
      ...(readOnly ? [] : writing),
    ]),
  ];
}

/** A longer wait for the syntax tree would be felt. What it hasn't reached by then stays open. */
const PARSE_MS = 100;

/** Folds each function of the top level that has none of these lines, and unfolds the others. */
export function foldsAround(state: EditorState, open: readonly (readonly [from: number, to: number])[]): StateEffect<unknown>[] {
  const { doc } = state;
  const effects: StateEffect<unknown>[] = [];
  foldedRanges(state).between(0, doc.length, (from, to) => void effects.push(unfoldEffect.of({ from, to })));
  if (open.length === 0) return effects;
  const tree = ensureSyntaxTree(state, doc.length, PARSE_MS) ?? syntaxTree(state);
  for (let part = tree.topNode.firstChild; part !== null; part = part.nextSibling) {
    const body = (part.getChild('FunctionDeclaration') ?? part).getChild('Block');
    const [first, last] = [doc.lineAt(part.from).number, doc.lineAt(part.to).number];
    if (body === null || first === last || open.some(([from, to]) => from <= last && to >= first)) continue;
    effects.push(foldEffect.of({ from: body.from + 1, to: body.to - 1 }));
  }
  return effects;
}

/** Unfolds what hides this place. */
export function unfoldsAt(state: EditorState, at: number): StateEffect<unknown>[] {
  const effects: StateEffect<unknown>[] = [];
  foldedRanges(state).between(at, at, (from, to) => void effects.push(unfoldEffect.of({ from, to })));
  return effects;
}

/** The smallest change that makes one text the other, so that cursor, folds and marks stay where they are. */
export function difference(before: string, after: string): { from: number; to: number; insert: string } {
  const most = Math.min(before.length, after.length);
  let head = 0;
  while (head < most && before[head] === after[head]) head += 1;
  let tail = 0;
  while (tail < most - head && before[before.length - 1 - tail] === after[after.length - 1 - tail]) tail += 1;
  return { from: head, to: before.length - tail, insert: after.slice(head, after.length - tail) };
}
