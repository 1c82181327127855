// Shortens a text without splitting a surrogate pair.

/** Shortens a text to at most `maxLength` characters, ending in an ellipsis if anything was cut. */
export function truncateText(text: string, maxLength = 48): string {
  const letters = Array.from(text.slice(0, 2 * maxLength + 1));
  return letters.length <= maxLength ? text : `${letters.slice(0, maxLength - 1).join('')}…`;
}
