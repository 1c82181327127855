import { expect, test } from 'vitest';
import { createSearch } from './search.ts';

const items = [
  ['Restart S2'],
  ['Crash S2'],
  ['Crash S3'],
  ['Figure 8: overwritten', 'Scenario P5.4.2'],
  ['Start a new run'],
  ['An old leader returns', '', '', 'The network is healed.'],
  ['Rejoin without pre-vote'],
  ['Rejoin with pre-vote'],
].map((texts) => ({ texts }));
const search = createSearch(items, { fillers: ['the'], synonyms: [{ typed: ['entry vanish'], means: ['old leader', 'overwritten'] }] });
const found = (query: string) => search(query).items.map(({ texts }) => texts[0]);

test('every word but fillers must be found, in any order and case', () => {
  expect(found('s2 crash')).toEqual(['Crash S2']);
  expect(found('scenario figure 8')).toEqual(['Figure 8: overwritten']);
  expect(found('the old leader')).toEqual(['An old leader returns']);
});

test('ranks whole words above prefixes and prefixes above substrings, and keeps the order of ties', () => {
  expect(found('start')).toEqual(['Start a new run', 'Restart S2']);
  expect(found('rejoin with')[0]).toBe('Rejoin with pre-vote');
  expect(found('crash')).toEqual(['Crash S2', 'Crash S3']);
  expect(search('').items).toEqual(items);
});

test('in a long text, query words match only as a phrase', () => {
  expect(['network is healed', 'healed network'].map((query) => search(query).guessed)).toEqual([false, true]);
});

test('synonyms are found inside a question, the best first', () => {
  expect(found('Why has my entry vanished?')).toEqual(['An old leader returns', 'Figure 8: overwritten']);
});

test('without a match there are three guesses, the nearest first', () => {
  expect(found('ovrewritten')[0]).toBe('Figure 8: overwritten');
  expect(found('purple leader')[0]).toBe('An old leader returns');
  expect(search('qqqq')).toEqual({ guessed: true, items: items.slice(0, 3) });
});

test('an item’s texts are read once, and not before the first query', () => {
  let reads = 0;
  const item = {
    get texts() {
      reads += 1;
      return ['Crash S2'];
    },
  };
  const searchOne = createSearch([item], { fillers: [], synonyms: [] });
  searchOne('');
  expect(reads).toBe(0);
  for (const query of ['crash', 'carsh']) expect(searchOne(query).items).toHaveLength(1);
  expect(reads).toBe(1);
});
