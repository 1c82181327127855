/**
 * Generates the pseudo-locale `en-XA`, in which every English message is bracketed, accented and padded. It helps tests and
 * translators: text without brackets is missing from the catalogue, and text that overflows would also overflow in a longer
 * language such as German.
 */
import type { LanguageCatalogueLoaders } from '../catalogue.ts';
import { englishCatalogueLoaders } from '../en/english.ts';

const catalogues = Object.fromEntries(
  Object.entries(englishCatalogueLoaders).map(([part, load]) => [part, async () => pseudoLocalize(await load())]),
) as unknown as LanguageCatalogueLoaders;

export const pseudoLocale: LanguageCatalogueLoaders = { ...catalogues, documents: () => Promise.resolve(bracketedInPlace) };

const accents: Readonly<Record<string, string>> = {
  a: 'á',
  e: 'é',
  i: 'í',
  o: 'ó',
  u: 'ú',
  n: 'ñ',
  c: 'ç',
  s: 'š',
  A: 'Á',
  E: 'É',
  I: 'Í',
  O: 'Ó',
  U: 'Ú',
  N: 'Ñ',
  C: 'Ç',
  S: 'Š',
};
const PADDING_RATIO = 0.4;
const MAX_SHORT_TEXT_LENGTH = 38;

function bracketed(text: string): string {
  if (text.trim() === '') return text;
  // The text contains another message that is already bracketed. Use one pair of brackets for both.
  if (text.includes('⟦')) return `⟦${text.replace(/[⟦⟧]/g, '')}⟧`;
  return `⟦${accented(text)}${'·'.repeat(Math.ceil(text.length * PADDING_RATIO))}⟧`;
}

/**
 * Brackets a text of a lesson or story. The scenario format limits the length of these texts, so unless the text is short, its
 * last two characters are dropped to make room.
 */
function bracketedInPlace(text: string): string {
  return `⟦${accented(text.length > MAX_SHORT_TEXT_LENGTH ? text.slice(0, -2) : text)}⟧`;
}

/** Replaces letters with accented ones. Words that end in digits, such as the node name S1, are left alone. */
function accented(text: string): string {
  return text.replace(/[A-Za-z]+\d*/g, (word) =>
    /\d/.test(word) ? word : word.replace(/[aeioucnsAEIOUCNS]/g, (letter) => accents[letter] ?? letter),
  );
}

/** Recursively pseudo-localises every string in a catalogue, including the strings that its functions return. */
function pseudoLocalize(value: unknown): unknown {
  if (typeof value === 'string') return bracketed(value);
  if (Array.isArray(value)) return value.map(pseudoLocalize);
  if (typeof value === 'function') return (...args: unknown[]) => pseudoLocalize((value as (...all: unknown[]) => unknown)(...args));
  if (typeof value !== 'object' || value === null) return value;
  // In a `RichTextLink`, only the displayed text is changed. The reference must stay intact.
  const isReference = 'names' in value && 'text' in value;
  return Object.fromEntries(
    Object.entries(value).map(([key, inner]) => [
      key,
      isReference ? (key === 'text' && /[a-z]{3}/.test(String(inner)) ? bracketed(String(inner)) : inner) : pseudoLocalize(inner),
    ]),
  );
}
