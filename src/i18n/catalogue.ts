/**
 * What a language has to say. English is written first, so its catalogue is the
 * shape: another language is an object that `satisfies Language`, and the compiler
 * names what it lacks. A language comes in parts, since most of its sentences
 * are about what has happened, and at first nothing has. Lessons bring theirs.
 */
import type { english } from './en/english.ts';

/** The parts of a language, each fetched when it is wanted. */
export type Language = typeof english;
export type LanguagePart = keyof Language;
export type WordsOf<Part extends LanguagePart> = Awaited<ReturnType<Language[Part]>>;

export type FirstWords = WordsOf<'first'>;
export type Words = FirstWords & WordsOf<'later'>;
export type LibraryWords = FirstWords & WordsOf<'library'>;
export type LessonWords = WordsOf<'teaching'>['lesson'];
export type PresenterWords = WordsOf<'teaching'>['presenter'];
export type HomeworkWords = WordsOf<'teaching'>['homework'];
export type NoticeWords = WordsOf<'notices'>;
export type AskedWords = WordsOf<'asked'>;
export type ForeignWords = WordsOf<'foreign'>;
