/** Makes user-supplied text safe to store in XML, such as an SVG file or the metadata of an image. */

/** Matches control characters, lone surrogates and the non-characters U+FFFE and U+FFFF. */
const INVALID_XML_CHARS = /[\p{Cc}\p{Cs}\uFFFE\uFFFF]/gu;

/** Replaces control characters and other characters that XML can't hold with U+FFFD. Doesn't escape `<` or `&`. */
export function replaceInvalidXmlChars(text: string): string {
  return text.replace(INVALID_XML_CHARS, '\uFFFD');
}
