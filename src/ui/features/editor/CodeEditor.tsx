/**
 * Wraps CodeMirror in a React component that can annotate lines with highlights, inline values and notes. The component knows
 * nothing about runs.
 */
import { isolateHistory, undo } from '@codemirror/commands';
import { EditorState, StateEffect } from '@codemirror/state';
import { EditorView } from '@codemirror/view';
import { type Ref, useEffectEvent, useImperativeHandle, useLayoutEffect, useMemo, useRef, useState } from 'react';
import { createPortal } from 'react-dom';
import type { EditorLineMark } from '../../state/editor/editorStore.ts';
import { useEditorWords } from '../../state/language.tsx';
import styles from '../../components/CodeEditor.module.css';
import { computeMinimalTextEdit } from '../../components/codeMirror.ts';
import { type LineMarkWithElements, setLineMarksEffect } from './editorMarks.ts';
import {
  createEditorExtensions,
  foldCodeOutsideRanges,
  programmaticEditAnnotation,
  syntaxHighlightLine,
  unfoldCodeAtPosition,
} from './editorSetup.ts';
import { isInLabelledFold, type LabelledFold, setLabelledFolds } from './labelledFolds.ts';

/** The operations that a parent component can perform on a `CodeEditor`. Line numbers start at 1. */
export interface EditorHandle {
  /** Moves the cursor to the first non-blank character of a line, and focuses the editor unless `takesFocus` is false. */
  goToLine(line: number, takesFocus?: boolean): void;
  /** Scrolls the line range `around` into view, or only `line` if the range doesn't fit. Doesn't move the cursor or open a labelled fold. */
  revealLine(line: number, around?: readonly [from: number, to: number]): void;
  /** Scrolls the cursor into view, leaving space for a note under its line. */
  revealCursor(): void;
  /** Inserts text at the cursor, as if it had been typed. */
  insert(text: string): void;
  /** Returns whether a labelled fold hides the line. */
  isHidden(line: number): boolean;
  /** Focuses the editor, and undoes the latest change to its text. */
  undo(): void;
  hasFocus(): boolean;
  cursorLine(): number;
}

export interface CodeEditorProps {
  /**
   * Identifies the document. A later editor with the same name restores the cursor, scroll position and undo history. Pass the
   * name as the React `key` too.
   */
  readonly name: string;
  readonly label: string;
  readonly text: string;
  /** Called with the whole text after each edit. If omitted, the editor is read-only. */
  readonly onChange?: (text: string) => void;
  /**
   * The line annotations, at most one per line. They are redrawn when the array's identity changes, and until then move with
   * their lines.
   */
  readonly marks?: readonly EditorLineMark[];
  /** `'file'` is the normal editor. `'rule'` shows a few lines in larger type, sized to fit and without line numbers. */
  readonly look?: 'file' | 'rule';
  /** The number of read-only lines at the start and at the end. */
  readonly readOnlyLines?: readonly [head: number, tail: number];
  /** The line ranges to keep visible. Top-level functions outside them are folded whenever the array's identity changes. */
  readonly unfolded?: readonly (readonly [from: number, to: number])[] | undefined;
  /** Returns the functions to fold to one labelled line. Called when the document first opens, and when its text is replaced. */
  readonly foldsOf?: ((text: string) => readonly LabelledFold[]) | undefined;
  readonly ref?: Ref<EditorHandle | null>;
}

const savedEditorStates = new Map<string, { readonly state: EditorState; readonly scroll: StateEffect<unknown> }>();
const NOTE_MARGIN_PX = 100;
const NO_MARKS: readonly EditorLineMark[] = [];

/**
 * Renders a code editor as a controlled React component. Lines can be annotated (`marks`) with values and a note. These are React
 * nodes, rendered through portals into elements that CodeMirror positions.
 */
