/** Explains why a Web Worker failed. */

import { describesFailedImport } from './downloadError.ts';

/**
 * Returns a reason that can follow a colon, for a worker that is started anew for each attempt. The event has no message if the
 * worker's own script couldn't be fetched.
 */
export function describeWorkerError({ message }: { readonly message?: string }): string {
  return message && !describesFailedImport(message)
    ? message
    : 'a part of this page couldn’t be fetched. Check your connection, or restart the command that served the page';
}
