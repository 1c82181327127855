// Tells a failed download of the page's own code from other errors.

/** The `name` that `loadChunk` gives to its errors. */
export const CHUNK_ERROR_NAME = 'ChunkLoadError';

export function isChunkLoadError(error: unknown): boolean {
  return error instanceof Error && error.name === CHUNK_ERROR_NAME;
}
