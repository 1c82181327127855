// Reads numbers as people type them. A phone's number pad has only the decimal separator of its language.

/** Converts full-width digits and decimal commas, and removes commas that separate thousands: `1,5` gives `1.5`, and `1,500` gives `1500`. */
export function normalizeTypedNumbers(text: string): string {
  return text
    .normalize('NFKC')
    .trim()
    .replace(/(?<=[1-9]\d*),(?=\d{3}(?!\d))/g, '')
    .replaceAll(',', '.');
}
