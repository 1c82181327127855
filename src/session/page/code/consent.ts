/**
 * Which texts may run without a click: the reader's own, those that come with the page, and those that the reader has let run. The sandbox
 * is what keeps code harmless. Consent only keeps a stranger's link from using the reader's machine unasked.
 */
import { createHash, hashDigest, hashText } from '../../../base/hash.ts';
import { deviceStorage, type TextStorage } from '../storage/deviceStorage.ts';
import { type OpenTabs, watchTabs } from './openTabs.ts';

/** An evening of typing makes some hundreds. An older text only asks again. */
const REMEMBERED = 2000;
/** Code that takes the whole tab down, by filling its memory, does so within this time. */
const TRIAL_MS = 10_000;

export class Consent {
  readonly #device: TextStorage;
  /** `mark:tab` for each text that is on trial in a tab. The note of a tab that isn't open any more shows that it crashed. */
  readonly #trials: TextStorage;
  readonly #tabs: OpenTabs;
  /** For pages that can keep nothing, such as embedded ones. */
  readonly #trusted = new Set<string>();
  readonly #onTrial = new Set<string>();
  readonly #blamed = new Set<string>();

  constructor(device: TextStorage, trials: TextStorage, tabs: OpenTabs) {
    this.#device = device;
    this.#trials = trials;
    this.#tabs = tabs;
  }

  trust(text: string): void {
    const mark = markOf(text);
    if (!this.#trusted.has(mark)) {
      this.#trusted.add(mark);
      this.#device.write([...listIn(this.#device).filter((other) => other !== mark), mark].slice(-REMEMBERED).join(' '));
    }
    this.runs(text);
  }

  /** The reader's click, which holds for a text that was stopped, too. */
  allow(text: string): void {
    const start = `${markOf(text)}:`;
    this.#write((note) => !note.startsWith(start));
    this.trust(text);
  }

  /** Why the text has to wait for a click; null: it may run. */
  whyHeld(text: string): 'foreign' | 'stopped' | null {
    const mark = markOf(text);
    const tabs = listIn(this.#trials).flatMap((note) => (note.startsWith(`${mark}:`) ? [note.slice(mark.length + 1)] : []));
    if (tabs.some((tab) => !this.#tabs.isOpen(tab))) return 'stopped';
    return this.#trusted.has(mark) || listIn(this.#device).includes(mark) ? null : 'foreign';
  }

  /** The text is about to run. If the tab dies of it, no tab may run it again unasked. */
  runs(text: string): void {
    const mark = markOf(text);
    if (this.#onTrial.has(mark)) return;
    this.#onTrial.add(mark);
    this.#write();
    setTimeout(() => {
      this.#onTrial.delete(mark);
      this.#write();
    }, TRIAL_MS);
  }

  /** The page couldn't draw the run of this text, and after a reload it would fail again. */
  blame(text: string): void {
    this.#blamed.add(markOf(text));
    this.#write();
  }

  /** The page goes in good order. */
  leaves(): void {
    this.#onTrial.clear();
    this.#write();
  }

  /** Replaces this tab's notes, and keeps those of other tabs that `keeps` accepts. */
  #write(keeps: (note: string) => boolean = () => true): void {
    const end = `:${this.#tabs.own}`;
    const others = listIn(this.#trials).filter((note) => !note.endsWith(end) && keeps(note));
    const own = [...new Set([...this.#onTrial, ...this.#blamed])].map((mark) => mark + end);
    this.#trials.write([...others, ...own].slice(-REMEMBERED).join(' '));
  }
}

function listIn(storage: TextStorage): string[] {
  return storage.read()?.match(/\S+/g) ?? [];
}

export function markOf(text: string): string {
  const hash = createHash();
  hashText(hash, text);
  return hashDigest(hash);
}

export const openTabs = watchTabs();
const trials = deviceStorage('codeOnTrial');
trials.hear(() => void openTabs.refresh());

/** Until `openTabs.ready`, a text that is on trial in another open tab counts as stopped. */
export const consent = new Consent(deviceStorage('trustedCode'), trials, openTabs);
if (typeof window !== 'undefined') window.addEventListener('pagehide', () => consent.leaves());

/** Only for what the reader wrote or clicked for, and for texts of the page. Remembered on this device. */
export function trustCode(text: string): void {
  consent.trust(text);
}

/** False also for a trusted text that took the tab down, until the reader lets it run again. */
export function isTrusted(text: string): boolean {
  return consent.whyHeld(text) === null;
}

/** It was running when a tab crashed. A run with it asks the reader first. */
export function isStopped(text: string): boolean {
  return consent.whyHeld(text) === 'stopped';
}
