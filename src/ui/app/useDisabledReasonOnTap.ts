// Says why a button is disabled on a touch screen, which can't show the tooltip with that reason.

import { useEffect } from 'react';
import { usePage } from '../state/PageProvider.tsx';

/** Shows a disabled button's tooltip as a notice when the button is tapped, until that reason no longer applies. */
export function useDisabledReasonOnTap(): void {
  const page = usePage();
  useEffect(() => {
    // Not every browser gives a click its pointer type, so take it from the press.
    let isTouch = false;
    const explain = ({ target }: MouseEvent) => {
      const button = isTouch && target instanceof Element ? target.closest('button[aria-disabled=true]') : null;
      const reason = button?.getAttribute('title');
      if (button === null || !reason) return;
      page.notify('info', reason);
      const id = page.store.getState().notices.at(-1)?.id ?? 0;
      const observer = new MutationObserver(() => {
        observer.disconnect();
        page.dismissNotice(id);
      });
      observer.observe(button, { attributeFilter: ['title', 'aria-disabled'] });
    };
    const stop = new AbortController();
    // Capture the click, because an enabled button may disable itself when it is pressed.
    const options = { capture: true, signal: stop.signal };
    window.addEventListener('pointerdown', ({ pointerType }) => (isTouch = pointerType === 'touch'), options);
    window.addEventListener('click', explain, options);
    return () => stop.abort();
  }, [page]);
}
