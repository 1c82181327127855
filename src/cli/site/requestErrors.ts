/** Prevents an error in one request from crashing the server or leaking open files. */
import type { RequestListener, ServerResponse } from 'node:http';
import type { Socket } from 'node:net';
import type { Readable } from 'node:stream';

/**
 * Wraps a request listener to catch its exceptions and to manage every stream that it pipes into a response. With `pipe` alone, an error
 * in the source (such as a deleted file) would be an uncaught exception, and the source of an aborted connection would stay open until
 * the process ran out of file descriptors.
 */
export function withRequestErrorHandling(listener: RequestListener): RequestListener {
  return (request, response) => {
    const fail = (error: unknown): void => sendError(response, error);
    response.on('error', fail);
    response.on('pipe', (source: Readable) => {
      source.on('error', fail);
      closeWith(request.socket, source);
    });
    try {
      listener(request, response);
    } catch (error) {
      fail(error);
    }
  };
}

/** Open streams are tracked per connection, because a response that is queued behind another isn't notified when the connection closes. */
const openSources = new WeakMap<Socket, Set<Readable>>();

function closeWith(socket: Socket, source: Readable): void {
  const sources = openSources.get(socket) ?? new Set();
  if (!openSources.has(socket)) {
    openSources.set(socket, sources);
    socket.once('close', () => sources.forEach((each) => each.destroy()));
  }
  sources.add(source);
  source.once('close', () => sources.delete(source));
}

/** Responds with 404 or 500. If the headers are already sent, closing the connection is the only way to signal an incomplete response. */
function sendError(response: ServerResponse, error: unknown): void {
  if (response.headersSent) return void response.destroy();
  const { code = 'an internal error' } = error as NodeJS.ErrnoException;
  const isMissing = code === 'ENOENT' || code === 'ENOTDIR';
  // Remove the file's headers, which might allow this error response to be cached for a year.
  for (const name of response.getHeaderNames()) response.removeHeader(name);
  response.writeHead(isMissing ? 404 : 500, { 'Content-Type': 'text/plain; charset=utf-8', 'Cache-Control': 'no-store' });
  response.end(isMissing ? 'There is nothing at this address.' : `This file can’t be read: ${code}.`);
}
