/**
 * Decides which user code may run without asking first: code that the user wrote, code that ships with the page, and code that
 * the user has approved. Safety comes from the sandbox; consent only stops a stranger's link from using the machine unasked.
 *
 * This module also guards against code that crashes the tab, which would crash it again after every reload. Before a source runs,
 * a `hash:tab` record is written to local storage. It is removed after 10 seconds, or when the page closes normally. A record
 * whose tab is no longer open therefore indicates a crash, and that source needs the user's approval again.
 */
import { createHash, hashDigest, hashText } from '../../../base/hash.ts';
import { deviceStorage, type TextStorage } from '../storage/deviceStorage.ts';
import { type OpenTabs, watchTabs } from './openTabs.ts';

/**
 * Maximum number of source hashes to remember. An evening of typing produces a few hundred, and a forgotten source merely prompts
 * again.
 */
const REMEMBERED = 2000;
/** How long a source stays on probation. Code that crashes the tab by exhausting its memory does so within this time. */
const TRIAL_MS = 10_000;

/** Tracks, by hash, which sources of user code are trusted and which were running when a tab crashed. */
export class Consent {
  readonly #device: TextStorage;
  /** Holds a `hash:tab` record for each source on probation in any tab. A record whose tab is no longer open means that the tab crashed. */
  readonly #trials: TextStorage;
  readonly #tabs: OpenTabs;
  /** An in-memory copy of the trusted hashes, for pages without storage such as embedded ones. */
  readonly #trusted = new Set<string>();
  readonly #onTrial = new Set<string>();
  readonly #blamed = new Set<string>();

  constructor(device: TextStorage, trials: TextStorage, tabs: OpenTabs) {
    this.#device = device;
    this.#trials = trials;
    this.#tabs = tabs;
  }

  /** Remembers `source` as trusted on this device, and puts it on probation because it is about to run. */
  trust(text: string): void {
    const mark = markOf(text);
    if (!this.#trusted.has(mark)) {
      this.#trusted.add(mark);
      this.#device.write([...listIn(this.#device).filter((other) => other !== mark), mark].slice(-REMEMBERED).join(' '));
    }
    this.runs(text);
  }

  /** Records the user's explicit approval of `source`. Unlike `trust`, this also clears its crash records. */
  allow(text: string): void {
    const start = `${markOf(text)}:`;
    this.#write((note) => !note.startsWith(start));
    this.trust(text);
  }

  /**
   * Returns why `source` needs the user's approval: 'foreign' if it isn't trusted, or 'stopped' if it was running when a tab
   * crashed. Null if it may run.
   */
  whyHeld(text: string): 'foreign' | 'stopped' | null {
    const mark = markOf(text);
    const tabs = listIn(this.#trials).flatMap((note) => (note.startsWith(`${mark}:`) ? [note.slice(mark.length + 1)] : []));
    if (tabs.some((tab) => !this.#tabs.isOpen(tab))) return 'stopped';
    return this.#trusted.has(mark) || listIn(this.#device).includes(mark) ? null : 'foreign';
  }

  /** Puts `source` on probation just before it runs. If the tab crashes in that time, no tab will run it again without asking. */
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

  /** Records that the page failed to render a run with `source`, so that a reload asks before running it again. */
  blame(text: string): void {
    this.#blamed.add(markOf(text));
    this.#write();
  }

  /** Ends all probations, because the page is closing normally. */
  leaves(): void {
    this.#onTrial.clear();
    this.#write();
  }

  /** Rewrites this tab's records, and retains those of other tabs that `keeps` accepts. */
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

/** Returns the hash by which a source is remembered. */
export function markOf(text: string): string {
  const hash = createHash();
  hashText(hash, text);
  return hashDigest(hash);
}

/** Tracks which tabs of this site are open, as seen from this tab. */
export const openTabs = watchTabs();
const trials = deviceStorage('codeOnTrial');
trials.hear(() => void openTabs.refresh());

/**
 * The page's consent registry. Until `openTabs.ready` resolves, a source on probation in another open tab is mistaken for one
 * that crashed.
 */
export const consent = new Consent(deviceStorage('trustedCode'), trials, openTabs);
if (typeof window !== 'undefined') window.addEventListener('pagehide', () => consent.leaves());

/** Marks a source as trusted on this device. Use it only for code that the user wrote or approved, or that ships with the page. */
export function trustCode(text: string): void {
  consent.trust(text);
}

/**
 * Returns whether a source may run without asking. False even for a trusted source that crashed a tab, until the user approves it
 * again.
 */
export function isTrusted(text: string): boolean {
  return consent.whyHeld(text) === null;
}

/** Returns whether a source was running when a tab crashed. A run with it asks the user first. */
export function isStopped(text: string): boolean {
  return consent.whyHeld(text) === 'stopped';
}
