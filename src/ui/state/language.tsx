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

/** The loads that a component has waited for. They aren't retried, or the component would wait for ever instead of showing the error. */
const rendered = new WeakSet<Promise<unknown>>();

function useLoaded<T>(loading: Promise<T>): T {
  rendered.add(loading);
  return use(loading);
}

/** Loads one catalogue of UI texts. The result is cached. A failed load is retried on the next call, unless a component has waited for it. */
export function loadWords<Part extends CatalogueChunkName>(part: Part): Promise<CatalogueChunkWords<Part>> {
  const cached = fetched.get(part);
  if (cached !== undefined) return cached as Promise<CatalogueChunkWords<Part>>;
  const loading = pageLanguage()
    .load()
    .then<unknown>((language) => language[part]());
  fetched.set(part, loading);
  loading.catch(() => rendered.has(loading) || fetched.delete(part));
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

/** Returns one catalogue of UI texts. It suspends until they have loaded, and throws if that fails. */
export function useCatalogue<Part extends CatalogueChunkName>(part: Part): CatalogueChunkWords<Part> {
  return useLoaded(loadWords(part));
}

/** Returns the UI texts for dialogs and other components that open on demand. */
export const useLazyDialogWords = () => useCatalogue('asked');
export const useNarrationWords = () => useCatalogue('narration');
export const useNoticeWords = () => useCatalogue('notices');
export const useLessonWords = () => useCatalogue('teaching').lesson;
export const usePresenterWords = () => useCatalogue('teaching').presenter;
export const useHomeworkWords = () => useCatalogue('teaching').homework;
export const useImportedLogWords = () => useCatalogue('foreign');
export const useExperimentWords = () => useCatalogue('numbers');
export const useEditorWords = () => useCatalogue('editor');
export const useWriteRaftWords = () => useCatalogue('write');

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
  return useLoaded(loadAllWords(useWords()));
}

/** Like `useAllWords`, and adds the texts of the inspector and of *Why?*. */
export function useInspectionWords(): InspectionWords {
  return useLoaded(loadInspectionWords(useWords()));
}

/** Like `useAllWords`, and adds the texts of the library of runs. */
export function useLibraryWords(): ScenarioLibraryWords {
  return useLoaded(loadLibraryWords(useWords()));
}

export const loadAllWords = memoizeLoad(async (first): Promise<CoreUiWords> => ({ ...first, ...(await loadWords('later')) }));
const loadInspectionWords = memoizeLoad((first) => loadAllWordsWith(first, 'inspection'));
const loadLibraryWords = memoizeLoad((first) => loadAllWordsWith(first, 'library'));

async function loadAllWordsWith<Part extends 'inspection' | 'library'>(first: FirstRenderWords, part: Part) {
  const [general, added] = await Promise.all([loadAllWords(first), loadWords(part)]);
  return Object.assign({}, general, added);
}

/** Memoises `load` for each catalogue. A failed load is retried as in `loadWords`. */
function memoizeLoad<T>(load: (first: FirstRenderWords) => Promise<T>): (first: FirstRenderWords) => Promise<T> {
  const known = new WeakMap<FirstRenderWords, Promise<T>>();
  return (first) => {
    const loading = known.get(first) ?? load(first);
    known.set(first, loading);
    loading.catch(() => rendered.has(loading) || known.delete(first));
    return loading;
  };
}

/** Prefetches the UI texts that are loaded lazily, so that no component has to wait for them. */
export function preloadWords(first: FirstRenderWords): void {
  for (const loading of [loadInspectionWords(first), loadWords('notices'), loadWords('asked')]) loading.catch(() => undefined);
}
