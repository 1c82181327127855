/** Searches a line for any of many fixed phrases at once. */

/** The number of characters that the phrase search hashes at a time. */
const GRAM_LENGTH = 3;

const gramAt = (text: string, last: number): number =>
  ((text.charCodeAt(last - 2) << 10) ^ (text.charCodeAt(last - 1) << 5) ^ text.charCodeAt(last)) & 0x7fff;

type PhraseSearch = (text: string) => string | undefined;

/**
 * The window can only be as wide as the shortest phrase. The few phrases shorter than this are therefore searched for only in
 * texts that contain one, so that most texts get a wide window.
 */
const WIDE_WINDOW = 13;

/**
 * Returns a function that finds the first of `phrases` in a text. Each phrase must have at least three characters.
 *
 * The search uses the Wu-Manber algorithm: a window slides along the text, and its last three characters determine how far it can
 * skip. If they occur in no phrase, it skips nearly its whole width. This matters because every log line is searched, and a
 * regular expression with a hundred alternatives would have to stop at each character.
 */
export function createPhraseFinder(phrases: readonly string[]): PhraseSearch {
  const short = phrases.filter(({ length }) => length < WIDE_WINDOW);
  const hasShort = new RegExp(short.map((phrase) => phrase.replaceAll(/[^\w ]/g, String.raw`\$&`)).join('|'));
  const [narrow, wide] = [windowSearch(phrases), windowSearch(phrases.filter(({ length }) => length >= WIDE_WINDOW))];
  return (text) => (hasShort.test(text) ? narrow(text) : wide(text));
}

function windowSearch(phrases: readonly string[]): PhraseSearch {
  const width = Math.min(...phrases.map(({ length }) => length));
  const shifts = new Uint8Array(0x8000).fill(width - GRAM_LENGTH + 1);
  const byGram = new Map<number, string[]>();
  for (const phrase of phrases) {
    for (let last = GRAM_LENGTH - 1; last < width; last += 1) {
      const gram = gramAt(phrase, last);
      shifts[gram] = Math.min(shifts[gram] ?? 0, width - 1 - last);
      if (last === width - 1) byGram.set(gram, [...(byGram.get(gram) ?? []), phrase]);
    }
  }
  return (text) => {
    for (let last = width - 1; last < text.length;) {
      const gram = gramAt(text, last);
      const shift = shifts[gram] ?? 0;
      const from = last - width + 1;
      if (shift === 0)
        for (const phrase of byGram.get(gram) ?? [])
          if (
            text.charCodeAt(Math.min(text.length, from + phrase.length) - 1) === phrase.charCodeAt(phrase.length - 1) &&
            text.startsWith(phrase, from)
          )
            return phrase;
      last += shift || 1;
    }
    return undefined;
  };
}
