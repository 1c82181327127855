import type { Translation } from '../../scenarios/translation.ts';

/** English, in the parts in which the page fetches it. */
export const english = {
  /** From the first picture on. */
  first: async () => (await import('./first.ts')).first,
  /** Once something has happened. */
  later: async () => (await import('./later.ts')).later,
  /** What the page tells of things that were done, or couldn't be. */
  notices: async () => (await import('./noticeWords.ts')).notices,
  /** Only when somebody asks. */
  asked: async () => (await import('./asked.ts')).asked,
  library: async () => (await import('./libraryWords.ts')).inLibrary,
  /** Around the lessons' own texts, in front of a class, and of homework. */
  teaching: async () => (await import('./teachingWords.ts')).teaching,
  /** The texts of lessons, stories, rules, invariants and bugs, which are written in English. */
  documents: () => Promise.resolve<Translation>((text) => text),
  /** Of other systems' logs. */
  foreign: async () => (await import('./foreignWords.ts')).foreign,
  /** Around somebody's own code. */
  editor: async () => (await import('./editorWords.ts')).editor,
  /** The tests of that code. */
  ownTests: async () => (await import('./ownTests.ts')).ownTests,
  /** Ask with numbers. */
  numbers: async () => (await import('./numbersWords.ts')).numbers,
  hunt: async () => (await import('./huntWords.ts')).hunting,
  /** The course in which it is written. */
  write: async () => (await import('./writeWords.ts')).write,
};
