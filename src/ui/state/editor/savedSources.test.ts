import { describe, expect, it } from 'vitest';
import type { CrossTabStoredString } from '../../../session/page/storage/deviceStorage.ts';
import { normalizePastedCode } from '../../../userCode/pastedCode.ts';
import { SavedCodeDocument } from './savedSources.ts';
import { changedLineNumbers } from '../../../base/lineDiff.ts';

const START = Array.from({ length: 20 }, (_, i) => `line ${i + 1}`).join('\n');
const edit = (text: string, line: number, more = '!'): string => text.replace(new RegExp(`^line ${line}\\b.*`, 'm'), `$&${more}`);

/** A fake browser with a storage quota, a clock and tabs. */
class Device {
  room = Infinity;
  now = 0;
  readonly kept = new Map<string, string>();
  readonly #listeners: { readonly tab: object; readonly hear: (text: string | null) => void }[] = [];

  /** `session` is the tab's session storage, or null if that is blocked. A tab that is `asleep` gets no storage events. */
  open(session: Map<string, string> | null = new Map(), asleep = false): SavedCodeDocument {
    const tab = {};
    const place = (key: string): CrossTabStoredString => ({
      read: () => this.kept.get(key) ?? null,
      write: (text) => {
        const others = [...this.kept].reduce((sum, [name, value]) => sum + (name === key ? 0 : value.length), 0);
        if (others + text.length > this.room) return false;
        this.kept.set(key, text);
        if (key === 'text') for (const each of this.#listeners) if (each.tab !== tab) each.hear(text);
        return true;
      },
      subscribe: (hear) => {
        if (!asleep) this.#listeners.push({ tab, hear });
      },
    });
    const spare = { read: () => session?.get('text') ?? null, write: (text: string) => session?.set('text', text) !== undefined };
    return new SavedCodeDocument(
      START,
      { text: place('text'), versions: place('versions'), ran: place('ran'), spare },
      () => (this.now += 1),
    );
  }
}

const textOf = (kept: SavedCodeDocument): string => kept.store.getState().text;
const versionsOf = (kept: SavedCodeDocument): string[] => kept.store.getState().versions.map(({ text }) => text);

describe('a saved source', () => {
  it('is stored on every edit, even when it is empty', () => {
    const device = new Device();
    const kept = device.open();
    for (const text of [edit(START, 3), edit(START, 3, '!?'), '']) {
      kept.recordEdit(text);
      expect(textOf(device.open())).toBe(text);
    }
  });

  it('adopts a new initial source only until the first edit', () => {
    const kept = new Device().open();
    kept.setInitialSource('other');
    expect(textOf(kept)).toBe('other');
    kept.recordEdit('mine');
    kept.setInitialSource('third');
    expect(textOf(kept)).toBe('mine');
  });

  it.each(['{', '7', '{"text":7}', '[null,{"text":1}]'])('falls back to the initial source if storage contains %s', (junk) => {
    const device = new Device();
    for (const key of ['text', 'versions', 'ran']) device.kept.set(key, junk);
    expect(device.open().store.getState()).toEqual({ text: START, versions: [], saved: 'device' });
  });
});

describe('versions', () => {
  it('are created for each edit location, and after a pause in typing', () => {
    const device = new Device();
    const kept = device.open();
    kept.recordEdit(edit(START, 3));
    kept.recordEdit(edit(textOf(kept), 3));
    kept.recordEdit(edit(textOf(kept), 15));
    device.now += 60_000;
    kept.recordEdit(edit(textOf(kept), 15));
    expect(kept.store.getState().versions.map(({ before }) => before)).toEqual([15, 15, 3]);
    expect(versionsOf(device.open()).at(-1)).toBe(START);
  });

  it('can undo a reset after a reload, even for a 1 MB source', () => {
    const device = new Device();
    const long = 'x'.repeat(1_000_000);
    const kept = device.open();
    kept.recordEdit(long);
    kept.replace(START, 'reset');
    expect(device.open().beforeLastChange()?.text).toBe(long);
    kept.recordEdit(edit(START, 3));
    expect(device.kept.get('versions')?.length).toBeLessThan(2000);
    expect(versionsOf(kept)).toContain(long);
  });

  it('revert to the last source that ran, skipping incomplete edits', () => {
    const kept = new Device().open();
    kept.markAsRun(START);
    kept.recordEdit(edit(START, 3, '('));
    kept.recordEdit(edit(textOf(kept), 15, ')'));
    expect(kept.beforeLastChange()?.text).toBe(START);
    expect([kept.isKnownSource(START), kept.isKnownSource(textOf(kept)), kept.isKnownSource(edit(START, 3, '('))]).toEqual([
      true,
      true,
      false,
    ]);
  });
});

describe('two tabs', () => {
  it('see each other’s edits', () => {
    const device = new Device();
    const [one, other] = [device.open(), device.open()];
    one.recordEdit(edit(START, 3));
    other.recordEdit(edit(textOf(other), 15));
    expect(textOf(one)).toBe(edit(edit(START, 3), 15));
  });

  it('keep an overwritten edit as a version if one tab missed the storage event', () => {
    const device = new Device();
    const sleeper = device.open(new Map(), true);
    device.open().recordEdit(edit(START, 3));
    sleeper.recordEdit(edit(START, 15));
    expect(versionsOf(device.open())).toContain(edit(START, 3));
  });
});

describe('when storage is full', () => {
  it('the current text is saved in preference to its versions', () => {
    const device = new Device();
    device.room = 5500;
    const kept = device.open();
    kept.recordEdit('a'.repeat(2000));
    kept.recordEdit('b'.repeat(4000));
    expect(textOf(device.open())).toBe('b'.repeat(4000));
    expect(versionsOf(kept)).toContain('a'.repeat(2000));
  });

  it('the text is saved in session storage until there is room again', () => {
    const device = new Device();
    const session = new Map<string, string>();
    device.room = 0;
    device.open(session).recordEdit('mine');
    const reloaded = device.open(session);
    expect(reloaded.store.getState()).toMatchObject({ text: 'mine', saved: 'tab' });
    device.room = Infinity;
    reloaded.recordEdit('newer');
    expect(device.open(session).store.getState()).toMatchObject({ text: 'newer', saved: 'device' });
  });

  it('and session storage is blocked, the text and versions stay in memory and are marked unsaved', () => {
    const device = new Device();
    device.room = 0;
    const kept = device.open(null);
    kept.recordEdit('mine');
    expect(kept.store.getState()).toMatchObject({ text: 'mine', saved: 'nowhere', versions: [{ text: START }] });
  });
});

it.each(['\uFEFFa\r\nb\r\n', '```js\na\nb\n```', '\n~~~ typescript\r\na\r\nb\r\n~~~\r\n'])('normalises the pasted code %j', (given) => {
  expect(normalizePastedCode(given)).toBe('a\nb\n');
});

it('changedLineNumbers lists added and edited lines, and the position of deleted ones', () => {
  expect(changedLineNumbers(START, START)).toEqual([]);
  expect(changedLineNumbers(START, `new\n${edit(START, 15)}`)).toEqual([1, 16]);
  expect(changedLineNumbers(START, START.replace('line 7\n', ''))).toEqual([7]);
});

describe('temporary edits', () => {
  it('aren’t saved, but the last typed one becomes a version', () => {
    const device = new Device();
    const saved = device.open();
    saved.recordEdit('mine');
    const end = saved.editTemporarily('');
    saved.recordEdit('suggestion');
    saved.replace('solution', 'solution');
    expect([textOf(saved), textOf(device.open())]).toEqual(['solution', 'mine']);
    end();
    expect([textOf(saved), ...versionsOf(saved)]).toEqual(['mine', 'suggestion', START]);
  });

  it('hold back another tab’s edit until they end', () => {
    const device = new Device();
    const saved = device.open();
    const end = saved.editTemporarily('presented');
    device.open().recordEdit('other tab');
    expect(textOf(saved)).toBe('presented');
    end();
    expect(textOf(saved)).toBe('other tab');
  });
});
