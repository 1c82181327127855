import { expect, test } from 'vitest';
import { createSearch } from '../../base/search.ts';
import type { PageController } from '../../session/contract/page.ts';
import { englishWords } from '../../i18n/en/en.ts';
import { libraryPaletteItems } from './paletteLibraryItems.ts';

test('every synonym leads to a run, a lesson or an action that exists', () => {
  const named = libraryPaletteItems({ page: {} as PageController, asked: englishWords }, englishWords).map(({ label, also }) => ({
    texts: [label, also?.[0] ?? ''],
  }));
  const names = [...Object.values(englishWords.actions.names), englishWords.find.properties.label, englishWords.find.teach.label];
  const diskActions = Object.values(englishWords.stageMenus.menu.disk).filter((each) => typeof each === 'string');
  const all = [...named, ...[...names, ...diskActions].map((name) => ({ texts: [name] }))];
  const isLost = (meant: string) => createSearch(all, { fillers: [], synonyms: [{ typed: ['qq'], means: [meant] }] })('qq').guessed;
  expect(englishWords.find.vocabulary.synonyms.flatMap(({ means }) => means).filter(isLost)).toEqual([]);
});

test.each([
  ['course', 'course'],
  ['ask with numbers', 'numbers'],
  ['hunt', 'hunt'],
  ['bug zoo', 'open'],
  ['side by side', 'open'],
  ['send', 'client'],
  ['slice', 'slice'],
  ['newest', 'end'],
  ['heal all', 'heal'],
  ['cut the network', 'partition'],
  ['pause node', 'pause'],
])('the earlier name “%s” finds the action %s first', (typed, action) => {
  const actions = Object.entries(englishWords.actions.names).map(([id, name]) => ({ id, texts: [name] }));
  const { items, guessed } = createSearch(actions, englishWords.find.vocabulary)(typed);
  expect([items[0]?.id, guessed]).toEqual([action, false]);
});

test.each([
  ...['university', 'course', 'class', 'lecture', 'lecturer', 'teach', 'teacher', 'slides', 'students', 'quiz'].map((typed) => [
    typed,
    'teach',
  ]),
  ...['assignment', 'grading'].map((typed) => [typed, 'homework']),
])('a lecturer who types “%s” finds %s among the first three results', (typed = '', wanted) => {
  const { find, actions } = englishWords;
  const names = Object.entries({ ...actions.names, teach: `${find.teach.label}: ${find.teach.detail}` });
  const { items, guessed } = createSearch(
    names.map(([id, name]) => ({ id, texts: name.split(': ') })),
    find.vocabulary,
  )(typed);
  expect(guessed ? [] : items.slice(0, 3).map(({ id }) => id)).toContain(wanted);
});
