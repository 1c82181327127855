// Estimates the width of text, and truncates text to fit a width. Widths are estimated from character classes, in ems, without
// measuring a font. The estimates are slightly wider than any of the page's fonts.

const MONOSPACE_WIDTH_EM = 0.61;
const widthClasses: readonly (readonly [RegExp, number])[] = [
  [/[ijl.,:;|!’'()[\]]/, 0.29],
  [/[frt /-]/, 0.36],
  [/[mwMW%@…]/, 0.92],
  [/[A-Z]/, 0.71],
];
const DEFAULT_WIDTH_EM = 0.575;
const BOLD_FACTOR = 1.06;

/** The font properties that affect the estimated width of text. `strong` is bold, and `data` is the monospaced font. */
export interface FontSpec {
  /** The font size in px. */
  readonly size: number;
  readonly strong?: boolean;
  readonly data?: boolean;
}

/** Estimates the width of `text` in px without measuring it, erring on the wide side. */
export function estimateTextWidth(text: string, { size, strong = false, data = false }: FontSpec): number {
  const ems = data
    ? text.length * MONOSPACE_WIDTH_EM
    : Array.from(text).reduce((sum, letter) => sum + letterWidth(letter), 0) * (strong ? BOLD_FACTOR : 1);
  return ems * size;
}

function letterWidth(letter: string): number {
  // Characters of other scripts can be a full em wide.
  if (letter > '\u02ff' && letter !== '’' && letter !== '…' && letter !== '←') return 1;
  return widthClasses.find(([these]) => these.test(letter))?.[1] ?? DEFAULT_WIDTH_EM;
}

/** Truncates `text` with an ellipsis at the end, so that it fits into `width` px. */
export function truncateToWidth(text: string, width: number, font: FontSpec): string {
  if (estimateTextWidth(text, font) <= width) return text;
  const letters = Array.from(text);
  while (letters.length > 1 && estimateTextWidth(`${letters.join('')}…`, font) > width) letters.pop();
  return `${letters.join('').trimEnd()}…`;
}

/** Truncates a name with an ellipsis in the middle, so that it fits into `width` px. Related names usually differ at their ends. */
export function truncateMiddleToWidth(name: string, width: number, font: FontSpec): string {
  if (estimateTextWidth(name, font) <= width) return name;
  const letters = Array.from(name);
  for (let kept = letters.length - 1; kept > 2; kept -= 1) {
    const short = `${letters.slice(0, Math.floor(kept / 2)).join('')}…${letters.slice(-Math.ceil(kept / 2)).join('')}`;
    if (estimateTextWidth(short, font) <= width) return short;
  }
  return `…${letters.slice(-2).join('')}`;
}