export function CodeEditor({
  name,
  label,
  text,
  onChange,
  marks = NO_MARKS,
  look = 'file',
  readOnlyLines,
  unfolded,
  foldsOf,
  ref,
}: CodeEditorProps) {
  const words = useEditorWords();
  const place = useRef<HTMLDivElement>(null);
  const [view, setView] = useState<EditorView | null>(null);
  const changed = useEffectEvent((typed: string) => onChange?.(typed));
  const refold = useEffectEvent((editor: EditorView): EditorView => {
    if (foldsOf !== undefined) editor.dispatch({ effects: setLabelledFolds(editor.state, foldsOf(text)) });
    return editor;
  });
  const make = useEffectEvent((parent: HTMLElement): EditorView => {
    const extensions = [
      createEditorExtensions({ words, label, numbered: look === 'file', readOnly: onChange === undefined, fixed: readOnlyLines }),
      EditorView.updateListener.of(({ docChanged, transactions, state }) => {
        if (docChanged && !transactions.some((each) => each.annotation(programmaticEditAnnotation))) changed(state.doc.toString());
      }),
    ];
    const before = savedEditorStates.get(name);
    if (before === undefined) return refold(new EditorView({ parent, state: EditorState.create({ doc: text, extensions }) }));
    const { state } = before.state.update({ effects: [StateEffect.reconfigure.of(extensions), setLineMarksEffect.of([])] });
    return new EditorView({ parent, state, scrollTo: before.scroll });
  });
  useLayoutEffect(() => {
    if (place.current === null) return undefined;
    const made = make(place.current);
    setView(made);
    return () => {
      savedEditorStates.set(name, { state: made.state, scroll: made.scrollSnapshot() });
      made.destroy();
    };
  }, [name]);
  useLayoutEffect(() => {
    const now = view?.state.doc.toString() ?? text;
    if (view === null || now === text) return;
    view.dispatch({
      changes: computeMinimalTextEdit(now, text),
      annotations: [programmaticEditAnnotation.of(true), isolateHistory.of('full')],
    });
    refold(view);
  }, [view, text]);
  useLayoutEffect(() => {
    if (unfolded !== undefined) view?.dispatch({ effects: foldCodeOutsideRanges(view.state, unfolded) });
  }, [view, unfolded]);
  useImperativeHandle<EditorHandle | null, EditorHandle | null>(ref, () => view && createEditorHandle(view), [view]);

  const placed = useMountedMarks(marks);
  useLayoutEffect(() => view?.dispatch({ effects: setLineMarksEffect.of(placed) }), [view, placed]);
  return (
    <div
      ref={place}
      className={styles.editor}
      data-editor={look}
      data-traced={marks.some(({ tone }) => tone === 'ran') || undefined}
      tabIndex={-1}
      onKeyDown={(event) => {
        // After Esc has focused the wrapper, Tab would re-enter the editor. Take the editor out of the tab order for this key press.
        if (event.key !== 'Tab' || event.target !== event.currentTarget || view === null) return;
        view.contentDOM.tabIndex = -1;
        setTimeout(() => (view.contentDOM.tabIndex = 0));
      }}
    >
      {marks.map(({ line, lane, note }, i) => [
        placed[i]?.lane && createPortal(<span className={styles.values}>{lane}</span>, placed[i].lane, `lane ${line}`),
        placed[i]?.note && createPortal(note, placed[i].note, `note ${line}`),
      ])}
      {view !== null && look === 'file' && <OffscreenLineButtons view={view} marks={marks} />}
    </div>
  );
}

/**
 * Shows buttons that count, and scroll to, the executed lines above and below the viewport. One step often runs through several
 * functions.
 */
function OffscreenLineButtons({ view, marks }: { view: EditorView; marks: readonly EditorLineMark[] }) {
  const { beyond: words } = useEditorWords();
  const [sight, setSight] = useState({ first: 1, last: Infinity });
  useLayoutEffect(() => {
    const { scrollDOM } = view;
    const lineAt = (y: number): number => view.state.doc.lineAt(view.lineBlockAtHeight(y * view.scaleY).from).number;
    const look = (): void =>
      setSight({ first: lineAt(scrollDOM.scrollTop), last: lineAt(scrollDOM.scrollTop + scrollDOM.clientHeight - 12) });
    const sizes = new ResizeObserver(look);
    for (const element of [scrollDOM, view.contentDOM]) sizes.observe(element);
    scrollDOM.addEventListener('scroll', look, { passive: true });
    return () => {
      sizes.disconnect();
      scrollDOM.removeEventListener('scroll', look);
    };
  }, [view]);
  const editor = createEditorHandle(view);
  const ran = marks.some(({ tone }) => tone === 'ran') ? marks.filter(({ line }) => !editor.isHidden(line)) : [];
  const sides = { above: ran.filter(({ line }) => line < sight.first).toReversed(), below: ran.filter(({ line }) => line > sight.last) };
  return (['above', 'below'] as const).map((side) => {
    const [next] = sides[side];
    return (
      next !== undefined && (
        <button
          key={side}
          type="button"
          className={styles.beyond}
          data-side={side}
          tabIndex={-1}
          onMouseDown={(event) => event.preventDefault()}
          onClick={() => editor.revealLine(next.line)}
        >
          {words[side](sides[side].length)}
        </button>
      )
    );
  });
}

