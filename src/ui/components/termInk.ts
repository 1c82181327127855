// Provides each term's colours as CSS custom properties. Colour is never the only cue: the term's number is always shown beside
// it.
//
// Views only refer to a term by number. A single style sheet, installed by `useTermColours`, maps terms to their current colours,
// so no view has to re-render when that mapping changes.

import { type CSSProperties, useLayoutEffect } from 'react';
import type { Term } from '../../raft/types.ts';

export interface TermColours {
  /** Area. */
  readonly fill: string;
  /** Stroke on canvas, 3:1. */
  readonly line: string;
  /** Text on canvas, 4.5:1. */
  readonly ink: string;
  /** Text on `fill`, 4.5:1. */
  readonly on: string;
}

const beforeElections: TermColours = { fill: 'var(--n-4)', line: 'var(--n-5)', ink: 'var(--n-6)', on: 'var(--n-8)' };
const grey: TermColours = { fill: 'var(--n-6)', line: 'var(--n-6)', ink: 'var(--n-7)', on: 'var(--n-0)' };

/** The tokens of colour 1…7; 0 is grey. */
export function slotColours(slot: number): TermColours {
  if (slot === 0) return grey;
  return { fill: `var(--t${slot})`, line: `var(--t${slot}-line)`, ink: `var(--t${slot}-ink)`, on: `var(--t${slot}-on)` };
}

/** CSS colours of a term at the moment on show, or in a picture that has `coloured` terms of its own. */
export function termColours(term: Term, coloured?: readonly Term[]): TermColours {
  if (term < 1) return beforeElections;
  if (coloured !== undefined) return slotColours(coloured.indexOf(term) + 1);
  const of = (use: keyof TermColours): string => `var(--term-${term}-${use}, ${grey[use]})`;
  return { fill: of('fill'), line: of('line'), ink: of('ink'), on: of('on') };
}

/** The declarations that give these terms their colours, and their hatches on the stage. */
export function termDeclarations(coloured: readonly Term[]): string {
  return coloured
    .flatMap((term, i) => {
      const uses = { ...slotColours(i + 1), hatch: `url(#stage-hatch-${i + 1})`, 'fine-hatch': `url(#stage-hatch-${i + 1}-fine)` };
      return term === 0 ? [] : Object.entries(uses).map(([use, value]) => `--term-${term}-${use}:${value};`);
    })
    .join('');
}

/** A style that sets `--term-fill`, `--term-line`, `--term-ink`, `--term-on` for a subtree. */
export function termVars(term: Term, coloured?: readonly Term[]): CSSProperties {
  const { fill, line, ink, on } = termColours(term, coloured);
  return {
    '--term-fill': fill,
    '--term-line': line,
    '--term-ink': ink,
    '--term-on': on,
  } as CSSProperties;
}

/** Gives the whole page these terms' colours (see facts/colouredTerms.ts). Null: another view decides. */
export function useTermColours(coloured: readonly Term[] | null): void {
  const terms = coloured?.join(' ');
  useLayoutEffect(() => {
    if (terms === undefined) return;
    const declared = termDeclarations(terms.split(' ').map(Number));
    const sheet = new CSSStyleSheet();
    // Tokens are resolved where they're declared, so again wherever a part of the page has other tokens.
    sheet.replaceSync(`:root,[data-theme]{${declared}}@media (forced-colors:active){*{${declared}}}`);
    document.adoptedStyleSheets = [sheet];
    // Canvases read this, and watch it.
    document.documentElement.dataset['terms'] = terms;
  }, [terms]);
}
