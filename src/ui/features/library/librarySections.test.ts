import { describe, expect, it } from 'vitest';
import { createSearch } from '../../../base/search.ts';
import { englishWords } from '../../../i18n/en/en.ts';
import { librarySections } from './librarySections.ts';

const items = librarySections(englishWords).flatMap((step) => step.items);
const search = createSearch(items, englishWords.find.vocabulary);
const keys = (query: string) => search(query).items.map(({ key }) => key);

describe('searching the library', () => {
  it('finds items by section number in any notation', () => {
    for (const query of ['§5.4.2', 'P5.4.2', '5.4.2', '§ 5.4.2']) {
      expect(keys(query)).toEqual(expect.arrayContaining(['scenario/figure-8-overwritten', 'bug/commits-old-term']));
      expect(keys(query)).not.toContain('scenario/first-election');
    }
    expect(keys('T6.4')).toContain('scenario/read-index');
  });

  it('ranks title matches first', () => {
    expect(keys('figure 8')[0]).toBe('scenario/figure-8-overwritten');
    expect(keys('split vote')[0]).toBe('scenario/split-vote');
  });

  it('finds bugs by violated property and by affected system', () => {
    expect(keys('Commit Rule')[0]).toBe('bug/commits-old-term');
    expect(keys('rethinkdb')).toEqual(['bug/returns-with-empty-disk']);
  });

  it('matches separate words if no item has the whole phrase', () => {
    expect(keys('returns leader old')).toContain('scenario/old-leader-returns');
  });

  it('corrects a typo if nothing matches', () => {
    expect(search('electoin').guessed).toBe(true);
    expect(keys('electoin')[0]).toBe('scenario/first-election');
  });

  it.each([
    ['split brain', 'partition-minority'],
    ['partition', 'partition-minority'],
    ['failover', 'raftos-lab'],
    ['what happens when the leader dies?', 'raftos-lab'],
    ['lost data', 'old-leader-returns'],
    ['lose data', 'old-leader-returns'],
    ['vanish', 'figure-8-overwritten'],
    ['disappear', 'figure-8-overwritten'],
    ['rollback', 'append-replaces'],
  ])('finds a scenario for the informal query “%s”', (query, run) => {
    expect(search(query).guessed).toBe(false);
    expect(keys(query).slice(0, 3)).toContain(`scenario/${run}`);
  });
});
