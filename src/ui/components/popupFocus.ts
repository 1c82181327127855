// Decides what has the focus when a dialog or popover opens.

/** Focuses the popup itself, so that Space doesn't press its first button. A control with `autoFocus` keeps the focus instead. */
export function focusPopup(event: Event): void {
  event.preventDefault();
  if (event.currentTarget instanceof HTMLElement) event.currentTarget.focus({ preventScroll: true });
}
