/**
 * Defines the types of the message catalogue. They are derived from the English catalogue, so a translation is an object that
 * `satisfies Language`, and the compiler reports every message that it lacks.
 *
 * A language is split into parts that are loaded separately, because most messages describe events and aren't needed for the
 * first render.
 */
import type { englishCatalogueLoaders } from './en/english.ts';

/** A language, as one async loader for each part of its catalogue. */
export type LanguageCatalogueLoaders = typeof englishCatalogueLoaders;
/** The name of a separately loaded part of the catalogue, such as `'first'` or `'editor'`. */
export type CatalogueChunkName = keyof LanguageCatalogueLoaders;
/** The messages in one part of the catalogue, once it has loaded. */
export type CatalogueChunkWords<Part extends CatalogueChunkName> = Awaited<ReturnType<LanguageCatalogueLoaders[Part]>>;

/** The messages that are needed for the first render. */
export type FirstWords = CatalogueChunkWords<'first'>;
/** The messages for the first render, plus those that describe and explain events. */
export type CoreUiWords = FirstWords & CatalogueChunkWords<'later'>;
export type LibraryWords = FirstWords & CatalogueChunkWords<'library'>;
export type LessonWords = CatalogueChunkWords<'teaching'>['lesson'];
export type PresenterWords = CatalogueChunkWords<'teaching'>['presenter'];
export type HomeworkWords = CatalogueChunkWords<'teaching'>['homework'];
export type NoticeWords = CatalogueChunkWords<'notices'>;
/** The messages of dialogs and panels that are loaded only when the user opens one. */
export type OnDemandWords = CatalogueChunkWords<'asked'>;
/** The messages of the views of imported logs. */
export type ImportedLogWords = CatalogueChunkWords<'foreign'>;
