/**
 * Defines the types of the message catalogue. They are derived from the English catalogue, so a translation is an object that
 * `satisfies Language`, and the compiler reports every message that it lacks.
 *
 * A language is split into parts that are loaded separately, because most messages describe events and aren't needed for the
 * first render.
 */
import type { english } from './en/english.ts';

/** A language, as one async loader for each part of its catalogue. */
export type Language = typeof english;
/** The name of a separately loaded part of the catalogue, such as `'first'` or `'editor'`. */
export type LanguagePart = keyof Language;
/** The messages in one part of the catalogue, once it has loaded. */
export type WordsOf<Part extends LanguagePart> = Awaited<ReturnType<Language[Part]>>;

/** The messages that are needed for the first render. */
export type FirstWords = WordsOf<'first'>;
/** The messages for the first render, plus those that describe and explain events. */
export type Words = FirstWords & WordsOf<'later'>;
export type LibraryWords = FirstWords & WordsOf<'library'>;
export type LessonWords = WordsOf<'teaching'>['lesson'];
export type PresenterWords = WordsOf<'teaching'>['presenter'];
export type HomeworkWords = WordsOf<'teaching'>['homework'];
export type NoticeWords = WordsOf<'notices'>;
/** The messages of dialogs and panels that are loaded only when the user opens one. */
export type OnDemandWords = WordsOf<'asked'>;
/** The messages of the views of imported logs. */
export type ImportedLogWords = WordsOf<'foreign'>;