/** Renders one line of code with syntax highlighting, without an editor. */
export function HighlightedLine({ text }: { text: string }) {
  const pieces = useMemo(() => syntaxHighlightLine(text), [text]);
  return (
    <span className={styles.still}>
      {pieces.map((piece, i) => (
        <span key={i} className={piece.look}>
          {piece.text}
        </span>
      ))}
    </span>
  );
}

/** Gives each mark its container elements. A line reuses its elements when the marks change, so that a button in a note keeps the focus. */
function useMountedMarks(marks: readonly EditorLineMark[]): readonly LineMarkWithElements[] {
  const [elements] = useState(() => new Map<string, HTMLElement>());
  return useMemo(() => {
    const element = (part: 'lane' | 'note', { line, tone }: EditorLineMark): HTMLElement => {
      const made = elements.get(`${part} ${line}`) ?? document.createElement(part === 'lane' ? 'span' : 'div');
      elements.set(`${part} ${line}`, made);
      made.className = `cm-${part} cm-tone-${tone}`;
      return made;
    };
    return marks.map((mark) => ({
      ...mark,
      lane: mark.lane === undefined ? null : element('lane', mark),
      note: mark.note === undefined ? null : element('note', mark),
    }));
  }, [marks, elements]);
}

function createEditorHandle(view: EditorView): EditorHandle {
  const lineOf = (number: number) => view.state.doc.line(Math.max(1, Math.min(number, view.state.doc.lines)));
  return {
    goToLine: (number, takesFocus = true) => {
      const line = lineOf(number);
      const anchor = line.from + line.text.search(/\S|$/);
      view.dispatch({
        selection: { anchor },
        effects: [...unfoldCodeAtPosition(view.state, anchor), EditorView.scrollIntoView(anchor, { y: 'center' })],
      });
      if (takesFocus) view.focus();
    },
    revealLine: (number, [from, to] = [number, number]) => {
      const line = lineOf(number);
      if (!isInLabelledFold(view.state, line.from)) view.dispatch({ effects: unfoldCodeAtPosition(view.state, line.from) });
      const { scrollTop, clientHeight } = view.scrollDOM;
      const top = (of: number): number => view.lineBlockAt(lineOf(of).from).top / view.scaleY;
      const bottom = (of: number): number => view.lineBlockAt(lineOf(of).from).bottom / view.scaleY;
      const [first, last] = bottom(to) - top(from) < clientHeight - 16 ? [from, to] : [number, number];
      if (top(first) >= scrollTop && bottom(last) + 8 <= scrollTop + clientHeight) return;
      view.dispatch({ effects: EditorView.scrollIntoView(lineOf(Math.round((first + last) / 2)).from, { y: 'center' }) });
    },
    revealCursor: () =>
      view.dispatch({
        effects: EditorView.scrollIntoView(view.state.selection.main.head, {
          yMargin: Math.min(NOTE_MARGIN_PX, view.scrollDOM.clientHeight / 3),
        }),
      }),
    insert: (text) => view.dispatch(view.state.replaceSelection(text), { scrollIntoView: true, userEvent: 'input.type' }),
    isHidden: (number) => isInLabelledFold(view.state, lineOf(number).from),
    undo() {
      view.focus();
      undo(view);
    },
    hasFocus: () => view.hasFocus,
    cursorLine: () => view.state.doc.lineAt(view.state.selection.main.head).number,
  };
}
