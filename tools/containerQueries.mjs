// Converts the lengths in container queries from px to rem, so that src/ui/state/zoomPolyfill.ts can scale all of them at once.

/** The font size of `:root` in src/ui/styles/base.css, in px. */
const ROOT_FONT_SIZE = 16;

/** A PostCSS plugin. */
export const containerQueriesInRem = {
  postcssPlugin: 'container-queries-in-rem',
  AtRule: {
    /** @param {{ params: string }} rule */
    container(rule) {
      rule.params = rule.params.replaceAll(/([\d.]+)px/g, (_, px) => `${Number(px) / ROOT_FONT_SIZE}rem`);
    },
  },
};
