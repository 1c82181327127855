// Chooses the page's language and loads its message catalogues ("words") on demand. The language comes from the URL (`?lang=fr`),
// or else from the browser's preferences.

import { createContext, type ReactNode, use, useContext } from 'react';
import type {
  FirstRenderWords,
  CatalogueChunkName,
  ScenarioLibraryWords,
  CoreUiWords,
  InspectionWords,
  CatalogueChunkWords,
} from '../../i18n/catalogue.ts';
import { pickLanguage } from '../../i18n/languages.ts';

let found: ReturnType<typeof pickLanguage> | null = null;

/** Returns the page's language, which stays the same until the page is reloaded. */
export function pageLanguage(): ReturnType<typeof pickLanguage> {
  const requested = new URLSearchParams(location.search).get('lang');
  return (found ??= pickLanguage(requested === null ? navigator.languages : [requested, ...navigator.languages]));
}

const fetched = new Map<CatalogueChunkName, Promise<unknown>>();

/** Loads one catalogue of UI texts. The result is cached, and a failed load is retried on the next call. */
export function loadWords<Part extends CatalogueChunkName>(part: Part): Promise<CatalogueChunkWords<Part>> {
  let loading = fetched.get(part);
  if (loading === undefined) {
    loading = pageLanguage()
      .load()
      .then<unknown>((language) => language[part]());
    fetched.set(part, loading);
    loading.catch(() => fetched.delete(part));
  }
  return loading as Promise<CatalogueChunkWords<Part>>;
}

let translation: CatalogueChunkWords<'documents'> = (english) => english;

/**
 * Loads the translations of lessons and narrated runs. It runs before anything is opened, so that `translateToPageLanguage` can
 * be synchronous. English needs no download.
 */
export async function loadTranslation(): Promise<void> {
  translation = await loadWords('documents');
}

/**
 * Translates a text of a lesson, narrated run, Raft rule, invariant or known bug into the page's language. Falls back to the
 * English text.
 */
export const translateToPageLanguage = (english: string): string => translation(english) ?? english;

/**
 * Returns the UI texts for dialogs and other components that open on demand. Like the hooks below, it suspends until those texts
 * have loaded.
 */
export const useLazyDialogWords = () => use(loadWords('asked'));
export const useNarrationWords = () => use(loadWords('narration'));
export const useNoticeWords = () => use(loadWords('notices'));
export const useLessonWords = () => use(loadWords('teaching')).lesson;
export const usePresenterWords = () => use(loadWords('teaching')).presenter;
export const useHomeworkWords = () => use(loadWords('teaching')).homework;
export const useImportedLogWords = () => use(loadWords('foreign'));
export const useExperimentWords = () => use(loadWords('numbers'));
export const useEditorWords = () => use(loadWords('editor'));
export const useWriteRaftWords = () => use(loadWords('write'));

/** Provides the initial message catalogue to every component. */
const WordsContext = createContext<FirstRenderWords | null>(null);

export function WordsProvider({ words, children }: { words: FirstRenderWords; children: ReactNode }) {
  return <WordsContext value={words}>{children}</WordsContext>;
}

/** Returns the UI texts that are loaded with the page, and so are available from the first paint. */
export function useWords(): FirstRenderWords {
  const words = useContext(WordsContext);
  if (words === null) throw new Error('useWords is called outside of a WordsProvider');
  return words;
}

/**
 * Returns the UI texts that load at startup together with those that load later. It suspends until the latter have loaded, so
 * only lazily loaded components may call it.
 */
export function useAllWords(): CoreUiWords {
  return use(loadAllWords(useWords()));
}

/** Like `useAllWords`, and adds the texts of the inspector and of *Why?*. */
export function useInspectionWords(): InspectionWords {
  return use(loadInspectionWords(useWords()));
}

/** Like `useAllWords`, and adds the texts of the library of runs. */
export function useLibraryWords(): ScenarioLibraryWords {
  return use(loadLibraryWords(useWords()));
}

export const loadAllWords = memoizeLoad(async (first): Promise<CoreUiWords> => ({ ...first, ...(await loadWords('later')) }));
const loadInspectionWords = memoizeLoad((first) => loadAllWordsWith(first, 'inspection'));
const loadLibraryWords = memoizeLoad((first) => loadAllWordsWith(first, 'library'));

async function loadAllWordsWith<Part extends 'inspection' | 'library'>(first: FirstRenderWords, part: Part) {
  const [general, added] = await Promise.all([loadAllWords(first), loadWords(part)]);
  return Object.assign({}, general, added);
}

/** Memoises `load` for each catalogue. A failed load is retried on the next call. */
function memoizeLoad<T>(load: (first: FirstRenderWords) => Promise<T>): (first: FirstRenderWords) => Promise<T> {
  const known = new WeakMap<FirstRenderWords, Promise<T>>();
  return (first) => {
    const loading = known.get(first) ?? load(first);
    known.set(first, loading);
    loading.catch(() => known.delete(first));
    return loading;
  };
}

/** Prefetches the UI texts that are loaded lazily, so that no component has to wait for them. */
export function preloadWords(first: FirstRenderWords): void {
  for (const loading of [loadInspectionWords(first), loadWords('notices'), loadWords('asked')]) loading.catch(() => undefined);
}
