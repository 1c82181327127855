/**
 * A small ranked text search with synonyms and spelling correction.
 *
 * Each item has a list of texts in order of importance, and each match gets a rank, where lower is better. A match in an earlier
 * text beats one in a later text. Within a text, whole words beat prefixes, which beat matches in the middle of a word. For the
 * query `log`, an item named "Logs" comes first, then "Compact the log", then an item that only has "log" as a keyword. If
 * nothing matches, the search corrects the spelling of the query and returns the few most similar items.
 */
import { findClosestSpelling } from './spelling.ts';

export interface SearchableItem {
  /** The item's texts in order of importance: name, keywords, summary, then everything else. */
  readonly texts: readonly string[];
}

/** A synonym rule: a query that contains one of `typed` also finds items with one of `means` in their name or keywords, in that order. */
export interface SynonymRule {
  readonly typed: readonly string[];
  readonly means: readonly string[];
  /** Puts these items before the names that contain the query, unless they start with it. */
  readonly ranksFirst?: true;
}

export interface StopWordsAndSynonyms {
  /** Stop words, such as articles, which an item doesn't have to contain. */
  readonly fillers: readonly string[];
  readonly synonyms: readonly SynonymRule[];
}

export interface SearchHits<T> {
  readonly items: readonly T[];
  /** True if nothing matched, in which case `items` holds the most similar items. */
  readonly guessed: boolean;
}

const MAX_GUESSES = 3;
/** Words beyond this number are ignored, since such a query is probably pasted text. */
const MAX_QUERY_WORDS = 16;
/** The rank penalty for each position in `texts`. Larger than any penalty for an imperfect match within one text. */
const PENALTY_PER_TEXT = 10;
/** The rank of a synonym match: after names that contain the query as a phrase, and before everything else. */
const SYNONYM_RANK = 4;
/** The rank of a match by a rule with `ranksFirst`. */
const FIRST_SYNONYM_RANK = -1;
/** The bonus for a name that starts with the query, so that `log` finds “Logs” before “Compact the log”. */
const NAME_PREFIX_BONUS = 2;
const SCATTERED_WORDS_PENALTY = 5;
/** Query words may match separately only in the first few texts, because a long text contains almost every word somewhere. */
const SHORT_TEXT_COUNT = 3;

/** Splits text into lower-case words: `§ 5.3` gives `5.3`, `split-brain` gives two words, and `can’t` gives `cant`. */
function splitIntoWords(text: string): string[] {
  return (
    text
      .toLowerCase()
      .replace(/['’]/g, '')
      .match(/[\p{L}\d]+(?:[./]\d+)*/gu) ?? []
  );
}

/**
 * Returns a function that searches `items`. Items of equal rank keep their original order. They are indexed on the first query, so a
 * list that has a search field opens no slower for it.
 */
export function createSearch<T extends SearchableItem>(
  items: readonly T[],
  { fillers, synonyms }: StopWordsAndSynonyms,
): (query: string) => SearchHits<T> {
  let index: { item: T; texts: string[] }[] | undefined;
  const indexed = () => (index ??= items.map((item) => ({ item, texts: item.texts.map((text) => ` ${splitIntoWords(text).join(' ')} `) })));
  const best = (rankOf: (texts: readonly string[]) => number): T[] =>
    indexed()
      .map(({ item, texts }) => ({ item, rank: rankOf(texts) }))
      .filter(({ rank }) => rank < Infinity)
      .sort((a, b) => a.rank - b.rank)
      .map(({ item }) => item);
  let known: string[] | undefined;
  const knownWords = () =>
    (known ??= [
      ...new Set(
        [...indexed().flatMap(({ texts }) => texts.slice(0, SHORT_TEXT_COUNT)), ...synonyms.flatMap(({ typed }) => typed)].flatMap(
          splitIntoWords,
        ),
      ),
    ]);
  const withoutStopWords = (words: readonly string[]): readonly string[] => {
    const left = words.filter((word) => !fillers.includes(word));
    return left.length === 0 ? words : left;
  };
  const matching = (words: readonly string[]): T[] => {
    const phrase = words.join(' ');
    const synonymPhrases = expandSynonyms(words, synonyms);
    const firstPhrases = expandSynonyms(
      words,
      synonyms.filter(({ ranksFirst }) => ranksFirst),
    );
    return best((texts) =>
      Math.min(
        phraseRank(texts, phrase) - (texts[0]?.startsWith(` ${phrase}`) === true ? NAME_PREFIX_BONUS : 0),
        scatteredWordsRank(texts, withoutStopWords(words)),
        SYNONYM_RANK + synonymRank(texts, synonymPhrases),
        FIRST_SYNONYM_RANK + synonymRank(texts, firstPhrases),
      ),
    );
  };
  return (query) => {
    const words = splitIntoWords(query).slice(0, MAX_QUERY_WORDS);
    const found = words.length === 0 ? items : matching(words);
    if (found.length > 0) return { items: found, guessed: false };
    const corrected = withoutStopWords(words).map((word) => findClosestSpelling(word, knownWords()) ?? word);
    const guesses = new Set([...matching(corrected), ...best((texts) => -similarity(texts, corrected))]);
    return { items: [...guesses].slice(0, MAX_GUESSES), guessed: true };
  };
}

/** Ranks the first text that contains `phrase`: whole words are best, then a prefix, then a substring. Infinity if none does. */
function phraseRank(texts: readonly string[], phrase: string): number {
  const forms = [` ${phrase} `, ` ${phrase}`, phrase];
  const at = texts.findIndex((text, i) => text.includes(i < 2 ? phrase : ` ${phrase}`));
  return at < 0 ? Infinity : at * PENALTY_PER_TEXT + forms.findIndex((form) => texts[at]?.includes(form));
}

function scatteredWordsRank(texts: readonly string[], words: readonly string[]): number {
  return SCATTERED_WORDS_PENALTY + Math.max(...words.map((word) => phraseRank(texts.slice(0, SHORT_TEXT_COUNT), word)));
}

/** Returns the phrases that the synonym rules add to a query. Query words match by prefix, so `vanished` triggers `vanish`. */
function expandSynonyms(words: readonly string[], synonyms: readonly SynonymRule[]): string[] {
  const isTyped = (phrase: string): boolean => splitIntoWords(phrase).every((stem) => words.some((word) => word.startsWith(stem)));
  return synonyms.flatMap(({ typed, means }) =>
    typed.some(isTyped) ? means.map((phrase) => ` ${splitIntoWords(phrase).join(' ')} `) : [],
  );
}

function synonymRank([name = '', keywords = '']: readonly string[], synonymPhrases: readonly string[]): number {
  const at = synonymPhrases.findIndex((phrase) => name.includes(phrase) || keywords.includes(phrase));
  return at < 0 ? Infinity : at / synonymPhrases.length;
}

/**
 * Scores an item for the fallback results: each query word found counts, more so in earlier texts. Trigrams shared with the name
 * break ties.
 */
function similarity(texts: readonly string[], words: readonly string[]): number {
  const shared = (word: string): number =>
    Array.from({ length: word.length - 2 }, (_, i) => word.slice(i, i + 3)).filter((letters) => texts[0]?.includes(letters)).length;
  return words.reduce(
    (sum, word) => sum + PENALTY_PER_TEXT / (PENALTY_PER_TEXT + phraseRank(texts, word)) + shared(word) / (word.length * PENALTY_PER_TEXT),
    0,
  );
}
