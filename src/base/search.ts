/**
 * A small ranked text search with synonyms and spelling correction.
 *
 * Each item has a list of texts in order of importance, and each match gets a rank, where lower is better. A match in an earlier
 * text beats one in a later text. Within a text, whole words beat prefixes, which beat matches in the middle of a word. For the
 * query `log`, an item named "Logs" comes first, then "Compact the log", then an item that only has "log" as a keyword. If
 * nothing matches, the search corrects the spelling of the query and returns the few most similar items.
 */
import { nearest } from './nearest.ts';

export interface Searchable {
  /** The item's texts in order of importance: name, keywords, summary, then everything else. */
  readonly texts: readonly string[];
}

/** A synonym rule: a query that contains one of `typed` also finds items with one of `means` in their name or keywords, in that order. */
export interface Synonyms {
  readonly typed: readonly string[];
  readonly means: readonly string[];
}

export interface SearchVocabulary {
  /** Stop words, such as articles, which an item doesn't have to contain. */
  readonly fillers: readonly string[];
  readonly synonyms: readonly Synonyms[];
}

export interface SearchHits<T> {
  readonly items: readonly T[];
  /** True if nothing matched, in which case `items` holds the most similar items. */
  readonly guessed: boolean;
}

const GUESSES = 3;
/** Words beyond this number are ignored, since such a query is probably pasted text. */
const WORDS_MAX = 16;
/** The rank penalty for each position in `texts`. Larger than any penalty for an imperfect match within one text. */
const PER_TEXT = 10;
/** The rank of a synonym match: after names that contain the query as a phrase, and before everything else. */
const BY_SYNONYM = 4;
/** The bonus for a name that starts with the query, so that `log` finds “Logs” before “Compact the log”. */
const BEGINS_NAME = 2;
const APART = 5;
/** Query words may match separately only in the first few texts, because a long text contains almost every word somewhere. */
const SHORT_TEXTS = 3;

/** Splits text into lower-case words: `§ 5.3` gives `5.3`, `split-brain` gives two words, and `can’t` gives `cant`. */
function wordsOf(text: string): string[] {
  return (
    text
      .toLowerCase()
      .replace(/['’]/g, '')
      .match(/[\p{L}\d]+(?:[./]\d+)*/gu) ?? []
  );
}

/** Indexes `items` once and returns a function that searches them. Items of equal rank keep their original order. */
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

/** Ranks the first text that contains `phrase`: whole words are best, then a prefix, then a substring. Infinity if none does. */
function together(texts: readonly string[], phrase: string): number {
  const forms = [` ${phrase} `, ` ${phrase}`, phrase];
  const at = texts.findIndex((text, i) => text.includes(i < 2 ? phrase : ` ${phrase}`));
  return at < 0 ? Infinity : at * PER_TEXT + forms.findIndex((form) => texts[at]?.includes(form));
}

function apart(texts: readonly string[], words: readonly string[]): number {
  return APART + Math.max(...words.map((word) => together(texts.slice(0, SHORT_TEXTS), word)));
}

/** Returns the phrases that the synonym rules add to a query. Query words match by prefix, so `vanished` triggers `vanish`. */
function meantBy(words: readonly string[], synonyms: readonly Synonyms[]): string[] {
  const isTyped = (phrase: string): boolean => wordsOf(phrase).every((stem) => words.some((word) => word.startsWith(stem)));
  return synonyms.flatMap(({ typed, means }) => (typed.some(isTyped) ? means.map((phrase) => ` ${wordsOf(phrase).join(' ')} `) : []));
}

function bySynonym([name = '', keywords = '']: readonly string[], meant: readonly string[]): number {
  const at = meant.findIndex((phrase) => name.includes(phrase) || keywords.includes(phrase));
  return at < 0 ? Infinity : BY_SYNONYM + at / meant.length;
}

/**
 * Scores an item for the fallback results: each query word found counts, more so in earlier texts. Trigrams shared with the name
 * break ties.
 */
function likeness(texts: readonly string[], words: readonly string[]): number {
  const shared = (word: string): number =>
    Array.from({ length: word.length - 2 }, (_, i) => word.slice(i, i + 3)).filter((letters) => texts[0]?.includes(letters)).length;
  return words.reduce((sum, word) => sum + PER_TEXT / (PER_TEXT + together(texts, word)) + shared(word) / (word.length * PER_TEXT), 0);
}
