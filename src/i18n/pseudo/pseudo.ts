/**
 * A language for tests and for whoever prepares a translation: every sentence of English comes out bracketed, accented and longer. What a
 * reader sees without brackets is in no catalogue, and what no longer fits has no room for German.
 */
import type { Language } from '../catalogue.ts';
import { english } from '../en/english.ts';

const catalogues = Object.fromEntries(
  Object.entries(english).map(([part, load]) => [part, async () => spoken(await load())]),
) as unknown as Language;

export const pseudo: Language = { ...catalogues, documents: () => Promise.resolve(bracketedInPlace) };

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
const LONGER_BY = 0.4;
const SHORT_TEXT = 38;

function bracketed(text: string): string {
  if (text.trim() === '') return text;
  // A sentence around another: one pair of brackets for both.
  if (text.includes('⟦')) return `⟦${text.replace(/[⟦⟧]/g, '')}⟧`;
  return `⟦${accented(text)}${'·'.repeat(Math.ceil(text.length * LONGER_BY))}⟧`;
}

/** The scenario format limits a story's texts, so in all but short ones the brackets take the place of two characters. */
function bracketedInPlace(text: string): string {
  return `⟦${accented(text.length > SHORT_TEXT ? text.slice(0, -2) : text)}⟧`;
}

/** Names such as S1 stay: letters beside a digit are left alone. */
function accented(text: string): string {
  return text.replace(/[A-Za-z]+\d*/g, (word) =>
    /\d/.test(word) ? word : word.replace(/[aeioucnsAEIOUCNS]/g, (letter) => accents[letter] ?? letter),
  );
}

/** Texts in whatever a catalogue holds, and in whatever its functions give. */
function spoken(value: unknown): unknown {
  if (typeof value === 'string') return bracketed(value);
  if (Array.isArray(value)) return value.map(spoken);
  if (typeof value === 'function') return (...args: unknown[]) => spoken((value as (...all: unknown[]) => unknown)(...args));
  if (typeof value !== 'object' || value === null) return value;
  // A piece of a sentence that names something: only its words are told.
  const isPiece = 'names' in value && 'text' in value;
  return Object.fromEntries(
    Object.entries(value).map(([key, inner]) => [
      key,
      isPiece ? (key === 'text' && /[a-z]{3}/.test(String(inner)) ? bracketed(String(inner)) : inner) : spoken(inner),
    ]),
  );
}
