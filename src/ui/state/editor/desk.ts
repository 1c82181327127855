/**
 * Holds the state of the Write Raft editor: the open document, its current source, the rail (side panel) beside the stage, and
 * the highlighted lines.
 */
import type { ReactNode } from 'react';
import { useStore } from 'zustand';
import { createStore } from 'zustand/vanilla';
import { showTab } from '../uiStore.ts';
import { type KeptText, keptText, MY_RAFT } from './keptTexts.ts';

export interface LineMark {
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

export interface TextMarks {
  readonly lines: readonly LineMark[];
  /** Replaces the event's description in the strip above the source. */
  readonly head?: ReactNode;
  /** True to show these marks instead of the lines that ran in the current event, not in addition to them. */
  readonly alone?: boolean;
}

/** Describes a document to open in the editor. It is saved across reloads, so its field names are fixed. */
export interface TextToOpen {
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

export interface OpenText extends TextToOpen {
  readonly kept: KeptText;
}

interface DeskState {
  /** The open document. Null until a run with user code has been opened. */
  readonly open: OpenText | null;
  /** The editor's current source. */
  readonly text: string;
  /** The latest source that loaded without errors, updated shortly after the last keystroke. Null if there is none yet. */
  readonly whole: string | null;
  /** The visible rail, as an id from app/editor/slots.tsx. */
  readonly rail: string | null;
  /** Line marks by the feature that set them, newest last. */
  readonly marks: ReadonlyMap<string, TextMarks>;
  /** A request to move the cursor to a line. Each request is a new object, so that the same line can be requested twice. */
  readonly goal: { readonly line: number } | null;
  /** Plays the failing test when the user presses Ctrl+Enter. Null if no test fails. */
  readonly failedTest: (() => void) | null;
}

export const deskStore = createStore<DeskState>(() => ({
  open: null,
  text: '',
  whole: null,
  rail: null,
  marks: new Map(),
  goal: null,
  failedTest: null,
}));

export function useDesk<T>(selector: (state: DeskState) => T): T {
  return useStore(deskStore, selector);
}

let stopFollowing = (): void => undefined;

/**
 * Opens a document in the editor. Call this before opening a run with its source: a run with unknown source is treated as someone
 * else's code.
 */
export function openText(text: TextToOpen): KeptText {
  const kept = keptText(text.name, text.start);
  const isOther = deskStore.getState().open?.kept !== kept;
  stopFollowing();
  kept.begin(text.start);
  stopFollowing = kept.store.subscribe((now) => deskStore.setState({ text: now.text }));
  deskStore.setState({ open: { ...text, kept }, text: kept.store.getState().text, ...(isOther && { whole: null, goal: null }) });
  return kept;
}

/** Returns the short URL hash of the open document. Null if none is open, or it is neither an exercise nor the user's own Raft. */
export function deskAddress(): string | null {
  const { open } = deskStore.getState();
  if (open?.place !== undefined) return `#write=${open.place}`;
  return open?.name === MY_RAFT ? '#write' : null;
}

/** Shows a rail beside the stage. Null gives its space to the stage. */
export function showRail(rail: string | null): void {
  deskStore.setState({ rail });
}

/** Replaces the line marks of `owner`. Null removes them. */
export function markLines(owner: string, marks: TextMarks | null): void {
  const all = new Map(deskStore.getState().marks);
  if (!all.delete(owner) && marks === null) return;
  deskStore.setState({ marks: marks === null ? all : all.set(owner, marks) });
}

/** Switches to the Code tab and moves the cursor to `line`. */
export function goToLine(line: number): void {
  showTab('right', 'code');
  showTab('phone', 'code');
  deskStore.setState({ goal: { line } });
}

/** Sets the function that plays the failing test, or null if no test fails. */
export function setFailedTest(play: (() => void) | null): void {
  deskStore.setState({ failedTest: play });
}
