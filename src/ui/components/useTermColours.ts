import { useLayoutEffect } from 'react';
import type { Term } from '../../raft/types.ts';
import { termDeclarations } from './term.ts';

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
