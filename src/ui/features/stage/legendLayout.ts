/** Measures the page to lay out the help overlay, so that it works with every layout. */
import { pointerPositionIn } from '../../state/highlights.ts';
import { type Box, boxAround, boxesOverlap, type Point } from '../../viz/geometry.ts';
import { type Callout, NUMBER_CALLOUT, placeCallouts } from '../../viz/labels/callouts.ts';
import { type HelpSymbol, helpSymbols } from './helpSymbols.ts';

export interface LegendLayout {
  readonly callouts: readonly Callout<HelpSymbol>[];
  /** On a phone the callouts are numbers, and their descriptions are listed in this area, over the text column. */
  readonly list: Box | null;
}

const MAX_TEXT_CALLOUTS = 8;

/** Returns false if an ancestor clips the element's centre, as the side panel does to log rows that are scrolled away. */
function isInScrollView(element: Element): boolean {
  const box = element.getBoundingClientRect();
  const [x, y] = [box.left + box.width / 2, box.top + box.height / 2];
  for (let parent = element.parentElement; parent !== null; parent = parent.parentElement) {
    if (getComputedStyle(parent).overflow === 'visible') continue;
    const { left, top, right, bottom } = parent.getBoundingClientRect();
    if (x < left || x > right || y < top || y > bottom) return false;
  }
  return true;
}

/** Finds the symbols on screen and places their callouts, in the coordinates of `sheet`. */
export function measureLegend(sheet: HTMLElement, isPhone: boolean): LegendLayout {
  const boxes = (selector: string, keep: (element: Element) => boolean = () => true): Box[] =>
    [...document.querySelectorAll(selector)].filter(keep).flatMap((element) => {
      const { left, top, right, bottom } = element.getBoundingClientRect();
      const from = pointerPositionIn(sheet, { clientX: left, clientY: top });
      const to = pointerPositionIn(sheet, { clientX: right, clientY: bottom });
      return right === 0 ? [] : [{ left: from.x, top: from.y, right: to.x, bottom: to.y }];
    });
  const messages = boxes('[data-focus=message]');
  // A line that ends on a message would seem to name the message, and not the link under it.
  const isFree = (point: Point): boolean => !messages.some((message) => boxesOverlap(message, boxAround(point, 1)));
  const found = helpSymbols
    .map(([mark, selector, across]) => ({
      mark,
      at: boxes(selector, isInScrollView)
        .slice(-10)
        .map(({ left, top, right, bottom }) => ({ x: left + across * (right - left), y: (top + bottom) / 2 }))
        .filter((point) => mark !== 'link' || isFree(point)),
    }))
    .filter(({ at }) => at.length > 0);
  const page = { left: 4, top: 48, right: sheet.clientWidth - 4, bottom: sheet.clientHeight - 4 };
  const marks = [...boxes('[data-focus=node]'), ...messages];
  const rest = boxes('[data-link], [role=grid], [role=table], [data-mark=time], [data-part=time] canvas, svg text, h2, p, label, button');
  const [list] = isPhone ? boxes('[data-part=column]') : [];
  if (list === undefined) return { callouts: placeCallouts(found.slice(0, MAX_TEXT_CALLOUTS), { page, marks, rest }), list: null };
  // A node's box includes its label and the empty space beside it, which has room for a number.
  const shapes = boxes('[data-mark=disc], [data-focus=node] text, [data-asks] :is(rect, text), [data-lane-heads] button');
  return { callouts: placeCallouts(found, { page, marks: [...shapes, ...messages, list], rest }, NUMBER_CALLOUT), list };
}
