/** The page's language: `?lang=fr` in the address, else what the browser asks for. Its parts are fetched when they are wanted. */
import { use } from 'react';
import type { LanguagePart, WordsOf } from '../../words/catalogue.ts';
import { languageFor } from '../../words/languages.ts';

let found: ReturnType<typeof languageFor> | null = null;

/** It doesn't change while the page is open. */
export function pageLanguage(): ReturnType<typeof languageFor> {
  const wished = new URLSearchParams(location.search).get('lang');
  return (found ??= languageFor(wished === null ? navigator.languages : [wished, ...navigator.languages]));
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

/** A text of a lesson or story in the page's language, if it has one. */
export const pageTranslation: typeof translation = (english) => translation(english);

/** Waits for them. */
export const useAskedWords = () => use(loadWords('asked'));
export const useLessonWords = () => use(loadWords('lesson'));
export const usePresenterWords = () => use(loadWords('presenter'));
export const useHomeworkWords = () => use(loadWords('homework'));
export const useForeignWords = () => use(loadWords('foreign'));
export const useEditorWords = () => use(loadWords('editor'));
export const useEmbedWords = () => use(loadWords('embed'));
