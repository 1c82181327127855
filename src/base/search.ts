/** Finding things by the words that people type. */
import { nearest } from './nearest.ts';

export interface Searchable {
  /** Its name, then its keywords, then a summary, then everything else that it says. */
  readonly texts: readonly string[];
}

/** People who type one of `typed` are looking for what has one of `means` in its name or keywords, the best first. */
export interface Synonyms {
  readonly typed: readonly string[];
  readonly means: readonly string[];
}

export interface SearchVocabulary {
  /** Words that don't have to be found, such as articles. */
  readonly fillers: readonly string[];
  readonly synonyms: readonly Synonyms[];
}

export interface SearchHits<T> {
  readonly items: readonly T[];
  /** Nothing matches, and `items` are the nearest. */
  readonly guessed: boolean;
}

const GUESSES = 3;
/** More words than these are a pasted text. */
const WORDS_MAX = 16;
/** Lower ranks come first. Each text further down costs this much, more than any flaw of a match in the one before. */
const PER_TEXT = 10;
/** After names that have the words side by side, and before all else. */
const BY_SYNONYM = 4;
/** `log` is the beginning of “Logs” rather than a word of “Compact the log”. */
const BEGINS_NAME = 2;
const APART = 5;
/** A long text has nearly every word somewhere, so words may stand apart only in this many texts. */
const SHORT_TEXTS = 3;

/** `§ 5.3` is `5.3`, `split-brain` is two words, and `can’t` is `cant`. */
function wordsOf(text: string): string[] {
  return (
    text
      .toLowerCase()
      .replace(/['’]/g, '')
      .match(/[\p{L}\d]+(?:[./]\d+)*/gu) ?? []
  );
}

/** Reads the items once, and gives the search through them. Equally good items keep their order. */
export function searchIn<T extends Searchable>(
  items: readonly T[],
  { fillers, synonyms }: SearchVocabulary,
): (query: string) => SearchHits<T> {
  const read = items.map((item) => ({ item, texts: item.texts.map((text) => ` ${wordsOf(text).join(' ')} `) }));
  const best = (rankOf: (texts: readonly string[]) => number): T[] =>
    read
      .map(({ item, texts }) => ({ item, rank: rankOf(texts) }))
      .filter(({ rank }) => rank < Infinity)
      .sort((a, b) => a.rank - b.rank)
      .map(({ item }) => item);
  const known = [
    ...new Set([...read.flatMap(({ texts }) => texts.slice(0, SHORT_TEXTS)), ...synonyms.flatMap(({ typed }) => typed)].flatMap(wordsOf)),
  ];
  const telling = (words: readonly string[]): readonly string[] => {
    const left = words.filter((word) => !fillers.includes(word));
    return left.length === 0 ? words : left;
  };
  const matching = (words: readonly string[]): T[] => {
    const phrase = words.join(' ');
    const meant = meantBy(words, synonyms);
    return best((texts) =>
      Math.min(
        together(texts, phrase) - (texts[0]?.startsWith(` ${phrase}`) === true ? BEGINS_NAME : 0),
        apart(texts, telling(words)),
        bySynonym(texts, meant),
      ),
    );
  };
  return (query) => {
    const words = wordsOf(query).slice(0, WORDS_MAX);
    const found = words.length === 0 ? items : matching(words);
    if (found.length > 0) return { items: found, guessed: false };
    const spelt = telling(words).map((word) => nearest(word, known) ?? word);
    const guesses = new Set([...matching(spelt), ...best((texts) => -likeness(texts, spelt))]);
    return { items: [...guesses].slice(0, GUESSES), guessed: true };
  };
}

/** Whole words are best, then the beginning of a word, then its middle. */
function together(texts: readonly string[], phrase: string): number {
  const forms = [` ${phrase} `, ` ${phrase}`, phrase];
  const at = texts.findIndex((text, i) => text.includes(i < 2 ? phrase : ` ${phrase}`));
  return at < 0 ? Infinity : at * PER_TEXT + forms.findIndex((form) => texts[at]?.includes(form));
}

function apart(texts: readonly string[], words: readonly string[]): number {
  return APART + Math.max(...words.map((word) => together(texts.slice(0, SHORT_TEXTS), word)));
}

/** A typed word may have an ending: `vanished` is `vanish`. */
function meantBy(words: readonly string[], synonyms: readonly Synonyms[]): string[] {
  const isTyped = (phrase: string): boolean => wordsOf(phrase).every((stem) => words.some((word) => word.startsWith(stem)));
  return synonyms.flatMap(({ typed, means }) => (typed.some(isTyped) ? means.map((phrase) => ` ${wordsOf(phrase).join(' ')} `) : []));
}

function bySynonym([name = '', keywords = '']: readonly string[], meant: readonly string[]): number {
  const at = meant.findIndex((phrase) => name.includes(phrase) || keywords.includes(phrase));
  return at < 0 ? Infinity : BY_SYNONYM + at / meant.length;
}

/** Each word that is there counts, the more the higher up. Letters in common with the name decide the rest. */
function likeness(texts: readonly string[], words: readonly string[]): number {
  const shared = (word: string): number =>
    Array.from({ length: word.length - 2 }, (_, i) => word.slice(i, i + 3)).filter((letters) => texts[0]?.includes(letters)).length;
  return words.reduce((sum, word) => sum + PER_TEXT / (PER_TEXT + together(texts, word)) + shared(word) / (word.length * PER_TEXT), 0);
}
