import { afterEach, expect, it, vi } from 'vitest';

afterEach(() => vi.unstubAllGlobals());

/** Loads the layout store with `kept` as the contents of localStorage. */
async function visit(kept: Record<string, string>) {
  const storage = {
    length: Object.keys(kept).length,
    key: (at: number) => Object.keys(kept)[at] ?? null,
    getItem: (key: string) => kept[key] ?? null,
    setItem: (key: string, text: string) => (kept[key] = text),
  };
  vi.stubGlobal('localStorage', storage);
  vi.resetModules();
  const { layoutStore, setLayoutPreferences } = await import('./layoutStore.ts');
  return { everything: layoutStore.getState().everything, setRoom: setLayoutPreferences };
}

it('a newcomer gets the reduced page on every visit, until they show everything', async () => {
  const kept: Record<string, string> = { 'another-page.theme': 'dark' };
  expect((await visit(kept)).everything).toBe(false);
  kept['raft-playground.run'] = 'a run';
  const second = await visit(kept);
  expect(second.everything).toBe(false);
  second.setRoom({ everything: true });
  expect((await visit(kept)).everything).toBe(true);
});

it.each([
  ['theme', 'dark'],
  ['room', '{"textSize":125}'],
])('a browser that has saved its %s from an earlier version opens with everything', async (name, text) => {
  expect((await visit({ [`raft-playground.${name}`]: text })).everything).toBe(true);
});
