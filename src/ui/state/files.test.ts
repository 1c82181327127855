import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { copyToClipboard } from './files.ts';

/** The fake clipboard's content. Like WebKit's, it accepts writes only synchronously during a click. */
let has: string | null;
let clicked: boolean;

class Item {
  readonly parts: Record<string, Promise<Blob>>;

  constructor(parts: Record<string, Promise<Blob>>) {
    this.parts = parts;
  }
}

function click(act: () => Promise<void>): Promise<void> {
  clicked = true;
  const done = act();
  clicked = false;
  return done;
}

beforeEach(() => {
  has = null;
  const allowed = (): void => {
    if (!clicked) throw new DOMException('not allowed', 'NotAllowedError');
  };
  const clipboard = {
    writeText: async (text: string) => {
      allowed();
      has = text;
    },
    write: async ([item]: Item[]) => {
      allowed();
      for (const [type, part] of Object.entries(item?.parts ?? {})) has = `${type}: ${await (await part).text()}`;
    },
  };
  vi.stubGlobal('navigator', { clipboard });
  vi.stubGlobal('ClipboardItem', Item);
});

afterEach(() => {
  vi.unstubAllGlobals();
});

it('copyToClipboard copies a string, or a promise that resolves after the click', async () => {
  await click(() => copyToClipboard('a link'));
  expect(has).toBe('a link');
  const { promise: text, resolve: tell } = Promise.withResolvers<string>();
  const done = click(() => copyToClipboard(text));
  tell('a scenario');
  await done;
  expect(has).toBe('text/plain: a scenario');
});

it('copyToClipboard rejects if permission is denied, the copy command fails or the promise rejects', async () => {
  await expect(copyToClipboard('a link')).rejects.toThrow('not allowed');
  await expect(click(() => copyToClipboard(Promise.reject(new Error('cancelled'))))).rejects.toThrow('cancelled');
  vi.unstubAllGlobals();
  vi.stubGlobal('navigator', {});
  vi.stubGlobal('document', Object.assign(new EventTarget(), { execCommand: () => false }));
  await expect(copyToClipboard('a link')).rejects.toThrow('copy');
  await expect(copyToClipboard(Promise.reject(new Error('cancelled')))).rejects.toThrow('cancelled');
  expect(has).toBeNull();
});
