/**
 * Finds the first of many phrases in a text, as Wu and Manber do: the last three characters of a window say how far it can move on.
 * Every line of a log is searched, and a regular expression of a hundred alternatives stops at each of its characters.
 */
const GRAM = 3;

const gramAt = (text: string, last: number): number =>
  ((text.charCodeAt(last - 2) << 10) ^ (text.charCodeAt(last - 1) << 5) ^ text.charCodeAt(last)) & 0x7fff;

type PhraseSearch = (text: string) => string | undefined;

/** The window is as wide as the shortest phrase. So the few that are shorter than this narrow it only for texts that have one. */
const WIDE = 13;

/** @param phrases of three characters or more */
export function phraseFinder(phrases: readonly string[]): PhraseSearch {
  const short = phrases.filter(({ length }) => length < WIDE);
  const hasShort = new RegExp(short.map((phrase) => phrase.replaceAll(/[^\w ]/g, String.raw`\$&`)).join('|'));
  const [narrow, wide] = [windowSearch(phrases), windowSearch(phrases.filter(({ length }) => length >= WIDE))];
  return (text) => (hasShort.test(text) ? narrow(text) : wide(text));
}

function windowSearch(phrases: readonly string[]): PhraseSearch {
  const width = Math.min(...phrases.map(({ length }) => length));
  const shifts = new Uint8Array(0x8000).fill(width - GRAM + 1);
  const byGram = new Map<number, string[]>();
  for (const phrase of phrases) {
    for (let last = GRAM - 1; last < width; last += 1) {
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
