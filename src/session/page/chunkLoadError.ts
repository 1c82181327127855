// Tells a failed download of the page's own code from other errors.

/** The `name` that `loadChunk` gives to its errors. */
export const CHUNK_ERROR_NAME = 'ChunkLoadError';

export function isChunkLoadError(error: unknown): boolean {
  return error instanceof Error && error.name === CHUNK_ERROR_NAME;
}

/** Recognises the text of a failed `import()` in a worker, whose errors have no such name. Each browser has its own wording. */
export function describesFailedImport(text: string): boolean {
  return /dynamically imported module|Importing a module script failed/.test(text);
}
