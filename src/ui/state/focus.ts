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
const SURFACES = '[role=dialog],[role=menu],[role=listbox]';
const TYPED = 'input,textarea,select';
const KEPT = 20;

/** Recently focused elements, newest last. Null marks a point at which nothing had the focus. */
let trail: (FocusTarget | null)[] = [];
let now: FocusTarget | null = null;
/** True while `focusWithoutRing` is moving the focus. */
let unseen = false;

/** Starts tracking and restoring the focus. Returns a function that stops it. */
export function watchFocus(): () => void {
  const stop = new AbortController();
  document.addEventListener('focusin', ({ target }) => arrived(target), { signal: stop.signal });
  document.addEventListener('focusout', ({ target, relatedTarget }) => relatedTarget === null && left(target), { signal: stop.signal });
  const observer = new MutationObserver(restore);
  observer.observe(document.body, { childList: true, subtree: true });
  return () => {
    stop.abort();
    observer.disconnect();
  };
}

/** Returns true if `element` has the focus and got it by keyboard, not by pointer. */
export function reachedByKeyboard(element: Element): boolean {
  return now?.element === element && now.byKey && document.activeElement === element;
}

/** Focuses an element as if it had been clicked: it gets no focus ring, and the page's shortcuts keep working. */
export function focusUnseen(element: Focusable): void {
  unseen = true;
  element.focus({ preventScroll: true, focusVisible: false });
  unseen = false;
}

/** Cancels a popup's own automatic focus handling, because this module takes care of it. */
export function leaveFocus(event: Event): void {
  event.preventDefault();
}

/**
 * Records a newly focused element. `:focus-visible` must be read now: browsers apply it to the focused element as soon as any key
 * is pressed, so during a key press it no longer tells how the focus got there.
 */
function arrived(target: EventTarget | null): void {
  if (!isFocusable(target)) return;
  now = { element: target, byKey: !unseen && target.matches(':focus-visible') };
  const surface = target.closest(SURFACES);
  // A clicked menu button passes the focus straight to its menu, so record the button explicitly.
  const opener = surface === null ? null : document.querySelector(`[aria-controls="${CSS.escape(surface.id)}"]`);
  if (surface === null) remember(now);
  else if (isFocusable(opener) && trail.at(-1)?.element !== opener) remember({ element: opener, byKey: false });
}

/**
 * Handles the focus leaving an element that still exists, after a click on the background or Escape in a field. There is then
 * nothing to restore.
 */
function left(target: EventTarget | null): void {
  queueMicrotask(() => {
    if (isFocusable(target) && target.isConnected && nothingHasIt() && now?.element === target) {
      now = null;
      remember(null);
    }
  });
}

function remember(place: FocusTarget | null): void {
  trail = [...trail.slice(1 - KEPT), place];
}

function restore(): void {
  if (now === null || now.element.isConnected || !nothingHasIt()) return;
  now = null;
  for (let last = trail.at(-1); last !== undefined && last !== null; last = trail.at(-1)) {
    const { element, byKey } = last;
    // Skip text fields that were focused by pointer: they would bring up a phone's keyboard and swallow the page's shortcuts.
    if (element.isConnected && element.checkVisibility() && (byKey || !element.matches(TYPED))) {
      if (byKey) element.focus({ preventScroll: true });
      else focusUnseen(element);
      return;
    }
    trail.pop();
  }
}

function nothingHasIt(): boolean {
  return document.activeElement === null || document.activeElement === document.body;
}

function isFocusable(target: unknown): target is Focusable {
  return target instanceof HTMLElement || target instanceof SVGElement;
}
