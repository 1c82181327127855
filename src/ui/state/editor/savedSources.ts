/**
 * Saves the source code that the user writes, one named document at a time, with a version history.
 *
 * Every keystroke is written to the browser's storage at once, and other tabs pick it up. Before each change the previous source
 * is kept as a version; continuous typing in one place counts as a single change. If the device's storage is full, the stored
 * versions are dropped first, and then the source moves to the tab's own storage.
 *
 * Each document also records hashes of the sources that nodes have run. That is how the page tells whether a run's code is an
 * earlier state of the user's document or someone else's code.
 */
import { createStore, type StoreApi } from 'zustand/vanilla';
import { createHash, hashDigest, addTextToHash } from '../../../base/hash.ts';
import {
  createLocalStorageItem,
  type CrossTabStoredString,
  type StoredString,
  createSessionStorageItem,
} from '../../../session/page/storage/deviceStorage.ts';
import { asRecord } from '../persistentStore.ts';
import { firstChangedLine } from '../../../base/lineDiff.ts';

/** The name under which the editor saves the user's own Raft implementation, as opposed to the code for an exercise. */
export const MY_RAFT_DOCUMENT_NAME = 'mine';

const replacements = ['reset', 'file', 'version', 'solution', 'link', 'tab', 'presented'] as const;
/** The reason why the whole source of a document in the code editor was replaced. */
export type CodeReplacementReason = (typeof replacements)[number];

export interface EarlierCodeVersion {
  readonly text: string;
  /** When this version was replaced, in ms since 1970. */
  readonly until: number;
  /** The change that followed this version: the number of the line that was edited, or the reason why the whole source was replaced. */
  readonly before: number | CodeReplacementReason;
  /** True if nodes have run this version. */
  readonly ran: boolean;
}

export interface SavedCodeDocumentState {
  readonly text: string;
  /** Earlier versions, newest first. */
  readonly versions: readonly EarlierCodeVersion[];
  /** Where the source is saved: on the device, only in this tab because the device's storage is full, or nowhere. */
  readonly saved: 'device' | 'tab' | 'nowhere';
}

export interface CodeDocumentStorageSlots {
  readonly text: CrossTabStoredString;
  readonly versions: StoredString;
  /** Hashes of the sources that nodes have run. */
  readonly ran: StoredString;
  /** Fallback storage with its own quota, for when the device's storage is full. */
  readonly spare: StoredString;
}

/** Consecutive edits count as one change while they are at most this many lines and less than this many ms apart. */
const EDIT_GROUPING = { lines: 2, restMs: 30_000 } as const;
/**
 * The maximum number of versions in memory. Storage is shared with other documents, so it gets only the newest versions that fit
 * into `characters`.
 */
const VERSION_LIMITS = { count: 40, characters: 150_000 } as const;

/** The number of hashes kept; an evening of typing produces a few hundred. A run with an older source opens as someone else's code. */
const MAX_RUN_HASHES = 300;

/** The source and version history of one file in the code editor, saved on every change and synchronised across tabs. */
export class SavedCodeDocument {
  readonly store: StoreApi<SavedCodeDocumentState>;
  readonly #storages: CodeDocumentStorageSlots;
  readonly #now: () => number;
  /** The raw value that this tab last read from or wrote to the device's storage. */
  #seen: string | null;
  #typing: { readonly line: number; readonly at: number } | null = null;
  /** An in-memory copy of the hashes in `CodeDocumentStorageSlots.ran`, in case storage refuses them. */
  #ran: readonly string[] = [];
  /** During temporary edits: the saved source, and the last one that was typed since. */
  #temporary: { saved: string; typed: string | null } | null = null;

