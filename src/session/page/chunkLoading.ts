// Downloads the parts of the page that are loaded on demand. The build routes every `import()` through `loadChunk`: see
// tools/chunkLoading.mjs.

import { CHUNK_ERROR_NAME } from '../../base/downloadError.ts';

/**
 * Imports a chunk, and requests the scripts and style sheets that it needs at the same time. The browser alone would discover
 * them one level of imports per round trip. Resolves once the style sheets apply.
 * @param dependencies their URLs, relative to `importerUrl`
 */
export async function loadChunk<T>(importChunk: () => Promise<T>, dependencies: readonly string[] = [], importerUrl = ''): Promise<T> {
  const downloads = dependencies
    .map((path) => new URL(path, importerUrl).href)
    // Don't use `<link rel="modulepreload">`: WebKit remembers a failed preload even after a reload (WebKit bug 270357).
    .map((url) => (url.endsWith('.css') ? loadStyleSheet(url) : import(/* @vite-ignore */ url)));
  try {
    const [chunk] = await Promise.all([importChunk(), ...downloads]);
    return chunk;
  } catch (error) {
    if (error instanceof Error) error.name = CHUNK_ERROR_NAME;
    throw error;
  }
}

/** The style sheets that `loadStyleSheet` has added, by URL. The value is null if the download failed. */
const styleSheets = new Map<string, Promise<unknown> | null>();

/** Adds a style sheet to the document unless it is there. One that failed is requested again, in the same place of the cascade. */
function loadStyleSheet(href: string): Promise<unknown> | undefined {
  const loading = styleSheets.get(href);
  const existing = [...document.querySelectorAll('link')].find((link) => link.href === href);
  if (existing !== undefined && loading !== null) return loading;
  const link = Object.assign(document.createElement('link'), { rel: 'stylesheet', crossOrigin: '', href });
  const loaded = new Promise((resolve, reject) => {
    link.onload = resolve;
    link.onerror = () => {
      styleSheets.set(href, null);
      reject(new Error(`Failed to fetch the style sheet ${href}`));
    };
  });
  styleSheets.set(href, loaded);
  if (existing === undefined) document.head.append(link);
  else existing.replaceWith(link);
  return loaded;
}
