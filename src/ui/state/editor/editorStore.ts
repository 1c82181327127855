/**
 * Holds the state of the Write Raft editor: the open document, its current source, the text column beside the cluster diagram, and
 * the highlighted lines.
 */
import type { ReactNode } from 'react';
import { useStore } from 'zustand';
import { createStore } from 'zustand/vanilla';
import { isInPopup } from '../focus.ts';
import { showPanel } from '../uiStore.ts';
import { type SavedCodeDocument, getSavedCodeDocument, MY_RAFT_DOCUMENT_NAME } from './savedSources.ts';

export interface EditorLineMark {
  /** Counted from 1. */
  readonly line: number;
  /**
   * The line's style. If any line is marked `ran`, all unmarked lines are dimmed. `blamed` is red, and `warn` is for code that is
   * merely unfinished.
   */
  readonly tone: 'ran' | 'decided' | 'blamed' | 'warn';
  /** An annotation to the right of the line, connected to it by dots. */
  readonly lane?: ReactNode;
  /** An annotation below the line, on the same background. */
  readonly note?: ReactNode;
  /** The columns to underline, counted from 0. The end is exclusive. */
  readonly columns?: readonly [from: number, to: number];
}

export interface EditorLineMarkSet {
  readonly lines: readonly EditorLineMark[];
  /** Replaces the event's description in the strip above the source. */
  readonly head?: ReactNode;
  /** True to show these marks instead of the lines that ran in the current event, not in addition to them. */
  readonly alone?: boolean;
  /** The line that is suspected of a failure. The editor scrolls to it, instead of to the current event's main line. */
  readonly suspectLine?: number | undefined;
}

/** Describes a document to open in the editor. It is saved across reloads, so its field names are fixed. */
export interface EditorDocumentSpec {
  /** The name that the document is saved under. */
  readonly name: string;
  /** The initial source, which a reset also restores. */
  readonly start: string;
  /** The file name for the top bar and for downloads. */
  readonly file?: string;
  /** The exercise or homework that the document belongs to. While it is open, the URL is `#write=PLACE`. */
  readonly place?: string;
  /** False if edits shouldn't rerun the current run, because the code that opened the document passes the source to the nodes itself. */
  readonly remakes?: boolean;
}

export interface OpenEditorDocument extends EditorDocumentSpec {
  readonly kept: SavedCodeDocument;
}

interface EditorStoreState {
  /** The open document. Null until a run with user code has been opened. */
  readonly open: OpenEditorDocument | null;
  /** The editor's current source. */
  readonly text: string;
  /** The latest source that loaded without errors, updated shortly after the last keystroke. Null if there is none yet. */
  readonly lastValidSource: string | null;
  /** The visible column, as an id from app/editor/slots.tsx. */
  readonly column: string | null;
  /** Line marks by the feature that set them, newest last. */
  readonly marks: ReadonlyMap<string, EditorLineMarkSet>;
  /** A request to move the cursor to a line. Each request is a new object, so that the same line can be requested twice. */
  readonly lineRequest: { readonly line: number; readonly takesFocus: boolean } | null;
  /** Plays the failing test when the user presses Ctrl+Enter. Null if no test fails. */
  readonly playFailedTest: (() => void) | null;
}

export const editorStore = createStore<EditorStoreState>(() => ({
  open: null,
  text: '',
  lastValidSource: null,
  column: null,
  marks: new Map(),
  lineRequest: null,
  playFailedTest: null,
}));

export function useEditorState<T>(selector: (state: EditorStoreState) => T): T {
  return useStore(editorStore, selector);
}

let stopFollowing = (): void => undefined;

/**
 * Opens a document in the editor. Call this before opening a run with its source: a run whose source the editor doesn't know is
 * treated as someone else's code.
 */
export function openEditorDocument(text: EditorDocumentSpec): SavedCodeDocument {
  const kept = getSavedCodeDocument(text.name, text.start);
  const isOther = editorStore.getState().open?.kept !== kept;
  stopFollowing();
  kept.setInitialSource(text.start);
  stopFollowing = kept.store.subscribe((now) => editorStore.setState({ text: now.text }));
  editorStore.setState({
    open: { ...text, kept },
    text: kept.store.getState().text,
    ...(isOther && { lastValidSource: null, lineRequest: null }),
  });
  return kept;
}

/**
 * Returns the short URL hash of a document, by default the open one. Null if there is none, or it is neither an exercise nor the
 * user's own Raft implementation.
 */
export function editorUrlHash(open: EditorDocumentSpec | null = editorStore.getState().open): string | null {
  if (open?.place !== undefined) return `#write=${open.place}`;
  return open?.name === MY_RAFT_DOCUMENT_NAME ? '#write' : null;
}

/**
 * Shows the named column of the code editor's layout beside the cluster diagram. Null hides the column and gives its space to
 * the diagram.
 */
export function showEditorColumn(column: string | null): void {
  editorStore.setState({ column });
}

/** Replaces the marks that one feature, `owner`, has put on lines in the code editor. Null removes them. */
export function setEditorMarks(owner: string, marks: EditorLineMarkSet | null): void {
  const all = new Map(editorStore.getState().marks);
  if (!all.delete(owner) && marks === null) return;
  editorStore.setState({ marks: marks === null ? all : all.set(owner, marks) });
}

/** Moves the cursor to `line`, as soon as the code is visible. The editor takes the focus, unless the user is in a menu or dialog. */
export function moveCursorToLine(line: number): void {
  editorStore.setState({ lineRequest: { line, takesFocus: !isInPopup(document.activeElement) } });
}

/** Switches to the Code tab, moves the cursor to `line` and focuses the editor. */
export function goToLine(line: number): void {
  showPanel('code');
  editorStore.setState({ lineRequest: { line, takesFocus: true } });
}

/** Sets the function that plays back the run of the test that the editor's code fails, or null if no test fails. */
export function registerFailedTestPlayback(play: (() => void) | null): void {
  editorStore.setState({ playFailedTest: play });
}
