/** Declares the virtual module that holds the previews of the built-in runs. tools/sitePlugins.mjs generates it at build time. */
declare module 'virtual:sketches' {
  /** The preview of each built-in run, by the keys defined in ui/state/builtInRuns.ts. */
  export const sketches: Readonly<Record<string, import('../../../session/facts/thumbnail.ts').RunPreview>>;
}
