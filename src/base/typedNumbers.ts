// Reads numbers as people type them. A phone's number pad has only the decimal separator of its language.

/** Only these are normalized, or `10³` would become `103`. */
const FULL_WIDTH = /[\uff01-\uff5e]/g;

/** Converts full-width digits and decimal commas, and removes commas that separate thousands: `1,5` gives `1.5`, and `1,500` gives `1500`. */
export function normalizeTypedNumbers(text: string): string {
  return text
    .replace(FULL_WIDTH, (character) => character.normalize('NFKC'))
    .trim()
    .replace(/(?<=[1-9]\d*),(?=\d{3}(?!\d))/g, '')
    .replaceAll(',', '.');
}
