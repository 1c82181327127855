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

/** A browser doesn't fetch a failed script again, so this asks for a reload. */
export const DOWNLOAD_FAILED_MESSAGE =
  'A part of this page couldn’t be fetched: there is no connection, the command that served it has stopped, or the site was updated. Reload the page once you’re connected.';

/** Returns an error's message for the user. For a failed download, that replaces the browser's own wording. */
export function describeError(error: unknown): string {
  const message = error instanceof Error ? error.message : String(error);
  return isChunkLoadError(error) || describesFailedImport(message) ? DOWNLOAD_FAILED_MESSAGE : message;
}

/**
 * Returns a reason that can follow a colon, for a worker that is started anew for each attempt. The event has no message if the
 * worker's own script couldn't be fetched.
 */
export function describeWorkerError({ message }: { readonly message?: string }): string {
  return message && !describesFailedImport(message)
    ? message
    : 'a part of this page couldn’t be fetched. Check your connection, or restart the command that served the page';
}
