/**
 * The texts that a reader writes, each under a name. Every keystroke goes to the browser's storage at once, other tabs follow, and what a
 * change replaces stays as a version.
 */
import { createStore, type StoreApi } from 'zustand/vanilla';
import { createHash, hashDigest, hashText } from '../../../base/hash.ts';
import { deviceStorage, type SharedTextStorage, type TextStorage, tabOnlyStorage } from '../../../session/page/storage/deviceStorage.ts';
import { fieldsIn } from '../shared.ts';

/** The name of free play's text. */
export const MY_RAFT = 'mine';

const replacements = ['reset', 'file', 'version', 'solution', 'link', 'tab'] as const;
/** What has put another text in place of the whole. */
export type TextReplacement = (typeof replacements)[number];

export interface TextVersion {
  readonly text: string;
  /** When it was left, in ms since 1970. */
  readonly until: number;
  /** What came after it: typing in this line, or another text. */
  readonly before: number | TextReplacement;
  /** Nodes have run it. */
  readonly ran: boolean;
}

export interface KeptTextState {
  readonly text: string;
  /** The newest first. */
  readonly versions: readonly TextVersion[];
  /** Where the text is: on this device, only in this tab since the device's storage is full, or nowhere but on the page. */
  readonly saved: 'device' | 'tab' | 'nowhere';
}

export interface TextPlaces {
  readonly text: SharedTextStorage;
  readonly versions: TextStorage;
  /** Marks of the texts that nodes have run. */
  readonly ran: TextStorage;
  /** Has room of its own, for when the device has none. */
  readonly spare: TextStorage;
}

/** Typing is one change for as long as it stays within this many lines and doesn't rest this long. */
const ONE_CHANGE = { lines: 2, restMs: 30_000 } as const;
/** The page holds this many versions. Storage is shared with other texts, so it gets the newest that fit into this many characters. */
const VERSIONS = { most: 40, characters: 150_000 } as const;

/** An evening of typing makes some hundreds. A run with an older text opens like somebody else's. */
const RAN_MOST = 300;

export class KeptText {
  readonly store: StoreApi<KeptTextState>;
  readonly #places: TextPlaces;
  readonly #now: () => number;
  /** What this tab last read from the device or wrote there. */
  #seen: string | null;
  #typing: { readonly line: number; readonly at: number } | null = null;
  /** As in `TextPlaces.ran`, for when storage refuses. */
  #ran: readonly string[] = [];

