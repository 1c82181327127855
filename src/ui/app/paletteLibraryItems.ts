/**
 * Builds the command palette's items for opening built-in runs and lessons. The library is large, so this module is loaded after
 * the palette itself.
 */
import type { ScenarioLibraryWords } from '../../i18n/catalogue.ts';
import { librarySections } from '../features/library/librarySections.ts';
import { lessonsByKind, navigateToLesson } from '../state/lessons/lessonNavigation.ts';
import { navigateToBuiltInRun } from '../state/builtInRuns.ts';
import type { PaletteContext, PaletteItem } from './paletteItems.ts';

export function libraryPaletteItems(
  { page, asked: { find } }: Pick<PaletteContext, 'page' | 'asked'>,
  words: ScenarioLibraryWords,
): PaletteItem[] {
  return [
    ...librarySections(words)
      .flatMap(({ items }) => items)
      .map(({ key, name, texts, offered }) => ({
        id: key,
        label: find.open(name),
        also: texts.slice(1),
        run: () => void navigateToBuiltInRun(page, words, offered),
      })),
    ...Object.values(lessonsByKind)
      .flat()
      .map(({ id, name, question }) => ({
        id: `lesson/${id}`,
        label: find.lesson(name),
        also: [id, question],
        run: () => void navigateToLesson(page, id),
      })),
  ];
}
