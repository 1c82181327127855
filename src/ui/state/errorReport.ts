/** Copies an error's details for a bug report. */
import type { CoreUiWords } from '../../i18n/catalogue.ts';
import { copyToClipboard } from './files.ts';

/** Resolves to false if the browser refused to copy. `what` says what failed. */
export function copyErrorReport(what: string, details: string, words: CoreUiWords['failure']): Promise<boolean> {
  return copyToClipboard(`${words.report(what)}\n${details}\n${navigator.userAgent}`).then(
    () => true,
    () => false,
  );
}
