import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { createInheritedTabStorage } from './deviceStorage.ts';

function emptyStorage(): Pick<Storage, 'getItem' | 'setItem'> {
  const texts = new Map<string, string>();
  return { getItem: (key) => texts.get(key) ?? null, setItem: (key, text) => void texts.set(key, text) };
}

const storage = createInheritedTabStorage('run');
/** Simulates a new tab for the calls that follow. */
const newTab = (): void => void vi.stubGlobal('sessionStorage', emptyStorage());

beforeEach(() => {
  vi.stubGlobal('localStorage', emptyStorage());
  newTab();
});
afterEach(() => vi.unstubAllGlobals());

it('a new tab doesn’t inherit a value that its writer has cleared', () => {
  storage.write('mine');
  storage.clear();
  expect(storage.read()).toBe('');
  newTab();
  expect(storage.read() ?? '').toBe('');
});

it('clearing in one tab keeps the value that another tab wrote', () => {
  storage.write('mine');
  newTab();
  storage.clear();
  newTab();
  expect(storage.read()).toBe('mine');
});

it('without storage, write returns false, read returns null and nothing throws', () => {
  vi.stubGlobal('localStorage', undefined);
  vi.stubGlobal('sessionStorage', undefined);
  expect(storage.write('mine')).toBe(false);
  storage.clear();
  expect(storage.read()).toBeNull();
});
