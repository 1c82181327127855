// Tells the user about errors that have no error panel of their own.

import { useEffect } from 'react';
import { formatErrorWithStack } from '../../base/assert.ts';
import { isChunkLoadError } from '../../base/downloadError.ts';
import { copyErrorReport } from './errorReport.ts';
import { useWords } from './language.tsx';
import { usePage } from './PageProvider.tsx';

/** Matches the browser's warning about a ResizeObserver loop, and its placeholder for an error in a script from another origin. */
const BROWSER_MESSAGE = /^(ResizeObserver loop|Script error)/;

/** Returns true if the topmost frame of the stack is in a browser extension. Safari masks their addresses. */
function isFromExtension(thrown: unknown): boolean {
  const scheme = thrown instanceof Error ? thrown.stack?.match(/([\w-]+):\/\/\S+:\d+:\d/)?.[1] : '';
  return /extension|masked/.test(scheme ?? '');
}

/** The messages that have had a notice. An error that recurs in every frame could otherwise never be dismissed. */
const reported = new Set<string>();

const messageOf = (thrown: unknown): string => (thrown instanceof Error ? thrown.message : String(thrown));

/** Reports an error that made the user's action fail. It gets a notice even if it has had one before. */
export function reportFailedAction(thrown: unknown): void {
  reported.delete(messageOf(thrown));
  reportError(thrown);
}

/** Shows errors thrown outside rendering, in event handlers or promises, as notices. Each distinct message appears once. */
export function useUncaughtErrors(): void {
  const page = usePage();
  const { failure: words } = useWords();
  useEffect(() => {
    const report = (thrown: unknown) => {
      if (isChunkLoadError(thrown)) {
        page.notify('bad', words.missing, undefined, 'page');
        return;
      }
      const sentence = messageOf(thrown);
      if (reported.has(sentence) || BROWSER_MESSAGE.test(sentence) || isFromExtension(thrown)) return;
      reported.add(sentence);
      const copy = async () => {
        if (await copyErrorReport(words.inPage(sentence), formatErrorWithStack(thrown), words)) page.notify('good', words.copied);
        else page.notify('bad', words.notCopied);
      };
      page.notify('bad', words.inPage(sentence), { label: words.copy, run: () => void copy() });
    };
    const onError = (event: ErrorEvent) => report(event.error ?? event.message);
    const onRejection = (event: PromiseRejectionEvent) => report(event.reason);
    window.addEventListener('error', onError);
    window.addEventListener('unhandledrejection', onRejection);
    return () => {
      reported.clear();
      window.removeEventListener('error', onError);
      window.removeEventListener('unhandledrejection', onRejection);
    };
  }, [page, words]);
}
