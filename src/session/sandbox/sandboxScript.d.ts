/** Declares the virtual module that holds the sandbox worker's script. tools/sandbox.mjs generates it during the build. */
declare module 'virtual:sandboxScript' {
  /** The source of src/sandboxWorker.ts, bundled with all its imports. */
  export const sandboxScript: string;
}
