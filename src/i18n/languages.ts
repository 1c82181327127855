/** The languages that the page speaks. A new one is a folder that gives a `Language`, and a line here. */
import type { Language } from './catalogue.ts';
import { english } from './en/english.ts';

export const languages: Readonly<Record<string, () => Promise<Language>>> = {
  en: () => Promise.resolve(english),
  // Made from English: what it doesn't change stands outside of the room of words.
  'en-XA': async () => (await import('./pseudo/pseudo.ts')).pseudo,
};

/** The first of the wished languages that there is, such as `fr` for `fr-CA`; else English. */
export function languageFor(wishes: readonly string[]): { readonly tag: string; readonly load: () => Promise<Language> } {
  for (const tag of wishes.flatMap((wish) => [wish, wish.split('-')[0] ?? wish])) {
    const load = Object.hasOwn(languages, tag) ? languages[tag] : undefined;
    if (load !== undefined) return { tag, load };
  }
  return { tag: 'en', load: () => Promise.resolve(english) };
}
