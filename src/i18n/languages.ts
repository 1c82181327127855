/**
 * Lists the page's languages and picks one for the user. To add a language, create a folder that exports a `LanguageCatalogueLoaders`, and add a
 * line here.
 */
import type { LanguageCatalogueLoaders } from './catalogue.ts';
import { englishCatalogueLoaders } from './en/english.ts';

/** A loader for each available language, by language tag. */
export const languages: Readonly<Record<string, () => Promise<LanguageCatalogueLoaders>>> = {
  en: () => Promise.resolve(englishCatalogueLoaders),
  // A pseudo-locale generated from English. Any text that it leaves unchanged is missing from the catalogue.
  'en-XA': async () => (await import('./pseudo/pseudo.ts')).pseudoLocale,
};

/** Returns the first of the preferred languages that is available, or else English. A tag such as `fr-CA` falls back to `fr`. */
export function pickLanguage(preferredTags: readonly string[]): {
  readonly tag: string;
  readonly load: () => Promise<LanguageCatalogueLoaders>;
} {
  for (const tag of preferredTags.flatMap((preferred) => [preferred, preferred.split('-')[0] ?? preferred])) {
    const load = Object.hasOwn(languages, tag) ? languages[tag] : undefined;
    if (load !== undefined) return { tag, load };
  }
  return { tag: 'en', load: () => Promise.resolve(englishCatalogueLoaders) };
}