  constructor(start: string, places: TextPlaces, now: () => number = Date.now) {
    this.#places = places;
    this.#now = now;
    this.#seen = places.text.read();
    const spare = textIn(places.spare.read());
    const text = spare ?? textIn(this.#seen) ?? start;
    this.store = createStore<KeptTextState>(() => ({
      text,
      versions: versionsIn(places.versions.read()),
      saved: spare === null ? 'device' : 'tab',
    }));
    places.text.subscribe((kept) => this.#hear(kept));
  }

  /** What it says for as long as nobody has written in it. */
  begin(start: string): void {
    if (this.#seen === null && this.store.getState().saved === 'device') this.store.setState({ text: start });
  }

  /** The text after a keystroke, a paste or the editor's own undo. */
  type(text: string): void {
    const before = this.store.getState().text;
    if (text === before) return;
    const typing = { line: firstChangedLine(before, text), at: this.#now() };
    const last = this.#typing;
    const goesOn = last !== null && Math.abs(typing.line - last.line) <= ONE_CHANGE.lines && typing.at - last.at < ONE_CHANGE.restMs;
    // What is pasted or deleted in one go is a change of its own, wherever it begins.
    if (!goesOn || Math.abs(text.length - before.length) > 200) this.#keepVersion(before, typing.line);
    this.#typing = typing;
    this.#write(text);
  }

  /** Puts another text in its place. The one before is the newest version then. */
  replace(text: string, why: TextReplacement): void {
    const before = this.store.getState().text;
    if (text === before) return;
    this.#keepVersion(before, why);
    this.#typing = null;
    this.#write(text);
  }

  /** Nodes run this text now. */
  runs(text: string): void {
    const mark = markOf(text);
    this.#ran = [...this.#ranMarks().filter((other) => other !== mark), mark].slice(-RAN_MOST);
    this.#places.ran.write(this.#ran.join(' '));
  }

  /** Whether it says this now, or did when nodes ran it. */
  knows(text: string): boolean {
    return text === this.store.getState().text || this.#ranMarks().includes(markOf(text));
  }

  #ranMarks(): string[] {
    return [...new Set([...this.#ran, ...(this.#places.ran.read()?.split(' ') ?? [])])];
  }

  /** What the text was before the last change, leaving out what was only half written. Null: there was no change. */
  beforeLastChange(): TextVersion | null {
    const { text, versions } = this.store.getState();
    const others = versions.filter((version) => version.text !== text);
    return others.find(({ ran }) => ran) ?? others[0] ?? null;
  }

  #keepVersion(text: string, before: TextVersion['before']): void {
    const version: TextVersion = { text, until: this.#now(), before, ran: this.#ranMarks().includes(markOf(text)) };
    // Another tab may have added some, and storage may lack the long ones.
    const known = [...this.store.getState().versions, ...versionsIn(this.#places.versions.read())].toSorted((a, b) => b.until - a.until);
    const versions = [version, ...known]
      .filter((each, i, all) => all.findIndex((other) => other.text === each.text) === i)
      .slice(0, VERSIONS.most);
    this.store.setState({ versions });
    let room: number = VERSIONS.characters;
    // The newest is what a reset is undone with, however long it is.
    const fitting = versions.filter((each, i) => i === 0 || (each.text.length <= room && (room -= each.text.length) >= 0));
    if (!this.#places.versions.write(JSON.stringify(fitting))) this.#places.versions.write(JSON.stringify(fitting.slice(1)));
  }

  #write(text: string): void {
    const { text: device, versions, spare } = this.#places;
    // A tab that the browser had put to sleep hasn't heard what another one wrote.
    const there = device.read();
    const missed = there === this.#seen ? null : textIn(there);
    if (missed !== null) this.#keepVersion(missed, 'tab');
    const kept = JSON.stringify({ text });
    // The text matters more than its versions, and the page still has those.
    const onDevice = device.write(kept) || (versions.write('[]') && device.write(kept));
    this.#seen = onDevice ? kept : there;
    const inTab = !onDevice && spare.write(kept);
    if (!inTab && this.store.getState().saved === 'tab') spare.write('');
    this.store.setState({ text, saved: onDevice ? 'device' : inTab ? 'tab' : 'nowhere' });
  }

  #hear(kept: string | null): void {
    const text = textIn(kept);
    this.#seen = kept;
    // Somebody has emptied the storage: the text stays on the page, and the next key saves it again.
    if (text === null) return;
    const { text: own, saved } = this.store.getState();
    if (saved === 'device') this.store.setState({ versions: versionsIn(this.#places.versions.read()) });
    else {
      this.#keepVersion(own, 'tab');
      this.#places.spare.write('');
    }
    this.#typing = null;
    this.store.setState({ text, saved: 'device' });
  }
}

const texts = new Map<string, KeptText>();

/** The text of this name. `start` is what it says until somebody writes. */
export function keptText(name: string, start: string): KeptText {
  const kept =
    texts.get(name) ??
    new KeptText(start, {
      text: deviceStorage(`text.${name}`),
      versions: deviceStorage(`versions.${name}`),
      ran: deviceStorage(`ran.${name}`),
      spare: tabOnlyStorage(`text.${name}`),
    });
  texts.set(name, kept);
  return kept;
}

/** From 1. */
function firstChangedLine(before: string, after: string): number {
  let line = 1;
  for (let i = 0; i < before.length && before[i] === after[i]; i += 1) if (before[i] === '\n') line += 1;
  return line;
}

/** The lines of `after` that `before` doesn't have, from 1. Where lines were only taken out, the one that follows them. */
export function changedLines(before: string, after: string): number[] {
  if (before === after) return [];
  const [old, now] = [before.split('\n'), after.split('\n')];
  const head = firstChangedLine(before, after) - 1;
  let tail = 0;
  while (tail < Math.min(old.length, now.length) - head && old.at(-1 - tail) === now.at(-1 - tail)) tail += 1;
  const known = new Set(old.slice(head, old.length - tail));
  const lines = now.slice(head, now.length - tail).flatMap((line, i) => (known.has(line) ? [] : [head + i + 1]));
  return lines.length > 0 ? lines : [head + 1];
}

function markOf(text: string): string {
  const hash = createHash();
  hashText(hash, text);
  return hashDigest(hash);
}

function parsed(kept: string | null): unknown {
  try {
    return JSON.parse(kept ?? 'null');
  } catch {
    return null;
  }
}

function textIn(kept: string | null): string | null {
  const { text } = fieldsIn(parsed(kept));
  return typeof text === 'string' ? text : null;
}

function versionsIn(kept: string | null): TextVersion[] {
  const all = parsed(kept);
  return (Array.isArray(all) ? all : []).flatMap((each): TextVersion[] => {
    const { text, until, before, ran } = fieldsIn(each);
    if (typeof text !== 'string' || typeof until !== 'number') return [];
    const known = typeof before === 'number' ? before : replacements.find((why) => why === before);
    return [{ text, until, before: known ?? 'version', ran: ran === true }];
  });
}
