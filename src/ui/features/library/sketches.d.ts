/** Made while the page is built: tools/sitePlugins.mjs. */
declare module 'virtual:sketches' {
  /** By the keys of ui/state/offered.ts. */
  export const sketches: Readonly<Record<string, import('../../../session/facts/sketch.ts').SketchedRun>>;
}
