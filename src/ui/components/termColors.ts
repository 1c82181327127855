// Provides each term's colours as CSS custom properties. Colour is never the only cue: the term's number is always shown beside
// it.
//
// Views only refer to a term by number. A single style sheet, installed by `useTermColors`, maps terms to their current colours,
// so no view has to re-render when that mapping changes.

import { type CSSProperties, useLayoutEffect } from 'react';
import type { Term } from '../../raft/types.ts';

/** The four CSS colours used to draw something that belongs to a term. */
export interface TermColors {
  /** The colour of filled areas. */
  readonly fill: string;
  /** The colour of lines, with a contrast of 3:1 against the page background. */
  readonly line: string;
  /** The colour of text, with a contrast of 4.5:1 against the page background. */
  readonly ink: string;
  /** The colour of text on top of `fill`, with a contrast of 4.5:1. */
  readonly on: string;
}

const beforeElections: TermColors = { fill: 'var(--n-4)', line: 'var(--n-5)', ink: 'var(--n-6)', on: 'var(--n-8)' };
const grey: TermColors = { fill: 'var(--n-6)', line: 'var(--n-6)', ink: 'var(--n-7)', on: 'var(--n-0)' };

/** Returns the CSS colours of one of the seven palette slots (1 to 7). Slot 0 is grey. */
export function termPaletteSlotColors(slot: number): TermColors {
  if (slot === 0) return grey;
  return { fill: `var(--t${slot})`, line: `var(--t${slot}-line)`, ink: `var(--t${slot}-ink)`, on: `var(--t${slot}-on)` };
}

/**
 * Returns a term's CSS colours. By default they follow the page's current assignment of colours to terms. A drawing that has its
 * own assignment passes `coloredTerms`, the term in each palette slot.
 */
export function termColors(term: Term, coloredTerms?: readonly Term[]): TermColors {
  if (term < 1) return beforeElections;
  if (coloredTerms !== undefined) return termPaletteSlotColors(coloredTerms.indexOf(term) + 1);
  const of = (use: keyof TermColors): string => `var(--term-${term}-${use}, ${grey[use]})`;
  return { fill: of('fill'), line: of('line'), ink: of('ink'), on: of('on') };
}

/**
 * Returns the CSS declarations that define the colours and hatch patterns of the given terms. `coloredTerms` lists the term in
 * each palette slot, with 0 for an unused slot.
 */
export function termColorDeclarations(coloredTerms: readonly Term[]): string {
  return coloredTerms
    .flatMap((term, i) => {
      const uses = {
        ...termPaletteSlotColors(i + 1),
        hatch: `url(#stage-hatch-${i + 1})`,
        'fine-hatch': `url(#stage-hatch-${i + 1}-fine)`,
      };
      return term === 0 ? [] : Object.entries(uses).map(([use, value]) => `--term-${term}-${use}:${value};`);
    })
    .join('');
}

/**
 * Returns an inline style that sets `--term-fill`, `--term-line`, `--term-ink` and `--term-on` to a term's colours, for an
 * element and its descendants.
 */
export function termColorVars(term: Term, coloredTerms?: readonly Term[]): CSSProperties {
  const { fill, line, ink, on } = termColors(term, coloredTerms);
  return {
    '--term-fill': fill,
    '--term-line': line,
    '--term-ink': ink,
    '--term-on': on,
  } as CSSProperties;
}

let sheet: CSSStyleSheet | undefined;

/**
 * Installs the style sheet that assigns colours to these terms for the whole page (see facts/termColorSlots.ts). Pass null to
 * leave the assignment to another component.
 */
export function useTermColors(coloredTerms: readonly Term[] | null): void {
  const terms = coloredTerms?.join(' ');
  useLayoutEffect(() => {
    if (terms === undefined) return;
    const declared = termColorDeclarations(terms.split(' ').map(Number));
    sheet ??= new CSSStyleSheet();
    // A var() is resolved where it is declared, so the declarations are repeated wherever the palette differs: in themed subtrees
    // and under forced colours.
    sheet.replaceSync(`:root,[data-theme]{${declared}}@media (forced-colors:active){*{${declared}}}`);
    // Browser extensions add the user’s styles to the same list.
    if (!document.adoptedStyleSheets.includes(sheet)) document.adoptedStyleSheets.push(sheet);
    // Canvas drawings read this attribute, and redraw when it changes.
    document.documentElement.dataset['terms'] = terms;
  }, [terms]);
}
