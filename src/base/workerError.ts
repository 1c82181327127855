/** Explains why a Web Worker failed. */

/** What Chromium, Firefox and WebKit say when `import()` can't fetch a script. The error has no code of its own. */
const FAILED_IMPORT = /dynamically imported module|Importing a module script failed/;

/** Returns a reason that can follow a colon. The event has no message if the worker's own script couldn't be fetched. */
export function describeWorkerError({ message }: { readonly message?: string }): string {
  return message && !FAILED_IMPORT.test(message)
    ? message
    : 'a part of this page couldn’t be fetched. Check your connection, or restart the command that served the page';
}
