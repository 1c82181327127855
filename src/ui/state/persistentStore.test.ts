import { beforeEach, describe, expect, it } from 'vitest';
import type { CrossTabStoredString } from '../../session/page/storage/deviceStorage.ts';
import { PersistentMap } from './persistentStore.ts';

/** A fake storage key that notifies the other tabs of each write. */
class Place {
  text: string | null = null;
  full = false;
  readonly #tabs: ((text: string | null) => void)[] = [];

  tab(): PersistentMap<number> {
    let own: (text: string | null) => void = () => undefined;
    const storage: CrossTabStoredString = {
      read: () => this.text,
      write: (text) => {
        if (this.full) return false;
        this.text = text;
        for (const hear of this.#tabs) if (hear !== own) hear(text);
        return true;
      },
      subscribe: (listener) => this.#tabs.push((own = listener)),
    };
    return new PersistentMap(storage, (value): value is number => typeof value === 'number');
  }
}

let place: Place;
beforeEach(() => {
  place = new Place();
});

describe('PersistentMap', () => {
  it('keeps two tabs in sync without losing changes', () => {
    const [one, other] = [place.tab(), place.tab()];
    one.put('a', () => 1);
    other.put('b', () => 2);
    one.put('b', (now = 0) => now + 1);
    expect(one.store.getState()).toEqual({ a: 1, b: 3 });
    expect(other.store.getState()).toEqual({ a: 1, b: 3 });
    other.clear();
    expect(one.store.getState()).toEqual({});
  });

  it('hides entries that it can’t read, but preserves them in storage', () => {
    place.text = '{"a":1,"later":{"much":true}}';
    const tab = place.tab();
    expect(tab.store.getState()).toEqual({ a: 1 });
    tab.put('b', () => 2);
    expect(place.text).toBe('{"a":1,"later":{"much":true},"b":2}');
  });

  it('keeps values in memory if storage is full', () => {
    place.full = true;
    const tab = place.tab();
    tab.put('a', () => 1);
    tab.put('b', () => 2);
    expect(tab.store.getState()).toEqual({ a: 1, b: 2 });
  });

  it.each(['', '{', '7', 'null', '[1]', '{"a"'])('starts empty if storage contains %j', (text) => {
    place.text = text;
    const tab = place.tab();
    expect(tab.store.getState()).toEqual({});
    tab.put('a', () => 1);
    expect(place.text).toBe('{"a":1}');
  });
});
