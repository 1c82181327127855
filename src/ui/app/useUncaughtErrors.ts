// Tells the user about errors that no error boundary catches.

import { useEffect } from 'react';
import { isChunkLoadError } from '../../base/downloadError.ts';
import { useWords } from '../state/language.tsx';
import { usePage } from '../state/PageProvider.tsx';

/** Matches the browser's warning about a ResizeObserver loop, and its placeholder for an error in a script from another origin. */
const BROWSER_MESSAGE = /^(ResizeObserver loop|Script error)/;

/** Returns true if the topmost frame of the stack is in a browser extension. Safari masks their addresses. */
function isFromExtension(thrown: unknown): boolean {
  const scheme = thrown instanceof Error ? thrown.stack?.match(/([\w-]+):\/\/\S+:\d+:\d/)?.[1] : '';
  return /extension|masked/.test(scheme ?? '');
}

/** Shows errors thrown outside rendering, in event handlers or promises, as notices. Each distinct message appears once. */
export function useUncaughtErrors(): void {
  const page = usePage();
  const { failure: words } = useWords();
  useEffect(() => {
    const reported = new Set<string>();
    const report = (thrown: unknown) => {
      if (isChunkLoadError(thrown)) {
        page.notify('bad', words.missing, { label: words.reload, run: () => location.reload() }, 'page');
        return;
      }
      const sentence = thrown instanceof Error ? thrown.message : String(thrown);
      if (reported.has(sentence) || BROWSER_MESSAGE.test(sentence) || isFromExtension(thrown)) return;
      reported.add(sentence);
      page.notify('bad', words.inPage(sentence));
    };
    const onError = (event: ErrorEvent) => report(event.error ?? event.message);
    const onRejection = (event: PromiseRejectionEvent) => report(event.reason);
    window.addEventListener('error', onError);
    window.addEventListener('unhandledrejection', onRejection);
    return () => {
      window.removeEventListener('error', onError);
      window.removeEventListener('unhandledrejection', onRejection);
    };
  }, [page, words]);
}
