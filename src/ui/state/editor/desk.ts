/** What "Write Raft" has on show: which text is in the editor, which rail stands beside the stage, and what is marked in the text. */
import type { ReactNode } from 'react';
import { useStore } from 'zustand';
import { createStore } from 'zustand/vanilla';
import { showTab } from '../uiStore.ts';
import { type KeptText, keptText, MY_RAFT } from './keptTexts.ts';

export interface LineMark {
  /** From 1. */
  readonly line: number;
  /** As soon as one line `ran`, all without a mark are muted. `blamed` is red, and `warn` is for what is only unfinished. */
  readonly tone: 'ran' | 'decided' | 'blamed' | 'warn';
  /** Stands at the right of the line, joined to it by dots. */
  readonly lane?: ReactNode;
  /** Stands under the line, on its ground. */
  readonly note?: ReactNode;
  /** The columns that are underlined, from 0; the second is the first that isn't. */
  readonly columns?: readonly [from: number, to: number];
}

export interface TextMarks {
  readonly lines: readonly LineMark[];
  /** Stands in the strip above the text, in place of the event. */
  readonly head?: ReactNode;
  /** They're shown instead of the lines that ran in the event at hand, and not on top of those. */
  readonly alone?: boolean;
}

export interface TextToOpen {
  /** Under this name it's kept. */
  readonly name: string;
  /** What it says until somebody writes, and after a reset. */
  readonly start: string;
  /** What the top bar and a download call it. */
  readonly file?: string;
  /** The address is `#write=PLACE` while it's open. */
  readonly place?: string;
  /** False: whoever opened the text also hands it to the nodes. */
  readonly remakes?: boolean;
}

export interface OpenText extends TextToOpen {
  readonly kept: KeptText;
}

interface DeskState {
  /** Null: no run with code was on show yet. */
  readonly open: OpenText | null;
  /** What the editor has now. */
  readonly text: string;
  /** The last text of it that had no slip, a moment after the last key. Null: none yet. */
  readonly whole: string | null;
  /** An id of app/editor/slots.tsx. */
  readonly rail: string | null;
  /** By who has made them, the newest last. */
  readonly marks: ReadonlyMap<string, TextMarks>;
  /** The line that somebody has asked for; another object each time. */
  readonly goal: { readonly line: number } | null;
  /** What Ctrl+Enter does. */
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

/** Puts a text into the editor. Do that before you open a run with it: a run with any other text is taken for somebody else's. */
export function openText(text: TextToOpen): KeptText {
  const kept = keptText(text.name, text.start);
  const isOther = deskStore.getState().open?.kept !== kept;
  stopFollowing();
  kept.begin(text.start);
  stopFollowing = kept.store.subscribe((now) => deskStore.setState({ text: now.text }));
  deskStore.setState({ open: { ...text, kept }, text: kept.store.getState().text, ...(isOther && { whole: null, goal: null }) });
  return kept;
}

/** The short address of the text that is open; null: it's somebody else's, or none is. */
export function deskAddress(): string | null {
  const { open } = deskStore.getState();
  if (open?.place !== undefined) return `#write=${open.place}`;
  return open?.name === MY_RAFT ? '#write' : null;
}

/** Null: the stage gets the room. */
export function showRail(rail: string | null): void {
  deskStore.setState({ rail });
}

/** Replaces what `owner` has marked; null takes it away. */
export function markLines(owner: string, marks: TextMarks | null): void {
  const all = new Map(deskStore.getState().marks);
  if (!all.delete(owner) && marks === null) return;
  deskStore.setState({ marks: marks === null ? all : all.set(owner, marks) });
}

/** Shows the code, with the cursor in this line. */
export function goToLine(line: number): void {
  showTab('right', 'code');
  showTab('phone', 'code');
  deskStore.setState({ goal: { line } });
}

/** `play` shows the test that fails; null: none does. */
export function setFailedTest(play: (() => void) | null): void {
  deskStore.setState({ failedTest: play });
}
