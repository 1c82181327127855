/** Finds UI text that doesn't come from the message modules, using the pseudo-language `en-XA`, which puts every message in brackets. */
import type { Page } from 'playwright/test';

/**
 * Returns the distinct texts, accessible names, tooltips and placeholders outside the pseudo-language's brackets, in document
 * order. Numbers, node names and text that matches `isData` are ignored.
 */
export async function findUntranslatedTexts(page: Page, isData: RegExp): Promise<string[]> {
  const texts = await page.evaluate(() => {
    const found: string[] = [];
    const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_ELEMENT | NodeFilter.SHOW_TEXT);
    for (let node = walker.nextNode(); node !== null; node = walker.nextNode()) {
      if (node instanceof Text) {
        const parent = node.parentElement;
        if (parent !== null && !['SCRIPT', 'STYLE', 'NOSCRIPT'].includes(parent.tagName)) found.push(node.data);
      } else if (node instanceof Element) {
        for (const name of ['aria-label', 'aria-description', 'aria-valuetext', 'aria-roledescription', 'title', 'placeholder', 'alt']) {
          const value = node.getAttribute(name);
          if (value !== null) found.push(value);
        }
      }
    }
    return found;
  });
  const outside = texts
    .map((text) => text.replace(/⟦[^⟧]*(?:⟧|…$)/g, ' ').trim())
    .filter((text) => /\p{L}{2}/u.test(text.replace(/\bS\d+\b/g, '')) && !isData.test(text));
  return [...new Set(outside)];
}
