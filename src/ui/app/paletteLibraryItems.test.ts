import { expect, test } from 'vitest';
import { createSearch } from '../../base/search.ts';
import type { PageController } from '../../session/contract/page.ts';
import { englishWords } from '../../i18n/en/en.ts';
import { libraryPaletteItems } from './paletteLibraryItems.ts';

test('every synonym leads to a run, a lesson or an action that exists', () => {
  const named = libraryPaletteItems({ page: {} as PageController, asked: englishWords }, englishWords).map(({ label, also }) => ({
    texts: [label, also?.[0] ?? ''],
  }));
  const all = [...named, ...Object.values(englishWords.actions.names).map((name) => ({ texts: [name] }))];
  const isLost = (meant: string) => createSearch(all, { fillers: [], synonyms: [{ typed: ['qq'], means: [meant] }] })('qq').guessed;
  expect(englishWords.find.vocabulary.synonyms.flatMap(({ means }) => means).filter(isLost)).toEqual([]);
});
