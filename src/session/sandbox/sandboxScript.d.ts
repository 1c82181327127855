/** Made while the page is built: tools/sandbox.mjs. */
declare module 'virtual:sandboxScript' {
  /** src/sandboxWorker.ts with all that it imports. */
  export const sandboxScript: string;
}