  constructor(start: string, places: CodeDocumentStorageSlots, now: () => number = Date.now) {
    this.#storages = places;
    this.#now = now;
    this.#seen = places.text.read();
    const spare = parseSource(places.spare.read());
    const text = spare ?? parseSource(this.#seen) ?? start;
    this.store = createStore<SavedCodeDocumentState>(() => ({
      text,
      versions: parseVersions(places.versions.read()),
      saved: spare === null ? 'device' : 'tab',
    }));
    places.text.subscribe((kept) => this.#onStorageChange(kept));
  }

  /** Sets the initial source. Has no effect once the user has edited the document. */
  setInitialSource(start: string): void {
    if (this.#seen === null && this.store.getState().saved === 'device') this.store.setState({ text: start });
  }

  /**
   * Shows `start` in place of the source, and saves no change until the returned function is called. That restores the source, and keeps
   * what was last typed as a version.
   */
  editTemporarily(start: string): () => void {
    this.#temporary = { saved: this.store.getState().text, typed: null };
    const temporary = this.#temporary;
    this.store.setState({ text: start });
    return () => {
      [this.#temporary, this.#typing] = [null, null];
      if (temporary.typed !== null) this.#addVersion(temporary.typed, 'presented');
      this.store.setState({ text: temporary.saved });
    };
  }

  /** Records the source after a keystroke, a paste or the editor's own undo. */
  recordEdit(text: string): void {
    const before = this.store.getState().text;
    if (text === before) return;
    if (this.#temporary !== null) {
      this.#temporary.typed = text;
      return this.store.setState({ text });
    }
    const typing = { line: firstChangedLine(before, text), at: this.#now() };
    const last = this.#typing;
    const continuesEdit =
      last !== null && Math.abs(typing.line - last.line) <= EDIT_GROUPING.lines && typing.at - last.at < EDIT_GROUPING.restMs;
    // A large paste or deletion is a separate change, wherever it happens.
    if (!continuesEdit || Math.abs(text.length - before.length) > 200) this.#addVersion(before, typing.line);
    this.#typing = typing;
    this.#write(text);
  }

  /** Replaces the whole source. The previous source becomes the newest version. */
  replace(text: string, why: CodeReplacementReason): void {
    const before = this.store.getState().text;
    if (text === before) return;
    if (this.#temporary !== null) return this.store.setState({ text });
    this.#addVersion(before, why);
    this.#typing = null;
    this.#write(text);
  }

  /** Records that nodes are running `text`. */
  markAsRun(text: string): void {
    const hash = hashOf(text);
    this.#ran = [...this.#runHashes().filter((other) => other !== hash), hash].slice(-MAX_RUN_HASHES);
    this.#storages.ran.write(this.#ran.join(' '));
  }

  /** Returns true if `text` is the current source, or an earlier one that nodes have run. */
  isKnownSource(text: string): boolean {
    return text === this.store.getState().text || this.#runHashes().includes(hashOf(text));
  }

  #runHashes(): string[] {
    return [...new Set([...this.#ran, ...(this.#storages.ran.read()?.split(' ') ?? [])])];
  }

  /**
   * Returns the version before the last change. It prefers versions that nodes have run, to skip half-written ones. Null if there
   * was no change.
   */
  beforeLastChange(): EarlierCodeVersion | null {
    const { text, versions } = this.store.getState();
    const others = versions.filter((version) => version.text !== text);
    return others.find(({ ran }) => ran) ?? others[0] ?? null;
  }

  #addVersion(text: string, before: EarlierCodeVersion['before']): void {
    const version: EarlierCodeVersion = { text, until: this.#now(), before, ran: this.#runHashes().includes(hashOf(text)) };
    // Merge both lists: another tab may have added versions, and storage may lack the long ones.
    const known = [...this.store.getState().versions, ...parseVersions(this.#storages.versions.read())].toSorted(
      (a, b) => b.until - a.until,
    );
    const versions = [version, ...known]
      .filter((each, i, all) => all.findIndex((other) => other.text === each.text) === i)
      .slice(0, VERSION_LIMITS.count);
    this.store.setState({ versions });
    let remaining: number = VERSION_LIMITS.characters;
    // Always try to store the newest version, however long, because it is needed to undo a reset.
    const fitting = versions.filter((each, i) => i === 0 || (each.text.length <= remaining && (remaining -= each.text.length) >= 0));
    if (!this.#storages.versions.write(JSON.stringify(fitting))) this.#storages.versions.write(JSON.stringify(fitting.slice(1)));
  }

  #write(text: string): void {
    const { text: device, versions, spare } = this.#storages;
    // A tab that the browser had suspended may have missed another tab's write.
    const there = device.read();
    const missed = there === this.#seen ? null : parseSource(there);
    if (missed !== null) this.#addVersion(missed, 'tab');
    const kept = JSON.stringify({ text });
    // If storage is full, drop the stored versions to make space for the source. They remain in memory.
    const onDevice = device.write(kept) || (versions.write('[]') && device.write(kept));
    this.#seen = onDevice ? kept : there;
    const inTab = !onDevice && spare.write(kept);
    if (!inTab && this.store.getState().saved === 'tab') spare.write('');
    this.store.setState({ text, saved: onDevice ? 'device' : inTab ? 'tab' : 'nowhere' });
  }

  #onStorageChange(kept: string | null): void {
    const text = parseSource(kept);
    this.#seen = kept;
    // The storage was cleared. Keep the source in memory; the next keystroke saves it again.
    if (text === null) return;
    const { text: own, saved } = this.store.getState();
    if (saved === 'device') this.store.setState({ versions: parseVersions(this.#storages.versions.read()) });
    else {
      this.#addVersion(this.#temporary?.saved ?? own, 'tab');
      this.#storages.spare.write('');
    }
    this.#typing = null;
    if (this.#temporary !== null) this.#temporary.saved = text;
    this.store.setState({ text: this.#temporary === null ? text : own, saved: 'device' });
  }
}

/** Reads a document from the browser's storage. The page needs one object per name, so it calls `getSavedCodeDocument`. */
export function loadCodeDocument(name: string, start: string): SavedCodeDocument {
  return new SavedCodeDocument(start, {
    text: createLocalStorageItem(`text.${name}`),
    versions: createLocalStorageItem(`versions.${name}`),
    ran: createLocalStorageItem(`ran.${name}`),
    spare: createSessionStorageItem(`text.${name}`),
  });
}

const documents = new Map<string, SavedCodeDocument>();

/** Returns the editor's saved code document with this name, creating it on first use. `start` is its source until the user edits it. */
export function getSavedCodeDocument(name: string, start: string): SavedCodeDocument {
  const kept = documents.get(name) ?? loadCodeDocument(name, start);
  documents.set(name, kept);
  return kept;
}

function hashOf(text: string): string {
  const hash = createHash();
  addTextToHash(hash, text);
  return hashDigest(hash);
}

function parseJsonOrNull(kept: string | null): unknown {
  try {
    return JSON.parse(kept ?? 'null');
  } catch {
    return null;
  }
}

function parseSource(kept: string | null): string | null {
  const { text } = asRecord(parseJsonOrNull(kept));
  return typeof text === 'string' ? text : null;
}

function parseVersions(kept: string | null): EarlierCodeVersion[] {
  const all = parseJsonOrNull(kept);
  return (Array.isArray(all) ? all : []).flatMap((each): EarlierCodeVersion[] => {
    const { text, until, before, ran } = asRecord(each);
    if (typeof text !== 'string' || typeof until !== 'number') return [];
    const known = typeof before === 'number' ? before : replacements.find((why) => why === before);
    return [{ text, until, before: known ?? 'version', ran: ran === true }];
  });
}
