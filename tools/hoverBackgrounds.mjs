// Limits hover backgrounds to devices with a mouse. A touch screen keeps `:hover` on the last element that was tapped, which then
// looks selected. Other hover styles stay, because some of them reveal a control on the first tap.

/** A browser that reports no pointer at all keeps the backgrounds. */
const NOT_TOUCH_ONLY = 'not all and (any-hover: none) and (pointer: coarse)';

/** @type {import('postcss').Plugin} */
export const hoverBackgroundsNeedMouse = {
  postcssPlugin: 'hover-backgrounds-need-mouse',
  Once(root, { atRule }) {
    root.walkRules(/:hover/, (rule) => {
      if (!rule.some((node) => node.type === 'decl' && node.prop.startsWith('background'))) return;
      const hovered = rule.selectors.filter((selector) => selector.includes(':hover'));
      const others = rule.selectors.filter((selector) => !hovered.includes(selector));
      rule.before(atRule({ name: 'media', params: NOT_TOUCH_ONLY }).append(rule.clone({ selectors: hovered })));
      if (others.length > 0) rule.selectors = others;
      else rule.remove();
    });
  },
};
