/**
 * Tracks the keyboard focus and restores it when the focused element is removed.
 *
 * When a focused menu, dialog, panel or button disappears, browsers move the focus to the body, and a keyboard user loses their
 * place. This module keeps a history of focused elements and returns the focus to the latest one that is still visible. For
 * example, closing a dialog focuses the button that opened it. It also records whether each element was reached by keyboard or by
 * pointer, which decides whether it gets a focus ring and whether Space activates it.
 */
type Focusable = HTMLElement | SVGElement;

interface FocusTarget {
  readonly element: Focusable;
  /** True if the element was focused by keyboard, false if by pointer. */
  readonly byKey: boolean;
}

/** Popups. Their contents aren't recorded in the focus history. */
const POPUP_SELECTOR = '[role=dialog],[role=menu],[role=listbox]';
const FIELD_SELECTOR = 'input,textarea,select';
const MAX_HISTORY = 20;

/** Recently focused elements, newest last. Null marks a point at which nothing had the focus. */
let focusHistory: (FocusTarget | null)[] = [];
let current: FocusTarget | null = null;
/** True while `focusWithoutRing` is moving the focus. */
let isFocusingWithoutRing = false;

/** Starts tracking and restoring the focus. Returns a function that stops it. */
export function watchFocus(): () => void {
  const stop = new AbortController();
  document.addEventListener('focusout', ({ target, relatedTarget }) => relatedTarget === null && onFocusOut(target), {
    signal: stop.signal,
  });
  // These two listeners must run before React's handlers of the same events.
  document.addEventListener('focusin', ({ target }) => onFocusIn(target), { signal: stop.signal, capture: true });
  document.addEventListener('focusout', onFocusMove, { signal: stop.signal, capture: true });
  const observer = new MutationObserver(restore);
  observer.observe(document.body, { childList: true, subtree: true });
  return () => {
    stop.abort();
    observer.disconnect();
  };
}

/** Returns true if `element` has the focus and got it by keyboard, not by pointer. */
export function wasFocusedByKeyboard(element: Element): boolean {
  return current?.element === element && current.byKey && document.activeElement === element;
}

/** Focuses an element as if it had been clicked: it gets no focus ring, and the page's shortcuts keep working. */
export function focusWithoutRing(element: Focusable): void {
  isFocusingWithoutRing = true;
  element.focus({ preventScroll: true, focusVisible: false });
  isFocusingWithoutRing = false;
}

/** Returns whether `element` is in a menu, dialog or popover. A menu or popover closes when the focus leaves it. */
export function isInPopup(element: Element | null): boolean {
  return element !== null && element.closest(POPUP_SELECTOR) !== null;
}

/** Cancels a popup's own automatic focus handling, because this module takes care of it. */
export function preventAutoFocus(event: Event): void {
  event.preventDefault();
}

/**
 * Records a newly focused element. `:focus-visible` must be read now: browsers apply it to the focused element as soon as any key
 * is pressed, so during a key press it no longer tells how the focus got there.
 */
function onFocusIn(target: EventTarget | null): void {
  if (!isFocusable(target)) return;
  current = { element: target, byKey: !isFocusingWithoutRing && target.matches(':focus-visible') };
  const surface = target.closest(POPUP_SELECTOR);
  // A clicked menu button passes the focus straight to its menu, so record the button explicitly.
  const opener = surface === null ? null : document.querySelector(`[aria-controls="${CSS.escape(surface.id)}"]`);
  if (surface === null) remember(current);
  else if (isFocusable(opener) && focusHistory.at(-1)?.element !== opener) remember({ element: opener, byKey: false });
}

/**
 * Handles the focus leaving an element that is still visible, as after a click on the background. There is then nothing to restore.
 * An element that was hidden, by another mode or while a dialog loads, stays in the history.
 */
function onFocusOut(target: EventTarget | null): void {
  queueMicrotask(() => {
    if (isFocusable(target) && target.checkVisibility() && isNothingFocused() && current?.element === target) {
      current = null;
      remember(null);
    }
  });
}

/** Nothing has the focus while it moves to another element. A field that disappears on blur must not count as lost in that moment. */
function onFocusMove({ relatedTarget }: FocusEvent): void {
  if (current !== null && isFocusable(relatedTarget)) current = { ...current, element: relatedTarget };
}

function remember(place: FocusTarget | null): void {
  focusHistory = [...focusHistory.slice(1 - MAX_HISTORY), place];
}

function restore(): void {
  const lost = current;
  if (lost?.element.isConnected !== false || !isNothingFocused()) return;
  returnFocus();
  if (!lost.byKey || !isNothingFocused()) return;
  // Another mode has replaced every earlier element. Its text is the place to go on from, and may still be loading.
  current = lost;
  const heading = [...document.querySelectorAll<HTMLElement>('[data-part=column] h2')].find((each) => each.checkVisibility());
  heading?.setAttribute('tabindex', '-1');
  heading?.focus({ preventScroll: true });
}

/** Focuses the latest element in the history that is visible, and outside `leaving`. */
export function returnFocus(leaving?: Element): void {
  current = null;
  for (let last = focusHistory.at(-1); last !== undefined && last !== null; last = focusHistory.at(-1)) {
    const { byKey } = last;
    // Focusing a tab selects it, so take the one that is selected now. An element with an ID may have been rendered anew.
    const element =
      last.element.closest('[role=tablist]')?.querySelector<HTMLElement>('[aria-selected=true]') ??
      document.getElementById(last.element.id) ??
      last.element;
    // Skip text fields that were focused by pointer: they would bring up a phone's keyboard and swallow the page's shortcuts.
    if (!leaving?.contains(element) && element.checkVisibility() && (byKey || !element.matches(FIELD_SELECTOR))) {
      if (byKey) element.focus({ preventScroll: true });
      else focusWithoutRing(element);
      return;
    }
    focusHistory.pop();
  }
}

function isNothingFocused(): boolean {
  return document.activeElement === null || document.activeElement === document.body;
}

function isFocusable(target: unknown): target is Focusable {
  return target instanceof HTMLElement || target instanceof SVGElement;
}
