import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { createInheritedTabStorage } from './deviceStorage.ts';

function emptyStorage(): Pick<Storage, 'getItem' | 'setItem'> {
  const texts = new Map<string, string>();
  return { getItem: (key) => texts.get(key) ?? null, setItem: (key, text) => void texts.set(key, text) };
}

const storage = createInheritedTabStorage('run');
/** What comes next is asked by a tab of its own. */
const newTab = (): void => void vi.stubGlobal('sessionStorage', emptyStorage());

beforeEach(() => {
  vi.stubGlobal('localStorage', emptyStorage());
  newTab();
});
afterEach(() => vi.unstubAllGlobals());

it('a new tab begins with what the last one wrote, until that one has left it', () => {
  storage.write('mine');
  storage.clear();
  expect(storage.read()).toBe('');
  newTab();
  expect(storage.read() ?? '').toBe('');
});

it('a tab leaves no more than its own', () => {
  storage.write('mine');
  newTab();
  storage.clear();
  newTab();
  expect(storage.read()).toBe('mine');
});

it('where storage is forbidden there is nothing, and nothing fails', () => {
  vi.stubGlobal('localStorage', undefined);
  vi.stubGlobal('sessionStorage', undefined);
  expect(storage.write('mine')).toBe(false);
  storage.clear();
  expect(storage.read()).toBeNull();
});
