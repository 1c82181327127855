// Leaves scrolling and the keyboard to the page around an embed. The listeners capture on the window, so they run before the panels' own.

import { dragThreshold } from '../../state/pointerDrag.ts';
import { wheelPanPx } from '../../state/wheel.ts';

const FIRST = { capture: true, passive: true };
/** The strip and the timeline's axis, which seek as soon as they are pressed. Embed.module.css has the same selector. */
const SCRUBBER = ':has(> [role=slider])';

/** Keeps the embed from taking the input with which a reader moves through `host`. */
export function shareInputWithHost(host: Window): void {
  addEventListener('wheel', hideVerticalWheel, FIRST);
  delayTouchScrubbing();
  // A drag ends without a click, and a click's handler may focus its element.
  addEventListener('mouseup', (event) => giveFocusBack(host, event), FIRST);
  addEventListener('click', (event) => giveFocusBack(host, event));
}

/** The timeline would zoom instead of letting the host page scroll. It still does with Ctrl, which includes a pinch on a trackpad. */
function hideVerticalWheel(event: WheelEvent): void {
  if (!event.ctrlKey && wheelPanPx(event) === null) event.stopPropagation();
}

/** Holds back a finger's or pen's press on a scrubber until it lifts or goes sideways, so that scrolling past doesn't seek. */
function delayTouchScrubbing(): void {
  let press: PointerEvent | null = null;
  const hold = (event: PointerEvent): void => {
    if (!event.isTrusted || !event.isPrimary) return;
    press = event.pointerType !== 'mouse' && isWithin(event, SCRUBBER) ? event : null;
    press?.stopPropagation();
    // A finger is captured by the handle that it presses. Losing that capture later would end the scrubbing.
    if (press?.target instanceof Element) press.target.releasePointerCapture(press.pointerId);
  };
  const decide = ({ type, pointerId, screenX, screenY }: PointerEvent): void => {
    if (press?.pointerId !== pointerId) return;
    const isSideways = Math.abs(screenX - press.screenX) >= Math.max(dragThreshold(press), Math.abs(screenY - press.screenY));
    if (type === 'pointermove' && !isSideways) return;
    if (type !== 'pointercancel') press.target?.dispatchEvent(new PointerEvent('pointerdown', press));
    press = null;
  };
  addEventListener('pointerdown', hold, FIRST);
  for (const type of ['pointermove', 'pointerup', 'pointercancel'] as const) addEventListener(type, decide, FIRST);
}

/**
 * Returns the focus to the host page, so that the arrow keys keep turning its slides. Clicks by keyboard or screen reader have a
 * `detail` of 0 and keep the focus here.
 */
function giveFocusBack(host: Window, event: MouseEvent): void {
  // Selected text needs the focus to be copied. A press on a control or drawing can leave an earlier selection in place.
  const isSelecting = getSelection()?.isCollapsed === false && !isWithin(event, 'button, footer, [role=img], [role=group]');
  if (event.detail > 0 && !isSelecting) host.focus();
}

function isWithin({ target }: Event, selector: string): boolean {
  return target instanceof Element && target.closest(selector) !== null;
}
