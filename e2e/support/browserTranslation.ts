/** Imitates how a browser's translator edits a page (facebook/react#11538). The words stay English, so that locators still work. */
import type { Page } from './test.ts';

/** Runs in the page. Merges adjacent text nodes, and replaces each with a `font` element, now and whenever text appears. */
function keepTranslating(): void {
  const translate = (): void => {
    for (const element of document.body?.querySelectorAll(':not(font, script, style, textarea, option, svg *)') ?? []) {
      const texts = () => [...element.childNodes].filter((child) => child instanceof Text);
      if (!(element as HTMLElement).translate || texts().length === 0) continue;
      element.normalize();
      for (const text of texts()) {
        element.insertBefore(Object.assign(document.createElement('font'), { textContent: text.data }), text);
        element.removeChild(text);
      }
    }
  };
  new MutationObserver(translate).observe(document, { childList: true, subtree: true });
}

/** Translates every document that `page` opens, from an isolated world as Chrome does. Works in Chromium only. */
export async function imitateBrowserTranslation(page: Page): Promise<void> {
  const session = await page.context().newCDPSession(page);
  await session.send('Page.enable');
  await session.send('Page.addScriptToEvaluateOnNewDocument', { source: `(${String(keepTranslating)})()`, worldName: 'translator' });
}
