// The page's language: `?lang=fr` in the address, else what the browser asks for. Its parts are fetched when they are wanted.

import { createContext, type ReactNode, use, useContext } from 'react';
import type { FirstWords, LanguagePart, LibraryWords, Words, WordsOf } from '../../i18n/catalogue.ts';
import { pickLanguage } from '../../i18n/languages.ts';

let found: ReturnType<typeof pickLanguage> | null = null;

/** It doesn't change while the page is open. */
export function pageLanguage(): ReturnType<typeof pickLanguage> {
  const wished = new URLSearchParams(location.search).get('lang');
  return (found ??= pickLanguage(wished === null ? navigator.languages : [wished, ...navigator.languages]));
}

const fetched = new Map<LanguagePart, Promise<unknown>>();

/** Fetched once; what can't be fetched now is asked for again. */
export function loadWords<Part extends LanguagePart>(part: Part): Promise<WordsOf<Part>> {
  let coming = fetched.get(part);
  if (coming === undefined) {
    coming = pageLanguage()
      .load()
      .then<unknown>((language) => language[part]());
    fetched.set(part, coming);
    coming.catch(() => fetched.delete(part));
  }
  return coming as Promise<WordsOf<Part>>;
}

let translation: WordsOf<'documents'> = (english) => english;

/** Comes before anything is opened, so that lists of lessons and stories needn't wait. English fetches nothing. */
export async function loadTranslation(): Promise<void> {
  translation = await loadWords('documents');
}

/** A text of a lesson, a story, a rule, an invariant or a bug in the page's language; in English where that has none. */
export const pageTranslation = (english: string): string => translation(english) ?? english;

/** Waits for them. */
export const useAskedWords = () => use(loadWords('asked'));
export const useNoticeWords = () => use(loadWords('notices'));
export const useLessonWords = () => use(loadWords('teaching')).lesson;
export const usePresenterWords = () => use(loadWords('teaching')).presenter;
export const useHomeworkWords = () => use(loadWords('teaching')).homework;
export const useForeignWords = () => use(loadWords('foreign'));
export const useNumbersWords = () => use(loadWords('numbers'));
export const useEditorWords = () => use(loadWords('editor'));
export const useWriteWords = () => use(loadWords('write'));

/** A part of the page that was wanted and could not be fetched. */
const NAME = 'MissingPart';

/** From now on such an error is known by its name. */
export function nameMissingParts(): void {
  window.addEventListener('vite:preloadError', ({ payload }) => {
    payload.name = NAME;
  });
}

export function isMissingPart(error: unknown): boolean {
  return error instanceof Error && error.name === NAME;
}

// Hands the page's language to every feature.

const WordsContext = createContext<FirstWords | null>(null);

export function WordsProvider({ words, children }: { words: FirstWords; children: ReactNode }) {
  return <WordsContext value={words}>{children}</WordsContext>;
}

/** What the page's language says from the first picture on. */
export function useWords(): FirstWords {
  const words = useContext(WordsContext);
  if (words === null) throw new Error('useWords is called outside of a WordsProvider');
  return words;
}

/** All of it. Waits for the part that comes later, so that only what comes later itself may ask for it. */
export function useAllWords(): Words {
  return use(wholeOf(useWords()));
}

/** With what is said in the library, which waits for it. */
export function useLibraryWords(): LibraryWords {
  return use(libraryOf(useWords()));
}

const wholeOf = once(async (first): Promise<Words> => ({ ...first, ...(await loadWords('later')) }));
const libraryOf = once(async (first): Promise<LibraryWords> => ({ ...first, ...(await loadWords('library')) }));

/** Fetched once; what can't be fetched now is asked for again. */
function once<T>(load: (first: FirstWords) => Promise<T>): (first: FirstWords) => Promise<T> {
  const known = new WeakMap<FirstWords, Promise<T>>();
  return (first) => {
    const coming = known.get(first) ?? load(first);
    known.set(first, coming);
    coming.catch(() => known.delete(first));
    return coming;
  };
}

/** Fetches what comes later before anybody waits for it. */
export function preloadWords(first: FirstWords): void {
  for (const coming of [wholeOf(first), loadWords('notices'), loadWords('asked')]) coming.catch(() => undefined);
}
