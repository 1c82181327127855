/** Tells a failed download of the page's own code from other errors, and says what to do about it. */

/** The `name` that `loadChunk` gives to its errors. */
export const CHUNK_ERROR_NAME = 'ChunkLoadError';

export function isChunkLoadError(error: unknown): boolean {
  return error instanceof Error && error.name === CHUNK_ERROR_NAME;
}

/** Recognises what Chromium, Firefox and WebKit say when `import()` can't fetch a script. In a worker, the error has no name of its own. */
export function describesFailedImport(text: string): boolean {
  return /dynamically imported module|Importing a module script failed/.test(text);
}

/** Not every browser fetches a failed script again, and an updated site has other scripts, so this asks for a reload. */
export const DOWNLOAD_FAILED_MESSAGE =
  'A part of this page couldn’t be fetched: there is no connection, the command that served it has stopped, or the site was updated. Reconnect or restart the command, then reload.';

/** Returns an error's message for the user. For a failed download, that replaces the browser's own wording. */
export function describeError(error: unknown): string {
  const message = error instanceof Error ? error.message : String(error);
  return isChunkLoadError(error) || describesFailedImport(message) ? DOWNLOAD_FAILED_MESSAGE : message;
}
